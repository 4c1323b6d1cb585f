internal import ArgumentParser
internal import Messages
internal import Units

struct ZonesCommand: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "zones", abstract: "Manage the time zone data that schedules use.",
    subcommands: [ZonesUpdate.self])
}

struct ZonesUpdate: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "update", abstract: "Give the cluster the zone data of the leader's machine.",
    discussion: """
      Examples:
        clusterctl zones update --dry-run
        clusterctl zones update
      """)

  @OptionGroup var global: GlobalOptions
  @Flag(help: "Say what would change, and change nothing.") var dryRun = false
  @Flag(help: "Accept data that is older than the cluster's.") var force = false

  func run(on cluster: Cluster) async throws {
    var request = UpdateZonesRequest()
    request.force = force
    request.validateOnly = dryRun
    let answer: UpdateZonesResponse = try await cluster.change(
      Methods.ClusterService.updateZones, request)
    let release = answer.zones?.release ?? ""
    let name = release.isEmpty ? "of no named release" : release
    Printer(format: cluster.output).object(answer, name: release) {
      [
        "schedules \(dryRun ? "would use" : "use") zone data \(name); "
          + "next due times that move: \(answer.moves.count)"
      ]
    }
  }
}
