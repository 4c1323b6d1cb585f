internal import ArgumentParser
internal import Messages

struct PoolCommand: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "pool",
    abstract: "Manage pools, which limit the use of a resource that jobs share.",
    subcommands: [
      ResourceList<Pool>.self, ResourceGet<Pool>.self, PoolCreate.self, ResourceUpdate<Pool>.self,
      ResourceDelete<Pool>.self,
    ], defaultSubcommand: ResourceList<Pool>.self, aliases: ["pools"])
}

enum PoolOptions: FlagTable {
  static let type = MessageType(Pool.self)

  static let rows = [
    FlagRow(
      "units", "units", "The number of units that running attempts can hold at the same time.",
      isRequired: true),
    FlagRow(
      "description", "description", "A description of the pool, such as what a unit represents."),
    FlagRow("labels", "label", "A label for the pool. Can be repeated.", clearFlag: "no-labels"),
  ]
}

struct PoolCreate: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "create", abstract: "Create a pool.",
    discussion: """
      A pool represents a limited resource, such as the connections to a database. Jobs and \
      executions claim units with --pool, and wait until enough units are free.

      Examples:
        clusterctl pool create database --units 20 \\
          --description 'connections to db1'
        clusterctl pool create tape-drive --units 1 --dry-run
      """)

  @OptionGroup var global: GlobalOptions
  @Argument(help: "The name of the pool.") var name: String
  @OptionGroup var settings: FieldFlags<PoolOptions>
  @Flag(help: "Validate the pool without creating it.") var dryRun = false

  func run(on cluster: Cluster) async throws {
    let pool: Pool = try await settings.given.message(["name": .text(name)])
    let made: Pool = try await cluster.write(
      Methods.QueueService.createPool, CreatePoolRequest(pool: pool, validateOnly: dryRun))
    made.report(dryRun ? "would be created" : "created (\(made.id))", on: cluster)
  }
}
