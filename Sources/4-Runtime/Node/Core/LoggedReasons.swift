import Units

/// Remembers the logged failure reasons of an operation that is retried, to avoid repeating them.
struct LoggedReasons {
  /// The number of reasons is limited, because their texts come from other nodes.
  static let limit = 64

  /// When each reason was last logged. Addresses that are tried in turn may fail for different
  /// reasons.
  private var times: [String: Monotonic] = [:]

  /// Whether to log `why`.
  ///
  /// - Parameter repeats: if true, the reason is logged every minute, because an operator has to
  ///   fix it. Otherwise it is logged once.
  func isDue(_ why: String, at now: Monotonic, repeats: Bool) -> Bool {
    guard let last = times[LoggedReasons.key(why)] else { return true }
    return repeats && now >= last + .minutes(1)
  }

  mutating func add(_ why: String, at now: Monotonic) {
    let key = LoggedReasons.key(why)
    if times.count >= LoggedReasons.limit, times[key] == nil { times = [:] }
    times[key] = now
  }

  /// Removes digits, because a reason may contain a duration that changes every time.
  private static func key(_ why: String) -> String { why.filter { !$0.isNumber } }
}
