import Messages
import Testing
import Units

@testable import Leader
@testable import Queries
@testable import StateMachine

/// `desk` and `ci` may run the jobs whose names begin with `re`.
@Suite struct RunnerRoleTests {
  private var node = SingleNode.withTwoTeams()

  init() {
    node.send(.createJob, CreateJobRequest(job: Job(name: "restart", command: "hidden")))
    for name in ["desk", "ci"] { node.grant(name, .runner, Binding(names: ["re*"])) }
  }

  private mutating func run(_ job: String = "restart", by principal: String) -> String {
    let outcome = node.send(.executeJob, ExecuteJobRequest(job: job), principal: principal)
    return outcome.message(Execution.self)?.id ?? ""
  }

  private mutating func cancel(_ id: String, by principal: String) -> Reason? {
    node.send(.cancelExecution, CancelExecutionRequest(execution: id), principal: principal).reason
  }

  private func listed(by principal: String, job: String = "") -> ListExecutionsResponse {
    node.query(.listExecutions, ListExecutionsRequest(job: job), by: principal)
      .message(ListExecutionsResponse.self) ?? ListExecutionsResponse()
  }

  @Test mutating func runnerCannotOverrideWhereOrHowAJobRuns() {
    let executes = [
      ExecuteJobRequest(queue: "ours"), ExecuteJobRequest(priority: 1),
      ExecuteJobRequest(placement: Placement(required: "host = db1")),
      ExecuteJobRequest(target: Target(mode: .all)), ExecuteJobRequest(force: true),
    ]
    for var request in executes {
      request.job = "restart"
      #expect(node.send(.executeJob, request, principal: "desk").reason == .permissionDenied)
    }
    let enqueues = [
      EnqueueRequest(delay: .hours(1)), EnqueueRequest(dedupKey: "k"),
      EnqueueRequest(children: [EnqueueRequest(job: "theirs")]),
    ]
    for var request in enqueues {
      request.job = "restart"
      #expect(node.send(.enqueue, request, principal: "desk").reason == .permissionDenied)
    }
    #expect(node.send(.enqueue, EnqueueRequest(job: "restart"), principal: "desk").isSuccess)
    #expect(node.send(.enqueue, EnqueueRequest(job: "ours"), principal: "desk").reason == .notFound)
  }

  @Test mutating func runnerSeesAndCancelsOnlyItsOwnRunsEvenAfterARestart() throws {
    let (own, foreign) = (run(by: "desk"), [run(by: "ci"), run(by: "ann")])
    try node.continueReloaded()
    for hasEnded in [false, true] {
      for job in ["", "restart"] {
        let list = listed(by: "desk", job: job)
        #expect(list.executions.map(\.id) == [own] && list.counts.isEmpty)
      }
      for id in foreign + [own] {
        let reads = [
          node.query(.getExecution, GetExecutionRequest(execution: id), by: "desk"),
          node.query(.getFlow, GetFlowRequest(execution: id), by: "desk"),
          node.query(.listLogs, ListLogsRequest(execution: id), by: "desk"),
        ]
        #expect(reads.allSatisfy { $0.reason == (id == own ? nil : .notFound) })
        let key = Execution(id: id, job: "restart", jobVersion: 1)
        #expect(node.query(.executionDefinition, key, by: "desk").message(Job.self) == Job())
        if hasEnded { continue }
        #expect(cancel(id, by: "desk") == (id == own ? nil : .notFound))
        _ = cancel(id, by: "ann")
      }
    }
  }

  @Test mutating func commandIsHiddenFromResponsesAndFiltersUnlessAnotherRoleShowsIt() {
    for isViewer in [false, true] {
      let binding = Binding(principal: "desk", role: .viewer, names: [isViewer ? "re*" : "ours"])
      node.send(.createBinding, CreateBindingRequest(binding: binding))
      let job = node.query(.getJob, GetJobRequest(job: "restart"), by: "desk").message(Job.self)
      #expect(job?.command == (isViewer ? "hidden" : ""))
      let found = ["name = restart", "command = hidden"].map {
        node.query(.listJobs, ListJobsRequest(filter: $0), by: "desk")
          .message(ListJobsResponse.self)?.jobs.map(\.command)
      }
      #expect(found == (isViewer ? [["hidden"], ["hidden"]] : [[""], []]))
    }
    let foreign = run(by: "ci")
    #expect(cancel(foreign, by: "desk") == .permissionDenied)
  }

  @Test mutating func runnerStartsAndCancelsAWholeFlowButNoSingleStep() throws {
    node.stepJob("release", ["a", "theirs:a job"])
    let id = run("release", by: "desk")
    try node.settleFlows()
    let step = try #require(listed(by: "desk").executions.first { $0.parent == id })
    #expect(cancel(step.id, by: "desk") == .permissionDenied)
    #expect(cancel(step.id, by: "ci") == .notFound)
    #expect(cancel(id, by: "desk") == nil)
  }

  @Test mutating func deduplicationGivesARunnerNoAccessToOtherRuns() throws {
    node.edit("restart", "deduplication", "payload_schema") {
      $0.payloadSchema = Bytes(#"{"properties":{"key":{}}}"#.utf8)
      $0.deduplication = Deduplication(conflict: .replace, keyPointer: "/key")
    }
    let request = ExecuteJobRequest(job: "restart", payload: Bytes(#"{"key":1}"#.utf8))
    let results = ["desk", "desk", "ci", "ann", "desk"].map {
      node.send(.executeJob, request, principal: $0).isSuccess
    }
    #expect(results == [true, true, false, true, false])
    let id = try #require(listed(by: "ann").executions.first).id
    #expect(cancel(id, by: "desk") == .notFound)
    try node.expectSameAfterRestart()
  }

  @Test mutating func revokedRunnerLosesAccessToItsRuns() {
    let id = run(by: "desk")
    let binding = Binding(principal: "desk", role: .runner, names: ["other"])
    node.send(.createBinding, CreateBindingRequest(binding: binding))
    #expect(listed(by: "desk").executions.isEmpty)
    #expect(cancel(id, by: "desk") == .notFound)
  }
}
