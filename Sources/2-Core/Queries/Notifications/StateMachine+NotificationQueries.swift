import Definitions
import Messages
import StateMachine
import Units

extension StateMachine {
  func getNoticeChannel(_ request: GetNoticeChannelRequest, _ principal: String?) -> QueryStep {
    guard let index = notificationState.channels.index(nameOrID: request.channel),
      visibility(for: principal).shows(
        ownedBy: teams(of: notificationState.channels[index].message))
    else {
      return .refused(.notFound(.noticeChannel, name: request.channel))
    }
    var channel = view(of: notificationState.channels[index].message, for: principal)
    if !visibility(for: principal, as: .admin).isLimited {
      channel.usedBy = jobNames(notifying: channel.name, maxCount: 20)
    }
    return .answer(channel.encoded())
  }

  func listNoticeChannels(_ request: ListNoticeChannelsRequest, _ principal: String?)
    throws(Failure) -> QueryStep
  {
    let page = try Page(
      of: "channels", request.pageSize, request.pageToken, "", "create_time", fields: [])
    let visibility = visibility(for: principal)
    let found = page.select(
      notificationState.channels.all.filter { visibility.shows(ownedBy: teams(of: $0.message)) },
      key: { $0.id.rawValue },
      { view(of: $0.message, for: principal) },
      { _, _ in .none })
    return .answer(
      ListNoticeChannelsResponse(channels: found.messages, nextPageToken: found.token).encoded())
  }

  /// Redacts a channel for callers who are not admins. Anyone who writes jobs needs the channel
  /// names, but the path of a URL is often a credential, and a header or a template may contain
  /// one.
  private func view(of channel: NoticeChannel, for principal: String?) -> NoticeChannel {
    guard visibility(for: principal, as: .admin).isLimited else { return channel }
    let visibility = visibility(for: principal)
    var channel = channel
    let parts = channel.url.split(maxSplits: 2) { "/?#".contains($0) }
    channel.url =
      parts.count < 2 ? "" : "\(parts[0])//\(parts[1].split(separator: "@").last ?? "")/…"
    channel.headers = channel.headers.map { Label($0.key, "…") }
    if !channel.bodyTemplate.isEmpty { channel.bodyTemplate = "…" }
    channel.modules = channel.modules.filter { visibility.shows(module: $0) }
    return channel
  }

  func listNotices(_ request: ListNoticesRequest, _ principal: String?) throws(Failure)
    -> QueryStep
  {
    let visibility = visibility(for: principal)
    let page = try Page(
      of: "notices", request.pageSize, request.pageToken, "", "", fields: [],
      path: "\(request.job) \(request.recipient) \(request.undelivered)")
    let recipients =
      [request.recipient] + (notificationState.channel(named: request.recipient)?.addresses ?? [])
    var serials: [UInt64] = []
    for (serial, notification) in notificationState.outboxes.notifications {
      guard request.job.isEmpty || request.job == notification.job,
        request.recipient.isEmpty || recipients.contains(notification.recipient),
        !request.undelivered || notification.endTime == nil,
        !visibility.isLimited || visibility.shows(job: RecordID(text: notification.jobId) ?? .none)
      else { continue }
      serials.append(serial)
    }
    let found = page.select(
      serials.sorted(), key: { $0 }, { view(ofNotification: $0, visibility) }, { _, _ in .none })
    var notices = found.messages
    // A summary lists tokens, which only admins may see.
    if self.visibility(for: principal, as: .admin).isLimited {
      for index in notices.indices {
        notices[index].summary = String(notices[index].summary.prefix { !$0.isNewline })
      }
    }
    return .answer(
      ListNoticesResponse(notices: notices, nextPageToken: found.token).encoded())
  }

  private func view(ofNotification serial: UInt64, _ visibility: Visibility) -> JobNotice {
    var notification = notificationState.outboxes.notifications[serial] ?? JobNotice()
    // The stored health names the whole flow for the message's link, but the API names the failed part.
    let part = notification.execution
    if notification.health?.reason == .lastRunFailed { notification.health?.execution = part }
    // The changes of a flow include those to the job of its failed step.
    notification.changes?.changes.removeAll { !shows(job: $0.job, to: visibility) }
    // So may its output.
    if visibility.isLimited, notification.health?.step != "" {
      notification.incident?.newOutput = ""
    }
    if visibility.isLimited { notification.incident?.threatenedJobs = [] }
    guard notification.endTime == nil, notification.state != .rejected,
      let outbox = notificationState.outboxes.byRecipient[notification.recipient]
    else { return notification }
    let obstacle = notificationObstacle(for: notification.recipient)
    notification.lastError = obstacle ?? outbox.lastError
    if notification.state == .sending {
      (notification.tries, notification.shortened) = (outbox.tries, outbox.isShortened)
    }
    if obstacle == nil { notification.nextTryTime = due(outbox, of: notification.recipient) }
    return notification
  }
}
