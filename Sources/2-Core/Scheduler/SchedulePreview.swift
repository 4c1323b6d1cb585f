public import Cron
public import StateMachine
public import Units

/// The upcoming runs of one schedule, computed by the same calendar that fires them.
public struct SchedulePreview: Sendable {
  public struct Run: Sendable {
    /// The scheduled time, with its wall time.
    public var time: PreviewEntry
    /// A note on how a clock change affects this run.
    public var note: String
  }

  public private(set) var runs: [Run] = []
  /// The scheduled times up to the last run that a user asked to skip.
  public private(set) var skipped: [Instant] = []
  /// The first time of each series of consecutive excluded times, up to the last run.
  public private(set) var excluded: [(due: Instant, cause: Exclusions.Cause)] = []
  /// Whether the search for the next run stopped at its limit.
  public private(set) var isCutShort = false
  /// Whether the schedule has no runs after the last one listed.
  public private(set) var ends = false
  /// The delay after the expression's times at which the schedule fires.
  public let shift: TimeSpan

  /// - Parameters:
  ///   - after: The start of the preview (exclusive). Times that are already decided are listed as
  ///     scheduled, and do not count against the limit of runs.
  ///   - frozenUntil: The end of a freeze, which omits the scheduled times from `now` until then.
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
        // Search no further than the leader does. A calendar that excludes every day would
        // otherwise be walked for centuries.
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
