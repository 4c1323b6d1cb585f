import Messages
import Units

typealias JobField = DefinitionField<Job>

extension FieldTable<Job> {
  /// Every job field that an update may change. Adding a row makes a field available to update
  /// masks, comparisons, manifests and deploys. The field's description and default are in
  /// `proto/`.
  static let job = FieldTable(
    [
      general, retry, timeouts, concurrency, timing, resources, payloads, retention, launch, flows,
      startLimits, attemptRules, requestRules, listening, switches,
    ].flatMap { $0 })

  static let maxDuration = TimeSpan.hours(24 * 30)

  private static let general: [JobField] = [
    JobField("module", \.module),
    JobField("handler", \.handler, manifest: .init("handler", .text(max: 1_024))),
    JobField("enabled", \.enabled, manifest: .init("enabled", .optional(.flag))),
    JobField("description", \.description, manifest: .init("description", .text(max: Bounds.text))),
    JobField("queue", \.queue, manifest: .init("queue", .name)),
    JobField("priority", \.priority, manifest: .init("priority", .number(1...9))),
    JobField("config", \.config, manifest: .init("config", .json(max: Bounds.config))),
  ]

  private static let retry: [JobField] = [
    JobField("retry", \.retry, manifest: .init("retry", .object(.retry), since: .v9)),
    JobField(
      "retry.retries", \.retry.orEmpty.retries, since: .v6,
      manifest: .init("retries", .optional(.number(0...1_000)))),
    JobField(
      "retry.backoff", \.retry.orEmpty.backoff, since: .v9,
      manifest: .init("retry/backoff", .choice)),
    JobField(
      "retry.delay", \.retry.orEmpty.delay, since: .v9,
      manifest: .init("retry/delay", .durationOrZero(max: maxDuration))),
    JobField(
      "retry.max_delay", \.retry.orEmpty.maxDelay, since: .v9,
      manifest: .init("retry/maxDelay", .durationOrZero(max: maxDuration))),
    JobField(
      "retry.jitter_percent", \.retry.orEmpty.jitterPercent, since: .v9,
      manifest: .init("retry/jitterPercent", .number(0...100))),
    JobField(
      "retry.on_lost", \.retry.orEmpty.onLost, since: .v9, manifest: .init("retry/onLost", .choice),
      check: { value, field throws(Refusal) in
        if case .unrecognized(let number) = value { throw .unknownValue(field, value: number) }
      }),
  ]

  private static let timeouts: [JobField] = [
    JobField("timeouts", \.timeouts),
    JobField(
      "timeouts.attempt", \.timeouts.orEmpty.attempt, since: .v6,
      manifest: .init("timeout", .duration(max: maxDuration))),
    JobField(
      "timeouts.start_within", \.timeouts.orEmpty.startWithin, since: .v9,
      manifest: .init("startWithin", .duration(max: .hours(24 * 366)), since: .v9)),
    JobField(
      "timeouts.without_contact", \.timeouts.orEmpty.withoutContact, since: .v9,
      manifest: .init("withoutContact", .outage, since: .v9),
      check: { value, field throws(Refusal) in _ = try Bounds.check(span: value, field, maxDuration)
      }
    ),
  ]

  private static let concurrency: [JobField] = [
    JobField("concurrency", \.concurrency),
    JobField(
      "concurrency.limit", \.concurrency.orEmpty.limit, since: .v9,
      manifest: .init("concurrency", .number(0...1_000_000))),
  ]

  private static let timing: [JobField] = [
    JobField(
      "schedule", \.schedule,
      manifest: .init("schedule", .text(max: ScheduleValidation.maxExpressionBytes))),
    JobField("zone", \.zone, manifest: .init("timezone", .text(max: 255))),
    JobField("labels", \.labels, manifest: .init("labels", .labels, since: .v9)),
    JobField(
      "import_record", \.importRecord, since: .v10,
      check: { record, field throws(Refusal) in try Bounds.check(text: record, field, 16 << 10) }),
  ]

  /// The fields that make a job a listener. `Listener.check` validates them together.
  static let listening: [JobField] = [
    row("event", \.event, "event", .text(max: 255), since: .v12),
    row("filter", \.filter, "filter", .text(max: Filter.maxBytes), since: .v12),
    row("coalesce", \.coalesce, "coalesce", .flag, since: .v12),
    row("reenter", \.reenter, "reenter", .number(0...1_000), since: .v12),
    row("include_parts", \.includeParts, "includeParts", .optional(.flag), since: .v12),
  ]

  private static let resources: [JobField] = [
    JobField("resources", \.resources, manifest: .init("resources", .object(.resources))),
    JobField(
      "resources.memory_bytes", \.resources.orEmpty.memoryBytes, since: .v9,
      manifest: .init("resources/memoryBytes", .bytes)),
    JobField(
      "resources.cpu_time", \.resources.orEmpty.cpuTime, since: .v9,
      manifest: .init("resources/cpuMilliseconds", .duration(max: maxDuration))),
    JobField(
      "resources.processes", \.resources.orEmpty.processes, since: .v9,
      manifest: .init("resources/processes", .number(1...1_000_000))),
    JobField(
      "resources.open_files", \.resources.orEmpty.openFiles, since: .v9,
      manifest: .init("resources/openFiles", .number(1...1_000_000))),
    JobField(
      "resources.file_bytes", \.resources.orEmpty.fileBytes, since: .v9,
      manifest: .init(
        "resources/fileBytes", .bytes
      )),
    JobField(
      "resources.scratch_bytes", \.resources.orEmpty.scratchBytes, since: .v9,
      manifest: .init("resources/scratchBytes", .bytes, since: .v9)),
    JobField(
      "resources.cpu_permille", \.resources.orEmpty.cpuPermille, since: .v9,
      manifest: .init("resources/cpuPermille", .number(1...1_000_000), since: .v9)),
    JobField(
      "resources.network", \.resources.orEmpty.network, since: .v9,
      manifest: .init("resources/network", .flag, since: .v9)),
    JobField(
      "resources.strict", \.resources.orEmpty.strict, since: .v9,
      manifest: .init("resources/strict", .flag, since: .v9)),
  ]

  private static let payloads: [JobField] = [
    JobField(
      "payload_schema", \.payloadSchema, since: .v6,
      manifest: .init("payloadSchema", .json(max: JobValidation.maxSchemaBytes), since: .v6)),
    JobField(
      "indexed_labels", \.indexedLabels, since: .v6,
      manifest: .init("indexedLabels", .indexedLabels, since: .v6)),
  ]

  private static let retention: [JobField] =
    [
      JobField(
        "retention", \.retention, since: .v9,
        manifest: .init("retention", .object(.retention), since: .v9),
        check: RetentionValidation.check(_:_:)),
      JobField(
        "retention.keep_last", \.retention.orEmpty.keepLast, since: .v9,
        manifest: .init("retention/keepLast", .optional(.number(0...1_000)))),
    ] + rule("completed", \.retention.orEmpty.completed)
    + rule("failed", \.retention.orEmpty.failed)
    + rule("cancelled", \.retention.orEmpty.cancelled)

  private static func rule(
    _ name: String, _ rule: any WritableKeyPath<Job, Retention.Rule?> & Sendable
  ) -> [JobField] {
    let (path, key) = ("retention.\(name)", "retention/\(name)")
    return [
      JobField(path, rule, since: .v9, manifest: .init(key, .object(.retentionRule))),
      JobField(
        "\(path).age", \.[rule: rule].age, since: .v9,
        manifest: .init("\(key)/age", .duration(max: .hours(24 * 3_660)))),
      JobField(
        "\(path).count", \.[rule: rule].count, since: .v9,
        manifest: .init("\(key)/count", .number(1...(1 << 50)))),
      JobField(
        "\(path).bytes", \.[rule: rule].bytes, since: .v9, manifest: .init("\(key)/bytes", .bytes)),
    ]
  }
}

extension Job {
  /// Accesses a retention rule. This is a subscript because a key path through a subscript is
  /// `Sendable`, whereas an appended key path is not.
  fileprivate subscript(
    rule path: any WritableKeyPath<Job, Retention.Rule?> & Sendable
  ) -> Retention.Rule {
    get { self[keyPath: path].orEmpty }
    set { self[keyPath: path] = newValue }
  }
}

extension ManifestValue<TimeSpan?> {
  /// Zero is valid once a job's default can be another value.
  fileprivate static var outage: Self {
    .optional(
      ManifestValue<TimeSpan>(kind: .duration(maximum: FlowCheck.maxDuration)) {
        object, key throws(Refusal) in
        try object.duration(
          key, min: object.version.follows(.commandsStartOnce) ? .zero : .milliseconds(1))
      })
  }
}
