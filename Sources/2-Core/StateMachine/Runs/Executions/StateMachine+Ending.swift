import Definitions
import Messages
import Units

extension StateMachine {
  /// Ends a live execution permanently: writes its record, publishes its event and releases
  /// everything that it held. A parent whose flow has yet to clean up stays live until it has.
  mutating func finish(
    _ slot: Int32, _ state: ExecutionState, reason: String = "",
    last: consuming AttemptRecord? = nil,
    result: Bytes = [], contentType: String = "", _ output: inout ApplyOutput
  ) {
    if !flows.isEmpty, interceptEndByRules(slot, state, reason, last: last, &output) { return }
    entry.lastState = state
    let before = executions[slot]
    let job = jobs[job: before.job].id
    let name = jobs[job: before.job].name
    if before.phase == .running {
      releaseLease(before)
    } else {
      queues[before.queue].waiting -= 1
      counts.waiting -= 1
    }
    executions.remove(slot)
    noteJobCancellation(of: job)
    removeWaiting(before)
    if roots.count > 0, roots[before.root] != nil {
      if before.root != before.id { roots[before.root]?.live -= 1 }
      touch(root: before.root)
    }
    let keepsClaims = !flows.isEmpty && keepEndedParentByRules(before, state, &output)
    if before.dedup != .zero, !keepsClaims { release(key: before.dedup, of: before.id, &output) }
    if before.values != .zero, !keepsClaims { schedules.removeRun(before) }

    var ended = FinishedExecution()
    ended.job = job
    ended.state = state
    ended.reason = reason
    ended.created = before.created
    if before.root != before.id { ended.root = before.root }
    ended.ended = time
    ended.used = before.used
    if !before.options.isEmpty { ended.keepApproval(of: before) }
    if let last = consume last { ended.last = last }
    ended.cancelNote = before.cancelNote ?? ""
    ended.progress = before.progress
    ended.progressMessage = before.progressMessage
    ended.resultSize = UInt64(result.count)
    ended.resultType = contentType
    if result.count > FinishedExecution.inlineLimit {
      output.insert(Keys.key(.result, before.id), result)
    } else if !result.isEmpty {
      ended.result = result
    }
    if !flows.isEmpty { leaveFlowsByRules(before, &ended, result: result, &output) }
    if state == .failed || state == .timeout, !before.options.isChild, !isOneOff(job: before.job),
      !before.isWatched
    {
      ended.isDeadLetter = addDeadLetter(before, job: job, &output)
    }
    if before.values != .zero, state == .completed, !schedules.times.flagged.isEmpty {
      replaceTimes(by: before, &output)
    }
    if before.schedule != .none || before.requeuedFrom != .none {
      endTime(of: before.id, state, isDeadLetter: ended.isDeadLetter, &output)
    }
    if before.isOfBackfill { noteBackfilled(before, state, &output) }
    addToHistory(before, &ended, &output)
    output.delete(.live, before.id)
    // Most chains of causes consist of one execution and its completion event. They need no index,
    // because the finished record names the event. That record is therefore written after the
    // event.
    let namesEvent =
      state == .completed && before.root == before.id
      && events.listeners(of: state.eventName).isEmpty
    if !namesEvent { output.insert(.finished, before.id) { ended.write(to: &$0) } }
    enter(before, ended, &output)

    countEnd(of: before, state)
    releaseVersion(before.version, &output)
    output.leaderEffects.append(.changed(execution: before.id))
    output.leaderEffects.append(.finished(execution: before.id))
    if before.dedup != .zero, !keepsClaims { startCoalesced(after: before, &output) }
    let offset = events.next
    let event = announce(before, job: name, state, isNamedByRoot: namesEvent, &output)
    if namesEvent {
      (ended.event, ended.eventOffset) = (event, offset)
      output.insert(.finished, before.id) { ended.write(to: &$0) }
    }
    if before.schedule != .none, state.isFailure { pauseSchedule(ofFailed: before, state, &output) }
    noteEnd(of: before, ended, &output)
    if before.cause != .none { endDelivery(by: before.id, ended, &output) }
    if jobs[job: before.job].deletion != .none {
      noteHostTest(before, ended.last, result: result, &output)
      settleDeletion(of: before.job, &output)
    }
    if before.schedule != .none, !keepsClaims { finishRun(before, state, &output) }
    if !schedules.buffering.isEmpty { startBufferedRuns(of: job, after: before, &output) }
  }

  /// Adds an execution that is ending to the indexes and statistics, and records its context.
  private mutating func addToHistory(
    _ before: LiveExecution, _ ended: inout FinishedExecution, _ output: inout ApplyOutput
  ) {
    // Computed arguments would copy the state machine (decision 0014).
    let (jobVersion, started, hasSucceeded) = (
      before.version, ended.started, ended.state == .completed
    )
    ended.context = runContext(of: jobVersion, startedAt: started, hasSucceeded: hasSucceeded)
    ended.priority = before.priority
    ended.labelHashes = before.labelHashes
    if !ended.last.details.host.isEmpty {
      ended.labelHashes.append(searchIndex.note(host: ended.last.details.host, in: index, &output))
    }
    if ended.hasIgnoredFailures { ended.labelHashes.append(ExecutionIndex.ignoredFailures) }
    // The index shows a requeue whether a coalescing listener has had a newer event for the same key.
    if before.dedup != .zero, before.chain.last == ended.job {
      ended.labelHashes.append(before.dedup.low)
    }
    searchIndex.insert(before.id, ended, &output)
    if !before.options.isOwnPart { outcomes.add(ended.state, at: time, job: .none, &output) }
    if !before.options.isOwnPart {
      let keepsFailing = before.isOfBackfill && leavesFailedRuns(before)
      jobs.addStatistics(
        before.id, ended, to: before.job, at: version, keepsFailing: keepsFailing, &output)
      // The check sets the timer for reporting a job that keeps skipping its work.
      if SkippedWork.isReported(by: ended),
        jobs[job: before.job].counts.statistics.skipped.count == 1
      {
        checkSoon(before.job, &output)
      }
    }
  }

  private mutating func countEnd(of before: LiveExecution, _ state: ExecutionState) {
    counts.ended[Int(state.rawValue)] += 1
    if before.options.isOwnPart {
      jobs[job: before.job].liveParts -= 1
      jobs[job: before.job].live -= 1
    } else {
      jobs[job: before.job].recordEnd(of: before.id, state, at: time)
    }
    touch(before.job)
  }

  /// Removes a deleted job once nothing uses it. If fixed runs still need it after its own executions
  /// have been cancelled, it stays for those runs.
  private mutating func settleDeletion(of job: Int32, _ output: inout ApplyOutput) {
    noteCleanup(ofJob: job)
    if jobs[job: job].isRemovable {
      removeJob(job, &output)
    } else if jobs[job: job].deletion == .cancelling || jobs[job: job].deletion == .cleaningUp,
      jobs[job: job].live == 0
    {
      jobs[job: job].deletion = .orphaning
      put(job: job, &output)
    }
  }

  /// Releases a live execution's reference to a job version. An old version is deleted when its
  /// last reference is released.
  mutating func releaseVersion(_ version: Int32, _ output: inout ApplyOutput) {
    jobs[version: version].live -= 1
    let job = jobs[version: version].job
    guard jobs[version: version].live == 0, jobs[job: job].current != version else { return }
    output.delete(
      Keys.key(.jobVersion, jobs[job: job].id.rawValue, jobs[version: version].number))
    let bundle = jobs[version: version].definition.bundle
    retire(version: version, &output)
    jobs.remove(version: version)
    dropBundle(bundle, &output)
  }

  /// Cancels a live execution: immediately if it is waiting, or through its worker if it is
  /// running.
  mutating func cancel(_ slot: Int32, _ reason: CancelReason, _ output: inout ApplyOutput) {
    if executions[slot].phase != .running {
      finish(slot, .cancelled, &output)
    } else if executions[slot].isWatched {
      finish(slot, .cancelled, last: record(of: slot, .cancelled), &output)
    } else {
      requestEnd(slot, reason, &output)
    }
  }

  /// Cancels an execution at a client's request. The first reason that is given is kept.
  mutating func cancel(
    _ slot: Int32, because note: String, grace: TimeSpan? = nil, _ output: inout ApplyOutput
  ) {
    let before = executions[slot]
    if version.follows(settled: .cancelReasons), !note.isEmpty || before.cancelling == .timeout,
      before.cancelNote ?? "" == ""
    {
      executions[slot].cancelNote = note
      if before.cancelling != nil { putLive(slot, &output) }
    }
    passCancellation(to: before.id, note: note, grace: grace, &output)
    if let grace { setCancelGrace(grace, of: slot, &output) }
    cancel(slot, .requested, &output)
  }
}
