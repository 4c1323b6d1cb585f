internal import ArgumentParser
internal import Client
internal import GRPC
internal import Messages
internal import Units

struct LogLevelCommand: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "log-level", abstract: "Change what the nodes log, for a time.",
    discussion: """
      Connects to every member itself. After the time, or a restart, a node's configured level is back.
      Exit status 69 if a node was not changed.

      Examples:
        clusterctl log-level debug --for 10m
        clusterctl log-level trace --node n2 --part worker
      """)

  @OptionGroup var global: GlobalOptions
  @Argument(
    help: "trace, debug, info, notice, warning, error or critical.",
    completion: .list(["trace", "debug", "info", "notice", "warning", "error", "critical"]))
  var level: String
  @Option(help: ArgumentHelp("Only this node.", valueName: "name")) var node: String?
  @Option(help: "Only this part: node, worker, gateway or daemon.") var part: String?
  @Option(
    name: .customLong("for"), help: ArgumentHelp("For how long, up to 7d.", valueName: "span"))
  var span = "1h"

  func validate() throws {
    guard let time = DurationText.parse(span), time > .zero else {
      throw ValidationError(
        "--for '\(span)' is no time span: write a number and s, m, h or d, as in 10m")
    }
  }

  func run(on cluster: Cluster) async throws {
    let members = try await Roster(cluster).chosen(node)
    let request = SetLogLevelRequest(
      level: level.lowercased(), label: part ?? "", expiresAfter: DurationText.parse(span)
    ).encoded()
    let problems = await concurrently(members) { member -> Problem? in
      guard let address = member.address else {
        return Problem(member.failure, status: .unavailable)
      }
      let result = await cluster.only(at: address, within: cluster.timeout) { client, options in
        try await client.unary(Methods.MaintenanceService.setLogLevel.path, request, options)
      }
      if case .failure(let problem) = result { return problem } else { return nil }
    }
    let changed = zip(members, problems).filter { $1 == nil }.map(\.0.name)
    Printer(format: cluster.output).trees(changed.map { (tree(of: $0), $0) }) { _ in
      changed.map { "\($0) logs \(part.map { "its \($0) " } ?? "")at \(level) for \(span)" }
    }
    // A wrong request, or one that is not permitted, is so at every node.
    if let refusal = problems.compactMap({ $0 }).first(where: {
      [.data, .notPermitted].contains($0.status)
    }) {
      throw refusal
    }
    let failures = zip(members, problems).compactMap { member, problem in
      problem.map {
        "\(member.name): " + ($0.isUnimplemented ? "its release cannot do that" : $0.message)
      }
    }
    guard failures.isEmpty else {
      throw Problem(
        "\(failures.count) of \(members.count) nodes were not changed", excerpt: failures,
        hint:
          "a restart with --log-level works too; if a node runs, name its address with --endpoint",
        status: .unavailable)
    }
  }

  private func tree(of node: String) -> JSON {
    .object([
      .init("node", .string(node)), .init("level", .string(level)), .init("for", .string(span)),
    ])
  }
}
