import Messages
import Testing
import Units

@testable import StateMachine

@Suite struct DeliveryOutageTests {
  @Test(arguments: [5, 60] as [Int64])
  func readerGetsItsWholeTimeoutAfterAnOutage(seconds: Int64) throws {
    var node = SingleNode.consuming { $0.acknowledgeTimeout = .seconds(6) }
    node.publish(numbered: 0..<1)
    #expect(node.fetch().count == 1)
    #expect(node.machine.mayEndOutage)
    node.clock = node.clock + .seconds(seconds)
    var batch = CommandBatch()
    batch.stamp(time: node.clock, seed: 1, endsOutage: true)
    node.apply(entry: batch.bytes)
    try node.expectSameAfterRestart()
    node.tick(after: .seconds(5))
    #expect(node.fetch().isEmpty)
    node.tick(after: .seconds(2))
    #expect(node.fetch().map(\.count) == [2])
  }
}
