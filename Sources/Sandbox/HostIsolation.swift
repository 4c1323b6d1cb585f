import CLinux
import Glibc
import Units

/// How far this host lets handlers be isolated. It is tried once; after that, a handler that cannot
/// get the same is not started.
struct HostIsolation {
  private(set) var hidden: HiddenPaths
  /// Why handlers outside a sandbox see all files; nil if they do not.
  private(set) var hidingProblem: String?
  /// Why there is no sandbox; nil if there is one.
  private(set) var sandboxProblem: String?

  init(_ hidden: HiddenPaths, isolates: Bool) {
    self.hidden = hidden
    _ = FileView.ownHome
    hidingProblem = isolates ? problem(trying: nil) : "the worker's isolation is 'none'"
    sandboxProblem =
      hidden.paths.contains(hidden.worker)
      ? problem(trying: SandboxPolicy()) : "the worker needs a directory of its own"
  }

  private func problem(trying sandbox: SandboxPolicy?) -> String? {
    var start = HandlerStart(
      attempt: 0, arguments: [], environment: [], directory: hidden.worker, deadline: .zero)
    start.sandbox = sandbox
    do {
      let pipe = try Kernel.pipe()
      defer { for end in [pipe.read, pipe.write] { Kernel.close(end) } }
      var spawn = Kernel.Spawn(arguments: [], environment: [], descriptors: [], report: pipe.write)
      spawn.confinement = Confinement(
        plan: plan(for: start, temporary: nil), sandbox: sandbox, hidesProcesses: Kernel.isRoot,
        forbidsPrivileges: true)
      let keeper = try Kernel.spawn(spawn, within: .seconds(30))
      // A filter of system calls may kill instead of refusing.
      let end = Kernel.readEnd(pipe.read) ?? .killed
      let signal = end.signal
      Kernel.kill(keeper, SIGKILL)
      _ = Kernel.wait(keeper)
      // Outside a sandbox, the process has now become a child of this one.
      if sandbox == nil, end.pid > 0 { _ = Kernel.wait(end.pid) }
      return signal == 0 ? nil : "signal \(signal) ended the attempt to make namespaces"
    } catch {
      return error.description
    }
  }

  private func plan(
    for start: HandlerStart, temporary: String?
  ) -> () throws(Kernel.Failure) -> Confinement.Plan {
    { [hidden] () throws(Kernel.Failure) in
      try FileView.plan(for: start, hiding: hidden, temporary: temporary)
    }
  }

  func hidesFiles(from start: HandlerStart) -> Bool { start.sandbox != nil || hidingProblem == nil }

  /// Completes the attempt's directory, and returns what keeps its handler in.
  ///
  /// - Parameter killsAnyUser: whether the supervisor can kill a process that has changed its user.
  mutating func prepare(
    _ start: HandlerStart, killsAnyUser: Bool
  ) throws(Kernel.Failure) -> Confinement {
    let scratch = start.scratchDirectory
    var confinement = Confinement(sandbox: start.sandbox, user: start.user)
    confinement.forbidsPrivileges = !(start.isCommand && start.sandbox == nil && killsAnyUser)
    if start.sandbox != nil {
      if let sandboxProblem {
        throw Kernel.Failure(what: "this host has no sandbox (\(sandboxProblem))")
      }
      // If this fails, so does its mount.
      _ = Kernel.makeDirectory(scratch + "/tmp")
    }
    if hidesFiles(from: start) {
      hidden.refresh(Kernel.now())
      confinement.plan = plan(for: start, temporary: scratch + "/tmp")
      // Commands use `fuser` and `start-stop-daemon`, which would take a running daemon for dead.
      confinement.hidesProcesses = Kernel.isRoot && !start.isCommand
    }
    if start.scratch != nil { _ = Kernel.setMode(scratch, 0o700) }
    if let user = start.user, let own = start.scratch { try Kernel.give(own, to: user) }
    return confinement
  }
}
