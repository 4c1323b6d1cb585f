/// The entry point of the supervisor, which is a second instance of the same binary.
///
/// Call `run` at the start of `main`, before any thread exists, because the supervisor forks.
public enum SupervisorMain {
  /// The hidden first argument that selects the supervisor. It is followed by a directory.
  public static let argument = "sandbox-supervisor"

  /// The arguments that may follow the directory, in any order.
  struct Options: Equatable {
    private static let noControlGroups = "no-control-groups"
    private static let noIsolation = "no-isolation"
    private static let hide = "hide"

    var controlGroups = true
    var isolates = true
    /// The absolute paths to hide from handlers.
    var hidden: [String] = []

    var arguments: [String] {
      (controlGroups ? [] : [Options.noControlGroups]) + (isolates ? [] : [Options.noIsolation])
        + hidden.flatMap { [Options.hide, $0] }
    }
  }

  /// If `arguments` (including the program's name) select the supervisor, runs it and returns its
  /// exit status. Otherwise returns nil immediately.
  ///
  /// The supervisor reads commands from standard input and writes reports to standard output. It
  /// exits when the input ends. Only the background processes that finished attempts have kept
  /// outlive it.
  public static func run(_ arguments: [String]) -> Int32? {
    guard arguments.count >= 2, arguments[1] == argument else { return nil }
    guard arguments.count >= 3, let options = Options(arguments.dropFirst(3)) else { return 64 }
    let permits = StartPermits(descriptor: StartPermits.inheritedDescriptor)
    let identity = SupervisorID(directory: arguments[2])
    guard Kernel.becomeSupervisor() == 0 else { return 71 }
    let background = BackgroundProcesses(supervisor: identity, workerDirectory: arguments[2])
    _ = OrphanedProcesses.kill(of: identity, background)
    SharedMemorySecrets.removeOrphans(of: identity)
    var loop = SupervisorLoop(
      commands: 0, reports: 1, identity: identity, background: background,
      controlGroups: options.controlGroups, permits: permits,
      isolation: HostIsolation(
        HiddenPaths(options.hidden, worker: arguments[2]), isolates: options.isolates))
    loop.run()
    return 0
  }
}

extension SupervisorMain.Options {
  /// Returns nil if an argument is unknown, or if `hide` is not followed by an absolute path.
  init?(_ arguments: ArraySlice<String>) {
    self.init()
    var rest = arguments
    while let argument = rest.popFirst() {
      switch argument {
      case Self.noControlGroups: controlGroups = false
      case Self.noIsolation: isolates = false
      case Self.hide:
        guard let directory = rest.popFirst(), directory.hasPrefix("/") else { return nil }
        hidden.append(directory)
      default: return nil
      }
    }
  }
}
