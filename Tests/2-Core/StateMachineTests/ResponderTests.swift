import Messages
import Testing
import Units

@testable import Definitions
@testable import Leader
@testable import Queries
@testable import StateMachine

/// Builds whose views, warnings and rules of health differ reach the same state.
@Suite struct ResponderTests {
  private struct OtherBuild: Responder {
    func response(to receipt: Receipt, in machine: StateMachine) -> Bytes {
      Job(name: String(repeating: "x", count: 5_000)).encoded()
    }
    func warnings(about concern: Concern, in machine: StateMachine) -> [Warning] {
      [Warning(.noWorker, message: "other")]
    }
    func job(_ slot: Int32, in machine: StateMachine) -> Job { Job(name: "other") }
    func execution(_ id: RecordID, in machine: StateMachine) -> Execution { Execution(id: "other") }
    func diagnosis(of job: Int32, isAfterFailure: Bool, in machine: StateMachine) -> JobDiagnosis {
      JobDiagnosis()
    }
  }

  private static func keyed(_ kind: CommandKind, _ request: some WireMessage, _ key: String)
    -> Command
  {
    var header = CommandHeader(kind, principal: "ann")
    header.idempotency = CommandHeader.Idempotency(
      principal: "ann", method: "\(kind)", key: key, body: request.encoded())
    return Command(header, body: request.encoded())
  }

  /// Rendered and plain responses alternate in one entry, and a run fails.
  private static func worked(at version: UInt32) -> SingleNode {
    var node = SingleNode.notifying(version: version)
    let waiting = node.enqueue("a") ?? .none
    let placed = EnqueueRequest(job: "a", placement: Placement(required: "host = gone"))
    let outcomes = node.apply([
      keyed(.enqueue, EnqueueRequest(job: "a"), "1"),
      keyed(.createJob, CreateJobRequest(job: Job(name: "b", handler: "run")), "2"),
      keyed(.enqueue, placed, "3"),
      keyed(.applyJobs, ApplyJobsRequest(jobs: [Job(name: "c", handler: "run")]), "4"),
      keyed(.cancelExecution, CancelExecutionRequest(execution: waiting.text), "5"),
      keyed(.applyModule, ApplyModuleRequest(manifest: Bytes(#"{"name":"m"}"#.utf8)), "6"),
      keyed(.enqueue, EnqueueRequest(job: "b"), "7"),
    ])
    #expect(outcomes.allSatisfy { $0.isSuccess })
    node.runOnce(succeeds: false)
    return node
  }

  @Test(arguments: [(StateMachine.newestVersion, true), (StateMachine.oldestVersion, false)])
  func onlyThePreviousVersionDependsOnTheResponder(version: UInt32, isSame: Bool) {
    let node = Self.worked(at: version)
    var other = SingleNode(version: version)
    other.output = ApplyOutput(wantsAnswers: true, responder: OtherBuild())
    for entry in node.log { other.apply(entry: entry) }
    #expect((other.machine.digest == node.machine.digest) == isSame)
    guard isSame else { return }
    #expect(other.machine.memoryLines == node.machine.memoryLines)
    func shared(_ store: [Bytes: Bytes]) -> [Bytes: Bytes] {
      store.filter { !StoredAnswer.isLocal(kind: $0.key[0], $0.value.first) }
    }
    #expect(other.store != node.store && shared(other.store) == shared(node.store))
  }

  @Test func repeatedRequestGetsItsFirstResponseAfterItsJobIsGone() throws {
    var node = SingleNode()
    let request = CreateJobRequest(job: Job(name: "b", handler: "run"))
    let created = node.send(.createJob, request, key: "k")
    let first = try #require(created.message(Job.self))
    node.send(.deleteJob, DeleteJobRequest(job: "b"))
    try node.continueReloaded()
    let repeated = node.send(.createJob, request, key: "k")
    let again = node.resolved(repeated).message(Job.self)
    #expect(
      again?.id == first.id && again?.version == 1 && node.machine.jobs.slot(named: "b") == nil)
  }
}
