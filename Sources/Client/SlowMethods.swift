internal import Units

/// The methods whose last call took long at a node that then answered well. Such a node is busy, not
/// lost, and copies of the next call would multiply the work that makes it slow.
struct SlowMethods {
  /// Shorter calls are not kept, so that a fast client looks nothing up.
  static let slow = TimeSpan.milliseconds(50)
  /// Bounds the wait after a call that was meant to take long, such as a poll.
  static let maxWait = TimeSpan.seconds(5)

  private var durations: [String: TimeSpan] = [:]

  mutating func answered(_ path: String, after duration: TimeSpan) {
    if duration >= SlowMethods.slow {
      durations[path] = duration
    } else if !durations.isEmpty {
      durations[path] = nil
    }
  }

  /// For how long no answer is no reason to ask another node. It leaves time for two hedges within
  /// the call's `timeout`, or a client could stay with a silent node.
  func usualWait(_ path: String, of timeout: TimeSpan) -> TimeSpan {
    guard let duration = durations[path] else { return .zero }
    return min(duration * 2, SlowMethods.maxWait, .microseconds(timeout.microseconds / 4))
  }
}
