import Foundation
import TestKit

/// A command that the repository shows to its users or runs for them, and the place where it does so.
struct Advice {
  let path: String
  let line: Int
  let mention: Mention

  /// Every file that reaches users. Generated Swift files repeat the texts of `proto/` and of the assets.
  static let paths: [String] = {
    let below = ["Sources", "docs", "cluster", "proto"].flatMap { folder in
      let names = FileManager.default.enumerator(atPath: Repository.path(folder))
      return (names?.compactMap { $0 as? String } ?? []).map { "\(folder)/\($0)" }
    }
    let skipped = Pattern(#"/(Generated|CWireMessages|node_modules|__pycache__|build)/|\.png$"#)
    return (below + ["README.md", "CONTRIBUTING.md", "tools/install", "tools/quickstart"])
      .filter { !skipped.occurs(in: $0) }.sorted()
  }()

  /// Returns the commands in a file of the repository. A directory or a binary file has none.
  static func all(inFile path: String) throws -> [Advice] {
    let text = try? String(contentsOfFile: Repository.path(path), encoding: .utf8)
    return try all(in: text ?? "", path: path)
  }

  static func all(in text: String, path: String) throws -> [Advice] {
    guard !path.hasSuffix(".swift") else { return try all(inSwift: text, path: path) }
    var (text, quotes) = (text, "'`")
    if manPage.occurs(in: path) {
      text = bold.replacing(in: text, with: "`$1`").replacingOccurrences(of: "\\-", with: "-")
    }
    // JavaScript writes its own strings in backquotes, and the internals describe other languages too.
    if javaScript.occurs(in: path) { quotes = "'" }
    if path.hasPrefix("docs/internals/") { quotes = "" }
    let mentions = Mention.all(in: text, unnamedIn: quotes)
    let breaks = mentions.isEmpty ? [] : newline.matches(in: text).map(\.offset)
    return mentions.map { offset, mention in
      let line = (breaks.firstIndex { $0 >= offset } ?? breaks.count) + 1
      return Advice(path: path, line: line, mention: mention)
    }
  }

  private static func all(inSwift text: String, path: String) throws -> [Advice] {
    let literals = try SwiftLiterals.all(in: text)
    let written = literals.flatMap { literal in
      literal.texts.filter { $0.utf8.count > 6 && candidate.occurs(in: $0) }
        .flatMap { Mention.all(in: $0, unnamedIn: "'`") }
        .map { Advice(path: path, line: literal.line, mention: $0.mention) }
    }
    return written + (path.contains("/Console/") ? equivalentCommands(literals, path: path) : [])
  }

  /// Returns the commands that the console builds with `CLICommand`, and each of their options. An
  /// option belongs to the last command before it in the file.
  private static func equivalentCommands(_ literals: [Literal], path: String) -> [Advice] {
    var (found, command) = ([Advice](), "‹command›")
    for (index, literal) in literals.enumerated() {
      let (text, previous) = (literal.texts[0], index > 0 ? literals[index - 1].code : "")
      var arguments = text
      if option.occurs(in: literal.code) {
        arguments = "\(command) --\(text)"
      } else if previous.hasSuffix("CLICommand(noun:") {
        command = "\(literals[index - 1].texts[0]) \(text)"
        arguments = command
      } else if start.occurs(in: literal.code) || literal.code == ":" && choice.occurs(in: previous)
      {
        command = text
      } else {
        continue
      }
      let mention = Mention(program: "clusterctl", arguments: arguments, form: .quoted)
      found.append(Advice(path: path, line: literal.line, mention: mention))
    }
    return found
  }

  private static let manPage = Pattern(#"\.\d$"#)
  private static let bold = Pattern(#"\\fB(.*?)\\fR"#)
  private static let javaScript = Pattern(#"\.(m?js|ts)$"#)
  private static let newline = Pattern(#"\n"#)
  private static let candidate = Pattern("cluster(ctl|d)|['`]|<code>")
  private static let start = Pattern(#"CLICommand\(([^()]*\?)?$"#)
  private static let choice = Pattern(#"CLICommand\([^()]*\?$"#)
  /// The values and the rows of a form have a method `flag` too.
  private static let option = Pattern(#"(\.options?|(?<=[\w)])(?<!form|values)\.flag)\($"#)
}
