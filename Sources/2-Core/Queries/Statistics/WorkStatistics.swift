import Definitions
import Messages
package import StateMachine
package import Units

/// A snapshot of the cluster's workload, for metrics. It is computed from counters, without
/// visiting the individual executions or schedules.
package struct WorkStatistics: Sendable {
  package struct Limits: Sendable {
    /// The maximum number of queues that are reported by name. Those with the most live executions
    /// are chosen.
    package var queues = 100
    /// The maximum number of pools that are reported. The oldest pools are chosen.
    package var pools = 100
    /// The maximum number of queue and worker pairs to compare. Finding out why a queue's
    /// executions wait requires comparing the queue with every worker.
    package var pairs = 10_000

    package init() {}
  }

  package struct Depth: Sendable, Equatable {
    /// The reason for waiting, as in `Queue.Depth`.
    package var reason: String
    package var count: Int
    package var oldest: Instant?
  }

  package struct QueueStatistics: Sendable, Equatable {
    /// The queue's name, or nil for the total of all queues beyond the limit.
    package var name: String?
    package var running = 0
    package var limit: UInt64?
    package var depths: [Depth] = []
  }

  package struct PoolStatistics: Sendable, Equatable {
    package var name: String
    package var units: Int
    package var inUse: Int
    package var waiting: Int
  }

  package var pools: [PoolStatistics] = []
  package var holds = 0
  package var queues: [QueueStatistics] = []
  package var queueCount: Int
  package var counts: Counts
  package var deadLetters: Int
  package var jobs: Int
  package var schedules: Int
  /// The earliest scheduled time that has not been decided. It may be in the future.
  package var nextDue: Instant?
  package var isHeld: Bool
  package var freezes: Int
  package var keys: KeyUsage
  package var workers = (active: 0, draining: 0)
  package var slots = (busy: 0, free: 0)
  /// The volume of ended executions that retention has counted, in the order of
  /// `OutcomeGroup.allCases`.
  package var retained: [Volume] = []
}

extension StateMachine {
  /// - Complexity: O(queues + sessions + groups of the ready index + `limits.pairs`).
  package func workStatistics(_ limits: WorkStatistics.Limits = WorkStatistics.Limits())
    -> WorkStatistics
  {
    var statistics = WorkStatistics(
      queues: queueStatistics(limits), queueCount: queues.queues.count, counts: counts,
      deadLetters: deadLetters.count, jobs: jobs.count - jobs.hiddenCount,
      schedules: schedules.schedules.count - schedules.suspendedCount,
      nextDue: schedules.due.soonest, isHeld: heldSince != nil, freezes: freezes.inForce.count,
      keys: keyUsage)
    statistics.holds = gates.buckets.held.count
    statistics.pools = pools.all.prefix(limits.pools).map { pool in
      let usage = usage(ofPool: pool.name)
      return WorkStatistics.PoolStatistics(
        name: pool.name, units: Int(pool.definition.units), inUse: usage.inUse,
        waiting: usage.waiting)
    }
    if ledger.isOpen { statistics.retained = ledger.totals }
    for index in sessions.sessions.indices {
      if sessions[index].isOutOfService {
        statistics.workers.draining += 1
      } else {
        statistics.workers.active += 1
      }
      statistics.slots.busy += sessions[index].leases.count
      statistics.slots.free += sessions[index].isOutOfService ? 0 : max(0, sessions[index].room)
    }
    return statistics
  }

  private func queueStatistics(_ limits: WorkStatistics.Limits) -> [WorkStatistics.QueueStatistics]
  {
    let slots = queues.queues.indices
      .map { (-queues.queues[$0].waiting - queues.queues[$0].running, Int32($0)) }
      .sorted(by: <).map(\.1)
    let oldest = jobs.ready.oldestDueTimes(queues: slots.count)
    let classified = classify(slots.prefix(limits.queues), pairs: limits.pairs)

    func statistics(of slots: ArraySlice<Int32>, depths: [WorkStatistics.Depth]?)
      -> WorkStatistics.QueueStatistics
    {
      var sum = WorkStatistics.QueueStatistics(depths: depths ?? [])
      var (pending, delayed, first) = (0, 0, Instant.distantFuture)
      for slot in slots {
        sum.running += queues[slot].running
        pending += queues[slot].pending
        delayed += queues[slot].delayed
        first = min(first, oldest[Int(slot)])
      }
      if depths == nil, pending > 0 {
        sum.depths.append(
          WorkStatistics.Depth(reason: QueueDepths.unclassified, count: pending, oldest: first))
      }
      if delayed > 0 {
        sum.depths.append(WorkStatistics.Depth(reason: "NOT_BEFORE", count: delayed))
      }
      for depth in QueueDepths.blocked(in: slots.map { queues[$0] }) {
        sum.depths.append(WorkStatistics.Depth(reason: depth.reason, count: Int(depth.count)))
      }
      return sum
    }

    var all = slots.prefix(limits.queues).map { slot in
      var one = statistics(of: [slot], depths: classified[slot])
      one.name = queues[slot].name
      one.limit = queues[slot].depth == 0 ? settings.queueDepth : queues[slot].depth
      return one
    }
    if slots.count > limits.queues {
      all.append(statistics(of: slots[limits.queues...], depths: nil))
    }
    return all
  }

  /// Counts the ready executions by their reason for waiting, for as many of these queues as
  /// `pairs` allows.
  private func classify(_ slots: ArraySlice<Int32>, pairs: Int) -> [Int32: [WorkStatistics.Depth]] {
    let chosen = slots.filter { queues[$0].pending > 0 }
      .prefix(max(1, pairs / max(1, sessions.sessions.count)))
    let asked = chosen.map { slot in
      var queue = Queue(name: queues[slot].name)
      queue.pending = UInt64(queues[slot].pending)
      return queue
    }
    let depths = QueueDepths.adding(to: asked, in: self).map { queue in
      queue.depths.map {
        WorkStatistics.Depth(reason: $0.reason, count: Int($0.count), oldest: $0.oldestTime)
      }
    }
    return Dictionary(uniqueKeysWithValues: zip(chosen, depths))
  }

  // MARK: Jobs that have their own metrics

  /// Returns the oldest jobs. All nodes agree on this list, and a job stays in it until the job is
  /// deleted.
  package func oldestJobs(_ limit: Int) -> [(id: RecordID, name: String)] {
    jobs.order.prefix(limit).filter { !jobs[job: $0].isOneOff }
      .map { (jobs.jobs[Int($0)].id, jobs.jobs[Int($0)].name) }
  }

  package func isJob(_ id: RecordID, amongOldest limit: Int) -> Bool {
    guard let slot = jobs.slot(of: id), !jobs[job: slot].isOneOff else { return false }
    return jobs.order.count <= limit || id < jobs.jobs[Int(jobs.order[limit])].id
  }
}
