internal import ArgumentParser
internal import Messages
internal import Units

struct EventCommand: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "event", abstract: "List, publish, trace, replay and declare events.",
    subcommands: [
      EventList.self, EventPublish.self, EventCancel.self, EventTrace.self, EventReplay.self,
      EventTypeCommand.self,
    ],
    defaultSubcommand: EventList.self, aliases: ["events"])
}

struct EventList: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "list", abstract: "List events, newest first, or follow new events.",
    discussion: """
      Examples:
        clusterctl event list --name 'vm.*' --filter 'payload.cores > 8'
        clusterctl event list --follow -o json
      """, aliases: ["ls"])

  @OptionGroup var global: GlobalOptions
  @Option(
    name: [.long, .customLong("events")],
    help: "Show only events with this name, or that match a pattern such as vm.* or vm.**.",
    completion: EventType.completion)
  var name = ""
  @Option(help: "Show only events from this source.") var source = ""
  @Option(help: "Show only events with this key.") var key = ""
  @Option(help: "Show only events that match this filter, such as 'payload.size > 10'.")
  var filter = ""
  @Option(name: .limit, help: ArgumentHelp("The maximum number of events to list.", valueName: "n"))
  var limit = 30
  @Flag(
    name: [.short, .long, .customLong("watch")], help: "Print new events as they are published.")
  var follow = false
  @Option(name: [.long, .customLong("from")], help: "With --follow: start at this offset.")
  var offset: UInt64?
  @Flag(help: "Include the system events that Carillon itself publishes.") var system = false
  @Flag(help: "List the delayed events that have not been published yet.") var delayed = false

  func validate() throws {
    if delayed && follow { throw ValidationError("--delayed cannot be used with --follow") }
  }

  func run(on cluster: Cluster) async throws {
    if follow {
      return try await Problem.showing(filter: filter) { try await followEvents(on: cluster) }
    }
    try Problem.check(rows: limit)
    var request = ListEventsRequest(name: name, source: source, delayed: delayed)
    request.filter = FilterText.all([
      !system && name.isEmpty ? "system = false" : "",
      key.isEmpty ? "" : FilterText.term("key", key), filter,
    ])
    let events = try await Listing<Event>(limit: limit, filter: request.filter) { size, token in
      request.pageSize = size
      request.pageToken = token
      let page: ListEventsResponse = try await cluster.read(
        Methods.EventService.listEvents, request)
      return (page.events, page.nextPageToken)
    }
    Printer(format: cluster.output).list(events.items, names: \.id) { events, _ in
      let now = TimeText.now()
      var table = Table(
        [
          delayed ? .init("ID") : .init("OFFSET", .right), .init("EVENT"), .init("KEY"),
          .init("SOURCE"), .init(delayed ? "DUE" : "TIME"),
          .init("PAYLOAD"),
        ], width: Terminal.width)
      for event in events {
        table.add([
          delayed ? event.id : "#\(event.offset)", event.name, event.key, event.source,
          (delayed ? event.notBeforeTime : event.time).map { TimeText.moment($0, now: now) } ?? "",
          Table.cut(JSONLine.payload(event.payload), to: 80),
        ])
      }
      return table
    }
    events.reportTruncation("-n")
  }

  private func followEvents(on cluster: Cluster) async throws {
    var next = offset
    let isText = cluster.output == .table || cluster.output == .wide
    try await cluster.follow(
      Methods.EventService.subscribe, giveUpAfter: .hours(24 * 365),
      start: {
        var request = SubscribeRequest(
          filter: EventFilter(
            names: name.isEmpty ? [] : [name], source: source, key: key, predicate: filter,
            includeSystem: system))
        request.progressMarks = !filter.isEmpty
        if let next { request.start = .offset(next) }
        return request
      }, as: SubscribeResponse.self
    ) { response in
      switch response.item {
      case .event(let event):
        next = event.offset + 1
        let time = event.time.map(TimeText.precise) ?? ""
        Terminal.print(
          isText
            ? "#\(event.offset)  \(time)  \(event.name)  \(event.key)  "
              + Table.cut(JSONLine.payload(event.payload), to: 120) : event.jsonLine)
      case .gap(let gap):
        next = gap.lastOffset + 1
        Terminal.printError(
          (gap.count == 0 ? "" : "\(gap.count) of the ")
            + "events \(gap.firstOffset) to \(gap.lastOffset) are no longer stored: \(gap.reason)")
      case .mark(let mark): next = max(next ?? 0, mark.offset + 1)
      case nil: break
      }
      return true
    }
  }
}

struct EventTrace: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "trace",
    abstract: "Show the events and executions that an event or execution caused.",
    discussion: """
      Quote an offset that starts with #, because a shell treats # as the start of a comment.

      Examples:
        clusterctl event trace 1083
        clusterctl event trace sync-inventory
        clusterctl event trace 0000000D80001 --all
      """)

  @OptionGroup var global: GlobalOptions
  @Argument(
    help: "An event's offset or ID, an execution's ID, or a job name for its latest execution.",
    completion: Completion.executions) var id: String
  @Flag(help: "Show all children of each entry, instead of the first three.") var all = false

  func run(on cluster: Cluster) async throws {
    let whole = try await resolve(on: cluster)
    let trace: TraceEventResponse = try await cluster.read(
      Methods.EventService.traceEvent,
      TraceEventRequest(id: whole, limit: 10_000))
    Printer(format: cluster.output).object(trace, name: whole) {
      TraceText.lines(trace, showsAll: all)
    }
  }

  /// Returns the offset that a text may mean. Leading zeros and the length of an id rule out a bare
  /// number.
  static func offset(in text: String) -> UInt64? {
    let digits = text.trimmingPrefix("#")
    guard digits.allSatisfy(\.isNumber), text.hasPrefix("#") || text.first != "0" && text.count < 13
    else { return nil }
    return UInt64(digits)
  }

  /// Returns the id to trace. A bare number is a job's name, an offset, or the end of an execution's
  /// id, in that order.
  private func resolve(on cluster: Cluster) async throws -> String {
    func execution() async throws -> String {
      try await ExecutionID.resolve(id, on: cluster, takesEvents: true)
    }
    guard let offset = EventTrace.offset(in: id) else { return try await execution() }
    let isBare = !id.hasPrefix("#")
    if isBare {
      let job: Job? = try? await cluster.read(Methods.JobService.getJob, GetJobRequest(job: id))
      if job?.name == id { return try await execution() }
    }
    do {
      let event: Event = try await cluster.read(
        Methods.EventService.getEvent, GetEventRequest(event: "#\(offset)"))
      return event.id
    } catch let problem as Problem where isBare && !problem.isUnanswered {
      guard let found = try? await execution() else { throw problem }
      return found
    }
  }
}

enum TraceText {
  /// Returns the trace as a tree, with at most three children for each node unless `showsAll` is
  /// set.
  static func lines(_ trace: TraceEventResponse, showsAll: Bool) -> [String] {
    let nodes = trace.nodes
    let ids = Set(nodes.map(\.id))
    let roots = nodes.filter { $0.parent.isEmpty || !ids.contains($0.parent) }
    var lines: [String] = []
    let children = Dictionary(grouping: nodes, by: \.parent)
    func show(_ node: TraceEventResponse.Node, _ prefix: String, _ branch: String, _ deeper: String)
    {
      lines.append(prefix + branch + text(node))
      let below = children[node.id] ?? []
      let shown = showsAll ? below : Array(below.prefix(3))
      let hidden = below.count - shown.count
      for (index, child) in shown.enumerated() {
        let isLast = index == shown.count - 1 && hidden == 0
        show(child, prefix + deeper, isLast ? "└─ " : "├─ ", isLast ? "   " : "│  ")
      }
      if hidden > 0 { lines.append(prefix + deeper + "└─ … \(hidden) more (--all)") }
    }
    for root in roots { show(root, "", "", "") }
    if trace.more > 0 { lines.append("… and at least \(trace.more) more, which were not loaded") }
    return lines
  }

  private static func text(_ node: TraceEventResponse.Node) -> String {
    switch node.kind {
    case .event(let event):
      return "event \(event.name)  #\(event.offset)"
        + (event.key.isEmpty ? "" : "  key \(event.key)")
    case .execution(let execution):
      var text = "execution \(node.id)  \(execution.job)  \(execution.state)"
      if let duration = execution.duration { text += "  \(TimeText.duration(duration))" }
      if !execution.schedule.isEmpty {
        text += "  (schedule \(execution.schedule)"
        if let due = execution.dueTime { text += ", scheduled for \(TimeText.precise(due))" }
        if let late = execution.lateness { text += ", \(TimeText.duration(late)) late" }
        text += ")"
      }
      return text + (execution.error.isEmpty ? "" : "  \(execution.error)")
    case .stopped(let why): return "stopped: \(why)"
    case nil: return node.id
    }
  }
}
