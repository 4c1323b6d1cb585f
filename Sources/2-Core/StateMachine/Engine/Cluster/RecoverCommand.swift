import Definitions
public import Units

/// The first entry after a restore or a recovery. It records the state that the log continues from.
/// The offline restore writes this command directly, so it is never proposed.
public struct RecoverCommand: Hashable, Sendable {
  public enum Cause: UInt8, Hashable, Sendable {
    /// The state was restored from a backup.
    case restore = 1
    /// The state was recovered from one node's data directory after quorum was lost.
    case quorumLoss = 2
  }

  public var cause: Cause
  /// The cluster that the state was taken from.
  public var from: ClusterID
  /// The last entry of that cluster that the state includes.
  public var index: LogIndex
  public var term: Term
  /// The only member of the new cluster.
  public var member: MemberRecord
  /// The operator's wall-clock time, and a note of at most 1,024 bytes.
  public var done: Instant
  public var note: String
  /// Whether the cluster is held: no schedule fires and no execution is granted until an operator
  /// releases it.
  public var holds: Bool

  public init(
    _ cause: Cause, from: ClusterID, index: LogIndex, term: Term, member: MemberRecord,
    done: Instant, note: String, holds: Bool
  ) {
    self.cause = cause
    self.from = from
    self.index = index
    self.term = term
    self.member = member
    self.done = done
    self.note = note
    self.holds = holds
  }

  public func encoded() -> Bytes {
    var record = RecordWriter()
    record.byte(1)
    record.byte(cause.rawValue)
    record.number(from.high)
    record.number(from.low)
    record.number(index.rawValue)
    record.number(term.rawValue)
    record.number(member.node.rawValue)
    record.text(member.name)
    record.text(member.address)
    record.time(done)
    record.text(note)
    record.flag(holds)
    return record.bytes
  }

  /// Returns nil if the bytes are not a valid encoding of this command.
  public init?(_ bytes: ArraySlice<UInt8>) {
    var record = RecordReader(bytes)
    guard record.byte() == 1, let cause = Cause(rawValue: record.byte()) else { return nil }
    self.cause = cause
    from = ClusterID(high: record.number(), low: record.number())
    index = LogIndex(record.number())
    term = Term(record.number())
    member = MemberRecord(
      node: NodeID(record.number()), name: record.text(), address: record.text())
    done = record.time()
    note = record.text()
    holds = record.flag()
    if record.isDamaged || !record.isAtEnd { return nil }
  }
}
