import Messages
import Units

/// The sections about steps, hosts and children on the pages of executions and jobs.
struct FlowSections {
  /// The maximum number of children in a graph. More children are shown as a grid.
  private static let maxDrawnChildren = 12
  private static let maxInnerGrids = 3
  /// Enough pages for the largest allowed `flow_width`.
  private static let maxPages = 11

  private let execution: Execution
  private let visit: RequestContext
  let members: [FlowNode]

  init(_ execution: Execution, _ visit: RequestContext) async throws {
    (self.execution, self.visit) = (execution, visit)
    var members: [FlowNode] = []
    var request = GetFlowRequest(execution: execution.id, depth: 1)
    for _ in 0..<Self.maxPages where execution.children > 0 || execution.state == .blocked {
      let page: GetFlowResponse? = try await visit.readIfServed(
        Methods.ExecutionService.getFlow, request)
      members += page?.nodes.filter { $0.depth == 1 } ?? []
      request.pageToken = page?.nextPageToken ?? ""
      if request.pageToken.isEmpty { break }
    }
    self.members = members
  }

  /// The members that did not complete. If there are any, a rerun repeats only these.
  var unfinished: [FlowNode] { members.filter { $0.phase != .completed } }

  private var hasHosts: Bool { members.first?.host.isEmpty == false }
  private var hasSteps: Bool { members.first?.step.isEmpty == false }

  /// The button that reruns the execution. A member links to its parent instead, because only a
  /// whole flow can be rerun.
  var requeueButton: HTML {
    guard execution.parent.isEmpty else {
      return visit.button("View parent", .execution(execution.parent), for: .viewer)
    }
    return visit.over(execution).button(
      unfinished.isEmpty ? "Run again…" : "Run failed parts again…",
      Link.execution(execution.id) / "requeue",
      isMain: execution.deadLetter && execution.requeuedAs.isEmpty)
  }

  /// A note for the rerun form about which members will run.
  var requeueNote: HTML {
    let again = unfinished
    guard !again.isEmpty else { return members.isEmpty ? "" : " The whole flow runs again." }
    let names = HTML(again.prefix(30).map { .excerpt($0.title) }, separator: ", ")
    return """
       <b>\(again.count.grouped) of \(members.count.grouped) will run again:</b> \
      \(names)\(if: again.count > 30, " and more"). Completed parts are reused, unless you \
      change the payload.
      """
  }

  func html() async throws -> HTML {
    guard !members.isEmpty else { return "" }
    let list = HTML.link(
      "View as list", .executions(where: FilterText.term("parent", execution.id)))
    let title = hasHosts ? "Hosts" : hasSteps ? "Steps" : "Children"
    guard hasSteps || !hasHosts && members.count <= Self.maxDrawnChildren else {
      let grid = HostGrid(parent: execution.id, nodes: members, input: visit.input)
      return .section(title, aside: .line(.muted(execution.target?.html ?? ""), list), grid.html)
    }
    return .section(title, aside: list, graph.html(named: title) + table) + (try await innerGrids())
  }

  /// Returns the host grids of the steps that run on several hosts. Unfinished steps come first.
  private func innerGrids() async throws -> HTML {
    let parents = members.filter { hasSteps && $0.moreChildren && !$0.id.isEmpty }
    let ordered =
      parents.filter { $0.phase != .completed } + parents.filter { $0.phase == .completed }
    var html = HTML()
    for node in ordered.prefix(Self.maxInnerGrids) {
      let inner = try await FlowSections(node.execution ?? Execution(), visit)
      guard inner.hasHosts else { continue }
      let grid = HostGrid(parent: node.id, nodes: inner.members)
      html += .section(
        "Hosts of \(node.title)", aside: .execution(node.id),
        inner.members.count <= HostGrid.maxNamedCells ? grid.html : grid.summary)
    }
    return html
  }

  private var graph: FlowGraph {
    func box(_ node: FlowNode, key: String, needs: [String]) -> FlowGraph.Box {
      let one = node.execution ?? Execution()
      let progress = "\(one.children - min(one.children, one.childrenOpen)) of \(one.children)"
      let detail =
        node.kept ? "reused" : one.childrenOpen > 0 ? progress : one.age(at: visit.now)?.brief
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
        "State", "Name", .init("Depends on", .named), .init("Details", .wide),
        .init("Duration", .number),
      ])
    for (index, node) in members.enumerated() {
      table.add(
        String(index),
        [
          node.badge, node.linkedTitle, Self.list(node.needs), node.why,
          .duration(node.execution?.age(at: visit.now)),
        ])
    }
    return table.html
  }

  static func steps(of job: Job) -> HTML {
    guard !job.steps.isEmpty else { return "" }
    var table = Table(
      "steps", ["Step", .init("Job", .named), .init("Depends on", .named), .init("Payload", .wide)])
    var boxes: [FlowGraph.Box] = []
    for step in job.steps {
      let name = step.job.isEmpty ? step.name : step.job
      let payload = String(decoding: step.withoutPasswords.payload, as: UTF8.self)
      table.add(
        step.name, [.text(step.name), .link(name, .job(name)), list(step.needs), .excerpt(payload)])
      boxes.append(
        FlowGraph.Box(
          key: step.name, needs: step.needs, title: step.name, about: "job \(name)",
          link: .job(name)))
    }
    return .section(
      "Steps", FlowGraph(boxes).html(named: "Steps") + .fold("View as table", table.html))
  }

  private static func list(_ needs: [String]) -> HTML {
    needs.isEmpty ? "" : #"<div class="names">\#(needs.joined(separator: ", "))</div>"#
  }
}
