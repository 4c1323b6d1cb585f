package import Messages
internal import YAML

/// Prints results in the requested format.
package struct Printer {
  let format: OutputFormat

  package init(format: OutputFormat) { self.format = format }

  /// Prints a list as a table, or as JSON with one object on each line.
  @inline(never) @_semantics("optimize.sil.specialize.generic.never")
  package func list<Item: WireMessage>(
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
  package func object<Item: WireMessage>(_ item: Item, name: String, text: () -> [String]) {
    switch format {
    case .table, .wide: show(text())
    case .json: Terminal.print(item.jsonLine)
    case .yaml: yaml(item)
    case .name: Terminal.print(name)
    }
  }

  /// Prints a result that is not an API message.
  package func tree(_ tree: JSON, name: String, text: () -> [String]) {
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
