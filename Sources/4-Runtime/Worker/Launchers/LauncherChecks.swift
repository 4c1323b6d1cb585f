import Logging
import Messages
import Sandbox
import Units

/// Calls `check` of the launchers that support it, once a minute. Only used on the event loop.
final class LauncherChecks {
  private let options: WorkerOptions
  private let processes: StopProcesses
  let logger: Logger
  /// A launcher may work for only one of the users as which jobs can run.
  private let users: ArraySlice<String>
  private var nextTimes: [String: Monotonic] = [:]
  /// The error of each launcher's last check, which is empty after a success.
  private var errors: [String: String] = [:]
  private var launchersWithHelper: Set<String> = []
  var onChange: (() -> Void)?

  /// Blocks while it looks up the worker's user.
  init(_ options: WorkerOptions, processes: StopProcesses, logger: Logger) {
    (self.options, self.processes, self.logger) = (options, processes, logger)
    users = options.rules.allowedUsers.filter { $0 != "*" }.prefix(8)
  }

  /// Whether the worker should offer the launcher. Starts a check if one is due.
  func works(_ launcher: LauncherHeader) -> Bool {
    guard launcher.supports("check") else { return true }
    if launcher.hasHelper { launchersWithHelper.insert(launcher.name) }
    if BootClock.now >= nextTimes[launcher.name, default: .zero] {
      nextTimes[launcher.name] = .distantFuture
      check(launcher.name, as: users)
    }
    return errors[launcher.name] == ""
  }

  /// Checks the launcher as the job's user, because a helper that `run` started would be killed with
  /// its attempt. The result is ignored, because `run` reports a broken engine itself.
  func startHelper(for launch: Launch, then next: @escaping () -> Void) {
    guard launchersWithHelper.contains(launch.launcher), !launch.user.isEmpty, HostFiles.isRoot
    else { return next() }
    processes.run(checkPlan(launch.launcher, as: launch.user)) { _ in next() }
  }

  private func checkPlan(_ name: String, as user: String) -> HandlerPlan {
    let lease = Lease(launch: Launch(command: "true", user: user, launcher: name))
    var plan = HandlerPlan(lease: lease, grant: Grant(lease), options: options, deadline: .zero)
    plan.launcherCall = LauncherCall(verb: .check)
    return plan
  }

  private func check(_ name: String, as users: ArraySlice<String>) {
    processes.run(checkPlan(name, as: users.first ?? "")) { [weak self] error in
      guard let self else { return }
      if error != nil, users.count > 1 { return check(name, as: users.dropFirst()) }
      nextTimes[name] = BootClock.now + .minutes(1)
      let before = errors.updateValue(error ?? "", forKey: name)
      if let error, before?.isEmpty != false {
        logger.notice("not offering the launcher '\(name)', because its check failed: \(error)")
      }
      onChange?()
    }
  }
}
