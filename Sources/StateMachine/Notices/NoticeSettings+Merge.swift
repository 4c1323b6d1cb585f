import Messages
import Units

extension NoticeSettings {
  private static let fields = [
    "smtp_url", "sender", "smtp_user", "smtp_password_secret", "allowed_hosts", "console_url",
    "digest_window", "allow_plaintext", "trusted_certificates", "proxy", "timeout",
  ]

  var window: Timeout { digestWindow ?? .minutes(1) }

  /// An empty mask replaces all fields. `Services` checks the form of URLs and hosts.
  mutating func merge(_ new: NoticeSettings, mask: [String]) throws(Refusal) {
    for path in mask.isEmpty ? NoticeSettings.fields : mask {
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
      default: throw .unknownMember("update_mask", allowed: NoticeSettings.fields)
      }
    }
    try checkMail()
    try Bounds.check(text: consoleUrl, "settings.console_url", 512)
    try Bounds.check(text: proxy, "settings.proxy", 512)
    try Bounds.check(text: trustedCertificates, "settings.trusted_certificates", 64 << 10)
    try NotifyCheck.check(list: allowedHosts, "settings.allowed_hosts", maxCount: 256) {
      $0.utf8.count <= 260 ? nil : .textTooLong($1, bytes: $0.utf8.count, most: 260)
    }
    try NotifyCheck.check(span: digestWindow, "settings.digest_window", max: .hours(24))
    try NotifyCheck.check(span: timeout, "settings.timeout", max: .minutes(5))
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
    guard smtpUser.isEmpty == smtpPasswordSecret.isEmpty else {
      throw .required(smtpUser.isEmpty ? "settings.smtp_user" : "settings.smtp_password_secret")
    }
    if allowPlaintext, !smtpUser.isEmpty {
      throw .exclusive("settings.allow_plaintext", other: "smtp_user")
    }
  }
}
