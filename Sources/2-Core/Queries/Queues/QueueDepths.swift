import Definitions
import Messages
import StateMachine
import Units

/// Counts the waiting executions of a queue by the reason for which they wait. Only the responses
/// to queries contain these counts.
///
/// It sums the counters of the ready index, and looks up the reason for one execution of each sum.
/// Executions that it cannot classify within its limits are counted as `UNCLASSIFIED`.
struct QueueDepths {
  /// The limits on the work of one call.
  struct Limits {
    /// The maximum number of ready index groups whose counters are read. A job usually has one
    /// group.
    var groups = 32_768
    /// The maximum number of comparisons between a handler and a worker, or between a handler and
    /// one of the handlers that a worker lists.
    var comparisons = 2_000
  }

  static let unclassified = "UNCLASSIFIED"

  private struct Sum {
    /// Nil if the reason is unknown.
    var reason: Waiting.Reason?
    var count: Int
    var oldest: Instant
  }

  private var sums: [Sum] = []
  private var comparisonsLeft: Int

  /// Returns the queues with `depths` and `oldestPendingTime` filled in.
  static func adding(
    to queues: [Queue], in machine: StateMachine, _ limits: Limits = Limits()
  ) -> [Queue] {
    var queues = queues
    let waiting: [(index: Int, slot: Int32)] = queues.indices.compactMap { index in
      guard queues[index].pending > 0 else { return nil }
      return machine.queues.slot(named: queues[index].name).map { (index, $0) }
    }
    let gates = machine.gates
    let areAllOpen = gates.buckets.isEmpty && gates.pools.isEmpty && gates.lanes.isEmpty
    let tallies = machine.jobs.ready.tallies(in: waiting.map(\.slot), limit: limits.groups) {
      group in
      !areAllOpen
        && machine.jobs.ready[group: group].items.first.map { machine.hasGatesBesideQueue($0.slot) }
          == true
    }
    var comparisons = limits.comparisons
    for (number, (index, slot)) in waiting.enumerated() {
      // Divide the comparisons between the queues, so that a queue with many handlers cannot use
      // them all.
      let share = comparisons / (waiting.count - number)
      var depths = QueueDepths(comparisonsLeft: share)
      depths.classify(tallies[number], of: slot, in: machine)
      depths.fill(&queues[index])
      comparisons -= share - depths.comparisonsLeft
    }
    for index in queues.indices where queues[index].delayed > 0 {
      let delayed = Queue.Depth(reason: name(.notBefore), count: queues[index].delayed)
      queues[index].depths.append(delayed)
    }
    for index in queues.indices where queues[index].blocked > 0 {
      guard let slot = machine.queues.slot(named: queues[index].name) else { continue }
      queues[index].depths += blocked(in: [machine.queues[slot]])
    }
    return queues
  }

  static func blocked(in queues: [QueueState]) -> [Queue.Depth] {
    func depth(_ reason: Waiting.Reason, _ count: (QueueState) -> Int) -> Queue.Depth {
      Queue.Depth(reason: name(reason), count: UInt64(queues.reduce(0) { $0 + count($1) }))
    }
    return [
      depth(.approval, \.unapproved), depth(.predecessor, \.succeeding),
      depth(.parents) { $0.blocked - $0.unapproved - $0.succeeding },
    ].filter { $0.count > 0 }
  }

  private init(comparisonsLeft: Int) { self.comparisonsLeft = comparisonsLeft }

  private mutating func classify(
    _ tallies: ReadyIndex.QueueTallies, of queue: Int32, in machine: StateMachine
  ) {
    for tally in tallies.stopped { add(tally, as: QueueDepths.rule(against: tally, in: machine)) }
    guard let free = ReadyIndex.Tally.sum((tallies.startable + tallies.gated)[...]) else { return }
    // No rule of a job blocks these executions, so any rule that blocks one of them blocks all.
    if let reason = QueueDepths.rule(against: free, in: machine) { return add(free, as: reason) }
    if let obstacle = machine.obstacle(at: machine.queueGate(queue)) {
      return add(free, as: obstacle.reason(at: .queue))
    }
    var open = tallies.startable
    for tally in tallies.gated {
      if let rest = addClosed(of: tally, in: machine) { open.append(rest) }
    }
    guard let all = ReadyIndex.Tally.sum(open[...]) else { return }
    let name = machine.queues[queue].name
    let workers = machine.sessions.sessions.filter {
      !$0.isDraining && ($0.queues.isEmpty || $0.queues.contains(name))
    }
    if workers.isEmpty { return add(all, as: .noWorker) }
    // Most workers run every handler, or every handler of a module. Those cases need no
    // comparisons.
    let general = workers.filter { machine.access.rights(of: $0.principal).hasEverywhere(.worker) }
    let ready = machine.jobs.ready
    let ofAll = QueueDepths.runtimes(of: general.filter { $0.handlers.isEmpty })
    if !ofAll.isEmpty, !ready.hasFunctions, ready.demanding.isEmpty {
      return add(all, as: .noCapacity)
    }
    let ofModules = ofAll.union(
      QueueDepths.runtimes(of: general.filter { $0.handlers.contains("*") }))
    if !ofModules.isEmpty {
      let start = open.partition {
        ready[kind: $0.kind].name.requirements == nil
          && (ready[kind: $0.kind].name.module.isEmpty ? ofAll : ofModules)
            .contains(ready[kind: $0.kind].name.runtime)
      }
      if let served = ReadyIndex.Tally.sum(open[start...]) { add(served, as: .noCapacity) }
      open.removeSubrange(start...)
    }
    // Classify the large groups first, because there may not be enough comparisons for all groups.
    _ = open.partition { $0.count > all.count / 64 }
    while comparisonsLeft > 0, let tally = open.popLast() {
      add(tally, as: reason(for: tally, among: workers, in: machine))
    }
    if let rest = ReadyIndex.Tally.sum(open[...]) { add(rest, as: nil) }
  }

  /// Counts the executions that wait at a closed gate, and returns the rest. Every count gets the
  /// age of the group's oldest execution.
  private mutating func addClosed(of tally: ReadyIndex.Tally, in machine: StateMachine)
    -> ReadyIndex.Tally?
  {
    guard let slot = machine.jobs.ready[group: tally.group].items.first?.slot else { return nil }
    if let obstacle = machine.obstacle(at: machine.jobGate(machine.executions[slot].job)) {
      add(tally, as: obstacle.reason(at: .job))
      return nil
    }
    var rest = tally
    let counts = machine.gates.lanes.counts(of: tally.group)
    for obstacle in Gate.Obstacle.allCases where counts[obstacle.rawValue] > 0 {
      let count = Int(counts[obstacle.rawValue])
      add(Sum(reason: obstacle.reason(at: nil), count: count, oldest: tally.oldest))
      rest.count -= count
    }
    guard rest.count > 0 else { return nil }
    let keys = machine.keyGates(of: machine.executions[slot]).map(\.id)
    let shared = machine.allGates(of: slot).filter { !keys.contains($0.id) }
    guard let obstacle = machine.firstClosed(of: shared)?.obstacle else { return rest }
    add(rest, as: obstacle.reason(at: .pool))
    return nil
  }

  /// Returns the runtimes that at least one of the workers supports. Nil represents plain programs,
  /// which every worker can run.
  private static func runtimes(of workers: [SessionState]) -> Set<HandlerRuntime?> {
    Set(workers.flatMap { [nil] + $0.runtimes.map(HandlerRuntime.init) })
  }

  /// Returns the reason for which these executions wait, if they could not start even with every
  /// worker free. Otherwise returns nil.
  private static func rule(against tally: ReadyIndex.Tally, in machine: StateMachine)
    -> Waiting.Reason?
  {
    guard let slot = machine.jobs.ready[group: tally.group].items.first?.slot,
      Admission.waitReason(of: slot, in: machine) != nil
    else { return nil }
    return Rendering.waiting(machine, slot).reason
  }

  /// Returns whether the executions lack a suitable worker or only wait for a free slot. Returns
  /// nil if the comparisons run out.
  private mutating func reason(
    for tally: ReadyIndex.Tally, among workers: [SessionState], in machine: StateMachine
  ) -> Waiting.Reason? {
    guard let slot = machine.jobs.ready[group: tally.group].items.first?.slot else { return nil }
    let kind = machine.jobs.ready[kind: tally.kind].name
    let queue = machine.queues[kind.queue].name
    guard machine.remoteMaintenance(holding: kind) == nil else { return .noWorker }
    var workers = workers
    if kind.requirements?.selectors.contains(where: { $0.indexedLabels != nil }) == true {
      comparisonsLeft -= 1
      workers = machine.sessions.candidates(for: kind.requirements).map { machine.sessions[$0] }
    }
    workers += machine.standIns(for: kind).lazy.filter(\.requestsWork).prefix(100)
    for worker in workers where !worker.isDraining && worker.isOpen(to: kind) {
      guard comparisonsLeft > 0 else { return nil }
      comparisonsLeft -= min(comparisonsLeft, 1 + worker.handlers.count)
      if worker.canRun(kind, from: queue, at: machine.version),
        !machine.access.isOn
          || Admission.permits(machine.access.rights(of: worker.principal), slot, in: machine)
      {
        return .noCapacity
      }
    }
    return .noWorker
  }

  private mutating func add(_ tally: ReadyIndex.Tally, as reason: Waiting.Reason?) {
    add(Sum(reason: reason, count: tally.count, oldest: tally.oldest))
  }

  private mutating func add(_ sum: Sum) {
    guard let index = sums.firstIndex(where: { $0.reason == sum.reason }) else {
      return sums.append(sum)
    }
    sums[index].count += sum.count
    sums[index].oldest = min(sums[index].oldest, sum.oldest)
  }

  /// Stores the counts in `queue`, largest first.
  private mutating func fill(_ queue: inout Queue) {
    let unseen = Int(queue.pending) - sums.reduce(0) { $0 + $1.count }
    // The epoch represents an unknown time. It is the lowest value, so any minimum that includes it
    // is unknown too.
    if unseen > 0 { add(Sum(reason: nil, count: unseen, oldest: .epoch)) }
    queue.oldestPendingTime = sums.map(\.oldest).min().flatMap(Rendering.time)
    queue.depths = sums.map {
      Queue.Depth(
        reason: QueueDepths.name($0.reason), count: UInt64($0.count),
        oldestTime: Rendering.time($0.oldest))
    }
    queue.depths.sort { $0.count != $1.count ? $0.count > $1.count : $0.reason < $1.reason }
  }

  private static func name(_ reason: Waiting.Reason?) -> String {
    reason?.protoName ?? unclassified
  }
}
