import Messages
import Testing
import Units

@testable import Leader
@testable import Queries
@testable import StateMachine

/// What the node says about a failure, and about a run that somebody is going to start.
@Suite struct RepairTests {
  private var node = SingleNode()

  private mutating func fail(_ job: String = "a") throws -> RecordID {
    let id = try node.newExecution(job)
    _ = try node.runRound(failing: [job])
    return id
  }

  private func command(of job: String = "a") -> String? {
    node.query(.getJob, GetJobRequest(job: job)).message(Job.self)?.health?.nextCommand
  }

  private func codes(schedule: String = "", requeue: RecordID? = nil) -> [Warning.Code] {
    let request = PreviewRunRequest(
      request: EnqueueRequest(job: "a"), schedule: schedule, requeue: requeue?.text ?? "")
    return node.query(.previewRun, request).message(RunPlan.self)?.codedWarnings.map(\.code)
      ?? [.unspecified]
  }

  private func dismissed() throws -> [String] {
    try ExecutionListTests.pages(node, ListExecutionsRequest(filter: "dismissed = true"))
      .flatMap(\.executions).filter(\.dismissed).map(\.id)
  }

  @Test mutating func nextStepFollowsTheRepair() throws {
    node.singleTryJobs("a")
    _ = node.session()
    let failed = try fail()
    #expect(command() == "clusterctl execution requeue \(failed.text)")
    #expect(codes() == [.failureOpen] && codes(requeue: failed) == [])
    let rerun = try #require(node.repeatFlow(failed).id)
    #expect(command() == "clusterctl execution get \(rerun.text)")
    #expect(codes() == [.runOverlaps] && codes(requeue: failed) == [.runInProgress])
    node.cancel(rerun)
    #expect(command() == "clusterctl execution get \(rerun.text)" && codes() == [])
    _ = try node.newExecution("a")
    _ = try node.runRound()
    #expect(command() == "")
  }

  @Test(arguments: [
    (Schedule.Overlap.skip, UInt32(0), Warning.Code.runOverlaps), (.skip, 1, .runInProgress),
    (.allow, 0, .runInProgress),
  ])
  mutating func runOverlapsOnlyIfNothingMakesItWait(
    overlap: Schedule.Overlap, limit: UInt32, expected: Warning.Code
  ) throws {
    _ = node.job("a") { $0.concurrency = limit == 0 ? nil : Concurrency(limit: limit) }
    var schedule = Schedule(name: "s", timing: .cron("0 3 1 1 *"))
    (schedule.job, schedule.overlap) = ("a", overlap)
    #expect(node.send(.createSchedule, CreateScheduleRequest(schedule: schedule)).isSuccess)
    _ = try node.newExecution("a") { $0.delay = .hours(1) }
    #expect(codes() == [])
    #expect(node.send(.triggerSchedule, TriggerScheduleRequest(schedule: "a/s")).isSuccess)
    #expect(codes() == [expected])
    #expect(codes(schedule: "a/s") == [.runInProgress])
  }

  @Test(arguments: [
    (#"{"regoin":"eu"}"#, true), (#"{"region":"eu"}"#, false), (#"{"region":"eu","x":1}"#, false),
    (#"{"note":"a"}"#, false), ("", false),
  ])
  mutating func misspelledValueOfAScheduleWarns(payload: String, warns: Bool) throws {
    let schema = #"{"properties":{"region":{"x-variable":true,"default":"test"},"note":{}}}"#
    _ = node.job("a") { $0.payloadSchema = Bytes(schema.utf8) }
    var schedule = Schedule(name: "s", timing: .cron("0 3 1 1 *"))
    (schedule.job, schedule.payload) = ("a", Bytes(payload.utf8))
    #expect(node.send(.createSchedule, CreateScheduleRequest(schedule: schedule)).isSuccess)
    let job = try #require(node.query(.getJob, GetJobRequest(job: "a")).message(Job.self))
    #expect(job.codedWarnings.contains { $0.message.contains("not a parameter") } == warns)
  }

  @Test mutating func onlyAUsersDiscardIsADismissal() throws {
    node.singleTryJobs("a")
    _ = node.session()
    let (requeued, discarded) = (try fail(), try fail())
    node.cancel(node.repeatFlow(requeued).id)
    _ = try node.runToEnd(OperationSpec(.discard, where: "job = a"))
    try node.expectSameAfterRestart()
    #expect(try dismissed() == [discarded.text])
    #expect(node.repeatFlow(discarded).id != nil)
    #expect(try dismissed() == [])
  }
}
