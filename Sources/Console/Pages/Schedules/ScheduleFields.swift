import Messages
import Units

/// A schedule's whole definition as the fields of a form.
struct ScheduleFields: Sendable {
  private typealias Row = FormRow<Schedule>

  private static let overlaps: KeyValuePairs<Schedule.Overlap, String> = [
    .skip: "Skip the due time", .allow: "Run both", .bufferOne: "Run once afterwards",
    .bufferAll: "Run each afterwards", .cancelOther: "Cancel the other, then run",
    .terminateOther: "Terminate the other",
  ]
  private static let catchUps: KeyValuePairs<Schedule.CatchUp, String> = [
    .latest: "Run once for all", .each: "Run each", .nothing: "Only record it",
  ]
  private static let anchor = "interval.anchor_time"
  private static let shownPrefix = "_shown."
  private static let limitsTitle = "Start, end and jitter"

  private static let overlap = Row.choice(
    "overlap", \.overlap, "overlap", "If it is still running", overlaps, usual: .skip)
  private static let limits: [Row] = [
    .number("max_runs", \.maxRuns, "max-runs", "Runs at most"),
    .duration(
      "jitter", \.jitter, "jitter", "Jitter", hint: "Each run is later by a random part of this."),
    .duration(
      "spread", \.spread, "spread", "Spread", hint: "All runs are later by the same part of this."),
  ]
  private static let policies: [Row] = [
    .choice(
      "catch_up", \.catchUp, "catch-up", "If a due time was missed", catchUps, usual: .latest),
    .duration(
      "lateness", \.lateness, "lateness", "Missed after", hint: "Empty is the cluster's setting."),
    .duration(
      "catch_up_window", \.catchUpWindow, "catch-up-window", "Made up within",
      hint: "Older due times never run. Empty is the cluster's setting."),
    .number(
      "catch_up_limit", \.catchUpLimit, "catch-up-limit", "Made up at most", hint: "For “Run each”."
    ),
    .number(
      "buffer_limit", \.bufferLimit, "buffer-limit", "Waiting at most",
      hint: "For “Run each afterwards”."),
  ]
  private static let exclusions: [Row] = [
    Row.lines(
      "calendars", \.calendars, "calendar", "Calendars",
      hint: "Their names, one a line. It does not fire on their days.", text: { $0 },
      parse: { $0.trimmed }
    ).repeated(clearedBy: "no-calendars"),
    .windows("exclusions", \.exclusions, "exclude", "Excluded times"),
  ]
  private static let contents: [Row] = [
    .json("payload", \.payload, "payload", "Payload", 4),
    .text("content_type", \.contentType, "content-type", "Content type", hint: "Empty is JSON."),
    .text("queue", \.queue, "queue", "Queue", hint: "Empty is the job's."),
    .number("priority", \.priority, "priority", "Priority", hint: "1 to 9. Empty is the job's."),
    .flag("pause_on_failure", \.pauseOnFailure, "pause-on-failure", "Pause when a run fails"),
    .text("description", \.description, "description", "Description", .lines(2)),
    .labels("labels", \.labels, "label", "Labels", hint: "KEY=VALUE, one a line."),
    .flag("enabled", \.isEnabled, "enable", "Enabled"),
  ]

  static func label(of value: Schedule.Overlap) -> String {
    overlaps.first { $0.key == value }?.value ?? value.word
  }

  static func label(of value: Schedule.CatchUp) -> String {
    catchUps.first { $0.key == value }?.value ?? value.word
  }

  let base: Schedule

  /// Without what would not come back from a browser as it is.
  private var rows: [Row] {
    let contents = Self.contents.filter {
      ($0.path != "payload" || Payload(base.payload).text != nil)
        && ($0.path != "labels" || FormValues.canEdit(base.labels))
    }
    return Self.limits.under(Self.limitsTitle) + Self.policies.under("Missed and waiting due times")
      + Self.exclusions.under("Holidays and windows")
      + contents.under("Payload and more")
  }

  var fields: [Field] {
    func moment(_ name: String, _ label: String, _ time: Instant?, hint: String = "") -> Field {
      Field(name, label, .moment, FormValues.text(of: time), hint: hint)
    }
    var timing = CronFields.fields(cron: base.expression, zone: base.zone)
    timing.insert(
      moment("at_time", "Once at", base.onceTime, hint: "Instead of an expression."), at: 1)
    let range = [
      moment("start_time", "Not before", base.startTime),
      moment("end_time", "Not after", base.endTime),
      moment(
        Self.anchor, "Counted from", base.anchorTime, hint: "A due time of an @every expression."),
    ]
    let shown = (range + [timing[1]]).map { Field.hidden(Self.shownPrefix + $0.name, $0.initial) }
    return shown + timing + [Self.overlap.field(base)] + range.map { $0.under(Self.limitsTitle) }
      + rows.map { $0.field(base) }
  }

  /// The schedule as the form has it, and the paths in which it differs from `base`.
  func read(_ values: FormValues) throws(Failure) -> (schedule: Schedule, mask: [String]) {
    let rows = rows + [Self.overlap]
    var schedule = try rows.read(values, into: base)
    schedule.zone = values.text("zone")
    schedule.timing = try timing(values)
    schedule.startTime = try moment("start_time", base.startTime, values)
    schedule.endTime = try moment("end_time", base.endTime, values)
    var mask = values.changed.filter((rows.map(\.path) + ["zone"]).contains)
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
      ("overlap", "overlap", schedule.overlap.word.lowercased().replacing("_", with: "-")),
    ]
    for (path, flag, value) in options where mask.contains(path) {
      command = command.option(named: flag, value)
    }
    return rows.command(command, values)
  }

  /// A browser sends an untouched time in another zone, so it is compared with what the form began with.
  /// It then stays as it is stored, also if somebody else has changed it meanwhile.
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
          "at_time", .fieldInvalid, "give this or an expression, and leave the other empty")
      }
      return .atTime(once)
    }
    guard !text.isEmpty else {
      throw .field("cron", .fieldInvalid, "give an expression, or the time at which it runs once")
    }
    let anchor = try moment(Self.anchor, base.anchorTime, values)
    if text == base.expression.trimmed, anchor == base.anchorTime { return base.timing }
    // The anchor of an interval goes with it.
    guard let anchor, text.hasPrefix("@every") || anchor != base.anchorTime else {
      return .cron(text)
    }
    let duration = text.trimmingPrefix("@every ")
    guard let count = UInt32(duration.prefix(while: \.isNumber)),
      let unit = ScheduleWords.units.first(where: { $0.value == duration.drop(while: \.isNumber) })?
        .key
    else {
      throw .field(
        Self.anchor, .fieldInvalid, "it needs an interval with one unit, such as @every 90m")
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
