import Messages

extension NoticeChannel: EditableResource {
  static let noun = "notification channel"
  static let displayNoun = "notification channel"
  static let home = Link.noticeChannels
  static let editorRole = Access.Role.admin
  static let nameHint = "Jobs use this name in their list of recipients."

  var labels: [Label] { [] }
  var deletion: HTML {
    let users =
      usedBy.isEmpty
      ? "" : "These jobs still notify this channel: \(usedBy.joined(separator: ", ")). "
    return """
      \(users)Undelivered notifications are kept until you discard them or create a new channel with the \
      same name.
      """
  }
  var editing: HTML {
    "After you save, the channel's undelivered notifications are retried immediately."
  }

  static func rows(for stored: NoticeChannel?) -> [FormRow<NoticeChannel>] {
    typealias Row = FormRow<NoticeChannel>
    let receiver: [Row] = [
      .text("description", \.description, "description", "Description"),
      Row.lines(
        "addresses", \.addresses, "mail", "Email addresses",
        hint: "Enter one per line. A channel has either email addresses or a webhook.",
        text: { $0 },
        parse: { $0.trimmed }
      ).repeated(clearedBy: "no-mail"),
      .text(
        "url", \.url, "url", "Webhook URL",
        hint: "The host must be allowed in the notification settings."),
      .text(
        "url_secret", \.urlSecret, "url-secret", "Webhook URL from secret",
        hint: """
          The name of a secret that contains the URL. Use this for Slack, where anyone with the \
          URL can post.
          """),
      .choice(
        "format", \.format, "format", "Webhook format", [.json: "JSON", .slack: "Slack"],
        usual: .json),
      .text("signing_secret", \.signingSecret, "signing-secret", "Signing secret"),
    ]
    let request: [Row] = [
      Row.labels("headers", \.headers, "header", "Headers", hint: "Enter one NAME=VALUE per line.")
        .repeated(clearedBy: "no-headers"),
      Row.labels(
        "header_secrets", \.headerSecrets, "header-secret", "Headers from secrets",
        hint: "Enter one NAME=SECRET per line, such as Authorization=ntfy/token."
      ).repeated(clearedBy: "no-header-secrets"),
      .text(
        "body_template", \.bodyTemplate, "body", "Body template", .lines(8),
        hint:
          "JSON with placeholders such as {{summary}}, {{details}} and {{link}}. Templates for Teams, "
          + "Discord, Google Chat, PagerDuty and ntfy are in /usr/share/carillon/templates."),
      .flag("separate", \.separate, "separate", "Send one request for each notification"),
    ]
    let scope: [Row] = [
      .flag("all_jobs", \.allJobs, "all-jobs", "All jobs"),
      Row.lines(
        "modules", \.modules, "module", "All jobs in these modules", hint: "Enter one per line.",
        text: { $0 }, parse: { $0.trimmed }
      ).repeated(clearedBy: "no-modules"),
      Row.lines(
        "on", \.on, "on", "Notification types",
        hint: """
          Enter one per line: failed, recovered, ran-too-long, did-not-start, worker-lost, \
          no-success, approval-wanted, cluster or output. Leave empty for all except output.
          """,
        text: { $0.typedWord },
        parse: { NotifyPolicy.Kind(protoName: $0.trimmed.uppercased().replacing("-", with: "_")) }
      ).repeated(clearedBy: "all-kinds"),
    ]
    return receiver + request.under("Headers and body")
      + scope.under("Subscriptions")
  }

  static func find(_ context: RequestContext) async throws -> NoticeChannel {
    try await context.read(
      Methods.NoticeService.getNoticeChannel, GetNoticeChannelRequest(channel: context.name))
  }

  func create(_ context: RequestContext) async throws {
    try await context.perform(
      Methods.NoticeService.createNoticeChannel, CreateNoticeChannelRequest(channel: self))
  }

  func update(_ mask: [String], version: UInt64, _ context: RequestContext) async throws {
    try await context.perform(
      Methods.NoticeService.updateNoticeChannel,
      UpdateNoticeChannelRequest(channel: self, updateMask: mask, expectedVersion: version))
  }

  func delete(version: UInt64, _ context: RequestContext) async throws {
    try await context.perform(
      Methods.NoticeService.deleteNoticeChannel,
      DeleteNoticeChannelRequest(channel: name, expectedVersion: version))
  }
}
