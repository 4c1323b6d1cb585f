import Messages
import Sandbox
import Units

/// The rules by which a host's owner restricts jobs. The cluster knows them and grants leases
/// accordingly, but the worker also checks each lease itself.
public struct WorkerRules: Sendable {
  /// The minimum isolation that every job gets.
  public enum Isolation: String, Sendable, CaseIterable {
    /// Nothing is hidden from jobs.
    case off = "none"
    case host
    case sandbox
  }

  /// The users that jobs may run as. `*` allows any user, and an empty list allows only the
  /// worker's own user.
  public var users: [String] = []
  public var runsCommands = true
  public var isolation = Isolation.host
  /// The directories that may contain writable paths, with symbolic links resolved. An empty list
  /// allows any path, unless the worker requires a sandbox.
  public var writableRoots: [String] = []

  private static let maxUsers = 255

  public init() {}

  // MARK: Settings

  /// Checks that this process can switch to each user, and returns the names without duplicates.
  public static func users(_ names: [String]) throws(WorkerOptions.Conflict) -> [String] {
    guard names.count <= maxUsers else {
      throw .init(
        description:
          "too many users (\(names.count)): list at most \(maxUsers), or use '*' to allow all")
    }
    // Replace each numeric ID with the name of its account.
    let names = names.map { UInt32($0) == nil ? $0 : HostUser.named($0)?.name ?? $0 }
    let others = Set(names).filter { $0 != HostUser.current?.name }.sorted()
    for name in others where name != "*" && HostUser.named(name) == nil {
      throw .init(description: "user '\(name)' does not exist on this host")
    }
    if let name = others.first, !HostFiles.isRoot {
      throw .init(
        description: "only root can run jobs as '\(name)': start the worker as root or as that user"
      )
    }
    var seen: Set<String> = []
    return names.filter { seen.insert($0).inserted }
  }

  /// The allowed users. The first is the default for jobs that name no user. A worker runs as root
  /// only in order to switch users, so jobs run as root only if the list includes it.
  var allowedUsers: [String] {
    guard let own = HostUser.current?.name,
      users.isEmpty || users.contains(own) || users.contains("*")
    else { return users }
    return [own] + users.filter { $0 != own }
  }

  /// The allowed users by name and then by ID, because a job may use either form and the cluster
  /// compares them as text. May block on a directory service.
  var declaredUsers: [String] {
    let names = allowedUsers
    if names.contains("*") { return names }
    let ids = Set(names.compactMap { HostUser.named($0)?.id }).sorted().map(String.init)
    return Array((names + ids.filter { !names.contains($0) }).prefix(Self.maxUsers + 1))
  }

  public static func roots(_ paths: [String]) throws(WorkerOptions.Conflict) -> [String] {
    var roots: [String] = []
    for path in paths {
      guard path.hasPrefix("/") else {
        throw .init(description: "'\(path)' is not an absolute path")
      }
      guard let root = HostFiles.resolved(path) else {
        throw .init(description: "\(path) does not exist")
      }
      roots.append(root.isEmpty ? "/" : root)
    }
    return roots
  }

  /// If the rules require a sandbox, starts a supervisor in `directory` to check that this host
  /// supports one. This call blocks.
  public func checkHost(in directory: String, supervisor program: String = "/proc/self/exe") throws
  {
    guard isolation == .sandbox else { return }
    try withSupervisor(program, in: directory) { _ in }
  }

  /// Like `checkHost`, but also runs the trial attempt that a worker runs at startup. This call
  /// blocks.
  ///
  /// - Parameter directory: an empty directory that does not belong to a worker.
  public func runTrialAttempt(in directory: String) throws {
    try withSupervisor("/proc/self/exe", in: directory) { supervisor in
      guard var trial = try TrialAttempt(self, in: ScratchSpace(root: directory + "/scratch"))
      else { return }
      try supervisor.send(trial.command)
      while let report = try supervisor.receive(within: TrialAttempt.timeout * 2) {
        if let result = trial.receive(report) { return try result.get() }
      }
      throw TrialFailure("the supervisor process is not responding")
    }
  }

  /// Calls `body` with a ready supervisor. The supervisor uses no control groups, because a check
  /// does not run in the worker's own group.
  private func withSupervisor(
    _ program: String, in directory: String, _ body: (SupervisorProcess) throws -> Void
  ) throws {
    let supervisor = try SupervisorProcess(
      program: program, directory: directory, controlGroups: false, isolates: isolation != .off)
    defer {
      supervisor.close()
      supervisor.wait()
    }
    guard
      case .ready(_, let unenforced, let features) = try supervisor.receive(within: .seconds(90))
    else { throw TrialFailure("the supervisor process is not responding") }
    if isolation == .sandbox, !features.contains(.sandbox) {
      let reason = unenforced.first { $0.hasPrefix(SupervisorReport.sandbox) } ?? "sandbox"
      throw WorkerOptions.Conflict(
        description: "--worker-isolation sandbox cannot be enforced on this host: \(reason)")
    }
    try body(supervisor)
  }

  // MARK: Leases

  /// Returns the user that the job runs as, or nil for the worker's own user. May block on a
  /// directory service.
  func user(of launch: Launch) throws(HandlerProgram.Refusal) -> HostUser? {
    if launch.user.isEmpty, users.isEmpty || users.contains("*") { return nil }
    let allowed = allowedUsers
    var name = launch.user.isEmpty ? allowed[0] : launch.user
    if let id = UInt32(name) {
      // Several accounts can share an ID, so prefer an allowed one.
      name = allowed.first { HostUser.named($0)?.id == id } ?? HostUser.named(name)?.name ?? name
    }
    guard allowed.contains(name) || allowed.contains("*") else {
      throw .init(
        description:
          "this worker is not allowed to run jobs as '\(name)': add the user to its --worker-users")
    }
    if name == HostUser.current?.name { return nil }
    guard let user = HostUser.named(name) else {
      throw .init(description: "user '\(name)' does not exist on \(HostFiles.hostName)")
    }
    return user
  }

  /// Returns the job's sandbox policy, or nil if it runs without a sandbox. The supervisor checks
  /// the writable paths.
  func sandbox(of lease: Lease) throws(HandlerProgram.Refusal) -> SandboxPolicy? {
    let launch = lease.launch ?? Launch()
    if case .unrecognized(let number) = launch.isolation {
      throw .init(
        description: "this worker does not support isolation mode \(number): upgrade the worker")
    }
    guard launch.isolation == .sandbox || isolation == .sandbox else { return nil }
    // A job that did not request a sandbox keeps the network, since it had no reason to request
    // that either.
    var policy = SandboxPolicy(
      writablePaths: launch.writablePaths,
      hasNetwork: launch.isolation != .sandbox || lease.resources?.network == true)
    policy.writableRoots = writableRoots.isEmpty && isolation != .sandbox ? ["/"] : writableRoots
    return policy
  }
}

extension String {
  /// Whether this path is `directory` or is inside it. Paths are compared byte by byte.
  func isPath(within directory: String) -> Bool {
    utf8.split(separator: 0x2F).starts(with: directory.utf8.split(separator: 0x2F)) {
      $0.elementsEqual($1)
    }
  }
}
