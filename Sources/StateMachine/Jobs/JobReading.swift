import Messages
import Units

/// Converts job messages to definitions and checks everything that needs no state.
enum JobReading {
  static let mostSchemaBytes = 256 << 10

  /// The definition in `job`, with defaults filled in. `ScheduleReading` reads its schedule.
  static func definition(
    _ job: Job, _ path: String = "job", at version: UInt32 = StateMachine.newestVersion
  ) throws(Refusal) -> JobDefinition {
    if let refusal = Names.refuse(job.name, "\(path).name") { throw refusal }
    var definition = JobDefinition()
    definition.name = job.name
    definition.module = job.module
    definition.handler = job.handler
    definition.isEnabled = job.enabled ?? true
    guard !job.handler.isEmpty else {
      throw .required("\(path).handler")
    }
    try Bounds.check(text: job.handler, "\(path).handler", 1_024)
    try Bounds.check(text: job.description, "\(path).description")
    if !job.module.isEmpty, let refusal = Names.refuse(job.module, "\(path).module") {
      throw refusal
    }
    if !job.queue.isEmpty {
      if let refusal = Names.refuse(job.queue, "\(path).queue") { throw refusal }
      definition.queue = job.queue
    }
    definition.priority = try priority(job.priority, "\(path).priority") ?? 5
    guard job.config.count <= Bounds.config else {
      throw .tooLarge(
        "\(path).config", bytes: UInt64(job.config.count), most: UInt64(Bounds.config))
    }
    definition.config = job.config
    try Bounds.check(labels: job.labels, "\(path).labels")
    try read(job.retry, "\(path).retry", into: &definition)
    if let timeouts = job.timeouts {
      let field = "\(path).timeouts"
      if let span = try Bounds.check(
        span: timeouts.attempt, "\(field).attempt", .hours(24 * 30)), span > .zero
      {
        definition.timeout = span
      }
      definition.startWithin =
        try Bounds.check(span: timeouts.startWithin, "\(field).start_within", .hours(24 * 366))
        ?? .zero
    }
    // A number of retries alone says nothing about the waits between them.
    if version >= .functions, job.retry == RetryPolicy(retries: job.retry?.retries) {
      definition.backoff = Backoff()
    }
    definition.concurrency = job.concurrency?.limit ?? 0
    if let limits = job.resources {
      definition.limits.memory = limits.memoryBytes
      definition.limits.cpuMilliseconds = UInt64(
        max(0, (limits.cpuTime ?? .zero).milliseconds))
      definition.limits.processes = limits.processes
      definition.limits.files = limits.openFiles
      definition.limits.fileSize = limits.fileBytes
    }
    var resource = stored(job)
    if version >= .lists {
      try checkPayloadFields(of: job, path)
    } else {
      // Builds of these versions do not know the field, and drop it.
      resource.indexedLabels = []
    }
    definition.resource = resource.encoded()
    return definition
  }

  /// `Services` has checked that the schema is one.
  private static func checkPayloadFields(of job: Job, _ path: String) throws(Refusal) {
    guard job.payloadSchema.count <= mostSchemaBytes else {
      throw .tooLarge(
        "\(path).payload_schema", bytes: UInt64(job.payloadSchema.count),
        most: UInt64(mostSchemaBytes))
    }
    try IndexedLabelReading.check(job.indexedLabels, "\(path).indexed_labels") {
      "\(path).indexed_labels[\($0)].\($1)"
    }
  }

  /// 1 to 9; nil for 0, which stands for a default.
  static func priority(_ value: UInt32, _ field: String) throws(Refusal) -> UInt8? {
    if value == 0 { return nil }
    guard value <= 9 else {
      throw .outOfRange(field, value: Int64(value), least: 1, most: 9)
    }
    return UInt8(value)
  }

  private static func read(
    _ retry: RetryPolicy?, _ path: String, into definition: inout JobDefinition
  ) throws(Refusal) {
    guard let retry else { return }
    if let retries = retry.retries {
      guard retries <= 1_000 else {
        throw .outOfRange("\(path).retries", value: Int64(retries), least: 0, most: 1_000)
      }
      definition.attempts = retries + 1
    }
    switch retry.backoff {
    case .fixed: definition.backoff.kind = .fixed
    case .exponential, .unspecified: definition.backoff.kind = .exponential
    case .unrecognized(let value):
      throw .unknownValue("\(path).backoff", value: value)
    }
    if let delay = try Bounds.check(span: retry.delay, "\(path).delay", .hours(24 * 30)) {
      definition.backoff.initial = delay
    }
    if let most = try Bounds.check(span: retry.maxDelay, "\(path).max_delay", .hours(24 * 30)) {
      definition.backoff.cap = most
    }
    definition.backoff.cap = max(definition.backoff.cap, definition.backoff.initial)
    guard retry.jitterPercent <= 100 else {
      throw .outOfRange(
        "\(path).jitter_percent", value: Int64(retry.jitterPercent), least: 0, most: 100)
    }
    definition.backoff.jitterPercent = retry.jitterPercent
  }

  /// The message without fields that change by themselves, and without the schedule, which has its
  /// own record.
  static func stored(_ job: Job) -> Job {
    var plain = job
    plain.id = ""
    plain.version = 0
    plain.enabled = nil
    plain.schedule = ""
    plain.zone = ""
    plain.createTime = nil
    plain.updateTime = nil
    plain.creator = ""
    plain.nextRunTime = nil
    plain.lastRunTime = nil
    plain.lastState = .unspecified
    plain.lastExecution = ""
    plain.bundle = ""
    plain.counts = []
    plain.usualDuration = nil
    plain.warnings = []
    plain.lastSuccess = nil
    plain.lastFailure = nil
    plain.runtime = ""
    return plain
  }

  /// The fields that an update may change, by their names in a mask.
  private enum Field: String, CaseIterable {
    case module, handler, enabled, description, queue, priority, config, retry, timeouts
    case concurrency, schedule, zone, labels, resources
    case payloadSchema = "payload_schema"
    case indexedLabels = "indexed_labels"

    func exists(at version: UInt32) -> Bool {
      version >= .lists || self != .payloadSchema && self != .indexedLabels
    }
  }

  /// Copies a field of `new` to `job`, and returns whether it differed.
  @discardableResult
  private static func copyField(_ field: Field, of new: Job, to job: inout Job) -> Bool {
    func set<Value: Equatable>(_ old: inout Value, _ new: Value) -> Bool {
      defer { old = new }
      return old != new
    }
    switch field {
    case .module: return set(&job.module, new.module)
    case .handler: return set(&job.handler, new.handler)
    case .enabled: return set(&job.enabled, new.enabled)
    case .description: return set(&job.description, new.description)
    case .queue: return set(&job.queue, new.queue)
    case .priority: return set(&job.priority, new.priority)
    case .config: return set(&job.config, new.config)
    case .retry: return set(&job.retry, new.retry)
    case .timeouts: return set(&job.timeouts, new.timeouts)
    case .concurrency: return set(&job.concurrency, new.concurrency)
    case .schedule: return set(&job.schedule, new.schedule)
    case .zone: return set(&job.zone, new.zone)
    case .labels: return set(&job.labels, new.labels)
    case .resources: return set(&job.resources, new.resources)
    case .payloadSchema: return set(&job.payloadSchema, new.payloadSchema)
    case .indexedLabels: return set(&job.indexedLabels, new.indexedLabels)
    }
  }

  /// `base` with the fields in `mask` from `new`; all of `new` if the mask is empty.
  static func merge(
    _ base: Job, _ new: Job, _ mask: [String], at version: UInt32 = StateMachine.newestVersion
  ) throws(Refusal) -> Job {
    if mask.isEmpty { return new }
    var job = base
    for path in mask where path != "name" {
      if let part = JobPart(rawValue: path), version >= part.since {
        part.copy(from: new, to: &job)
        continue
      }
      guard let field = Field(rawValue: path), field.exists(at: version) else {
        throw .notUpdatable(.job, path: path)
      }
      copyField(field, of: new, to: &job)
    }
    return job
  }

  /// Names of the fields in which two jobs differ.
  static func changed(
    _ left: Job, _ right: Job, at version: UInt32 = StateMachine.newestVersion
  ) -> [String] {
    var (job, new) = (left, right)
    job.enabled = left.enabled ?? true
    new.enabled = right.enabled ?? true
    return Field.allCases.filter { $0.exists(at: version) && copyField($0, of: new, to: &job) }
      .map(\.rawValue)
  }
}
