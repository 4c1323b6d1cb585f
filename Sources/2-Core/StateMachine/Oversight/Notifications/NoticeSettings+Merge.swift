package import Definitions
public import Messages
public import Units

extension NoticeSettings {
  private static let fields = [
    "smtp_url", "sender", "smtp_user", "smtp_password_secret", "allowed_hosts", "console_url",
    "digest_window", "allow_plaintext", "trusted_certificates", "proxy", "timeout", "mail_domain",
    "heartbeat_url", "heartbeat_url_secret", "heartbeat_interval", "operators", "weekly_summary",
  ]

  package var window: TimeSpan { digestWindow ?? .minutes(1) }

  public var heartbeatPeriod: TimeSpan { heartbeatInterval ?? .minutes(1) }

  public var hasHeartbeat: Bool { !heartbeatUrl.isEmpty || !heartbeatUrlSecret.isEmpty }

  /// Returns the email address of a recipient that is not a channel.
  public func address(of recipient: String) -> String {
    recipient.utf8.contains(UInt8(ascii: "@")) ? recipient : "\(recipient)@\(mailDomain)"
  }

  /// Updates the fields in `mask`, and validates the result. An empty mask replaces all fields.
  /// `Services` checks the syntax of URLs and hosts.
  package mutating func merge(_ new: NoticeSettings, mask: [String], at version: UInt32)
    throws(Refusal)
  {
    let fields = Self.fields + (version.follows(.reachableRecipients) ? ["no_operators"] : [])
    let (heartbeat, hadNoOperators) = ((heartbeatUrl, heartbeatUrlSecret), noOperators)
    for path in mask.isEmpty ? fields : mask {
      guard fields.contains(path) else { throw .unknownMember("update_mask", allowed: fields) }
      switch path {
      case "smtp_url": smtpUrl = new.smtpUrl
      case "sender": sender = new.sender
      case "smtp_user": smtpUser = new.smtpUser
      case "smtp_password_secret": smtpPasswordSecret = new.smtpPasswordSecret
      case "allowed_hosts": allowedHosts = new.allowedHosts
      case "console_url": consoleUrl = new.consoleUrl
      case "digest_window": digestWindow = new.digestWindow
      case "allow_plaintext": allowPlaintext = new.allowPlaintext
      case "trusted_certificates": trustedCertificates = new.trustedCertificates
      case "proxy": proxy = new.proxy
      case "timeout": timeout = new.timeout
      case "mail_domain": mailDomain = new.mailDomain
      case "heartbeat_url": heartbeatUrl = new.heartbeatUrl
      case "heartbeat_url_secret": heartbeatUrlSecret = new.heartbeatUrlSecret
      case "heartbeat_interval": heartbeatInterval = new.heartbeatInterval
      case "operators": operators = new.operators
      case "weekly_summary": weeklySummary = new.weeklySummary
      case "no_operators": noOperators = new.noOperators
      default: break
      }
    }
    if noOperators, !operators.isEmpty {
      guard hadNoOperators else { throw .exclusive("settings.no_operators", other: "operators") }
      noOperators = false
    }
    if !weeklySummary { summaryTime = nil }
    if heartbeat != (heartbeatUrl, heartbeatUrlSecret) {
      (heartbeatSuccessTime, heartbeatError, heartbeatWithheldReason) = (nil, "", "")
    }
    try checkMail()
    try NotifyCheck.check(recipients: operators, "settings.operators")
    try Bounds.check(text: consoleUrl, "settings.console_url", 512)
    try Bounds.check(text: proxy, "settings.proxy", 512)
    try Bounds.check(text: trustedCertificates, "settings.trusted_certificates", 64 << 10)
    try NotifyCheck.check(list: allowedHosts, "settings.allowed_hosts", maxCount: 256) {
      $0.utf8.count <= 260 ? nil : .textTooLong($1, bytes: $0.utf8.count, maximum: 260)
    }
    try NotifyCheck.check(duration: digestWindow, "settings.digest_window", max: .hours(24))
    try NotifyCheck.check(duration: timeout, "settings.timeout", max: .minutes(5))
    try checkHeartbeat()
  }

  private func checkHeartbeat() throws(Refusal) {
    try Bounds.check(text: heartbeatUrl, "settings.heartbeat_url")
    try NotifyCheck.check(secret: heartbeatUrlSecret, "settings.heartbeat_url_secret")
    try NotifyCheck.check(
      duration: heartbeatInterval, "settings.heartbeat_interval", max: .hours(24))
    if !heartbeatUrl.isEmpty, !heartbeatUrlSecret.isEmpty {
      throw .exclusive("settings.heartbeat_url_secret", other: "heartbeat_url")
    }
  }

  private func checkMail() throws(Refusal) {
    try Bounds.check(text: smtpUrl, "settings.smtp_url", 512)
    try Bounds.check(text: smtpUser, "settings.smtp_user", 256)
    try NotifyCheck.check(secret: smtpPasswordSecret, "settings.smtp_password_secret")
    if sender.isEmpty {
      guard smtpUrl.isEmpty else { throw .required("settings.sender") }
    } else if let refusal = NotifyCheck.refuse(address: sender, "settings.sender") {
      throw refusal
    }
    if !mailDomain.isEmpty,
      let refusal = NotifyCheck.refuse(address: address(of: "root"), "settings.mail_domain")
    {
      throw refusal
    }
    guard smtpUser.isEmpty == smtpPasswordSecret.isEmpty else {
      throw .required(smtpUser.isEmpty ? "settings.smtp_user" : "settings.smtp_password_secret")
    }
    if allowPlaintext, !smtpUser.isEmpty {
      throw .exclusive("settings.allow_plaintext", other: "smtp_user")
    }
  }
}
