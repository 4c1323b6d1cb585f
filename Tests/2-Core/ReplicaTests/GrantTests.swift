import Testing
import Units

@testable import Replica

/// The leader grants what the workers' credits allow.
@Suite struct GrantTests {
  @Test func workersShareABurstEvenlyInOneEntry() throws {
    let leader = SoloLeader()
    try leader.call(SoloLeader.batch(200))
    let workers = try (0..<100).map { _ in try leader.worker() }
    leader.wait(PacingLimits().yieldDuration)
    for worker in workers { leader.step(.credit(session: worker, count: 10, lastGrant: 0)) }
    leader.turn()
    #expect(leader.time { leader.running == 200 } == .milliseconds(1))
    #expect(leader.grants == [200])
    #expect(workers.allSatisfy { leader.leases(of: $0) == 2 })
  }

  @Test(arguments: [false, true]) func grantsOnTheirWayUseUpCredit(isPoll: Bool) throws {
    let leader = SoloLeader()
    try leader.call(SoloLeader.batch(200))
    let worker = try leader.worker(isPoll: isPoll)
    leader.wait(PacingLimits().yieldDuration)
    for count in [150, 150, 160] {
      leader.turn(.credit(session: worker, count: count, lastGrant: 0))
      leader.wait(.milliseconds(50))
    }
    #expect(leader.grants == [150, 10])
  }
}
