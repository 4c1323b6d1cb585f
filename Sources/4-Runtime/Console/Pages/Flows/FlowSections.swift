import Messages
import Units

/// The sections about steps, hosts and children on the pages of executions and jobs.
struct FlowSections {
  /// The maximum number of children in a graph. More children are shown as a grid.
  private static let maxDrawnChildren = 12
  private static let maxInnerFlows = 4
  /// Enough pages for the largest allowed `flow_width`.
  static let maxPages = 11

  private let execution: Execution
  private let context: RequestContext
  let members: [FlowNode]

  init(_ execution: Execution, _ context: RequestContext) async throws {
    (self.execution, self.context) = (execution, context)
    let isParent = execution.children > 0 || execution.state == .blocked
    members = isParent ? try await context.members(of: execution.id, maxPages: Self.maxPages) : []
  }

  private var hasHosts: Bool { members.first?.host.isEmpty == false }
  private var hasSteps: Bool { members.first?.step.isEmpty == false }

  /// The warnings about the hosts that the run or its steps have left out.
  var omissions: HTML {
    let ofSteps = members.filter { !$0.step.isEmpty }.flatMap { node in
      node.execution?.omittedHosts.map { "step '\(node.step)': \($0.inWords)" } ?? []
    }
    return .warnings(execution.omittedHosts.map(\.inWords) + ofSteps)
  }

  /// The button that reruns the execution. A member links to its parent instead, because only a
  /// whole flow can be rerun.
  var requeueButton: HTML {
    guard execution.parent.isEmpty else {
      return context.button("View parent", .execution(execution.parent), for: .viewer)
    }
    if execution.watched { return "" }
    if execution.isOneOff { return OneOffForm.againButton(execution, context) }
    return context.over(execution).button(
      members.unfinished.isEmpty ? "Run again…" : "Run failed parts again…",
      Link.execution(execution.id) / "requeue",
      isMain: execution.deadLetter && execution.requeuedAs.isEmpty)
  }

  /// The button on a failed step or item that leads to the "Run again" form of its ended run.
  func doneButton() async -> HTML {
    guard !execution.step.isEmpty, [.failed, .timeout].contains(execution.state),
      let run = try? await context.execution(
        execution.run.isEmpty ? execution.parent : execution.run),
      run.state.hasEnded, run.state != .completed, run.parent.isEmpty
    else { return "" }
    let form = (Link.execution(run.id) / "requeue").with(
      StepChoices.doneField(execution.id), "true")
    return context.over(run).button("Treat as done…", form)
  }

  func html() async throws -> HTML {
    guard !members.isEmpty else { return "" }
    let list = HTML.link(
      "View as list", .executions(where: FilterText.term("parent", execution.id)))
    let title = Self.title(of: members)
    guard hasSteps || title == "Children" && members.count <= Self.maxDrawnChildren else {
      let grid = HostGrid(parent: execution.id, nodes: members, input: context.input)
      let matrix = hasHosts ? try await HostMatrix(execution.id, members, context) : nil
      return HTML([
        .section(title, aside: .line(.muted(execution.target?.html ?? ""), list), grid.html),
        matrix?.html ?? "",
        RunTimeline(members, inner: matrix?.steps ?? [:], now: context.now).html,
      ])
    }
    let inner = try await innerMembers()
    return .section(title, aside: list, graph.html(named: title) + table) + grids(inner)
      + RunTimeline(members, inner: inner, now: context.now).html
  }

  private static func title(of members: [FlowNode]) -> String {
    let noun = members.first?.noun ?? "Part"
    return noun == "Part" ? "Children" : noun + "s"
  }

  /// Reads the parts of a few members, by the member's ID. Unfinished members are preferred.
  private func innerMembers() async throws -> [String: [FlowNode]] {
    let parents = members.filter { $0.moreChildren && !$0.id.isEmpty }
    var inner: [String: [FlowNode]] = [:]
    for node in parents.sorted(by: { $0.phase.urgency < $1.phase.urgency }).prefix(
      Self.maxInnerFlows)
    {
      inner[node.id] = try await context.members(of: node.id, maxPages: Self.maxPages)
    }
    return inner
  }

  /// Returns the grids of the steps that run on several hosts or for several items.
  private func grids(_ inner: [String: [FlowNode]]) -> HTML {
    HTML(
      members.map { node in
        let parts = inner[node.id] ?? []
        let (title, grid) = (Self.title(of: parts), HostGrid(parent: node.id, nodes: parts))
        guard hasSteps, ["Hosts", "Items"].contains(title) else { return "" }
        return .section(
          "\(title) of \(node.title)", aside: .execution(node.id),
          parts.count <= HostGrid.maxNamedCells ? grid.html : grid.summary)
      })
  }

  private var graph: FlowGraph {
    func box(_ node: FlowNode, key: String, needs: [String]) -> FlowGraph.Box {
      let one = node.execution ?? Execution()
      let progress = "\(one.children - min(one.children, one.childrenOpen)) of \(one.children)"
      let detail =
        node.kept
        ? node.treatedAsDone ? nil : "reused"
        : one.childrenOpen > 0 ? progress : one.age(at: context.now)?.brief ?? node.conditions.first
      return FlowGraph.Box(
        key: key, needs: needs, title: node.title,
        about: node.stateLabel + (detail.map { " · " + $0 } ?? ""),
        look: node.phase.look,
        link: !one.id.isEmpty ? .execution(one.id) : one.job.isEmpty ? .jobs : .job(one.job))
    }
    if hasSteps { return FlowGraph(members.map { box($0, key: $0.step, needs: $0.needs) }) }
    let children = members.enumerated().map { box($1, key: String($0), needs: []) }
    return FlowGraph(
      children + [box(FlowNode(execution: execution), key: "parent", needs: children.map(\.key))])
  }

  private var table: HTML {
    var table = Table(
      "members",
      [
        "State", "Name", .init("Depends on", .named), .init("Condition", .named),
        .init("Details", .wide),
        .init("Duration", .number),
      ])
    for (index, node) in members.enumerated() {
      table.add(
        String(index),
        [
          node.badge, node.linkedTitle, Self.list(node.needs), Self.list(node.conditions),
          node.details,
          .duration(node.execution?.age(at: context.now)),
        ])
    }
    return table.html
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
