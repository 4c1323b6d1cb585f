import Messages
import Testing
import Units

@testable import Leader
@testable import Queries
@testable import StateMachine

/// A failed step and its failed flow are one incident.
@Suite struct FlowIncidentTests {
  private func flow(allowsFailure: Bool = false) -> SingleNode {
    var node = SingleNode.notifying()
    node.singleTryJobs("build", "ship")
    node.flowJob("flow", ["build": [], "ship": ["build"]]) {
      $0.steps[0].allowFailure = allowsFailure
    }
    return node
  }

  private func run(_ job: String, on node: inout SingleNode, failing: Set<String>) throws {
    _ = node.enqueue(job)
    for _ in 0..<2 { try node.runRound(failing: failing) }
  }

  /// Returns the jobs that the overview lists, after checking that `status` and `doctor` agree.
  private func reported(_ node: SingleNode) -> [String] {
    let request = SummarizeJobsRequest(only: "NEEDS_ATTENTION")
    let list: SummarizeJobsResponse? = node.query(.summarizeJobs, request).message(
      SummarizeJobsResponse.self)
    let names = list?.jobs.map(\.name) ?? []
    #expect(node.machine.alerts(at: node.clock).jobs.unhealthy.map(\.name).sorted() == names)
    return names
  }

  @Test(
    arguments: [
      (false, ["build"], "build"), (false, ["ship"], "ship"), (true, ["build"], nil),
      (true, ["build", "ship"], "ship"),
    ] as [(Bool, Set<String>, String?)])
  func onlyTheFlowIsReported(allowsFailure: Bool, failing: Set<String>, cause: String?) throws {
    var node = flow(allowsFailure: allowsFailure)
    try run("flow", on: &node, failing: failing)
    #expect(reported(node) == (cause == nil ? [] : ["flow"]))
    let report = node.machine.alerts(at: node.clock).jobs
    #expect(report.unhealthy.first?.health.step == cause)
    #expect(Set(report.reportedByFlows.map(\.name)) == failing)
  }

  @Test(arguments: [["build", "flow"], ["flow", "build"]])
  func jobThatAlsoFailsByItselfIsReported(order: [String]) throws {
    var node = flow()
    for job in order { try run(job, on: &node, failing: ["build"]) }
    #expect(reported(node) == ["build", "flow"])
  }

  @Test func stepIsReportedOnceItsFlowIsGone() throws {
    var node = flow()
    try run("flow", on: &node, failing: ["build"])
    #expect(node.send(.deleteJob, DeleteJobRequest(job: "flow")).failure == nil)
    #expect(reported(node) == ["build"])
  }
}
