import Messages
import Testing
import Units

@testable import Replica
@testable import StateMachine

/// When a leader gives up the leases of a silent worker.
@Suite struct ExpiryTests {
  /// A worker that holds a lease of `work` and one that may go on for a minute, and has credit left.
  private func silentWorker(timeout: TimeSpan = .hours(1)) throws -> (SoloLeader, RecordID) {
    let leader = SoloLeader()
    var job = Job(name: "long", handler: "run")
    job.timeouts = Timeouts(attempt: timeout, withoutContact: .seconds(60))
    try leader.create(job)
    let session = try leader.worker()
    try leader.call(SoloLeader.enqueue("long"))
    try leader.call(SoloLeader.enqueue("work"))
    leader.credit(session, 10)
    leader.wait(.seconds(1))
    #expect(leader.leases(of: session) == 2)
    return (leader, session)
  }

  @Test func eachLeaseIsLostAtItsOwnTime() throws {
    let (leader, session) = try silentWorker()
    leader.wait(.seconds(14))
    #expect(leader.leases(of: session) == 2)
    leader.wait(.seconds(1))
    #expect(leader.leases(of: session) == 1)
    // Until the worker has surely killed the attempt, nothing is proposed and nothing granted to it.
    let entries = leader.entries.count
    leader.wait(.seconds(59))
    #expect(leader.leases(of: session) == 1 && leader.entries.count <= entries + 1)
    leader.wait(.seconds(2))
    #expect(leader.replica.machine.session(session) == nil && leader.running == 0)
  }

  @Test func workersGetTimeToReconnectAfterALongStallOfTheLeader() throws {
    let (leader, session) = try silentWorker()
    leader.wait(.seconds(14))
    leader.turn(.stalled(.seconds(14)))
    leader.wait(.seconds(9))
    #expect(leader.leases(of: session) == 2)
    leader.wait(.seconds(2))
    #expect(leader.leases(of: session) == 1)
  }

  @Test func workerThatComesBackKeepsItsLeaseAndGetsWork() throws {
    let (leader, session) = try silentWorker()
    leader.wait(.seconds(40))
    let held = leader.replica.machine.leases(of: session).map(\.token)
    let lastGrant = try #require(held.last).rawValue
    leader.turn(.attach(session: session, lastGrant: lastGrant, held: held, isPoll: false))
    leader.turn(.credit(session: session, count: 1, lastGrant: lastGrant))
    leader.wait(.seconds(1))
    #expect(leader.leases(of: session) == 2)
    leader.wait(.seconds(70))
    #expect(leader.replica.machine.leases(of: session).map(\.token) == held)
  }

  @Test func sessionEndsWhenItsLastAttemptHasTimedOut() throws {
    let (leader, session) = try silentWorker(timeout: .seconds(10))
    leader.wait(.seconds(30))
    #expect(leader.replica.machine.session(session) == nil)
  }
}
