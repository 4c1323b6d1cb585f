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
    commandName: "update", abstract: "Update the cluster's time zone data.",
    discussion: """
      Replaces the time zone data that schedules use with the data installed on the leader's \
      machine. Run this after you have updated the tzdata package there.

      Examples:
        clusterctl zones update --dry-run
        clusterctl zones update
      """)

  @OptionGroup var global: GlobalOptions
  @Flag(help: "Show what would change, without changing anything.") var dryRun = false
  @Flag(help: "Accept time zone data that is older than the cluster's current data.")
  var force = false

  func run(on cluster: Cluster) async throws {
    var request = UpdateZonesRequest()
    request.force = force
    request.validateOnly = dryRun
    let answer: UpdateZonesResponse = try await cluster.change(
      Methods.ClusterService.updateZones, request)
    let release = answer.zones?.release ?? ""
    let name = release.isEmpty ? "(unknown version)" : release
    Printer(format: cluster.output).object(answer, name: release) {
      [
        """
        schedules \(dryRun ? "would use" : "now use") time zone data \(name); schedules whose \
        next run changes: \(answer.moves.count)
        """
      ]
    }
  }
}
