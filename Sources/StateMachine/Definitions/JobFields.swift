import Messages
import Units

typealias JobField = DefinitionField<Job>

extension FieldTable<Job> {
  /// Every field of a job that an update may change. A row gives the field its place in masks,
  /// comparisons, manifests, deploys and the manual's table of keys.
  static let job = FieldTable(
    [
      general, retry, timeouts, concurrency, timing, resources, payloads, retention, launch, flows,
      startLimits, attemptRules, requestRules,
    ].flatMap { $0 })

  static let maxDuration = TimeSpan.hours(24 * 30)

  private static let general: [JobField] = [
    JobField("module", \.module),
    JobField(
      "handler", \.handler,
      manifest: .init(
        "handler", .text(max: 1_024), "`command` is required",
        "a file in the module's folder, or a function in one: `jobs/sync.py#run`")),
    JobField(
      "enabled", \.enabled,
      manifest: .init(
        "enabled", .optional(.flag), "true",
        "whether it may run; what an operator switched off stays so through later applies")),
    JobField(
      "description", \.description,
      manifest: .init("description", .text(max: Bounds.text), "none", "for people")),
    JobField(
      "queue", \.queue, manifest: .init("queue", .name, "default", "where its executions wait")),
    JobField(
      "priority", \.priority,
      manifest: .init("priority", .number(1...9), "5", "1 is the first to run")),
    JobField(
      "config", \.config,
      manifest: .init(
        "config", .json(max: Bounds.config), "none",
        "given to the handler as the file `CARILLON_CONFIG`")),
  ]

  private static let retry: [JobField] = [
    JobField(
      "retry", \.retry,
      manifest: .init(
        "retry", .object(.retry), "none", "the waits between attempts", since: .v9)),
    JobField(
      "retry.retries", \.retry.orEmpty.retries, since: .v6,
      manifest: .init(
        "retries", .optional(.number(0...1_000)), "3; a command: 0", "attempts after the first one")
    ),
    JobField(
      "retry.backoff", \.retry.orEmpty.backoff, since: .v9,
      manifest: .init("retry/backoff", .choice, "exponential", "whether each wait is twice as long")
    ),
    JobField(
      "retry.delay", \.retry.orEmpty.delay, since: .v9,
      manifest: .init("retry/delay", .durationOrZero(max: maxDuration), "1s", "the first wait")),
    JobField(
      "retry.max_delay", \.retry.orEmpty.maxDelay, since: .v9,
      manifest: .init(
        "retry/maxDelay", .durationOrZero(max: maxDuration), "300s", "the longest wait")),
    JobField(
      "retry.jitter_percent", \.retry.orEmpty.jitterPercent, since: .v9,
      manifest: .init(
        "retry/jitterPercent", .number(0...100), "20", "by how much a wait may differ, at random")),
    JobField(
      "retry.on_lost", \.retry.orEmpty.onLost, since: .v9,
      manifest: .init(
        "retry/onLost", .choice, "repeat", "what follows an attempt that was cut off"),
      check: { value, field throws(Refusal) in
        if case .unrecognized(let number) = value { throw .unknownValue(field, value: number) }
      }),
  ]

  private static let timeouts: [JobField] = [
    JobField("timeouts", \.timeouts),
    JobField(
      "timeouts.attempt", \.timeouts.orEmpty.attempt, since: .v6,
      manifest: .init(
        "timeout", .duration(max: maxDuration), "300s; a command: none",
        "how long an attempt may run")),
    JobField(
      "timeouts.start_within", \.timeouts.orEmpty.startWithin, since: .v9,
      manifest: .init(
        "startWithin", .duration(max: .hours(24 * 366)), "no limit",
        "an execution that has not started this long after it was due expires", since: .v9)),
    JobField(
      "timeouts.without_contact", \.timeouts.orEmpty.withoutContact, since: .v9,
      manifest: .init(
        "withoutContact", .duration(max: maxDuration), "none",
        "how much longer an attempt [goes on](../operate/workers.md#long-jobs) without the cluster",
        since: .v9),
      check: { span, field throws(Refusal) in _ = try Bounds.check(span: span, field, maxDuration) }
    ),
  ]

  private static let concurrency: [JobField] = [
    JobField("concurrency", \.concurrency),
    JobField(
      "concurrency.limit", \.concurrency.orEmpty.limit, since: .v9,
      manifest: .init(
        "concurrency", .number(0...1_000_000), "0", "how many run at a time; 0 is no limit")),
  ]

  private static let timing: [JobField] = [
    JobField(
      "schedule", \.schedule,
      manifest: .init(
        "schedule", .text(max: ScheduleValidation.maxExpressionBytes), "none",
        "when it runs by itself: cron, `@every 10m`, `@daily`, `@reboot`")),
    JobField(
      "zone", \.zone,
      manifest: .init("timezone", .text(max: 255), "UTC", "in which its schedules are read")),
    JobField(
      "labels", \.labels,
      manifest: .init("labels", .labels, "none", "by which lists find it", since: .v9)),
    JobField(
      "import_record", \.importRecord, since: .v10,
      check: { record, field throws(Refusal) in try Bounds.check(text: record, field, 16 << 10) }),
  ]

  private static let resources: [JobField] = [
    JobField(
      "resources", \.resources,
      manifest: .init("resources", .object(.resources), "none", "limits of an attempt")),
    JobField(
      "resources.memory_bytes", \.resources.orEmpty.memoryBytes, since: .v9,
      manifest: .init("resources/memoryBytes", .bytes, "no limit", "of all its processes")),
    JobField(
      "resources.cpu_time", \.resources.orEmpty.cpuTime, since: .v9,
      manifest: .init(
        "resources/cpuMilliseconds", .duration(max: maxDuration), "no limit",
        "CPU time of each process")),
    JobField(
      "resources.processes", \.resources.orEmpty.processes, since: .v9,
      manifest: .init(
        "resources/processes", .number(1...1_000_000), "256", "processes and threads at a time")),
    JobField(
      "resources.open_files", \.resources.orEmpty.openFiles, since: .v9,
      manifest: .init("resources/openFiles", .number(1...1_000_000), "1024", "of each process")),
    JobField(
      "resources.file_bytes", \.resources.orEmpty.fileBytes, since: .v9,
      manifest: .init(
        "resources/fileBytes", .bytes, "1 GiB; a command: no limit", "size of a file that it writes"
      )),
    JobField(
      "resources.scratch_bytes", \.resources.orEmpty.scratchBytes, since: .v9,
      manifest: .init(
        "resources/scratchBytes", .bytes, "no limit",
        "size of its directory", since: .v9)),
    JobField(
      "resources.cpu_permille", \.resources.orEmpty.cpuPermille, since: .v9,
      manifest: .init(
        "resources/cpuPermille", .number(1...1_000_000), "no limit",
        "thousandths of a core", since: .v9)),
    JobField(
      "resources.network", \.resources.orEmpty.network, since: .v9,
      manifest: .init(
        "resources/network", .flag, "false",
        "whether it has the network in a sandbox; outside one it always has",
        since: .v9)),
    JobField(
      "resources.strict", \.resources.orEmpty.strict, since: .v9,
      manifest: .init(
        "resources/strict", .flag, "false",
        "whether it runs only on a host that enforces all its limits", since: .v9)),
  ]

  private static let payloads: [JobField] = [
    JobField(
      "payload_schema", \.payloadSchema, since: .v6,
      manifest: .init(
        "payloadSchema", .json(max: JobValidation.maxSchemaBytes), "none",
        "the [JSON Schema](../guides/jobs.md#payload-schemas) that each payload has to satisfy",
        since: .v6)),
    JobField(
      "indexed_labels", \.indexedLabels, since: .v6,
      manifest: .init(
        "indexedLabels", .indexedLabels, "none",
        "up to four labels by which lists find its executions through an index", since: .v6)),
  ]

  private static let retention: [JobField] =
    [
      JobField(
        "retention", \.retention, since: .v9,
        manifest: .init(
          "retention", .object(.retention), "the cluster's", "how long ended executions are kept",
          since: .v9), check: RetentionValidation.check(_:_:)),
      JobField(
        "retention.keep_last", \.retention.orEmpty.keepLast, since: .v9,
        manifest: .init(
          "retention/keepLast", .optional(.number(0...1_000)), "the cluster's",
          "so many of the newest of each outcome stay whatever the rules say")),
    ] + rule("completed", \.retention.orEmpty.completed, "COMPLETED")
    + rule("failed", \.retention.orEmpty.failed, "FAILED, TIMEOUT or EXPIRED")
    + rule("cancelled", \.retention.orEmpty.cancelled, "CANCELLED")

  private static func rule(
    _ name: String, _ rule: any WritableKeyPath<Job, Retention.Rule?> & Sendable, _ states: String
  ) -> [JobField] {
    let (path, key) = ("retention.\(name)", "retention/\(name)")
    return [
      JobField(
        path, rule, since: .v9,
        manifest: .init(
          key, .object(.retentionRule), "the cluster's", "for those that ended \(states)")),
      JobField(
        "\(path).age", \.[rule: rule].age, since: .v9,
        manifest: .init(
          "\(key)/age", .duration(max: .hours(24 * 3_660)), "the cluster's", "since the end")),
      JobField(
        "\(path).count", \.[rule: rule].count, since: .v9,
        manifest: .init(
          "\(key)/count", .number(1...(1 << 50)), "no limit", "the most that the job keeps")),
      JobField(
        "\(path).bytes", \.[rule: rule].bytes, since: .v9,
        manifest: .init("\(key)/bytes", .bytes, "no limit", "with payloads, results and logs")),
    ]
  }
}

extension Job {
  /// A key path that is appended to another is not `Sendable`; one through a subscript is.
  fileprivate subscript(
    rule path: any WritableKeyPath<Job, Retention.Rule?> & Sendable
  ) -> Retention.Rule {
    get { self[keyPath: path].orEmpty }
    set { self[keyPath: path] = newValue }
  }
}
