import CLinux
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
      // A seccomp filter may kill the process instead of returning an error.
      let confinement = Confinement(
        mounts: try mounts(for: start, temporary: nil), sandbox: sandbox,
        hidesProcesses: Kernel.isRoot, forbidsPrivileges: true)
      let signal = try Kernel.test(Kernel.Spawn(confinement: confinement)).signal
      return signal == 0
        ? nil : "the test process was killed by signal \(signal) while it was creating namespaces"
    } catch {
      return error.description
    }
  }

  private func mounts(
    for start: HandlerStart, temporary: String?
  ) throws(Kernel.Failure) -> Confinement.Mounts {
    if canPlanInSupervisor(start) {
      return .planned(try FileView.plan(for: start, hiding: hidden, temporary: temporary))
    }
    return .deferred { [hidden] () throws(Kernel.Failure) in
      try FileView.plan(for: start, hiding: hidden, temporary: temporary, retryingAs: start.user)
    }
  }

  /// Whether planning needs neither a file system that may hang nor the permissions of the job's
  /// user. A sandbox's plan follows paths that the job controls, so it never qualifies.
  private func canPlanInSupervisor(_ start: HandlerStart) -> Bool {
    start.sandbox == nil && hidden.areLocal
      && !start.readable.contains { $0.leads(toOneOf: hidden.foreignMounts) }
      && (start.user == nil || hidden.paths.allSatisfy(Kernel.canLookUp))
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
      confinement.mounts = try mounts(for: start, temporary: scratch + "/tmp")
      // Commands may use `fuser` and `start-stop-daemon`, which would report a hidden daemon as not
      // running.
      confinement.hidesProcesses = Kernel.isRoot && !start.isCommand
    }
    if start.scratch != nil { _ = Kernel.setMode(scratch, 0o700) }
    if let user = start.user, let own = start.scratch { try Kernel.give(own, to: user) }
    return confinement
  }
}
