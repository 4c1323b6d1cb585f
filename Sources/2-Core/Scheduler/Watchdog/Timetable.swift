import Cron
import Leader
import Messages
import StateMachine
import Units

/// The watchdog's own reading of a schedule: when it expects runs, and which periods are excused.
/// It deliberately repeats what `DueCalendar` and `Exclusions` do, so that a bug in them cannot hide
/// itself.
struct Timetable {
  private typealias Window = (start: CronExpression, duration: TimeSpan, zone: Zone)

  /// The maximum number of periods that are listed for one window or calendar.
  private static let maxPeriods = 2_000
  private static let tick = TimeSpan.microseconds(1)

  private let duty: WatchedJob.Duty
  private var recurrence: Recurrence?
  private var zone = Zone.utc
  private var shift = TimeSpan.zero
  private var windows: [Window] = []
  private var queueWindows: [Window] = []
  private var holidays: [(days: CalendarDays, zone: Zone)] = []
  /// The number of searches so far.
  private(set) var work = 1

  init(_ duty: WatchedJob.Duty, zones: (String) -> Zone?) {
    func parse(_ windows: [ExclusionWindow], home: Zone) -> [Window] {
      windows.compactMap { window in
        guard let start = try? CronExpression(parsing: window.cron) else { return nil }
        return (start, window.span ?? .zero, zones(window.zone) ?? home)
      }
    }
    self.duty = duty
    queueWindows = parse(duty.queueWindows, home: .utc)
    guard let schedule = duty.schedule, let home = zones(schedule.zone) else { return }
    zone = home
    if schedule.expression.isEmpty {
      recurrence = .once(schedule.once)
    } else {
      recurrence = try? Recurrence(
        parsing: schedule.expression, spread: schedule.id.rawValue, anchor: schedule.intervalAnchor)
      // The shift is a hash of the schedule's id, and thus part of its definition.
      shift = DueCalendar.shift(of: schedule)
    }
    windows = parse(schedule.exclusions, home: home)
    for calendar in schedule.calendars {
      let own = zones(calendar.definition.zone) ?? home
      holidays.append((calendar.days, own))
      windows += parse(calendar.definition.windows, home: own)
    }
  }

  /// Returns the first scheduled time after `time`, excused or not, or `distantFuture`.
  mutating func first(after time: Instant) -> Instant {
    guard let schedule = duty.schedule else { return .distantFuture }
    var end = schedule.end == .epoch ? .distantFuture : schedule.end
    if schedule.runs > 0, schedule.fired >= schedule.runs { end = min(end, schedule.lastFired) }
    var lower = max(time, schedule.created, schedule.start - Self.tick) - shift
    // A schedule that cannot be read will never run, so it owes a run at once.
    guard let recurrence else { return time < end ? lower + shift + Self.tick : .distantFuture }
    if case .interval = recurrence, schedule.anchor == .epoch, schedule.start == .epoch {
      lower = max(lower, schedule.created)
    }
    // The scheduler relies on the forward search. The backward search is separate code, and finds
    // a time that the forward search has passed over.
    var found = recurrence.next(after: lower, in: zone)
    if let passed = recurrence.previous(before: found ?? lower + .hours(24 * 366), in: zone),
      passed > lower
    {
      found = passed
    }
    work += 2
    guard let found, found + shift <= end else { return .distantFuture }
    return found + shift
  }

  /// Returns the last scheduled time that a request to skip a number of runs covers.
  mutating func lastSkipped() -> Instant {
    guard let skips = duty.skips else { return .epoch }
    var (time, left) = (skips.since, skips.count)
    let limit = work + 10 * Self.maxPeriods
    while left > 0, work < limit {
      time = first(after: time)
      guard time != .distantFuture else { break }
      if let end = exclusions(from: time, through: time).map(\.upperBound).max() {
        time = end - Self.tick
      } else if !skips.times.contains(time) {
        left -= 1
      }
    }
    return time
  }

  /// Returns the last instant of the excuse that covers a scheduled time, or nil if none does.
  mutating func excuse(for time: Instant) -> Instant? {
    var ends = exclusions(from: time, through: time).map { $0.upperBound - Self.tick }
    for stop in duty.stops where time < stop.until {
      // A freeze also drops a run that was about to be created.
      let lead = stop.kind == .frozen ? duty.schedule?.lateness ?? .zero : .zero
      if stop.since - lead <= time { ends.append(stop.until - Self.tick) }
    }
    ends += duty.earlyRuns.filter { $0.contains(time) }.map(\.upperBound)
    if duty.skips?.times.contains(time) == true { ends.append(time) }
    return ends.max()
  }

  /// Returns the time since `start` outside exclusions, queue windows and stops with an end.
  mutating func unexcusedTime(from start: Instant, to now: Instant) -> TimeSpan {
    let excluded = exclusions(from: start, through: now)
    return time(from: start, to: now, without: duty.stops.filter { !$0.isOpenEnded }, excluded)
  }

  /// Returns the time since `start` in which an existing execution was allowed to start.
  mutating func unblockedTime(from start: Instant, to now: Instant) -> TimeSpan {
    let stops = duty.stops.filter { $0.kind != .schedulePaused && $0.kind != .scheduleDisabled }
    return time(from: start, to: now, without: stops, [])
  }

  private mutating func time(
    from start: Instant, to now: Instant, without stops: [JobStop], _ others: [Range<Instant>]
  ) -> TimeSpan {
    var closed = others + periods(of: queueWindows, from: start, through: now)
    closed += stops.map { $0.since..<max($0.since, $0.until) }
    var (total, position) = (TimeSpan.zero, start)
    for period in closed.sorted(by: { $0.lowerBound < $1.lowerBound }) {
      total = total + max(.zero, min(period.lowerBound, now) - position)
      position = max(position, min(period.upperBound, now))
    }
    return total + (now - position)
  }

  /// Lists the schedule's excluded periods that reach into a range.
  private mutating func exclusions(from start: Instant, through end: Instant) -> [Range<Instant>] {
    var found = periods(of: windows, from: start, through: end)
    for (days, zone) in holidays where !days.isEmpty {
      var (second, limit) = (start.seconds, Self.maxPeriods)
      while second <= end.seconds, limit > 0 {
        let wall = zone.wall(at: second)
        let day = wall.flooredQuotient(dividingBy: 86_400)
        let next = min(second + (day + 1) * 86_400 - wall, zone.segment(at: second).end)
        if days.name(of: CivilDate(daysSinceEpoch: day)) != nil {
          found.append(Instant(seconds: second)..<Instant(seconds: next))
        }
        (second, limit, work) = (next, limit - 1, work + 1)
      }
    }
    return found
  }

  private mutating func periods(of windows: [Window], from start: Instant, through end: Instant)
    -> [Range<Instant>]
  {
    var found: [Range<Instant>] = []
    for window in windows {
      var bound = end + Self.tick
      for _ in 0..<Self.maxPeriods {
        work += 1
        guard bound > start, let opened = window.start.previous(before: bound, in: window.zone),
          opened + window.duration > start
        else { break }
        found.append(opened..<opened + window.duration)
        bound = opened
      }
    }
    return found
  }
}
