package import Messages
import Units

/// Stateless validation of `Job` messages.
package enum JobValidation {
  package static let maxSchemaBytes = 256 << 10

  /// Validates `job`, and returns its definition with defaults filled in.
  package static func definition(
    _ job: Job, _ path: String = "job", at version: UInt32 = MachineVersion.newest.rawValue
  ) throws(Refusal) -> JobDefinition {
    try check(job, path, at: version)
    return JobDefinition(job, at: version)
  }

  /// `ScheduleValidation` checks the job's schedule. The order of these checks is released behaviour and
  /// must not change, so add the check for a new field to `FieldTable.job`.
  static func check(_ job: Job, _ path: String, at version: UInt32) throws(Refusal) {
    if let refusal = Names.refuse(job: job.name, "\(path).name") { throw refusal }
    if job.isCommand {
      guard job.handler.isEmpty else { throw .exclusive("\(path).command", other: "handler") }
    } else if job.handler.isEmpty, job.steps.isEmpty {
      throw .required("\(path).handler")
    }
    if version.follows(.oneSetOfDefaults) { try job.refuseRemovedKeys(path) }
    try checkBasicFields(of: job, path)
    try checkPayloadFields(of: job, path)
    try FieldTable.job.check(job, path, at: version)
    if version.follows(settled: .parameters) {
      try LaunchCheck.parameters(of: job, "\(path).payload_schema")
    }
    try FlowCheck.stepSettings(of: job, "\(path).steps", at: version)
    try Listener.check(job) { "\(path).\($0)" }
  }

  static func checkBasicFields(of job: Job, _ path: String) throws(Refusal) {
    try Bounds.check(text: job.handler, "\(path).handler", 1_024)
    try Bounds.check(text: job.description, "\(path).description")
    if !job.module.isEmpty, let refusal = Names.refuse(job.module, "\(path).module") {
      throw refusal
    }
    if !job.queue.isEmpty, let refusal = Names.refuse(job.queue, "\(path).queue") { throw refusal }
    _ = try priority(job.priority, "\(path).priority")
    guard job.config.count <= Bounds.config else {
      throw .tooLarge(
        "\(path).config", bytes: UInt64(job.config.count), maximum: UInt64(Bounds.config))
    }
    try Bounds.check(labels: job.labels, "\(path).labels")
    try check(job.retry.orEmpty, "\(path).retry")
    _ = try Bounds.check(span: job.timeouts?.attempt, "\(path).timeouts.attempt", .hours(24 * 30))
    _ = try Bounds.check(
      span: job.timeouts?.startWithin, "\(path).timeouts.start_within", .hours(24 * 366))
  }

  /// `Services` has already checked that the schema is valid.
  static func checkPayloadFields(of job: Job, _ path: String) throws(Refusal) {
    guard job.payloadSchema.count <= maxSchemaBytes else {
      throw .tooLarge(
        "\(path).payload_schema", bytes: UInt64(job.payloadSchema.count),
        maximum: UInt64(maxSchemaBytes))
    }
    try IndexedLabelValidation.check(job.indexedLabels, "\(path).indexed_labels") {
      "\(path).indexed_labels[\($0)].\($1)"
    }
  }

  /// Validates a priority from 1 to 9. Returns nil for 0, which selects the default.
  package static func priority(_ value: UInt32, _ field: @autoclosure () -> String) throws(Refusal)
    -> UInt8?
  {
    if value == 0 { return nil }
    guard value <= 9 else {
      throw .outOfRange(field(), value: Int64(value), minimum: 1, maximum: 9)
    }
    return UInt8(value)
  }

  static func check(_ retry: RetryPolicy, _ path: String) throws(Refusal) {
    if let retries = retry.retries, retries > 1_000 {
      throw .outOfRange("\(path).retries", value: Int64(retries), minimum: 0, maximum: 1_000)
    }
    if case .unrecognized(let value) = retry.backoff {
      throw .unknownValue("\(path).backoff", value: value)
    }
    _ = try Bounds.check(span: retry.delay, "\(path).delay", .hours(24 * 30))
    _ = try Bounds.check(span: retry.maxDelay, "\(path).max_delay", .hours(24 * 30))
    guard retry.jitterPercent <= 100 else {
      throw .outOfRange(
        "\(path).jitter_percent", value: Int64(retry.jitterPercent), minimum: 0, maximum: 100)
    }
  }

  /// Returns the message without the fields that the cluster maintains, and without the schedule,
  /// which has its own record.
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
    plain.codedWarnings = []
    plain.health = nil
    plain.lastSuccess = nil
    plain.lastFailure = nil
    plain.runtime = ""
    plain.nextRunSkipped = false
    plain.owner = ""
    plain.usedBy = []
    return plain
  }

  /// Returns `base` with the fields in `mask` taken from `new`. An empty mask takes all fields.
  package static func merge(
    _ base: Job, _ new: Job, _ mask: [String], at version: UInt32 = MachineVersion.newest.rawValue
  ) throws(Refusal) -> Job {
    var (base, new) = (base, new)
    // A mask that names a newer field comes from a client that knows it, but the steps are one field.
    if mask.isEmpty {
      new = new.keepingNewerFields(of: base, at: version)
    } else if !mask.contains("edition") {
      new.steps = new.keepingNewerFields(of: base, at: version).steps
    }
    let waits = ["retry.backoff", "retry.delay", "retry.max_delay", "retry.jitter_percent"]
    // A policy that sets any backoff field has no jitter by default. A masked update must preserve
    // the fields that it omits, so the previous defaults are made explicit first.
    if mask.contains(where: waits.contains), !base.retry.orEmpty.setsWaits {
      base.retry.orEmpty.backoff = .exponential
      base.retry.orEmpty.jitterPercent = Backoff().jitterPercent
    }
    // A command, a handler and steps are mutually exclusive, so setting one clears the others.
    if mask.contains("command"), new.isCommand { (base.handler, base.steps) = ("", []) }
    if mask.contains("handler"), !new.handler.isEmpty { (base.command, base.steps) = ("", []) }
    if mask.contains("steps"), !new.steps.isEmpty { (base.handler, base.command) = ("", "") }
    if mask.contains("event"), new.event.isEmpty {
      for field in FieldTable.listening { field.copy(Job(), &base) }
    }
    // A wave's size is either a number of hosts or a percentage, so setting one clears the other.
    if mask.contains("target.wave") { base.target?.wavePercent = 0 }
    if mask.contains("target.wave_percent"), new.target.orEmpty.wavePercent > 0 {
      base.target?.wave = 0
    }
    // Clearing the rule's last option would leave an empty message, which means that there is no rule.
    if version.follows(settled: .rightsFollowWork),
      RequestRules(base)?.approval?.by == .unspecified,
      mask.contains("approval.not_self") && !new.approval.orEmpty.notSelf
        || mask.contains("approval.not_editor") && !new.approval.orEmpty.notEditor
        || mask.contains("approval.approvers") && new.approval.orEmpty.approvers.isEmpty
        || mask.contains("approval.expires_after") && new.approval?.expiresAfter == nil
    {
      base.approval?.by = .operator
    }
    return normalized(
      try FieldTable.job.merge(base, new, mask, keys: ["name"], of: .job, at: version), at: version)
  }

  /// Converts the schedule `@reboot` to `at_boot`, and removes empty policies so that they place no
  /// requirements on workers.
  package static func normalized(_ job: Job, at version: UInt32) -> Job {
    var job = job
    if job.schedule == Job.bootSchedule { (job.schedule, job.atBoot) = ("", true) }
    job.defaultsVersion = Job.defaultsVersion(at: version)
    if job.edition ?? 0 == 0 {
      job.edition = version.follows(.oneSetOfDefaults) ? Edition.only : nil
    }
    if job.placement == Placement() { job.placement = nil }
    if job.target == Target() { job.target = nil }
    if job.masking == MaskingPolicy() { job.masking = nil }
    if job.logs == LogPolicy() { job.logs = nil }
    if job.notify == NotifyPolicy() { job.notify = nil }
    if job.deduplication == Deduplication() { job.deduplication = nil }
    if job.approval == Approval() { job.approval = nil }
    if job.rate == RateLimit() { job.rate = nil }
    return job
  }

  /// Returns the names of the fields in which two jobs differ.
  package static func changed(
    _ left: Job, _ right: Job, at version: UInt32 = MachineVersion.newest.rawValue
  ) -> [String] {
    var (job, new) = (left, right)
    job.enabled = left.enabled ?? true
    new.enabled = right.enabled ?? true
    return FieldTable.job.differences(job, new, at: version)
  }
}

extension Job {
  package static let currentDefaults = VersionRule.oneSetOfDefaults.since.rawValue

  static func defaultsVersion(at version: UInt32) -> UInt32 {
    version.follows(.oneSetOfDefaults) ? currentDefaults : 0
  }
}
