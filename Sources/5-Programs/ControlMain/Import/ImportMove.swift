internal import ArgumentParser
internal import Control
internal import Messages

struct ImportMove: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "move", abstract: "Move imported jobs to another host.",
    discussion: """
      The jobs keep their names, history and state. Their programs and users must exist on the \
      new host. A later import for either host recognizes the moved jobs.

      Examples:
        clusterctl import move db1-user-alice --on db2
        clusterctl import move db1-cron-crontab db1-timer-logrotate --on db2
      """)

  @OptionGroup var global: GlobalOptions
  @OptionGroup var sets: ImportSets
  @Option(
    help: ArgumentHelp(
      """
      The host that runs the jobs from now on, or a worker label such as rack=b4. Can be \
      repeated.
      """,
      valueName: "host"))
  var on: [String]

  func run(on cluster: Cluster) async throws {
    let selector = try PlacementFlags.selector(on, "on")
    try await sets.change("moved", on: cluster) { job, cluster in
      guard job.placement?.required != selector else { return nil }
      var moved = job
      moved.placement = Placement(required: selector, preferred: job.placement?.preferred ?? "")
      return try await ImportApplier(cluster: cluster).update(moved, mask: ["placement"])
    }
  }
}
