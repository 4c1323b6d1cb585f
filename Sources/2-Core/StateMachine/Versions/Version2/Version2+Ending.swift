import Messages
import Units

extension Version2 {
  /// Ends a live execution for good: writes its record, publishes its event and releases all that
  /// it held.
  mutating func finish(
    _ slot: Int32, _ state: ExecutionState, reason: String = "", last: AttemptRecord? = nil,
    result: Bytes = [], contentType: String = "", _ output: inout ApplyOutput
  ) {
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
    removeWaiting(before)
    if roots.count > 0, roots[before.root] != nil {
      if before.root != before.id { roots[before.root]?.live -= 1 }
      touch(root: before.root)
    }
    if before.dedup != .zero { dedup[before.dedup] = nil }

    var ended = FinishedExecution()
    ended.job = job
    ended.state = state
    ended.reason = reason
    ended.created = before.created
    if before.root != before.id { ended.root = before.root }
    ended.ended = time
    ended.used = before.used
    if let last { ended.last = last }
    ended.progress = before.progress
    ended.progressMessage = before.progressMessage
    ended.resultSize = UInt64(result.count)
    ended.resultType = contentType
    if result.count > FinishedExecution.inlineLimit {
      output.insert(Keys.key(.result, before.id), result)
    } else if !result.isEmpty {
      ended.result = result
    }
    if (state == .failed || state == .timeout) && UInt64(deadLetters.count) < settings.deadLetters {
      ended.isDeadLetter = true
      let letter = DeadLetterRecord(id: before.id, job: job)
      deadLetters.insert(letter)
      output.put(Keys.key(.deadLetter, before.id), letter.encoded())
    }
    output.delete(Keys.key(.live, before.id))
    output.insert(Keys.key(.finished, before.id), ended.encoded())

    counts.ended[Int(state.rawValue)] += 1
    jobs[job: before.job].live -= 1
    jobs[job: before.job].counts.ended[Int(state.rawValue)] += 1
    jobs[job: before.job].counts.lastEnded = time
    jobs[job: before.job].counts.lastExecution = before.id
    jobs[job: before.job].counts.lastState = state.rawValue
    touch(before.job)
    releaseVersion(before.version, &output)
    output.notices.append(.changed(execution: before.id))
    output.notices.append(.finished(execution: before.id))
    announce(before, job: name, state, &output)
    if jobs[job: before.job].isDeleting && jobs[job: before.job].live == 0 {
      removeJob(before.job, &output)
    }
    if before.schedule != .none { finishRun(of: before.schedule, before.id, &output) }
  }

  /// Removes a live execution's reference to a version. An old version is deleted with its last
  /// one.
  mutating func releaseVersion(_ version: Int32, _ output: inout ApplyOutput) {
    jobs[version: version].live -= 1
    let job = jobs[version: version].job
    guard jobs[version: version].live == 0, jobs[job: job].current != version else { return }
    output.delete(
      Keys.key(.jobVersion, jobs[job: job].id.rawValue, jobs[version: version].number))
    let bundle = jobs[version: version].definition.bundle
    jobs.remove(version: version)
    dropBundle(bundle, &output)
  }

  /// Cancels a live execution: at once if it waits, through its worker if it runs.
  mutating func cancel(_ slot: Int32, _ reason: CancelReason, _ output: inout ApplyOutput) {
    if executions[slot].phase == .running {
      requestEnd(slot, reason, &output)
    } else {
      finish(slot, .cancelled, &output)
    }
  }

  // MARK: Reports of workers

  /// The slot of the execution if it runs under the lease `token`; else nil.
  func lease(_ execution: RecordID, _ token: RecordID, _ session: RecordID) -> Int32? {
    guard let slot = executions.slot(of: execution), executions[slot].phase == .running,
      executions[slot].token == token || mutations.contains(.takesOldTokens),
      session == .none || session == executions[slot].session
        || mutations.contains(.takesOldTokens)
    else { return nil }
    return slot
  }

  /// Completes an attempt, publishes its events and creates its follow-ups: all or nothing.
  /// - Returns: the result, or nil if the lease no longer exists.
  mutating func complete(
    _ report: CompletionReport, session: RecordID, _ output: inout ApplyOutput
  ) throws(Failure) -> ReportResult? {
    guard let slot = lease(report.execution, report.token, session) else { return nil }
    let execution = executions[slot]
    if execution.cancelling == .timeout {
      // An attempt that exceeded its timeout ends as TIMEOUT, even if the handler completed.
      endCancelled(slot, record(of: slot, .timeout, by: .complete), &output)
      return result(of: report.execution)
    }
    guard UInt64(report.result.count) <= settings.resultLimit else {
      let error =
        "RESULT_TOO_LARGE: the result has \(report.result.count) bytes, "
        + "at most \(settings.resultLimit) are kept"
      endAttempt(
        slot, record(of: slot, .failed, by: .complete, error: error), retryAfter: nil,
        isFinal: true,
        reason: "RESULT_TOO_LARGE", &output)
      return result(of: report.execution)
    }
    var created: [RecordID] = []
    if !report.events.isEmpty || !report.followUps.isEmpty {
      let refusal = refuse(
        events: report.events, followUps: report.followUps, chain: execution.chain,
        root: execution.root)
      if let refusal { throw refusal }
    }
    let origin = EventOrigin(
      cause: execution.id, root: execution.root, execution: execution.id, chain: execution.chain,
      source: jobs[job: execution.job].name, principal: "")
    // Found before `finish`, which deletes a deleted job together with its last live execution.
    let followUps = report.followUps.map { jobs.slot(nameOrID: $0.job) }
    finish(
      slot, .completed, last: record(of: slot, .completed, by: .complete), result: report.result,
      contentType: report.contentType, &output)
    for event in report.events { created.append(publish(event, origin, &output)) }
    for (place, followUp) in report.followUps.enumerated() {
      guard let job = followUps[place] else { continue }
      var new = NewExecution(job: job)
      new.origin = .followUp
      new.payload = followUp.payload
      new.contentType = followUp.contentType
      new.cause = execution.id
      new.root = execution.root
      new.chain = execution.chain
      if !followUp.dedupKey.isEmpty {
        if let holder = dedup[dedupHash(job, followUp.dedupKey)] {
          created.append(holder)
          continue
        }
        new.dedupKey = followUp.dedupKey
      }
      created.append(createExecution(new, &output))
    }
    return ReportResult(state: .completed, created: created)
  }

  /// The result of a worker's report.
  struct ReportResult {
    var state: ExecutionState
    /// When the next attempt may start, if there is one.
    var next: Instant?
    /// Events and executions that were created.
    var created: [RecordID] = []
  }

  /// The state of an execution after this entry has ended an attempt of it.
  private func result(of id: RecordID) -> ReportResult {
    guard let slot = executions.slot(of: id) else { return ReportResult(state: entry.lastState) }
    let execution = executions[slot]
    return ReportResult(
      state: execution.state(at: time),
      next: execution.phase == .waiting ? execution.notBefore : nil)
  }

  /// Ends an attempt without success.
  /// - Returns: the result, or nil if the lease no longer exists.
  mutating func fail(
    _ report: FailureReport, session: RecordID, _ output: inout ApplyOutput
  ) -> ReportResult? {
    guard let slot = lease(report.execution, report.token, session) else { return nil }
    let attempt = record(
      of: slot, report.outcome, by: .fail, error: report.error, exitCode: report.exitCode)
    if executions[slot].cancelling != nil {
      endCancelled(slot, attempt, &output)
      return result(of: report.execution)
    }
    switch report.outcome {
    case .interrupted: endInterrupted(slot, attempt, &output)
    case .snoozed where executions[slot].snoozes < 1_000:
      executions[slot].snoozes += 1
      output.insert(Keys.attempt(report.execution, attempt.number), attempt.encoded())
      returnToQueue(slot, notBefore: time + max(.zero, report.retryAfter ?? .seconds(1)), &output)
    case .memory, .lost:
      endLost(slot, attempt, waits: true, &output)
    case .none, .completed, .failed, .timeout, .cancelled, .snoozed:
      endAttempt(
        slot, attempt, retryAfter: report.retryAfter, isFinal: report.isFinal,
        reason: report.isFinal ? "NOT_TO_BE_RETRIED" : "OUT_OF_RETRIES", &output)
    }
    return result(of: report.execution)
  }

  // MARK: Time

  /// The most executions that one entry ends, or asks to end. The next entry continues.
  static let endsPerEntry = 1_000

  /// Does what is due at the timestamp of an entry: delayed executions become ready, attempts
  /// exceed their timeout, executions that did not start in time expire, expired keys are removed.
  mutating func advanceTime(_ output: inout ApplyOutput) {
    while let item = delays.first, item.when <= time {
      delays.removeFirst()
      guard executions.isDelayed(item) else { continue }
      let execution = executions[item.slot]
      executions[item.slot].isReady = true
      queues[execution.queue].delayed -= 1
      jobs.makeReady(
        execution.version, in: execution.queue,
        ReadyQueue.Item(due: execution.due, id: execution.id, slot: item.slot),
        priority: execution.priority)
    }
    for _ in 0..<Version2.endsPerEntry {
      guard let item = deadlines.first, item.when <= time, entry.room > 1_024 else { break }
      deadlines.removeFirst()
      guard executions.isDue(item) else { continue }
      let execution = executions[item.slot]
      if execution.phase == .waiting {
        finish(item.slot, .expired, &output)
      } else if execution.cancelling == nil {
        requestEnd(item.slot, .timeout, &output)
      } else {
        output.notices.append(
          .leaseEnded(
            session: execution.session, execution: execution.id, token: execution.token))
        endCancelled(
          item.slot,
          record(of: item.slot, .timeout, error: "the worker did not report the end in time"),
          &output)
      }
    }
    advanceSweeps(&output)
    removeExpiredKeys(&output)
  }

  /// Removes stale timers from the front, so that `soonestWakeUp` is exact.
  mutating func removeStaleTimers() {
    while let item = delays.first, !executions.isDelayed(item) { delays.removeFirst() }
    while let item = deadlines.first, !executions.isDue(item) { deadlines.removeFirst() }
  }

  /// Writes what is collected during an entry: the counts of jobs, and the range of its events.
  mutating func finishEntry(_ output: inout ApplyOutput) {
    removeStaleTimers()
    if !sweeps.isEmpty { removeFinishedSweeps() }
    if !entry.touchedRoots.isEmpty { writeChangedRoots(&output) }
    for job in entry.touchedJobs where jobs[job: job].isTouched {
      jobs[job: job].isTouched = false
      output.put(Keys.key(.jobCounts, jobs[job: job].id), jobs[job: job].counts.encoded())
    }
    guard events.next > entry.firstEvent else { return }
    var record = RecordWriter(capacity: 16)
    record.number(entry.firstEvent)
    record.number(events.next - entry.firstEvent)
    output.insert(Keys.key(.eventIndex, entry.index.rawValue), record.bytes)
    output.notices.append(
      .events(first: entry.firstEvent, count: events.next - entry.firstEvent))
  }
}
