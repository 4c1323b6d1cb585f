internal import Cron
internal import Messages
internal import Node
internal import StateMachine
internal import Units

/// Checks JSON, cron expressions and zones before a write is proposed. Apply reads only its entry
/// and replicated memory, and has neither the time nor the means for that. Usable on any thread.
struct Checks: Sendable {
  private let zones: ZoneBundle?
  let version: UInt32

  init(_ node: Node) {
    zones = node.zones
    version = node.machineVersion
  }

  // MARK: JSON

  /// Payloads and the like are JSON unless their content type says otherwise.
  static func json(
    _ bytes: Bytes, _ contentType: String, at field: @autoclosure () -> String
  ) throws(Failure) {
    guard !bytes.isEmpty, contentType.isEmpty || contentType == "application/json" else { return }
    do {
      try JSON.validate(bytes)
    } catch {
      throw Failure.field(field(), .jsonSyntax, Checks.sentence(error, in: bytes))
    }
  }

  /// Describes what is wrong with a text, or with its encoding if that is the cause.
  static func sentence(_ error: JSON.SyntaxError, in bytes: Bytes) -> String {
    guard error.offset < 2, let text = try? TextFileDecoder.utf8(bytes), text != bytes else {
      return "\(error)"
    }
    return text.count == bytes.count - 3
      ? "a byte order mark stands before the text: leave it out"
      : "the text is UTF-16, not UTF-8"
  }

  // MARK: Definitions

  func job(_ job: Job?, at path: String) throws(Failure) {
    guard let job else {
      throw Failure.field(path, .fieldInvalid, "the definition is missing")
    }
    try Checks.json(job.config, "", at: "\(path).config")
    for (index, step) in job.steps.enumerated() {
      try Checks.json(step.payload, "", at: "\(path).steps[\(index)].payload")
    }
    try Checks.masking(rules: job.masking?.rules ?? [], at: "\(path).masking.rules")
    if !job.payloadSchema.isEmpty {
      try Checks.json(job.payloadSchema, "", at: "\(path).payload_schema")
    }
    guard !job.schedule.isEmpty, !meansBoot(job.schedule) else { return }
    _ = try recurrence(job.schedule, anchor: .epoch, at: "\(path).schedule")
    _ = try zone(job.zone, at: "\(path).zone")
  }

  /// Whether apply reads this schedule of a job as `at_boot`.
  func meansBoot(_ schedule: String?) -> Bool {
    schedule == Job.bootSchedule && version >= .v9
  }

  func schedule(_ schedule: Schedule?, at path: String) throws(Failure) {
    guard let schedule else {
      throw Failure.field(path, .fieldInvalid, "the definition is missing")
    }
    try Checks.json(schedule.payload, schedule.contentType, at: "\(path).payload")
    _ = try zone(schedule.zone, at: "\(path).zone")
    try windows(schedule.exclusions, at: "\(path).exclusions")
    switch schedule.timing {
    case .cron, .interval: _ = try recurrence(schedule, at: path)
    case .atTime, nil: break
    }
  }

  // MARK: Times

  /// `isStored`: the schedule was accepted earlier, under the rules of that time.
  func recurrence(
    _ schedule: Schedule, at path: String, isStored: Bool = false
  ) throws(Failure) -> Recurrence {
    let anchor = schedule.startTime ?? schedule.createTime ?? .epoch
    switch schedule.timing {
    case .cron(let text):
      return try recurrence(text, anchor: anchor, at: "\(path).cron", isStored: isStored)
    case .interval(let interval):
      return try recurrence(
        try Checks.text(interval, at: "\(path).interval"), anchor: interval.anchorTime ?? anchor,
        at: "\(path).interval")
    case .atTime, nil:
      throw Failure.field(path, .fieldInvalid, "give a cron expression, an interval or a time")
    }
  }

  /// The expression for an interval.
  static func text(_ interval: Messages.Interval, at path: String) throws(Failure) -> String {
    guard let unit = interval.unit.ending else {
      throw Failure.field("\(path).unit", .fieldInvalid, "a unit from SECOND to YEAR is missing")
    }
    guard interval.every > 0 else {
      throw Failure.field("\(path).every", .fieldInvalid, "0 is no interval: from 1 up")
    }
    return "@every \(interval.every)\(unit)"
  }

  func recurrence(
    _ text: String, anchor: Instant, at field: String, isStored: Bool = false
  ) throws(Failure) -> Recurrence {
    do throws(CronError) {
      if isStored { return try Recurrence(parsing: text, anchor: anchor) }
      // Before that version a node of release 0.1.0 may lead, and must be able to read it.
      return try Recurrence(
        checking: text, anchor: anchor,
        allowsWraparound: version >= .v3)
    } catch {
      throw Checks.failure(error, at: field)
    }
  }

  static func failure(_ error: CronError, at field: String) -> Failure {
    var failure = Failure.field(
      field, Reason(rawValue: error.reason.rawValue) ?? .cronSyntax, error.message)
    failure.message = error.message
    failure.metadata = [
      Failure.Entry("expression", error.expression),
      Failure.Entry("column", String(error.columns.lowerBound)),
      Failure.Entry("length", String(max(1, error.columns.count))),
    ]
    if !error.hint.isEmpty { failure.metadata.append(Failure.Entry("hint", error.hint)) }
    return failure
  }

  /// The zone of that name in the replicated data; empty is UTC.
  func zone(_ name: String, at field: String) throws(Failure) -> Zone {
    if name.isEmpty || name == "UTC" { return .utc }
    guard let bundle = zones else {
      throw Failure(
        .unavailable, .notReady, "this node has no zone data yet", retryAfter: .milliseconds(100))
    }
    do throws(ZoneError) {
      return try bundle.zone(named: name)
    } catch {
      var failure = Failure.field(field, .zoneUnknown, error.message)
      failure.message = error.message
      if !error.hint.isEmpty { failure.metadata.append(Failure.Entry("hint", error.hint)) }
      throw failure
    }
  }
}
