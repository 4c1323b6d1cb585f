import Definitions
import Leader
import Messages
import Queries
import StateMachine
import Units

/// Secrets and notifications.
extension Scripts {
  /// Apply never opens a value, so any bytes serve as its ciphertext.
  static func sealed(_ name: String, key: UInt64 = 1, size: Int = 40) -> Secret {
    Secret(name: name, value: SealedValue(key: KeyID(key), box: bytes(size)).encoded())
  }

  static func resolve(_ grant: Grant, _ names: [String] = []) -> ResolveSecretsRequest {
    ResolveSecretsRequest(
      session: grant.session.text, execution: grant.execution.text, token: grant.token.rawValue,
      names: names)
  }

  static func secrets(_ leader: inout Leader) {
    var full = sealed("db/password", size: 50)
    (full.description, full.modules, full.noJobs) = ("d", ["other"], true)
    full.labels = [Label("a", "b")]
    lifeCycle(
      &leader, full.name, [.createSecret, .updateSecret, .deleteSecret], sealed(full.name), full,
      paths: "value description modules no_jobs labels", create: CreateSecretRequest.init,
      update: UpdateSecretRequest.init, delete: DeleteSecretRequest.init)
    leader.expect("badName", .createSecret, CreateSecretRequest(secret: sealed("a//b")))
    var all = ["open", "foreign", "hidden"].map { sealed($0) }
    (all[1].modules, all[2].noJobs) = (["other"], true)
    for secret in all { leader.expectAccepted(.createSecret, CreateSecretRequest(secret: secret)) }
    leader.expect(
      "secret.keyChanged", .createSecret, CreateSecretRequest(secret: sealed("b", key: 2)))

    let session = leader.worker(on: "secrets")
    leader.job("uses") {
      $0.secrets = ["foreign", "hidden", "missing"].map { SecretReference(name: $0) }
      $0.secrets.append(SecretReference(name: "open", delivery: .environment("OPEN")))
    }
    guard let grant = leader.begin("uses", on: session) else { return }
    for _ in 0..<2 { leader.expectAccepted(.resolveSecrets, resolve(grant, ["open"])) }
    for (rule, name) in [
      ("secret.foreignModule", "foreign"), ("secret.noJobs", "hidden"), ("notFound", "missing"),
      ("secret.notOfJob", "other"),
    ] {
      leader.expect(rule, .resolveSecrets, resolve(grant, [name]))
    }
    leader.complete(grant)
    leader.expect("secret.leaseNotHeld", .resolveSecrets, resolve(grant))

    // A secret that changes during a rotation of the key keeps its value.
    var items = leader.machine.secretsToReseal(with: KeyID(2), except: [])
    for index in items.indices { items[index].value = SealedValue(key: KeyID(2), box: bytes(41)) }
    leader.expectAccepted(.updateSecret, UpdateSecretRequest(secret: sealed("open", size: 42)))
    let rotation = ResealCommand(from: KeyID(1), to: KeyID(2), items).encoded()
    for rule in [nil, "secret.keyChanged"] { leader.expect(rule, .resealSecrets, bytes: rotation) }
    leader.close(session)
  }

  static let mailServer = NoticeSettings(smtpUrl: "smtp://mail", sender: "cron@example.org")

  static func notifications(_ leader: inout Leader) {
    var settings = mailServer
    (settings.allowedHosts, settings.digestWindow) = (["*.example.org"], .seconds(10))
    (settings.smtpUser, settings.smtpPasswordSecret) = ("cron", "open")
    (settings.consoleUrl, settings.timeout) = ("https://console.example.org", .seconds(5))
    var plaintext = mailServer
    (plaintext.allowPlaintext, plaintext.proxy) = (true, "http://proxy.example.org")
    plaintext.trustedCertificates = "-----BEGIN CERTIFICATE-----"
    for request: UpdateNoticeSettingsRequest in [
      .init(settings: settings, validateOnly: true), .init(settings: mailServer),
      .init(settings: settings, updateMask: ["digest_window", "allowed_hosts"]),
      .init(settings: plaintext, expectedVersion: 3), .init(settings: settings),
    ] {
      leader.expectAccepted(.updateNoticeSettings, request)
    }
    leader.expect(
      "required", .updateNoticeSettings,
      UpdateNoticeSettingsRequest(settings: NoticeSettings(smtpUrl: "smtp://mail")))
    let chat = NoticeChannel(name: "chat", url: "https://chat.example.org/hook", allJobs: true)
    var full = chat
    (full.description, full.format, full.signingSecret) = ("d", .json, "hidden")
    full.on = [.failed, .recovered]
    lifeCycle(
      &leader, "chat", [.createNoticeChannel, .updateNoticeChannel, .deleteNoticeChannel], chat,
      full,
      paths: "description url format signing_secret on all_jobs modules",
      create: CreateNoticeChannelRequest.init, update: UpdateNoticeChannelRequest.init,
      delete: DeleteNoticeChannelRequest.init)
    (full.format, full.signingSecret) = (.slack, "")
    let kinds: [NotifyPolicy.Kind] = [.ranTooLong, .didNotStart, .noSuccess, .approvalWanted]
    let narrow = NoticeChannel(name: "narrow", urlSecret: "open", modules: ["other"], on: kinds)
    for channel in [
      full, narrow, NoticeChannel(name: "team", addresses: ["a@example.org", "b@example.org"]),
    ] {
      leader.expectAccepted(.createNoticeChannel, CreateNoticeChannelRequest(channel: channel))
    }
    refuseJobs(&leader, [("badName", { $0.notify = NotifyPolicy(to: ["a b"]) })])

    let policy = NotifyPolicy(
      to: ["ops@example.org", "team", "unknown"], longerThan: .seconds(5),
      startWithin: .minutes(1), successWithin: .hours(1))
    leader.job("watched") {
      ($0.notify, $0.retry, $0.schedule) = (policy, RetryPolicy(retries: 0), "* * * * *")
    }
    leader.job("asks") { ($0.notify, $0.approval) = (.init(to: ["team"]), Approval(by: .operator)) }
    for name in ["watched", "asks"] { leader.enqueue(name) }
    for duration: TimeSpan in [.minutes(2), .hours(2)] { leader.pass(duration) }
    leader.worker(on: "notified")
    let grants = leader.dispatch()
    leader.pass(.seconds(20))
    for grant in grants { leader.fail(grant) }
    for (round, error) in ["connection refused", nil, nil, "timed out"].enumerated() {
      leader.pass(.seconds(30))
      leader.notify(error: error)
      leader.enqueue("watched")
      leader.work(failing: round % 2 == 0 ? [] : ["watched"])
    }
    // A scheduled run is missed.
    let schedule = leader.machine.schedule(named: "watched/default")?.id ?? .none
    let due = leader.nextDue(schedule)
    leader.pass(.hours(30))
    leader.propose(.fire, leader.fireCommand(schedule, due: due, through: due, count: 1).encoded())
    leader.expectAccepted(.discardNotices, DiscardNoticesRequest(recipient: "unknown"))
    leader.expectAccepted(.deleteNoticeChannel, DeleteNoticeChannelRequest(channel: "chat"))
    leader.expectAccepted(.deleteJob, DeleteJobRequest(job: "watched", liveExecutions: .cancel))
    leader.pass(.minutes(5))
    leader.notify()
  }
}
