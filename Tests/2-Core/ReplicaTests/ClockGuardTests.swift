import Messages
import StateMachine
import Testing
import Units

@testable import Replica
@testable import Simulator

@Suite struct ClockGuardTests {
  /// Each reading has the monotonic time, the system clock, the last stamp and the node's expected time,
  /// all in seconds.
  @Test(
    arguments: [
      ("a small step is followed", [[1, 30, 0, 30], [2, 2, 0, 2]]),
      ("a suspension moves both clocks", [[200_000, 200_000, 0, 200_000]]),
      ("ten minutes ahead", [[1, 9_001, 0, 1], [601, 9_601, 600, 601], [602, 602, 601, 602]]),
      (
        "ten minutes behind", [[1, -9_001, 0, 1], [601, -8_401, 600, 601], [602, 602, 601, 602]]
      ),
      ("a lasting jump is followed", [[1, 9_001, 0, 1], [661, 9_661, 0, 9_661]]),
      (
        "another jump waits anew",
        [[1, 9_001, 0, 1], [600, 50_600, 0, 600], [700, 50_700, 0, 700]]
      ),
      ("a clock that started behind the log", [[1, 9_001, 8_000, 9_001]]),
      ("a new entry confirms a jump", [[1, -9_001, -9_500, 1], [2, -9_000, -9_000, -9_000]]),
      ("an old entry does not", [[1, -9_001, -9_000, 1], [2, -9_000, -9_000, 2]]),
    ] as [(String, [[Int64]])])
  func nodeFollowsOnlyAClockThatItCanTrust(name: String, readings: [[Int64]]) {
    var clock = ClockGuard()
    for reading in [[0, 0, 0, 0]] + readings {
      let now = Monotonic.zero + .seconds(reading[0])
      let times = reading.map { NodeClock.start + .seconds($0) }
      clock.observe(times[1], now: now, stamp: times[2])
      #expect(clock.time(times[1], now: now) == times[3], "\(reading)")
    }
  }

  private func cluster() -> Simulation {
    let simulation = Simulation.withoutFaults { $0.limits.guardsClock = true }
    simulation.reportsBuilds = true
    simulation.ask(ClientCommands.createJob("tick"), .setup)
    simulation.advance(by: .seconds(1))
    simulation.ask(ClientCommands.createSchedule(job: "tick", every: "* * * * * *"), .setup)
    simulation.advance(by: .seconds(2))
    return simulation
  }

  /// Expects that the schedule is decided up to the true time plus `offset`.
  private func expectSchedule(of simulation: Simulation, offset: TimeSpan = .zero) throws {
    let leader = try #require(simulation.leader)
    let schedule = try #require(simulation.nodes[leader].replica?.machine.allSchedules.first)
    let error = schedule.decided - (NodeClock.start + (simulation.now - .zero) + offset)
    #expect(error > .seconds(-2) && error < .seconds(1))
    #expect(simulation.violation == nil, "\(simulation.violation ?? "")")
  }

  @Test(arguments: [TimeSpan.hours(720), .hours(-720)])
  func noRunIsEarlyOrLostIfAllClocksJumpAndTheLeaderRestarts(jump: TimeSpan) throws {
    let simulation = cluster()
    let jumped = NodeClock.start + (simulation.now - .zero)
    func expectRuns(skew: TimeSpan) throws {
      let schedule = try Self.schedule(of: simulation)
      #expect(schedule.missed == 0)
      guard skew > .zero else { return try expectSchedule(of: simulation) }
      #expect(schedule.decided < jumped + .milliseconds(200))
    }
    for skew in [jump, .zero] {
      for node in simulation.nodes { node.clock.skew = skew }
      simulation.advance(by: .seconds(3))
      try expectRuns(skew: skew)
      let leader = try #require(simulation.leader)
      simulation.kill(leader)
      simulation.start(leader)
      simulation.advance(by: .seconds(6))
      try expectRuns(skew: skew)
    }
  }

  private static func schedule(of simulation: Simulation) throws -> ScheduleState {
    let leader = try #require(simulation.leader)
    return try #require(simulation.nodes[leader].replica?.machine.allSchedules.first)
  }

  /// Node 0 stands for the leader. The schedule's lateness is one minute.
  @Test(
    arguments: [
      ([0], 3_600, false), ([1], 3_600, false), ([0, 1], 3_600, true), ([1, 2], 3_600, true),
      ([0, 1, 2], 45, false), ([0, 1, 2], 90, true),
    ] as [([Int], Int64, Bool)])
  func runsAreHeldOnlyIfAMajorityJumpsPastTheirLateness(
    jumping: [Int], seconds: Int64, isHeld: Bool
  ) throws {
    let simulation = cluster()
    let leader = try #require(simulation.leader)
    for node in jumping { simulation.nodes[(leader + node) % 3].clock.skew = .seconds(seconds) }
    simulation.advance(by: .milliseconds(200))
    let before = try Self.schedule(of: simulation).fired
    simulation.advance(by: .seconds(3))
    #expect(try Self.schedule(of: simulation).fired - before == (isHeld ? 0 : 3))
    #expect(simulation.leader == leader && simulation.violation == nil)
  }

  /// One node has a run in 20 seconds that must not be made up, and its clock jumps. The outcome
  /// is the same as without the guard, unless the jump is taken back in time.
  @Test(
    arguments: [
      (28_800, nil, false), (100, nil, false), (70, nil, true), (28_800, 50, true),
    ] as [(Int64, Int64?, Bool)])
  func guardStartsNoRunThatTheJumpHasSkipped(jump: Int64, undoneAfter: Int64?, runs: Bool) throws {
    let leader = SoloLeader()
    var schedule = Schedule(name: "once", job: "work")
    schedule.timing = .atTime(NodeClock.start + (leader.now - .zero) + .seconds(20))
    schedule.catchUp = .nothing
    try leader.call(
      Command(
        CommandHeader(.createSchedule), body: CreateScheduleRequest(schedule: schedule).encoded()))
    leader.skew = .seconds(jump)
    leader.wait(.seconds(undoneAfter ?? min(jump, 660)))
    if undoneAfter != nil { leader.skew = .zero }
    leader.wait(.seconds(5))
    let state = try #require(leader.replica.machine.allSchedules.first)
    #expect([state.fired, state.missed] == (runs ? [1, 0] : [0, 1]))
  }

  @Test func confirmationMovesTheTimeBothWaysWhileEntriesAreInFlight() throws {
    let simulation = cluster()
    func send(_ command: ConfirmTimeCommand) {
      simulation.ask(Command(CommandHeader(.confirmTime), body: command.encoded()), .setup)
      for _ in 0..<50 {
        simulation.ask(Command(CommandHeader(.tick)), .setup)
        simulation.advance(by: .microseconds(300))
      }
      simulation.advance(by: .seconds(3))
    }
    for node in simulation.nodes { node.clock.skew = .hours(1) }
    send(ConfirmTimeCommand())
    try expectSchedule(of: simulation, offset: .hours(1))
    for node in simulation.nodes { node.clock.skew = .zero }
    send(ConfirmTimeCommand())
    send(ConfirmTimeCommand(rewindingTo: NodeClock.start + (simulation.now - .zero)))
    try expectSchedule(of: simulation)
  }
}
