import Client
import Gateway
import Messages
import Units

enum NotificationForms {
  static var settingsRows: [FormRow<NoticeSettings>] {
    let usual: [FormRow<NoticeSettings>] = [
      FormRow<NoticeSettings>.lines(
        "operators", \.operators, "operators", "Operators",
        hint: """
          Enter one email address or channel per line. They are notified of the cluster's own \
          problems, and of jobs without recipients. Default: the channels for all jobs.
          """, text: { $0 }, parse: { $0.trimmed }
      ),
      .flag(
        "no_operators", \.noOperators, "", "This cluster has no operators",
        hint: "Choose this if you monitor the nodes' logs or metrics instead."),
      .flag(
        "weekly_summary", \.weeklySummary, "weekly-summary", "Send the operators a weekly summary"),
      .text(
        "smtp_url", \.smtpUrl, "smtp", "SMTP server",
        hint: "Use smtp://HOST:587 for STARTTLS, or smtps://HOST. Email recipients need a server."),
      .text(
        "sender", \.sender, "from", "Sender address", hint: "For example, carillon@example.org."),
      .text(
        "mail_domain", \.mailDomain, "mail-domain", "Default email domain",
        hint:
          "Added to recipients without a domain. With example.org, root becomes root@example.org."),
      .text("smtp_user", \.smtpUser, "smtp-user", "SMTP user"),
      .text(
        "smtp_password_secret", \.smtpPasswordSecret, "smtp-password-secret",
        "SMTP password secret",
        hint:
          "The secret in which the password is stored. Default: \(NoticeSettings.passwordSecret)."),
      .list(
        "allowed_hosts", \.allowedHosts, "allow", "Allowed webhook hosts",
        hint: "HOST, HOST:PORT or *.DOMAIN. Separate entries with commas."),
      .text(
        "console_url", \.consoleUrl, "console-url", "Console URL",
        hint: "Used for links in notifications. Default: the leader's address."),
    ]
    let rare: [FormRow<NoticeSettings>] = [
      .duration(
        "digest_window", \.digestWindow, "digest-window", "Digest interval",
        hint:
          "During a burst, notifications are combined into one message per interval. Default: 1m."),
      .duration("timeout", \.timeout, "send-timeout", "Send timeout", hint: "Default: 30s."),
      .flag("allow_plaintext", \.allowPlaintext, "smtp-plaintext", "Send email without TLS"),
      .text("proxy", \.proxy, "proxy", "Webhook proxy", hint: "http://HOST:PORT"),
      .text(
        "trusted_certificates", \.trustedCertificates, "trust",
        "Additional trusted CA certificates",
        .lines(4), hint: "Paste certificates in PEM format."),
    ]
    let heartbeat: [FormRow<NoticeSettings>] = [
      .text(
        "heartbeat_url", \.heartbeatUrl, "heartbeat-url", "Heartbeat URL",
        hint:
          """
          The cluster requests this URL regularly while schedules can fire and alerts can be sent, \
          so that an external monitor can detect an outage.
          """
      ),
      .text(
        "heartbeat_url_secret", \.heartbeatUrlSecret, "heartbeat-url-secret",
        "Heartbeat URL from secret"),
      .duration(
        "heartbeat_interval", \.heartbeatInterval, "heartbeat-interval", "Heartbeat interval",
        hint: "Default: 1m."),
    ]
    return usual + heartbeat.under("Heartbeat") + rare.under("Delivery")
  }

  static func settings(_ context: RequestContext) async throws -> Form {
    let (stored, rows) = (try await storedSettings(context), settingsRows)
    let noKey = try await SecretPages.missingKey(for: "a password", context)
    let password = Field(
      "value", "SMTP password", .secret, hint: noKey ?? "Leave empty to keep the current password.")
    let fields = rows.flatMap { [$0.field(stored)] + ($0.path == "smtp_user" ? [password] : []) }
    var form = Form("Notification settings", fields, context, back: .notifications)
    form.about =
      """
      After you save, undelivered notifications are retried \
      immediately. \(stored.heartbeatStatus)
      """
    form.version = stored.version
    form.command = command(changing: stored, form.values)
    return form.submits("Save") { values in
      var settings = try rows.read(values, into: stored)
      var mask = values.changed.filter { $0 != password.name }
      let value = values.password(password.name)
      if !value.isEmpty, settings.smtpPasswordSecret.isEmpty {
        settings.smtpPasswordSecret = NoticeSettings.passwordSecret
        mask.append("smtp_password_secret")
      }
      func save(isDryRun: Bool) async throws {
        // An empty mask would mean every field.
        guard !mask.isEmpty else { return }
        try await context.perform(
          Methods.NoticeService.updateNoticeSettings,
          UpdateNoticeSettingsRequest(
            settings: settings, updateMask: mask, expectedVersion: values.version,
            validateOnly: isDryRun))
      }
      if !value.isEmpty {
        // A rejected form must not replace the password.
        try await save(isDryRun: true)
        let secret = Secret(name: settings.smtpPasswordSecret, value: value, noJobs: true)
        do { try await secret.create(context) } catch let problem as HTTPProblem
          where problem.failure.code == .alreadyExists
        {
          try await secret.update(["value"], version: 0, context)
        }
      }
      try await save(isDryRun: false)
      let test = (Link.notifications / "-" / "test").with(
        "recipient", settings.operators.first ?? "")
      let isNewServer = settings.smtpUrl != stored.smtpUrl && !settings.smtpUrl.isEmpty
      let outcome = values.changed.isEmpty ? "No changes to save." : "Saved."
      return .done(outcome, at: isNewServer ? test : .notifications)
    }
  }

  /// Returns the equivalent command, which adds and removes hosts individually and reads
  /// certificates from a file.
  static func command(changing stored: NoticeSettings, _ values: FormValues) -> CLICommand {
    let (hosts, trust) = (values.list("allowed_hosts"), "trusted_certificates")
    let own = ["operators", "no_operators"]
    var command = CLICommand("notification setup")
    if values.changed.contains(where: own.contains) {
      let names = values.lines("operators").map(\.trimmed)
      command =
        !names.isEmpty
        ? command.options("operators", names)
        : values.flag("no_operators")
          ? command.flag("no-operators") : command.option(named: "operators", "")
    }
    command = settingsRows.filter { !(own + ["allowed_hosts", trust]).contains($0.path) }
      .command(command, values)
      .options("allow", hosts.filter { !stored.allowedHosts.contains($0) })
      .options("disallow", stored.allowedHosts.filter { !hosts.contains($0) })
    guard values.changed.contains(trust) else { return command }
    return command.option(named: "trust", values.text(trust).isEmpty ? "" : "AUTHORITIES.pem")
  }

  static func test(_ context: RequestContext) async throws -> Form {
    var form = Form("Send test notification", [recipient], context, back: .notifications)
    form.about = """
      The leader sends a sample notification and waits until the recipient accepts it. If it fails, \
      check the \(HTML.link("notification settings", .noticeSettings)).
      """
    form.command = CLICommand("notification test", form["recipient"])
    return form.submits("Send", done: "Test notification delivered.") { values in
      // The call has no idempotency key, so it is never retried automatically.
      let options = context.node.options(
        isRead: false, within: try await storedSettings(context).testTimeout)
      _ = try await context.node.access.unary(
        Methods.NoticeService.testNotice,
        TestNoticeRequest(recipient: values.text("recipient")).encoded(), options)
    }
  }

  static func retry(_ context: RequestContext) async throws -> Form {
    var form = Form("Retry undelivered notifications", [], context, back: .notifications)
    form.about = "All undelivered notifications are retried immediately, including rejected ones."
    form.command = CLICommand("notification retry")
    return form.submits("Retry", done: "Retrying undelivered notifications.") { _ in
      try await context.perform(
        Methods.NoticeService.updateNoticeSettings, storedSettings(context).retryRequest)
    }
  }

  static func discard(_ context: RequestContext) async throws -> Form {
    let rejected = Field("rejected", "Only notifications that the recipient rejected", .checkbox)
    var form = Form(
      "Discard undelivered notifications", [recipient, rejected], context, back: .notifications)
    (form.about, form.destroys) = (
      "These notifications will never be sent. Later notifications are not affected.", true
    )
    let command = CLICommand("notification discard", form["recipient"])
    form.command = form.values.flag("rejected") ? command.flag("rejected") : command
    return form.submits("Discard") { values in
      let answer: DiscardNoticesResponse = try await context.write(
        Methods.NoticeService.discardNotices,
        DiscardNoticesRequest(
          recipient: values.text("recipient"), rejectedOnly: values.flag("rejected")))
      return .done("\(answer.discarded.of("notification")) discarded.", at: .notifications)
    }
  }

  private static let recipient = Field(
    "recipient", "Recipient", hint: "An email address or the name of a channel."
  ).required

  static func storedSettings(_ context: RequestContext) async throws -> NoticeSettings {
    try await context.read(Methods.NoticeService.getNoticeSettings, GetNoticeSettingsRequest())
  }
}
