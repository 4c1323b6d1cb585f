import GRPC
import Messages
import Testing
import Units

@testable import Services

/// Tests calls that read the store before they are applied, and their responses to a retry.
@Suite(.serialized, .sharesClusters) struct ModuleCallTests {
  typealias Modules = Methods.ModuleService
  typealias Executions = Methods.ExecutionService

  static func manifest(_ release: String, retries: Int) -> Bytes {
    Bytes(
      (#"{"name":"m","version":"\#(release)","capabilities":{"jobs":{"handlers":["#
        + #"{"name":"a","handler":"a.sh","retries":\#(retries)}]}}}"#).utf8)
  }

  @Test("a rollback applies the previous version, once for each idempotency key")
  func rollback() async throws {
    let cluster = try await ServiceCluster.shared(1)
    for release in 1...2 {
      let request = ApplyModuleRequest(
        manifest: ModuleCallTests.manifest("\(release)", retries: release), enable: true)
      let _: ApplyModuleResponse = try await cluster.ask(0, Modules.applyModule, request)
    }
    for _ in 0..<2 {
      let module: Module = try await cluster.ask(
        0, Modules.rollbackModule, RollbackModuleRequest(module: "m"), key: "back")
      #expect(module.moduleVersion == "1" && module.history.map(\.version) == ["2"])
      #expect(module.changes.first?.changedFields == ["retry"])
    }
    let job: Job = try await cluster.ask(0, Methods.JobService.getJob, GetJobRequest(job: "a"))
    #expect(job.retry?.retries == 1)
    let none = try await cluster.call(
      0, Modules.rollbackModule, RollbackModuleRequest(module: "m", moduleVersion: "7"), key: "7")
    #expect(none.code == .notFound, "\(none.text)")
    try await cluster.stop()
  }

  @Test("a dry run requeues nothing, and a retried requeue gets the original response")
  func requeue() async throws {
    let cluster = try await ServiceCluster.shared(1)
    try await ServicesTests.job(cluster)
    let made: EnqueueResponse = try await cluster.ask(
      0, Executions.enqueue, EnqueueRequest(job: cluster.job))
    let _: Execution = try await cluster.ask(
      0, Executions.cancelExecution, CancelExecutionRequest(execution: made.execution))
    var request = RequeueExecutionsRequest(selection: Selection(ids: [made.execution]))
    request.validateOnly = true
    let dry: RequeueExecutionsResponse = try await cluster.ask(
      0, Executions.requeueExecutions, request)
    #expect(dry.wouldTouch == 1)
    request.validateOnly = false
    request.failedOnly = true
    let left: RequeueExecutionsResponse = try await cluster.ask(
      0, Executions.requeueExecutions, request)
    #expect(left.items.first?.error?.reason == "EXECUTION_NOT_FAILED")
    let before: ListExecutionsResponse = try await cluster.ask(
      0, Executions.listExecutions, ListExecutionsRequest(job: cluster.job))
    #expect(before.executions.count == 1)

    request.failedOnly = false
    let first: RequeueExecutionsResponse = try await cluster.ask(
      0, Executions.requeueExecutions, request, key: "once")
    #expect(first.items.first?.requeuedBefore == "")
    let again: RequeueExecutionsResponse = try await cluster.ask(
      0, Executions.requeueExecutions, request)
    #expect(again.items.first?.requeuedBefore == first.items.first?.requeuedAs)
    let _: Empty = try await cluster.ask(
      0, Executions.deleteExecution, DeleteExecutionRequest(execution: made.execution))
    let repeated: RequeueExecutionsResponse = try await cluster.ask(
      0, Executions.requeueExecutions, request, key: "once")
    #expect(repeated == first)
    let other = try await cluster.call(0, Executions.requeueExecutions, request, key: "twice")
    #expect(other.code == .notFound, "\(other.text)")
    try await cluster.stop()
  }

  @Test("a manifest's errors are reported with their line numbers")
  func validate() async throws {
    let cluster = try await ServiceCluster.shared(1)
    let text = #"""
      {"name": "m", "capabilities": {"jobs": {"handlers": [
        {"name": "a", "handler": "a.sh", "priority": 12},
        {"name": "b", "handler": "b.sh", "schedule": "61 2 * * *"}
      ]}}}
      """#
    let answer: ValidateManifestResponse = try await cluster.ask(
      0, Modules.validateManifest, ValidateManifestRequest(manifest: Bytes(text.utf8)))
    #expect(answer.problems.map(\.line) == [2, 3])
    #expect(answer.problems.map(\.reason) == ["FIELD_INVALID", "CRON_OUT_OF_RANGE"])
    #expect(answer.module == nil)
    let right: ValidateManifestResponse = try await cluster.ask(
      0, Modules.validateManifest,
      ValidateManifestRequest(manifest: ModuleCallTests.manifest("1", retries: 1)))
    #expect(right.problems.isEmpty && right.module?.name == "m")
    let hidden =
      #"{"name":"m","capabilities":{"jobs":{"handlers":[{"name":"a\u0000b","handler":"a"}]}}}"#
    let found: ValidateManifestResponse = try await cluster.ask(
      0, Modules.validateManifest, ValidateManifestRequest(manifest: Bytes(hidden.utf8)))
    #expect(found.problems.map(\.path) == ["/capabilities/jobs/handlers/0/name"])
    for mistake in [#""priority":12"#, #""schedule":"61 2 * * *""#] {
      let jobs = (0...100).map { #"{"name":"j\#($0)","handler":"a",\#(mistake)}"# }.joined(
        separator: ",")
      let many = #"{"name":"m","capabilities":{"jobs":{"handlers":[\#(jobs)]}}}"#
      let cut: ValidateManifestResponse = try await cluster.ask(
        0, Modules.validateManifest, ValidateManifestRequest(manifest: Bytes(many.utf8)))
      #expect(cut.problems.dropFirst(100).map(\.reason) == ["PROBLEMS_OMITTED"])
    }
    try await cluster.stop()
  }

  @Test(
    arguments: [
      ("/a", 1, 7), ("/b/1", 2, 12), ("/b/1/c", 2, 18), ("/b/7", 2, 7), ("/none", 1, 1),
      ("", 1, 1), ("/d~x", 1, 1), ("/e", 3, 7),
    ] as [(String, Int, Int)])
  func jsonPointerIsFoundByLineAndColumn(_ pointer: String, _ line: Int, _ column: Int) {
    let text = "{\"a\": \"x,]}\\\"\",\n \"b\": [[], {\"c\": 1}],\n \"e\": {} }"
    let place = JSONPosition(of: pointer, in: Bytes(text.utf8))
    #expect((place.line, place.column) == (line, column), "\(place)")
  }
}
