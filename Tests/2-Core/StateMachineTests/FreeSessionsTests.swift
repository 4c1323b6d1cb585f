import Messages
import Testing
import Units

@testable import Leader
@testable import Queries
@testable import StateMachine

/// The leader's index of free sessions follows the state while no credit changes.
@Suite struct FreeSessionsTests {
  @Test(arguments: [0, SessionChanges.capacity - 1, SessionChanges.capacity])
  func fullSessionIsFreeAgainAfterALeaseHasEnded(laterChanges: Int) throws {
    var (node, free) = (SingleNode(), FreeSessions())
    _ = node.job("work")
    let (session, _) = (node.session(capacity: 1), node.session("other"))
    let (_, second) = (node.enqueue("work"), node.enqueue("work"))
    free[credits: session] = 5
    let grant = try #require(node.dispatch([session]).first)
    #expect(node.machine.readyWork(for: &free, limit: 9).isEmpty)
    _ = node.complete(grant)
    for _ in 0..<laterChanges { node.machine.sessions[1].process += 1 }
    #expect(node.machine.readyWork(for: &free, limit: 9).map(\.execution) == [second])
  }

  @Test func changedRightsCountAtOnce() throws {
    var (node, free) = (SingleNode.withTwoTeams(), FreeSessions())
    node.grant("wanda", .worker, SingleNode.narrowings[0])
    let hello = Hello(name: "w", capacity: 9, anyHandler: true)
    node.send(.openSession, OpenSessionRequest(hello: hello), principal: "wanda")
    let session = try #require(node.machine.allSessions.first).id
    free[credits: session] = 9
    _ = node.enqueue("ours")
    #expect(node.machine.readyWork(for: &free, limit: 9).count == 1)
    node.send(.revokeToken, RevokeTokenRequest(principal: "wanda"))
    #expect(node.machine.readyWork(for: &free, limit: 9).isEmpty)
  }

  @Test func closedSessionsAndTheirGroupsAreForgotten() {
    var (node, free) = (SingleNode(), FreeSessions())
    for number in 0..<200 {
      let session = node.session(queues: ["q\(number)"])
      free[credits: session] = 1
      _ = node.machine.readyWork(for: &free, limit: 9)
      #expect(free.members.map(\.id) == [session] && free.room == 1)
      node.send(.closeSession, CloseSessionRequest(), session: session)
    }
    #expect(free.groups.count < 100)
  }
}
