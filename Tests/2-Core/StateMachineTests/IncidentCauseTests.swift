import Messages
import Testing
import Units

@testable import Leader
@testable import StateMachine

/// Which problems count as one cause, and which as a new one.
@Suite struct IncidentCauseTests {
  private func fleet() -> Inbox {
    var inbox = Inbox()
    for host in ["h1", "h2"] { inbox.node.join(host) }
    inbox.node.edit("a", "target") { $0.target = Target(mode: .all) }
    return inbox
  }

  @Test(arguments: [
    ("HTTP 404", "HTTP 500", false), ("HTTP/1.1 502", "HTTP/1.1 503", false),
    ("curl: (22) URL returned error: 404", "curl: (22) URL returned error: 500", false),
    ("killed by signal 9", "killed by signal 11", false),
    (#"{"at":1,"text":"busy"}"#, #"{"at":1,"text":"full"}"#, false),
    ("exit code 1", "No space left on device", false),
    ("ERROR 02:00:01 process 404 is busy", "ERROR 03:00:07 process 500 is busy", true),
    ("error [4711] in /tmp/x1a", "error [4712] in /tmp/b2y", true),
  ])
  func onlyWordsAndStatusCodesDistinguishErrors(first: String, second: String, isSame: Bool) {
    #expect((AlertCause("", error: first) == AlertCause("", error: second)) == isSame)
  }

  @Test func hangThatSkipsRunsAndTimesOutIsOneCause() {
    var inbox = Inbox()
    inbox.node = .notifying(schedule: "* * * * *") { $0.longerThan = .minutes(6) }
    inbox.node.edit("a", "timeouts.attempt") { $0.timeouts = Timeouts(attempt: .minutes(10)) }
    for _ in 0..<30 {
      inbox.node.fireSchedule()
      _ = inbox.node.startAll()
      inbox.wait(.seconds(30))
    }
    #expect(inbox.node.alerts.starts(with: ["slow", "late", "failing"]))
    #expect(inbox.received.compactMap(\.notifications.last?.kind) == [.ranTooLong, .didNotStart])
    // The last hung run must end before another one can fail.
    for _ in 0..<15 { inbox.node.tick(after: .minutes(1)) }
    #expect(inbox.wait().isEmpty)
    inbox.fail("another cause")
    #expect(
      inbox.received.dropFirst(2).flatMap(\.notifications).map(\.error).contains("another cause"))
  }

  @Test func everyFailureThatPausesAResumedScheduleIsAnnounced() {
    var inbox = Inbox()
    var schedule = Schedule(name: "default", job: "a", timing: .cron("0 * * * *"))
    schedule.pauseOnFailure = true
    inbox.node.send(.createSchedule, CreateScheduleRequest(schedule: schedule))
    for _ in 0..<4 {
      inbox.node.fireSchedule(after: .hours(1))
      for grant in inbox.node.startAll() { inbox.node.fail(grant) }
      #expect(inbox.wait() + inbox.fail(exitCode: 0) == [.failed])
      #expect(inbox.last?.health?.subject.isEmpty == false)
      inbox.node.send(.acknowledgeIncident, AcknowledgeIncidentRequest(incident: "job/a"))
      inbox.node.send(.resumeSchedule, ResumeScheduleRequest(schedule: "a"))
    }
  }

  @Test(arguments: ["disk/n1", "queue/default", "freeze/", "outage/cluster"])
  func jobsThatOneCauseStopsShareTheirMessages(id: String) throws {
    var inbox = Inbox()
    for name in ["b", "c", "d"] {
      inbox.node.job(name, notify: NotifyPolicy(to: [SingleNode.ops]), schedule: "0 0 * * *")
    }
    switch id {
    case "disk/n1":
      var command = RecordFindingsCommand()
      command.raised = [ClusterFinding(check: "disk", subject: "n1", isSevere: true)]
      inbox.node.propose(.recordFindings, command.encoded())
    case "queue/default": inbox.node.send(.pauseQueue, PauseQueueRequest(queue: "default"))
    case "freeze/": inbox.node.send(.freeze, FreezeRequest())
    default: break
    }
    #expect(inbox.examine(after: .hours(8 * 24)).count == 1)
    try inbox.node.continueReloaded()
    #expect(inbox.node.machine.openIncidents.map { $0.id.hasPrefix(id) } == [true])
    #expect(inbox.wait(.hours(25)).count == 1)
    #expect(
      inbox.received.allSatisfy {
        Set($0.notifications.map(\.job)).isSuperset(of: ["b", "c", "d"])
      })
  }

  @Test(arguments: [(1, "outage/cluster"), (2, "disk/n")])
  func onlyFullDisksOnAMajorityExplainMissedRuns(full: Int, incident: String) {
    var inbox = Inbox()
    inbox.node = .notifying(schedule: "0 0 * * *")
    _ = inbox.change { machine, output in
      machine.members = (UInt64(1)...3).map {
        MemberRecord(node: NodeID($0), name: "n\($0)", address: "", incarnation: Incarnation(1))
      }
      for number in 1...full {
        machine.raise(ClusterFinding(check: "disk", subject: "n\(number)", isSevere: true), &output)
      }
    }
    #expect(inbox.examine(after: .hours(25)) == [.didNotStart])
    #expect(inbox.last?.incident?.id.hasPrefix(incident) == true)
  }

  /// A delay of 50 seconds is within the schedule's lateness, so no catch-up policy applies to it.
  @Test(arguments: [Schedule.CatchUp.latest, .each], [(45, 40), (45, 50), (45, 200), (300, 200)])
  func runThatAnOutageDelaysBeyondItsStartLimitIsAnnounced(
    catchUp: Schedule.CatchUp, seconds: (limit: Int, delay: Int)
  ) throws {
    var inbox = Inbox { $0.startWithin = .seconds(Int64(seconds.limit)) }
    var schedule = Schedule(name: "default", job: "a", timing: .cron("0 0 * * *"))
    schedule.catchUp = catchUp
    inbox.node.send(.createSchedule, CreateScheduleRequest(schedule: schedule))
    let (stored, due) = (inbox.node.machine.allSchedules[0], inbox.node.clock + .seconds(1))
    let next = NextDue(
      schedule: stored.id, number: stored.number, decided: stored.decided, next: due)
    inbox.node.propose(.setNextDue, NextDueCommand(zones: .zero, items: [next]).encoded())
    var fire = FireCommand(
      schedule: stored.id, number: stored.number, zones: .zero, due: due, through: due, count: 1,
      next: due + .hours(24))
    if catchUp == .each { fire.madeUp = [due] }
    inbox.node.propose(.fire, fire.encoded(), after: .seconds(Int64(seconds.delay)))
    let (grants, isLate) = (inbox.node.startAll(), seconds.delay > seconds.limit)
    #expect(inbox.wait() == (isLate ? [.didNotStart] : []))
    #expect(inbox.last?.incident?.id == (isLate ? "outage/cluster" : nil))
    try inbox.node.continueReloaded()
    inbox.node.complete(try #require(grants.first))
    #expect(inbox.wait() == (isLate ? [.recovered] : []))
  }

  @Test func runThatIsLostInAnAcknowledgedOutageIsAnnouncedAtOnce() {
    var inbox = Inbox()
    let session = inbox.node.worker(on: "db1", ["host": "db1"]) { $0.name = "db1" }
    inbox.node.edit("a", "timeouts") {
      $0.timeouts = Timeouts(attempt: .hours(2), withoutContact: .minutes(10))
    }
    inbox.node.edit("a", "retry") { $0.retry = RetryPolicy(retries: 0, onLost: .fail) }
    _ = inbox.node.enqueue("a")
    #expect(inbox.node.dispatch([session]).count == 1)
    var loss = SessionLostCommand(session: session, term: inbox.node.term, overdue: .seconds(1))
    inbox.node.propose(.sessionLost, loss.encoded())
    #expect(inbox.wait(.minutes(20)) == [.workerLost])
    inbox.node.send(.acknowledgeIncident, AcknowledgeIncidentRequest(incident: "hosts/db1"))
    loss.overdue = .minutes(20)
    inbox.node.propose(.sessionLost, loss.encoded())
    inbox.node.tick(after: .minutes(1))
    #expect(inbox.wait() == [.failed])
    #expect(inbox.last?.incident?.id == "hosts/db1")
  }

  @Test func runThatIsLostWithItsHostIsAnnouncedOnlyOnce() {
    var inbox = Inbox()
    let session = inbox.node.worker(on: "db1", ["host": "db1"]) { $0.name = "db1" }
    inbox.node.edit("a", "retry") { $0.retry = RetryPolicy(retries: 0, onLost: .fail) }
    _ = inbox.node.enqueue("a")
    #expect(inbox.node.dispatch([session]).count == 1)
    let loss = SessionLostCommand(session: session, term: inbox.node.term, overdue: .seconds(1))
    inbox.node.propose(.sessionLost, loss.encoded())
    #expect(inbox.wait() == [.failed])
    inbox.node.edit("a", "timeouts") { $0.timeouts = Timeouts(withoutContact: .minutes(10)) }
    #expect(inbox.wait(.hours(2)) == [])
  }

  @Test func newValueOfAURLSecretIsANewDestination() {
    func secret(_ byte: UInt8) -> Secret {
      let value = SealedValue(key: KeyID(1), box: Bytes(repeating: byte, count: 40))
      return Secret(name: "url", value: value.encoded())
    }
    var inbox = Inbox { $0.to = ["hook", SingleNode.ops] }
    inbox.node.send(.createSecret, CreateSecretRequest(secret: secret(1)))
    inbox.node.createChannel(NoticeChannel(name: "hook", urlSecret: "url"))
    #expect(inbox.fail() == [.failed, .failed])
    inbox.node.send(.updateSecret, UpdateSecretRequest(secret: secret(2)))
    #expect(inbox.wait() == [.failed])
    #expect(inbox.last?.recipient == "hook")
  }

  @Test(arguments: [false, true]) func silencedHostDoesNotHideAnotherHost(otherFails: Bool) throws {
    for silenced in ["h1", "h2"] {
      var inbox = fleet()
      inbox.silence(host: silenced)
      _ = inbox.node.enqueue("a")
      try inbox.node.runRound(failing: otherFails ? ["h1", "h2"] : [silenced])
      #expect(inbox.wait() == (otherFails ? [.failed] : []))
    }
  }

  @Test func failureThatMovesOffASilencedHostIsNotAnnouncedAgain() throws {
    var inbox = fleet()
    inbox.silence(host: "h1")
    for host in ["h2", "h1", "h2", "h1", "h2", "h1"] {
      _ = inbox.node.enqueue("a")
      try inbox.node.runRound(failing: [host])
      inbox.wait()
    }
    #expect(inbox.received.count == 1)
    let silence = try #require(inbox.node.machine.notificationState.silences.all.first)
    inbox.node.send(.deleteSilence, DeleteSilenceRequest(silence: silence.id.text))
    #expect(inbox.wait() == [.failed])
    #expect(inbox.last?.incident?.afterSilence == true)
  }

  @Test(arguments: [false, true]) func acknowledgementDoesNotCoverAnotherHost(spreads: Bool) throws
  {
    var inbox = fleet()
    _ = inbox.node.enqueue("a")
    try inbox.node.runRound(failing: ["h1"])
    #expect(inbox.wait() == [.failed])
    inbox.node.send(.acknowledgeIncident, AcknowledgeIncidentRequest(incident: "job/a"))
    try inbox.node.continueReloaded()
    _ = inbox.node.enqueue("a")
    try inbox.node.runRound(failing: spreads ? ["h1", "h2"] : ["h1"])
    #expect(inbox.wait() == (spreads ? [.failed] : []) && inbox.isAcknowledged() == !spreads)
    #expect(inbox.wait(.hours(25)) == (spreads ? [.failed] : []))
  }

  @Test(arguments: [false, true]) func permanentPauseEndsTheRemindersOfAFailure(isPermanent: Bool) {
    var inbox = Inbox()
    inbox.node = .notifying(schedule: "0 0 * * *")
    #expect(inbox.fail() == [.failed])
    inbox.node.send(.pauseSchedule, PauseScheduleRequest(schedule: "a", permanent: isPermanent))
    #expect(inbox.wait(.hours(49)).count == (isPermanent ? 0 : 2))
    #expect(inbox.fail("another cause") == [.failed])
  }

  @Test func jobThatJoinsAnAcknowledgedIncidentIsAnnouncedOnce() {
    var inbox = Inbox()
    inbox.strand("first", on: "db1")
    inbox.wait(.minutes(16))
    inbox.node.send(.acknowledgeIncident, AcknowledgeIncidentRequest(incident: "hosts/db1"))
    inbox.strand("second", on: "db1")
    inbox.wait(.hours(27))
    #expect(inbox.received.flatMap(\.notifications).map(\.job) == ["first", "second"])
  }

  @Test(arguments: ["schedule", "job", "queue", "freeze"])
  func permanentStopResolvesOnlyThePager(stop: String) throws {
    var inbox = Inbox()
    inbox.node = .notifying(schedule: "0 0 * * *") { $0.to.append("pager") }
    inbox.node.createChannel(NoticeChannel(name: "pager", url: "https://h", separate: true))
    #expect(inbox.fail() == [.failed, .failed])
    for lasts in [false, true] {
      switch stop {
      case "job": inbox.node.send(.disableJob, DisableJobRequest(job: "a", permanent: lasts))
      case "queue":
        inbox.node.send(.pauseQueue, PauseQueueRequest(queue: "default", permanent: lasts))
      case "freeze": inbox.node.send(.freeze, FreezeRequest(permanent: lasts))
      default:
        inbox.node.send(.pauseSchedule, PauseScheduleRequest(schedule: "a", permanent: lasts))
      }
      #expect(inbox.wait() == (lasts ? [.recovered] : []))
    }
    #expect(inbox.last?.recipient == "pager" && inbox.last?.reason == "STOPPED")
    try inbox.node.continueReloaded()
    #expect(inbox.wait(.hours(50)) == [])
  }

  @Test func reminderKeepsItsTimeWhenAClockWasAhead() throws {
    var inbox = Inbox()
    #expect(inbox.fail() == [.failed])
    inbox.node.tick(after: .hours(720))
    #expect(inbox.node.machine.notificationState.outboxes.undeliveredCount == 1)
    try inbox.node.rewind(by: .hours(700))
    #expect(inbox.wait(.hours(3)).isEmpty)
    #expect(inbox.wait(.hours(2)) == [.failed])
  }

  /// The first job's run has expired, which keeps the incident open after the host's return.
  @Test(arguments: [false, true]) func secondOutageOfAHostIsAnnounced(isAcknowledged: Bool) throws {
    var inbox = Inbox()
    inbox.node.disconnect(inbox.node.join("db1"))
    _ = inbox.node.job("monthly") {
      ($0.placement, $0.timeouts) = (
        Placement(required: "host = db1"), Timeouts(startWithin: .hours(1))
      )
      $0.notify = NotifyPolicy(to: [SingleNode.ops])
    }
    _ = inbox.node.enqueue("monthly")
    inbox.wait(.hours(3))
    if isAcknowledged {
      inbox.node.send(.acknowledgeIncident, AcknowledgeIncidentRequest(incident: "hosts/db1"))
    }
    let session = inbox.node.join("db1")
    #expect(inbox.wait(.hours(50)).isEmpty == isAcknowledged)
    #expect(inbox.node.machine.openIncidents.map(\.id) == ["hosts/db1"])
    inbox.node.disconnect(session)
    try inbox.node.continueReloaded()
    inbox.strand("daily", on: "db1")
    #expect(inbox.wait(.minutes(16)).count == 1)
    #expect(inbox.wait(.hours(25)).count == 1)
  }

  @Test func findingThatReturnsAfterDaysIsNoLongerAcknowledged() {
    var inbox = Inbox()
    inbox.node = .notifying(schedule: "0 0 * * *")
    inbox.node.createChannel(NoticeChannel(name: "all", url: "https://h", allJobs: true))
    let finding = ClusterFinding(check: "disk", subject: "n1", isSevere: true)
    _ = inbox.change { $0.raise(finding, &$1) }
    _ = inbox.examine(after: .hours(25))
    inbox.node.send(.acknowledgeIncident, AcknowledgeIncidentRequest(incident: "disk/n1"))
    _ = inbox.change { $0.endFinding(key: "disk/n1", &$1) }
    inbox.wait(.hours(75))
    #expect(inbox.node.machine.openIncident("disk/n1")?.acknowledgement != nil)
    inbox.received = []
    _ = inbox.change { $0.raise(finding, &$1) }
    #expect(inbox.received.flatMap(\.notifications).map(\.kind).contains(.cluster))
    #expect(inbox.node.machine.openIncident("disk/n1")?.acknowledgement == nil)
  }

  @Test func acknowledgedOutageDoesNotCoverARunThatWaitsAfterIt() {
    var inbox = Inbox()
    inbox.strand("b", on: "db1")
    inbox.wait(.minutes(16))
    let request = AcknowledgeIncidentRequest(incident: "hosts/db1")
    inbox.node.send(.acknowledgeIncident, request)
    _ = inbox.node.session("db1")
    #expect(inbox.wait(.minutes(10)) == [] && inbox.isAcknowledged("hosts/db1"))
    #expect(inbox.wait(.hours(2)) == [.didNotStart])
    inbox.node.send(.acknowledgeIncident, request)
    #expect(inbox.wait(.hours(25)) == [])
  }
}
