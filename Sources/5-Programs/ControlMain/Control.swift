internal import ArgumentParser
internal import Certificates
internal import Control
internal import Units

/// `clusterctl` and its commands.
struct Clusterctl: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "clusterctl", abstract: "Schedule and run jobs on a Carillon cluster.",
    discussion: """
      clusterctl takes the cluster's addresses from --endpoint, CARILLON_ENDPOINTS, a context file or \
      your last login, in that order.

      A context file is a JSON file such as {"endpoints": ["10.0.0.1:7600"]}. Its optional key \
      "authority" names the CA certificate file. clusterctl uses the file that CARILLON_CONTEXT names. \
      If that is not set, it looks for .carillon/context.json or .quickstart/context.json in the working \
      directory and its parents, and then for ~/.config/carillon/context.json.

      Exit status:
        0   Success.
        1   The awaited execution, operation or check failed.
        2   The cluster has no leader, or no node responds.
        64  The command line is invalid.
        65  The data is invalid.
        66  Something was not found.
        69  The service is unavailable, or TLS failed.
        74  A disk failed or is full.
        75  A temporary failure; try again.
        77  Permission was denied.

      Examples:
        clusterctl status
        clusterctl job create hello --command 'echo hello' --schedule '0 2 * * *'
        clusterctl run hello --wait
        clusterctl job list
        clusterctl logs hello
      """,
    version: Control.version,
    groupedSubcommands: CommandList.groups(
      importing: ImportCommand.self, module: ModuleCommand.self, settings: SettingsCommand.self,
      recovery: [
        UpgradeCommand.self, SnapshotCommand.self, ReleaseCommand.self, RecoverClusterCommand.self,
      ],
      about: [VersionCommand.self, CompletionCommand.self, ReferenceCommand.self]))
}

/// The entry point of the program `clusterctl`.
public enum Control {
  static let version = Release.version

  /// Runs the command of `clusterctl watch`, if there is one. The process must have no threads.
  public static func runWatchedCommand() { Wrapper.runCommand(in: CommandLine.arguments) }

  /// Runs the command that `arguments` (without the program's name) select, and returns its exit status.
  public static func run(_ arguments: [String]) async -> Int32 {
    Terminal.ignoreBrokenPipes()
    let (typed, arguments) = (arguments, normalized(arguments))
    do {
      var command = try await parse(arguments)
      // The parser returns its own `help` command for `--help`, and a group if it has no subcommand to
      // run.
      let configuration = type(of: command).configuration
      if configuration.commandName == "help" || !configuration.subcommands.isEmpty {
        let words = Array(arguments.drop { ["help", "--help", "-h"].contains($0) })
        let (path, rest) = CommandPath.resolve(words)
        let start = rest.firstIndex(where: ["--help", "-h"].contains).map { $0 + 1 } ?? 0
        Terminal.print(HelpPage(path: path, subject: rest.dropFirst(start).first ?? "").text)
      } else if var command = command as? any AsyncParsableCommand {
        try rejectMistakenTimeout(in: typed, of: CommandPath.resolve(arguments).0)
        try await command.run()
      } else {
        try command.run()
      }
      return ExitStatus.done.rawValue
    } catch let problem as Problem {
      Terminal.printError(problem.text)
      return problem.status.rawValue
    } catch let problem as CertificateProblem {
      Terminal.printError(Problem(problem.sentence, hint: problem.hint, status: .usage).text)
      return ExitStatus.usage.rawValue
    } catch {
      let (text, code) = (Clusterctl.message(for: error), Clusterctl.exitCode(for: error))
      if code.isSuccess {
        Terminal.print(text)
        if text == version { warnIfUnoptimized() }
      } else if !text.isEmpty {
        let problem =
          code == .validationFailure
          ? UsageError.problem(arguments, parserText: text) : Problem(text, status: .failed)
        Terminal.printError(problem.text)
      }
      return code.rawValue
    }
  }

  private static func parse(_ arguments: [String]) async throws -> any ParsableCommand {
    if let command = await DirectParse.command(arguments) { return command }
    return try await Clusterctl.asyncParseAsRoot(arguments)
  }

  /// Among a job's flags, people take the global `--timeout` for the key `timeout` of job files.
  private static func rejectMistakenTimeout(in typed: [String], of path: CommandPath)
    throws(Problem)
  {
    guard [["job", "create"], ["job", "update"]].contains(path.words) else { return }
    let flags = typed.drop { CommandPath.root.child(named: $0) == nil }.map {
      $0.prefix { $0 != "=" }
    }
    guard flags.contains("--timeout"), !flags.contains("--attempt-timeout") else { return }
    throw Problem(
      "--timeout does not limit the job: use --attempt-timeout",
      hint: "to limit the wait for the cluster, put the option before the command's name",
      status: .usage)
  }

  static func warnIfUnoptimized() {
    if let warning = Release.unoptimizedWarning { Terminal.printError(warning) }
  }

  /// Returns the arguments in the form that the parser expects.
  static func normalized(_ arguments: [String]) -> [String] {
    joiningNegativeValues(Synonyms.expanded(movingGlobalOptionsLast(arguments)))
  }

  /// Turns `--retries -1` into `--retries=-1`. Otherwise the parser would take the number for an
  /// option, and report a missing value.
  private static func joiningNegativeValues(_ arguments: [String]) -> [String] {
    let end = arguments.firstIndex(of: "--") ?? arguments.endIndex
    var joined: [String] = []
    for word in arguments[..<end] {
      if word.hasPrefix("-"), word.dropFirst().first?.isNumber == true, let flag = joined.last,
        flag.hasPrefix("--"), !flag.contains("=")
      {
        joined[joined.count - 1] = "\(flag)=\(word)"
      } else {
        joined.append(word)
      }
    }
    return joined + arguments[end...]
  }

  /// Allows global options before and between the words of a command: `clusterctl --endpoint A cert -o
  /// json show` means `clusterctl cert show --endpoint A -o json`.
  static func movingGlobalOptionsLast(_ arguments: [String]) -> [String] {
    var rest = arguments[...]
    var words: [String] = []
    var globals: [String] = []
    var path = CommandPath.root
    while let word = rest.first {
      if GlobalOptions.names.contains(word), rest.count > 1 {
        globals += rest.prefix(2)
        rest = rest.dropFirst(2)
      } else if GlobalOptions.names.contains(where: { word.hasPrefix($0 + "=") }) {
        globals.append(word)
        rest = rest.dropFirst()
      } else if let child = path.child(named: word) {
        words.append(word)
        path = child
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
}

struct VersionCommand: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "version", abstract: "Print the version of clusterctl.",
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

  @Argument(help: "The shell: bash, zsh or fish.") var shell: Shell

  func run() async throws {
    let kind: CompletionShell =
      switch shell {
      case .bash: .bash
      case .zsh: .zsh
      case .fish: .fish
      }
    let script = Clusterctl.completionScript(for: kind)
    Terminal.print(shell == .bash ? CompletionCommand.addingSynonyms(toBash: script) : script)
  }

  /// Adds cases for words such as `retry`, because the generated script knows only the commands' names.
  private static func addingSynonyms(toBash script: String) -> String {
    let requeue = ["    retry|rerun|requeue) _clusterctl_execution_requeue ;;"]
    let cancel = ["    cancel|kill) _clusterctl_execution_cancel ;;"]
    var lines: [String] = []
    var needsCases = false
    for line in script.split(separator: "\n", omittingEmptySubsequences: false) {
      lines.append(String(line))
      if line.hasSuffix("() {") {
        needsCases = line == "_clusterctl() {" || line == "_clusterctl_execution() {"
      } else if needsCases, line.hasSuffix("case \"${subcommand}\" in") {
        lines += requeue + cancel
      }
    }
    return lines.joined(separator: "\n")
  }
}
