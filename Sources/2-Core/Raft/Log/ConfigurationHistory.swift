internal import Units

/// The configurations in the log, plus the newest one at or below its base. A truncation rolls back
/// to one of them, and a snapshot contains one (thesis, section 4.1).
///
/// Invariants: the list is never empty, and its indexes strictly increase.
struct ConfigurationHistory: Sendable {
  private var placed: [PlacedConfiguration]

  init(base: PlacedConfiguration, later: [PlacedConfiguration]) {
    placed = [base]
    for configuration in later { append(configuration) }
  }

  /// The configuration in effect, which is the newest one, whether or not it is committed.
  var current: PlacedConfiguration { placed[placed.count - 1] }

  mutating func append(_ configuration: PlacedConfiguration) {
    precondition(
      configuration.index > current.index,
      "configuration \(configuration.index) does not follow \(current.index)")
    placed.append(configuration)
  }

  /// Removes the configurations from `index` on. Returns whether this changes the current
  /// configuration.
  mutating func truncate(from index: LogIndex) -> Bool {
    let before = placed.count
    while placed.count > 1 && current.index >= index { placed.removeLast() }
    return placed.count != before
  }

  /// Keeps only the newest configuration at or below `index`, and all later ones.
  mutating func compact(upTo index: LogIndex) {
    while placed.count > 1 && placed[1].index <= index { placed.removeFirst() }
  }

  mutating func reset(to configuration: PlacedConfiguration) { placed = [configuration] }

  /// Returns the newest configuration at or below `index`, which is the one that a snapshot at
  /// `index` contains.
  func newest(atOrBefore index: LogIndex) -> PlacedConfiguration {
    placed.last { $0.index <= index } ?? placed[0]
  }

  /// Whether the node is a voter in the configuration that is in effect at `commit`, or in a newer
  /// one.
  func isVoter(_ id: NodeID, _ incarnation: Incarnation, since commit: LogIndex) -> Bool {
    for one in placed.reversed() {
      let configuration = one.configuration
      if configuration.isVoter(id) && configuration.admits(id, incarnation) { return true }
      if one.index <= commit { return false }
    }
    return false
  }

  /// Returns the configurations with an index in `first ... last`.
  func within(first: LogIndex, last: LogIndex) -> [PlacedConfiguration] {
    // Fast path: almost every append comes after the newest configuration.
    guard current.index >= first else { return [] }
    return placed.filter { $0.index >= first && $0.index <= last }
  }
}
