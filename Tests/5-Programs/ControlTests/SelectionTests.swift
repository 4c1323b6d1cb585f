import ArgumentParser
import Messages
import Testing
import Units

@testable import Control
@testable import ControlMain

/// From flags to filters, and the search that follows.
@Suite struct SelectionTests {
  /// 2027-03-27T23:30:00Z, where the wall clock is two hours ahead: 01:30 on the 28th.
  static let now = Instant(seconds: 1_806_190_200)

  static func moments(_ direction: MomentText.Direction) -> MomentText {
    MomentText(direction: direction, now: now, wall: now + .hours(2))
  }

  private func filter(_ flags: [String]) async throws -> String {
    let selection = try await ExecutionList.asyncParse(flags).selection
    try selection.refuseEmptyValues()
    return FilterText.all(
      try selection.terms(states: selection.states(), moments: SelectionTests.moments(.past)))
  }

  @Test(
    arguments: [
      (["--state", "failed"], #"state = "FAILED""#),
      (
        ["--state", "failed, Timeout", "--state", "FAILED"],
        #"(state = "FAILED" OR state = "TIMEOUT")"#
      ),
      (
        ["--label", "a=1", "--label", "b=x=y", "--label", "a="],
        #"(labels.a = "1" OR labels.a = "") AND labels.b = "x=y""#
      ),
      (["--error", #"x" OR job != "\"#], #"error : "x\" OR job != \"\\""#),
      (["--error", "\"\u{301}"], "error : \"\\\"\u{301}\""),
      (
        ["--dead-letters", "--filter", "priority = 1 OR priority = 2"],
        "priority = 1 OR priority = 2 AND dead_letter = true"
      ),
      (
        ["--since", "2027-03-27T02:30+01:00", "--until", "90m"],
        #"create_time >= "2027-03-27T01:30:00Z" AND create_time < "2027-03-27T22:00:00Z""#
      ),
    ] as [([String], String)])
  func flagsBecomeAFilter(_ flags: [String], _ expected: String) async throws {
    #expect(try await filter(flags) == expected)
  }

  @Test(arguments: [
    ["--state", "sleepy"], ["--state", ""], ["--state", "state-unspecified"], ["--label", "rack"],
    ["--label", "=b4"], ["--label", "a OR job:x=1"], ["--job", ""], ["--job", "a,"],
    ["--error", ""], ["--error", "*"], ["--queue", ""], ["--filter", " "], ["--since", ""],
    ["--until", "soon"],
    ["--since", "1h", "--until", "2h"], ["--since", "9999999w"],
  ])
  func anOperationRefusesFlagsThatSelectOtherwiseThanMeant(_ flags: [String]) async {
    let problem = await #expect(throws: Problem.self) { try await filter(flags) }
    #expect(problem?.status == .usage)
  }

  @Test(
    arguments: [
      ("now", .past, "2027-03-27T23:30:00Z"), ("12h", .past, "2027-03-27T11:30:00Z"),
      ("12h", .future, "2027-03-28T11:30:00Z"), ("today", .past, "wall 2027-03-28T00:00:00Z"),
      ("Yesterday", .past, "wall 2027-03-27T00:00:00Z"),
      ("tomorrow", .future, "wall 2027-03-29T00:00:00Z"),
      ("06:00", .past, "wall 2027-03-27T06:00:00Z"), ("6:00", .future, "wall 2027-03-28T06:00:00Z"),
      ("01:30", .past, "wall 2027-03-28T01:30:00Z"),
      ("01:30", .future, "wall 2027-03-29T01:30:00Z"),
      ("23:45Z", .future, "2027-03-27T23:45:00Z"), ("00:15+02:00", .past, "2027-03-27T22:15:00Z"),
      ("2027-01-02", .future, "wall 2027-01-02T00:00:00Z"), ("24:00", .future, nil),
      ("6", .future, nil), ("", .past, nil),
    ] as [(String, MomentText.Direction, String?)])
  func readsMoments(_ text: String, _ direction: MomentText.Direction, _ expected: String?) {
    let read: String? =
      switch try? SelectionTests.moments(direction).read(text, "--at") {
      case .instant(let time): TimeText.utc(time)
      case .wall(let time): "wall \(TimeText.utc(time))"
      case nil: nil
      }
    #expect(read == expected)
  }

  @Test func aTimeOfDayIsWithinADayOnItsSideOfNow() throws {
    for step in 0..<2_000 as Range<Int64> {
      let now = SelectionTests.now + .seconds(step * 7_919)
      let text = String("\(Instant(seconds: step * 104_729))".dropFirst(11))
      let past = try MomentText(direction: .past, now: now, wall: now).read(text, "").local
      let future = try MomentText(direction: .future, now: now, wall: now).read(text, "").local
      #expect(past <= now && now < future && future - past == .hours(24), "\(text) at \(now)")
    }
  }

  @Test func forecastIncludesTheNamedDayAndCountsATimeOfDayFromItsStart() async throws {
    let now = Instant(seconds: 1_810_000_000)
    let day = try await ScheduleForecast.asyncParse(["--until", "tomorrow"]).range(now: now)
    #expect(day.end - now > .hours(24) && day.end - now <= .hours(48))
    for hour in 0..<24 as Range<Int64> {
      let night = try await ScheduleForecast.asyncParse(["--from", "22:00", "--until", "06:00"])
        .range(now: now + .hours(hour))
      #expect(night.end - night.start == .hours(8))
    }
  }

  @Test func searchGoesOnAfterShortPagesUntilItsTimeIsUsed() throws {
    var search = ExecutionPager(limit: 5, patience: .seconds(3))
    var page = ListExecutionsResponse(executions: [Execution(id: "A")], nextPageToken: "T.1")
    // A slow page that is not short is no search.
    search.add(page, took: .seconds(9))
    page.note = ListNote(stoppedEarly: true, scanned: 20_000)
    search.add(page, took: .seconds(2))
    #expect(!search.isOver && search.pageSize == 3)
    var ending = search
    search.add(page, took: .seconds(2))
    #expect(search.isOver)
    let problem = try #require(search.problem(now: SelectionTests.now))
    #expect(problem.status == .tryAgain && problem.message.contains("40,000 examined, 3 found"))
    let place = try ExecutionPager.read(
      place: String(try #require(problem.hint).split(separator: " ")[2]))
    #expect(place.now == SelectionTests.now && place.token == "T.1")

    page.nextPageToken = ""
    ending.add(page, took: .seconds(2))
    #expect(ending.isOver && ending.problem(now: SelectionTests.now) == nil)
  }

  @Test func refusedFilterIsShownWithItsPlace() {
    var problem = Problem(
      "filter: no such field", code: "INVALID_ARGUMENT, FILTER_SYNTAX",
      status: .data)
    problem.filterPosition = 15
    #expect(
      problem.showing(filter: #"job = "ü" AND x = 1"#).excerpt
        == [#"job = "ü" AND x = 1"#, "              ^"])
  }

  /// Nothing listens on port 1, so a command that gets as far as the network ends with 2.
  @Test(arguments: [
    ["execution", "cancel"], ["execution", "requeue", "--yes"], ["execution", "discard"],
    ["execution", "cancel", "0000000D80001", "--state", "pending"],
    ["execution", "cancel", "--job", "", "--yes"], ["execution", "list", "--continue", "x"],
    ["queue", "purge", "q", "--filter", "", "--yes"],
    ["queue", "reprioritize", "q", "--priority", "0"],
    ["schedule", "skip", "s", "--next", "0"],
    ["schedule", "skip", "s", "--next", "1", "--at", "6:00"],
    ["schedule", "backfill", "s", "--from", "1d", "--overlap", "buffer-one"],
    ["schedule", "forecast", "--until", "yesterday"], ["operation", "get", "!"],
    ["operation", "list", "--kind", "purges"],
  ])
  func mistakesAreRefusedBeforeAnyCall(_ arguments: [String]) async {
    #expect(await Control.run(arguments + ["--endpoint", "127.0.0.1:1"]) == 64)
  }
}
