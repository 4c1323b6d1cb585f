import Messages
import Testing
import Units

@testable import Leader
@testable import Queries
@testable import StateMachine

/// Work that is left undone although no run fails.
@Suite struct OmissionTests {
  private var node = SingleNode()
  private static let day = TimeSpan.hours(24)

  private func problems() throws -> [JobProblem] {
    var reader = HealthReader(at: node.clock)
    let job = try #require(node.machine.jobs.order.first)
    return reader.problems(of: job, in: node.machine)
  }

  private mutating func notified() -> [JobHealth.Reason] {
    node.idle(for: .minutes(1))
    return node.listedNotifications().compactMap(\.health?.reason)
  }

  /// Runs a job on all hosts, two days after `h2` has left.
  private mutating func leaveOutHost(_ target: Target = Target(mode: .all)) throws {
    node.join("h1")
    let gone = [
      node.join("h2"), node.join("other"), node.worker(on: "container", ["ephemeral": "true"]),
    ]
    node.singleTryJobs("a") {
      ($0.target, $0.notify) = (target, NotifyPolicy(to: [SingleNode.ops]))
      $0.placement = Placement(required: "host != other")
    }
    for session in gone { node.disconnect(session) }
    node.tick(after: Self.day * 2)
    _ = node.enqueue("a")
    #expect(try node.runRound() == ["h1"])
    try node.continueReloaded()
  }

  @Test mutating func leftOutHostIsReportedUntilARunCoversIt() throws {
    try leaveOutHost()
    #expect(try problems().map { "\($0.host) \($0.count)" } == ["h2 1"])
    #expect(notified() == [.hostLeftOut])
    node.join("h2")
    _ = node.enqueue("a") { $0.placement = Placement(required: "host = h1") }
    #expect(try node.runRound() == ["h1"])
    #expect(try problems().map(\.host) == ["h2"])
    _ = node.enqueue("a")
    #expect(try node.runRound() == ["h1", "h2"])
    #expect(try problems().isEmpty)
  }

  @Test(arguments: ["forget", "exclude", "delete"])
  mutating func hostThatIsNoLongerWantedLeavesNoRecord(_ action: String) throws {
    try leaveOutHost()
    #expect(node.records(.leftOutHosts).count == 1)
    switch action {
    case "forget": node.forget("h2")
    case "delete": node.send(.deleteJob, DeleteJobRequest(job: "a"))
    default:
      node.edit("a", "placement") { $0.placement = Placement(required: "host = h1") }
      _ = node.enqueue("a")
      try node.runRound()
    }
    #expect(node.records(.leftOutHosts).isEmpty)
    try node.continueReloaded()
  }

  @Test(arguments: [Target(mode: .all, seenWithin: .zero), Target(mode: .count, count: 1)])
  mutating func targetThatDoesNotNeedEveryHostLeavesNoneOut(_ target: Target) throws {
    try leaveOutHost(target)
    #expect(try problems().isEmpty)
  }

  @Test(arguments: [nil, 2] as [Int64?])
  mutating func jobThatOnlySkipsItsWorkIsReported(successWithinDays: Int64?) throws {
    node = .notifying { $0.successWithin = successWithinDays.map { .hours(24 * $0) } }
    for _ in 0..<(successWithinDays ?? 7) {
      #expect(try problems().isEmpty)
      _ = node.enqueue("a")
      for grant in node.startAll() { node.complete(grant, result: SkippedWork.result) }
      node.idle(for: Self.day)
    }
    try node.continueReloaded()
    #expect(notified().first == .workSkipped)
    let job = try #require(node.query(.getJob, GetJobRequest(job: "a")).message(Job.self))
    #expect(job.lastSuccess == nil)
    node.runOnce(succeeds: true)
    #expect(try problems().isEmpty)
  }

  @Test(arguments: [true, false])
  mutating func replacementIsMarkedUntilSomebodyDecides(enables: Bool) throws {
    node.singleTryJobs("a") { ($0.enabled, $0.importRecord) = (false, "@job=1 @replaces=old x=1") }
    let job = try #require(node.machine.jobs.order.first)
    #expect(node.machine.jobReplacedByImport(job) == "old")
    if enables {
      node.send(.enableJob, EnableJobRequest(job: "a"))
    } else {
      node.send(.disableJob, DisableJobRequest(job: "a"))
    }
    #expect(node.machine.jobReplacedByImport(job) == nil)
  }

  @Test(arguments: ["before the window", "after the window", "not yet"])
  mutating func timeInAQueueWindowCountsOnlyForARunThatHadStarted(_ start: String) throws {
    node = .notifying(schedule: "0 * * * *")
    node.edit("a", "timeouts.attempt") { $0.timeouts = Timeouts(attempt: Self.day) }
    node.fireSchedule(after: .hours(1))
    if start == "before the window" { #expect(node.startAll().count == 1) }
    // The queue stays closed until the leader has planned its next window.
    let queue = Queue(
      name: "default", windows: [ExclusionWindow(cron: "0 22 * * *", span: .hours(3))])
    let updated = node.send(.updateQueue, UpdateQueueRequest(queue: queue, updateMask: ["windows"]))
    let version = try #require(updated.message(Queue.self)).version
    node.fireSchedule(after: .hours(1))
    node.idle(for: .minutes(59))
    var plan = WindowPlan()
    (plan.computed, plan.start, plan.end) = (node.clock, .distantFuture, .distantFuture)
    node.propose(
      .planWindow,
      PlanWindowCommand(queue: "default", number: version, zones: .zero, plan: plan).encoded())
    if start == "after the window" { #expect(node.startAll().count == 1) }
    node.fireSchedule(after: .hours(1))
    let misses = node.machine.notificationState.watches[node.machine.allSchedules[0].job].misses
    #expect(misses.map(\.isOverdue) == [start == "before the window"])
  }

  /// A host without a boot ID is never listed, and the listing of an unnamed host expires.
  @Test(arguments: ["", "first"])
  mutating func unlistedHostIsReportedUntilItIsForgotten(boot: String) throws {
    node.disconnect(node.join("earlier", boot: boot, isNamed: false))
    node.tick(after: Self.day * 2)
    node.join("h1")
    node.singleTryJobs("a") {
      ($0.target, $0.notify) = (Target(mode: .all), NotifyPolicy(to: [SingleNode.ops]))
    }
    node.disconnect(node.join("h2", boot: boot, isNamed: false))
    _ = node.enqueue("a")
    #expect(try node.runRound() == ["h1"])
    for _ in 0..<10 { node.tick(after: .minutes(1)) }
    #expect(notified().contains(.lastRunFailed))
    node.tick(after: Self.day * 2)
    _ = node.enqueue("a")
    #expect(try node.runRound() == ["h1"])
    #expect(try problems().map { "\($0.host) \($0.count)" } == ["h2 1"])
    #expect(notified().contains(.hostLeftOut))
    #expect(node.listedNotifications().allSatisfy { $0.kind != .recovered })
    node.forget("h2")
    #expect(try problems().isEmpty)
  }

  @Test(arguments: [false, true])
  mutating func permanentPauseExcusesOnlyEarlierOmissions(runsAgain: Bool) {
    node = .notifying(schedule: "0 0 * * *")
    for round in 0..<(runsAgain ? 2 : 1) {
      _ = node.enqueue("a")
      for grant in node.startAll() { node.complete(grant, result: SkippedWork.result) }
      if round == 0 {
        node.send(.pauseSchedule, PauseScheduleRequest(schedule: "a", permanent: true))
      }
      node.tick(after: .minutes(1))
    }
    node.idle(for: Self.day * 7)
    #expect(notified().contains(.workSkipped) == runsAgain)
  }
}
