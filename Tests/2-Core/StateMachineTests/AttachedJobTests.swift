import Messages
import Testing
import Units

@testable import Definitions
@testable import Leader
@testable import Queries
@testable import StateMachine

/// Jobs that a request puts into a module.
@Suite struct AttachedJobTests {
  private func node(version: UInt32 = StateMachine.newestVersion) -> SingleNode {
    var node = SingleNode(version: version)
    node.deploy(files: "v1", jobs: ["declared": "run"])
    #expect(node.job("j") { ($0.module, $0.schedule) = ("m", "* * * * *") }.isSuccess)
    return node
  }

  private func changes(_ outcome: CommandOutcome) -> [String] {
    (outcome.message(ApplyModuleResponse.self)?.changes ?? []).filter { $0.name == "j" }.map(
      \.change)
  }

  @Test func waitingExecutionsStartOnTheNewFilesAndRunningOnesKeepTheirs() throws {
    var node = node()
    let session = node.session(capacity: 2)
    _ = node.enqueue("j")
    let running = try #require(node.dispatch([session]).first)
    _ = node.enqueue("j")
    #expect(changes(node.deploy(files: "v2", isDryRun: true)) == ["updated"])
    #expect(node.shownJob("j")?.bundle == SingleNode.bundle("v1").description)
    #expect(changes(node.deploy(files: "v2")) == ["updated"])
    #expect(changes(node.deploy(files: "v2")) == [])
    try node.expectSameAfterRestart()
    #expect(node.dispatch([session]).map(\.bundle) == [SingleNode.bundle("v2")])
    #expect(node.machine.grant(of: running.execution)?.bundle == SingleNode.bundle("v1"))
  }

  @Test func disabledModuleStopsTheJobAndKeepsIt() throws {
    var node = node()
    let session = node.session()
    _ = node.enqueue("j")
    node.send(.disableModule, DisableModuleRequest(module: "m"))
    #expect(node.dispatch([session]).isEmpty)
    #expect(node.enqueue("j") == nil)
    #expect(node.machine.schedules.schedules.map(\.isActive) == [false])
    #expect(node.job("j").reason == .alreadyExists)
    #expect(node.job("late") { ($0.module, $0.schedule) = ("m", "@daily") }.isSuccess)
    #expect(node.machine.schedules.schedules.map(\.isActive) == [false, false])
    let change = UpdateJobRequest(
      job: Job(name: "late", description: "d"), updateMask: ["description"])
    #expect(node.send(.updateJob, change).isSuccess)
    node.send(.disableJob, DisableJobRequest(job: "late"))
    try node.expectSameAfterRestart()
    node.send(.enableModule, EnableModuleRequest(module: "m"))
    #expect(node.dispatch([session]).count == 1)
    #expect(node.machine.schedules.schedules.map(\.isActive) == [true, true])
    #expect(node.shownJob("late")?.enabled == false)
    try node.expectSameAfterRestart()
  }

  @Test func deletedModuleTakesTheJobItsScheduleAndItsFiles() throws {
    var node = node()
    let waiting = node.enqueue("j") ?? .none
    node.send(.disableModule, DisableModuleRequest(module: "m"))
    #expect(node.send(.deleteModule, DeleteModuleRequest(module: "m")).isSuccess)
    node.tick(after: .seconds(1))
    #expect(node.finished(waiting)?.state == .cancelled)
    #expect(node.machine.jobs.count == 0 && node.machine.schedules.schedules.isEmpty)
    try node.expectSameAfterRestart()
  }

  @Test func deletedJobDoesNotComeBackWithItsModule() {
    var node = node()
    _ = node.enqueue("j")
    node.send(.deleteJob, DeleteJobRequest(job: "j", liveExecutions: .orphan))
    node.send(.disableModule, DisableModuleRequest(module: "m"))
    node.send(.enableModule, EnableModuleRequest(module: "m"))
    #expect(node.enqueue("j") == nil)
  }

  @Test func manifestNeitherTakesOverNorLeavesOutAnAttachedJob() {
    var node = node()
    #expect(node.deploy(files: "v2", jobs: ["j": "other"]).reason == .alreadyExists)
    node.deploy(files: "v2")
    #expect(node.shownJob("declared") == nil && node.shownJob("j")?.handler == "run")
  }

  @Test func movedJobFollowsItsNewModule() throws {
    var node = node()
    let other =
      node.deploy("other", files: "o1").message(ApplyModuleResponse.self)?.module?.id ?? ""
    node.send(.disableModule, DisableModuleRequest(module: "m"))
    node.send(
      .updateJob, UpdateJobRequest(job: Job(name: "j", module: other), updateMask: ["module"]))
    #expect(node.shownJob("j")?.bundle == SingleNode.bundle("o1").description)
    node.send(.deleteModule, DeleteModuleRequest(module: "m"))
    #expect(node.enqueue("j") != nil)
    node.send(.updateJob, UpdateJobRequest(job: Job(name: "j"), updateMask: ["module"]))
    node.deploy("other", files: "o2")
    #expect(node.shownJob("j")?.bundle == "")
    try node.expectSameAfterRestart()
  }

  @Test func jobOfAnEarlierReleaseIsAttachedByTheNextApply() throws {
    var node = node(version: 8)
    _ = node.enqueue("j")
    node.deploy(files: "v2")
    node.propose(.raiseVersion, RaiseVersionCommand(StateMachine.newestVersion).encoded())
    #expect(node.shownJob("j")?.bundle == SingleNode.bundle("v1").description)
    #expect(
      node.shownJob("j")?.warnings.first?.hasPrefix("the job runs an outdated version") == true)
    #expect(changes(node.deploy(files: "v2")) == ["updated"])
    try node.expectSameAfterRestart()
    let session = node.session()
    #expect(node.dispatch([session]).map(\.bundle) == [SingleNode.bundle("v2")])
  }

  @Test func changeOfOnePartKeepsTheOthers() throws {
    var node = SingleNode()
    let handler = #"{"name":"j","handler":"a","resources":{"openFiles":9}}"#
    let manifest = #"{"name":"m","capabilities":{"jobs":{"handlers":[\#(handler)]}}}"#
    node.send(.applyModule, ApplyModuleRequest(manifest: Bytes(manifest.utf8), enable: true))
    var job = Job(name: "j", retry: RetryPolicy(retries: 7))
    job.resources = ResourceLimits(processes: 3)
    let mask = ["retry.retries", "resources.processes"]
    #expect(node.send(.updateJob, UpdateJobRequest(job: job, updateMask: mask)).isSuccess)
    let slot = try #require(node.machine.jobs.slot(named: "j"))
    let definition = node.machine.jobs[version: node.machine.jobs[job: slot].current].definition
    #expect(
      (definition.limits.files, definition.limits.processes, definition.attempts) == (9, 3, 8))
    #expect(definition.backoff.jitterPercent == 20)
  }
}
