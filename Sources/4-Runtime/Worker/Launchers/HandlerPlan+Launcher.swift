import Messages
import Sandbox
import Units

/// One call of a launcher (see `docs/guides/writing-launchers.md`).
struct LauncherCall: Sendable {
  enum Verb: String { case run, stop, check }

  /// Names the attempt's work outside the worker. It is random, because the IDs of executions repeat
  /// among clusters and after a restore.
  var id = (0..<2).map { _ in String(UInt64.random(in: (1 << 63)...UInt64.max), radix: 16) }
    .joined()
  var verb = Verb.run
  /// Whether `run` has declared that it left nothing behind.
  var isClean = false
  /// Whether `run` may have been called on another machine.
  var isElsewhere = false
  /// The options that a new attempt would get, if the cluster has sent them.
  var currentOptions: [Label]?

  static func cleanFile(in scratch: String) -> String { scratch + "/clean" }
}

extension HandlerPlan {
  func launcherProgram() throws(HandlerProgram.Refusal) -> HandlerProgram {
    guard let call = launcherCall else {
      throw .init(
        description: "the job uses the launcher '\(launch.launcher)', so only a worker can run it")
    }
    guard let program = options.launchers.program(named: launch.launcher) else {
      throw .init(
        description: """
          the launcher '\(launch.launcher)' is not installed on \(HostFiles.hostName): check the \
          worker's --worker-launchers setting
          """)
    }
    let attempt = call.verb == .check ? [] : [lease.execution, String(lease.attempt)]
    return .command([program, call.verb.rawValue] + attempt)
  }

  /// Turns the start of a command into a call of its launcher, and returns the launcher's environment.
  /// The job's variables get a prefix, so that none of them can configure the launcher or its tools.
  ///
  /// - Parameters:
  ///   - job: the variables that the command should receive.
  ///   - host: the variables that the worker gives to every job.
  func handOver(
    to call: LauncherCall, _ start: inout HandlerStart, job: [String: String],
    host: [String: String], in scratch: String
  ) -> [String: String] {
    (start.programRole, start.directory, start.directoryIsHome) = ("launcher", "/", false)
    start.isUnconfined = options.launchers.unconfined.contains(launch.launcher)
    (start.ignoresLease, start.waitsForBackground) = (call.verb != .run, false)
    // Rootless podman leaves a process that holds the namespaces which all its containers share.
    start.keepsBackground = call.verb != .run && start.isUnconfined
    let header = options.launchers.header(of: launch.launcher)
    if call.verb == .check, start.user != nil, start.sandbox == nil, header?.hasHelper == true {
      start.keepsBackground = true
    }
    if call.verb == .run, header?.supports("stop-on-host") == true {
      // A container consists of local processes.
      start.keepsBackground = launch.keepBackground
    }
    let folder = start.arguments[0].split(separator: "/").dropLast().map { "/\($0)" }.joined()
    start.readable = folder.isPath(within: "/usr") ? [] : [folder]

    var variables = host
    // These describe this host, and would mislead a command that runs elsewhere.
    let local = ["CARILLON_BUNDLE", "CARILLON_RESULT_FD", "CARILLON_EVENTS_FD"]
    for (name, value) in job where !local.contains(name) {
      variables["CARILLON_VAR_" + name] = value
    }
    let corrected = call.currentOptions.flatMap {
      header?.options(launch.launcherOptions, correctedBy: $0)
    }
    for option in corrected ?? launch.launcherOptions {
      variables["CARILLON_OPTION_" + option.key] = option.value
    }
    var files = ["PAYLOAD", "CONFIG", "CHILDREN", "RESULTS"].map { "CARILLON_" + $0 }
    for secret in lease.secrets {
      if case .file(let name) = secret.delivery { files.append(name) }
    }
    variables["CARILLON_FILES"] = files.filter { job[$0] != nil }.joined(separator: " ")
    variables["CARILLON_DESCRIPTORS"] =
      start.descriptors.keys.sorted().map { String($0) }.joined(separator: " ")
    variables["CARILLON_LAUNCH_ID"] = call.id
    if !launch.idempotencyKey.isEmpty {
      variables["CARILLON_IDEMPOTENCY_KEY"] = launch.idempotencyKey
    } else if let created = lease.due?.fireTime {
      variables["CARILLON_IDEMPOTENCY_KEY"] =
        "\(lease.execution)-\((created - Instant.epoch).microseconds)"
    }
    variables["CARILLON_COMMAND"] = launch.command
    variables["CARILLON_KILL_GRACE_MS"] = String(grant.killGrace.milliseconds)
    variables["CARILLON_SHELL"] = shell
    variables["CARILLON_DIRECTORY"] = launch.directory
    variables["CARILLON_WORK"] = "\(scratch)/\(HandlerPlan.work)"
    variables["CARILLON_CLEAN_FILE"] = LauncherCall.cleanFile(in: scratch)
    variables["CARILLON_CLEAN"] = call.isClean ? "1" : ""
    variables["CARILLON_ELSEWHERE"] = call.isElsewhere ? "1" : ""
    variables["CARILLON_BACKGROUND_MODE"] =
      launch.keepBackground ? "keep" : launch.waitForBackground ? "wait" : ""
    variables["SHELL"] = "/bin/sh"
    return variables
  }
}
