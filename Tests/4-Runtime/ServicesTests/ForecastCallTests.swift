import GRPC
import Messages
import Node
import Testing
import Units

@testable import Services

@Suite(.serialized) struct ForecastCallTests {
  private typealias Schedules = Methods.ScheduleService

  @Test func listsSkipsAndPagesWhatThePrincipalSees() async throws {
    let cluster = try await ServiceCluster.start(1)
    for name in ["a", "b"] {
      var job = Job(name: name, handler: "run")
      job.schedule = "0 * * * *"
      job.enabled = name == "a"
      try await cluster.accepts(Methods.JobService.createJob, CreateJobRequest(job: job))
    }
    func page(_ request: ForecastRequest, by token: String? = nil) async throws -> ForecastResponse
    {
      try await cluster.ask(0, Schedules.forecast, request, by: token)
    }
    let day = try await page(ForecastRequest())
    #expect(day.items.count == 48 && day.nextPageToken.isEmpty)
    // This time is far enough ahead that it does not fire during the test.
    let start = try #require(day.items.last?.dueTime)
    try await cluster.refuses(
      Schedules.skipDueTimes, SkipDueTimesRequest(schedule: "a", dueTimes: [start + .minutes(1)]),
      "the nearest runs are at \(start.description.dropLast(8))Z and ")
    try await cluster.accepts(
      Schedules.skipDueTimes, SkipDueTimesRequest(schedule: "a", dueTimes: [start + .hours(1)]))

    let range = TimeRange(startTime: start, endTime: start + .hours(2))
    var request = ForecastRequest(range: range, pageSize: 3)
    let first = try await page(request)
    request.pageToken = first.nextPageToken
    let second = try await page(request)
    #expect(
      (first.items + second.items).map { "\($0.schedule) \($0.skipped) \($0.note)" } == [
        "a/default false ", "b/default false will not run: the job is disabled",
        "a/default true skipped on request", "b/default false will not run: the job is disabled",
      ])
    #expect(second.nextPageToken.isEmpty)
    request.filter = "job = a"
    try await cluster.refuses(Schedules.forecast, request, "page_token: ")
    try await cluster.refuses(Schedules.forecast, ForecastRequest(filter: "state = x"), "filter: ")

    try await cluster.enableAccess()
    try await cluster.grant("bob", .viewer, names: ["b"])
    #expect(
      try await page(ForecastRequest(range: range), by: "bob").items.map(\.job) == ["b", "b"])
    try await cluster.stop()
  }

  @Test func tokenKeepsTheEndOfARangeThatBeganNow() throws {
    let now = Instant(seconds: 1_800_000_000)
    let first = try ForecastPage(ForecastRequest(), now: now)
    let token = first.token(after: first.after)
    #expect(try ForecastPage(ForecastRequest(pageToken: token), now: now + .hours(1)) == first)
    let wrong = [
      ForecastRequest(pageToken: "1" + token.dropFirst()), ForecastRequest(pageToken: "é"),
      ForecastRequest(pageSize: 1_001), ForecastRequest(range: TimeRange(endTime: now - .hours(1))),
      ForecastRequest(range: TimeRange(startTime: now + .hours(24 * 1_100))),
    ]
    for request in wrong { #expect(throws: Failure.self) { try ForecastPage(request, now: now) } }
  }
}
