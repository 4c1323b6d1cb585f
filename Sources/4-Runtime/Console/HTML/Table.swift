/// A table of records. Empty columns are omitted, and on a narrow screen each row becomes a card.
struct Table {
  struct Column: ExpressibleByStringLiteral {
    /// The layout of a column's cells. `console.css` has a class for each kind.
    enum Kind: String {
      /// The cell does not wrap.
      case plain
      /// The cell takes the remaining width, and has its own line in a card.
      case wide
      /// In a card, the cell is preceded by the column's title.
      case named
      case number
      /// The cell is hidden on narrow screens.
      case minor
      case actions
    }

    let title: String
    let kind: Kind
    private(set) var sorting: (key: String, descendingFirst: Bool)?

    init(_ title: String, _ kind: Kind) { (self.title, self.kind) = (title, kind) }
    init(stringLiteral title: String) { self.init(title, .plain) }

    static let actions = Column("Actions", .actions)

    /// Makes the column's title a link that sorts the table, if the table has an `order`.
    func sorted(by key: String, descendingFirst: Bool = false) -> Column {
      var column = self
      column.sorting = (key, descendingFirst)
      return column
    }
  }

  /// How the browser treats rows that are added or removed while the page is open.
  enum Changes: String {
    case shown, held
    /// A stream adds rows, so empty columns are kept.
    case streamed
  }

  private let id: String
  private let columns: [Column]
  private let changes: Changes
  private var rows: [(key: String, cells: [HTML], canTick: Bool)] = []
  private var ticks: Ticks?
  /// The current sort order, and the page to which the sort links point.
  var order: (current: String, link: Link)?

  var isEmpty: Bool { rows.isEmpty }

  init(_ id: String, changes: Changes = .shown, _ columns: [Column]) {
    (self.id, self.changes, self.columns) = (id, changes, columns)
  }

  /// Adds a checkbox to each row. Each action opens a form, which reads `Parameters.ticked(name)`.
  mutating func ticks(
    name: String, actions: [(label: String, target: Link)], kept: [Parameters.Pair] = []
  ) {
    ticks =
      actions.isEmpty ? nil : Ticks(form: id + "-ticks", name: name, actions: actions, kept: kept)
  }

  /// - Parameter key: identifies the record when the page is refreshed.
  mutating func add(_ key: String, _ cells: [HTML], canTick: Bool = true) {
    rows.append((key, cells, canTick))
  }

  /// Returns a row with all columns, for a stream to add to the table in the browser.
  func row(_ key: String, _ cells: [HTML]) -> HTML {
    #"<tr data-key="\#(key)">\#(zip(columns, cells).map(Table.cell))</tr>"#
  }

  func html(ifEmpty message: HTML) -> HTML {
    isEmpty ? #"<p class="empty">\#(message)</p>"# : html
  }

  var html: HTML {
    let shown = columns.indices.filter { index in
      isEmpty || changes == .streamed
        || rows.contains { $0.cells.dropFirst(index).first?.isEmpty == false }
    }
    let ticks = rows.contains(where: \.canTick) ? ticks : nil
    var body = HTML()
    for row in rows {
      body += #"<tr data-key="\#(row.key)">"#
      if let ticks {
        body += #"<td class="tick" data-key="tick">\#(if: row.canTick, ticks.box(row.key))</td>"#
      }
      for index in shown where index < row.cells.count {
        body += Table.cell(columns[index], row.cells[index])
      }
      body += "</tr>"
    }
    return """
      <div class="table" id="\(id)" data-changes="\(changes.rawValue)"><table>\
      <thead><tr>\(if: ticks != nil, Ticks.head)\(shown.map { head(columns[$0]) })</tr></thead>\
      <tbody>\(body)</tbody></table>\(ticks?.html)</div>
      """
  }

  private static func cell(_ column: Column, _ content: HTML) -> HTML {
    switch column.kind {
    case .plain: "<td>\(content)</td>"
    case .named, .number:
      #"<td class="\#(column.kind.rawValue)" data-name="\#(column.title)">\#(content)</td>"#
    default: #"<td class="\#(column.kind.rawValue)">\#(content)</td>"#
    }
  }
}
