import GRPC
import Messages
import Testing

@Suite struct ExecutionDeletionTests {
  private typealias Service = Methods.ExecutionService

  /// The run is of job `a`. Its children are of `b`, and of the flow `f`, whose step runs `a` again.
  /// With 998 children of `b`, that step is the first node on the flow's second page.
  @Test(arguments: [("admin", 998, [String]()), ("bob", 2, ["b", "b"])])
  func onlyThePartsThatTheCallerMayNotDeleteRemain(caller: String, count: Int, left: [String])
    async throws
  {
    let cluster = try await ServiceCluster.start(1)
    try await cluster.enableAccess()
    func send(_ method: Messages.Method, _ request: some WireMessage, by token: String = "admin")
      async throws
    {
      let answer = try await cluster.call(0, method, request, as: token)
      try #require(answer.code == .ok, "\(answer.text)")
    }
    func executions(_ filter: String = "") async throws -> [Execution] {
      let request = ListExecutionsRequest(pageSize: 1_000, filter: filter)
      let list: ListExecutionsResponse = try await cluster.ask(
        0, Service.listExecutions, request, by: "admin")
      return list.executions
    }
    var flow = Job(name: "f")
    flow.steps = [FlowStep(name: "a")]
    for job in [Job(name: "a", command: "true"), Job(name: "b", command: "true"), flow] {
      try await send(Methods.JobService.createJob, CreateJobRequest(job: job))
    }
    _ = try await cluster.grant("bob", .operator, names: ["a", "f"])
    let viewer = CreateBindingRequest(binding: Binding(principal: "bob", role: .viewer))
    try await send(Methods.AccessService.createBinding, viewer)

    let children = (Array(repeating: "b", count: count) + ["f"]).map { EnqueueRequest(job: $0) }
    let run: EnqueueResponse = try await cluster.ask(
      0, Service.enqueue, EnqueueRequest(job: "a", children: children), by: "admin")
    try await cluster.eventually("the step") { try await executions("job = a").count == 2 }
    try await send(Service.cancelExecution, CancelExecutionRequest(execution: run.execution))
    try await cluster.eventually("the end") { try await executions("state != CANCELLED").isEmpty }

    try await send(
      Service.deleteExecution, DeleteExecutionRequest(execution: run.execution), by: caller)
    #expect(try await executions().map(\.job) == left)
    try await cluster.stop()
  }
}
