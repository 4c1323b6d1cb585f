internal import ArgumentParser
internal import Units

/// `clusterctl` and its commands.
struct Clusterctl: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "clusterctl",
    abstract: "Manage a Carillon cluster: jobs, schedules, executions, events, members.",
    discussion: """
      The cluster's addresses come from --endpoint, else from CARILLON_ENDPOINTS, else from the
      nearest context file, else from your last login. Exit status: 0 done; 1 the awaited execution or
      operation, or the check, failed; 2 no leader, or no node answers; 64 usage; 65 invalid data; 66
      not found; 69 unavailable, or TLS failed; 74 a disk failed; 75 try again; 77 not
      permitted.
      """,
    version: Control.version,
    subcommands: [
      StatusCommand.self, JobCommand.self, ScheduleCommand.self, CalendarCommand.self,
      ExecutionCommand.self,
      QueueCommand.self, PoolCommand.self, HoldCommand.self, FreezeCommand.self,
      UnfreezeCommand.self, OperationCommand.self,
      EventCommand.self, ConsumerCommand.self, NoticeCommand.self, ModuleCommand.self,
      ImportCommand.self,
      WorkerCommand.self, HostCommand.self, SettingsCommand.self, ConsoleCommand.self,
      MemberCommand.self, LeaderCommand.self, ClusterGroup.self, CertCommand.self,
      AccessCommand.self, LoginCommand.self, LogoutCommand.self, AuditCommand.self,
      SecretCommand.self,
      SnapshotCommand.self, ReleaseCommand.self, RecoverClusterCommand.self,
      DoctorCommand.self, LogLevelCommand.self, CompactCommand.self, ZonesCommand.self,
      VersionCommand.self, CompletionCommand.self, ReferenceCommand.self,
    ])

}

/// The entry point of the program `clusterctl`.
public enum Control {
  static let version = Release.version

  /// Runs the command that `arguments` (without the program's name) ask for, and returns its exit
  /// status.
  public static func run(_ arguments: [String]) async -> Int32 {
    Terminal.ignoreBrokenPipes()
    let arguments = movingGlobalOptionsLast(arguments)
    do {
      var command = try await Clusterctl.asyncParseAsRoot(arguments)
      if var command = command as? any AsyncParsableCommand {
        try await command.run()
      } else {
        try command.run()
      }
      return ExitStatus.done.rawValue
    } catch let problem as Problem {
      Terminal.printError(problem.text)
      return problem.status.rawValue
    } catch {
      let text = Clusterctl.fullMessage(for: error)
      let code = Clusterctl.exitCode(for: error)
      if code.isSuccess {
        Terminal.print(text)
        if text == version { warnIfUnoptimized() }
      } else if let problem = unknownCommand(arguments) {
        Terminal.printError(problem.text)
        return problem.status.rawValue
      } else if !text.isEmpty {
        Terminal.printError(text)
      }
      return code.rawValue
    }
  }

  static func warnIfUnoptimized() {
    if let warning = Release.unoptimizedWarning { Terminal.printError(warning) }
  }

  /// Lets global options stand before and between the words of a command: `clusterctl --endpoint A
  /// cert -o json show` means `clusterctl cert show --endpoint A -o json`.
  static func movingGlobalOptionsLast(_ arguments: [String]) -> [String] {
    var rest = arguments[...]
    var words: [String] = []
    var globals: [String] = []
    var below = Clusterctl.configuration.subcommands
    while let word = rest.first {
      if GlobalOptions.names.contains(word), rest.count > 1 {
        globals += rest.prefix(2)
        rest = rest.dropFirst(2)
      } else if GlobalOptions.names.contains(where: { word.hasPrefix($0 + "=") }) {
        globals.append(word)
        rest = rest.dropFirst()
      } else if let command = below.first(where: { commandNames($0).contains(word) }) {
        words.append(word)
        below = command.configuration.subcommands
        rest = rest.dropFirst()
      } else {
        break
      }
    }
    if words.isEmpty && rest.isEmpty { return arguments }
    // After `--` everything is a value.
    rest.insert(contentsOf: globals, at: rest.firstIndex(of: "--") ?? rest.endIndex)
    return words + rest
  }

  /// The words that select a command.
  private static func commandNames(_ command: any ParsableCommand.Type) -> [String] {
    [command.configuration.commandName ?? ""] + command.configuration.aliases
  }

  /// Suggests the nearest command for an unknown one.
  private static func unknownCommand(_ arguments: [String]) -> Problem? {
    guard arguments.first != "help" else { return nil }
    var (path, below) = ([String](), Clusterctl.configuration.subcommands)
    for word in arguments.prefix(while: { !$0.hasPrefix("-") }) where !below.isEmpty {
      guard let command = below.first(where: { commandNames($0).contains(word) }) else {
        return unknown(
          (path + [word]).joined(separator: " "), word, below.flatMap(commandNames),
          (["clusterctl"] + path + ["--help"]).joined(separator: " "))
      }
      path.append(word)
      below = command.configuration.subcommands
    }
    return nil
  }

  private static func unknown(
    _ shown: String, _ word: String, _ names: [String], _ help: String
  ) -> Problem {
    Problem(
      "clusterctl does not know '\(shown)'",
      hint: Suggestion.nearest(to: word, in: names).map { "did you mean '\($0)'? see \(help)" }
        ?? "see \(help)", status: .usage)
  }
}

struct VersionCommand: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "version", abstract: "Print the version of this program.",
    discussion: """
      Examples:
        clusterctl version
        clusterctl --version
      """)

  func run() async throws {
    Terminal.print("clusterctl \(Control.version)")
    Control.warnIfUnoptimized()
  }
}

struct CompletionCommand: AsyncParsableCommand {
  enum Shell: String, ExpressibleByArgument, CaseIterable { case bash, zsh, fish }

  static let configuration = CommandConfiguration(
    commandName: "completion", abstract: "Print a completion script for a shell.",
    discussion: """
      Examples:
        source <(clusterctl completion bash)
        clusterctl completion fish > ~/.config/fish/completions/clusterctl.fish
      """)

  @Argument(help: "bash, zsh or fish.") var shell: Shell

  func run() async throws {
    let kind: CompletionShell =
      switch shell {
      case .bash: .bash
      case .zsh: .zsh
      case .fish: .fish
      }
    Terminal.print(Clusterctl.completionScript(for: kind))
  }
}
