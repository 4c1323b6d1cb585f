package import Messages
import Units

package typealias JobField = DefinitionField<Job>

extension FieldTable<Job> {
  /// Every job field that an update may change. Adding a row makes a field available to update
  /// masks, comparisons, manifests and deploys. The field's description and default are in
  /// `proto/`.
  package static let job = FieldTable(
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
    JobField("retry", \.retry, manifest: .init("retry", .object(.retry))),
    JobField(
      "retry.retries", \.retry.orEmpty.retries,
      manifest: .init("retries", .optional(.number(0...1_000)))),
    JobField("retry.backoff", \.retry.orEmpty.backoff, manifest: .init("retry/backoff", .choice)),
    JobField(
      "retry.delay", \.retry.orEmpty.delay,
      manifest: .init("retry/delay", .durationOrZero(max: maxDuration))),
    JobField(
      "retry.max_delay", \.retry.orEmpty.maxDelay,
      manifest: .init("retry/maxDelay", .durationOrZero(max: maxDuration))),
    JobField(
      "retry.jitter_percent", \.retry.orEmpty.jitterPercent,
      manifest: .init("retry/jitterPercent", .number(0...100))),
    JobField(
      "retry.on_lost", \.retry.orEmpty.onLost, manifest: .init("retry/onLost", .choice),
      check: { value, field throws(Refusal) in
        if case .unrecognized(let number) = value { throw .unknownValue(field, value: number) }
      }),
  ]

  private static let timeouts: [JobField] = [
    JobField("timeouts", \.timeouts),
    JobField(
      "timeouts.attempt", \.timeouts.orEmpty.attempt,
      manifest: .init("timeout", .duration(max: maxDuration))),
    JobField(
      "timeouts.start_within", \.timeouts.orEmpty.startWithin,
      manifest: .init("startWithin", .duration(max: .hours(24 * 366)))),
    JobField(
      "timeouts.without_contact", \.timeouts.orEmpty.withoutContact,
      manifest: .init("withoutContact", .outage),
      check: { value, field throws(Refusal) in _ = try Bounds.check(span: value, field, maxDuration)
      }
    ),
  ]

  private static let concurrency: [JobField] = [
    JobField("concurrency", \.concurrency),
    JobField(
      "concurrency.limit", \.concurrency.orEmpty.limit,
      manifest: .init("concurrency", .number(0...1_000_000))),
  ]

  private static let timing: [JobField] = [
    JobField(
      "schedule", \.schedule,
      manifest: .init("schedule", .text(max: ScheduleValidation.maxExpressionBytes))),
    JobField("zone", \.zone, manifest: .init("timezone", .text(max: 255))),
    JobField("labels", \.labels, manifest: .init("labels", .labels)),
    JobField(
      "import_record", \.importRecord,
      check: { record, field throws(Refusal) in try Bounds.check(text: record, field, 16 << 10) }),
  ]

  /// The fields that make a job a listener. `Listener.check` validates them together.
  package static let listening: [JobField] = [
    row("event", \.event, "event", .text(max: 255)),
    row("filter", \.filter, "filter", .text(max: Filter.maxBytes)),
    row("coalesce", \.coalesce, "coalesce", .flag),
    row("reenter", \.reenter, "reenter", .number(0...1_000)),
    row("include_parts", \.includeParts, "includeParts", .optional(.flag)),
  ]

  private static let resources: [JobField] = [
    JobField("resources", \.resources, manifest: .init("resources", .object(.resources))),
    JobField(
      "resources.memory_bytes", \.resources.orEmpty.memoryBytes,
      manifest: .init("resources/memoryBytes", .bytes)),
    JobField(
      "resources.cpu_time", \.resources.orEmpty.cpuTime,
      manifest: .init("resources/cpuMilliseconds", .duration(max: maxDuration))),
    JobField(
      "resources.processes", \.resources.orEmpty.processes,
      manifest: .init("resources/processes", .number(1...1_000_000))),
    JobField(
      "resources.open_files", \.resources.orEmpty.openFiles,
      manifest: .init("resources/openFiles", .number(1...1_000_000))),
    JobField(
      "resources.file_bytes", \.resources.orEmpty.fileBytes,
      manifest: .init(
        "resources/fileBytes", .bytes
      )),
    JobField(
      "resources.scratch_bytes", \.resources.orEmpty.scratchBytes,
      manifest: .init("resources/scratchBytes", .bytes)),
    JobField(
      "resources.cpu_permille", \.resources.orEmpty.cpuPermille,
      manifest: .init("resources/cpuPermille", .number(1...1_000_000))),
    JobField(
      "resources.network", \.resources.orEmpty.network,
      manifest: .init("resources/network", .flag)),
    JobField(
      "resources.strict", \.resources.orEmpty.strict, manifest: .init("resources/strict", .flag)),
  ]

  private static let payloads: [JobField] = [
    JobField(
      "payload_schema", \.payloadSchema,
      manifest: .init("payloadSchema", .json(max: JobValidation.maxSchemaBytes))),
    JobField("indexed_labels", \.indexedLabels, manifest: .init("indexedLabels", .indexedLabels)),
  ]

  private static let retention: [JobField] =
    [
      JobField(
        "retention", \.retention, manifest: .init("retention", .object(.retention)),
        check: RetentionValidation.check(_:_:)),
      JobField(
        "retention.keep_last", \.retention.orEmpty.keepLast,
        manifest: .init("retention/keepLast", .optional(.number(0...1_000)))),
    ] + rule("completed", \.retention.orEmpty.completed)
    + rule("failed", \.retention.orEmpty.failed)
    + rule("cancelled", \.retention.orEmpty.cancelled)

  private static func rule(
    _ name: String, _ rule: any WritableKeyPath<Job, Retention.Rule?> & Sendable
  ) -> [JobField] {
    let (path, key) = ("retention.\(name)", "retention/\(name)")
    return [
      JobField(path, rule, manifest: .init(key, .object(.retentionRule))),
      JobField(
        "\(path).age", \.[rule: rule].age,
        manifest: .init("\(key)/age", .duration(max: .hours(24 * 3_660)))),
      JobField(
        "\(path).count", \.[rule: rule].count,
        manifest: .init("\(key)/count", .number(1...(1 << 50)))),
      JobField("\(path).bytes", \.[rule: rule].bytes, manifest: .init("\(key)/bytes", .bytes)),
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
