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

  /// Whether `uncomputedSchedules` or `openGaps` would return any schedule. O(1).
  public var hasUncomputedSchedules: Bool {
    !schedules.toCompute.isEmpty || !schedules.times.withGaps.isEmpty
  }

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
