import Messages
import Testing
import Units

@testable import Definitions
@testable import Leader
@testable import Queries
@testable import StateMachine

extension SingleNode {
  /// A node whose ledger is open, with a job `a` that is not retried.
  static func retaining(_ retention: Retention? = nil) -> SingleNode {
    var node = SingleNode()
    node.clean()
    node.job("a", retention: retention)
    return node
  }

  mutating func job(_ name: String, retention: Retention?) {
    let created = job(name) {
      $0.retry = RetryPolicy(retries: 0)
      $0.retention = retention
    }
    #expect(created.isSuccess, "\(created)")
  }

  mutating func set(_ retention: Retention? = nil, events: Retention.Rule? = nil) {
    let request = UpdateSettingsRequest(
      settings: Settings(retention: retention, eventRetention: events),
      updateMask: ["retention", "event_retention"])
    let outcome = send(.updateSettings, request)
    #expect(outcome.isSuccess, "\(outcome)")
  }

  /// Reads one step of retention as a leader does, and does not apply it.
  func plan(_ planner: inout RetentionPlanner) -> (command: Command?, pace: RetentionPlanner.Pace) {
    guard var step = planner.begin(machine, now: clock) else { return (nil, .idle) }
    while case .read(let reads, let run) = step {
      let scans = reads.count { if case .scan = $0 { true } else { false } }
      #expect(scans <= RetentionStep.maxScans)
      step = run.resume(reads.map(read))
    }
    guard case .answer(let answer) = step else {
      Issue.record("a step of retention failed: \(step)")
      return (nil, .idle)
    }
    return planner.end(answer)
  }

  /// Runs retention until nothing is due; returns how many commands it took.
  @discardableResult
  mutating func clean() -> Int {
    var planner = RetentionPlanner()
    var commands = 0
    for _ in 0..<300 {
      let (command, pace) = plan(&planner)
      if let command {
        apply([command])
        commands += 1
      }
      if pace == .idle { return commands }
    }
    Issue.record("retention does not end")
    return commands
  }

  /// Runs an execution of a job to its end. One that fails is discarded from the dead letters.
  @discardableResult
  mutating func run(
    _ job: String, _ state: ExecutionState = .completed, payload: Int = 2, result: Int = 2,
    log: [Int] = []
  ) throws -> RecordID {
    func json(_ size: Int) -> String { "\"" + String(repeating: "a", count: size - 2) + "\"" }
    let id = try newExecution(job) { $0.payload = Bytes(json(payload).utf8) }
    guard state != .cancelled else {
      send(.cancelExecution, CancelExecutionRequest(execution: id.text))
      return id
    }
    let worker = machine.allSessions.first?.id ?? session()
    let grant = try #require(dispatch([worker]).first)
    append(log, to: grant)
    if state == .completed {
      complete(grant, result: json(result))
    } else {
      fail(grant)
      send(.discardExecutions, DiscardExecutionsRequest(selection: Selection(ids: [id.text])))
    }
    return id
  }

  /// Appends log chunks of these sizes, in one entry.
  mutating func append(_ sizes: [Int], to grant: Grant) {
    guard !sizes.isEmpty, let slot = machine.executions.slot(of: grant.execution) else { return }
    var offset = machine.executions[slot].logged
    let commands = sizes.map { size in
      var chunk = LogChunk(execution: grant.execution.text, token: grant.token.rawValue)
      // A line's encoding adds two tags and two lengths.
      let text = String(repeating: "x", count: size - (size > 133 ? 6 : 4))
      chunk.data = LogLines(lines: [LogLine(text: text)]).encoded()
      (chunk.offset, chunk.uncompressedBytes) = (offset, UInt32(chunk.data.count))
      offset += UInt64(chunk.data.count)
      return Command(
        CommandHeader(.appendLogs, session: grant.session),
        body: AppendLogsRequest(chunk: chunk).encoded())
    }
    for outcome in apply(commands) { #expect(outcome.isSuccess, "\(outcome)") }
  }

  func records(_ kind: Keys.Kind) -> [StoreRecord] {
    read(.scan(Keys.all(kind), reversed: false, limit: .max, bytes: .max))
  }

  /// The ended executions, in the order of their creation.
  var history: [RecordID] { records(.finished).compactMap { Keys.id($0.key) } }

  /// After `clean`: the ledger has each ended execution but dead letters once, its sums are right, and no
  /// record has lost its execution.
  func checkLedger(_ index: SourceLocation = #_sourceLocation) throws {
    let stored = records(.ledgerEntry)
    let ended = history
    #expect(
      stored.compactMap { LedgerEntry($0)?.id }.sorted()
        == ended.filter { machine.deadLetters.job(of: $0) == nil }, sourceLocation: index)
    var sums: [Ledger.SeriesID: Volume] = [:]
    // The entry of a run's part is stored under the id of the run, and belongs to no series.
    let runs = Set(ended)
    for record in stored where !runs.contains(Keys.id(record.key) ?? .none) {
      let entry = try #require(LedgerEntry(record))
      let id = Ledger.SeriesID(job: Keys.id(record.key) ?? .none, group: OutcomeGroup(entry.state))
      sums[id, default: Volume()].add(entry.volume)
      let oldest = machine.ledger.series.first { $0.id == id }?.oldest ?? .distantFuture
      #expect(oldest <= entry.ended, sourceLocation: index)
    }
    #expect(
      sums == Dictionary(uniqueKeysWithValues: machine.ledger.series.map { ($0.id, $0.volume) }),
      sourceLocation: index)
    let known = Set(ended + records(.live).compactMap { Keys.id($0.key) })
    let owners =
      [Keys.Kind.payload, .result, .attempt, .log, .requeued].flatMap(records).map {
        Keys.id($0.key)
      }
      + [Keys.Kind.creation, .byState, .byLabel].flatMap(records).map { Keys.secondID($0.key) }
    #expect(owners.allSatisfy { known.contains($0 ?? .none) }, sourceLocation: index)
    #expect(records(.ledgerNote).isEmpty, sourceLocation: index)
    let difference = try reloaded().memoryLines.difference(from: machine.memoryLines)
    #expect(difference.isEmpty, "\(difference)", sourceLocation: index)
  }
}
