import Messages
import Testing
import Units

@testable import Control

/// Text for people: tables, time spans, points in time, and suggestions for mistyped words.
@Suite struct TextTests {
  @Test func columnsAreAsWideAsTheirWidestCell() {
    var table = Table([.init("NAME"), .init("COUNT", .right), .init("WHY")])
    table.add(["a", "1", ""])
    table.add(["longer", "1,234", "busy"])
    #expect(table.lines == ["NAME    COUNT  WHY", "a           1", "longer  1,234  busy"])
  }

  /// Control characters in a handler's error must not reach the terminal of the person who lists
  /// it.
  @Test func escapesControlCharactersInCells() {
    var table = Table([.init("WHY")])
    table.add(["\u{1B}[31mdisk\nfull\u{9B}0m"])
    #expect(table.lines == ["WHY", "\\x1b[31mdisk\\x0afull\\x9b0m"])
    #expect(LogText.printableLines("a\tb\nc\u{7}") == "a\tb\nc\\x07")
  }

  @Test func joinsThePiecesOfARedrawnLine() {
    // A worker stores such a line in adjacent pieces. Only the last piece is followed by a line
    // end.
    var offset: UInt64 = 0
    func line(_ text: String, ends: Bool) -> LogLine {
      defer { offset += UInt64(text.utf8.count) + (ends ? 1 : 0) }
      return LogLine(offset: offset, stream: .stdout, text: text)
    }
    func shown(_ lines: [LogLine]) -> [String] {
      var joiner = RedrawnLineJoiner()
      return (lines.flatMap { joiner.add($0) } + joiner.finish()).map {
        LogText.newest(of: $0.text)
      }
    }
    let first = [
      line("start", ends: true), line("\rcopied 20 %", ends: false),
      line("\rcopied 40 %\rcopied 60 %", ends: false),
    ]
    #expect(shown(first) == ["start", "copied 60 %"])
    let last = [line("\rcopied 100 %", ends: false), line("", ends: true), line("end", ends: true)]
    #expect(shown(first + last) == ["start", "copied 100 %", "end"])
    // The carriage return may also follow the text. The second `10 %` is a line of its own.
    let behind = [
      line("10 %\r", ends: false), line("90 %\r", ends: true), line("10 %\r", ends: true),
    ]
    #expect(shown(behind) == ["90 %", "10 %"])
  }

  @Test func narrowsTheWidestColumnsFirst() {
    var table = Table([.init("JOB"), .init("WHY")], width: 20)
    table.add(["0123456789ABC", "no worker has that label"])
    #expect(table.lines == ["JOB        WHY", "01234567…  no worke…"])
    // A column keeps at least eight characters. The line may then be too long, but it remains
    // useful.
    table.width = 4
    #expect(table.lines == ["JOB       WHY", "0123456…  no work…"])
  }

  @Test func neverCutsAnID() {
    var table = Table([.init("ID"), .init("WHY")], width: 24)
    table.add(["0123456789ABC", "no worker has that label"])
    #expect(table.lines.last == "0123456789ABC  no worke…")
  }

  @Test(
    arguments: [
      (0, "0 µs"), (999, "999 µs"), (1_000, "1 ms"), (99_999, "99 ms"), (310_000, "0.31 s"),
      (1_005_000, "1.01 s"), (9_999_999, "10.00 s"), (12_000_000, "12 s"), (99_000_000, "99 s"),
      (100_000_000, "1m"), (3_600_000_000, "1h"), (11_100_000_000, "3h 5m"),
      (172_800_000_000, "2d"), (187_200_000_000, "2d 4h"), (-5, "0 µs"),
    ] as [(Int64, String)])
  func formatsTimeSpans(_ microseconds: Int64, _ text: String) {
    #expect(TimeText.duration(.microseconds(microseconds)) == text)
  }

  @Test(
    arguments: [
      ("250ms", 250_000), ("10s", 10_000_000), ("1h30m", 5_400_000_000), ("7d", 604_800_000_000),
      ("2w", 1_209_600_000_000), ("15us", 15), ("0s", 0),
    ] as [(String, Int64)])
  func parsesTimeSpans(_ text: String, _ microseconds: Int64) {
    #expect(DurationText.parse(text) == .microseconds(microseconds))
  }

  @Test(
    arguments: [
      ("90s", 90, .second), ("1h30m", 5_400, .second), ("6h", 21_600, .second), ("1d", 1, .day),
      ("2w", 2, .week), ("1mo", 1, .month), ("3y", 3, .year),
    ] as [(String, UInt32, Interval.Unit)])
  func parsesIntervals(_ text: String, _ every: UInt32, _ unit: Interval.Unit) {
    #expect(Timing.interval(text) == Interval(every: every, unit: unit))
  }

  @Test(arguments: [
    "", "0d", "-1d", "mo", "1mo2d", "1d12h", "2w3d", "500ms", "9999999999s", "4294967296y",
  ])
  func refusesInvalidIntervals(_ text: String) { #expect(Timing.interval(text) == nil) }

  @Test(arguments: ["", "5", "5q", "s", "-5s", "1.5h", "5 s", "٣s", "99999999999999999999s"])
  func refusesInvalidTimeSpans(_ text: String) { #expect(DurationText.parse(text) == nil) }

  @Test(
    arguments: [
      ("2027-03-27T02:30:05.25Z", 1_806_114_605_250_000),
      ("2027-03-27T02:30:00+02:00", 1_806_107_400_000_000), ("24h", -86_400_000_000),
    ] as [(String, Int64)])
  func parsesMoments(_ text: String, _ microseconds: Int64) {
    #expect(
      DurationText.moment(text, now: .epoch) == .instant(Instant(microseconds: microseconds)))
  }

  @Test(
    arguments: [
      ("2027-03-27", 1_806_105_600_000_000), ("2027-03-27T02:30", 1_806_114_600_000_000),
      ("2027-03-27 02:30:05", 1_806_114_605_000_000),
    ] as [(String, Int64)])
  func momentWithoutAZoneIsLocalTime(_ text: String, _ microseconds: Int64) throws {
    let moment = try #require(DurationText.moment(text, now: .epoch))
    #expect(moment == .wall(Instant(microseconds: microseconds)))
    // Tables show the same time, whatever the time zone of this machine is.
    let shown = TimeText.moment(moment.local, now: .epoch)
    #expect(shown.hasPrefix("2027 Mar 27 0\(text.count > 10 ? "2:30" : "0:00")"))
  }

  @Test(arguments: [
    "2027-02-30", "2027-13-01", "2027-3-1", "2027-03-27T24:00", "2027-03-27T02:30x", "yesterday",
  ])
  func refusesInvalidMoments(_ text: String) {
    #expect(DurationText.moment(text, now: .epoch) == nil)
  }

  @Test(
    arguments: [
      (600, .second, "every 10 minutes"), (7_200, .second, "every 2 hours"),
      (90, .second, "every 90 seconds"), (60, .minute, "every hour"), (36, .hour, "every 36 hours"),
      (14, .day, "every 2 weeks"), (1, .week, "every week"), (12, .month, "every year"),
    ] as [(UInt32, Interval.Unit, String)])
  func intervalHasItsLargestUnit(_ count: UInt32, _ unit: Interval.Unit, _ expected: String) {
    var schedule = Schedule()
    schedule.timing = .interval(Interval(every: count, unit: unit))
    #expect(ScheduleText.timing(schedule) == expected)
  }

  @Test func formatsNumbersAndIDs() {
    #expect(
      [0, 999, 1_000, 184_202, .max].map { NumberText.grouped($0) }
        == ["0", "999", "1,000", "184,202", "18,446,744,073,709,551,615"])
    #expect(NumberText.short("000000001K7KF") == "…1K7KF")
    #expect(NumberText.short("n1") == "n1")
  }

  @Test func problemShowsExcerptHintAndCode() {
    let problem = Problem(
      "minute 61 is out of range 0–59", excerpt: ["61 2 * * *", "^^"],
      hint: "for 02:01 write '1 2 * * *'", code: "INVALID_ARGUMENT, CRON_OUT_OF_RANGE",
      status: .data)
    #expect(
      problem.text == """
        error: minute 61 is out of range 0–59
          61 2 * * *
          ^^
        hint: for 02:01 write '1 2 * * *'  (INVALID_ARGUMENT, CRON_OUT_OF_RANGE)
        """)
  }
}

/// The archive of a module's files.
@Suite struct TarTests {
  /// The expected hash is that of the archive that Python's `tarfile` writes (`USTAR_FORMAT`,
  /// owners and times left out).
  @Test func archiveEqualsThatOfPython() {
    func archive() -> Bytes {
      var tar = TarWriter()
      tar.add("module.json", Bytes("{\"name\":\"m\"}\n".utf8), isExecutable: false)
      tar.add("jobs/a.sh", Bytes("#!/bin/sh\necho a\n".utf8), isExecutable: true)
      tar.add("empty", [], isExecutable: false)
      tar.add(
        String(repeating: "d", count: 99) + "/" + String(repeating: "f", count: 99),
        Bytes(repeating: 120, count: 512), isExecutable: false)
      return tar.finish()
    }
    #expect(archive() == archive())
    #expect(archive().count == 4 * 512 + 3 * 512 + 1_024)
    #expect(
      ContentHash(of: archive()).description
        == "dda171b52b30a47e56b88f800dc637416ff8e02467f9c8dbb670f4f23b8cd190")
  }

  @Test func refusesPathsThatDoNotFit() {
    #expect(TarWriter.split("a/b").map { $0.name } == "a/b")
    let long = String(repeating: "d", count: 120) + "/" + String(repeating: "f", count: 100)
    #expect(TarWriter.split(long).map { $0.prefix.count } == 120)
    #expect(TarWriter.split(String(repeating: "f", count: 101)) == nil)
    #expect(TarWriter.split(String(repeating: "d", count: 156) + "/f" + long) == nil)
  }
}
