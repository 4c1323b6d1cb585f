import Messages

/// The graph beside the step editor. It runs from top to bottom like the cards, and accepts steps that
/// are not valid yet.
struct StepGraph {
  /// The sizes of the grid, in pixels. The size of a box is that of `GraphPicture`.
  private static let columnStep = GraphPicture.width + 20
  private static let rowStep = GraphPicture.height + 28
  private static let margin = 12

  private let steps: [FlowStep]
  /// The positions of the steps that each step needs, including implied needs.
  private let needs: [[Int]]

  init(_ steps: [FlowStep]) {
    let positions = Dictionary(zip(steps.map(\.name), steps.indices)) { first, _ in first }
    self.steps = steps
    needs = steps.withImpliedNeeds.map { step in
      Set(step.needs.compactMap { $0.isEmpty ? nil : positions[$0] }).sorted()
    }
  }

  /// The positions of the steps that depend on themselves.
  var cyclic: [Int] {
    steps.indices.filter { index in
      var (open, seen) = (needs[index], Set(needs[index]))
      while let next = open.popLast() { open += needs[next].filter { seen.insert($0).inserted } }
      return seen.contains(index)
    }
  }

  func html(_ shown: [Int], invalid: Set<Int>) -> HTML {
    // A cycle has no order, so the arrows that lead up within it are left out.
    let cyclic = Set(cyclic)
    let layout = FlowGraph(
      shown.map { index in
        let earlier = needs[index].filter {
          $0 < index || !cyclic.contains($0) || !cyclic.contains(index)
        }
        return FlowGraph.Box(
          key: String(index), needs: earlier.map { String($0) }, title: "", about: "", link: .jobs)
      })
    func corner(_ key: String) -> (x: Int, y: Int) {
      let cell = layout.cells[key] ?? GraphLayout.Cell()
      return (Self.margin + cell.row * Self.columnStep, Self.margin + cell.column * Self.rowStep)
    }
    let arrows = layout.arrows.map { Self.arrow(from: corner($0.from), to: corner($0.to)) }
    let boxes = shown.map { index -> HTML in
      let (step, place) = (steps[index], corner(String(index)))
      let title = step.name.isEmpty ? "Step \(index + 1)" : step.name
      return """
        <a href="#step-\(index)" class="step\(if: invalid.contains(index), " failed")" \
        transform="translate(\(place.x) \(place.y))">\(GraphPicture.box(title, about: step.caption))</a>
        """
    }
    let corners = layout.cells.keys.map(corner)
    let width = (corners.map(\.x).max() ?? 0) + GraphPicture.width + Self.margin
    let height = (corners.map(\.y).max() ?? 0) + GraphPicture.height + Self.margin
    return """
      <div class="flow" id="step-graph"><svg width="\(width)" height="\(height)" role="group" \
      aria-label="Graph of the flow"><g aria-hidden="true">\(arrows)</g>\(boxes)</svg></div>
      """
  }

  private static func arrow(from: (x: Int, y: Int), to: (x: Int, y: Int)) -> HTML {
    let (startX, startY) = (from.x + GraphPicture.width / 2, from.y + GraphPicture.height)
    let (endX, endY) = (to.x + GraphPicture.width / 2, to.y)
    // An arrow that skips a row runs between two columns, so that it crosses no box.
    let side = to.y - from.y == rowStep ? "" : "H\(from.x - 10)V\(endY - 14)"
    return """
      <g class="arrow"><path d="M\(startX) \(startY)v\(side.isEmpty ? 14 : 8)\(side)\
      H\(endX)V\(endY - 2)"/>\
      <path d="M\(endX) \(endY)l-4-7h8z"/></g>
      """
  }
}
