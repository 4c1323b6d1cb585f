internal import Journal
internal import Raft
internal import Replica
internal import StateMachine
internal import Storage
public import Units

/// The identity and the log position with which recovered data continues as a new cluster.
///
/// The log continues at index (seconds since 2020-01-01 UTC, including the fraction) × 2^16, in a
/// term above any in the data. As a result, no id, token, offset or index of the old cluster is
/// issued again, even if the same backup is restored twice. To reach the index at which a later
/// restore begins, a cluster would have to write an average of 65,536 entries a second for as long
/// as it runs. The new cluster id prevents nodes of the old cluster that come back from
/// communicating with the new nodes.
public struct Continuation: Hashable, Sendable {
  public var cluster: ClusterID
  public var node: NodeID
  public var incarnation: Incarnation
  public var index: LogIndex
  public var term: Term

  /// 2020-01-01T00:00:00Z.
  static let origin = Instant(seconds: 1_577_836_800)
  /// The highest index at which a log may continue. An id has 48 bits for the index, and the top of
  /// that range stays free so that the log can grow.
  static let highest = LogIndex((1 << 48) - (1 << 40))

  /// Returns the log index for a point in time, or zero for a time before 2020.
  public static func index(at moment: Instant) -> LogIndex {
    let microseconds = moment.microseconds - origin.microseconds
    guard microseconds > 0 else { return .zero }
    let seconds = UInt64(microseconds) / 1_000_000
    let fraction = UInt64(microseconds) % 1_000_000
    return LogIndex(seconds << 16 + (fraction << 16) / 1_000_000)
  }

  /// - Parameters:
  ///   - last: The last entry in the recovered data.
  ///   - term: The highest term in the recovered data.
  ///   - highestNode: The highest node number that was ever assigned to a member.
  ///   - wanted: An index that the operator chose. If nil, the index is derived from `clock`.
  ///   - old: The cluster that clients may leave for the new one. Nil for a restore, whose result may
  ///     be a copy that runs beside the original.
  init(
    after last: LogPosition, term: Term, highestNode: NodeID, clock: Instant,
    wanted: LogIndex?, succeeding old: ClusterID? = nil
  ) throws(RecoveryFailure) {
    let index = wanted ?? Continuation.index(at: clock)
    guard index > last.index else {
      throw RecoveryFailure(
        .usage,
        wanted == nil
          ? """
          the system clock (\(clock)) may be behind: the new cluster's first log index is derived \
          from the clock and would be \(index), but it must be higher than the index of the last \
          recovered entry, \(last.index)
          """
          : """
          the log cannot continue at index \(index), because it must continue after the last \
          recovered entry, \(last.index)
          """,
        advice:
          "correct the system clock, or choose a higher index with --index; nothing was changed")
    }
    guard index <= Continuation.highest else {
      throw RecoveryFailure(
        .usage,
        """
        the log cannot continue at index \(index), because the maximum is \
        \(Continuation.highest)
        """,
        advice:
          "correct the system clock, or choose a lower index with --index; nothing was changed")
    }
    var generator = SystemRandomNumberGenerator()
    // Clients recognize a successor by its ID: the top 24 bits count up, and the low half stays.
    let high = old.map { ($0.high >> 40 + 1) << 40 | generator.next() >> 24 } ?? generator.next()
    cluster = ClusterID(high: high, low: old?.low ?? generator.next())
    incarnation = Incarnation(generator.next() | 1)
    node = NodeID(highestNode.rawValue + 1)
    self.index = index
    self.term = max(term, last.term).next()
  }
}

/// The size of a log's files.
package enum LogSize: Sendable {
  case usual
  /// Small files, for tests that copy them often.
  case small

  var options: RaftLog.Options {
    switch self {
    case .usual: RaftLog.Options()
    case .small: RaftLog.Options(segmentSize: .kibibytes(64), ringSlots: 128, spares: 1)
    }
  }
}

/// A member's name and address.
struct MemberAddress {
  var name: String
  var address: String

  func check() throws(RecoveryFailure) {
    guard (1...128).contains(name.utf8.count) else {
      throw RecoveryFailure(
        .usage, "the node name must be 1 to 128 bytes long, but has \(name.utf8.count)")
    }
    guard (1...Configuration.addressLimit).contains(address.utf8.count) else {
      throw RecoveryFailure(
        .usage,
        """
        the address must have the form host:port and be 1 to \(Configuration.addressLimit) \
        bytes long
        """)
    }
  }
}

/// The contents of the new log's first entry: the old cluster, the reason and time of the recovery,
/// and the new cluster's only member.
struct RecoveryRecord {
  var cause: RecoverCommand.Cause
  var from: ClusterID
  var last: LogPosition
  var done: Instant
  var note: String
  var member: MemberAddress
  /// Whether the cluster starts on hold, so that no schedule fires and no work is assigned until an
  /// operator releases it.
  var holds: Bool
}

extension Continuation {
  /// Completes the staged state and creates the log that continues from it. The log's base is the
  /// state's new position, its first entry records the recovery, and this node is the only member.
  func write(
    _ replay: consuming StoreReplay, _ store: borrowing StateStore, _ record: RecoveryRecord,
    log directory: String, _ size: LogSize
  ) throws(RecoveryFailure) {
    let member = Member(id: node, incarnation: incarnation, address: record.member.address)
    let configuration = PlacedConfiguration(
      index: index, configuration: Configuration(voters: [member]))
    let position = LogPosition(term: term, index: index)
    try replay.continueLog(at: position, store)
    let machine = replay.machine
    let command = RecoverCommand(
      record.cause, from: record.from, index: record.last.index, term: record.last.term,
      member: MemberRecord(node: node, name: record.member.name, address: record.member.address),
      done: record.done, note: record.note, holds: record.holds)
    var batch = CommandBatch()
    batch.append(Command(CommandHeader(.recover), body: command.encoded()))
    // Continue from the state's time, because this machine's clock may be wrong and would drag the
    // cluster's stamped time along with it.
    var generator = SystemRandomNumberGenerator()
    batch.stamp(time: machine.time + .microseconds(1), seed: generator.next())
    var changes = StateBatch()
    changes.put(
      StoredConfigurations.key, StoredConfigurations([configuration]).encoded(upTo: index))
    changes.put(Keys.meta, machine.metaRecord())
    let entry = JournalEntry(
      term: term, index: index.next(), kind: EntryKind.command.rawValue, payload: batch.bytes)
    try onDisk { () throws(StorageError) in
      try store.write(changes)
      try store.flush()
      var log = try RaftLog(directory: directory, options: size.options, owner: incarnation)
      try log.append([
        LogBatch(reset: position, hardState: HardState(term: term)),
        LogBatch(entries: [entry]),
      ])
    }
  }

  var identity: NodeIdentity {
    NodeIdentity(cluster: cluster, node: node, incarnation: incarnation)
  }
}
