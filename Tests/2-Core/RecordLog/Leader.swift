import Definitions
import Leader
import Messages
import Queries
import ReleasedLog
import StateMachine
import Units

/// Proposes commands as clients and leaders do, under simulated time, so that a script produces the
/// same log each time.
struct Leader {
  private(set) var recording = Recording()
  private(set) var clock = Instant(seconds: 1_800_000_000)
  private(set) var term = Term(1)
  private var store: [Bytes: Bytes] = [:]
  private var random = SeededGenerator(seed: 1)
  private var keys = 0
  /// Requests that were accepted or refused against the script's expectation.
  var unexpected: [String] = []
  /// Who sends the requests.
  var principal = "ann"
  /// One of so many requests is sent twice, as after a lost answer.
  var repeatInterval = 4
  /// The features that new workers offer in addition to those of release 0.4.0.
  var workerFeatures: [String] = []

  var machine: StateMachine { recording.machine }

  // MARK: Entries

  @discardableResult
  mutating func apply(
    _ commands: [Command], after duration: TimeSpan = .milliseconds(1),
    takesSmallStep: Bool = false,
    endsOutage: Bool = false
  ) -> [CommandOutcome] {
    clock = clock + duration
    var batch = CommandBatch()
    for command in commands { batch.append(command) }
    batch.stamp(
      time: clock, seed: random.next(), takesSmallStep: takesSmallStep, endsOutage: endsOutage)
    recording.apply(index: machine.index.next(), term: term, batch: batch.bytes)
    storeChanges()
    return recording.output.outcomes
  }

  private mutating func storeChanges() {
    for change in recording.output.changes { store[change.key] = change.value }
  }

  /// Appends the first entry of a new leader.
  mutating func beginTerm() {
    term = term.next()
    recording.apply(index: machine.index.next(), term: term, batch: nil)
  }

  // MARK: Clients

  /// A client's request, under the idempotency key `key` if there is one.
  static func command(
    _ kind: CommandKind, _ body: Bytes, principal: String = "ann", session: RecordID = .none,
    key: String? = nil, trace: String = ""
  ) -> Command {
    var header = CommandHeader(kind, principal: principal, session: session, trace: trace)
    if let key {
      header.idempotency = CommandHeader.Idempotency(
        principal: principal, method: "\(kind)", key: key, body: body)
    }
    return Command(header, body: body)
  }

  mutating func nextKey() -> String {
    keys += 1
    return "key \(keys)"
  }

  @discardableResult
  mutating func send(
    _ kind: CommandKind, _ message: some WireMessage, session: RecordID = .none
  ) -> CommandOutcome {
    send(kind, bytes: message.encoded(), session: session)
  }

  /// Sends a request under a new idempotency key.
  @discardableResult
  mutating func send(
    _ kind: CommandKind, bytes: Bytes, session: RecordID = .none
  ) -> CommandOutcome {
    var command = Leader.command(
      kind, bytes, principal: principal, session: session, key: nextKey())
    if machine.access.isOn { command.header.origin = "10.0.0.9" }
    let outcome = apply([command])[0]
    if keys % repeatInterval == 0 { apply([command]) }
    return outcome
  }

  /// Sends a request that must be accepted.
  @discardableResult
  mutating func expectAccepted(
    _ kind: CommandKind, _ message: some WireMessage, session: RecordID = .none,
    file: String = #fileID, line: UInt = #line
  ) -> Bytes {
    if !reachesLog(message) { unexpected.append("\(file):\(line): \(kind) cannot reach the log") }
    let outcome = send(kind, message, session: session)
    if case .success(let answer) = outcome { return answer }
    unexpected.append("\(file):\(line): \(kind) was not accepted: \(OutcomeRecord.text(outcome))")
    return []
  }

  /// `Services` refuses unsupported fields before the log. Recording such
  /// a request would keep a later version from supporting the field.
  private func reachesLog<Message: WireMessage>(_ message: Message) -> Bool {
    Message.rules.unsupportedFields(in: message.encoded(), at: machine.version).isEmpty
  }

  /// Sends a request that must be refused, unless that happens before the log.
  mutating func expectRefused(
    _ kind: CommandKind, _ message: some WireMessage, session: RecordID = .none,
    file: String = #fileID, line: UInt = #line
  ) {
    guard reachesLog(message) else { return }
    expectRefused(kind, bytes: message.encoded(), session: session, file: file, line: line)
  }

  mutating func expectRefused(
    _ kind: CommandKind, bytes: Bytes, session: RecordID = .none, file: String = #fileID,
    line: UInt = #line
  ) {
    let outcome = send(kind, bytes: bytes, session: session)
    if outcome.isRefusal { return }
    unexpected.append("\(file):\(line): \(kind) was not refused: \(OutcomeRecord.text(outcome))")
  }

  // MARK: The leader's own commands

  @discardableResult
  mutating func propose(
    _ kind: CommandKind, _ body: Bytes, after duration: TimeSpan = .milliseconds(1)
  ) -> CommandOutcome {
    apply([Command(CommandHeader(kind), body: body)], after: duration)[0]
  }

  mutating func tick(after duration: TimeSpan) { propose(.tick, [], after: duration) }

  mutating func rewindClock(by duration: TimeSpan) { clock = clock - duration }

  mutating func raiseVersion(to version: UInt32) {
    apply([Leader.raise(to: version)])
  }

  /// The state keeps the release that raised the version.
  static func raise(to version: UInt32) -> Command {
    let release = MachineVersion.releases[version] ?? Release.version
    return Command(
      CommandHeader(.raiseVersion, principal: release),
      body: RaiseVersionCommand(version).encoded())
  }

  /// Grants the ready work to all sessions.
  @discardableResult
  mutating func dispatch(_ credits: Int = 100) -> [Grant] {
    let free = machine.allSessions.map { FreeSession(session: $0.id, credits: credits) }
    let pairs = machine.readyWork(for: free)
    if pairs.isEmpty { return [] }
    propose(.grant, GrantCommand(pairs: pairs).encoded())
    return grants
  }

  /// The grants of the last entry.
  var grants: [Grant] {
    recording.output.leaderEffects.compactMap {
      if case .granted(let grant) = $0 { grant } else { nil }
    }
  }

  // MARK: Shorthands

  mutating func job(_ name: String, _ change: (inout Job) -> Void = { _ in }) {
    var job = Job(name: name, handler: "run")
    job.retry = RetryPolicy(retries: 1, backoff: .fixed, delay: .seconds(1))
    change(&job)
    expectAccepted(.createJob, CreateJobRequest(job: job))
  }

  @discardableResult
  mutating func enqueue(
    _ job: String, _ change: (inout EnqueueRequest) -> Void = { _ in }
  ) -> RecordID {
    var request = EnqueueRequest(job: job, payload: Bytes("{}".utf8))
    change(&request)
    let answer = expectAccepted(.enqueue, request)
    return Leader.id((try? EnqueueResponse(decoding: answer))?.execution)
  }

  static func id(_ text: String?) -> RecordID { text.flatMap { RecordID(text: $0) } ?? .none }

  mutating func session(
    _ name: String = "w", capacity: UInt32 = 100, queues: [String] = []
  ) -> RecordID {
    let hello = Hello(name: name, queues: queues, capacity: capacity, anyHandler: true)
    expectAccepted(.openSession, OpenSessionRequest(hello: hello))
    return machine.allSessions.last?.id ?? .none
  }

  @discardableResult
  mutating func complete(
    _ grant: Grant, _ change: (inout Complete) -> Void = { _ in }
  ) -> CommandOutcome {
    var report = Complete(execution: grant.execution.text, token: grant.token.rawValue)
    report.result = Bytes("1".utf8)
    change(&report)
    return send(
      .complete, CompleteExecutionRequest(complete: report), session: grant.session)
  }

  @discardableResult
  mutating func fail(
    _ grant: Grant, _ outcome: Attempt.Outcome = .failed, _ change: (inout Fail) -> Void = { _ in }
  ) -> CommandOutcome {
    var report = Fail(
      execution: grant.execution.text, token: grant.token.rawValue, error: "no", outcome: outcome)
    change(&report)
    return send(.fail, FailExecutionRequest(fail: report), session: grant.session)
  }

  /// Completes all work, so that the next part of a script begins with idle workers.
  mutating func completeAll() {
    while true {
      let grants = dispatch()
      if grants.isEmpty { return }
      for grant in grants { complete(grant) }
    }
  }

  // MARK: Schedules

  /// The next due time of a schedule. If none is set yet, proposes one a minute from now.
  @discardableResult
  mutating func nextDue(_ id: RecordID) -> Instant {
    guard let state = machine.schedule(id) else { return .epoch }
    if let next = state.next { return next }
    let next = clock + .seconds(60)
    let item = NextDue(schedule: id, number: state.number, decided: state.decided, next: next)
    propose(.setNextDue, NextDueCommand(zones: machine.zones.hash, items: [item]).encoded())
    return next
  }

  /// Advances time to the next due time and fires the schedule. The due time after it is a minute
  /// later.
  mutating func fire(_ id: RecordID) {
    let due = nextDue(id)
    if due == .distantFuture { return }
    if clock < due { tick(after: due - clock) }
    propose(.fire, fireCommand(id, due: due, through: due, count: 1).encoded())
  }

  func fireCommand(
    _ id: RecordID, due: Instant, through: Instant, count: UInt64, madeUp: [Instant] = []
  ) -> FireCommand {
    FireCommand(
      schedule: id, number: machine.schedule(id)?.number ?? 0, zones: machine.zones.hash, due: due,
      through: through, count: count, madeUp: madeUp, next: through + .seconds(60))
  }

  // MARK: What is stored

  /// The answer to a query, as a leader reads it before it proposes; nil if the query is refused.
  func query(_ kind: QueryKind, _ body: Bytes) -> Bytes? {
    answer(machine.begin(Query(kind, body)))
  }

  func answer(_ first: QueryStep) -> Bytes? {
    var step = first
    while true {
      switch step {
      case .answer(let bytes): return bytes
      case .failure, .refused: return nil
      case .read(let reads, let run): step = run.resume(reads.map(read))
      }
    }
  }

  private func read(_ read: StoreRead) -> [StoreRecord] {
    switch read {
    case .get(let key): return store[key].map { [StoreRecord(key: key, value: $0)] } ?? []
    case .scan(let range, let reversed, let limit, _):
      var keys = store.keys.filter {
        !$0.lexicographicallyPrecedes(range.lower) && $0.lexicographicallyPrecedes(range.upper)
      }.sorted { $0.lexicographicallyPrecedes($1) }
      if reversed { keys.reverse() }
      return keys.prefix(limit).map { StoreRecord(key: $0, value: store[$0] ?? []) }
    }
  }
}
