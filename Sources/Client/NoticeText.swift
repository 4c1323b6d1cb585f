public import Messages
public import Units

/// What `clusterctl` and the console both say about a channel.
extension NoticeChannel {
  public var formText: String {
    if !addresses.isEmpty { return "mail" }
    if format == .slack { return "Slack" }
    return (signingSecret.isEmpty ? "webhook" : "signed webhook")
      + (bodyTemplate.isEmpty ? "" : " with a template")
  }

  public var receiverText: String {
    if !addresses.isEmpty { return addresses.joined(separator: ", ") }
    return urlSecret.isEmpty ? url : "the URL in the secret \(urlSecret)"
  }

  public var scopeText: String {
    if allJobs { return "all jobs" }
    return (["jobs that name it"] + modules.map { "module \($0)" }).joined(separator: ", ")
  }
}

extension JobNotice {
  /// Whether it is undelivered for the reason in `lastError`.
  public var isHeldUp: Bool {
    [.waiting, .sending, .rejected].contains(state) && !lastError.isEmpty
  }
}

extension NoticeSettings {
  /// Where the heartbeat goes; empty if there is none.
  public var heartbeatTarget: String {
    heartbeatUrlSecret.isEmpty ? heartbeatUrl : "the URL in the secret \(heartbeatUrlSecret)"
  }

  /// The update that changes nothing, and so only has all undelivered notifications tried again.
  public var retryRequest: UpdateNoticeSettingsRequest {
    UpdateNoticeSettingsRequest(
      settings: NoticeSettings(sender: sender), updateMask: ["sender"], expectedVersion: version)
  }

  /// A deadline for TestNotice that outlasts the leader's wait for a slot and its try, so that the
  /// caller learns the reason.
  public var testTimeout: TimeSpan { (timeout ?? .seconds(30)) * 2 + .seconds(10) }
}
