public import Messages
public import Units

/// Read-only views for the scheduler.
extension StateMachine {
  public func schedule(_ id: RecordID) -> ScheduleState? {
    schedules.index(of: id).map { schedules[$0] }
  }

  /// Returns at most `limit` schedules whose next time has arrived, most overdue first.
  public func dueSchedules(
    at now: Instant, limit: Int = 1_000, where isIncluded: (ScheduleState) -> Bool = { _ in true }
  ) -> [ScheduleState] {
    var found: [ScheduleState] = []
    var last = RecordID.none
    schedules.due.walk(to: now) { item in
      if item.id != last, schedules.isLive(item), let state = schedule(item.id) {
        last = item.id
        if isIncluded(state) { found.append(state) }
      }
      return found.count < limit
    }
    return found
  }

  /// Returns at most `limit` active schedules whose next time is not computed yet. For each, the
  /// leader computes the first time after `ScheduleState.decided` and proposes it in a
  /// `NextDueCommand`.
  public func uncomputedSchedules(limit: Int = 1_000) -> [ScheduleState] {
    schedules.uncomputed(limit: limit).map { schedules[$0] }
  }

  /// Whether `uncomputedSchedules` would return any schedule. O(1).
  public var hasUncomputedSchedules: Bool { !schedules.toCompute.isEmpty }

  /// Every schedule, sorted by id. Used to find the schedules that new time zone data affects.
  public var eachSchedule: some Sequence<ScheduleState> { schedules.schedules }

  /// A copy of every schedule.
  public var allSchedules: [ScheduleState] { Array(eachSchedule) }
}

extension ScheduleState {
  /// Creates a temporary schedule for a preview, from the fields of `message` that determine when
  /// it runs.
  ///
  /// - Parameter expression: the message's timing; empty for a one-shot schedule.
  /// - Parameter time: the creation time to assume if the message has none.
  public init(previewing message: Schedule, expression: String, at time: Instant) {
    self.init()
    self.expression = expression
    if case .atTime(let due) = message.timing { once = due }
    if case .interval(let interval) = message.timing { anchor = interval.anchorTime ?? .epoch }
    id = RecordID(text: message.id) ?? .none
    // The delay within the spread depends on the id, so a schedule without an id gets no spread.
    if id != .none { spread = message.spread ?? .zero }
    zone = message.zone.isEmpty ? "UTC" : message.zone
    start = message.startTime ?? .epoch
    end = message.endTime ?? .epoch
    runs = message.maxRuns
    fired = message.runs
    created = message.createTime ?? Instant(seconds: time.seconds)
    decided = time
  }
}

extension Rendering {
  /// Returns the fields that clients can set, with their effective values.
  static func definition(of state: ScheduleState) -> Schedule {
    // This module encoded the message itself, so decoding cannot fail.
    let stored = (try? Schedule(decoding: state.resource[...])) ?? Schedule()
    var schedule = Schedule(name: state.name)
    schedule.timing =
      stored.timing
      ?? (state.expression.isEmpty ? .atTime(state.once) : .cron(state.expression))
    schedule.description = stored.description
    schedule.labels = stored.labels
    schedule.zone = state.zone
    schedule.enabled = state.isEnabled
    schedule.overlap = overlap(state.overlap)
    schedule.catchUp = catchUp(state.catchUp)
    schedule.payload = state.payload
    schedule.contentType = state.contentType
    schedule.startTime = time(state.start)
    schedule.endTime = time(state.end)
    schedule.maxRuns = state.runs
    schedule.jitter = state.jitter == .zero ? nil : state.jitter
    schedule.spread = state.spread == .zero ? nil : state.spread
    schedule.bufferLimit = state.bufferLimit
    schedule.catchUpWindow = state.catchUpWindow
    schedule.catchUpLimit = state.catchUpLimit
    schedule.lateness = state.lateness
    state.options.fill(&schedule)
    return schedule
  }

  static func schedule(_ machine: StateMachine, _ index: Int) -> Schedule {
    let state = machine.schedules[index]
    var schedule = definition(of: state)
    schedule.id = state.id.text
    schedule.version = state.number
    let job = machine.jobs.slot(of: state.job)
    schedule.job = job.map { machine.jobs[job: $0].name } ?? ""
    schedule.createTime = state.created
    schedule.updateTime = state.updated
    schedule.creator = state.creator
    schedule.authors = state.authors?.value.names ?? []
    if state.isPaused {
      schedule.pause = Pause(
        note: state.note, author: state.pausedBy, startTime: time(state.pausedSince),
        untilTime: time(state.pausedUntil), permanent: state.isPausePermanent)
    }
    schedule.nextRunTime = state.isActive && state.nextRun != .distantFuture ? state.nextRun : nil
    schedule.nextRunSkipped = state.skipsNextRun
    if !state.problem.isEmpty { schedule.warnings = [state.problem] }
    if state.isActive, state.nextRun == .distantFuture, state.next != .distantFuture {
      schedule.warnings.append(
        "the schedule's calendars and exclusions exclude all of its foreseeable runs")
    }
    schedule.toBeComputed = state.isActive && state.next == nil
    schedule.lastRunTime = time(state.lastFired)
    schedule.lastExecution = text(state.lastExecution)
    schedule.runs = state.fired
    schedule.skips = state.skipped
    schedule.missed = state.missed
    schedule.buffered = UInt32(clamping: state.buffered.count)
    schedule.liveExecutions = UInt32(clamping: state.live.count)
    schedule.skipNext = state.skipNext
    schedule.skippedTimes = state.skipTimes.filter { $0 > state.decided }
    return schedule
  }

  private static func overlap(_ policy: OverlapPolicy) -> Schedule.Overlap {
    switch policy {
    case .allow: .allow
    case .skip: .skip
    case .bufferOne: .bufferOne
    case .bufferAll: .bufferAll
    case .cancelOther: .cancelOther
    case .terminateOther: .terminateOther
    }
  }

  private static func catchUp(_ policy: CatchUpPolicy) -> Schedule.CatchUp {
    switch policy {
    case .latest: .latest
    case .all: .each
    case .none: .nothing
    }
  }
}
