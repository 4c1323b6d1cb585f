import CLinux
import Units

/// Plans a sandbox's replacements for the host's `/proc`, `/dev` and `/tmp`, and its writable
/// paths.
extension FileView {
  private static let devices = ["null", "zero", "full", "random", "urandom", "tty"]
  private static let deviceLinks = [
    "fd": "/proc/self/fd", "stdin": "/proc/self/fd/0", "stdout": "/proc/self/fd/1",
    "stderr": "/proc/self/fd/2", "ptmx": "pts/ptmx",
  ]
  private static let temporaryDirectories = ["/tmp", "/var/tmp"].filter(HostFiles.isDirectory)
    .map(\.withoutLinks)
  /// The size of `/dev/shm` for an attempt without a memory limit.
  private static let defaultSharedMemory = ByteCount.mebibytes(256)
  /// The entries that a Python or Node.js installation has next to `bin`.
  private static let installed = ["lib", "lib64", "libexec", "share", "ssl", "pyvenv.cfg"]
  /// Directories with credentials that would let a handler with network access log in to the
  /// cluster or the host.
  private static let logins = ["/.config/carillon", "/.ssh"]
  /// The supervisor reads this before its first fork, because the lookup may query a directory
  /// service.
  static let ownHome = HostUser.current?.home

  mutating func addSandbox(writing writablePaths: [String], temporary: String?) {
    // Hide the keeper, because its arguments list the hidden paths.
    mount("proc", at: "/proc", "hidepid=ptraceable")
    addDevices()
    if let temporary {
      for directory in FileView.temporaryDirectories {
        show(temporary, at: directory, isWritable: true)
      }
    }
    for path in programPaths() where !writablePaths.contains(where: path.isWithin) {
      show(path, isWritable: false)
    }
    for path in writablePaths { show(path, isWritable: true, refusesLinks: true) }
    // The supervisor's test of the host runs no program, and must not block on a home directory on
    // a network share.
    let home = start.arguments.isEmpty ? nil : start.user?.home ?? FileView.ownHome
    let logins = home.map { home in FileView.logins.map { home + $0 } } ?? []
    for path in logins + (Kernel.isRoot ? ["/etc/shadow", "/etc/shadow-"] : [])
    where !writablePaths.contains(path) {
      hide(resolved(path) ?? path)
    }
  }

  /// Triggers the automounter for the paths that the job names. A sandbox receives no mounts from
  /// the host after it starts, because they would be writable.
  func triggerAutomounts(_ automounts: [String]) {
    if automounts.isEmpty { return }
    // A command that begins with `#!` is a file in the attempt's directory.
    let script =
      start.isCommand
      ? start.arguments.last.flatMap {
        $0.isWithin(start.scratchDirectory) ? Kernel.contents($0) : nil
      } : nil
    let texts =
      start.arguments + start.environment + [String(decoding: script ?? [], as: UTF8.self)]
    let words = texts.flatMap { text in
      text.split { $0.isWhitespace || "\"'`=:;,|&<>()".contains($0) }.filter { $0.hasPrefix("/") }
    }
    let paths =
      [start.directory] + (start.sandbox?.writablePaths ?? []) + words.prefix(256).map(String.init)
    for path in Set(paths) where path.leads(toOneOf: automounts) {
      // Only a lookup that continues into a directory triggers its mount.
      _ = Kernel.reaching(as: lookupUser) { Kernel.status(path + "/.") }
    }
  }

  /// Returns the writable paths with symbolic links resolved. The mount steps reject links, so none
  /// can be substituted later.
  func writablePaths(of policy: SandboxPolicy) throws(Kernel.Failure) -> [String] {
    var paths: [String] = []
    for name in policy.writablePaths {
      guard name.hasPrefix("/"), let path = resolved(name) else {
        throw Kernel.Failure(
          what: "the writable path \(name) does not exist on \(Kernel.hostName): create it")
      }
      guard policy.writableRoots.contains(where: path.isWithin) else {
        let roots = policy.writableRoots
        throw Kernel.Failure(
          what: """
            this worker does not allow jobs to write to \(name): its --worker-writable setting \
            allows 
            """
              + (roots.isEmpty ? "nothing" : roots.joined(separator: ", ")))
      }
      if let problem = problem(writing: path) {
        throw Kernel.Failure(what: "the writable path \(name) \(problem)")
      }
      paths.append(path)
    }
    return paths
  }

  private func problem(writing path: String) -> String? {
    if hidden.contains(where: path.isWithin) {
      return "is inside the files of a node or worker: choose a different directory"
    }
    let isKernels = ["/proc", "/sys", "/dev"].contains(where: path.isWithin)
    return path == "/" || isKernels && !path.isWithin("/dev/shm")
      ? "would defeat the sandbox: list only the directories that the job writes to" : nil
  }

  private mutating func addDevices() {
    let slot = mount(at: "/dev", "size=64k,mode=0755")
    last.append(Step(action: CARILLON_ALLOW_WRITES, path: "/dev", slot: slot))
    // A device on a read-only mount is still writable, but its permissions cannot be changed.
    for name in FileView.devices { show("/dev/" + name, isWritable: false) }
    layers += FileView.deviceLinks.map {
      Step(action: CARILLON_LINK, path: "/dev/" + $0.key, data: Bytes($0.value.utf8))
    }
    mount("devpts", at: "/dev/pts", "ptmxmode=0666,mode=0600,max=64", isWritable: true)
    let size = start.limits.memory == .zero ? FileView.defaultSharedMemory : start.limits.memory
    mount(at: "/dev/shm", "mode=1777,nr_inodes=16k,size=\(size.rawValue)", isWritable: true)
  }

  /// Returns the paths that the handler needs in order to start and that its private `/tmp` would
  /// hide.
  private func programPaths() -> [String] {
    func isReplaced(_ path: String) -> Bool {
      FileView.temporaryDirectories.contains { path != $0 && path.isWithin($0) }
    }
    let variable = start.environment.last { $0.hasPrefix("PATH=") }?.dropFirst(5) ?? ""
    var folders = variable.split(separator: ":").prefix(64).map(String.init)
    // A virtual environment has a link to its interpreter.
    folders += folders.flatMap { ["\($0)/python3", "\($0)/node"] }.filter(HostFiles.isLink)
      .map(\.withoutLinks.parentPath)
    folders = Set(folders).map(\.withoutLinks).filter(isReplaced)
    let beside = folders.filter { $0.hasSuffix("/bin") }.flatMap { folder in
      FileView.installed.map { "\(folder.parentPath)/\($0)" }
    }
    let all = (folders + beside + start.arguments.prefix(1) + [start.directory]).map(\.withoutLinks)
    let settled = hidden.union([start.scratchDirectory.withoutLinks])
    return Set(all).filter {
      isReplaced($0) && !settled.contains(where: $0.isWithin) && Kernel.kind($0) != 0
    }.sorted()
  }
}
