import Messages

/// The graph beside the step editor, which accepts steps that are not valid yet. As in every graph of
/// a flow, time runs to the right and parallel steps are stacked.
struct StepGraph {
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
  var cyclic: [Int] { steps.indices.filter { predecessors(of: $0).contains($0) } }

  private func predecessors(of index: Int) -> Set<Int> {
    var (open, seen) = (needs[index], Set(needs[index]))
    while let next = open.popLast() { open += needs[next].filter { seen.insert($0).inserted } }
    return seen
  }

  /// Says when a step runs, compared with the step above it.
  func order(of index: Int) -> HTML {
    guard index > 0 else { return "" }
    let above = title(index - 1)
    if predecessors(of: index).contains(index - 1) {
      return #"<p class="after">After \#(above)</p>"#
    }
    return predecessors(of: index - 1).contains(index)
      ? #"<p class="before">Before \#(above)</p>"#
      : #"<p class="parallel">In parallel with \#(above)</p>"#
  }

  func title(_ index: Int) -> String {
    steps[index].name.isEmpty ? "Step \(index + 1)" : steps[index].name
  }

  /// - Parameter anchor: returns the ID of the element to which the box of a step links.
  func html(_ shown: [Int], invalid: Set<Int>, anchor: (Int) -> String = { "step-\($0)" }) -> HTML {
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
    func cell(_ key: String) -> GraphLayout.Cell { layout.cells[key] ?? GraphLayout.Cell() }
    // Up to five columns fit into the 600 pixels beside the editor. A column includes a gap of 40.
    let width = min(128, 600 / min(5, 1 + (layout.cells.values.map(\.column).max() ?? 0)) - 40)
    let arrows = layout.arrows.map { arrow -> HTML in
      let path = GraphPicture.arrow(from: cell(arrow.from), to: cell(arrow.to), width: width)
      return #"<g class="arrow">\#(path)</g>"#
    }
    let boxes = shown.map { index -> HTML in
      """
      <a href="#\(anchor(index))" class="step\(if: invalid.contains(index), " failed")" \
      \(GraphPicture.position(cell(String(index)), width: width))>\
      \(GraphPicture.box(title(index), about: steps[index].caption, width: width))</a>
      """
    }
    let picture = GraphPicture.frame(
      "Graph of the flow", Array(layout.cells.values), arrows: arrows, boxes: boxes,
      width: width)
    return #"<div id="step-graph">\#(picture)</div>"# + rerunWarnings
  }

  private var rerunWarnings: HTML {
    .warnings(
      steps.indices.filter { steps[$0].isCleanup && ["", "all"].contains(steps[$0].undoesText) }.map
      {
        """
        step \(title($0)) counts as undoing all steps, so running a failed flow again repeats the \
        completed steps too: name the steps that it undoes, or none if it only reports
        """
      })
  }
}
