import Definitions
public import Units

/// The days of a calendar, parsed from lines such as `2027-12-24` and `12-24..01-02 Winter break`.
public struct CalendarDays: Hashable, Sendable {
  private struct Entry: Hashable, Sendable {
    /// Days as numbers of the form `YYYYMMDD`. The year 0 means every year.
    var days: ClosedRange<Int64>
    var name: String
  }

  /// Sorted and non-overlapping.
  private var entries: [Entry] = []

  static let maxCount = 2_000
  private static let maxLineBytes = 128
  private static let year: Int64 = 10_000

  init(_ lines: [String], _ field: String) throws(Refusal) {
    guard lines.count <= Self.maxCount else {
      throw .tooMany(field, count: lines.count, maximum: Self.maxCount)
    }
    var given: [Entry] = []
    for (index, line) in lines.enumerated() {
      let field = "\(field)[\(index)]"
      try Bounds.check(text: line, field, Self.maxLineBytes)
      let dates = Bytes(line.utf8.prefix { $0 != UInt8(ascii: " ") })
      let name = String(decoding: line.utf8.dropFirst(dates.count + 1), as: UTF8.self)
      let parts = dates.split(separator: UInt8(ascii: "."), omittingEmptySubsequences: false)
      guard parts.count == 1 || parts.count == 3 && parts[1].isEmpty,
        let first = Self.day(parts[0]), let last = Self.day(parts[parts.count - 1]),
        (first < Self.year) == (last < Self.year), first <= last || first < Self.year
      else { throw .calendar(CalendarRefusal(.badDay, line, field: field)) }
      let ranges = first <= last ? [first...last] : [first...1231, 101...last]
      given += ranges.map { Entry(days: $0, name: name) }
    }
    for entry in given.sorted(by: { $0.days.lowerBound < $1.days.lowerBound }) {
      let start = max(entry.days.lowerBound, (entries.last?.days.upperBound ?? 0) + 1)
      guard start <= entry.days.upperBound else { continue }
      entries.append(Entry(days: start...entry.days.upperBound, name: entry.name))
    }
  }

  /// Returns whether the name in a line looks like the end of a range that was written with spaces,
  /// as in `2027-12-20 .. 2027-12-31` or `12-20 to 12-31`.
  static func isSpacedRange(_ line: String) -> Bool {
    func isDigit(_ byte: UInt8) -> Bool { byte &- UInt8(ascii: "0") < 10 }
    let first = Bytes(line.utf8.prefix { $0 != UInt8(ascii: " ") })
    let name = Bytes(line.utf8.dropFirst(first.count))
    guard let start = name.firstIndex(where: isDigit) else { return false }
    let link = name[..<start].filter { $0 > 0x20 }
    if link.starts(with: "..".utf8), link.allSatisfy({ $0 == UInt8(ascii: ".") }) { return true }
    let last = name[start...].prefix { isDigit($0) || $0 == UInt8(ascii: "-") }
    let links = ["", "-", "--", "–", "—", "…", "/", "to", "until", "through"]
    return links.contains { $0.utf8.elementsEqual(link) } && day(last) != nil
      && !first.starts(with: last)
  }

  public var isEmpty: Bool { entries.isEmpty }

  /// Returns the name of the entry that contains the date. The result is empty if the entry has no
  /// name, and nil if no entry contains the date.
  public func name(of date: CivilDate) -> String? {
    let day = Int64(date.month * 100 + date.day)
    return name(of: date.year * Self.year + day) ?? name(of: day)
  }

  private func name(of day: Int64) -> String? {
    let index = entries.lowerBound(where: { $0.days.upperBound < day })
    return index < entries.count && entries[index].days.contains(day) ? entries[index].name : nil
  }

  private static func day(_ text: ArraySlice<UInt8>) -> Int64? {
    let shape = text.count == 5 ? "00-00" : "0000-00-00"
    guard text.count == shape.utf8.count else { return nil }
    var number: Int64 = 0
    for (byte, wanted) in zip(text, shape.utf8) where byte != wanted || byte != UInt8(ascii: "-") {
      guard wanted == UInt8(ascii: "0"), byte &- wanted < 10 else { return nil }
      number = number * 10 + Int64(byte - wanted)
    }
    let (month, day) = (Int(number / 100 % 100), Int(number % 100))
    guard (1...12).contains(month), (1...31).contains(day) else { return nil }
    // A recurring day is checked in a leap year, so that February 29 is valid.
    let date = CivilDate(year: text.count == 5 ? 2_000 : number / year, month: month, day: day)
    return date.year > 0 && CivilDate(daysSinceEpoch: date.daysSinceEpoch) == date ? number : nil
  }
}
