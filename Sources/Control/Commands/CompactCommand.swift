internal import ArgumentParser
internal import Messages
internal import Units

struct CompactCommand: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "compact", abstract: "Give the space of deleted records back to the nodes' disks.",
    discussion: """
      Each node rewrites its state while it serves, one after the other. The command waits an hour \
      for each, or as --timeout says; the node goes on after that.

      Examples:
        clusterctl compact
        clusterctl compact --node n2
      """)

  @OptionGroup var global: GlobalOptions
  @Option(help: ArgumentHelp("Only this node.", valueName: "name")) var node: String?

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
      throw Problem("not every node has finished", excerpt: failures, status: .unavailable)
    }
  }
}
