import Messages
import Testing
import Units

@testable import Definitions
@testable import Leader
@testable import Queries
@testable import StateMachine

/// Jobs that are listeners through their own field `event`.
@Suite struct JobListenerTests {
  private func starts(_ node: inout SingleNode, _ payload: String = "1") throws -> Int {
    try node.expectSameAfterRestart()
    return try node.changeVM(payload).executions.count
  }

  @Test func listenerFollowsEveryChangeOfItsJob() throws {
    var node = SingleNode()
    #expect(node.job("a") { ($0.event, $0.filter) = ("vm.*", "payload.n = 1") }.isSuccess)
    #expect(try [starts(&node, #"{"n":1}"#), starts(&node)] == [1, 0])
    node.edit("a", "event") { _ in }
    #expect(try starts(&node, #"{"n":1}"#) == 0 && node.shownJob("a")?.filter == "")
    #expect(node.rollBack(to: 1).isSuccess)
    #expect(node.send(.renameJob, RenameJobRequest(job: "a", newName: "b")).isSuccess)
    #expect(try starts(&node, #"{"n":1}"#) == 1)
    node.edit("b", "filter", "coalesce", "reenter") { ($0.coalesce, $0.reenter) = (true, 2) }
    #expect(try [starts(&node), starts(&node)] == [1, 0])
    #expect(node.machine.events.allListeners.map(\.reenter) == [2])
    node.send(.deleteJob, DeleteJobRequest(job: "b", liveExecutions: .orphan))
    #expect(try starts(&node) == 0 && node.machine.events.allListeners.isEmpty)
  }

  @Test func rollbackAndAWholeDefinitionRemoveWhatTheyOmit() throws {
    var node = SingleNode()
    _ = node.job("a")
    node.edit("a", "event", "filter") { ($0.event, $0.filter) = ("vm.*", "key = a") }
    node.send(.applyJobs, ApplyJobsRequest(jobs: [Job(name: "a", handler: "run", event: "vm.*")]))
    #expect(try starts(&node) == 1)
    #expect(try node.rollBack(to: 1).isSuccess && starts(&node) == 0)
  }

  /// The command has reserved no records for the executions of the listeners that it creates.
  @Test func listenerBeginsAfterTheCommandThatCreatesIt() {
    var node = SingleNode()
    let jobs = [
      Job(name: "a", handler: "run", event: "job.created"), Job(name: "b", handler: "run"),
    ]
    #expect(node.send(.applyJobs, ApplyJobsRequest(jobs: jobs)).isSuccess)
    #expect(node.machine.executions.sortedSlots().isEmpty)
    #expect(node.job("c").isSuccess && node.machine.executions.sortedSlots().count == 1)
  }

  @Test func manifestsListenerRunsOnceAndSurvivesARequestThatOmitsItsEvent() throws {
    var node = SingleNode()
    node.listen(#""reenter":1"#)
    #expect(try node.shownJob("on")?.event == "vm.*" && starts(&node) == 1)
    node.edit("on", "event") { $0.event = "other" }
    #expect(try starts(&node) == 0)
    node.edit("on", "event") { _ in }
    #expect(try starts(&node) == 1)
    node.send(.disableModule, DisableModuleRequest(module: "m"))
    #expect(try starts(&node) == 0 && node.machine.events.allListeners.isEmpty)
  }

  @Test(arguments: [
    (Job(event: "a b"), "event"), (Job(event: "a", filter: "payload >"), "filter"),
    (Job(event: "a", reenter: 1_001), "reenter"), (Job(filter: "key = a"), "filter"),
    (Job(coalesce: true), "coalesce"),
    (
      Job(deduplication: Deduplication(conflict: .keep), event: "a", coalesce: true),
      "deduplication"
    ),
    (Job(payloadSchema: Bytes("{}".utf8), event: "a"), "payload_schema"),
  ])
  func invalidListenerIsRefused(job: Job, field: String) {
    var (node, job) = (SingleNode(), job)
    (job.name, job.handler) = ("a", "run")
    let outcome = node.send(.createJob, CreateJobRequest(job: job))
    #expect(outcome.failure?.violations.first?.field == "job.\(field)")
  }

  @Test func renameRespectsTheFilterOfAListener() {
    var node = SingleNode()
    _ = node.job("a")
    _ = node.job("after") { ($0.event, $0.filter) = ("execution.completed", "payload.job = a") }
    let outcome = node.send(.renameJob, RenameJobRequest(job: "a", newName: "b"))
    #expect(outcome == .refused(.rename(.listener, job: "a", subject: "after")))
  }

  @Test(arguments: [
    (Job(), 1), (Job(includeParts: false), 1), (Job(includeParts: true), 3),
  ])
  func hostsOfARunStartAListenerOnlyWithIncludeParts(keys: Job, runs: Int) throws {
    var listener = keys
    (listener.name, listener.handler) = ("after", "run")
    (listener.event, listener.filter) = ("execution.completed", "payload.job = fleet")
    var node = SingleNode()
    for host in ["web1", "web2"] { _ = node.join(host) }
    #expect(node.job("fleet") { $0.target = Target(mode: .all) }.isSuccess)
    #expect(node.send(.createJob, CreateJobRequest(job: listener)).isSuccess)
    _ = node.enqueue("fleet")
    #expect(try node.runRound() == ["web1", "web2"])
    #expect(try node.runRound() == Array(repeating: "after", count: runs))
  }

  /// A step's job has a parent too, but its execution is a whole run of that job.
  @Test func jobThatRunsAsAStepIsNotAPart() throws {
    var node = SingleNode()
    _ = node.session()
    node.singleTryJobs("inner")
    node.flowJob("outer", ["inner": []])
    _ = node.job("after") {
      ($0.event, $0.filter, $0.includeParts) = ("execution.*", "payload.job = inner", false)
    }
    _ = node.enqueue("outer")
    #expect(try [node.runRound(), node.runRound()] == [["inner"], ["after"]])
  }
}
