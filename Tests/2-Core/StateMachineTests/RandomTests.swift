import Messages
import TestKit
import Testing
import Units

@testable import Definitions
@testable import Leader
@testable import StateMachine

/// Compares random operations with a plain model: nothing is lost, leases exclude each other,
/// tokens grow, counters are right, and a restart loads the same state.
@Suite struct RandomTests {
  struct Model {
    /// Every execution that was ever accepted.
    var accepted: Set<RecordID> = []
    /// Leases in force.
    var leases: [RecordID: Grant] = [:]
    var lastToken: [RecordID: RecordID] = [:]
    var sessions: [RecordID] = []
    var stale: [Grant] = []
    var lastOffset: UInt64 = 0

    mutating func update(with output: ApplyOutput) {
      for notice in output.leaderEffects {
        switch notice {
        case .granted(let grant):
          #expect(leases[grant.execution] == nil, "two leases on \(grant.execution)")
          #expect(lastToken[grant.execution] ?? .none < grant.token, "a token fell")
          leases[grant.execution] = grant
          lastToken[grant.execution] = grant.token
        case .leaseEnded(_, let execution, let token):
          #expect(leases[execution]?.token == token)
          if let gone = leases.removeValue(forKey: execution) { stale.append(gone) }
        case .events(let first, let count):
          #expect(first == lastOffset + 1, "a gap in the events")
          lastOffset += count
        case .finished(let execution):
          if let gone = leases.removeValue(forKey: execution) { stale.append(gone) }
        default: break
        }
      }
      for change in output.changes where change.key.first == Keys.Kind.creation.rawValue {
        if let id = Keys.secondID(change.key) { accepted.insert(id) }
      }
      if stale.count > 50 { stale.removeFirst(stale.count - 50) }
    }
  }

  static func step(_ node: inout SingleNode, _ model: inout Model, _ random: inout SeededGenerator)
  {
    func pick<Item>(_ items: [Item]) -> Item? {
      items.isEmpty ? nil : items[Int(random.below(UInt64(items.count)))]
    }
    let name = "job\(random.below(4))"
    let now = node.clock
    switch random.below(28) {
    case 0:
      _ = node.job(name) { job in
        job.concurrency = Concurrency(limit: UInt32(random.below(3)))
        job.queue = random.below(2) == 0 ? "" : "slow"
        job.priority = UInt32(random.below(10))
      }
    case 1:
      var job = Job(name: name, handler: "run\(random.below(2))")
      job.timeouts = Timeouts(attempt: .seconds(Int64(1 + random.below(5))))
      if random.below(2) == 0 { job.timeouts?.withoutContact = .seconds(60) }
      if random.below(3) == 0 { job.placement = Placement(required: "host = w\(random.below(3))") }
      node.send(.updateJob, UpdateJobRequest(job: job))
    case 2:
      node.send(
        random.below(2) == 0 ? .enableJob : .disableJob, EnableJobRequest(job: name))
    case 3 where random.below(4) == 0:
      let how: [DeleteJobRequest.LiveExecutions] = [.refuse, .cancel, .orphan]
      node.send(
        .deleteJob,
        DeleteJobRequest(job: name, liveExecutions: pick(how) ?? .refuse))
    case 3:
      node.send(.renameJob, RenameJobRequest(job: name, newName: "renamed"))
      model.update(with: node.output)
      node.send(.renameJob, RenameJobRequest(job: "renamed", newName: name))
    case 4, 5, 6, 7, 8:
      _ = node.enqueue(name) { request in
        if random.below(3) == 0 { request.delay = .milliseconds(Int64(random.below(3_000))) }
        if random.below(3) == 0 { request.dedupKey = "k\(random.below(5))" }
        if random.below(5) == 0 {
          request.startByTime = now + .milliseconds(Int64(random.below(4_000)))
        }
        request.priority = UInt32(random.below(10))
      }
    case 9:
      // Sometimes a batch that is so large that it is created in several steps.
      let count = random.below(20) == 0 ? StateMachine.createdAtOnce + 300 : 5
      let requests = (0..<count).map { place in
        var request = EnqueueRequest(job: name, payload: Bytes("[1]".utf8))
        if place % 100 == 4 { request.dedupKey = "k\(random.below(5))" }
        return request
      }
      _ = try? node.batch(requests)
    case 10 where model.sessions.count < 4:
      model.sessions.append(
        node.worker(on: "w\(random.below(3))", capacity: UInt32(1 + random.below(5))) {
          ($0.handlers, $0.anyHandler, $0.capabilities) = ([], true, Capabilities(bootId: "first"))
        })
    case 11 where random.below(3) == 0:
      guard let session = pick(model.sessions) else { return }
      model.sessions.removeAll { $0 == session }
      if random.below(2) == 0 {
        node.send(.closeSession, CloseSessionRequest(session: session.text))
      } else {
        node.propose(.sessionLost, SessionLostCommand(session: session, term: node.term).encoded())
      }
    case 12, 13, 14, 15: node.dispatch(model.sessions, credits: 3)
    case 16, 17, 18:
      guard let grant = pick(model.leases.keys.sorted().compactMap { model.leases[$0] }) else {
        return
      }
      // A lease that its worker's own report ends causes no notice, so the model drops it here.
      let outcome =
        random.below(3) > 0
        ? node.complete(grant)
        : node.fail(grant, pick([.failed, .memory, .interrupted, .snoozed]) ?? .failed)
      #expect(outcome.isSuccess, "\(outcome)")
      model.leases[grant.execution] = nil
    case 19:
      guard let grant = pick(model.stale), model.leases[grant.execution]?.token != grant.token
      else { return }
      let outcome = node.complete(grant)
      #expect(outcome.isDeferred)
      #expect(
        !node.output.changes.contains {
          $0.key == Keys.key(.live, grant.execution) && $0.value == nil
        })
    case 20:
      guard let id = pick(Array(model.accepted).sorted()) else { return }
      node.send(.cancelExecution, CancelExecutionRequest(execution: id.text))
    case 21: node.tick(after: .milliseconds(Int64(random.below(4_000))))
    case 22:
      node.send(
        random.below(2) == 0 ? .pauseQueue : .resumeQueue, PauseQueueRequest(queue: "slow"))
    case 23, 24:
      guard let id = pick(model.leases.keys.sorted()) else { return }
      let (cancel, force) = (random.below(3) == 0, random.below(2) == 0)
      node.send(
        .abandonExecution, AbandonExecutionRequest(execution: id.text, cancel: cancel, force: force)
      )
    case 25: node.forget("w\(random.below(3))")
    default:
      guard let lease = pick(model.leases.keys.sorted().compactMap { model.leases[$0] }) else {
        return
      }
      let name = LeaseID(execution: lease.execution, token: lease.token)
      node.propose(.returnLeases, ReturnCommand(leases: [name]).encoded())
    }
  }

  static func check(_ node: SingleNode, _ model: Model) {
    let machine = node.machine
    var waiting = 0
    var running = 0
    var byQueue: [String: (waiting: Int, running: Int)] = [:]
    for slot in machine.executions.sortedSlots() {
      let live = machine.executions[slot]
      #expect(model.accepted.contains(live.id))
      #expect(node.finished(live.id) == nil, "\(live.id) lives and has ended")
      let queue = machine.queues[live.queue].name
      if live.phase == .running {
        running += 1
        byQueue[queue, default: (0, 0)].running += 1
        #expect(model.leases[live.id]?.token == live.token)
      } else {
        waiting += 1
        byQueue[queue, default: (0, 0)].waiting += 1
        #expect(model.leases[live.id] == nil)
      }
    }
    let ended = node.store.keys.count { $0.first == Keys.Kind.finished.rawValue }
    #expect(model.accepted.count == waiting + running + ended)
    #expect(machine.counts.created == UInt64(model.accepted.count))
    #expect(machine.counts.ended.reduce(0, +) == UInt64(ended))
    #expect(machine.counts.running == UInt64(running))
    #expect(machine.counts.waiting == UInt64(waiting))
    for queue in machine.queues.queues {
      #expect(queue.waiting == byQueue[queue.name]?.waiting ?? 0)
      #expect(queue.running == byQueue[queue.name]?.running ?? 0)
    }
  }

  /// The last entry granted nothing above the limit of a job. A lower limit ends no lease, but no
  /// new one begins until enough have ended.
  static func checkLimits(_ node: SingleNode) {
    let jobs = node.machine.jobs
    for grant in node.grants {
      guard let slot = jobs.slot(of: grant.job) else { continue }
      let limit = Int(jobs[version: jobs[job: slot].current].definition.concurrency)
      #expect(limit == 0 || jobs[job: slot].running <= limit, "\(grant.jobName) has \(limit)")
    }
  }

  @Test(arguments: Sample.oneIn(3, of: 1...12))
  func randomOperationsLoseNoExecutionAndGrantNoneTwice(seed: Int) throws {
    var random = SeededGenerator(seed: UInt64(seed))
    var node = SingleNode(seed: UInt64(seed))
    var model = Model()
    for round in 0..<600 {
      let before = node.log.count
      RandomTests.step(&node, &model, &random)
      if node.log.count > before {
        model.update(with: node.output)
        RandomTests.checkLimits(node)
      }
      if round % 50 == 49 {
        RandomTests.check(node, model)
        let difference = try node.reloaded().memoryLines.difference(from: node.machine.memoryLines)
        #expect(difference.isEmpty, "\(difference)")
      }
    }
    // Another machine that answers nobody applies the same log and reaches the same state.
    var silent = SingleNode(wantsAnswers: false)
    for entry in node.log { silent.apply(entry: entry) }
    #expect(silent.machine.digest == node.machine.digest)
    #expect(silent.store == node.store)
    #expect(silent.machine.memoryLines == node.machine.memoryLines)
  }

  /// A node that restarts in between reaches the same state as one that does not.
  @Test(arguments: Sample.oneIn(3, of: 20...25))
  func restartedNodeReachesTheSameState(seed: Int) throws {
    var random = SeededGenerator(seed: UInt64(seed))
    var node = SingleNode(seed: UInt64(seed))
    var model = Model()
    var other = SingleNode()
    for _ in 0..<400 {
      let before = node.log.count
      RandomTests.step(&node, &model, &random)
      if node.log.count == before { continue }
      model.update(with: node.output)
      for entry in node.log[before...] { other.apply(entry: entry) }
      #expect(other.machine.digest == node.machine.digest)
      if random.below(20) == 0 { other.machine = try other.reloaded() }
    }
    #expect(other.store == node.store)
  }
}
