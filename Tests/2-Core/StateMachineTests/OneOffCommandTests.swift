import Messages
import Testing
import Units

@testable import Leader
@testable import Queries
@testable import StateMachine

@Suite struct OneOffCommandTests {
  private func run(_ node: inout SingleNode, _ change: (inout RunCommandRequest) -> Void = { _ in })
    throws -> Execution
  {
    var request = RunCommandRequest(command: "uptime")
    change(&request)
    return try #require(node.send(.runCommand, request).message(Execution.self))
  }

  @Test func commandRunsWithItsSettingsAndIsAudited() throws {
    var node = SingleNode()
    node.worker(on: "db1")
    node.worker(on: "db2")
    let made = try run(&node) {
      ($0.user, $0.directory, $0.environment) = ("carillon", "/tmp", [Label("TOKEN", "hunter2")])
      ($0.placement, $0.queue, $0.priority) = (Placement(required: "host = db2"), "ops", 2)
    }
    #expect(made.isOneOff && made.queue == "ops" && made.priority == 2)
    let audit = try #require(node.audited.first)
    #expect([audit.principal, audit.method, audit.note] == ["ann", "RunCommand", "uptime"])
    #expect(
      audit.subject
        == "\(made.id) user=carillon queue=ops on='host = db2' directory=/tmp environment=TOKEN")
    let grant = try #require(node.startAll().first)
    #expect(node.machine.session(grant.session)?.hostLabel == "db2")
    let launch = try #require(try node.flowLease(grant).launch)
    #expect([launch.command, launch.user, launch.directory] == ["uptime", "carillon", "/tmp"])
    #expect(launch.environment == [Label("TOKEN", "hunter2")])
  }

  enum End: CaseIterable { case completes, fails, isCancelled, losesItsWorker, findsNoHost }

  @Test(arguments: End.allCases, [false, true])
  func onlyTheExecutionRemains(end: End, isFleet: Bool) throws {
    var node = SingleNode()
    let sessions = ["a", "b"].map { node.worker(on: $0) }
    let made = try run(&node) {
      if isFleet { $0.target = Target(mode: .all, wave: 1, waitForHost: .seconds(1)) }
      if end == .findsNoHost { $0.placement = Placement(required: "host = c") }
    }
    try node.settleFlows()
    let listed = node.query(.listJobs, ListJobsRequest()).message(ListJobsResponse.self)
    #expect(listed?.jobs == [] && listed?.counts.map(\.count) == [0])
    #expect(node.machine.oldestJobs(10).isEmpty && node.machine.health(at: node.clock).healthy == 0)
    #expect(node.enqueue(made.job) == nil)
    switch end {
    case .completes, .fails:
      for _ in 0..<2 { try node.runRound(failing: end == .fails ? ["b", made.job] : []) }
    case .isCancelled: node.send(.cancelExecution, CancelExecutionRequest(execution: made.id))
    case .losesItsWorker:
      #expect(node.startAll().count == 1)
      for session in sessions {
        let loss = SessionLostCommand(session: session, term: node.term, overdue: .hours(1))
        node.propose(.sessionLost, loss.encoded())
      }
      for _ in 0..<4 { node.tick(after: .seconds(10)) }
    case .findsNoHost: node.tick(after: StateMachine.oneOffStartLimit)
    }
    try node.settleFlows()
    let state: Execution.State =
      switch end {
      case .completes: .completed
      case .isCancelled: .cancelled
      case .fails, .losesItsWorker: .failed
      case .findsNoHost: isFleet ? .failed : .expired
      }
    #expect(node.storedExecution(made.id).state == state)
    #expect(node.executionIDs(where: "job = \"\(made.job)\"")?.contains(made.id) == true)
    #expect(node.machine.jobs.count == 0 && node.machine.deadLetters.count == 0)
    for kind in [Keys.Kind.job, .jobVersion, .jobCounts, .jobDay, .jobWatch, .removedJob] {
      #expect(node.records(kind) == [], "\(kind)")
    }
    let events = node.query(.listEvents, ListEventsRequest()).message(ListEventsResponse.self)
    #expect(events?.events.filter { $0.name.hasPrefix("job.") } == [])
  }

  @Test func invalidRequestNamesItsFieldAndChangesNothing() {
    let cases: [(RunCommandRequest, field: String)] = [
      (RunCommandRequest(), "command"), (RunCommandRequest(command: " \n"), "command"),
      (RunCommandRequest(command: String(repeating: "x", count: 65_537)), "command"),
      (RunCommandRequest(command: "id", user: "-x"), "user"),
      (RunCommandRequest(command: "id", directory: "tmp"), "directory"),
      (RunCommandRequest(command: "id", environment: [Label("CARILLON_X", "")]), "environment"),
      (RunCommandRequest(command: "id", timeout: .hours(24 * 31)), "timeout"),
      (RunCommandRequest(command: "id", queue: "No Queue"), "queue"),
      (RunCommandRequest(command: "id", priority: 10), "priority"),
      (
        RunCommandRequest(command: "id", placement: Placement(required: "a =")),
        "placement.required"
      ),
      (RunCommandRequest(command: "id", target: Target(mode: .count)), "target.count"),
    ]
    var node = SingleNode()
    node.tick(after: .seconds(1))
    for (request, field) in cases {
      #expect(node.send(.runCommand, request).failure?.violations.first?.field == field)
      #expect(node.output.changes.count == 0, "\(field)")
    }
    #expect(node.send(.runCommand, RunCommandRequest(command: "id", validateOnly: true)).isSuccess)
    #expect(node.output.changes.count == 0)
  }

  @Test(arguments: SingleNode.narrowings + [Binding(), Binding(names: ["*"])])
  func commandNeedsTheRightToCreateACommandJobWithoutAModule(narrowing: Binding) {
    var node = SingleNode.withTwoTeams()
    node.grant("bob", .operator, narrowing)
    let job = CreateJobRequest(job: Job(name: "ours-too", queue: "ours", command: "id"))
    let command = RunCommandRequest(command: "id", queue: "ours")
    let reason = node.send(.createJob, job, principal: "bob").reason
    #expect(reason == (narrowing == Binding() ? nil : .permissionDenied))
    #expect(node.send(.runCommand, command, principal: "bob").reason == reason)
    #expect(node.audited.count == (reason == nil ? 1 : 0))
  }
}
