import Messages
import Testing
import Units

@testable import Leader
@testable import Queries
@testable import StateMachine

@Suite struct FlowHealthTests {
  private static func policy(longerThan: TimeSpan? = nil, startWithin: TimeSpan? = nil)
    -> NotifyPolicy
  {
    NotifyPolicy(to: [SingleNode.ops], longerThan: longerThan, startWithin: startWithin)
  }

  @Test(arguments: OwnParts.allCases)
  func longerThanAppliesToTheWholeRun(parts: OwnParts) throws {
    var node = SingleNode.rollingOut(parts) { $0.notify = Self.policy(longerThan: .seconds(10)) }
    let id = try node.newExecution("f")
    let grant = try node.startPart()
    node.idle(for: .seconds(7))
    node.complete(grant)
    _ = try node.startPart()
    #expect(node.alerts == [])
    node.idle(for: .seconds(4))
    #expect(node.alerts == ["slow"])
    #expect(node.rolloutJob.health?.execution == id.text)
  }

  @Test func longerThanIncludesTheChildren() throws {
    var node = SingleNode.notifying { $0.longerThan = .seconds(10) }
    node.singleTryJobs("child")
    _ = try node.newExecution("a") { $0.children = [EnqueueRequest(job: "child")] }
    _ = try node.startPart()
    node.idle(for: .seconds(11))
    #expect(node.alerts == ["slow"])
  }

  @Test(arguments: OwnParts.allCases)
  func waitingPartIsReported(parts: OwnParts) throws {
    var node = SingleNode.rollingOut(parts) { $0.notify = Self.policy(startWithin: .seconds(10)) }
    _ = try node.newExecution("f")
    try node.settleFlows()
    node.idle(for: .seconds(11))
    #expect(node.alerts == ["late"])
    #expect(node.rolloutJob.health?.step == (parts == .hosts ? "" : "one"))
  }

  @Test(arguments: [OwnParts.hosts, .hostByHost])
  func absentHostIsReported(parts: OwnParts) throws {
    var node = SingleNode.rollingOut(parts) { $0.notify = Self.policy(startWithin: .seconds(10)) }
    node.disconnect(node.machine.allSessions[1].id)
    _ = try node.newExecution("f")
    node.complete(try node.startPart())
    try node.settleFlows()
    node.idle(for: .seconds(11))
    #expect(node.alerts == ["late"])
    #expect(node.rolloutJob.health?.reason == .noWorker)
  }

  @Test func flowThatWaitsForItsTurnIsReported() throws {
    var node = SingleNode.rollingOut(.commandSteps) {
      ($0.notify, $0.concurrency) = (Self.policy(startWithin: .seconds(10)), Concurrency(limit: 1))
    }
    let ids = try (0..<2).map { _ in try node.newExecution("f") }
    _ = try node.startPart()
    node.idle(for: .seconds(11))
    #expect(node.alerts == ["late"])
    let health = node.rolloutJob.health
    #expect(health?.reason == .waitingTooLong && health?.execution == ids[1].text)
  }

  @Test func failureNamesTheStepThatWasNotAllowedToFail() throws {
    var node = SingleNode.rollingOut(.commandSteps) { $0.steps[0].allowFailure = true }
    _ = try node.newExecution("f")
    for _ in 0..<2 { node.fail(try node.startPart()) }
    #expect(node.rolloutJob.health?.step == "two")
  }

  @Test(arguments: [false, true])
  func flowInterruptsASeriesOfMissedRunsOnlyIfAStepStarts(_ starts: Bool) throws {
    var node = SingleNode.rollingOut(.commandSteps) { $0.schedule = "0 3 * * *" }
    var output = ApplyOutput(wantsAnswers: false)
    node.send(.triggerSchedule, TriggerScheduleRequest(schedule: "f"))
    if starts { _ = try node.startPart() } else { try node.settleFlows() }
    node.machine.noteMissedRuns(2, .missed, isMadeUp: true, of: 0, &output)
    node.machine.noteScheduledRun(of: 0, late: 0, delayedBy: nil, &output)
    node.machine.noteSkip(.overlap, count: 1, of: 0, &output)
    #expect((node.rolloutJob.health?.reason == .runsSkipped) != starts)
  }

  @Test func cleanupThatBlocksANightlyScheduleIsReportedAtOnce() throws {
    var node = SingleNode.rollingOut(.commandSteps) {
      ($0.schedule, $0.steps[1].when) = ("0 3 * * *", .always)
      $0.steps[1].undoesAll = true
      $0.notify = NotifyPolicy(to: [SingleNode.ops])
    }
    let id = node.send(.triggerSchedule, TriggerScheduleRequest(schedule: "f"))
      .message(TriggerScheduleResponse.self)?.execution
    node.complete(try node.startPart())
    let cleanup = try node.startPart()
    node.send(.cancelExecution, CancelExecutionRequest(execution: id ?? ""))
    node.tick(after: .hours(2))
    var output = ApplyOutput(wantsAnswers: false)
    node.machine.noteSkip(.overlap, count: 1, of: 0, &output)
    let health = node.rolloutJob.health
    #expect(health?.reason == .runsSkipped && health?.execution == cleanup.execution.text)
  }
}
