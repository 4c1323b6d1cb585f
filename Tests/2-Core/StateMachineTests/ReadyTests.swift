import Messages
import TestKit
import Testing
import Units

@testable import Definitions
@testable import Leader
@testable import Queries
@testable import StateMachine

/// Compares the pairs of `readyWork` with what a look at every execution allows.
@Suite struct ReadyTests {
  @Test(arguments: Sample.oneIn(6, of: 1...12))
  func readyWorkLeavesNothingOutThatCouldStart(seed: Int) throws {
    var random = SeededGenerator(seed: UInt64(seed) &+ 7_000)
    var node = SingleNode(seed: UInt64(seed))
    var model = RandomTests.Model()
    var (found, kept) = (0, FreeSessions())
    for step in 0..<600 {
      let before = node.log.count
      if random.below(4) == 0 {
        ReadyTests.step(&node, &model, &random)
      } else {
        RandomTests.step(&node, &model, &random)
      }
      if node.log.count > before { model.update(with: node.output) }
      let free = node.machine.allSessions.map {
        // Most keep their credits, so that only the state tells the leader's index of a change.
        let drawn = Int(random.below(4))
        if step % 8 == 0 { kept[credits: $0.id] = drawn }
        return FreeSession(session: $0.id, credits: kept[credits: $0.id])
      }
      // Suspects rotate through their sessions, and a new index starts at the first.
      if !node.machine.sessions.suspects.ends.isEmpty { kept.placements = PlacementCache() }
      let pairs = node.machine.readyWork(for: free)
      try #require(node.machine.readyWork(for: &kept, limit: 1_000) == pairs)
      found += pairs.count
      try ReadyTests.check(node.machine, free, pairs)
    }
    #expect(found > 100)
  }

  /// Changes what decides which worker may take an execution.
  static func step(
    _ node: inout SingleNode, _ model: inout RandomTests.Model, _ random: inout SeededGenerator
  ) {
    let name = "job\(random.below(4))"
    let queue = ["", "slow", "other"][Int(random.below(3))]
    switch random.below(6) {
    case 0 where model.sessions.count < 6:
      let all = ["*", "m/*", "m/b.sh", "run0", "run"]
      var hello = Hello(name: "x", queues: queue.isEmpty ? [] : [queue], capacity: 3)
      hello.handlers = [HandlerName(name: all[Int(random.below(UInt64(all.count)))])]
      let opened = node.send(.openSession, OpenSessionRequest(hello: hello))
      let id = opened.message(OpenSessionResponse.self)?.welcome.flatMap {
        RecordID(text: $0.session)
      }
      if let id { model.sessions.append(id) }
    case 1:
      var job = Job(name: name, handler: "run\(random.below(2))")
      job.queue = queue
      node.send(.updateJob, UpdateJobRequest(job: job))
    case 2, 3: _ = node.enqueue(random.below(2) == 0 ? name : "sync") { $0.queue = queue }
    default:
      let handlers = ["a.sh", "b.sh"].map { #"{"name":"sync","handler":"\#($0)"}"# } + [""]
      let manifest = ModuleTests.manifest(
        "\(random.next())", handlers: handlers[Int(random.below(3))])
      ModuleTests.apply(&node, manifest)
    }
  }

  /// The values by which ready executions differ, except for their order.
  private struct Group: Hashable {
    var version: Int32
    var queue: Int32
    var priority: UInt8
    var isSuspect: Bool
  }

  static func check(
    _ machine: StateMachine, _ free: [FreeSession], _ pairs: [GrantCommand.Pair]
  ) throws {
    var room: [RecordID: Int] = [:]
    for session in free {
      let state = try #require(machine.session(session.session))
      if state.isDraining { continue }
      room[state.id] = min(session.credits, Int(state.capacity) - state.leases.count)
    }
    var byJob: [Int32: Int] = [:]
    var byQueue: [Int32: Int] = [:]
    var taken: [RecordID: RecordID] = [:]
    let all = machine.executions.sortedSlots().map { machine.executions[$0] }
    var withSuspect = Set(all.filter(\.isSuspect).map(\.session))
    func runs(_ live: LiveExecution, _ session: RecordID) -> Bool {
      if live.isSuspect, withSuspect.contains(session) { return false }
      let version = machine.jobs[version: machine.jobs.startingVersion(of: live.version)]
      let (definition, required) = (
        version.definition, (version.movedTo ?? version.placement).required
      )
      guard required.isEmpty || required == "host = \(machine.session(session)?.hostLabel ?? "")"
      else { return false }
      return machine.session(session)?.runs(
        queue: machine.queues[live.queue].name, module: definition.module,
        handler: definition.handler) ?? false
    }
    /// Whether job and queue allow one more than those that run and those in `pairs` so far.
    func isOpen(_ live: LiveExecution) -> Bool {
      let ofJob = Admission.waitReason(
        ofJob: live.job, in: machine.jobs, planned: byJob[live.job] ?? 0)
      let ofQueue = Admission.waitReason(
        ofQueue: live.queue, in: machine.queues, planned: byQueue[live.queue] ?? 0)
      return ofJob == nil && ofQueue == nil
    }
    for pair in pairs {
      let slot = try #require(machine.executions.slot(of: pair.execution))
      let live = machine.executions[slot]
      #expect(live.phase == .waiting && live.isReady)
      #expect(isOpen(live))
      #expect(runs(live, pair.session))
      if live.isSuspect { withSuspect.insert(pair.session) }
      byJob[live.job, default: 0] += 1
      byQueue[live.queue, default: 0] += 1
      room[pair.session, default: 0] -= 1
      #expect(taken.updateValue(pair.session, forKey: pair.execution) == nil)
    }
    #expect(room.values.allSatisfy { $0 >= 0 })
    // All of a group may run on the same sessions, so it is enough to look at its first one.
    var firstLeft: [Group: LiveExecution] = [:]
    for live in all {
      guard live.phase == .waiting, live.isReady, taken[live.id] == nil else { continue }
      let group = Group(
        version: live.version, queue: live.queue, priority: live.priority, isSuspect: live.isSuspect
      )
      if let first = firstLeft[group], (first.due, first.id) < (live.due, live.id) { continue }
      firstLeft[group] = live
    }
    for left in firstLeft.values where isOpen(left) {
      for (session, room) in room where room > 0 {
        #expect(!runs(left, session), "\(left.id) is left out, and \(session) has room for it")
      }
      for pair in pairs where runs(left, pair.session) {
        guard let slot = machine.executions.slot(of: pair.execution) else { continue }
        let other = machine.executions[slot]
        #expect(other.priority <= left.priority, "\(other.id) goes before \(left.id)")
        guard other.version == left.version, other.queue == left.queue,
          other.priority == left.priority, other.isSuspect == left.isSuspect
        else { continue }
        #expect((other.due, other.id) < (left.due, left.id), "within a job the first is first")
      }
    }
  }
}
