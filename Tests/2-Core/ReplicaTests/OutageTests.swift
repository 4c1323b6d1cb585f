import Messages
import Testing
import Units

@testable import Replica
@testable import StateMachine

@Suite struct OutageTests {
  @Test(arguments: [StateMachine.oldestVersion, StateMachine.newestVersion])
  func onlyTheFirstEntryAfterALongStallEndsTheOutage(version: UInt32) throws {
    let leader = SoloLeader(version: version, answersReads: true)
    let create = CreateConsumerRequest(consumer: Consumer(name: "c"))
    _ = try leader.call(Command(CommandHeader(.createConsumer), body: create.encoded()))
    // The end of a pause is a consumer's timer, as a delivery's deadline is.
    var pause = PauseConsumerRequest(consumer: "c")
    pause.untilTime = leader.replica.machine.time + .hours(1)
    _ = try leader.call(Command(CommandHeader(.pauseConsumer), body: pause.encoded()))
    leader.turn(.stalled(.seconds(4)))
    for _ in 0..<2 { _ = try leader.call(SoloLeader.enqueue()) }
    #expect(leader.entries.count { $0.endsOutage } == 1)
  }
}
