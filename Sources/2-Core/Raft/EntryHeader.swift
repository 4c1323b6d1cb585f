public import Units

/// The kind of a log entry.
public enum EntryKind: UInt8, Sendable, Hashable {
  /// The first entry of each term; the leader serves reads once it is committed (thesis, section
  /// 6.4).
  case noop = 1
  /// A batch of commands; only the replica interprets its payload.
  case command = 2
  /// A configuration; its payload is `Configuration.encoded()` (thesis, chapter 4).
  case configuration = 3
}

/// A log entry without its payload; consensus needs nothing else.
///
/// A term has one leader, and a leader uses an index only once. So (term, index) identifies one
/// payload for ever (Log Matching, thesis section 3.5).
public struct EntryHeader: Hashable, Sendable {
  public var term: Term
  public var index: LogIndex
  /// The size of the payload in bytes, which is 0 for a no-op.
  public var size: UInt32
  public var kind: EntryKind

  public init(term: Term, index: LogIndex, kind: EntryKind, size: UInt32) {
    self.term = term
    self.index = index
    self.size = size
    self.kind = kind
  }

  /// How much the entry counts towards `Limits.uncommittedBytes`. Even an empty entry costs memory.
  var weight: UInt64 { EntryHeader.weight(ofSize: size) }

  static func weight(ofSize size: UInt32) -> UInt64 { UInt64(size) + 64 }
}

/// A configuration and the index of its log entry.
public struct PlacedConfiguration: Hashable, Sendable {
  public var index: LogIndex
  public var configuration: Configuration

  public init(index: LogIndex, configuration: Configuration) {
    self.index = index
    self.configuration = configuration
  }
}

/// The metadata of a snapshot, which replaces every entry up to and including `position`.
public struct SnapshotMeta: Hashable, Sendable {
  public var position: LogPosition
  /// The newest configuration at or below `position`, with its own index.
  public var configuration: PlacedConfiguration

  public init(position: LogPosition, configuration: PlacedConfiguration) {
    self.position = position
    self.configuration = configuration
  }
}
