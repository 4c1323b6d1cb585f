import Definitions
import Messages
import Units

/// The alerts of machine version 9, which each event raised or ended by itself. This code is frozen.
extension StateMachine {
  /// Raises an alert, unless the job already has one of this kind.
  mutating func raiseUpToVersion9(
    _ notification: JobNotice, _ job: Int32, _ execution: LiveExecution?,
    _ output: inout ApplyOutput
  ) {
    let id = jobs[job: job].id
    var watch = notificationState.watches[id]
    guard !watch.alerts.contains(notification.kind), notifyPolicy(of: job) != nil else { return }
    watch.alerts.append(notification.kind)
    notificationState.watches.set(watch, of: id, &output)
    report(notification, job, execution, ending: [], &output)
  }

  mutating func noteEndUpToVersion9(
    of execution: LiveExecution, _ ended: FinishedExecution, _ output: inout ApplyOutput
  ) {
    let job = execution.job
    guard !execution.options.isOwnPart, let policy = notifyPolicy(of: job),
      ended.state != .cancelled
    else { return }
    if ended.state == .expired {
      guard !isStopped(job, in: execution.queue) else { return }
      return raiseUpToVersion9(
        JobNotice(kind: .didNotStart, reason: "EXPIRED"), job, execution, &output)
    }
    let over = endAlerts(
      of: job, policy, by: ended, wasLate: execution.options.attempts?.isLate == true, &output)
    guard ended.state != .completed || !over.isEmpty else { return }
    var notification = JobNotice(kind: .recovered, host: host(of: ended.last))
    guard ended.state != .completed else {
      return report(notification, job, execution, ending: over, &output)
    }
    notification.kind = .failed
    LastFailure(ended, attempt: execution.attempt, host: notification.host).describe(
      in: &notification)
    raiseUpToVersion9(notification, job, execution, &output)
  }

  /// Ends the alerts that this execution resolves, and returns those whose recovery should be
  /// reported. A return to normal run times is not worth a message.
  private mutating func endAlerts(
    of job: Int32, _ policy: NotifyPolicy, by ended: FinishedExecution, wasLate: Bool,
    _ output: inout ApplyOutput
  ) -> [NotifyPolicy.Kind] {
    var watch = notificationState.watches[ended.job]
    guard !watch.alerts.isEmpty else { return [] }
    let over = watch.alerts.filter { kind in
      switch kind {
      case .ranTooLong: !wasLate && policy.longerThan.map { time - ended.last.started < $0 } ?? true
      // A backlog that is processed late causes one alert, not one for each execution.
      case .didNotStart: maxWait(of: job).map { time - $0.since < policy.startLimit } ?? true
      default: ended.state == .completed
      }
    }
    guard !over.isEmpty else { return [] }
    watch.alerts.removeAll { over.contains($0) }
    watch.nextCheck = time
    notificationState.watches.set(watch, of: ended.job, &output)
    return over.filter { $0 != .ranTooLong }
  }

  // MARK: Did not start, no success

  mutating func noteSkipUpToVersion9(
    _ reason: SkipReason, of job: Int32, _ output: inout ApplyOutput
  ) {
    guard reason == .missed || reason == .queueFull,
      !isStopped(job, in: jobs[version: jobs[job: job].current].queue)
    else { return }
    raiseUpToVersion9(JobNotice(kind: .didNotStart, reason: reason.name), job, nil, &output)
  }

  mutating func checkWatchUpToVersion9(
    of job: Int32, _ policy: NotifyPolicy, _ output: inout ApplyOutput
  ) {
    let id = jobs[job: job].id
    let start = checkStart(of: job, within: policy.startLimit, &output)
    let success = policy.successWithin.map { checkSuccess(of: job, within: $0, &output) }
    var watch = notificationState.watches[id]
    watch.nextCheck = min(start, success ?? .distantFuture)
    notificationState.watches.set(watch, of: id, &output)
  }

  /// Raises an alert if an execution has waited too long, and returns when to check again. An
  /// execution that becomes ready later cannot be late until `limit` has passed.
  private mutating func checkStart(
    of job: Int32, within limit: TimeSpan, _ output: inout ApplyOutput
  ) -> Instant {
    guard jobs[job: job].live > 0 else { return .distantFuture }
    guard let (slot, since) = maxWait(of: job) else { return time + limit }
    guard since + limit <= time else { return since + limit }
    raiseUpToVersion9(
      JobNotice(kind: .didNotStart, reason: "WAITING", limit: limit), job, executions[slot], &output
    )
    return .distantFuture
  }

  /// Raises an alert if the job has had no success within `limit`, and returns when to check again.
  private mutating func checkSuccess(
    of job: Int32, within limit: TimeSpan, _ output: inout ApplyOutput
  ) -> Instant {
    guard let since = successExpectedSince(of: job, within: limit, at: time) else {
      return time + limit
    }
    var watch = notificationState.watches[jobs[job: job].id]
    if since > jobs[job: job].counts.statistics.lastSuccess.time { watch.expectedSince = since }
    notificationState.watches.set(watch, of: jobs[job: job].id, &output)
    guard since + limit <= time else { return since + limit }
    raiseUpToVersion9(JobNotice(kind: .noSuccess, limit: limit), job, nil, &output)
    return .distantFuture
  }

  // MARK: Ran too long

  /// Returns when an attempt reaches `longer_than`, according to the definition that it runs.
  @inline(__always)
  private func overrunTime(of slot: Int32) -> Instant? {
    guard !version.follows(settled: .jobHealth) else { return nil }
    return jobs[version: executions[slot].version].definition.policy.notify?.longerThan
      .map { executions[slot].granted + $0 }
  }

  /// Sets the timer for an attempt that has just started or has been loaded.
  mutating func watchDuration(of slot: Int32) {
    guard let when = overrunTime(of: slot) else { return }
    let item = TimerHeap.Item(when: when, id: executions[slot].id, slot: slot)
    guard isPending(overrun: item) else { return }
    notificationState.watches.overruns.insert(when, item.id, slot)
    guard notificationState.watches.overruns.needsRebuild(live: Int(counts.running)) else { return }
    var overruns = notificationState.watches.overruns
    overruns.rebuild { isPending(overrun: $0) }
    notificationState.watches.overruns = overruns
  }

  private func isPending(overrun item: TimerHeap.Item) -> Bool {
    notificationState.watches.lastOverrun < item && executions.slot(of: item.id) == item.slot
      && executions[item.slot].phase == .running && overrunTime(of: item.slot) == item.when
  }

  mutating func removeStaleOverruns() {
    while let item = notificationState.watches.overruns.first, !isPending(overrun: item) {
      notificationState.watches.overruns.removeFirst()
    }
  }

  mutating func reportOverrun(_ item: TimerHeap.Item, _ output: inout ApplyOutput) {
    notificationState.watches.markHandled(overrun: item, &output)
    let execution = executions[item.slot]
    // An attempt from before a restore is not really running. It is only waiting to be declared
    // lost.
    guard execution.granted >= notificationState.watches.released else { return }
    let notification = JobNotice(
      kind: .ranTooLong, host: host(ofSession: execution.session),
      limit: item.when - execution.granted)
    raiseUpToVersion9(notification, execution.job, execution, &output)
  }
}
