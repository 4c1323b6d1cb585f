import Messages
import Testing
import Units

@testable import Leader
@testable import Queries
@testable import StateMachine

/// A copy that was read before a change cannot be written back, and an update says what it undoes.
@Suite struct LostUpdateTests {
  enum Change: CaseIterable, Sendable {
    case expression, zone, removal, byScheduleRequest, deletion, creation, bySet, disabling

    func make(_ node: inout SingleNode) -> CommandOutcome {
      var job = Job(name: "a", handler: "run")
      var schedule = Schedule(name: "default", job: "a")
      schedule.timing = .cron("0 5 * * *")
      switch self {
      case .expression, .removal:
        job.schedule = self == .removal ? "" : "0 5 * * *"
        return node.send(.updateJob, UpdateJobRequest(job: job, updateMask: ["schedule"]))
      case .zone:
        job.zone = "Europe/Berlin"
        return node.send(.updateJob, UpdateJobRequest(job: job, updateMask: ["zone"]))
      case .byScheduleRequest:
        let request = UpdateScheduleRequest(schedule: schedule, updateMask: ["cron"])
        return node.send(.updateSchedule, request)
      case .deletion:
        return node.send(.deleteSchedule, DeleteScheduleRequest(schedule: "a/default"))
      case .creation: return node.send(.createSchedule, CreateScheduleRequest(schedule: schedule))
      case .bySet:
        job.schedule = "0 5 * * *"
        return node.send(.applyJobs, ApplyJobsRequest(jobs: [job]))
      case .disabling: return node.send(.disableJob, DisableJobRequest(job: "a"))
      }
    }
  }

  private func node(schedule: String = "0 2 * * *") -> SingleNode {
    var node = SingleNode()
    var job = Job(name: "a", handler: "run")
    job.schedule = schedule
    node.send(.createJob, CreateJobRequest(job: job))
    return node
  }

  private func writeBack(_ copy: Job, _ node: inout SingleNode) -> CommandOutcome {
    node.send(.updateJob, UpdateJobRequest(job: copy, expectedVersion: copy.version))
  }

  @Test(arguments: Change.allCases)
  func eachChangeOfAShownFieldMakesOneNewVersion(change: Change) throws {
    var node = node(schedule: change == .creation ? "" : "0 2 * * *")
    _ = try node.newExecution("a")
    let copy = try #require(node.shownJob("a"))
    #expect(change.make(&node).isSuccess)
    #expect(copy.version == 1 && node.shownJob("a")?.version == 2)
    #expect(writeBack(copy, &node).reason == .versionMismatch)
    try node.expectSameAfterRestart()
  }

  @Test func changesInOneEntryMakeAVersionEach() throws {
    var node = node()
    let commands = ["0 5 * * *", "0 6 * * *"].map { expression in
      var job = Job(name: "a")
      job.schedule = expression
      let request = UpdateJobRequest(job: job, updateMask: ["schedule"])
      return Command(CommandHeader(.updateJob, principal: "ann"), body: request.encoded())
    }
    #expect(node.apply(commands).map { $0.message(Job.self)?.version } == [2, 3])
  }

  @Test func optionOfAScheduleMakesAVersionButAPauseDoesNot() {
    var node = node()
    node.send(.pauseSchedule, PauseScheduleRequest(schedule: "a/default"))
    var schedule = Schedule(name: "default", job: "a")
    schedule.overlap = .allow
    node.send(.updateSchedule, UpdateScheduleRequest(schedule: schedule, updateMask: ["overlap"]))
    #expect(node.shownJob("a")?.version == 2 && node.machine.allSchedules.first?.number == 3)
  }

  @Test func copyOfADeletedJobDoesNotReplaceItsSuccessor() throws {
    var node = node()
    let copy = try #require(node.shownJob("a"))
    node.send(.deleteJob, DeleteJobRequest(job: "a"))
    _ = node.job("a")
    #expect(writeBack(copy, &node).reason == .versionMismatch)
    #expect(writeBack(try #require(node.shownJob("a")), &node).isSuccess)
  }

  @Test func newScheduleIsNoNewDefinitionForARequeue() throws {
    var node = node()
    let id = try node.newExecution("a")
    node.send(.cancelExecution, CancelExecutionRequest(execution: id.text))
    var options = RequeueCommand.Options(isDryRun: true, keepsDefinition: true)
    options.origins = [RequeueCommand.Options.Origin(jobVersion: 1, before: .none)]
    let command = RequeueCommand(sources: [try KeepingTests.source(node, id)], options: options)
    for change in [Change.expression, .zone] { _ = change.make(&node) }
    node.machine = try node.reloaded()
    #expect(node.propose(.requeue, command.encoded()).isSuccess)
    _ = Change.disabling.make(&node)
    #expect(!node.propose(.requeue, command.encoded()).isSuccess)
  }

  @Test func replacingEnablesNothingByOmission() throws {
    var node = node()
    node.send(.disableJob, DisableJobRequest(job: "a", note: "wrong invoices"))
    var job = Job(name: "a", handler: "run")
    func update(_ mask: [String] = [], isDryRun: Bool = false) -> Job? {
      node.send(.updateJob, UpdateJobRequest(job: job, updateMask: mask, validateOnly: isDryRun))
        .message(Job.self)
    }
    #expect(update(["handler"]).map { $0.enabled == false && $0.warnings.isEmpty } == true)
    job.enabled = true
    #expect(update(isDryRun: true)?.warnings.count == 1, "only of the schedule")
    job.enabled = nil
    let replaced = try #require(update())
    #expect(replaced.enabled == false && replaced.disabled?.note == "wrong invoices")
    #expect(replaced.codedWarnings.map(\.code) == [.scheduleDeletedByOmission])
    job.enabled = true
    #expect(update()?.enabled == true)

    var schedule = Schedule(name: "s", job: "a")
    (schedule.timing, schedule.enabled) = (.cron("@daily"), false)
    node.send(.createSchedule, CreateScheduleRequest(schedule: schedule))
    schedule.enabled = nil
    let answer = node.send(.updateSchedule, UpdateScheduleRequest(schedule: schedule))
    #expect(
      answer.message(Schedule.self).map { $0.enabled == false && $0.warnings.isEmpty } == true)
  }

  @Test func nextRunIsMarkedWhileNoScheduleRunsThen() throws {
    var (node, id, _) = try ScheduleTests.node { _ in }
    let due = node.dueTime(of: id)
    func marks() -> [Bool?] {
      let shown = node.query(.getSchedule, GetScheduleRequest(schedule: "a/s"))
      return [shown.message(Schedule.self)?.nextRunSkipped, node.shownJob("a")?.nextRunSkipped]
    }
    node.send(.skipDueTimes, SkipDueTimesRequest(schedule: "a/s", dueTimes: [due + .minutes(1)]))
    #expect(marks() == [false, false])
    node.send(.skipDueTimes, SkipDueTimesRequest(schedule: "a/s", count: 1))
    #expect(marks() == [true, true])
    node.fire(id)
    #expect(marks() == [true, true])

    var other = Schedule(name: "t", job: "a")
    other.timing = .cron("* * * * *")
    node.send(.createSchedule, CreateScheduleRequest(schedule: other))
    let state = try #require(node.machine.allSchedules.last)
    let item = NextDue(
      schedule: state.id, number: state.number, decided: state.decided, next: due + .minutes(1))
    node.propose(
      .setNextDue, NextDueCommand(zones: node.machine.zones.hash, items: [item]).encoded())
    #expect(marks() == [true, false])
  }

  @Test(
    arguments: [
      ([1, 0], nil), ([2, 0], .versionMismatch), ([0, 0], .versionMismatch),
      ([1, 1], .versionMismatch), ([1], .fieldInvalid),
    ] as [([UInt64], Reason?)])
  func setOfJobsIsAppliedOnlyAtItsExpectedVersions(versions: [UInt64], reason: Reason?) {
    var node = SingleNode()
    _ = node.job("old")
    let jobs = ["old", "new"].map { Job(name: $0, handler: "other") }
    let outcome = node.send(.applyJobs, ApplyJobsRequest(jobs: jobs, expectedVersions: versions))
    #expect(
      outcome.reason == reason && (node.machine.jobs.slot(named: "new") == nil) == (reason != nil))
  }
}
