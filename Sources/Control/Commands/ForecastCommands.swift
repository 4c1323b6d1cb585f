internal import ArgumentParser
internal import Messages
internal import Units

struct ScheduleForecast: WatchableCommand {
  static let configuration = CommandConfiguration(
    commandName: "forecast", abstract: "List what will run, soonest first, and how long it takes.",
    discussion: """
      Examples:
        clusterctl schedule forecast --until tomorrow
        clusterctl schedule forecast --from 22:00 --until 06:00 --job report
      """)

  @OptionGroup var watching: WatchOption
  @OptionGroup var global: GlobalOptions
  @Option(help: "A span from now, 22:00, or a time (local unless it has Z or an offset).")
  var from: String?
  @Option(help: "A span or a time of day after the start, a time, or the end of today or tomorrow.")
  var until = "24h"
  @Option(help: "Only of this job; may be repeated.", completion: Completion.jobs)
  var job: [String] = []
  @Option(help: "Only of schedules that match (AIP-160).") var filter = ""
  @Option(name: [.customShort("n"), .long], help: "The most due times to list, from 1.")
  var limit = 200

  func run(on cluster: Cluster) async throws {
    try Problem.check(rows: limit)
    let now = TimeText.now()
    let (start, end) = try range(now: now)
    let jobs = try await JobName.resolve(ChoiceText.split(job), on: cluster)
    // Without --from, the cluster's clock says when now is.
    var request = ForecastRequest(
      range: TimeRange(startTime: from == nil ? nil : start, endTime: end),
      filter: FilterText.all([filter, FilterText.any("job", jobs)]))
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
      let count = NumberText.count(UInt64(items.items.count), "due time")
      Terminal.printError("\(count) until \(TimeText.moment(end, now: now))")
    }
  }

  func range(now: Instant) throws(Problem) -> (start: Instant, end: Instant) {
    let start = try MomentText.local(.future, now: now).read(from ?? "now", "--from").local
    // The name of a day counts from now, a span or a time of day from the start.
    let isName = until.allSatisfy(\.isLetter)
    let end = try MomentText.local(.future, now: isName ? now : start)
      .read(until, "--until", isEnd: true).local
    try Problem.check(from: start, from == nil ? "now" : "--from", until: end)
    return (start, end)
  }

  static func table(_ items: [ForecastResponse.Item], wide: Bool, now: Instant) -> Table {
    var table = Table(
      [
        .init("DUE"), .init("IN", .right), .init("JOB"), .init("SCHEDULE"),
        .init("USUALLY", .right),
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
    commandName: "skip", abstract: "Leave out coming due times of a schedule, or take that back.",
    discussion: """
      Examples:
        clusterctl schedule skip nightly
        clusterctl schedule skip nightly --at 2027-12-24T02:30 2027-12-25T02:30
        clusterctl schedule skip nightly --undo
      """)

  @OptionGroup var global: GlobalOptions
  @Argument(help: "Id, name, or job/name.", completion: Completion.schedules)
  var schedule: String
  @Option(help: ArgumentHelp("The next so many due times (default: 1).", valueName: "count"))
  var next: UInt32?
  @Option(
    parsing: .upToNextOption,
    help: ArgumentHelp(
      "These due times: in the schedule's zone, unless they have Z or an offset.",
      valueName: "time"))
  var at: [String] = []
  @Flag(help: "Let them run after all; without --next and --at, all that are skipped.")
  var undo = false

  func run(on cluster: Cluster) async throws {
    guard next == nil || at.isEmpty else {
      throw Problem("give one of --next and --at, not both", status: .usage)
    }
    guard next != 0 else {
      throw Problem("--next 0 is no due time", hint: "to skip nothing: --undo", status: .usage)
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
        return ["\(name) skips nothing"]
      }
      let undo = "clusterctl schedule skip \(changed.job)/\(changed.name) --undo"
      return ["\(name) skips \(skipped)", "to take that back: \(undo)"]
    }
  }

  /// What a schedule will leave out; nil if nothing.
  static func text(_ schedule: Schedule, now: Instant) -> String? {
    var parts: [String] = []
    if schedule.skipNext > 0 {
      let first = schedule.nextRunTime.map { TimeText.moment($0, now: now) }
      parts.append(
        schedule.skipNext == 1
          ? "the next due time" + (first.map { " (\($0))" } ?? "")
          : "the next \(schedule.skipNext) due times" + (first.map { " (from \($0))" } ?? ""))
    }
    let times = schedule.skippedTimes
    parts += times.prefix(10).map { TimeText.moment($0, now: now) }
    if times.count > 10 { parts.append("and \(times.count - 10) more") }
    return parts.isEmpty ? nil : parts.joined(separator: ", ")
  }
}
