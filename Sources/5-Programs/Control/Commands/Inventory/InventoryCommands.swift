internal import ArgumentParser
internal import Messages
internal import Units
internal import YAML

struct HostAdd: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "add",
    abstract: "Add a host that workers reach over SSH, and test the connection.",
    discussion: """
      The usual options for --with are host, port, user, host_key, become and jump.

      Examples:
        clusterctl host add web7 --via ssh --label role=web --with user=deploy --secret ssh/key
        clusterctl host add db2 --with host=10.0.0.8 --with become=postgres --secret ssh/key
      """)

  @OptionGroup var global: GlobalOptions
  @Argument(help: "The name of the host, which is also its default address.") var host: String
  @OptionGroup var flags: HostFlags
  @OptionGroup var applier: HostApplier

  func run(on cluster: Cluster) async throws {
    try await applier.apply([flags.applied(to: AddHostRequest(host: host))], over: [:], on: cluster)
  }
}

struct HostUpdate: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "update", abstract: "Change an SSH host, and test its connection again.",
    discussion: """
      Labels and options that you do not name are unchanged. An empty value removes one.

      Examples:
        clusterctl host update web7 --label rack=b4 --with become=
        clusterctl host update web7
      """)

  @OptionGroup var global: GlobalOptions
  @Argument(help: "The name of the host.", completion: Completion.hosts) var host: String
  @OptionGroup var flags: HostFlags
  @OptionGroup var applier: HostApplier

  func run(on cluster: Cluster) async throws {
    let stored = try await HostApplier.stored(on: cluster)
    guard let old = stored[host] else {
      throw Problem("no host '\(host)' was added with 'clusterctl host add'", status: .missing)
    }
    try await applier.apply([flags.applied(to: old)], over: stored, retests: true, on: cluster)
  }
}

struct HostApply: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "apply", abstract: "Add or replace the SSH hosts that a file lists.",
    discussion: """
      Examples:
        clusterctl host apply -f hosts.yaml --dry-run
        clusterctl host apply -f hosts.yaml
      """)

  @OptionGroup var global: GlobalOptions
  @Option(
    name: .shortAndLong, help: "A YAML or JSON file, or - for standard input.", completion: .file())
  var file: String
  @OptionGroup var applier: HostApplier

  func run(on cluster: Cluster) async throws {
    let hosts = try HostFile.hosts(in: HostFile.text(file), file: file)
    try await applier.apply(hosts, over: HostApplier.stored(on: cluster), on: cluster)
  }
}

struct HostExport: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "export", abstract: "Print the SSH hosts as a file for 'host apply'.",
    discussion: """
      Examples:
        clusterctl host export > hosts.yaml
        clusterctl host export -o json
      """)

  @OptionGroup var global: GlobalOptions

  func run(on cluster: Cluster) async throws {
    let hosts = try await HostApplier.stored(on: cluster).values.sorted { $0.host < $1.host }
    let tree = JSON.object([.init("hosts", .array(hosts.map(HostFile.entry)))])
    let names = hosts.map(\.host).joined(separator: "\n")
    Printer(format: cluster.output).tree(tree, name: names) { YAMLText.lines(tree) }
  }
}

struct HostImport: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "import", abstract: "Add or update SSH hosts from an Ansible inventory.",
    discussion: """
      Each group becomes a label such as group.web=true. The flags apply to every host, but the \
      inventory's own values take precedence.

      Examples:
        ansible-inventory --list | clusterctl host import - --secret ssh/key --dry-run
        clusterctl host import inventory.json --secret ssh/key --with user=deploy
      """)

  @OptionGroup var global: GlobalOptions
  @Argument(
    help: "The output of 'ansible-inventory --list', or - for standard input.", completion: .file())
  var file: String
  @OptionGroup var flags: HostFlags
  @OptionGroup var applier: HostApplier

  func run(on cluster: Cluster) async throws {
    let stored = try await HostApplier.stored(on: cluster)
    // Labels remember these flags, to distinguish them from values that have left the inventory.
    let given = try HostFlags.pairs(flags.with, "--with")
      .filter { AnsibleInventory.options.contains($0.key) }
      .map { Label("import.\($0.key)", $0.value) }
    func flag(_ key: String, of name: String) -> String? {
      (stored[name]?.labels ?? []).setting(given).first { $0.key == "import.\(key)" }?.value
    }
    let inventory = try AnsibleInventory(HostFile.text(file), file: file) { flag("become", of: $0) }
    Terminal.warn(inventory.warnings)
    if inventory.hosts.isEmpty { throw Problem("the inventory has no usable host", status: .data) }
    let listed = try await HostList.read("", on: cluster).items.filter { $0.connection == nil }
    let taken = Set(listed.map(\.name)).intersection(inventory.hosts.map(\.name))
    if !taken.isEmpty {
      Terminal.warn(["\(JobFolder.list(taken.sorted())): skipped, because the host has a worker"])
    }
    let hosts = try inventory.hosts.filter { !taken.contains($0.name) }.map {
      name, labels, options in
      // A host keeps what an inventory cannot express, such as its host key.
      var host = stored[name] ?? AddHostRequest(host: name)
      host.labels.removeAll { $0.key.hasPrefix(AnsibleInventory.groupPrefix) }
      host.labels = host.labels.setting(labels + given)
      host = try flags.applied(to: host)
      let defaults = AnsibleInventory.options.map { Label($0, flag($0, of: name) ?? "") }
      let merged = (host.connection?.options ?? []).setting(defaults + options)
      // Somebody may have chosen another account since, in the console or in a host file.
      for one in merged where ["user", "become"].contains(one.key) && defaults.contains(one) {
        guard host.connection?.options.contains(one) == false else { continue }
        throw Problem(
          "host '\(name)' no longer has \(one.key)=\(one.value), which an earlier import set",
          hint: "choose its account with 'clusterctl host update \(name) --with \(one.key)=NAME'",
          status: .data)
      }
      host.connection?.options = merged
      return host
    }
    try await applier.apply(hosts, over: stored, on: cluster)
  }
}
