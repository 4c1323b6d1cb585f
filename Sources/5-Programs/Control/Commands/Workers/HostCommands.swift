internal import ArgumentParser
internal import Messages
internal import Units

struct HostCommand: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "host", abstract: "Manage the hosts on which jobs run.",
    subcommands: [
      HostList.self, HostGet.self, HostDrain.self, HostResume.self, HostAdd.self, HostUpdate.self,
      HostApply.self, HostExport.self, HostImport.self, HostForget.self,
    ],
    defaultSubcommand: HostList.self,
    aliases: ["hosts"])
}

struct HostList: ListCommand {
  static let configuration = CommandConfiguration(
    commandName: "list", abstract: "List hosts, including those that are away.",
    discussion: """
      A host is away when none of its workers is connected. The list shows how long it has been \
      away.

      Examples:
        clusterctl host list
        clusterctl host list --state away -o name
        clusterctl host list --filter 'labels.rack = b4'
      """, aliases: ["ls"])

  @OptionGroup var listing: ListOptions
  @OptionGroup var global: GlobalOptions
  @Option(
    help: "List only hosts in this state: online or away.",
    completion: Completion.choices(Host.State.self))
  var state: String?
  @Option(
    help: ArgumentHelp(
      """
      List only hosts that match this filter expression. The fields are name, state, away_time, \
      maintenance and labels.KEY.
      """, valueName: "expression"))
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

  static func read(
    _ filter: String, limit: Int = Listing<Host>.maximum, on cluster: Cluster
  )
    async throws -> Listing<Host>
  {
    try await Listing<Host>(limit: limit, filter: filter) { size, token in
      let page: ListHostsResponse = try await cluster.read(
        Methods.HostService.listHosts,
        ListHostsRequest(pageSize: size, pageToken: token, filter: filter))
      return (page.hosts, page.nextPageToken)
    }
  }

  /// Returns the lines about absent hosts that follow `worker list`. Structured formats list only
  /// sessions, so they get no lines.
  static func absentLines(on cluster: Cluster) async throws -> [String] {
    guard cluster.output == .table || cluster.output == .wide else { return [] }
    let absent = try await read("state = AWAY", limit: 50, on: cluster)
    guard !absent.items.isEmpty else { return [] }
    let now = TimeText.now()
    let lines = absent.items.map { "host \($0.name) is \(HostText.state(of: $0, now: now))" }
    let more = absent.isWhole ? [] : ["'clusterctl host list --state away' lists the others"]
    return [""] + lines + more
  }
}

struct HostGet: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "get", abstract: "Show a host's state, its workers and the jobs that target it.",
    discussion: """
      To see what ran on the host, use 'clusterctl execution list --host NAME'.

      Examples:
        clusterctl host get db1
        clusterctl host get db1 -o json
      """, aliases: ["show"])

  @OptionGroup var global: GlobalOptions
  @Argument(help: "The name of the host.", completion: Completion.hosts) var host: String

  func run(on cluster: Cluster) async throws {
    let found: Host = try await cluster.read(
      Methods.HostService.getHost, GetHostRequest(host: host))
    Printer(format: cluster.output).object(found, name: found.name) { HostText.lines(found) }
  }
}

struct HostForget: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "forget",
    abstract: "Forget a host that is away, or remove an SSH host.",
    discussion: """
      Removes the host from the host list and from runs on multiple hosts. Its executions are \
      kept, and it reappears if one of its workers reconnects. An SSH host that has a worker only loses its \
      added labels and its connection.

      Examples:
        clusterctl host forget db1
        clusterctl host list --state away -o name | xargs -n1 clusterctl host forget
      """, aliases: ["remove"])

  @OptionGroup var global: GlobalOptions
  @Argument(help: "The name of the host.", completion: Completion.hosts) var host: String

  func run(on cluster: Cluster) async throws {
    let (answer, line) = try await Self.forget(host, verb: "forgotten", on: cluster)
    Printer(format: cluster.output).object(answer, name: host) { [line] }
  }

  /// Returns the response, and a line that says what remains of the host.
  static func forget(_ host: String, verb: String, on cluster: Cluster) async throws
    -> (answer: ForgetHostResponse, line: String)
  {
    let answer: ForgetHostResponse = try await cluster.write(
      Methods.HostService.forgetHost, ForgetHostRequest(host: host))
    let rest: Host? = try? await cluster.read(
      Methods.HostService.getHost, GetHostRequest(host: host))
    let stays =
      "lost its added labels and its connection, but stays listed, because it has a worker"
    return (answer, "host \(host) \(rest == nil ? verb : stays)")
  }
}

extension Completion {
  static let hosts = CompletionKind.custom { words, _, prefix in
    await names(words, prefix) {
      try await HostList.read("", limit: 1_000, on: $0).items.map(\.name)
    }
  }
}
