package import ArgumentParser
package import Messages

/// The flags `--on` and `--prefer`, both as standalone options and as rows for a flag table.
package struct PlacementFlags: ParsableArguments {
  private static let onHelp =
    """
    Run only on this host, such as db1, or on workers that match a label or selector, such as \
    rack=b4. Can be repeated.
    """
  private static let preferHelp =
    """
    Prefer this host, or workers that match a label or selector. Other workers are used if these have no \
    capacity.
    """

  @Option(help: ArgumentHelp(onHelp, valueName: "host"), completion: Completion.placements) package
    var on: [String] = []
  @Option(help: ArgumentHelp(preferHelp, valueName: "host"), completion: Completion.placements)
  var prefer: [String] = []

  package init() {}

  package func placement() throws -> Placement? {
    let placement = Placement(
      required: try Self.selector(on, "on"), preferred: try Self.selector(prefer, "prefer"))
    return placement == Placement() ? nil : placement
  }

  /// Gives the flag of a selector field the syntax and help of these options.
  /// - Parameter canClear: whether an empty value removes the selector instead of being an error.
  static func adapting(_ row: FlagRow, canClear: Bool) -> FlagRow {
    let (path, flag) = (row.path, row.flag)
    var row = row.repeating
    (row.help, row.valueName) = (flag == "on" ? onHelp : preferHelp, "host")
    row.completion = Completion.placements
    row.read = { texts in canClear && texts == [""] ? [:] : [path: .text(try selector(texts, flag))]
    }
    return row
  }

  /// Combines `texts` into a selector that requires all of them. Several values for one key are
  /// alternatives, because a worker has only one value for each key. A bare name means a host.
  package static func selector(_ texts: [String], _ flag: String) throws(Problem) -> String {
    var groups: [(key: Substring?, terms: [String])] = []
    for text in texts.flatMap(expandingHosts) {
      guard !text.allSatisfy(\.isWhitespace), !text.hasSuffix("=") else {
        throw Problem(
          "--\(flag) '\(text)' has no value",
          hint: "use a host name such as db1, or a label such as rack=b4", status: .usage)
      }
      guard let (key, value) = label(text) else {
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

  /// Splits `KEY=VALUE`. Returns nil for any other selector.
  private static func label(_ text: String) -> (key: Substring, value: Substring)? {
    // Compiling the regular expression is slow, and the usual labels do not need it.
    let parts = text.split(separator: "=", omittingEmptySubsequences: false)
    let arePlain = parts.allSatisfy { part in
      !part.isEmpty && part.allSatisfy { $0.isASCII && isPartOfName($0) }
    }
    if parts.count == 2, arePlain { return (parts[0], parts[1]) }
    return text.wholeMatch(of: /([\w.\/-]+)=([^\s"'\\(),=]+)/).map { ($0.output.1, $0.output.2) }
  }

  private static func isPartOfName(_ character: Character) -> Bool {
    character.isLetter || character.isNumber || "._-".contains(character)
  }

  /// Turns `db1` or `db1,db2` into `host=` labels, and returns any other text unchanged.
  private static func expandingHosts(_ text: String) -> [String] {
    let names = text.split(separator: ",", omittingEmptySubsequences: false)
    let areHosts = names.allSatisfy { !$0.isEmpty && $0.allSatisfy(isPartOfName) }
    return areHosts ? names.map { "host=\($0)" } : [text]
  }
}
