internal import ArgumentParser
internal import Messages
internal import Units

struct ScheduleSkips: ListCommand {
  static let configuration = CommandConfiguration(
    commandName: "skipped", abstract: "List the scheduled runs that were skipped, and why.",
    discussion: """
      Examples:
        clusterctl schedule skipped nightly
        clusterctl schedule skipped report/hourly --filter 'reason = EXCLUDED' -o name
      """)

  @OptionGroup var listing: ListOptions
  @OptionGroup var global: GlobalOptions
  @Argument(help: "The schedule, as JOB/NAME, NAME or its ID.", completion: Completion.schedules)
  var schedule: String
  @Option(help: "Show only entries that match this filter, such as 'reason = FROZEN'.") var filter =
    ""

  func run(on cluster: Cluster) async throws {
    let list: ListSkipsResponse = try await cluster.read(
      Methods.ScheduleService.listSkips,
      ListSkipsRequest(pageSize: 100, filter: filter, schedule: schedule))
    Printer(format: cluster.output).list(listing.limited(list.skips), names: \.id) { skips, _ in
      var table = Table([
        .init("SKIP"), .init("FIRST"), .init("LAST"), .init("COUNT", .right), .init("REASON"),
        .init("ON"), .init("BACKFILLED BY"),
      ])
      for skip in skips {
        table.add([
          skip.id, TimeText.utc(skip.range?.startTime ?? .epoch),
          TimeText.utc((skip.range?.endTime ?? .epoch) - .microseconds(1)),
          skip.count == 0 ? "–" : NumberText.grouped(skip.count), skip.reason.protoName ?? "",
          skip.on, skip.madeUpBy,
        ])
      }
      return table
    }
  }
}
