public import Units

/// A key of a module's manifest. The parser takes its limits from here, and the manual its
/// reference.
public struct ManifestKey: Sendable {
  public enum Value: Hashable, Sendable {
    case text(maximum: Int)
    case number(ClosedRange<Int64>)
    /// A text with a unit, or whole milliseconds.
    case duration(maximum: TimeSpan)
    /// A number of bytes, or a text with a unit.
    case size
    case flag
    /// One of these words.
    case choice([String])
    /// A list of these words.
    case choices([String])
    /// A list of texts.
    case texts
    case numbers(ClosedRange<Int64>)
    /// RFC 3339.
    case time
    /// A number with a unit from seconds to years.
    case interval
    /// An object of texts.
    case labels
    /// A list of JSON pointers.
    case pointers(max: Int)
    /// Any JSON.
    case json(maximum: Int)
    case object(ManifestPart)
    case list(ManifestPart)
  }

  public var name: String
  public var value: Value
  /// The value that applies without the key; empty if the key is required. For a job's fields, this
  /// and `meaning` are empty, because `proto/` has them.
  public var defaultValue: String
  public var meaning: String
  /// The machine version from which the key is allowed.
  public var since: MachineVersion

  init(
    _ name: String, _ value: Value, _ defaultValue: String, _ meaning: String,
    since: MachineVersion = .v1
  ) {
    self.since = since
    self.name = name
    self.value = value
    self.defaultValue = defaultValue
    self.meaning = meaning
  }
}

/// An object of a manifest.
public enum ManifestPart: Hashable, Sendable, CaseIterable {
  case module, capabilities, jobs, events, handler, listener, emitter, resources, indexedLabel
  case retry, retention, retentionRule, schedule, route, dedup
  case placement, secret, masking, notify, step, target, logs
  case rate, claim, window, deduplication, approval

  public var keys: [ManifestKey] { ManifestPart.table[self] ?? [] }

  func value(of key: String) -> ManifestKey.Value {
    guard let found = keys.first(where: { $0.name == key }) else {
      preconditionFailure("the table of manifests has no '\(key)' in \(self)")
    }
    return found.value
  }

  private static let table: [ManifestPart: [ManifestKey]] = [
    .module: [
      ManifestKey(
        "name", .text(maximum: 255), "the folder's",
        "of the module; a later apply of this name changes it"),
      ManifestKey(
        "version", .text(maximum: 64), "none", "what people see; two applies may have the same"),
      description,
      ManifestKey("capabilities", .object(.capabilities), "none", "what it brings"),
    ],
    .capabilities: [
      ManifestKey("jobs", .object(.jobs), "none", ""),
      ManifestKey("events", .object(.events), "none", ""),
      ManifestKey("routes", .list(.route), "none", "its hooks", since: .v9),
    ],
    .jobs: [ManifestKey("handlers", .list(.handler), "none", "its jobs")],
    .events: [
      ManifestKey("listeners", .list(.listener), "none", "jobs that answer events"),
      ManifestKey("emitters", .list(.emitter), "none", "events that its handlers publish"),
    ],
    .handler: ([ManifestKey("name", .text(maximum: 255), "", "of the job")] + job + [schedules])
      .sorted(by: ["name", "handler", "schedule", "timezone", "enabled"] + sharedKeys) { $0.name },
    .listener: (listenerKeys + ListenerOptions.keys + listenerJob)
      .sorted(by: ["event", "handler", "name"] + sharedKeys) { $0.name },
    .emitter: [
      ManifestKey("event", .text(maximum: 255), "", "the name of the event"), description,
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
      ManifestKey("key", .text(maximum: Bounds.labelKey), "", "of the label"),
      ManifestKey(
        "pointer", .text(maximum: IndexedLabelValidation.maxPointer), "none",
        "where the payload has the label's value, as a JSON pointer: `/customer/id`"),
    ],
  ]

  private static let description = ManifestKey(
    "description", .text(maximum: Bounds.text), "none", "for people")
  private static let job = FieldTable.job.manifestKeys(in: [])
  /// A refusal lists the allowed keys and is replicated, so those of release 0.2.0 keep its order.
  private static let sharedKeys = [
    "description", "timeout", "retries", "queue", "priority", "concurrency", "config", "resources",
    "indexedLabels", "payloadSchema",
  ]

  private static let secretKeys = [
    ManifestKey(
      "name", .text(maximum: 255), "",
      "without another key, the value is in `$CARILLON_SECRETS/NAME`"),
    ManifestKey("environment", .text(maximum: 255), "none", "a variable that has the value"),
    ManifestKey(
      "file", .text(maximum: 255), "none", "a variable that has the path of a file with the value"),
    ManifestKey(
      "descriptor", .number(LaunchCheck.descriptors), "none", "a descriptor to read the value from"),
  ]

  private static let listenerKeys = [
    ManifestKey(
      "event", .text(maximum: 255), "",
      "the name of the events: `vm.created`, `vm.*` for one part, `vm.**` for all below"),
    ManifestKey("name", .text(maximum: 255), "the handler file's", "of the job that answers"),
  ]
  /// Events start a listener, and their payloads are not checked against a job's schema.
  private static let listenerJob: [ManifestKey] = job.compactMap { key in
    var key = key
    if key.name == "enabled" { key.since = .v9 }
    return ["schedule", "timezone", "atBoot", "payloadSchema"].contains(key.name) ? nil : key
  }

  private static let schedules = ManifestKey(
    "schedules", .list(.schedule), "none", "further schedules, or `default` with more than a time",
    since: .v9)
  private static let scheduleKeys = [
    ManifestKey("name", .text(maximum: 255), "default", "`default` is the job's own `schedule`"),
    ManifestKey("anchorTime", .time, "`startTime`, or its creation", "a due time of `every`"),
  ]
}
