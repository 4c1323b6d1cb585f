internal import ArgumentParser
internal import Messages
internal import Units

/// A period of a schedule's past, whose times are read in the schedule's zone.
struct PastRangeOptions: ParsableArguments {
  @Option(
    name: [.long, .customLong("since")],
    help: ArgumentHelp(
      "The start of the range (inclusive), as a time or a duration ago, such as 7d.",
      valueName: "time"))
  var from: String?
  @Option(help: ArgumentHelp("The end of the range (exclusive). Default: now.", valueName: "time"))
  var until: String?

  var isEmpty: Bool { from == nil && until == nil }

  /// - Returns: the range, and its description for a question.
  func read(in zone: String, on cluster: Cluster) async throws -> (range: TimeRange, words: String)
  {
    let moments = try await MomentText.inZone(zone, .past, on: cluster)
    let end = try await moments.read(until ?? "now", "--until").resolved(in: zone, on: cluster)
    let words = "until \(TimeText.utc(min(end, moments.now)))"
    guard let from else { return (TimeRange(endTime: end), words) }
    let start = try await moments.read(from, "--from").resolved(in: zone, on: cluster)
    guard until != nil || start <= end else {
      throw Problem(
        "--from: \(TimeText.utc(start)) is in the future",
        hint: "use a time before \(TimeText.utc(moments.now))", status: .usage)
    }
    try Problem.check(from: start, "--from", until: end)
    return (TimeRange(startTime: start, endTime: end), "from \(TimeText.utc(start)) \(words)")
  }
}

struct ScheduleTimes: ListCommand {
  static let configuration = CommandConfiguration(
    commandName: "times", abstract: "List what has become of each scheduled time, newest first.",
    discussion: """
      A time is open, done, failed, missed, skipped or dismissed. Times are in the schedule's time zone.

      Examples:
        clusterctl schedule times report
        clusterctl schedule times report/nightly --owed
        clusterctl schedule times report/nightly --from 2027-03-01 --state failed,missed
      """)

  @OptionGroup var listing: ListOptions
  @OptionGroup var global: GlobalOptions
  @Argument(
    help: "A job, for all its schedules, or one schedule, as JOB/NAME, NAME or its ID.",
    completion: Completion.schedules) var schedule: String
  @OptionGroup var period: PastRangeOptions
  @Option(
    help: ArgumentHelp(
      "Show only the times in these states, separated by commas.", valueName: "states"),
    completion: Completion.choices(ScheduledTimes.State.self)) var state = ""
  @Flag(help: "Show only the times that are still owed.") var owed = false

  func run(on cluster: Cluster) async throws {
    let states: [ScheduledTimes.State] = try state.split(separator: ",").map {
      try ChoiceText.read(String($0), "state")
    }
    var (rows, names, footer) = ([ScheduledTimes](), [String](), [String]())
    for stored in try await schedules(on: cluster) {
      let range = period.isEmpty ? nil : try await period.read(in: stored.zone, on: cluster).range
      var unknown: [TimeRange] = []
      let found = try await Listing<ScheduledTimes>(limit: listing.limit) { size, token in
        let page: ListScheduledTimesResponse = try await cluster.read(
          Methods.ScheduleService.listScheduledTimes,
          ListScheduledTimesRequest(
            pageSize: size, pageToken: token, schedule: stored.id, range: range, states: states,
            owedOnly: owed))
        if token.isEmpty { unknown = page.unknown }
        return (page.times, page.nextPageToken)
      }
      found.reportTruncation("-n")
      rows += found.items
      names += found.items.map { _ in stored.name }
      let path = "\(stored.job)/\(stored.name)"
      if let end = unknown.last?.endTime, !owed {
        footer.append("\(path) may have had times before \(TimeText.utc(end)) that are not listed")
      }
      if let advice = ScheduleText.owed(stored) { footer.append(advice) }
    }
    Printer(format: cluster.output).list(rows, names: \.localFirst, footer: footer) { rows, _ in
      var table = Table([
        .init("SCHEDULE"), .init("FIRST"), .init("LAST"), .init("COUNT", .right), .init("STATE"),
        .init("OWED"), .init("REASON"), .init("EXECUTION"),
      ])
      for (row, name) in zip(rows, names) {
        table.add([
          name, row.localFirst.replacing(".000000", with: ""),
          row.count == 1 ? "" : row.localLast.replacing(".000000", with: ""),
          NumberText.grouped(row.count), row.state.protoName?.lowercased() ?? "",
          !row.owed ? "" : row.queued ? "queued" : "yes", row.reason, row.execution,
        ])
      }
      return table
    }
  }

  private func schedules(on cluster: Cluster) async throws -> [Schedule] {
    if !schedule.isEmpty, !schedule.contains("/") {
      let own = try? await Listing<Schedule>(limit: 5_000) { size, token in
        let page: ListSchedulesResponse = try await cluster.read(
          Methods.ScheduleService.listSchedules,
          ListSchedulesRequest(pageSize: size, pageToken: token, job: schedule))
        return (page.schedules, page.nextPageToken)
      }
      if let own, !own.items.isEmpty { return own.items.sorted { $0.name < $1.name } }
    }
    let one: Schedule = try await cluster.read(
      Methods.ScheduleService.getSchedule, GetScheduleRequest(schedule: schedule))
    return [one]
  }
}

struct ScheduleDismiss: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "dismiss", abstract: "Give up the failed and missed times of a schedule.",
    discussion: """
      The times are no longer owed, and their dead letters are discarded. Times are in the schedule's time \
      zone, unless they have Z or an offset.

      Examples:
        clusterctl schedule dismiss report/nightly
        clusterctl schedule dismiss report/nightly --from 2027-03-01 --until 2027-03-08 --yes
      """)

  @OptionGroup var global: GlobalOptions
  @OptionGroup var confirmation: Confirmation
  @Argument(help: "The schedule, as JOB/NAME, NAME or its ID.", completion: Completion.schedules)
  var schedule: String
  @OptionGroup var period: PastRangeOptions
  @Flag(help: "Count the times without dismissing them.") var dryRun = false

  func run(on cluster: Cluster) async throws {
    let stored: Schedule = try await cluster.read(
      Methods.ScheduleService.getSchedule, GetScheduleRequest(schedule: schedule))
    let (range, words) = try await period.read(in: stored.zone, on: cluster)
    func dismiss(isDryRun: Bool) async throws -> (DismissScheduledTimesResponse, String) {
      let answer: DismissScheduledTimesResponse = try await cluster.write(
        Methods.ScheduleService.dismissScheduledTimes,
        DismissScheduledTimesRequest(schedule: stored.id, range: range, validateOnly: isDryRun))
      let times = NumberText.count(answer.count, "failed or missed time")
      return (answer, "\(times) of \(stored.job)/\(stored.name), \(words)")
    }
    let (printer, (plan, planned)) = (
      Printer(format: cluster.output), try await dismiss(isDryRun: true)
    )
    guard !dryRun, plan.count > 0 else {
      return printer.object(plan, name: "") {
        [dryRun ? "this would dismiss \(planned)" : "nothing to do: \(planned)"]
      }
    }
    try confirmation.ask("dismiss \(planned)")
    let (answer, done) = try await dismiss(isDryRun: false)
    printer.object(answer, name: "") { ["dismissed \(done)"] }
  }
}

extension ScheduleText {
  /// Says what to do about the times that a schedule owes, if there are any.
  static func owed(_ schedule: Schedule) -> String? {
    // The times in the buffer start by themselves.
    guard schedule.owedTimes > schedule.buffered else { return nil }
    let path = "\(schedule.job)/\(schedule.name)"
    return """
      \(path) owes \(NumberText.count(schedule.owedTimes, "time")): run what is owed with \
      'clusterctl schedule backfill \(path) --owed', or give it up with 'clusterctl schedule dismiss \(path)'
      """
  }
}
