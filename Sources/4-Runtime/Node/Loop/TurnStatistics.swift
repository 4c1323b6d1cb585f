import Units

/// Counts turns of the loop that took too long. During such a turn the node reads no messages.
struct TurnStatistics: Sendable {
  let threshold: TimeSpan
  private(set) var turns: UInt64 = 0
  private(set) var slowTurns: UInt64 = 0
  private(set) var longest = TimeSpan.zero

  /// Slow turns by cause: a large command that was applied, a list, or the method with the largest
  /// request of the turn.
  private(set) var causes: [String: (count: UInt64, longest: TimeSpan)] = [:]
  /// When a slow turn was last logged.
  var loggedAt = Monotonic.zero
  /// When heartbeats were last repeated during a turn.
  var heartbeatsRepeatedAt = Monotonic.zero

  /// The end of the last stall that was reported to the replica.
  private(set) var countedUntil = Monotonic.zero

  /// The cause recorded for a stall that only a late timer revealed.
  static let betweenTurns = "between turns"

  /// The causes of slow turns, sorted by frequency and then by name.
  var frequent: [(cause: String, count: UInt64)] {
    causes.map { (cause: $0.key, count: $0.value.count) }
      .sorted { ($1.count, $0.cause) < ($0.count, $1.cause) }
  }

  init(threshold: TimeSpan) { self.threshold = threshold }

  /// Returns the part of a stall ending at `end` that has not been counted yet. A long turn also
  /// makes timers late, and must not be counted twice.
  mutating func uncounted(_ duration: TimeSpan, until end: Monotonic) -> TimeSpan {
    defer { countedUntil = max(countedUntil, end) }
    return end > countedUntil ? min(duration, end - countedUntil) : .zero
  }

  /// Returns whether the turn was slow.
  mutating func record(_ elapsed: TimeSpan, cause: String) -> Bool {
    turns += 1
    longest = max(longest, elapsed)
    guard elapsed > threshold else { return false }
    slowTurns += 1
    let known = causes[cause] ?? (0, .zero)
    causes[cause] = (known.count + 1, max(known.longest, elapsed))
    return true
  }
}
