import Messages
import Testing
import Units

@testable import Definitions
@testable import Leader
@testable import Queries
@testable import StateMachine

@Suite struct CleanupTests {
  private var node = SingleNode()
  private var worker = RecordID.none

  init() { worker = node.worker(on: "h") }

  enum Ending: CaseIterable {
    case cancellation, filter, totalTimeout, overlap, jobDeletion
  }

  /// Starts the only part that is ready.
  private mutating func start(_ name: String) throws -> Grant {
    let parts = try node.startParts()
    try #require(parts.map(\.name) == [name])
    return parts[0].grant
  }

  private mutating func trigger() -> RecordID {
    let response = node.send(.triggerSchedule, TriggerScheduleRequest(schedule: "f"))
    return RecordID(text: response.message(TriggerScheduleResponse.self)?.execution ?? "") ?? .none
  }

  private mutating func beginRun(_ steps: [String]) -> RecordID {
    node.stepJob("f", steps) {
      ($0.schedule, $0.timeouts) = ("0 3 * * *", Timeouts(total: .seconds(9)))
    }
    return trigger()
  }

  private mutating func end(_ id: RecordID, by ending: Ending) throws {
    switch ending {
    case .cancellation: for _ in 0..<2 { node.cancel(id) }
    case .filter: try node.runToEnd(OperationSpec(.cancel, where: "job = f"))
    case .totalTimeout: node.tick(after: .seconds(10))
    case .overlap:
      node.send(.triggerSchedule, TriggerScheduleRequest(schedule: "f", overlap: .terminateOther))
    case .jobDeletion: node.send(.deleteJob, DeleteJobRequest(job: "f", liveExecutions: .cancel))
    }
    node.tick(after: .seconds(1))
    try node.settleFlows()
  }

  private func isCancelling(_ id: RecordID) -> Bool? { node.machine.liveExecution(id)?.cancelling }

  @Test(arguments: Ending.allCases)
  mutating func cleanupFollowsEveryEndAndItsFailureIsADeadLetter(ending: Ending) throws {
    let id = beginRun(["a", "b:a", "end always"])
    let work = try start("a")
    try end(id, by: ending)
    #expect(isCancelling(id) == true && isCancelling(work.execution) == true)
    node.fail(work, .cancelled)
    let cleanup = try start("end")
    let isTimeout = ending == .totalTimeout
    #expect(try node.flowLease(cleanup).runOutcome == (isTimeout ? .timeout : .cancelled))
    node.fail(cleanup)
    try node.settleFlows()
    let ended = try #require(node.finished(id))
    #expect(ended.isDeadLetter && ended.reason == (isTimeout ? "TOTAL_TIMEOUT" : "CLEANUP_FAILED"))
    #expect((node.machine.jobs.slot(named: "f") == nil) == (ending == .jobDeletion))
  }

  @Test(arguments: Ending.allCases)
  mutating func noEndOfARunStopsItsRollback(ending: Ending) throws {
    let id = beginRun(["a", "undo failure", "tell:undo failure"])
    node.fail(try start("a"))
    let undo = try start("undo")
    try end(id, by: ending)
    #expect(isCancelling(undo.execution) == false)
    node.complete(undo)
    node.complete(try start("tell"))
    try node.settleFlows()
    #expect(node.finished(id)?.state == (ending == .totalTimeout ? .timeout : .failed))
    #expect(node.finished(id)?.isDeadLetter == true)
  }

  @Test(arguments: [false, true])
  mutating func failedRunEndsAsCancelledOnlyIfWorkWasStopped(stopsWork: Bool) throws {
    node.stepJob("f", ["a", "b", "end always"]) { $0.childPolicy = .continue }
    let id = try node.newExecution("f")
    let parts = try node.startParts()
    try #require(parts.count == 2)
    node.fail(parts[0].grant)
    if !stopsWork { node.complete(parts[1].grant) }
    node.cancel(id)
    try node.settleFlows()
    if stopsWork { node.fail(parts[1].grant, .cancelled) }
    #expect(try node.runToEnd() == "end")
    #expect(node.finished(id)?.state == (stopsWork ? .cancelled : .failed))
  }

  @Test(
    arguments: ["inner job", "inner job optional", "inner job /payload", "hosts"], [false, true])
  mutating func cancellingAnOuterRunKeepsANestedFailure(part: String, fails: Bool) throws {
    let steps = ["a", "end always"]
    if part == "hosts" {
      node.stepJob("f", steps) { $0.target = Target(mode: .all) }
    } else {
      node.stepJob("inner", steps)
      node.stepJob("f", [part])
    }
    let id = try node.newExecution("f") { $0.payload = Bytes("[1]".utf8) }
    let suffix = part == "hosts" ? "@h" : part.hasSuffix("/payload") ? "=1" : ""
    let work = try start("a" + suffix)
    if fails { node.fail(work) } else { node.complete(work) }
    let cleanup = try start("end" + suffix)
    try end(id, by: .cancellation)
    node.complete(cleanup)
    try node.settleFlows()
    let isFailure = fails && !part.hasSuffix("optional")
    #expect(node.finished(id)?.state == (isFailure ? .failed : .cancelled))
    #expect(node.finished(id)?.isDeadLetter == isFailure)
  }

  @Test mutating func failureOfAnOuterStepSparesANestedRollback() throws {
    node.stepJob("inner", ["a", "undo failure"])
    node.stepJob("f", ["inner job", "b"])
    let id = try node.newExecution("f")
    let parts = try node.startParts()
    node.fail(parts[0].grant)
    let undo = try start("undo")
    node.fail(parts[1].grant)
    try node.settleFlows()
    #expect(isCancelling(undo.execution) == false && node.finished(id) == nil)
    node.complete(undo)
    try node.settleFlows()
    #expect(node.finished(id)?.state == .failed)
  }

  @Test mutating func cancelledCleanupStepFailsTheRunAndAlertsAtOnce() throws {
    node.stepJob("f", ["a", "end always"]) {
      $0.notify = NotifyPolicy(to: [SingleNode.ops], afterFailures: 3)
    }
    let id = try node.newExecution("f")
    node.complete(try start("a"))
    let cleanup = try start("end")
    node.cancel(id, reason: "wrong build")
    node.cancel(cleanup.execution)
    try node.settleFlows()
    node.fail(cleanup, .cancelled)
    try node.settleFlows()
    let run = node.flowTop(id)
    #expect(run.state == .failed && run.failedPart?.path == "end")
    #expect(node.finished(id)?.cancelNote == "wrong build")
    #expect(node.alerts == ["failing"])
  }

  @Test(arguments: [false, true])
  mutating func onlyACleanupStepItselfCanAllowItsFailure(isAllowed: Bool) throws {
    node.stepJob("inner", ["a", isAllowed ? "end always optional" : "end always"])
    node.stepJob("f", ["inner job optional"]) { $0.childPolicy = .ignore }
    let id = try node.newExecution("f")
    try node.runToEnd(failing: ["end"])
    #expect(node.finished(id)?.state == (isAllowed ? .completed : .failed))
  }

  @Test mutating func cancelledHandlerWaitsForTheCleanupOfItsChildren() throws {
    node.singleTryJobs("parent")
    node.stepJob("f", ["a", "end always"])
    let id = try node.newExecution("parent")
    let handler = try start("parent")
    _ = try node.newExecution("f") { $0.parent = id.text }
    node.complete(try start("a"))
    node.cancel(id)
    node.fail(handler, .cancelled)
    #expect(try node.runToEnd(failing: ["end"]) == "end")
    #expect(node.finished(id)?.reason == "CLEANUP_FAILED")
  }

  @Test mutating func runThatIsCancelledBeforeItsFirstAttemptNeedsNoCleanup() throws {
    let id = beginRun(["a", "undo failure", "end always"])
    try node.settleFlows()
    node.cancel(id)
    #expect(try node.runToEnd() == "")
    #expect(node.finished(id)?.state == .cancelled)
  }

  @Test mutating func alwaysStepDoesNotHideAFailureFromLaterSteps() throws {
    node.stepJob("f", ["a", "end:a always", "b:end"]) { $0.childPolicy = .continue }
    _ = node.enqueue("f")
    #expect(try node.runToEnd(failing: ["a"]) == "a | end")
  }

  @Test mutating func cleanupReceivesTheListAndTheExitCodeOfAFailedStep() throws {
    _ = beginRun(["a", "create:a", "drop always /results/create", "end:drop always"])
    #expect(try node.runToEnd(failing: ["a"]) == "a | end")
    _ = trigger()
    node.complete(try start("a"))
    let create = try start("create")
    var report = Fail(execution: create.execution.text, token: create.token.rawValue)
    (report.outcome, report.exitCode, report.result) = (.failed, 3, Bytes("[7]".utf8))
    node.send(.fail, FailExecutionRequest(fail: report), session: create.session)
    node.complete(try start("drop=7"))
    let last = try start("end")
    let lease = try node.flowLease(last)
    #expect(lease.children.first { $0.step == "create" }?.exitCode == 3)
    #expect(lease.launch?.environment.contains(Label("CARILLON_OUTCOME", "FAILED")) == true)
  }

  @Test(
    arguments: [
      ("[1,2]", "[2,3]", false, "drop=1 drop=2 drop=3"), ("[1]", "", false, "drop=1"),
      ("{}", "[2]", false, "drop=2"), ("[1]", "[2]", true, "use=2 | drop=1 drop=2"),
    ] as [(String, String, Bool, String)])
  mutating func cleanupReceivesTheItemsOfAllAttempts(
    first: String, second: String, succeeds: Bool, rounds: String
  ) throws {
    node.stepJob("f", ["a", "use /results/a", "drop always /results/a"]) {
      ($0.steps[0].retries, $0.steps[0].retryDelay) = (1, .seconds(5))
    }
    _ = node.enqueue("f")
    for list in succeeds ? [first] : [first, second] {
      let grant = try start("a")
      var report = Fail(execution: grant.execution.text, token: grant.token.rawValue)
      report.result = Bytes(list.utf8)
      node.send(.fail, FailExecutionRequest(fail: report), session: grant.session)
      node.tick(after: .seconds(7))
    }
    if succeeds { node.complete(try start("a"), result: second) }
    #expect(try node.runToEnd() == rounds)
  }

  @Test(arguments: ["", "=1"])
  mutating func timeoutOfAStepLimitsItsFlowButNotTheCleanup(item: String) throws {
    node.stepJob("inner", ["a", "undo failure"])
    node.stepJob("f", [item.isEmpty ? "inner job" : "inner job /payload"]) {
      $0.steps[0].timeout = .seconds(2)
    }
    let id = try node.newExecution("f") { $0.payload = Bytes("[1]".utf8) }
    let work = try start("a" + item)
    node.tick(after: .seconds(3))
    #expect(isCancelling(work.execution) == true)
    node.fail(work, .cancelled)
    let undo = try start("undo" + item)
    node.tick(after: .seconds(3))
    #expect(isCancelling(undo.execution) == false)
    node.complete(undo)
    try node.settleFlows()
    #expect(node.flowTop(id).failedPart?.state == .timeout)
  }

  @Test mutating func cleanupStepOutlastsTheStartDeadlineAndTheDeletionOfItsJob() throws {
    node.singleTryJobs("end") { $0.timeouts = Timeouts(startWithin: .seconds(2)) }
    let id = beginRun(["a", "end job always"])
    node.complete(try start("a"))
    node.tick(after: .seconds(3))
    node.send(.disableJob, DisableJobRequest(job: "end"))
    node.send(.deleteJob, DeleteJobRequest(job: "end", liveExecutions: .cancel))
    #expect(try node.runToEnd() == "end")
    #expect(node.finished(id)?.state == .completed)
  }

  @Test mutating func deletedModuleFinishesItsRunningStepAndCleansUp() throws {
    node.applyJob(
      """
      "steps":[{"name":"a","command":"a"},{"name":"b","command":"b","needs":["a"]},
      {"name":"end","command":"end","when":"always","undoes":"all"}]
      """)
    let id = try node.newExecution("f")
    let work = try start("a")
    node.send(.disableModule, DisableModuleRequest(module: "m"))
    #expect(node.send(.deleteModule, DeleteModuleRequest(module: "m")).failure == nil)
    node.tick(after: .seconds(1))
    #expect(isCancelling(id) == true && isCancelling(work.execution) == false)
    node.complete(work)
    #expect(try node.runToEnd() == "end")
    #expect(node.finished(id)?.state == .cancelled && node.machine.jobs.slot(named: "f") == nil)
  }

  @Test(arguments: [NotifyPolicy.Kind.didNotStart, .failed])
  mutating func cleanupStepWithoutItsHostRaisesAnAlert(kind: NotifyPolicy.Kind) throws {
    node.stepJob("f", ["a", "end always"]) {
      $0.notify = NotifyPolicy(to: [SingleNode.ops], on: [kind])
    }
    _ = node.enqueue("f")
    node.complete(try start("a"))
    node.disconnect(worker)
    node.idle(for: .seconds(70))
    let health = node.rolloutJob.health
    #expect(health?.detail == "CLEANUP" && health?.step == "end" && health?.host == "h")
    #expect(node.alerts == ["late"])
    node.idle(for: .minutes(5))
    #expect(node.listedNotifications().contains { $0.health?.detail == "CLEANUP" })
  }

  @Test mutating func hostThatIsLostDuringAStepIsReportedAsAFailure() throws {
    node.stepJob("f", ["a"]) {
      $0.target = Target(mode: .all, waitForHost: .seconds(2))
      ($0.notify, $0.retry) = (NotifyPolicy(to: [SingleNode.ops]), RetryPolicy(onLost: .repeat))
    }
    _ = node.enqueue("f")
    _ = try start("a@h")
    node.disconnect(worker)
    for _ in 0..<5 { node.tick(after: .seconds(5)) }
    #expect(node.rolloutJob.health?.detail == "FAILED" && node.alerts == ["failing"])
  }

  @Test mutating func runFromBeforeTheUpgradeEndsBeforeItsCleanup() throws {
    node = SingleNode(version: 10)
    node.worker(on: "h")
    let id = beginRun(["a", "end always"])
    node.raiseVersion(to: 12)
    let work = try start("a")
    node.cancel(id)
    #expect(node.finished(id)?.state == .cancelled)
    node.fail(work, .cancelled)
    #expect(try node.runToEnd() == "end")
  }

  @Test mutating func cleanupStepFailsWhenItsApprovalExpires() throws {
    node.singleTryJobs("end") { $0.approval = Approval(expiresAfter: .seconds(2)) }
    let id = beginRun(["a", "end job always"])
    node.complete(try start("a"))
    node.tick(after: .seconds(3))
    try node.settleFlows()
    #expect(node.flowTop(id).failedPart?.endReason == "APPROVAL_EXPIRED")
  }

  @Test(arguments: ["end job always", "end:a job"], [false, true])
  mutating func disabledAndDeletedJobRunsOnlyAsCleanup(step: String, isWaiting: Bool) throws {
    node.singleTryJobs("end")
    let id = beginRun(["a", step])
    let work = try start("a")
    node.send(.disableJob, DisableJobRequest(job: "end"))
    if isWaiting { node.complete(work) }
    #expect(node.send(.deleteJob, DeleteJobRequest(job: "end", liveExecutions: .orphan)).isSuccess)
    if !isWaiting { node.complete(work) }
    if step.hasSuffix("always") {
      #expect(try node.runToEnd() == "end")
      #expect(node.finished(id)?.state == .completed)
    } else {
      #expect(try node.startParts().isEmpty)
    }
  }
}
