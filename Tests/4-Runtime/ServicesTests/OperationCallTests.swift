import GRPC
import Messages
import Testing
import Units

@testable import Services

@Suite(.serialized) struct OperationCallTests {
  private typealias Executions = Methods.ExecutionService

  private func wait(_ cluster: ServiceCluster, _ id: String?) async throws -> Operation {
    try await cluster.ask(
      2, Methods.OperationService.waitOperation, WaitOperationRequest(operation: id ?? ""))
  }

  @Test func operationIsCountedStartedOnceAndAwaitedThroughAnyNode() async throws {
    let cluster = try await ServiceCluster.start(3)
    let job = CreateJobRequest(job: Job(name: "a", handler: "h"))
    _ = try await cluster.ask(0, Methods.JobService.createJob, job, as: Job.self)
    let batch = EnqueueBatchRequest(
      requests: Array(repeating: EnqueueRequest(job: "a"), count: 350))
    _ = try await cluster.ask(0, Executions.enqueueBatch, batch, as: EnqueueBatchResponse.self)

    var cancel = CancelExecutionsRequest(
      selection: Selection(filter: "job = a"), validateOnly: true)
    let dry: Operation = try await cluster.ask(0, Executions.cancelExecutions, cancel)
    #expect(
      dry.state == .dryRun && dry.total == 350
        && dry.description == "cancel executions where job = a")
    cancel.validateOnly = false
    let started: Operation = try await cluster.ask(1, Executions.cancelExecutions, cancel, key: "k")
    #expect(started.state == .running && started.total == 350)
    #expect(try await wait(cluster, started.id).done == 350)
    #expect(try await cluster.ask(0, Executions.cancelExecutions, cancel, key: "k") == started)

    _ = try await cluster.ask(
      0, Methods.JobService.deleteJob, DeleteJobRequest(job: "a"), as: Empty.self)
    let requeue = RequeueExecutionsRequest(selection: Selection(filter: "job = a"))
    let answer: RequeueExecutionsResponse = try await cluster.ask(
      1, Executions.requeueExecutions, requeue)
    let ended = try await wait(cluster, answer.operation?.id)
    #expect(ended.failed == 350 && ended.itemErrors.first?.message.contains("deleted") == true)
    try await cluster.stop()
  }

  @Test func badRequestsAreRefusedByField() async throws {
    let cluster = try await ServiceCluster.start(1)
    var job = Job(name: "a", handler: "h")
    job.schedule = "* * * * * *"
    _ = try await cluster.ask(
      0, Methods.JobService.createJob, CreateJobRequest(job: job), as: Job.self)
    func backfill(_ start: Int64, _ end: Int64, _ overlap: Schedule.Overlap = .allow)
      -> BackfillScheduleRequest
    {
      let range = TimeRange(startTime: Instant(seconds: start), endTime: Instant(seconds: end))
      return BackfillScheduleRequest(schedule: "a", range: range, overlap: overlap)
    }
    let (cancel, makeUp) = (Executions.cancelExecutions, Methods.ScheduleService.backfillSchedule)
    let both = Selection(filter: "job = a", ids: ["0000000016001"])
    let cases: [(Messages.Method, any WireMessage, String)] = [
      (
        cancel, CancelExecutionsRequest(selection: Selection(filter: " ")),
        "selection.ids: execution IDs or a filter are required"
      ),
      (
        cancel, CancelExecutionsRequest(selection: Selection(filter: "job")),
        "selection.filter: at character 4"
      ),
      (cancel, CancelExecutionsRequest(selection: both), "selection.filter: "),
      (
        Executions.discardExecutions, DiscardExecutionsRequest(selection: Selection(ids: ["x"])),
        "selection.ids[0]"
      ),
      (Methods.QueueService.purgeQueue, PurgeQueueRequest(queue: "nowhere"), "nowhere"),
      (
        Methods.QueueService.reprioritizeQueue, ReprioritizeQueueRequest(queue: "default"),
        "priority: "
      ),
      (makeUp, backfill(9, 9), "range.end_time: "),
      (makeUp, backfill(1 << 35, 1 << 36), "is in the future"),
      (makeUp, backfill(1, 2_000_001), "contains 2000000 scheduled runs"),
      (makeUp, backfill(1, 9, .cancelOther), "overlap: "),
    ]
    for (method, request, sentence) in cases {
      let answer = try await cluster.call(0, method, request)
      #expect(answer.code != .ok && answer.text.contains(sentence), "\(answer.text)")
    }
    let listed = try await cluster.call(0, Methods.OperationService.listOperations, Empty())
    #expect(try ListOperationsResponse(decoding: listed.body).operations.isEmpty)
    try await cluster.stop()
  }
}
