import Messages
import Testing
import Units

@testable import Leader
@testable import Queries
@testable import StateMachine

@Suite struct ClusterMonitorTests {
  private struct Site {
    var node = SingleNode.notifying()
    var monitor = ClusterMonitor()

    init(operators: [String] = ["root@b"]) { name(operators) }

    var open: [String] { node.machine.openFindings.map(\.key) }
    var obstacle: HeartbeatObstacle? { node.machine.heartbeatObstacle(at: node.clock) }

    mutating func name(_ operators: [String]) {
      let request = UpdateNoticeSettingsRequest(
        settings: NoticeSettings(operators: operators), updateMask: ["operators"])
      node.send(.updateNoticeSettings, request)
    }

    /// Runs a round each minute, and returns the number of commands that were proposed.
    @discardableResult
    mutating func see(
      _ observed: [ClusterFinding], rounds: Int, unreachable: Set<String> = [],
      isClockWrong: Bool = false
    ) -> Int {
      var count = 0
      for _ in 0..<rounds {
        node.tick(after: .minutes(1))
        let command = monitor.review(
          observed: observed, unreachable: unreachable, isClockWrong: isClockWrong,
          of: node.machine, at: node.clock)
        guard let command else { continue }
        node.propose(.recordFindings, command.body)
        node.tick(after: .seconds(1))
        count += 1
      }
      return count
    }

    mutating func send(to recipient: String, error: String? = nil) throws {
      let message = node.sealMessage(for: recipient)
      node.settleMessage(try #require(message), error: error)
    }
  }

  private let down = ClusterFinding(check: "member", subject: "n2", isSevere: true)
  private let expiring = ClusterFinding(check: "certificate", subject: "n2")

  @Test func newLeadersDoNotPostponeTheEndOfAFinding() {
    var site = Site()
    site.see([down], rounds: 12)
    // The problem is gone for a moment, which must not count later.
    site.see([], rounds: 1)
    site.see([down], rounds: 5)
    for round in 0..<3 {
      #expect(site.open == [down.key], "\(round)")
      site.monitor = ClusterMonitor()
      site.see([], rounds: 1)
    }
    #expect(site.open == [])
  }

  @Test func repairedMailServerIsNotToldThatItIsBroken() throws {
    var site = Site(operators: [SingleNode.ops])
    site.node.runOnce(succeeds: false)
    try site.send(to: SingleNode.ops, error: "refused")
    site.see([], rounds: 7)
    #expect(site.open == ["notices"])
    try site.send(to: SingleNode.ops)
    site.see([], rounds: 4)
    #expect(site.open.isEmpty && !site.node.listedNotifications().contains { $0.kind == .cluster })
  }

  @Test func restartsAndNoiseAreNotReported() {
    var site = Site()
    let clock = ClusterFinding(check: "clock", subject: "n3")
    for _ in 0..<3 {
      #expect(site.see([down, clock], rounds: 4) == 0)
      #expect(site.see([], rounds: 1) == 0)
    }
    #expect(site.see([down], rounds: 12) == 1)
    #expect(site.see([], rounds: 1) == 1 && site.open == [down.key])
    #expect(site.see([], rounds: 3) == 1)
    #expect(site.node.listedNotifications().map(\.kind) == [.cluster, .recovered])
  }

  @Test(arguments: [false, true])
  func deadLettersAreAnIncidentUntilSomebodyDealsWithThem(expire: Bool) throws {
    var site = Site()
    site.node.createConsumer { _ in }
    site.node.publish(numbered: 0..<2)
    site.node.reject(site.node.fetch(), final: true)
    #expect(site.see([], rounds: 1) == 1 && site.open == ["dead-letters/c"])
    if expire {
      site.node.set(events: .init(count: 1))
      site.node.publish(numbered: 0..<5, name: "other.thing")
      site.node.leadConsumers()
      site.node.clean()
      try site.node.continueReloaded()
      site.see([], rounds: 10)
      let finding = try #require(site.node.machine.openFindings.first)
      #expect(site.node.shownConsumer.expiredDeadLetters == 2 && site.node.deadEvents().isEmpty)
      #expect(finding.isSevere && finding.message.contains("Retention has deleted 2 dead letters"))
    }
    let kind: OperationSpec.Kind = expire ? .discardEvents : .requeueEvents
    _ = try site.node.runToEnd(OperationSpec(kind, consumer: "c", Selection(filter: "name:*")))
    site.node.drainConsumer()
    site.see([], rounds: 4)
    #expect(site.open.isEmpty)
    try site.node.expectSameAfterRestart()
  }

  @Test func aNewLeaderReportsOnlyWhatHasWorsened() {
    var (site, urgent) = (Site(), expiring)
    urgent.isSevere = true
    #expect(site.see([expiring], rounds: 3) == 1)
    site.monitor = ClusterMonitor()
    #expect(site.see([expiring], rounds: 3) == 0)
    #expect(site.see([urgent], rounds: 3) == 1)
    for finding in [expiring, urgent] { #expect(site.see([finding], rounds: 3) == 0) }
  }

  @Test func aFindingDoesNotEndWhileItCannotBeMeasured() {
    var site = Site()
    #expect(site.see([expiring], rounds: 3, isClockWrong: true) == 0)
    site.see([expiring], rounds: 2)
    site.see([], rounds: 5, unreachable: ["n2"])
    site.see([], rounds: 5, isClockWrong: true)
    #expect(site.open == ["certificate/n2"])
    site.see([], rounds: 1, unreachable: ["n3"])
    #expect(site.open.isEmpty)
  }

  @Test func anExpiredTokenIsReportedUntilItIsRevoked() throws {
    var site = Site()
    let enable = EnableAccessRequest(principal: "ann", secretHash: SingleNode.hash("ann"))
    site.node.send(.enableAccess, enable, principal: "anonymous")
    let request = CreateTokenRequest(
      token: Token(principal: "ci"), lifetime: .hours(48), secretHash: SingleNode.hash("ci"))
    let created = site.node.send(.createToken, request).message(CreateTokenResponse.self)
    let id = try #require(created?.token?.id)
    site.see([], rounds: 1)
    site.node.tick(after: .hours(20 * 24))
    site.see([], rounds: 2)
    #expect(site.open.contains("tokens/\(id)"))
    site.node.send(.revokeToken, RevokeTokenRequest(token: id))
    site.see([], rounds: 1)
    #expect(!site.open.contains("tokens/\(id)"))
  }

  @Test(arguments: [(24, false), (24 * 30, true)] as [(Int64, Bool)])
  func aFreezeThatEndsByItselfReportsTheRareRunsThatItHasSkipped(hours: Int64, isReported: Bool)
    throws
  {
    var site = Site()
    let schedule = Schedule(name: "s", job: "a", timing: .cron("@monthly"))
    site.node.send(.createSchedule, CreateScheduleRequest(schedule: schedule))
    let request = FreezeRequest(untilTime: site.node.clock + .hours(hours + 1))
    let freeze = try #require(site.node.send(.freeze, request).message(FreezeRecord.self)).id
    site.node.fireSchedule(after: .hours(hours))
    site.see([], rounds: 1)
    #expect(!site.open.contains("skipped/\(freeze)"))
    site.node.tick(after: .hours(2))
    site.see([], rounds: 1)
    #expect(site.open.contains("skipped/\(freeze)") == isReported)
    site.node.send(.unfreeze, UnfreezeRequest(freeze: freeze, makeUp: true))
    site.see([], rounds: 4)
    #expect(!site.open.contains("skipped/\(freeze)"))
  }

  @Test func aRunByHandMakesUpForWhatAFreezeHasSkipped() throws {
    var site = Site()
    let schedule = Schedule(name: "s", job: "a", timing: .cron("@monthly"))
    site.node.send(.createSchedule, CreateScheduleRequest(schedule: schedule))
    let request = FreezeRequest(untilTime: site.node.clock + .hours(24 * 31 + 1))
    let freeze = try #require(site.node.send(.freeze, request).message(FreezeRecord.self)).id
    site.node.fireSchedule(after: .hours(24 * 31))
    site.node.tick(after: .hours(2))
    site.see([], rounds: 1)
    #expect(site.open.contains("skipped/\(freeze)"))
    site.node.runOnce(succeeds: true)
    site.see([], rounds: 4)
    #expect(!site.open.contains("skipped/\(freeze)"))
  }

  @Test func oneCheckCannotCrowdOutAnother() {
    var site = Site()
    let tokens = (0..<60).map { ClusterFinding(check: "tokens", subject: "\($0)") }
    site.see(tokens + [expiring], rounds: 3)
    #expect(site.open.count == ClusterMonitor.maxPerCheck + 1 && site.open.contains(expiring.key))
  }

  @Test func channelsForAllJobsAreTheDefaultOperators() {
    var site = Site(operators: [])
    #expect(site.see([expiring], rounds: 3) == 0)
    site.node.createChannel(NoticeChannel(name: "all", addresses: ["all@b"], allJobs: true))
    site.see([expiring], rounds: 3)
    site.name(["root@b"])
    site.see([expiring], rounds: 1)
    #expect(site.node.listedNotifications().map(\.recipient) == ["all@b", "root@b"])
  }

  @Test func operatorsGetTheAlertsOfJobsWithoutRecipients() throws {
    var site = Site(operators: [])
    site.node.job("orphan", notify: nil)
    site.node.runOnce("orphan", succeeds: false)
    #expect(site.node.machine.jobsWithoutRecipients == ["orphan"])
    site.name(["root@b"])
    site.node.idle(for: .minutes(1))
    site.node.runOnce(succeeds: false)
    let sent = site.node.listedNotifications().map { "\($0.job) \($0.recipient)" }
    #expect(sent == ["orphan root@b", "a \(SingleNode.ops)"])
    #expect(try site.node.reloaded().jobsWithoutRecipients.isEmpty)
  }

  @Test func aBrokenChannelIsReportedThroughTheOthersAndThenByTheHeartbeat() throws {
    var site = Site(operators: [SingleNode.ops])
    site.node.createChannel(NoticeChannel(name: "chat", url: "https://h"))
    site.node.runOnce(succeeds: false)
    try site.send(to: SingleNode.ops, error: "refused")
    site.see([], rounds: 6)
    #expect(site.open == ["notices"] && site.obstacle == nil)
    try site.send(to: "chat", error: "refused")
    #expect(site.obstacle == nil)
    site.see([], rounds: 6)
    #expect(site.obstacle == .alertsUndeliverable)
    try site.send(to: "chat")
    #expect(site.obstacle == nil)
  }

  @Test func aMistypedAddressStopsTheHeartbeatOnlyUntilOtherEmailArrives() throws {
    var site = Site(operators: [])
    site.node.job("b", notify: NotifyPolicy(to: ["typo@b"]))
    site.node.runOnce("b", succeeds: false)
    try site.send(to: "typo@b", error: "refused")
    site.see([], rounds: 6)
    #expect(site.obstacle == .alertsUndeliverable)
    site.node.runOnce(succeeds: false)
    try site.send(to: SingleNode.ops)
    #expect(site.obstacle == nil)
  }

  @Test func theHeartbeatStopsWhenAScheduleDoesNotFireForAnyReason() throws {
    var site = Site()
    site.node.job("b", notify: nil, schedule: "* * * * *")
    let schedule = try #require(site.node.machine.allSchedules.first)
    let due = NextDue(
      schedule: schedule.id, number: schedule.number, decided: schedule.decided,
      next: site.node.clock + .minutes(1), problem: schedule.problem)
    let command = NextDueCommand(zones: site.node.machine.zones.hash, items: [due])
    site.node.propose(.setNextDue, command.encoded())
    site.see([], rounds: 2)
    #expect(site.obstacle == nil)
    site.see([], rounds: 8)
    #expect(site.obstacle == .schedulesStalled && site.open == ["schedules"])
  }

  @Test func anAcknowledgementDoesNotCoverAnAddressThatFailsLater() throws {
    var site = Site()
    for name in ["b", "c"] {
      site.node.job(name, notify: NotifyPolicy(to: ["typo@\(name)"]))
      site.node.runOnce(name, succeeds: false)
      try site.send(to: "typo@\(name)", error: "refused")
      site.see([], rounds: 61)
      #expect(site.node.machine.openIncident("notices/")?.acknowledgement == nil)
      site.node.send(.acknowledgeIncident, AcknowledgeIncidentRequest(incident: "notices"))
      site.see([], rounds: 61)
      #expect(site.node.machine.openIncident("notices/")?.acknowledgement != nil)
    }
  }

  @Test(arguments: [["typo@b"], ["no-such-channel"], ["typo@b", "works@b"]])
  func operatorsGetAnAlertThatReachesNobodyElse(recipients: [String]) throws {
    var site = Site()
    func passedOn() -> [NotifyPolicy.Kind] {
      site.node.listedNotifications().filter { $0.job == "b" && $0.recipient == "root@b" }.map(
        \.kind)
    }
    site.node.job("b", notify: NotifyPolicy(to: recipients))
    site.node.runOnce("b", succeeds: false)
    if recipients[0] == "typo@b" { try site.send(to: "typo@b", error: "refused") }
    site.see([], rounds: 3)
    // A name without a domain is not trusted to reach anybody.
    #expect(passedOn().isEmpty == recipients[0].contains("@"))
    site.see([], rounds: 4)
    try site.node.continueReloaded()
    site.node.runOnce("b", succeeds: true)
    #expect(passedOn() == (recipients.count == 1 ? [.failed, .recovered] : []))
  }

  @Test func aDeliveryErrorIsCurrentAndDoesNotWaitBehindTheFailingMessage() throws {
    var site = Site(operators: [SingleNode.ops, "root@b"])
    site.node.runOnce(succeeds: false)
    for error in ["refused", "mailbox full"] {
      try site.send(to: SingleNode.ops, error: error)
      site.see([], rounds: 6)
      #expect(site.node.machine.openFindings.first?.message.contains(error) == true)
    }
    #expect(
      site.node.listedNotifications().filter { $0.kind == .cluster }.map(\.recipient) == ["root@b"])
  }
}
