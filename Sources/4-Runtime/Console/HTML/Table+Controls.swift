/// Sorting by a column, and bulk actions on selected rows. Both use plain links and forms.
extension Table {
  /// The query parameter `order`, which is `key` or `key desc`.
  struct Order {
    let key: String
    let isDescending: Bool

    init(_ text: String) {
      isDescending = text.hasSuffix(" desc")
      key = String(text.dropLast(isDescending ? 5 : 0))
    }

    /// Records with equal values keep their order.
    func sort<Record>(_ records: inout [Record], by value: (Record) -> some Comparable) {
      records.sort { isDescending ? value($1) < value($0) : value($0) < value($1) }
    }
  }

  struct Ticks {
    let form: String
    let name: String
    let actions: [(label: String, target: Link)]
    let kept: [Parameters.Pair]

    static let head: HTML = """
      <th scope="col" class="tick"><span class="unseen">Selected</span><input type="checkbox" \
      class="scripted" aria-label="Select all rows"></th>
      """

    /// Returns a row's checkbox. It refers to its form by ID, because rows contain other forms and
    /// forms cannot be nested.
    func box(_ key: String) -> HTML {
      """
      <input type="checkbox" form="\(form)" name="\(name).\(value: key)" aria-label="Select \(key)">
      """
    }

    var html: HTML {
      let buttons = actions.map { action -> HTML in
        #"<button formaction="\#(action.target.withoutQuery)">\#(action.label)</button>"#
      }
      return """
        <form class="ticks" id="\(form)">\(Form.hidden(kept))<output data-keep>Selected \
        rows</output>\(buttons)</form>
        """
    }
  }

  func head(_ column: Column) -> HTML {
    var title: HTML =
      column.kind == .actions ? #"<span class="unseen">Actions</span>"# : .text(column.title)
    var state = HTML()
    if let order, let sorting = column.sorting {
      let current = Order(order.current)
      var descends = sorting.descendingFirst
      if current.key == sorting.key {
        descends = !current.isDescending
        state = #" aria-sort="\#(current.isDescending ? "descending" : "ascending")""#
      }
      let next = sorting.key + (descends ? " desc" : "")
      title = .link(markup: title, order.link.with("page", "").with("order", next))
    }
    return #"<th scope="col" class="\#(column.kind.rawValue)"\#(state)>\#(title)</th>"#
  }
}

extension Parameters {
  /// Returns the keys of the rows that were selected in a table.
  func ticked(_ name: String) -> [String] {
    pairs.filter { $0.name.hasPrefix(name + ".") }.map { String($0.name.dropFirst(name.count + 1)) }
  }
}
