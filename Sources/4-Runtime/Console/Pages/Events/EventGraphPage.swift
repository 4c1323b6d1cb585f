import Messages
import Units

/// `/events/-/graph`: which events trigger which jobs, as diagrams and as a table.
struct EventGraphPage {
  private typealias Node = EventGraph.Node

  private let graph: EventGraph
  private let context: RequestContext

  static func render(_ context: RequestContext) async throws -> Page {
    let page = EventGraphPage(graph: try await EventGraph(context), context: context)
    let parts = GraphLayout.parts(of: page.graph.shownEdges)
    let nothing: HTML = """
      <p class="empty">No event triggers a \
      job\(if: !context.module.isEmpty, " in \(context.module)"). The listeners of \
      \(HTML.link("modules", .modules)) and \(HTML.link("consumers", .consumers)) that run a \
      job appear here.</p>
      """
    return Page(
      "Event graph", refresh: Page.slowRefresh,
      [
        .heading("Event graph"), EventsPage.tabs(.eventGraph),
        .warnings(page.graph.omissions.sorted()), parts.isEmpty ? nothing : page.html(parts),
      ])
  }

  private func html(_ parts: [GraphLayout]) -> HTML {
    let edges = parts.flatMap(\.edges)
    let starts = edges.filter { $0.to.kind == .job }
    return """
      <p class="about">\(Set(starts.map(\.to)).count.of("job")) triggered by \
      \(Set(starts.map(\.from)).count.of("event")). Publishers are inferred from recent \
      runs.\(if: edges.contains { !$0.condition.isEmpty }, " A dashed arrow has a condition.")\(if: parts.contains { !$0.closingEdges.isEmpty }, " An arrow that points back closes a cycle.")</p>\(HTML.fold("View as table", table(parts)))\(parts.map(picture))
      """
  }

  private func picture(_ part: GraphLayout) -> HTML {
    let name = part.nodes.first(where: \.isEvent)?.name ?? ""
    return GraphPicture.frame(
      "Graph for \(name)", key: name, part.nodes.map { part[$0] },
      arrows: part.edges.map { arrow($0, in: part) },
      boxes: part.nodes.map { box($0, at: part[$0]) })
  }

  private func arrow(_ edge: EventGraph.Edge, in part: GraphLayout) -> HTML {
    let closes = part.closingEdges.contains(edge)
    let title: HTML = "<title>if \(edge.condition.prefix(bytes: 200))</title>"
    return """
      <g class="arrow\(if: closes, " back")\(if: !edge.condition.isEmpty, " if")">\
      \(if: !edge.condition.isEmpty, title)\
      \(GraphPicture.arrow(from: part[edge.from], to: part[edge.to]))</g>
      """
  }

  private func box(_ node: Node, at cell: GraphLayout.Cell) -> HTML {
    let state = state(of: node)
    let module = node.kind == .job ? graph.module(of: node) : ""
    let kind = node.kind == .pattern ? "event pattern" : node.kind.rawValue
    let about = (state.isEmpty ? "" : state + " ") + kind + (module.isEmpty ? "" : " in " + module)
    return """
      <a href="\(link(node))" class="\(node.isEvent ? "signal" : "actor")" data-state="\(state)" \
      \(GraphPicture.position(cell))>\
      \(GraphPicture.box(node.name, about: about, isRound: node.isEvent))</a>
      """
  }

  private func state(of node: Node) -> String {
    guard node.kind == .job, let job = graph.jobs[node.name] else { return "" }
    return job.disabled ? "disabled" : job.failingSince != nil ? "failing" : ""
  }

  private func link(_ node: Node) -> Link {
    switch node.kind {
    case .job: .job(node.name)
    case .hook: .module(graph.module(of: node))
    case .module: .module(node.name)
    case .event, .pattern: Link.events.with("name", node.name)
    }
  }

  private func table(_ parts: [GraphLayout]) -> HTML {
    var table = Table(
      "starts", ["Event", .init("Published by", .named), .init("Triggers", .named)])
    for part in parts {
      func item(_ node: Node, _ edge: EventGraph.Edge) -> HTML {
        let kind = node.kind == .job ? "" : node.kind.rawValue + " "
        let consumer = HTML.link(edge.consumer, .consumer(edge.consumer))
        let line = HTML.line(
          "\(kind)\(HTML.link(node.name, link(node)))", .text(state(of: node)),
          consumer.isEmpty ? nil : "via \(consumer)",
          edge.condition.isEmpty ? nil : "if <code>\(HTML.excerpt(edge.condition))</code>",
          part.closingEdges.contains(edge) ? "closes a cycle" : nil)
        return "<div>\(line)</div>"
      }
      for event in part.nodes where event.isEvent {
        let sources = HTML(part.edges.filter { $0.to == event }.map { item($0.from, $0) })
        let targets = HTML(part.edges.filter { $0.from == event }.map { item($0.to, $0) })
        table.add(
          event.name,
          [.link(event.name, link(event)), sources, targets.isEmpty ? .muted("no jobs") : targets])
      }
    }
    return table.html
  }
}

extension Link {
  static let eventGraph = Link("events", "-", "graph")
}
