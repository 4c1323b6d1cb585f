import Raft
import StateMachine
import Testing
import Units

@testable import Replica
@testable import Simulator

/// The cluster's time advances only as far as the clocks of a majority of all voters have.
@Suite struct ConfirmedTimeTests {
  private static func hour(_ number: Int) -> Instant { NodeClock.start + .hours(Int64(number)) }

  /// The clocks of nodes 0, 1 and so on, in hours. Node 0 leads, and nil is a missing clock.
  private func read(
    _ clocks: [Int?], voters: Range<Int>, outgoing: Range<Int> = 0..<0, isSettling: Bool = false
  ) -> Instant? {
    var leader = LeaderClock()
    for case (let node, let hour?) in clocks.enumerated() {
      let response = HeartbeatResponse(
        round: 0, sentAt: .zero, persisted: .zero, matched: .zero, clock: Self.hour(hour))
      leader.record(response, of: NodeID(UInt64(node + 1)), now: .zero)
    }
    let members = clocks.indices.map {
      Member(id: NodeID(UInt64($0 + 1)), incarnation: Incarnation(1))
    }
    let own = Self.hour(clocks[0] ?? 0)
    return leader.read(
      own: (NodeID(1), own, own),
      configuration: Configuration(
        voters: Array(members[voters]), outgoing: Array(members[outgoing])),
      now: .zero, isSettling: isSettling, tolerance: .milliseconds(500), age: .seconds(5)
    )?.time
  }

  /// Tries every combination of slow, right, fast and missing clocks.
  @Test(arguments: 1...5) func timeIsTheLatestThatAMajorityHasReached(count: Int) {
    let values: [Int?] = [-1, 0, 1, nil]
    for code in 0..<1 << (2 * count) where code & 3 != 3 {
      let clocks = (0..<count).map { values[code >> (2 * $0) & 3] }
      func reached(by voters: Range<Int>, missing: Int = -2) -> Int? {
        [1, 0, -1].first { hour in
          2 * clocks[voters].count(where: { ($0 ?? missing) >= hour }) > voters.count
        }
      }
      let (all, old) = (0..<count, count / 2..<count)
      let expected = reached(by: all)
      #expect(read(clocks, voters: all) == expected.map(Self.hour), "\(clocks)")
      let settled = expected == reached(by: all, missing: 1) ? expected : nil
      #expect(read(clocks, voters: all, isSettling: true) == settled.map(Self.hour), "\(clocks)")
      let joint = expected.flatMap { hour in reached(by: old).map { min($0, hour) } }
      #expect(read(clocks, voters: all, outgoing: old) == joint.map(Self.hour), "\(clocks)")
    }
  }

  @Test(arguments: [true, false])
  func onlyAnEarlierReleaseCannotRefuteTheLeadersJump(reportsSystemClock: Bool) {
    var (leader, time) = (LeaderClock(), NodeClock.start)
    var response = HeartbeatResponse(
      round: 0, sentAt: .zero, persisted: .zero, matched: .zero, clock: time)
    if reportsSystemClock { response.systemClock = time }
    leader.record(response, of: NodeID(2), now: .zero)
    let voters = (1...3).map { Member(id: NodeID(UInt64($0)), incarnation: Incarnation(1)) }
    time =
      leader.read(
        own: (NodeID(1), time, Self.hour(1)), configuration: Configuration(voters: voters),
        now: .zero, isSettling: false, tolerance: .milliseconds(500), age: .seconds(5)
      )?.time ?? .epoch
    #expect(time == NodeClock.start)
    #expect(leader.jump?.end == (reportsSystemClock ? nil : Self.hour(1)))
  }

  /// Five nodes, of which the first two have wrong clocks and the last two are far away.
  private func cluster(skew: TimeSpan, mutations: ReplicaMutations = []) -> Simulation {
    let simulation = Simulation.withoutFaults(nodes: 5, mutations: mutations) {
      $0.skews = [skew, skew, .zero, .zero, .zero]
    }
    simulation.ask(ClientCommands.createJob("work"), .setup)
    simulation.advance(by: .seconds(4))
    for far in 3...4 {
      for near in 0...2 { simulation.network.slow(far, near, until: .distantFuture) }
    }
    return simulation
  }

  /// Returns the first timestamp of a new leader minus the true time, and how long its entry took.
  private func firstStamp(of node: Int, in simulation: Simulation) throws
    -> (error: TimeSpan, delay: TimeSpan)
  {
    func wait(until isDone: () -> Bool) {
      for _ in 0..<3_000 where !isDone() { simulation.advance(by: .milliseconds(1)) }
    }
    let leader = try #require(simulation.leader)
    try #require(leader != node)
    simulation.step(leader, .transferLeadership(to: simulation.nodes[node].id))
    wait { simulation.nodes[node].summary?.role == .leader }
    let (start, call) = (simulation.now, CallID(1 << 41 + UInt64(node)))
    simulation.step(node, .command(call, Command(CommandHeader(.tick))))
    wait { simulation.clients.directAnswers[call] != nil }
    let time = try #require(simulation.nodes[node].replica?.machine.time)
    return (time - (NodeClock.start + (simulation.now - .zero)), simulation.now - start)
  }

  @Test(arguments: [TimeSpan.hours(24), .hours(-24)])
  func twoWrongClocksOfFiveDoNotAffectANewLeadersFirstEntry(skew: TimeSpan) throws {
    let simulation = cluster(skew: skew)
    let (error, _) = try firstStamp(of: 0, in: simulation)
    #expect(error > .seconds(-1) && error < .seconds(1))
    #expect(simulation.violation == nil, "\(simulation.violation ?? "")")
  }

  @Test func simulatorNoticesALeaderThatIgnoresMissingClocks() {
    let simulation = cluster(skew: .hours(24), mutations: .ignoresMissingClocks)
    _ = try? firstStamp(of: 0, in: simulation)
    #expect(simulation.violation?.contains("a minority of the clocks") == true)
  }

  /// With two nodes dead, one slow clock looks the same as two fast ones.
  @Test(arguments: [TimeSpan.zero, .hours(-1)])
  func deadMinorityDelaysANewLeaderOnlyIfAClockDisagrees(skew: TimeSpan) throws {
    let simulation = Simulation.withoutFaults(nodes: 5)
    simulation.ask(ClientCommands.createJob("work"), .setup)
    simulation.advance(by: .seconds(3))
    let leader = try #require(simulation.leader)
    let others = (1...4).map { (leader + $0) % 5 }
    for dead in others[2...] {
      simulation.kill(dead)
      simulation.nodes[dead].downUntil = .distantFuture
    }
    simulation.nodes[others[1]].clock.skew = skew
    let (error, delay) = try firstStamp(of: others[0], in: simulation)
    if skew == .zero {
      #expect(delay < .milliseconds(100) && error > .milliseconds(-100))
    } else {
      #expect(delay > .milliseconds(400) && delay < .milliseconds(600) && error < .seconds(-1))
    }
  }
}
