import Messages
import Testing
import Units

@testable import Leader
@testable import Queries
@testable import StateMachine

/// A job and its schedules are applied, versioned and rolled back together.
@Suite struct JobUnitTests {
  private func daily(
    _ name: String, _ payload: String = "", change: (inout Schedule) -> Void = { _ in }
  ) -> Schedule {
    var schedule = Schedule(name: name, job: "a")
    (schedule.timing, schedule.payload) = (.cron("@daily"), Bytes(payload.utf8))
    change(&schedule)
    return schedule
  }

  private func file(_ schedules: [Schedule], command: String = "v1", enabled: Bool? = nil)
    -> ApplyJobsRequest
  {
    var job = Job(name: "a").running(command)
    job.enabled = enabled
    return ApplyJobsRequest(
      jobs: [job], prune: true, owner: "git", withSchedules: true, schedules: schedules)
  }

  @Test(arguments: [false, true]) func refusedApplyChangesNothing(isDryRun: Bool) {
    var node = SingleNode()
    node.send(.applyJobs, ApplyJobsRequest(jobs: [Job(name: "old").running("v1")], owner: "git"))
    let mistakes = [
      "calendars": daily("t") { $0.calendars = ["missing"] }, "name": daily("s"),
      "job": daily("t") { $0.job = "old" }, "catch_up_limit": daily("t") { $0.catchUpLimit = 999 },
    ]
    for (field, mistake) in mistakes {
      var request = file([daily("s"), mistake])
      request.validateOnly = isDryRun
      #expect(
        node.send(.applyJobs, request).failure?.violations.first?.field == "schedules[1].\(field)")
      #expect(
        node.shownJob("old") != nil && node.shownJob("a") == nil
          && node.machine.allSchedules.isEmpty)
    }
  }

  @Test(arguments: 1...4 as ClosedRange<UInt64>)
  func everyVersionRestoresItsFile(seed: UInt64) throws {
    var (node, random) = (SingleNode(), SeededGenerator(seed: seed))
    var versions: [ApplyJobsRequest] = []
    for _ in 0..<20 {
      let wanted: ApplyJobsRequest
      if !versions.isEmpty, random.below(2) == 0 {
        let index = random.below(UInt64(versions.count))
        wanted = versions[Int(index)]
        #expect(node.rollBack(to: index + 1).isSuccess)
      } else {
        let schedules = ["default", "s", "t"].filter { _ in random.below(3) > 0 }.map { name in
          daily(name, "\(random.below(2))") {
            $0.enabled = random.below(3) == 0 ? false : nil
            if random.below(3) == 0 { $0.timing = .interval(Interval(every: 2, unit: .day)) }
          }
        }
        wanted = file(
          schedules, command: "v\(random.below(2))", enabled: random.below(3) == 0 ? false : nil)
        #expect(node.send(.applyJobs, wanted).isSuccess)
      }
      if wanted != versions.last { versions.append(wanted) }
      if random.below(4) == 0 { try node.continueReloaded() }
      let job = try #require(node.shownJob("a"))
      let schedules = node.machine.allSchedules.sorted { $0.name < $1.name }.map { state in
        daily(state.name) {
          ($0.timing, $0.payload) = (Rendering.definition(of: state).timing, state.payload)
          $0.enabled = state.isEnabled ? nil : false
        }
      }
      #expect(
        file(schedules, command: job.command, enabled: job.enabled == false ? false : nil) == wanted
      )
      #expect(job.version == UInt64(versions.count) && node.revisions().count == versions.count)
    }
  }

  @Test(arguments: [nil, false] as [Bool?]) func manualStopOutlastsFilesAndRollbacks(stated: Bool?)
  {
    var node = SingleNode()
    node.send(.applyJobs, file([daily("s")], command: "v0"))
    node.send(.applyJobs, file([daily("s") { $0.enabled = stated }], enabled: stated))
    node.send(.disableJob, DisableJobRequest(job: "a"))
    node.send(
      .updateSchedule,
      UpdateScheduleRequest(schedule: daily("s") { $0.enabled = false }, updateMask: ["enabled"]))
    #expect(node.send(.applyJobs, file([daily("s")])).isSuccess)
    #expect(node.rollBack(to: 1).message(Job.self)?.enabled == false)
    #expect(node.machine.allSchedules.map(\.isEnabled) == [false])
  }

  @Test func deletedScheduleReturnsWithItsPauseAndItsRunCount() throws {
    var (node, id, _) = try ScheduleTests.node { $0.payload = Bytes("1".utf8) }
    let version = try #require(node.shownJob("a")).version
    node.fire(id)
    node.send(.pauseSchedule, PauseScheduleRequest(schedule: "a/s", note: "wait"))
    node.send(.deleteSchedule, DeleteScheduleRequest(schedule: "a/s"))
    node.send(.createSchedule, CreateScheduleRequest(schedule: daily("added")))
    #expect(
      node.revisions().first?.changes == [
        FieldChange(field: "schedules.added.cron", after: "@daily")
      ])
    let preview = node.query(.getJobVersion, GetJobVersionRequest(job: "a", version: version))
    #expect(node.rollBack(to: version).isSuccess)
    #expect(preview.message(JobRevision.self)?.rollbackChanges == node.revisions().first?.changes)
    #expect(
      node.machine.allSchedules.map {
        "\($0.name) \($0.isPaused) \($0.note) \($0.fired) \($0.payload)"
      } == ["s true wait 1 [49]"])
    try node.expectSameAfterRestart()
  }

  @Test(arguments: ["s", "default"]) func onlyTheDefaultScheduleMovesTheUpdateTime(name: String)
    throws
  {
    var node = SingleNode.withCommandJob()
    let before = try #require(node.shownJob("a"))
    node.tick(after: .seconds(1))
    node.send(.createSchedule, CreateScheduleRequest(schedule: daily(name)))
    let after = try #require(node.shownJob("a"))
    #expect(after.version == before.version + 1)
    #expect((after.updateTime == before.updateTime) == (name == "s"))
  }

  @Test func versionOfAnEarlierReleaseWarnsAndItsRollbackCanBeUndone() {
    var node = SingleNode.withCommandJob(version: 10)
    node.send(.createSchedule, CreateScheduleRequest(schedule: daily("default", "1")))
    node.raiseVersion(to: 12)
    #expect(node.rollBack(to: 1).message(Job.self)?.hasWarning(.schedulesNotRestored) == true)
    #expect(node.rollBack(to: 2).message(Job.self)?.hasWarning(.schedulesNotRestored) == false)
    #expect(node.machine.allSchedules.map(\.payload) == [Bytes("1".utf8)])
  }

  @Test func rollbackLeavesSchedulesThatItCouldNotBringBack() {
    var node = SingleNode.withCommandJob()
    node.send(.applyJobs, file((0...JobSnapshot.maxSchedules).map { daily("s\($0)") }))
    #expect(node.rollBack(to: 1).message(Job.self)?.hasWarning(.schedulesNotRestored) == true)
    #expect(node.machine.allSchedules.count == JobSnapshot.maxSchedules + 1)
  }

  @Test(arguments: [false, true]) func liveRunsDoNotPreventPruning(needsApproval: Bool) throws {
    var (node, request) = (SingleNode.withCommandJob(), file([]))
    if needsApproval { request.jobs[0].approval = Approval(by: .operator) }
    request.jobs.append(Job(name: "spared").running("v1"))
    node.send(.applyJobs, request)
    _ = try node.newExecution("a")
    (request.jobs, request.pruneOnly) = ([], ["a"])
    #expect(node.send(.applyJobs, request).isSuccess)
    #expect(try node.drainCommands() == (needsApproval ? [] : ["v1"]))
    node.tick(after: .seconds(1))
    #expect(node.shownJob("a") == nil && node.shownJob("spared") != nil)
  }

  @Test(arguments: ["v1", "v2"]) func applyRestoresAPrunedJobWithLiveRuns(command: String) throws {
    var (node, request) = (SingleNode.withCommandJob(), file([daily("s")], command: command))
    node.send(.applyJobs, file([daily("s")]))
    let before = try #require(node.shownJob("a"))
    _ = try node.newExecution("a")
    node.send(.applyJobs, ApplyJobsRequest(prune: true, owner: "git", withSchedules: true))
    for (owner, isDryRun) in [("other", false), ("git", true), ("git", false)] {
      #expect(node.shownJob("a")?.hasWarning(.jobDeleted) == true)
      (request.owner, request.validateOnly) = (owner, isDryRun)
      let response = node.send(.applyJobs, request).message(ApplyJobsResponse.self)
      #expect(response?.items.map(\.change) == (owner == "git" ? [.created] : nil))
    }
    try node.expectSameAfterRestart()
    #expect(try node.drainCommands() == ["v1"])
    let after = try #require(node.shownJob("a"))
    #expect(
      after.id == before.id && after.version == before.version + 1 && after.command == command)
    #expect(node.machine.allSchedules.map(\.name) == ["s"])
  }

  @Test func ownQueueOfAScheduleNeedsTheRightToUseIt() {
    var node = SingleNode.withCommandJob()
    node.send(
      .enableAccess, EnableAccessRequest(principal: "ann", secretHash: SingleNode.hash("ann")))
    node.grant("narrow", .operator, Binding(queues: ["default"]))
    let moved = file([daily("s") { $0.queue = "other" }])
    #expect(node.send(.applyJobs, moved, principal: "narrow").reason == .permissionDenied)
    node.send(.applyJobs, moved)
    node.send(.applyJobs, file([]))
    #expect(node.rollBack(to: 2, by: "narrow").reason == .permissionDenied)
    #expect(node.send(.applyJobs, file([daily("s")]), principal: "narrow").isSuccess)
  }

  @Test(arguments: [["enabled"], ["enabled", "priority"], ["priority"]])
  func updateThatNamesEnabledTakesOverTheStopOfAFile(mask: [String]) {
    var (node, job) = (SingleNode(), Job(name: "a", priority: 2))
    let stopped = daily("s") { $0.enabled = false }
    job.enabled = false
    node.send(.applyJobs, file([stopped], enabled: false))
    #expect(node.send(.updateJob, UpdateJobRequest(job: job, updateMask: mask)).isSuccess)
    #expect(
      node.send(.updateSchedule, UpdateScheduleRequest(schedule: stopped, updateMask: mask))
        .isSuccess)
    node.send(.applyJobs, file([daily("s")]))
    #expect((node.shownJob("a")?.enabled == false) == mask.contains("enabled"))
    #expect(node.machine.allSchedules.map(\.isEnabled) == [!mask.contains("enabled")])
  }
}
