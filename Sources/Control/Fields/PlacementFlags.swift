internal import ArgumentParser
internal import Messages

/// `--on` and `--prefer`: as options of their own, and as rows for a table.
struct PlacementFlags: ParsableArguments {
  private static let onHelp =
    "Only on workers with this label, as in host=db1, or that match a selector; may be repeated."
  private static let preferHelp = "Like --on, but other workers run it if these have no room."

  @Option(help: ArgumentHelp(onHelp, valueName: "key=value")) var on: [String] = []
  @Option(help: ArgumentHelp(preferHelp, valueName: "key=value")) var prefer: [String] = []

  static let rows = [
    row("placement.required", "on", onHelp), row("placement.preferred", "prefer", preferHelp),
  ]

  func placement() throws -> Placement? {
    let placement = Placement(
      required: try Self.selector(on, "on"), preferred: try Self.selector(prefer, "prefer"))
    return placement == Placement() ? nil : placement
  }

  private static func row(_ path: String, _ flag: String, _ help: String) -> FlagRow {
    FlagRow(path, flag, help, valueName: "key=value") { texts in
      texts == [""] ? [:] : [path: .text(try selector(texts, flag))]
    }.repeating
  }

  /// All of `texts` have to hold. A worker has one value for a key, so several values are alternatives.
  static func selector(_ texts: [String], _ flag: String) throws(Problem) -> String {
    var groups: [(key: Substring?, terms: [String])] = []
    for text in texts {
      guard !text.isEmpty, !text.hasSuffix("=") else {
        throw Problem("--\(flag) '\(text)' has no value", hint: "as in host=db1", status: .usage)
      }
      guard let (_, key, value) = text.wholeMatch(of: /([\w.\/-]+)=([^\s"'\\(),=]+)/)?.output else {
        groups.append((nil, [text]))
        continue
      }
      let term = "\(key) = \"\(value)\""
      if let known = groups.firstIndex(where: { $0.key == key }) {
        groups[known].terms.append(term)
      } else {
        groups.append((key, [term]))
      }
    }
    return groups.map { key, terms in
      let text = terms.joined(separator: " OR ")
      return groups.count > 1 && (key == nil || terms.count > 1) ? "(\(text))" : text
    }.joined(separator: " AND ")
  }
}
