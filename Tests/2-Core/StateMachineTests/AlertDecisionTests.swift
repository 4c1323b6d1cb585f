import Messages
import Testing
import Units

@testable import Definitions
@testable import Leader
@testable import StateMachine

/// Apply records what is wrong, and the leader decides later who is told.
@Suite struct AlertDecisionTests {
  private func slowLeader() -> SingleNode {
    var node = SingleNode.notifying()
    node.decidesAlerts = false
    return node
  }

  private func decide(_ node: inout SingleNode) {
    while let command = node.alertDecisions() { node.apply([command]) }
  }

  @Test func applyAloneQueuesNothingButListsTheIncident() {
    var node = slowLeader()
    node.runOnce(succeeds: false)
    #expect(node.listedNotifications().isEmpty && node.machine.openIncidents.map(\.id) == ["job/a"])
    #expect(
      node.send(.acknowledgeIncident, AcknowledgeIncidentRequest(incident: "job/a")).isSuccess)
    decide(&node)
    #expect(node.listedNotifications().map(\.kind) == [.failed])
    #expect(node.machine.openIncidents.first?.acknowledgement != nil)
  }

  /// However late the leader looks, a failure is sent and the last word is right.
  @Test(arguments: 1..<16, 0..<4)
  func lateDecisionLosesNoFailure(failures: Int, lateness: Int) throws {
    var node = slowLeader()
    var pending: Command?
    for run in 0..<4 {
      if run == lateness { pending = node.alertDecisions() }
      node.runOnce(succeeds: failures >> run & 1 == 0)
    }
    if let pending { node.apply([pending, pending]) }
    try node.continueReloaded()
    decide(&node)
    let sent = node.listedNotifications()
    #expect(sent.contains { $0.kind == .failed })
    #expect(sent.last?.kind == (failures >> 3 == 1 ? .failed : .recovered))
    #expect(node.machine.notificationState.incidents.sources.values.flatMap(\.facts).isEmpty)
  }

  @Test func decisionThatIsAppliedTwiceSendsOnce() throws {
    var node = slowLeader()
    node.runOnce(succeeds: false)
    let command = try #require(node.alertDecisions())
    node.apply([command])
    node.runOnce(succeeds: false)
    node.apply([command])
    #expect(node.listedNotifications().map(\.count) == [1] && node.machine.undecidedAlerts == 1)
  }

  @Test func decisionDoesNotOverwriteAnAcknowledgement() throws {
    var node = slowLeader()
    node.runOnce(succeeds: false)
    let command = try #require(node.alertDecisions())
    node.send(.acknowledgeIncident, AcknowledgeIncidentRequest(incident: "job/a"))
    node.apply([command])
    decide(&node)
    #expect(node.listedNotifications().count == 1)
    #expect(node.machine.openIncidents.first?.acknowledgement != nil)
  }

  @Test(arguments: [false, true]) func failureOfAJobThatIsDeletedAtOnceIsSent(isPlanned: Bool)
    throws
  {
    var node = slowLeader()
    node.runOnce(succeeds: false)
    let command = node.alertDecisions()
    node.send(.deleteJob, DeleteJobRequest(job: "a"))
    if isPlanned, let command { node.apply([command]) }
    try node.continueReloaded()
    decide(&node)
    #expect(node.listedNotifications().map(\.kind) == [.failed] && node.records(.incident).isEmpty)
  }

  @Test(arguments: ["open", "acknowledged", "silenced"])
  func incidentOfVersion11CarriesOverWithItsPagerKey(state: String) throws {
    var inbox = Inbox(version: 11)
    if state == "silenced" { inbox.silence(job: "a") }
    inbox.fail("Mon: broken", printing: ["one"])
    // A conversion decides about alerts at the beginning of the next entry.
    inbox.node.tick(after: .milliseconds(1))
    inbox.wait()
    if state == "acknowledged" { inbox.acknowledge() }
    inbox.node.propose(.raiseVersion, RaiseVersionCommand(12).encoded())
    try inbox.node.continueReloaded()
    #expect(inbox.wait() + inbox.fail("Mon: broken", printing: ["one"]) == [])
    #expect(inbox.wait(.hours(101)).count == ["open": 4, "silenced": 1][state, default: 0])
    #expect(inbox.fail("Mon: broken", printing: ["two"]) == [.failed] || state == "open")
    #expect(inbox.succeed() == [.recovered])
    #expect(inbox.received.flatMap(\.notifications).allSatisfy { $0.incident?.cluster == "" })
    #expect(inbox.fail() == [.failed] && inbox.last?.incident?.cluster == "c1")
  }

  @Test(arguments: [
    (["postgres"], ["ops@example.org", "postgres"]), (["ops"], ["ops"]),
    (["postgres", "dba@example.org"], ["dba@example.org", "postgres"]), (["hook"], ["hook"]),
  ])
  func alertForAnAccountsNameAlsoReachesTheOperators(to: [String], expected: [String]) {
    var inbox = Inbox { $0.to = to }
    inbox.node.createChannel(NoticeChannel(name: "hook", url: "https://h"))
    let settings = NoticeSettings(mailDomain: "example.org", operators: [SingleNode.ops])
    inbox.configure(settings, "mail_domain", "operators")
    _ = inbox.fail() + inbox.succeed()
    for kind in [NotifyPolicy.Kind.failed, .recovered] {
      let sent = inbox.received.flatMap(\.notifications).filter { $0.kind == kind }
      #expect(sent.map(\.recipient).sorted() == expected)
    }
  }

  @Test func firstMessageAboutAHostNamesTheJobsThatWillFollow() {
    var inbox = Inbox()
    inbox.node.disconnect(inbox.node.join("db1"))
    for (name, host, recipient) in [
      ("b", "db1", SingleNode.ops), ("c", "db2", SingleNode.ops), ("d", "db1", "x@y"),
    ] {
      _ = inbox.node.job(name) {
        ($0.placement, $0.schedule) = (Placement(required: "host = \(host)"), "0 0 1 6 *")
        $0.notify = NotifyPolicy(to: [recipient])
      }
    }
    inbox.strand("first", on: "db1")
    inbox.wait(.minutes(16))
    #expect(inbox.last?.incident?.threatenedJobs == ["b"])
  }

  @Test func lateRunThatFailsDoesNotKeepAnOutageOpen() {
    var inbox = Inbox()
    inbox.configure(NoticeSettings(operators: [SingleNode.ops]), "operators")
    let away = ClusterFinding(check: "hosts", subject: "db1")
    inbox.strand("b", on: "db1")
    inbox.node.edit("b", "retry") { $0.retry = RetryPolicy(retries: 0) }
    _ = inbox.change { $0.raise(away, &$1) }
    inbox.wait(.hours(2))
    inbox.acknowledge("hosts/db1")
    let session = inbox.node.join("db1")
    _ = inbox.change { $0.endFinding(key: away.key, &$1) }
    for _ in 0..<2 {
      for grant in inbox.node.dispatch([session]) { inbox.node.fail(grant) }
      inbox.node.tick(after: .seconds(5))
    }
    inbox.wait()
    let last = inbox.received.flatMap(\.notifications).suffix(2).map {
      "\($0.kind) \($0.incidentID.text)"
    }
    #expect(last == ["failed job/b", "recovered hosts/db1"])
    inbox.node.disconnect(session)
    #expect(
      inbox.change { $0.raise(away, &$1) } == [.cluster] && !inbox.isAcknowledged("hosts/db1"))
  }

  // MARK: Planned and permitted things

  @Test(arguments: [(50, 0), (70, 1)])
  func runsSkippedBehindAnAllowedRunSendNothing(minutes: Int, alerts: Int) {
    var inbox = Inbox()
    inbox.node = .notifying(schedule: "* * * * *") { $0.longerThan = .hours(1) }
    inbox.node.edit("a", "timeouts.attempt") { $0.timeouts = Timeouts(attempt: .hours(2)) }
    let end = inbox.node.clock + .minutes(Int64(minutes))
    while inbox.node.clock < end {
      inbox.node.fireSchedule()
      _ = inbox.node.startAll()
      inbox.wait(.seconds(10))
    }
    #expect(min(inbox.received.count, 1) == alerts)
  }

  @Test(arguments: [false, true]) func maintenanceNeitherHidesNorRepeatsAFailure(isKnown: Bool)
    throws
  {
    var inbox = Inbox()
    let session = inbox.node.join("db1")
    _ = inbox.node.enqueue("a")
    let grant = try #require(inbox.node.dispatch([session]).first)
    if isKnown { inbox.node.fail(grant) }
    inbox.node.send(
      .drainHost, DrainHostRequest(host: "db1", untilTime: inbox.node.clock + .hours(1)))
    if !isKnown { inbox.node.fail(grant) }
    #expect(inbox.wait() == [.failed])
    inbox.node.tick(after: .hours(1))
    #expect(inbox.wait(.hours(1)) == [])
  }
}
