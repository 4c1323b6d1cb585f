import Messages
import Testing
import Units

@testable import Leader
@testable import Queries
@testable import StateMachine

@Suite struct FixedRunTests {
  private var node = SingleNode()
  private var workers: [RecordID] = []

  init() { workers = ["h1", "h2"].map { node.worker(on: $0) } }

  private mutating func command(_ name: String, _ change: (inout Job) -> Void = { _ in }) {
    var job = Job(name: name, command: name)
    change(&job)
    #expect(node.send(.createJob, CreateJobRequest(job: job)).failure == nil)
  }

  private mutating func deploy(_ jobs: String...) {
    let manifest =
      #"{"name":"m","capabilities":{"jobs":{"handlers":[\#(jobs.joined(separator: ","))]}}}"#
    let request = ApplyModuleRequest(manifest: Bytes(manifest.utf8), enable: true)
    #expect(node.send(.applyModule, request).failure == nil)
  }

  @Test(arguments: [DeleteJobRequest.LiveExecutions.refuse, .orphan, .cancel])
  mutating func editsAndDeletionsAffectOnlyLaterRuns(live: DeleteJobRequest.LiveExecutions) throws {
    command("patch") { $0.target = Target(mode: .all, wave: 1) }
    command("last")
    node.stepJob("f", ["a", "patch:a job", "last:patch job"])
    let id = node.enqueue("f")
    if live != .refuse { _ = node.enqueue("last") { $0.delay = .hours(1) } }
    node.edit("f", "steps") { $0.steps = [FlowStep(name: "a", command: "new")] }
    node.edit("patch", "command", "target", "placement") {
      ($0.command, $0.placement) = ("new", Placement(required: "host = h2"))
    }
    #expect(
      node.send(.deleteJob, DeleteJobRequest(job: "last", liveExecutions: live)).failure == nil)
    #expect(try node.runToEnd() == "a | patch@h1 | patch@h2 | last")
    #expect(node.flowTop(id).state == .completed)
    #expect((node.machine.jobs.slot(named: "last") == nil) == (live != .orphan))
    #expect(node.machine.jobs.order.allSatisfy { node.machine.jobs[job: $0].versions.count == 1 })
  }

  @Test mutating func approvalFixesTheCommandAndTheHostsOfADelayedRun() throws {
    func job(_ command: String, _ target: String) -> String {
      #"{"name":"f","command":"\#(command)","approval":{"by":"operator"},"target":\#(target)}"#
    }
    deploy(job("first", "{}"))
    let fleet = node.enqueue("f") { $0.delay = .hours(1) }
    let plain = node.enqueue("f") { ($0.delay, $0.target) = (.hours(2), Target(mode: .one)) }
    deploy(job("seen", #"{"wave":1}"#))
    for id in [fleet, plain] { #expect(node.approve(id?.text ?? "") == nil) }
    deploy(job("later", "{}"))
    node.worker(on: "h3")
    node.tick(after: .hours(1))
    #expect(try node.runToEnd() == "seen@h1 | seen@h2")
    node.tick(after: .hours(1))
    #expect(try node.runToEnd() == "seen")
  }

  @Test mutating func deployAndDisabledModuleLeaveARunWhole() throws {
    func manifest(_ last: String) -> String {
      #"{"name":"stop","command":"stop"},{"name":"\#(last)","command":"\#(last)"},"#
        + #"{"name":"f","steps":[{"name":"stop"},{"name":"\#(last)","needs":["stop"]}]}"#
    }
    deploy(manifest("start"))
    let id = node.enqueue("f")
    let stop = try node.startParts()[0].grant
    deploy(manifest("begin"))
    node.send(.disableModule, DisableModuleRequest(module: "m"))
    node.complete(stop)
    #expect(try node.runToEnd() == "")
    #expect(node.flowTop(id).waiting?.detail == "the run is paused while module 'm' is disabled")
    node.send(.enableModule, EnableModuleRequest(module: "m"))
    #expect(try node.runToEnd() == "start")
  }

  @Test mutating func freezeHoldsLaterStepsAndTheWaitForAHost() throws {
    command("patch") { $0.target = Target(mode: .all, wave: 1, waitForHost: .seconds(2)) }
    node.stepJob("f", ["patch job"])
    for frozen in ["f", "patch"] {
      let id = node.enqueue("f")
      let first = try node.startParts()[0].grant
      if frozen == "patch" { node.disconnect(workers[1]) }
      if frozen == "patch" { node.complete(first) }
      node.send(
        .freeze, FreezeRequest(filter: "name = \(frozen)", untilTime: node.clock + .minutes(1)))
      if frozen == "f" { node.complete(first) }
      for _ in 0..<5 { node.tick(after: .seconds(10)) }
      if frozen == "patch" { node.worker(on: "h2") }
      #expect(try node.runToEnd() == "")
      node.tick(after: .seconds(11))
      #expect(try node.runToEnd() == "patch@h2")
      #expect(node.flowTop(id).state == .completed)
    }
  }

  @Test mutating func flowWithoutOneOfItsJobsFailsBeforeItsFirstStep() throws {
    command("start")
    node.stepJob("inner", ["start job"])
    node.stepJob("f", ["stop", "inner:stop job"])
    let id = node.enqueue("f") { $0.delay = .seconds(1) }
    node.send(.deleteJob, DeleteJobRequest(job: "start"))
    node.tick(after: .seconds(1))
    #expect(try node.runToEnd() == "")
    #expect(
      node.flowTop(id).error == "step 'inner/start' cannot run, because job 'start' does not exist")
  }

  @Test mutating func nextScheduledRunWaitsForThePartsOfACancelledOne() throws {
    node.stepJob("f", ["a"])
    let schedule = Schedule(name: "s", job: "f", timing: .cron("0 0 1 6 *"), overlap: .cancelOther)
    #expect(node.send(.createSchedule, CreateScheduleRequest(schedule: schedule)).failure == nil)
    node.send(.triggerSchedule, TriggerScheduleRequest(schedule: "f/s"))
    let first = try node.startParts()[0].grant
    node.send(.triggerSchedule, TriggerScheduleRequest(schedule: "f/s"))
    #expect(try node.runToEnd() == "")
    node.fail(first, .cancelled)
    #expect(try node.runToEnd() == "a")
  }

  @Test mutating func flowsBeginByPriorityAndPassAPausedQueue() throws {
    command("step") { $0.priority = 9 }
    node.stepJob("f", ["step job"]) { $0.concurrency = Concurrency(limit: 1) }
    _ = node.enqueue("f") { ($0.queue, $0.delay) = ("night", .seconds(1)) }
    node.send(.pauseQueue, PauseQueueRequest(queue: "night"))
    node.tick(after: .seconds(1))
    for priority: UInt32 in [5, 7, 2] { _ = node.enqueue("f") { $0.priority = priority } }
    var priorities: [UInt32?] = []
    while let grant = try node.startParts().first?.grant {
      priorities.append(node.machine.liveExecution(grant.execution)?.priority)
      node.complete(grant)
    }
    #expect(priorities == [9, 2, 7])
  }

  @Test mutating func requeueTakesFromTheJobWhatTheRequestDidNotName() throws {
    command("f") { ($0.target, $0.childPolicy) = (Target(mode: .all), .ignore) }
    let id = node.enqueue("f")
    try node.runToEnd(failing: ["f@h1", "f@h2"])
    #expect(node.flowTop(id).state == .failed)
    node.edit("f", "target.wave") { $0.target = Target(wave: 1) }
    _ = node.repeatFlow(id)
    #expect(try node.runToEnd() == "f@h1 | f@h2")
  }

  @Test mutating func flowThatVersion9BeganIsFixedAfterTheUpgrade() throws {
    node = SingleNode(version: 9)
    for host in ["h1", "h2"] { node.worker(on: host) }
    command("patch") { $0.target = Target(mode: .all, wave: 1) }
    command("last")
    node.flowJob("f", ["patch": [], "last": ["patch"]])
    let id = node.enqueue("f")
    let first = try node.startParts()[0].grant
    node.raiseVersion(to: 12)
    #expect(node.machine.version == 12)
    for name in ["patch", "last"] { node.edit(name, "command") { $0.command = "new" } }
    node.complete(first)
    #expect(try node.runToEnd() == "patch@h2 | last")
    #expect(node.flowTop(id).state == .completed)
  }
}
