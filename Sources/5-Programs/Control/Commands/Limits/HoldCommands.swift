internal import ArgumentParser
internal import Messages
internal import Units

struct HoldCommand: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "hold",
    abstract: "List and release the temporary holds that handlers have requested.",
    subcommands: [HoldList.self, HoldRelease.self], defaultSubcommand: HoldList.self,
    aliases: ["holds"])
}

struct HoldList: ListCommand {
  static let configuration = CommandConfiguration(
    commandName: "list", abstract: "List active holds.",
    discussion: """
      A handler can put a concurrency key, job, queue or pool on hold, for example when a \
      service asks it to slow down. The affected executions do not start until the hold ends.

      Examples:
        clusterctl hold list
        clusterctl hold list --filter 'scope = KEY AND job = sync' -o name
      """, aliases: ["ls"])

  @OptionGroup var listing: ListOptions
  @OptionGroup var global: GlobalOptions
  @Option(
    help: ArgumentHelp(
      "List only holds that match this filter expression. The fields are scope, name, job and queue.",
      valueName: "expression")
  ) var filter = ""

  func run(on cluster: Cluster) async throws {
    let holds = try await Listing<HoldRecord>(filter: filter) { size, token in
      let page: ListHoldsResponse = try await cluster.read(
        Methods.QueueService.listHolds,
        ListHoldsRequest(pageSize: size, pageToken: token, filter: filter))
      return (page.holds, page.nextPageToken)
    }
    let sorted = holds.items.sorted { ($0.job, $0.name) < ($1.job, $1.name) }
    Printer(format: cluster.output).list(listing.limited(sorted), names: \.id) { holds, _ in
      let now = TimeText.now()
      var table = Table([
        .init("HOLD"), .init("SCOPE"), .init("NAME"), .init("REMAINING", .right), .init("JOB"),
        .init("EXECUTION"),
      ])
      for hold in holds {
        let left = max(.zero, (hold.untilTime ?? now) - now)
        table.add([
          hold.id, ChoiceText.name(hold.scope), hold.name, TimeText.duration(left), hold.job,
          hold.execution,
        ])
      }
      return table
    }
    holds.reportTruncation()
  }
}

struct HoldRelease: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "release", abstract: "End a hold early.",
    discussion: """
      Examples:
        clusterctl hold release 0000000AK0001
        clusterctl hold release 0000000AK0001 -o json
      """)

  @OptionGroup var global: GlobalOptions
  @Argument(help: "The ID of the hold, as shown by 'clusterctl hold list'.") var id: String

  func run(on cluster: Cluster) async throws {
    let hold: HoldRecord = try await cluster.write(
      Methods.QueueService.releaseHold, ReleaseHoldRequest(hold: id))
    Printer(format: cluster.output).object(hold, name: hold.id) {
      ["released the hold on \(ChoiceText.name(hold.scope)) '\(hold.name)'"]
    }
  }
}
