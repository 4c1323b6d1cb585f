import Messages
import Testing
import Units

@testable import Definitions
@testable import Leader
@testable import Queries
@testable import StateMachine

@Suite struct FlowTests {
  private var node = SingleNode()
  private let worker: RecordID

  init() {
    worker = node.worker(on: "h")
    node.singleTryJobs("a", "b", "c", "d")
  }

  @Test mutating func requeueKeepsWhatCompletedWithItsResults() throws {
    node.flowJob("f", ["d": ["b", "c"], "a": [], "b": ["a"], "c": ["a"]]) {
      $0.childPolicy = .continue
    }
    let first = node.enqueue("f")
    #expect(try node.runRound() == ["a"])
    #expect(try node.runRound(failing: ["c"]) == ["b(a)", "c(a)"])
    let nodes = node.flowNodes(first)
    #expect(
      nodes.map(\.execution?.state) == [.failed, .completed, .completed, .failed, .cancelled])
    #expect(nodes.last?.skipped == true && nodes.last?.needs == ["b", "c"])
    #expect(node.flowTop(first).error == "1 of 4 steps failed: c")
    #expect(node.machine.deadLetters.count == 1)
    #expect(node.repeatFlow(RecordID(text: nodes[3].execution?.id ?? "")).reason == .fieldInvalid)

    let second = node.repeatFlow(first).id
    for old in nodes { node.deleteEnded(old.execution?.id ?? "") }
    #expect(try node.runRound() == ["c(a)"])
    #expect(try node.runRound() == ["d(b,c)"])
    #expect(node.flowNodes(second).map(\.kept) == [false, true, true, false, false])
    #expect(node.flowTop(second).state == .completed)
    // The archive, and the store with its holder, four results and the first run's error.
    #expect(node.flowRecordCount == 8)
    _ = node.repeatFlow(second)
    #expect(try node.runRound() == ["a"])
  }

  @Test mutating func failureCancelsSiblingsBeforeTheParentEnds() throws {
    node.flowJob("f", ["a": [], "b": [], "c": ["b"]])
    let id = node.enqueue("f")
    let grants = node.dispatch([worker])
    try #require(grants.count == 2)
    node.fail(grants[0])
    #expect(node.machine.liveExecution(grants[1].execution)?.cancelling == true)
    #expect(node.flowTop(id).state == .blocked)
    node.complete(grants[1])
    #expect(node.flowTop(id).endReason == "CHILD_FAILED")
    #expect(try node.runRound() == [])
  }

  @Test mutating func ignoredFailureReachesTheNextStep() throws {
    node.flowJob("f", ["a": [], "b": ["a"]]) { $0.childPolicy = .ignore }
    let id = node.enqueue("f")
    try node.runRound(failing: ["a"])
    #expect(try node.runRound() == ["b(no)"])
    #expect(node.flowTop(id).state == .completed)
  }

  @Test mutating func childrenWaitForTheParentsTimeAndInherit() throws {
    let id = node.enqueue("a") {
      ($0.delay, $0.priority, $0.fairnessKey) = (.seconds(5), 2, "acme")
      $0.children = [EnqueueRequest(job: "b", children: [EnqueueRequest(job: "c")])]
    }
    #expect(try node.runRound() == [])
    let leaf = try #require(node.flowNodes(id).last?.execution)
    #expect(leaf.priority == 2 && leaf.fairnessKey == "acme" && leaf.waiting?.reason == .parents)
    node.tick(after: .seconds(5))
    for run in ["c", "b(c)", "a(b)"] { #expect(try node.runRound() == [run]) }
  }

  @Test mutating func handlerThatAddsChildrenRunsAgain() throws {
    let id = node.enqueue("a") ?? .none
    for grant in node.dispatch([worker]) {
      node.complete(grant) { $0.enqueues = [EnqueueRequest(job: "b", parent: id.text)] }
    }
    #expect(try node.runRound() == ["b"])
    #expect(try node.runRound() == ["a(b)"])
    #expect(
      node.send(.enqueue, EnqueueRequest(job: "b", parent: id.text)).reason == .executionTerminal)
  }

  @Test mutating func cancelledFlowIsRequeuedOnlyAfterItsChildrenHaveStopped() throws {
    node.flowJob("inner", ["a": []])
    node.flowJob("f", ["inner": []])
    let id = node.enqueue("f")
    let grants = node.dispatch([worker])
    node.send(.cancelExecution, CancelExecutionRequest(execution: id?.text ?? ""))
    #expect(node.repeatFlow(id).reason == .executionLive)
    for grant in grants { node.fail(grant, .cancelled) }
    #expect(node.repeatFlow(id).reason == nil)
    #expect(try node.runRound() == ["a"])
  }

  @Test mutating func largeResultsComeByPageToTheLeasesHolder() throws {
    _ = node.enqueue("a") { $0.children = [EnqueueRequest(job: "b"), EnqueueRequest(job: "c")] }
    for grant in node.dispatch([worker]) {
      node.complete(grant, result: String(repeating: "1", count: 200_000))
    }
    let grants = node.dispatch([worker])
    let lease = try node.flowLease(#require(grants.first))
    var request = ListChildResultsRequest(
      session: worker.text, execution: lease.execution, token: lease.token,
      pageToken: lease.childrenPageToken)
    let page = node.query(.listChildResults, request).message(ListChildResultsResponse.self)
    #expect(lease.children.map(\.job) == ["b"] && page?.children.map(\.result.count) == [200_000])
    request.token += 1
    #expect(node.query(.listChildResults, request).reason == .leaseLost)
  }

  @Test mutating func limitOfAJobWithStepsCountsFlows() throws {
    node.flowJob("f", ["a": [], "b": ["a"]]) { $0.concurrency = Concurrency(limit: 1) }
    let ids = [node.enqueue("f"), node.enqueue("f")]
    #expect(node.flowTop(ids[1]).waiting?.reason == .jobLimit)
    for run in ["a", "b(a)", "a", "b(a)"] { #expect(try node.runRound() == [run]) }
  }

  @Test mutating func flowDoesNotWaitForTheLimitThatItsOwnParentFills() throws {
    node.flowJob("f", ["a": []]) { $0.concurrency = Concurrency(limit: 1) }
    let ids = [node.enqueue("f"), node.enqueue("f")]
    for grant in node.dispatch([worker]) {
      node.complete(grant) {
        $0.enqueues = [EnqueueRequest(job: "f", parent: grant.execution.text)]
      }
    }
    for run in ["a", "a(,a)", "a"] { #expect(try node.runRound() == [run]) }
    #expect(ids.map { node.flowTop($0).state } == [.completed, .completed])
  }

  @Test mutating func neitherAFullQueueNorADeletedJobHoldsAParent() throws {
    node.send(.updateSettings, UpdateSettingsRequest(settings: Settings(queueDepth: 1)))
    node.flowJob("f", ["a": [], "b": [], "c": ["a", "b"]])
    let id = node.enqueue("f")
    node.send(.deleteJob, DeleteJobRequest(job: "c"))
    for run in ["a", "b", "c(a,b)"] { #expect(try node.runRound() == [run]) }
    #expect(node.flowTop(id).state == .completed)
  }

  @Test mutating func scheduledStepsOfAManifestGetPayloadAndCause() throws {
    node.applyJob(
      #""schedules":[{"cron":"@daily","payload":1}],"steps":[{"name":"a"},"#
        + #"{"name":"two","job":"a","needs":["a"],"payload":2}]"#)
    node.send(.triggerSchedule, TriggerScheduleRequest(schedule: "f/default"))
    for (step, payload) in [("a", "1"), ("two", "2")] {
      let grants = node.dispatch([worker])
      let lease = try node.flowLease(#require(grants.first))
      #expect(
        lease.step == step && lease.payload == Bytes(payload.utf8) && lease.schedule == "default")
      node.complete(grants[0])
    }
  }

  @Test mutating func waitingExecutionKeepsItsHandlerWhenItsJobGetsSteps() {
    node.applyJob(#""handler":"f.sh""#)
    _ = node.enqueue("f")
    node.applyJob(#""steps":[{"name":"a"}]"#)
    #expect(node.dispatch([worker]).map(\.handler) == ["f.sh"])
  }

  @Test mutating func retentionTakesResultsOnlyWithTheirFlow() throws {
    let rule = Retention.Rule(age: .hours(1))
    node.set(Retention(completed: rule, failed: rule, cancelled: rule, keepLast: 0))
    node.flowJob("f", ["a": [], "b": ["a"]]) { $0.childPolicy = .ignore }
    _ = node.enqueue("f")
    for run in ["a", "b(a)"] {
      #expect(try node.runRound(failing: ["b"]) == [run])
      node.tick(after: .hours(2))
      node.clean()
      #expect(node.records(.finished).isEmpty)
    }
    #expect(node.flowRecordCount == 0)
  }

  @Test func rightsCoverEveryJobOfAFlow() {
    var node = SingleNode.withTwoTeams()
    node.grant("oli", .operator, Binding(names: ["ou*"]))
    node.flowJob("outer", ["theirs": []])
    let (flow, theirs) = (node.enqueue("outer"), node.enqueue("theirs"))
    let requests = [
      EnqueueRequest(job: "ours", children: [EnqueueRequest(job: "ours")]),
      EnqueueRequest(job: "outer", priority: 1),
      EnqueueRequest(job: "ours", children: [EnqueueRequest(job: "theirs")]),
      EnqueueRequest(job: "ours", parent: theirs?.text ?? ""),
    ]
    let reasons = requests.map { node.send(.enqueue, $0, principal: "oli").reason }
    #expect(reasons == [nil, .permissionDenied, .notFound, .notFound])
    let create = CreateJobRequest(job: Job(name: "out", steps: [FlowStep(name: "outer")]))
    #expect(node.send(.createJob, create, principal: "oli").reason == .permissionDenied)
    let seen = node.query(.getFlow, GetFlowRequest(execution: flow?.text ?? ""), by: "oli")
    #expect(seen.message(GetFlowResponse.self)?.nodes.last?.execution == Execution(state: .pending))
  }

  @Test mutating func badFlowsAreRefusedWhole() throws {
    node.flowJob("f", ["a": []])
    node.flowJob("g", ["f": []])
    node.send(
      .updateSettings, UpdateSettingsRequest(settings: Settings(flowDepth: 2, flowWidth: 2)))
    let before = node.store
    let cycle = node.flowJob("x", ["a": ["b"], "b": ["a"]])
    #expect(cycle == .refused(.flow(FlowRefusal(.cycle, "job.steps", names: ["a", "b", "a"]))))
    let update = UpdateJobRequest(job: Job(name: "f", steps: [FlowStep(name: "g")]))
    #expect(node.send(.updateJob, update).reason == .flowCycle)
    var outcomes = [
      node.flowJob("x", ["a": ["z"]]), node.flowJob("x", ["z": []]), node.flowJob("x", ["g": []]),
    ]
    for jobs in [["b", "z"], ["b", "b", "b"], ["g"]] {
      outcomes.append(
        node.send(
          .enqueue, EnqueueRequest(job: "a", children: jobs.map { EnqueueRequest(job: $0) })))
    }
    outcomes.append(node.send(.enqueue, EnqueueRequest(job: "g", target: Target(mode: .all))))
    #expect(outcomes.filter(\.isSuccess) == [])
    #expect(node.store == before)
  }
}
