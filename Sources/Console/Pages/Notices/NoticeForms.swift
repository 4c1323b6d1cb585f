import Client
import Gateway
import Messages
import Units

enum NoticeForms {
  static var settingsRows: [FormRow<NoticeSettings>] {
    let usual: [FormRow<NoticeSettings>] = [
      .text(
        "smtp_url", \.smtpUrl, "smtp", "Mail server",
        hint: "smtp://HOST:587 with STARTTLS, or smtps://HOST. Without one, mail waits."),
      .text("sender", \.sender, "from", "Mail comes from", hint: "Such as carillon@example.org."),
      .text(
        "mail_domain", \.mailDomain, "mail-domain", "Mail domain",
        hint: "For recipients without one. With example.org, root becomes root@example.org."),
      .text("smtp_user", \.smtpUser, "smtp-user", "User at the mail server"),
      .text(
        "smtp_password_secret", \.smtpPasswordSecret, "smtp-password-secret",
        "The secret that has the password", hint: "Its name, not the password."),
      .list(
        "allowed_hosts", \.allowedHosts, "allow", "Hosts that webhooks may reach",
        hint: "HOST, HOST:PORT or *.DOMAIN, with commas between them."),
      .text(
        "console_url", \.consoleUrl, "console-url", "Where people reach this console",
        hint: "For links. Empty is the leader's address."),
    ]
    let rare: [FormRow<NoticeSettings>] = [
      .duration(
        "digest_window", \.digestWindow, "digest-window", "In a storm, one message every",
        hint: "Empty is 1m."),
      .duration("timeout", \.timeout, "send-timeout", "One try may take", hint: "Empty is 30s."),
      .flag("allow_plaintext", \.allowPlaintext, "smtp-plaintext", "Send mail without TLS"),
      .text("proxy", \.proxy, "proxy", "Proxy for webhooks", hint: "http://HOST:PORT"),
      .text(
        "trusted_certificates", \.trustedCertificates, "trust", "Further authorities to trust",
        .lines(4), hint: "Certificates in PEM."),
    ]
    let heartbeat: [FormRow<NoticeSettings>] = [
      .text(
        "heartbeat_url", \.heartbeatUrl, "heartbeat-url", "Heartbeat URL",
        hint:
          "The cluster requests it for as long as it works, so that a monitor notices when it stops."
      ),
      .text(
        "heartbeat_url_secret", \.heartbeatUrlSecret, "heartbeat-url-secret",
        "Or the secret that has the heartbeat URL"),
      .duration(
        "heartbeat_interval", \.heartbeatInterval, "heartbeat-interval", "Heartbeat interval",
        hint: "The default is 1m."),
    ]
    return usual + heartbeat.under("Heartbeat") + rare.under("Sending")
  }

  static func settings(_ visit: RequestContext) async throws -> Form {
    let (stored, rows) = (try await storedSettings(visit), settingsRows)
    var form = Form("Notification settings", rows.map { $0.field(stored) }, visit, back: .notices)
    form.about =
      "After a change, undelivered notifications are tried again at once.\(heartbeatStatus(stored))"
    form.version = stored.version
    form.command = command(changing: stored, form.values)
    return form.submits("Save") { values in
      // An empty mask would mean every field.
      guard !values.changed.isEmpty else { return .done("Nothing was changed.", at: .notices) }
      try await visit.perform(
        Methods.NoticeService.updateNoticeSettings,
        UpdateNoticeSettingsRequest(
          settings: try rows.read(values, into: stored), updateMask: values.changed,
          expectedVersion: values.version))
      return .done("Saved.", at: .notices)
    }
  }

  private static func heartbeatStatus(_ settings: NoticeSettings) -> HTML {
    let failure: HTML = " The last heartbeat failed: \(settings.heartbeatError)."
    let success: HTML = " Last delivered heartbeat: \(HTML.time(settings.heartbeatSuccessTime))."
    return """
      \(if: !settings.heartbeatError.isEmpty, failure)\(if: settings.heartbeatSuccessTime != nil, success)
      """
  }

  /// The command adds and removes hosts, and takes certificates from a file.
  static func command(changing stored: NoticeSettings, _ values: FormValues) -> CLICommand {
    let (hosts, trust) = (values.list("allowed_hosts"), "trusted_certificates")
    let command = settingsRows.filter { $0.path != "allowed_hosts" && $0.path != trust }
      .command(CLICommand("notice setup"), values)
      .options("allow", hosts.filter { !stored.allowedHosts.contains($0) })
      .options("disallow", stored.allowedHosts.filter { !hosts.contains($0) })
    guard values.changed.contains(trust) else { return command }
    return command.option(named: "trust", values.text(trust).isEmpty ? "" : "AUTHORITIES.pem")
  }

  static func test(_ visit: RequestContext) async throws -> Form {
    var form = Form("Send a test notification", [recipient], visit, back: .notices)
    form.about = "The leader sends a sample, and waits until the receiver has taken it."
    form.command = CLICommand("notice test", form["recipient"])
    return form.submits("Send", done: "The receiver has taken the test notification.") { values in
      // Without a key, the call is never repeated on its way.
      let options = visit.node.options(
        isRead: false, within: try await storedSettings(visit).testTimeout)
      _ = try await visit.node.access.unary(
        Methods.NoticeService.testNotice,
        TestNoticeRequest(recipient: values.text("recipient")).encoded(), options)
    }
  }

  static func retry(_ visit: RequestContext) async throws -> Form {
    var form = Form("Send undelivered notifications again", [], visit, back: .notices)
    form.about = "All undelivered notifications are tried again at once, including rejected ones."
    form.command = CLICommand("notice retry")
    return form.submits("Send again", done: "The notifications are being sent again.") { _ in
      try await visit.perform(
        Methods.NoticeService.updateNoticeSettings, storedSettings(visit).retryRequest)
    }
  }

  static func discard(_ visit: RequestContext) async throws -> Form {
    let rejected = Field("rejected", "Only those that the receiver has rejected", .checkbox)
    var form = Form(
      "Discard undelivered notifications", [recipient, rejected], visit, back: .notices)
    (form.about, form.destroys) = (
      "They will never be sent. Later notifications are not affected.", true
    )
    let command = CLICommand("notice discard", form["recipient"])
    form.command = form.values.flag("rejected") ? command.flag("rejected") : command
    return form.submits("Discard") { values in
      let answer: DiscardNoticesResponse = try await visit.write(
        Methods.NoticeService.discardNotices,
        DiscardNoticesRequest(
          recipient: values.text("recipient"), rejectedOnly: values.flag("rejected")))
      return .done("\(answer.discarded.of("notification")) discarded.", at: .notices)
    }
  }

  private static let recipient = Field(
    "recipient", "Recipient", hint: "A mail address, or the name of a channel."
  ).required

  private static func storedSettings(_ visit: RequestContext) async throws -> NoticeSettings {
    try await visit.read(Methods.NoticeService.getNoticeSettings, GetNoticeSettingsRequest())
  }
}
