import Definitions
import Messages
package import Units

extension ScheduleState {
  /// Whether every time has work of its own, which no later run replaces.
  package var needsEachTime: Bool {
    catchUp == .all || overlap == .bufferAll || expression.isEmpty && catchUp != .none
  }
}

/// Moves scheduled times between their states (decision 0102). Before machine version 13, no time has
/// a state, and these functions have no effect.
extension StateMachine {
  /// The value of `pausedBy` after a schedule has reached `TimeHistory.maxOwed`.
  package static let authorOfLimitPause = "owed_times"
  /// If more schedules of a job are flagged, their times are not replaced by the job's other runs.
  private static let maxReplacedSchedules = 100

  /// The policy for the times that an outage or a freeze has kept from running.
  package func catchUpPolicy(of schedule: ScheduleState) -> CatchUpPolicy {
    schedule.catchUp == .latest && schedule.overlap == .bufferAll
      && version.follows(.scheduledTimes)
      ? .all : schedule.catchUp
  }

  package func owedTimes(of schedule: RecordID) -> [StateRange] {
    schedules.times[schedule].owed(at: time)
  }

  mutating func changeTimes(
    of index: Int, _ output: inout ApplyOutput, _ body: (inout TimeHistory) -> Void
  ) {
    guard version.follows(.scheduledTimes) else { return }
    let (id, job, now) = (schedules[index].id, schedules[index].job, time)
    // Only lasting debts cause notifications.
    if schedules.times.change(id, of: job, at: now, &output, body), let slot = jobs.slot(of: job) {
      checkSoon(slot, &output)
    }
  }

  // MARK: Times without a run

  /// Returns the entry of a time that gets no run for this reason.
  func entry(forUnstarted reason: SkipReason, of index: Int) -> TimeEntry {
    let job = jobs.slot(of: schedules[index].job)
    let needsEach = schedules[index].needsEachTime && job.map(isWatched(job:)) != true
    let isMissed =
      switch reason {
      case .requested, .excluded, .alreadyRan: false
      case .missed, .queueFull: schedules[index].catchUp != .none
      case .overlap, .bufferFull, .frozen: needsEach
      // Nobody wants the times of a stop that is meant to last, or that is part of a definition.
      case .paused: needsEach && !schedules[index].isPausePermanent
      case .disabled: needsEach && job.map(isDisabledForNow) == true
      }
    guard isMissed else { return TimeEntry(.skipped, reason: reason) }
    return TimeEntry(.missed, duty: needsEach ? .lasting : .untilReplaced, reason: reason)
  }

  private func isDisabledForNow(_ job: Int32) -> Bool {
    jobs[job: job].deletion == .moduleDisabled || jobs[job: job].disableRecord?.isPermanent == false
  }

  mutating func recordTimes(
    of command: FireCommand, _ reason: SkipReason, _ index: Int, _ output: inout ApplyOutput
  ) {
    recordTimes(of: command, as: entry(forUnstarted: reason, of: index), index, &output)
  }

  /// Records all times of a command before any of them is started. The times that are excluded, or that
  /// a user has asked to skip, get entries of their own.
  mutating func recordTimes(
    of command: FireCommand, as entry: TimeEntry, _ index: Int, _ output: inout ApplyOutput
  ) {
    let single = TimePiece(TimeSeries(command.due), exclusion: command.excluded?.calendar)
    let pieces = command.pieces.isEmpty ? [single] : command.pieces
    changeTimes(of: index, &output) { history in
      for time in command.requested?.times ?? [] {
        history.add(StateRange(TimeSeries(time), TimeEntry(.skipped, reason: .requested)))
      }
      history.add(pieces, as: entry)
      if let last = pieces.last?.times.last, last < command.through {
        history.markUnknown(last...command.through)
      }
    }
  }

  /// Records times that pass during a pause, which uses up no request to skip the next runs.
  mutating func recordPausedTimes(
    of command: FireCommand, _ index: Int, _ output: inout ApplyOutput
  ) {
    var command = command
    let named = schedules[index].skipTimes.filter { command.due <= $0 && $0 <= command.through }
    command.requested = .init(times: named, newestOther: .epoch)
    if !mutations.contains(.forgetsPausedTimes) {
      recordTimes(of: command, .paused, index, &output)
    }
    limitDebts(after: command, of: index, &output)
    schedules.refresh(index)
    putSchedule(index, &output)
  }

  /// Gives a time a new entry, unless it has had a run or was dismissed.
  mutating func setUnstarted(
    _ due: Instant, to entry: TimeEntry, of index: Int, _ output: inout ApplyOutput
  ) {
    changeTimes(of: index, &output) { history in
      let old = history.entry(at: due)
      guard old?.isUnstarted != false, old?.isLastingDebt != true || entry.isLastingDebt else {
        return
      }
      history.set(due, to: entry)
    }
  }

  /// Records that a time waits in the schedule's buffer.
  mutating func noteBuffered(_ due: Instant, of index: Int, _ output: inout ApplyOutput) {
    guard schedules[index].needsEachTime else {
      return setUnstarted(due, to: TimeEntry(.open), of: index, &output)
    }
    let reason = schedules.times[schedules[index].id].entry(at: due)?.reason ?? .overlap
    setUnstarted(due, to: TimeEntry(.missed, duty: .lasting, reason: reason), of: index, &output)
  }

  /// Whether a backfill, a person or a clock that was ahead has dealt with a time before its turn.
  @inline(never)
  func isTaken(_ due: Instant, of index: Int) -> Bool {
    schedules.times[schedules[index].id].entry(at: due)?.isUnstarted == false
      || schedules[index].buffered.contains { $0.due == due && $0.standsFor > 0 }
  }

  /// Keeps a schedule within its limits after a command has decided some of its times.
  mutating func limitDebts(after command: FireCommand, of index: Int, _ output: inout ApplyOutput) {
    let runs = schedules[index].runs
    if runs > 0, case let waiting = schedules[index].buffered.filter({ $0.standsFor > 0 }),
      schedules[index].fired + UInt64(waiting.count) >= runs
    {
      // The times beyond `max_runs` were never meant to run.
      let start = max(command.due, waiting.last?.due.justAfter ?? .epoch)
      changeTimes(of: index, &output) { history in
        history.change(from: start, before: command.through.justAfter) {
          $0.state == .missed ? TimeEntry(.skipped, reason: $0.reason) : $0
        }
      }
    }
    guard schedules.times[schedules[index].id].lastingDebts > TimeHistory.maxOwed else { return }
    pauseSchedule(at: index, note: "", principal: Self.authorOfLimitPause, &output)
    schedules[index].owesPausedTimes = false
  }

  // MARK: Runs

  /// Makes a new execution the run of a time, and closes the failure that the time had.
  mutating func openTime(
    _ due: Instant, of index: Int, for run: RecordID, duty: TimeEntry.Duty? = nil,
    _ output: inout ApplyOutput
  ) {
    let needsEach = schedules[index].needsEachTime
    var old: TimeEntry?
    changeTimes(of: index, &output) { history in
      old = history.entry(at: due)
      let usual: TimeEntry.Duty = needsEach || old?.duty == .lasting ? .lasting : .untilReplaced
      history.set(due, to: TimeEntry(.open, duty: duty ?? usual, run: run))
    }
    guard let old else { return }
    if old.state == .failed, discard(old.run, &output) {
      output.put(Keys.key(.requeued, old.run), RequeueLink.encode(run))
    }
    removeBuffered(from: due, before: due.justAfter, of: index, &output)
  }

  mutating func removeBuffered(
    from start: Instant, before end: Instant, of index: Int, _ output: inout ApplyOutput
  ) {
    let count = schedules[index].buffered.count
    schedules[index].buffered.removeAll { $0.standsFor > 0 && start <= $0.due && $0.due < end }
    if schedules[index].buffered.count < count { putSchedule(index, &output) }
  }

  /// Records how the run of a time has ended. It has no effect for other executions.
  @inline(never)
  mutating func endTime(
    of run: RecordID, _ state: ExecutionState, isDeadLetter: Bool, _ output: inout ApplyOutput
  ) {
    guard let claim = schedules.times.claims[run], let index = schedules.index(of: claim.schedule)
    else { return }
    let needsEach = schedules[index].needsEachTime
    var replaced: [RecordID] = []
    changeTimes(of: index, &output) { history in
      let duty = history.entry(at: claim.time)?.duty ?? .untilReplaced
      var entry = TimeEntry(
        ofRun: run, state, duty: needsEach && duty != .waived ? .lasting : duty)
      entry.closesLetter = isDeadLetter && entry.duty != .lasting
      if state == .completed || isDeadLetter { replaced = history.closeLetters(before: claim.time) }
      history.set(claim.time, to: entry)
    }
    for id in replaced { discard(id, &output) }
  }

  /// Lets a completed run do the work of the newest times of the job's other schedules, if it had their
  /// values and they need only their latest time.
  @inline(never)
  mutating func replaceTimes(by run: LiveExecution, _ output: inout ApplyOutput) {
    guard let ids = schedules.times.flagged[jobs[job: run.job].id],
      ids.count <= Self.maxReplacedSchedules, run.placement?.requested?.required == nil,
      run.options.flow?.asRequested.target == nil
    else { return }
    let (end, now) = (min(run.created, run.scheduledTime?.due ?? run.created).justAfter, time)
    let own = schedules.times.claims[run.id]?.schedule
    var replaceable: [RecordID] = []
    for id in ids where id != own {
      if let index = schedules.index(of: id), !schedules[index].needsEachTime {
        replaceable.append(id)
      }
    }
    for id in replaceable.sorted() {
      guard let index = schedules.index(of: id), valuesHash(ofSchedule: index) == run.values,
        run.queue == ownQueue(ofSchedule: index) ?? jobs[version: run.version].queue
      else { continue }
      var replaced: [RecordID] = []
      changeTimes(of: index, &output) { history in
        replaced = history.closeLetters(before: end)
        history.change(from: history.newestUnskipped(at: now)?.times.first ?? .epoch, before: end) {
          var entry = $0
          if entry.duty == .untilReplaced, entry.isUndone || entry.reason == .frozen {
            entry.duty = .waived
          }
          return entry
        }
      }
      for id in replaced { discard(id, &output) }
    }
  }

  /// Returns the schedule and the time that the requeue of an execution would run.
  func scheduledTime(of source: RequeueSource) -> (index: Int, due: Instant)? {
    guard let cause = source.cause, cause.standsFor > 0, !source.options.isChild,
      let index = schedules.index(of: cause.schedule), schedules[index].job == source.job
    else { return nil }
    return (index, cause.due)
  }

  /// Returns the time that a trigger runs: the latest, if it is owed and does not start by itself. An
  /// older one could publish stale data, and a failed flow must be continued, so those need a backfill.
  @inline(never)
  package func timeForTrigger(of index: Int) -> Instant? {
    guard let owed = owedTimes(of: schedules[index].id).last, case let due = owed.times.last,
      due > schedules[index].created,
      schedules.times[schedules[index].id].newestUnskipped(at: time)?.times.first == due,
      !schedules[index].buffered.contains(where: { $0.due == due }),
      let job = jobs.slot(of: schedules[index].job)
    else { return nil }
    let definition = jobs[version: jobs[job: job].current].definition.message
    return owed.entry.state == .failed && (!definition.steps.isEmpty || definition.target != nil)
      ? nil : due
  }

  // MARK: Dismissals

  mutating func dismissTimes(_ request: DismissScheduledTimesRequest, _ output: inout ApplyOutput)
    throws(Refusal) -> CommandOutcome
  {
    let index = try scheduleIndex(request.schedule)
    guard let end = request.range?.endTime else { throw .required("range.end_time") }
    let start = request.range?.startTime ?? .epoch
    guard start < end else { throw .endsBeforeStart("range.end_time") }
    guard start <= time else {
      throw .timeOutOfRange("range.start_time", after: .epoch, latest: time)
    }
    let undone = schedules.times[schedules[index].id].ranges(from: start, before: end)
      .filter(\.entry.isUndone)
    if !request.validateOnly {
      for range in undone where range.entry.state == .missed {
        removeBuffered(
          from: range.times.first, before: range.times.last.justAfter, of: index, &output)
      }
      dismissTimes(from: start, before: end, of: index, &output)
      for range in undone where range.entry.run != .none { dismiss(range.entry.run, &output) }
    }
    let count = undone.reduce(0) { $0 + UInt64($1.times.count) }
    return answer(output) { DismissScheduledTimesResponse(count: count).encoded() }
  }

  mutating func dismissTimes(
    from start: Instant, before end: Instant, of index: Int, _ output: inout ApplyOutput
  ) {
    changeTimes(of: index, &output) { history in
      history.change(from: start, before: end) {
        $0.isUndone ? TimeEntry(.dismissed, reason: $0.reason, end: $0.end) : $0
      }
    }
  }
}

extension TimeEntry {
  /// The entry of a time whose run has ended.
  init(ofRun run: RecordID, _ state: ExecutionState, duty: Duty) {
    if state == .completed {
      self.init(.done)
    } else if state == .cancelled, duty == .waived {
      // The cluster has stopped waiting for the report of a watched job.
      self.init(.skipped, reason: .alreadyRan)
    } else {
      self.init(.failed, duty: duty, end: state, run: run)
    }
  }
}
