import Messages
import Units

/// `/events/-/graph`: which events start which jobs, as pictures and as a table.
struct EventGraphPage {
  private typealias Node = EventGraph.Node

  private let graph: EventGraph
  private let visit: Visit
  /// Of a box and of the grid, in pixels. Five columns fit a page of 1,280.
  private let width = 204
  private let height = 40
  private let columnStep = 244
  private let rowStep = 52
  private let margin = 20
  private let maxLetters = 27

  static func render(_ visit: Visit) async throws -> Page {
    let page = EventGraphPage(graph: try await EventGraph(visit), visit: visit)
    let parts = GraphLayout.parts(of: page.graph.shownEdges)
    let nothing: HTML = """
      <p class="empty">No event starts a job\(if: !visit.module.isEmpty, " of \(visit.module)"). A \
      \(HTML.link("module", .modules))'s listener or a \(HTML.link("consumer", .consumers)) with a job \
      would be drawn here.</p>
      """
    return Page(
      "What starts what", refresh: Page.slowRefresh,
      [
        .heading("What starts what"), EventsPage.tabs(.eventGraph),
        .warnings(page.graph.omissions.sorted()), parts.isEmpty ? nothing : page.html(parts),
      ])
  }

  private func html(_ parts: [GraphLayout]) -> HTML {
    let edges = parts.flatMap(\.edges)
    let starts = edges.filter { $0.to.kind == .job }
    return """
      <p class="about">\(Set(starts.map(\.to)).count.of("job")) started by \
      \(Set(starts.map(\.from)).count.of("event")). \
      Which job publishes an event is taken from recent runs.\
      \(if: edges.contains { !$0.condition.isEmpty }, " A dashed arrow has a condition.")\
      \(if: parts.contains { !$0.closingEdges.isEmpty }, " An arrow that leads back closes a cycle.")</p>\
      \(HTML.fold("The same as a table", table(parts)))\(parts.map(picture))
      """
  }

  private func picture(_ part: GraphLayout) -> HTML {
    let corners = part.nodes.map { corner(part[$0]) }
    let right = (corners.map(\.x).max() ?? 0) + width + margin
    let bottom = (corners.map(\.y).max() ?? 0) + rowStep
    let name = part.nodes.first(where: \.isEvent)?.name ?? ""
    return """
      <div class="flow" data-key="\(name)"><svg width="\(right)" height="\(bottom)" role="group" \
      aria-label="Around \(name)"><g aria-hidden="true">\(part.edges.map { arrow($0, in: part) })</g>\
      \(zip(part.nodes, corners).map { box($0, at: $1) })</svg></div>
      """
  }

  private func corner(_ cell: GraphLayout.Cell) -> (x: Int, y: Int) {
    (margin + cell.column * columnStep, rowStep - height + cell.row * rowStep)
  }

  private func arrow(_ edge: EventGraph.Edge, in part: GraphLayout) -> HTML {
    let (from, to) = (corner(part[edge.from]), corner(part[edge.to]))
    let (startX, startY, endX, endY) = (
      from.x + width, from.y + height / 2, to.x, to.y + height / 2
    )
    let bend = (columnStep - width) / 2
    // An arrow that passes other columns runs between two rows, where no box is.
    let way =
      to.x - from.x == columnStep
      ? "C\(startX + bend) \(startY) \(endX - bend - 6) \(endY) \(endX - 6) \(endY)"
      : "h10v-\(rowStep / 2)H\(endX - 14)V\(endY)"
    let closes = part.closingEdges.contains(edge)
    let title: HTML = "<title>if \(edge.condition.prefix(bytes: 200))</title>"
    return """
      <g class="arrow\(if: closes, " back")\(if: !edge.condition.isEmpty, " if")">\
      \(if: !edge.condition.isEmpty, title)<path d="M\(startX) \(startY)\(way)H\(endX - 2)"/>\
      <path d="M\(endX) \(endY)l-7-4v8z"/></g>
      """
  }

  private func box(_ node: Node, at corner: (x: Int, y: Int)) -> HTML {
    let state = state(of: node)
    let module = node.kind == .job ? graph.module(of: node) : ""
    let kind = node.kind == .pattern ? "any such event" : node.kind.rawValue
    let about = (state.isEmpty ? "" : state + " ") + kind + (module.isEmpty ? "" : " of " + module)
    return """
      <a href="\(link(node))" class="\(node.isEvent ? "signal" : "actor")" data-state="\(state)" \
      transform="translate(\(corner.x) \(corner.y))">\
      \(if: node.name.count > maxLetters, "<title>\(node.name)</title>")\
      <rect width="\(width)" height="\(height)" rx="\(node.isEvent ? height / 2 : 6)"/>\
      <text x="\(width / 2)" y="17">\(shortened(node.name))</text> \
      <text x="\(width / 2)" y="32">\(shortened(about))</text></a>
      """
  }

  private func shortened(_ text: String) -> String {
    text.count <= maxLetters
      ? text : "\(text.prefix(maxLetters / 2))…\(text.suffix(maxLetters / 2))"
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
    var table = Table("starts", ["Event", .init("Comes from", .named), .init("Starts", .named)])
    for part in parts {
      func item(_ node: Node, _ edge: EventGraph.Edge) -> HTML {
        let kind = node.kind == .job ? "" : node.kind.rawValue + " "
        let consumer = HTML.link(edge.consumer, .consumer(edge.consumer))
        let line = HTML.line(
          "\(kind)\(HTML.link(node.name, link(node)))", .text(state(of: node)),
          consumer.isEmpty ? nil : "through \(consumer)",
          edge.condition.isEmpty ? nil : "if <code>\(HTML.excerpt(edge.condition))</code>",
          part.closingEdges.contains(edge) ? "closes a cycle" : nil)
        return "<div>\(line)</div>"
      }
      for event in part.nodes where event.isEvent {
        let sources = HTML(part.edges.filter { $0.to == event }.map { item($0.from, $0) })
        let targets = HTML(part.edges.filter { $0.from == event }.map { item($0.to, $0) })
        table.add(
          event.name,
          [.link(event.name, link(event)), sources, targets.isEmpty ? .muted("no job") : targets])
      }
    }
    return table.html
  }
}

extension Link {
  static let eventGraph = Link("events", "-", "graph")
}
