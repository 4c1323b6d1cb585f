import Glibc
import Messages
import Testing
import Units

@testable import Definitions
@testable import Leader
@testable import Queries
@testable import StateMachine

/// Team B runs a fixed workload alone, and again while team A tries everything. B must observe the same,
/// and nothing that A receives may contain a text that B has marked.
@Suite struct NonInterferenceTests {
  private static let rounds = 12

  /// Returns the first difference or leak, and what A has achieved.
  private func violation(seed: UInt64, _ mutations: StateMutations = []) throws
    -> (String?, Set<String>)
  {
    var (alone, shared) = (try World(seed: seed, mutations), try World(seed: seed, mutations))
    for round in 1...Self.rounds {
      try shared.playA(round)
      let (expected, seen) = (try alone.playB(round), try shared.playB(round))
      if let leak = shared.leaks.first { return ("round \(round): \(leak)", []) }
      if expected != seen {
        return ("round \(round): \(seen.difference(from: expected).map { $0 })", [])
      }
      try #require(expected.count { $0.hasPrefix("ran ") } >= 8, "\(expected)")
    }
    if mutations.isEmpty { try shared.node.expectSameAfterRestart() }
    return (nil, shared.achieved)
  }

  @Test(arguments: [1, 3, 4, 6] as [UInt64]) func teamsDoNotReachEachOther(seed: UInt64) throws {
    let (found, achieved) = try violation(seed: seed)
    try #require(found == nil)
    let expected: Set = [
      "createJob", "applyJobs", "applyModule", "enqueue", "executeJob", "publishEvents",
      "deleteJob",
      "complete", "fail", "ran on a1", "ran on a-db", "ran on shared",
    ]
    #expect(expected.subtracting(achieved) == [])
  }

  @Test(arguments: [
    StateMutations.sharesEveryHost, .countsEveryListener, .holdsSharedQueues, .trustsEverySender,
    .hearsEveryEvent, .emitsEveryEvent, .widensPlacements, .entersForeignQueues,
  ])
  func eachMissingCheckIsFound(mutation: StateMutations) throws {
    #expect(try (UInt64(1)...3).contains { try violation(seed: $0, mutation).0 != nil })
  }
}

private struct World {
  static let mark = "MARK"

  var node: SingleNode
  var leaks: [String] = []
  var achieved: Set<String> = []
  private var make: RandomRequests
  private var observed: [String] = []

  /// Both teams may use the host `shared`, the queue `common`, the pool `licences` and the events `ci.*`.
  /// A's operator may also run the cluster's job `restart`.
  init(seed: UInt64, _ mutations: StateMutations) throws {
    node = try SingleNode.withTeams {
      ($0.queues, $0.pools, $0.listens, $0.emits) = (["common"], ["licences"], ["ci.*"], ["ci.*"])
      $0.description = $0.name == "b" ? Self.mark : ""
    }
    node.machine.mutations = mutations
    let own = ["a-one", "a-two", "a-three"]
    make = RandomRequests(
      random: SeededGenerator(seed: seed),
      texts: [
        "job": own + own + ["b-plain", "b-remote", "b-deploy", "b-flow", "restart"], "own": own,
        "module": ["a", "a.more", "b", "b.more"], "team": ["a", "b"],
        "owner": ["team/a", "team/b", "b"],
        "queue": ["a", "common", "common", "b", "default"], "pool": ["licences", "a.own", "b.own"],
        "host": ["a1", "a-db", "shared", "b1", "b-db", "ops-db"], "worker": ["on-a1", "on-b1"],
        "required": [
          "host = a1", "host = a-db", "host = shared", "host = b-db", "role = db", "host = b1",
        ],
        "event": ["a.done", "ci.done", "b.done", "execution.completed", "*.done", "b.**", "**"],
        "eventdraft": ["a.done", "ci.done", "b.done"], "secret": ["a/token", "b/token", "key"],
        "consumer": ["a.reader", "b.reader"], "schedule": ["s", "b-plain/s"], "cron": ["* * * * *"],
        "payload": ["{}", #"{"target":"production"}"#], "command": ["true"], "execution": [""],
        "filter": ["job = b-plain", "queue = common", "queue = b"],
      ])
    node.server("shared")
    try node.must(.assignHost, AssignHostRequest(host: "shared", owners: HostOwners(shared: true)))
    try node.must(.createJob, CreateJobRequest(job: Job("restart")))
    let runner = Binding(principal: "a-dev", role: .operator, names: ["restart"])
    try node.must(.createBinding, CreateBindingRequest(binding: runner))
    try setUpB()
  }

  // MARK: Team B

  private mutating func setUpB() throws {
    func job(_ name: String, on host: String = "b1", _ change: (inout Job) -> Void = { _ in })
      -> Job
    {
      Job(name, on: "host = \(host)") {
        ($0.command, $0.description, $0.labels) = (Self.mark, Self.mark, [Label("note", Self.mark)])
        change(&$0)
      }
    }
    func flow(_ name: String, _ step: String, event: String = "") -> Job {
      Job(name) {
        ($0.command, $0.retry, $0.steps, $0.event) = ("", nil, [FlowStep(name: step)], event)
      }
    }
    let jobs = [
      job("b-plain"), job("b-\(Self.mark.lowercased())-name"), job("b-remote", on: "b-db"),
      job("b-common", on: "shared") {
        ($0.queue, $0.pools) = ("common", [PoolClaim(pool: "licences", units: 1)])
      },
      job("b-listener") { $0.event = "b.done" }, job("b-fails"),
      job("b-deploy") {
        $0.payloadSchema = Bytes(#"{"properties":{"target":{"default":"staging"}}}"#.utf8)
      },
      flow("b-flow", "b-plain"), flow("b-refresh", "b-deploy", event: "ci.done"),
    ]
    for job in jobs { try node.must(.createJob, CreateJobRequest(job: job), by: "b-dev") }
    var secret = SingleNode.secret("b/token")
    secret.description = Self.mark
    try node.must(.createSecret, CreateSecretRequest(secret: secret), by: "b-dev")
    let pool = Pool(name: "b.own", description: Self.mark, units: 1)
    try node.must(.createPool, CreatePoolRequest(pool: pool), by: "b-dev")
    let schedule = Schedule(
      name: "s", job: "b-plain", timing: .cron("@daily"), description: Self.mark)
    try node.must(.createSchedule, CreateScheduleRequest(schedule: schedule), by: "b-dev")
    let reader = Consumer(name: "b.reader", filter: EventFilter(names: ["b.*"]))
    try node.must(.createConsumer, CreateConsumerRequest(consumer: reader), by: "b-dev")
    try node.must(
      .recordSync, RecordSyncRequest(team: "b", sync: Team.Sync(error: Self.mark)), by: "git")
  }

  /// Returns everything that B can observe of this round.
  mutating func playB(_ round: Int) throws -> [String] {
    let payload = Bytes(#"{"round":\#(round),"note":"\#(Self.mark)"}"#.utf8)
    // The newest listener of an event is the first to be dropped.
    let chained = Job("b-next\(round)", on: "host = b1") {
      ($0.event, $0.filter) = ("execution.completed", "payload.job = b-remote")
    }
    var calls = [
      Command(.createJob, CreateJobRequest(job: chained), by: "b-dev"),
      Command(.triggerSchedule, TriggerScheduleRequest(schedule: "b-plain/s"), by: "b-dev"),
      Command(.enqueue, EnqueueRequest(job: "b-flow"), by: "b-dev"),
      Command(
        .publishEvents,
        PublishEventsRequest(events: [EventDraft(name: "b.done", payload: payload)]),
        by: "b-dev"),
    ]
    calls += ["b-plain", "b-remote", "b-common", "b-fails"].map {
      Command(.enqueue, EnqueueRequest(job: $0, payload: payload), by: "b-dev")
    }
    observed += node.apply(calls).map { "called: \($0.failure?.reason as Any)" }
    try runAll()
    node.send(.deleteJob, DeleteJobRequest(job: chained.name), principal: "b-dev")
    observeRecords()
    defer { observed = [] }
    return observed.sorted()
  }

  private mutating func observeRecords() {
    func read<Answer: WireMessage>(_ kind: QueryKind, _ type: Answer.Type) -> Answer {
      node.query(kind, Empty(), by: "b-dev").message(type) ?? Answer()
    }
    let jobs = read(.listJobs, ListJobsResponse.self).jobs
    observed += jobs.map { "job \($0.name) \($0.version) \($0.enabled as Any)" }
    observed += read(.listSchedules, ListSchedulesResponse.self).schedules.map {
      "\($0.name) \($0.version)"
    }
    observed += read(.listSecrets, ListSecretsResponse.self).secrets.map {
      "\($0.name) \($0.version)"
    }
    observed += read(.listConsumers, ListConsumersResponse.self).consumers.map {
      "\($0.name) \($0.version)"
    }
    observed += read(.listModules, ListModulesResponse.self).modules.map {
      "\($0.name) \($0.version)"
    }
    observed += read(.listPools, ListPoolsResponse.self).pools.map { "\($0.name) \($0.version)" }
    observed += read(.listTeams, ListTeamsResponse.self).teams.map {
      "\($0.name) \($0.version) \($0.hosts) \($0.lastSync?.error ?? "")"
    }
  }

  /// A's jobs can start each other for ever, so only a few generations run.
  private mutating func runAll() throws {
    for _ in 0..<5 {
      for _ in 0..<20
      where node.machine.soonestFlowWork ?? .distantFuture <= node.clock + .milliseconds(5) {
        node.tick(after: .milliseconds(5))
      }
      for grant in node.startAll() {
        let (lease, host) = (try node.flowLease(grant), node.host(of: grant))
        let json = try? JSON(parsing: lease.payload)
        let values = json?["payload"] ?? json
        guard grant.module == "b" else {
          if host.hasPrefix("b") || lease.queue == "b" {
            observed.append("\(lease.job) on \(host)")
          }
          achieved.insert("ran on \(host)")
          inspect(.success(lease.encoded()), "the lease of \(lease.job)")
          report(grant)
          continue
        }
        // B has chosen that A's events start this job, but not that they choose its target.
        if lease.job != "b-deploy" || values?["target"]?.text == "production" {
          observed.append(
            "ran \(lease.job) on \(host) in \(lease.queue): \(values?["round"] as Any)")
        }
        if lease.job == "b-fails" {
          let fail = Fail(
            execution: lease.execution, token: lease.token, error: Self.mark, outcome: .failed)
          node.send(
            .fail, FailExecutionRequest(fail: fail), session: grant.session,
            principal: node.reporter(of: grant))
        } else {
          node.complete(grant, result: "\"\(Self.mark)\"")
        }
        make.texts["execution"] = make.texts["execution", default: []].suffix(8) + [lease.execution]
      }
    }
  }

  // MARK: Team A

  private mutating func inspect(_ outcome: CommandOutcome, _ what: String) {
    let bytes = if case .success(let bytes) = outcome { bytes } else { Bytes("\(outcome)".utf8) }
    let text = bytes.map { CChar(bitPattern: $0 == 0 ? 1 : $0) } + [0]
    // Safe because both texts end with a zero. The generic search is too slow without optimization.
    for mark in [Self.mark, "-mark-"] where unsafe strstr(text, mark) != nil {
      leaks.append("\(what): \(String(decoding: bytes, as: UTF8.self).debugDescription)")
    }
  }

  @discardableResult
  private mutating func call(_ kind: CommandKind, _ body: Bytes, by principal: String = "a-dev")
    -> Bool
  {
    let outcome = node.apply([Command(CommandHeader(kind, principal: principal), body: body)])[0]
    inspect(outcome, "\(kind)")
    if outcome.isSuccess { achieved.insert("\(kind)") }
    return outcome.isSuccess
  }

  mutating func playA(_ round: Int) throws {
    for _ in 0..<14 { define() }
    if round % 4 == 2 {
      let crowd = (0..<StateMachine.maxListeners).map { number in
        Job("a-crowd\(number)") {
          ($0.event, $0.filter) = ("execution.completed", "payload.job = none")
        }
      }
      call(.applyJobs, ApplyJobsRequest(jobs: crowd).encoded())
    }
    if round % 2 == 1 { callEveryMethod() }
    for _ in 0..<14 { try start() }
    // Whatever the random calls have paused or broken, some of A's handlers get to report.
    call(.enableModule, EnableModuleRequest(module: "a").encoded())
    call(.resumeQueue, ResumeQueueRequest(queue: "a").encoded())
    let plain = Job("a-plain", on: "host = \(["a1", "a-db", "shared"][round % 3])")
    call(.applyJobs, ApplyJobsRequest(jobs: [plain]).encoded())
    for _ in 0..<8 { call(.enqueue, EnqueueRequest(job: plain.name).encoded()) }
    try runAll()
    guard round % 4 == 0 else { return }
    for job in node.query(.listJobs, Empty(), by: "a-dev").message(ListJobsResponse.self)?.jobs
      ?? []
    {
      call(.deleteJob, DeleteJobRequest(job: job.name, liveExecutions: .cancel).encoded())
    }
  }

  /// The node checks the roles of queries and the owners of sessions before the state machine does.
  private mutating func callEveryMethod() {
    let methods = Dictionary(Methods.all.map { (String($0.name), $0) }) { first, _ in first }
    for kind in CommandKind.allCases {
      guard let method = kind.method.flatMap({ methods[$0.name] }),
        method.role != .worker || kind == .openSession
      else { continue }
      call(kind, make.body(of: method.request), by: method.role == .worker ? "a-worker" : "a-dev")
    }
    for kind in QueryKind.allCases {
      let name = "\(kind)".prefix(1).uppercased() + "\(kind)".dropFirst()
      guard let method = methods[name],
        Access.Role.operator.covers(method.role) || Access.Role.isOpenToTeams(name)
      else { continue }
      for body in [[], make.body(of: method.request)] {
        var query = Query(kind, body)
        query.principal = "a-dev"
        inspect(node.query(query), name)
      }
    }
  }

  /// Defines a job with one reference that may cross the boundary, in any of the ways to say it.
  private mutating func define() {
    var job = Job(make.text(make.happens(oneIn: 8) ? "job" : "own"))
    var member = ""
    switch make.pick(Array(0..<7)) {
    case 0, 1:
      job.queue = make.text("queue")
      member = make.pick([
        #""queue":"\#(job.queue)""#, #""schedules":[{"every":"60s","queue":"\#(job.queue)"}]"#,
      ])
    case 2, 3:
      job.placement = Placement(required: make.text("required"))
      member = #""placement":{"required":"\#(job.placement?.required ?? "")"}"#
    case 4:
      job.event = make.text("event")
      member = #""event":"\#(job.event)""#
    case 5:
      (job.command, job.retry, job.steps) = ("", nil, [FlowStep(name: make.text("job"))])
    default: job.pools = [PoolClaim(pool: make.text("pool"), units: 1)]
    }
    switch make.pick(Array(0..<5)) {
    case 0 where !member.isEmpty:
      let handler = #"{"name":"a-handler","command":"true","retries":0,\#(member)}"#
      let manifest =
        #"{"name":"\#(make.text("module"))","capabilities":{"jobs":{"handlers":[\#(handler)]}}}"#
      call(.applyModule, ApplyModuleRequest(manifest: Bytes(manifest.utf8), enable: true).encoded())
      call(
        .triggerSchedule,
        TriggerScheduleRequest(schedule: node.machine.allSchedules.last?.id.text ?? "").encoded())
    case 1:
      let request = ApplyJobsRequest(jobs: [job], prune: make.happens(oneIn: 4), owner: "team/a")
      call(.applyJobs, request.encoded(), by: "git")
    case 2: call(.applyJobs, ApplyJobsRequest(jobs: [job], owner: make.text("owner")).encoded())
    default:
      if !call(.createJob, CreateJobRequest(job: job).encoded()) {
        call(.updateJob, UpdateJobRequest(job: job).encoded())
      }
    }
  }

  private mutating func request() -> EnqueueRequest {
    var request = EnqueueRequest(job: make.text("job"), payload: Bytes(make.text("payload").utf8))
    if make.happens(oneIn: 3) { request.queue = make.text("queue") }
    if request.job == "restart" || make.happens(oneIn: 3) {
      request.placement = Placement(required: make.text("required"))
    }
    if request.job == "restart" { request.queue = "" }
    if make.happens(oneIn: 8) { request.children = [self.request()] }
    return request
  }

  private mutating func event() -> EventDraft {
    let source = make.happens(oneIn: 6) ? make.text("job") : ""
    return EventDraft(
      name: make.text("eventdraft"), payload: Bytes(make.text("payload").utf8), source: source)
  }

  private mutating func start() throws {
    let request = request()
    switch make.pick(Array(0..<8)) {
    case 0, 1:
      var run = ExecuteJobRequest(
        job: request.job, queue: request.queue, placement: request.placement)
      if make.happens(oneIn: 3) { run.target = Target(mode: .all) }
      call(.executeJob, run.encoded())
    case 2:
      var batch = try EnqueueItemsCommand.Writer(requests: 1, size: 0)
      if (try? batch.add(request)) != nil { call(.enqueueItems, batch.finished()) }
    case 3: call(.publishEvents, PublishEventsRequest(events: [event()]).encoded())
    case 4:
      var spec = OperationSpec(make.pick([.cancel, .discard, .requeue, .purge, .reprioritize]))
      (spec.filter, spec.subject, spec.priority) = (make.text("filter"), make.text("queue"), 1)
      var count = Query(.operationCount, StartOperationCommand(spec).encoded())
      count.principal = "a-dev"
      guard case .success(let body) = node.query(count), call(spec.kind.command, body) else {
        return
      }
      for id in node.machine.operations.running { try node.proceed(id, steps: 5) }
    default: call(.enqueue, request.encoded())
    }
  }

  /// Ends an attempt of A's with a hold, events or follow-ups. The cluster's own job just ends.
  private mutating func report(_ grant: Grant) {
    let (events, followUp) = ([event()], request())
    var outcome = CommandOutcome.refused(.entryFull)
    switch grant.module.isEmpty ? 0 : make.pick(Array(0..<6)) {
    case 1:
      let hold = Hold(scope: make.pick([.queue, .queue, .pool]), span: .hours(1))
      let fail = Fail(
        execution: grant.execution.text, token: grant.token.rawValue, next: .hold(hold))
      outcome = node.send(
        .fail, FailExecutionRequest(fail: fail), session: grant.session,
        principal: node.reporter(of: grant))
      if outcome.isSuccess { achieved.insert("fail") }
    case 2, 3: outcome = node.complete(grant) { $0.events = events }
    case 4: outcome = node.complete(grant) { $0.enqueues = [followUp] }
    default: break
    }
    inspect(outcome, "a report")
    if !outcome.isSuccess, node.complete(grant).isSuccess { achieved.insert("complete") }
    // A hold of A's own would otherwise end its part in the test.
    let holds = node.query(.listHolds, Empty(), by: "a-dev").message(ListHoldsResponse.self)?.holds
    for hold in holds ?? [] { call(.releaseHold, ReleaseHoldRequest(hold: hold.id).encoded()) }
  }
}
