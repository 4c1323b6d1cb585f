internal import ArgumentParser
internal import Messages
internal import Units

struct HostCommand: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "host", abstract: "List the hosts of workers, including those that are away.",
    subcommands: [HostList.self, HostGet.self, HostForget.self], defaultSubcommand: HostList.self,
    aliases: ["hosts"])
}

struct HostList: ListCommand {
  static let configuration = CommandConfiguration(
    commandName: "list", abstract: "List hosts, and since when each absent one has been away.",
    discussion: """
      Examples:
        clusterctl host list
        clusterctl host list --state away -o name
        clusterctl host list --filter 'labels.rack = b4'
      """, aliases: ["ls"])

  @OptionGroup var listing: ListOptions
  @OptionGroup var global: GlobalOptions
  @Option(
    help: "Only hosts that are online, or away.", completion: Completion.choices(Host.State.self))
  var state: String?
  @Option(help: "Only hosts that match (AIP-160): name, state, away_time and labels.KEY.")
  var filter = ""

  func run(on cluster: Cluster) async throws {
    var terms = [filter]
    if let state {
      let wanted: Host.State = try ChoiceText.read(state, "state")
      terms.append(FilterText.term("state", wanted.protoName ?? ""))
    }
    let hosts = try await HostList.read(FilterText.all(terms), on: cluster)
    Printer(format: cluster.output).list(
      listing.limited(hosts.items), names: \.name, table: HostText.table)
  }

  static func read(_ filter: String, limit: Int = Listing<Host>.maximum, on cluster: Cluster)
    async throws -> Listing<Host>
  {
    try await Listing<Host>(limit: limit, filter: filter) { size, token in
      let page: ListHostsResponse = try await cluster.read(
        Methods.HostService.listHosts,
        ListHostsRequest(pageSize: size, pageToken: token, filter: filter))
      return (page.hosts, page.nextPageToken)
    }
  }

  /// The end of `worker list`. Formats for programs keep listing only sessions.
  static func absentLines(on cluster: Cluster) async throws -> [String] {
    guard cluster.output == .table || cluster.output == .wide else { return [] }
    let absent: Listing<Host>
    do {
      absent = try await read("state = AWAY", limit: 50, on: cluster)
    } catch let problem as Problem where problem.code.hasPrefix("UNIMPLEMENTED") {
      // A node of an earlier release does not know hosts.
      return []
    }
    guard !absent.items.isEmpty else { return [] }
    let now = TimeText.now()
    let lines = absent.items.map { "host \($0.name) is \(HostText.state(of: $0, now: now))" }
    let more = absent.isWhole ? [] : ["'clusterctl host list --state away' lists the others"]
    return [""] + lines + more
  }
}

struct HostGet: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "get", abstract: "Show a host: its state, its workers and the jobs that name it.",
    discussion: """
      'clusterctl execution list --host NAME' shows what ran there.

      Examples:
        clusterctl host get db1
        clusterctl host get db1 -o json
      """, aliases: ["show"])

  @OptionGroup var global: GlobalOptions
  @Argument(help: "The host's name.", completion: Completion.hosts) var host: String

  func run(on cluster: Cluster) async throws {
    let found: Host = try await cluster.read(
      Methods.HostService.getHost, GetHostRequest(host: host))
    Printer(format: cluster.output).object(found, name: found.name) { HostText.lines(found) }
  }
}

struct HostForget: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "forget",
    abstract: "Remove a host that is away from the list and from fleet runs.",
    discussion: """
      Its executions are kept, and it is listed again if one of its workers returns.

      Examples:
        clusterctl host forget db1
        clusterctl host list --state away -o name | xargs -n 1 clusterctl host forget
      """)

  @OptionGroup var global: GlobalOptions
  @Argument(help: "The host's name.", completion: Completion.hosts) var host: String

  func run(on cluster: Cluster) async throws {
    let answer: ForgetHostResponse = try await cluster.write(
      Methods.HostService.forgetHost, ForgetHostRequest(host: host))
    Printer(format: cluster.output).object(answer, name: host) { ["host \(host) forgotten"] }
  }
}

extension Completion {
  static let hosts = CompletionKind.custom { words, _, prefix in
    await names(words, prefix) {
      try await HostList.read("", limit: 1_000, on: $0).items.map(\.name)
    }
  }
}
