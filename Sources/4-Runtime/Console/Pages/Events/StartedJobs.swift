import Messages

/// The executions that events have triggered. They are available only from the traces of the
/// events' chains.
struct StartedJobs {
  private var links: [String: [HTML]] = [:]
  /// The roots of the chains that were read completely.
  private var known: Set<String> = []

  init(by events: [Event], maxChains: Int, _ context: RequestContext) async throws {
    var asked: Set<String> = []
    for event in events where asked.count < maxChains && asked.insert(event.root).inserted {
      let trace: TraceEventResponse? = try await context.readIfServed(
        Methods.EventService.traceEvent, TraceEventRequest(id: event.id))
      if trace?.more ?? 0 == 0 { known.insert(event.root) }
      for node in trace?.nodes ?? [] {
        guard case .execution(let execution) = node.kind, !execution.job.isEmpty else { continue }
        links[node.parent, default: []].append(.link(execution.job, .execution(node.id)))
      }
    }
  }

  func html(_ event: Event) -> HTML {
    let all = links[event.id] ?? []
    let rest =
      !known.contains(event.root) ? "view" : all.count > 3 ? "\(all.count - 3) more" : ""
    return HTML(all.prefix(3) + [.link(rest, .event(event.id))], separator: ", ")
  }
}

extension Event {
  fileprivate var root: String { correlation.isEmpty ? id : correlation }
}
