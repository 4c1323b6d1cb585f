import Messages
import Sandbox
import Units

/// One call of a launcher (see `docs/guides/launchers.md`).
struct LauncherCall: Sendable {
  /// Names the attempt's work outside the worker. It is random, because the IDs of executions repeat
  /// among clusters and after a restore.
  var id = (0..<2).map { _ in String(UInt64.random(in: (1 << 63)...UInt64.max), radix: 16) }
    .joined()
  var isStop = false
  /// Whether `run` has declared that it left nothing behind.
  var isClean = false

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
    let verb = call.isStop ? "stop" : "run"
    return .command([program, verb, lease.execution, String(lease.attempt)], warning: nil)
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
    start.ignoresLease = call.isStop
    // Rootless podman leaves a process that holds the namespaces which all its containers share.
    start.keepsBackground = call.isStop && start.isUnconfined
    let folder = start.arguments[0].split(separator: "/").dropLast().map { "/\($0)" }.joined()
    start.readable = folder.isPath(within: "/usr") ? [] : [folder]

    var variables = host
    // These describe this host, and would mislead a command that runs elsewhere.
    let local = ["CARILLON_BUNDLE", "CARILLON_RESULT_FD", "CARILLON_EVENTS_FD"]
    for (name, value) in job where !local.contains(name) {
      variables["CARILLON_VAR_" + name] = value
    }
    for option in launch.launcherOptions {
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
    if let created = lease.due?.fireTime {
      variables["CARILLON_IDEMPOTENCY_KEY"] =
        "\(lease.execution)-\((created - Instant.epoch).microseconds)"
    }
    variables["CARILLON_COMMAND"] = launch.command
    variables["CARILLON_SHELL"] = shell
    variables["CARILLON_DIRECTORY"] = launch.directory
    variables["CARILLON_WORK"] = "\(scratch)/\(HandlerPlan.work)"
    variables["CARILLON_CLEAN_FILE"] = LauncherCall.cleanFile(in: scratch)
    variables["CARILLON_CLEAN"] = call.isClean ? "1" : ""
    variables["SHELL"] = "/bin/sh"
    return variables
  }
}
