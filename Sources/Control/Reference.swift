internal import ArgumentParser
internal import Messages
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

/// Writes the manual's reference from the definitions of the commands.
enum Reference {
  static func page() throws -> String {
    // The text of --experimental-dump-help.
    let root = try JSON(parsing: Clusterctl._dumpHelp())["command"] ?? .null
    let groups = subcommands(of: root)
    let status = groups.first { $0["commandName"]?.text == "status" } ?? .null
    let globals = arguments(of: status).filter(isGlobal)
    var blocks = [
      "# clusterctl",
      "`clusterctl reference > docs/reference/clusterctl.md` writes this page from the program's own help.",
      escaped(root["discussion"]?.text ?? ""),
      (["| command | purpose |", "| --- | --- |"]
        + groups.map {
          let name = $0["commandName"]?.text ?? ""
          return "| [\(name)](#\(name)) | \(cell($0["abstract"]?.text ?? "")) |"
        }).joined(separator: "\n"),
      "## Global options",
      "Commands that talk to a cluster take these, before or after their name.", table(globals),
    ]
    var described: [JSON: String] = [:]
    for group in groups { blocks += section(group, [], globals, &described) }
    return blocks.filter { !$0.isEmpty }.joined(separator: "\n\n") + "\n"
  }

  /// - Parameter described: the command under which an option stands already.
  private static func section(
    _ command: JSON, _ parents: [String], _ globals: [JSON], _ described: inout [JSON: String]
  ) -> [String] {
    let words = parents + [command["commandName"]?.text ?? ""]
    let name = words.joined(separator: " ")
    var about = escaped(command["abstract"]?.text ?? "")
    if let aliases = command["aliases"]?.elements?.compactMap(\.text), !aliases.isEmpty {
      about += " Also: \(aliases.map { "`\($0)`" }.joined(separator: ", "))."
    }
    if let usual = command["defaultSubcommand"]?.text { about += " By default: `\(usual)`." }
    var blocks = ["\(parents.isEmpty ? "##" : "###") \(name)", about]
    blocks += discussion(command["discussion"]?.text ?? "")
    var own = arguments(of: command).filter { !globals.contains($0) }
    // An update has the options of its creation, which are many.
    let sibling = (parents + ["create"]).joined(separator: " ")
    if words.last == "update", own.count(where: { described[$0] == sibling }) > 5 {
      own.removeAll { described[$0] == sibling }
      let anchor = sibling.replacing(" ", with: "-")
      blocks.append("It takes the settings of [\(sibling)](#\(anchor)), and:")
    }
    for argument in own { described[argument] = name }
    blocks.append(table(own))
    for below in subcommands(of: command) { blocks += section(below, words, globals, &described) }
    return blocks
  }

  private static func subcommands(of command: JSON) -> [JSON] {
    (command["subcommands"]?.elements ?? []).filter {
      $0["shouldDisplay"] != .bool(false) && $0["commandName"]?.text != "help"
    }
  }

  private static func arguments(of command: JSON) -> [JSON] {
    (command["arguments"]?.elements ?? []).filter {
      $0["shouldDisplay"] != .bool(false) && !names(of: $0).contains("--help")
        && names(of: $0) != ["--version"]
    }
  }

  private static func isGlobal(_ argument: JSON) -> Bool {
    names(of: argument).contains(where: GlobalOptions.names.contains)
  }

  private static func names(of argument: JSON) -> [String] {
    (argument["names"]?.elements ?? []).map {
      ($0["kind"]?.text == "long" ? "--" : "-") + ($0["name"]?.text ?? "")
    }.sorted { $0.count < $1.count }
  }

  /// The prose, and the examples as a block of code.
  private static func discussion(_ text: String) -> [String] {
    let parts = text.split(separator: "Examples:\n", omittingEmptySubsequences: false)
    var prose = parts[0]
    while prose.last?.isWhitespace == true { prose.removeLast() }
    guard parts.count > 1 else { return [escaped(String(prose))] }
    let examples = parts[1].split(separator: "\n").map { $0.hasPrefix("  ") ? $0.dropFirst(2) : $0 }
    return [escaped(String(prose)), (["```text"] + examples + ["```"]).joined(separator: "\n")]
  }

  private static func table(_ arguments: [JSON]) -> String {
    var rows: [(usage: String, meaning: String)] = []
    for argument in arguments {
      let (usage, meaning) = (usage(of: argument), meaning(of: argument))
      // A flag and its negation are two arguments with one text.
      if let last = rows.last, usage == "--no-" + last.usage.dropFirst(2) {
        rows[rows.count - 1].usage = "--[no-]" + last.usage.dropFirst(2)
      } else {
        rows.append((usage, meaning))
      }
    }
    guard !rows.isEmpty else { return "" }
    return
      (["| argument | meaning |", "| --- | --- |"]
      + rows.map { "| `\($0.usage.replacing("|", with: "\\|"))` | \(cell($0.meaning)) |" })
      .joined(separator: "\n")
  }

  private static func usage(of argument: JSON) -> String {
    let value = (argument["valueName"]?.text ?? "").uppercased()
    let names = names(of: argument).joined(separator: ", ")
    switch argument["kind"]?.text {
    case "flag": return names
    case "option": return "\(names) \(value)"
    default:
      let text = value + (argument["isRepeating"] == .bool(true) ? "…" : "")
      return argument["isOptional"] == .bool(true) ? "[\(text)]" : text
    }
  }

  private static func meaning(of argument: JSON) -> String {
    var parts = ["abstract", "discussion"].compactMap { argument[$0]?.text }
    let isOption = argument["kind"]?.text == "option"
    let values = argument["allValues"]?.elements?.compactMap(\.text) ?? []
    if !values.allSatisfy({ parts.joined().contains($0) }) {
      parts.append("One of \(values.joined(separator: ", ")).")
    }
    if isOption, argument["isOptional"] == .bool(false) { parts.append("Required.") }
    if argument["kind"]?.text != "flag", let usual = argument["defaultValue"]?.text, !usual.isEmpty,
      !parts.joined().contains("default")
    {
      parts.append("Default: \(usual).")
    }
    return parts.joined(separator: " ")
  }

  private static func cell(_ text: String) -> String {
    escaped(text).replacing("\n", with: " ").replacing("|", with: "\\|")
  }

  /// Help is plain text, which Markdown must not take for markup.
  private static func escaped(_ text: String) -> String {
    text.map { "*<[".contains($0) ? "\\\($0)" : "\($0)" }.joined()
  }
}
