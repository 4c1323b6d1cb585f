internal import Messages
internal import Units

/// A moment as it was typed.
enum Moment: Hashable {
  case instant(Instant)
  /// A wall clock time, stored as if it were UTC. Which moment it is depends on a zone.
  case wall(Instant)

  /// The moment in this machine's zone, which tables use too.
  var local: Instant {
    switch self {
    case .instant(let time): time
    case .wall(let time): TimeText.instant(wall: time)
    }
  }

  /// The moment in a zone, by the cluster's zone data; empty is UTC. As in schedules, a time that a
  /// change of clocks skips is the moment right after the gap, and of a time that occurs twice the
  /// first counts.
  func resolved(in zone: String, on cluster: Cluster) async throws -> Instant {
    guard case .wall(let wall) = self else { return local }
    if zone.isEmpty || zone == "UTC" { return wall }
    // The cluster's own zone data decides: this previews a schedule that is due once a year at that
    // time.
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
        "\(clock.prefix(16)) cannot be placed in \(zone)",
        hint: "give it with an offset: 02:30+01:00",
        status: .usage)
    }
    if !item.note.isEmpty { Terminal.printError("\(clock.prefix(10)), \(zone): \(item.note)") }
    return due + .microseconds(wall.microseconds - wall.seconds * 1_000_000)
  }
}

/// Spans and moments as people type them.
enum DurationText {
  /// Reads `250ms`, `10s`, `5m`, `24h`, `7d`, and sums such as `1h30m`. Nil for anything else.
  static func parse(_ text: String) -> TimeSpan? { TimeSpan(text: text) }

  /// - Parameter flag: the flag or the field, for the error.
  static func read(_ text: String, _ flag: String) throws(Problem) -> TimeSpan {
    guard let duration = text == "0" ? .zero : parse(text.filter { $0 != " " }) else {
      throw Problem(
        "\(flag): '\(Table.cut(text, to: 80))' is no time span",
        hint: "write a whole number and its unit, as in 90s, 5m, 1h30m or 7d", status: .usage)
    }
    return duration
  }

  /// As `parse` reads it, without rounding: `1h30m`.
  static func exact(_ duration: TimeSpan) -> String { duration.exactText }

  /// Reads `2027-03-27`, `2027-03-27T02:30`, `2027-03-27T02:30:00[.123456][Z|±hh:mm]`, or a span before
  /// `now` such as `24h`. Nil for anything else.
  static func moment(_ text: String, now: Instant) -> Moment? {
    if let duration = parse(text) { return .instant(now - duration) }
    var rest = Substring(text)
    func number(_ width: Int) -> Int64? {
      let digits = rest.prefix(width)
      guard digits.count == width, digits.allSatisfy({ $0.isASCII && $0.isNumber }) else {
        return nil
      }
      rest = rest.dropFirst(width)
      return Int64(digits)
    }
    func skip(_ letters: String) -> Bool {
      guard let first = rest.first, letters.contains(first) else { return false }
      rest = rest.dropFirst()
      return true
    }
    guard let year = number(4), skip("-"), let month = number(2), skip("-"), let day = number(2),
      (1...12).contains(month), (1...31).contains(day)
    else { return nil }
    let date = CivilDate(year: year, month: Int(month), day: Int(day))
    guard CivilDate(daysSinceEpoch: date.daysSinceEpoch) == date else { return nil }
    var microseconds: Int64 = 0
    var seconds = date.daysSinceEpoch * 86_400
    var hasOffset = false
    if skip("Tt ") {
      guard let hour = number(2), skip(":"), let minute = number(2), hour < 24, minute < 60 else {
        return nil
      }
      seconds += hour * 3_600 + minute * 60
      if skip(":") {
        guard let second = number(2), second < 60 else { return nil }
        seconds += second
        if skip(".") {
          let digits = rest.prefix { $0.isASCII && $0.isNumber }
          guard (1...9).contains(digits.count) else { return nil }
          rest = rest.dropFirst(digits.count)
          let padded = String((digits + "000000").prefix(6))
          microseconds = Int64(padded) ?? 0
        }
      }
      if skip("Zz") {
        hasOffset = true
      } else if let sign = rest.first, sign == "+" || sign == "-" {
        rest = rest.dropFirst()
        guard let hours = number(2), skip(":"), let minutes = number(2) else { return nil }
        hasOffset = true
        seconds -= (sign == "-" ? -1 : 1) * (hours * 3_600 + minutes * 60)
      }
    }
    guard rest.isEmpty else { return nil }
    let time = Instant(microseconds: seconds * 1_000_000 + microseconds)
    return hasOffset ? .instant(time) : .wall(time)
  }
}
