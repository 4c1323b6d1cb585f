import Messages
import Queries
import Raft
import StateMachine
import Testing
import Units

@testable import Replica
@testable import Simulator

/// Nodes join, leave and replace each other.
@Suite struct MembershipTests {
  /// Three nodes without faults, with a member record for each.
  static func cluster() -> Simulation {
    let simulation = Simulation.withoutFaults(7) { $0.limits.replaceAfter = .seconds(10) }
    simulation.ask(ClientCommands.createJob("work"), .setup)
    for number in 1...3 {
      let record = MemberRecord(
        node: NodeID(UInt64(number)), name: "node\(number)", address: "n\(number):1",
        incarnation: simulation.nodes[number - 1].incarnation)
      simulation.ask(
        Command(CommandHeader(.setMember), body: MemberCommand(record).encoded()), .setup)
    }
    simulation.advance(by: .seconds(2))
    let isSetUp = simulation.clients.asks.allSatisfy { $0.isDone }
    #expect(isSetUp)
    return simulation
  }

  static var lastCall: UInt64 { 1 << 40 }

  /// Asks the leader to admit a node, again while the answer is UNAVAILABLE, for `timeout` at
  /// most.
  @discardableResult
  static func join(
    _ simulation: Simulation, _ number: UInt64, name: String, incarnation: UInt64,
    isProved: Bool = true,
    timeout: TimeSpan = .seconds(1)
  ) -> Result<NodeID, Failure>? {
    let end = simulation.now + timeout
    var last: Result<NodeID, Failure>?
    var call = CallID(lastCall + number * 1_000)
    while simulation.now < end {
      call.rawValue += 1
      guard let leader = simulation.leader else { return nil }
      simulation.step(
        leader,
        .join(
          call,
          NodeJoinRequest(
            name: name, incarnation: Incarnation(incarnation), address: "\(name):1",
            isProved: isProved, knownVersion: StateMachine.newestVersion)))
      simulation.advance(by: .milliseconds(200))
      if let node = simulation.clients.joined[call] { return .success(node) }
      if case .failure(let failure, _, _) = simulation.clients.directAnswers[call] {
        last = .failure(failure)
        if failure.code != .unavailable { return last }
      }
    }
    return last
  }

  static func voters(_ simulation: Simulation) -> [UInt64] {
    guard let leader = simulation.leader, let raft = simulation.nodes[leader].replica?.raft else {
      return []
    }
    return raft.configuration.configuration.voters.map(\.id.rawValue)
  }

  @Test func newcomerBecomesALearnerAndThenAVoter() throws {
    let simulation = MembershipTests.cluster()
    let joined = try #require(
      MembershipTests.join(simulation, 1, name: "node4", incarnation: 44)
    ).get()
    #expect(joined == NodeID(4))
    simulation.add(joined, Incarnation(44))
    simulation.advance(by: .seconds(3))
    #expect(simulation.violation == nil)
    #expect(MembershipTests.voters(simulation) == [1, 2, 3, 4])
    let indexes = simulation.nodes.compactMap { $0.replica?.machine.index }
    #expect(indexes.count == 4 && Set(indexes).count == 1)
    // A second request returns the same number.
    let again = MembershipTests.join(simulation, 2, name: "node4", incarnation: 44)
    #expect(again == .success(NodeID(4)))
  }

  @Test func onlyAProvenNodeReplacesASilentMember() throws {
    let simulation = MembershipTests.cluster()
    let leader = try #require(simulation.leader)
    let index = (leader + 1) % 3
    let name = "node\(index + 1)"
    // The old node still answers.
    guard
      case .failure(let early) = MembershipTests.join(simulation, 1, name: name, incarnation: 99)
    else {
      Issue.record("a living node was replaced")
      return
    }
    #expect(early.reason == .quorumAtRisk)
    simulation.kill(index)
    simulation.nodes[index].downUntil = .distantFuture
    guard
      case .failure(let stranger) = MembershipTests.join(
        simulation, 2, name: name, incarnation: 99, isProved: false)
    else {
      Issue.record("a stranger took a node's place")
      return
    }
    #expect(stranger.reason == .permissionDenied)
    let joined = try #require(
      MembershipTests.join(simulation, 3, name: name, incarnation: 99, timeout: .seconds(14))
    ).get()
    #expect(joined == NodeID(4))
    simulation.add(joined, Incarnation(99))
    simulation.advance(by: .seconds(3))
    #expect(simulation.violation == nil)
    let expected = [1, 2, 3, 4].filter { $0 != UInt64(index + 1) }
    #expect(MembershipTests.voters(simulation) == expected)
    // A node number is never used twice.
    let next = MembershipTests.join(simulation, 4, name: "another", incarnation: 100)
    #expect(next == .success(NodeID(5)))
  }

  /// A newcomer that should replace a lost voter is lost itself before it has a vote. The next
  /// newcomer takes the place. Otherwise the lost voter would stay forever and count against every
  /// quorum.
  @Test func nodeWipedTwiceIsStillOneMember() throws {
    let simulation = MembershipTests.cluster()
    let leader = try #require(simulation.leader)
    let index = (leader + 1) % 3
    let name = "node\(index + 1)"
    simulation.kill(index)
    simulation.nodes[index].downUntil = .distantFuture
    for incarnation in [99, 100] as [UInt64] {
      let joined = try #require(
        MembershipTests.join(
          simulation, incarnation, name: name, incarnation: incarnation, timeout: .seconds(14))
      ).get()
      #expect(joined == NodeID(incarnation - 95))
      // The first newcomer never runs.
      guard incarnation == 100 else { continue }
      simulation.add(joined, Incarnation(incarnation))
    }
    simulation.advance(by: .seconds(3))
    #expect(simulation.violation == nil)
    let expected = [1, 2, 3].filter { $0 != UInt64(index + 1) } + [5]
    #expect(MembershipTests.voters(simulation) == expected)
    let raft = try #require(simulation.leader.flatMap { simulation.nodes[$0].replica?.raft })
    #expect(raft.configuration.configuration.learners.isEmpty)
  }

  @Test func secondMembershipChangeAtATimeIsRefused() throws {
    let simulation = MembershipTests.cluster()
    let leader = try #require(simulation.leader)
    let position = (leader + 1) % 3
    let calls = [CallID(MembershipTests.lastCall), CallID(MembershipTests.lastCall + 1)]
    let index = simulation.nodes[leader].replica?.raft.configuration.index
    simulation.step(
      leader,
      .changeMembers(
        CallID(MembershipTests.lastCall + 9),
        MembershipChange(.remove(simulation.nodes[position].id), basedOn: index?.next())))
    simulation.step(leader, .changeMembers(calls[0], .remove(simulation.nodes[position].id)))
    simulation.step(
      leader, .changeMembers(calls[1], .remove(simulation.nodes[(leader + 2) % 3].id)))
    simulation.advance(by: .seconds(1))
    guard case .success = simulation.clients.directAnswers[calls[0]],
      case .failure(let refusal, _, _) = simulation.clients.directAnswers[calls[1]]
    else {
      Issue.record("both, or none: \(simulation.clients.directAnswers)")
      return
    }
    #expect(refusal.reason == .changeInProgress)
    #expect(MembershipTests.voters(simulation).count == 2)
    // The change is based on an older configuration than the current one.
    let late = CallID(MembershipTests.lastCall + 2)
    simulation.step(
      leader,
      .changeMembers(late, MembershipChange(.remove(simulation.nodes[leader].id), basedOn: index)))
    simulation.advance(by: .milliseconds(300))
    guard case .failure(let outdated, _, _) = simulation.clients.directAnswers[late] else {
      Issue.record("\(simulation.clients.directAnswers)")
      return
    }
    #expect(outdated.reason == .versionMismatch)
  }

  /// A newcomer is announced together with the node that it replaces. It then joins from the
  /// announced address only.
  @Test func announcedNodeReplacesTheOldMemberAtOnce() throws {
    let simulation = MembershipTests.cluster()
    let leader = try #require(simulation.leader)
    let index = (leader + 1) % 3
    simulation.kill(index)
    simulation.nodes[index].downUntil = .distantFuture
    simulation.advance(by: .seconds(1))
    let newcomer = MembershipChange.Announcement(name: "node4", address: "node4:1")
    let call = CallID(MembershipTests.lastCall)
    simulation.step(
      leader,
      .changeMembers(
        call, MembershipChange(.replace(old: simulation.nodes[index].id, newcomer: newcomer))))
    simulation.advance(by: .milliseconds(500))
    guard case .success = simulation.clients.directAnswers[call] else {
      Issue.record("\(String(describing: simulation.clients.directAnswers[call]))")
      return
    }
    let other = MembershipTests.join(simulation, 1, name: "node5", incarnation: 55)
    #expect(other == .success(NodeID(5)))
    // An announced node joins at once, without proof, and without waiting until the old one is
    // silent for long.
    let joined = MembershipTests.join(
      simulation, 2, name: "node4", incarnation: 44, isProved: false, timeout: .milliseconds(900))
    #expect(joined == .success(NodeID(4)))
    simulation.add(NodeID(4), Incarnation(44))
    simulation.advance(by: .seconds(3))
    #expect(simulation.violation == nil)
    let expected = [1, 2, 3, 4].filter { $0 != UInt64(index + 1) }
    #expect(MembershipTests.voters(simulation) == expected)
    // Its member record tells the old node that it was removed.
    let record = simulation.nodes[leader].replica?.machine.allMembers.first {
      $0.node == NodeID(UInt64(index + 1))
    }
    #expect(record?.isGone == true)
  }

  /// The first node died long ago, a moment ago, or just now, when its last message still counts.
  @Test(arguments: [1_000, 20, 0] as [Int64])
  func removalIsRefusedIfNoMajorityWouldAnswer(_ milliseconds: Int64) throws {
    let simulation = MembershipTests.cluster()
    let leader = try #require(simulation.leader)
    let (one, other) = ((leader + 1) % 3, (leader + 2) % 3)
    simulation.kill(one)
    simulation.nodes[one].downUntil = .distantFuture
    simulation.advance(by: .milliseconds(milliseconds))
    let index = simulation.nodes[leader].replica?.raft.configuration.index
    let call = CallID(MembershipTests.lastCall)
    simulation.step(leader, .changeMembers(call, .remove(simulation.nodes[other].id)))
    simulation.advance(by: .seconds(1))
    guard case .failure(let refusal, _, _) = simulation.clients.directAnswers[call] else {
      Issue.record("the last voter that answers was removed")
      return
    }
    #expect(refusal.reason == .quorumAtRisk)
    #expect(
      simulation.nodes[leader].replica?.raft.configuration.index == index, "nothing was written")
    #expect(simulation.leader == leader)
    let second = CallID(MembershipTests.lastCall + 1)
    simulation.step(leader, .changeMembers(second, .remove(simulation.nodes[one].id)))
    simulation.advance(by: .seconds(1))
    let answer = simulation.clients.directAnswers[second]
    guard case .success = answer else {
      Issue.record("a dead node cannot be removed: \(String(describing: answer))")
      return
    }
    #expect(MembershipTests.voters(simulation).count == 2)
  }
}
