import Messages
import Units

/// Validates schedule messages and converts them to definitions. Cron expressions are validated by
/// `Services`, because this module cannot parse them. A schedule with an invalid expression never
/// becomes due, and reports the problem.
enum ScheduleValidation {
  static let maxExpressionBytes = 256

  /// Returns the schedule named `default` that a job defines, or nil if the job defines none.
  static func ofJob(_ job: Job, _ path: String) throws(Refusal) -> ScheduleState? {
    if job.schedule.isEmpty { return nil }
    var schedule = ScheduleState()
    try Bounds.check(text: job.schedule, "\(path).schedule", maxExpressionBytes)
    try Bounds.check(text: job.zone, "\(path).zone", 255)
    schedule.expression = job.schedule
    schedule.zone = job.zone.isEmpty ? "UTC" : job.zone
    return schedule
  }

  static func definition(_ message: Schedule, _ settings: MachineSettings, _ path: String)
    throws(Refusal) -> ScheduleState
  {
    var schedule = ScheduleState()
    if !message.name.isEmpty {
      if let refusal = Names.refuse(message.name, "\(path).name") { throw refusal }
      schedule.name = message.name
    }
    try read(message.timing, "\(path)", into: &schedule)
    try Bounds.check(text: message.zone, "\(path).zone", 255)
    try Bounds.check(text: message.description, "\(path).description")
    try Bounds.check(labels: message.labels, "\(path).labels")
    schedule.zone = message.zone.isEmpty ? "UTC" : message.zone
    schedule.isEnabled = message.enabled ?? true
    schedule.start = message.startTime ?? .epoch
    schedule.end = message.endTime ?? .epoch
    if schedule.end != .epoch && schedule.end < schedule.start {
      throw .endsBeforeStart("\(path).end_time")
    }
    schedule.overlap = try overlap(message.overlap, "\(path).overlap") ?? .skip
    switch message.catchUp {
    case .unspecified, .latest: schedule.catchUp = .latest
    case .each: schedule.catchUp = .all
    case .nothing: schedule.catchUp = .none
    case .unrecognized(let value):
      throw .unknownValue("\(path).catch_up", value: value)
    }
    guard message.catchUpLimit <= 200 else {
      throw .outOfRange(
        "\(path).catch_up_limit", value: Int64(message.catchUpLimit), minimum: 0, maximum: 200)
    }
    schedule.catchUpLimit = message.catchUpLimit == 0 ? 100 : message.catchUpLimit
    let year = TimeSpan.hours(24 * 366)
    schedule.catchUpWindow =
      try Bounds.check(span: message.catchUpWindow, "\(path).catch_up_window", year)
      ?? .milliseconds(Int64(settings.catchUpWindow))
    schedule.lateness =
      try Bounds.check(span: message.lateness, "\(path).lateness", .hours(24))
      ?? .milliseconds(Int64(settings.lateness))
    guard message.bufferLimit <= UInt32(ScheduleState.maxBuffered) else {
      throw .outOfRange(
        "\(path).buffer_limit", value: Int64(message.bufferLimit), minimum: 0,
        maximum: Int64(ScheduleState.maxBuffered))
    }
    schedule.bufferLimit = message.bufferLimit == 0 ? 1_000 : message.bufferLimit
    schedule.runs = message.maxRuns
    guard UInt64(message.payload.count) <= settings.payloadLimit else {
      throw .tooLarge(
        "\(path).payload", bytes: UInt64(message.payload.count), maximum: settings.payloadLimit)
    }
    schedule.payload = message.payload
    try Bounds.check(text: message.contentType, "\(path).content_type", 255)
    schedule.contentType = message.contentType
    schedule.jitter = try Bounds.check(span: message.jitter, "\(path).jitter", .hours(24)) ?? .zero
    schedule.spread = try Bounds.check(span: message.spread, "\(path).spread", .hours(24)) ?? .zero
    schedule.options = ScheduleState.Options(message)
    if schedule.storedOptions != nil {
      try FieldTable.schedule.check(message, path, at: StateMachine.newestVersion)
    }
    schedule.resource = stored(message).encoded()
    return schedule
  }

  /// Returns the schedule's timing as an expression, which is empty for a one-shot schedule.
  static func expression(of message: Schedule) throws(Refusal) -> String {
    var schedule = ScheduleState()
    try read(message.timing, "", into: &schedule)
    return schedule.expression
  }

  private static func read(
    _ timing: Schedule.Timing?, _ path: String, into schedule: inout ScheduleState
  ) throws(Refusal) {
    switch timing {
    case nil:
      throw .noTiming(path)
    case .cron(let expression):
      guard !expression.isEmpty else {
        throw .emptyExpression("\(path).cron")
      }
      try Bounds.check(text: expression, "\(path).cron", maxExpressionBytes)
      schedule.expression = expression
    case .interval(let interval):
      guard interval.every > 0 else {
        throw .outOfRange(
          "\(path).interval.every", value: 0, minimum: 1, maximum: Int64(UInt32.max))
      }
      guard let unit = interval.unit.ending else {
        throw .unknownValue("\(path).interval.unit", value: interval.unit.rawValue)
      }
      schedule.expression = "@every \(interval.every)\(unit)"
      schedule.anchor = interval.anchorTime ?? .epoch
    case .atTime(let time): schedule.once = time
    }
  }

  static func overlap(
    _ value: Schedule.Overlap, _ field: String
  ) throws(Refusal) -> OverlapPolicy? {
    switch value {
    case .unspecified: return nil
    case .allow: return .allow
    case .skip: return .skip
    case .bufferOne: return .bufferOne
    case .bufferAll: return .bufferAll
    case .cancelOther: return .cancelOther
    case .terminateOther: return .terminateOther
    case .unrecognized(let value):
      throw .unknownValue(field, value: value)
    }
  }

  /// Returns a copy of the message with only the fields that `ScheduleState` does not store
  /// separately.
  static func stored(_ schedule: Schedule) -> Schedule {
    var plain = Schedule()
    plain.description = schedule.description
    plain.labels = schedule.labels
    plain.timing = schedule.timing
    ScheduleState.Options(schedule).fill(&plain)
    return plain
  }

  /// Returns `base` with the fields in `mask` copied from `new`, or all of `new` if the mask is
  /// empty.
  static func merge(
    _ base: Schedule, _ new: Schedule, _ mask: [String], at version: UInt32
  ) throws(Refusal) -> Schedule {
    try FieldTable.schedule.merge(
      base, new, mask, keys: ["name", "job"], of: .schedule, at: version)
  }
}
