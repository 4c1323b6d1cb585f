import Units

/// Why something that is tried again and again fails, as far as it was logged.
struct LoggedReasons {
  /// The texts come from other nodes.
  static let limit = 64

  /// Several addresses that are tried in turn may have a reason each.
  private var times: [String: Monotonic] = [:]

  /// Whether to log `why`.
  ///
  /// - Parameter repeats: every minute, because somebody has to mend it. Otherwise once.
  func isDue(_ why: String, at now: Monotonic, repeats: Bool) -> Bool {
    guard let last = times[LoggedReasons.key(why)] else { return true }
    return repeats && now >= last + .minutes(1)
  }

  mutating func add(_ why: String, at now: Monotonic) {
    let key = LoggedReasons.key(why)
    if times.count >= LoggedReasons.limit, times[key] == nil { times = [:] }
    times[key] = now
  }

  /// The number in "heard of 1.2 s ago" changes every time.
  private static func key(_ why: String) -> String { why.filter { !$0.isNumber } }
}
