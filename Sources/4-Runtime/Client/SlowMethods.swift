internal import Units

/// Tracks the methods whose last call was slow but succeeded. The node was busy rather than lost,
/// so hedging the next call would multiply the work that makes it slow.
struct SlowMethods {
  /// Faster calls are not recorded, so that a client with only fast calls does no lookups.
  static let slow = TimeSpan.milliseconds(50)
  /// Limits the delay after a call that was meant to take long, such as a poll.
  static let maxWait = TimeSpan.seconds(5)

  private var durations: [String: TimeSpan] = [:]

  mutating func answered(_ path: String, after duration: TimeSpan) {
    if duration >= SlowMethods.slow {
      durations[path] = duration
    } else if !durations.isEmpty {
      durations[path] = nil
    }
  }

  /// Returns how long to wait for a response before trying another node. The result leaves time for
  /// two hedged attempts within `timeout`, so that a client does not get stuck on an unresponsive
  /// node.
  func usualWait(_ path: String, of timeout: TimeSpan) -> TimeSpan {
    guard let duration = durations[path] else { return .zero }
    return min(duration * 2, SlowMethods.maxWait, .microseconds(timeout.microseconds / 4))
  }
}
