internal import Messages

/// Prints results in the requested format.
struct Printer {
  let format: OutputFormat

  /// Prints a list as a table, or as JSON with one object on each line.
  @inline(never) @_semantics("optimize.sil.specialize.generic.never")
  func list<Item: WireMessage>(
    _ items: [Item], names: (Item) -> String, footer: [String] = [],
    table: ([Item], _ wide: Bool) -> Table
  ) {
    switch format {
    case .table, .wide:
      show(table(items, format == .wide).lines + footer)
    case .json: show(items.map(\.jsonLine))
    case .yaml:
      for (index, item) in items.enumerated() {
        if index > 0 { Terminal.print("---") }
        yaml(item)
      }
    case .name: show(items.map(names))
    }
  }

  /// Prints all lines in one write, because `clusterctl … | grep -q` closes the pipe at the first
  /// match.
  private func show(_ lines: [String]) {
    if !lines.isEmpty { Terminal.print(lines.joined(separator: "\n")) }
  }

  /// Prints a single object.
  func object<Item: WireMessage>(_ item: Item, name: String, text: () -> [String]) {
    switch format {
    case .table, .wide: show(text())
    case .json: Terminal.print(item.jsonLine)
    case .yaml: yaml(item)
    case .name: Terminal.print(name)
    }
  }

  /// Prints a result that is not an API message.
  func tree(_ tree: JSON, name: String, text: () -> [String]) {
    switch format {
    case .table, .wide: show(text())
    case .json: Terminal.print(tree.encoded)
    case .yaml: show(YAMLText.lines(tree))
    case .name: Terminal.print(name)
    }
  }

  /// Prints a list of results that are not API messages. JSON output has one object on each line.
  func trees(
    _ items: [(tree: JSON, name: String)], text: (_ wide: Bool) -> [String]
  ) {
    switch format {
    case .table, .wide: show(text(format == .wide))
    case .json: show(items.map { $0.tree.encoded })
    case .yaml: show(Array(items.map { YAMLText.lines($0.tree) }.joined(separator: ["---"])))
    case .name: show(items.map { $0.name })
    }
  }

  private func yaml<Item: WireMessage>(_ item: Item) {
    guard let tree = try? JSON(parsing: item.json) else { return Terminal.print(item.json) }
    show(YAMLText.lines(tree))
  }
}

/// Formats a JSON tree in YAML's block style. Strings that YAML might read as another type are
/// quoted.
enum YAMLText {
  static func lines(_ value: JSON) -> [String] {
    switch value {
    case .object(let members) where !members.isEmpty:
      return members.flatMap { member -> [String] in
        let key = scalar(member.key)
        if let short = inline(member.value) { return ["\(key): \(short)"] }
        return ["\(key):"] + lines(member.value).map { "  " + $0 }
      }
    case .array(let items) where !items.isEmpty:
      return items.flatMap { item -> [String] in
        if let short = inline(item) { return ["- \(short)"] }
        let inner = lines(item)
        return ["- " + (inner.first ?? "")] + inner.dropFirst().map { "  " + $0 }
      }
    default: return [inline(value) ?? ""]
    }
  }

  private static func inline(_ value: JSON) -> String? {
    switch value {
    case .object(let members): members.isEmpty ? "{}" : nil
    case .array(let items): items.isEmpty ? "[]" : nil
    case .string(let text): scalar(text)
    default: value.encoded
    }
  }

  private static func scalar(_ text: String) -> String {
    let isPlain =
      !text.isEmpty
      && text.allSatisfy { $0.isASCII && ($0.isLetter || $0.isNumber || "_-./".contains($0)) }
      && text.first.map { $0.isLetter || $0 == "/" } ?? false
      && !["true", "false", "null", "yes", "no", "on", "off", "y", "n"].contains(text.lowercased())
    return isPlain ? text : JSON.string(text).encoded
  }
}
