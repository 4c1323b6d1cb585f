internal import ArgumentParser
internal import Messages
internal import Units

struct CompactCommand: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "compact", abstract: "Reclaim the disk space of deleted records.",
    discussion: """
      The nodes rewrite their stored state one at a time, and keep serving requests while they \
      do. The command waits up to an hour for each node, unless you set --timeout. If the wait \
      times out, the node still finishes compacting.

      Examples:
        clusterctl compact
        clusterctl compact --node n2
      """)

  @OptionGroup var global: GlobalOptions
  @Option(help: ArgumentHelp("Compact only this node.", valueName: "name")) var node: String?

  func run(on cluster: Cluster) async throws {
    var failures: [String] = []
    for member in try await Roster(cluster).chosen(node) {
      do {
        let sizes: CompactResponse = try await cluster.read(
          Methods.MaintenanceService.compact, CompactRequest(node: member.name),
          timeout: member.address == nil ? cluster.timeout : cluster.limit ?? .hours(1))
        let tree = JSON.object([
          .init("node", .string(member.name)),
          .init("bytesBefore", .string("\(sizes.bytesBefore)")),
          .init("bytesAfter", .string("\(sizes.bytesAfter)")),
        ])
        let (before, after) = (ByteCount(sizes.bytesBefore), ByteCount(sizes.bytesAfter))
        Printer(format: cluster.output).trees([(tree, member.name)]) { _ in
          ["\(member.name) compacted from \(before) to \(after)"]
        }
      } catch let problem as Problem where problem.status != .notPermitted {
        failures.append("\(member.name): \(problem.message)")
      }
    }
    guard failures.isEmpty else {
      throw Problem(
        "compaction did not finish on every node", excerpt: failures, status: .unavailable)
    }
  }
}
