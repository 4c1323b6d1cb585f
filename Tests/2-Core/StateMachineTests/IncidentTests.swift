import Messages
import TestKit
import Testing
import Units

@testable import Leader
@testable import Queries
@testable import StateMachine

@Suite struct IncidentTests {
  @Test func alternatingJobIsOneIncidentUntilItHasBeenStableForADay() throws {
    var inbox = Inbox()
    #expect(inbox.fail() + inbox.succeed() + inbox.fail() == [.failed, .recovered, .failed])
    #expect(inbox.last?.incident?.flapping == true)
    #expect(inbox.succeed() + inbox.fail() + inbox.succeed() == [])
    try inbox.node.continueReloaded()
    #expect(inbox.node.alerts.count == 6 && inbox.node.machine.openIncidents.map(\.id) == ["job/a"])
    #expect(inbox.wait(.hours(23)) == [])
    #expect(inbox.wait(.hours(2)) == [.recovered])
    #expect(
      inbox.node.records(.incident).isEmpty && inbox.node.machine.soonestNotificationCheck == nil)
  }

  /// The job never goes a day without a failure, so all failures belong to one incident.
  @Test(arguments: UInt64(1)...4)
  func oneCauseStaysWithinItsLimitsAndIsNeverCalledRecovered(seed: UInt64) throws {
    var (random, inbox) = (SeededGenerator(seed: seed), Inbox { $0.to = ["hook"] })
    var channel = NoticeChannel(name: "hook", url: "https://h")
    channel.separate = seed % 2 == 0
    inbox.node.createChannel(channel)
    for step in 0..<48 {
      if step != 1, step % 4 == 0 || random.below(2) == 0 {
        inbox.fail("lock held by process \(step)")
        #expect(inbox.last?.kind == .failed)
      } else {
        inbox.succeed()
      }
      inbox.wait(.minutes(90 + Int64(random.below(90))))
      if step % 16 == 0 { try inbox.node.continueReloaded() }
    }
    let times = inbox.received.dropFirst(2).map(\.time)
    let gaps = zip(times, times.dropFirst()).map { $1 - $0 }
    #expect(!gaps.isEmpty && gaps.allSatisfy { $0 > .minutes(24 * 60 - 1) && $0 < .hours(37) })
  }

  @Test func newCauseIsAnnouncedAtOnceAndWithdrawsTheAcknowledgement() {
    var inbox = Inbox()
    inbox.fail()
    inbox.node.send(.acknowledgeIncident, AcknowledgeIncidentRequest(incident: "job/a"))
    #expect(inbox.fail() + inbox.wait(.hours(50)) == [])
    #expect(inbox.fail("No space left on device") == [.failed])
    #expect(inbox.fail() == [])
    #expect(inbox.wait(.hours(24)) == [.failed])
  }

  @Test(arguments: [false, true], [false, true])
  func failureThatIsNeverTheSameSendsThreeMessages(variesExitCode: Bool, alternates: Bool) {
    var inbox = Inbox()
    for (code, letter) in zip(Int32(1)..., "abcdef") {
      if variesExitCode {
        inbox.fail(exitCode: code)
      } else {
        inbox.fail("cannot open /tmp/\(letter)")
      }
      if alternates { inbox.succeed() }
    }
    inbox.succeed()
    #expect(inbox.received.count == 3)
  }

  @Test func laterChangeOfTheExitCodeIsAnnouncedWithinADay() {
    var inbox = Inbox { $0.once = true }
    #expect(inbox.fail(exitCode: 1) + inbox.fail(exitCode: 2) == [.failed, .failed])
    #expect(inbox.fail(exitCode: 3) == [])
    inbox.acknowledge()
    #expect(inbox.wait(.hours(24)) == [.failed])
    #expect(inbox.last?.exitCode == 3)
  }

  @Test(arguments: [false, true]) func remindersAreDailyUnlessTurnedOff(once: Bool) {
    var inbox = Inbox { $0.once = once }
    inbox.fail()
    #expect(inbox.wait(.hours(73)).count == (once ? 0 : 3))
    #expect(inbox.succeed() == [.recovered])
  }

  @Test func failuresBelowTheThresholdSendNothing() {
    var inbox = Inbox { $0.afterFailures = 2 }
    #expect(inbox.fail() + inbox.succeed() + inbox.fail() == [])
    #expect(inbox.fail() + inbox.succeed() == [.failed, .recovered])
  }

  @Test func jobsOfAnAbsentHostAreOneIncident() throws {
    var inbox = Inbox()
    for number in 0..<6 {
      inbox.strand("j\(number)", on: "db1")
      inbox.wait(.minutes(25))
    }
    try inbox.node.continueReloaded()
    #expect(inbox.received.map(\.notifications.count) == [1, 2])
    #expect(inbox.node.machine.openIncidents.map { "\($0.id) \($0.jobs.count)" } == ["hosts/db1 6"])
    #expect(inbox.wait(.hours(24)) == [.didNotStart])
    #expect(inbox.received.last?.notifications.count == 6 && inbox.last?.incident?.jobCount == 6)

    inbox.strand("other", on: "db2")
    #expect(inbox.wait(.minutes(16)) == [.didNotStart])
    let session = inbox.node.session("db1")
    for _ in 0..<6 {
      for grant in inbox.node.dispatch([session], credits: 1) { inbox.node.complete(grant) }
      inbox.wait(.minutes(5))
    }
    #expect(inbox.received.count == 5)
    #expect(
      inbox.received.last?.notifications.map(\.kind) == Array(repeating: .recovered, count: 6))
  }

  @Test func fleetRunThatGivesUpOnAHostJoinsItsIncident() {
    var node = SingleNode.notifying()
    let session = node.session("web2")
    _ = node.job("fleet") {
      ($0.target, $0.notify) = (Target(mode: .all), NotifyPolicy(to: [SingleNode.ops]))
    }
    _ = node.enqueue("fleet")
    node.tick(after: .seconds(1))
    node.send(.closeSession, CloseSessionRequest(), session: session)
    for grant in node.startAll() { node.complete(grant) }
    for _ in 0..<10 { node.tick(after: .minutes(1)) }
    #expect(node.listedNotifications().map(\.kind) == [.failed])
    #expect(node.machine.openIncidents.map(\.id) == ["hosts/web2"])
  }

  @Test func pagerGetsAndResolvesEachJobOfASharedIncident() {
    var inbox = Inbox()
    inbox.node.createChannel(
      NoticeChannel(name: "pager", url: "https://h", bodyTemplate: #"{"a": "{{action}}"}"#))
    for number in 0..<3 {
      inbox.strand("j\(number)", on: "db1", notify: "pager")
      #expect(inbox.wait(.minutes(16)) == [.didNotStart])
    }
    _ = inbox.node.session("db1")
    for grant in inbox.node.startAll() { inbox.node.complete(grant) }
    #expect(inbox.wait() == [.recovered, .recovered, .recovered])
  }

  @Test(arguments: ["root", "hook"]) func correctedDestinationIsNotifiedAgain(recipient: String) {
    var inbox = Inbox { $0.to = [recipient] }
    inbox.node.createChannel(NoticeChannel(name: "hook", url: "https://h"))
    func move(to domain: String) -> [NotifyPolicy.Kind] {
      let settings = NoticeSettings(mailDomain: domain)
      inbox.node.send(
        .updateNoticeSettings,
        UpdateNoticeSettingsRequest(settings: settings, updateMask: ["mail_domain"]))
      let channel = NoticeChannel(name: "hook", url: "https://\(domain)")
      inbox.node.send(.updateNoticeChannel, UpdateNoticeChannelRequest(channel: channel))
      return inbox.wait()
    }
    inbox.node.runOnce(succeeds: false)
    #expect(move(to: "exmaple.org") == [.failed])
    #expect(inbox.last?.count == 1)
    #expect(move(to: "example.org") == [.failed])
    #expect(move(to: "example.org") == [])
  }

  @Test(arguments: [false, true]) func silenceEndsWithWhatIsStillWrong(recovers: Bool) {
    var inbox = Inbox()
    let silence = Silence(job: "a", untilTime: inbox.node.clock + .hours(2), note: "n")
    #expect(inbox.node.send(.createSilence, CreateSilenceRequest(silence: silence)).isSuccess)
    #expect(inbox.fail() == [])
    if recovers { #expect(inbox.succeed() == []) }
    #expect(inbox.wait(.hours(2)) == (recovers ? [] : [.failed]))
  }

  @Test func findingIsAnnouncedWhenItBeginsWorsensAndEnds() {
    var inbox = Inbox()
    inbox.node.createChannel(NoticeChannel(name: "all", url: "https://h", allJobs: true))
    let steps: [(isSevere: Bool, messages: Int)] = [
      (false, 1), (false, 0), (true, 1), (false, 0), (true, 0),
    ]
    for step in steps {
      let finding = ClusterFinding(check: "disk", subject: "n1", isSevere: step.isSevere)
      let sent = inbox.change { $0.raise(finding, &$1) }
      #expect(sent.count == step.messages)
    }
    #expect(inbox.wait(.hours(24)) == [.cluster])
    let sent = inbox.change { $0.endFinding(key: "disk/n1", &$1) }
    #expect(sent == [.recovered] && inbox.node.machine.openFindings.isEmpty)
    #expect(inbox.wait(.hours(25)) == [])
    #expect(inbox.node.machine.notificationState.incidents.memoryLines.isEmpty)
  }

  @Test(arguments: [UInt32(9), 10]) func alertThatIsOpenAtTheUpgradeCarriesOver(version: UInt32)
    throws
  {
    var inbox = Inbox(version: 9)
    #expect(inbox.fail() + inbox.wait(.hours(50)) == [.failed])
    // Version 10 stored alerts as version 9 did. A new conversion inherits them as of the last entry.
    inbox.node.tick(after: .milliseconds(1))
    (inbox.node.machine.version, inbox.node.converter) = (version, nil)
    inbox.node.raiseVersion(to: 12)
    try inbox.node.continueReloaded()
    #expect(inbox.wait(.hours(23)) == [])
    #expect(inbox.wait(.hours(2)) + inbox.succeed() == [.failed, .recovered])
  }

  @Test func runThatSkipsItsWorkIsNoRecovery() throws {
    var inbox = Inbox()
    inbox.fail("broken")
    _ = inbox.node.enqueue("a")
    for grant in inbox.node.startAll() { inbox.node.complete(grant, result: SkippedWork.result) }
    try inbox.node.continueReloaded()
    #expect(inbox.wait(.hours(25)) == [.failed])
    #expect(inbox.last?.error == "broken")
    #expect(inbox.succeed() == [.recovered])
  }

  @Test func frequentRemindersOfOneJobDoNotHideAnother() {
    var inbox = Inbox()
    inbox.strand("loud", on: "db1")
    inbox.node.edit("loud", "notify") {
      $0.notify = NotifyPolicy(to: [SingleNode.ops], remindEvery: .hours(1))
    }
    inbox.wait(.minutes(150))
    inbox.strand("quiet", on: "db1")
    inbox.wait(.hours(1))
    #expect(inbox.received.last?.notifications.map(\.job) == ["loud", "quiet"])
  }

  @Test(arguments: [false, true])
  func newsOfOneJobDoesNotPostponeTheReminderOfAnother(endsSilence: Bool) throws {
    var inbox = Inbox()
    inbox.strand("old", on: "db1")
    inbox.wait(.hours(3))
    inbox.strand("new", on: "db1")
    if endsSilence {
      let silence = Silence(job: "new", untilTime: inbox.node.clock + .minutes(30))
      inbox.node.send(.createSilence, CreateSilenceRequest(silence: silence))
    }
    try inbox.node.continueReloaded()
    inbox.wait(.hours(23))
    #expect(
      inbox.received.map { $0.notifications.map(\.job).sorted() } == [["old"], ["new", "old"]])
    #expect(inbox.received.flatMap(\.notifications).filter(\.reminder).map(\.job) == ["old"])
  }

  @Test func recoveryBelongsToTheIncidentThatHeldItBack() {
    var inbox = Inbox()
    for name in ["both", "other"] { inbox.strand(name, on: "db1") }
    inbox.node.edit("both", "notify") {
      $0.notify = NotifyPolicy(to: [SingleNode.ops], longerThan: .seconds(30))
    }
    #expect(inbox.wait(.minutes(16)) == [.didNotStart])
    let session = inbox.node.session("db1")
    let grants = inbox.node.dispatch([session], credits: 2)
    inbox.wait(.minutes(1))
    for grant in grants where grant.jobName == "both" { inbox.node.complete(grant) }
    #expect(inbox.last?.incident?.id == "job/both")
    _ = inbox.node.enqueue("both")
    for grant in inbox.node.dispatch([session], credits: 1) { inbox.node.complete(grant) }
    #expect(inbox.wait() == [])
    for grant in grants where grant.jobName == "other" { inbox.node.complete(grant) }
    #expect(inbox.wait() == [.recovered])
    #expect(inbox.received.last?.notifications.map(\.incident?.id) == ["hosts/db1", "hosts/db1"])
  }

  @Test func jobsOfAFlappingHostRecoverInOneMessage() throws {
    var inbox = Inbox()
    for round in 0..<2 {
      for number in 0..<3 { inbox.strand("j\(round)\(number)", on: "db1") }
      #expect(inbox.wait(.minutes(16)) == [.didNotStart])
      let session = inbox.node.session("db1")
      for _ in 0..<3 {
        for grant in inbox.node.dispatch([session], credits: 1) { inbox.node.complete(grant) }
        inbox.wait(.minutes(5))
      }
      inbox.node.disconnect(session)
    }
    try inbox.node.continueReloaded()
    #expect(inbox.wait(.hours(50)) == [.recovered])
    #expect(inbox.received.map(\.notifications.count) == [3, 3, 3, 3])
    #expect(
      inbox.node.records(.incident).isEmpty && inbox.node.machine.soonestNotificationCheck == nil)
  }

  @Test func hugeIncidentFitsInOneMessage() {
    var (table, output) = (OutboxTable(), ApplyOutput())
    for count in UInt32(1)...1_100 {
      var notification = JobNotice(kind: .didNotStart, jobId: "\(count)")
      (notification.count, notification.incident) = (
        1, NoticeIncident(id: "hosts/db1", jobCount: count)
      )
      table.add(notification, for: SingleNode.ops, at: .epoch, &output)
    }
    #expect(table.undeliveredCount <= OutboxTable.maxPerMessage)
    #expect(table.notifications.values.map(\.count).reduce(0, +) == 1_100)
  }

  @Test(arguments: [false, true], [false, true])
  func deletionResolvesAPagerAndReleasesAHeldRecovery(isPager: Bool, hasRecovered: Bool) throws {
    var inbox = Inbox { $0.to = ["hook"] }
    var channel = NoticeChannel(name: "hook", url: "https://h")
    channel.separate = isPager
    inbox.node.createChannel(channel)
    _ = inbox.fail() + inbox.succeed() + inbox.fail()
    if hasRecovered { #expect(inbox.succeed() == []) }
    inbox.node.send(.deleteJob, DeleteJobRequest(job: "a"))
    try inbox.node.continueReloaded()
    #expect(inbox.wait(.hours(50)) == (isPager || hasRecovered ? [.recovered] : []))
    #expect((inbox.last?.reason == "DELETED") == (isPager && !hasRecovered))
    #expect(inbox.node.records(.incident).isEmpty)
  }

  @Test func failedManualRunsAreRepeatedOnlyOnceAnotherRunHasFailed() throws {
    var inbox = Inbox()
    for _ in 0..<2 {
      inbox.node.send(.executeJob, ExecuteJobRequest(job: "a"))
      for grant in inbox.node.startAll() { inbox.node.fail(grant) }
    }
    try inbox.node.continueReloaded()
    #expect(inbox.wait(.hours(50)) == [.failed])
    inbox.node.runOnce(succeeds: false)
    #expect(inbox.wait(.hours(25)) == [.failed, .failed])
  }

  @Test(arguments: ["", "root"]) func importedJobThatWantedNoEmailIsReportedOnce(mailTo: String) {
    var inbox = Inbox()
    inbox.node.createChannel(NoticeChannel(name: "all", url: "https://h", allJobs: true))
    inbox.node.join("h1")
    inbox.node.singleTryJobs("b") {
      ($0.importRecord, $0.environment) = ("@job=1", [Label("MAILTO", mailTo)])
    }
    inbox.node.runOnce("b", succeeds: false)
    #expect(inbox.wait(.hours(49)).count == (mailTo.isEmpty ? 1 : 3))
  }

  @Test(arguments: [false, true], ["h1", "h2"])
  func daemonRecoversOnceItStaysUpOnItsHost(atBoot: Bool, host: String) throws {
    var inbox = Inbox()
    let sessions = ["h1", "h2"].map { inbox.node.join($0) }
    inbox.node.edit("a", "at_boot") { $0.atBoot = atBoot }
    _ = inbox.node.enqueue("a")
    for grant in inbox.node.dispatch([sessions[0]]) { inbox.node.fail(grant) }
    inbox.node.edit("a", "timeouts.attempt") { $0.timeouts = Timeouts(attempt: .hours(1)) }
    _ = inbox.node.enqueue("a")
    let grants = inbox.node.dispatch([sessions[host == "h1" ? 0 : 1]])
    #expect(inbox.wait() == [.failed])
    try inbox.node.continueReloaded()
    let recovers = atBoot && host == "h1"
    #expect(inbox.wait(.minutes(15)) == (recovers ? [.recovered] : []))
    for grant in grants { inbox.node.fail(grant) }
    #expect(inbox.wait() == (recovers ? [.failed] : []))
  }

  @Test func successesOfAnotherScheduleDoNotResetTheThreshold() throws {
    var inbox = Inbox { $0.afterFailures = 2 }
    for name in ["daily", "weekly"] {
      let schedule = Schedule(name: name, job: "a", timing: .cron("0 0 1 6 *"))
      inbox.node.send(.createSchedule, CreateScheduleRequest(schedule: schedule))
    }
    let runs = [
      ("weekly", false), ("weekly", true), ("weekly", false), ("daily", true), ("weekly", false),
    ]
    for (name, succeeds) in runs {
      #expect(inbox.wait() == [])
      inbox.node.send(.triggerSchedule, TriggerScheduleRequest(schedule: "a/\(name)"))
      for grant in inbox.node.startAll() {
        if succeeds { inbox.node.complete(grant) } else { inbox.node.fail(grant) }
      }
      try inbox.node.continueReloaded()
    }
    #expect(inbox.wait() == [.failed])
  }
}
