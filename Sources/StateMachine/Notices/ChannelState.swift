import Messages
import Units

/// A channel, stored as its message.
struct ChannelState: StoredResource {
  static let keyKind = Keys.Kind.noticeChannel
  static let kind = Refusal.ResourceKind.noticeChannel
  static let maxCount = 200
  private static let maxModules = 64
  private static let fields = [
    "description", "addresses", "url", "url_secret", "format", "signing_secret", "all_jobs",
    "modules", "on",
  ]

  var id = RecordID.none
  var message = NoticeChannel()

  var name: String { message.name }
  var version: UInt64 { message.version }

  init() {}

  init?(_ id: RecordID, _ bytes: Bytes) {
    guard let message = try? NoticeChannel(decoding: bytes) else { return nil }
    self.id = id
    self.message = message
  }

  func encoded() -> Bytes { message.encoded() }

  /// An empty mask replaces all fields.
  mutating func merge(_ new: NoticeChannel, mask: [String]) throws(Refusal) {
    for path in mask.isEmpty ? ChannelState.fields : mask {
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
      default: throw .notUpdatable(.noticeChannel, path: path)
      }
    }
    try Bounds.check(text: message.description, "channel.description")
    try checkDestination()
    try NotifyCheck.check(
      list: message.modules, "channel.modules", maxCount: ChannelState.maxModules,
      Names.refuse(_:_:))
    try NotifyCheck.check(kinds: message.on, "channel.on")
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
}
