import Glibc

/// Stores the secret files of a handler that has no mount namespace. They are in `/dev/shm`, and a
/// symbolic link in the handler's directory points to them.
enum SharedMemorySecrets {
  private static let folder = "/dev/shm"

  /// Writes the files, and returns the name to pass to `remove` after the attempt.
  static func write(_ start: HandlerStart, of supervisor: SupervisorID) throws(Kernel.Failure)
    -> String
  {
    let mounts = ControlGroups.words("/proc/self/mounts")
    guard zip(mounts, mounts.dropFirst()).contains(where: { $0 == folder && $1 == "tmpfs" }) else {
      throw Kernel.Failure(
        what: """
          secret files require a tmpfs at \(folder) on this host: mount one, or pass the secret \
          in an environment variable or on a file descriptor
          """)
    }
    // The random part prevents other users from creating this name in advance.
    let name = "\(supervisor.groupName).\(UInt64.random(in: 0 ... .max))"
    let directory = "\(folder)/\(name)"
    func check(_ result: Int32, _ path: String) throws(Kernel.Failure) {
      if result != 0 { throw Kernel.Failure(what: "cannot create \(path)", number: result) }
    }
    try check(Kernel.makeDirectory(directory), directory)
    do {
      try check(Kernel.setMode(directory, 0o700), directory)
      for (file, bytes) in start.secretFiles {
        let path = "\(directory)/\(file)"
        for parent in path.ancestors { _ = Kernel.makeDirectory(parent) }
        try check(Kernel.makeFile(path, bytes, mode: 0o400), path)
      }
      if let user = start.user { try Kernel.give(directory, to: user) }
      let link = HandlerStart.secretsDirectory(in: start.scratchDirectory)
      try check(Kernel.makeLink(link, to: directory), link)
    } catch {
      remove(name)
      throw error
    }
    return name
  }

  static func remove(_ name: String?) {
    if let name { try? ScratchSpace.remove(name, in: folder) }
  }

  /// Removes the secret files of this worker's dead supervisors.
  static func removeOrphans(of supervisor: SupervisorID) {
    for name in Kernel.names(in: folder) where name.hasPrefix(ControlGroups.prefix) {
      if OrphanedProcesses.isDead(name.dropFirst(ControlGroups.prefix.count), supervisor) {
        remove(name)
      }
    }
  }
}
