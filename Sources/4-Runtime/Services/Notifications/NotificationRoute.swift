internal import Leader
internal import Messages
internal import Node
internal import Notifications
internal import StateMachine
internal import Units

/// The destination and send policy for a recipient. It is rebuilt for each try, so a corrected URL
/// or secret takes effect.
struct NotificationRoute: Sendable {
  let destination: NotificationDestination
  private(set) var policy: SendPolicy

  init(to recipient: String, at node: Node) throws(Failure) {
    let channel = node.readMachine {
      $0.noticeChannel(named: recipient)
        ?? NoticeChannel(addresses: [$0.noticeSettings.address(of: recipient)])
    }
    try self.init(to: channel ?? NoticeChannel(addresses: [recipient]), at: node)
  }

  init(to channel: NoticeChannel, at node: Node) throws(Failure) {
    let settings = node.readMachine { $0.noticeSettings } ?? NoticeSettings()
    policy = SendPolicy(settings)
    if channel.addresses.isEmpty {
      let url = try node.line(ofSecret: channel.urlSecret) ?? channel.url
      let key =
        channel.signingSecret.isEmpty ? nil : try node.openSecret(named: channel.signingSecret)
      let options = try NotificationRoute.options(of: channel, at: node)
      destination =
        channel.format == .slack
        ? .slack(url: url, options: options) : .webhook(url: url, secret: key, options: options)
    } else {
      let relay = MailRelay(
        url: settings.smtpUrl, from: settings.sender, user: settings.smtpUser,
        password: try node.line(ofSecret: settings.smtpPasswordSecret) ?? "",
        allowsPlaintext: settings.allowPlaintext)
      destination = .mail(relay, to: channel.addresses)
      // Email goes only to the server that an admin has named in these settings.
      policy.allowedHosts = ["*"]
    }
  }

  private static func options(of channel: NoticeChannel, at node: Node) throws(Failure)
    -> WebhookOptions
  {
    var options = WebhookOptions()
    options.headers = channel.headers
    for header in channel.headerSecrets {
      options.secretHeaders.append(Label(header.key, try node.line(ofSecret: header.value) ?? ""))
    }
    options.template = try channel.parsedTemplate()
    for name in options.template?.secretNames ?? [] {
      options.secrets[name] = try node.line(ofSecret: name)
    }
    return options
  }
}

extension NoticeChannel {
  func parsedTemplate() throws(Failure) -> BodyTemplate? {
    guard !bodyTemplate.isEmpty else { return nil }
    do { return try BodyTemplate(bodyTemplate) } catch {
      throw .field("channel.body_template", .fieldInvalid, error.message)
    }
  }
}

extension Node {
  /// Returns a secret without the trailing line break that a file or `echo` adds, or nil if the
  /// name is empty.
  func line(ofSecret name: String) throws(Failure) -> String? {
    guard !name.isEmpty else { return nil }
    var value = try openSecret(named: name)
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
