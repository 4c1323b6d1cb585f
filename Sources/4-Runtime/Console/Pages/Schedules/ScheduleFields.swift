import Messages
import Units

/// The form fields for a schedule's complete definition.
struct ScheduleFields: Sendable {
  private typealias Row = FormRow<Schedule>

  private static let overlaps: KeyValuePairs<Schedule.Overlap, String> = [
    .skip: "Skip the new run", .allow: "Run both", .bufferOne: "Queue one run",
    .bufferAll: "Queue every run", .cancelOther: "Cancel the previous run, then start",
    .terminateOther: "Terminate the previous run",
  ]
  private static let catchUps: KeyValuePairs<Schedule.CatchUp, String> = [
    .latest: "Run once", .each: "Run every missed time", .nothing: "Record it, but do not run",
  ]
  private static let anchor = "interval.anchor_time"
  private static let shownPrefix = "_shown."
  private static let limitsTitle = "Start, end and jitter"

  private static let overlap = Row.choice(
    "overlap", \.overlap, "overlap", "If the previous run is still active", overlaps, usual: .skip)
  private static let limits: [Row] = [
    .number("max_runs", \.maxRuns, "max-runs", "Max number of runs"),
    .duration(
      "jitter", \.jitter, "jitter", "Jitter",
      hint: "Delays each run by a random amount up to this duration."),
    .duration(
      "spread", \.spread, "spread", "Spread",
      hint: "Delays all runs by the same amount, up to this duration."),
  ]
  private static let policies: [Row] = [
    .choice(
      "catch_up", \.catchUp, "catch-up", "If runs were missed", catchUps, usual: .latest),
    .duration(
      "lateness", \.lateness, "lateness", "Count as missed after",
      hint: "Default: the cluster setting."),
    .duration(
      "catch_up_window", \.catchUpWindow, "catch-up-window", "Catch-up window",
      hint:
        "After an outage of the cluster, older times need a backfill. Default: the cluster setting."
    ),
    .number(
      "catch_up_limit", \.catchUpLimit, "catch-up-limit", "Max catch-up runs",
      hint: "Applies to “Run every missed time”."
    ),
    .number(
      "buffer_limit", \.bufferLimit, "buffer-limit", "Max queued runs",
      hint: "Applies to “Queue every run” and “Run every missed time”."),
  ]
  private static let exclusions: [Row] = [
    Row.lines(
      "calendars", \.calendars, "calendar", "Calendars",
      hint: """
        Enter one calendar name per line. The schedule does not run on the days in these \
        calendars.
        """, text: { $0 },
      parse: { $0.trimmed }
    ).repeated(clearedBy: "no-calendars"),
    .windows("exclusions", \.exclusions, "exclude", "Excluded times"),
  ]
  private static let contents: [Row] = [
    .text("content_type", \.contentType, "content-type", "Content type", hint: "Default: JSON."),
    .text("queue", \.queue, "queue", "Queue", hint: "Default: the job's queue."),
    .number(
      "priority", \.priority, "priority", "Priority",
      hint: "From 1 (highest) to 9 (lowest). Default: the job's priority."),
    .flag(
      "pause_on_failure", \.pauseOnFailure, "pause-on-failure",
      "Pause the schedule when a run fails"),
    .text("description", \.description, "description", "Description", .lines(2)),
    .labels("labels", \.labels, "label", "Labels", hint: "Enter one KEY=VALUE per line."),
    .flag("enabled", \.isEnabled, "enable", "Enabled"),
  ]

  static func label(of value: Schedule.Overlap) -> String {
    overlaps.first { $0.key == value }?.value ?? value.word
  }

  static func label(of value: Schedule.CatchUp) -> String {
    catchUps.first { $0.key == value }?.value ?? value.word
  }

  let base: Schedule
  var input = PayloadInput()

  private var rows: [Row] {
    Self.limits.under(Self.limitsTitle) + Self.policies.under("Missed and queued runs")
      + Self.exclusions.under("Holidays and exclusions")
      + Self.contents.under("Other settings")
  }

  var fields: [Field] {
    func moment(_ name: String, _ label: String, _ time: Instant?, hint: String = "") -> Field {
      Field(name, label, .moment, FormValues.text(of: time), hint: hint)
    }
    var timing = CronFields.fields(cron: base.expression, zone: base.zone)
    timing.insert(
      moment(
        "at_time", "Run once at", base.onceTime, hint: "Use this instead of a cron expression."),
      at: 1)
    let range = [
      moment("start_time", "Start time", base.startTime),
      moment("end_time", "End time", base.endTime),
      moment(
        Self.anchor, "Interval anchor", base.anchorTime,
        hint: "An @every interval is counted from this time."),
    ]
    let shown = (range + [timing[1]]).map { Field.hidden(Self.shownPrefix + $0.name, $0.initial) }
    let payload = input.fields.map { field in
      var field = field.under("Parameters and payload")
      // The fields of a new schedule are replaced when the user chooses another job.
      (field.opensGroup, field.isPinned) = (input.link != nil, base.id.isEmpty)
      return field
    }
    let first = shown + timing + [Self.overlap.field(base)]
    return first + payload + range.map { $0.under(Self.limitsTitle) }
      + rows.map { $0.field(base) }
  }

  /// Returns the schedule that the form describes, and the paths at which it differs from `base`.
  func read(_ values: FormValues) throws(Failure) -> (schedule: Schedule, mask: [String]) {
    let rows = rows + [Self.overlap]
    var schedule = try rows.read(values, into: base)
    schedule.zone = values.text("zone")
    schedule.timing = try timing(values)
    schedule.startTime = try moment("start_time", base.startTime, values)
    schedule.endTime = try moment("end_time", base.endTime, values)
    var mask = values.changed.filter((rows.map(\.path) + ["zone"]).contains)
    if input.isChanged(values) {
      schedule.payload = try input.payload(values)
      mask.append("payload")
    }
    if schedule.startTime != base.startTime { mask.append("start_time") }
    if schedule.endTime != base.endTime { mask.append("end_time") }
    if schedule.timing != base.timing {
      mask.append(
        schedule.onceTime != nil ? "at_time" : schedule.anchorTime != nil ? "interval" : "cron")
    }
    return (schedule, mask)
  }

  func command(_ start: CLICommand, _ values: FormValues) -> CLICommand {
    guard let (schedule, mask) = try? read(values) else { return start }
    var command = start
    if base.id.isEmpty || schedule.timing != base.timing {
      command = command.option("at", schedule.onceTime?.stamp ?? "")
      if let anchor = schedule.anchorTime {
        command = command.option("every", String(schedule.expression.trimmingPrefix("@every ")))
          .option("anchor", anchor.stamp)
      } else {
        command = command.option("cron", schedule.expression)
      }
    }
    let options = [
      ("zone", "zone", schedule.zone), ("start_time", "start", schedule.startTime?.stamp ?? ""),
      ("end_time", "end", schedule.endTime?.stamp ?? ""),
      ("payload", "payload", input.shown(values)),
      ("overlap", "overlap", schedule.overlap.word.lowercased().replacing("_", with: "-")),
    ]
    for (path, flag, value) in options where mask.contains(path) {
      command = command.option(named: flag, value)
    }
    return rows.command(command, values)
  }

  /// Reads a time field. The browser sends even an unchanged time in another zone, so the time is
  /// compared with the value that the form showed. An unchanged field keeps the stored value, even
  /// if another user has changed it in the meantime.
  private func moment(_ name: String, _ old: Instant?, _ values: FormValues) throws(Failure)
    -> Instant?
  {
    let time = try values.moment(name)
    return FormValues.text(of: time) == values[Self.shownPrefix + name] ? old : time
  }

  private func timing(_ values: FormValues) throws(Failure) -> Schedule.Timing? {
    let text = values.text("cron")
    if let once = try moment("at_time", base.onceTime, values) {
      guard text.isEmpty else {
        throw .field(
          "at_time", .fieldInvalid, "enter either a time or a cron expression, not both")
      }
      return .atTime(once)
    }
    guard !text.isEmpty else {
      throw .field("cron", .fieldInvalid, "enter a cron expression, or a time for a single run")
    }
    let anchor = try moment(Self.anchor, base.anchorTime, values)
    if text == base.expression.trimmed, anchor == base.anchorTime { return base.timing }
    // Replacing an interval with a cron expression also removes its anchor.
    guard let anchor, text.hasPrefix("@every") || anchor != base.anchorTime else {
      return .cron(text)
    }
    let duration = text.trimmingPrefix("@every ")
    guard let count = UInt32(duration.prefix(while: \.isNumber)),
      let unit = ScheduleWords.units.first(where: { $0.value == duration.drop(while: \.isNumber) })?
        .key
    else {
      throw .field(
        Self.anchor, .fieldInvalid,
        "an anchor requires an interval with a single unit, such as @every 90m")
    }
    return .interval(Interval(every: count, unit: unit, anchorTime: anchor))
  }
}

extension Schedule {
  fileprivate var isEnabled: Bool {
    get { enabled != false }
    set { enabled = newValue }
  }

  var onceTime: Instant? { if case .atTime(let time) = timing { time } else { nil } }

  var anchorTime: Instant? {
    if case .interval(let interval) = timing { interval.anchorTime } else { nil }
  }
}
