public import Units

/// What recovery found out about a log.
public enum RecoveryDecision: Hashable, Sendable {
  /// Every record is whole.
  case keep
  /// The end of the last write, whose sync never returned, was discarded; nothing of it was
  /// acknowledged.
  case truncatedTornTail(TruncationPoint)
  /// Every header and the hard state are whole, but the payloads of these entries are not
  /// (ascending, never empty). The node keeps its identity and may vote. It does not campaign,
  /// acknowledges nothing at or after the first of them, and fetches them again
  /// (`LogBatch.repaired`).
  case bodiesDamaged([LogIndex])
  /// Anything else: the node counts as wiped and can return only under a new incarnation.
  case unreadable(Damage)

  /// Where the log was truncated.
  public struct TruncationPoint: Hashable, Sendable {
    /// The segment's number.
    public var segment: UInt64
    /// Byte offset in the segment.
    public var offset: Int

    public init(segment: UInt64, offset: Int) {
      self.segment = segment
      self.offset = offset
    }
  }

  /// What could not be read, for the operator.
  public struct Damage: Hashable, Sendable, CustomStringConvertible {
    /// The segment's number; 0 if the damage is in no segment.
    public var segment: UInt64
    /// Byte offset in the segment.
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

/// The contents of a readable log after a start.
public struct RecoveredLog: Hashable, Sendable {
  /// `keep`, `truncatedTornTail` or `bodiesDamaged`.
  public var decision: RecoveryDecision
  public var hardState: HardState
  /// The position right before the first of `entries`; zero for a log that was never compacted.
  public var base: LogPosition
  /// Consecutive from `base.index + 1`, all durable.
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

  /// The last entry, or the base where there is none.
  public var last: LogPosition { entries.last?.position ?? base }

  /// Whether the log confirms `position`: it is the base or one of the entries. O(1).
  public func contains(_ position: LogPosition) -> Bool {
    if position == base { return true }
    let index = position.index.distance(from: base.index) - 1
    guard index >= 0, index < entries.count else { return false }
    return entries[index].term == position.term
  }

  /// How log and state fit together. A crash can leave them at different steps of an installation.
  public enum Fit: Hashable, Sendable {
    /// The log contains the state's applied position: continue.
    case fits
    /// A snapshot was put in force, but the log was not reset: reset the log to the state's
    /// position before anything else.
    case resetLog
    /// The entries between the state and the log's base are gone: the node counts as wiped.
    case gap
  }

  /// The log after `resetLog`: it has no entries, and so no damaged ones.
  public func reset(to applied: LogPosition) -> RecoveredLog {
    RecoveredLog(decision: .keep, hardState: hardState, base: applied, entries: [])
  }

  /// Compares the log with the applied position of the state. State is flushed only up to what the
  /// log holds durably, so a state ahead of the log is a snapshot that was just installed.
  public func fit(applied: LogPosition) -> Fit {
    if contains(applied) { return .fits }
    return applied.index < base.index ? .gap : .resetLog
  }
}
