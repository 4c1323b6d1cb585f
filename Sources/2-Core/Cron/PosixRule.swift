import Units

/// The rule in the footer of a TZif file. It is a POSIX TZ string, with the extension of RFC 8536
/// that allows hours from -167 to 167.
struct PosixRule: Hashable, Sendable {
  /// The day of the year and the time of day at which the clocks change.
  struct Change: Hashable, Sendable {
    enum Day: Hashable, Sendable {
      /// `Jn`: a day from 1 to 365, where February 29 is never counted.
      case julian(Int)
      /// `n`: a day from 0 to 365, where February 29 is counted.
      case ordinal(Int)
      /// `Mm.w.d`: a weekday in a week of a month. Week 5 means the last week.
      case weekday(month: Int, week: Int, weekday: Int)
    }
    var day: Day
    /// Seconds after midnight, on the clock that applies before the change. The time may fall on
    /// another day.
    var time: Int64
  }

  var standard: Zone.LocalType
  var daylight: Zone.LocalType?
  /// The start and the end of daylight saving time. Both are nil if `daylight` is nil.
  var begins: Change?
  var ends: Change?

  /// Returns the segment that contains `second`. The segment begins no earlier than `earliest`.
  func segment(at second: Int64, from earliest: Int64) -> Zone.Segment {
    guard let daylight, let begins, let ends else {
      return segment(standard, earliest, .max)
    }
    let year = CivilDate(
      daysSinceEpoch: (second + standard.offset).flooredQuotient(
        dividingBy: 86_400)
    ).year
    // Include the adjacent years, because a change may fall up to a week outside its own year.
    var changes: [(at: Int64, toDaylight: Bool)] = []
    for candidate in (year - 2)...(year + 2) {
      changes.append((begins.second(in: candidate) - standard.offset, true))
      changes.append((ends.second(in: candidate) - daylight.offset, false))
    }
    // If both changes fall on the same second, daylight saving time applies all year.
    changes.sort { ($0.at, $0.toDaylight ? 1 : 0) < ($1.at, $1.toDaylight ? 1 : 0) }
    let after = changes.firstIndex { $0.at > second } ?? changes.count
    precondition(
      after > 0 && after < changes.count, "the changes of five years must enclose the second")
    return segment(
      changes[after - 1].toDaylight ? daylight : standard,
      max(earliest, changes[after - 1].at), changes[after].at)
  }

  private func segment(_ type: Zone.LocalType, _ start: Int64, _ end: Int64) -> Zone.Segment {
    Zone.Segment(
      start: start, end: end, offset: type.offset, isDaylight: type.isDaylight,
      abbreviation: type.abbreviation)
  }
}

extension PosixRule.Change {
  /// Returns the wall time of the change in `year`, in seconds since 1970-01-01T00:00 local time.
  func second(in year: Int64) -> Int64 {
    let newYear = CivilDate(year: year, month: 1, day: 1).daysSinceEpoch
    let days: Int64
    switch day {
    case .julian(let number):
      let leaps = CivilDate(year: year, month: 2, day: 1).daysInMonth == 29
      days = newYear + Int64(number - 1) + (leaps && number >= 60 ? 1 : 0)
    case .ordinal(let number): days = newYear + Int64(number)
    case .weekday(let month, let week, let weekday):
      let first = CivilDate(year: year, month: month, day: 1)
      var dayOfMonth = 1 + (weekday - first.weekday + 7) % 7 + (week - 1) * 7
      if dayOfMonth > first.daysInMonth { dayOfMonth -= 7 }
      days = first.daysSinceEpoch + Int64(dayOfMonth - 1)
    }
    return days * 86_400 + time
  }
}

// MARK: Reading

extension PosixRule {
  /// Parses the text between the two line breaks of the footer.
  init(_ footer: ArraySlice<UInt8>) throws(ZoneError) {
    var scanner = Scanner(rest: footer)
    let text = String(decoding: footer, as: UTF8.self)
    func malformed() -> ZoneError {
      ZoneError(.malformed, "cannot parse the time zone rule '\(text)'")
    }

    guard let name = scanner.name(), let west = scanner.time() else { throw malformed() }
    standard = Zone.LocalType(offset: -west, isDaylight: false, abbreviation: name)
    guard abs(standard.offset) <= Zone.maxOffset else { throw malformed() }
    if scanner.rest.isEmpty { return }

    guard let daylightName = scanner.name() else { throw malformed() }
    var offset = standard.offset + 3_600
    if scanner.rest.first != UInt8(ascii: ",") {
      guard let west = scanner.time() else { throw malformed() }
      offset = -west
    }
    guard abs(offset) <= Zone.maxOffset else { throw malformed() }
    daylight = Zone.LocalType(offset: offset, isDaylight: true, abbreviation: daylightName)
    guard scanner.skip(","), let begins = scanner.change(), scanner.skip(","),
      let ends = scanner.change(), scanner.rest.isEmpty
    else { throw malformed() }
    self.begins = begins
    self.ends = ends
  }

  private struct Scanner {
    var rest: ArraySlice<UInt8>

    mutating func skip(_ character: Unicode.Scalar) -> Bool {
      guard rest.first == UInt8(ascii: character) else { return false }
      rest.removeFirst()
      return true
    }

    /// Parses a zone abbreviation, such as `CET` or `<+0330>`.
    mutating func name() -> String? {
      let quoted = skip("<")
      let name = rest.prefix { byte in
        let letter = (0x41...0x5A).contains(byte & 0xDF)
        let more = (0x30...0x39).contains(byte) || byte == 0x2B || byte == 0x2D
        return letter || (quoted && more)
      }
      rest = rest.dropFirst(name.count)
      guard name.count >= 3, !quoted || skip(">") else { return nil }
      return String(decoding: name, as: UTF8.self)
    }

    mutating func number(_ range: ClosedRange<Int>) -> Int? {
      let digits = rest.prefix { (0x30...0x39).contains($0) }
      guard (1...3).contains(digits.count) else { return nil }
      rest = rest.dropFirst(digits.count)
      let value = digits.reduce(0) { $0 * 10 + Int($1 - 0x30) }
      return range.contains(value) ? value : nil
    }

    /// Parses `[+-]hh[:mm[:ss]]` and returns it in seconds.
    mutating func time() -> Int64? {
      let negative = skip("-")
      if !negative { _ = skip("+") }
      guard let hours = number(0...167) else { return nil }
      var seconds = Int64(hours) * 3_600
      if skip(":") {
        guard let minutes = number(0...59) else { return nil }
        seconds += Int64(minutes) * 60
        if skip(":") {
          guard let more = number(0...59) else { return nil }
          seconds += Int64(more)
        }
      }
      return negative ? -seconds : seconds
    }

    mutating func change() -> Change? {
      let day: Change.Day
      if skip("J") {
        guard let number = number(1...365) else { return nil }
        day = .julian(number)
      } else if skip("M") {
        guard let month = number(1...12), skip("."), let week = number(1...5), skip("."),
          let weekday = number(0...6)
        else { return nil }
        day = .weekday(month: month, week: week, weekday: weekday)
      } else {
        guard let number = number(0...365) else { return nil }
        day = .ordinal(number)
      }
      guard skip("/") else { return Change(day: day, time: 7_200) }
      guard let time = time() else { return nil }
      return Change(day: day, time: time)
    }
  }
}
