import Messages
public import Units

/// The replicated state machine: holds in memory what decisions need, and applies the entries of
/// the log.
///
/// Apply reads only its entry and this memory. Everything that it changes in memory it also writes
/// as records, so that memory is a function of the store at every index (`Loader`), and the store a
/// function of the log. Ended executions, payloads, results, logs and events are only written;
/// queries read them from the store.
public struct StateMachine: Sendable {
  // MARK: Where it stands

  /// The last entry applied.
  public internal(set) var index = LogIndex.zero
  public internal(set) var term = Term.zero
  /// Timestamp of the last batch; it only increases.
  public internal(set) var time = Instant.epoch
  /// Hash chain over all entries: index, term, commands and the changes that they made, in order.
  public internal(set) var digest = Hash128.zero

  /// The machine version in force.
  public internal(set) var version = StateMachine.firstVersion {
    didSet { jobs.countsByVersion = version <= Version2.last }
  }
  /// The release whose leader raised the version to this one; empty up to version 2.
  public internal(set) var versionSource = ""
  /// The newest version that this build knows; only tests change it.
  package var knownVersion = StateMachine.newestVersion

  // MARK: What decisions need

  var executions = ExecutionTable()
  var jobs = JobTable()
  var queues = QueueTable()
  var schedules = ScheduleTable()
  var freezes = FreezeTable()
  var calendars = ResourceTable<CalendarState>()
  var windows = WindowTable()
  public internal(set) var restore = RestoreRecord()
  var flows = FlowTable()
  var gates = GateTable()
  var sessions = SessionTable()
  var hosts = HostTable()
  var modules = ModuleTable()
  var events = EventState()
  var eventTypes = EventTypeTable()
  var delayedEvents = DelayedEvents()
  var coalesced = CoalescedEvents()
  var hookCalls = HookCalls()
  var consumers = ConsumerTable()
  var secrets = SecretTable()
  var pools = ResourceTable<PoolState>()
  var noticeState = NoticeState()
  var idempotency = IdempotencyWindow()
  var deadLetters = DeadLetterTable()
  var roots = RootTable()
  var searchIndex = ExecutionIndex()
  var ledger = Ledger()
  var eventLedger = EventLedger()
  public internal(set) var operations = OperationTable()
  /// Of the whole cluster.
  var outcomes = OutcomeMinute()
  /// By hash of job and dedup key: the live execution that holds the key.
  var dedup = PartitionedDictionary<Hash128, RecordID>()
  /// By the same hash: the executions that wait for the key.
  var successors: [Hash128: SortedDeque<RecordID>] = [:]
  var throttles = ThrottleWindows()
  /// Deleted jobs whose executions are still to be cancelled.
  var jobCancellations: [JobCancellation] = []
  /// Accepted batches that still have executions to create.
  var batches: [PendingBatch] = []
  /// By queue slot: how many executions of `batches` are still to be created.
  var uncreatedByQueue: [Int32: Int] = [:]
  /// Deleted jobs whose schedules still have records.
  var removals: [ScheduleRemoval] = []
  /// By node.
  var members: [MemberRecord] = []
  public internal(set) var settings = MachineSettings()
  public internal(set) var zones = ZoneState()
  public internal(set) var access = AccessTable()
  public internal(set) var counts = Counts()
  /// Set after a restore, until an operator releases the cluster: timestamp of the backup. Until
  /// then no schedule fires and no lease is granted; requests are answered as usual.
  public internal(set) var heldSince: Instant?
  /// When delayed executions reach their `notBefore`.
  var delays = TimerHeap()
  /// When attempts end, and when waiting executions reach their `startBy`.
  var deadlines = TimerHeap()
  /// When executions are late, or their total time is over.
  var timeLimits = TimerHeap()

  // MARK: The entry that is being applied

  var entry = EntryContext()
  /// Of the execution that was created last.
  var prefixes = NewExecutionPrefixes()
  var keyRecords = KeyRecords()

  /// Known bugs that tests switch on; empty otherwise.
  package var mutations: StateMutations = []
  /// Entries applied since this value was created; only the mutation `dependsOnLifetime` uses it.
  var age: UInt64 = 0

  private let passedByReference = PassedByReference()

  public init() {}

  /// Applies a batch of commands. An invalid command gives a failure and changes nothing.
  ///
  /// - Precondition: `index` follows the last one, and a leader made the batch. An unreadable batch
  ///   stops the node, because skipping it would make its state differ. If `output.unknown` is set
  ///   afterwards, this build cannot apply the entry: discard the output and this value.
  /// - Complexity: O(commands), and O(log n) for each timer that became due.
  public mutating func apply(
    index: LogIndex, term: Term, batch: Bytes, into output: inout ApplyOutput
  ) {
    begin(index, term)
    let firstChange = output.changes.count
    let before = digestVersion
    guard var reader = CommandBatchReader(batch) else {
      preconditionFailure("entry \(index) is no batch of commands that this build can read")
    }
    precondition(
      reader.time > time, "entry \(index) is stamped \(reader.time), not after \(time)")
    time = reader.time
    entry = EntryContext(index: index, seed: reader.seed, firstEvent: events.next)
    entry.takesSmallStep = reader.takesSmallStep
    prefixes.invalidate()
    if version <= Version2.last {
      applyReleased(&reader, &output)
      output.mayHaveFired = true
    } else {
      advanceTime(&output)
      output.recordSize(of: .tick, since: firstChange)
    }
    // If a command raises the version, the new version applies the rest of the entry.
    while output.unknown == nil, let item = reader.next() {
      let before = output.changes.count
      if item.kind == CommandKind.fire.rawValue { output.mayHaveFired = true }
      output.outcomes.append(run(item, &output))
      output.recordSize(of: CommandKind(rawValue: item.kind), since: before, bytes: item.bodySize)
      if output.outcomes.count % ApplyOutput.commandInterval == 0 { output.onProgress?() }
    }
    guard output.unknown == nil else { return }
    precondition(!reader.isDamaged, "entry \(index) ends within a command")
    if version > Version2.last { finishEntry(&output) }
    updateDigest(batch, output.changes, from: firstChange, before)
  }

  /// Advances past an entry without commands: a term's no-op, or a configuration.
  public mutating func advance(index: LogIndex, term: Term) {
    begin(index, term)
    updateDigest([], ChangeList(), from: 0, digestVersion)
  }

  private mutating func begin(_ index: LogIndex, _ term: Term) {
    precondition(
      index == self.index.next(), "entry \(index) cannot be applied after \(self.index)")
    precondition(term >= self.term, "entry \(index) is of term \(term), before \(self.term)")
    self.index = index
    self.term = term
    age += 1
  }

  /// The digest needs no old values: equal logs that made equal changes give equal chains. Nodes
  /// that run different machine versions get different digests, even if their changes are equal.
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
        let body = arena.hash(of: row.value, seed: hash.low)
        hash = Hash128(high: key.high ^ body.low, low: key.low &+ body.high &* 31)
      } else {
        hash = Hash128(high: key.high, low: ~key.low)
      }
    }
    digest = hash
    if mutations.contains(.dependsOnLifetime), age % 64 == 0 { digest.low &+= 1 }
  }

  /// Lets the frozen code of machine versions 1 and 2 apply the batch to this state.
  private mutating func applyReleased(
    _ reader: inout CommandBatchReader, _ output: inout ApplyOutput
  ) {
    var released = Version2(machine: StateMachine())
    swap(&self, &released.machine)
    released.apply(&reader, &output)
    swap(&self, &released.machine)
  }

  /// Runs one command: checks its kind and its idempotency key, then calls its handler.
  private mutating func run(
    _ item: CommandBatchReader.Item, _ output: inout ApplyOutput
  ) -> CommandOutcome {
    guard let kind = CommandKind(rawValue: item.kind) else {
      // The leader proposes a kind once all members know it. A node that does not must stop.
      output.unknown = .kind(item.kind)
      return .success([])
    }
    let command = Invocation(kind: kind, item: item)
    if !batches.isEmpty, kind.has(.needsFinishedBatches) { finishBatches(&output) }
    guard let key = item.idempotency else { return perform(command, &output) }
    if let known = idempotency.find(key.scope), !mutations.contains(.forgetsKeys) {
      guard known.body == key.body else {
        return .refused(.idempotencyKeyReused)
      }
      if kind.has(.namesNewExecutions),
        let last = batches.last(where: { $0.first.index <= known.record.index })
      {
        delayAnswer(until: last.first, &output)
      }
      return .deferred(.repeated(known.record, index: known.index))
    }
    guard let lane = lane(for: key, of: kind) else {
      return .refused(.idempotencyKeysFull(count: idempotency.count))
    }
    // The answer is stored under the idempotency key, so every node needs it.
    let wanted = output.wantsAnswers
    output.wantsAnswers = true
    var outcome = perform(command, &output)
    output.wantsAnswers = wanted
    if case .success(let answer) = outcome, let rules = kind.answerRules {
      // A repeat is answered without fields that the version in force does not know.
      outcome = .success(rules.known(answer, at: version))
    }
    storeAnswer(key, in: lane, kind, outcome, &output)
    return outcome
  }
}
