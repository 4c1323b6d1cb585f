internal import Messages
internal import Units

extension Pool: NamedResource {
  typealias Flags = PoolOptions

  static let help = ResourceHelp(
    noun: "pool", details: "the units in use and the number of waiting executions",
    deletion: "jobs and executions can no longer claim units from it",
    exampleName: "database", exampleFilter: "labels.team = billing",
    exampleUpdates: ["--units 40", "--units 5 --dry-run"])

  var lines: [String] {
    ["\(name)   version \(version)   id \(id)"] + FieldLine.all(["description": description])
      + FieldValues(of: self).lines(of: Flags.type, except: ["name", "description"])
      + FieldLine.all([
        "in use": "\(unitsInUse)",
        "reserved": unitsReserved == 0 ? "" : "\(unitsReserved), for the next execution in line",
        "waiting": NumberText.count(waiting, "execution"),
        "holders": holders.joined(separator: " "),
      ])
  }

  static func table(_ pools: [Pool], wide: Bool) -> Table {
    var table = Table(
      [
        .init("POOL"), .init("UNITS", .right), .init("USED", .right), .init("RESERVED", .right),
        .init("WAITING", .right), .init("DESCRIPTION"),
      ],
      width: wide ? nil : Terminal.width)
    for pool in pools {
      table.add([
        pool.name, "\(pool.units)", "\(pool.unitsInUse)", "\(pool.unitsReserved)",
        NumberText.grouped(pool.waiting), pool.description,
      ])
    }
    return table
  }

  static func get(_ name: String, on cluster: Cluster) async throws -> Pool {
    try await cluster.read(Methods.QueueService.getPool, GetPoolRequest(pool: name))
  }

  static func page(_ size: UInt32, _ token: String, filter: String, on cluster: Cluster)
    async throws -> (items: [Pool], next: String)
  {
    let page: ListPoolsResponse = try await cluster.read(
      Methods.QueueService.listPools,
      ListPoolsRequest(pageSize: size, pageToken: token, filter: filter))
    return (page.pools, page.nextPageToken)
  }

  func update(_ mask: [String], version: UInt64, isDryRun: Bool, on cluster: Cluster) async throws
    -> Pool
  {
    try await cluster.write(
      Methods.QueueService.updatePool,
      UpdatePoolRequest(
        pool: self, updateMask: mask, expectedVersion: version, validateOnly: isDryRun))
  }

  func delete(isDryRun: Bool, on cluster: Cluster) async throws {
    let _: Empty = try await cluster.write(
      Methods.QueueService.deletePool,
      DeletePoolRequest(pool: name, expectedVersion: version, validateOnly: isDryRun))
  }
}
