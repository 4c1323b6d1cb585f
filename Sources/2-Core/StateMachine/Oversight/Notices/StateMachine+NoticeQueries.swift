import Messages
import Units

extension StateMachine {
  func getNoticeChannel(_ request: GetNoticeChannelRequest, _ principal: String?) -> QueryStep {
    guard let index = noticeState.channels.index(nameOrID: request.channel) else {
      return .refused(.notFound(.noticeChannel, name: request.channel))
    }
    var channel = view(of: noticeState.channels[index].message, for: principal)
    if version.follows(.deletedChannels), !visibility(for: principal, as: .admin).isLimited {
      channel.usedBy = jobNames(notifying: channel.name, maxCount: 20)
    }
    return .answer(channel.encoded())
  }

  func listNoticeChannels(_ request: ListNoticeChannelsRequest, _ principal: String?)
    throws(Failure) -> QueryStep
  {
    let page = try Page(
      of: "channels", request.pageSize, request.pageToken, "", "create_time", fields: [])
    let found = page.select(
      noticeState.channels.all, key: { $0.id.rawValue }, { view(of: $0.message, for: principal) },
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

  func listNotices(_ request: ListNoticesRequest, _ visibility: Visibility) throws(Failure)
    -> QueryStep
  {
    let page = try Page(
      of: "notices", request.pageSize, request.pageToken, "", "", fields: [],
      path: "\(request.job) \(request.recipient) \(request.undelivered)")
    let recipients =
      [request.recipient] + (noticeState.channel(named: request.recipient)?.addresses ?? [])
    var serials: [UInt64] = []
    for (serial, notice) in noticeState.outboxes.notices {
      guard request.job.isEmpty || request.job == notice.job,
        request.recipient.isEmpty || recipients.contains(notice.recipient),
        !request.undelivered || notice.endTime == nil,
        !visibility.isLimited || visibility.shows(job: RecordID(text: notice.jobId) ?? .none)
      else { continue }
      serials.append(serial)
    }
    let found = page.select(
      serials.sorted(), key: { $0 }, { view(ofNotice: $0, visibility) }, { _, _ in .none })
    return .answer(
      ListNoticesResponse(notices: found.messages, nextPageToken: found.token).encoded())
  }

  private func view(ofNotice serial: UInt64, _ visibility: Visibility) -> JobNotice {
    var notice = noticeState.outboxes.notices[serial] ?? JobNotice()
    // The stored health names the whole flow for the message's link, but the API names the failed part.
    let part = notice.execution
    if notice.health?.reason == .lastRunFailed { notice.health?.execution = part }
    // The changes of a flow include those to the job of its failed step.
    notice.changes?.changes.removeAll { !shows(job: $0.job, to: visibility) }
    guard notice.endTime == nil, notice.state != .rejected,
      let outbox = noticeState.outboxes.byRecipient[notice.recipient]
    else { return notice }
    let obstacle = noticeObstacle(for: notice.recipient)
    notice.lastError = obstacle ?? outbox.lastError
    if notice.state == .sending {
      (notice.tries, notice.shortened) = (outbox.tries, outbox.isShortened)
    }
    if obstacle == nil { notice.nextTryTime = due(outbox, of: notice.recipient) }
    return notice
  }
}
