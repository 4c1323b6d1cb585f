public import Cron
public import StateMachine
public import Units

/// The times at which one schedule will run, from the calendar that fires it.
public struct SchedulePreview: Sendable {
  public struct Run: Sendable {
    /// Its due time, with the wall time.
    public var time: PreviewEntry
    /// What a transition of the zone did to it.
    public var note: String
  }

  public private(set) var runs: [Run] = []
  /// Due times up to the last run that are left out on request.
  public private(set) var skipped: [Instant] = []
  /// Of due times that are excluded in a row, the first, up to the last run.
  public private(set) var excluded: [(due: Instant, cause: Exclusions.Cause)] = []
  /// Whether the search for the next run was given up.
  public private(set) var isCutShort = false
  /// Whether no run follows the last one.
  public private(set) var ends = false
  /// How much later than its expression the schedule is due.
  public let shift: TimeSpan

  /// - Parameters:
  ///   - after: exclusive. Times that are decided are shown as they were due, and use up no run.
  ///   - frozenUntil: due times from `now` until then are left out by a freeze.
  public init(
    of schedule: ScheduleState, in zone: Zone, after: Instant, count: Int, now: Instant,
    frozenUntil: Instant = .epoch, bundle: ZoneBundle? = nil
  ) {
    var calendar = DueCalendar(zone: zone, named: schedule.zone, bundle: bundle)
    shift = schedule.expression.isEmpty ? .zero : DueCalendar.shift(of: schedule)
    let decided = schedule.decidedOnceActive(now: now)
    let first = calendar.next(of: schedule, after: decided)
    let requested = calendar.requestedSkips(of: schedule, in: first...Instant.distantFuture)
    let isRequested = Set(requested)
    let frozenUntil = max(frozenUntil, schedule.resumption ?? .epoch)
    let thaw = frozenUntil - .microseconds(1)

    var used = schedule.fired + UInt64(schedule.buffered.count { $0.standsFor > 0 })
    let firstRun = max(first, calendar.next(of: schedule, after: max(decided, thaw)))
    if schedule.runs > 0, firstRun <= after {
      let before = calendar.countRuns(of: schedule, from: firstRun, through: after)
      used += before - min(before, UInt64(requested.count { firstRun <= $0 && $0 <= after }))
    }
    var last = after
    let limit = calendar.work + DueCalendar.maxWorkElsewhere / 4
    while true {
      let due = calendar.next(of: schedule, after: last)
      let isComing = due > decided
      ends = due == .distantFuture || isComing && schedule.runs > 0 && used >= schedule.runs
      guard !ends, runs.count < count else { return }
      if isRequested.contains(due) {
        skipped.append(due)
      } else if due > now, due < frozenUntil {
        last = thaw
        continue
      } else if let cause = calendar.stretch(of: schedule, from: due).cause {
        excluded.append((due, cause))
        // No further than the leader looks: a calendar of all days would be walked for centuries.
        let bound = min(limit, calendar.work + DueCalendar.maxWork)
        let run = calendar.nextRun(of: schedule, after: due, maxWork: bound - calendar.work)
        guard run != .distantFuture else {
          let beyond = calendar.next(of: schedule, after: due + DueCalendar.horizon)
          isCutShort = calendar.work >= bound || beyond != .distantFuture
          ends = !isCutShort
          return
        }
        last = run - .microseconds(1)
        continue
      } else {
        let wall = Recurrence.once(due).preview(after: last, count: 1, in: zone)
        runs += wall.map { Run(time: $0, note: calendar.transitionNote(of: schedule, at: due)) }
        if isComing { used += 1 }
      }
      last = due
    }
  }
}
