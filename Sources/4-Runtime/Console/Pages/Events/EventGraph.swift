import Messages
import Units

/// A graph of the publishers of events and the jobs that those events trigger.
struct EventGraph {
  enum Kind: String { case job, hook, module, event, pattern }

  struct Node: Hashable {
    let kind: Kind
    let name: String

    init(_ kind: Kind, _ name: String) { (self.kind, self.name) = (kind, name) }

    init(selecting name: String) { self.init(name.contains("*") ? .pattern : .event, name) }

    var isEvent: Bool { kind == .event || kind == .pattern }
  }

  struct Edge: Hashable {
    let from: Node
    let to: Node
    var condition = ""
    var consumer = ""
  }

  static let maxEdges = 300
  private static let maxTraces = 60
  private static let maxRecords: UInt32 = 200

  private(set) var edges: [Edge] = []
  private(set) var jobs: [String: JobSummary] = [:]
  /// Warnings about the parts that the graph omits.
  private(set) var omissions: Set<String> = []

  var nodes: [Node] { EventGraph.nodes(of: edges) }

  static func nodes(of edges: [Edge]) -> [Node] {
    Set(edges.flatMap { [$0.from, $0.to] })
      .sorted { ($0.name, $0.kind.rawValue) < ($1.name, $1.kind.rawValue) }
  }

  /// - Parameter event: limits the graph to the arrows from this event to the jobs that it starts.
  init(from event: String? = nil, _ context: RequestContext) async throws {
    let modules: ListModulesResponse = try await context.read(
      Methods.ModuleService.listModules, ListModulesRequest(pageSize: EventGraph.maxRecords))
    let consumers: ListConsumersResponse? = try await context.readIfServed(
      Methods.ConsumerService.listConsumers, ListConsumersRequest(pageSize: EventGraph.maxRecords))
    let own: ListJobsResponse? = try await context.readIfServed(
      Methods.JobService.listJobs,
      ListJobsRequest(pageSize: EventGraph.maxRecords, filter: "event:*"))
    let listed = Set(modules.modules.flatMap(\.listeners).map(\.job))
    let listeners = (own?.jobs ?? []).filter { !listed.contains($0.name) }.map {
      Edge(from: Node(selecting: $0.event), to: Node(.job, $0.name), condition: $0.filter)
    }
    if own?.nextPageToken.isEmpty == false {
      omissions.insert(
        "The graph includes only the newest \((own?.jobs.count ?? 0).of("listener")).")
    }
    if !modules.nextPageToken.isEmpty || consumers?.nextPageToken.isEmpty == false {
      omissions.insert(
        """
        The graph includes only the newest \(modules.modules.count.of("module")) and \
        \((consumers?.consumers.count ?? 0).of("consumer")).
        """)
    }
    let consumed = (consumers?.consumers ?? []).flatMap(EventGraph.edges) + listeners
    let active = modules.modules.filter { event == nil || $0.disabled == nil }
    let declared = active.flatMap(EventGraph.edges) + consumed
    if let event {
      edges = declared.filter { $0.from.isEvent && EventPattern.matches($0.from.name, event) }
      return
    } else if context.module.isEmpty {
      for edge in declared { add(edge) }
    } else {
      try await summarize(EventGraph.nodes(of: consumed), context)
      let own =
        modules.modules.filter { $0.name == context.module }.flatMap(EventGraph.edges)
        + consumed.filter { jobs[$0.to.name]?.module == context.module }
      for edge in own { add(edge) }
      addNeighbors(from: declared)
    }
    try await summarize(nodes, context)
    try await addPublishers(context)
    try await summarize(nodes, context)
    let all = nodes
    for pattern in all where pattern.kind == .pattern {
      for event in all where event.kind == .event && EventPattern.matches(pattern.name, event.name)
      {
        add(Edge(from: event, to: pattern))
      }
    }
  }

  private static func edges(of module: Module) -> [Edge] {
    let listeners = module.listeners.map {
      Edge(from: Node(selecting: $0.event), to: Node(.job, $0.job), condition: $0.predicate)
    }
    let hooks = module.routes.map {
      Edge(from: Node(.hook, "\(module.name)/\($0.route)"), to: Node(.event, $0.event))
    }
    return listeners + hooks
      + module.emitters.map {
        Edge(from: Node(.module, module.name), to: Node(selecting: $0.event))
      }
  }

  private static func edges(of consumer: Consumer) -> [Edge] {
    guard !consumer.job.isEmpty else { return [] }
    let filter = consumer.filter.orEmpty
    return (filter.names.isEmpty ? ["**"] : filter.names).map {
      Edge(
        from: Node(selecting: $0), to: Node(.job, consumer.job), condition: filter.condition,
        consumer: consumer.name)
    }
  }

  private mutating func add(_ edge: Edge) {
    if edges.count == EventGraph.maxEdges {
      omissions.insert(
        """
        The graph is limited to \(EventGraph.maxEdges) arrows. Choose a module above to see the \
        rest.
        """)
    } else if !edges.contains(edge) {
      edges.append(edge)
    }
  }

  /// Adds the publishers of the events that a module listens to, and the listeners of the events
  /// that it publishes.
  private mutating func addNeighbors(from all: [Edge]) {
    let (heard, published) = (
      edges.map(\.from).filter(\.isEvent), edges.map(\.to).filter(\.isEvent)
    )
    for edge in all {
      let isNeighbor =
        edge.from.isEvent
        ? published.contains { EventPattern.matches(edge.from.name, $0.name) }
        : heard.contains { EventPattern.matches($0.name, edge.to.name) }
      if isNeighbor { add(edge) }
    }
  }

  private mutating func summarize(_ nodes: [Node], _ context: RequestContext) async throws {
    let terms = nodes.filter { $0.kind == .job && jobs[$0.name] == nil }
      .map { FilterText.term("name", $0.name) }
    // This many names of the maximum length fit in one filter.
    let batch = 28
    for start in stride(from: 0, to: terms.count, by: batch) {
      let list: SummarizeJobsResponse? = try await context.readIfServed(
        Methods.JobService.summarizeJobs,
        SummarizeJobsRequest(
          pageSize: UInt32(batch), filter: terms[start...].prefix(batch).joined(separator: " OR ")))
      for job in list?.jobs ?? [] { jobs[job.name] = job }
      if list?.note?.stoppedEarly == true {
        omissions.insert("There are too many jobs to show the state of every job.")
      }
    }
  }

  /// Finds the job that publishes each event. A manifest names only the module, so the job is taken
  /// from the traces of the listeners' latest runs, and then replaces the module in the graph.
  private mutating func addPublishers(_ context: RequestContext) async throws {
    let all = nodes
    var (seen, traces) = (Set<String>(), 0)
    for job in all.compactMap({ $0.kind == .job ? jobs[$0.name] : nil }) {
      guard let run = (job.lastSuccess ?? job.lastFailure)?.execution, !seen.contains(run) else {
        continue
      }
      guard traces < EventGraph.maxTraces else {
        omissions.insert(
          "Only \(traces) runs were examined, so the publishing job is missing for some events.")
        return
      }
      traces += 1
      let trace: TraceEventResponse? = try await context.readIfServed(
        Methods.EventService.traceEvent, TraceEventRequest(id: run))
      var names: [String: String] = [:]
      for step in trace?.nodes ?? [] {
        seen.insert(step.id)
        if case .execution(let one) = step.kind, !one.job.isEmpty { names[step.id] = one.job }
        guard case .event(let event) = step.kind, let publisher = names[step.parent],
          !event.name.isEmpty, !event.name.hasPrefix("execution."),
          all.contains(where: { $0.isEvent && EventPattern.matches($0.name, event.name) })
        else { continue }
        add(Edge(from: Node(.job, publisher), to: Node(.event, event.name)))
      }
    }
  }

  /// The edges to draw. A module's edge is omitted if one of its jobs or hooks has the same edge.
  var shownEdges: [Edge] {
    edges.filter { edge in
      edge.from.kind != .module
        || !edges.contains { $0.to == edge.to && module(of: $0.from) == edge.from.name }
    }
  }

  /// Returns the module of a job or a hook.
  func module(of node: Node) -> String {
    switch node.kind {
    case .job: jobs[node.name]?.module ?? ""
    case .hook: String(node.name.prefix { $0 != "/" })
    default: ""
    }
  }
}
