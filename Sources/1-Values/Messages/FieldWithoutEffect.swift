import Units

/// A field that is set, although other fields keep it from having the effect that its author expects.
public struct FieldWithoutEffect: Hashable, Sendable {
  /// The field's path within its message, such as `retry.max_delay`.
  public var path: String
  /// Why the field has no effect, and what to do.
  public let reason: String
  /// Whether a run would do the wrong thing, and not merely ignore the field.
  public let isHarmful: Bool

  public init(_ path: String, _ reason: String, isHarmful: Bool = false) {
    (self.path, self.reason, self.isHarmful) = (path, reason, isHarmful)
  }

  public var problem: String { "\(isHarmful ? "is unsafe" : "has no effect"): \(reason)" }
  public var message: String { "\(path) \(problem)" }

  /// A job without a sandbox can always use the network. This field is not among a job's
  /// `fieldsWithoutEffect`, because a decoded message cannot tell false from absent.
  public static let deniedNetwork = FieldWithoutEffect("resources.network", needsSandbox)
  fileprivate static let needsSandbox =
    "only a sandbox restricts the job; set isolation to sandbox, or remove the field"
}

extension Job {
  /// The fields that a request may not add to a job, because they have no effect. A stored job can
  /// have them, and keeps them until they are changed.
  public var fieldsWithoutEffect: [FieldWithoutEffect] {
    var found = harmfulFields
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
    add(
      "writable_paths", if: isolation != .sandbox && !writablePaths.isEmpty,
      FieldWithoutEffect.needsSandbox)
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

  /// The fields with which a run would repeat its work, leave out a step, or use the wrong directory.
  private var harmfulFields: [FieldWithoutEffect] {
    var found: [FieldWithoutEffect] = []
    func add(_ path: String, _ reason: String) {
      found.append(FieldWithoutEffect(path, reason, isHarmful: true))
    }
    func usesWorkspace(_ command: String) -> Bool {
      let name = "CARILLON_WORKSPACE"
      return command.utf8.firstRange(of: name.utf8) != nil
        && CommandNames(command).required.contains(name)
    }
    if launcher == "ssh", target?.mode == .all || target?.mode == .count {
      add("launcher", Job.sshOnManyWorkers)
    }
    if target?.stopsInVain == true { add("target.stop_after", Target.noWavesToStop) }
    let (empty, remedy) = ("$CARILLON_WORKSPACE would be empty", "set workspace: true on the job")
    if !workspace, usesWorkspace(command) { add("command", "\(empty); \(remedy)") }
    // Apply rejects a job with more steps.
    for (index, step) in Array(steps.prefix(100)).withImpliedNeeds.enumerated() {
      let name = step.name.prefix(bytes: 255)
      if !workspace || !step.on.isEmpty || step.spread == true, usesWorkspace(step.command) {
        let advice = workspace ? "remove its 'on' or 'spread', which leaves the workspace" : remedy
        add("steps[\(index)].command", "\(empty) in step '\(name)'; \(advice)")
      }
      if step.when == .failure, step.needs.isEmpty {
        add(
          "steps[\(index)].when",
          """
          step '\(name)' would never run, because it follows no step that could fail; list the steps \
          that it covers before it, or in its needs
          """)
      }
    }
    return found
  }

  public static let sshOnManyWorkers = """
    the target selects workers, and each of them would repeat the command on the job's one SSH host; \
    to run on many SSH hosts, add them with 'clusterctl host add' and remove the job's launcher
    """
}

extension Target {
  /// Whether `stop_after` promises to limit the damage of a run whose hosts all start at once.
  public var stopsInVain: Bool {
    (mode == .all || mode == .count) && stopAfter > 0 && wave == 0 && wavePercent == 0
      && canary == 0
  }

  public static let noWavesToStop =
    "all hosts would start at once, so a failure stops none of them; set target.wave, such as to 1"
}
