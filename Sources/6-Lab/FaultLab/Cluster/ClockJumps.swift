internal import Units

/// Records when most of the nodes' clocks were far ahead. The cluster holds its scheduled runs
/// during such a jump (decision 0062) although it acknowledges writes, so the checkers cannot infer
/// these periods from the history.
struct ClockJumps {
  /// The nodes follow a jump up to this size, and hold nothing.
  private static let maxFollowed = TimeSpan.seconds(30)
  /// libfaketime keeps its settings for this long, so a correction can arrive that much later.
  private static let correctionDelay = TimeSpan.seconds(2)

  /// The jumps that have ended. The log's time ignores a jump, so it matches this machine's clock.
  private(set) var holds: [ClosedRange<Instant>] = []
  private var ahead: Set<Int> = []
  private var since: Instant?

  mutating func set(_ index: Int, offset: TimeSpan, nodeCount: Int, at now: Instant) {
    if offset > Self.maxFollowed { ahead.insert(index) } else { ahead.remove(index) }
    if ahead.count * 2 > nodeCount {
      since = since ?? now
    } else if let start = since {
      holds.append(start...max(start, now + Self.correctionDelay))
      since = nil
    }
  }
}
