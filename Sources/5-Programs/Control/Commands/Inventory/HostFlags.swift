internal import ArgumentParser
internal import Messages
internal import Units

/// The flags that describe a host without a worker.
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

  func applied(to old: AddHostRequest) throws(Problem) -> AddHostRequest {
    var (host, connection) = (old, old.connection ?? HostConnection(launcher: "ssh"))
    connection.launcher = via ?? connection.launcher
    connection.secret = secret ?? connection.secret
    connection.options = connection.options.setting(try Self.pairs(with, "--with"))
    if let workers { connection.workerSelector = HostSelector.text([workers]) }
    // A later import must not bring back the value that an earlier import remembered.
    let remembered = try Self.pairs(with, "--with").map { Label("import.\($0.key)", $0.value) }
      .filter { new in old.labels.contains { $0.key == new.key } }
    host.labels = host.labels.setting(remembered).setting(try Self.pairs(label, "--label"))
    host.connection = connection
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
  /// Returns the pairs with these changes, sorted by key. An empty value removes its key.
  func setting(_ changes: [Label]) -> [Label] {
    changes.reduce(self) { pairs, change in
      pairs.filter { $0.key != change.key } + (change.value.isEmpty ? [] : [change])
    }.sorted { $0.key < $1.key }
  }
}
