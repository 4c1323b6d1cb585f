/// Rows of text in columns that are as wide as their widest cell, separated by two spaces.
package struct Table {
  package enum Alignment { case left, right }

  package struct Column {
    var title: String
    var alignment: Alignment

    package init(_ title: String, _ alignment: Alignment = .left) {
      self.title = title
      self.alignment = alignment
    }
  }

  var columns: [Column]
  package var rows: [[String]] = []
  /// The maximum width of a line, to which cells are truncated, or nil for no limit.
  var width: Int?
  /// The indented lines below the rows, by row number. The titles are row 0.
  private var details: [Int: [String]] = [:]

  package init(_ columns: [Column], width: Int? = nil) {
    self.columns = columns
    self.width = width
  }

  package mutating func add(_ cells: [String]) {
    precondition(cells.count == columns.count, "a row has \(columns.count) cells")
    rows.append(cells.map(LogText.printable))
  }

  /// Adds lines below the last row, which do not affect the widths of the columns.
  mutating func addDetails(_ lines: [String]) {
    details[rows.count] = lines.map { Table.cut("    " + LogText.printable($0), to: width ?? .max) }
  }

  /// The lines of the table, starting with the titles and without trailing spaces.
  package var lines: [String] {
    var widths = columns.map(\.title.count)
    for row in rows {
      for (index, cell) in row.enumerated() { widths[index] = max(widths[index], cell.count) }
    }
    if let width { fit(&widths, into: width) }
    return ([columns.map(\.title)] + rows).enumerated().flatMap { number, row -> [String] in
      var line = ""
      for (index, cell) in row.enumerated() {
        let isLast = index == row.count - 1
        let text = Table.cut(cell, to: widths[index])
        let padding = String(repeating: " ", count: max(0, widths[index] - text.count))
        switch columns[index].alignment {
        case .left: line += text + (isLast ? "" : padding)
        case .right: line += padding + text
        }
        if !isLast { line += "  " }
      }
      while line.last == " " { line.removeLast() }
      return [line] + details[number, default: []]
    }
  }

  /// Narrows the widest columns until the line fits, but never below their titles or 8 characters.
  /// IDs stay whole, because users copy them into other commands.
  private func fit(_ widths: inout [Int], into width: Int) {
    var excess = widths.reduce(0, +) + 2 * (widths.count - 1) - width
    let flexible = columns.indices.filter { !["ID", "EXECUTION"].contains(columns[$0].title) }
    while excess > 0 {
      let places = flexible.filter { widths[$0] > max(8, columns[$0].title.count) }
      guard let widest = places.max(by: { widths[$0] < widths[$1] }) else { return }
      widths[widest] -= 1
      excess -= 1
    }
  }

  package static func cut(_ text: String, to width: Int) -> String {
    PrintableText.cut(text, to: width)
  }
}
