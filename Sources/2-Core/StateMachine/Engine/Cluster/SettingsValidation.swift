import Definitions
public import Messages
import Units

/// Reads and validates settings. A value that is 0 or absent means the default.
package enum SettingsValidation {
  /// A setting's path in the API, its name in the store, and its requested value.
  typealias Value = (name: String, key: String, value: UInt64)

  static func read(
    _ message: Settings, over settings: MachineSettings, _ mask: [String], version: UInt32
  ) throws(Refusal) -> MachineSettings {
    var new = settings
    var wanted = try values(message) + retentionBounds(message, mask)
    // An earlier client that replaces all settings must not make the cluster discard dead letters.
    if mask.isEmpty { wanted.removeAll { $0.name == "scheduled_dead_letters" && $0.value == 0 } }
    var others = mask.filter { $0 != "redaction_rules" }
    if mask.isEmpty, let bucket = message.logBucket { new.logBucket = bucket }
    others.removeAll { copy($0, of: message.logBucket ?? LogBucket(), to: &new.logBucket) }
    try Bounds.check(text: new.logBucket.secret, "settings.log_bucket.secret")
    _ = try Bounds.check(
      span: new.logBucket.moveAfter, "settings.log_bucket.move_after", .hours(87_840))
    if version.follows(.backups) {
      if mask.isEmpty, let backups = message.backups { new.backups = backups }
      others.removeAll { copy($0, of: message.backups ?? BackupSettings(), to: &new.backups) }
      try check(new.backups)
    }
    try check(mask: others, names: wanted)
    if mask.isEmpty || mask.contains("redaction_rules") {
      try MaskingCheck.check(rules: message.redactionRules, "settings.redaction_rules")
      new.redactionRules = message.redactionRules
    }
    return try merge(wanted, into: new, mask, version: version)
  }

  /// Returns false if the path is not one of the log bucket.
  private static func copy(_ path: String, of given: LogBucket, to bucket: inout LogBucket) -> Bool
  {
    switch path {
    case "log_bucket": bucket = given
    case "log_bucket.url": bucket.url = given.url
    case "log_bucket.region": bucket.region = given.region
    case "log_bucket.secret": bucket.secret = given.secret
    case "log_bucket.move_after": bucket.moveAfter = given.moveAfter
    case "log_bucket.delete_inherited": bucket.deleteInherited = given.deleteInherited
    default: return false
    }
    return true
  }

  private static func copy(
    _ path: String, of given: BackupSettings, to backups: inout BackupSettings
  ) -> Bool {
    switch path {
    case "backups": backups = given
    case "backups.destination": backups.destination = given.destination
    case "backups.region": backups.region = given.region
    case "backups.secret": backups.secret = given.secret
    case "backups.keep": backups.keep = given.keep
    case "backups.recovery_public_key": backups.recoveryPublicKey = given.recoveryPublicKey
    default: return false
    }
    return true
  }

  private static func check(_ backups: BackupSettings) throws(Refusal) {
    try Bounds.check(text: backups.destination, "settings.backups.destination")
    try Bounds.check(text: backups.secret, "settings.backups.secret")
    guard backups.keep <= 1_000 else {
      throw .outOfRange(
        "settings.backups.keep", value: Int64(backups.keep), minimum: 1, maximum: 1_000)
    }
    if backups.isBucket, backups.secret.isEmpty { throw .required("settings.backups.secret") }
  }

  static func check(mask: [String], names wanted: [Value]) throws(Refusal) {
    for path in mask where !wanted.contains(where: { covers(path, $0.name) }) {
      throw .notUpdatable(.settings, path: path)
    }
  }

  static func merge(
    _ wanted: [Value], into settings: MachineSettings, _ mask: [String], version: UInt32
  ) throws(Refusal) -> MachineSettings {
    var new = settings
    let plain = MachineSettings.defaults(at: version)
    for item in wanted {
      guard mask.isEmpty || mask.contains(where: { covers($0, item.name) }),
        let field = MachineSettings.fields.first(where: { $0.name == item.key })
      else { continue }
      let value = item.value == 0 ? plain[keyPath: field.path] : item.value
      guard field.range.contains(value) else {
        throw .outOfRange(
          "settings.\(item.name)", value: Int64(clamping: value),
          minimum: Int64(clamping: field.range.lowerBound),
          maximum: Int64(clamping: field.range.upperBound))
      }
      new[keyPath: field.path] = value
    }
    return new
  }

  /// Returns the valid range of the setting with this path. Durations are in milliseconds.
  package static func range(of name: String) -> (values: ClosedRange<UInt64>, isSpan: Bool)? {
    let all = values(Settings()) + ((try? retentionBounds(Settings(), [])) ?? [])
    let key = all.first { $0.name == name }?.key
    return MachineSettings.fields.first { $0.name == key }.map {
      ($0.range, $0.name.hasSuffix("_ms"))
    }
  }

  static func values(_ message: Settings) -> [Value] {
    [
      ("payload_bytes", "payload_limit", message.payloadBytes),
      ("result_bytes", "result_limit", message.resultBytes),
      ("event_bytes", "event_limit", message.eventBytes),
      ("log_bytes_per_attempt", "log_limit", message.logBytesPerAttempt),
      ("queue_depth", "queue_depth", message.queueDepth),
      ("sessions", "sessions", UInt64(message.sessions)),
      ("schedules", "schedules", UInt64(message.schedules)),
      ("jobs", "jobs", UInt64(message.jobs)),
      ("idempotency_keys", "idempotency_keys", message.idempotencyKeys),
      ("idempotency_age", "idempotency_window_ms", milliseconds(message.idempotencyAge)),
      ("session_ttl", "session_ttl_ms", milliseconds(message.sessionTtl)),
      ("kill_grace", "kill_grace_ms", milliseconds(message.killGrace)),
      ("lateness", "lateness_ms", milliseconds(message.lateness)),
      ("catch_up_window", "catch_up_window_ms", milliseconds(message.catchUpWindow)),
      ("chain_depth", "chain_depth", UInt64(message.chainDepth)),
      ("chain_budget", "chain_budget", UInt64(message.chainBudget)),
      (
        "retention.completed.age", "keep_completed_ms",
        milliseconds(message.retention?.completed?.age)
      ),
      ("retention.failed.age", "keep_failed_ms", milliseconds(message.retention?.failed?.age)),
      ("event_retention.age", "keep_events_ms", milliseconds(message.eventRetention?.age)),
      ("audit_age", "keep_audit_ms", milliseconds(message.auditAge)),
      ("consumers", "consumers", UInt64(message.consumers)),
      ("flow_depth", "flow_depth", UInt64(message.flowDepth)),
      ("flow_width", "flow_width", UInt64(message.flowWidth)),
      ("no_default_masking", "no_default_masking", message.noDefaultMasking ? 1 : 0),
      ("confine_roles", "confine_roles", message.confineRoles ? 1 : 0),
      ("events_must_be_declared", "events_must_be_declared", message.eventsMustBeDeclared ? 1 : 0),
      ("scheduled_dead_letters", "scheduled_dead_letters", UInt64(message.scheduledDeadLetters)),
    ]
  }

  private static func retentionBounds(_ message: Settings, _ mask: [String]) throws(Refusal)
    -> [Value]
  {
    let retention = message.retention
    if mask.isEmpty || mask.contains(where: { covers($0, "retention.keep_last") }) {
      try RetentionValidation.check(keepLast: retention?.keepLast, "settings.retention")
    }
    var wanted = [
      ("retention.cancelled.age", "keep_cancelled_ms", milliseconds(retention?.cancelled?.age)),
      (
        "retention.keep_last", "keep_last_plus_one", retention?.keepLast.map { UInt64($0) + 1 } ?? 0
      ),
      ("event_retention.count", "event_count", message.eventRetention?.count ?? 0),
      ("event_retention.bytes", "event_total_bytes", message.eventRetention?.bytes ?? 0),
    ]
    for group in OutcomeGroup.allCases {
      let rule = group.rule(in: retention)
      wanted.append(("retention.\(group.name).count", "\(group.name)_count", rule?.count ?? 0))
      wanted.append(("retention.\(group.name).bytes", "\(group.name)_bytes", rule?.bytes ?? 0))
    }
    return wanted
  }

  private static func covers(_ path: String, _ name: String) -> Bool {
    path == name || name.hasPrefix(path + ".")
  }

  private static func milliseconds(_ duration: TimeSpan?) -> UInt64 {
    UInt64(max(0, duration?.milliseconds ?? 0))
  }
}

extension BackupSettings {
  public var isBucket: Bool { !destination.isEmpty && destination.utf8.first != UInt8(ascii: "/") }
}

extension MachineSettings {
  /// Returns the masking policy for a lease: the job's policy combined with the cluster's settings.
  package func masking(with job: MaskingPolicy?) -> MaskingPolicy? {
    guard noDefaultMasking != 0 || !redactionRules.isEmpty else { return job }
    var policy = job ?? MaskingPolicy()
    if policy.defaults == nil, noDefaultMasking != 0 { policy.defaults = false }
    policy.rules += redactionRules
    return policy
  }
}
