import Definitions
public import Messages
public import Units

/// The settings and limits that apply uses. They are replicated, and never come from a node's
/// configuration file.
public struct MachineSettings: Hashable, Sendable {
  public var payloadLimit: UInt64 = 1 << 20
  public var resultLimit: UInt64 = 1 << 20
  public var eventLimit: UInt64 = 256 << 10
  public var logLimit: UInt64 = 16 << 20
  public var queueDepth: UInt64 = 10_000_000
  public var sessions: UInt64 = 10_000
  public var schedules: UInt64 = 1_000_000
  public var jobs: UInt64 = 100_000
  package var consumers: UInt64 = 10_000
  public var idempotencyKeys: UInt64 = 8_000_000
  /// How long the response to an idempotency key is kept, in milliseconds. Ranges from 2 minutes to
  /// 24 hours.
  public var idempotencyWindow: UInt64 = 86_400_000
  /// A session's time to live, in milliseconds.
  public var sessionTTL: UInt64 = 10_000
  /// The time between SIGTERM and SIGKILL, in milliseconds.
  public var killGrace: UInt64 = 5_000
  /// A scheduled run counts as missed if it is decided more than this many milliseconds late.
  public var lateness: UInt64 = 60_000
  /// How far back schedules catch up on missed runs, in milliseconds.
  public var catchUpWindow: UInt64 = 86_400_000
  /// How long ended executions are kept unless their job overrides it, in milliseconds.
  public var keepCompleted: UInt64 = 7 * 86_400_000
  public var keepFailed: UInt64 = 30 * 86_400_000
  /// 0 means the same as `keepFailed`.
  package var keepCancelled: UInt64 = 0
  /// Limits on the ended executions that all jobs together keep. 0 means no limit.
  package var completedBound = Volume()
  package var failedBound = Volume()
  package var cancelledBound = Volume()
  /// `keep_last` plus one, or 0 if it is not set. The offset is needed because 0 is a meaningful
  /// value of `keep_last`.
  var keepLastPlusOne: UInt64 = 0
  /// How long events are kept, in milliseconds.
  public var keepEvents: UInt64 = 7 * 86_400_000
  package var eventBound = Volume()
  /// 1 if only events that have a type may be published.
  package var eventsMustBeDeclared: UInt64 = 0
  /// The maximum depth of a chain of causes through listeners and follow-ups.
  public var chainDepth: UInt64 = 32
  public var deadLetters: UInt64 = 1_000_000
  /// The maximum number of one job's scheduled runs that stay dead letters. 0 from machine version 13 on.
  package var scheduledDeadLetters: UInt64 = 1_000_000
  /// The maximum number of executions that one root cause may lead to.
  public var chainBudget: UInt64 = 10_000
  /// Audit events are kept for at least this long, in milliseconds.
  public var keepAudit: UInt64 = 90 * 86_400_000
  /// 1 if the default patterns are masked only for jobs that enable them explicitly.
  package var noDefaultMasking: UInt64 = 0
  package var redactionRules: [String] = []
  package var logBucket = LogBucket()
  public internal(set) var backups = BackupSettings()
  /// 1 if narrowed roles are denied access to the events and queues of other modules.
  package var confineRoles: UInt64 = 0
  /// The maximum nesting depth of children, and the maximum number of members of one parent.
  package var flowDepth: UInt64 = 8
  package var flowWidth = UInt64(FlowCheck.maxWidth)

  /// The version of the settings, which increases with every change.
  public var number: UInt64 = 1
  public var updated = Instant.epoch
  /// The principal that made the last change.
  public var author = ""

  /// Creates the settings of a cluster that has no settings record. These values must never change.
  public init() {}

  /// The settings that a new cluster gets at this machine version, and that a reset restores.
  package static func defaults(at version: UInt32) -> MachineSettings {
    var settings = MachineSettings()
    if version.follows(settled: .keyFingerprints) { settings.idempotencyKeys = 64_000_000 }
    if version.follows(settled: .scheduledDeadLetters) { settings.scheduledDeadLetters = 10 }
    if version.follows(.scheduledTimes) { settings.scheduledDeadLetters = 0 }
    return settings
  }

  private static let unlimited = UInt64.min...UInt64.max
  /// The number of `fields` that exist in the first machine version.
  private static let firstFieldCount = 20

  /// Every numeric setting with its name and its valid range, in the order of the record.
  static let fields:
    [(
      name: String, path: any WritableKeyPath<MachineSettings, UInt64> & Sendable,
      range: ClosedRange<UInt64>
    )] = [
      ("payload_limit", \.payloadLimit, 1...(3 << 20)),
      ("result_limit", \.resultLimit, 1...(3 << 20)),
      ("event_limit", \.eventLimit, 1...(1 << 20)),
      ("log_limit", \.logLimit, 1_024...(1 << 30)),
      ("queue_depth", \.queueDepth, 1...1_000_000_000),
      ("sessions", \.sessions, 1...1_000_000),
      ("schedules", \.schedules, 1...10_000_000),
      ("jobs", \.jobs, 1...10_000_000),
      ("idempotency_keys", \.idempotencyKeys, 1...100_000_000),
      ("idempotency_window_ms", \.idempotencyWindow, 120_000...86_400_000),
      ("session_ttl_ms", \.sessionTTL, 1_000...600_000),
      ("kill_grace_ms", \.killGrace, 0...600_000),
      ("lateness_ms", \.lateness, 0...86_400_000),
      ("catch_up_window_ms", \.catchUpWindow, 0...(366 * 86_400_000)),
      ("keep_completed_ms", \.keepCompleted, 0...(3_660 * 86_400_000)),
      ("keep_failed_ms", \.keepFailed, 0...(3_660 * 86_400_000)),
      ("keep_events_ms", \.keepEvents, 0...(3_660 * 86_400_000)),
      ("chain_depth", \.chainDepth, 1...1_000),
      ("dead_letters", \.deadLetters, 0...10_000_000),
      ("chain_budget", \.chainBudget, 1...1_000_000),
      ("keep_audit_ms", \.keepAudit, 3_600_000...(3_660 * 86_400_000)),
      ("keep_cancelled_ms", \.keepCancelled, 0...(3_660 * 86_400_000)),
      ("completed_count", \.completedBound.count, unlimited),
      ("completed_bytes", \.completedBound.bytes, unlimited),
      ("failed_count", \.failedBound.count, unlimited),
      ("failed_bytes", \.failedBound.bytes, unlimited),
      ("cancelled_count", \.cancelledBound.count, unlimited),
      ("cancelled_bytes", \.cancelledBound.bytes, unlimited),
      ("keep_last_plus_one", \.keepLastPlusOne, unlimited),
      ("event_count", \.eventBound.count, unlimited),
      ("event_total_bytes", \.eventBound.bytes, unlimited),
      ("consumers", \.consumers, 1...100_000),
      ("events_must_be_declared", \.eventsMustBeDeclared, 0...1),
      ("no_default_masking", \.noDefaultMasking, 0...1),
      ("confine_roles", \.confineRoles, 0...1),
      ("flow_depth", \.flowDepth, 1...UInt64(FlowCheck.maxDepth)),
      ("flow_width", \.flowWidth, 1...UInt64(FlowCheck.maxWidth)),
      ("scheduled_dead_letters", \.scheduledDeadLetters, 1...1_000_000),
    ]

  /// The names and values of all numeric settings, in the order of the record.
  public var all: [(name: String, value: UInt64)] {
    MachineSettings.fields.map { ($0.name, self[keyPath: $0.path]) }
  }

  package func encoded() -> Bytes {
    var record = RecordWriter()
    record.byte(1)
    // Trailing settings that have their default value are omitted.
    let plain = MachineSettings()
    var fields = MachineSettings.fields[...]
    while fields.count > MachineSettings.firstFieldCount, let path = fields.last?.path,
      self[keyPath: path] == plain[keyPath: path]
    {
      fields.removeLast()
    }
    record.number(fields.count)
    for field in fields { record.number(self[keyPath: field.path]) }
    record.number(number)
    record.time(updated)
    record.text(author)
    let hasBackups = backups != BackupSettings()
    let hasBucket = hasBackups || logBucket != LogBucket()
    if !redactionRules.isEmpty || hasBucket { record.texts(redactionRules) }
    if hasBucket { record.blob(logBucket.encoded()) }
    if hasBackups { record.blob(backups.encoded()) }
    return record.bytes
  }

  package init?(_ bytes: Bytes) {
    var record = RecordReader(bytes)
    guard record.byte() == 1 else { return nil }
    let count = record.items()
    guard count <= MachineSettings.fields.count else { return nil }
    for field in MachineSettings.fields.prefix(count) {
      self[keyPath: field.path] = record.number()
    }
    number = record.number()
    updated = record.time()
    author = record.text()
    if !record.isAtEnd { redactionRules = record.texts() }
    if !record.isAtEnd { logBucket = (try? LogBucket(decoding: record.blob())) ?? LogBucket() }
    if !record.isAtEnd {
      backups = (try? BackupSettings(decoding: record.blob())) ?? BackupSettings()
    }
    if record.isDamaged { return nil }
  }

  public var killGracePeriod: TimeSpan { .milliseconds(Int64(killGrace)) }
  public var ttl: TimeSpan { .milliseconds(Int64(sessionTTL)) }
}
