import GRPC
import Messages
import Node
import Testing
import Units

@testable import Services

@Suite(.serialized) struct FreezeCallTests {
  private typealias Queues = Methods.QueueService

  @Test("status and forecast show a freeze, and an idle cluster ends it")
  func freeze() async throws {
    let cluster = try await ServiceCluster.start(1)
    var job = Job(name: "a", handler: "run")
    job.schedule = "0 * * * *"
    try await cluster.accepts(Methods.JobService.createJob, CreateJobRequest(job: job))
    #expect(
      try await cluster.call(0, Queues.freeze, FreezeRequest(filter: "a =")).code
        == .invalidArgument)
    let now = try #require(try await cluster.status(0).time)
    let range = TimeRange(startTime: now + .hours(1), endTime: now + .hours(4))
    var ids: [String] = []
    for (scope, hours) in [(FreezeRequest.Scope.schedules, Int64(2)), (.queues, 3)] {
      let request = FreezeRequest(scope: scope, untilTime: now + .hours(hours))
      ids.append(try await cluster.ask(0, Queues.freeze, request, as: FreezeRecord.self).id)
    }
    let forecast: ForecastResponse = try await cluster.ask(
      0, Methods.ScheduleService.forecast, ForecastRequest(range: range))
    #expect(
      forecast.items.map(\.note) == [
        "will not run: schedules are frozen", "will wait: the queues are frozen", "",
      ])

    try await cluster.eventually("a freeze whose end has not passed") {
      let soon = try #require(try await cluster.status(0).time) + .seconds(2)
      return try await cluster.call(0, Queues.freeze, FreezeRequest(untilTime: soon)).code == .ok
    }
    try await cluster.eventually("the short freeze has ended") {
      try await cluster.status(0).freezes.map(\.id) == ids.reversed()
    }
    try await cluster.stop()
  }
}
