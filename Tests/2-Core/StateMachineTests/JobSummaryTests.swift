import Messages
import Testing
import Units

@testable import Definitions
@testable import Leader
@testable import Queries
@testable import StateMachine

@Suite struct JobSummaryTests {
  private func run(
    _ node: inout SingleNode, _ job: String, for seconds: Int64 = 1, fails: Bool = false
  ) throws {
    _ = node.enqueue(job)
    _ = node.placeAll()
    let grant = try #require(node.grants.first)
    _ = node.tick(after: .seconds(seconds) - .milliseconds(1))
    _ = fails ? node.fail(grant) : node.complete(grant)
  }

  private func estate() throws -> SingleNode {
    var node = SingleNode()
    node.worker(on: "h")
    node.deploy(files: "v1", jobs: ["well": "a.sh"])
    for name in ["mended", "broken"] { _ = node.job(name) { $0.retry = RetryPolicy(retries: 0) } }
    _ = node.job("off") { ($0.enabled, $0.description) = (false, "Exports the Ledger") }
    _ = node.job("stuck") { $0.placement = Placement(required: "host = away") }
    _ = node.enqueue("stuck")
    for fails in [true, false] { try run(&node, "mended", for: 5, fails: fails) }
    for _ in 0..<14 { try run(&node, "broken", fails: true) }
    try run(&node, "well", for: 9)
    return node
  }

  private func summarize(_ node: SingleNode, _ request: SummarizeJobsRequest)
    -> SummarizeJobsResponse?
  {
    node.query(.summarizeJobs, request).message(SummarizeJobsResponse.self)
  }

  @Test func requestSelectsAndSorts() throws {
    let node = try estate()
    let cases: [(SummarizeJobsRequest, String?)] = [
      (.init(), "broken mended off stuck well"), (.init(pageSize: 2, skip: 1), "mended off"),
      (.init(orderBy: "urgency", only: "NEEDS_ATTENTION"), "stuck broken mended"),
      (.init(orderBy: "usual_duration desc"), "well mended broken off stuck"),
      (.init(filter: "last_state = FAILED"), "broken"), (.init(module: "m"), "well"),
      (.init(words: "ledger  OFF"), "off"), (.init(words: "ledger well"), ""), (.init(skip: 9), ""),
      (.init(orderBy: "size"), nil), (.init(only: "failing"), nil),
    ]
    for (request, names) in cases {
      #expect(summarize(node, request)?.jobs.map(\.name).joined(separator: " ") == names)
    }
  }

  /// Each word is a day, and each digit is the duration of a run in units of five seconds.
  @Test(
    arguments: [
      ("222555", 10), ("2 2 2 5 5", nil), ("2 2 2 3 3 3", nil), ("111222", nil), ("2225552", nil),
      ("2 9 2 2 5 5 5", 10), ("2 2 2 555555 555555", 10), ("2 2 2 3 3 3 3 3 3 3 3 3 4 4 4", 10),
      ("11119 11119 11119 111111111999", nil), ("11119 11119 11119 9 999999999999", 13),
      ("2 2 2" + String(repeating: " 5", count: 31), nil),
    ] as [(String, Int64?)])
  func jobThatHasBecomeMuchSlowerHasAFormerDuration(days: String, former: Int64?) throws {
    var node = SingleNode()
    node.worker(on: "h")
    for name in ["idle", "report"] { _ = node.job(name) { $0.retry = RetryPolicy(retries: 0) } }
    for day in days.split(separator: " ") {
      _ = node.tick(after: .hours(24))
      for digit in day.utf8 { try run(&node, "report", for: Int64(digit - 48) * 5) }
    }
    let found = summarize(node, .init(compareDurations: true))?.jobs.map(\.formerDuration)
    #expect(found == [nil, former.map(TimeSpan.seconds)])
    #expect(summarize(node, .init())?.jobs.compactMap(\.formerDuration) == [])
  }

  @Test func failureCountsFromItsFirstRun() throws {
    var node = try estate()
    try node.continueReloaded()
    let answer = try #require(summarize(node, .init(only: "FAILING")))
    #expect(answer.total == 1 && answer.counts.map(\.count) == [5, 1, 1, 3, 1, 0, 1, 15, 0, 0, 2])
    let job = try #require(answer.jobs.first)
    #expect(job.runs.count == 12 && job.failuresInARow == 14 && job.deadLetters == 14)
    #expect(job.failingSince ?? .distantFuture < job.runs[0].endTime ?? .epoch)
    #expect(
      job.runs[11].execution == job.lastFailure?.execution && job.runs[11].duration == .seconds(1))
  }

  @Test(arguments: [("module = m", 1), ("module != m", 17), ("module = other", 0)])
  func executionsAreFoundByModule(_ filter: String, _ count: Int) throws {
    let list = try estate().query(.listExecutions, ListExecutionsRequest(filter: filter))
    #expect(list.message(ListExecutionsResponse.self)?.executions.count == count)
  }

  @Test func daysAreARingThatGoesWithItsJob() throws {
    var node = try estate()
    func days(_ request: ListJobDaysRequest) -> [ListJobDaysResponse.Day] {
      node.query(.listJobDays, request).message(ListJobDaysResponse.self)?.days ?? []
    }
    let all = try #require(days(.init()).first)
    #expect(
      all.completed == 2 && all.failed == 15 && days(.init(module: "m")).map(\.completed) == [1])
    #expect(
      [all.minDuration, all.meanDuration, all.maxDuration] == [
        .seconds(5), .seconds(7), .seconds(9),
      ])
    for day in 1...70 {
      _ = node.tick(after: .hours(24))
      try run(&node, "mended", for: Int64(day))
    }
    #expect(days(.init(job: "mended")).map(\.meanDuration) == (Int64(7)...70).map { .seconds($0) })
    #expect(days(.init(job: "broken")).isEmpty && node.records(.jobDay).count == 64)
    node.send(.deleteJob, DeleteJobRequest(job: "mended"))
    #expect(node.records(.jobDay).isEmpty)
  }
}
