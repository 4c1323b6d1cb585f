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
        clusterctl host add db3 --secret ssh/key --team billing
      """)

  @OptionGroup var global: GlobalOptions
  @Argument(help: "The name of the host, which is also its default address.") var host: String
  @OptionGroup var flags: HostFlags
  @OptionGroup var applier: HostApplier

  func run(on cluster: Cluster) async throws {
    let added = try flags.applied(to: AddHostRequest(host: host))
    let done = try await applier.store([added], over: [:], on: cluster)
    if !applier.dryRun { await cluster.reportUsers(ofHost: host) }
    try await applier.wait(for: done.tests, on: cluster)
  }
}

struct HostUpdate: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "update",
    abstract: "Change an SSH host and test it again, or give any host to teams.",
    discussion: """
      Labels and options that you do not name are unchanged. An empty value removes one.

      On their own, --team, --shared and --no-team also apply to a host that has a worker or has not \
      joined yet, and do not test the connection.

      Examples:
        clusterctl host update db1 --team billing
        clusterctl host update web7 --label rack=b4 --with become=
        clusterctl host update db2 --allow-user postgres --disallow-user app
        clusterctl host update web7
      """)

  @OptionGroup var global: GlobalOptions
  @Argument(help: "The name of the host.", completion: Completion.hosts) var host: String
  @OptionGroup var flags: HostFlags
  @OptionGroup var applier: HostApplier

  func run(on cluster: Cluster) async throws {
    if let owners = flags.owners, !flags.describesConnection {
      let (answer, line) = try await cluster.assign(host, to: owners, isDryRun: applier.dryRun)
      return Printer(format: cluster.output).object(answer, name: host) { [line] }
    }
    let stored = try await HostApplier.stored(on: cluster)
    guard let old = stored[host] else {
      throw Problem(
        "no host '\(host)' was added with 'clusterctl host add'",
        hint: "for a host with a worker, you can change only --team, --shared and --no-team",
        status: .missing)
    }
    try await applier.apply([flags.applied(to: old)], over: stored, retesting: [host], on: cluster)
  }
}

struct HostApply: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "apply", abstract: "Add or replace the SSH hosts that a file lists.",
    discussion: """
      The keys 'teams' and 'shared' say which teams can use a host. A host without these keys keeps \
      its teams, and 'teams: []' takes it away from them.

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
