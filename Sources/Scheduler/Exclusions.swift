public import Cron
public import Messages
import StateMachine
public import Units

/// The times that days and windows exclude.
public struct Exclusions: Sendable {
  public struct Cause: Hashable, Sendable, CustomStringConvertible {
    /// `none` and empty for a window of a schedule or a queue.
    var calendar = RecordID.none
    var name = ""
    var note = ""

    public var description: String {
      (name.isEmpty ? "a window" : "the calendar \(name)") + (note.isEmpty ? "" : " (\(note))")
    }
  }

  /// Times that are all excluded, or of which none is. The next stretch may be of the same kind.
  public struct Stretch: Sendable {
    /// Nil if they are not excluded.
    public var cause: Cause?
    /// Exclusive.
    public var end: Instant
  }

  /// Joins the 48 hours of a weekend even in a queue with 16 windows.
  private static let maxPlanWork = 1_000

  private var windows: [(start: CronExpression, span: TimeSpan, zone: Zone, cause: Cause)] = []
  private var days: [(days: CalendarDays, zone: Zone, cause: Cause)] = []

  /// - Parameters:
  ///   - home: stands for an empty zone, and for one that new zone data lacks.
  ///   - zone: finds a zone by its name.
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
      // `Services` has checked the expression.
      guard let start = try? CronExpression(parsing: window.cron) else { continue }
      var cause = owner
      cause.note = window.note
      let own = window.zone.isEmpty ? home : zone(window.zone) ?? home
      windows.append((start, window.span ?? .zero, own, cause))
    }
  }

  /// What a call of `stretch` costs, in searches for a due time.
  var cost: Int { 1 + windows.count + days.count }

  public func stretch(from time: Instant) -> Stretch {
    var excluded = Stretch(cause: nil, end: time)
    var nextStart = Instant.distantFuture
    for (days, zone, owner) in days {
      // A day is excluded while the clock shows it, and a transition may move midnight.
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

  /// The present or next window of a queue. Those that touch count as one, within `maxPlanWork`.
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
    return plan
  }
}
