public import Messages
public import Units

/// Descriptions of a notification channel that `clusterctl` and the console share.
extension NoticeChannel {
  public var formText: String {
    if !addresses.isEmpty { return "email" }
    if format == .slack { return "Slack" }
    return (signingSecret.isEmpty ? "webhook" : "signed webhook")
      + (bodyTemplate.isEmpty ? "" : " with a template")
  }

  public var receiverText: String {
    if !addresses.isEmpty { return addresses.joined(separator: ", ") }
    return urlSecret.isEmpty ? url : "the URL in secret \(urlSecret)"
  }

  public var scopeText: String {
    if allJobs { return "all jobs" }
    return (["jobs that select this channel"] + modules.map { "module \($0)" }).joined(
      separator: ", ")
  }
}

extension JobNotice {
  /// The incident of a notification that is about the cluster itself, and nil for any other.
  public var finding: NoticeIncident? { job.isEmpty ? incident : nil }

  /// Whether the notification is undelivered because of the error in `lastError`.
  public var isHeldUp: Bool {
    [.waiting, .sending, .rejected].contains(state) && !lastError.isEmpty
  }
}

extension NoticeSettings {
  /// The secret in which `clusterctl` and the console store the SMTP password.
  package static let passwordSecret = "notices/smtp-password"

  /// Describes where the heartbeat is sent. Empty if no heartbeat is configured.
  public var heartbeatTarget: String {
    heartbeatUrlSecret.isEmpty ? heartbeatUrl : "the URL in secret \(heartbeatUrlSecret)"
  }

  /// An update that changes no setting, and only causes all undelivered notifications to be
  /// retried.
  public var retryRequest: UpdateNoticeSettingsRequest {
    UpdateNoticeSettingsRequest(
      settings: NoticeSettings(sender: sender), updateMask: ["sender"], expectedVersion: version)
  }

  /// A timeout for TestNotice that is longer than the leader's wait for a slot plus its delivery
  /// attempt, so that the caller receives the reason for a failure.
  public var testTimeout: TimeSpan { (timeout ?? .seconds(30)) * 2 + .seconds(10) }
}
