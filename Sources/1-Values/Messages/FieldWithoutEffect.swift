import Units

/// A field that is set, although other fields keep it from having an effect.
public struct FieldWithoutEffect: Hashable, Sendable {
  /// The field's path within its message, such as `retry.max_delay`.
  public let path: String
  /// Why the field has no effect, and what to do.
  public let reason: String

  public init(_ path: String, _ reason: String) {
    self.path = path
    self.reason = reason
  }

  public var message: String { "\(path) has no effect: \(reason)" }
}

extension Job {
  /// The fields that a request may not add to a job, because they have no effect. A stored job can
  /// have them, and keeps them until they are changed.
  public var fieldsWithoutEffect: [FieldWithoutEffect] {
    var found: [FieldWithoutEffect] = []
    func add(_ path: String, if isIdle: Bool, _ reason: @autoclosure () -> String) {
      if isIdle { found.append(FieldWithoutEffect(path, reason())) }
    }
    add(
      "concurrency.key_pointer",
      if: concurrency?.keyPointer.isEmpty == false && concurrency?.limitPerKey == 0,
      "concurrency.limit_per_key is not set; set that limit, or remove the pointer")
    add(
      "approval", if: approval == Approval(),
      "it is empty, so executions would start without approval; set approval.by, or remove it")
    // Responses show these defaults although nobody has set them, and clients send them back.
    let shown = (retries: UInt32(3), timeout: TimeSpan.minutes(5), maxDelay: TimeSpan.minutes(5))
    if let delay = retry?.delay, let maximum = retry?.maxDelay {
      add(
        "retry.max_delay", if: delay > maximum && maximum != shown.maxDelay,
        "retry.delay is longer; raise the maximum, or remove it")
    }
    if !runsCommands {
      let why = "the job has no command; remove the field"
      add("shell", if: !shell.isEmpty, why)
      add("input", if: !input.isEmpty, why)
      add("stop_on_error", if: stopOnError != nil, why)
    }
    if handler.isEmpty {
      let why = "the job has no handler; remove the field"
      add("await_work", if: awaitWork != nil, why)
      add("timeouts.max_overrun", if: timeouts?.maxOverrun != nil, why)
    }
    if steps.isEmpty {
      add("may_move", if: mayMove != nil, "the job has no steps; remove the field")
      add(
        "ssh_hosts", if: sshHosts != nil && !isCommand,
        "only commands run on SSH hosts; remove the field")
    }
    if !steps.isEmpty, !hasStepCommands {
      let why = """
        a job whose steps all run other jobs does not itself run on a worker; set the field on the \
        steps' jobs instead
        """
      let (retries, timeout) = (retry?.retries ?? 0, timeouts?.attempt ?? .zero)
      add("config", if: !config.isEmpty, why)
      add("resources", if: resources != nil && resources != ResourceLimits(), why)
      add("secrets", if: !secrets.isEmpty, why)
      add("environment", if: !environment.isEmpty, why)
      add("user", if: !user.isEmpty, why)
      add("rate", if: rate != nil && rate != RateLimit(), why)
      add("retry.retries", if: retries > 0 && retries != shown.retries, why)
      add("timeouts.attempt", if: timeout > .zero && timeout != shown.timeout, why)
      add("timeouts.progress", if: timeouts?.progress ?? .zero > .zero, why)
    }
    add(
      "resources", if: setsLimitsOnLauncher,
      """
      the limits would apply to the launcher, and not to the command that it starts; remove them, and \
      use the launcher's options, such as memory and cpus, or ulimit in the command
      """)
    let hasCleanup = steps.contains(where: \.isCleanup)
    // Apply rejects a job with more steps.
    for (index, step) in steps.prefix(100).enumerated() {
      let name = step.name.prefix(bytes: 255)
      if step.shareWorkspace != nil {
        add(
          "steps[\(index)].share_workspace", if: !step.runsJob || !workspace,
          step.runsJob
            ? "the flow has no workspace for step '\(name)'; set workspace: true, or remove the field"
            : "step '\(name)' does not run another job; remove the field")
      }
      // For a step that runs a job, the field also decides on which host its work is cleaned up.
      if step.spread == false, !(step.runsJob && hasCleanup) {
        add(
          "steps[\(index)].spread", if: !step.on.isEmpty,
          "'on' selects the hosts of step '\(name)'; remove one of the two")
      }
    }
    return found
  }
}
