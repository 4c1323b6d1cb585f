/// The entry point of the supervisor. The same binary is started a second time for it.
///
/// Call it first in `main`, before any thread starts, because the supervisor forks.
public enum SupervisorMain {
  /// The hidden first argument; a directory follows.
  public static let argument = "sandbox-supervisor"

  /// What follows the directory among the arguments, in any order.
  struct Options: Equatable {
    private static let noControlGroups = "no-control-groups"
    private static let noIsolation = "no-isolation"
    private static let hide = "hide"

    var controlGroups = true
    var isolates = true
    /// Absolute paths.
    var hidden: [String] = []

    var arguments: [String] {
      (controlGroups ? [] : [Options.noControlGroups]) + (isolates ? [] : [Options.noIsolation])
        + hidden.flatMap { [Options.hide, $0] }
    }
  }

  /// Runs the supervisor and returns its exit status if `arguments` (including the program's name)
  /// ask for it. Otherwise returns nil at once.
  ///
  /// It reads commands from standard input and writes reports to standard output. It ends when the
  /// input ends, and only the background processes that ended attempts have kept outlive it.
  public static func run(_ arguments: [String]) -> Int32? {
    guard arguments.count >= 2, arguments[1] == argument else { return nil }
    guard arguments.count >= 3, let options = Options(arguments.dropFirst(3)) else { return 64 }
    let identity = SupervisorID(directory: arguments[2])
    guard Kernel.becomeSupervisor() == 0 else { return 71 }
    let background = BackgroundProcesses(supervisor: identity, workerDirectory: arguments[2])
    _ = OrphanedProcesses.kill(of: identity, background)
    SharedMemorySecrets.removeOrphans(of: identity)
    var loop = SupervisorLoop(
      commands: 0, reports: 1, identity: identity, background: background,
      controlGroups: options.controlGroups,
      isolation: HostIsolation(
        HiddenPaths(options.hidden, worker: arguments[2]), isolates: options.isolates))
    loop.run()
    return 0
  }
}

extension SupervisorMain.Options {
  /// Nil if an argument is unknown, or no absolute path follows `hide`.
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
