/// Translates the words that people know from other tools into the commands of clusterctl. It only
/// changes a word that is not a command itself.
enum Synonyms {
  /// Top-level words that stand for a longer command.
  private static let shortcuts: [String: [String]] = [
    "ps": ["execution", "list", "--state", "running"], "log": ["logs"],
    "retry": ["execution", "requeue"], "rerun": ["execution", "requeue"],
    "requeue": ["execution", "requeue"], "kill": ["execution", "cancel"],
    "cancel": ["execution", "cancel"], "flow": ["execution", "flow"],
    "approve": ["execution", "approve"], "reject": ["execution", "reject"],
  ]

  /// Maps a verb to the subcommands that it may mean, of which the first that exists applies.
  private static let verbs: [String: [String]] = [
    "describe": ["get", "show"], "show": ["get"], "inspect": ["get"], "get": ["show"],
    "ls": ["list"], "add": ["create"], "new": ["create"], "edit": ["update"],
    "rm": ["delete", "remove"], "remove": ["delete"], "delete": ["remove"],
    "kill": ["cancel"], "stop": ["cancel"], "run": ["trigger"], "trigger": ["run"],
    "mv": ["rename"],
  ]

  /// Returns the arguments with any synonym replaced. Global options must already follow the command.
  static func expanded(_ arguments: [String]) -> [String] {
    if arguments.first == "help" {
      return ["help"] + expanded(Array(arguments.dropFirst())).prefix { !$0.hasPrefix("-") }
    }
    let (path, rest) = CommandPath.resolve(arguments)
    guard let word = rest.first else { return arguments }
    let tail = Array(rest.dropFirst())
    if path.words == ["worker"], ["undrain", "resume", "uncordon"].contains(word) {
      return ["worker", "drain", "--undo"] + tail
    }
    guard path.words.isEmpty else {
      return subcommand(word, of: path).map { $0.words + tail } ?? arguments
    }
    // The verb comes first, as in `get jobs` or `describe job backup`.
    let (group, values) = CommandPath.resolve(tail)
    if !group.words.isEmpty, let command = subcommand(word, of: group) {
      let hasName = values.first.map { !$0.hasPrefix("-") } ?? false
      let list = command.name == "get" && !hasName ? group.child(named: "list") : nil
      return (list ?? command).words + values
    }
    // `flow` alone or `flow create` gets a hint, because flows are not a separate kind of resource.
    if word == "flow", ["create", "list", "run", nil].contains(tail.first) { return arguments }
    return shortcuts[word].map { $0 + tail } ?? arguments
  }

  /// Returns the subcommand of a group that a word names, directly or as a synonym.
  static func subcommand(_ word: String, of group: CommandPath) -> CommandPath? {
    ([word] + (verbs[word] ?? [])).compactMap(group.child(named:)).first
  }
}
