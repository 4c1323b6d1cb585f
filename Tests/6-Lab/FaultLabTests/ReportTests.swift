import Testing
import Units

@testable import FaultLab

/// The report as a table, as JSON and as a web page.
struct ReportTests {
  private func report(_ change: (inout RunReport) -> Void = { _ in }) throws -> RunReport {
    var scenario = try Scenario(parsing: "about a <test>\nload enqueue 5/s", path: "s.scenario")
    scenario.tries = 2
    var statistics = Statistics()
    statistics.tries = 2
    statistics.operations = 20
    statistics.acknowledged = 20
    statistics.gaps = [12.5, 40]
    statistics.lost = 0
    statistics.doubled = 0
    let start = Monotonic(nanoseconds: 5_000_000_000)
    let samples = (0..<20).map { number in
      Recorder.Sample(
        due: start + .milliseconds(Int64(number) * 10),
        ended: start + .milliseconds(Int64(number) * 10 + 3), isAcknowledged: true, isWrite: true)
    }
    var report = RunReport(
      scenario: scenario, seed: 7, statistics: statistics, checkers: [("witness", .holds)],
      violations: [], brokenLimits: [], failures: [], notes: [], errors: [],
      marks: [Run.Mark(time: .milliseconds(50), kind: .fault, text: "kill leader: n1 & \"n2\"")],
      history: [], samples: samples, start: start,
      changes: [LeaderWatch.Change(time: start, leader: "n1", term: 2)])
    change(&report)
    return report
  }

  @Test func jsonIsOneLineWithTheStatistics() throws {
    let text = try report().json
    let head =
      #"{"scenario":"s","tries":2,"seed":7,"passed":true,"gap_p50_ms":12.5,"gap_p99_ms":40,"#
      + #""gap_max_ms":40,"start_gap_ms":null,"client_errors":0,"lost":0,"doubled":0,"#
      + #""late_p99_ms":null,"#
    #expect(text.hasPrefix(head), "\(text)")
    #expect(text.contains(#""checkers":{"witness":"ok"}"#))
    #expect(!text.contains("\n"))
  }

  @Test func unmeasuredStatisticsAreNull() throws {
    let unread = try report {
      $0.statistics.lost = nil
      $0.statistics.doubled = nil
      $0.failures = ["the cluster did not recover"]
    }
    #expect(unread.json.contains(#""lost":null,"doubled":null"#))
    #expect(unread.json.contains(#""missed":null,"leases":0,"leases_lost":null"#))
    #expect(unread.table.contains("lost, doubled  –, –"))
    #expect(RunReport.page([unread]).contains("–, –"))
  }

  @Test func negativeNumbersHaveOneSign() {
    #expect(RunReport.text(-2_707.68) == "-2707.7")
    #expect(RunReport.text(-0.04) == "0")
    #expect(RunReport.text(-3) == "-3")
  }

  @Test func brokenLimitViolationAndFailureEachFailTheRun() throws {
    #expect(try report().hasPassed)
    #expect(
      try !report {
        $0.brokenLimits = [RunReport.BrokenLimit(statistic: .gapP99, maximum: 30, was: 40)]
      }
      .hasPassed)
    #expect(try !report { $0.violations = ["witness: no"] }.hasPassed)
    #expect(try !report { $0.failures = ["n1 broke down"] }.hasPassed)
    let table = try report {
      $0.brokenLimits = [RunReport.BrokenLimit(statistic: .gapP99, maximum: 30, was: 40)]
    }
    .table
    #expect(table.contains("LIMIT  gap-p99 is 40 ms, but the limit is 30 ms"))
    #expect(table.hasSuffix("FAILED"))
  }

  @Test func everyFormatShowsErrorsLeasesAndNotes() throws {
    let full = try report {
      $0.errors = [(text: "UNAVAILABLE: <no>", count: 3)]
      $0.notes = ["not injected from outside: kill n1"]
      $0.draws = [
        ("cut", Run.Draw(drawn: 4, effective: 3)), ("kill", Run.Draw(drawn: 2, effective: 2)),
      ]
      $0.statistics.leases = 9
      $0.statistics.leasesLost = 1
      $0.checkers = [("witness", .undecided(2))]
    }
    #expect(full.json.contains(#""errors":[{"text":"UNAVAILABLE: <no>","count":3}]"#))
    #expect(full.json.contains(#""left_out":["not injected from outside: kill n1"]"#))
    #expect(full.json.contains(#""checkers":{"witness":"2 undecided"}"#))
    #expect(full.table.contains("witness 2 undecided"))
    #expect(full.table.contains("cut 4 (3 took effect), kill 2"))
    #expect(
      full.json.contains(
        #""drawn":{"cut":{"drawn":4,"struck":3},"kill":{"drawn":2,"struck":2}}"#))
    #expect(full.table.contains("error  3 × UNAVAILABLE: <no>"))
    let page = RunReport.page([full])
    for text in [
      "9, 1 lost", "3 × UNAVAILABLE: &lt;no&gt;", "not injected from outside: kill n1",
      "witness: 2 undecided",
    ] {
      #expect(page.contains(text), "\(text)")
    }
  }

  @Test func pageIsSelfContained() throws {
    let page = RunReport.page([try report()])
    #expect(page.contains("<svg viewBox="))
    #expect(page.contains("kill leader: n1 &amp; &quot;n2&quot;"))
    #expect(page.contains("a &lt;test&gt;"))
    #expect(page.contains("<title>n1, term 2</title>"))
    // The page loads nothing from elsewhere.
    for word in ["http://", "https://", "<script", "<link", "@import", "url("] {
      #expect(!page.contains(word), "\(word)")
    }
  }

  @Test func escapesTextAndShortensNumbers() {
    #expect(JSONString.quoted("a\"b\\c\n\u{1}") == #""a\"b\\c\n\u0001""#)
    #expect(JSONObject.number(12) == "12")
    #expect(JSONObject.number(0.25) == "0.25")
    #expect(JSONObject.number(-1.5) == "-1.5")
    #expect(RunReport.text(nil) == "–")
  }
}
