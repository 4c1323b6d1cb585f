public import Cron
public import Messages
import StateMachine
public import Units

/// The times at which a schedule or a queue is excluded by calendar days and windows.
public struct Exclusions: Sendable {
  public struct Cause: Hashable, Sendable, CustomStringConvertible {
    /// The id and the name of the excluding calendar. They are `none` and empty for a window that
    /// belongs directly to a schedule or a queue.
    var calendar = RecordID.none
    var name = ""
    var note = ""

    public var description: String {
      (name.isEmpty ? "a window" : "the calendar \(name)") + (note.isEmpty ? "" : " (\(note))")
    }
  }

  /// A period that is either entirely excluded or entirely allowed. The next stretch may be of the
  /// same kind.
  public struct Stretch: Sendable {
    /// The reason for the exclusion, or nil if the period is not excluded.
    public var cause: Cause?
    /// The end of the period (exclusive).
    public var end: Instant
  }

  /// The work limit for one plan. It is enough to merge the 48 hourly windows of a weekend, even in
  /// a queue with 16 windows.
  private static let maxPlanWork = 1_000

  private var windows: [(start: CronExpression, duration: TimeSpan, zone: Zone, cause: Cause)] = []
  private var days: [(days: CalendarDays, zone: Zone, cause: Cause)] = []

  /// - Parameters:
  ///   - home: The fallback for an empty zone name, or one that new zone data lacks.
  ///   - zone: Looks up a zone by name.
  public init(_ windows: [ExclusionWindow], home: Zone = .utc, zone: (String) -> Zone?) {
    add(windows, of: Cause(), home: home, zone: zone)
  }

  init(of schedule: ScheduleState, home: Zone, zone: (String) -> Zone?) {
    self.init(schedule.exclusions, home: home, zone: zone)
    for calendar in schedule.calendars {
      let own = calendar.definition.zone.isEmpty ? home : zone(calendar.definition.zone) ?? home
      let cause = Cause(calendar: calendar.id, name: calendar.name)
      if !calendar.days.isEmpty { days.append((calendar.days, own, cause)) }
      add(calendar.definition.windows, of: cause, home: own, zone: zone)
    }
  }

  private mutating func add(
    _ given: [ExclusionWindow], of owner: Cause, home: Zone, zone: (String) -> Zone?
  ) {
    for window in given {
      // `Services` has already validated the expression.
      guard let start = try? CronExpression(parsing: window.cron) else { continue }
      var cause = owner
      cause.note = window.note
      let own = window.zone.isEmpty ? home : zone(window.zone) ?? home
      windows.append((start, window.span ?? .zero, own, cause))
    }
  }

  /// The cost of one call to `stretch`, counted in searches for a scheduled time.
  var cost: Int { 1 + windows.count + days.count }

  public func stretch(from time: Instant) -> Stretch {
    var excluded = Stretch(cause: nil, end: time)
    var nextStart = Instant.distantFuture
    for (days, zone, owner) in days {
      // A day is excluded while the wall clock shows it, and a clock change may move midnight.
      let segment = zone.segment(at: time)
      let day = (time.seconds + segment.offset).flooredQuotient(dividingBy: 86_400)
      let end = Instant(seconds: min(segment.end, (day + 1) * 86_400 - segment.offset))
      nextStart = min(nextStart, end)
      if end > excluded.end, let name = days.name(of: CivilDate(daysSinceEpoch: day)) {
        excluded = Stretch(cause: owner, end: end)
        excluded.cause?.note = name
      }
    }
    for (expression, duration, zone, cause) in windows {
      guard let first = expression.next(after: time - duration, in: zone) else { continue }
      nextStart = min(nextStart, first)
      guard first <= time else { continue }
      let last = expression.previous(before: time + .microseconds(1), in: zone) ?? first
      if last + duration > excluded.end { excluded = Stretch(cause: cause, end: last + duration) }
    }
    return excluded.cause == nil ? Stretch(cause: nil, end: nextStart) : excluded
  }

  /// Returns the current or next window of a queue. Adjacent windows are merged, up to
  /// `maxPlanWork`.
  func plan(at now: Instant) -> WindowPlan {
    var plan = WindowPlan()
    plan.computed = now
    let present = stretch(from: now)
    plan.start = present.cause == nil ? present.end : now
    plan.end = plan.start
    for count in 0..<max(1, Self.maxPlanWork / cost) where plan.end != .distantFuture {
      let next = stretch(from: plan.end)
      guard let cause = next.cause else { break }
      if count == 0 { plan.note = cause.note }
      plan.end = next.end
    }
    if plan.end != .distantFuture, stretch(from: plan.end).cause != nil {
      plan.note += (plan.note.isEmpty ? "" : "; ") + "another window follows immediately"
    }
    return plan
  }
}
