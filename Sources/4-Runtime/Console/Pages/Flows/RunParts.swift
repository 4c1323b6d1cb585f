import Messages

/// The steps, hosts, items and children of an execution as a tree, and the one that the URL selects.
struct RunParts {
  /// A run with more pages of parts than this is shown without the parts of its parts.
  static let maxPages = 5

  let execution: Execution
  /// Each part is followed by its own parts. The other properties hold indexes into this list.
  let nodes: [FlowNode]
  private(set) var selected: Int?
  private var parents: [Int?] = []
  private var children: [Int?: [Int]] = [:]

  /// - Parameter part: a value of `key`, or nil to select the failed part, or else a running one.
  init(_ execution: Execution, nodes: [FlowNode], selecting part: String?) {
    (self.execution, self.nodes) = (execution, nodes)
    var open: [Int] = []
    for (index, node) in nodes.enumerated() {
      open = open.prefix { nodes[$0].depth < node.depth }
      parents.append(open.last)
      children[open.last, default: []].append(index)
      open.append(index)
    }
    if let part {
      selected = nodes.firstIndex { $0.id == part } ?? nodes.indices.first { path($0) == part }
    } else if execution.state != .completed {
      let leaves = nodes.indices.filter { children[$0] == nil }
      let failed = leaves.filter { nodes[$0].phase == .failed }
      selected =
        failed.first { nodes[$0].id == execution.failedPart?.execution } ?? failed.first
        ?? (leaves + nodes.indices).first { nodes[$0].phase == .running }
    }
  }

  init(_ execution: Execution, selecting part: String?, _ context: RequestContext) async throws {
    var nodes: [FlowNode] = []
    if execution.children > 0 || execution.state == .blocked {
      nodes = try await context.members(of: execution.id, depth: 0, maxPages: Self.maxPages)
    }
    if nodes.count >= Self.maxPages * 1_000 {
      nodes = try await context.members(of: execution.id, maxPages: FlowSections.maxPages)
    }
    self.init(execution, nodes: nodes, selecting: part)
  }

  /// The parts directly below the execution.
  var members: [FlowNode] { below(nil).map { nodes[$0] } }

  func below(_ index: Int?) -> [Int] { children[index] ?? [] }

  /// Returns the parts that lead to a part, followed by the part itself.
  func route(to index: Int?) -> [Int] { index.map { route(to: parents[$0]) + [$0] } ?? [] }

  /// Returns the value of `part` that selects a part. A part that has not started has only a path.
  func key(_ index: Int?) -> String {
    index.map { nodes[$0].id.isEmpty ? path($0) : nodes[$0].id } ?? execution.id
  }

  private func path(_ index: Int) -> String {
    route(to: index).map { index in
      let node = nodes[index]
      let number = node.itemNumber > 0 ? Int(node.itemNumber) : index + 1
      return [node.step, node.host].first { !$0.isEmpty } ?? "#\(number)"
    }.joined(separator: "/")
  }
}
