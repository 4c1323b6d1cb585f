import Messages
import Testing
import Units

@testable import Console

/// Filters, commands, times and spans as the console writes and reads them.
@Suite struct TextTests {
  @Test func aValueStaysOneTermOfAFilter() {
    for text in awkwardTexts(seed: 3) {
      let terms = [
        FilterText.term("job", text), "(a = 1 AND b = 2)", FilterText.term("error", text, ":"),
      ]
      #expect(FilterText.terms(of: FilterText.all(terms)) == terms)
    }
  }

  @Test(arguments: [
    ("", "state = RUNNING"), ("state = FAILED OR state = TIMEOUT", "state = RUNNING"),
    ("dead_letter = true AND job = a", "job = a AND state = RUNNING"),
    ("state = FAILED OR job = a", "state = FAILED OR job = a AND state = RUNNING"),
    (#"error : "x AND state = y""#, #"error : "x AND state = y" AND state = RUNNING"#),
  ])
  func aTabReplacesOnlyTheState(_ filter: String, _ expected: String) {
    #expect(FilterText.replacingState(in: filter, with: "state = RUNNING") == expected)
  }

  @Test func aCommandQuotesWhatAShellWouldRead() {
    let command = CLICommand("job disable", "a").option("note", "it's $(x)").option("empty", "")
    #expect(command.text == #"clusterctl job disable a --note 'it'\''s $(x)'"#)
    #expect(CLICommand("x", "-a").option("note", "-n").text == "clusterctl x --note=-n -- -a")
    #expect(CLICommand.quoted("'\u{301}").utf8.elementsEqual("''\\''\u{301}'".utf8))
  }

  @Test(arguments: ["2027-03-28T06:00", "2028-02-29T23:59:59Z", "2027-03-28T06:00:00.000250Z"])
  func readsATime(_ text: String) throws {
    let time = try #require(Instant(stamp: text))
    #expect(time.stamp.hasPrefix(text) && Instant(stamp: time.stamp) == time)
  }

  @Test(arguments: [
    "", "6:00", "2027-02-29T06:00", "2027-03-28T24:00", "2027-13-01T00:00",
    "2027-03-28T06:00+01:00",
    "999999-01-01T00:00", "2027-03-999999T999999:999999", "2027-03-28T06:00:0",
  ])
  func refusesWhatIsNoTime(_ text: String) { #expect(Instant(stamp: text) == nil) }

  @Test func anExactSpanIsReadBack() {
    var random = SeededGenerator(seed: 4)
    for _ in 0..<200 {
      let duration = TimeSpan.microseconds(Int64(random.next() >> (20 + random.next() % 44)))
      #expect(TimeSpan(text: duration.exact) == duration)
    }
  }

  @Test(arguments: [(0, "0"), (999, "999"), (1_000, "1,000"), (-123_456, "-123,456")])
  func groupsDigits(_ number: Int, _ expected: String) { #expect(number.grouped == expected) }

  @Test(arguments: [
    ("jobs/-/new", [] as [String]?), ("jobs/new", ["new"]), ("jobs/-", nil), ("jobs/a/b", nil),
    ("schedules/a/b/skip", ["a", "b"]), ("schedules/-/coming", []),
  ])
  func noNameHidesAPage(_ path: String, _ names: [String]?) {
    #expect(Routes.find(path.split(separator: "/").map(String.init))?.names == names)
  }
}
