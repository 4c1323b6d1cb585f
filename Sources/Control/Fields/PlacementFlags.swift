internal import ArgumentParser
internal import Messages

/// `--on` and `--prefer`: as options of their own, and as rows for a table.
struct PlacementFlags: ParsableArguments {
  private static let onHelp =
    "Run only on workers that have this label, such as host=db1, or match this selector. May be repeated."
  private static let preferHelp =
    "Like --on, but other workers are used if the matching ones have no capacity."

  @Option(help: ArgumentHelp(onHelp, valueName: "key=value")) var on: [String] = []
  @Option(help: ArgumentHelp(preferHelp, valueName: "key=value")) var prefer: [String] = []

  func placement() throws -> Placement? {
    let placement = Placement(
      required: try Self.selector(on, "on"), preferred: try Self.selector(prefer, "prefer"))
    return placement == Placement() ? nil : placement
  }

  /// Gives the flag of a selector field the syntax and help of these options.
  static func adapting(_ row: FlagRow) -> FlagRow {
    let (path, flag) = (row.path, row.flag)
    var row = row.repeating
    (row.help, row.valueName) = (flag == "on" ? onHelp : preferHelp, "key=value")
    row.read = { texts in texts == [""] ? [:] : [path: .text(try selector(texts, flag))] }
    return row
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
