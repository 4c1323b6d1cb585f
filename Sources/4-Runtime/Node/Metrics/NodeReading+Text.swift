import Certificates
import Definitions
import Messages
import Queries
import StateMachine
import Storage
import Telemetry
import Units

extension NodeReading {
  func write(to text: inout MetricsText) {
    text.add(Family.waitingCalls, count: status.waitingCalls)
    text.add(Family.overloadRejections, count: overloadRejections)
    outcomes.write(namedJobs, to: &text)
    if let work {
      writeTotals(work, to: &text)
      writeQueues(work.queues, to: &text)
      writePools(work, to: &text)
      AlertMetrics(report: alerts).write(to: &text)
      text.add(Family.delayedEvents, count: delayedEvents)
      ConsumerMetrics(consumers).write(to: &text, at: clock)
      writeNotifications(to: &text)
      writeMembers(to: &text)
    }
    writeConsensus(to: &text)
    writeProgress(to: &text)
    writeNode(to: &text)
  }

  private func age(of time: Instant) -> TimeSpan { max(.zero, clock - time) }

  private func writeNotifications(to text: inout MetricsText) {
    for (job, time) in lastSuccesses { text.add(Family.lastSuccess, [job], count: time.seconds) }
    text.add(Family.undeliveredNotifications, count: notifications.undelivered)
    text.add(
      Family.blockedNotificationAge, duration: age(of: notifications.blocked.first?.since ?? clock))
    text.add(Family.deliveredNotifications, count: notifications.delivered)
    text.add(Family.failedNotificationTries, count: notifications.failedTries)
  }

  private func writeTotals(_ work: WorkStatistics, to text: inout MetricsText) {
    for state in JobOutcomes.outcomes {
      text.add(Family.endedExecutions, [state.name.lowercased()], count: work.counts.ended(state))
    }
    text.add(Family.liveExecutions, ["waiting"], count: work.counts.waiting)
    text.add(Family.liveExecutions, ["running"], count: work.counts.running)
    text.add(Family.deadLetters, count: work.deadLetters)
    for (group, volume) in zip(OutcomeGroup.allCases, work.retained) {
      text.add(Family.retainedExecutions, [group.name], count: volume.count)
    }
    for (group, volume) in zip(OutcomeGroup.allCases, work.retained) {
      text.add(Family.retainedBytes, [group.name], count: volume.bytes)
    }
    text.add(Family.idempotencyKeys, count: work.keys.count)
    text.add(Family.maxIdempotencyKeys, count: work.keys.limit)
    text.add(Family.jobs, count: work.jobs)
    text.add(Family.queues, count: work.queueCount)
    text.add(Family.workers, ["active"], count: work.workers.active)
    text.add(Family.workers, ["draining"], count: work.workers.draining)
    text.add(Family.workerSlots, ["busy"], count: work.slots.busy)
    text.add(Family.workerSlots, ["free"], count: work.slots.free)
    text.add(Family.schedules, count: work.schedules)
    text.add(Family.scheduleOverdue, duration: age(of: work.nextDue ?? clock))
    text.add(Family.held, flag: work.isHeld)
    text.add(Family.freezes, count: work.freezes)
  }

  private func writePools(_ work: WorkStatistics, to text: inout MetricsText) {
    for pool in work.pools { text.add(Family.poolUnits, [pool.name], count: pool.units) }
    for pool in work.pools { text.add(Family.poolUsedUnits, [pool.name], count: pool.inUse) }
    for pool in work.pools {
      text.add(Family.poolWaitingExecutions, [pool.name], count: pool.waiting)
    }
    text.add(Family.holds, count: work.holds)
  }

  private func writeQueues(_ queues: [WorkStatistics.QueueStatistics], to text: inout MetricsText) {
    let depths = queues.flatMap { queue in
      queue.depths.map { ([queue.name ?? JobOutcomes.other, $0.reason.lowercased()], $0) }
    }
    for (labels, depth) in depths {
      text.add(Family.queueWaitingExecutions, labels, count: depth.count)
    }
    for (labels, depth) in depths {
      if let oldest = depth.oldest {
        text.add(Family.queueOldestAge, labels, duration: age(of: oldest))
      }
    }
    for queue in queues {
      text.add(
        Family.queueRunningExecutions, [queue.name ?? JobOutcomes.other], count: queue.running)
    }
    for queue in queues {
      guard let name = queue.name, let limit = queue.limit else { continue }
      text.add(Family.queueLimitExecutions, [name], count: limit)
    }
  }

  private func writeMembers(to text: inout MetricsText) {
    let voters = members.filter(\.isVoter)
    let up = voters.count(where: \.isUp)
    text.add(Family.voters, count: voters.count)
    text.add(Family.votersUp, count: up)
    let healthy = voters.count { $0.isUp && $0.impairment == .unspecified && $0.storesEntries }
    text.add(
      Family.votersTolerated,
      count: status.stall == nil ? max(0, healthy - (voters.count / 2 + 1)) : 0)
    for member in members { text.add(Family.memberUp, [member.name], flag: member.isUp) }
    for member in members { text.add(Family.memberLagEntries, [member.name], count: member.lag) }
    for member in voters {
      guard let offset = member.clockOffset else { continue }
      text.add(Family.memberClockOffset, [member.name], duration: offset)
    }
  }

  private func writeConsensus(to text: inout MetricsText) {
    text.add(Family.isLeader, flag: work != nil)
    text.add(Family.hasLeader, flag: status.leader != nil)
    text.add(Family.clockError, duration: clockError)
    text.add(Family.ready, flag: isReady)
    text.add(Family.term, count: status.term.rawValue)
    text.add(Family.commitIndex, count: status.commitIndex.rawValue)
    text.add(Family.appliedIndex, count: status.appliedIndex.rawValue)
    text.add(Family.disputed, flag: status.isDisputed)
    if let version = machineVersion.inForce { text.add(Family.machineVersion, count: version) }
  }

  private func writeProgress(to text: inout MetricsText) {
    text.add(Family.stall, duration: status.stall ?? .zero)
    text.add(Family.impaired, flag: members.contains { $0.isSelf && $0.impairment != .unspecified })
    let causes: [ClusterMember.Impairment] = [
      .logSync, .stateWrite, .stateRead, .eventLoop, .replication,
    ]
    for member in members where member.isSelf || status.role == .leader {
      for cause in causes {
        text.add(
          Family.memberImpaired, [member.name, cause.protoName?.lowercased() ?? ""],
          flag: member.isUp && member.impairment == cause)
      }
    }
  }

  private func writeNode(to text: inout MetricsText) {
    text.add(Family.buildInfo, [status.version, "\(machineVersion.newest)"], 1)
    let cluster = status.cluster == .none ? "" : status.cluster.description
    text.add(Family.nodeInfo, [status.name, cluster, "\(status.role)"], 1)
    text.add(Family.logSize, count: status.logBytes.rawValue)
    text.add(Family.stateSize, count: status.stateBytes.rawValue)
    text.add(Family.logSyncPending, duration: unsyncedFor)
    // Omitted before the first measurement, because zero free bytes would trigger an alarm.
    if gauge.free > .zero || gauge.level > .normal {
      text.add(Family.diskFree, count: gauge.free.rawValue)
      text.add(Family.diskMark, ["low"], count: gauge.thresholds.low.rawValue)
      text.add(Family.diskMark, ["critical"], count: gauge.thresholds.critical.rawValue)
    }
    text.add(Family.diskLevel, count: gauge.level.rawValue)
    text.add(Family.turns, count: turns)
    text.add(Family.slowTurns, count: status.slowTurns)
    let firstToEnd = CertificateInUse.Use.allCases.compactMap { use in
      status.certificates.first { $0.use == use }
    }
    for one in firstToEnd {
      text.add(Family.certificateStart, [one.use.rawValue], count: max(0, one.start.seconds))
    }
    for one in firstToEnd {
      text.add(Family.certificateEnd, [one.use.rawValue], count: max(0, one.end.seconds))
    }
    guard status.transport != .plaintext else { return }
    text.add(Family.certificateFilesRefused, flag: status.certificateProblem != nil)
  }
}
