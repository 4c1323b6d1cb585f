public import Units

/// A key of a module's manifest. The parser takes its limits from here, and the manual its
/// reference.
public struct ManifestKey: Sendable {
  public enum Value: Hashable, Sendable {
    case text(most: Int)
    case number(ClosedRange<Int64>)
    /// A text with a unit, or whole milliseconds.
    case span(most: Timeout)
    case flag
    /// Any JSON.
    case json(most: Int)
    case object(ManifestPart)
    case list(ManifestPart)
  }

  public var name: String
  public var value: Value
  /// The value that applies without the key; empty if the key is required.
  public var defaultValue: String
  public var meaning: String
  /// The machine version from which the key is allowed.
  public var since: MachineVersion

  fileprivate init(
    _ name: String, _ value: Value, _ defaultValue: String, _ meaning: String,
    since: MachineVersion = .first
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
        "name", .text(most: 255), "the folder's",
        "of the module; a later apply of this name changes it"),
      ManifestKey(
        "version", .text(most: 64), "none", "what people see; two applies may have the same"),
      description,
      ManifestKey("capabilities", .object(.capabilities), "none", "what it brings"),
    ],
    .capabilities: [
      ManifestKey("jobs", .object(.jobs), "none", ""),
      ManifestKey("events", .object(.events), "none", ""),
    ],
    .jobs: [ManifestKey("handlers", .list(.handler), "none", "its jobs")],
    .events: [
      ManifestKey("listeners", .list(.listener), "none", "jobs that answer events"),
      ManifestKey("emitters", .list(.emitter), "none", "events that its handlers publish"),
    ],
    .handler: [
      ManifestKey("name", .text(most: 255), "", "of the job"), program,
      ManifestKey(
        "schedule", .text(most: ScheduleReading.mostExpression), "none",
        "when it runs by itself: cron, `@every 10m`, `@daily`"),
      ManifestKey("timezone", .text(most: 255), "UTC", "in which the schedule is read"),
      ManifestKey(
        "enabled", .flag, "true",
        "whether it may run; what an operator switched off stays so through later applies"),
    ] + job + [
      ManifestKey(
        "payloadSchema", .json(most: JobReading.mostSchemaBytes), "none",
        "the [JSON Schema](schemas.md) that each payload has to satisfy",
        since: .lists)
    ],
    .listener: [
      ManifestKey(
        "event", .text(most: 255), "",
        "the name of the events: `vm.created`, `vm.*` for one part, `vm.**` for all below"),
      program,
      ManifestKey("name", .text(most: 255), "the handler file's", "of the job that answers"),
    ] + job,
    .emitter: [
      ManifestKey("event", .text(most: 255), "", "the name of the event"), description,
    ],
    .resources: [
      ManifestKey("memoryBytes", .number(1...(1 << 50)), "no limit", "of all its processes"),
      ManifestKey(
        "cpuMilliseconds", .span(most: .hours(24 * 30)), "no limit", "CPU time of each process"),
      ManifestKey("processes", .number(1...1_000_000), "256", "processes and threads at a time"),
      ManifestKey("openFiles", .number(1...1_000_000), "1024", "of each process"),
      ManifestKey("fileBytes", .number(1...(1 << 50)), "1 GiB", "size of a file that it writes"),
    ],
    .indexedLabel: [
      ManifestKey("key", .text(most: Bounds.labelKey), "", "of the label"),
      ManifestKey(
        "pointer", .text(most: IndexedLabelReading.longestPointer), "none",
        "where the payload has the label's value, as a JSON pointer: `/customer/id`"),
    ],
  ]

  private static let description = ManifestKey(
    "description", .text(most: Bounds.text), "none", "for people")
  private static let program = ManifestKey(
    "handler", .text(most: 1_024), "",
    "a file in the module's folder, or a function in one: `jobs/sync.py#run`")

  /// Keys that every job may have.
  private static var job: [ManifestKey] {
    let defaults = JobDefinition()
    return [
      description,
      ManifestKey(
        "timeout", .span(most: .hours(24 * 30)), "\(defaults.timeout)",
        "how long an attempt may run"),
      ManifestKey(
        "retries", .number(0...1_000), "\(defaults.attempts - 1)", "attempts after the first one"),
      ManifestKey("queue", .text(most: 255), defaults.queue, "where its executions wait"),
      ManifestKey("priority", .number(1...9), "\(defaults.priority)", "1 is the first to run"),
      ManifestKey(
        "concurrency", .number(0...1_000_000), "0", "how many run at a time; 0 is no limit"),
      ManifestKey(
        "config", .json(most: Bounds.config), "none",
        "given to the handler as the file `CARILLON_CONFIG`"),
      ManifestKey("resources", .object(.resources), "none", "limits of an attempt"),
      ManifestKey(
        "indexedLabels", .list(.indexedLabel), "none",
        "up to four labels by which lists find its executions through an index",
        since: .lists),
    ]
  }
}
