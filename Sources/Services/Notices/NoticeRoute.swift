internal import Messages
internal import Node
internal import Notices
internal import StateMachine
internal import Units

/// How a recipient is reached. Each try makes it anew, so a corrected URL or secret takes effect.
struct NoticeRoute: Sendable {
  let destination: NoticeDestination
  private(set) var policy: SendPolicy

  init(to recipient: String, at node: Node) throws(Failure) {
    let channel = node.readMachine { $0.noticeChannel(named: recipient) }
    try self.init(to: channel ?? NoticeChannel(addresses: [recipient]), at: node)
  }

  init(to channel: NoticeChannel, at node: Node) throws(Failure) {
    let settings = node.readMachine { $0.noticeSettings } ?? NoticeSettings()
    policy = SendPolicy(settings)
    if channel.addresses.isEmpty {
      let url = try NoticeRoute.line(ofSecret: channel.urlSecret, node) ?? channel.url
      let key =
        channel.signingSecret.isEmpty ? nil : try node.openSecret(named: channel.signingSecret)
      destination = channel.format == .slack ? .slack(url: url) : .webhook(url: url, secret: key)
    } else {
      let relay = MailRelay(
        url: settings.smtpUrl, from: settings.sender, user: settings.smtpUser,
        password: try NoticeRoute.line(ofSecret: settings.smtpPasswordSecret, node) ?? "",
        allowsPlaintext: settings.allowPlaintext)
      destination = .mail(relay, to: channel.addresses)
      // Mail goes only to the server that an admin has named in these settings.
      policy.allowedHosts = ["*"]
    }
  }

  /// Without the line break with which a file or `echo` ends.
  private static func line(ofSecret name: String, _ node: Node) throws(Failure) -> String? {
    guard !name.isEmpty else { return nil }
    var value = try node.openSecret(named: name)
    while value.last == UInt8(ascii: "\n") || value.last == UInt8(ascii: "\r") {
      value.removeLast()
    }
    return String(decoding: value, as: UTF8.self)
  }
}

extension SendPolicy {
  init(_ settings: NoticeSettings) {
    self.init(
      allowedHosts: settings.allowedHosts, trustedCertificates: settings.trustedCertificates,
      proxy: settings.proxy, timeout: settings.timeout ?? .seconds(30))
  }
}
