import Messages
import Units

/// The tree of causes and effects around an event or an execution.
enum Trace {
  /// Returns nothing if the record has no causes or effects.
  static func html(of id: String, _ context: RequestContext) async throws -> HTML {
    let trace: TraceEventResponse? = try await context.readIfServed(
      Methods.EventService.traceEvent, TraceEventRequest(id: id, limit: 100))
    // Events about an execution's start or end are omitted, because the execution's own entry shows
    // its state.
    let parents = Set(trace?.nodes.map(\.parent) ?? [])
    var nodes = (trace?.nodes ?? []).filter { node in
      guard case .event(let event) = node.kind, event.name.hasPrefix("execution.") else {
        return true
      }
      return node.id == id || parents.contains(node.id)
    }
    guard let trace, nodes.count > 1 else { return "" }
    // A trace does not describe its root if the root is a delayed event or the node runs an older
    // release.
    if nodes[0].kind == nil,
      let root: Event = try await context.readIfServed(
        Methods.EventService.getEvent, GetEventRequest(event: nodes[0].id))
    {
      nodes[0].kind = .event(TraceEventResponse.TracedEvent(name: root.name, key: root.key))
    }
    let more: HTML =
      """
      <p>\(HTML.muted("\(trace.more.grouped) more not shown. Open an entry to see its effects."))</p>
      """
    return #"<div class="tree">\#(tree(nodes, around: id))</div>\#(if: trace.more > 0, more)"#
  }

  /// Builds the tree from the last node to the first. Parents precede their children, so this needs
  /// no recursion and cannot loop.
  static func tree(_ nodes: [TraceEventResponse.Node], around id: String) -> HTML {
    var children: [String: HTML] = [:]
    var roots = HTML()
    for (index, node) in nodes.enumerated().reversed() {
      let below = children.removeValue(forKey: node.id).map { "<ul>\($0)</ul>" as HTML }
      let mark: HTML = node.id == id ? #" aria-current="true""# : ""
      let item: HTML = "<li><div\(mark)>\(step(node))</div>\(below)</li>"
      if !node.parent.isEmpty, nodes[..<index].contains(where: { $0.id == node.parent }) {
        children[node.parent] = item + (children[node.parent] ?? "")
      } else {
        roots = item + roots
      }
    }
    return "<ul>\(roots)</ul>"
  }

  private static func step(_ node: TraceEventResponse.Node) -> HTML {
    switch node.kind {
    case .event(let event) where !event.name.isEmpty:
      """
      \(HTML.muted("event")) \(HTML.link(event.name, .event(node.id))) \
      \(HTML.muted(.excerpt(event.key)))
      """
    case .execution(let execution) where !execution.job.isEmpty:
      """
      \(Badge.html(state: execution.state)) \(HTML.link(execution.job, .execution(node.id))) \
      \(HTML.muted(.line(.duration(execution.duration), .excerpt(DisplayName.error(execution.error)))))
      """
    case .stopped(let why): Badge.html(why, .warning)
    default: .muted("an entry that was deleted or that your role cannot view")
    }
  }
}
