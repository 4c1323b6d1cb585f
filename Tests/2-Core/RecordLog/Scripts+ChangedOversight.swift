import Leader
import Messages
import Queries
import StateMachine
import Units

/// Edge cases of alerts and access.
extension Scripts {
  static let changedOversight: [Change<Leader>] = [
    changedChannels, omittedWork, roles, changedPeople, causedWork, changedCommands,
  ]

  private static func changedChannels(_ leader: inout Leader) {
    var settings = mailServer
    (settings.mailDomain, settings.heartbeatUrl) = ("example.org", "https://example.org/alive")
    settings.smtpPasswordSecret = "mail"
    settings.smtpUser = "cron"
    for mask in [[], ["operators"]] {
      leader.send(
        .updateNoticeSettings, UpdateNoticeSettingsRequest(settings: settings, updateMask: mask))
    }
    leader.expectAccepted(.createSecret, CreateSecretRequest(secret: sealed("mail")))
    var heartbeat = RecordHeartbeatCommand(
      settingsVersion: leader.machine.noticeSettings.version, error: "")
    heartbeat.withheldReason = HeartbeatObstacle.diskLow.reason
    leader.propose(.recordHeartbeat, heartbeat.encoded())
    leader.job("paged") { $0.notify = NotifyPolicy(to: ["pager"]) }
    let pager = CreateNoticeChannelRequest(
      channel: NoticeChannel(name: "pager", url: "https://example.org"))
    leader.expectAccepted(.createNoticeChannel, pager)
    leader.expectAccepted(.deleteNoticeChannel, DeleteNoticeChannelRequest(channel: "pager"))
    leader.expectAccepted(.createNoticeChannel, pager)
    let job = Job(
      name: "expected", handler: "run", notify: NotifyPolicy(to: ["pager"], on: [.noSuccess]))
    leader.send(.createJob, CreateJobRequest(job: job))
  }

  private static func omittedWork(_ leader: inout Leader) {
    let notify = NotifyPolicy(to: ["pager"], successWithin: .hours(1))
    let sessions = ["h1", "h2"].map { leader.worker(on: $0, boot: "1") }
    leader.job("fleet") {
      ($0.notify, $0.target) = (notify, Target(mode: .all, seenWithin: .minutes(1)))
    }
    leader.job("skips") { ($0.notify, $0.schedule) = (notify, "* * * * *") }
    leader.job("booted") {
      ($0.notify, $0.atBoot, $0.retry) = (notify, true, RetryPolicy(retries: 0))
    }
    leader.close(sessions[1])
    for _ in 0..<2 {
      leader.pass(.minutes(40))
      for name in ["fleet", "skips"] { leader.enqueue(name) }
      for grant in leader.startReady() {
        leader.complete(grant) { $0.result = json(SkippedWork.result) }
      }
      leader.pass(.minutes(3))
      leader.notify()
    }
    leader.worker(on: "h2", boot: "2")
    for name in ["fleet", "skips"] { leader.enqueue(name) }
    leader.work(failing: ["booted"])

    let listener =
      #"{"event":"vm.up","name":"drops","command":"true","queue":"full","notify":{"to":["pager"]}}"#
    leader.expectAccepted(.applyModule, apply(manifest("drops", listeners: listener)))
    leader.expectAccepted(
      .updateQueue, UpdateQueueRequest(queue: Queue(name: "full", depthLimit: 1)))
    var delayed = events("vm.up", 3)
    for index in 0..<3 { delayed.events[index].notBeforeTime = leader.clock + .seconds(1) }
    leader.expectAccepted(.publishEvents, delayed)
    for _ in 0..<2 { leader.pass(.minutes(3)) }
    leader.notify()
    leader.work()
    leader.expectAccepted(.deleteJob, DeleteJobRequest(job: "booted", liveExecutions: .cancel))
    for session in leader.machine.allSessions { leader.close(session.id) }
  }

  private static func changedPeople(_ leader: inout Leader) {
    let issuer = addIssuer(&leader)
    exchange(&leader, issuer: issuer, "1", groups: ["dev", "ops"])
    exchange(&leader, issuer: issuer, "2")
    exchange(&leader, issuer: issuer, "", groups: [])
    exchange(&leader, issuer: issuer, user: "eve", "3")
    leader.pass(.hours(24 * 31))
    exchange(&leader, issuer: issuer, "4")
    let personal = CreateTokenRequest(
      token: Token(principal: "user:sso/joe"), lifetime: .hours(1), secretHash: secret("5"))
    leader.send(.createToken, personal)
    leader.send(.revokeToken, RevokeTokenRequest(principal: "user:sso/joe"))
    leader.send(.createToken, personal)
    leader.expectAccepted(.deleteIssuer, DeleteIssuerRequest(issuer: "sso"))
  }

  /// The audit events of these requests differ.
  private static func changedCommands(_ leader: inout Leader) {
    let jobs = ["one", "two"].map { Job(name: $0, handler: "run", schedule: "@daily") }
    for set in [jobs, [jobs[0]]] {
      leader.expectAccepted(.applyJobs, ApplyJobsRequest(jobs: set, prune: true, owner: "git"))
    }
    leader.expectAccepted(.runCommand, RunCommandRequest(command: "id"))
    leader.expectAccepted(.deleteJob, DeleteJobRequest(job: "one"))
  }
}
