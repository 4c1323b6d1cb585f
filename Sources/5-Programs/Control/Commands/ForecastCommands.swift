internal import ArgumentParser
internal import Messages
internal import Units

struct ScheduleForecast: WatchableCommand {
  static let configuration = CommandConfiguration(
    commandName: "forecast", abstract: "List upcoming scheduled runs.",
    discussion: """
      Lists the runs of all schedules, soonest first, with the usual duration of each job. By \
      default, it covers the next 24 hours.

      Examples:
        clusterctl schedule forecast --until tomorrow
        clusterctl schedule forecast --from 22:00 --until 06:00 --job report
      """)

  @OptionGroup var watching: WatchOption
  @OptionGroup var global: GlobalOptions
  @Option(
    help: ArgumentHelp(
      """
      The start of the period (default: now). Give a duration from now, a time of day such as 22:00, or \
      a date and time. Times are local unless they have Z or an offset.
      """, valueName: "time"))
  var from: String?
  @Option(
    help: ArgumentHelp(
      """
      The end of the period: a duration from its start, a time of day such as 06:00, or a date and time. \
      'today' and 'tomorrow' mean the end of that day.
      """, valueName: "time"))
  var until = "24h"
  @Option(help: "List only the runs of this job. Can be repeated.", completion: Completion.jobs)
  var job: [String] = []
  @OptionGroup var hosts: HostFilterOption
  @Option(
    help: ArgumentHelp(
      "List only the runs of schedules that match this filter expression.", valueName: "expression")
  )
  var filter = ""
  @Option(
    name: [.customShort("n"), .long],
    help: ArgumentHelp("The maximum number of runs to list.", valueName: "n"))
  var limit = 200

  func run(on cluster: Cluster) async throws {
    try Problem.check(rows: limit)
    let now = TimeText.now()
    let (start, end) = try range(now: now)
    let jobs = try await JobName.resolve(ChoiceText.split(job), on: cluster)
    // Without --from, the period starts now according to the cluster's clock.
    var request = ForecastRequest(
      range: TimeRange(startTime: from == nil ? nil : start, endTime: end),
      filter: FilterText.all([filter, try hosts.term(), FilterText.any("job", jobs)]))
    let items = try await Listing<ForecastResponse.Item>(limit: limit) { size, token in
      (request.pageSize, request.pageToken) = (size, token)
      let page: ForecastResponse = try await cluster.read(Methods.ScheduleService.forecast, request)
      return (page.items, page.nextPageToken)
    }
    Printer(format: cluster.output).list(items.items, names: \.schedule) {
      ScheduleForecast.table($0, wide: $1, now: now)
    }
    if !items.isWhole {
      Terminal.printError(Listing<ForecastResponse.Item>.notice(items.items.count, "first", "-n"))
    } else if cluster.output == .table || cluster.output == .wide {
      let count = NumberText.count(UInt64(items.items.count), "scheduled run")
      Terminal.printError("\(count) until \(TimeText.moment(end, now: now))")
    }
  }

  func range(now: Instant) throws(Problem) -> (start: Instant, end: Instant) {
    let start = try MomentText.local(.future, now: now).read(from ?? "now", "--from").local
    // A day's name is relative to now; a duration or a time of day is relative to the start.
    let isName = until.allSatisfy(\.isLetter)
    let end = try MomentText.local(.future, now: isName ? now : start)
      .read(until, "--until", isEnd: true).local
    try Problem.check(from: start, from == nil ? "now" : "--from", until: end)
    return (start, end)
  }

  static func table(_ items: [ForecastResponse.Item], wide: Bool, now: Instant) -> Table {
    var table = Table(
      [
        .init("TIME"), .init("IN", .right), .init("JOB"), .init("SCHEDULE"),
        .init("USUAL DURATION", .right),
      ]
        + (wide ? [.init("ZONE"), .init("UTC")] : []) + [.init("NOTE")],
      width: wide ? nil : Terminal.width)
    for item in items {
      let due = item.dueTime ?? now
      let cells = [
        TimeText.moment(due, now: now), TimeText.duration(due - now), item.job, item.schedule,
        item.usualDuration.map(TimeText.duration) ?? "–",
      ]
      table.add(
        cells + (wide ? [item.zone, TimeText.utc(due)] : []) + [item.note])
    }
    return table
  }
}

struct ScheduleSkip: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "skip", abstract: "Skip upcoming runs of a schedule.",
    discussion: """
      Skips the next run, unless you select runs with --next or --at. Later runs are not \
      affected. Use --undo to restore skipped runs.

      Examples:
        clusterctl schedule skip nightly
        clusterctl schedule skip nightly --at 2027-12-24T02:30 2027-12-25T02:30
        clusterctl schedule skip nightly --undo
      """)

  @OptionGroup var global: GlobalOptions
  @Argument(help: "The schedule: its ID, its name, or JOB/NAME.", completion: Completion.schedules)
  var schedule: String
  @Option(help: ArgumentHelp("Skip this many upcoming runs (default: 1).", valueName: "count"))
  var next: UInt32?
  @Option(
    parsing: .upToNextOption,
    help: ArgumentHelp(
      """
      Skip the runs scheduled at these times, which are in the schedule's time zone unless they \
      have Z or an offset.
      """,
      valueName: "time"))
  var at: [String] = []
  @Flag(help: "Restore skipped runs. Without --next or --at, restores all of them.")
  var undo = false

  func run(on cluster: Cluster) async throws {
    guard next == nil || at.isEmpty else {
      throw Problem("--next and --at cannot be used together", status: .usage)
    }
    guard next != 0 else {
      throw Problem(
        "--next must be at least 1", hint: "to stop skipping runs, use --undo", status: .usage)
    }
    var request = SkipDueTimesRequest(
      schedule: schedule, count: next ?? (at.isEmpty && !undo ? 1 : 0), undo: undo)
    if !at.isEmpty {
      let stored: Schedule = try await cluster.read(
        Methods.ScheduleService.getSchedule, GetScheduleRequest(schedule: schedule))
      let moments = try await MomentText.inZone(stored.zone, .future, on: cluster)
      for text in at {
        request.dueTimes.append(
          try await moments.read(text, "--at").resolved(in: stored.zone, on: cluster))
      }
    }
    let changed: Schedule = try await cluster.write(Methods.ScheduleService.skipDueTimes, request)
    Printer(format: cluster.output).object(changed, name: changed.id) {
      let name = "schedule \(changed.name) of \(changed.job)"
      guard let skipped = ScheduleSkip.text(changed, now: TimeText.now()) else {
        return ["\(name) will not skip any runs"]
      }
      let undo = "clusterctl schedule skip \(changed.job)/\(changed.name) --undo"
      return ["\(name) will skip \(skipped)", "to undo: \(undo)"]
    }
  }

  /// Describes the runs that a schedule will skip. Returns nil if there are none.
  static func text(_ schedule: Schedule, now: Instant) -> String? {
    var parts: [String] = []
    if schedule.skipNext > 0 {
      let first = schedule.nextRunTime.map { TimeText.moment($0, now: now) }
      parts.append(
        schedule.skipNext == 1
          ? "the next run" + (first.map { " (\($0))" } ?? "")
          : "the next \(schedule.skipNext) runs" + (first.map { " (starting \($0))" } ?? ""))
    }
    let times = schedule.skippedTimes
    parts += times.prefix(10).map { TimeText.moment($0, now: now) }
    if times.count > 10 { parts.append("and \(times.count - 10) more") }
    return parts.isEmpty ? nil : parts.joined(separator: ", ")
  }
}
