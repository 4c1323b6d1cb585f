import Definitions
import Messages
import Units

extension StateMachine {
  mutating func updateNoticeSettings(
    _ request: UpdateNoticeSettingsRequest, _ output: inout ApplyOutput
  ) throws(Refusal) -> CommandOutcome {
    guard let given = request.settings else { throw .required("settings") }
    var merged = notificationState.settings
    guard request.expectedVersion == 0 || request.expectedVersion == merged.version else {
      throw .versionMismatch(
        .settings, name: "notices", has: merged.version, expected: request.expectedVersion)
    }
    try merged.merge(given, mask: request.updateMask, at: version)
    guard !request.validateOnly else { return answer(output) { merged.encoded() } }
    if merged.encoded() != notificationState.settings.encoded() {
      let hasNewOperators = merged.operators != notificationState.settings.operators
      if merged.mailDomain != notificationState.settings.mailDomain {
        let channels = Set(notificationState.channels.all.map(\.name))
        destinationChanged(&output) {
          !$0.utf8.contains(UInt8(ascii: "@")) && !channels.contains($0)
        }
      }
      merged.version += 1
      notificationState.settings = merged
      output.put(Keys.key(.noticeSettings), merged.encoded())
      if hasNewOperators {
        notificationState.indexSubscriptions()
        for job in jobs.order { updateWatch(of: job, &output) }
        checkSoon(sources: notificationState.incidents.openFindings.keys, &output)
      }
    }
    for recipient in notificationState.outboxes.byRecipient.keys.sorted() {
      notificationState.outboxes.wake(recipient, at: time, &output)
    }
    return answer(output) { merged.encoded() }
  }

  // MARK: Channels

  mutating func createNoticeChannel(
    _ request: CreateNoticeChannelRequest, _ command: Invocation, _ output: inout ApplyOutput
  ) throws(Refusal) -> CommandOutcome {
    guard let given = request.channel else { throw .required("channel") }
    if let refusal = Names.refuse(given.name, "channel.name") { throw refusal }
    var channel = ChannelState()
    channel.message = NoticeChannel(
      name: given.name, version: 1, createTime: time, updateTime: time, creator: command.principal)
    try channel.merge(given, mask: [])
    try notificationState.channels.checkNew(channel.name, maxCount: ChannelState.maxCount)
    if !request.validateOnly {
      channel.id = entry.nextID()
      channel.message.id = channel.id.text
      notificationState.channels.insert(channel, &output)
      updateDeletedChannels(channel.name, &output)
      channelChanged(from: NoticeChannel(), to: channel.message, &output)
    }
    return answer(output) { channel.encoded() }
  }

  mutating func updateNoticeChannel(
    _ request: UpdateNoticeChannelRequest, _ output: inout ApplyOutput
  ) throws(Refusal) -> CommandOutcome {
    guard let given = request.channel else { throw .required("channel") }
    let index = try notificationState.channels.find(
      given.name.isEmpty ? given.id : given.name, field: "channel.name",
      expecting: request.expectedVersion)
    let old = notificationState.channels[index]
    var channel = old
    try channel.merge(given, mask: request.updateMask)
    if !request.validateOnly, channel.encoded() != old.encoded() {
      channel.message.version += 1
      channel.message.updateTime = time
      notificationState.channels[index] = channel
      notificationState.channels.write(index, &output)
      channelChanged(from: old.message, to: channel.message, &output)
    }
    return answer(output) { channel.encoded() }
  }

  mutating func deleteNoticeChannel(
    _ request: DeleteNoticeChannelRequest, _ output: inout ApplyOutput
  ) throws(Refusal) -> CommandOutcome {
    let index = try notificationState.channels.find(
      request.channel, field: "channel", expecting: request.expectedVersion)
    if !request.validateOnly {
      let old = notificationState.channels[index].message
      notificationState.channels.remove(at: index, &output)
      updateDeletedChannels(old.name, &output)
      channelChanged(from: old, to: NoticeChannel(), &output)
    }
    return .success([])
  }

  /// Updates outboxes and watches after a channel has changed. O(jobs) if its subscription has
  /// changed.
  private mutating func channelChanged(
    from old: NoticeChannel, to new: NoticeChannel, _ output: inout ApplyOutput
  ) {
    if !old.url.utf8.elementsEqual(new.url.utf8) || old.urlSecret != new.urlSecret {
      destinationChanged(&output) { $0 == new.name }
    }
    if new.addresses.isEmpty {
      if new.sendsSeparately {
        notificationState.outboxes.unsealDigest(new.name, at: time, &output)
      }
      notificationState.outboxes.wake(new.name, at: time, &output)
    } else {
      notificationState.outboxes.forward(new.name, to: new.addresses, at: time, &output)
    }
    checkSoon(sources: notificationState.incidents.openFindings.keys, &output)
    let hasNewAudience = old.addresses != new.addresses || old.on != new.on
    guard old.allJobs != new.allJobs || old.modules != new.modules || hasNewAudience else { return }
    notificationState.indexSubscriptions()
    for job in jobs.order { updateWatch(of: job, &output) }
  }

  // MARK: Messages

  mutating func discardNotices(
    _ request: DiscardNoticesRequest, _ output: inout ApplyOutput
  ) throws(Refusal) -> CommandOutcome {
    guard !request.recipient.isEmpty else { throw .required("recipient") }
    // Swift compares strings by Unicode equivalence, under which some non-ASCII strings equal an
    // ASCII one.
    let isASCII = request.recipient.utf8.allSatisfy { $0 < 0x80 }
    var count = 0
    if isASCII, request.rejectedOnly {
      count = notificationState.outboxes.discardRejected(request.recipient, at: time, &output)
    } else if isASCII {
      count = notificationState.outboxes.discard(request.recipient, at: time, &output)
    }
    return answer(output) { DiscardNoticesResponse(discarded: UInt64(count)).encoded() }
  }

  mutating func sealNotices(_ command: SealNotificationsCommand, _ output: inout ApplyOutput)
    -> CommandOutcome
  {
    guard heldSince == nil else { return .success([]) }
    // The random part lets a receiver distinguish the messages of different clusters.
    var generator = entry.generator()
    let id = "\(entry.nextID().text)-\(RecordID(generator.next()).text)"
    let window = notificationState.settings.window
    let isSeparate = sendsSeparately(to: command.recipient)
    notificationState.outboxes.seal(
      command, id: id, at: time, window: window, isSeparate: isSeparate, &output)
    if notificationState.outboxes.byRecipient[command.recipient]?.messageID == id {
      countMessage(to: command.recipient, &output)
    }
    return .success([])
  }

  mutating func settleNotices(_ command: SettleNotificationsCommand, _ output: inout ApplyOutput)
    -> CommandOutcome
  {
    var generator = entry.generator()
    let backoff = Backoff().delay(afterAttempt: Int(min(command.tries, 30)) + 1, &generator)
    let delay = max(backoff, command.retryDelay)
    let sent = notificationState.outboxes.byRecipient[command.recipient]?.sending ?? []
    notificationState.outboxes.settle(command, at: time, delay: delay, &output)
    // Output is given up only when somebody has received a warning about its route.
    let warnings = sent.compactMap { notificationState.outboxes.notifications[$0] }
      .filter { $0.kind == .cluster && $0.state == .delivered }.compactMap { $0.incident?.id }
    if !warnings.isEmpty {
      for recipient in notificationState.outboxes.byRecipient.keys.sorted()
      where warnings.contains(IncidentID("notices/\(notificationState.route(to: recipient))").text)
      {
        notificationState.outboxes.retryOutput(of: recipient, at: time, &output)
      }
    }
    if command.error != nil, command.tries == 0 { escalateAlerts(of: command.recipient, &output) }
    return .success([])
  }

  package func sendsSeparately(to recipient: String) -> Bool {
    notificationState.channel(named: recipient)?.sendsSeparately ?? false
  }

  // MARK: The heartbeat

  /// Stores the result of a heartbeat in the settings, without changing their version.
  mutating func recordHeartbeat(_ command: RecordHeartbeatCommand, _ output: inout ApplyOutput)
    -> CommandOutcome
  {
    guard notificationState.settings.hasHeartbeat,
      command.settingsVersion == notificationState.settings.version
    else { return .success([]) }
    let withheld = command.withheldReason
    notificationState.settings.heartbeatWithheldReason = withheld
    if withheld.isEmpty {
      notificationState.settings.heartbeatError = command.error
      if command.error.isEmpty { notificationState.settings.heartbeatSuccessTime = time }
    }
    output.put(Keys.key(.noticeSettings), notificationState.settings.encoded())
    return .success([])
  }
}
