import Messages
import Testing
import Units

@testable import StateMachine

@Suite struct RequeueByHostTests {
  @Test(arguments: [["a"], ["b"], ["a", "b"]] as [Set<String>], [false, true])
  func aFleetRunIsSelectedIfNoOtherHostWouldRun(failing: Set<String>, stops: Bool) throws {
    var node = SingleNode()
    for host in ["a", "b"] { node.worker(on: host) }
    var target = Target(mode: .all)
    if stops { target.canary = 1 }
    node.singleTryJobs("patch") { $0.target = target }
    let id = node.enqueue("patch")
    for _ in 0..<2 { try node.runRound(failing: failing) }
    #expect(node.flowTop(id).state == .failed)
    try node.runToEnd(OperationSpec(.requeue, where: "host = a"))
    #expect(try node.runRound() == (failing == ["a"] && !stops ? ["a"] : []))
  }
}
