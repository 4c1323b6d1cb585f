import CLinux
import Glibc
import Units

/// Determines how much isolation this host supports. The host is tested once. After that, a handler
/// is not started if it cannot get the same isolation.
struct HostIsolation {
  private(set) var hidden: HiddenPaths
  /// The reason why files cannot be hidden from handlers outside a sandbox, or nil if they can.
  private(set) var hidingProblem: String?
  /// The reason why sandboxes are unavailable, or nil if they are available.
  private(set) var sandboxProblem: String?

  init(_ hidden: HiddenPaths, isolates: Bool) {
    self.hidden = hidden
    _ = FileView.ownHome
    hidingProblem = isolates ? problem(trying: nil) : "the worker's isolation is set to 'none'"
    sandboxProblem =
      hidden.paths.contains(hidden.worker)
      ? problem(trying: SandboxPolicy()) : "the worker needs a dedicated directory"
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
      // A seccomp filter may kill the process instead of returning an error.
      let end = Kernel.readEnd(pipe.read) ?? .killed
      let signal = end.signal
      Kernel.kill(keeper, SIGKILL)
      _ = Kernel.wait(keeper)
      // Outside a sandbox, the test process has now become a child of this process.
      if sandbox == nil, end.pid > 0 { _ = Kernel.wait(end.pid) }
      return signal == 0
        ? nil : "the test process was killed by signal \(signal) while it was creating namespaces"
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

  func hidesFiles(from start: HandlerStart) -> Bool {
    start.sandbox != nil || hidingProblem == nil && (Kernel.isRoot || !start.isUnconfined)
  }

  /// Finishes setting up the attempt's directory, and returns the handler's confinement.
  ///
  /// - Parameter killsAnyUser: whether the supervisor can kill a process that has changed its user.
  mutating func prepare(
    _ start: HandlerStart, killsAnyUser: Bool
  ) throws(Kernel.Failure) -> Confinement {
    let scratch = start.scratchDirectory
    var confinement = Confinement(sandbox: start.sandbox, user: start.user)
    confinement.forbidsPrivileges =
      !(start.isCommand && start.sandbox == nil && (killsAnyUser || start.isUnconfined))
    if start.sandbox != nil {
      if let sandboxProblem {
        throw Kernel.Failure(what: "sandboxes are not available on this host (\(sandboxProblem))")
      }
      // If this fails, the later mount reports the error.
      _ = Kernel.makeDirectory(scratch + "/tmp")
    }
    if hidesFiles(from: start) {
      hidden.refresh(Kernel.now())
      confinement.plan = plan(for: start, temporary: scratch + "/tmp")
      // Commands may use `fuser` and `start-stop-daemon`, which would report a hidden daemon as not
      // running.
      confinement.hidesProcesses = Kernel.isRoot && !start.isCommand
    }
    if start.scratch != nil { _ = Kernel.setMode(scratch, 0o700) }
    if let user = start.user, let own = start.scratch { try Kernel.give(own, to: user) }
    return confinement
  }
}
