/// Lays out the steps of a job or an execution. Each box is placed to the right of its
/// dependencies.
struct FlowGraph {
  struct Box {
    var key: String
    /// The keys of the boxes that this box depends on.
    var needs: [String] = []
    var title: String
    var about: String
    var look: Badge.Look?
    var link: Link
  }

  let boxes: [Box]
  private(set) var cells: [String: GraphLayout.Cell] = [:]

  init(_ boxes: [Box]) {
    var columns: [String: Int] = [:]
    // No dependency chain can be longer than the number of boxes.
    for _ in boxes {
      let before = columns
      for box in boxes { columns[box.key] = (box.needs.compactMap { columns[$0] }.max() ?? -1) + 1 }
      if columns == before { break }
    }
    self.boxes = boxes.sorted { columns[$0.key, default: 0] < columns[$1.key, default: 0] }
    var freeRows: [Int: Int] = [:]
    for box in self.boxes {
      let column = columns[box.key, default: 0]
      let row = max(freeRows[column] ?? 0, box.needs.compactMap { cells[$0]?.row }.min() ?? 0)
      (cells[box.key], freeRows[column]) = (GraphLayout.Cell(column: column, row: row), row + 1)
    }
  }

  /// The arrows to draw. Dependencies that a longer path implies are omitted, because they would
  /// only clutter the graph.
  var arrows: [(from: String, to: String)] {
    var earlier: [String: Set<String>] = [:]
    return boxes.flatMap { box in
      let implied = box.needs.reduce(into: Set<String>()) { $0.formUnion(earlier[$1] ?? []) }
      earlier[box.key] = implied.union(box.needs)
      return box.needs.filter { !implied.contains($0) }.map { (from: $0, to: box.key) }
    }
  }

  func html(named name: String) -> HTML {
    let lines = arrows.map { arrow -> HTML in
      #"<g class="arrow">\#(GraphPicture.arrow(from: cell(arrow.from), to: cell(arrow.to)))</g>"#
    }
    return GraphPicture.frame(name, Array(cells.values), arrows: lines, boxes: boxes.map(html))
  }

  private func cell(_ key: String) -> GraphLayout.Cell { cells[key] ?? GraphLayout.Cell() }

  private func html(_ box: Box) -> HTML {
    """
    <a href="\(box.link)" class="step \(box.look?.rawValue ?? "")" \
    \(GraphPicture.position(cell(box.key)))>\(GraphPicture.box(box.title, about: box.about))</a>
    """
  }
}
