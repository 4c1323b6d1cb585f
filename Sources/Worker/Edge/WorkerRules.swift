import Messages
import Sandbox
import Units

/// What the owner of a host lets jobs do there. The cluster is told, and grants accordingly, but the
/// worker checks each lease itself.
public struct WorkerRules: Sendable {
  /// The least isolation of a job.
  public enum Isolation: String, Sendable, CaseIterable {
    /// Nothing is hidden from it.
    case off = "none"
    case host
    case sandbox
  }

  /// The users as whom jobs may run; `*` is anybody, and none is the worker's own.
  public var users: [String] = []
  public var runsCommands = true
  public var isolation = Isolation.host
  /// Where writable paths may lie, without links. Empty is anywhere, unless the sandbox is demanded.
  public var writableRoots: [String] = []

  private static let maxUsers = 255

  public init() {}

  // MARK: Settings

  /// Checks that this process can become them.
  public static func users(_ names: [String]) throws(WorkerOptions.Conflict) -> [String] {
    guard names.count <= maxUsers else {
      throw .init(
        description: "\(names.count) users are named: at most \(maxUsers), or '*' for all")
    }
    // An ID stands for the name of its account.
    let names = names.map { UInt32($0) == nil ? $0 : HostUser.named($0)?.name ?? $0 }
    let others = Set(names).filter { $0 != HostUser.current?.name }.sorted()
    for name in others where name != "*" && HostUser.named(name) == nil {
      throw .init(description: "this host has no user '\(name)'")
    }
    if let name = others.first, !HostFiles.isRoot {
      throw .init(
        description: "only root can become '\(name)': start the worker as root, or as that user")
    }
    var seen: Set<String> = []
    return names.filter { seen.insert($0).inserted }
  }

  /// The first is that of a job that names none. A worker is root to become others, so jobs get root
  /// only if the list has it.
  var allowedUsers: [String] {
    guard let own = HostUser.current?.name,
      users.isEmpty || users.contains(own) || users.contains("*")
    else { return users }
    return [own] + users.filter { $0 != own }
  }

  /// The allowed users by name and then by ID, because a job may name either and the cluster compares
  /// text. May wait for a directory service.
  var declaredUsers: [String] {
    let names = allowedUsers
    if names.contains("*") { return names }
    let ids = Set(names.compactMap { HostUser.named($0)?.id }).sorted().map(String.init)
    return Array((names + ids.filter { !names.contains($0) }).prefix(Self.maxUsers + 1))
  }

  public static func roots(_ paths: [String]) throws(WorkerOptions.Conflict) -> [String] {
    var roots: [String] = []
    for path in paths {
      guard path.hasPrefix("/") else { throw .init(description: "'\(path)' is no absolute path") }
      guard let root = HostFiles.resolved(path) else {
        throw .init(description: "\(path) does not exist")
      }
      roots.append(root.isEmpty ? "/" : root)
    }
    return roots
  }

  /// Asks a supervisor in `directory` whether this host has the sandbox, if that is demanded. Blocks.
  public func checkHost(in directory: String, supervisor program: String = "/proc/self/exe") throws
  {
    guard isolation == .sandbox else { return }
    try withSupervisor(program, in: directory) { _ in }
  }

  /// Like `checkHost`, but also runs the trial attempt of a worker's start. Blocks.
  ///
  /// - Parameter directory: an empty one, not that of a worker.
  public func runTrialAttempt(in directory: String) throws {
    try withSupervisor("/proc/self/exe", in: directory) { supervisor in
      guard var trial = try TrialAttempt(self, in: ScratchSpace(root: directory + "/scratch"))
      else { return }
      for command in trial.commands { try supervisor.send(command) }
      while let report = try supervisor.receive(within: TrialAttempt.timeout * 2) {
        if let result = trial.receive(report) { return try result.get() }
      }
      throw TrialFailure("the supervisor does not answer")
    }
  }

  /// Calls `body` with a supervisor that is ready. It uses no control groups, because a check does not
  /// run in the worker's own group.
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
    else { throw TrialFailure("the supervisor does not answer") }
    if isolation == .sandbox, !features.contains(.sandbox) {
      let reason = unenforced.first { $0.hasPrefix(SupervisorReport.sandbox) } ?? "sandbox"
      throw WorkerOptions.Conflict(
        description: "--worker-isolation sandbox cannot be enforced on this host: \(reason)")
    }
    try body(supervisor)
  }

  // MARK: Leases

  /// Whom the job runs as; nil for the worker's own user. May wait for a directory service.
  func user(of launch: Launch) throws(HandlerProgram.Refusal) -> HostUser? {
    if launch.user.isEmpty, users.isEmpty || users.contains("*") { return nil }
    let allowed = allowedUsers
    var name = launch.user.isEmpty ? allowed[0] : launch.user
    if let id = UInt32(name) {
      // Several accounts can share an ID, so the allowed ones come first.
      name = allowed.first { HostUser.named($0)?.id == id } ?? HostUser.named(name)?.name ?? name
    }
    guard allowed.contains(name) || allowed.contains("*") else {
      throw .init(
        description: "this worker may not become the user '\(name)': see its --worker-users")
    }
    if name == HostUser.current?.name { return nil }
    guard let user = HostUser.named(name) else {
      throw .init(description: "there is no user '\(name)' on \(HostFiles.hostName)")
    }
    return user
  }

  /// Nil leaves the job the host. The supervisor checks the writable paths.
  func sandbox(of lease: Lease) throws(HandlerProgram.Refusal) -> SandboxPolicy? {
    let launch = lease.launch ?? Launch()
    if case .unrecognized(let number) = launch.isolation {
      throw .init(description: "this worker does not know the isolation \(number): upgrade it")
    }
    guard launch.isolation == .sandbox || isolation == .sandbox else { return nil }
    // A job that did not ask for a sandbox had no reason to ask for the network.
    var policy = SandboxPolicy(
      writablePaths: launch.writablePaths,
      hasNetwork: launch.isolation != .sandbox || lease.resources?.network == true)
    policy.writableRoots = writableRoots.isEmpty && isolation != .sandbox ? ["/"] : writableRoots
    return policy
  }
}

extension String {
  /// Whether this path is `directory` or lies below it, byte by byte.
  func isPath(within directory: String) -> Bool {
    utf8.split(separator: 0x2F).starts(with: directory.utf8.split(separator: 0x2F)) {
      $0.elementsEqual($1)
    }
  }
}
