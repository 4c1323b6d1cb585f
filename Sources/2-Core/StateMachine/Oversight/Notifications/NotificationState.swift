import Definitions
package import Messages
import Units

/// The replicated state of notifications. A cluster that does not use notifications stores no
/// records for them.
package struct NotificationState: Sendable {
  /// The settings. Call `indexSubscriptions` after changing their operators.
  package var settings = NoticeSettings(version: 1)
  /// The channels. Call `indexSubscriptions` after changing them.
  package var channels = ResourceTable<ChannelState>()
  package var silences = SilenceTable()
  package var incidents = IncidentTable()
  package var watchdog = WatchdogTable()
  package var watches = WatchTable()
  package var outboxes = OutboxTable()
  /// The events of the current entry. They are published at its end, so that they cannot use up
  /// record ids that a command relies on.
  var events: [(event: NewEvent, origin: EventOrigin)] = []

  /// Whether there are operators, so that the alerts of every job reach somebody.
  package private(set) var coversAllJobs = false
  private var heardModules: Set<String> = []

  var hasSubscriptions: Bool { coversAllJobs || !heardModules.isEmpty }

  package func isSubscribed(to module: String) -> Bool {
    coversAllJobs || heardModules.contains(module)
  }

  mutating func indexSubscriptions() {
    coversAllJobs = !settings.operators.isEmpty || channels.all.contains { $0.message.allJobs }
    heardModules = Set(channels.all.flatMap(\.message.modules))
  }

  package func channel(named name: String) -> NoticeChannel? {
    channels.index(named: name).map { channels[$0].message }
  }

  /// Returns the recipients, sorted and without duplicates. An email channel is expanded to its
  /// addresses.
  package func recipients(
    of policy: NotifyPolicy, module: String, wants: ([NotifyPolicy.Kind]) -> Bool
  ) -> [String] {
    var names = wants(policy.on) ? policy.to : []
    for channel in channels.all.lazy.map(\.message)
    where (channel.allJobs || channel.modules.contains(module)) && wants(channel.on) {
      names.append(channel.name)
    }
    if !settings.operators.isEmpty, policy.to.isEmpty, !heardModules.contains(module),
      wants(policy.on.alerts)
    {
      names += settings.operators
    }
    return expand(names)
  }

  /// The recipients of the cluster's own problems.
  package var operators: [String] {
    let subscribed = channels.all.filter {
      $0.message.allJobs && (settings.operators.isEmpty || $0.message.on.contains(.cluster))
    }
    return expand(settings.operators + subscribed.map(\.name))
  }

  package var operatorsAndChannels: [String] {
    expand(settings.operators + channels.all.map(\.name))
  }

  /// A failure of delivery is severe if no operator can be reached. Every channel is then notified.
  package func recipients(of finding: ClusterFinding) -> [String] {
    finding.check == "notices" && finding.isSevere ? operatorsAndChannels : operators
  }

  /// Returns whether the recipient of an outbox is reached through the mail server.
  package func isMail(_ recipient: String) -> Bool { channels.index(named: recipient) == nil }

  /// Returns the subject of the finding about a recipient's undelivered notifications. All email goes
  /// through one server, so its failure is one finding, which has no subject.
  package func route(to recipient: String) -> String { isMail(recipient) ? "" : recipient }

  private func expand(_ names: [String]) -> [String] {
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
      indexSubscriptions()
      return true
    case .incident: return incidents.load(key, value)
    case .noticeChannel:
      defer { indexSubscriptions() }
      return channels.load(key, value)
    case .watchdog: return watchdog.load(key, value)
    case .jobWatch: return watches.load(key, value)
    default: return outboxes.load(kind, key, value)
    }
  }

  var memoryLines: [String] {
    ["notices \(Hash128(of: settings.encoded())) \(coversAllJobs) \(heardModules.sorted())"]
      + incidents.memoryLines + channels.memoryLines + watches.memoryLines + outboxes.memoryLines
      + watchdog.memoryLines
  }
}
