import Messages
import Units

/// The fields that say what a job's process is, where it runs, what it may touch, and who hears of it.
extension FieldTable<Job> {
  static let launch = process + placement + protection + notices

  private static let process: [JobField] = [
    row(
      "command", \.command, "command", .text(max: LaunchCheck.maxTextBytes), "none",
      "instead of `handler`: a [command line or a script](../guides/jobs.md#commands)",
      check: LaunchCheck.command),
    row(
      "shell", \.shell, "shell", .text(max: LaunchCheck.maxPathBytes), "/bin/sh",
      "what runs the command", check: LaunchCheck.path),
    row(
      "input", \.input, "input", .text(max: LaunchCheck.maxTextBytes), "the payload",
      "the command's standard input", check: LaunchCheck.input),
    row(
      "environment", \.environment, "environment", .variables, "none",
      "variables; nothing in their values is expanded", check: LaunchCheck.environment),
    row(
      "directory", \.directory, "directory", .text(max: LaunchCheck.maxPathBytes),
      "a new one; a command: the user's home", "where it starts", check: LaunchCheck.path),
    row(
      "user", \.user, "user", .text(max: LaunchCheck.maxUserBytes), "the worker's",
      "as whom it runs", check: LaunchCheck.user),
    row(
      "wait_for_background", \.waitForBackground, "waitForBackground", .flag, "false",
      "whether an attempt waits for its background processes instead of killing them"),
    keepBackground, successExitCodes,
  ]

  private static var keepBackground: JobField {
    var field = row(
      "keep_background", \.keepBackground, "keepBackground", .flag, "false",
      "whether background processes keep running after the command has exited, as under cron",
      since: .v10)
    field.check = LaunchCheck.keepBackground(of:_:)
    return field
  }

  private static var successExitCodes: JobField {
    var field = row(
      "success_exit_codes", \.successExitCodes, "successExitCodes",
      .numbers(AttemptCheck.exitCodes), "none",
      "exit codes that count as success, in addition to 0",
      since: .v10)
    field.check = LaunchCheck.successExitCodes(of:_:)
    return field
  }

  private static let placement: [JobField] = [
    row(
      "at_boot", \.atBoot, "atBoot", .flag, "false",
      "whether it runs on each host that has booted; the same as the schedule `@reboot`"),
    row(
      "placement", \.placement, "placement", .object(.placement), "any worker",
      "[which workers](../guides/hosts.md) run it", check: LabelSelector.check(_:_:)),
    row(
      "placement.required", \.placement.orEmpty.required, "placement/required",
      .text(max: LabelSelector.maxBytes),
      "none", "what a worker's labels must match: `host = db1`"),
    row(
      "placement.preferred", \.placement.orEmpty.preferred, "placement/preferred",
      .text(max: LabelSelector.maxBytes),
      "none", "workers that match it come first"),
  ]

  private static let protection: [JobField] = [
    row(
      "isolation", \.isolation, "isolation", .choice, "host",
      "how far it is [kept from its host](../operate/security.md#isolation)"
    ) { mode, field throws(Refusal) in
      if case .unrecognized(let number) = mode { throw .unknownValue(field, value: number) }
    },
    row(
      "writable_paths", \.writablePaths, "writablePaths", .texts, "none",
      "what it may write in a sandbox beside its own directory", check: LaunchCheck.writablePaths),
    secrets,
    row(
      "masking", \.masking, "masking", .object(.masking), "the defaults",
      "what is masked in its log beside its secrets"),
    row(
      "masking.defaults", \.masking.orEmpty.defaults, "masking/defaults", .optional(.flag),
      "the cluster's",
      "whether tokens, passwords and private keys are masked"),
    row(
      "masking.rules", \.masking.orEmpty.rules, "masking/rules", .texts, "none",
      "regular expressions", check: MaskingCheck.check(rules:_:)),
  ]

  private static var secrets: JobField {
    var field = row("secrets", \.secrets, "secrets", .secrets, "none", "the secrets that it gets")
    field.check = LaunchCheck.secrets(of:_:)
    return field
  }

  private static var notify: JobField {
    var field = row(
      "notify", \.notify, "notify", .object(.notify), "nobody",
      "who is [notified](../guides/notifications.md) when it is unhealthy",
      check: NotifyCheck.check(_:_:))
    field.earlierCheck = (
      .v10, { job, path throws(Refusal) in try NotifyCheck.checkUpToVersion9(job.notify, path) }
    )
    return field
  }

  private static let notices: [JobField] = [
    notify,
    row(
      "notify.to", \.notify.orEmpty.to, "notify/to", .texts, "nobody",
      "mail addresses, and names of channels"),
    row(
      "notify.on", \.notify.orEmpty.on, "notify/on", .choices { $0 >= .v10 ? .max : 6 },
      "all but `output`", "which notifications are sent"),
    row(
      "notify.longer_than", \.notify.orEmpty.longerThan, "notify/longerThan",
      .duration(max: NotifyCheck.maxLimit),
      "from its recent runs", "for `ran-too-long`: how long an attempt may run"),
    row(
      "notify.start_within", \.notify.orEmpty.startWithin, "notify/startWithin",
      .duration(max: NotifyCheck.maxLimit),
      "15m", "for `did-not-start`: how long an execution may wait"),
    row(
      "notify.success_within", \.notify.orEmpty.successWithin, "notify/successWithin",
      .duration(max: NotifyCheck.maxLimit), "never",
      "for `no-success`: how old the last success may be"
    ),
    row(
      "notify.remind_every", \.notify.orEmpty.remindEvery, "notify/remindEvery",
      .duration(max: NotifyCheck.maxLimit), "never",
      "how often a notification is repeated while the job stays unhealthy", since: .v10),
  ]

  static func row<Value: Equatable & Sendable>(
    _ path: String, _ member: any WritableKeyPath<Job, Value> & Sendable, _ key: String,
    _ value: ManifestValue<Value>, _ defaultValue: String, _ meaning: String,
    since: MachineVersion = .v9,
    check: (@Sendable (Value, _ field: String) throws(Refusal) -> Void)? = nil
  ) -> JobField {
    JobField(
      path, member, since: since,
      manifest: ManifestEntry(key, value, defaultValue, meaning, since: since), check: check)
  }
}
