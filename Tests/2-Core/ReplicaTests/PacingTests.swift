import Messages
import Testing
import Units

@testable import Leader
@testable import Replica
@testable import Simulator
@testable import StateMachine

/// Bursts of work yield to small calls, within bounds, and only while such calls come.
@Suite struct PacingTests {
  private static let limits = PacingLimits()

  /// A leader with a worker and so many waiting executions, which is quiet again.
  private static func backlog(
    _ count: Int, sync: TimeSpan = .milliseconds(1), isPoll: Bool = false
  ) throws -> (SoloLeader, RecordID) {
    let leader = SoloLeader(sync: sync)
    try leader.call(SoloLeader.batch(count))
    let worker = try leader.worker(isPoll: isPoll)
    leader.wait(limits.yieldDuration)
    return (leader, worker)
  }

  // MARK: Grants

  @Test func burstIsGrantedAtOnceIfNobodyCalls() throws {
    let (leader, worker) = try PacingTests.backlog(200)
    leader.credit(worker, 1_000)
    #expect(leader.time { leader.running == 200 } == .milliseconds(1))
    #expect(leader.grants == [200])
  }

  @Test func backlogDoesNotYieldToTheArrivalOfItsOwnWorker() throws {
    let (leader, _) = try PacingTests.backlog(200)
    leader.credit(try leader.worker(), 1_000)
    #expect(leader.time { leader.running == 200 } != nil && leader.grants == [200])
  }

  @Test func burstIsSpreadBesideSmallCalls() throws {
    let (leader, worker) = try PacingTests.backlog(199)
    try leader.call(SoloLeader.enqueue())
    leader.credit(worker, 1_000)
    let took = try #require(leader.time { leader.running == 200 })
    #expect(leader.grants == Array(repeating: 12, count: 16) + [8])
    // 17 syncs of 1 ms, and 16 pauses of 3.6 ms, each ended by an alarm.
    #expect(took == .microseconds(74_600))
  }

  @Test func pollGetsAllThatItAskedFor() throws {
    let (leader, worker) = try PacingTests.backlog(199, isPoll: true)
    try leader.call(SoloLeader.enqueue())
    leader.credit(worker, 150)
    leader.wait(.milliseconds(50))
    #expect(leader.grants == [150])
  }

  @Test func otherWorkerDoesNotWaitForThePause() throws {
    let (leader, eager) = try PacingTests.backlog(200)
    try leader.create(Job(name: "other", handler: "run", queue: "other"))
    let other = try leader.worker(queue: "other")
    try leader.call(SoloLeader.enqueue("other"))
    leader.credit(eager, 1_000)
    leader.wait(.milliseconds(1))
    leader.credit(other, 1)
    leader.wait(.milliseconds(1))
    #expect(leader.grants == [12, 1])
    #expect(leader.running == 13)
  }

  @Test func workersShareASpreadBurstEvenly() throws {
    let (leader, first) = try PacingTests.backlog(199)
    let workers = try [first] + (1..<100).map { _ in try leader.worker() }
    try leader.call(SoloLeader.enqueue())
    for worker in workers { leader.step(.credit(session: worker, count: 10, lastGrant: 0)) }
    leader.turn()
    #expect(leader.time { leader.running == 200 } != nil)
    #expect(leader.grants.max() == 12)
    #expect(workers.allSatisfy { (1...3).contains(leader.leases(of: $0)) })
  }

  @Test(arguments: [5, 7, 13]) func jobsTakeTurnsAcrossTheEntriesOfABurst(jobs: Int) throws {
    let leader = SoloLeader()
    let names = (0..<jobs).map { "job\($0)" }
    for name in names {
      try leader.create(Job(name: name, handler: "run"))
      try leader.call(SoloLeader.batch(30, of: name))
    }
    leader.credit(try leader.worker(), 10 * jobs)
    leader.wait(.milliseconds(100))
    #expect(leader.grants.max() == 12)
    let table = leader.replica.machine.jobs
    let running = names.compactMap { table.slot(named: $0) }.map { table[job: $0].running }
    #expect(running == Array(repeating: 10, count: jobs))
  }

  @Test func lowerPriorityDoesNotTakeThePlacesOfAPausingWorker() throws {
    let leader = SoloLeader()
    var urgent = Job(name: "urgent", handler: "hurry")
    urgent.priority = 1
    try leader.create(urgent)
    var queue = Queue(name: "default")
    queue.concurrency = 20
    let update = UpdateQueueRequest(queue: queue, updateMask: ["concurrency"])
    try leader.call(Command(CommandHeader(.updateQueue), body: update.encoded()))
    for job in ["work", "urgent"] { try leader.call(SoloLeader.batch(20, of: job)) }
    let workers = [try leader.worker(), try leader.worker(handler: "hurry")]
    for worker in workers { leader.step(.credit(session: worker, count: 100, lastGrant: 0)) }
    leader.turn()
    leader.wait(.milliseconds(50))
    #expect(leader.grants == [12, 8])
    #expect(workers.map(leader.leases) == [0, 20])
  }

  /// The rate of spread grants alone would never make the load heavy, least of all on a slow disk.
  @Test(arguments: [Int64(1), 10, 80])
  func backlogIsHeldBackOnlyBriefly(syncMilliseconds: Int64) throws {
    let sync = TimeSpan.milliseconds(syncMilliseconds)
    let (leader, worker) = try PacingTests.backlog(2_000, sync: sync)
    try leader.call(SoloLeader.enqueue())
    leader.credit(worker, 10_000)
    let took = try #require(leader.time { leader.running == 2_001 })
    #expect(leader.grants.first == 12 && leader.grants.contains(512))
    let sixEntries = TimeSpan.milliseconds(6 * (syncMilliseconds + 4))
    #expect(took <= PacingTests.limits.maxBurst + sixEntries)
  }

  // MARK: Definitions

  @Test(arguments: [false, true])
  func definitionsOneAfterTheOtherWaitOnlyBesideSmallCalls(isBeside: Bool) throws {
    let leader = SoloLeader()
    if isBeside { try leader.call(SoloLeader.enqueue()) }
    let times = try (0..<4).map { try leader.call(ClientCommands.createJob("job\($0)")).took }
    let later = isBeside ? PacingTests.limits.definitionPause : .milliseconds(1)
    #expect(times == [.milliseconds(1), later, later, later])
  }

  @Test(arguments: [CommandKind.enqueue, .disableJob])
  func waitingDefinitionSharesTheNextEntryAndKeepsItsPlace(kind: CommandKind) throws {
    let leader = SoloLeader()
    try leader.call(SoloLeader.enqueue())
    try leader.call(ClientCommands.createJob("first"))
    let before = leader.entries.count
    let definition = leader.send(ClientCommands.createJob("second"))
    #expect(leader.entries.count == before)
    let disable = Command(
      CommandHeader(.disableJob), body: DisableJobRequest(job: "second").encoded())
    let next = try leader.call(kind == .enqueue ? SoloLeader.enqueue("second") : disable)
    #expect(next.took == .milliseconds(1))
    #expect(leader.entries.dropFirst(before).map(\.count) == [2])
    #expect(leader.answers[definition] != nil)
  }

  // MARK: Large batches

  @Test(arguments: [(true, 100), (false, 200)])
  func largeBatchTakesSmallStepsBesideSmallCalls(isBeside: Bool, step: Int) throws {
    let leader = SoloLeader()
    if isBeside { try leader.call(SoloLeader.enqueue()) }
    var (last, steps) = (leader.replica.machine.counts.created, Set<Int>())
    leader.onTurn = { [unowned leader] in
      let created = leader.replica.machine.counts.created
      if created > last { steps.insert(Int(created - last)) }
      last = created
    }
    try leader.call(SoloLeader.batch(2_000))
    #expect(steps == [step])
    #expect(leader.entries.contains { $0.takesSmallStep } == (step == 100))
  }

  // MARK: The store

  @Test(arguments: [(1, true), (50, false)])
  func writesAreSmallUnlessTheLoadIsHeavy(callsPerTurn: Int, areSmall: Bool) {
    var limits = ReplicaLimits()
    limits.overlayAge = .milliseconds(500)
    let leader = SoloLeader(limits: limits)
    func enqueue(for duration: TimeSpan) {
      for _ in 0..<duration.microseconds / 5_000 {
        for _ in 0..<callsPerTurn { leader.step(.command(leader.newCall(), SoloLeader.enqueue())) }
        leader.turn()
        leader.wait(.milliseconds(5))
      }
    }
    enqueue(for: .milliseconds(250))
    let before = leader.writes.count
    enqueue(for: limits.overlayAge)
    let writes = leader.writes.dropFirst(before)
    #expect(!writes.isEmpty)
    #expect(
      writes.allSatisfy { areSmall ? $0 < 2 * PacingTests.limits.overlayChanges : $0 > 5_000 })
  }

  @Test(arguments: [true, false]) func oneSwitchTurnsAllRulesOff(isOn: Bool) throws {
    var limits = ReplicaLimits()
    limits.pacing.isOn = isOn
    let leader = SoloLeader(limits: limits)
    let before = leader.writes.count
    try leader.call(SoloLeader.batch(199))
    #expect((leader.writes.count > before) == isOn)
    try leader.call(SoloLeader.enqueue())
    let times = try (0..<2).map { try leader.call(ClientCommands.createJob("job\($0)")).took }
    #expect((times[1] > .milliseconds(1)) == isOn)
    leader.credit(try leader.worker(), 200)
    leader.wait(.milliseconds(100))
    #expect(leader.grants.first == (isOn ? 12 : 200))
    try leader.call(SoloLeader.batch(2_000))
    #expect(leader.entries.contains { $0.takesSmallStep } == isOn)
  }

  @Test func loadIsHeavyFromItsThresholdUntilAWindowStaysBelow() {
    var gauge = LoadGauge(commandsPerSecond: 4_000)
    func at(_ milliseconds: Int64) -> Monotonic { .zero + .milliseconds(1_000 + milliseconds) }
    gauge.add(commands: 999, at: at(0))
    gauge.add(commands: 999, at: at(250))
    #expect(!gauge.isHeavy(at: at(499)))
    gauge.add(commands: 1, at: at(499))
    gauge.add(commands: 999, at: at(500))
    #expect(gauge.isHeavy(at: at(749)) && !gauge.isHeavy(at: at(750)))
  }
}
