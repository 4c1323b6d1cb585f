import Client
import Messages
import Units

/// `/notices`: sent and undelivered notifications, and notification channels.
enum NotificationPages {
  private static let undelivered = Link.notifications.with("undelivered", "true")

  static func list(_ context: RequestContext) async throws -> Page {
    let listing = Listing(context, searching: "job")
    let request = ListNoticesRequest(
      pageSize: Listing.pageSize, pageToken: listing.pageToken, job: context.input["job"],
      recipient: context.input["to"], undelivered: context.input["undelivered"] == "true")
    let list: ListNoticesResponse = try await context.read(
      Methods.NoticeService.listNotices, request)
    let title: HTML = """
      Notifications\(if: !request.job.isEmpty, " for \(request.job)")\(if: !request.recipient.isEmpty, " to \(request.recipient)")
      """
    let nothing: HTML =
      request.undelivered
      ? "No undelivered notifications."
      : "No notifications yet. Edit a job to choose who is notified."
    return Page(
      "Notifications", refresh: 2,
      [
        .heading(title, actions: actions(context)),
        tabs(request.undelivered ? undelivered : .notifications), try await missingServer(context),
        obstacles(list.notices, context),
        table(list.notices).html(ifEmpty: nothing), listing.pager(list.nextPageToken),
      ])
  }

  static func channels(_ context: RequestContext) async throws -> Page {
    let listing = Listing(context, searching: "name")
    let list: ListNoticeChannelsResponse = try await context.read(
      Methods.NoticeService.listNoticeChannels,
      ListNoticeChannelsRequest(pageSize: 200, pageToken: listing.pageToken))
    var table = Table(
      "channels",
      [
        "Channel", "Type", .init("Destination", .wide), .init("Subscribed to", .minor),
        .init("Description", .minor),
      ])
    for one in listing.sorted(list.channels, more: list.nextPageToken, by: \.name) {
      table.add(
        one.name,
        [
          .link(one.name, one.link), .text(one.formText), .excerpt(one.receiverText),
          .excerpt(one.scopeText), .muted(.excerpt(one.description)),
        ])
    }
    let new = button("New channel…", .noticeChannels / "-" / "new", isMain: true, context)
    return Page(
      "Notification channels", refresh: 2,
      [
        .heading("Notification channels", actions: [new] + actions(context)), tabs(.noticeChannels),
        table.html(
          ifEmpty: "No channels yet. A channel is a named webhook or list of email addresses."),
        listing.pager(list.nextPageToken),
      ])
  }

  static func channel(_ context: RequestContext) async throws -> Page {
    let channel = try await NoticeChannel.find(context)
    let recent: ListNoticesResponse = try await context.read(
      Methods.NoticeService.listNotices, ListNoticesRequest(pageSize: 20, recipient: channel.name))
    let addresses = HTML(channel.addresses.map(recipient), separator: ", ")
    let details = HTML.facts([
      ("Type", .text(channel.formText)),
      ("Destination", channel.addresses.isEmpty ? .text(channel.receiverText) : addresses),
      ("Signing secret", .text(channel.signingSecret)), ("Subscribed to", .text(channel.scopeText)),
      ("Headers", .labels(channel.headers)),
      ("Headers from secrets", .labels(channel.headerSecrets)),
      ("Digests", .text(channel.separate ? "off: one request per notification" : "")),
      ("Body template", channel.bodyTemplate.isEmpty ? "" : "<pre>\(channel.bodyTemplate)</pre>"),
      (
        "Notification types",
        .text(channel.on.map { DisplayName.of($0.word) }.joined(separator: ", "))
      ),
      ("Updated", .time(channel.updateTime)),
    ])
    let test = (Link.notifications / "-" / "test").with("recipient", channel.name)
    return Page(
      "Notification channel \(channel.name)", refresh: 2,
      [
        channel.heading(
          "Notification channel", about: channel.description,
          actions: [button("Send test…", test, context)],
          menu: [context.notificationSettingsButton], context.overCluster),
        obstacles(recent.notices, context), .section("Details", details),
        .section("Recent notifications", recent.notices.isEmpty ? "" : table(recent.notices).html),
      ])
  }

  /// Returns who is notified of the cluster's own problems, and the state of the heartbeat. Only admins
  /// may read these settings.
  static func oversight(_ context: RequestContext) async throws -> HTML {
    guard context.overCluster.may(.admin) else { return "" }
    let settings = try await NotificationForms.storedSettings(context)
    return .section(
      "Cluster monitoring", aside: button("Settings…", .noticeSettings, context),
      .facts([
        ("Operators", .text(settings.operatorsText(channels: try await allChannels(context)))),
        ("Weekly summary", settings.weeklySummary ? "On" : "Off"),
        ("Heartbeat", settings.heartbeatStatus),
      ]))
  }

  static func allChannels(_ context: RequestContext) async throws -> [NoticeChannel] {
    let list: ListNoticeChannelsResponse = try await context.read(
      Methods.NoticeService.listNoticeChannels, ListNoticeChannelsRequest(pageSize: 1_000))
    return list.channels
  }

  private static func missingServer(_ context: RequestContext) async throws -> HTML {
    guard context.overCluster.may(.admin),
      try await NotificationForms.storedSettings(context).smtpUrl.isEmpty
    else { return "" }
    return .callout(
      .warning, "No mail server is configured, so emails cannot be sent.",
      actions: button("Set up email…", .noticeSettings, isMain: true, context))
  }

  private static func table(_ notifications: [JobNotice]) -> Table {
    var table = Table(
      "notices",
      [
        "Time", "Job", "Type", .init("Execution", .minor), .init("Host", .minor),
        .init("Error", .wide), "Recipient", "State",
      ])
    for notification in notifications {
      var kind =
        notification.kind == .unspecified ? "Multiple" : DisplayName.of(notification.kind.word)
      if notification.reminder { kind += " (reminder)" }
      let isShort = notification.shortened && notification.state != .rejected
      let look: Badge.Look =
        switch notification.state {
        case .delivered: .done
        case .discarded, .superseded: .quiet
        default: notification.isHeldUp ? .warning : .waiting
        }
      let subject: HTML =
        notification.finding.map { .link($0.id, .incidents) }
        ?? (notification.job.isEmpty
          ? .muted("multiple") : .link(notification.job, .job(notification.job)))
      let error = notification.finding?.finding ?? notification.error
      table.add(
        notification.id,
        [
          .time(notification.time),
          subject,
          .text(notification.count > 1 ? "\(kind) ×\(notification.count)" : kind),
          .execution(notification.execution),
          .excerpt(notification.host, bytes: 60),
          .excerpt(
            error.isEmpty ? DisplayName.of(notification.reason) : DisplayName.error(error)),
          recipient(notification.recipient),
          Badge.html(
            DisplayName.of(notification.state.word) + (isShort ? " (shortened)" : ""), look),
        ])
    }
    return table
  }

  /// Returns one warning for each recipient that cannot be reached or has rejected a message.
  private static func obstacles(_ notifications: [JobNotice], _ context: RequestContext) -> HTML {
    var seen = Set<String>()
    let held = notifications.filter { $0.isHeldUp && seen.insert($0.recipient).inserted }
    return HTML(
      held.map { notification in
        var discard = (.notifications / "-" / "discard").with("recipient", notification.recipient)
        if notification.state == .rejected { discard = discard.with("rejected", "true") }
        let retry = button("Retry…", .notifications / "-" / "retry", context)
        let menu = HTML.menu("More", button("Discard…", discard, context))
        return HTML.callout(
          .warning,
          """
          Not delivered to \(notification.recipient): \
          \(DisplayName.problem(notification.lastError)).\(if: notification.nextTryTime != nil, " Next attempt: \(HTML.time(notification.nextTryTime))")
          """, actions: context.notificationSettingsButton + retry + menu)
      })
  }

  private static func recipient(_ name: String) -> HTML {
    .link(name, Link.notifications.with("to", name))
  }

  static func tabs(_ current: Link) -> HTML {
    let all: [(HTML, Link)] = [
      ("All", .notifications), ("Undelivered", undelivered), ("Incidents", .incidents),
      ("Silences", .silences), ("Channels", .noticeChannels),
    ]
    return .tabs("Notifications", all.map { ($0, $1, $1 == current) })
  }

  private static func actions(_ context: RequestContext) -> [HTML] {
    [
      button("Send test…", .notifications / "-" / "test", context),
      button("Settings…", .noticeSettings, context),
    ]
  }

  private static func button(
    _ label: String, _ target: Link, isMain: Bool = false, _ context: RequestContext
  ) -> HTML {
    context.overCluster.button(label, target, for: .admin, isMain: isMain)
  }
}

extension NoticeSettings {
  /// Whether an operator has a webhook, or an address and a mail server.
  func reachesOperators(channels: [NoticeChannel]) -> Bool {
    let own = channels.filter { $0.allJobs || operators.contains($0.name) }
    let hasAddress = operators.contains { $0.contains("@") || !mailDomain.isEmpty }
    return smtpUrl.isEmpty ? own.contains(where: \.addresses.isEmpty) : hasAddress || !own.isEmpty
  }

  func operatorsText(channels: [NoticeChannel]) -> String {
    guard operators.isEmpty else {
      let subscribed = channels.filter { $0.allJobs && $0.on.contains(.cluster) }.map(\.name)
      return Set(operators + subscribed).sorted().joined(separator: ", ")
    }
    let defaults = channels.filter(\.allJobs).map(\.name).joined(separator: ", ")
    if defaults.isEmpty, noOperators {
      return "None, as an admin has declared. Alerts are only logged."
    }
    return defaults.isEmpty
      ? "None, so nobody is notified of the cluster's own problems."
      : "\(defaults) (subscribed to all jobs)"
  }

  var heartbeatStatus: HTML {
    guard !heartbeatTarget.isEmpty else {
      return "No heartbeat is set up, so an outage of the whole cluster would go unreported."
    }
    let last: HTML =
      heartbeatSuccessTime.map { "Last successful heartbeat: \(HTML.time($0))." }
      ?? "No heartbeat has been delivered yet."
    if !heartbeatWithheldReason.isEmpty {
      return "<b>The heartbeat is withheld because \(heartbeatWithheldReason).</b> \(last)"
    }
    return heartbeatError.isEmpty ? last : "The last heartbeat failed: \(heartbeatError). \(last)"
  }
}
