import Messages
import Testing
import Units

@testable import Leader
@testable import Queries
@testable import StateMachine

extension SingleNode {
  fileprivate func health(of job: String = "a") -> JobHealth {
    guard
      case .answer(let bytes) = machine.begin(
        Query(.getJob, GetJobRequest(job: job).encoded()), now: clock)
    else { return JobHealth() }
    return (try? Job(decoding: bytes))?.health ?? JobHealth()
  }

  /// Decides the only schedule's next time, as a leader does.
  mutating func fireSchedule(_ index: Int = 0, after period: TimeSpan = .minutes(1)) {
    let schedule = machine.allSchedules[index]
    let due = schedule.next ?? clock + period
    if schedule.next == nil {
      let next = NextDue(
        schedule: schedule.id, number: schedule.number, decided: schedule.decided, next: due)
      propose(.setNextDue, NextDueCommand(zones: .zero, items: [next]).encoded())
    }
    idle(for: max(due - clock, .zero))
    let fire = FireCommand(
      schedule: schedule.id, number: schedule.number, zones: .zero, due: due, through: due,
      count: 1,
      next: due + period)
    propose(.fire, fire.encoded())
  }

  /// The kinds that were sent since the last call.
  fileprivate mutating func sent(to recipient: String = ops) -> [NotifyPolicy.Kind] {
    idle(for: .milliseconds(1))
    var kinds: [NotifyPolicy.Kind] = []
    while let message = sealMessage(for: recipient) {
      settleMessage(message)
      kinds += message.notifications.map(\.kind)
    }
    return kinds
  }

  fileprivate mutating func change(_ mask: String, _ edit: (inout Job) -> Void) {
    var job = Job(name: "a")
    edit(&job)
    #expect(send(.updateJob, UpdateJobRequest(job: job, updateMask: [mask])).isSuccess)
  }

  fileprivate static func commanding(schedule: String = "") -> SingleNode {
    var node = notifying(schedule: schedule)
    node.change("timeouts.attempt") { $0.timeouts = Timeouts(attempt: .hours(24)) }
    return node
  }
}

@Suite struct HealthTests {
  @Test func jobShowsItsHealthAndTheCodesOfItsWarnings() throws {
    var node = SingleNode()
    let job = Job(name: "a", handler: "h", logs: LogPolicy(limitBytes: 256 << 20))
    #expect(node.send(.createJob, CreateJobRequest(job: job)).isSuccess)
    let query = Query(.getJob, GetJobRequest(job: "a").encoded())
    var read = Job()
    if case .answer(let bytes) = node.machine.begin(query, now: node.clock) {
      read = try Job(decoding: bytes)
    }
    #expect(!read.warnings.isEmpty)
    #expect(!read.warningDetails.isEmpty)
    #expect(read.health != nil)
  }

  @Test(arguments: [
    Schedule.Overlap.skip, .bufferOne, .bufferAll, .allow, .cancelOther, .terminateOther,
  ])
  func threeMissedRunsAreOneNotificationUnderEveryPolicy(_ overlap: Schedule.Overlap) throws {
    var node = SingleNode.notifying()
    let schedule = Schedule(name: "s", job: "a", timing: .cron("* * * * *"), overlap: overlap)
    node.send(.createSchedule, CreateScheduleRequest(schedule: schedule))
    for _ in 0..<3 { node.fireSchedule() }
    // The buffered times are owed.
    #expect((node.health().state == .healthy) == (overlap != .bufferAll) && node.sent() == [])
    node.fireSchedule()
    try node.continueReloaded()
    #expect(node.health().reason == .runsSkipped && node.health().count == 3)
    for _ in 0..<20 { node.fireSchedule() }
    #expect(node.listedNotifications().map(\.count) == [1] && node.sent() == [.didNotStart])
  }

  @Test func nightlyJobIsOverdueAtItsFirstSkippedRun() {
    var node = SingleNode.notifying(schedule: "0 0 * * *") { $0.startWithin = .hours(100) }
    for _ in 0..<2 { node.fireSchedule(after: .hours(24)) }
    #expect(node.health().reason == .runsSkipped && node.sent() == [.didNotStart])
  }

  @Test func aRunThatStartsLateMakesUpForTheRunsThatWereSkippedBehindIt() {
    var node = SingleNode.notifying(schedule: "0 0 * * *") { $0.startWithin = .hours(100) }
    for _ in 0..<3 { node.fireSchedule(after: .hours(24)) }
    #expect(node.health().detail == "WAITING" && node.sent() == [.didNotStart])
    for grant in node.startAll() { node.complete(grant) }
    #expect(node.health().state == .healthy && node.sent() == [.recovered])
  }

  @Test(arguments: [(2, []), (4, [.didNotStart])] as [(Int, [NotifyPolicy.Kind])])
  func jobThatIsAlwaysSlowerThanItsScheduleDoesNotFlap(_ skips: Int, _ kinds: [NotifyPolicy.Kind]) {
    var node = SingleNode.commanding(schedule: "* * * * *")
    for _ in 0..<4 {
      node.fireSchedule()
      let grants = node.startAll()
      for _ in 0..<skips { node.fireSchedule() }
      for grant in grants { node.complete(grant) }
    }
    #expect(node.sent() == kinds && node.health().state == (kinds.isEmpty ? .healthy : .overdue))
    node.fireSchedule()
    for grant in node.startAll() { node.complete(grant) }
    #expect(node.sent() == kinds.map { _ in .recovered } && node.health().state == .healthy)
  }

  @Test func aFailureWhileADigestIsPreparedGetsItsOwnMessageWithItsLog() throws {
    var node = SingleNode.notifying()
    let other = Job(
      name: "b", handler: "h", retry: RetryPolicy(retries: 0), notify: node.shownJob("a")?.notify)
    #expect(node.send(.createJob, CreateJobRequest(job: other)).isSuccess)
    node.runOnce(succeeds: false)
    node.idle(for: .milliseconds(1))
    let plan = try #require(node.machine.planMessage(for: SingleNode.ops))
    node.runOnce("b", succeeds: false)
    node.idle(for: .milliseconds(1))
    node.propose(.sealNotices, plan.encoded())
    for job in ["a", "b"] {
      let sealed = node.sealMessage()
      let message = try #require(sealed)
      #expect(message.notifications.map(\.job) == [job])
      #expect(message.seal.details.map(\.execution) == message.notifications.map(\.execution))
      node.settleMessage(message)
    }
  }

  @Test func runsSkippedDuringAPauseAlarmNobody() {
    var node = SingleNode.notifying(schedule: "* * * * *")
    node.send(.pauseQueue, PauseQueueRequest(queue: "default"))
    for _ in 0..<30 { node.fireSchedule() }
    #expect(node.health().reason == .paused && node.sent() == [])
  }

  /// The limit is five times the median, twice the longest, and at least five minutes.
  @Test(
    arguments: [([1], 300), ([120, 120, 120], 600), ([10, 200, 10], 400)] as [([Int64], Int64)])
  func runFarLongerThanUsualIsOverdue(_ earlier: [Int64], _ limit: Int64) throws {
    var node = SingleNode.commanding()
    func start() throws -> Grant {
      _ = node.enqueue("a")
      return try #require(node.startAll().first)
    }
    for seconds in earlier {
      let grant = try start()
      node.idle(for: .seconds(seconds))
      node.complete(grant)
    }
    let hung = try start()
    try node.continueReloaded()
    node.idle(for: .seconds(limit - 1))
    #expect(node.health().state == .healthy && node.sent() == [])
    node.idle(for: .seconds(2))
    #expect(node.health().reason == .runningTooLong && node.sent() == [.ranTooLong])
    #expect(node.health().nextStep.contains("execution cancel \(hung.execution.text)"))

    // After a cancellation the operator believes it fixed, so the next hang is announced again.
    node.send(.cancelExecution, CancelExecutionRequest(execution: hung.execution.text))
    node.fail(hung)
    let again = try start()
    node.idle(for: .seconds(limit + 1))
    #expect(node.sent() == [.ranTooLong])
    node.complete(again)
    #expect(node.sent() == [.recovered] && node.health().state == .healthy)
  }

  @Test func idleClusterSeesAHungRunBehindManyDelayedOnes() {
    var node = SingleNode.commanding()
    node.change("notify") { _ in }
    node.runOnce(succeeds: true)
    for _ in 0..<300 { _ = node.enqueue("a") { $0.delay = .hours(100) } }
    _ = node.enqueue("a")
    _ = node.startAll()
    node.clock = node.clock + .minutes(6)
    #expect(node.health().reason == .runningTooLong)
    #expect(node.machine.health(at: node.clock).count(.overdue) == 1)
  }

  @Test(arguments: [false, true]) func silentWorkerMakesItsJobOverdue(returns: Bool) throws {
    var node = SingleNode.commanding()
    node.change("timeouts.without_contact") { $0.timeouts = Timeouts(withoutContact: .hours(1)) }
    _ = node.enqueue("a")
    let session = try #require(node.startAll().first).session
    let command = SessionLostCommand(session: session, term: node.term, overdue: .microseconds(1))
    node.propose(.sessionLost, command.encoded())
    try node.continueReloaded()
    #expect(node.health().reason == .workerLost && node.health().host == "w")
    _ = node.job("other")
    _ = node.enqueue("other")
    #expect(node.health(of: "other").reason == .noWorker)
    if returns { node.send(.endSilence, Empty(), session: session) }
    node.idle(for: .seconds(31))
    #expect(node.sent() == (returns ? [] : [.workerLost]))
    #expect(node.health().state == (returns ? .healthy : .overdue))
  }

  @Test func flowIsStuckWithItsStep() {
    var node = SingleNode.notifying()
    _ = node.job("step") { $0.placement = Placement(required: "host = away") }
    _ = node.job("flow") {
      ($0.handler, $0.steps, $0.notify) = (
        "", [FlowStep(name: "step")], NotifyPolicy(to: [SingleNode.ops])
      )
    }
    _ = node.enqueue("flow")
    node.tick(after: .seconds(1))
    #expect(node.health(of: "flow").reason == .noWorker && node.health(of: "flow").step == "step")
    node.idle(for: .minutes(16))
    #expect(node.listedNotifications().map(\.job) == ["flow"])
  }

  @Test func flowReportsTheApprovalAndTheFailureOfItsStep() throws {
    var node = SingleNode.notifying()
    _ = node.job("step") {
      ($0.retry, $0.approval) = (RetryPolicy(retries: 0), Approval(by: .operator))
    }
    _ = node.job("flow") {
      ($0.handler, $0.steps) = ("", [FlowStep(name: "step")])
      $0.notify = NotifyPolicy(to: [SingleNode.ops])
    }
    _ = node.enqueue("flow")
    node.tick(after: .seconds(1))
    let step = try #require(node.listedNotifications().first).execution
    #expect(node.sent() == [.approvalWanted])
    node.send(.approveExecution, ApproveExecutionRequest(execution: step))
    node.fail(try #require(node.startAll().first))
    try node.continueReloaded()
    let notification = try #require(node.listedNotifications().last)
    #expect(
      notification.job == "flow" && notification.execution == step && notification.attempt == 1)
    #expect(node.health(of: "flow").message == "The last run failed in step 'step' on w: no.")
  }

  @Test(arguments: ["job", "address", "subscription"])
  func newRecipientIsNotifiedOfAnOngoingFailure(through change: String) throws {
    var node = SingleNode.notifying()
    node.createChannel(NoticeChannel(name: "team", addresses: [SingleNode.ops]))
    node.change("notify") { $0.notify = change == "address" ? NotifyPolicy(to: ["team"]) : nil }
    node.runOnce(succeeds: false)
    _ = node.sent()
    try node.continueReloaded()
    let channel = NoticeChannel(
      name: "team", addresses: [SingleNode.ops, "new@b"], allJobs: change == "subscription")
    if change == "job" {
      node.change("notify") { $0.notify = NotifyPolicy(to: ["new@b"]) }
    } else {
      node.send(.updateNoticeChannel, UpdateNoticeChannelRequest(channel: channel))
    }
    node.idle(for: .seconds(1))
    #expect(node.listedNotifications().filter { $0.recipient == "new@b" }.map(\.error) == ["no"])
    #expect(node.sent() == (change == "subscription" ? [.failed] : []))
  }

  @Test func disabledJobReportsTheRunThatFailsButSendsNoReminders() throws {
    var node = SingleNode.notifying { $0.remindEvery = .hours(1) }
    _ = node.enqueue("a")
    let grant = try #require(node.startAll().first)
    node.send(.disableJob, DisableJobRequest(job: "a"))
    node.fail(grant)
    #expect(node.sent() == [.failed])
    node.idle(for: .hours(9))
    #expect(node.sent() == [])
  }

  @Test func remindersLastAsLongAsTheProblem() {
    var node = SingleNode.notifying { $0.remindEvery = .hours(4) }
    node.runOnce(succeeds: false)
    #expect(node.sent() == [.failed])
    node.idle(for: .hours(9))
    #expect(node.listedNotifications().last.map { $0.reminder && $0.count == 2 } == true)
    node.runOnce(succeeds: true)
    #expect(node.sent() == [.failed, .recovered])
    node.idle(for: .hours(25))
    #expect(node.sent() == [] && node.machine.soonestNotificationCheck == nil)
  }

  @Test(arguments: [false, true])
  func outputIsSentInAdditionToAlertsButNotWithThem(isSilenced: Bool) throws {
    var node = SingleNode.notifying { $0.on = isSilenced ? [.output, .ranTooLong] : [.output] }
    let silence = Silence(job: "a", untilTime: node.clock + .hours(1))
    if isSilenced { node.send(.createSilence, CreateSilenceRequest(silence: silence)) }
    let runs: [(writes: Bool, succeeds: Bool, sent: [NotifyPolicy.Kind])] = [
      (false, true, []), (true, true, [.output]), (true, false, [.failed]),
      (true, false, []),
      (false, false, []), (true, true, [.recovered, .output]),
      // The second relapse sends no alert, so its output is sent by itself.
      (true, false, [.failed]), (false, true, []), (true, false, isSilenced ? [] : [.output]),
    ]
    for run in runs {
      _ = node.enqueue("a")
      let grant = try #require(node.startAll().first)
      let data = LogLines(lines: [LogLine(text: "x")]).encoded()
      let chunk = LogChunk(
        execution: grant.execution.text, attempt: 1, data: data, uncompressedBytes: 1,
        token: grant.token.rawValue)
      if run.writes {
        node.send(
          .appendLogs, AppendLogsRequest(session: grant.session.text, chunk: chunk),
          session: grant.session)
      }
      if run.succeeds { node.complete(grant) } else { node.fail(grant) }
      #expect(node.sent() == run.sent.filter { !isSilenced || $0 == .output })
    }
  }
}
