import Units

/// Groups the calls that were rejected because of overload into episodes, for the log and the status.
struct OverloadEpisodes {
  /// An episode ends after this long without a rejection, so a load near the limit cannot flood the log.
  static let quietTime = TimeSpan.seconds(30)

  struct Episode: Equatable {
    var first: Monotonic
    var last: Monotonic
    var rejected: UInt64
  }

  private(set) var current: Episode?
  /// The number of rejected calls since this node started.
  private(set) var total: UInt64 = 0

  /// Counts a rejected call, and returns whether it begins an episode.
  mutating func count(at now: Monotonic) -> Bool {
    total += 1
    current = Episode(
      first: current?.first ?? now, last: now, rejected: (current?.rejected ?? 0) + 1)
    return current?.rejected == 1
  }

  /// Removes and returns the current episode if it is over.
  mutating func popEnded(at now: Monotonic) -> Episode? {
    guard let last = current?.last, now - last >= OverloadEpisodes.quietTime else { return nil }
    return current.take()
  }
}
