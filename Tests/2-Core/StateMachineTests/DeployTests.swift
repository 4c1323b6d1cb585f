import Messages
import Testing
import Units

@testable import Definitions
@testable import Leader
@testable import Queries
@testable import StateMachine

/// What people changed in a module's jobs survives its deploys.
@Suite struct DeployTests {
  typealias Change = ApplyModuleResponse.Change

  static func deploy(
    _ node: inout SingleNode, _ release: String, _ handlers: String..., listeners: String = "",
    isDryRun: Bool = false
  ) -> [Change] {
    let manifest = ModuleTests.manifest(
      release, handlers: handlers.joined(separator: ","), listeners: listeners)
    var request = ApplyModuleRequest(manifest: manifest, enable: true)
    request.validateOnly = isDryRun
    let outcome = node.send(.applyModule, request)
    #expect(outcome.isSuccess, "\(outcome)")
    return outcome.message(ApplyModuleResponse.self)?.changes ?? []
  }

  static func handler(_ name: String, _ more: String = "") -> String {
    #"{"name":"\#(name)","handler":"a.sh"\#(more)}"#
  }

  static func job(_ node: SingleNode, _ name: String) -> Job? {
    node.query(.getJob, GetJobRequest(job: name)).message(Job.self)
  }

  static func schedules(_ node: SingleNode, _ job: String) -> [Schedule] {
    let found = node.query(.listSchedules, ListSchedulesRequest(job: job))
    return found.message(ListSchedulesResponse.self)?.schedules ?? []
  }

  static func change(_ changes: [Change], _ kind: String, _ name: String) -> Change? {
    changes.first { $0.kind == kind && $0.name == name }
  }

  // MARK: Disabled jobs

  @Test func disabledJobStaysDisabledAcrossDeploys() throws {
    var node = SingleNode()
    _ = DeployTests.deploy(&node, "1", DeployTests.handler("mails"))
    #expect(
      node.send(.disableJob, DisableJobRequest(job: "mails", note: "wrong prices")).isSuccess)
    // Neither an unchanged manifest nor one that changes `enabled` twice enables the job.
    for (release, more) in [("2", ""), ("3", #","enabled":false"#), ("4", #","enabled":true"#)] {
      let changes = DeployTests.deploy(&node, release, DeployTests.handler("mails", more))
      #expect(DeployTests.job(node, "mails")?.enabled == false, "\(release)")
      let change = try #require(DeployTests.change(changes, "job", "mails"))
      #expect(change.disabled?.note == "wrong prices" && change.disabled?.author == "ann")
      #expect(try node.reloaded().memoryLines == node.machine.memoryLines)
    }
    #expect(node.send(.enableJob, EnableJobRequest(job: "mails")).isSuccess)
    let changes = DeployTests.deploy(&node, "5", DeployTests.handler("mails"))
    #expect(DeployTests.job(node, "mails")?.enabled == true)
    #expect(DeployTests.change(changes, "job", "mails")?.disabled == nil)
    // A job that the manifest disabled is enabled by the manifest.
    _ = DeployTests.deploy(&node, "6", DeployTests.handler("mails", #","enabled":false"#))
    #expect(DeployTests.job(node, "mails")?.enabled == false)
    _ = DeployTests.deploy(&node, "7", DeployTests.handler("mails"))
    #expect(DeployTests.job(node, "mails")?.enabled == true)
  }

  @Test func jobDisabledUnderVersion2StaysDisabledAfterTheUpgrade() throws {
    var node = SingleNode(version: 2)
    _ = DeployTests.deploy(&node, "1", DeployTests.handler("mails"), DeployTests.handler("off"))
    #expect(node.send(.disableJob, DisableJobRequest(job: "mails")).isSuccess)
    #expect(node.send(.disableJob, DisableJobRequest(job: "off")).isSuccess)
    node.raiseVersion(to: 12)
    #expect(node.machine.version == 12)
    // The manifest leaves one job out for a while.
    _ = DeployTests.deploy(&node, "2", DeployTests.handler("mails"))
    _ = DeployTests.deploy(&node, "3", DeployTests.handler("mails"), DeployTests.handler("off"))
    #expect(DeployTests.job(node, "mails")?.enabled == false)
    #expect(DeployTests.job(node, "off")?.enabled == false)
    #expect(try node.reloaded().memoryLines == node.machine.memoryLines)
  }

  @Test func applyingASetOfJobsKeepsADisabledJobDisabled() throws {
    var node = SingleNode()
    let set = ApplyJobsRequest(jobs: [Job(name: "a", handler: "run")], owner: "me")
    #expect(node.send(.applyJobs, set).isSuccess)
    #expect(node.send(.disableJob, DisableJobRequest(job: "a")).isSuccess)
    let again = node.send(.applyJobs, set, after: .seconds(1)).message(ApplyJobsResponse.self)
    #expect(again?.items.first?.change == .unchanged)
    #expect(DeployTests.job(node, "a")?.enabled == false)
  }

  // MARK: Fields and schedules

  @Test func manualChangeStaysUntilTheManifestChangesTheSameField() throws {
    var node = SingleNode()
    _ = DeployTests.deploy(&node, "1", DeployTests.handler("a", #","retries":3,"queue":"slow""#))
    var job = Job(name: "a", handler: "a.sh", queue: "fast")
    job.concurrency = Concurrency(limit: 1)
    job.labels = [Label("team", "billing")]
    let update = UpdateJobRequest(job: job, updateMask: ["queue", "concurrency", "labels"])
    #expect(node.send(.updateJob, update).isSuccess)
    let changes = DeployTests.deploy(
      &node, "2", DeployTests.handler("a", #","retries":5,"queue":"slow""#))
    let now = try #require(DeployTests.job(node, "a"))
    #expect(now.queue == "fast" && now.concurrency?.limit == 1 && now.labels.count == 1)
    #expect(now.retry?.retries == 5)
    let change = try #require(DeployTests.change(changes, "job", "a"))
    #expect(change.change == "updated" && change.changedFields == ["retry"])
    #expect(change.keptFields == ["queue", "concurrency", "labels"])
    // A value that the manifest changes takes effect.
    _ = DeployTests.deploy(&node, "3", DeployTests.handler("a", #","retries":5,"queue":"night""#))
    #expect(DeployTests.job(node, "a")?.queue == "night")
  }

  @Test func updateOfOneFieldKeepsTheLimitsOfAModulesJob() throws {
    var node = SingleNode()
    _ = DeployTests.deploy(
      &node, "1", DeployTests.handler("a", #","resources":{"memoryBytes":4096}"#))
    let update = UpdateJobRequest(
      job: Job(name: "a", description: "new"), updateMask: ["description"])
    #expect(node.send(.updateJob, update).isSuccess)
    let session = node.worker(on: "h") { $0.capabilities?.features = ["scratch"] }
    _ = node.enqueue("a")
    #expect(node.dispatch([session]).first?.limits.memory == 4_096)
  }

  @Test func manualChangesOfSchedulesSurviveADeploy() throws {
    var node = SingleNode()
    let names = ["paused", "moved", "gone", "more"]
    func manifest(_ hour: Int) -> [String] {
      names.map { DeployTests.handler($0, #","schedule":"0 \#(hour) * * *""#) }
    }
    _ = DeployTests.deploy(&node, "1", manifest(5).joined(separator: ","))
    #expect(node.send(.pauseSchedule, PauseScheduleRequest(schedule: "paused")).isSuccess)
    let moved = UpdateScheduleRequest(
      schedule: Schedule(name: "default", job: "moved", timing: .cron("0 9 * * *")),
      updateMask: ["cron"])
    #expect(node.send(.updateSchedule, moved).isSuccess)
    #expect(node.send(.deleteSchedule, DeleteScheduleRequest(schedule: "gone/default")).isSuccess)
    let added = Schedule(name: "month-end", job: "more", timing: .cron("0 22 L * *"))
    #expect(node.send(.createSchedule, CreateScheduleRequest(schedule: added)).isSuccess)

    let changes = DeployTests.deploy(&node, "2", manifest(5).joined(separator: ","))
    #expect(DeployTests.schedules(node, "paused").first?.pause != nil)
    #expect(DeployTests.schedules(node, "moved").first?.timing == .cron("0 9 * * *"))
    #expect(DeployTests.schedules(node, "gone").isEmpty)
    #expect(DeployTests.schedules(node, "more").count == 2)
    #expect(DeployTests.change(changes, "schedule", "paused/default")?.disabled != nil)
    #expect(DeployTests.change(changes, "schedule", "moved/default")?.keptFields == ["cron"])
    #expect(DeployTests.change(changes, "schedule", "gone/default")?.change == "absent")

    // A new time in the manifest applies to all of them. The paused schedule stays paused.
    _ = DeployTests.deploy(&node, "3", manifest(6).joined(separator: ","))
    for name in names {
      #expect(
        DeployTests.schedules(node, name).contains { $0.timing == .cron("0 6 * * *") }, "\(name)")
    }
    #expect(DeployTests.schedules(node, "paused").first?.pause != nil)
    #expect(try node.reloaded().memoryLines == node.machine.memoryLines)
  }

  // MARK: Jobs that a manifest leaves out

  @Test func executionsOfARemovedJobAreReportedAndCanBeCancelled() throws {
    var node = SingleNode()
    let both = [DeployTests.handler("dun", #","concurrency":1"#), DeployTests.handler("keep")]
    _ = DeployTests.deploy(&node, "1", both.joined(separator: ","))
    let session = node.session()
    for _ in 0..<4 { _ = node.enqueue("dun") }
    let running = try #require(node.dispatch([session]).first)
    let changes = DeployTests.deploy(&node, "2", both[1])
    let change = try #require(DeployTests.change(changes, "job", "dun"))
    #expect(change.change == "deleted" && change.waiting == 3 && change.running == 1)
    #expect(node.send(.enqueue, EnqueueRequest(job: "dun")).reason == .notFound)
    // Disabling the removed job holds its executions back, and deleting it cancels them.
    #expect(node.send(.disableJob, DisableJobRequest(job: "dun")).isSuccess)
    #expect(node.complete(running).isSuccess)
    #expect(node.dispatch([session]).isEmpty)
    let cancel = DeleteJobRequest(job: "dun", liveExecutions: .cancel)
    #expect(node.send(.deleteJob, cancel).isSuccess)
    #expect(try node.reloaded().memoryLines == node.machine.memoryLines)
    node.tick(after: .seconds(1))
    #expect(node.machine.counts.waiting == 0 && node.machine.counts.ended(.cancelled) == 3)
    #expect(node.send(.deleteJob, cancel).reason == .notFound)
    #expect(try node.reloaded().memoryLines == node.machine.memoryLines)
  }

  @Test func sameManifestRestoresAJobThatWasDeletedByHand() throws {
    var node = SingleNode()
    let both = DeployTests.handler("sync") + "," + DeployTests.handler("check")
    _ = DeployTests.deploy(&node, "1", both)
    #expect(node.send(.deleteJob, DeleteJobRequest(job: "sync")).isSuccess)
    #expect(DeployTests.job(node, "sync") == nil)
    let changes = DeployTests.deploy(&node, "1", both)
    #expect(DeployTests.change(changes, "job", "sync")?.change == "created")
    #expect(DeployTests.job(node, "sync") != nil)
    // A deleted job that still has live executions returns to service too.
    _ = node.enqueue("check")
    #expect(
      node.send(.deleteJob, DeleteJobRequest(job: "check", liveExecutions: .orphan)).isSuccess)
    #expect(node.send(.enqueue, EnqueueRequest(job: "check")).reason == .notFound)
    _ = DeployTests.deploy(&node, "1", both)
    #expect(node.send(.enqueue, EnqueueRequest(job: "check")).isSuccess)
  }

  @Test func restoredJobKeepsItsIDAndSchedules() throws {
    var node = SingleNode()
    let both = DeployTests.handler("a") + "," + DeployTests.handler("b")
    _ = DeployTests.deploy(&node, "1", both)
    let id = DeployTests.job(node, "a")?.id
    let added = Schedule(name: "month-end", job: "a", timing: .cron("0 22 L * *"))
    #expect(node.send(.createSchedule, CreateScheduleRequest(schedule: added)).isSuccess)
    _ = DeployTests.deploy(&node, "2", DeployTests.handler("b"))
    #expect(DeployTests.job(node, "a") == nil)
    #expect(node.machine.uncomputedSchedules().isEmpty)
    _ = DeployTests.deploy(&node, "3", both)
    #expect(DeployTests.job(node, "a")?.id == id)
    #expect(DeployTests.schedules(node, "a").map(\.name) == ["month-end"])
    #expect(try node.reloaded().memoryLines == node.machine.memoryLines)
  }

  /// A manifest leaves jobs out and then names them again, also while the module is disabled.
  @Test(arguments: [false, true])
  func manualChangesSurviveWhileAManifestLeavesTheJobOut(isDisabled: Bool) throws {
    var node = SingleNode()
    let all = ["gone", "moved", "slow", "kept"].map {
      DeployTests.handler($0, #","retries":3,"schedule":"0 5 * * *""#)
    }
    _ = DeployTests.deploy(&node, "1", all.joined(separator: ","))
    #expect(node.send(.deleteSchedule, DeleteScheduleRequest(schedule: "gone/default")).isSuccess)
    let moved = UpdateScheduleRequest(
      schedule: Schedule(name: "default", job: "moved", timing: .cron("0 9 * * *")),
      updateMask: ["cron"])
    #expect(node.send(.updateSchedule, moved).isSuccess)
    let slow = UpdateJobRequest(
      job: Job(name: "slow", handler: "a.sh", queue: "slow"), updateMask: ["queue"])
    #expect(node.send(.updateJob, slow).isSuccess)

    if isDisabled {
      #expect(node.send(.disableModule, DisableModuleRequest(module: "m")).isSuccess)
    }
    let rest = ModuleTests.manifest("2", handlers: all[3], listeners: "")
    #expect(node.send(.applyModule, ApplyModuleRequest(manifest: rest)).isSuccess)
    #expect(try node.reloaded().memoryLines == node.machine.memoryLines)
    if isDisabled { #expect(node.send(.enableModule, EnableModuleRequest(module: "m")).isSuccess) }
    #expect(DeployTests.job(node, "gone") == nil)
    #expect(try node.reloaded().memoryLines == node.machine.memoryLines)

    let changes = DeployTests.deploy(&node, "3", all.joined(separator: ","))
    #expect(DeployTests.schedules(node, "gone").isEmpty)
    #expect(DeployTests.change(changes, "schedule", "gone/default")?.change == "absent")
    #expect(DeployTests.schedules(node, "moved").first?.timing == .cron("0 9 * * *"))
    #expect(DeployTests.job(node, "slow")?.queue == "slow")
    #expect(try node.reloaded().memoryLines == node.machine.memoryLines)

    // Values take effect if they differ from those when the manifest last named the job.
    _ = DeployTests.deploy(&node, "4", all[3])
    let later = ["gone", "moved"].map { DeployTests.handler($0, #","schedule":"0 6 * * *""#) }
    _ = DeployTests.deploy(&node, "5", (later + [all[3]]).joined(separator: ","))
    for name in ["gone", "moved"] {
      #expect(DeployTests.schedules(node, name).map(\.timing) == [.cron("0 6 * * *")])
    }
    #expect(DeployTests.job(node, "slow") == nil)
  }

  @Test func jobDeletedByHandIsRestoredWithTheScheduleOfItsManifest() throws {
    var node = SingleNode()
    let daily = DeployTests.handler("a", #","schedule":"0 5 * * *""#)
    _ = DeployTests.deploy(&node, "1", daily)
    _ = node.enqueue("a")
    #expect(node.send(.deleteJob, DeleteJobRequest(job: "a", liveExecutions: .orphan)).isSuccess)
    #expect(DeployTests.schedules(node, "a").isEmpty)
    _ = DeployTests.deploy(&node, "1", daily)
    #expect(DeployTests.schedules(node, "a").map(\.name) == ["default"])
    #expect(try node.reloaded().memoryLines == node.machine.memoryLines)
  }

  // MARK: Modules

  @Test func disabledModuleIsRestoredUnchanged() throws {
    var node = SingleNode()
    let daily = DeployTests.handler("stock", #","schedule":"0 5 * * *""#)
    _ = DeployTests.deploy(&node, "1", daily)
    let added = Schedule(name: "month-end", job: "stock", timing: .cron("0 22 L * *"))
    #expect(node.send(.createSchedule, CreateScheduleRequest(schedule: added)).isSuccess)
    let session = node.session()
    let done = try node.newExecution("stock")
    node.complete(try #require(node.dispatch([session]).first))
    let waiting = try node.newExecution("stock")

    let off = node.send(.disableModule, DisableModuleRequest(module: "m", note: "audit"))
    let module = try #require(off.message(Module.self))
    #expect(module.disabled?.note == "audit" && module.changes.first?.waiting == 1)
    #expect(node.dispatch([session]).isEmpty, "what waits stays while the module is disabled")
    #expect(node.send(.enqueue, EnqueueRequest(job: "stock")).reason == .notFound)
    #expect(try node.reloaded().memoryLines == node.machine.memoryLines)

    #expect(node.send(.enableModule, EnableModuleRequest(module: "m")).isSuccess)
    #expect(Set(DeployTests.schedules(node, "stock").map(\.name)) == ["default", "month-end"])
    #expect(node.machine.uncomputedSchedules().count == 2)
    let listed = node.query(.listExecutions, ListExecutionsRequest(job: "stock"))
      .message(ListExecutionsResponse.self)
    #expect(listed?.executions.map(\.id) == [waiting.text, done.text])
    #expect(node.dispatch([session]).map(\.execution) == [waiting])
    #expect(try node.reloaded().memoryLines == node.machine.memoryLines)
  }

  @Test func nameOfADisabledModulesJobIsFree() throws {
    var node = SingleNode()
    _ = DeployTests.deploy(&node, "1", DeployTests.handler("a"))
    #expect(node.send(.disableModule, DisableModuleRequest(module: "m")).isSuccess)
    #expect(node.job("a").isSuccess)
    #expect(node.send(.enableModule, EnableModuleRequest(module: "m")).reason == .alreadyExists)
    #expect(try node.reloaded().memoryLines == node.machine.memoryLines)
  }

  @Test func deletedModuleCancelsWaitingExecutionsAndLetsRunningOnesEnd() throws {
    var node = SingleNode()
    _ = DeployTests.deploy(&node, "1", DeployTests.handler("a", #","concurrency":2"#))
    let session = node.session()
    for _ in 0..<4 { _ = node.enqueue("a") }
    let running = node.dispatch([session])
    #expect(running.count == 2)
    #expect(node.send(.disableModule, DisableModuleRequest(module: "m")).isSuccess)
    #expect(node.send(.deleteModule, DeleteModuleRequest(module: "m")).isSuccess)
    #expect(try node.reloaded().memoryLines == node.machine.memoryLines)
    node.tick(after: .seconds(1))
    #expect(node.machine.counts.ended(.cancelled) == 2)
    #expect(node.complete(running[0]).isSuccess)
    // An execution that is handed back cannot be started again, so it is cancelled.
    node.fail(running[1], .interrupted)
    #expect(try node.reloaded().memoryLines == node.machine.memoryLines)
    node.tick(after: .seconds(1))
    #expect(node.machine.counts.ended(.cancelled) == 3)
    #expect(node.machine.jobs.count == 0)
  }

  // MARK: Dry runs, and the way back

  @Test func dryRunReportsWhatAnApplyDoesAndChangesNothing() throws {
    var node = SingleNode()
    let listener = #"{"event":"a.b","handler":"on.sh"}"#
    let steps: [([String], String)] = [
      ([DeployTests.handler("a", #","schedule":"@daily""#), DeployTests.handler("b")], ""),
      ([DeployTests.handler("a", #","retries":1"#)], listener),
      ([DeployTests.handler("b")], ""),
    ]
    for (index, step) in steps.enumerated() {
      if index == 1 { #expect(node.send(.disableJob, DisableJobRequest(job: "a")).isSuccess) }
      let handlers = step.0.joined(separator: ",")
      let before = node.machine.memoryLines.dropFirst()
      let planned = DeployTests.deploy(
        &node, "\(index)", handlers, listeners: step.1, isDryRun: true)
      #expect(node.output.changes.isEmpty && node.machine.memoryLines.dropFirst() == before)
      let done = DeployTests.deploy(&node, "\(index)", handlers, listeners: step.1)
      #expect(planned.map(\.json) == done.map(\.json))
      #expect(!planned.isEmpty)
    }
    // A dry run may come before the upload of the bundle.
    var request = ApplyModuleRequest(
      manifest: ModuleTests.manifest("9"), bundle: ContentHash(of: [1]).description,
      validateOnly: true)
    #expect(node.send(.applyModule, request).isSuccess)
    request.validateOnly = false
    #expect(node.send(.applyModule, request).reason == .bundleUnknown)
  }

  @Test func rollbackRestoresTheEarlierManifestAndKeepsManualChanges() throws {
    var node = SingleNode()
    _ = DeployTests.deploy(&node, "1", DeployTests.handler("a", #","retries":1"#))
    #expect(node.send(.disableJob, DisableJobRequest(job: "a")).isSuccess)
    func back(_ version: String = "") -> CommandOutcome {
      let query = node.query(
        .rollback, RollbackModuleRequest(module: "m", moduleVersion: version))
      guard let request = query.message(ApplyModuleRequest.self) else { return query }
      return node.send(.applyModule, request)
    }
    #expect(back().reason == .notFound)
    _ = DeployTests.deploy(&node, "2", DeployTests.handler("a", #","retries":2"#))
    _ = DeployTests.deploy(&node, "3", DeployTests.handler("b"))
    for (version, retries) in [("1", UInt32(1)), ("", 0), ("2", 2)] {
      #expect(back(version).isSuccess, "\(version)")
      let job = DeployTests.job(node, "a")
      #expect(retries == 0 ? job == nil : job?.retry?.retries == retries)
      #expect(retries == 0 || job?.enabled == false)
      #expect(try node.reloaded().memoryLines == node.machine.memoryLines)
    }
    #expect(back("9").reason == .notFound)
    // At most `ModuleState.maxPast` versions are kept, and with them their manifests.
    for release in 10..<20 { _ = DeployTests.deploy(&node, "\(release)", DeployTests.handler("a")) }
    #expect(KeepingTests.count(node, [.moduleVersion]) == ModuleState.maxPast)
    #expect(node.send(.disableModule, DisableModuleRequest(module: "m")).isSuccess)
    #expect(node.send(.deleteModule, DeleteModuleRequest(module: "m")).isSuccess)
    #expect(KeepingTests.count(node, [.moduleVersion, .module, .job]) == 0)
  }

  // MARK: Names of listeners

  @Test func listenersWithOneHandlerAreNamedAfterTheirEventsAndKeepTheirNames() throws {
    func names(_ listeners: [String], since old: [Manifest.Subscription] = []) throws -> [String] {
      let items = listeners.map { #"{"event":"\#($0)","handler":"alert.sh"}"# }
      let manifest = ModuleTests.manifest("1", listeners: items.joined(separator: ","))
      var parsed = try Manifest(unnamed: manifest, at: StateMachine.newestVersion)
      try parsed.completeNames(since: old)
      return parsed.subscriptions.map(\.definition.name)
    }
    #expect(
      try names(["disk.full", "cpu.high", "vm.*"]) == ["alert", "alert-cpu-high", "alert-vm-any"])
    // In another order, and beside a name that an earlier version generated, each keeps its name.
    let items = #"{"event":"cpu.high","handler":"alert.sh","name":"alert.on-yaw3bjz9"}"#
    let old = try Manifest(parsing: ModuleTests.manifest("1", listeners: items)).subscriptions
    #expect(try names(["cpu.high", "disk.full"], since: old) == ["alert.on-yaw3bjz9", "alert"])
  }

  // MARK: Mistakes

  @Test func everyMistakeOfAManifestIsFound() {
    let text = #"""
      {"name":"m","colour":"red","capabilities":{
        "jobs":{"handlers":[{"handler":"a.sh","priority":10},{"name":"b","handler":"../b"},
          {"name":"c","handler":"c.sh","priority":0,"retries":-1}]},
        "events":{"listeners":[{"event":"a b","handler":"x"}],"emitters":[{"event":""}]}}}
      """#
    let check = ManifestCheck(Bytes(text.utf8))
    #expect(check.module == nil)
    #expect(
      Set(check.refusals.map { ManifestCheck.pointer($0) }) == [
        "/colour", "/capabilities/jobs/handlers/0/name", "/capabilities/jobs/handlers/1/handler",
        "/capabilities/jobs/handlers/2/priority", "/capabilities/jobs/handlers/2/retries",
        "/capabilities/events/listeners/0/event", "/capabilities/events/emitters/0/event",
      ])
    let right = ManifestCheck(ModuleTests.manifest("1"))
    #expect(right.refusals.isEmpty && right.module?.handlers.count == 1)
  }
}
