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
  private static let ownHome = HostUser.current?.home

  mutating func addSandbox(_ policy: SandboxPolicy, temporary: String?) throws(Kernel.Failure) {
    // The keeper is not shown: its arguments name what is hidden.
    mount("proc", at: "/proc", "hidepid=ptraceable")
    addDevices()
    if let temporary {
      for place in FileView.temporaryDirectories { show(temporary, at: place, isWritable: true) }
    }
    for path in programPaths() where !policy.writablePaths.contains(where: path.isWithin) {
      show(path, isWritable: false)
    }
    for path in policy.writablePaths {
      if let problem = problem(writing: path) {
        throw Kernel.Failure(what: "the writable path \(path) \(problem)")
      }
      show(path, isWritable: true, refusesLinks: true)
    }
    let home = start.user?.home ?? FileView.ownHome
    let logins = home.map { home in FileView.logins.map { home + $0 } } ?? []
    for path in logins + (Kernel.isRoot ? ["/etc/shadow", "/etc/shadow-"] : [])
    where !policy.writablePaths.contains(path) {
      hide(path.withoutLinks)
    }
  }

  private func problem(writing path: String) -> String? {
    if Kernel.kind(path) == 0 { return "does not exist on this host: create it" }
    if !path.utf8.elementsEqual(path.withoutLinks.utf8) {
      return "leads to \(path.withoutLinks): name that instead"
    }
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
