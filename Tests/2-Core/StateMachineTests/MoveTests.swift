import Messages
import Testing
import Units

@testable import Definitions
@testable import Leader
@testable import Queries
@testable import StateMachine

/// Waiting executions follow a change of their job's placement.
@Suite struct MoveTests {
  private func cluster(
    version: UInt32 = StateMachine.newestVersion, _ change: (inout Job) -> Void = { _ in }
  )
    -> SingleNode
  {
    var node = SingleNode(version: version)
    _ = node.job("a") {
      $0.placement = Placement(required: "host = old")
      change(&$0)
    }
    node.join("new")
    return node
  }

  /// Returns the warnings about executions, and continues with a machine that is loaded from the store.
  @discardableResult
  private func move(_ node: inout SingleNode, to host: String, isDryRun: Bool = false) throws
    -> [String]
  {
    let job = Job(name: "a", placement: host.isEmpty ? nil : Placement(required: "host = \(host)"))
    let request = UpdateJobRequest(job: job, updateMask: ["placement"], validateOnly: isDryRun)
    let answer = try #require(node.send(.updateJob, request).message(Job.self))
    let pairs = node.machine.readyWork(
      for: node.machine.allSessions.map { FreeSession(session: $0.id, credits: 9) })
    try node.continueReloaded()
    #expect(
      pairs
        == node.machine.readyWork(
          for: node.machine.allSessions.map { FreeSession(session: $0.id, credits: 9) }))
    return answer.warnings.filter { $0.first?.isNumber == true }
  }

  @Test(arguments: ["new", ""])
  func runsOfEveryOlderVersionMoveAndKeepTheRestOfTheirDefinition(host: String) throws {
    var node = cluster { $0.config = Bytes("1".utf8) }
    _ = node.enqueue("a")
    node.send(
      .updateJob,
      UpdateJobRequest(job: Job(name: "a", config: Bytes("2".utf8)), updateMask: ["config"]))
    _ = node.enqueue("a") { $0.placement = Placement(preferred: "disk = ssd") }
    let expected = ["2 waiting runs move to " + (host.isEmpty ? "any worker" : "'host = new'")]
    #expect(try move(&node, to: host, isDryRun: true) == expected && node.placeAll() == [])
    try move(&node, to: "elsewhere")
    #expect(try move(&node, to: host) == expected)
    let configs = node.dispatch(node.machine.allSessions.map(\.id)).map {
      String(decoding: $0.config, as: UTF8.self)
    }
    #expect(configs.sorted() == ["1", "2"])
  }

  @Test func retriesAndLostAttemptsContinueOnTheNewHost() throws {
    var node = cluster()
    let old = node.join("old")
    for _ in 0..<2 { _ = node.enqueue("a") }
    node.fail(try #require(node.dispatch([old]).first))
    #expect(
      try move(&node, to: "new") == [
        "1 waiting run moves to 'host = new'", "1 running attempt continues on its current host",
      ])
    node.tick(after: .seconds(2))
    #expect(node.placeAll() == ["a@new"])
    node.declareLost(old)
    #expect(node.placeAll() == ["a@new"])
  }

  @Test(arguments: [false, true])
  func newKeysWarnThatLiveExecutionsKeepTheirs(isSet: Bool) throws {
    var node = cluster()
    func warns(limit: UInt32, pointer: String) throws -> Bool {
      var job = Job(name: "a", handler: "a")
      job.concurrency.orEmpty.limitPerKey = limit
      job.concurrency.orEmpty.keyPointer = pointer
      let answer =
        isSet
        ? node.send(.applyJobs, ApplyJobsRequest(jobs: [job])).message(ApplyJobsResponse.self)?
          .items.first?.after
        : node.send(.updateJob, UpdateJobRequest(job: job)).message(Job.self)
      return try #require(answer).warnings.contains { $0.contains("keep the keys") }
    }
    #expect(try !warns(limit: 1, pointer: "/a"))
    _ = node.enqueue("a")
    let changes: [(UInt32, String, Bool)] = [
      (2, "/a", false), (2, "/b", true), (0, "", false), (1, "", true),
    ]
    for (limit, pointer, isNew) in changes {
      let found = try warns(limit: limit, pointer: pointer)
      #expect(found == isNew)
    }
  }

  @Test func runWithItsOwnPlacementStays() throws {
    var node = cluster()
    let id = try #require(node.enqueue("a") { $0.placement = Placement(required: "host:*") })
    #expect(
      try move(&node, to: "new").first?.hasPrefix("1 waiting run does not move (\(id.text))")
        == true)
    #expect(node.placeAll() == [])
    node.join("old")
    #expect(node.placeAll() == ["a@old"])
  }

  @Test func waitingHostOfAFleetRunStays() throws {
    var node = cluster { $0.target = Target(mode: .all) }
    node.disconnect(node.join("old"))
    _ = node.enqueue("a")
    try node.settleFlows()
    #expect(try move(&node, to: "new").map { $0.prefix(27) } == ["1 waiting run does not move"])
    node.join("old")
    #expect(try node.runRound() == ["old"])
  }

  @Test(arguments: [false, true])
  func approvalFixesThePlacementOfThatMoment(isInModule: Bool) throws {
    var node = SingleNode()
    if isInModule { node.deploy(files: "run") }
    _ = node.job("a") {
      ($0.placement, $0.approval) = (Placement(required: "host = old"), Approval(by: .operator))
      $0.module = isInModule ? "m" : ""
    }
    let ids = (0..<3).compactMap { _ in node.enqueue("a")?.text }
    node.approve(ids[0])
    let warnings = try move(&node, to: "middle")
    #expect(
      warnings.first == "2 waiting runs move to 'host = middle'"
        && warnings.last?.contains(ids[0]) == true)
    node.approve(ids[1])
    try move(&node, to: "new")
    node.approve(ids[2])
    for (host, id) in zip(["old", "middle", "new"], ids).reversed() {
      #expect(node.dispatch([node.join(host)]).map(\.execution.text) == [id])
      #expect(node.storedExecution(id).placement == nil)
    }
  }

  @Test func stepsKeepThePlacementOfTheirOwnJobFromWhenTheirFlowWasApproved() throws {
    var node = cluster()
    node.flowJob("flow", ["a": []]) { $0.approval = Approval(by: .operator) }
    node.approve(node.enqueue("flow")?.text ?? "")
    try move(&node, to: "new")
    #expect(try node.runRound() == [])
    node.join("old")
    #expect(try node.runRound() == ["a"])
  }

  @Test func editWritesNoExecutionHoweverManyWait() throws {
    var node = cluster()
    for _ in 0..<2 { try node.batch(Array(repeating: EnqueueRequest(job: "a"), count: 600)) }
    let job = Job(name: "a", handler: "run", placement: Placement(required: "host = new"))
    let answer = node.send(.applyJobs, ApplyJobsRequest(jobs: [job])).message(
      ApplyJobsResponse.self)
    #expect(node.output.changes.count < 20)
    #expect(answer?.items.first?.after?.warnings.first?.hasPrefix("1200 waiting runs move") == true)
    #expect(node.placeAll().count == 100)
  }

  @Test func nothingMovesBeforeVersion10ButTheNextChangeMovesIt() throws {
    var node = cluster(version: 9)
    _ = node.enqueue("a")
    try move(&node, to: "new")
    #expect(node.placeAll() == [])
    node.raiseVersion(to: 12)
    #expect(node.placeAll() == [])
    try move(&node, to: "")
    #expect(node.placeAll() == ["a@new"])
  }
}
