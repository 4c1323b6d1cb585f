package import ArgumentParser

/// Parses a command line with only the command that it selects, and only the generated flags that it
/// mentions.
///
/// From the root, ArgumentParser builds the tree of all commands, and reflects several times over every
/// flag of the commands along the way. That takes longer than running most commands.
package struct DirectParse: Sendable {
  /// The parse in progress, for the types that generate their arguments. If it is nil, they declare all
  /// of their arguments, as help and completion require.
  @TaskLocal static var current: DirectParse?

  /// The long options on the command line, without their dashes and values.
  private let flags: [String]
  /// An upper bound for the number of positional arguments.
  let wordCount: Int

  /// Parses the words that follow a command's name. Returns nil if they are invalid.
  package static func parse(_ rest: [String], as command: any AsyncParsableCommand.Type) async -> (
    any ParsableCommand
  )? {
    let flags = rest.filter { $0.hasPrefix("--") }
      .map { String($0.dropFirst(2).prefix { $0 != "=" }) }
    return await $current.withValue(DirectParse(flags: flags, wordCount: rest.count)) {
      try? await command.asyncParseAsRoot(rest)
    }
  }

  /// Returns the rows of a table that can affect the result of the parse.
  func rows<Table: FlagTable>(of _: Table.Type) -> [FlagRow] {
    if let others = Table.flagsOutsideTable,
      flags.allSatisfy({ others.contains($0) || GlobalOptions.names.contains("--" + $0) })
    {
      return []
    }
    return Table.rows.filter(needs)
  }

  private func needs(_ row: FlagRow) -> Bool {
    row.isRequired
      || flags.contains { flag in
        flag == row.clearFlag || row.names.contains(flag)
          || flag.hasPrefix("no-") && row.names.contains(String(flag.dropFirst(3)))
      }
  }
}
