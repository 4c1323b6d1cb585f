/// A table of records. On a narrow screen each row becomes a card.
struct Table {
  struct Column: ExpressibleByStringLiteral {
    /// How its cells are laid out; `console.css` has a class for each.
    enum Kind: String {
      /// Stays on one line.
      case plain
      /// Takes the room that is left, and a line of its own in a card.
      case wide
      /// Is preceded by the column's title in a card.
      case named
      case number
      /// Is left out of a card.
      case minor
      case actions
    }

    let title: String
    let kind: Kind

    init(_ title: String, _ kind: Kind) { (self.title, self.kind) = (title, kind) }
    init(stringLiteral title: String) { self.init(title, .plain) }

    static let actions = Column("Actions", .actions)
  }

  /// What happens to rows that come or go while somebody reads.
  enum Changes: String {
    case shown, held
  }

  private let id: String
  private let columns: [Column]
  private let changes: Changes
  private var rows = HTML()

  var isEmpty: Bool { rows.isEmpty }

  init(_ id: String, changes: Changes = .shown, _ columns: [Column]) {
    (self.id, self.changes, self.columns) = (id, changes, columns)
  }

  /// - Parameter key: identifies the record when the page is refreshed.
  func row(_ key: String, _ cells: [HTML]) -> HTML {
    var row: HTML = #"<tr data-key="\#(key)">"#
    for (column, cell) in zip(columns, cells) {
      switch column.kind {
      case .plain: row += "<td>\(cell)</td>"
      case .named, .number:
        row += #"<td class="\#(column.kind.rawValue)" data-name="\#(column.title)">\#(cell)</td>"#
      default: row += #"<td class="\#(column.kind.rawValue)">\#(cell)</td>"#
      }
    }
    return row + "</tr>"
  }

  mutating func add(_ key: String, _ cells: [HTML]) { rows += row(key, cells) }

  func html(ifEmpty message: HTML) -> HTML {
    isEmpty ? #"<p class="empty">\#(message)</p>"# : html
  }

  var html: HTML {
    let heads = columns.map { column -> HTML in
      let title: HTML =
        column.kind == .actions ? #"<span class="unseen">Actions</span>"# : .text(column.title)
      return #"<th scope="col" class="\#(column.kind.rawValue)">\#(title)</th>"#
    }
    return """
      <div class="table" id="\(id)" data-changes="\(changes.rawValue)"><table>\
      <thead><tr>\(heads)</tr></thead><tbody>\(rows)</tbody></table></div>
      """
  }
}
