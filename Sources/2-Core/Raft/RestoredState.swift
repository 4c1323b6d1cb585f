public import Units

/// The state on disk that a core starts from: the persistent state of figure 3.1 (thesis, section
/// 3.8) and the metadata of a snapshot (section 5.1).
public struct RestoredState: Sendable {
  public var hardState: HardState
  /// The entry right before the first one of `entries`; zero if the log was never compacted.
  public var base: LogPosition
  /// The newest configuration at or below `base`, or `.none` at index zero if there is none.
  public var baseConfiguration: PlacedConfiguration
  /// The entries, consecutive from `base.index + 1`. All of them are durable.
  public var entries: [EntryHeader]
  /// The configurations of those `entries` that have kind `configuration`, in order.
  public var configurations: [PlacedConfiguration]
  /// The last entry that the state on disk contains. It lies between `base.index` and the last
  /// entry.
  public var applied: LogIndex
  /// The entries with damaged bodies, ascending. All are above `applied`, and none is a
  /// configuration.
  public var damaged: [LogIndex]

  public init(
    hardState: HardState = HardState(), base: LogPosition = .zero,
    baseConfiguration: PlacedConfiguration = PlacedConfiguration(
      index: .zero, configuration: .none),
    entries: [EntryHeader] = [], configurations: [PlacedConfiguration] = [],
    applied: LogIndex = .zero, damaged: [LogIndex] = []
  ) {
    self.hardState = hardState
    self.base = base
    self.baseConfiguration = baseConfiguration
    self.entries = entries
    self.configurations = configurations
    self.applied = applied
    self.damaged = damaged
  }

  /// Returns the state that a cluster's first node persists before its first start: a log whose
  /// only entry is a configuration with `member` as the only voter.
  public static func founding(_ member: Member) -> RestoredState {
    let configuration = Configuration(voters: [member])
    let index = LogIndex(1)
    return RestoredState(
      hardState: HardState(term: Term(1)),
      entries: [
        EntryHeader(
          term: Term(1), index: index, kind: .configuration,
          size: UInt32(configuration.encoded().count))
      ],
      configurations: [PlacedConfiguration(index: index, configuration: configuration)])
  }
}

/// The current role of a node.
public enum Role: Hashable, Sendable {
  case follower
  case preCandidate
  case candidate
  case leader
}
