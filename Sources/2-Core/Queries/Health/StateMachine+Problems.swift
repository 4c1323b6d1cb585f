import Definitions
import Messages
package import StateMachine
package import Units

/// The rules that determine a job's health. Queries and the leader both use them, so the console,
/// `status`, `doctor`, metrics and notifications always agree.
extension StateMachine {
  /// The run time limit for a job that has never completed a run.
  private static let firstRunLimit = TimeSpan.hours(24)
  /// A shorter wait for a free worker is normal queueing.
  private static let usualWaitLimit = TimeSpan.minutes(5)
  /// The delay before a lost worker is announced. A worker may be disconnected briefly, which is
  /// what `without_contact` is for.
  private static let silenceGrace = TimeSpan.seconds(30)
  /// The maximum number of executions that are examined for one job, not counting running ones.
  private static let maxExamined = 256

  /// Returns at most one problem for each reason, most urgent first. The result includes problems
  /// that will begin later unless something changes.
  func problems(of job: Int32, _ history: HealthHistory, _ reader: inout HealthReader)
    -> [JobProblem]
  {
    var found = problems(in: history, of: job, at: reader.now) + problemsOfOmissions(of: job)
    if jobs[job: job].live > 0 {
      found += problemsOfRuns(of: job, &reader) + problemsOfWaits(of: job, &reader)
    }
    found += problemsOfDuplicates(of: job)
    let owed = problemOfOwedTimes(of: job, isFailing: history.failures != nil)
    if let owed { found.append(owed) }
    if version.follows(settled: .watchdog) { addVerdict(of: job, at: reader.now, to: &found) }
    if let owed, found.contains(where: { $0.begins <= reader.now && $0.reports(owed) }) {
      found.removeAll { $0.reason == .timesOwed }
    }
    if isWatched(job: job) { for index in found.indices { found[index].isWatched = true } }
    guard found.count > 1 else { return found }
    found.sort { ($0.rank, $0.begins, $0.execution) < ($1.rank, $1.begins, $1.execution) }
    var seen: [JobHealth.Reason] = []
    return found.filter { problem in
      defer { seen.append(problem.reason) }
      return !seen.contains(problem.reason)
    }
  }

  // MARK: Ended and missed runs

  private func problems(in history: HealthHistory, of job: Int32, at now: Instant) -> [JobProblem] {
    var found: [JobProblem] = []
    if let streak = history.failures, revival(of: job, at: now) == nil {
      let (last, part) = (streak.last, streak.last?.part ?? .none)
      // A flow that allows the failure completes, so its requeue would repeat every step.
      let outer = last?.incident.flatMap { $0.isAllowed ? nil : $0.run }
      let threshold =
        version.follows(settled: .incidents) ? ownNotifyPolicy(of: job)?.afterFailures ?? 0 : 0
      let isHostAbsent = version.follows(settled: .incidents) && last?.absentHost != nil
      let isTolerated =
        max(streak.count, streak.countOfSchedule, 1) < threshold
        && last?.reason != FlowReason.cleanupFailed
      var problem = JobProblem(
        reason: .lastRunFailed, since: streak.since,
        grace: last?.isExcused == true || isTolerated ? nil : .zero,
        execution: part == .none ? streak.execution : part, count: max(streak.count, 1),
        detail: last?.reason ?? streak.state.name, step: last?.step ?? "",
        host: isHostAbsent ? "" : last?.host ?? "",
        flow: outer ?? (part == .none ? nil : streak.execution))
      problem.failure = last
      found.append(problem)
    }
    for misses in history.misses where misses.isOverdue && isInService(job) {
      let index = schedules.index(of: misses.schedule)
      guard index.map({ schedules[$0].isActive }) ?? (misses.cause == .event) else { continue }
      // A cancelled flow blocks its schedule through the parts that have not stopped yet.
      let other = misses.isRecentlyOverdue ? index.flatMap { obstacle(toSchedule: $0)?.id } : nil
      let slot = other.flatMap(firstLiveSlot(under:))
      let blocking = slot.map { executions[$0].id }
      let name = index.map { schedules[$0].name }
      found.append(
        JobProblem(
          reason: .runsSkipped, since: misses.since, execution: blocking ?? .none,
          count: misses.count, detail: misses.cause.name, host: slot.map(hostLabel(of:)) ?? "",
          subject: name ?? ""))
    }
    if !version.follows(settled: .watchdog), let limit = ownNotifyPolicy(of: job)?.successWithin,
      let since = successExpectedSince(of: job, within: limit, at: now)
    {
      found.append(
        JobProblem(reason: .noRecentSuccess, since: since, begins: since + limit, limit: limit))
    }
    return found
  }

  /// Returns the run of an at-boot job that has replaced a failed one on its host and has stayed up. A
  /// daemon never completes, so no success would end the failure that each shutdown causes.
  func revival(of job: Int32, at now: Instant) -> LiveExecution? {
    let isAtBoot = jobs[version: jobs[job: job].current].definition.message.atBoot
    guard isAtBoot, version.follows(settled: .incidents) else { return nil }
    let host = notificationState.watches[jobs[job: job].id].failure?.host
    let failed = jobs[job: job].counts.statistics.lastFailure.execution
    var work = 0
    return parts(of: job, work: &work).map(\.slot)
      .filter { remoteHost(of: $0) ?? hostLabel(of: $0) == host }.map { executions[$0] }
      .first { $0.id > failed && $0.phase == .running && $0.granted + Self.minRunLimit <= now }
  }

  // MARK: Runs in progress

  /// Returns how long a run of the job may take, or nil if there is no limit.
  package func runLimit(of job: Int32) -> TimeSpan? {
    if let limit = ownNotifyPolicy(of: job)?.longerThan { return limit }
    guard let usual = jobs[job: job].counts.statistics.usualDuration else {
      // A command that starts at boot may be a daemon.
      let isAtBoot = jobs[version: jobs[job: job].current].definition.message.atBoot
      return isAtBoot ? nil : StateMachine.firstRunLimit
    }
    // Using the longest recent run keeps a weekly full backup from raising an alert among its daily
    // incremental ones.
    let longest = jobs[job: job].counts.statistics.history.runs.lazy
      .filter { $0.state == .completed }.map(\.duration).max()
    return max(StateMachine.minRunLimit, usual * 5, (longest ?? .zero) * 2)
  }

  private func problemsOfRuns(of job: Int32, _ reader: inout HealthReader) -> [JobProblem] {
    var found: [JobProblem] = []
    var limits: [Int32: TimeSpan?] = [:]
    for (slot, step) in parts(of: job, work: &reader.work) {
      let live = executions[slot]
      if live.options.attempts?.isLate == true {
        found.append(
          JobProblem(
            reason: .runningTooLong, since: live.created, execution: live.id, detail: "LATE",
            step: step))
      }
      let session = live.phase == .running ? sessions.index(of: live.session) : nil
      let host = remoteHost(of: slot) ?? hostLabel(of: slot)
      // A lost worker has stopped retrying a failed stop, so its loss is the problem to report, unless
      // another worker has taken over.
      let silentSince = session.flatMap { sessions[$0].silentSince }
      if silentSince == nil || live.launch?.isOrphan == true, !live.isCutOffByReboot,
        let since = live.stopFailure?.since
      {
        found.append(
          JobProblem(
            reason: .stopFailed, since: since, begins: since, grace: StateMachine.silenceGrace,
            execution: live.id, detail: maxOverrun(of: slot) > .zero ? "HANDLER" : "", step: step,
            host: host))
      } else if let since = silentSince {
        found.append(
          JobProblem(
            reason: .workerLost, since: since, begins: since, grace: StateMachine.silenceGrace,
            execution: live.id, step: step, host: self.host(ofSession: live.session)))
      }
      if let rejection = live.rejection, let start = start(ofRun: live) {
        let (since, limit) = (start + rejection.after, TimeSpan.minutes(1))
        found.append(
          JobProblem(
            reason: .runningTooLong, since: since, begins: since + limit, execution: live.id,
            limit: limit, detail: "REPORT", step: step, host: host))
      } else if let start = start(ofRun: live) {
        let limit = limits[live.job] ?? runLimit(of: live.job)
        limits[live.job] = limit
        guard let limit else { continue }
        found.append(
          JobProblem(
            reason: .runningTooLong, since: start, begins: start + limit, execution: live.id,
            limit: limit, usualDuration: jobs[job: live.job].counts.statistics.usualDuration,
            step: step, host: host))
      } else if live.job != job && live.isReady || waitsToBegin(live),
        var wait = problem(ofWaiting: slot, for: job, &reader)
      {
        wait.step = step
        found.append(wait)
      }
    }
    return found
  }

  /// Returns whether the execution is a flow that waits for its turn, or for its host.
  private func waitsToBegin(_ live: LiveExecution) -> Bool {
    !flows.isEmpty && (flows[live.id]?.progress.stage == .queued || waitsForHost(live))
  }

  private func waitsForHost(_ live: LiveExecution) -> Bool {
    guard flows[live.id]?.source.isHostRun == true, !hasBegunFlow(live.id),
      let options = live.options.flow, let index = options.memberIndex
    else { return false }
    return flows[options.parent]?.members[index].awaySince ?? .epoch != .epoch
  }

  /// Returns when the attempt or the flow began. Unless the job sets `longer_than`, a flow of
  /// hosts, items or children is judged by its parts instead, because their number differs from run
  /// to run.
  private func start(ofRun live: LiveExecution) -> Instant? {
    // An attempt from before a restore is not really running. It is only waiting to be declared
    // lost.
    if live.phase == .running {
      return heldSince == nil && live.granted >= notificationState.watches.released
        ? live.granted : nil
    }
    guard hasBegunFlow(live.id), let flow = flows[live.id], flow.progress.stage == .running,
      flow.source.kind == .steps || ownNotifyPolicy(of: live.job)?.longerThan != nil,
      !isStopped(live.job, in: live.queue)
    else { return nil }
    return max(flow.progress.began, lastResumption(of: live.job, in: live.queue))
  }

  /// Returns the job's oldest executions, all its running ones, and the open members of its flows.
  private func parts(of job: Int32, work: inout Int) -> [(slot: Int32, step: String)] {
    var parts: [(slot: Int32, step: String)] = []
    var (next, running) = (executions.first(ofJob: job), 0)
    while let slot = next, parts.count < StateMachine.maxExamined {
      parts.append((slot, ownStep(of: slot)))
      if executions[slot].phase == .running { running += 1 }
      next = executions.next(after: slot)
    }
    var index = 0
    while !flows.isEmpty, index < parts.count, parts.count < 2 * StateMachine.maxExamined {
      let (parent, path) = parts[index]
      index += 1
      let members = flows[executions[parent].id]?.members ?? []
      work += members.count / 8
      for member in members where member.status == .open {
        guard parts.count < 2 * StateMachine.maxExamined else { break }
        guard let slot = executions.slot(of: member.execution), executions[slot].job != job else {
          continue
        }
        parts.append((slot, path.isEmpty && member.kind == .steps ? member.name : path))
      }
    }
    work += parts.count
    guard running < jobs[job: job].running else { return parts }
    // Some running attempts were not reached, because a long list of delayed executions precedes
    // them.
    for position in sessions.sessions.indices {
      work += 1 + sessions[position].leases.count / 4
      for id in sessions[position].leases {
        guard let slot = executions.slot(of: id), executions[slot].job == job else { continue }
        parts.append((slot, ownStep(of: slot)))
      }
    }
    return parts
  }

  /// Returns the name of a command step, or an empty string for any other execution.
  private func ownStep(of slot: Int32) -> String {
    executions[slot].options.flow.flatMap { $0.isCommandStep ? $0.step : nil } ?? ""
  }

  // MARK: Waiting executions

  /// Examines only the first execution in each group and priority, so a long backlog adds no cost.
  private func problemsOfWaits(of job: Int32, _ reader: inout HealthReader) -> [JobProblem] {
    guard jobs[job: job].live > jobs[job: job].running else { return [] }
    return firstInLines(of: job).compactMap { problem(ofWaiting: $0, for: job, &reader) }
  }

  /// - Parameter job: the execution's own job, or the job of the flow that waits for it.
  private func problem(ofWaiting slot: Int32, for job: Int32, _ reader: inout HealthReader)
    -> JobProblem?
  {
    // A freeze, a hold or a window is a state of the cluster, not a problem of the job.
    let reason = Admission.waitReason(of: slot, in: self)
    guard reason != .held, reason != .frozen, reason != .window, reason != .notBefore else {
      return nil
    }
    let live = executions[slot]
    var problem = JobProblem(
      reason: .paused, since: live.notBefore, grace: nil, execution: live.id,
      step: ownStep(of: slot))
    if reason == .queuePaused || reason == .jobDisabled || reason == .jobOutOfService {
      return problem
    }
    let policy = ownNotifyPolicy(of: job) ?? NotifyPolicy()
    problem.since = max(live.notBefore, lastResumption(of: live.job, in: live.queue))
    // A flow that has not begun needs no worker, unless it runs the steps of one host.
    let hasWorker = live.isReady ? reader.hasWorker(for: slot, in: self) : !waitsForHost(live)
    if hasWorker {
      problem.since = max(problem.since, reader.order.excusedUntil(slot, in: self))
    } else if jobs[version: live.version].definition.policy.isImported {
      problem.detail = "IMPORT"
    }
    let limit = hasWorker ? policy.startWithin ?? StateMachine.usualWaitLimit : .zero
    (problem.reason, problem.limit) = hasWorker ? (.waitingTooLong, limit) : (.noWorker, nil)
    (problem.begins, problem.grace) = (problem.since + limit, policy.startLimit - limit)
    if !hasWorker, let options = live.options.flow, isCleanupPart(options) {
      (problem.detail, problem.grace) = (
        JobProblem.cleanup, min(policy.startLimit, StateMachine.silenceGrace)
      )
      problem.host = options.staysOnHost ? options.targetHost : options.boundHost
    }
    return problem
  }

  /// Returns whether a job's only problem is a failure within a flow that allows it or is itself
  /// reported. Lists of what needs attention leave such a job out.
  ///
  /// - Parameter isListed: whether the job in a slot is in the same list.
  package func isReportedByFlow(_ job: Int32, _ problems: [JobProblem], isListed: (Int32) -> Bool)
    -> Bool
  {
    let id = jobs[job: job].id
    guard problems.count == 1, problems[0].reason == .lastRunFailed,
      let incident = notificationState.watches[id].failure?.incident,
      deadLetters.count(ofJob: id) == 0
    else { return false }
    if incident.isAllowed { return true }
    guard let flow = jobs.slot(of: incident.job), isListed(flow) else { return false }
    let statistics = jobs[job: flow].counts.statistics
    return deadLetters.job(of: incident.run) != nil
      || statistics.failingSince != nil && statistics.lastFailure.execution >= incident.run
  }
}
