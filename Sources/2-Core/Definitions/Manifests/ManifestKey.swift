public import Units

/// A key of a module's manifest. The parser takes its limits from here, and the manual's reference
/// is generated from it.
public struct ManifestKey: Sendable {
  public enum Value: Hashable, Sendable {
    case text(maximum: Int)
    case number(ClosedRange<Int64>)
    /// A number or a string from `1%` to `100%`.
    case numberOrPercent(ClosedRange<Int64>)
    /// A string with a unit, or a whole number of milliseconds.
    case duration(maximum: TimeSpan)
    /// A number of bytes, or a string with a unit.
    case size
    case flag
    /// One of these words.
    case choice([String])
    /// A list of these words.
    case choices([String])
    /// A list of strings.
    case texts
    case numbers(ClosedRange<Int64>)
    /// A time in RFC 3339 format.
    case time
    /// A number with a unit from seconds to years.
    case interval
    /// An object whose values are strings.
    case labels
    /// A list of JSON pointers.
    case pointers(max: Int)
    /// Any JSON value.
    case json(maximum: Int)
    case object(ManifestPart)
    case list(ManifestPart)
  }

  public var name: String
  public var value: Value
  /// The value that applies if the key is omitted, or empty if the key is required. For a job's
  /// fields, both this and `meaning` are empty, because they are documented in `proto/`.
  public var defaultValue: String
  public var meaning: String
  /// The first machine version that allows the key.
  public var since: MachineVersion
  /// Whether only machine version 12 allows the key.
  var isRemoved = false

  init(
    _ name: String, _ value: Value, _ defaultValue: String, _ meaning: String,
    since: MachineVersion = .v12
  ) {
    self.since = since
    self.name = name
    self.value = value
    self.defaultValue = defaultValue
    self.meaning = meaning
  }
}

/// A kind of JSON object in a manifest.
public enum ManifestPart: Hashable, Sendable, CaseIterable {
  case module, capabilities, jobs, events, handler, listener, emitter, resources, indexedLabel
  case retry, retention, retentionRule, schedule, route, dedup
  case placement, secret, masking, notify, step, target, logs
  case rate, claim, window, deduplication, approval

  public var keys: [ManifestKey] { allKeys.filter { !$0.isRemoved } }
  var allKeys: [ManifestKey] { ManifestPart.table[self] ?? [] }

  func value(of key: String) -> ManifestKey.Value {
    guard let found = allKeys.first(where: { $0.name == key }) else {
      preconditionFailure("ManifestPart.table has no key '\(key)' for \(self)")
    }
    return found.value
  }

  private static let table: [ManifestPart: [ManifestKey]] = [
    .module: [
      ManifestKey(
        "name", .text(maximum: 255), "the name of the module's directory",
        "The name of the module. Applying a manifest with the same name updates that module."),
      ManifestKey(
        "version", .text(maximum: 64), "none",
        "A version label for display. It does not have to be unique."),
      description,
      ManifestKey(
        "edition", ManifestValue<UInt32>.edition.kind, "2027",
        "The `edition` of all jobs and listeners."),
      ManifestKey(
        "capabilities", .object(.capabilities), "none",
        "The jobs, events and routes that the module provides."),
    ],
    .capabilities: [
      ManifestKey("jobs", .object(.jobs), "none", ""),
      ManifestKey("events", .object(.events), "none", ""),
      ManifestKey("routes", .list(.route), "none", "The module's hooks."),
    ],
    .jobs: [ManifestKey("handlers", .list(.handler), "none", "The module's jobs.")],
    .events: [
      ManifestKey("listeners", .list(.listener), "none", "Jobs that run in response to events."),
      ManifestKey(
        "emitters", .list(.emitter), "none", "The events that the module's handlers publish."),
    ],
    .handler:
      ([ManifestKey("name", .text(maximum: 255), "", "The name of the job.")] + job + [schedules])
      .sorted(by: ["name", "handler", "schedule", "timezone", "enabled"] + sharedKeys) { $0.name },
    .listener: (listenerKeys + ListenerOptions.keys + listenerJob)
      .sorted(by: ["event", "handler", "name"] + sharedKeys) { $0.name },
    .emitter: [
      ManifestKey("event", .text(maximum: 255), "", "The name of the event."), description,
    ] + EmitterDeclaration.keys,
    .route: ModuleRoute.keys,
    .dedup: ModuleRoute.dedupKeys,
    .resources: FieldTable.job.manifestKeys(in: ["resources"]),
    .retry: FieldTable.job.manifestKeys(in: ["retry"]),
    .placement: FieldTable.job.manifestKeys(in: ["placement"]),
    .masking: FieldTable.job.manifestKeys(in: ["masking"]),
    .notify: FieldTable.job.manifestKeys(in: ["notify"]),
    .logs: FieldTable.job.manifestKeys(in: ["logs"]),
    .step: stepKeys,
    .target: FieldTable.job.manifestKeys(in: ["target"]),
    .secret: secretKeys,
    .rate: FieldTable.job.manifestKeys(in: ["rate"]),
    .deduplication: FieldTable.job.manifestKeys(in: ["deduplication"]),
    .approval: FieldTable.job.manifestKeys(in: ["approval"]),
    .claim: FieldTable.claimKeys,
    .window: WindowCheck.manifestKeys,
    .retention: FieldTable.job.manifestKeys(in: ["retention"]),
    .retentionRule: FieldTable.job.manifestKeys(in: ["retention", "completed"]),
    .schedule: (scheduleKeys + FieldTable.schedule.manifestKeys(in: []))
      .sorted(by: ["name", "cron", "every", "anchorTime"]) { $0.name },
    .indexedLabel: [
      ManifestKey("key", .text(maximum: Bounds.labelKey), "", "The key of the label."),
      ManifestKey(
        "pointer", .text(maximum: IndexedLabelValidation.maxPointer), "none",
        "A JSON pointer to the label's value in the payload, such as `/customer/id`."),
    ],
  ]

  private static let description = ManifestKey(
    "description", .text(maximum: Bounds.text), "none", "A human-readable description.")
  private static let job = FieldTable.job.manifestKeys(in: [])
  /// The order of these keys must not change, because refusals list the allowed keys and are replicated.
  private static let sharedKeys = [
    "description", "timeout", "retries", "queue", "priority", "concurrency", "config", "resources",
    "indexedLabels", "payloadSchema",
  ]

  private static let secretKeys = [
    ManifestKey(
      "name", .text(maximum: 255), "",
      """
      The name of the secret. Unless you set `environment`, `file` or `descriptor`, the secret's \
      value is in the file `$CARILLON_SECRETS/NAME`.
      """),
    ManifestKey(
      "environment", .text(maximum: 255), "none",
      "The environment variable that receives the secret's value."),
    ManifestKey(
      "file", .text(maximum: 255), "none",
      "The environment variable that receives the path of a file with the secret's value."),
    ManifestKey(
      "descriptor", .number(LaunchCheck.descriptors), "none",
      "The file descriptor from which the secret's value can be read."),
  ]

  private static let listenerKeys = [
    ManifestKey("event", .text(maximum: 255), "", ""),
    ManifestKey(
      "name", .text(maximum: 255), "the name of the handler's file",
      "The name of the listener's job."),
  ]
  /// The job keys that a listener accepts. A listener is started by events, so it has no schedule.
  private static let listenerJob: [ManifestKey] = job.filter { key in
    let isListed = (listenerKeys + ListenerOptions.keys).contains { $0.name == key.name }
    let isForSchedules = ["schedule", "timezone", "atBoot", "orderGroup", "watched"].contains(
      key.name)
    return !isListed && !isForSchedules
  }

  private static let schedules = ManifestKey(
    "schedules", .list(.schedule), "none",
    """
    Additional schedules, or the `default` schedule if it needs more settings than `schedule` \
    and `timezone`.
    """)
  private static let scheduleKeys = [
    ManifestKey(
      "name", .text(maximum: 255), "default",
      """
      The name of the schedule. The name `default` refers to the schedule that the job's `schedule` \
      key defines.
      """),
    ManifestKey(
      "anchorTime", .time, "`startTime`, or the schedule's creation time",
      """
      The time from which the `every` interval is counted. Runs are scheduled whole intervals from \
      this time.
      """),
  ]
}
