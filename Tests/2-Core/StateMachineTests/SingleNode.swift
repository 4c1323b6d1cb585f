import Conversion
import Glibc
import Messages
import Testing
import Units

@testable import Definitions
@testable import Leader
@testable import Queries
@testable import StateMachine

/// The keys of a store in order. They are sorted again only after a change.
final class KeyOrder {
  private var keys: [Bytes] = []
  private var changes = -1

  func keys(_ range: Keys.Range, of store: [Bytes: Bytes], _ changes: Int) -> ArraySlice<Bytes> {
    if changes != self.changes {
      keys = store.keys.sorted(by: precedes)
      self.changes = changes
    }
    func place(_ bound: Bytes) -> Int {
      var (low, high) = (0, keys.count)
      while low < high {
        let middle = (low + high) / 2
        if precedes(keys[middle], bound) { low = middle + 1 } else { high = middle }
      }
      return low
    }
    return keys[place(range.lower)..<max(place(range.lower), place(range.upper))]
  }
}

/// Equals `lexicographicallyPrecedes`, whose generic code is very slow without optimization.
private func precedes(_ left: Bytes, _ right: Bytes) -> Bool {
  // Safe because both arrays have at least that many bytes.
  let order = unsafe memcmp(left, right, min(left.count, right.count))
  return order == 0 ? left.count < right.count : order < 0
}

/// A node by itself: a state machine with a store, driven entry by entry under simulated time.
struct SingleNode {
  var machine = StateMachine()
  var store: [Bytes: Bytes] = [:] { didSet { changes += 1 } }
  private var changes = 0
  private let order = KeyOrder()
  var clock = Instant(seconds: 1_800_000_000)
  var output: ApplyOutput
  var term = Term(1)
  /// Every entry, to apply it to another machine.
  var log: [Bytes] = []
  /// Whether the leader's decisions about alerts follow each entry at once.
  var decidesAlerts = true
  /// Whether the leader's diagnoses do.
  var judgesHealth = true
  private var generator: SeededGenerator
  /// Applies the entries of machine versions that this build no longer runs.
  var converter: Converter?

  /// - Parameter version: the machine version that applies from the first entry on. The entries of an
  ///   old version pass through `Converter`, which gives a test the state of an upgraded cluster.
  init(
    seed: UInt64 = 1, wantsAnswers: Bool = true, version: UInt32 = StateMachine.newestVersion
  ) {
    machine.version = version
    generator = SeededGenerator(seed: seed)
    output = ApplyOutput(wantsAnswers: wantsAnswers)
  }

  /// Applies an entry with these commands, `span` after the previous one.
  @discardableResult
  mutating func apply(
    _ commands: [Command], after duration: TimeSpan = .milliseconds(1), takesSmallStep: Bool = false
  ) -> [CommandOutcome] {
    clock = clock + duration
    var batch = CommandBatch()
    for command in commands { batch.append(command) }
    batch.stamp(time: clock, seed: generator.next(), takesSmallStep: takesSmallStep)
    let outcomes = apply(entry: batch.bytes)
    if judgesHealth, machine.time == clock, machine.hasUnreviewedJobs {
      let (own, decides) = (output, decidesAlerts)
      (judgesHealth, decidesAlerts) = (false, false)
      while let command = machine.diagnoseJobs() { apply([command], after: .microseconds(1)) }
      (output, judgesHealth, decidesAlerts) = (own, true, decides)
    }
    if decidesAlerts, !machine.needsConversion, machine.time == clock, machine.undecidedAlerts > 0 {
      let own = output
      decidesAlerts = false
      while let command = alertDecisions() { apply([command], after: .microseconds(1)) }
      (output, decidesAlerts) = (own, true)
    }
    return outcomes
  }

  @discardableResult
  mutating func apply(entry: Bytes) -> [CommandOutcome] {
    log.append(entry)
    output.removeAll()
    if machine.needsConversion(toApply: entry) {
      var converter = converter ?? Converter(machine)
      converter.machine = machine
      converter.apply(index: machine.index.next(), term: term, batch: entry, into: &output)
      (machine, self.converter) = (converter.machine, converter)
    } else {
      machine.apply(index: machine.index.next(), term: term, batch: entry, into: &output)
    }
    for change in output.changes {
      if change.isFresh {
        #expect(store[change.key] == nil, "a fresh key was there: \(change.key)")
      }
      store[change.key] = change.value
    }
    return output.outcomes
  }

  /// Applies a client's request in an entry of its own.
  @discardableResult
  mutating func send(
    _ kind: CommandKind, _ message: some WireMessage, session: RecordID = .none,
    principal: String = "ann", key: String? = nil, after duration: TimeSpan = .milliseconds(1)
  ) -> CommandOutcome {
    let body = message.encoded()
    var header = CommandHeader(kind, principal: principal, session: session)
    if let key {
      header.idempotency = CommandHeader.Idempotency(
        principal: principal, method: "\(kind)", key: key, body: body)
    }
    return apply([Command(header, body: body)], after: duration)[0]
  }

  /// Applies a command that the leader writes itself, in an entry of its own.
  @discardableResult
  mutating func propose(
    _ kind: CommandKind, _ body: Bytes, after duration: TimeSpan = .milliseconds(1)
  ) -> CommandOutcome {
    apply([Command(CommandHeader(kind), body: body)], after: duration)[0]
  }

  @discardableResult
  mutating func tick(after duration: TimeSpan) -> CommandOutcome {
    propose(.tick, [], after: duration)
  }

  // MARK: Shorthands

  mutating func raiseVersion(to version: UInt32) {
    propose(.raiseVersion, RaiseVersionCommand(version).encoded())
  }

  mutating func job(_ name: String, _ change: (inout Job) -> Void = { _ in }) -> CommandOutcome {
    var job = Job(name: name, handler: "run")
    job.retry = RetryPolicy(retries: 1, backoff: .fixed, delay: .seconds(1))
    change(&job)
    return send(.createJob, CreateJobRequest(job: job))
  }

  mutating func enqueue(_ job: String, _ change: (inout EnqueueRequest) -> Void = { _ in })
    -> RecordID?
  {
    var request = EnqueueRequest(job: job, payload: Bytes("{}".utf8))
    change(&request)
    return send(.enqueue, request).message(EnqueueResponse.self).flatMap {
      RecordID(text: $0.execution)
    }
  }

  /// Applies a batch in the form in which the called node forwards it.
  @discardableResult
  mutating func batch(
    _ requests: [EnqueueRequest], key: String? = nil, after duration: TimeSpan = .milliseconds(1)
  ) throws -> CommandOutcome {
    var writer = try EnqueueItemsCommand.Writer(requests: requests.count, size: 0)
    for request in requests { try writer.add(request) }
    var header = CommandHeader(.enqueueItems, principal: "ann")
    if let key {
      header.idempotency = CommandHeader.Idempotency(
        principal: "ann", method: "batch", key: key, hash: Hash128(of: writer.finished()))
    }
    return apply([Command(header, body: writer.finished())], after: duration)[0]
  }

  mutating func session(_ name: String = "w", capacity: UInt32 = 10, queues: [String] = [])
    -> RecordID
  {
    let hello = Hello(name: name, queues: queues, capacity: capacity, anyHandler: true)
    let opened = send(.openSession, OpenSessionRequest(hello: hello))
    return opened.message(OpenSessionResponse.self)?.welcome.flatMap { RecordID(text: $0.session) }
      ?? .none
  }

  /// Grants the ready work to the sessions, as a leader would.
  @discardableResult
  mutating func dispatch(_ sessions: [RecordID], credits: Int = 100) -> [Grant] {
    let pairs = machine.readyWork(
      for: sessions.map { FreeSession(session: $0, credits: credits) })
    if pairs.isEmpty { return [] }
    propose(.grant, GrantCommand(pairs: pairs).encoded())
    return grants
  }

  /// The grants of the last entry.
  var grants: [Grant] {
    output.leaderEffects.compactMap { if case .granted(let grant) = $0 { grant } else { nil } }
  }

  @discardableResult
  mutating func complete(
    _ grant: Grant, result: String = "1", _ change: (inout Complete) -> Void = { _ in }
  ) -> CommandOutcome {
    var report = Complete(execution: grant.execution.text, token: grant.token.rawValue)
    report.result = Bytes(result.utf8)
    change(&report)
    return send(
      .complete, CompleteExecutionRequest(complete: report), session: grant.session,
      principal: reporter(of: grant))
  }

  @discardableResult
  mutating func fail(_ grant: Grant, _ outcome: Attempt.Outcome = .failed) -> CommandOutcome {
    let report = Fail(
      execution: grant.execution.text, token: grant.token.rawValue, error: "no", outcome: outcome)
    return send(
      .fail, FailExecutionRequest(fail: report), session: grant.session,
      principal: reporter(of: grant))
  }

  // MARK: Reading

  func finished(_ id: RecordID) -> FinishedExecution? {
    store[Keys.key(.finished, id)].flatMap { FinishedExecution($0) }
  }

  /// Runs a query to its end over the store.
  func query(_ kind: QueryKind, _ message: some WireMessage) -> CommandOutcome {
    query(Query(kind, message.encoded()))
  }

  func query(_ query: Query) -> CommandOutcome {
    var step = machine.begin(query)
    for _ in 0...400 {
      switch step {
      case .answer(let bytes): return .success(bytes)
      case .failure(let failure): return .failure(failure)
      case .refused(let refusal): return .refused(refusal)
      case .read(let reads, let run): step = run.resume(reads.map(read))
      }
    }
    Issue.record("the query \(query.kind) does not end")
    return .success([])
  }

  func read(_ read: StoreRead) -> [StoreRecord] {
    switch read {
    case .get(let key): return store[key].map { [StoreRecord(key: key, value: $0)] } ?? []
    case .scan(let range, let reversed, let limit, let bytes):
      let found = order.keys(range, of: store, changes)
      let keys = reversed ? found.suffix(limit).reversed() : Array(found.prefix(limit))
      // Returns at least one record, as a store does, and stops once `bytes` are reached.
      var records: [StoreRecord] = []
      var size = 0
      for key in keys {
        let record = StoreRecord(key: key, value: store[key] ?? [])
        records.append(record)
        size += record.key.count + record.value.count
        if size >= bytes { break }
      }
      return records
    }
  }

  /// The machine that a restart would load from the store.
  func reloaded() throws -> StateMachine {
    var all = store
    all[Keys.meta] = machine.metaRecord()
    var loader = StateMachine.Loader()
    let range = Keys.decisions
    let keys = all.keys.filter { !precedes($0, range.lower) && precedes($0, range.upper) }
    for key in keys.sorted(by: precedes) { try loader.add(key, all[key] ?? []) }
    return try loader.finish()
  }
}

extension CommandOutcome {
  func message<Message: WireMessage>(_ type: Message.Type) -> Message? {
    guard case .success(let bytes) = self else { return nil }
    return try? Message(decoding: bytes)
  }

  var reason: Reason? { failure?.reason }

  /// The failure as a client's program reads it.
  var failure: Failure? {
    switch self {
    case .failure(let failure): failure
    case .refused(let refusal): refusal.failure()
    case .success, .deferred: nil
    }
  }

  var isSuccess: Bool {
    if case .success = self { return true }
    return false
  }

  var isDeferred: Bool {
    if case .deferred = self { return true }
    return false
  }
}

extension FireCommand {
  /// The command for a schedule that is due every minute, with the series that a range needs.
  var everyMinute: FireCommand {
    var command = self
    command.pieces = [TimePiece(TimeSeries(due, step: .minutes(1), count: Int(count)))]
    return command
  }
}
