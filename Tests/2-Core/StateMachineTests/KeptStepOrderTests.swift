import Messages
import Testing
import Units

@testable import Queries
@testable import StateMachine

@Suite struct KeptStepOrderTests {
  @Test func stepWaitsForTheRetriedCleanupOfAFlowBeforeAKeptStep() throws {
    var node = SingleNode()
    node.worker(on: "h")
    node.stepJob("inner", ["work", "tidy always"]) { $0.retry = RetryPolicy(retries: 0) }
    node.stepJob("outer", ["inner job", "b:inner", "c:b"]) {
      ($0.retry, $0.childPolicy) = (RetryPolicy(retries: 0), .ignore)
    }
    let run = node.enqueue("outer")
    #expect(try node.runToEnd(failing: ["tidy", "c"]) == "work | tidy | b | c")
    #expect(node.repeatFlow(run).id != nil)
    #expect(try node.runToEnd() == "tidy | c")
  }
}
