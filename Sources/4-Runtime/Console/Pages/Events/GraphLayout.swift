/// Lays out a connected graph on a grid. Arrows point to the right, except those that close a
/// cycle.
struct GraphLayout {
  typealias Node = EventGraph.Node
  typealias Edge = EventGraph.Edge

  struct Cell: Hashable {
    var column = 0
    var row = 0
  }

  let edges: [Edge]
  /// The nodes in reading order, which follows each chain to its end.
  private(set) var nodes: [Node] = []
  private(set) var closingEdges: Set<Edge> = []
  private var cells: [Node: Cell] = [:]

  subscript(node: Node) -> Cell { cells[node] ?? Cell() }

  /// Returns a layout for each connected component, sorted by the name of its first event.
  static func parts(of edges: [Edge]) -> [GraphLayout] {
    var (rest, parts) = (edges, [GraphLayout]())
    for start in EventGraph.nodes(of: edges) where start.isEvent {
      var (open, part) = ([start], [Edge]())
      while let node = open.popLast() {
        let touching = rest.filter { $0.from == node || $0.to == node }
        rest.removeAll { $0.from == node || $0.to == node }
        part += touching
        open += touching.map { $0.from == node ? $0.to : $0.from }
      }
      if !part.isEmpty { parts.append(GraphLayout(part)) }
    }
    return parts
  }

  private init(_ edges: [Edge]) {
    self.edges = edges
    let leaving = Dictionary(grouping: edges.sorted { $0.to.name < $1.to.name }, by: \.from)
    let (all, targets) = (EventGraph.nodes(of: edges), Set(edges.map(\.to)))
    var (finished, parents) = ([Node](), [Node: Node]())
    // A depth-first search. A cycle without an incoming edge starts at an event.
    for root in all.filter({ !targets.contains($0) }) + all.filter(\.isEvent)
    where cells[root] == nil {
      var path = [(node: root, rest: leaving[root, default: []][...])]
      cells[root] = Cell()
      nodes.append(root)
      while !path.isEmpty {
        guard let edge = path[path.count - 1].rest.popFirst() else {
          finished.append(path.removeLast().node)
          continue
        }
        if cells[edge.to] == nil {
          (cells[edge.to], parents[edge.to]) = (Cell(), edge.from)
          nodes.append(edge.to)
          path.append((edge.to, leaving[edge.to, default: []][...]))
        } else if path.contains(where: { $0.node == edge.to }) {
          closingEdges.insert(edge)
        }
      }
    }
    for node in finished.reversed() {
      for edge in leaving[node, default: []] where !closingEdges.contains(edge) {
        cells[edge.to] = Cell(column: max(self[edge.to].column, self[node].column + 1))
      }
    }
    var freeRows: [Int: Int] = [:]
    for node in nodes {
      // A source is placed directly before its nearest target.
      let next = targets.contains(node) ? nil : leaving[node]?.map { self[$0.to].column }.min()
      let column = next.map { $0 - 1 } ?? self[node].column
      let row = max(freeRows[column] ?? 0, parents[node].map { self[$0].row } ?? 0)
      cells[node] = Cell(column: column, row: row)
      freeRows[column] = row + 1
    }
  }
}
