import Messages
import Testing
import Units

@testable import Leader
@testable import Queries
@testable import StateMachine

@Suite struct RunHostTests {
  private var node = SingleNode()
  private var sessions: [String: RecordID] = [:]
  private var leases: [Lease] = []

  init() { for name in ["a", "b"] { join(name) } }

  private mutating func join(_ name: String, host: String? = nil, hasWorkspaces: Bool = true) {
    sessions[name] = node.worker(on: host ?? name, ["role": "web"]) {
      $0.name = name
      $0.capabilities?.features += ["parameters"] + (hasWorkspaces ? ["workspace"] : [])
    }
  }

  private mutating func leave(_ name: String) throws {
    node.disconnect(try #require(sessions[name]))
    for _ in 0..<3 { node.tick(after: .seconds(10)) }
  }

  /// Lets one worker ask for work, as if all others were busy, and returns the steps that it ran.
  @discardableResult
  private mutating func run(on name: String, fails: Bool = false) throws -> String {
    try node.settleFlows()
    let grants = node.dispatch([try #require(sessions[name])])
    leases = try grants.map(node.flowLease)
    for grant in grants {
      if fails { node.fail(grant) } else { node.complete(grant, result: "[1,2]") }
    }
    try node.settleFlows()
    return leases.map(\.step).sorted().joined(separator: " ")
  }

  private func status(of id: RecordID?, for name: String) -> String {
    let request = CheckWorkspacesRequest(
      session: sessions[name]?.text ?? "", runs: [id?.text ?? "", "?"])
    let response = node.query(.checkWorkspaces, request).message(CheckWorkspacesResponse.self)
    return response.map {
      $0.liveRuns.count == 1 ? "live" : $0.completedRuns.count == 1 ? "done" : "other"
    } ?? ""
  }

  @Test mutating func parallelFirstStepsOfManyRunsShareTheirRunsHost() throws {
    node.stepJob("f", ["x", "y", "z"])
    for _ in 0..<5 { _ = node.enqueue("f") }
    let grants = try node.startParts().map(\.grant)
    let runs = try Dictionary(grouping: grants) { try node.flowLease($0).run }
    #expect(grants.count == 15 && runs.count == 5)
    for (run, steps) in runs {
      let hosts = Set(steps.compactMap { node.machine.session($0.session)?.hostLabel })
      #expect(hosts == [node.flowTop(RecordID(text: run)).runHost])
    }
  }

  @Test mutating func onlyStepsWithSpreadOrOnLeaveTheHost() throws {
    node.singleTryJobs("other")
    node.stepJob("f", ["x", "y:x", "each /results/x", "other:x job", "far:x on=role=web"]) {
      ($0.steps[2].spread, $0.steps[3].spread) = (true, true)
    }
    let id = node.enqueue("f")
    try run(on: "a")
    #expect(try run(on: "b") == "each each far other")
    #expect(leases.allSatisfy { $0.run == id?.text })
    #expect(try run(on: "a") == "y")
  }

  @Test mutating func retryOfTheFirstStepStaysOnItsHost() throws {
    node.stepJob("f", ["x"]) { $0.steps[0].retries = 1 }
    _ = node.enqueue("f")
    try run(on: "a", fails: true)
    node.tick(after: .hours(1))
    #expect(try [run(on: "b"), run(on: "a")] == ["", "x"])
  }

  @Test(arguments: [true, false])
  mutating func runMovesButCleanupWaitsUntilItsHostReturnsOrIsForgotten(returns: Bool) throws {
    node.stepJob("f", ["lock", "work:lock", "unlock always", "tidy always", "mail always"]) {
      ($0.mayMove, $0.steps[3].undoes) = (true, ["work"])
      $0.steps[4].undoesNothing = true
    }
    let id = node.enqueue("f")
    try run(on: "a")
    try leave("a")
    #expect(try [run(on: "b"), run(on: "b")] == ["work", "mail tidy"])
    for _ in 0..<2 { node.tick(after: .hours(30)) }
    #expect(try run(on: "b") == "")
    if returns { join("a") } else { node.forget("a") }
    #expect(try run(on: returns ? "a" : "b") == (returns ? "unlock" : ""))
    let top = node.flowTop(id)
    #expect(top.state == (returns ? .completed : .failed))
    #expect(top.runHost == "b" && top.lostHosts == ["a"])
  }

  @Test mutating func cleanupFollowsAStepThatRanElsewhere() throws {
    node.stepJob(
      "f",
      ["x", "out:x on=role=web", "in always on=role=web", "undo always", "each always /results/x"]
    ) {
      $0.steps[3].undoes = ["out"]
    }
    _ = node.enqueue("f")
    #expect(try [run(on: "a"), run(on: "b")] == ["x", "out"])
    #expect(try [run(on: "a"), run(on: "b")] == ["each each", "in undo"])
  }

  @Test mutating func trialOnOneHostNamesThatHostToAllSteps() throws {
    node.stepJob("f", ["out on=host=b", "stop:out"]) { $0.target = Target(mode: .all, wave: 2) }
    _ = node.enqueue("f") {
      ($0.target, $0.placement) = (Target(mode: .one), Placement(required: "host = a"))
    }
    #expect(try node.runToEnd() == "out@a | stop@a")
  }

  @Test mutating func unknownHostInAListIsReported() {
    node.singleTryJobs("j")
    for (other, count) in [("b", 0), ("web9", 1)] {
      var request = EnqueueRequest(job: "j")
      request.placement = Placement(required: "host = a OR host = \(other)")
      let warnings = node.send(.enqueue, request).message(EnqueueResponse.self)?.warnings
      #expect(warnings?.count { $0.contains("'\(other)'") } == count)
    }
  }

  @Test mutating func jobStepsInheritTheRunsValuesDespiteTheirOwnPayload() throws {
    func schema(_ names: String...) -> Bytes {
      let all = names.map { #""\#($0)":{"x-variable":true,"default":"dev"}"# }
      return Bytes(#"{"properties":{\#(all.joined(separator: ","))}}"#.utf8)
    }
    node.singleTryJobs("own", "each") { $0.payloadSchema = schema("env", "mode") }
    node.stepJob("f", ["own job", "each:own job /payload/list"]) {
      $0.payloadSchema = schema("env")
      $0.steps[0].payload = Bytes("{}".utf8)
    }
    _ = node.enqueue("f") {
      $0.payload = Bytes(#"{"env":"prod","mode":"x","list":[{},{"env":"qa"}]}"#.utf8)
    }
    for expected in [["prod"], ["prod", "qa"]] {
      try run(on: "a")
      let payloads = leases.map { String(decoding: $0.payload, as: UTF8.self) }
      #expect(payloads == expected.map { #"{"env":"\#($0)","mode":"x"}"# })
      let checked = leases.map { $0.launch?.flowParameterSchemas.joined().contains("env") == true }
      #expect(checked == expected.map { $0 == "prod" })
    }
  }

  // MARK: Workspaces

  @Test mutating func workspaceKeepsItsPartsOnOneWorkerThatSupportsIt() throws {
    join("twin", host: "a")
    join("old", hasWorkspaces: false)
    node.stepJob("inner", ["deep"]) { $0.workspace = true }
    node.stepJob("f", ["x", "each /results/x", "inner:x job"]) {
      ($0.workspace, $0.steps[2].shareWorkspace) = (true, true)
    }
    let id = node.enqueue("f")
    #expect(try [run(on: "old"), run(on: "a")] == ["", "x"])
    var workspace = try #require(leases.first?.launch?.sharedWorkspace)
    #expect(!workspace.mustExist && status(of: id, for: "a") == "live")
    #expect(try [run(on: "twin"), run(on: "b"), run(on: "a")] == ["", "", "deep each each"])
    workspace.mustExist = true
    #expect(leases.allSatisfy { $0.launch?.sharedWorkspace == workspace })
    #expect(["a", "b"].map { status(of: id, for: $0) } == ["done", "other"])
  }

  @Test mutating func runWithAWorkspaceFailsInsteadOfMovingAndItsRequeueReturns() throws {
    node.stepJob("f", ["x", "y:x"]) { $0.workspace = true }
    let id = node.enqueue("f")
    try run(on: "a")
    let name = try #require(leases.first?.launch?.sharedWorkspace).id
    try leave("a")
    #expect(try run(on: "b") == "")
    node.tick(after: .minutes(5))
    #expect(node.flowTop(id).failedPart?.endReason == "HOST_AWAY")
    join("a")
    #expect(status(of: id, for: "a") == "other")
    let again = node.repeatFlow(id).id
    #expect(try [run(on: "b"), run(on: "a")] == ["", "y"])
    let expected = SharedWorkspace(id: name, run: again?.text ?? "", mustExist: true)
    #expect(leases.first?.launch?.sharedWorkspace == expected)
  }
}
