import Messages
import Units

extension NoticeChannel: EditableResource {
  static let noun = "notice channel"
  static let home = Link.noticeChannels
  static let nameHint = "Jobs name it among those whom they notify."

  var labels: [Label] { [] }
  var deletion: HTML {
    "Its notifications wait for a new channel of that name, until you discard them."
  }
  var editing: HTML { "Its undelivered notifications are tried again at once." }

  static func rows(for stored: NoticeChannel?) -> [FormRow<NoticeChannel>] {
    typealias Row = FormRow<NoticeChannel>
    let receiver: [Row] = [
      .text("description", \.description, "description", "Description"),
      Row.lines(
        "addresses", \.addresses, "mail", "Mail addresses", hint: "One a line.", text: { $0 },
        parse: { $0.trimmed }
      ).repeated(clearedBy: "no-mail"),
      .text("url", \.url, "url", "Or a webhook's URL", hint: "The settings must allow its host."),
      .text(
        "url_secret", \.urlSecret, "url-secret", "Or the secret that has the URL",
        hint: "For Slack, whose URL lets anybody post."),
      .choice(
        "format", \.format, "format", "The webhook's format", [.json: "JSON", .slack: "Slack"],
        usual: .json),
      .text("signing_secret", \.signingSecret, "signing-secret", "The secret that signs it"),
    ]
    let request: [Row] = [
      Row.labels("headers", \.headers, "header", "Headers", hint: "NAME=VALUE, one on each line.")
        .repeated(clearedBy: "no-headers"),
      Row.labels(
        "header_secrets", \.headerSecrets, "header-secret", "Headers from secrets",
        hint: "NAME=SECRET, one on each line, such as Authorization=ntfy/token."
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
        "modules", \.modules, "module", "The jobs of these modules", hint: "One a line.",
        text: { $0 }, parse: { $0.trimmed }
      ).repeated(clearedBy: "no-modules"),
      Row.lines(
        "on", \.on, "on", "Only these kinds",
        hint: "failed, recovered, ran-too-long, did-not-start, worker-lost, no-success, "
          + "approval-wanted or output, one on each line.",
        text: { $0.typedWord },
        parse: { NotifyPolicy.Kind(protoName: $0.trimmed.uppercased().replacing("-", with: "_")) }
      ).repeated(clearedBy: "all-kinds"),
    ]
    return receiver + request.under("Headers and body")
      + scope.under("Beside the jobs that name it")
  }

  static func find(_ visit: RequestContext) async throws -> NoticeChannel {
    try await visit.read(
      Methods.NoticeService.getNoticeChannel, GetNoticeChannelRequest(channel: visit.name))
  }

  func create(_ visit: RequestContext) async throws {
    try await visit.perform(
      Methods.NoticeService.createNoticeChannel, CreateNoticeChannelRequest(channel: self))
  }

  func update(_ mask: [String], version: UInt64, _ visit: RequestContext) async throws {
    try await visit.perform(
      Methods.NoticeService.updateNoticeChannel,
      UpdateNoticeChannelRequest(channel: self, updateMask: mask, expectedVersion: version))
  }

  func delete(version: UInt64, _ visit: RequestContext) async throws {
    try await visit.perform(
      Methods.NoticeService.deleteNoticeChannel,
      DeleteNoticeChannelRequest(channel: name, expectedVersion: version))
  }
}
