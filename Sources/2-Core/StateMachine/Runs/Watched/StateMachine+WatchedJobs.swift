import Definitions
public import Messages
import Units

extension LiveExecution {
  /// Whether the execution waits for a report, or records a reported run, which has no lease.
  package var isWatched: Bool { phase == .running ? token == .none : blocks.contains(.report) }
}

/// Records the runs of watched jobs, which something else starts (decision 0090).
extension StateMachine {
  /// Beyond this many live executions of a watched job, each new one ends the oldest.
  private static let maxWatchedRuns = 1_000

  @inline(__always)
  package func isWatched(job: Int32) -> Bool {
    jobs[version: jobs[job: job].current].definition.policy.isWatched
  }

  func checkNotWatched(job id: RecordID) throws(Refusal) {
    if let job = jobs.slot(of: id), isWatched(job: job) { throw .jobWatched(jobs[job: job].name) }
  }

  /// Returns the rules that the leader applies to the log in a report.
  public func logRules(ofJob name: String) -> (masking: MaskingPolicy?, maxBytes: UInt64) {
    let policy = jobs.slot(nameOrID: name).map {
      jobs[version: jobs[job: $0].current].definition.policy
    }
    let own = policy?.attempts?.value.logs.limitBytes ?? 0
    return (settings.masking(with: policy?.masking), min(own == 0 ? .max : own, settings.logLimit))
  }

  // MARK: Expected runs

  /// Creates the execution that waits for the report of a scheduled run. Its deadline counts from now, so
  /// that the reports which an outage has held back can still arrive.
  mutating func expectRun(
    of job: Int32, due: Instant, schedule index: Int, _ output: inout ApplyOutput
  ) {
    schedules[index].fired += 1
    schedules[index].lastFired = time
    // The host's clock is ahead, the scheduler is late, or another schedule has the same time.
    if due <= reports[jobs[job: job].id].lastStart {
      return reports.update(jobs[job: job].id, &output) { [time] in $0.settled = time }
    }
    if expectedRuns(of: job).contains(where: { executions[$0].due == due }) { return }
    var new = NewExecution(job: job)
    (new.due, new.standsFor) = (due, 1)
    (new.schedule, new.scheduleName) = (schedules[index].id, schedules[index].name)
    new.startBy = time + schedules[index].jitter + reportLimit(of: job)
    let id = createWatchedRun(new, &output)
    schedules[index].lastExecution = id
    openTime(due, of: index, for: id, duty: .waived, &output)
  }

  /// Ends the wait for a report. The run is missed, unless its schedule has been paused or deleted, or
  /// the job has been handed over. After a handover, the watchdog still expects some run to succeed.
  mutating func endExpectedRun(_ slot: Int32, _ output: inout ApplyOutput) {
    let job = executions[slot].job
    let isExcused =
      (schedules.index(of: executions[slot].schedule).map { schedules[$0].isPaused } ?? true)
      // The cluster's time has been set back.
      || executions[slot].due > time
    if isExcused { reports.update(jobs[job: job].id, &output) { [time] in $0.settled = time } }
    finish(slot, isExcused || !isWatched(job: job) ? .cancelled : .expired, &output)
  }

  /// Call it after a new version has switched `watched` on or off.
  mutating func noteWatchChange(of job: Int32, _ output: inout ApplyOutput) {
    let handedOver = isWatched(job: job) ? .epoch : time
    reports.update(jobs[job: job].id, &output) {
      ($0.handedOver, $0.duplicate, $0.duplicateHost) = (handedOver, .epoch, "")
    }
    // The next entry cancels them, before they can make the schedule skip a run.
    for slot in expectedRuns(of: job) {
      changeWaiting(slot, &output) { [time] in $0.startBy = time }
    }
  }

  private func reportLimit(of job: Int32) -> TimeSpan {
    (ownNotifyPolicy(of: job) ?? NotifyPolicy()).startLimit
  }

  /// Returns the job's live executions that are watched, oldest first.
  private func watchedRuns(of job: Int32) -> [Int32] {
    var (slots, next) = ([Int32](), executions.first(ofJob: job))
    while let slot = next {
      if executions[slot].isWatched { slots.append(slot) }
      next = executions.next(after: slot)
    }
    return slots.sorted { executions[$0].id < executions[$1].id }
  }

  private func expectedRuns(of job: Int32) -> [Int32] {
    watchedRuns(of: job).filter { executions[$0].phase == .waiting }
  }

  private mutating func createWatchedRun(_ new: NewExecution, _ output: inout ApplyOutput)
    -> RecordID
  {
    if case let live = watchedRuns(of: new.job), live.count >= Self.maxWatchedRuns {
      let isRunning = executions[live[0]].phase == .running
      if isRunning {
        cancel(live[0], .requested, &output)
      } else {
        finish(live[0], .expired, &output)
      }
    }
    var new = new
    (new.origin, new.blocks) = (.watched, .report)
    return createExecution(new, &output)
  }

  // MARK: Reports

  mutating func reportRun(
    _ request: ReportRunRequest, _ command: Invocation, _ output: inout ApplyOutput
  ) throws(Refusal) -> CommandOutcome {
    let job = try job(request.job, "job")
    if request.validateOnly {
      guard isWatched(job: job) else { throw .jobNotWatched(jobs[job: job].name) }
      return .success([])
    }
    guard !request.runId.isEmpty else { throw .required("run_id") }
    guard let start = request.startTime, start > .epoch else { throw .required("start_time") }
    try Bounds.check(text: request.runId, "run_id", 128)
    try Bounds.check(text: request.host, "host", 255)
    let duration = try Bounds.check(span: request.duration, "duration", .hours(366 * 24)) ?? .zero
    guard entry.room >= 4 * Self.margin else { throw .entryFull }

    // No deduplication key of a request contains a NUL.
    let (id, key) = (jobs[job: job].id, dedupHash(job, "\0" + request.runId))
    guard !reports[id].ended.contains(key.low) else { return .success([]) }
    var slot = dedup[key].flatMap { executions.slot(of: $0) }
    if slot == nil, isWatched(job: job) || start <= reports[id].handedOver {
      slot = beginRun(request, of: job, at: start, key: key, by: command.principal, &output)
    }
    let execution = slot.map { executions[$0].id.text } ?? ""
    if request.duration != nil || request.lost {
      reports.update(id, &output) {
        $0.ended = $0.ended.suffix(ReportTable.maxEnded - 1) + [key.low]
      }
      if let slot { endRun(slot, request, after: duration, &output) }
    }
    if slot == nil {
      reports.update(id, &output) { [time] in
        ($0.duplicate, $0.duplicateHost) = (max($0.duplicate, min(start, time)), request.host)
      }
      checkSoon(job, &output)
    }
    return answer(output) { ReportRunResponse(execution: execution).encoded() }
  }

  /// Starts the execution that waits for this run, or else a new one. Cron starts a run by the same clock
  /// that gave `start`, so the comparison with the scheduled time does not suffer from clock skew.
  private mutating func beginRun(
    _ request: ReportRunRequest, of job: Int32, at start: Instant, key: Hash128,
    by principal: String,
    _ output: inout ApplyOutput
  ) -> Int32? {
    // A clock that is far ahead must not excuse the runs of the following days.
    let latest = min(start, time + reportLimit(of: job))
    reports.update(jobs[job: job].id, &output) { $0.lastStart = max($0.lastStart, latest) }
    let expected = expectedRuns(of: job).filter { executions[$0].due <= start }
    // The earlier runs were missed. They end first, so that this run decides the job's health.
    for slot in expected.dropLast() where entry.room >= 4 * Self.margin {
      endExpectedRun(slot, &output)
    }
    var new = NewExecution(job: job)
    (new.due, new.principal) = (min(start, time), principal)
    let id = expected.last.map { executions[$0].id } ?? createWatchedRun(new, &output)
    guard let slot = executions.slot(of: id) else { return nil }

    let before = executions[slot]
    // The cluster cannot stop the command, so the attempt has no timeout.
    executions[slot].start(.none, .none, at: min(start, time), for: .hours(100 * 366 * 24))
    removeWaiting(before)
    (executions[slot].attempt, executions[slot].blocks) = (1, [])
    (executions[slot].dedup, executions[slot].addedHost) = (key, request.host)
    dedup[key] = id
    queues[before.queue].waiting -= 1
    queues[before.queue].running += 1
    counts.waiting -= 1
    counts.running += 1
    jobs[job: job].recordStart(at: time, position: entry.position)
    touch(job)
    setEndTimer(slot)
    putLive(slot, &output)
    output.leaderEffects.append(.changed(execution: id))
    return slot
  }

  private mutating func endRun(
    _ slot: Int32, _ request: ReportRunRequest, after duration: TimeSpan,
    _ output: inout ApplyOutput
  ) {
    if let lines = try? LogLines(decoding: request.log).lines, !lines.isEmpty {
      let log = LogChunkReport(
        execution: executions[slot].id, data: request.log,
        size: UInt64(lines.reduce(0) { $0 + $1.text.utf8.count + 1 }),
        dropped: lines.reduce(0) { $0 + min($1.droppedBytes, 1 << 40) })
      _ = try? appendLogs(log, session: .none, &output)
    }
    let signal = min(request.signal, 127)
    let code = signal == 0 ? request.exitCode : 128 + Int32(signal)
    let accepted = jobs[version: executions[slot].version].definition.message.successExitCodes
    let isSuccess = !request.lost && signal == 0 && (code == 0 || accepted.contains(code))
    var attempt = record(
      of: slot, isSuccess ? .completed : request.lost ? .lost : .failed,
      by: isSuccess ? .complete : .fail,
      error: isSuccess ? "" : request.error.prefix(bytes: FailureReport.maxErrorBytes),
      exitCode: code,
      details: AttemptDetails(
        AttemptReport(noOutput: request.noOutput), signal: signal,
        reason: request.lost ? "OUTCOME_UNKNOWN" : ""))
    // If the host's clock is ahead, the duration is kept and the start moves back.
    attempt.ended = min(attempt.started + duration, time)
    attempt.started = attempt.ended - duration
    finish(slot, isSuccess ? .completed : .failed, last: attempt, &output)
  }
}
