import Checkers
import Messages
import Raft
import TestKit
import Testing
import Units

@testable import Definitions
@testable import Replica
@testable import Simulator
@testable import StateMachine

/// What a replica does beside answering calls: it compacts its log, compares states and checks
/// clocks.
@Suite struct MaintenanceTests {
  @Test func logOfEntriesThatChangeNothingIsCompacted() throws {
    let simulation = Simulation.withoutFaults()
    simulation.advance(by: .seconds(2))
    let before = try #require(simulation.nodes[0].replica?.raft.base.index)
    for _ in 0..<100 {
      simulation.ask(Command(CommandHeader(.tick)), .setup)
      simulation.advance(by: .milliseconds(20))
    }
    simulation.advance(by: .seconds(1))
    #expect(simulation.violation == nil)
    for node in simulation.nodes {
      let raft = try #require(node.replica?.raft)
      #expect(raft.base.index > before.advanced(by: 50), "\(node.id) has all from \(raft.base)")
      #expect(raft.last.index < raft.base.index.advanced(by: 40))
    }
  }

  /// The first entry must wait until a majority has reported its clocks. Otherwise it would be
  /// stamped a microsecond after the epoch: the next entry would forget its idempotency key, and
  /// retention would delete its events.
  @Test(arguments: Sample.oneIn(4, of: UInt64(0)..<8))
  func noEntryIsStampedBeforeAMajorityReportsItsClocks(_ seed: UInt64) throws {
    let simulation = Simulation.withoutFaults(seed)
    for number in 0..<5 { simulation.ask(ClientCommands.createJob("work\(number)"), .setup) }
    simulation.advance(by: .seconds(2))
    #expect(simulation.violation == nil)
    let isDone = simulation.clients.asks.allSatisfy { $0.isDone }
    #expect(isDone)
    let store = simulation.nodes[0].disk.store
    var replica = try #require(simulation.nodes[0].replica)
    let events = replica.records(Keys.all(.event)) { store.read($0) }
    #expect(events.count >= 5)
    for record in events {
      let event = try #require(EventRecord(offset: 1, record.value))
      #expect(event.time >= NodeClock.start, "\(event.name) is stamped \(event.time)")
    }
  }

  /// A digest covers what was applied, not what the store has kept of it.
  @Test func storeThatLostARecordIsDetected() throws {
    let simulation = Simulation.withoutFaults()
    for number in 0..<5 { simulation.ask(ClientCommands.createJob("work\(number)"), .setup) }
    simulation.advance(by: .seconds(3))
    let leader = try #require(simulation.leader)
    let other = (leader + 1) % 3
    let store = simulation.nodes[other].disk.store
    var replica = try #require(simulation.nodes[other].replica)
    let event = try #require(replica.records(Keys.all(.event)) { store.read($0) }.last)
    simulation.compareStores(with: leader)
    #expect(simulation.violation == nil)
    simulation.nodes[other].disk.store.write(
      [Change(key: event.key, value: nil, isFresh: false)], store.configurations)
    simulation.compareStores(with: leader)
    #expect(simulation.violation?.contains("records of event") == true)
  }

  /// The core installs a snapshot only once the term that brought it is durable. Until then the
  /// replica keeps it and drops a second one.
  @Test func snapshotIsInstalledOnceItsTermIsDurable() throws {
    let members = (1...3).map { Member(id: NodeID($0), incarnation: Incarnation($0)) }
    var replica = Replica(
      identity: ReplicaIdentity(node: NodeID(3), incarnation: Incarnation(3)),
      limits: ReplicaLimits(), restored: RestoredState(), damaged: [], machine: StateMachine(),
      seed: 1)
    let meta = SnapshotMeta(
      position: LogPosition(term: Term(5), index: LogIndex(20)),
      configuration: PlacedConfiguration(
        index: LogIndex(2), configuration: Configuration(voters: members)))
    var now = Monotonic(nanoseconds: 1_000_000_000)
    func step(_ input: ReplicaInput) -> [ReplicaEffect] {
      now = now + .milliseconds(1)
      var effects = ReplicaEffects()
      replica.step(input, now: now, clock: NodeClock.start, into: &effects)
      return effects.list
    }
    let first = ReceivedSnapshotID(1)
    let effects =
      step(.snapshotReceived(first, meta, from: NodeID(2), term: Term(5))) + step(.endOfTurn)
    var marks: [PersistMark] = []
    for effect in effects {
      if case .persist(let persist, _) = effect { marks.append(persist.mark) }
      if case .dropSnapshot = effect { Issue.record("dropped") }
      if case .install = effect { Issue.record("before its term is durable") }
    }
    let second = ReceivedSnapshotID(2)
    let again = step(.snapshotReceived(second, meta, from: NodeID(2), term: Term(5)))
    #expect(again.contains { if case .dropSnapshot(second) = $0 { true } else { false } })
    let mark = try #require(marks.last)
    let installed = step(.persisted(mark)) + step(.endOfTurn)
    #expect(installed.contains { if case .install(first, _, _) = $0 { true } else { false } })
  }

  /// A read from an earlier leadership belongs to another grant with the same number.
  @Test func payloadReadInAnEarlierTermCompletesNoGrant() throws {
    let simulation = Simulation.withoutFaults()
    simulation.advance(by: .seconds(2))
    let index = try #require(simulation.leader)
    var replica = try #require(simulation.nodes[index].replica)
    let term = replica.leadership.term
    let id = RecordID(77)
    let grant = Grant(
      execution: id, token: id, session: id, job: id, jobName: "", jobVersion: 1, module: "",
      handler: "", bundle: .zero, attempt: 1, attempts: 1, granted: .epoch, timeout: .zero,
      due: .epoch, schedule: "", created: .epoch, requeuedFrom: .none, trace: "",
      limits: AttemptLimits(), killGrace: .zero, config: [])
    let number = replica.leadership.pushes.append(
      PushQueue.Push(session: id, epoch: 1, grant: grant))
    let records = grant.payloadReads.map { _ in [StoreRecord]() }
    replica.finishPush(number, of: Term(term.rawValue - 1), records)
    #expect(replica.leadership.pushes.popReady() == nil)
    replica.finishPush(number, of: term, records)
    // The payload could not be read, so the grant is dropped and its place in the queue is free.
    #expect(replica.leadership.pushes.pushes.isEmpty)
  }

  @Test func idleClusterFlushesNothing() throws {
    let simulation = Simulation.withoutFaults()
    simulation.advance(by: .seconds(5))
    let before = simulation.nodes.map { $0.replica?.store.number ?? 0 }
    simulation.advance(by: .seconds(20))
    #expect(simulation.nodes.map { $0.replica?.store.number ?? 0 } == before)
  }

  @Test func singleNodeServesAllCallsAlsoAfterARestart() throws {
    let simulation = Simulation.withoutFaults(nodes: 1)
    simulation.beginClients()
    simulation.advance(by: .seconds(4))
    simulation.kill(0)
    simulation.boot(0)
    simulation.advance(by: .seconds(3))
    simulation.heal()
    simulation.advance(by: .seconds(6))
    simulation.checkEnd()
    #expect(simulation.violation == nil, "\(simulation.violation ?? "")")
    #expect(simulation.recording.calls.count > 100)
  }

  /// Changes the digest of one node, as faulty memory or a faulty build would.
  private static func corruptDigest(_ simulation: Simulation, _ index: Int, _ word: UInt64 = 1) {
    simulation.expectsStops = true
    simulation.nodes[index].replica?.machine.digest = Hash128(high: word, low: word)
  }

  private static func applyTicks(_ simulation: Simulation, _ count: Int) {
    for _ in 0..<count {
      simulation.ask(Command(CommandHeader(.tick)), .setup)
      simulation.advance(by: .milliseconds(10))
    }
  }

  @Test(arguments: [false, true]) func divergedNodeStops(isLeader: Bool) throws {
    let simulation = Simulation.withoutFaults()
    simulation.advance(by: .seconds(2))
    let leader = try #require(simulation.leader)
    let place = isLeader ? leader : (leader + 1) % 3
    MaintenanceTests.corruptDigest(simulation, place)
    MaintenanceTests.applyTicks(simulation, 150)
    guard case .diverged(let divergence) = simulation.nodes[place].stopped else {
      Issue.record("it goes on: \(String(describing: simulation.nodes[place].stopped))")
      return
    }
    #expect(divergence.index.rawValue % 64 == 0)
    #expect(divergence.own != divergence.majority)
    for other in simulation.nodes.indices where other != place {
      #expect(simulation.nodes[other].stopped == nil)
    }
    // A leader steps down, so that the others need not wait for its silence.
    simulation.advance(by: .seconds(2))
    let next = try #require(simulation.leader)
    #expect(next != place)
    let last = simulation.clients.asks.count - 1
    simulation.advance(by: .seconds(2))
    #expect(simulation.clients.asks[last].isDone)
  }

  @Test func writesAreRefusedWhileNoMajorityAgreesOnTheState() throws {
    let simulation = Simulation.withoutFaults()
    simulation.advance(by: .seconds(2))
    let leader = try #require(simulation.leader)
    for (index, word) in [((leader + 1) % 3, UInt64(1)), ((leader + 2) % 3, 2)] {
      MaintenanceTests.corruptDigest(simulation, index, word)
    }
    MaintenanceTests.applyTicks(simulation, 100)
    for node in simulation.nodes {
      #expect(node.stopped == nil)
      #expect(node.replica?.status.isDisputed == true)
    }
    let call = CallID(1 << 41)
    simulation.step(
      try #require(simulation.leader), .command(call, ClientCommands.createJob("late")))
    simulation.advance(by: .milliseconds(100))
    guard case .failure(let failure, _, _) = simulation.clients.directAnswers[call] else {
      Issue.record("it was written: \(String(describing: simulation.clients.directAnswers[call]))")
      return
    }
    #expect(failure.reason == .diverged)
    // Callers may ask again, and nothing wakes the nodes all the time.
    simulation.advance(by: .seconds(2))
    #expect(simulation.violation == nil, "\(simulation.violation ?? "")")
  }

  /// The clock of one node of three is wrong. As the leader it fires nothing and hands over, and
  /// the next leaders fire on time.
  @Test(arguments: [TimeSpan.seconds(5), .seconds(-5)])
  func leaderWithAWrongClockFiresNoScheduleAndHandsOver(offset: TimeSpan) throws {
    let simulation = Simulation.withoutFaults { $0.limits.clockSampleAge = .seconds(2) }
    simulation.ask(ClientCommands.createJob("tick"), .setup)
    simulation.advance(by: .seconds(1))
    simulation.ask(ClientCommands.createSchedule(job: "tick", every: "* * * * * *"), .setup)
    simulation.advance(by: .seconds(3))
    let first = try #require(simulation.leader)
    simulation.nodes[first].clock.skew = offset
    let fired = { simulation.nodes[first].replica?.machine.allSchedules.first?.fired ?? 0 }
    simulation.advance(by: .milliseconds(50))
    let before = fired()
    simulation.advance(by: .milliseconds(900))
    #expect(simulation.leader == first)
    #expect(fired() == before, "fired by a clock that is off")
    simulation.advance(by: .seconds(3))
    let next = try #require(simulation.leader)
    #expect(next != first, "it leads still")
    simulation.advance(by: .seconds(5))
    #expect(simulation.leader != first)
    #expect(fired() >= before + 6)
    #expect(simulation.violation == nil, "\(simulation.violation ?? "")")
    let schedule = try #require(simulation.nodes[next].replica?.machine.allSchedules.first)
    #expect(schedule.missed == 0)
  }
}
