import Units

/// Detects that a node has log entries waiting and applies none of them. It looks only at the outcome, so
/// it also reports a stall whose cause no node has recognized. Elections do not reset it.
struct StallWatch {
  private var waiting: (applied: LogIndex, since: Monotonic)?

  mutating func sample(applied: LogIndex, last: LogIndex, at now: Monotonic) {
    if applied >= last {
      waiting = nil
    } else if waiting?.applied != applied {
      waiting = (applied, now)
    }
  }

  /// Returns how long the stall has lasted, or nil if a few slow syncs could explain the wait.
  func duration(applied: LogIndex, syncTime: TimeSpan, at now: Monotonic) -> TimeSpan? {
    guard let waiting, waiting.applied == applied else { return nil }
    let limit = min(max(.seconds(5), syncTime * 4), .seconds(15))
    return now - waiting.since >= limit ? now - waiting.since : nil
  }
}
