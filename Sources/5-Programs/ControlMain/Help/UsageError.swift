internal import ArgumentParser
internal import Control
internal import Units

/// Turns a command line that the parser has rejected into an error with a hint.
enum UsageError {
  private static let flows = """
    a flow is a job with steps: create one with 'clusterctl job create NAME --step STEP', and show a \
    run with 'clusterctl execution flow JOB'
    """
  private static let secrets =
    "'clusterctl secret set NAME' creates a secret, or replaces its value"
  private static let history = "list a job's runs with 'clusterctl execution list --job JOB'"
  private static let rerun =
    "run a job's latest execution again with 'clusterctl execution requeue JOB'"
  private static let cancel =
    "cancel a job's latest execution with 'clusterctl execution cancel JOB'"
  private static let members = "list the cluster's nodes with 'clusterctl member list'"

  /// Hints for commands that people expect, but that have no exact equivalent.
  private static let commandHints: [String: String] = [
    "flow": flows, "flows": flows, "workflow": flows, "node": members, "nodes": members,
    "cron":
      "give a job a schedule with 'clusterctl job create NAME --command LINE --schedule CRON'",
    "secret create": secrets, "secret add": secrets, "job runs": history,
    "job executions": history, "job retry": rerun, "job rerun": rerun, "job cancel": cancel,
    "job kill": cancel, "job stop": cancel,
    "queue create": "a queue is created when a job uses it, or by 'clusterctl queue update NAME'",
    "schedule enable": "use 'clusterctl schedule resume', or 'clusterctl schedule update --enable'",
    "schedule disable":
      "use 'clusterctl schedule pause', or 'clusterctl schedule update --no-enable'",
  ]

  /// Flags with related meanings. For an unknown one, the hint names the first that the command has.
  private static let relatedFlags = [
    "--zone --timezone --time-zone --tz", "--schedule --cron", "--note --reason --message",
    "--yes --force", "--on --host --hosts --node", "--limit --count --tail",
    "--follow --watch --wait", "--since --from", "--command --cmd --exec",
    "--directory --cwd --workdir", "--retries --max-retries --retry --attempts",
    "--notify --email --mail", "--output --format --json", "--state --status --health",
    "--env --environment -e", "--payload --data --args", "--run-missed --make-up",
    "--keep-for-consumers --consumers-win --no-consumers-win", "--max-reentries --reenter",
    "--failed --failed-only",
  ].map { $0.split(separator: " ").map(String.init) }

  /// - Parameter parserText: ArgumentParser's description, which is used unless a command or an option is
  ///   unknown.
  static func problem(_ arguments: [String], parserText: String) -> Problem {
    let (typed, rest) = CommandPath.resolve(arguments)
    let path = typed.defaultChild ?? typed
    let known = path.isGroup ? [] : ArgumentInfo.all(of: path.command)
    if typed.isGroup, let word = rest.first, !word.hasPrefix("-"),
      !known.contains(where: { $0.kind == .positional })
    {
      return unknownCommand(word, in: typed)
    }
    var help = "see '\(path.fullName) --help'"
    if path.words == ["freeze"], let word = rest.first, word.first?.isNumber == true {
      help =
        "did you mean '\(word.contains(":") ? "--until" : "--for") \(Table.cut(word, to: 80))'? \(help)"
    }
    for (flag, example) in [
      ("--command", "df -h /"), ("--schedule", "0 2 * * *"), ("--cron", "0 2 * * *"),
    ] {
      let value = rest.drop { $0 != flag }.dropFirst().prefix { !$0.hasPrefix("--") }
      if value.count > 1 { help = "quote a value with spaces, as in \(flag) '\(example)'; \(help)" }
    }
    let names = known.flatMap { $0.names + $0.negations } + ["--help", "-h", "--version"]
    let flags = rest.prefix { $0 != "--" }.filter(isFlag).map { String($0.prefix { $0 != "=" }) }
    guard let flag = flags.first(where: { !names.contains($0) }) else {
      return Problem(
        parserText.prefix(1).lowercased() + parserText.dropFirst(), hint: help, status: .usage)
    }
    if let advice = RemovedNames.advice(forFlag: flag) {
      return Problem("the option '\(flag)' has been removed", hint: advice, status: .usage)
    }
    return Problem(
      "unknown option '\(Table.cut(flag, to: 80))' for '\(path.fullName)'",
      hint: hint(for: flag, in: arguments, of: path, among: known).map { "\($0) \(help)" } ?? help,
      status: .usage)
  }

  /// Whether a word is a long option or a single short one, and not a negative number or `-`.
  private static func isFlag(_ word: String) -> Bool {
    word.hasPrefix("--") || word.count == 2 && word.hasPrefix("-") && word.last?.isLetter == true
  }

  private static func hint(
    for flag: String, in arguments: [String], of path: CommandPath, among known: [ArgumentInfo]
  )
    -> String?
  {
    let shown = known.filter { !$0.isHidden && $0.kind != .positional }
    let documented = shown.flatMap { [$0.name] + $0.negations.prefix(1) }
    let related = relatedFlags.first { $0.contains(flag) }?.first(where: documented.contains)
    if let related { return "did you mean '\(related)'?" }
    if documented.contains("--state"), ["--running", "--pending", "--completed"].contains(flag) {
      return "did you mean '--state \(flag.dropFirst(2))'?"
    }
    let takesValues =
      ["run", "trigger"].contains(path.name)
      || path.words.first == "schedule" && ["create", "update"].contains(path.name)
    if flag == "--param", takesValues {
      let words = arguments.drop { $0 != flag && !$0.hasPrefix(flag + "=") }
      let given = words.first == flag ? words.dropFirst().first : words.first
      let value = String((given ?? "").trimmingPrefix(flag + "="))
      let shown = value.contains("=") ? Table.cut(value, to: 80) : "KEY=VALUE"
      return "write '\(shown)' without --param;"
    }
    let usesJob = ["run", "trigger"].contains(path.name) || path.words.first == "schedule"
    if usesJob, path.words.first != "module",
      FlagNames.isJobSetting(flag)
    {
      let setter = flag == "--env" ? "--set-env" : flag
      return
        "\(flag) is a setting of the job, so change it with 'clusterctl job update JOB \(setter)';"
    }
    guard flag.hasPrefix("--") else { return nil }
    return Suggestion.nearest(to: flag, in: documented.map { String($0.trimmingPrefix("--")) })
      .map { "did you mean '--\($0)'?" }
  }

  private static func unknownCommand(_ word: String, in group: CommandPath) -> Problem {
    let typed = (group.words + [word]).joined(separator: " ")
    if let advice = RemovedNames.advice(forCommand: typed) {
      return Problem("the command '\(typed)' has been removed", hint: advice, status: .usage)
    }
    let help = "see '\(group.fullName) --help'"
    // The word may be a subcommand whose group is missing, as in `get backup`.
    var candidates = group.children.compactMap { Synonyms.subcommand(word, of: $0) }.prefix(3)
      .map { $0.words.joined(separator: " ") }
    if candidates.isEmpty {
      let names = group.children.flatMap { [$0.name] + $0.configuration.aliases }
      let nearest = Suggestion.nearest(to: word, in: names).flatMap(group.child(named:))
      candidates = nearest.map { [$0.name] } ?? []
    }
    let list = candidates.map { "'\($0)'" }.joined(separator: " or ")
    return Problem(
      "unknown command '\(Table.cut(typed, to: 80))'",
      hint: commandHints[typed] ?? (list.isEmpty ? help : "did you mean \(list)? \(help)"),
      status: .usage)
  }
}
