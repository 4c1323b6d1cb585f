import Masking
import Messages
import Units

/// What a run's page shows about its parts, apart from their list.
enum FlowSections {
  /// Enough pages for the largest allowed `flow_width`.
  static let maxPages = 11

  /// Returns warnings about the hosts that the run or its steps have left out.
  static func omissions(_ parts: RunParts) -> HTML {
    let ofSteps = parts.members.filter { !$0.step.isEmpty }.flatMap { node in
      node.execution?.omittedHosts.map { "step '\(node.step)': \($0.inWords)" } ?? []
    }
    return .warnings(parts.execution.omittedHosts.map(\.inWords) + ofSteps)
  }

  /// Returns a fold with the graph of the steps or children, or with a grid of the hosts or items.
  static func overview(_ parts: RunParts, _ input: Parameters) -> HTML {
    let (members, page) = (parts.members, Link.execution(parts.execution.id))
    guard let first = members.first else { return "" }
    let isFew = first.noun == "Part" && members.count <= PartList.maxSmallGroup
    guard first.noun == "Step" || isFew else {
      let grid = HostGrid(parent: parts.execution.id, nodes: members, input: input)
      let target = parts.execution.target?.html ?? ""
      return .fold(
        "Grid of \(first.plural.lowercased())", isOpen: !(input["names"] + input["from"]).isEmpty,
        #"<p class="muted">\#(target)</p>\#(grid.html)"#)
    }
    var boxes = zip(parts.below(nil), members).map { index, node in
      FlowGraph.Box(
        key: isFew ? String(index) : node.step, needs: node.needs, title: node.title,
        about: ([node.stateLabel] + node.conditions).joined(separator: " · "),
        look: node.phase.look,
        link: page.with("part", parts.key(index)))
    }
    if isFew {
      let own = FlowNode(execution: parts.execution)
      boxes.append(
        FlowGraph.Box(
          key: "parent", needs: boxes.map(\.key), title: own.title, about: own.stateLabel,
          look: own.phase.look, link: page.with("part", own.id)))
    }
    return .fold("Graph", FlowGraph(boxes).html(named: "Graph"))
  }

  static func list(_ needs: [String]) -> HTML {
    needs.isEmpty ? "" : #"<div class="names">\#(needs.joined(separator: ", "))</div>"#
  }
}

extension RequestContext {
  /// Reads the steps, hosts, items or children below an execution. A `depth` of 0 reads all levels.
  func members(of id: String, depth: UInt32 = 1, maxPages: Int) async throws -> [FlowNode] {
    var (request, members) = (GetFlowRequest(execution: id, depth: depth), [FlowNode]())
    for _ in 0..<maxPages {
      let page: GetFlowResponse? = try await readIfServed(Methods.ExecutionService.getFlow, request)
      members += page?.nodes.filter { $0.depth > 0 } ?? []
      request.pageToken = page?.nextPageToken ?? ""
      if request.pageToken.isEmpty { break }
    }
    for index in members.indices where members[index].itemNumber > 0 {
      members[index].label = Passwords.hiding(inText: members[index].label)
    }
    return members
  }
}
