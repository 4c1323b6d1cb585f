import Definitions
import Messages
import StateMachine
import Units

extension JobProblem {
  /// Whether the problem says only that runs or successes are missing, and not why.
  package var isSymptom: Bool {
    switch reason {
    case .waitingTooLong, .noRecentSuccess, .successMissing: true
    case .runsSkipped: ![MissedRuns.Cause.queueFull, .event].map(\.name).contains(detail)
    case .lastRunFailed: kind == .didNotStart
    case .timesOwed: detail == "NOT_RUN"
    default: false
    }
  }

  /// Returns whether this problem can be the reason for a symptom. Runs that fail or do only a part of
  /// their work explain a missing success, but not a missing start.
  package func explains(_ symptom: JobProblem) -> Bool {
    switch reason {
    case .paused, .runsTwice: false
    case .lastRunFailed, .hostLeftOut, .workSkipped, .timesOwed: symptom.kind == .noSuccess
    default: !isSymptom || kind != .noSuccess && symptom.kind == .noSuccess
    }
  }
}

/// Assigns each of a job's problems to the incident of its cause.
extension StateMachine {
  /// - Parameter begun: the job's problems that have begun, even if they are not due yet, most urgent
  ///   first.
  func incident(of problem: JobProblem, among begun: [JobProblem], of job: Int32) -> IncidentID {
    let (id, own) = (jobs[job: job].id, IncidentID(.job, jobs[job: job].name))
    // The effects of a cause last until the job has run again, and must not look like a new cause.
    let earlier = notificationState.incidents.sources[id]?.incidents.filter { $0 != own } ?? []
    if let cause = problem.sharedCause {
      return cause == "scheduler" ? outage(earlier) : IncidentID(cause)
    }
    if problem.isSymptom {
      if let cause = begun.first(where: { !$0.isSymptom && $0.explains(problem) }) {
        return incident(of: cause, among: begun, of: job)
      }
      let isMissed = begun.contains { $0.detail == MissedRuns.Cause.missed.name }
      if isMissed { return outage(earlier) }
      // A host that is left out does not delay the runs on other hosts.
      let leftOut = begun.first { $0.reason == .hostLeftOut }.map { IncidentID(.hosts, $0.host) }
      return earlier.first { $0 != leftOut } ?? (problem.reason == .noRecentSuccess ? lowDisk : nil)
        ?? own
    }
    let host = IncidentID(.hosts, problem.host)
    switch problem.reason {
    case .noWorker:
      return executions.slot(of: problem.execution).flatMap(missingWorkers(for:)) ?? own
    case .workerLost, .hostLeftOut: return problem.host.isEmpty ? own : host
    case .runningTooLong:
      return begun.first { $0.reason == .workerLost && $0.execution == problem.execution }
        .map { IncidentID(.hosts, $0.host) } ?? own
    case .lastRunFailed where problem.detail == "ATTEMPT_LOST":
      // A loss can be announced before its host counts as away, and must not be announced again.
      let known =
        notificationState.incidents.sources[id]?.deliveries.filter { $0.phase == .open } ?? []
      if known.contains(where: { $0.kind == .failed && $0.incident == own }) { return own }
      return isUnavailable(host: problem.host) || earlier.contains(host) ? host : own
    case .lastRunFailed where problem.failure?.attempt == 0:
      // No attempt has failed, so the run has given up waiting for a host.
      if let name = problem.failure?.absentHost {
        return IncidentID(.hosts, name)
      }
      return earlier.first { $0.kind == .hosts } ?? own
    default: return own
    }
  }

  /// Full disks on a minority of the nodes stop nothing, because another node becomes the leader.
  private var lowDisk: IncidentID? {
    let full = openFindings.filter { $0.check == "disk" && $0.isSevere }
    let nodes = members.count { !$0.isGone && !$0.isAnnounced }
    return 2 * full.count < nodes ? nil : full.map { IncidentID($0.key) }.min { $0.key < $1.key }
  }

  /// Returns the incident for scheduled runs that the cluster did not create.
  private func outage(_ earlier: [IncidentID]) -> IncidentID {
    earlier.first { $0.kind == nil } ?? lowDisk ?? IncidentID(.outage, "cluster")
  }

  private func isUnavailable(host: String) -> Bool {
    !host.isEmpty && !sessions(onHost: host).contains { sessions[$0].takesWork }
      && (hosts.maintenance[host] != nil
        || connectedHost(host).map { awayReason(of: $0) != nil } ?? true)
  }

  /// Returns the incident of the absent workers that an execution waits for. Returns nil if workers are
  /// there but cannot run the job, which is a problem of that job.
  private func missingWorkers(for slot: Int32) -> IncidentID? {
    let kind = Admission.kind(of: slot, in: self)
    if let held = remoteMaintenance(holding: kind) { return IncidentID(.hosts, held.host) }
    let (queue, selectors) = (queues[kind.queue].name, kind.requirements?.selectors ?? [])
    if let host = selectors.compactMap(\.onlyHost).last {
      return isUnavailable(host: host) ? IncidentID(.hosts, host) : nil
    }
    func isSelected(_ session: SessionState) -> Bool {
      (session.queues.isEmpty || session.queues.contains(queue))
        && selectors.allSatisfy { $0.matches(session) } && !session.ignores(kind, at: version)
    }
    let present = Array(workers(for: kind)).filter(isSelected)
    let departed = flows.departed.sessionsIfFew.filter {
      isSelected($0) && hosts[$0.hostLabel]?.listing != nil
    }
    let able = (present + departed).filter { $0.runs(kind, from: queue, at: version) }
    let names = Set(able.map { IncidentID(.hosts, $0.hostLabel) })
    if names.count == 1, let host = names.first, isUnavailable(host: host.subject) { return host }
    guard !present.contains(where: \.takesWork) else { return nil }
    return selectors.last.map { IncidentID(.placement, $0.text.prefix(bytes: 200)) }
      ?? IncidentID(.workers, queue)
  }
}
