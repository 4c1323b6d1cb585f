import Messages
import Testing
import Units

@testable import Leader
@testable import Queries
@testable import StateMachine

/// When a notice is decided. `OutboxTests` has what becomes of it.
@Suite struct AlertTests {
  @Test func eachTroubleIsToldOnceAndOneRecoveryEndsThem() throws {
    var node = SingleNode.withAlerts()
    try node.continueReloaded()
    #expect(node.alerts == ["late", "stale", "slow", "failing", "recovered"])
    let notifications = node.listedNotifications()
    try #require(
      notifications.map(\.kind) == [.didNotStart, .noSuccess, .ranTooLong, .failed, .recovered])
    #expect(
      notifications[3].error == "no" && notifications[3].host == "w"
        && notifications[3].attempt == 1)
    node.idle(for: .minutes(59))
    #expect(node.alerts.count == 5)
    node.idle(for: .minutes(2))
    #expect(node.alerts.last == "stale")
  }

  @Test func onlyTheLastAttemptCountsAndATimeoutIsAFailure() {
    var node = SingleNode.notifying()
    _ = node.job("b") { $0.notify = NotifyPolicy(to: [SingleNode.ops]) }
    node.runOnce("b", succeeds: false)
    node.tick(after: .seconds(5))
    #expect(node.alerts.isEmpty && node.startAll().count == 1)
    for _ in 0..<2 { node.tick(after: .hours(48)) }
    #expect(node.listedNotifications().filter { $0.kind == .failed }.map(\.reason) == ["TIMEOUT"])
  }

  @Test func healthyJobWithoutRecipientsAndDeletedJobHaveNoWatch() {
    var node = SingleNode.notifying { $0.successWithin = .hours(1) }
    #expect(node.records(.jobWatch).count == 1)
    node.send(.deleteJob, DeleteJobRequest(job: "a"))
    node.job("b", notify: nil)
    for succeeds in [false, true] { node.runOnce("b", succeeds: succeeds) }
    #expect(node.alerts.isEmpty && node.records(.jobWatch).isEmpty)
    #expect(node.machine.soonestNotificationCheck == nil)
  }

  @Test func delayedExecutionIsLateOnlyAfterItsTime() {
    var node = SingleNode.notifying()
    let due = node.clock + .minutes(100)
    _ = node.enqueue("a") { $0.notBeforeTime = due }
    node.idle(for: .hours(9))
    #expect(node.listedNotifications().map(\.time) == [due + .minutes(15)])
  }

  @Test func lateBacklogIsOneTrouble() {
    var node = SingleNode.notifying()
    for _ in 0..<3 { _ = node.enqueue("a") }
    for _ in 0..<3 {
      node.idle(for: .hours(1))
      #expect(node.alerts == ["late"])
      for grant in node.dispatch([node.machine.allSessions[0].id], credits: 1) {
        node.complete(grant)
      }
    }
    #expect(node.alerts == ["late", "recovered"])
  }

  @Test(arguments: [false, true]) func expiredExecutionDidNotStart(isPaused: Bool) {
    var node = SingleNode.notifying()
    let end = node.clock + .seconds(5)
    _ = node.enqueue("a") { $0.startByTime = end }
    if isPaused { node.send(.pauseQueue, PauseQueueRequest(queue: "default")) }
    node.tick(after: .seconds(6))
    #expect(node.listedNotifications().map(\.reason) == (isPaused ? [] : ["EXPIRED"]))
  }

  @Test func missedDueTimeDidNotStart() {
    var node = SingleNode.notifying(schedule: "0 0 1 1 *")
    let (schedule, due) = (node.machine.allSchedules[0], node.clock + .seconds(1))
    let next = NextDue(
      schedule: schedule.id, number: schedule.number, decided: schedule.decided, next: due)
    node.propose(.setNextDue, NextDueCommand(zones: .zero, items: [next]).encoded())
    let fire = FireCommand(
      schedule: schedule.id, number: schedule.number, zones: .zero, due: due, through: due,
      count: 1,
      next: due + .hours(8_760))
    node.propose(.fire, fire.encoded(), after: .hours(4_000))
    #expect(node.listedNotifications().map(\.reason) == ["MISSED"])
  }

  @Test(arguments: ["queue", "freeze", "hold", "schedule"])
  func timedPauseDoesNotCountTowardsLimits(of subject: String) throws {
    var node = SingleNode.notifying(schedule: "@every 24h") { $0.successWithin = .minutes(15) }
    let end = node.clock + .minutes(131)
    if subject != "schedule" { _ = node.enqueue("a") }
    switch subject {
    case "queue": node.send(.pauseQueue, PauseQueueRequest(queue: "default", untilTime: end))
    case "freeze":
      node.send(.freeze, FreezeRequest(note: "n", untilTime: node.clock + .minutes(130)))
    case "hold": node.machine.heldSince = node.clock
    default: node.send(.pauseSchedule, PauseScheduleRequest(schedule: "a", untilTime: end))
    }
    node.idle(for: .minutes(130))
    node.send(.resumeQueue, ResumeQueueRequest(queue: "default"))
    node.send(.release, ReleaseRequest(rerunRunning: true))
    node.send(.resumeSchedule, ResumeScheduleRequest(schedule: "a"))
    try node.continueReloaded()
    node.idle(for: .minutes(14))
    #expect(node.alerts == [])
    node.idle(for: .minutes(2))
    #expect(node.alerts == (subject == "schedule" ? ["stale"] : ["late", "stale"]))
  }

  @Test func editsDoNotPutOffNoSuccess() {
    var node = SingleNode.notifying { $0.successWithin = .hours(3) }
    for priority in UInt32(1)...4 {
      node.send(
        .updateJob,
        UpdateJobRequest(job: Job(name: "a", priority: priority), updateMask: ["priority"]))
      node.idle(for: .hours(1))
    }
    #expect(node.alerts == ["stale"])
  }

  @Test func restartDoesNotRepeatAnOverrun() throws {
    var node = SingleNode.notifying { $0.longerThan = .seconds(5) }
    _ = node.enqueue("a")
    _ = node.startAll()
    try node.continueReloaded()
    node.idle(for: .seconds(6))
    node.runOnce(succeeds: true)
    try node.continueReloaded()
    node.idle(for: .seconds(6))
    #expect(node.alerts == ["slow"])
  }

  @Test func channelsHearWhatTheySubscribeToAndViewersSeeTheirOwn() throws {
    var node = SingleNode.withTwoTeams()
    for team in ["ours", "theirs"] { _ = node.enqueue(team) }
    node.createChannel(NoticeChannel(name: "all", url: "https://u:p@h/key", allJobs: true))
    node.createChannel(NoticeChannel(name: "deaf", url: "https://h", allJobs: true, on: [.failed]))
    for name in ["one", "two"] {
      node.createChannel(NoticeChannel(name: name, addresses: ["a@b"], modules: ["ours"]))
    }
    try node.continueReloaded()
    node.idle(for: .hours(1))
    #expect(
      node.listedNotifications().map { "\($0.job) \($0.recipient)" } == [
        "ours a@b", "ours all", "theirs all",
      ])
    node.grant("vic", .viewer, Binding(modules: ["ours"]))
    #expect(node.listedNotifications(by: "vic").map(\.job) == ["ours", "ours"])
    let urls = ["ann", "vic"].map {
      node.query(.getNoticeChannel, GetNoticeChannelRequest(channel: "all"), by: $0).message(
        NoticeChannel.self)?.url
    }
    #expect(urls == ["https://u:p@h/key", "https://h/…"])
  }

  @Test(arguments: [
    NotifyPolicy(to: ["a@b\r\nBcc: c"]), NotifyPolicy(to: ["A <a@b>"]), NotifyPolicy(to: [""]),
    NotifyPolicy(to: ["a@b,c@d"]), NotifyPolicy(startWithin: .zero),
    NotifyPolicy(on: [.cluster]), NotifyPolicy(afterFailures: 10_001),
    NotifyPolicy(remindEvery: .hours(1), once: true),
  ])
  func badPolicyIsRefused(policy: NotifyPolicy) {
    var node = SingleNode()
    #expect(node.job("a", notify: policy).failure?.code == .invalidArgument)
  }
}
