internal import Messages
package import Units

/// Parses the start or end of a time range: everything that `DurationText.moment` accepts, as well
/// as `now`, `yesterday`, `today`, `tomorrow` and a time of day such as `06:00`.
package struct MomentText {
  /// Whether durations and times of day refer to the past or the future.
  package enum Direction { case past, future }

  let direction: Direction
  let now: Instant
  /// The current wall clock time, stored as if it were UTC.
  let wall: Instant

  /// Returns a parser for this machine's time zone.
  package static func local(_ direction: Direction, now: Instant = TimeText.now()) -> MomentText {
    MomentText(direction: direction, now: now, wall: TimeText.wall(now))
  }

  /// Returns a parser for a schedule's time zone, which uses the cluster's zone data.
  static func inZone(
    _ zone: String, _ direction: Direction, on cluster: Cluster
  ) async throws -> MomentText {
    var everySecond = Schedule(zone: zone)
    everySecond.timing = .cron("* * * * * *")
    let preview: PreviewScheduleResponse = try await cluster.read(
      Methods.ScheduleService.previewSchedule,
      PreviewScheduleRequest(definition: everySecond, count: 1))
    let now = TimeText.now()
    return MomentText(
      direction: direction, now: now, wall: now + (preview.items.first?.utcOffset ?? .zero))
  }

  /// - Parameter isEnd: whether the text ends a forecast, in which case `tomorrow` includes that
  ///   day. Otherwise the name of a day means the midnight at which it begins.
  package func read(_ text: String, _ flag: String, isEnd: Bool = false) throws(Problem) -> Moment {
    guard let moment = moment(text, isEnd: isEnd), MomentText.years.contains(moment.local) else {
      let duration = direction == .past ? "24h (ago), yesterday" : "12h (from now), tomorrow"
      throw Problem(
        "\(flag): invalid time '\(text)'",
        hint: """
          use a duration or a time, such as \(duration), 06:00, 2027-03-27, 2027-03-27T02:30 or \
          2027-03-27T02:30+01:00
          """,
        status: .usage)
    }
    return moment
  }

  /// The range of the API's timestamps: the years 1 to 9999.
  private static let years = Instant(seconds: -62_135_596_800)..<Instant(seconds: 253_402_300_800)
  private static let day = TimeSpan.hours(24)

  private func moment(_ text: String, isEnd: Bool) -> Moment? {
    let midnight = Instant(seconds: wall.seconds.flooredQuotient(dividingBy: 86_400) * 86_400)
    let word = text.lowercased()
    if word == "now" { return .instant(now) }
    if let days = ["yesterday": -1, "today": 0, "tomorrow": 1][word] {
      return .wall(midnight + MomentText.day * Int64(days + (isEnd ? 1 : 0)))
    }
    if let duration = DurationText.parse(text) {
      return .instant(direction == .past ? now - duration : now + duration)
    }
    let clock = text.dropFirst().first == ":" ? "0" + text : text
    switch DurationText.moment("1970-01-01T" + clock, now: now) {
    case .wall(let time): return .wall(nearest(time, to: wall))
    case .instant(let time): return .instant(nearest(time, to: now))
    case nil: return DurationText.moment(text, now: now)
    }
  }

  /// Returns the previous or next instant that is a whole number of days from `time`.
  private func nearest(_ time: Instant, to reference: Instant) -> Instant {
    let days = (reference - time).microseconds.flooredQuotient(
      dividingBy: MomentText.day.microseconds)
    return time + MomentText.day * (direction == .past ? days : days + 1)
  }
}

extension Problem {
  /// Rejects an empty range.
  static func check(
    from start: Instant, _ startFlag: String, until end: Instant
  ) throws(Problem) {
    guard start >= end else { return }
    throw Problem(
      "\(startFlag) (\(TimeText.utc(start))) is not before --until (\(TimeText.utc(end)))",
      hint: "a range includes its start but not its end", status: .usage)
  }
}

extension Moment {
  /// The instant in this machine's time zone, which tables also use.
  package var local: Instant {
    switch self {
    case .instant(let time): time
    case .wall(let time): TimeText.instant(wall: time)
    }
  }

  /// Returns the instant in a time zone, using the cluster's zone data; an empty zone means UTC. As
  /// in schedules, a time that daylight saving skips becomes the instant right after the gap, and a
  /// time that occurs twice means its first occurrence.
  func resolved(in zone: String, on cluster: Cluster) async throws -> Instant {
    guard case .wall(let wall) = self else { return local }
    if zone.isEmpty || zone == "UTC" { return wall }
    // To use the cluster's zone data, preview a schedule that runs once a year at that time.
    let clock = wall.description
    let fields = clock.split { "-T:.Z".contains($0) }.compactMap { Int($0) }
    let cron = "\(fields[5]) \(fields[4]) \(fields[3]) \(fields[2]) \(fields[1]) ?"
    var schedule = Schedule(zone: zone)
    schedule.timing = .cron(cron)
    let preview: PreviewScheduleResponse = try await cluster.read(
      Methods.ScheduleService.previewSchedule,
      PreviewScheduleRequest(definition: schedule, afterTime: wall - .hours(48), count: 1))
    guard let item = preview.items.first, let due = item.dueTime, due < wall + .hours(48) else {
      throw Problem(
        "cannot convert \(clock.prefix(16)) to a time in \(zone)",
        hint: "add an offset, such as 02:30+01:00",
        status: .usage)
    }
    if !item.note.isEmpty { Terminal.printError("\(clock.prefix(10)), \(zone): \(item.note)") }
    return due + .microseconds(wall.microseconds - wall.seconds * 1_000_000)
  }
}
