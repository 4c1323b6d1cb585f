import Messages
import Scheduler
import Testing
import Units

@testable import Definitions
@testable import Leader
@testable import Queries
@testable import StateMachine

/// A leader with the real scheduler and watchdog. The job `a` has an hourly schedule, and the test
/// begins ten minutes after midnight.
private struct WatchedNode {
  var node: SingleNode
  var scheduler = Scheduler()
  var watchdog = Watchdog()
  var verdicts = 0
  /// A schedule whose commands are lost, as if the scheduler had a bug.
  var broken = RecordID.none
  let midnight: Instant

  init(
    version: UInt32 = StateMachine.newestVersion,
    notify: (inout NotifyPolicy) -> Void = { _ in },
    schedule change: (inout Schedule, Instant) -> Void = { _, _ in }
  ) {
    var node = SingleNode.notifying(version: version)
    let midnight = Instant(seconds: (node.clock.seconds / 86_400 + 1) * 86_400)
    node.clock = midnight + .minutes(10)
    var policy = NotifyPolicy(to: [SingleNode.ops])
    notify(&policy)
    node.send(
      .updateJob, UpdateJobRequest(job: Job(name: "a", notify: policy), updateMask: ["notify"]))
    var schedule = Schedule(name: "default", job: "a")
    schedule.timing = .cron("0 * * * *")
    change(&schedule, midnight)
    let created = node.send(.createSchedule, CreateScheduleRequest(schedule: schedule))
    #expect(created.isSuccess)
    (self.node, self.midnight) = (node, midnight)
  }

  /// - Parameter succeeds: the outcome of the runs, or nil if they do not end.
  mutating func run(
    hours: Int64, step: TimeSpan = .minutes(20), fires: Bool = true, succeeds: Bool? = true
  ) {
    for _ in 0..<TimeSpan.hours(hours).microseconds / step.microseconds {
      node.clock = node.clock + step
      schedule(fires: fires)
      for grant in node.startAll() {
        if succeeds == true { node.complete(grant) } else if succeeds == false { node.fail(grant) }
      }
      examine()
      schedule(fires: fires)
    }
  }

  mutating func schedule(fires: Bool) {
    for _ in 0..<10 {
      let commands = scheduler.decide(about: node.machine, now: node.clock, fires: fires).commands
        .filter { $0.header.kind != .fire || FireCommand($0.body[...])?.schedule != broken }
      if commands.isEmpty { return }
      _ = node.apply(commands)
    }
  }

  mutating func examine() {
    // No leader runs during a conversion.
    guard !node.machine.needsConversion else { return }
    guard let command = watchdog.examine(node.machine, at: node.clock) else { return }
    _ = node.apply([command])
    verdicts += 1
  }

  /// Adds the schedule `a/other`.
  mutating func addSchedule(_ expression: String) {
    var other = Schedule(name: "other", job: "a")
    other.timing = .cron(expression)
    let created = node.send(.createSchedule, CreateScheduleRequest(schedule: other))
    #expect(created.isSuccess)
  }

  mutating func changeLeader() throws {
    try node.continueReloaded()
    watchdog = Watchdog()
  }

  mutating func stop(_ kind: JobStop.Kind, until: Instant? = nil, permanent: Bool = false) -> Bool {
    let outcome =
      switch kind {
      case .schedulePaused:
        node.send(
          .pauseSchedule,
          PauseScheduleRequest(schedule: "a", untilTime: until, permanent: permanent))
      case .queuePaused:
        node.send(
          .pauseQueue, PauseQueueRequest(queue: "default", untilTime: until, permanent: permanent))
      case .frozen: node.send(.freeze, FreezeRequest(untilTime: until, permanent: permanent))
      default: node.send(.disableJob, DisableJobRequest(job: "a", permanent: permanent))
      }
    return outcome.isSuccess
  }

  var problems: [JobProblem] {
    var reader = HealthReader(at: node.clock)
    return reader.problems(of: node.machine.jobs.order[0], in: node.machine)
      .filter { $0.reason != .paused }
  }

  var verdict: WatchdogVerdict {
    node.machine.notificationState.watchdog[node.machine.allSchedules[0].job].verdict
  }

  var reasons: [JobHealth.Reason] { problems.map(\.reason) }
}

@Suite struct WatchdogTests {
  private static let stops: [JobStop.Kind] = [.schedulePaused, .queuePaused, .frozen, .jobDisabled]

  @Test func runThatIsNeverCreatedIsReportedUntilTheJobSucceeds() throws {
    var leader = WatchedNode()
    leader.run(hours: 3, fires: false)
    try leader.changeLeader()
    leader.run(hours: 1, fires: false)
    #expect(leader.problems.map(\.since) == [leader.midnight + .hours(1)])
    #expect(leader.node.alerts == ["late"] && leader.verdicts == 1)
    #expect(leader.node.machine.hasUnexplainedMisses)
    leader.node.runOnce(succeeds: true)
    #expect(leader.reasons == [])
    leader.examine()
    #expect(!leader.node.machine.hasUnexplainedMisses && leader.node.records(.watchdog).isEmpty)
  }

  @Test(arguments: ["jitter", "spread", "once", "limit", "dates", "window", "skip", "skipTime"])
  func healthyScheduleWritesNoVerdict(option: String) throws {
    var leader = WatchedNode(schedule: { schedule, midnight in
      switch option {
      case "jitter": schedule.jitter = .hours(2)
      case "spread": (schedule.timing, schedule.spread) = (.cron("@every 3h"), .hours(2))
      case "once": schedule.timing = .atTime(midnight + .hours(2))
      case "limit": schedule.maxRuns = 2
      case "dates":
        (schedule.startTime, schedule.endTime) = (midnight + .hours(3), midnight + .hours(5))
      case "window": schedule.exclusions = [ExclusionWindow(cron: "0 2 * * *", span: .hours(3))]
      default: break
      }
    })
    if option.hasPrefix("skip") {
      var request = SkipDueTimesRequest(schedule: "a")
      if option == "skip" {
        request.count = 5
      } else {
        request.dueTimes = [leader.midnight + .hours(4)]
      }
      leader.node.send(.skipDueTimes, request)
    }
    leader.run(hours: 4)
    try leader.changeLeader()
    leader.run(hours: 4)
    #expect(leader.verdicts == 0)
  }

  @Test(arguments: [JobStop.Kind.schedulePaused, .queuePaused, .frozen, nil])
  func timedStopOrSkipExcusesOnlyItsOwnRuns(kind: JobStop.Kind?) {
    var leader = WatchedNode()
    if let kind {
      let end = leader.midnight + .minutes(200)
      let accepted = [
        leader.stop(kind, until: end, permanent: true), leader.stop(kind, until: end),
      ]
      #expect(accepted == [false, true])
    } else {
      leader.node.send(.skipDueTimes, SkipDueTimesRequest(schedule: "a", count: 3))
    }
    leader.run(hours: 5, fires: false)
    #expect(leader.problems.map(\.since) == [leader.midnight + .hours(4)])
  }

  /// No leader sees the job between the scheduled time and the edit.
  @Test(arguments: ["timing", "job", "pause"], [false, true])
  func editDoesNotHideAnOwedRun(edit: String, wasCancelled: Bool) throws {
    var leader = WatchedNode(schedule: { schedule, _ in schedule.timing = .cron("0 1 * * *") })
    leader.schedule(fires: true)
    leader.node.clock = leader.midnight + .minutes(65)
    if wasCancelled {
      leader.schedule(fires: true)
      leader.node.cancel(leader.node.machine.allSchedules[0].lastExecution)
    }
    switch edit {
    case "timing": leader.node.edit("a", "schedule") { $0.schedule = "0 23 * * *" }
    case "job": leader.node.edit("a", "timeouts") { $0.timeouts = Timeouts(attempt: .hours(9)) }
    default:
      _ = leader.stop(.schedulePaused)
      leader.node.send(.resumeSchedule, ResumeScheduleRequest(schedule: "a"))
    }
    try leader.changeLeader()
    leader.run(hours: 1, fires: false)
    #expect(leader.problems.map(\.detail) == [wasCancelled ? "CANCELLED" : "NO_RUN"])
  }

  @Test func workingScheduleDoesNotHideASilentOne() throws {
    var leader = WatchedNode()
    leader.addSchedule("15 2 * * *")
    leader.broken = leader.node.machine.allSchedules[1].id
    leader.run(hours: 4)
    #expect(
      leader.problems.map(\.subject) == ["other"] && !leader.node.machine.hasUnexplainedMisses)
    leader.node.send(.triggerSchedule, TriggerScheduleRequest(schedule: "a/other"))
    try leader.changeLeader()
    leader.run(hours: 2)
    #expect(leader.verdict == WatchdogVerdict())
  }

  @Test func pauseDoesNotInheritTheAgeOfAnotherPause() {
    var leader = WatchedNode()
    leader.addSchedule("0 0 29 2 *")
    _ = leader.stop(.schedulePaused)
    leader.run(hours: 200, step: .hours(200))
    leader.node.send(.pauseSchedule, PauseScheduleRequest(schedule: "a/other"))
    leader.node.send(.resumeSchedule, ResumeScheduleRequest(schedule: "a"))
    leader.examine()
    #expect(leader.reasons == [])
  }

  /// The job's only run is scheduled for 01:00. `quiet` is the number of hours without a verdict.
  @Test(
    arguments: [
      ("approval", 168, "UNFINISHED"), ("retries", 24, "UNFINISHED"), ("window", 36, "UNFINISHED"),
      ("cancelled", 0, "CANCELLED"),
    ] as [(String, Int64, String)])
  func runIsOverdueAfterItsOwnDeadline(fate: String, quiet: Int64, status: String) {
    var leader = WatchedNode(schedule: { $0.timing = .atTime($1 + .hours(1)) })
    leader.node.edit("a", "retry", "approval") {
      $0.retry = RetryPolicy(retries: 50)
      if fate == "approval" { $0.approval = Approval(expiresAfter: .hours(500)) }
    }
    if fate == "window" {
      let queue = Queue(
        name: "default", windows: [ExclusionWindow(cron: "30 0 * * *", span: .hours(7))])
      leader.node.send(.updateQueue, UpdateQueueRequest(queue: queue, updateMask: ["windows"]))
    }
    leader.node.clock = leader.midnight + .hours(1)
    leader.schedule(fires: true)
    if fate == "cancelled" { leader.node.cancel(leader.node.machine.allSchedules[0].lastExecution) }
    leader.run(hours: quiet, step: .hours(4), succeeds: false)
    #expect(leader.verdicts == 0)
    leader.run(hours: 4, step: .hours(1), succeeds: false)
    #expect(leader.verdict.owed?.status.rawValue == status && leader.verdicts == 1)
  }

  @Test(arguments: ["schedules", "disabled", "rewind", "upgrade"])
  func changeIsNoAlarmAndLaterRunsAreWatched(change: String) throws {
    var leader = WatchedNode(version: change == "upgrade" ? 10 : StateMachine.newestVersion)
    if change == "schedules" { leader.addSchedule("25 */2 * * *") }
    if change == "disabled" { _ = leader.stop(.jobDisabled) }
    leader.run(hours: 6, fires: change != "upgrade")
    switch change {
    case "disabled": leader.node.send(.enableJob, EnableJobRequest(job: "a"))
    case "upgrade": leader.node.raiseVersion(to: 12)
    case "rewind":
      leader.node.clock = leader.node.clock + .hours(720)
      leader.run(hours: 1)
      try leader.node.rewind(by: .hours(721))
    default: break
    }
    for minutes: Int64 in [1, 2] {
      leader.node.tick(after: .minutes(minutes))
      leader.examine()
    }
    #expect(leader.verdict == WatchdogVerdict())
    leader.run(hours: 2, fires: false)
    #expect(leader.verdict.owed?.status == .noRun)
  }

  @Test(arguments: [("IMPORT", 1), ("MODULE_DISABLED", 169)] as [(String, Int64)])
  func jobThatIsOutOfServiceIsReported(detail: String, hours: Int64) {
    var leader = WatchedNode(schedule: { $0.timing = .atTime($1 + .hours(1_000)) })
    leader.node.deploy(files: "v1")
    _ = leader.node.job("b") {
      ($0.notify, $0.schedule) = (NotifyPolicy(to: [SingleNode.ops]), "0 1 * * *")
      if detail == "IMPORT" {
        ($0.enabled, $0.importRecord) = (false, "@job=1 @replaces=old")
      } else {
        $0.module = "m"
      }
    }
    leader.node.send(.disableModule, DisableModuleRequest(module: "m"))
    leader.run(hours: hours, step: .hours(hours))
    #expect(leader.node.listedNotifications().map(\.reason) == [detail])
  }

  @Test func noSuccessNeedsNoLimit() {
    var node = SingleNode()
    #expect(node.job("a", notify: NotifyPolicy(on: [.noSuccess])).isSuccess)
  }

  @Test func longRunAfterAnOutageIsNoAlarmAndAHungRunIsOneProblem() {
    var leader = WatchedNode(schedule: { schedule, midnight in
      (schedule.timing, schedule.catchUpWindow) = (.atTime(midnight + .hours(1)), .hours(100))
    })
    leader.node.send(
      .updateJob,
      UpdateJobRequest(
        job: Job(name: "a", timeouts: Timeouts(attempt: .hours(100))), updateMask: ["timeouts"]))
    leader.node.clock = leader.midnight + .hours(72)
    leader.examine()
    leader.run(hours: 20, step: .hours(4), succeeds: nil)
    #expect(leader.verdicts == 0)
    leader.run(hours: 20, step: .hours(4), succeeds: nil)
    #expect(leader.verdicts == 1 && leader.reasons == [.runningTooLong])
  }

  @Test(arguments: stops)
  func forgottenStopIsReportedAfterAWeekUnlessPermanent(kind: JobStop.Kind) throws {
    var leader = WatchedNode()
    _ = leader.stop(kind)
    leader.run(hours: 6 * 24, step: .hours(48))
    #expect(leader.reasons == [])
    try leader.changeLeader()
    leader.run(hours: 25, step: .hours(25))
    #expect(leader.problems.map(\.detail) == [kind.rawValue] && leader.node.alerts == ["stale"])
    _ = leader.stop(kind, permanent: true)
    try leader.changeLeader()
    leader.examine()
    #expect(leader.reasons == [])
  }

  @Test(arguments: stops, [false, true])
  func jobCanShortenTheLimitOfAStop(kind: JobStop.Kind, bySuccess: Bool) {
    var leader = WatchedNode(notify: {
      if bySuccess { $0.successWithin = .minutes(150) } else { $0.stoppedFor = .minutes(150) }
    })
    _ = leader.stop(kind)
    leader.run(hours: 2, step: .hours(1))
    #expect(leader.reasons == [])
    leader.run(hours: 1, step: .hours(1))
    #expect(leader.reasons == [.stopped])
  }

  @Test(arguments: [false, true]) func definitionCanAllowADisabledSchedule(isAllowed: Bool) {
    var leader = WatchedNode(
      notify: { $0.ignoreDisabled = isAllowed },
      schedule: { schedule, _ in schedule.enabled = false })
    leader.run(hours: 200, step: .hours(100))
    #expect(leader.reasons == (isAllowed ? [] : [.stopped]))
  }

  @Test func exclusionExtendsSuccessWithinOnlyByItsLength() {
    var leader = WatchedNode(
      notify: { $0.successWithin = .hours(3) },
      schedule: { schedule, _ in
        schedule.exclusions = [ExclusionWindow(cron: "0 2,4,6 * * *", span: .minutes(55))]
      })
    leader.run(hours: 4, succeeds: false)
    #expect(leader.reasons == [.lastRunFailed])
    leader.run(hours: 1, succeeds: false)
    #expect(leader.reasons == [.lastRunFailed, .noRecentSuccess])
  }

  @Test func excludedRunDoesNotMakeAHealthyJobStale() {
    var leader = WatchedNode(
      notify: { $0.successWithin = .minutes(70) },
      schedule: { schedule, _ in
        schedule.exclusions = [ExclusionWindow(cron: "0 2 * * *", span: .minutes(1))]
      })
    leader.run(hours: 4)
    #expect(leader.verdicts == 0)
  }

  @Test func pauseAfterAFailureIsAProblemUntilTheScheduleIsResumed() throws {
    var leader = WatchedNode(schedule: { schedule, _ in schedule.pauseOnFailure = true })
    leader.run(hours: 1, succeeds: false)
    var health = try #require(leader.node.listedNotifications().first?.health)
    health.addWording(job: "a")
    #expect(health.nextStep.hasSuffix("'clusterctl schedule resume a/default'."))
    leader.node.runOnce(succeeds: true)
    leader.run(hours: 2)
    #expect(leader.reasons == [.pauseImposed] && !leader.node.alerts.contains("recovered"))
    leader.node.send(.resumeSchedule, ResumeScheduleRequest(schedule: "a"))
    #expect(leader.reasons == [])
  }
}
