internal import ArgumentParser
internal import Messages
internal import Units

struct ScheduleCommand: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "schedule", abstract: "Manage schedules, which define when jobs run.",
    subcommands: [
      ScheduleList.self, ScheduleGet.self, ScheduleCreate.self, ScheduleUpdate.self,
      SchedulePause.self, ScheduleResume.self, ScheduleTrigger.self, ScheduleDelete.self,
    ],
    groupedSubcommands: [
      CommandGroup(
        name: "Upcoming runs",
        subcommands: [SchedulePreview.self, ScheduleForecast.self, ScheduleSkip.self]),
      CommandGroup(
        name: "Past runs",
        subcommands: [
          ScheduleTimes.self, ScheduleBackfill.self, ScheduleDismiss.self, ScheduleSkips.self,
        ]),
    ], defaultSubcommand: ScheduleList.self, aliases: ["schedules"])
}

enum ScheduleText {
  static func timing(_ schedule: Schedule) -> String {
    switch schedule.timing {
    case .cron(let text): text
    case .interval(let interval): words(interval)
    case .atTime(let time): "once at \(time)"
    case nil: ""
    }
  }

  /// Returns `every 10 minutes` for 600 seconds, matching the cluster's wording in a preview.
  private static func words(_ interval: Interval) -> String {
    let larger: [Interval.Unit: (size: UInt32, unit: Interval.Unit)] = [
      .second: (60, .minute), .minute: (60, .hour), .day: (7, .week), .month: (12, .year),
    ]
    var (count, unit) = (interval.every, interval.unit)
    while let next = larger[unit], count % next.size == 0 {
      (count, unit) = (count / next.size, next.unit)
    }
    let name = unit.protoName?.lowercased() ?? ""
    return count == 1 ? "every \(name)" : "every \(count) \(name)s"
  }

  /// Returns the next scheduled time, marked if that run will be skipped.
  static func next(_ time: Instant?, isSkipped: Bool, now: Instant) -> String? {
    time.map { TimeText.moment($0, now: now) + (isSkipped ? " (skipped)" : "") }
  }

  static func end(of pause: Pause?) -> String {
    if pause?.permanent == true { return " permanently" }
    return pause?.untilTime.map { " until \(TimeText.minute($0))" } ?? ""
  }

  /// The fields that `lines` formats itself. All other fields are shown with their labels.
  private static let ownLines: Set = [
    "name", "job", "cron", "interval.every", "interval.unit", "at_time", "zone", "enabled",
    "description", "exclusions",
  ]

  static func lines(_ schedule: Schedule, disabledJobs: Set<String> = []) -> [String] {
    var lines = table([schedule], wide: true, disabledJobs: disabledJobs).lines
    if !schedule.description.isEmpty { lines.append(schedule.description) }
    lines += FieldValues(of: schedule).lines(of: ScheduleOptions.type, except: ownLines)
    lines += FieldLine.windows("exclusions", schedule.exclusions)
    if let pause = schedule.pause {
      let note = pause.note.isEmpty ? "" : ": \(pause.note)"
      lines.append(
        FieldLine.text("paused", "by \(People.name(pause.author))\(end(of: pause))\(note)"))
    }
    if let text = ScheduleSkip.text(schedule, now: TimeText.now()) { lines.append("skips \(text)") }
    if let advice = owed(schedule) { lines.append(advice) }
    return lines + schedule.warnings.map { "warning: \($0)" }
  }

  /// Returns the names of disabled jobs, whose scheduled runs are skipped although their schedules
  /// report a next run. Only tables show this, and a job that cannot be read counts as enabled.
  static func disabledJobs(of schedules: [Schedule], on cluster: Cluster) async -> Set<String> {
    guard cluster.output == .table || cluster.output == .wide, let first = schedules.first else {
      return []
    }
    let jobs = try? await Listing<Job>(limit: 5_000) { size, token in
      if schedules.allSatisfy({ $0.job == first.job }) {
        let job: Job = try await cluster.read(
          Methods.JobService.getJob, GetJobRequest(job: first.job))
        return ([job], "")
      }
      let page: ListJobsResponse = try await cluster.read(
        Methods.JobService.listJobs, ListJobsRequest(pageSize: size, pageToken: token))
      return (page.jobs, page.nextPageToken)
    }
    let all: [Job] = jobs?.items ?? []
    return Set(all.filter { $0.enabled == false || $0.isModuleDisabled }.map(\.name))
  }

  static func table(_ schedules: [Schedule], wide: Bool, disabledJobs: Set<String> = []) -> Table {
    let now = TimeText.now()
    var table = Table(
      [
        .init("SCHEDULE"), .init("JOB"), .init("WHEN"), .init("ZONE"), .init("NEXT"), .init("LAST"),
        .init("RUNS", .right), .init("SKIPS", .right), .init("MISSED", .right), .init("STATE"),
      ] + (wide ? [.init("ID")] : []), width: Terminal.width)
    // The times are in this machine's zone, which need not be the schedule's zone beside them.
    func zoned(_ time: Instant?) -> String {
      time.map { "\(TimeText.moment($0, now: now)) \(TimeText.zone(at: $0))" } ?? "–"
    }
    for schedule in schedules {
      let isStuck = schedule.nextRunTime == nil && !schedule.warnings.isEmpty
      let isJobDisabled = disabledJobs.contains(schedule.job)
      let nextRun = isJobDisabled ? nil : schedule.nextRunTime
      let activity = isJobDisabled ? "job disabled" : isStuck ? "stuck" : "active"
      let state =
        schedule.pause != nil
        ? "paused" : !(schedule.enabled ?? true) ? "disabled" : activity
      table.add(
        [
          schedule.name, schedule.job, timing(schedule), schedule.zone,
          zoned(nextRun) + (nextRun != nil && schedule.nextRunSkipped ? " (skipped)" : ""),
          zoned(schedule.lastRunTime), "\(schedule.runs)",
          "\(schedule.skips)", "\(schedule.missed)", state,
        ] + (wide ? [schedule.id] : []))
    }
    return table
  }
}

struct ScheduleList: ListCommand {
  static let configuration = CommandConfiguration(
    commandName: "list", abstract: "List schedules with their next and last runs.",
    discussion: """
      Examples:
        clusterctl schedule list
        clusterctl schedule list --job sync-inventory
      """, aliases: ["ls"])

  @OptionGroup var listing: ListOptions
  @OptionGroup var global: GlobalOptions
  @Option(help: "Show only the schedules of this job.", completion: Completion.jobs) var job = ""
  @OptionGroup var hosts: HostFilterOption
  @Option(help: "Show only schedules that match this filter, such as 'paused = true'.") var filter =
    ""

  func run(on cluster: Cluster) async throws {
    let filter = FilterText.all([self.filter, try hosts.term()])
    let schedules = try await Listing<Schedule>(limit: listing.limit, filter: filter) {
      size, token in
      let page: ListSchedulesResponse = try await cluster.read(
        Methods.ScheduleService.listSchedules,
        ListSchedulesRequest(pageSize: size, pageToken: token, filter: filter, job: job))
      return (page.schedules, page.nextPageToken)
    }
    let disabled = await ScheduleText.disabledJobs(of: schedules.items, on: cluster)
    Printer(format: cluster.output).list(schedules.items, names: \.id) {
      ScheduleText.table($0, wide: $1, disabledJobs: disabled)
    }
    schedules.reportTruncation("-n")
  }
}

struct ScheduleGet: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "get", abstract: "Show a schedule and its settings.",
    discussion: """
      Examples:
        clusterctl schedule get sync-inventory/default
        clusterctl schedule get nightly -o json
      """, aliases: ["show"])

  @OptionGroup var global: GlobalOptions
  @Argument(help: "The schedule, as JOB/NAME, NAME or its ID.", completion: Completion.schedules)
  var schedule: String

  func run(on cluster: Cluster) async throws {
    let found: Schedule = try await cluster.read(
      Methods.ScheduleService.getSchedule, GetScheduleRequest(schedule: schedule))
    let disabled = await ScheduleText.disabledJobs(of: [found], on: cluster)
    Printer(format: cluster.output).object(found, name: found.id) {
      ScheduleText.lines(found, disabledJobs: disabled)
    }
  }
}

struct ScheduleCreate: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "create", abstract: "Create a schedule for a job.",
    discussion: """
      Examples:
        clusterctl schedule create nightly --job report --cron '30 2 * * *' --zone Europe/Berlin
        clusterctl schedule create often --job report --every 90s --overlap skip
        clusterctl schedule create weekly --job restart --cron '0 4 * * 0' service=db
      """)

  @OptionGroup var global: GlobalOptions
  @Argument(help: "The name of the schedule, which must be unique within its job.") var name: String
  @Argument(help: ParameterFlags.valueHelp) var parameters: [String] = []
  @Option(help: "The job to run.", completion: Completion.jobs) var job: String
  @OptionGroup var settings: FieldFlags<ScheduleOptions>
  @Flag(help: "Validate the definition without creating anything.") var dryRun = false

  func validate() throws { try ParameterFlags.check(parameters) }

  func definition(time: GivenFields.ReadTime) async throws -> Schedule {
    try await settings.given.schedule(["name": .text(name), "job": .text(job)], time: time)
  }

  func run(on cluster: Cluster) async throws {
    var schedule = try await definition(
      time: ScheduleOptions.time(in: settings.given["zone"] ?? "", on: cluster))
    schedule.payload = try await ParameterFlags.payload(
      schedule.payload, adding: parameters, job: job, on: cluster)
    let made: Schedule = try await cluster.write(
      Methods.ScheduleService.createSchedule,
      CreateScheduleRequest(schedule: schedule, validateOnly: dryRun))
    let meaning = await ScheduleMeaning.text(made, on: cluster)
    Printer(format: cluster.output).object(made, name: made.id) {
      [
        dryRun
          ? "schedule \(made.name) of \(made.job) would be created"
          : "schedule \(made.name) of \(made.job) created (\(made.id))"
      ] + (meaning.map { ["it runs \($0)"] } ?? [])
    }
  }
}

struct SchedulePreview: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "preview",
    abstract: "Show the next scheduled times, including the effects of daylight saving time.",
    discussion: """
      Examples:
        clusterctl schedule preview --cron '30 2 * * *' --zone Europe/Berlin --after 2027-03-27 -n 3
        clusterctl schedule preview sync-inventory/default
      """)

  @OptionGroup var global: GlobalOptions
  @Argument(
    help: "An existing schedule, as JOB/NAME, NAME or its ID.", completion: Completion.schedules)
  var schedule: String?
  @Option(name: [.long, .customLong("schedule")], help: "A cron expression to preview.") var cron:
    String?
  @Option(
    help: ArgumentHelp("An interval to preview, such as 90s, 6h, 1d or 1mo.", valueName: "interval")
  ) var every: String?
  @Option(
    name: .zone, help: "The time zone, such as Europe/Berlin. Default: UTC.",
    completion: Completion.zones) var zone = ""
  @Option(
    help: ArgumentHelp(
      """
      Start after this time, which is in the schedule's time zone unless it has Z or an offset. \
      Default: now.
      """, valueName: "time"))
  var after: String?
  @Option(
    name: [.short, .customLong("limit"), .customLong("count")],
    help: ArgumentHelp("The number of scheduled times to show.", valueName: "n")) var n: UInt32 = 5

  func run(on cluster: Cluster) async throws {
    // A schedule name takes precedence over an expression.
    guard schedule != nil || (cron == nil) != (every == nil) else {
      throw Problem("give a schedule name, or exactly one of --cron and --every", status: .usage)
    }
    var request = PreviewScheduleRequest(count: n)
    var zone = zone
    if let schedule {
      request.schedule = schedule
      if after != nil {
        let stored: Schedule = try await cluster.read(
          Methods.ScheduleService.getSchedule, GetScheduleRequest(schedule: schedule))
        zone = stored.zone
      }
    } else {
      var definition = Schedule(zone: zone)
      definition.timing =
        try every.map { .interval(try Timing.interval(every: $0)) }
        ?? .cron(Timing.trimmed(cron ?? ""))
      request.definition = definition
    }
    if let after {
      guard let time = DurationText.moment(after, now: TimeText.now()) else {
        throw Problem(
          "--after: invalid time '\(after)'",
          hint: "use a date or a time, such as 2027-03-27 or 2027-03-27T02:30", status: .usage)
      }
      request.afterTime = try await time.resolved(in: zone, on: cluster)
    }
    let preview: PreviewScheduleResponse = try await cluster.read(
      Methods.ScheduleService.previewSchedule, request)
    Printer(format: cluster.output).object(preview, name: preview.words) {
      let width = preview.items.map(\.local.count).max() ?? 0
      return ["\"\(preview.words)\""] + preview.warnings.map { "warning: \($0)" }
        + preview.items.map { item in
          let utc = item.dueTime.map { utcClock($0) } ?? ""
          let padding = String(repeating: " ", count: width - item.local.count)
          return "  \(item.local)\(padding) (\(utc) UTC)"
            + (item.note.isEmpty ? "" : "   \(item.note)")
        }
    }
  }

  /// Formats a time as `01:30`, with seconds if they are not zero.
  private func utcClock(_ time: Instant) -> String {
    let clock = time.description.dropFirst(11)
    return String(clock.prefix(time.seconds % 60 == 0 ? 5 : 8))
  }
}

struct SchedulePause: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "pause", abstract: "Pause a schedule until a given time, or until it is resumed.",
    discussion: """
      Examples:
        clusterctl schedule pause nightly --note 'stocktaking'
        clusterctl schedule pause sync-inventory/default --for 2h
      """)

  @OptionGroup var global: GlobalOptions
  @Argument(help: "The schedule, as JOB/NAME, NAME or its ID.", completion: Completion.schedules)
  var schedule: String
  @OptionGroup var pause: PauseOptions
  @OptionGroup var stop: PermanenceOption

  func run(on cluster: Cluster) async throws {
    let paused: Schedule = try await cluster.write(
      Methods.ScheduleService.pauseSchedule,
      PauseScheduleRequest(
        schedule: schedule, note: pause.note,
        untilTime: try pause.end(),
        permanent: stop.permanent))
    Printer(format: cluster.output).object(paused, name: paused.id) {
      ["schedule \(paused.name) of \(paused.job) paused\(ScheduleText.end(of: paused.pause))"]
    }
  }
}

struct ScheduleResume: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "resume",
    abstract: "Resume a schedule. The times during the pause do not run.",
    discussion: """
      Examples:
        clusterctl schedule resume nightly
        clusterctl schedule resume sync-inventory/default
      """)

  @OptionGroup var global: GlobalOptions
  @Argument(help: "The schedule, as JOB/NAME, NAME or its ID.", completion: Completion.schedules)
  var schedule: String

  func run(on cluster: Cluster) async throws {
    let resumed: Schedule = try await cluster.write(
      Methods.ScheduleService.resumeSchedule, ResumeScheduleRequest(schedule: schedule))
    Printer(format: cluster.output).object(resumed, name: resumed.id) {
      ["schedule \(resumed.name) of \(resumed.job) resumed"]
        + [ScheduleText.owed(resumed)].compactMap { $0 }
    }
  }
}

struct ScheduleDelete: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "delete", abstract: "Delete a schedule, but keep its executions.",
    discussion: """
      Examples:
        clusterctl schedule delete nightly --yes
        clusterctl schedule delete report/nightly --yes
      """, aliases: ["rm"])

  @OptionGroup var global: GlobalOptions
  @OptionGroup var confirmation: Confirmation
  @Argument(help: "The schedule, as JOB/NAME, NAME or its ID.", completion: Completion.schedules)
  var schedule: String

  func run(on cluster: Cluster) async throws {
    var (owned, owed): (Job?, UInt64) = (nil, 0)
    do {
      let stored: Schedule = try await cluster.read(
        Methods.ScheduleService.getSchedule, GetScheduleRequest(schedule: schedule))
      let job: Job = try await cluster.read(
        Methods.JobService.getJob, GetJobRequest(job: stored.job))
      (owned, owed) = (job.owner.isEmpty ? nil : job, stored.owedTimes)
    } catch let problem as Problem where problem.status == .missing {
      // The deletion itself reports what is missing.
    }
    let loss = owed == 0 ? "" : ", and give up its \(NumberText.count(owed, "owed time"))"
    try confirmation.ask("delete schedule \(schedule)\(loss)")
    let _: Empty = try await cluster.write(
      Methods.ScheduleService.deleteSchedule, DeleteScheduleRequest(schedule: schedule))
    Terminal.print("schedule \(schedule) deleted")
    guard let owned else { return }
    Terminal.warn([
      """
      job '\(owned.name)' is defined in the files or code of '\(owned.owner)': if they contain this \
      schedule, the next sync or apply creates it again
      """
    ])
  }
}
