internal import ArgumentParser
internal import Messages
internal import Units

/// The flags that describe a host without a worker, and the teams that can use any host.
struct HostFlags: ParsableArguments {
  @Option(help: ArgumentHelp("How workers reach the host (default: ssh).", valueName: "launcher"))
  var via: String?
  @Option(help: ArgumentHelp("A label to select the host by. Repeatable.", valueName: "key=value"))
  var label: [String] = []
  @Option(help: ArgumentHelp("An option of the launcher. Repeatable.", valueName: "key=value"))
  var with: [String] = []
  @Option(help: ArgumentHelp("The secret that contains the private key.", valueName: "name"))
  var secret: String?
  @Option(help: ArgumentHelp("The workers that may connect (default: all).", valueName: "selector"))
  var workers: String?
  @Option(
    help: ArgumentHelp(
      "An account that jobs may choose as their user, or '*' for any. Repeatable.",
      valueName: "name"))
  var allowUser: [String] = []
  @Option(help: ArgumentHelp("Remove an allowed account. Repeatable.", valueName: "name"))
  var disallowUser: [String] = []
  @Option(
    help: ArgumentHelp(
      "Give the host to this team, instead of its current teams. Repeatable.", valueName: "name"),
    completion: Team.completion)
  var team: [String] = []
  @Flag(help: "Let every team use the host.") var shared = false
  @Flag(help: "Let no team use the host.") var noTeam = false

  func validate() throws {
    guard [!team.isEmpty, shared, noTeam].count(where: { $0 }) > 1 else { return }
    throw ValidationError("use only one of --team, --shared and --no-team")
  }

  /// Nil if the flags leave the host's teams unchanged.
  var owners: HostOwners? {
    team.isEmpty && !shared && !noTeam ? nil : HostOwners(teams: Set(team).sorted(), shared: shared)
  }

  /// Whether a flag is given that applies only to a host without a worker.
  var describesConnection: Bool {
    [via, secret, workers].contains { $0 != nil }
      || [label, with, allowUser, disallowUser].contains { !$0.isEmpty }
  }

  /// Returns the labels with which an import remembers `--with`, to distinguish those options from
  /// values that have left the inventory.
  func remembered() throws(Problem) -> [Label] {
    try Self.pairs(with, "--with").filter { AnsibleInventory.options.contains($0.key) }
      .map { Label("import.\($0.key)", $0.value) }
  }

  func applied(to old: AddHostRequest) throws(Problem) -> AddHostRequest {
    var (host, connection) = (old, old.connection ?? HostConnection(launcher: "ssh"))
    connection.launcher = via ?? connection.launcher
    connection.secret = secret ?? connection.secret
    connection.options = connection.options.setting(try Self.pairs(with, "--with"))
    if let workers { connection.workerSelector = HostSelector.text([workers]) }
    for user in allowUser where !connection.users.contains(user) { connection.users.append(user) }
    connection.users.removeAll(where: disallowUser.contains)
    if connection.users.contains("*"), let user = disallowUser.first {
      throw Problem(
        "host '\(host.host)' allows every account, including '\(user)'",
        hint: "add --disallow-user '*', and name the accounts with --allow-user", status: .data)
    }
    // A later import must not bring back the value that an earlier import remembered.
    let remembered = try remembered().filter { old.labels[$0.key] != nil }
    host.labels = host.labels.setting(remembered).setting(try Self.pairs(label, "--label"))
    host.connection = connection
    host.owners = owners ?? old.owners
    return host
  }

  static func pairs(_ texts: [String], _ flag: String) throws(Problem) -> [Label] {
    try texts.map { text throws(Problem) in
      let parts = text.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
      if parts.count == 2, !parts[0].isEmpty { return Label(String(parts[0]), String(parts[1])) }
      throw Problem("invalid \(flag) '\(text)'", hint: "use KEY=VALUE", status: .usage)
    }
  }
}

extension [Label] {
  subscript(key: String) -> String? { first { $0.key == key }?.value }

  /// Returns the pairs with these changes, sorted by key. An empty value removes its key.
  func setting(_ changes: [Label]) -> [Label] {
    changes.reduce(self) { pairs, change in
      pairs.filter { $0.key != change.key } + (change.value.isEmpty ? [] : [change])
    }.sorted { $0.key < $1.key }
  }
}
