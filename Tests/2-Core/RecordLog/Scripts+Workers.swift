import Leader
import Messages
import Queries
import StateMachine
import Units

extension Scripts {
  private static let badHellos: [Change<Hello>] = [
    { $0.name = "" }, { $0.name = text(256) }, { $0.version = text(256) }, { $0.host = text(256) },
    { $0.capacity = 0 }, { $0.capacity = 10_001 },
    { $0.queues = Array(repeating: "q", count: 257) },
    { $0.queues = ["good", "No"] }, { $0.anyHandler = false },
    {
      $0.anyHandler = false
      $0.handlers = [HandlerName(name: text(1_025))]
    },
    {
      $0.anyHandler = false
      $0.handlers = [HandlerName(name: "a"), HandlerName(name: "a", module: text(129))]
    },
  ]

  static func sessions(_ leader: inout Leader) {
    let plain = Hello(name: "worker", capacity: 2, anyHandler: true)
    for change in badHellos {
      var hello = plain
      change(&hello)
      leader.expectRefused(.openSession, OpenSessionRequest(hello: hello))
    }
    for labels in badLabels {
      var hello = plain
      hello.labels = labels
      leader.expectRefused(.openSession, OpenSessionRequest(hello: hello))
    }
    let first = leader.session("worker")
    let second = leader.session("worker")
    var full = Hello(name: "choosy", version: "7.1", queues: ["only"], capacity: 2)
    full.handlers = [HandlerName(name: "run"), HandlerName(name: "*", module: "m")]
    full.labels = [Label("rack", "b4")]
    full.isolation = ["cgroup", "namespace"]
    full.host = "somewhere"
    full.process = 4_711
    leader.expectAccepted(.openSession, OpenSessionRequest(hello: full))

    leader.expectRefused(.drainWorker, DrainWorkerRequest(worker: "nobody"))
    leader.expectRefused(.drainWorker, DrainWorkerRequest(worker: "worker"))
    leader.expectRefused(.drainWorker, DrainWorkerRequest(worker: "choosy", deadline: .seconds(-1)))
    leader.expectRefused(.drainWorker, DrainWorkerRequest(worker: "choosy", note: long))
    leader.expectAccepted(.drainWorker, DrainWorkerRequest(worker: "choosy", deadline: .minutes(5)))
    leader.expectAccepted(.drainWorker, DrainWorkerRequest(worker: "choosy"))
    leader.expectAccepted(.drainWorker, DrainWorkerRequest(worker: "choosy", undo: true))
    leader.expectAccepted(.drainWorker, DrainWorkerRequest(worker: first.text))

    leader.expectRefused(.closeSession, CloseSessionRequest())
    leader.expectRefused(.closeSession, CloseSessionRequest(session: "no id"))
    leader.expectAccepted(.closeSession, CloseSessionRequest(session: first.text))
    leader.expectAccepted(.closeSession, CloseSessionRequest(session: first.text))
    // The first report is ignored, since it comes from a leader of another term.
    for term in [Term(99), leader.term] {
      leader.propose(.sessionLost, SessionLostCommand(session: second, term: term).encoded())
    }
    for session in leader.machine.allSessions {
      leader.expectAccepted(.closeSession, CloseSessionRequest(session: session.id.text))
    }
  }

  // MARK: How attempts end

  static func work(_ leader: inout Leader, _ name: String) {
    leader.job(name) {
      $0.timeouts = Timeouts(attempt: .seconds(30))
      $0.retry = RetryPolicy(
        retries: 2, backoff: .exponential, delay: .seconds(1), jitterPercent: 20)
    }
    var session = leader.session(name, capacity: 200)
    func one(_ leader: inout Leader) -> Grant? {
      leader.enqueue(name)
      return leader.dispatch().first
    }
    func next(_ leader: inout Leader, after duration: TimeSpan) -> Grant? {
      leader.tick(after: duration)
      return leader.dispatch().first
    }
    // An attempt is reported once, again, and with another outcome.
    if let grant = one(&leader) {
      leader.complete(grant)
      leader.complete(grant)
      leader.fail(grant)
    }
    // Retries until no attempt is left.
    var grant = one(&leader)
    for _ in 0..<3 {
      if let grant { leader.fail(grant) { $0.exitCode = 28 } }
      grant = next(&leader, after: .seconds(10))
    }
    let outcomes: [Attempt.Outcome] = [
      .unspecified, .failed, .timeout, .cancelled, .lost, .memory, .interrupted, .snoozed,
    ]
    for outcome in outcomes { if let grant = one(&leader) { leader.fail(grant, outcome) } }
    leader.tick(after: .minutes(2))
    leader.completeAll()
    let ends: [Fail.Next] = [
      .retryAfter(.seconds(7)), .final(true), .final(false), .snooze(.seconds(3)),
    ]
    for end in ends { if let grant = one(&leader) { leader.fail(grant) { $0.next = end } } }
    leader.tick(after: .minutes(2))
    leader.completeAll()
    // Three attempts in a row that are lost or run out of memory poison an execution.
    for outcome: Attempt.Outcome in [.memory, .lost] {
      var grant = one(&leader)
      for _ in 0..<3 {
        if let grant { leader.fail(grant, outcome) }
        grant = next(&leader, after: .minutes(6))
      }
    }
    // An execution that is handed back again and again waits longer each time.
    grant = one(&leader)
    for _ in 0..<13 {
      if let grant { leader.fail(grant, .interrupted) }
      grant = next(&leader, after: .minutes(1))
    }
    if let grant { leader.complete(grant) }
    // An error text that is truncated at a whole character, and a result that is too large.
    if let grant = one(&leader) {
      leader.fail(grant) { $0.error = text(8_191) + "ü" + text(9) }
    }
    if let grant = one(&leader) { leader.complete(grant) { $0.result = bytes(1 << 20 | 1) } }
    if let grant = one(&leader) {
      leader.complete(grant) {
        $0.result = bytes(5_000)
        $0.contentType = "text/plain"
      }
    }
    leader.completeAll()
    missingReports(&leader, one, next)
    // Sessions that end while they hold leases.
    for closes in [true, false] {
      for _ in 0..<2 { leader.enqueue(name) }
      if let grant = leader.dispatch().first {
        leader.expectAccepted(
          .cancelExecution, CancelExecutionRequest(execution: grant.execution.text))
        if closes {
          leader.expectAccepted(
            .closeSession, CloseSessionRequest(session: session.text), session: session)
        } else {
          leader.propose(
            .sessionLost, SessionLostCommand(session: session, term: leader.term).encoded())
        }
        leader.complete(grant)
      }
      session = leader.session(name, capacity: 200)
      leader.completeAll()
    }
    leader.expectAccepted(
      .closeSession, CloseSessionRequest(session: session.text), session: session)
  }

  /// Attempts whose worker reports nothing, or reports too late.
  private static func missingReports(
    _ leader: inout Leader, _ one: (inout Leader) -> Grant?,
    _ next: (inout Leader, TimeSpan) -> Grant?
  ) {
    for answers in [true, false] {
      if let grant = one(&leader) {
        leader.tick(after: .seconds(31))
        if answers { leader.complete(grant) }
        leader.tick(after: .minutes(5))
        leader.complete(grant)
      }
      leader.completeAll()
    }
    if let grant = one(&leader) {
      let lease = LeaseID(execution: grant.execution, token: grant.token)
      let stale = LeaseID(execution: grant.execution, token: RecordID(7))
      leader.propose(.timeoutAttempts, TimeoutCommand(leases: [stale, lease]).encoded())
      leader.fail(grant, .timeout)
      leader.propose(.returnLeases, ReturnCommand(leases: [lease]).encoded())
    }
    // Grants that never reached their worker.
    for cancels in [true, false] {
      if let grant = next(&leader, .minutes(1)) { leader.complete(grant) }
      guard let grant = one(&leader) else { continue }
      if cancels {
        leader.expectAccepted(
          .cancelExecution, CancelExecutionRequest(execution: grant.execution.text))
      }
      let lease = LeaseID(execution: grant.execution, token: grant.token)
      leader.propose(.returnLeases, ReturnCommand(leases: [lease, lease]).encoded())
      leader.complete(grant)
    }
    leader.completeAll()
  }

  // MARK: Reports of workers

  static let badEvents: [Change<EventDraft>] = [
    { $0.name = "" }, { $0.name = text(129) }, { $0.name = "a b" }, { $0.name = "a..b" },
    { $0.name = "a." }, { $0.source = text(257) }, { $0.source = "carillon" },
    { $0.key = text(257) },
    { $0.contentType = text(256) }, { $0.headers = tooManyLabels }, { $0.causation = "no id" },
    { $0.correlation = "no id" }, { $0.notBeforeTime = Instant(seconds: 1_900_000_000) },
    { $0.payload = bytes(256 << 10 | 1) },
  ]

  static func reports(_ leader: inout Leader) {
    leader.job("told")
    let session = leader.session("told")
    leader.enqueue("told")
    guard let grant = leader.dispatch().first else { return }
    completions(&leader, grant)
    failures(&leader, grant)
    func expectRefused(_ kind: CommandKind, _ message: some WireMessage) {
      leader.expectRefused(kind, message, session: session)
    }
    let id = grant.execution.text
    let token = grant.token.rawValue

    // Logs.
    let chunk = LogChunk(execution: id, data: [1, 2, 3], uncompressedBytes: 30, token: token)
    let badChunks: [(inout LogChunk) -> Void] = [
      { $0.token = 0 }, { $0.execution = "" }, { $0.data = bytes(1 << 20 | 1) },
      { $0.compression = .unrecognized(2) }, { $0.uncompressedBytes = 1 << 20 | 1 },
      { $0.offset = 7 },
      { $0.offset = .max },
    ]
    for change in badChunks {
      var bad = chunk
      change(&bad)
      expectRefused(.appendLogs, AppendLogsRequest(chunk: bad))
    }
    var after = chunk
    after.offset = 30
    after.droppedBytes = 17
    for good in [chunk, chunk, after] {
      leader.expectAccepted(.appendLogs, AppendLogsRequest(chunk: good), session: session)
    }
    leader.expectAccepted(
      .updateSettings,
      UpdateSettingsRequest(
        settings: Settings(logBytesPerAttempt: 1_024), updateMask: ["log_bytes_per_attempt"]))
    for (offset, count) in [(60, 960), (1_020, 10), (1_020, 4), (1_024, 1)] as [(UInt64, UInt32)] {
      var more = chunk
      more.offset = offset
      more.uncompressedBytes = count
      leader.expectAccepted(.appendLogs, AppendLogsRequest(chunk: more), session: session)
    }

    // Progress reports and extended leases.
    let progress = ProgressReport(execution: id, token: token, percent: 60, message: "halb fertig")
    for change: (inout ProgressReport) -> Void in [
      { $0.percent = 101 }, { $0.message = text(513) }, { $0.token = 0 }, { $0.execution = "x" },
    ] {
      var bad = progress
      change(&bad)
      expectRefused(.reportProgress, ReportProgressRequest(progress: bad))
    }
    let extend = Extend(execution: id, token: token, by: .minutes(20))
    for duration: TimeSpan? in [nil, .seconds(-1), .hours(25)] {
      expectRefused(
        .extendLease, ExtendLeaseRequest(extend: Extend(execution: id, token: token, by: duration)))
    }
    for _ in 0..<2 {
      leader.expectAccepted(
        .reportProgress, ReportProgressRequest(progress: progress), session: session)
      leader.expectAccepted(.extendLease, ExtendLeaseRequest(extend: extend), session: session)
    }
    leader.expectAccepted(.cancelExecution, CancelExecutionRequest(execution: id))
    leader.expectAccepted(
      .reportProgress, ReportProgressRequest(progress: progress), session: session)
    leader.expectAccepted(.extendLease, ExtendLeaseRequest(extend: extend), session: session)
    leader.complete(grant)
    // Reports on a lease that has ended.
    leader.send(.appendLogs, AppendLogsRequest(chunk: chunk), session: session)
    leader.send(.reportProgress, ReportProgressRequest(progress: progress), session: session)
    leader.send(.extendLease, ExtendLeaseRequest(extend: extend), session: session)
    leader.expectAccepted(
      .closeSession, CloseSessionRequest(session: session.text), session: session)
  }

  private static func completions(_ leader: inout Leader, _ grant: Grant) {
    func expectRefused(_ change: (inout Complete) -> Void, line: UInt = #line) {
      var report = Complete(execution: grant.execution.text, token: grant.token.rawValue)
      change(&report)
      leader.expectRefused(
        .complete, CompleteExecutionRequest(complete: report), session: grant.session, line: line)
    }
    expectRefused { $0.token = 0 }
    expectRefused { $0.execution = "no id" }
    expectRefused { $0.contentType = text(256) }
    for change in badEvents {
      var event = EventDraft(name: "good.one")
      change(&event)
      expectRefused { $0.events = [EventDraft(name: "good.one"), event] }
      leader.expectRefused(.publishEvents, PublishEventsRequest(events: [event]))
    }
    expectRefused { $0.events = Array(repeating: EventDraft(), count: 1_001) }
    expectRefused { $0.enqueues = Array(repeating: EnqueueRequest(), count: 1_001) }
    expectRefused { $0.enqueues = [EnqueueRequest(job: "nobody")] }
    expectRefused { $0.enqueues = [EnqueueRequest(job: "told", payload: bytes(1 << 20 | 1))] }
    leader.job("leaving")
    leader.enqueue("leaving") { $0.delay = .hours(1) }
    leader.expectAccepted(.deleteJob, DeleteJobRequest(job: "leaving", liveExecutions: .orphan))
    expectRefused { $0.enqueues = [EnqueueRequest(job: "leaving")] }
    // A client outside a work stream has to name its session in the request.
    let report = Complete(execution: grant.execution.text, token: grant.token.rawValue)
    leader.expectRefused(.complete, CompleteExecutionRequest(complete: report))
    leader.expectRefused(.complete, CompleteExecutionRequest(session: "no id", complete: report))
  }

  private static func failures(_ leader: inout Leader, _ grant: Grant) {
    let bad: [(inout Fail) -> Void] = [
      { $0.token = 0 }, { $0.execution = "" }, { $0.outcome = .completed },
      { $0.outcome = .unrecognized(99) }, { $0.next = .retryAfter(.hours(24 * 32)) },
      { $0.next = .snooze(.seconds(-1)) }, { $0.next = .hold(Hold()) },
    ]
    for change in bad {
      var report = Fail(execution: grant.execution.text, token: grant.token.rawValue, error: "no")
      change(&report)
      leader.expectRefused(.fail, FailExecutionRequest(fail: report), session: grant.session)
    }
  }
}
