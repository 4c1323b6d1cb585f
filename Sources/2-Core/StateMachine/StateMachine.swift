import Definitions
import Messages
public import Units

/// The replicated state machine. It applies the entries of the log, and keeps in memory the state
/// that its decisions depend on.
///
/// Apply reads only its entry and this memory. It also writes every change to memory as a record,
/// so at every log index the memory can be rebuilt from the store (`Loader`), and the store from
/// the log. Apply only writes ended executions, payloads, results, logs and events. Queries read
/// those from the store.
public struct StateMachine: Sendable {
  // MARK: Position in the log

  /// The index and term of the last applied entry.
  public internal(set) var index = LogIndex.zero
  public internal(set) var term = Term.zero
  /// The timestamp of the last applied batch. Only `confirmTime` sets it back.
  public package(set) var time = Instant.epoch
  /// A hash chain over all applied entries. It covers each entry's index, term and commands, and
  /// the changes that they made, in order.
  public internal(set) var digest = Hash128.zero

  /// The machine version currently in effect.
  public internal(set) var version = StateMachine.firstVersion
  /// The release of the leader that raised the machine version to its current value.
  public internal(set) var versionSource = ""
  /// The newest machine version that this build supports. Only tests change it.
  package var knownVersion = StateMachine.newestVersion

  // MARK: State that decisions depend on

  package internal(set) var executions = ExecutionTable()
  package internal(set) var jobs = JobTable()
  package internal(set) var queues = QueueTable()
  package internal(set) var schedules = ScheduleTable()
  package internal(set) var freezes = FreezeTable()
  package internal(set) var calendars = ResourceTable<CalendarState>()
  var windows = WindowTable()
  public internal(set) var restore = RestoreRecord()
  package internal(set) var logArchive = LogArchive()
  package internal(set) var clock = ClockRecord()
  package internal(set) var flows = FlowTable()
  package internal(set) var gates = GateTable()
  package internal(set) var sessions = SessionTable()
  package internal(set) var hosts = HostTable()
  package internal(set) var modules = ModuleTable()
  package internal(set) var events = EventState()
  package internal(set) var eventTypes = EventTypeTable()
  package internal(set) var delayedEvents = DelayedEvents()
  var coalesced = CoalescedEvents()
  var hookCalls = HookCalls()
  package internal(set) var reports = ReportTable()
  package internal(set) var consumers = ConsumerTable()
  package internal(set) var secrets = SecretTable()
  package internal(set) var pools = ResourceTable<PoolState>()
  package internal(set) var notificationState = NotificationState()
  package internal(set) var idempotency = IdempotencyWindow()
  package internal(set) var deadLetters = DeadLetterTable()
  var roots = RootTable()
  package internal(set) var searchIndex = ExecutionIndex()
  package internal(set) var ledger = Ledger()
  package internal(set) var eventLedger = EventLedger()
  public internal(set) var operations = OperationTable()
  /// The outcome counts of the whole cluster for the current minute.
  package internal(set) var outcomes = OutcomeMinute()
  /// Maps the hash of a job and a deduplication key to the live execution that holds the key.
  package internal(set) var dedup = PartitionedDictionary<Hash128, RecordID>()
  /// Maps the same hash to the executions that wait for the key.
  package internal(set) var successors: [Hash128: SortedDeque<RecordID>] = [:]
  var throttles = ThrottleWindows()
  /// Deleted jobs whose executions still have to be cancelled.
  var jobCancellations: [JobCancellation] = []
  /// Accepted batches that still have executions to create.
  package internal(set) var batches: [PendingBatch] = []
  /// Maps a queue's slot to the number of executions that `batches` still have to create in that
  /// queue.
  var uncreatedByQueue: [Int32: Int] = [:]
  /// Deleted jobs whose schedules still have records.
  var removals: [ScheduleRemoval] = []
  /// The members of the cluster, sorted by node id.
  package internal(set) var members: [MemberRecord] = []
  public internal(set) var settings = MachineSettings()
  public internal(set) var zones = ZoneState()
  public internal(set) var access = AccessTable()
  public internal(set) var counts = Counts()
  /// The timestamp of the backup, from a restore until an operator releases the cluster. While it
  /// is set, no schedule fires and no lease is granted, but requests are answered as usual.
  public internal(set) var heldSince: Instant?
  /// When a node last reported that it had sent a complete backup.
  public internal(set) var lastBackup: Instant?
  /// Timers for delayed executions that reach their `notBefore` time.
  var delays = TimerHeap()
  /// Timers for the deadlines of attempts, and for waiting executions that reach their `startBy`
  /// time.
  var deadlines = TimerHeap()
  /// Timers for executions that become late or exceed their total timeout.
  var timeLimits = TimerHeap()

  // MARK: The entry that is being applied

  var entry = EntryContext()
  /// The cached record prefixes of the most recently created execution.
  var prefixes = NewExecutionPrefixes()
  var keyRecords = KeyRecords()
  /// The manifests that this node has parsed in advance, oldest first.
  var parsedManifests: [ParsedManifest] = []

  /// Deliberate bugs that tests switch on. Empty in production.
  package var mutations: StateMutations = []
  /// The number of entries applied since this value was created. Only the mutation
  /// `dependsOnLifetime` uses it.
  var age: UInt64 = 0

  private let passedByReference = PassedByReference()

  public init() {}

  /// Applies a batch of commands. An invalid command results in a failure and changes nothing.
  ///
  /// - Precondition: `index` directly follows the last applied index, and a leader created the
  ///   batch. An unreadable batch stops the node, because skipping it would make the node's state
  ///   diverge. If `output.unknown` is set afterwards, this build cannot apply the entry, and the
  ///   caller must discard both the output and this value.
  /// - Complexity: O(commands), plus O(log n) for each timer that became due.
  public mutating func apply(
    index: LogIndex, term: Term, batch: Bytes, into output: inout ApplyOutput
  ) {
    precondition(!needsConversion(toApply: batch), "log entry \(index) needs a conversion")
    apply(index: index, term: term, batch: batch, into: &output) { machine, item, output in
      machine.run(item, &output)
    }
  }

  /// - Parameter run: applies one command. Only `Converter` does more than call `run(_:_:)`.
  @inline(__always)
  package mutating func apply(
    index: LogIndex, term: Term, batch: Bytes, into output: inout ApplyOutput,
    run: (inout StateMachine, CommandBatchReader.Item, inout ApplyOutput) -> CommandOutcome
  ) {
    begin(index, term)
    let firstChange = output.changes.count
    let before = digestVersion
    guard var reader = CommandBatchReader(batch) else {
      preconditionFailure("log entry \(index) is not a command batch that this build can decode")
    }
    // The founding entry has no timestamp, because it does not wait for the members' clocks.
    precondition(
      reader.time > time || !isFounded,
      """
      log entry \(index) has timestamp \(reader.time), which is not after the previous \
      timestamp \(time)
      """)
    time = reader.time
    entry = EntryContext(index: index, seed: reader.seed, firstEvent: events.next)
    entry.takesSmallStep = reader.takesSmallStep
    prefixes.invalidate()
    if reader.endsOutage { postponeDeliveries(&output) }
    advanceTime(&output)
    output.recordSize(of: .tick, since: firstChange)
    // If a command raises the version, the new version applies the rest of the entry.
    while output.unknown == nil, let item = reader.next() {
      let before = output.changes.count
      if item.kind == CommandKind.fire.rawValue { output.mayHaveFired = true }
      let outcome = run(&self, item, &output)
      output.outcomes.append(outcome)
      output.recordSize(of: CommandKind(rawValue: item.kind), since: before, bytes: item.bodySize)
      if output.outcomes.count % ApplyOutput.commandInterval == 0 { output.onProgress?() }
    }
    guard output.unknown == nil else { return }
    precondition(!reader.isDamaged, "log entry \(index) ends in the middle of a command")
    finishEntry(&output)
    updateDigest(batch, output.changes, from: firstChange, before)
  }

  /// Advances past an entry that has no commands: the no-op at the start of a term, or a
  /// configuration change.
  public mutating func advance(index: LogIndex, term: Term) {
    begin(index, term)
    updateDigest([], ChangeList(), from: 0, digestVersion)
  }

  private mutating func begin(_ index: LogIndex, _ term: Term) {
    precondition(
      index == self.index.next(), "log entry \(index) cannot be applied after entry \(self.index)")
    precondition(
      term >= self.term,
      "log entry \(index) has term \(term), which is lower than the previous term \(self.term)")
    self.index = index
    self.term = term
    age += 1
  }

  /// Extends the digest with an entry and its changes. Old values are not needed, because equal
  /// logs that made equal changes produce equal chains. Nodes that run different machine versions
  /// get different digests even if their changes are equal.
  mutating func updateDigest(
    _ batch: Bytes, _ changes: ChangeList, from first: Int, _ version: UInt32
  ) {
    var head = Bytes()
    head.reserveCapacity(36)
    head.append(littleEndian: digest.high)
    head.append(littleEndian: digest.low)
    head.append(littleEndian: index.rawValue)
    head.append(littleEndian: term.rawValue)
    if version > StateMachine.firstVersion { head.append(littleEndian: version) }
    var hash = Hash128(of: head)
    hash = Hash128(of: batch, seed: hash.high ^ hash.low)
    let arena = changes.arena
    for row in changes.rows[first...] {
      let key = arena.hash(of: row.key, seed: hash.high)
      if row.action != .delete {
        let isLocal =
          row.valueSize > 0
          && StoredAnswer.isLocal(kind: arena[row.start], arena[row.value.lowerBound])
        let body = isLocal ? hash : arena.hash(of: row.value, seed: hash.low)
        hash = Hash128(high: key.high ^ body.low, low: key.low &+ body.high &* 31)
      } else {
        hash = Hash128(high: key.high, low: ~key.low)
      }
    }
    digest = hash
    if mutations.contains(.dependsOnLifetime), age % 64 == 0 { digest.low &+= 1 }
  }

  /// Runs one command: checks its kind and its idempotency key, then calls its handler.
  package mutating func run(
    _ item: CommandBatchReader.Item, _ output: inout ApplyOutput
  ) -> CommandOutcome {
    guard let kind = CommandKind(rawValue: item.kind) else {
      // The leader only proposes a command kind once all members support it. A node that does not
      // must stop.
      output.unknown = .kind(item.kind)
      return .success([])
    }
    let command = Invocation(kind: kind, item: item)
    if !batches.isEmpty, kind.has(.needsFinishedBatches) { finishBatches(&output) }
    guard let key = item.idempotency else { return perform(command, &output) }
    if let outcome = outcomeOfRepeat(key, command, &output) { return outcome }
    guard let lane = lane(for: key, of: kind) else {
      return .refused(.idempotencyKeysFull(count: idempotency.count))
    }
    // The response is stored under the idempotency key, so every node has to compute it.
    let wanted = output.wantsAnswers
    (output.wantsAnswers, output.hasRendered) = (true, false)
    var outcome = perform(command, &output)
    output.wantsAnswers = wanted
    if case .success(let answer) = outcome, let rules = kind.answerRules {
      // Remove the fields that the current machine version does not know, because a repeated
      // request is answered without them.
      outcome = .success(rules.known(answer, at: version))
    }
    storeAnswer(key, in: lane, kind, outcome, &output)
    return outcome
  }
}
