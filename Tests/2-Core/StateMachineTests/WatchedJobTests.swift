import Messages
import Scheduler
import Testing
import Units

@testable import Definitions
@testable import Leader
@testable import Queries
@testable import StateMachine

/// The hourly job `a` is watched, with the real scheduler and watchdog and an idle worker. Each test
/// begins ten minutes before the first scheduled time, `one`.
@Suite struct WatchedJobTests {
  private static let log = LogLines(lines: [LogLine(text: "output")]).encoded()
  private var inbox = Inbox()
  private var (scheduler, watchdog) = (Scheduler(), Watchdog())
  private let one: Instant
  private var node: SingleNode {
    get { inbox.node }
    set { inbox.node = newValue }
  }

  init() {
    one = Instant(seconds: (inbox.node.clock.seconds / 86_400 + 1) * 86_400) + .hours(1)
    inbox.node.clock = one - TimeSpan.minutes(10)
    inbox.node.edit("a", "watched", "schedule") { ($0.watched, $0.schedule) = (true, "0 * * * *") }
    decide()
  }

  private mutating func decide() {
    for _ in 0..<10 {
      let commands = scheduler.decide(about: node.machine, now: node.clock, fires: true).commands
      if !commands.isEmpty { node.apply(commands) }
    }
    if let command = watchdog.examine(node.machine, at: node.clock) { node.apply([command]) }
  }

  /// Lets time pass until `minutes` after `one`, on a new leader. Returns the notifications.
  @discardableResult
  private mutating func pass(to minutes: Int64) throws -> [NotifyPolicy.Kind] {
    try node.continueReloaded()
    var kinds: [NotifyPolicy.Kind] = []
    while case let left = one + .minutes(minutes) - node.clock, left > .zero {
      node.tick(after: .milliseconds(1))
      kinds += inbox.wait(min(left, .seconds(300 - node.clock.seconds % 300)))
      decide()
    }
    return kinds
  }

  /// Reports the run that started `minute` minutes and one second after `one`.
  @discardableResult
  private mutating func report(
    _ minute: Int64, seconds: Int64? = 5, by principal: String = "ann",
    _ change: (inout ReportRunRequest) -> Void = { _ in }
  ) -> CommandOutcome {
    var request = ReportRunRequest(
      job: "a", runId: "\(minute)", host: "db1", startTime: one + .seconds(60 * minute + 1),
      duration: seconds.map { .seconds($0) })
    change(&request)
    return node.send(.reportRun, request, principal: principal)
  }

  private var runs: [Execution] {
    (node.executionIDs(where: "job = a") ?? []).sorted().map(node.storedExecution)
  }
  private var states: [Execution.State] { runs.map(\.state) }
  private var health: JobHealth {
    node.query(.getJob, GetJobRequest(job: "a")).message(Job.self)?.health ?? JobHealth()
  }

  @Test mutating func reportBecomesTheScheduledRun() throws {
    try pass(to: 1)
    #expect(runs.map(\.waiting?.reason) == [.report] && node.startAll().isEmpty)
    report(0, seconds: nil)
    report(0, seconds: nil)
    #expect(runs.map(\.workerHost) == ["db1"] && states == [.running])
    #expect(try pass(to: 30) == [])
    report(0, seconds: 1_500) { $0.log = Self.log }
    let run = try #require(runs.first)
    #expect(states == [.completed] && run.watched && run.origin == .schedule && run.logBytes == 7)
    #expect(run.due?.dueTime == one && run.duration == .seconds(1_500) && run.workerHost == "db1")
    #expect(try pass(to: 55) == [] && health.state == .healthy)
  }

  @Test mutating func failureIsNotifiedWithoutRetryOrRequeueAdvice() throws {
    node.edit("a", "retry", "success_exit_codes") {
      ($0.retry, $0.successExitCodes) = (RetryPolicy(retries: 3), [24])
    }
    try pass(to: 1)
    report(0) { ($0.exitCode, $0.error) = (2, "disk full") }
    #expect(try pass(to: 61) == [.failed] && states == [.failed, .blocked] && !runs[0].deadLetter)
    #expect(inbox.last?.error == "disk full" && inbox.last?.host == "db1")
    #expect(health.nextStep.contains("clusterctl logs") && !health.nextStep.contains("requeue"))
    report(60) { $0.exitCode = 24 }
    #expect(try pass(to: 70) == [.recovered])
  }

  @Test(arguments: [true, false])
  mutating func outputIsMailedOnlyIfTheCommandWroteSome(hasOutput: Bool) throws {
    node.edit("a", "notify") { $0.notify = NotifyPolicy(to: [SingleNode.ops], on: [.output]) }
    try pass(to: 1)
    report(0) {
      ($0.log, $0.noOutput) = (Self.log, !hasOutput)
    }
    #expect(try pass(to: 10) == (hasOutput ? [.output] : []))
  }

  @Test mutating func runThatCronDidNotStartIsMissed() throws {
    #expect(try pass(to: 14) == [])
    #expect(try pass(to: 59) == [.didNotStart] && states == [.expired])
    #expect(health.nextStep.contains("cron is running") && !health.nextStep.contains("requeue"))
    try pass(to: 61)
    report(60)
    #expect(try pass(to: 70) == [.recovered])
  }

  @Test mutating func laterRunEndsTheWaitForAnEarlierOne() throws {
    node.edit("a", "schedule") { $0.schedule = "0,5 1 * * *" }
    try pass(to: 6)
    report(5)
    try pass(to: 50)
    #expect(states == [.expired, .completed] && health.state == .healthy)
  }

  /// The watchdog must not take the scheduled time for one that has created no run.
  @Test mutating func reportFromAClockThatIsAheadCoversTheScheduledTime() throws {
    node.edit("a", "schedule") { $0.schedule = "0 1 * * *" }
    try pass(to: -3)
    report(0, seconds: 20)
    #expect(try pass(to: 240) == [] && states == [.completed] && health.state == .healthy)
    #expect(runs[0].duration == .seconds(20) && runs[0].endTime ?? one < one)
  }

  @Test mutating func clockThatIsFarAheadExcusesNoLaterRun() throws {
    report(30 * 24 * 60)
    #expect(try pass(to: 80) == [.didNotStart])
  }

  @Test mutating func manualRunIsRecordedAndReplacesNoScheduledRun() throws {
    try pass(to: -1)
    report(-2)
    #expect(runs.map(\.origin) == [.call] && runs[0].watched)
    #expect(try pass(to: 20) == [.didNotStart] && states == [.completed, .expired])
  }

  @Test mutating func reportsAfterAnOutageKeepTheirTimesAndCountOnce() throws {
    node.clock = one + .minutes(150)
    decide()
    #expect(try pass(to: 152) == [])
    for _ in 0..<2 {
      for minute: Int64 in [0, 60, 120] { #expect(report(minute).isSuccess) }
      try node.continueReloaded()
    }
    report(60, seconds: nil)
    #expect(try pass(to: 179) == [] && states == [.completed, .completed, .completed])
    let ends = runs.compactMap(\.endTime).sorted().map { ($0 - one).microseconds / 1_000_000 }
    #expect(ends == [6, 3_606, 7_206])
  }

  @Test mutating func overlappingRunsAreAllRecordedDespiteTheJobsLimits() throws {
    node.edit("a", "timeouts", "approval") {
      $0.timeouts = Timeouts(attempt: .minutes(1), total: .minutes(2))
      $0.approval = Approval(by: .operator)
    }
    for minute: Int64 in [0, 60] {
      #expect(try pass(to: minute + 1) == [])
      report(minute, seconds: nil)
    }
    #expect(try pass(to: 90) == [] && states == [.running, .running])
    report(60)
    report(0, seconds: 5_000)
    #expect(states == [.completed, .completed] && node.machine.counts.running == 0)
  }

  @Test(arguments: [true, false])
  mutating func runWithoutAnEndIsOverlongUntilItIsLostOrCancelled(isLost: Bool) throws {
    node.edit("a", "notify") {
      $0.notify = NotifyPolicy(to: [SingleNode.ops], longerThan: .minutes(20))
    }
    try pass(to: 1)
    report(0, seconds: nil)
    #expect(try pass(to: 30) == [.ranTooLong] && inbox.last?.host == "db1")
    let abandon = AbandonExecutionRequest(execution: runs[0].id, force: true)
    #expect(node.send(.abandonExecution, abandon).failure?.code == .failedPrecondition)
    if isLost {
      report(0, seconds: nil) { $0.lost = true }
      #expect(states == [.failed] && runs[0].attempts.map(\.outcome) == [.lost])
    } else {
      node.cancel(RecordID(text: runs[0].id))
      // The command was not stopped, so its end is still worth knowing.
      report(0) { $0.exitCode = 1 }
      #expect(states == [.cancelled, .failed])
    }
    #expect(try pass(to: 55).contains(.failed) && node.startAll().isEmpty)
  }

  @Test(arguments: [-5, 5] as [Int64])
  mutating func pausedScheduleExpectsNothingButRecordsReports(pausedAt: Int64) throws {
    try pass(to: pausedAt)
    node.send(.pauseSchedule, PauseScheduleRequest(schedule: "a/default"))
    #expect(try pass(to: 90) == [])
    report(60)
    #expect(states == (pausedAt < 0 ? [] : [.cancelled]) + [.completed])
  }

  @Test mutating func watchedJobCannotBeRenamedAndIsDeletedWithItsReports() throws {
    try pass(to: 1)
    report(0)
    report(1, seconds: nil)
    let rename = node.send(.renameJob, RenameJobRequest(job: "a", newName: "b"))
    #expect(rename.failure?.code == .failedPrecondition)
    #expect(node.send(.deleteJob, DeleteJobRequest(job: "a", liveExecutions: .cancel)).isSuccess)
    try pass(to: 5)
    #expect(report(1).reason == .notFound && node.records(.reports).isEmpty)
    #expect(node.machine.counts.running == 0)
  }

  @Test mutating func clusterStartsAWatchedJobByNoRoute() throws {
    node.edit("a", "watched") { _ in }
    let earlier = node.enqueue("a")
    node.edit("a", "watched", "at_boot") { ($0.watched, $0.atBoot) = (true, true) }
    try pass(to: 1)
    report(0) { $0.exitCode = 1 }
    var backfill = OperationSpec(.backfill)
    backfill.backfill.schedule = node.machine.allSchedules[0].id
    var outcomes = [
      node.send(.executeJob, ExecuteJobRequest(job: "a")),
      node.send(.enqueue, EnqueueRequest(job: "a")),
      node.send(.triggerSchedule, TriggerScheduleRequest(schedule: "a/default")),
      node.propose(.startBackfill, StartOperationCommand(backfill, Tally(complete: 1)).encoded()),
    ]
    outcomes.append(try node.batch([EnqueueRequest(job: "a")]))
    for outcome in outcomes { #expect(outcome == .refused(.jobWatched("a"))) }
    #expect(node.repeatFlow(RecordID(text: runs[1].id)).id == nil)

    _ = node.job("flow") { ($0.handler, $0.steps) = ("", [FlowStep(name: "a")]) }
    let flow = node.enqueue("flow")
    try node.settleFlows()
    #expect(node.flowTop(flow).state == .failed)
    node.worker(on: "h") { $0.capabilities?.bootId = "1" }
    node.worker(on: "h") { $0.capabilities?.bootId = "2" }
    #expect(node.startAll().isEmpty && states == [.pending, .failed])
    #expect(node.job("l") { ($0.watched, $0.event) = (true, "x.y") }.reason == .fieldInvalid)
    node.edit("a", "watched") { _ in }
    #expect(node.startAll().map(\.execution) == [earlier])
  }

  @Test mutating func handoverKeepsTheHistoryAndNoticesTheOldLine() throws {
    try pass(to: 1)
    report(0, seconds: nil)
    try pass(to: 61)
    node.edit("a", "watched") { _ in }
    // Both runs began before the handover.
    report(0, seconds: 3_000)
    report(60)
    #expect(try pass(to: 119) == [] && states == [.completed, .cancelled, .completed])
    func ownRun(_ test: inout Self, at minute: Int64) throws {
      try test.pass(to: minute + 1)
      for grant in test.node.startAll() { test.node.complete(grant) }
    }
    try ownRun(&self, at: 120)
    report(120)
    #expect(try pass(to: 130) == [.failed] && states.count == 4)
    #expect(health.reason == .runsTwice && health.host == "db1")
    try ownRun(&self, at: 180)
    #expect(try pass(to: 190) == [.recovered] && health.state == .healthy)
  }

  @Test mutating func reporterMayOnlyReportForItsOwnJobs() throws {
    node = .withTwoTeams()
    for name in ["ours", "theirs"] { node.edit(name, "watched") { $0.watched = true } }
    for (index, narrowing) in SingleNode.narrowings.enumerated() {
      let name = "cron\(index)"
      #expect(node.grant(name, .reporter, narrowing).isSuccess)
      #expect(report(0, by: name) { $0.job = "ours" }.isSuccess)
      for job in ["theirs", "none"] {
        #expect(report(0, by: name) { $0.job = job }.reason == .permissionDenied)
      }
      let disable = node.send(.disableJob, DisableJobRequest(job: "ours"), principal: name)
      #expect(disable.reason == .permissionDenied)
    }
    #expect(Access.Role.grantable.filter(Access.Role.reporter.covers) == [.reporter])
    node.grant("w", .worker)
    #expect(report(0, by: "w") { $0.job = "ours" }.reason == .permissionDenied)
  }

  @Test mutating func invalidReportChangesNothing() {
    let changes: [(inout ReportRunRequest) -> Void] = [
      { $0.runId = "" }, { $0.startTime = nil }, { $0.duration = .seconds(-1) },
      { $0.host = String(repeating: "h", count: 256) },
    ]
    for change in changes { #expect(report(0, seconds: 1, by: "ann", change).failure != nil) }
    #expect(report(0) { $0.validateOnly = true }.isSuccess && runs.isEmpty)
  }
}
