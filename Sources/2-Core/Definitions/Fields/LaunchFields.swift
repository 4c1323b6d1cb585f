import Messages
import Units

/// The fields for a job's process, placement, isolation and notifications.
extension FieldTable<Job> {
  static let launch = process + placement + protection + notifications

  private static let process: [JobField] = [
    row(
      "command", \.command, "command", .text(max: LaunchCheck.maxTextBytes),
      check: LaunchCheck.command),
    row("shell", \.shell, "shell", .text(max: LaunchCheck.maxPathBytes), check: LaunchCheck.path),
    row("input", \.input, "input", .text(max: LaunchCheck.maxTextBytes), check: LaunchCheck.input),
    row("environment", \.environment, "environment", .variables, check: LaunchCheck.environment),
    row(
      "directory", \.directory, "directory", .text(max: LaunchCheck.maxPathBytes),
      check: LaunchCheck.path),
    row("user", \.user, "user", .text(max: LaunchCheck.maxUserBytes), check: LaunchCheck.user),
    row("wait_for_background", \.waitForBackground, "waitForBackground", .flag),
    keepBackground, successExitCodes, launcher, launcherOptions, reuse, expectReboot, watched,
  ]

  private static var watched: JobField {
    var field = row("watched", \.watched, "watched", .flag)
    field.check = { job, path throws(Refusal) in
      // These fields make the cluster create executions, which nothing would ever report.
      let others = [
        ("steps", !job.steps.isEmpty), ("event", !job.event.isEmpty),
        ("target", job.target?.isSpread == true),
      ]
      if job.watched, let other = others.first(where: \.1) {
        throw .exclusive(path, other: other.0)
      }
    }
    return field
  }

  private static var expectReboot: JobField {
    var field = row("expect_reboot", \.expectReboot, "expectReboot", .flag)
    field.check = LaunchCheck.expectReboot(of:_:)
    return field
  }

  private static var reuse: JobField {
    var field = row("reuse", \.reuse, "reuse", .flag)
    field.check = LaunchCheck.reuse(of:_:)
    return field
  }

  private static var keepBackground: JobField {
    var field = row("keep_background", \.keepBackground, "keepBackground", .flag)
    field.check = LaunchCheck.keepBackground(of:_:)
    return field
  }

  private static var successExitCodes: JobField {
    var field = row(
      "success_exit_codes", \.successExitCodes, "successExitCodes",
      .numbers(AttemptCheck.exitCodes))
    field.check = LaunchCheck.successExitCodes(of:_:)
    return field
  }

  private static var launcher: JobField {
    var field = row("launcher", \.launcher, "launcher", .text(max: LauncherName.maxBytes))
    field.check = LauncherCheck.launcher(of:_:)
    return field
  }

  private static var launcherOptions: JobField {
    var field = row("launcher_options", \.launcherOptions, "launcherOptions", .variables)
    field.check = LauncherCheck.options(of:_:)
    return field
  }

  private static var orderGroup: JobField {
    var field = row("order_group", \.orderGroup, "orderGroup", .text(max: Bounds.labelValue))
    field.check = LaunchCheck.orderGroup(of:_:)
    return field
  }

  private static let placement: [JobField] = [
    row("at_boot", \.atBoot, "atBoot", .flag), orderGroup,
    row(
      "placement", \.placement, "placement", .object(.placement), check: LabelSelector.check(_:_:)),
    row(
      "placement.required", \.placement.orEmpty.required, "placement/required",
      .text(max: LabelSelector.maxBytes)),
    row(
      "placement.preferred", \.placement.orEmpty.preferred, "placement/preferred",
      .text(max: LabelSelector.maxBytes)),
  ]

  private static let protection: [JobField] = [
    row("isolation", \.isolation, "isolation", .choice) { mode, field throws(Refusal) in
      if case .unrecognized(let number) = mode { throw .unknownValue(field, value: number) }
    },
    row(
      "writable_paths", \.writablePaths, "writablePaths", .texts, check: LaunchCheck.writablePaths),
    secrets,
    row("masking", \.masking, "masking", .object(.masking)),
    row("masking.defaults", \.masking.orEmpty.defaults, "masking/defaults", .optional(.flag)),
    row(
      "masking.rules", \.masking.orEmpty.rules, "masking/rules", .texts,
      check: MaskingCheck.check(rules:_:)),
  ]

  private static var secrets: JobField {
    var field = row("secrets", \.secrets, "secrets", .secrets)
    field.check = LaunchCheck.secrets(of:_:)
    return field
  }

  private static let notifications: [JobField] = [
    row("notify", \.notify, "notify", .object(.notify), check: NotifyCheck.check(_:_:)),
    row("notify.to", \.notify.orEmpty.to, "notify/to", .texts),
    row("notify.on", \.notify.orEmpty.on, "notify/on", .choices(count: 8)),
    row(
      "notify.after_failures", \.notify.orEmpty.afterFailures, "notify/afterFailures",
      .number(1...Int64(NotifyCheck.maxFailures))),
    row("notify.once", \.notify.orEmpty.once, "notify/once", .flag),
    row(
      "notify.longer_than", \.notify.orEmpty.longerThan, "notify/longerThan",
      .duration(max: NotifyCheck.maxLimit)),
    row(
      "notify.start_within", \.notify.orEmpty.startWithin, "notify/startWithin",
      .duration(max: NotifyCheck.maxLimit)),
    row(
      "notify.success_within", \.notify.orEmpty.successWithin, "notify/successWithin",
      .duration(max: NotifyCheck.maxLimit)),
    row(
      "notify.stopped_for", \.notify.orEmpty.stoppedFor, "notify/stoppedFor",
      .duration(max: NotifyCheck.maxLimit)),
    row("notify.ignore_disabled", \.notify.orEmpty.ignoreDisabled, "notify/ignoreDisabled", .flag),
    row(
      "notify.remind_every", \.notify.orEmpty.remindEvery, "notify/remindEvery",
      .duration(max: NotifyCheck.maxLimit)),
  ]

  static func row<Value: Equatable & Sendable>(
    _ path: String, _ member: any WritableKeyPath<Job, Value> & Sendable, _ key: String,
    _ value: ManifestValue<Value>, since: MachineVersion = .v12,
    check: (@Sendable (Value, _ field: String) throws(Refusal) -> Void)? = nil
  ) -> JobField {
    JobField(
      path, member, since: since, manifest: ManifestEntry(key, value, since: since), check: check)
  }
}
