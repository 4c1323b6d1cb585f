import Messages
import Testing
import Units

@testable import Notifications
@testable import Services
@testable import StateMachine

/// Follows stored notifications to the text that their recipients read.
struct IncidentMessageTests {
  private func message(_ notifications: [JobNotice], isShortened: Bool = false)
    -> NotificationMessage
  {
    var seal = SealNotificationsCommand(recipient: "ops@example.org")
    seal.consoleURL = "https://console.example.org"
    return NotificationMessage(
      OutgoingNotifications(
        id: "1", tries: 0, isShortened: isShortened, seal: seal, notifications: notifications),
      zones: nil)
  }

  private func notification(
    _ kind: NotifyPolicy.Kind, _ job: String, in id: String, jobCount: UInt32 = 1
  )
    -> JobNotice
  {
    JobNotice(kind: kind, job: job, incident: NoticeIncident(id: id, jobCount: jobCount))
  }

  private func outage(_ kind: NotifyPolicy.Kind, jobs: Int, affected: UInt32) -> [JobNotice] {
    (1...jobs).map { notification(kind, "j\($0)", in: "hosts/db1", jobCount: affected) }
  }

  private func finding(_ kind: NotifyPolicy.Kind, _ id: String = "certificate/n1") -> JobNotice {
    JobNotice(
      kind: kind,
      incident: NoticeIncident(id: id, finding: "expires in 12 days", nextStep: "renew it"))
  }

  private func fill(_ text: String, _ message: NotificationMessage) throws -> String {
    try JSON(parsing: BodyTemplate("\"\(text)\"").body(of: message, secrets: [:])).text ?? ""
  }

  private func allForms(_ message: NotificationMessage) throws -> [String] {
    [
      MailForm.body(of: message), SlackForm.text(of: message), try fill("{{details}}", message),
      String(decoding: WebhookForm.body(of: message, now: .epoch), as: UTF8.self),
    ]
  }

  @Test func theSubjectNamesTheSharedCauseAndCountsItsJobs() {
    let many = outage(.didNotStart, jobs: 8, affected: 8)
    var reminders = many
    for index in reminders.indices { reminders[index].reminder = true }
    let cases: [([JobNotice], String)] = [
      ([JobNotice(kind: .recovered, job: "j1", reason: "DELETED")], "j1 deleted"),
      ([JobNotice(kind: .recovered, job: "j1", reason: "STOPPED")], "j1 stopped permanently"),
      (outage(.didNotStart, jobs: 1, affected: 1), "j1 did not start (outage of host db1)"),
      (outage(.didNotStart, jobs: 2, affected: 2), "Outage of host db1 (j1 and j2 did not start)"),
      (outage(.didNotStart, jobs: 2, affected: 200), "Outage of host db1 (200 jobs affected)"),
      (many + [finding(.cluster, "hosts/db1")], "Outage of host db1 (8 jobs affected)"),
      (reminders, "Reminder: Outage of host db1 (8 jobs affected)"),
      (
        many + outage(.recovered, jobs: 8, affected: 0),
        "Resolved: outage of host db1 (8 jobs recovered)"
      ),
      (
        outage(.recovered, jobs: 7, affected: 1),
        "Outage of host db1 (1 job affected, 7 jobs recovered)"
      ),
      (
        [notification(.failed, "sync", in: "job/sync")] + many,
        "9 notifications: outage of host db1 (8 jobs affected); sync failed"
      ),
      ([finding(.cluster)], "Cluster warning: certificate problem on n1: expires in 12 days"),
      (
        ["n1", "n2", "n3"].map { finding(.cluster, "certificate/\($0)") },
        "Cluster warning: certificate problem on n1 (also n2, n3): expires in 12 days"
      ),
      ([finding(.recovered)], "Resolved: certificate problem on n1"),
      (
        [finding(.recovered, "disk/n2"), finding(.cluster, "backup")],
        "2 notifications: backup problem; disk problem on n2 (resolved)"
      ),
    ]
    for (notifications, headline) in cases { #expect(message(notifications).headline == headline) }
  }

  @Test func everyFormSaysHowToAcknowledgeAndSilenceUntilTheRecovery() throws {
    let cases: [([JobNotice], String, String)] = [
      ([notification(.failed, "sync", in: "job/sync")], "job/sync", "--job sync"),
      (outage(.didNotStart, jobs: 8, affected: 8), "hosts/db1", "--host db1"),
      ([finding(.cluster, "hosts/db1")], "hosts/db1", "--host db1"),
      (
        [notification(.didNotStart, "a", in: "placement/rack = a1")], "'placement/rack = a1'",
        "--job a"
      ),
      ([notification(.didNotStart, "a", in: "hosts/o'hare")], "ID", "--host HOST"),
    ]
    for (notifications, id, target) in cases {
      for text in try allForms(message(notifications)) {
        #expect(text.contains("clusterctl incident acknowledge \(id) --note"))
        #expect(text.contains("clusterctl silence create \(target) --for"))
      }
    }
    for text in try allForms(message(outage(.recovered, jobs: 2, affected: 0))) {
      #expect(!text.contains("clusterctl"))
    }
  }

  @Test func aPagerResolvesExactlyWhatItTriggered() throws {
    let notifications = [
      finding(.cluster), finding(.recovered), finding(.cluster, "disk/n1"),
      notification(.failed, "a", in: "job/a"), notification(.recovered, "a", in: "hosts/db1"),
    ]
    let events = try notifications.map { try fill("{{action}} {{key}}", message([$0])) }
    #expect(
      events == [
        "trigger carillon-cluster/certificate/n1", "resolve carillon-cluster/certificate/n1",
        "trigger carillon-cluster/disk/n1", "trigger carillon/a", "resolve carillon/a",
      ])
  }

  @Test func laterMessageAboutASlowRunSaysHowLongItHasLasted() {
    var slow = notification(.ranTooLong, "a", in: "job/a")
    slow.health = JobHealth(
      state: .overdue, reason: .runningTooLong, sinceTime: Instant(seconds: 60))
    slow.time = Instant(seconds: 6 * 3_600 + 61)
    #expect(MailForm.body(of: message([slow])).contains("has lasted for 6h."))
  }

  @Test func clustersDoNotShareAPagersKeys() throws {
    var notifications = [finding(.cluster), notification(.failed, "a", in: "job/a")]
    for index in notifications.indices { notifications[index].incident?.cluster = "c1" }
    #expect(
      try notifications.map { try fill("{{key}}", message([$0])) }
        == ["carillon-cluster-c1/certificate/n1", "carillon-c1/a"])
  }

  @Test func everyFormShowsNewOutputAndASummary() throws {
    var failure = notification(.failed, "a", in: "job/a")
    failure.incident?.newOutput = "the array has FAILED"
    var summary = JobNotice(kind: .summary)
    summary.summary = "Weekly summary: all\n\nFailed runs:\n- the array has FAILED"
    for stored in [failure, summary] {
      #expect(try allForms(message([stored])).allSatisfy { $0.contains("the array has FAILED") })
      #expect(
        try !allForms(message([stored], isShortened: true)).contains { $0.contains("FAILED") })
    }
    #expect(message([summary]).subject == "[carillon] Weekly summary: all")
  }

  @Test func subjectDoesNotBlameOnlyTheHostForRunsThatTheClusterMissed() {
    var missed = outage(.didNotStart, jobs: 1, affected: 1)
    missed[0].health = JobHealth(state: .overdue, reason: .runsSkipped, detail: "MISSED")
    #expect(
      message(missed).headline == "j1 missed scheduled runs (outage of the cluster and of host db1)"
    )
  }

  @Test func aFindingGivesAdviceOnlyWhileItIsOpen() throws {
    let fields = "{{kind}}|{{job}}|{{incident}}|{{error}}|{{next_step}}"
    let open = message([finding(.cluster)])
    #expect(try fill(fields, open) == "cluster||certificate/n1|expires in 12 days|renew it")
    #expect(try fill("{{link}}", open) == "https://console.example.org/incidents")
    #expect(
      try fill(fields, message([finding(.recovered)]))
        == "recovered||certificate/n1|expires in 12 days|")
    #expect(
      try fill(fields, message([finding(.cluster)], isShortened: true))
        == "cluster||certificate/n1||")
  }

  @Test func aDigestGivesOneCountOfJobs() {
    let growing = (1...4).map {
      notification(.didNotStart, "j\($0)", in: "hosts/db1", jobCount: $0)
    }
    #expect(
      message(growing).notifications.allSatisfy { $0.notes == ["This incident affects 4 jobs."] })
  }

  @Test func aLargeIncidentHidesNoOtherProblem() {
    let digest = message(
      outage(.didNotStart, jobs: 100, affected: 100) + [
        notification(.failed, "sync", in: "job/sync")
      ])
    #expect(MailForm.body(of: digest).contains("acknowledge job/sync"))
    #expect(SlackForm.text(of: digest).hasSuffix("/jobs/sync|Open>\nand 90 more"))
  }

  @Test func aFailureSaysThatItIsFlappingAndHasPausedItsSchedule() {
    var failure = notification(.failed, "sync", in: "job/sync")
    failure.incident?.flapping = true
    failure.health = JobHealth(state: .failing, reason: .lastRunFailed, subject: "nightly")
    #expect(message([failure]).headline == "sync failed (flapping, schedule paused)")
    let body = MailForm.body(of: message([failure]))
    #expect(
      body.contains("clusterctl schedule resume") && body.contains("a day without the problem"))
  }

  @Test func aProblemWithoutAFailedRunHasItsOwnSubjectAndExplanation() {
    let cases: [(NotifyPolicy.Kind, JobHealth.Reason, String, String)] = [
      (.didNotStart, .successMissing, "NO_RUN", "a did not run as scheduled"),
      (.noSuccess, .successMissing, "CANCELLED", "a did not succeed as scheduled"),
      (.noSuccess, .stopped, "JOB_DISABLED", "a remained stopped"),
      (.failed, .pauseImposed, "FAILURE", "a remained paused"),
      (.noSuccess, .workSkipped, "", "a kept skipping work"),
    ]
    for (kind, reason, detail, headline) in cases {
      var stored = notification(kind, "a", in: "job/a")
      stored.health = JobHealth(state: .stale, reason: reason, detail: detail)
      let content = message([stored]).notifications[0]
      #expect(content.headline == headline && !content.error.isEmpty && !content.nextStep.isEmpty)
    }
  }

  @Test func aReminderNamesItsHostOnceAndGivesAReadableTime() {
    var away = finding(.cluster, "hosts/db1")
    away.reminder = true
    away.incident?.finding = "db1: The host is away."
    away.incident?.startTime = Instant(seconds: 3_607)
    let content = message([away]).notifications[0]
    #expect(content.headline == "Reminder: Cluster warning: outage of host db1: The host is away.")
    #expect(content.notes == ["The problem began at 1970-01-01 01:00:07 UTC."])
  }
}
