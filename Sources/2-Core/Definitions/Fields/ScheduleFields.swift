package import Messages
import Units

package typealias ScheduleField = DefinitionField<Schedule>

extension FieldTable<Schedule> {
  /// Every field of a schedule that an update may change; see `FieldTable.job`.
  package static let schedule = FieldTable(timing + policies + contents + options)

  private static let day = TimeSpan.hours(24)

  private static let timing: [ScheduleField] = [
    timing(
      "cron", \.cron,
      .init(
        "cron", .optional(.text(max: ScheduleValidation.maxExpressionBytes)), "none",
        "A cron expression. A schedule needs exactly one of `cron`, `every` and `at`.")),
    timing(
      "interval", \.interval,
      .init(
        "every", .interval, "none", "A fixed interval, counted from `anchorTime` or `startTime`.")),
    timing("at_time", \.atTime, .init("at", .time, "none", "The time of a single run.")),
    ScheduleField(
      "zone", \.zone,
      manifest: .init(
        "timezone", .text(max: 255), "UTC; in a manifest or job file, the job's time zone",
        "The IANA time zone of the schedule.")),
    ScheduleField(
      "enabled", \.enabled,
      manifest: .init("enabled", .optional(.flag), "true", "Whether the schedule starts runs.")
    ),
    ScheduleField(
      "start_time", \.startTime,
      manifest: .init("startTime", .time, "none", "No run is scheduled before this time.")),
    ScheduleField(
      "end_time", \.endTime,
      manifest: .init("endTime", .time, "none", "No run is scheduled after this time.")),
    ScheduleField(
      "max_runs", \.maxRuns,
      manifest: .init(
        "maxRuns", .number(0...(1 << 50)), "0", "The maximum number of runs; 0 means no limit.")),
    ScheduleField(
      "jitter", \.jitter,
      manifest: .init(
        "jitter", .duration(max: day), "none",
        "Delay each run by a random duration up to this value.")),
    ScheduleField(
      "spread", \.spread,
      manifest: .init(
        "spread", .duration(max: day), "none",
        """
        Delay all runs by one fixed offset of up to this value. The offset is derived from the \
        schedule's ID, so that schedules with the same times do not all start at once.
        """)),
  ]

  private static let policies: [ScheduleField] = [
    ScheduleField(
      "overlap", \.overlap,
      manifest: .init(
        "overlap", .choice, "skip",
        "What happens when a run is due during an earlier run, or another run with the same payload."
      )),
    ScheduleField(
      "buffer_limit", \.bufferLimit,
      manifest: .init(
        "bufferLimit", .number(1...Int64(ScheduleValidation.maxBuffered)), "1000",
        "The maximum number of runs that may wait for an earlier run if `overlap` is `buffer-all`.")
    ),
    ScheduleField(
      "lateness", \.lateness,
      manifest: .init(
        "lateness", .durationOrZero(max: day), "the cluster's setting",
        """
        A run counts as missed if the cluster processes it more than this long after its \
        scheduled time.
        """)),
    ScheduleField(
      "catch_up", \.catchUp,
      manifest: .init(
        "catchUp", .choice, "latest",
        "Which missed or failed times are owed: only the latest, each of them, or no missed one.")),
    ScheduleField(
      "catch_up_window", \.catchUpWindow,
      manifest: .init(
        "catchUpWindow", .durationOrZero(max: day * 366), "the cluster's setting",
        "After an outage of the cluster, older times do not start by themselves.")),
    ScheduleField(
      "catch_up_limit", \.catchUpLimit,
      manifest: .init(
        "catchUpLimit", .number(1...200), "100",
        "The maximum number of missed times that start by themselves if `catchUp` is `each`.")),
  ]

  private static let contents: [ScheduleField] = [
    ScheduleField(
      "payload", \.payload,
      manifest: .init(
        "payload", .json(max: Manifest.maxBytes), "none",
        "The payload of each run. In a manifest, it is a string if `contentType` is not JSON.")),
    ScheduleField(
      "content_type", \.contentType,
      manifest: .init("contentType", .text(max: 255), "JSON", "The content type of the payload.")),
    ScheduleField(
      "description", \.description,
      manifest: .init(
        "description", .text(max: Bounds.text), "none", "A description of the schedule.")),
    ScheduleField(
      "labels", \.labels,
      manifest: .init("labels", .labels, "none", "Labels for finding the schedule in lists.")),
  ]

  private static let options: [ScheduleField] = [
    ScheduleField(
      "calendars", \.calendars,
      manifest: .init(
        "calendars", .texts, "none",
        "Calendars that list the days on which no run starts."
      ),
      check: checkCalendars),
    ScheduleField(
      "exclusions", \.exclusions,
      manifest: .init("exclusions", .windows, "none", "Time windows in which no run starts."),
      check: WindowCheck.check),
    ScheduleField(
      "pause_on_failure", \.pauseOnFailure,
      manifest: .init("pauseOnFailure", .flag, "false", "Pause the schedule when a run fails.")),
    ScheduleField(
      "queue", \.queue,
      manifest: .init("queue", .name, "the job's queue", "The queue of the schedule's runs."),
      check: { name, field throws(Refusal) in
        if !name.isEmpty, let refusal = Names.refuse(name, field) { throw refusal }
      }),
    ScheduleField(
      "priority", \.priority,
      manifest: .init(
        "priority", .number(1...9), "the job's priority", "The priority of the schedule's runs."),
      check: { value, field throws(Refusal) in
        if value > 9 { throw .outOfRange(field, value: Int64(value), minimum: 1, maximum: 9) }
      }),
  ]

  private static func checkCalendars(_ names: [String], _ field: String) throws(Refusal) {
    guard names.count <= ScheduleValidation.maxCalendars else {
      throw .tooMany(field, count: names.count, maximum: ScheduleValidation.maxCalendars)
    }
    for (index, name) in names.enumerated() {
      if let refusal = Names.refuse(name, field) { throw refusal }
      if names[..<index].contains(name) { throw .givenTwice(field, name: name) }
    }
  }

  /// Describes one of the timing fields. A schedule has only one kind of timing, so an update mask
  /// that names any of these fields replaces the whole timing.
  private static func timing<Value: Equatable & Sendable>(
    _ path: String, _ member: any WritableKeyPath<Schedule, Value> & Sendable,
    _ manifest: ManifestEntry<Value>
  ) -> ScheduleField {
    let field = ScheduleField(path, member, manifest: manifest)
    return ScheduleField(
      path: path, since: field.since, copy: { $1.timing = $0.timing }, isSame: field.isSame,
      manifest: field.manifest)
  }
}

extension Schedule {
  fileprivate var cron: String? {
    get { if case .cron(let text) = timing { text } else { nil } }
    set { timing = newValue.map { .cron($0) } }
  }

  fileprivate var interval: Interval? {
    get { if case .interval(let interval) = timing { interval } else { nil } }
    set { timing = newValue.map { .interval($0) } }
  }

  fileprivate var atTime: Instant? {
    get { if case .atTime(let time) = timing { time } else { nil } }
    set { timing = newValue.map { .atTime($0) } }
  }
}
