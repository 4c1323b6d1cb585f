import Messages
import Testing
import Units

@testable import Queries
@testable import StateMachine

/// Lists of the executions of a job that has steps.
@Suite struct RunListTests {
  @Test func listCanOmitThePartsOfRuns() throws {
    var node = SingleNode.withCommandJob()
    node.revise("a", "steps") { $0.steps = [FlowStep(name: "s", command: "one")] }
    let (ended, live) = (try node.runCommands(), try node.newExecution("a"))
    try node.settleFlows()
    let lists = [false, true].map {
      node.query(.listExecutions, ListExecutionsRequest(job: "a", omitParts: $0))
        .message(ListExecutionsResponse.self)?.executions.map(\.id)
    }
    #expect(lists[0]?.count == 4 && lists[1] == [live.text, ended.text])
  }
}
