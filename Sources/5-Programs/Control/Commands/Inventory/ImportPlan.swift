internal import Messages
internal import Units

/// The changes that bring the stored hosts in step with an inventory. Each host belongs to one source,
/// and only an import of that source can take away its groups.
struct ImportPlan {
  static let (sourceKey, leftKey) = ("import.source", "import.left")
  private static let maxLabels = 64

  let source: String
  /// The new definitions of the hosts that the inventory lists.
  private(set) var hosts: [AddHostRequest] = []
  /// The hosts that have left the source, marked as such and without their groups.
  private(set) var left: [AddHostRequest] = []
  /// Whether the inventory lacks most hosts of its source.
  private(set) var isPart = false
  private var notes = HostNotes()

  var warnings: [String] { notes.lines }

  /// - Parameters:
  ///   - named: the value of `--source`.
  ///   - isComplete: whether the user has said that the inventory lists all hosts of its source.
  init(
    _ inventory: AnsibleInventory, file: String, source named: String?, isComplete: Bool,
    flags: HostFlags, stored: [String: AddHostRequest]
  ) throws(Problem) {
    let members = Dictionary(grouping: stored.values.sorted { $0.host < $1.host }, by: \.source)
    let source = try Self.source(of: inventory, file: file, named: named, among: stored)
    self.source = source
    let template = Self.template(for: source, among: stored)
    var skipped = inventory.skipped
    for entry in inventory.hosts {
      let old = stored[entry.name]
      guard let host = try definition(of: entry, over: old?.joining(template) ?? template, flags)
      else {
        skipped.append((entry.name, Array(AddHostRequest(labels: entry.labels).groups)))
        continue
      }
      if let old, !old.source.isEmpty {
        let lost = old.groups.subtracting(host.groups)
        let others = members[old.source] ?? []
        let isAbsorbed = others.count { inventory.names.contains($0.host) } * 2 > others.count
        guard
          old.source == source || isAbsorbed && lost.isEmpty && old.connection == host.connection
        else {
          notes.add(
            """
            skipped, because the host belongs to the source '\(old.source)': import both inventories \
            together, or move it with 'clusterctl host update NAME --label \(Self.sourceKey)=\(source)'
            """, about: host.host)
          continue
        }
      }
      if let old, named == nil || old.source.isEmpty, old.losesSettings(to: host) {
        notes.add(
          """
          this inventory removes the host's 'become' user or all its earlier groups; if another \
          inventory also lists the host, import both together
          """, about: host.host)
      }
      if old?.source == "", let user = old?.connection?.options["user"],
        host.connection?.options["user"] == nil
      {
        notes.add(
          """
          this inventory names no user, so the host loses its own: to keep it, run \
          'clusterctl host update NAME --with user=\(user) --label import.user=\(user)'
          """, about: host.host)
      }
      hosts.append(host)
    }
    // Only the connection is in doubt. With its old groups, the host would escape an exclusion.
    for (name, groups) in skipped {
      guard var host = stored[name], host.source == source, host.groups != Set(groups)
      else { continue }
      let stale = host.groups.union([Self.leftKey]).map { Label($0, "") }
      host.labels = host.labels.setting(stale)
      if host.labels.count + groups.count <= Self.maxLabels {
        host.labels = host.labels.setting(groups.sorted().map { Label($0, "true") })
      }
      hosts.append(host)
    }
    let missing = members.mapValues { $0.filter { !inventory.names.contains($0.host) } }
    for host in missing[""] ?? [] where !host.groups.isEmpty {
      notes.add(
        """
        not in this inventory, and kept, because no import has recorded a source: import the host's own \
        inventory, or use 'clusterctl host forget'
        """, about: host.host)
    }
    // The inventory may be an earlier source under a new name, or with new machines.
    let moved = Set(hosts.compactMap { stored[$0.host]?.source })
    let groups = Set(hosts.flatMap(\.groups)).subtracting([AnsibleInventory.groupPrefix + "all"])
    let isGuess = named == nil && members[source] == nil
    for (other, absent) in missing.sorted(by: { $0.key < $1.key })
    where !["", source].contains(other) {
      for host in absent
      where moved.contains(other) || isGuess && !host.groups.isDisjoint(with: groups) {
        notes.add(
          """
          not in this inventory, and kept in the source '\(other)': if the inventory replaces that \
          source, import it with --source \(other)
          """, about: host.host)
      }
    }
    var added: [[String]: String] = [:]
    for host in hosts where stored[host.host] == nil { added[host.address] = host.host }
    let gone = missing[source] ?? []
    let newlyGone = gone.count { !$0.hasLeft && added[$0.address] == nil }
    isPart = newlyGone * 2 > members[source]?.count { !$0.hasLeft } ?? 0
    for var host in gone {
      // `ansible-inventory --limit` leaves no trace in its output. It is used to import a few hosts, or
      // to give one group another key.
      let hasOtherKey = flags.secret.map { $0 != host.connection?.secret } ?? false
      guard isComplete || host.hasLeft || !(isPart || hasOtherKey) else {
        notes.add(
          """
          not in this inventory, and kept, because it seems to be only a part of the source \
          '\(source)': if it is complete, add --source \(source)
          """, about: host.host)
        continue
      }
      let successor = added[host.address].map { ", which now has that address as '\($0)'" } ?? ""
      notes.add(
        "left the source '\(source)'\(successor)", about: host.host)
      host.labels = host.labels.setting(
        host.groups.map { Label($0, "") } + [Label(Self.leftKey, "true")])
      left.append(host)
    }
  }

  /// Recognizes an inventory by its hosts, because a pipe has no name and file names are reused. An
  /// inventory that resembles no source starts a new one, which is named after its file.
  static func source(
    of inventory: AnsibleInventory, file: String, named: String?,
    among stored: [String: AddHostRequest]
  ) throws(Problem) -> String {
    if let named { return named }
    let members = Dictionary(grouping: stored.values, by: \.source)
    let sources = members.filter { !$0.key.isEmpty }.sorted { $0.key < $1.key }
    let stem = String(file.split(separator: "/").last?.prefix { $0 != "." } ?? "")
    let name = isSourceName(stem) ? stem : "inventory"
    if inventory.names.isEmpty {
      if sources.count <= 1 { return sources.first?.key ?? name }
      throw Problem(
        "the inventory is empty, so its source is unknown",
        hint: "add --source with one of: \(JobFolder.list(sources.map(\.key)))", status: .data)
    }
    let addresses = Set(inventory.hosts.map { AddHostRequest.address($0.name, $0.options) })
    let shared = sources.map { source, hosts in
      let count = hosts.count {
        inventory.names.contains($0.host) || addresses.contains($0.address)
      }
      return (
        source: source, count: count * 2 >= min(hosts.count, inventory.names.count) ? count : 0
      )
    }
    if let best = shared.max(by: { $0.count < $1.count }), best.count > 0 {
      // Staging and production often use the same names for other machines.
      guard
        best.source == name
          || members[best.source]?.contains(where: { addresses.contains($0.address) }) == true
      else {
        throw Problem(
          "the inventory has the host names of the source '\(best.source)', but none of its addresses",
          hint:
            "if those hosts have moved, add --source \(best.source); other machines need other names",
          status: .data)
      }
      return best.source
    }
    let numbered = (2...members.count + 2).map { "\(name.prefix(56))-\($0)" }
    return ([name] + numbered).first { members[$0] == nil } ?? name
  }

  /// Returns the settings from earlier imports that all hosts of a source share, for its new hosts.
  static func template(for source: String, among stored: [String: AddHostRequest])
    -> AddHostRequest?
  {
    let members = stored.values.filter { $0.source == source && !$0.hasLeft }
    let connections = members.compactMap(\.connection)
    guard let first = members.first, var shared = connections.first,
      connections.allSatisfy({ $0.launcher == shared.launcher })
    else { return nil }
    for other in connections {
      if other.secret != shared.secret { shared.secret = "" }
      if other.workerSelector != shared.workerSelector { shared.workerSelector = "" }
      shared.users = shared.users.filter(other.users.contains).sorted()
      shared.options = shared.options.filter {
        other.options.contains($0) && !(AnsibleInventory.options + ["host_key"]).contains($0.key)
      }
    }
    let remembered = AnsibleInventory.options.map { "import.\($0)" }
    let labels = first.labels.filter { label in
      remembered.contains(label.key) && members.allSatisfy { $0.labels.contains(label) }
    }
    // `definition(of:over:_:)` expects a remembered option to be in effect.
    shared.options += labels.map { Label(String($0.key.dropFirst("import.".count)), $0.value) }
    return AddHostRequest(labels: labels, connection: shared)
  }

  static func isSourceName(_ name: String) -> Bool {
    name.wholeMatch(of: /[A-Za-z0-9][A-Za-z0-9._-]{0,62}/) != nil
  }

  /// Returns nil if the host must be skipped.
  private mutating func definition(
    of entry: AnsibleInventory.Entry, over old: AddHostRequest?, _ flags: HostFlags
  ) throws(Problem) -> AddHostRequest? {
    // A host keeps what an inventory cannot express, such as its host key.
    var host = old ?? AddHostRequest()
    host.host = entry.name
    let stale = host.groups.union([Self.leftKey]).map { Label($0, "") }
    host.labels = host.labels.setting(stale + entry.labels + (try flags.remembered()))
    let defaults = AnsibleInventory.options.map { Label($0, host.labels["import.\($0)"] ?? "") }
    host = try flags.applied(to: host)
    host.labels = host.labels.setting([Label(Self.sourceKey, source)])
    let current = host.connection?.options ?? []
    let merged = current.setting(defaults + entry.options)
    // Somebody may have chosen another account since, in the console or in a host file.
    for one in merged
    where ["user", "become"].contains(one.key) && defaults.contains(one) && !current.contains(one) {
      // `host update` changes a remembered option, but does not add one.
      let label = old?.source == "" ? " --label import.\(one.key)=ACCOUNT" : ""
      notes.add(
        """
        skipped, because the host does not have \(one.key)=\(one.value), which an earlier import set: \
        choose its account with 'clusterctl host update NAME --with \(one.key)=ACCOUNT\(label)'
        """, about: host.host)
      return nil
    }
    host.connection?.options = merged
    if host.labels.count <= Self.maxLabels { return host }
    notes.add(
      "skipped, because its groups would give it more than \(Self.maxLabels) labels",
      about: host.host)
    return nil
  }

  /// Returns the labels of the groups that no host has after the import.
  func vanishedGroups(of stored: [String: AddHostRequest]) -> [String] {
    var after = stored
    for host in hosts + left { after[host.host] = host }
    return Set(stored.values.flatMap(\.groups)).subtracting(after.values.flatMap(\.groups)).sorted()
  }

  /// Returns the labels of the groups that only other sources have had so far.
  func joinedGroups(of stored: [String: AddHostRequest]) -> [String] {
    let names = Set(hosts.map(\.host))
    let own = stored.values.filter { $0.source == source || names.contains($0.host) }
    return Set(hosts.flatMap(\.groups)).intersection(stored.values.flatMap(\.groups))
      .subtracting(own.flatMap(\.groups)).sorted()
  }

  /// Names the jobs that depend on a vanished group or on a removed host, and those that a joined group
  /// would take to the hosts of another source.
  static func warnings(vanished: [String], removed: [String], joined: [String] = [], jobs: [Job])
    -> [String]
  {
    var (mentions, confined) = ([String: Set<String>](), Set<String>())
    for job in jobs where !job.isDeleted {
      let placement = job.placement ?? Placement()
      for selector in [placement.required, placement.preferred] + job.steps.map(\.on) {
        let words = HostSelector.text(ifHosts: selector)
          .split { $0.isWhitespace || "=!<>:\"'()".contains($0) }
        if selector == placement.required, words.contains(sourceKey[...]) {
          confined.insert(job.name)
        }
        for (key, value) in zip(words, words.dropFirst()) {
          let label = key == "host" ? "host=\(value)" : String(key.drop { $0 == "-" })
          mentions[label, default: []].insert(job.name)
        }
      }
    }
    let widened = Set(joined.flatMap { mentions[$0] ?? [] }).subtracting(confined).sorted()
    let widening = """
      these jobs select a group that another source has too, so they get the hosts of both: \
      \(JobFolder.list(widened)); to limit a job, add '\(sourceKey) = NAME' to its selector
      """
    return (widened.isEmpty ? [] : [widening])
      + vanished.map { group in
        "no imported host has the label \(group) any longer"
          + (mentions[group].map {
            ", so it selects and excludes nothing in these jobs: \(JobFolder.list($0.sorted()))"
          } ?? "")
      }
      + removed.compactMap { host in
        mentions["host=\(host)"].map {
          "these jobs still name host '\(host)': \(JobFolder.list($0.sorted()))"
        }
      }
  }
}

/// Warnings about hosts. Hosts with the same warning share a line.
struct HostNotes {
  private var hosts: [String: [String]] = [:]

  var lines: [String] { hosts.map { "\(JobFolder.list($0.value)): \($0.key)" }.sorted() }

  mutating func add(_ note: String, about host: String) { hosts[note, default: []].append(host) }
}

extension AddHostRequest {
  /// The source that imported the host, or an empty string.
  var source: String { labels[ImportPlan.sourceKey] ?? "" }
  var hasLeft: Bool { labels[ImportPlan.leftKey] != nil }

  fileprivate var groups: Set<String> {
    Set(labels.map(\.key).filter { $0.hasPrefix(AnsibleInventory.groupPrefix) })
  }

  fileprivate var address: [String] { Self.address(host, connection?.options ?? []) }

  fileprivate static func address(_ name: String, _ options: [Label]) -> [String] {
    [options["host"] ?? name, options["port"] ?? "22", options["jump"] ?? ""]
  }

  /// Gives a host without a source the options that its new source remembers, because new hosts inherit
  /// only what all hosts of a source share.
  fileprivate func joining(_ template: AddHostRequest?) -> AddHostRequest {
    guard let template, source.isEmpty else { return self }
    var host = self
    host.connection = connection ?? template.connection
    for key in AnsibleInventory.options where labels["import.\(key)"] == nil {
      guard let value = template.labels["import.\(key)"] else { continue }
      host.labels.append(Label("import.\(key)", value))
      if host.connection?.options[key] == nil { host.connection?.options.append(Label(key, value)) }
    }
    return host
  }

  /// Whether the change looks like the work of a second inventory that lists the same host.
  fileprivate func losesSettings(to new: AddHostRequest) -> Bool {
    let own = groups.subtracting([AnsibleInventory.groupPrefix + "all"])
    return !own.isEmpty && own.isDisjoint(with: new.groups)
      || connection?.options["become"] != nil && new.connection?.options["become"] == nil
  }
}
