package import Definitions
package import Messages
package import Units

/// A notification channel, stored as its protobuf message.
package struct ChannelState: StoredResource {
  package static let keyKind = Keys.Kind.noticeChannel
  package static let kind = Refusal.ResourceKind.noticeChannel
  static let maxCount = 200
  private static let maxModules = 64
  private static let maxHeaders = 16
  private static let maxTemplateBytes = 16 << 10
  private static let fields = [
    "description", "addresses", "url", "url_secret", "format", "signing_secret", "all_jobs",
    "modules", "on", "headers", "header_secrets", "body_template", "separate",
  ]

  package var id = RecordID.none
  package var message = NoticeChannel()

  package var name: String { message.name }
  package var version: UInt64 { message.version }

  package init() {}

  package init?(_ id: RecordID, _ bytes: Bytes) {
    guard let message = try? NoticeChannel(decoding: bytes) else { return nil }
    self.id = id
    self.message = message
  }

  package func encoded() -> Bytes { message.encoded() }

  /// Updates the fields in `mask`, and validates the result. An empty mask replaces all fields.
  package mutating func merge(_ new: NoticeChannel, mask: [String]) throws(Refusal) {
    for path in mask.isEmpty ? Self.fields : mask {
      guard Self.fields.contains(path) else { throw .notUpdatable(.noticeChannel, path: path) }
      switch path {
      case "description": message.description = new.description
      case "addresses": message.addresses = new.addresses
      case "url": message.url = new.url
      case "url_secret": message.urlSecret = new.urlSecret
      case "format": message.format = new.format
      case "signing_secret": message.signingSecret = new.signingSecret
      case "all_jobs": message.allJobs = new.allJobs
      case "modules": message.modules = new.modules
      case "on": message.on = new.on
      case "headers": message.headers = new.headers
      case "header_secrets": message.headerSecrets = new.headerSecrets
      case "body_template": message.bodyTemplate = new.bodyTemplate
      case "separate": message.separate = new.separate
      default: break
      }
    }
    try Bounds.check(text: message.description, "channel.description")
    try checkDestination()
    try checkRequest()
    try NotifyCheck.check(
      list: message.modules, "channel.modules", maxCount: ChannelState.maxModules,
      Names.refuse(_:_:))
    try NotifyCheck.check(kinds: message.on, "channel.on", through: .cluster)
    if message.allJobs, !message.modules.isEmpty {
      throw .exclusive("channel.modules", other: "all_jobs")
    }
    if !message.allJobs, message.modules.isEmpty, !message.on.isEmpty {
      throw .meaningless("channel.on")
    }
  }

  private func checkDestination() throws(Refusal) {
    try NotifyCheck.check(
      list: message.addresses, "channel.addresses", maxCount: NotifyCheck.maxRecipients,
      NotifyCheck.refuse(address:_:))
    try Bounds.check(text: message.url, "channel.url")
    try NotifyCheck.check(secret: message.urlSecret, "channel.url_secret")
    try NotifyCheck.check(secret: message.signingSecret, "channel.signing_secret")
    guard (0...2).contains(message.format.rawValue) else {
      throw .unknownValue("channel.format", value: message.format.rawValue)
    }
    let isMail = !message.addresses.isEmpty
    let isWebhook = !message.url.isEmpty || !message.urlSecret.isEmpty
    guard isMail || isWebhook else { throw .required("channel.url") }
    if isMail, isWebhook { throw .exclusive("channel.addresses", other: "url") }
    if !message.url.isEmpty, !message.urlSecret.isEmpty {
      throw .exclusive("channel.url_secret", other: "url")
    }
    if isMail, message.format == .slack { throw .meaningless("channel.format") }
    if isMail || message.format == .slack, !message.signingSecret.isEmpty {
      throw .meaningless("channel.signing_secret")
    }
  }

  /// Validates the headers and the body template. `Services` checks their syntax.
  private func checkRequest() throws(Refusal) {
    let count = message.headers.count + message.headerSecrets.count
    guard count <= ChannelState.maxHeaders else {
      throw .tooMany("channel.headers", count: count, maximum: ChannelState.maxHeaders)
    }
    var names = Set<Bytes>()
    for header in message.headers + message.headerSecrets {
      try Bounds.check(text: header.key, "channel.headers", 128)
      try Bounds.check(text: header.value, "channel.headers", 1_024)
      // Header names are case-insensitive.
      let name = header.key.utf8.map { (0x41...0x5A).contains($0) ? $0 | 0x20 : $0 }
      guard names.insert(name).inserted else {
        throw .givenTwice("channel.headers", name: header.key)
      }
    }
    for header in message.headerSecrets {
      if let refusal = Names.refuse(secret: header.value, "channel.header_secrets") {
        throw refusal
      }
    }
    try Bounds.check(
      text: message.bodyTemplate, "channel.body_template", ChannelState.maxTemplateBytes)
    if message.format == .slack, !message.bodyTemplate.isEmpty {
      throw .exclusive("channel.body_template", other: "format")
    }
    let webhookFields = [
      ("headers", !message.headers.isEmpty), ("header_secrets", !message.headerSecrets.isEmpty),
      ("body_template", !message.bodyTemplate.isEmpty), ("separate", message.separate),
    ]
    for (field, isSet) in webhookFields where isSet && !message.addresses.isEmpty {
      throw .exclusive("channel.\(field)", other: "addresses")
    }
  }
}

extension NoticeChannel {
  /// Whether the channel gets a separate request for each notification. A template with
  /// `{{action}}` requires that, because a digest has no single action for a pager.
  var sendsSeparately: Bool { separate || bodyTemplate.utf8.contains("{{action}}".utf8) }

  func uses(secret name: String) -> Bool {
    urlSecret == name || signingSecret == name || headerSecrets.contains { $0.value == name }
      || bodyTemplate.utf8.contains("{{secret:\(name)}}".utf8)
  }
}
