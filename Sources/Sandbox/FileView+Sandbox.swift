import CLinux
import Units

/// What a sandbox has instead of the host's `/proc`, `/dev` and `/tmp`, and what it may write.
extension FileView {
  private static let devices = ["null", "zero", "full", "random", "urandom", "tty"]
  private static let deviceLinks = [
    "fd": "/proc/self/fd", "stdin": "/proc/self/fd/0", "stdout": "/proc/self/fd/1",
    "stderr": "/proc/self/fd/2", "ptmx": "pts/ptmx",
  ]
  private static let temporaryDirectories = ["/tmp", "/var/tmp"].filter(HostFiles.isDirectory)
    .map(\.withoutLinks)
  /// The size of `/dev/shm` for an attempt without a limit of memory.
  private static let defaultSharedMemory = ByteCount.mebibytes(256)
  /// What an installation of Python or Node.js has beside `bin`.
  private static let installed = ["lib", "lib64", "libexec", "share", "ssl", "pyvenv.cfg"]
  /// With these, a handler that has the network could log in to the cluster or the host.
  private static let logins = ["/.config/carillon", "/.ssh"]
  /// The supervisor reads this before its first fork, since the lookup may ask a directory service.
  static let ownHome = HostUser.current?.home

  mutating func addSandbox(writing writablePaths: [String], temporary: String?) {
    // The keeper is not shown: its arguments name what is hidden.
    mount("proc", at: "/proc", "hidepid=ptraceable")
    addDevices()
    if let temporary {
      for index in FileView.temporaryDirectories { show(temporary, at: index, isWritable: true) }
    }
    for path in programPaths() where !writablePaths.contains(where: path.isWithin) {
      show(path, isWritable: false)
    }
    for path in writablePaths { show(path, isWritable: true, refusesLinks: true) }
    // The supervisor's trial of the host runs no program, and must not wait for a home on a share.
    let home = start.arguments.isEmpty ? nil : start.user?.home ?? FileView.ownHome
    let logins = home.map { home in FileView.logins.map { home + $0 } } ?? []
    for path in logins + (Kernel.isRoot ? ["/etc/shadow", "/etc/shadow-"] : [])
    where !writablePaths.contains(path) {
      hide(resolved(path) ?? path)
    }
  }

  /// Has the automounter mount the paths that the job names. A sandbox receives no mounts from the
  /// host after its start, since they would be writable.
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
      // Only a lookup that goes on into a directory mounts it.
      _ = Kernel.reaching(as: start.user) { Kernel.status(path + "/.") }
    }
  }

  /// The writable paths without their links. The mounts refuse links, so none can be put in later.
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
          what: "this worker does not let jobs write \(name): its --worker-writable allows "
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
      return "belongs to a node or worker: choose a directory outside of theirs"
    }
    let isKernels = ["/proc", "/sys", "/dev"].contains(where: path.isWithin)
    return path == "/" || isKernels && !path.isWithin("/dev/shm")
      ? "would open the sandbox: name the directories that the handler writes to" : nil
  }

  private mutating func addDevices() {
    let slot = mount(at: "/dev", "size=64k,mode=0755")
    last.append(Step(action: CARILLON_ALLOW_WRITES, path: "/dev", slot: slot))
    // A device on a read-only mount can be written, but its permissions cannot be changed.
    for name in FileView.devices { show("/dev/" + name, isWritable: false) }
    layers += FileView.deviceLinks.map {
      Step(action: CARILLON_LINK, path: "/dev/" + $0.key, data: Bytes($0.value.utf8))
    }
    mount("devpts", at: "/dev/pts", "ptmxmode=0666,mode=0600,max=64", isWritable: true)
    let size = start.limits.memory == .zero ? FileView.defaultSharedMemory : start.limits.memory
    mount(at: "/dev/shm", "mode=1777,nr_inodes=16k,size=\(size.rawValue)", isWritable: true)
  }

  /// What the handler needs to start, as far as its own `/tmp` would hide it.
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
