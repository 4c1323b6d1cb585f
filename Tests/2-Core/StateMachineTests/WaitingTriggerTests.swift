import Messages
import Testing
import Units

@testable import Leader
@testable import StateMachine

@Suite struct WaitingTriggerTests {
  private func trigger(_ payload: Bytes, _ node: inout SingleNode) -> TriggerScheduleResponse? {
    let request = TriggerScheduleRequest(schedule: "s", payload: payload, contentType: "text/plain")
    return node.send(.triggerSchedule, request).message(TriggerScheduleResponse.self)
  }

  @Test func triggerKeepsItsPayloadWhileItWaits() throws {
    var (node, id, session) = try ScheduleTests.node {
      $0.overlap = .bufferAll
      $0.payload = Bytes("0".utf8)
    }
    node.fire(id)
    #expect(trigger(Bytes("1".utf8), &node)?.skipped == false)
    node.fire(id)
    try node.expectSameAfterRestart()
    node.machine = try node.reloaded()
    for _ in 0..<2 { node.complete(try #require(node.dispatch([session]).first)) }
    #expect(node.creationRecords.map(\.payload) == ["0", "1", "0"].map { Bytes($0.utf8) })
    #expect(node.creationRecords.map(\.contentType) == ["", "text/plain", ""])
    #expect(node.machine.schedule(id)?.fired == 2)
  }

  @Test func waitingPayloadsAreBoundedTogether() throws {
    var (node, id, _) = try ScheduleTests.node { $0.overlap = .bufferAll }
    node.fire(id)
    let half = Bytes(repeating: 49, count: Int(node.machine.settings.payloadLimit / 2))
    let reasons = [half, half, [49]].map { trigger($0, &node)?.reason }
    #expect(reasons == ["", "", SkipReason.bufferFull.name])
  }
}
