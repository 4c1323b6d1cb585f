import Messages
import Units

/// The replicated state of notifications. A cluster that does not use notifications stores no
/// records for them.
struct NoticeState: Sendable {
  var settings = NoticeSettings(version: 1)
  /// The channels. Call `indexSubscriptions` after changing them.
  var channels = ResourceTable<ChannelState>()
  var watches = WatchTable()
  var outboxes = OutboxTable()
  /// The events of the current entry. They are published at its end, so that they cannot use up
  /// record ids that a command relies on.
  var events: [(event: NewEvent, origin: EventOrigin)] = []

  private var hearsAllJobs = false
  private var heardModules: Set<String> = []

  var hasSubscriptions: Bool { hearsAllJobs || !heardModules.isEmpty }

  func isSubscribed(to module: String) -> Bool { hearsAllJobs || heardModules.contains(module) }

  mutating func indexSubscriptions() {
    hearsAllJobs = channels.all.contains { $0.message.allJobs }
    heardModules = Set(channels.all.flatMap(\.message.modules))
  }

  func channel(named name: String) -> NoticeChannel? {
    channels.index(named: name).map { channels[$0].message }
  }

  /// Returns the recipients, sorted and without duplicates. An email channel is expanded to its
  /// addresses.
  func recipients(
    of policy: NotifyPolicy, module: String, wants: ([NotifyPolicy.Kind]) -> Bool
  ) -> [String] {
    var names = wants(policy.on) ? policy.to : []
    for channel in channels.all.lazy.map(\.message)
    where (channel.allJobs || channel.modules.contains(module)) && wants(channel.on) {
      names.append(channel.name)
    }
    let expanded = names.flatMap { name -> [String] in
      let addresses = channel(named: name)?.addresses ?? []
      return addresses.isEmpty ? [name] : addresses
    }
    return Set(expanded).sorted()
  }

  mutating func load(_ kind: Keys.Kind, _ key: RecordReader.KeyReader, _ value: Bytes) -> Bool {
    switch kind {
    case .noticeSettings:
      guard let stored = try? NoticeSettings(decoding: value) else { return false }
      settings = stored
      return true
    case .noticeChannel:
      defer { indexSubscriptions() }
      return channels.load(key, value)
    case .jobWatch: return watches.load(key, value)
    default: return outboxes.load(kind, key, value)
    }
  }

  var memoryLines: [String] {
    ["notices \(Hash128(of: settings.encoded())) \(hearsAllJobs) \(heardModules.sorted())"]
      + channels.memoryLines + watches.memoryLines + outboxes.memoryLines
  }
}
