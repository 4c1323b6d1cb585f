import Messages
import Units

typealias JobRow = FormRow<Job>

/// The fields of a job in its form.
extension FormRow<Job> {
  static let handlerGroup = "A handler instead of a command"
  static let generalGroup = "Description, queue and retries"

  static let all = [
    essentials, handler.under(handlerGroup), general.under(generalGroup),
    start.under("When and where it starts"), notices.under("Which notices"),
    target.under(targetGroup), flow.under("Steps and children"),
    startLimits.under("Rate, pools and keys"),
    requestRules.under("Approval and duplicates"),
    process.under("User and environment"), protection.under("Isolation and masking"),
    attempts.under("Waits and lost attempts"),
    givingUp.under("Further timeouts, exit codes and log"),
    limits.under("Limits of an attempt"),
    retention.under("Retention"), data.under("Labels, configuration and schema"),
  ].flatMap { $0 }

  private static let essentials: [JobRow] = [
    exact(
      "command", \.command, "command", "Command", 3, hint: "A line for the shell, or a script."),
    text(
      "schedule", \.schedule, "schedule", "Expression", .cron,
      hint: "Minute, hour, day, month and weekday. Empty is no schedule."),
    text("zone", \.zone, "zone", "Time zone").with { $0.suggesting("zones") },
    host, recipients, secrets,
  ]

  private static let handler: [JobRow] = [
    text("module", \.module, "module", "Module"),
    text(
      "handler", \.handler, "handler", "Handler",
      hint: "A file of the module, a function as jobs/sync.py#run, or a name that workers know."),
  ]

  private static let general: [JobRow] = [
    text("description", \.description, "description", "Description", .lines(2)),
    text("queue", \.queue, "queue", "Queue"),
    JobRow("priority", "priority", { .priority($0.priority) }) { values, job throws(Failure) in
      job.priority = try values.number("priority") ?? 0
    },
    duration(
      "timeouts.attempt", \.timeouts.orEmpty.attempt, "attempt-timeout", "Timeout of an attempt",
      hint: "Empty is 5m for a handler, and none for a command."),
    count(
      "retry.retries", \.retry.orEmpty.retries, "retries", "Retries",
      hint: "Empty is 3 for a handler, and none for a command."),
    number(
      "concurrency.limit", \.concurrency.orEmpty.limit, "concurrency", "At a time",
      hint: "Empty is any number."),
    flag("enabled", \.enabledOrDefault, "enable", "Enabled"),
  ]

  private static let start: [JobRow] = [
    text("placement.preferred", \.placement.orEmpty.preferred, "prefer", "Preferably on"),
    flag("at_boot", \.atBoot, "at-boot", "Run on each host that has booted"),
    duration(
      "timeouts.start_within", \.timeouts.orEmpty.startWithin, "start-within", "Start within",
      hint: "An execution expires if it has not started this long after it was due."),
  ]

  private static let attempts: [JobRow] = [
    choice(
      "retry.backoff", \.retry.orEmpty.backoff, "backoff", "Waits between attempts",
      [.exponential: "Double each time", .fixed: "Stay the same"], usual: .exponential),
    duration(
      "retry.delay", \.retry.orEmpty.delay, "retry-delay", "First wait", hint: "Empty is 1s."),
    number(
      "retry.multiplier_permille", \.retry.orEmpty.multiplierPermille, "retry-multiplier",
      "Factor in thousandths", hint: "Empty is 2000: each wait is twice the last."),
    duration(
      "retry.max_delay", \.retry.orEmpty.maxDelay, "retry-max-delay", "Longest wait",
      hint: "Empty is 5m."),
    number(
      "retry.jitter_percent", \.retry.orEmpty.jitterPercent, "retry-jitter", "Jitter in percent",
      zero: "0"),
    choice(
      "retry.on_lost", \.retry.orEmpty.onLost, "on-lost", "If an attempt is cut off",
      [.repeat: "Start another", .fail: "Fail the execution"], usual: .repeat),
    number(
      "retry.lost_limit", \.retry.orEmpty.lostLimit, "lost-limit", "Most cut off in a row",
      hint: "Empty is 3."),
    duration(
      "timeouts.without_contact", \.timeouts.orEmpty.withoutContact, "without-contact",
      "Go on without contact for", hint: "While its worker cannot reach the cluster, as in 6h."),
  ]

  private static let limits: [JobRow] = [
    size(
      "resources.memory_bytes", \.resources.orEmpty.memoryBytes, "memory", "Memory",
      hint: "Such as 512MiB."),
    duration("resources.cpu_time", \.resources.orEmpty.cpuTime, "cpu-time", "CPU time"),
    number(
      "resources.cpu_permille", \.resources.orEmpty.cpuPermille, "cpu-permille",
      "Thousandths of a core"),
    number("resources.processes", \.resources.orEmpty.processes, "processes", "Processes"),
    number("resources.open_files", \.resources.orEmpty.openFiles, "open-files", "Open files"),
    size("resources.file_bytes", \.resources.orEmpty.fileBytes, "file-size", "Size of a file"),
    size(
      "resources.scratch_bytes", \.resources.orEmpty.scratchBytes, "scratch-size",
      "Size of its directory"),
    flag(
      "resources.strict", \.resources.orEmpty.strict, "strict-limits",
      "Run only where all limits are enforced"),
  ]

  private static let retention: [JobRow] =
    rule("completed", \.completed) + rule("failed", \.failed) + rule("cancelled", \.cancelled) + [
      count(
        "retention.keep_last", \.retention.orEmpty.keepLast, "keep-last", "Always keep the newest",
        hint: "What is empty here comes from the cluster's settings.")
    ]

  private static let data: [JobRow] = [
    labels("labels", \.labels, "label", "Labels", hint: "KEY=VALUE, one a line."),
    json("config", \.config, "config", "Configuration", 4, hint: "JSON that every execution gets."),
    json(
      "payload_schema", \.payloadSchema, "payload-schema", "Schema of the payload", 6,
      hint: "JSON Schema. The Run form is made from it."),
    labels(
      "indexed_labels", \.indexedPointers, "index-label", "Indexed labels",
      hint: "KEY=/place/in/the/payload, one a line. Lists find executions by them."),
  ]

  private static func rule(
    _ outcome: String, _ rule: any WritableKeyPath<Retention, Retention.Rule?> & Sendable
  ) -> [JobRow] {
    let (path, flag) = ("retention.\(outcome)", "keep-\(outcome)")
    return [
      duration("\(path).age", \.[rule: rule].age, flag, "Keep \(outcome) executions for"),
      number("\(path).count", \.[rule: rule].count, "\(flag)-count", "Most \(outcome) executions"),
      size(
        "\(path).bytes", \.[rule: rule].bytes, "\(flag)-size", "Most bytes of \(outcome) ones"),
    ]
  }
}

extension Job {
  fileprivate var enabledOrDefault: Bool {
    get { enabled ?? true }
    set { enabled = newValue }
  }

  fileprivate var indexedPointers: [Label] {
    get { indexedLabels.map { Label($0.key, $0.pointer) } }
    set { indexedLabels = newValue.map { IndexedLabel(key: $0.key, pointer: $0.value) } }
  }

  /// A key path that is appended to another is not `Sendable`; one through a subscript is.
  fileprivate subscript(
    rule path: any WritableKeyPath<Retention, Retention.Rule?> & Sendable
  ) -> Retention.Rule {
    get { retention.orEmpty[keyPath: path].orEmpty }
    set { retention.orEmpty[keyPath: path].orEmpty = newValue }
  }
}
