internal import ArgumentParser
internal import Messages
internal import Units

struct PoolCommand: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "pool",
    abstract: "Limit what several jobs share, such as a database's connections.",
    subcommands: [
      ResourceList<Pool>.self, ResourceGet<Pool>.self, PoolCreate.self, ResourceUpdate<Pool>.self,
      ResourceDelete<Pool>.self,
    ], defaultSubcommand: ResourceList<Pool>.self, aliases: ["pools"])
}

enum PoolOptions: FlagTable {
  static let type = MessageType(Pool.self)

  static let rows = [
    FlagRow("units", "units", "How many units running attempts share.", isRequired: true),
    FlagRow("description", "description", "What a unit stands for."),
    FlagRow("labels", "label", "A label of the pool; may be repeated.", clearFlag: "no-labels"),
  ]
}

struct PoolCreate: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "create", abstract: "Create a pool, which jobs and executions claim with --pool.",
    discussion: """
      Examples:
        clusterctl pool create database --units 20 --description 'connections to db1'
        clusterctl pool create tape-drive --units 1 --dry-run
      """)

  @OptionGroup var global: GlobalOptions
  @Argument(help: "Its name.") var name: String
  @OptionGroup var settings: FieldFlags<PoolOptions>
  @Flag(help: "Check the definition, and create nothing.") var dryRun = false

  func run(on cluster: Cluster) async throws {
    let pool: Pool = try await settings.given.message(["name": .text(name)])
    let made: Pool = try await cluster.write(
      Methods.QueueService.createPool, CreatePoolRequest(pool: pool, validateOnly: dryRun))
    made.report(dryRun ? "would be created" : "created (\(made.id))", on: cluster)
  }
}
