package import Messages
import Units

/// Validates schedule messages. Cron expressions are validated by
/// `Services`, because this module cannot parse them. A schedule with an invalid expression never
/// becomes due, and reports the problem.
package enum ScheduleValidation {
  static let maxExpressionBytes = 256
  /// The maximum number of calendars that one schedule may use.
  static let maxCalendars = 8
  package static let maxBuffered = 1_000

  /// Checks the schedule named `default`, if the job defines one.
  package static func check(scheduleOf job: Job, _ path: String) throws(Refusal) {
    if job.schedule.isEmpty { return }
    try Bounds.check(text: job.schedule, "\(path).schedule", maxExpressionBytes)
    try Bounds.check(text: job.zone, "\(path).zone", 255)
  }

  package static func check(_ message: Schedule, payloadLimit: UInt64 = .max, _ path: String)
    throws(Refusal)
  {
    if !message.name.isEmpty, let refusal = Names.refuse(message.name, "\(path).name") {
      throw refusal
    }
    _ = try expression(of: message, path)
    try Bounds.check(text: message.zone, "\(path).zone", 255)
    try Bounds.check(text: message.description, "\(path).description")
    try Bounds.check(labels: message.labels, "\(path).labels")
    if let end = message.endTime, end != .epoch, end < message.startTime ?? .epoch {
      throw .endsBeforeStart("\(path).end_time")
    }
    if case .unrecognized(let value) = message.overlap {
      throw .unknownValue("\(path).overlap", value: value)
    }
    if case .unrecognized(let value) = message.catchUp {
      throw .unknownValue("\(path).catch_up", value: value)
    }
    guard message.catchUpLimit <= 200 else {
      throw .outOfRange(
        "\(path).catch_up_limit", value: Int64(message.catchUpLimit), minimum: 0, maximum: 200)
    }
    _ = try Bounds.check(span: message.catchUpWindow, "\(path).catch_up_window", .hours(24 * 366))
    _ = try Bounds.check(span: message.lateness, "\(path).lateness", .hours(24))
    guard message.bufferLimit <= UInt32(maxBuffered) else {
      throw .outOfRange(
        "\(path).buffer_limit", value: Int64(message.bufferLimit), minimum: 0,
        maximum: Int64(maxBuffered))
    }
    guard UInt64(message.payload.count) <= payloadLimit else {
      throw .tooLarge(
        "\(path).payload", bytes: UInt64(message.payload.count), maximum: payloadLimit)
    }
    try Bounds.check(text: message.contentType, "\(path).content_type", 255)
    _ = try Bounds.check(span: message.jitter, "\(path).jitter", .hours(24))
    _ = try Bounds.check(span: message.spread, "\(path).spread", .hours(24))
    if !message.exclusions.isEmpty || !message.calendars.isEmpty || message.pauseOnFailure
      || !message.queue.isEmpty || message.priority != 0
    {
      try FieldTable.schedule.check(message, path, at: MachineVersion.newest.rawValue)
    }
  }

  /// Returns the schedule's timing as an expression, which is empty for a one-shot schedule.
  package static func expression(of message: Schedule, _ path: String = "") throws(Refusal)
    -> String
  {
    switch message.timing {
    case nil:
      throw .noTiming(path)
    case .cron(let expression):
      guard !expression.isEmpty else {
        throw .emptyExpression("\(path).cron")
      }
      try Bounds.check(text: expression, "\(path).cron", maxExpressionBytes)
      return expression
    case .interval(let interval):
      guard interval.every > 0 else {
        throw .outOfRange(
          "\(path).interval.every", value: 0, minimum: 1, maximum: Int64(UInt32.max))
      }
      guard let unit = interval.unit.ending else {
        throw .unknownValue("\(path).interval.unit", value: interval.unit.rawValue)
      }
      return "@every \(interval.every)\(unit)"
    case .atTime: return ""
    }
  }

  /// Returns `base` with the fields in `mask` copied from `new`, or all of `new` if the mask is
  /// empty.
  package static func merge(
    _ base: Schedule, _ new: Schedule, _ mask: [String], at version: UInt32
  ) throws(Refusal) -> Schedule {
    try FieldTable.schedule.merge(
      base, new, mask, keys: ["name", "job"], of: .schedule, at: version)
  }
}
