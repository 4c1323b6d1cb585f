internal import Journal
internal import Raft
internal import Replica
internal import StateMachine
internal import Storage
public import Units

/// The contents of a stopped node's data directory. Operators choose the directory to recover from
/// by the same rule as an election: the highest last term, and among those the highest last index.
public struct StoppedNodeReport: Hashable, Sendable {
  public struct Member: Hashable, Sendable {
    public var node: NodeID
    public var name: String
    public var address: String
    public var isVoter: Bool
    public var isSelf: Bool
  }

  public var directory: String
  public var cluster: ClusterID
  public var node: NodeID
  public var name: String
  public var address: String
  public var incarnation: Incarnation
  /// The highest term that the node has seen.
  public var term: Term
  /// The index of the last readable entry. Recovery keeps it whether or not it was acknowledged.
  public var lastIndex: LogIndex
  public var lastTerm: Term
  /// The last entry applied to the state. All entries up to it were committed.
  public var appliedIndex: LogIndex
  public var firstIndex: LogIndex
  /// The digest of the state at `appliedIndex`.
  public var digest: Hash128
  /// The stamped time of the state.
  public var stateTime: Instant
  public var members: [Member]
  /// Whether a membership change was in progress.
  public var isJoint: Bool
  /// The reason why the node left the cluster, if it was removed or withdrew by itself.
  public var out: String?
  /// The first entry with a damaged body, and the number of such entries.
  public var damaged: (first: LogIndex, count: Int)? {
    damagedCount == 0 ? nil : (damagedFirst, damagedCount)
  }
  private var damagedFirst = LogIndex.zero
  private var damagedCount = 0

  /// The number of voters, of which a majority is needed.
  public var voters: Int { members.count { $0.isVoter } }

  init(_ stoppedNode: borrowing StoppedNode) {
    let identity = stoppedNode.identity
    let last = stoppedNode.last
    directory = stoppedNode.path
    cluster = identity.cluster
    node = identity.node
    incarnation = identity.incarnation
    term = max(stoppedNode.recovered.hardState.term, last.term)
    lastIndex = last.index
    lastTerm = last.term
    appliedIndex = stoppedNode.machine.index
    firstIndex = stoppedNode.recovered.base.index.next()
    digest = stoppedNode.machine.digest
    stateTime = stoppedNode.machine.time
    let configuration = stoppedNode.configuration
    isJoint = configuration.isJoint
    out = stoppedNode.out
    let records = stoppedNode.records
    members = configuration.members.map { member in
      Member(
        node: member.id, name: records.first { $0.node == member.id }?.name ?? "",
        address: member.address, isVoter: configuration.isVoter(member.id),
        isSelf: member.id == identity.node)
    }
    let own = members.first { $0.isSelf }
    name = own?.name ?? ""
    address = own?.address ?? ""
    if case .bodiesDamaged(let indexes) = stoppedNode.recovered.decision, let first = indexes.first
    {
      damagedFirst = first
      damagedCount = indexes.count
    }
  }
}

/// The data directory of a stopped node, opened and locked.
struct StoppedNode: ~Copyable {
  let path: String
  let directory: DataDirectory
  let identity: NodeIdentity
  let out: String?
  let log: RaftLog
  let recovered: RecoveredLog
  let store: StateStore
  let machine: StateMachine
  let configuration: Configuration
  /// The member records as of `last`.
  let records: [MemberRecord]
  /// The last entry up to which the whole log is readable.
  let last: LogPosition

  /// Opens the directory as a starting node does, which also finishes any operation that a killed
  /// process left incomplete.
  init(path: String, _ size: LogSize) throws(RecoveryFailure) {
    guard DataDirectory.containsNode(path) else {
      throw RecoveryFailure(
        .missing, "\(path) is not a node's data directory",
        advice: "specify the directory that was passed to clusterd with --data")
    }
    var generator = SystemRandomNumberGenerator()
    let spare = Incarnation(generator.next() | 1)
    let directory = try onDisk { () throws(StorageError) in
      try DataDirectory(path: path, incarnation: spare)
    }
    guard directory.identity.node.rawValue != 0 else {
      throw RecoveryFailure(
        .data, "the node in \(path) has not joined a cluster, so there is nothing to recover")
    }
    let log = try onDisk { () throws(StorageError) in
      try RaftLog(
        directory: directory.logDirectory, options: size.options,
        owner: directory.identity.incarnation)
    }
    let store = try onDisk { () throws(StorageError) in
      try StateStore(directory: try directory.stateDirectory())
    }
    let machine = try StoredState.load(store)
    let recovered = log.recovered
    let last = try StoppedNode.last(recovered, machine, path)
    let configuration = try StoppedNode.configuration(
      log, recovered, try StoredState.configurations(store), last.index)
    let records = try StoredState.members(machine, log, through: last.index)
    let out = try onDisk { () throws(StorageError) in try DataDirectory.removalReason(path: path) }
    self.init(
      path: path, identity: directory.identity, out: out, recovered: recovered, machine: machine,
      configuration: configuration, records: records, last: last, directory: directory, log: log,
      store: store)
  }

  private init(
    path: String, identity: NodeIdentity, out: String?, recovered: RecoveredLog,
    machine: StateMachine, configuration: Configuration, records: [MemberRecord],
    last: LogPosition, directory: consuming DataDirectory, log: consuming RaftLog,
    store: consuming StateStore
  ) {
    self.path = path
    self.identity = identity
    self.out = out
    self.recovered = recovered
    self.machine = machine
    self.configuration = configuration
    self.records = records
    self.last = last
    self.directory = directory
    self.log = log
    self.store = store
  }

  private static func last(
    _ recovered: RecoveredLog, _ machine: StateMachine, _ path: String
  ) throws(RecoveryFailure) -> LogPosition {
    let applied = LogPosition(term: machine.term, index: machine.index)
    switch recovered.fit(applied: applied) {
    case .fits: break
    // A snapshot was installed, and the log was not yet reset to it.
    case .resetLog: return applied
    case .gap:
      throw RecoveryFailure(
        .data,
        """
        the data in \(path) has a gap: the state ends at entry \(applied), but the log begins \
        after entry \(recovered.base)
        """,
        advice: "recover from another node's data directory, or restore a backup")
    }
    guard case .bodiesDamaged(let indexes) = recovered.decision, let first = indexes.first else {
      return recovered.last
    }
    let index = max(first.previous(), applied.index)
    let position = index.distance(from: recovered.base.index) - 1
    return position < 0 ? recovered.base : recovered.entries[position].position
  }

  /// Returns the newest configuration up to `last` from the log's entries or, if they contain none,
  /// from the stored state.
  private static func configuration(
    _ log: borrowing RaftLog, _ recovered: RecoveredLog, _ stored: StoredConfigurations,
    _ last: LogIndex
  ) throws(RecoveryFailure) -> Configuration {
    let newest = recovered.entries.last { entry in
      entry.kind == EntryKind.configuration.rawValue && entry.index <= last
    }
    guard let newest else { return stored.newest(at: last)?.configuration ?? .none }
    let read: [JournalEntry]
    do throws(StorageError) {
      read = try log.read(from: newest.index, through: newest.index, maxBytes: 1)
    } catch { throw RecoveryFailure(error) }
    guard let payload = read.first?.payload, let configuration = Configuration(decoding: payload)
    else {
      throw RecoveryFailure(.data, "the member list in log entry \(newest) is malformed")
    }
    return configuration
  }
}

/// Recovers a cluster that has lost the disks of a majority of its voters. One surviving node
/// continues alone as a new cluster, with everything in its log. Entries that only the lost nodes
/// had are lost.
public struct QuorumRecovery: Sendable {
  public var directory: String
  /// The node's new name and (below) address. Nil keeps the old value.
  public var name: String?
  public var address: String?
  /// The index at which the log continues. If nil, the index is derived from the clock.
  public var index: LogIndex?
  /// Whether to discard all entries from the first damaged one on.
  public var discardsDamaged: Bool
  /// A note to store in the entry that records the recovery. At most 1,024 bytes.
  public var note: String
  package var logSize = LogSize.usual

  public init(
    directory: String, name: String? = nil, address: String? = nil, index: LogIndex? = nil,
    discardsDamaged: Bool = false, note: String = ""
  ) {
    self.directory = directory
    self.name = name
    self.address = address
    self.index = index
    self.discardsDamaged = discardsDamaged
    self.note = note
  }

  public struct Outcome: Hashable, Sendable {
    public var report: StoppedNodeReport
    public var continuation: Continuation
    /// The directory to which the old contents were moved.
    public var aside: String
  }

  /// Reports the contents of the directory. Changes only what starting a node would change.
  public static func inspect(_ directory: String) throws(RecoveryFailure) -> StoppedNodeReport {
    try inspect(directory, .usual)
  }

  package static func inspect(
    _ directory: String, _ size: LogSize
  ) throws(RecoveryFailure) -> StoppedNodeReport {
    StoppedNodeReport(try StoppedNode(path: directory, size))
  }

  /// Runs the recovery. If the process is killed, the directory is left with either the old or the
  /// new contents (see `StagedDirectory`).
  ///
  /// - Parameters:
  ///   - cluster: The id of the old cluster, which confirms that this is the intended directory.
  ///   - clock: The current wall-clock time.
  public func run(
    confirmed cluster: String, at clock: Instant, progress: RecoveryProgress = { _, _ in }
  ) throws(RecoveryFailure) -> Outcome {
    let stoppedNode = try StoppedNode(path: directory, logSize)
    let report = StoppedNodeReport(stoppedNode)
    guard report.cluster.description == cluster else {
      throw RecoveryFailure(
        .usage, "\(directory) belongs to cluster \(report.cluster), not to \(cluster)",
        advice: "check the directory and the cluster id; nothing was changed")
    }
    if report.out != nil {
      throw RecoveryFailure(
        .data,
        """
        the node in \(directory) was removed from the cluster or withdrew from it, and the \
        other nodes continued without it
        """,
        advice:
          """
          recover from another node's data directory; if this one has the newest surviving \
          data, read the reason in \(directory)/out, delete that file and try again; nothing \
          was changed
          """)
    }
    if let damaged = report.damaged, !discardsDamaged {
      throw RecoveryFailure(
        .data,
        """
        the log in \(directory) has damaged entries (\(damaged.count) in total, starting at \
        entry \(damaged.first)) and is only readable up to entry \(report.lastIndex)
        """,
        advice: """
          recover from another node's data directory, or use --discard-damaged to drop all \
          entries from the first damaged one on; nothing was changed
          """)
    }
    let member = MemberAddress(name: name ?? report.name, address: address ?? report.address)
    guard !member.name.isEmpty, !member.address.isEmpty else {
      throw RecoveryFailure(
        .usage,
        """
        cannot determine the name and address of the node in \(directory), because the node is \
        not a member of the last configuration stored there
        """,
        advice: "specify --name and --address; nothing was changed")
    }
    try member.check()
    let last = stoppedNode.last
    let continuation = try Continuation(
      after: last, term: report.term,
      highestNode: StoredState.highestNode(
        stoppedNode.records, stoppedNode.configuration.members, report.node),
      clock: clock, wanted: index, succeeding: report.cluster)
    let staged = try onDisk { () throws(StorageError) in try stoppedNode.directory.stage() }
    do throws(RecoveryFailure) {
      try stoppedNode.fill(
        staged, continuation,
        RecoveryRecord(
          cause: .quorumLoss, from: report.cluster, last: last, done: clock, note: note,
          member: member, holds: true),
        logSize, progress)
    } catch {
      stoppedNode.directory.discard(staged)
      throw error
    }
    // Close the old log and store before their files move.
    var target = stoppedNode.release()
    let origin = Origin(
      cause: "quorum loss", cluster: report.cluster, last: last, continuation: continuation,
      done: clock, note: note,
      more: [
        (
          "members",
          report.members.map { "\($0.node) \($0.name) \($0.address)" }.joined(separator: ", ")
        )
      ])
    let aside = try onDisk { () throws(StorageError) in
      try target.commit(staged, as: continuation.identity, origin: origin.text)
    }
    return Outcome(report: report, continuation: continuation, aside: aside ?? "")
  }
}

extension StoppedNode {
  /// Makes a checkpoint of the state, applies the rest of the log to it, and completes it at the
  /// position where the new log continues.
  func fill(
    _ staged: StagedDirectory, _ continuation: Continuation, _ record: RecoveryRecord,
    _ size: LogSize, _ progress: RecoveryProgress
  ) throws(RecoveryFailure) {
    try onDisk { () throws(StorageError) in try store.checkpoint(into: staged.stateDirectory) }
    let copy = try onDisk { () throws(StorageError) in
      try StateStore(directory: staged.stateDirectory)
    }
    var replay = StoreReplay(machine)
    try replay.apply(through: last.index, to: copy, progress: progress) {
      first throws(StorageError) in
      try log.read(from: first, through: last.index, maxBytes: 8 << 20)
    }
    try continuation.write(replay, copy, record, log: staged.logDirectory, size)
  }

  /// Closes the log and the store, but keeps the directory locked.
  consuming func release() -> DataDirectory { directory }
}
