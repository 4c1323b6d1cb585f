internal import ArgumentParser
internal import Messages
internal import Units

/// The flags of `schedule create` and `schedule update`, with one row for each field.
enum ScheduleOptions: FlagTable {
  static let type = MessageType(Schedule.self)

  static let rows: [FlagRow] = [
    FlagRow(
      "cron", "cron", "Run on this cron expression, which has five fields, or six with seconds.",
      valueName: "cron"
    ) { ["cron": .text(Timing.trimmed($0[0]))] }.alsoNamed("schedule"),
    FlagRow(
      "interval.every", "every", "Run at this interval, such as 90s, 6h, 1d or 1mo.",
      valueName: "interval"
    ) { try ShortForm.every($0[0]) },
    FlagRow(
      "interval.anchor_time", "anchor",
      """
      With --every: a scheduled time from which the intervals are counted. Default: the \
      schedule's start or creation time.
      """),
    FlagRow(
      "at_time", "at",
      """
      Run once at this time, such as 2027-03-28T02:30. The time is in the schedule's time zone \
      unless it has Z or an offset.
      """
    ),
    FlagRow(
      "zone", "zone", "The time zone, such as Europe/Berlin. Default: UTC.", valueName: "zone"),
    FlagRow("start_time", "start", "Do not run before this time."),
    FlagRow("end_time", "end", "Do not run after this time."),
    FlagRow(
      "calendars", "calendar", "Do not run on the days of this calendar. Can be repeated.",
      valueName: "name", completion: Calendar.completion, clearFlag: "no-calendars"),
    .windows("exclusions", "exclude", "A time window in which the schedule does not run"),
    FlagRow("pause_on_failure", "pause-on-failure", "Pause the schedule when a run fails."),
    FlagRow(
      "queue", "queue", "The queue for the runs. Default: the job's queue.", valueName: "queue",
      completion: Completion.queues),
    FlagRow(
      "priority", "priority",
      "The priority of the runs, from 1 (highest) to 9. Default: the job's priority."),
    FlagRow("max_runs", "max-runs", "The maximum number of runs; 0 means no limit."),
    FlagRow("jitter", "jitter", "Delay each run by a random duration of up to this length."),
    FlagRow(
      "spread", "spread",
      """
      Delay every run by a fixed offset of up to this length. The offset is derived from the schedule's \
      ID, so that schedules with the same times do not all start at once.
      """),
    FlagRow(
      "overlap", "overlap",
      "What to do during the previous run, or another run with the same values. Default: skip."),
    FlagRow(
      "buffer_limit", "buffer-limit",
      "With '--catch-up each': the maximum number of runs that wait for their turn. Default: 1000."
    ),
    FlagRow(
      "lateness", "lateness",
      """
      Count a run as missed if the cluster cannot create it within this long after its scheduled time. \
      Default: the cluster's setting.
      """),
    FlagRow(
      "catch_up", "catch-up",
      """
      Which times must still run after an outage, a drain or a failure. Default: latest.
      """),
    FlagRow(
      "catch_up_window", "catch-up-window",
      "After the cluster's outage, start no older time than this. Default: the cluster's setting."
    ),
    FlagRow(
      "catch_up_limit", "catch-up-limit",
      "With '--catch-up each': the maximum number of runs to start after an outage. Default: 100."),
    FlagRow(
      "content_type", "content-type", "The content type of the payload. Default: application/json.",
      valueName: "type"),
    FlagRow("payload", "payload", "The payload, as JSON, @FILE, or @- for standard input."),
    FlagRow("description", "description", "A description of the schedule."),
    FlagRow("enabled", "enable", "Enable or disable the schedule. Default: enabled."),
    FlagRow(
      "labels", "label", "A label for the schedule. Can be repeated.", clearFlag: "no-labels"),
  ]

  /// Returns the update mask. The cluster accepts only top-level fields in the mask of a schedule.
  static func mask(for paths: [String]) -> [String] {
    paths.map(\.topLevelField).reduce(into: []) { if !$0.contains($1) { $0.append($1) } }
  }

  /// Returns a parser for times in a schedule's time zone, which uses the cluster's zone data.
  static func time(in zone: String, on cluster: Cluster) -> GivenFields.ReadTime {
    { text, flag in
      try await MomentText.inZone(zone, .future, on: cluster).read(text, flag)
        .resolved(in: zone, on: cluster)
    }
  }
}

extension GivenFields {
  /// Returns the schedule that results from applying the given flags to `values`. A new timing
  /// replaces the old one.
  func schedule(_ values: FieldValues, time: ReadTime) async throws -> Schedule {
    let typed = ["cron", "interval.every", "at_time"].filter { self[$0] != nil }
    let kept = values.filter { path, _ in
      guard let new = typed.first, Timing.fields.contains(path.topLevelField) else {
        return true
      }
      return path.topLevelField == new.topLevelField
    }
    let hasTiming = Timing.fields.contains { timing in
      values.keys.contains { $0.isOrIsIn(timing) }
    }
    guard typed.count == 1 || typed.isEmpty && hasTiming else {
      throw Problem(
        "use exactly one of --cron, --every and --at (\(typed.count) given)", status: .usage)
    }
    let all = try await applied(to: kept, time: time)
    guard self["interval.anchor_time"] == nil || all["interval.every"] != nil else {
      throw Problem("--anchor requires a schedule with --every", status: .usage)
    }
    return try all.message()
  }
}

struct ScheduleUpdate: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "update",
    abstract: "Change the given settings of a schedule.",
    discussion: """
      An empty value, such as --end '', resets a setting to its default. Times are in the \
      schedule's time zone, unless they have Z or an offset.

      Examples:
        clusterctl schedule update nightly --cron '0 3 * * *' --zone Europe/Berlin
        clusterctl schedule update report/often --every 5m --overlap buffer-one --dry-run
      """)

  @OptionGroup var global: GlobalOptions
  @Argument(help: "The schedule, as JOB/NAME, NAME or its ID.", completion: Completion.schedules)
  var schedule: String
  @Argument(help: ParameterFlags.valueHelp) var parameters: [String] = []
  @OptionGroup var settings: FieldFlags<Updating<ScheduleOptions>>
  @Flag(help: "Validate the change without applying it.") var dryRun = false

  func validate() throws { try ParameterFlags.check(parameters) }

  func run(on cluster: Cluster) async throws {
    let stored: Schedule = try await cluster.read(
      Methods.ScheduleService.getSchedule, GetScheduleRequest(schedule: schedule))
    var request = try await request(
      for: stored,
      time: ScheduleOptions.time(in: settings.given["zone"] ?? stored.zone, on: cluster)
    )
    let payload = try await ParameterFlags.payload(
      request.schedule?.payload ?? [], adding: parameters, job: stored.job, on: cluster)
    request.schedule?.payload = payload
    let changed: Schedule = try await cluster.write(Methods.ScheduleService.updateSchedule, request)
    let moves = request.updateMask.contains {
      ["zone", "calendars", "exclusions"].contains($0) || Timing.fields.contains($0)
    }
    let meaning = moves ? await ScheduleMeaning.text(changed, on: cluster) : nil
    let name = "schedule \(changed.name) of \(changed.job)"
    let fields = request.updateMask.joined(separator: ", ")
    Printer(format: cluster.output).object(changed, name: changed.id) {
      let outcome =
        dryRun
        ? "would be updated: \(fields)"
        : changed.version == stored.version
          ? "unchanged" : "updated to version \(changed.version): \(fields)"
      return ["\(name) \(outcome)"] + (meaning.map { ["it runs \($0)"] } ?? [])
    }
  }

  func request(
    for stored: Schedule, time: GivenFields.ReadTime
  ) async throws -> UpdateScheduleRequest {
    let mask = ScheduleOptions.mask(
      for: settings.given.paths + (parameters.isEmpty ? [] : ["payload"]))
    // An empty mask would replace the whole definition.
    guard !mask.isEmpty else {
      throw Problem(
        "no settings to change were given",
        hint: "run 'clusterctl schedule update --help' to see the settings", status: .usage)
    }
    var schedule = try await settings.given.schedule(FieldValues(of: stored), time: time)
    // The id distinguishes this schedule from a later one with the same name.
    schedule.id = stored.id
    return UpdateScheduleRequest(
      schedule: schedule, updateMask: mask, expectedVersion: stored.version, validateOnly: dryRun)
  }
}
