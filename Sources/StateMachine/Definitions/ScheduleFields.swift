import Messages
import Units

typealias ScheduleField = DefinitionField<Schedule>

extension FieldTable<Schedule> {
  /// Every field of a schedule that an update may change; see `FieldTable.job`.
  static let schedule = FieldTable(timing + policies + contents + options)

  private static let day = TimeSpan.hours(24)

  private static let timing: [ScheduleField] = [
    timing(
      "cron", \.cron,
      .init(
        "cron", .optional(.text(max: ScheduleValidation.maxExpressionBytes)), "`every` or `at`",
        "a cron expression")),
    timing(
      "interval", \.interval,
      .init("every", .interval, "`cron` or `at`", "counted from `anchorTime` or `startTime`")),
    timing("at_time", \.atTime, .init("at", .time, "`cron` or `every`", "once")),
    ScheduleField(
      "zone", \.zone,
      manifest: .init("timezone", .text(max: 255), "the job's", "in which it is read")),
    ScheduleField(
      "enabled", \.enabled, manifest: .init("enabled", .optional(.flag), "true", "whether it fires")
    ),
    ScheduleField(
      "start_time", \.startTime,
      manifest: .init("startTime", .time, "none", "no due time is earlier")),
    ScheduleField(
      "end_time", \.endTime, manifest: .init("endTime", .time, "none", "no due time is later")),
    ScheduleField(
      "max_runs", \.maxRuns,
      manifest: .init("maxRuns", .number(0...(1 << 50)), "0", "the most runs; 0 is no limit")),
    ScheduleField(
      "jitter", \.jitter,
      manifest: .init("jitter", .duration(max: day), "none", "each run is later by up to this")),
    ScheduleField(
      "spread", \.spread,
      manifest: .init(
        "spread", .duration(max: day), "none", "all due times are later by the same part of this")),
  ]

  private static let policies: [ScheduleField] = [
    ScheduleField(
      "overlap", \.overlap,
      manifest: .init("overlap", .choice, "skip", "if an earlier run has not ended")),
    ScheduleField(
      "buffer_limit", \.bufferLimit,
      manifest: .init(
        "bufferLimit", .number(1...Int64(ScheduleState.maxBuffered)), "1000",
        "the most due times that `buffer-all` holds")),
    ScheduleField(
      "lateness", \.lateness,
      manifest: .init(
        "lateness", .durationOrZero(max: day), "the cluster's",
        "a due time that is decided later is missed")),
    ScheduleField(
      "catch_up", \.catchUp,
      manifest: .init("catchUp", .choice, "latest", "which missed due times run")),
    ScheduleField(
      "catch_up_window", \.catchUpWindow,
      manifest: .init(
        "catchUpWindow", .durationOrZero(max: day * 366), "the cluster's",
        "older ones never run")),
    ScheduleField(
      "catch_up_limit", \.catchUpLimit,
      manifest: .init("catchUpLimit", .number(1...200), "100", "the most that `each` runs")),
  ]

  private static let contents: [ScheduleField] = [
    ScheduleField(
      "payload", \.payload,
      manifest: .init(
        "payload", .json(max: Manifest.maxBytes), "none",
        "of each run; a text if `contentType` is not JSON")),
    ScheduleField(
      "content_type", \.contentType,
      manifest: .init("contentType", .text(max: 255), "JSON", "of the payload")),
    ScheduleField(
      "description", \.description,
      manifest: .init("description", .text(max: Bounds.text), "none", "for people")),
    ScheduleField(
      "labels", \.labels, manifest: .init("labels", .labels, "none", "by which lists find it")),
  ]

  private static let options: [ScheduleField] = [
    ScheduleField(
      "calendars", \.calendars, since: .v9,
      manifest: .init(
        "calendars", .texts, "none",
        "the [calendars](../guides/schedules.md#calendars-and-windows) on whose days it does not fire"
      ),
      check: checkCalendars),
    ScheduleField(
      "exclusions", \.exclusions, since: .v9,
      manifest: .init("exclusions", .windows, "none", "windows in which it does not fire"),
      check: WindowCheck.check),
    ScheduleField(
      "pause_on_failure", \.pauseOnFailure, since: .v9,
      manifest: .init("pauseOnFailure", .flag, "false", "whether a failed run pauses it")),
    ScheduleField(
      "queue", \.queue, since: .v9,
      manifest: .init("queue", .name, "the job's", "of its runs"),
      check: { name, field throws(Refusal) in
        if !name.isEmpty, let refusal = Names.refuse(name, field) { throw refusal }
      }),
    ScheduleField(
      "priority", \.priority, since: .v9,
      manifest: .init("priority", .number(1...9), "the job's", "of its runs"),
      check: { value, field throws(Refusal) in
        if value > 9 { throw .outOfRange(field, value: Int64(value), minimum: 1, maximum: 9) }
      }),
  ]

  private static func checkCalendars(_ names: [String], _ field: String) throws(Refusal) {
    guard names.count <= CalendarState.maxNamed else {
      throw .tooMany(field, count: names.count, maximum: CalendarState.maxNamed)
    }
    for (index, name) in names.enumerated() {
      if let refusal = Names.refuse(name, field) { throw refusal }
      if names[..<index].contains(name) { throw .givenTwice(field, name: name) }
    }
  }

  /// A schedule has one kind of timing, so a mask that names any of them replaces it.
  private static func timing<Value: Equatable & Sendable>(
    _ path: String, _ member: any WritableKeyPath<Schedule, Value> & Sendable,
    _ manifest: ManifestEntry<Value>
  ) -> ScheduleField {
    let field = ScheduleField(path, member, manifest: manifest)
    return ScheduleField(
      path: path, since: .v1, copy: { $1.timing = $0.timing }, isSame: field.isSame,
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
