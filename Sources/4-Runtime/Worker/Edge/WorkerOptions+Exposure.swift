import Messages
import Sandbox
import Units

/// Keeps a worker's credentials from its jobs where a mount namespace cannot do that.
extension WorkerOptions {
  /// Returns the reason why the worker must run no jobs, or nil if it may run them. May block on a
  /// directory service.
  ///
  /// - Parameter unenforced: the protections that the supervisor has reported as missing.
  func exposure(lacking unenforced: [String]) -> String? {
    // If only a shared directory such as /etc stays visible, the credentials in it are still hidden.
    let cannotHide = unenforced.contains {
      $0.hasPrefix(SupervisorReport.hiddenFiles) && !$0.contains(SupervisorReport.neededFiles)
    }
    guard requiresHiding, rules.isolation != .off, cannotHide else { return nil }
    let cause = "runs no jobs, because this host cannot hide its credentials from them"
    let users = rules.users.compactMap(HostUser.named)
    guard HostFiles.isRoot, !users.isEmpty, users.count == rules.users.count,
      users.allSatisfy({ $0.id != 0 })
    else {
      return """
        worker '\(name)' \(cause): run a separate worker on a host with user namespaces, start it as \
        root with only other users in --worker-users, or accept the risk with --worker-isolation none
        """
    }
    for file in hidden.compactMap(HostFiles.resolved) where HostFiles.isFile(file) {
      guard let user = users.first(where: { $0.mayRead(file) }) else { continue }
      return """
        worker '\(name)' \(cause), and user '\(user.name)' may read \(file): let only root read that \
        file, or accept the risk with --worker-isolation none
        """
    }
    return nil
  }

  /// A container engine mounts volumes outside the job's mount namespace, so they hide nothing.
  func checkVolumes(of launch: Launch) throws(HandlerProgram.Refusal) {
    guard requiresHiding, rules.isolation != .off else { return }
    let volumes = launch.launcherOptions.filter { $0.key == "volumes" }.flatMap {
      $0.value.split(separator: ",")
    }
    // The engine runs in the root directory. Any other source is the name of a volume.
    for volume in volumes where volume.hasPrefix("/") || volume.hasPrefix(".") {
      let source = volume.prefix { $0 != ":" }
      guard let path = HostFiles.resolved("/\(source)") else { continue }
      for own in (hidden + [directory]).compactMap(HostFiles.resolved)
      where own.isPath(within: path) || path.isPath(within: own) {
        throw .init(
          description: """
            the volume '\(source)' would show \(own) to the container, but the worker hides that path \
            from jobs: mount another directory
            """)
      }
    }
  }
}
