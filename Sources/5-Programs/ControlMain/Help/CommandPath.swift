internal import ArgumentParser
internal import Control

/// A command, with the words that select it.
struct CommandPath {
  /// The documented names of the command and its parents, without `clusterctl`.
  let words: [String]
  let command: any ParsableCommand.Type

  static var root: CommandPath { CommandPath(words: [], command: Clusterctl.self) }

  /// Follows the leading words as far as they name commands, and returns the remaining words.
  static func resolve(_ arguments: [String]) -> (path: CommandPath, rest: [String]) {
    var (path, rest) = (root, arguments[...])
    while let word = rest.first, let child = path.child(named: word) {
      (path, rest) = (child, rest.dropFirst())
    }
    return (path, Array(rest))
  }

  var configuration: CommandConfiguration { command.configuration }
  var name: String { words.last ?? "clusterctl" }
  var fullName: String { (["clusterctl"] + words).joined(separator: " ") }
  var isGroup: Bool { !configuration.subcommands.isEmpty }
  var children: [CommandPath] { configuration.subcommands.map(child) }

  /// The command that runs if a group is given without a subcommand.
  var defaultChild: CommandPath? { configuration.defaultSubcommand.map(child) }

  /// The subcommands under their headings.
  var groups: [(title: String, commands: [CommandPath])] {
    let plain = CommandGroup(name: "Commands", subcommands: configuration.ungroupedSubcommands)
    return ([plain] + configuration.groupedSubcommands).filter { !$0.subcommands.isEmpty }
      .map { ($0.name, $0.subcommands.map(child)) }
  }

  /// Returns the subcommand that has this name or alias.
  func child(named word: String) -> CommandPath? {
    // Reading a group's configuration sets up the types of its commands, so stop at the first match.
    configuration.subcommands.first {
      let configuration = $0.configuration
      return configuration.commandName == word || configuration.aliases.contains(word)
    }.map(child)
  }

  private func child(_ command: any ParsableCommand.Type) -> CommandPath {
    CommandPath(words: words + [command.configuration.commandName ?? ""], command: command)
  }
}

extension DirectParse {
  /// Returns the command that parsing from the root would return. Returns nil if the line needs the whole
  /// tree of commands or is invalid, so that every error comes from the complete parser.
  static func command(_ arguments: [String]) async -> (any ParsableCommand)? {
    let (typed, rest) = CommandPath.resolve(arguments)
    let path = typed.defaultChild ?? typed
    // The parser treats `---completion` as a request from a shell if it is the first word.
    guard !path.isGroup, rest.first != "---completion",
      let command = path.command as? any AsyncParsableCommand.Type
    else { return nil }
    return await parse(rest, as: command)
  }
}
