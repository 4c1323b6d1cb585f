public import Units

/// The result of checking a log at startup.
public enum RecoveryDecision: Hashable, Sendable {
  /// Every record is intact.
  case keep
  /// The tail of the last write was discarded. Its sync never returned, so none of it was
  /// acknowledged.
  case truncatedTornTail(TruncationPoint)
  /// All headers and the hard state are intact, but the payloads of these entries are damaged. The
  /// list is ascending and never empty. The node keeps its identity and may vote. It does not
  /// campaign, acknowledges nothing from the first damaged entry on, and refetches the payloads
  /// (`LogBatch.repaired`).
  case bodiesDamaged([LogIndex])
  /// The log has any other kind of damage. The node counts as wiped and can return only under a new
  /// incarnation.
  case unreadable(Damage)

  /// The position at which the log was truncated.
  public struct TruncationPoint: Hashable, Sendable {
    /// The segment's number.
    public var segment: UInt64
    /// The byte offset in the segment.
    public var offset: Int

    public init(segment: UInt64, offset: Int) {
      self.segment = segment
      self.offset = offset
    }
  }

  /// A description of unreadable data, for the operator.
  public struct Damage: Hashable, Sendable, CustomStringConvertible {
    /// The segment's number, or 0 if the damage is not in a segment.
    public var segment: UInt64
    /// The byte offset in the segment.
    public var offset: Int
    public var reason: String

    public init(segment: UInt64, offset: Int, reason: String) {
      self.segment = segment
      self.offset = offset
      self.reason = reason
    }

    public var description: String { "segment \(segment), byte \(offset): \(reason)" }
  }
}

/// The contents of a readable log at startup.
public struct RecoveredLog: Hashable, Sendable {
  /// One of `keep`, `truncatedTornTail` and `bodiesDamaged`.
  public var decision: RecoveryDecision
  public var hardState: HardState
  /// The position just before the first of `entries`. Zero for a log that was never compacted.
  public var base: LogPosition
  /// The entries, consecutive from `base.index + 1`. All of them are durable.
  public var entries: [JournalEntryHeader]

  public init(
    decision: RecoveryDecision, hardState: HardState, base: LogPosition,
    entries: [JournalEntryHeader]
  ) {
    self.decision = decision
    self.hardState = hardState
    self.base = base
    self.entries = entries
  }

  /// The position of the last entry, or the base if there are no entries.
  public var last: LogPosition { entries.last?.position ?? base }

  /// Whether `position` is the base or one of the entries. O(1).
  public func contains(_ position: LogPosition) -> Bool {
    if position == base { return true }
    let index = position.index.distance(from: base.index) - 1
    guard index >= 0, index < entries.count else { return false }
    return entries[index].term == position.term
  }

  /// How the log relates to the state. A crash can leave the two at different steps of a snapshot
  /// installation.
  public enum Fit: Hashable, Sendable {
    /// The log contains the state's applied position, so the node can continue.
    case fits
    /// A snapshot was installed, but the log was not reset. The log must first be reset to the
    /// state's position.
    case resetLog
    /// The entries between the state and the log's base are lost, so the node counts as wiped.
    case gap
  }

  /// Returns the log as it is after `resetLog`. It has no entries, and therefore no damaged ones.
  public func reset(to applied: LogPosition) -> RecoveredLog {
    RecoveredLog(decision: .keep, hardState: hardState, base: applied, entries: [])
  }

  /// Compares the log with the applied position of the state. The state is flushed only up to the
  /// log's durable entries, so a state that is ahead of the log must be a newly installed snapshot.
  public func fit(applied: LogPosition) -> Fit {
    if contains(applied) { return .fits }
    return applied.index < base.index ? .gap : .resetLog
  }
}
