import Glibc
import Synchronization
public import Units

/// The directories that the steps of runs share. All state is on disk, so that it survives a restart of
/// the worker. Calls block on disk I/O.
///
/// The directory `ID` has the file `run`, which names the run, the file `ended` once that run has ended,
/// and the steps' directory `gate/files`. The permissions of `gate` keep other jobs out.
public final class Workspaces: Sendable {
  /// A requeue relies on a workspace for 24 hours. The extra hour allows its first step to start.
  public static let retention = TimeSpan.hours(25)

  private let root: String
  /// Keeps a sweep from removing a workspace that a requeued run is opening.
  private let lock = Mutex(())

  public init(in directory: String) { root = (directory.withoutLinks + "/workspaces").withoutLinks }

  /// Returns the steps' directory, or nil if it is missing and must not be created.
  /// - Parameter isMounted: whether the attempt reaches the directory through a mount of its own.
  public func open(_ id: String, run: String, creates: Bool, for user: HostUser?, isMounted: Bool)
    throws(HostFiles.Failure) -> String?
  {
    guard !id.isEmpty, id.allSatisfy({ $0.isASCII && ($0.isLetter || $0.isNumber || $0 == "-") })
    else {
      throw HostFiles.Failure("use the workspace name", id, EINVAL)
    }
    let (top, gate, files) = ("\(root)/\(id)", "\(root)/\(id)/gate", "\(root)/\(id)/gate/files")
    let (owner, group) = (user?.id ?? geteuid(), user?.group ?? getegid())
    return try lock.withLock { _ throws(HostFiles.Failure) -> String? in
      let before = Kernel.status(files)
      if before == nil {
        guard creates else { return nil }
        try HostFiles.makeDirectories(files)
        for path in [root, top, gate] { try HostFiles.setMode(path, path == gate ? 0o700 : 0o711) }
      }
      for name in ["run", "ended"] { try HostFiles.remove("\(top)/\(name)") }
      try HostFiles.write(Bytes(run.utf8), to: top + "/run", mode: 0o600)
      // An earlier step may have replaced the directory with a link.
      let directory = unsafe Glibc.open(files, O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC)
      guard directory >= 0 else { throw HostFiles.Failure("open the workspace", files, errno) }
      defer { close(directory) }
      guard Kernel.isRoot else { return files }
      var result = before == nil ? fchown(directory, owner, group) : 0
      if let before, before.st_uid != owner { result = fchmod(directory, 0o777) }
      if result == 0, !isMounted { result = unsafe lchown(gate, owner, group) }
      guard result == 0 else { throw HostFiles.Failure("share the workspace", files, errno) }
      return files
    }
  }

  /// Returns up to 1,000 workspaces with their runs. The choice is random, so that each gets its turn.
  public func list() -> [String: String] {
    let ids = Kernel.names(in: root).filter {
      $0.hasPrefix("_removed") || HostFiles.isDirectory("\(root)/\($0)/gate")
    }
    return Dictionary(ids.shuffled().prefix(1_000).map { ($0, run(of: $0)) }) { $1 }
  }

  private func run(of id: String) -> String {
    String(decoding: HostFiles.contents("\(root)/\(id)/run", limit: 64) ?? [], as: UTF8.self)
  }

  /// Removes a workspace from `list` if its run has completed, or ended at least `retention` ago.
  public func sweep(_ id: String, of run: String, isLive: Bool, isCompleted: Bool, now: Instant)
    throws
  {
    let ended = "\(root)/\(id)/ended"
    let removed = id.hasPrefix("_removed") ? id : "_removed\(UInt64.random(in: 0...UInt64.max))"
    try lock.withLock { _ in
      guard id != removed, self.run(of: id) == run else { return }
      let since = HostFiles.modificationTime(ended)
      if isLive {
        try HostFiles.remove(ended)
      } else if isCompleted || (since ?? now) + Workspaces.retention <= now {
        // The removal may be slow or interrupted, and no step may find half a workspace.
        try HostFiles.rename("\(root)/\(id)", to: "\(root)/\(removed)")
      } else if since == nil {
        try HostFiles.write([], to: ended, mode: 0o600)
      }
    }
    try ScratchSpace.remove(removed, in: root)
  }
}
