internal import ArgumentParser
internal import Client
internal import GRPC
internal import Messages
internal import Units

struct LogLevelCommand: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "log-level", abstract: "Temporarily change the log level of nodes.",
    discussion: """
      The configured level returns after the --for period, or when a node restarts. The command \
      connects to each node directly, and exits with status 69 if a node could not be changed.

      Examples:
        clusterctl log-level debug --for 10m
        clusterctl log-level trace --node n2 --part worker
      """)

  @OptionGroup var global: GlobalOptions
  @Argument(
    help: "The log level: trace, debug, info, notice, warning, error or critical.",
    completion: .list(["trace", "debug", "info", "notice", "warning", "error", "critical"]))
  var level: String
  @Option(help: ArgumentHelp("Change only this node.", valueName: "name")) var node: String?
  @Option(
    help: ArgumentHelp(
      "Change only this component: node, worker, gateway or daemon.", valueName: "component"))
  var part: String?
  @Option(
    name: .customLong("for"),
    help: ArgumentHelp("How long the level applies, up to 7d.", valueName: "duration"))
  var span = "1h"

  func validate() throws {
    guard let time = DurationText.parse(span), time > .zero else {
      throw ValidationError(
        "invalid duration '\(span)' for --for: use a number and a unit, such as 10m")
    }
  }

  func run(on cluster: Cluster) async throws {
    let roster = try await Roster(cluster)
    let (members, id) = (try roster.chosen(node), roster.status.cluster)
    let request = SetLogLevelRequest(
      level: level.lowercased(), label: part ?? "", expiresAfter: DurationText.parse(span)
    ).encoded()
    let problems = await concurrently(members) { member -> Problem? in
      guard let address = member.address else {
        return Problem(member.failure, status: .unavailable)
      }
      let result = await cluster.only(at: address, of: id, within: cluster.timeout) {
        try await $0.unary(Methods.MaintenanceService.setLogLevel.path, request, $1)
      }
      if case .failure(let problem) = result { return problem } else { return nil }
    }
    let changed = zip(members, problems).filter { $1 == nil }.map(\.0.name)
    Printer(format: cluster.output).trees(changed.map { (tree(of: $0), $0) }) { _ in
      changed.map { "\($0): \(part.map { "\($0) " } ?? "")log level set to \(level) for \(span)" }
    }
    // An invalid or forbidden request fails the same way on every node, so report it once.
    if let refusal = problems.compactMap({ $0 }).first(where: {
      [.data, .notPermitted].contains($0.status)
    }) {
      throw refusal
    }
    let failures = zip(members, problems).compactMap { member, problem in
      problem.map { "\(member.name): \($0.message)" }
    }
    guard failures.isEmpty else {
      throw Problem(
        "could not change the log level on \(failures.count) of \(members.count) nodes",
        excerpt: failures,
        hint:
          """
          if a node is running, pass its address with --endpoint; you can also restart it with \
          --log-level
          """,
        status: .unavailable)
    }
  }

  private func tree(of node: String) -> JSON {
    .object([
      .init("node", .string(node)), .init("level", .string(level)), .init("for", .string(span)),
    ])
  }
}
