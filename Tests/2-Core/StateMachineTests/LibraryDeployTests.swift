import Messages
import Testing
import Units

@testable import Leader
@testable import StateMachine

/// What a deploy of an application does to the executions that wait for its handlers.
@Suite struct LibraryDeployTests {
  private static func job(_ name: String, byCode: Bool = true) -> Job {
    Job(
      name: name, handler: name, labels: byCode ? [Label("set-by-code", "name")] : [])
  }

  @discardableResult
  private func deploy(
    _ jobs: [Job], _ node: inout SingleNode, _ change: (inout ApplyJobsRequest) -> Void = { _ in }
  ) -> CommandOutcome {
    var request = ApplyJobsRequest(jobs: jobs, prune: true, owner: "shop", withSchedules: true)
    change(&request)
    return node.send(.applyJobs, request)
  }

  private func worker(_ handler: String, _ node: inout SingleNode) throws -> RecordID {
    let hello = Hello(name: handler, handlers: [HandlerName(name: handler)], capacity: 5)
    let opened = node.send(.openSession, OpenSessionRequest(hello: hello))
    return try #require(
      RecordID(text: opened.message(OpenSessionResponse.self)?.welcome?.session ?? ""))
  }

  @Test(arguments: [11, 12] as [UInt32], [false, true])
  func waitingWorkFollowsTheDeployOfALibrary(version: UInt32, byCode: Bool) throws {
    var node = SingleNode(version: version)
    var job = Self.job("remind", byCode: byCode)
    deploy([job], &node)
    _ = node.enqueue("remind")
    _ = node.enqueue("remind") { $0.timeouts = Timeouts(attempt: .seconds(7)) }
    (job.handler, job.config) = ("send", Bytes("2".utf8))
    job.timeouts = Timeouts(attempt: .hours(1))
    deploy([job], &node)
    let (old, new) = (try worker("remind", &node), try worker("send", &node))
    if version == 11 {
      var before = node
      #expect(before.dispatch([old, new]).map(\.handler) == ["remind", "remind"])
      node.propose(.raiseVersion, RaiseVersionCommand(12).encoded())
    }
    try node.expectSameAfterRestart()
    let grants = node.dispatch([old, new])
    #expect(grants.allSatisfy { $0.session == (byCode ? new : old) && $0.config.isEmpty != byCode })
    #expect(grants.map(\.timeout).sorted() == [.seconds(7), byCode ? .hours(1) : .minutes(5)])
    try node.expectSameAfterRestart()
  }

  @Test(arguments: [false, true])
  func pruneThatOrphansWorkWarnsAndNeedsAFlag(isDryRun: Bool) throws {
    var node = SingleNode()
    deploy([Self.job("old")], &node)
    for _ in 0..<2 { _ = node.enqueue("old") }
    let jobs = [Self.job("new")]
    var outcome = deploy(jobs, &node) { $0.validateOnly = isDryRun }
    #expect(outcome.reason == .jobHasLiveExecutions && node.machine.jobs.slot(named: "new") == nil)
    outcome = deploy(jobs, &node) { ($0.validateOnly, $0.orphan) = (isDryRun, true) }
    let warnings = outcome.message(ApplyJobsResponse.self)?.items.last?.before?.codedWarnings
    #expect(warnings?.first { $0.code == .workOrphaned }?.message.contains("2 waiting") == true)
    #expect(node.dispatch([try worker("old", &node)]).count == 2)
  }

  @Test(arguments: ["running", "command", "idle"])
  func pruneThatStrandsNothingNeedsNoFlag(kind: String) throws {
    var node = SingleNode()
    var job = Self.job("old")
    if kind == "command" { (job.handler, job.command) = ("", "true") }
    deploy([job], &node)
    if kind != "idle" { _ = node.enqueue("old") }
    if kind == "running" { node.dispatch([node.session()]) }
    let response = deploy([Self.job("new")], &node).message(ApplyJobsResponse.self)
    #expect(response?.items.last?.before?.hasWarning(.workOrphaned) == false)
  }
}
