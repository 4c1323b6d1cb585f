internal import ArgumentParser
internal import Control
internal import Units

struct ReferenceCommand: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "reference", abstract: "Print every command and option as Markdown.",
    discussion: """
      Examples:
        clusterctl reference | less
        clusterctl reference > docs/reference/clusterctl.md
      """)

  func run() async throws { try Terminal.printData(Bytes(Reference.page().utf8)) }
}

/// Generates the manual's reference page from the definitions of the commands.
enum Reference {
  static func page() -> String {
    let root = CommandPath.root
    var blocks = [
      "# clusterctl",
      "<!-- Generated; do not edit. To update: clusterctl reference > docs/reference/clusterctl.md -->",
      "This page lists every command and option. `clusterctl COMMAND --help` shows the same text.",
    ]
    blocks += discussion(of: root) + ["## Commands"]
    for (title, commands) in root.groups {
      let rows = commands.map { "| \(link(to: $0)) | \(cell($0.configuration.abstract)) |" }
      blocks.append((["| \(title) | Purpose |", "| --- | --- |"] + rows).joined(separator: "\n"))
    }
    blocks += [
      "## Global options",
      "Every command that talks to a cluster accepts these options, before or after its name.",
      table(HelpSection(title: "Option", arguments: ArgumentInfo.globals)),
    ]
    var described: [(path: CommandPath, arguments: [ArgumentInfo])] = []
    for command in root.children { blocks += section(command, &described) }
    return blocks.filter { !$0.isEmpty }.joined(separator: "\n\n") + "\n"
  }

  /// - Parameter described: the earlier commands with their arguments, which a later one may refer to.
  private static func section(
    _ path: CommandPath, _ described: inout [(path: CommandPath, arguments: [ArgumentInfo])]
  ) -> [String] {
    var about = escaped(path.configuration.abstract)
    if let child = path.defaultChild { about += " The default subcommand is `\(child.name)`." }
    about += aliases(path.configuration.aliases)
    let heading = "\(path.words.count == 1 ? "##" : "###") \(path.words.joined(separator: " "))"
    var blocks = [heading, about] + discussion(of: path)
    guard !path.isGroup else {
      for child in path.children { blocks += section(child, &described) }
      return blocks
    }
    let all = ArgumentInfo.all(of: path.command).filter { !$0.isHidden && !$0.isGlobal }
    var own = all
    // Long lists are not repeated: a shortcut has the options of its command, and `update` most of
    // `create`.
    let sibling = Array(path.words.dropLast()) + ["create"]
    if all.count > 10, let same = described.first(where: { $0.arguments == all }) {
      own = []
      blocks.append("This command takes the same arguments as \(link(to: same.path)).")
    } else if path.name == "update",
      let create = described.first(where: { $0.path.words == sibling }),
      all.count(where: create.arguments.contains) > 5
    {
      own.removeAll { create.arguments.contains($0) && $0.kind != .positional }
      blocks.append(
        "This command takes the settings of \(link(to: create.path)), and the following.")
    }
    described.append((path, all))
    let sections = HelpSection.all(own, of: path.command)
    // A short list reads better as one table.
    guard own.count <= 20 else { return blocks + sections.map(table) }
    return blocks + [
      table(HelpSection(title: "Argument", arguments: sections.flatMap(\.arguments)))
    ]
  }

  private static func discussion(of path: CommandPath) -> [String] {
    let discussion = Discussion(path.configuration.discussion)
    let examples = discussion.examples.flatMap { ShellLine.wrapped($0, to: 110) }
    return discussion.paragraphs.flatMap { [escaped($0.text), code($0.verbatim)] } + [
      code(examples)
    ]
  }

  private static func code(_ lines: [String]) -> String {
    guard !lines.isEmpty else { return "" }
    return (["```text"] + lines.map { String($0.trimmingPrefix("  ")) } + ["```"]).joined(
      separator: "\n")
  }

  private static func table(_ section: HelpSection) -> String {
    guard !section.arguments.isEmpty else { return "" }
    let rows = section.arguments.map {
      "| `\($0.label.replacing("|", with: "\\|"))` | \(cell($0.meaning))\(aliases($0.aliases)) |"
    }
    return (["| \(section.title) | Description |", "| --- | --- |"] + rows).joined(separator: "\n")
  }

  private static func aliases(_ names: [String]) -> String {
    let list = names.map { "`\($0)`" }.joined(separator: ", ")
    return names.isEmpty ? "" : " \(names.count == 1 ? "Alias" : "Aliases"): \(list)."
  }

  private static func link(to path: CommandPath) -> String {
    "[\(path.words.joined(separator: " "))](#\(path.words.joined(separator: "-")))"
  }

  private static func cell(_ text: String) -> String {
    escaped(text).replacing("\n", with: " ").replacing("|", with: "\\|")
  }

  /// Escapes the characters of a help text that Markdown would treat as markup.
  private static func escaped(_ text: String) -> String {
    text.map { "*<[".contains($0) ? "\\\($0)" : "\($0)" }.joined()
  }
}
