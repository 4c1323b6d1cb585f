internal import ArgumentParser
internal import Messages
internal import Units

/// The flags of `schedule create` and `schedule update`: one row for each field.
enum ScheduleOptions: FlagTable {
  static let type = MessageType(Schedule.self)

  static let rows: [FlagRow] = [
    FlagRow(
      "cron", "cron", "A cron expression: five fields, or six with seconds.", valueName: "cron"
    ) { ["cron": .text(Timing.trimmed($0[0]))] },
    FlagRow("interval.every", "every", "An interval, as in 90s, 6h, 1d, 1mo.", valueName: "span") {
      var schedule = Schedule()
      schedule.timing = .interval(try Timing.interval(every: $0[0]))
      return FieldValues(of: schedule)
    },
    FlagRow(
      "interval.anchor_time", "anchor",
      "A due time of --every, from which the others follow (default: its start or creation)."),
    FlagRow(
      "at_time", "at",
      "One time, as in 2027-03-28T02:30: in the zone, unless it has Z or an offset."
    ),
    FlagRow("zone", "zone", "An IANA zone (default: UTC).", valueName: "zone"),
    FlagRow("start_time", "start", "Nothing is due before this time."),
    FlagRow("end_time", "end", "Nothing is due after this time."),
    FlagRow(
      "calendars", "calendar", "It does not fire on the days of this calendar; may be repeated.",
      valueName: "name", completion: Calendar.completion, clearFlag: "no-calendars"),
    .windows("exclusions", "exclude", "A time in which it does not fire"),
    FlagRow("pause_on_failure", "pause-on-failure", "Whether a failed run pauses it."),
    FlagRow(
      "queue", "queue", "Of its runs (default: the job's).", valueName: "queue",
      completion: Completion.queues),
    FlagRow("priority", "priority", "Of its runs, 1 to 9 (default: the job's)."),
    FlagRow("max_runs", "max-runs", "The most runs; 0 is no limit."),
    FlagRow("jitter", "jitter", "Each run is later by a random part of this."),
    FlagRow("spread", "spread", "Each due time is later by the same part of this."),
    FlagRow("overlap", "overlap", "For a due time while an execution is live (default: skip)."),
    FlagRow(
      "buffer_limit", "buffer-limit", "The most due times that buffer-all holds (default: 1000)."),
    FlagRow(
      "lateness", "lateness",
      "A due time that is decided later than this is missed (default: the cluster's setting)."),
    FlagRow("catch_up", "catch-up", "Which missed due times run (default: latest)."),
    FlagRow(
      "catch_up_window", "catch-up-window",
      "Older due times are never made up (default: the cluster's setting)."),
    FlagRow(
      "catch_up_limit", "catch-up-limit", "The most due times that 'each' makes up (default: 100)."),
    FlagRow(
      "content_type", "content-type", "Of the payload (default: application/json).",
      valueName: "type"),
    FlagRow("payload", "payload", "JSON, or @file."),
    FlagRow("description", "description", "What it is for."),
    FlagRow("enabled", "enable", "Whether it fires; a new schedule is enabled."),
    FlagRow("labels", "label", "A label of the schedule; may be repeated.", clearFlag: "no-labels"),
  ]

  /// The members of the `oneof`, of which a schedule has one.
  static let timings = ["cron", "interval", "at_time"]

  /// The cluster takes only top-level fields of a schedule in a mask.
  static func mask(for paths: [String]) -> [String] {
    paths.map(\.topLevelField).reduce(into: []) { if !$0.contains($1) { $0.append($1) } }
  }

  /// Reads times in a schedule's zone, by the cluster's zone data.
  static func time(in zone: String, on cluster: Cluster) -> GivenFields.ReadTime {
    { text, flag in
      try await MomentText.inZone(zone, .future, on: cluster).read(text, flag)
        .resolved(in: zone, on: cluster)
    }
  }
}

extension GivenFields {
  /// The schedule that has `values` and what was typed. A new timing replaces the old one.
  func schedule(_ values: FieldValues, time: ReadTime) async throws -> Schedule {
    let typed = ["cron", "interval.every", "at_time"].filter { self[$0] != nil }
    let kept = values.filter { path, _ in
      guard let new = typed.first, ScheduleOptions.timings.contains(path.topLevelField) else {
        return true
      }
      return path.topLevelField == new.topLevelField
    }
    let hasTiming = ScheduleOptions.timings.contains { timing in
      values.keys.contains { $0.isOrIsIn(timing) }
    }
    guard typed.count == 1 || typed.isEmpty && hasTiming else {
      throw Problem(
        "give exactly one of --cron, --every and --at, not \(typed.count)", status: .usage)
    }
    let all = try await applied(to: kept, time: time)
    guard self["interval.anchor_time"] == nil || all["interval.every"] != nil else {
      throw Problem("--anchor is for a schedule with --every", status: .usage)
    }
    return try all.message()
  }
}

struct ScheduleUpdate: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "update",
    abstract: "Change the settings of a schedule that are given; the others stay.",
    discussion: """
      An empty value, as in --end '', puts a setting back to its default. Times are in the schedule's
      zone, unless they have Z or an offset.

      Examples:
        clusterctl schedule update nightly --cron '0 3 * * *' --zone Europe/Berlin
        clusterctl schedule update report/often --every 5m --overlap buffer-one --dry-run
      """)

  @OptionGroup var global: GlobalOptions
  @Argument(help: "Id, name, or job/name.", completion: Completion.schedules)
  var schedule: String
  @OptionGroup var settings: FieldFlags<Updating<ScheduleOptions>>
  @Flag(help: "Check the schedule, and change nothing.") var dryRun = false

  func run(on cluster: Cluster) async throws {
    let stored: Schedule = try await cluster.read(
      Methods.ScheduleService.getSchedule, GetScheduleRequest(schedule: schedule))
    let request = try await request(
      for: stored,
      time: ScheduleOptions.time(in: settings.given["zone"] ?? stored.zone, on: cluster)
    )
    let changed: Schedule = try await cluster.write(Methods.ScheduleService.updateSchedule, request)
    let moves = request.updateMask.contains {
      ["zone", "calendars", "exclusions"].contains($0) || ScheduleOptions.timings.contains($0)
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
    let mask = ScheduleOptions.mask(for: settings.given.paths)
    // An empty mask would replace the whole definition.
    guard !mask.isEmpty else {
      throw Problem(
        "no setting is given", hint: "see clusterctl schedule update --help", status: .usage)
    }
    var schedule = try await settings.given.schedule(FieldValues(of: stored), time: time)
    // The id tells it from a later schedule of that name.
    schedule.id = stored.id
    return UpdateScheduleRequest(
      schedule: schedule, updateMask: mask, expectedVersion: stored.version, validateOnly: dryRun)
  }
}
