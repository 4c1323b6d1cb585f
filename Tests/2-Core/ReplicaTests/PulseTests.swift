import Definitions
import Messages
import Queries
import Raft
import StateMachine
import Testing
import Units

@testable import Replica
@testable import Simulator

/// Simulated clusters with pulses, whose loops are blocked or whose links fail.
@Suite struct PulseTests {
  private let cluster = FaultFreeCluster { $0.sendsPulses = true }
  private let simulation: Simulation
  private let leader: Int
  private let followers: [Int]
  private let term: Term

  init() throws {
    simulation = cluster.simulation
    leader = try cluster.leader
    followers = [(leader + 1) % 3, (leader + 2) % 3]
    term = simulation.nodes[leader].summary?.term ?? .zero
  }

  private var hadElection: Bool { simulation.nodes.contains { $0.summary?.term != term } }

  @Test func longTurnsOnTheLeaderAndThenOnTheFollowersCauseNoElection() {
    simulation.blockLoop(leader, for: .seconds(8), hangs: false)
    cluster.wait(.milliseconds(8_020))
    for index in followers { simulation.blockLoop(index, for: .seconds(8), hangs: false) }
    cluster.wait(.seconds(11))
    #expect(!hadElection && simulation.leader == leader && simulation.violation == nil)
  }

  @Test func followersReadWaitsForABusyLeader() {
    simulation.blockLoop(leader, for: .seconds(4), hangs: false)
    let call = CallID(1 << 42)
    simulation.step(followers[0], .query(call, Query(.barrier, []), .linearizable))
    cluster.wait(.milliseconds(3_900))
    #expect(simulation.clients.directAnswers[call] == nil)
    cluster.wait(.milliseconds(200))
    if case .success? = simulation.clients.directAnswers[call] { return }
    Issue.record("the read did not succeed")
  }

  @Test(arguments: [false, true])
  func busyLeaderIsReplacedToSaveAttemptsUnlessFollowersAreStarvedToo(_ areStarved: Bool) throws {
    var hello = Hello(name: "w1", version: "1")
    (hello.capacity, hello.queues, hello.handlers) = (1, ["default"], [HandlerName(name: "run")])
    let answer = try #require(
      cluster.command(leader, .openSession, OpenSessionRequest(hello: hello).encoded()))
    let body: Bytes = if case .success(let bytes, _, _) = answer { bytes } else { [] }
    let session = try #require(ClientCommands.session(of: body))
    simulation.step(leader, .attach(session: session, lastGrant: 0, held: [], isPoll: false))
    simulation.step(leader, .credit(session: session, count: 1, lastGrant: 0))
    _ = try cluster.enqueued(leader)
    try #require(simulation.nodes[followers[0]].replica?.machine.counts.running == 1)
    for index in followers where areStarved { simulation.step(index, .stalled(.seconds(2))) }
    simulation.blockLoop(leader, for: .seconds(20), hangs: false)
    cluster.wait(.seconds(5))
    #expect(!hadElection)
    cluster.wait(.seconds(1))
    #expect(hadElection != areStarved && simulation.violation == nil)
  }

  enum Fault: Sendable {
    case kill, pause, transfer, hungDisk, hungDiskUnderLoad, hungLoop, endlessTurn
    case cannotSend, cannotReceive, stuckRequests, stuckResponses
  }

  private static let failovers: [(Fault, ClosedRange<Int64>)] = [
    (.kill, 0...700), (.pause, 200...700), (.transfer, 0...100), (.hungDisk, 250...600),
    (.hungDiskUnderLoad, 2_500...3_600), (.hungLoop, 3_000...3_700),
    (.endlessTurn, 30_000...30_700),
    (.cannotSend, 200...700), (.cannotReceive, 400...1_100), (.stuckRequests, 3_000...3_700),
    (.stuckResponses, 3_000...4_100),
  ]

  @Test(arguments: failovers)
  func faultyLeaderIsReplacedInTime(_ fault: Fault, _ milliseconds: ClosedRange<Int64>) {
    let never = simulation.now + .minutes(1)
    switch fault {
    case .kill: simulation.kill(leader)
    case .pause: simulation.nodes[leader].pausedUntil = never
    case .transfer: simulation.step(leader, .transferLeadership(to: nil))
    case .hungDisk, .hungDiskUnderLoad:
      if fault == .hungDiskUnderLoad { simulation.step(leader, .stalled(.milliseconds(60))) }
      simulation.nodes[leader].stalledUntil = never
      cluster.enqueueWithoutWaiting(leader)
    case .hungLoop, .endlessTurn:
      simulation.blockLoop(leader, for: .minutes(1), hangs: fault == .hungLoop)
    case .cannotSend: for index in followers { simulation.network.block(leader, index) }
    case .cannotReceive: for index in followers { simulation.network.block(index, leader) }
    case .stuckRequests:
      for index in followers { simulation.network.stick(leader, index, until: never) }
    case .stuckResponses:
      for index in followers { simulation.network.stick(index, leader, until: never) }
    }
    let start = simulation.now
    while !hadElection, simulation.now < never { cluster.wait(.milliseconds(10)) }
    let elapsed = (simulation.now - start).milliseconds
    #expect(milliseconds.contains(elapsed) && simulation.violation == nil)
  }

  enum Flaw: CaseIterable, Sendable {
    case valid, oldTerm, newTerm, otherIncarnation, otherSender, notLeader, afterSuspicion
  }

  @Test(arguments: Flaw.allCases) func onlyTheCurrentLeadersPulsePostponesAnElection(_ flaw: Flaw) {
    let sender = simulation.nodes[flaw == .otherSender ? followers[1] : leader]
    var pulse = Pulse(
      from: sender.id, incarnation: sender.incarnation, term: term, isLeader: true, busy: .zero)
    simulation.network.block(leader, followers[0])
    cluster.wait(.milliseconds(20))
    switch flaw {
    case .valid, .otherSender: break
    case .oldTerm: pulse.term = Term(term.rawValue - 1)
    case .newTerm: pulse.term = term.next()
    case .otherIncarnation: pulse.incarnation = Incarnation(99)
    case .notLeader: pulse.isLeader = false
    case .afterSuspicion: simulation.step(followers[0], .connectionLost(sender.id))
    }
    for _ in 0..<20 {
      simulation.step(followers[0], .pulse(pulse))
      cluster.wait(.milliseconds(50))
    }
    let role = simulation.nodes[followers[0]].summary?.role
    #expect(role == (flaw == .valid ? .follower : .preCandidate) && !hadElection)
  }

  /// Each response takes two seconds, and has the clock reading of its last moment.
  @Test func lateResponsesDoNotMakeALeaderHandOverBecauseOfItsClock() {
    for index in followers { simulation.network.block(index, leader) }
    for _ in 0..<60 {
      for index in followers {
        let (node, now) = (simulation.nodes[index], simulation.now)
        let sentAt = simulation.nodes[leader].clock.monotonic(now).nanoseconds - 2_000_000_000
        let response = HeartbeatResponse(
          round: 0, sentAt: Monotonic(nanoseconds: sentAt), persisted: node.summary?.last ?? .zero,
          matched: node.summary?.last ?? .zero, clock: node.clock.wall(now))
        let message = Message(
          group: .main, from: node.id, incarnation: node.incarnation,
          to: simulation.nodes[leader].id,
          term: term, body: .heartbeatResponse(response))
        simulation.step(leader, .message(message, payloads: []))
      }
      cluster.wait(.milliseconds(50))
    }
    #expect(simulation.nodes[leader].replica?.leadership.reading?.isRight == false)
    #expect(!hadElection)
  }
}
