import Messages
import TestKit
import Testing
import Units

@testable import Definitions
@testable import Leader
@testable import Queries
@testable import StateMachine

@Suite struct PlacementTests {
  @Test(arguments: [
    ("host=db1", true), ("host = \"db1\" AND rack = b4", true), ("host = db2 OR host = db1", true),
    ("host = DB1", false), ("host:db", true), ("rack != b4", false), ("gpu != a", true),
    ("gpu:*", false), ("NOT gpu:*", true), ("gpu = \"\"", true), ("cores >= 9", true),
    ("cores < 9", false), ("gpu < 9", false), ("NOT (rack = b4 AND cores = 16)", false),
    ("city = K\u{F6}ln", true), ("city = Ko\u{308}ln", false), ("NOT host = db2", true),
  ])
  func selectorsMatch(_ text: String, _ matches: Bool) {
    var node = SingleNode()
    node.worker(on: "machine", ["city": "K\u{F6}ln", "cores": "16", "host": "db1", "rack": "b4"])
    let job = node.job("a") { $0.placement = Placement(required: text) }.message(Job.self)
    if text == "host = db2 OR host = db1" {
      #expect(job?.warnings.map { $0.hasPrefix("no host is named 'db2',") } == [true])
    } else {
      #expect(job?.warnings.isEmpty == matches)
    }
    _ = node.enqueue("a")
    #expect(node.placeAll() == (matches ? ["a@db1"] : []))
  }

  @Test(arguments: [
    ("db1", "expected an operator"), ("host==db1", "expected a value"),
    ("= a", "expected a label name"),
    ("a=1 b=2", "expected AND or OR"), ("cores > many", "requires a whole number"),
    ("a = \"b", "missing closing quote"),
  ])
  func badSelectorsAreRefused(_ text: String, _ problem: String) {
    var node = SingleNode()
    #expect(node.job("a") { $0.placement = Placement(preferred: text) }.reason == .filterSyntax)
    _ = node.job("a")
    let request = EnqueueRequest(job: "a", placement: Placement(required: text))
    #expect(node.send(.enqueue, request).reason == .filterSyntax)
    #expect(LabelSelector.problem(of: text)?.contains(problem) == true)
  }

  @Test func preferredWorkersComeFirstWhileTheyHaveRoom() {
    var node = SingleNode()
    node.worker(on: "slow")
    node.worker(on: "fast", ["disk": "ssd"], capacity: 3)
    _ = node.job("a") { $0.placement = Placement(preferred: "disk = ssd") }
    for _ in 0..<4 { _ = node.enqueue("a") }
    #expect(node.placeAll() == ["a@fast", "a@fast", "a@fast", "a@slow"])
  }

  @Test func executionNarrowsItsJobThroughRetriesAndRequeues() throws {
    var node = SingleNode()
    for (host, rack) in [("h1", "a"), ("h2", "a"), ("h3", "b")] {
      node.worker(on: host, ["rack": rack])
    }
    _ = node.job("a") { $0.placement = Placement(required: "rack = a") }
    let outside = node.send(
      .enqueue, EnqueueRequest(job: "a", placement: Placement(required: "host=h3")))
    let warning = try #require(outside.message(EnqueueResponse.self)?.warnings.first)
    #expect(
      warning.contains(
        "no worker matching 'rack = a' and 'host=h3' is connected (connected hosts: h1, h2, h3)"))
    let placement = Placement(required: "host=h2")
    _ = try node.batch([EnqueueRequest(job: "a", placement: placement)])
    var id = RecordID.none
    for _ in 0..<2 {
      try node.continueReloaded()
      #expect(node.placeAll() == ["a@h2"])
      let grant = try #require(node.grants.first)
      id = grant.execution
      _ = node.fail(grant)
      _ = node.tick(after: .seconds(2))
    }
    let ended = node.query(.getExecution, GetExecutionRequest(execution: id.text)).message(
      Execution.self)
    #expect(ended?.placement == placement && ended?.attempts.last?.host == "h2")
    node.propose(.requeue, RequeueCommand(sources: [try KeepingTests.source(node, id)]).encoded())
    node.send(.executeJob, ExecuteJobRequest(job: "a", placement: Placement(preferred: "host=h2")))
    #expect(node.placeAll() == ["a@h2", "a@h2"])
  }

  private static let demands: [(Job, Capabilities, String)] = [
    (Job(command: "true"), Capabilities(features: ["commands"]), "not accept command jobs"),
    (Job(directory: "/srv"), Capabilities(features: ["launch"]), "cannot set environment"),
    (Job(user: "pg"), Capabilities(features: ["launch"], users: ["*"]), "cannot set environment"),
    (Job(isolation: .sandbox), Capabilities(features: ["sandbox"]), "cannot create a sandbox"),
    (
      Job(secrets: [SecretReference(name: "s")]), Capabilities(features: ["secrets"]),
      "support secrets"
    ),
    (
      Job(masking: MaskingPolicy(rules: ["pin"])), Capabilities(features: ["masking"]),
      "log masking"
    ),
    (
      Job(resources: ResourceLimits(cpuPermille: 100, strict: true)),
      Capabilities(features: ["processes", "cpu"]), "the job's cpu limit"
    ),
  ]

  @Test(arguments: demands)
  func workWaitsForAWorkerThatCanRunIt(_ job: Job, _ able: Capabilities, _ words: String) throws {
    var node = SingleNode()
    let session = node.worker(on: "h") { $0.capabilities = nil }
    _ = node.job("a") {
      $0 = job
      ($0.name, $0.handler) = ("a", job.command.isEmpty ? "run" : "")
    }
    let id = node.enqueue("a") ?? .none
    node.propose(.grant, GrantCommand(pairs: [.init(execution: id, session: session)]).encoded())
    #expect(node.machine.liveExecution(id)?.waiting?.detail.contains("still starting") == true)
    node.send(.setCapabilities, Capabilities(features: ["processes"]), session: session)
    #expect(node.machine.liveExecution(id)?.waiting?.detail.contains(words) == true)
    let queue = node.query(.getQueue, GetQueueRequest(queue: "default")).message(Queue.self)
    #expect(queue?.depths.map(\.reason) == ["NO_WORKER"])
    node.send(.setCapabilities, able, session: session)
    try node.continueReloaded()
    #expect(node.placeAll() == ["a@h"])
  }

  @Test func labelGivesAWorkerNoRight() {
    var node = SingleNode.withTwoTeams()
    node.grant("host", .worker, Binding(modules: ["ours"]))
    let session = node.worker(on: "db1", by: "host")
    let job = Job(name: "a", placement: Placement(required: "host = db1"), command: "true")
    node.send(.createJob, CreateJobRequest(job: job))
    let run = node.send(.executeJob, ExecuteJobRequest(job: "a"))
    #expect(run.message(Execution.self)?.waiting?.detail.contains("no binding") == true)
    #expect(node.machine.readyWork(for: [FreeSession(session: session, credits: 1)]).isEmpty)
  }

  @Test func placedBacklogDoesNotStarveOtherJobs() throws {
    var node = SingleNode()
    node.worker(on: "h", capacity: 1)
    for job in ["placed", "plain"] { _ = node.job(job) }
    for _ in 0..<12 {
      _ = node.enqueue("placed") { $0.placement = Placement(required: "host = h") }
      _ = node.enqueue("plain")
    }
    var started: [String] = []
    for _ in 0..<12 {
      started += node.placeAll()
      _ = node.complete(try #require(node.grants.first))
    }
    #expect(started.count { $0 == "plain@h" } == 6)
  }

  @Test func placementsOfLiveExecutionsHaveALimit() throws {
    var live = LivePlacements()
    let rules = (0...LivePlacements.maxCount).compactMap { PlacementRule.on(host: "h\($0)") }
    for rule in rules.dropFirst() { _ = live.add(rule) }
    try live.checkRoom(for: [rules[1]])
    #expect(throws: Refusal.tooManyPlacements(maximum: 10_000)) {
      try live.checkRoom(for: [rules[0]])
    }
    live.remove(rules[1])
    try live.checkRoom(for: [rules[0]])
  }

  /// With one index throughout, as a leader has it, and a model that knows only racks and users.
  @Test(arguments: Sample.oneIn(3, of: UInt64(1)...12))
  func matchingLeavesNothingOutAndPlacesNothingWrongly(seed: UInt64) throws {
    var (node, free, random) = (SingleNode(), FreeSessions(), SeededGenerator(seed: seed))
    _ = node.job("any")
    _ = node.job("pg") { $0.user = "pg" }
    _ = node.job("r0") { $0.placement = Placement(required: "rack < 1") }
    _ = node.job("two") { $0.concurrency = Concurrency(limit: 2) }
    var workers: [(id: RecordID, rack: UInt64, hasUser: Bool)] = []
    var waiting: [RecordID: (job: String, rack: UInt64?)] = [:]
    var (running, granted) = ([Grant](), 0)
    func fits(_ work: (job: String, rack: UInt64?)?, _ session: RecordID) -> Bool {
      guard let work, let worker = workers.first(where: { $0.id == session }) else { return false }
      return work.rack ?? worker.rack == worker.rack && (work.job != "pg" || worker.hasUser)
        && (work.job != "r0" || worker.rack == 0)
    }
    for _ in 0..<200 {
      let (rack, index) = (UInt64(random.below(3)), Int(random.below(5)))
      switch random.below(10) {
      case 0 where workers.count < 5:
        workers.append((node.worker(on: "h", ["rack": "\(rack)"], capacity: 2), rack, false))
      case 1 where index < workers.count && !running.contains { $0.session == workers[index].id }:
        node.send(.closeSession, CloseSessionRequest(), session: workers.remove(at: index).id)
      case 2 where index < workers.count:
        workers[index].hasUser.toggle()
        let able = Capabilities(features: ["launch"], users: workers[index].hasUser ? ["pg"] : [])
        node.send(.setCapabilities, able, session: workers[index].id)
      case 3...5:
        let (job, own) = (
          ["any", "pg", "r0", "two", "two"][index], random.below(2) == 0 ? rack : nil
        )
        let id = node.enqueue(job) { $0.placement = own.map { Placement(required: "rack=\($0)") } }
        waiting[try #require(id)] = (job, own)
      default: if !running.isEmpty { _ = node.complete(running.remove(at: index % running.count)) }
      }
      for worker in workers { free[credits: worker.id] = 2 }
      let pairs = node.machine.readyWork(for: &free, limit: 100)
      node.propose(.grant, GrantCommand(pairs: pairs).encoded())
      try #require(node.grants.count == pairs.count)
      for pair in pairs {
        let work = waiting.removeValue(forKey: pair.execution)
        try #require(fits(work, pair.session))
      }
      running += node.grants
      granted += pairs.count
      let isAtLimit = running.count { $0.jobName == "two" } == 2
      for worker in workers where running.count(where: { $0.session == worker.id }) < 2 {
        let left = waiting.values.filter { fits($0, worker.id) && !(isAtLimit && $0.job == "two") }
        try #require(left.isEmpty)
      }
    }
    #expect(granted > 10)
    try node.expectSameAfterRestart()
  }
}
