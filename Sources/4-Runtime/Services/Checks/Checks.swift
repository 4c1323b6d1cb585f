internal import Cron
internal import Masking
internal import Messages
internal import Node
internal import Queries
internal import StateMachine
internal import Units

/// Validates JSON, cron expressions and time zones before a write is proposed. Apply cannot do
/// this, because it must be fast and reads only its log entry and the replicated state. Safe to use
/// on any thread.
struct Checks: Sendable {
  private let zones: ZoneBundle?
  let version: UInt32
  /// An ambiguous expression that the cluster has stored must not prevent an edit of another field.
  private var storedExpressions: Set<String> = []

  /// - Parameter request: a request that may repeat a stored cron expression.
  init(_ node: Node, for request: Bytes = []) {
    zones = node.zones
    version = node.machineVersion
    guard request.firstRange(of: " ? ".utf8) != nil else { return }
    storedExpressions = node.readMachine { $0.cronExpressionsWithQuestionMark } ?? []
  }

  // MARK: JSON

  /// Checks that a payload or similar value is valid JSON, unless it has another content type.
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

  /// Describes a syntax error, or the text's encoding if that caused the error.
  static func sentence(_ error: JSON.SyntaxError, in bytes: Bytes) -> String {
    guard error.offset < 2, let text = try? TextFileDecoder.utf8(bytes), text != bytes else {
      return "\(error)"
    }
    return text.count == bytes.count - 3
      ? "the text starts with a byte order mark: remove it"
      : "the text is encoded as UTF-16: convert it to UTF-8"
  }

  // MARK: Definitions

  func job(_ job: Job?, at path: String) throws(Failure) {
    guard let job else {
      throw Failure.field(path, .fieldInvalid, "a job definition is required")
    }
    // No process starts with less, so the number was meant to have a unit.
    if let memory = job.resources?.memoryBytes, (1..<512 * 1_024).contains(memory) {
      throw Failure.field(
        "\(path).resources.memory_bytes", .fieldInvalid,
        "\(memory) bytes is too little memory to start a process: use a size with a unit, such as 512MiB"
      )
    }
    if let field = Passwords.fieldWithMarker(in: job) {
      throw Checks.marker(at: "\(path).\(field)")
    }
    try Checks.json(job.config, "", at: "\(path).config")
    for (index, step) in job.steps.enumerated() {
      try Checks.json(step.payload, "", at: "\(path).steps[\(index)].payload")
    }
    if !job.filter.isEmpty, let failure = Checks.filterFailure(job.filter, field: "\(path).filter")
    {
      throw failure
    }
    try Checks.masking(rules: job.masking?.rules ?? [], at: "\(path).masking.rules")
    if !job.payloadSchema.isEmpty {
      try Checks.json(job.payloadSchema, "", at: "\(path).payload_schema")
    }
    guard !job.schedule.isEmpty, !meansBoot(job.schedule) else { return }
    _ = try recurrence(job.schedule, anchor: .epoch, at: "\(path).schedule")
    _ = try zone(job.zone, at: "\(path).zone")
  }

  private static func marker(at field: String) -> Failure {
    .field(
      field, .fieldInvalid,
      """
      \(Masker.marker) stands for a password that was hidden from a viewer: enter the actual value, or \
      use a secret. If you mean stars, write more or fewer than three
      """)
  }

  /// Whether apply treats this schedule expression as `at_boot`.
  func meansBoot(_ schedule: String?) -> Bool { schedule == Job.bootSchedule }

  func schedule(_ schedule: Schedule?, at path: String) throws(Failure) {
    guard let schedule else {
      throw Failure.field(path, .fieldInvalid, "a schedule definition is required")
    }
    if Passwords.hasMarker(inDocument: schedule.payload) {
      throw Checks.marker(at: "\(path).payload")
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

  /// - Parameter isStored: whether the schedule was accepted earlier, under the rules of that time.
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
      throw Failure.field(
        path, .fieldInvalid, "a cron expression, an interval or a time is required")
    }
  }

  /// Returns the `@every` expression for an interval.
  static func text(_ interval: Messages.Interval, at path: String) throws(Failure) -> String {
    guard let unit = interval.unit.ending else {
      throw Failure.field("\(path).unit", .fieldInvalid, "a unit is required, from SECOND to YEAR")
    }
    guard interval.every > 0 else {
      throw Failure.field("\(path).every", .fieldInvalid, "invalid interval 0: must be at least 1")
    }
    return "@every \(interval.every)\(unit)"
  }

  func recurrence(
    _ text: String, anchor: Instant, at field: String, isStored: Bool = false
  ) throws(Failure) -> Recurrence {
    do throws(CronError) {
      if isStored || storedExpressions.contains(text) {
        return try Recurrence(parsing: text, anchor: anchor)
      }
      return try Recurrence(checking: text, anchor: anchor)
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

  /// Looks up a time zone in the replicated data. An empty name means UTC.
  func zone(_ name: String, at field: String) throws(Failure) -> Zone {
    if name.isEmpty || name == "UTC" { return .utc }
    guard let bundle = zones else {
      throw Failure(
        .unavailable, .notReady, "this node has not loaded time zone data yet: try again",
        retryAfter: .milliseconds(100))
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

/// Rejects a request because of one of its fields, unless `isValid` is true.
func require(_ isValid: Bool, _ field: String, _ message: String) throws(Failure) {
  if !isValid { throw .field(field, .fieldInvalid, message) }
}
