import Messages
import Testing
import Units

@testable import Definitions
@testable import Leader
@testable import Queries
@testable import StateMachine

/// Grants and the reasons to wait that users see follow the same rules.
@Suite struct AdmissionTests {
  @Test func grantsAndReasonsToWaitAgree() throws {
    var granted = 0
    var reasons: Set<Admission.WaitReason> = []
    for seed in 1...12 {
      var random = SeededGenerator(seed: UInt64(seed) &+ 9_000)
      var node = SingleNode(seed: UInt64(seed))
      var model = RandomTests.Model()
      for round in 1...150 {
        let before = node.log.count
        switch random.below(4) {
        case 0: AdmissionTests.step(&node, &random)
        case 1: ReadyTests.step(&node, &model, &random)
        default: RandomTests.step(&node, &model, &random)
        }
        if node.log.count > before { model.update(with: node.output) }
        granted += try AdmissionTests.grantAll(&node, &model, seed: seed)
        // This visits every live execution, so not in each round.
        guard round % 10 == 0 else { continue }
        reasons.formUnion(AdmissionTests.reasonsBesideFreeWorkers(node.machine, seed: seed))
      }
    }
    // A single seed may grant nothing, since its cluster may be held nearly all the time.
    #expect(granted > 0)
    #expect(!reasons.isEmpty)
  }

  /// Changes what keeps work from starting.
  static func step(_ node: inout SingleNode, _ random: inout SeededGenerator) {
    let isUndone = random.below(2) == 0
    switch random.below(8) {
    case 0, 1, 2:
      let queue = Queue(name: "slow", concurrency: UInt32(random.below(3)))
      node.send(.updateQueue, UpdateQueueRequest(queue: queue, updateMask: ["concurrency"]))
    case 3, 4:
      if isUndone {
        node.send(.enableModule, EnableModuleRequest(module: "m"))
      } else {
        node.send(.disableModule, DisableModuleRequest(module: "m"))
      }
    case 5, 6:
      guard let worker = node.machine.allSessions.last?.id.text else { return }
      node.send(.drainWorker, DrainWorkerRequest(worker: worker, undo: isUndone))
    default: node.machine.heldSince = random.below(4) == 0 ? node.clock : nil
    }
  }

  /// Grants until nothing more may start, and returns how many executions started.
  static func grantAll(
    _ node: inout SingleNode, _ model: inout RandomTests.Model, seed: Int
  ) throws -> Int {
    var count = 0
    for _ in 0..<100 {
      let free = node.machine.allSessions.map { FreeSession(session: $0.id, credits: 100) }
      let pairs = node.machine.readyWork(for: free)
      if pairs.isEmpty { return count }
      try checkPairs(pairs, node.machine, seed: seed)
      node.propose(.grant, GrantCommand(pairs: pairs).encoded())
      model.update(with: node.output)
      count += node.grants.count
    }
    Issue.record("there is always something more to grant, seed \(seed)")
    return count
  }

  /// What is about to be granted has no reason to wait but its turn.
  static func checkPairs(
    _ pairs: [GrantCommand.Pair], _ machine: StateMachine, seed: Int
  ) throws {
    for pair in pairs {
      let slot = try #require(machine.executions.slot(of: pair.execution))
      #expect(Admission.waitReason(of: slot, in: machine) == nil, "seed \(seed)")
      let workers = Admission.workers(for: slot, in: machine)
      #expect(workers.waitReason == nil, "seed \(seed)")
      #expect(workers.free.contains { $0.id == pair.session }, "seed \(seed)")
      let shown = machine.liveExecution(pair.execution)?.waiting?.reason
      #expect(shown == .behind || shown == .noCapacity, "seed \(seed)")
    }
  }

  /// The values of an execution that `Admission` decides by.
  private struct Group: Hashable {
    var version: Int32
    var queue: Int32
    var isDelayed: Bool
  }

  /// Why executions wait although a worker that runs them has room. Each must have a reason, and
  /// users are told the same one.
  static func reasonsBesideFreeWorkers(
    _ machine: StateMachine, seed: Int
  ) -> Set<Admission.WaitReason> {
    var reasons: Set<Admission.WaitReason> = []
    var checked: Set<Group> = []
    let free = machine.allSessions.filter { !$0.isDraining && $0.leases.count < Int($0.capacity) }
    let executions = machine.executions
    for slot in executions.sortedSlots() {
      let live = executions[slot]
      guard live.phase == .waiting else { continue }
      let group = Group(
        version: live.version, queue: live.queue, isDelayed: live.notBefore > machine.time)
      guard checked.insert(group).inserted else { continue }
      let definition = machine.jobs[version: machine.jobs.startingVersion(of: live.version)]
        .definition
      let queue = machine.queues[live.queue].name
      let hasWorker = free.contains {
        $0.runs(queue: queue, module: definition.module, handler: definition.handler)
      }
      guard hasWorker else { continue }
      guard let reason = Admission.waitReason(of: slot, in: machine) else {
        Issue.record("\(live.id) waits beside a free worker without a reason, seed \(seed)")
        continue
      }
      reasons.insert(reason)
      let shown = machine.liveExecution(live.id)?.waiting?.reason
      #expect(shown == AdmissionTests.shownReason(for: reason), "\(live.id), seed \(seed)")
    }
    return reasons
  }

  /// What users are told; nil for what only workers decide.
  static func shownReason(for reason: Admission.WaitReason) -> Waiting.Reason? {
    switch reason {
    case .notBefore: .notBefore
    case .held: .held
    case .frozen: .frozen
    case .queuePaused: .queuePaused
    case .jobDisabled, .jobOutOfService: .jobDisabled
    case .jobLimit: .jobLimit
    case .queueLimit: .queueLimit
    case .window: .window
    case .gate, .noWorker, .workersBusy: nil
    }
  }

  @Test(arguments: [("", ""), ("stocktaking", ": stocktaking")])
  func pausedQueueIsNamedWithTheReasonIfThereIsOne(note: String, end: String) throws {
    var node = SingleNode()
    _ = node.job("a") { $0.queue = "q" }
    let waiting = try node.newExecution("a")
    node.send(.pauseQueue, PauseQueueRequest(queue: "q", note: note))
    let detail = node.machine.liveExecution(waiting)?.waiting?.detail
    #expect(detail == "queue 'q' is paused\(end)")
  }

  @Test func eachRuleHoldsWorkBackAndIsNamed() throws {
    var node = SingleNode()
    _ = node.job("a") { $0.queue = "q" }
    let session = node.session("w", capacity: 2)
    let running = try node.newExecution("a")
    #expect(node.dispatch([session]).map(\.execution) == [running])
    let waiting = try node.newExecution("a")
    func expect(_ reason: Waiting.Reason) {
      let pairs = node.machine.readyWork(for: [FreeSession(session: session, credits: 1)])
      #expect(pairs.isEmpty, "\(reason)")
      #expect(node.machine.liveExecution(waiting)?.waiting?.reason == reason)
    }
    node.send(.pauseQueue, PauseQueueRequest(queue: "q"))
    expect(.queuePaused)
    node.send(.resumeQueue, ResumeQueueRequest(queue: "q"))
    node.send(.disableJob, DisableJobRequest(job: "a"))
    expect(.jobDisabled)
    node.send(.enableJob, EnableJobRequest(job: "a"))
    for limit in [UInt32(1), 0] {
      let job = Job(name: "a", concurrency: Concurrency(limit: limit))
      node.send(.updateJob, UpdateJobRequest(job: job, updateMask: ["concurrency"]))
      if limit > 0 { expect(.jobLimit) }
    }
    for limit in [UInt32(1), 0] {
      let queue = Queue(name: "q", concurrency: limit)
      node.send(.updateQueue, UpdateQueueRequest(queue: queue, updateMask: ["concurrency"]))
      if limit > 0 { expect(.queueLimit) }
    }
    node.machine.heldSince = node.clock
    expect(.held)
    node.machine.heldSince = nil
    node.send(.drainWorker, DrainWorkerRequest(worker: "w"))
    expect(.noWorker)
    node.send(.drainWorker, DrainWorkerRequest(worker: "w", undo: true))
    #expect(node.dispatch([session]).map(\.execution) == [waiting])
  }
}
