import Testing
import Units

@testable import Simulator

/// A leader whose clock is off hands over to a voter whose clock is right, or keeps leading.
@Suite struct ClockHandoverTests {
  /// Three nodes of which one has the right time.
  struct Scene {
    let simulation: Simulation
    /// The leader, whose clock is five seconds ahead.
    let ahead: Int
    let right: Int

    init() throws {
      let simulation = Simulation.withoutFaults()
      simulation.advance(by: .seconds(2))
      let leader = try #require(simulation.leader)
      let others = [0, 1, 2].filter { $0 != leader }
      simulation.nodes[leader].clock.skew = .seconds(5)
      // Of followers with equal logs, the Raft core would choose the first one.
      simulation.nodes[others[0]].clock.skew = .seconds(-5)
      simulation.nodes[others[1]].clock.skew = .zero
      self.simulation = simulation
      ahead = leader
      right = others[1]
    }

    /// Who leads during the next eight seconds, one after the other.
    func leaders() -> [Int] {
      var leaders: [Int] = []
      for _ in 0..<160 {
        simulation.advance(by: .milliseconds(50))
        if let leader = simulation.leader, leader != leaders.last { leaders.append(leader) }
      }
      return leaders
    }
  }

  @Test func leaderWithAWrongClockHandsOverToAVoterWithTheRightTime() throws {
    let scene = try Scene()
    #expect(scene.leaders() == [scene.ahead, scene.right])
    #expect(scene.simulation.violation == nil, "\(scene.simulation.violation ?? "")")
  }

  /// The node with the right time would hand leadership back for lack of room.
  @Test func leaderWithAWrongClockStaysIfTheOtherVoterHasLessRoom() throws {
    let scene = try Scene()
    scene.simulation.nodes[scene.right].fullUntil = .distantFuture
    scene.simulation.setDisk(scene.right, .low)
    #expect(scene.leaders() == [scene.ahead])
    // With room again, it takes over.
    scene.simulation.setDisk(scene.right, .normal)
    #expect(scene.leaders().last == scene.right)
    #expect(scene.simulation.violation == nil, "\(scene.simulation.violation ?? "")")
  }
}
