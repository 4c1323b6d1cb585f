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
    #expect(try node.runRound() == (failing.contains("a") && !stops ? ["a"] : []))
  }

  @Test(arguments: [Execution.ChildPolicy.continue, .failParent])
  func hostsOfAFleetRunAreRequeuedOneByOne(policy: Execution.ChildPolicy) throws {
    var node = SingleNode(version: 12)
    let hosts = (10..<23).map { "h\($0)" }
    for host in hosts { node.worker(on: host) }
    node.singleTryJobs("patch") { ($0.target, $0.childPolicy) = (Target(mode: .all), policy) }
    _ = node.enqueue("patch")
    try node.runRound(failing: Set(hosts.dropFirst()))
    func requeue(_ names: some Collection<String>) throws -> [String] {
      let filter = names.map { "host = \($0)" }.joined(separator: " OR ")
      try node.runToEnd(OperationSpec(.requeue, where: filter))
      return try node.runRound()
    }
    #expect(try requeue(["h10"]) == [])
    #expect(try requeue(["h22"]) == ["h22"])
    #expect(node.executionIDs(where: "dead_letter = true")?.count == 1)
    #expect(try requeue(["h22"]) == [])
    #expect(try requeue(hosts) == Array(hosts[1...11]))
    #expect(node.executionIDs(where: "dead_letter = true") == [])
  }
}
