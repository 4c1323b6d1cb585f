import Messages
import Testing
import Units

@testable import Definitions
@testable import Leader
@testable import StateMachine

/// Queues and schedules that a request brings along count against the limits, as those do that are
/// created by themselves.
@Suite struct LimitTests {
  private static let maximum = StateMachine.maxQueues

  private static func job(_ name: String, queue: String = "", schedule: String = "") -> Job {
    Job(name: name, handler: "run", queue: queue, schedule: schedule)
  }

  /// Expects that the limit refuses a request, and that the request changes nothing.
  private static func expect(
    _ limit: Refusal, _ node: inout SingleNode, _ kind: CommandKind, _ request: some WireMessage
  ) {
    let outcome = node.send(kind, request)
    #expect(outcome == .refused(limit), "\(kind)")
    #expect(node.output.changes.isEmpty, "\(kind)")
  }

  /// The job `a`, and one queue less than there may be.
  private static func nodeWithRoomForOneQueue() -> SingleNode {
    var node = SingleNode()
    // Its queue `default` is the first one.
    _ = node.job("a")
    for start in stride(from: 1, to: maximum - 1, by: 2_000) {
      let commands = (start..<min(start + 2_000, maximum - 1)).map { number in
        Command(
          CommandHeader(.pauseQueue), body: PauseQueueRequest(queue: "q\(number)").encoded())
      }
      node.apply(commands)
    }
    return node
  }

  @Test func noRequestExceedsTheLimitOfQueues() throws {
    var node = LimitTests.nodeWithRoomForOneQueue()
    #expect(node.machine.queues.queues.count == LimitTests.maximum - 1)
    // What one request creates is counted together.
    let one = Refusal.quota(.queue, count: LimitTests.maximum - 1)
    let two = ["new", "more"]
    let set = ApplyJobsRequest(jobs: two.map { LimitTests.job("job-\($0)", queue: $0) })
    LimitTests.expect(one, &node, .applyJobs, set)
    let items = two.map { EnqueueRequest(job: "a", queue: $0) }
    let batch = try node.batch(items)
    #expect(batch == .refused(one) && node.output.changes.isEmpty)
    LimitTests.expect(one, &node, .enqueueBatch, EnqueueBatchRequest(requests: items))
    #expect(
      node.send(.createJob, CreateJobRequest(job: LimitTests.job("b", queue: "last"))).isSuccess)
    #expect(node.machine.queues.queues.count == LimitTests.maximum)

    let full = Refusal.quota(.queue, count: LimitTests.maximum)
    #expect(full.retryAfter == nil)
    let job = LimitTests.job("c", queue: "new")
    LimitTests.expect(full, &node, .createJob, CreateJobRequest(job: job))
    LimitTests.expect(full, &node, .createJob, CreateJobRequest(job: job, validateOnly: true))
    let moved = UpdateJobRequest(job: LimitTests.job("a", queue: "new"), updateMask: ["queue"])
    LimitTests.expect(full, &node, .updateJob, moved)
    LimitTests.expect(full, &node, .enqueue, EnqueueRequest(job: "a", queue: "new"))
    LimitTests.expect(full, &node, .executeJob, ExecuteJobRequest(job: "a", queue: "new"))
    LimitTests.expect(full, &node, .pauseQueue, PauseQueueRequest(queue: "new"))
    var queue = UpdateQueueRequest(queue: Queue(name: "new"))
    LimitTests.expect(full, &node, .updateQueue, queue)
    queue.validateOnly = true
    LimitTests.expect(full, &node, .updateQueue, queue)
    let manifest = ModuleTests.manifest(
      "1", handlers: #"{"name":"sync","handler":"sync.sh","queue":"new"}"#)
    let module = ApplyModuleRequest(manifest: manifest, enable: true)
    LimitTests.expect(full, &node, .applyModule, module)

    // Queues that exist are used as before.
    let created = node.enqueue("a") { $0.queue = "last" }
    #expect(created != nil)
    #expect(try node.reloaded().memoryLines == node.machine.memoryLines)
  }

  @Test func schedulesOfJobsCountAgainstTheLimit() throws {
    var node = SingleNode()
    let settings = UpdateSettingsRequest(
      settings: Settings(schedules: 2), updateMask: ["schedules"])
    #expect(node.send(.updateSettings, settings).isSuccess)
    let daily = "0 5 * * *"
    func set(_ names: String...) -> ApplyJobsRequest {
      ApplyJobsRequest(jobs: names.map { LimitTests.job($0, schedule: daily) }, owner: "me")
    }
    LimitTests.expect(.quota(.schedule, count: 0), &node, .applyJobs, set("a", "b", "c"))
    #expect(node.send(.applyJobs, set("a", "b")).isSuccess)
    #expect(node.job("plain").isSuccess)

    let full = Refusal.quota(.schedule, count: 2)
    let alone = Schedule(name: "s", job: "plain", timing: .cron(daily))
    LimitTests.expect(full, &node, .createSchedule, CreateScheduleRequest(schedule: alone))
    let job = LimitTests.job("c", schedule: daily)
    LimitTests.expect(full, &node, .createJob, CreateJobRequest(job: job))
    LimitTests.expect(full, &node, .applyJobs, set("a", "b", "c"))
    var update = UpdateJobRequest(
      job: LimitTests.job("plain", schedule: daily), updateMask: ["schedule"])
    LimitTests.expect(full, &node, .updateJob, update)
    // Another time for a schedule that exists needs no room.
    update.job = LimitTests.job("a", schedule: "0 6 * * *")
    #expect(node.send(.updateJob, update).isSuccess)
    // Nor does a set whose new schedules replace others.
    var other = set("c", "d")
    other.prune = true
    #expect(node.send(.applyJobs, other).isSuccess)
    #expect(node.machine.schedules.schedules.count == 2)
    // Nor one in which a schedule moves from one job to another.
    other = set("c", "e")
    other.jobs[0].schedule = ""
    #expect(node.send(.applyJobs, other).isSuccess)
    #expect(try node.reloaded().memoryLines == node.machine.memoryLines)
  }

  @Test func schedulesOfModulesCountAgainstTheLimit() throws {
    var node = SingleNode()
    let settings = UpdateSettingsRequest(
      settings: Settings(schedules: 1), updateMask: ["schedules"])
    #expect(node.send(.updateSettings, settings).isSuccess)
    let daily = #","schedule":"0 5 * * *""#
    func module(_ handlers: String..., enable: Bool = true) -> ApplyModuleRequest {
      let manifest = ModuleTests.manifest("1", handlers: handlers.joined(separator: ","))
      return ApplyModuleRequest(manifest: manifest, enable: enable)
    }
    let both = [DeployTests.handler("a", daily), DeployTests.handler("b", daily)]
    let full = Refusal.quota(.schedule, count: 0)
    LimitTests.expect(full, &node, .applyModule, module(both[0], both[1]))
    // A disabled module has no schedules yet, so the limit refuses to enable it.
    #expect(node.send(.applyModule, module(both[0], both[1], enable: false)).isSuccess)
    LimitTests.expect(full, &node, .enableModule, EnableModuleRequest(module: "m"))
    #expect(node.send(.applyModule, module(both[0], DeployTests.handler("b"))).isSuccess)
    // A schedule may move from one job to another.
    #expect(node.send(.applyModule, module(DeployTests.handler("a"), both[1])).isSuccess)
    #expect(node.machine.schedules.schedules.count == 1)
    #expect(try node.reloaded().memoryLines == node.machine.memoryLines)
  }
}
