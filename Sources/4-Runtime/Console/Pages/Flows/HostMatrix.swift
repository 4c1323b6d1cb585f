import Messages

/// A table of hosts by steps, for a flow that runs host by host. It shows one page of the hosts.
struct HostMatrix {
  static let maxRows = 20
  /// Fewer hosts are shown if they have many steps.
  private static let maxCells = 300

  private let page: Link
  private let total: Int
  private let first: Int
  private var hosts: [FlowNode] = []
  /// The steps of the hosts that are shown, by the ID of the host's execution.
  private(set) var steps: [String: [FlowNode]] = [:]

  /// The query is that of `HostGrid`. In addition, `row` is the index of the first host.
  init(_ parent: String, _ nodes: [FlowNode], _ context: RequestContext) async throws {
    let phase = FlowNode.Phase(rawValue: context.input["show"].uppercased())
    // Nodes are large, and there may be thousands, so only their indexes are sorted.
    let urgencies = nodes.map(\.phase.urgency)
    var chosen = nodes.indices.filter { phase == nil || nodes[$0].phase == phase }
    if chosen.count > Self.maxRows { chosen.sort { urgencies[$0] < urgencies[$1] } }
    page = Link.execution(parent).with("show", phase?.rawValue.lowercased() ?? "")
    total = chosen.count
    first = Int(context.input["row"]).flatMap { chosen.indices.contains($0) ? $0 : nil } ?? 0
    var cells = 0
    for index in chosen.dropFirst(first).prefix(Self.maxRows) where cells < Self.maxCells {
      let host = nodes[index]
      hosts.append(host)
      guard host.moreChildren, !host.id.isEmpty else { continue }
      let own = try await context.members(of: host.id, maxPages: 1).filter { !$0.step.isEmpty }
      steps[host.id] = own
      cells += own.count
    }
  }

  var html: HTML {
    var seen = Set<String>()
    let names = hosts.flatMap { steps[$0.id] ?? [] }.map(\.step).filter { seen.insert($0).inserted }
    guard !names.isEmpty else { return "" }
    let rows = hosts.map { host -> HTML in
      let cells = names.map { name -> HTML in
        guard let step = steps[host.id]?.first(where: { $0.step == name }) else {
          return "<td>\(if: [.planned, .skipped].contains(host.phase), host.badge)</td>"
        }
        return
          "<td>\(step.id.isEmpty ? step.badge : .link(markup: step.badge, .execution(step.id)))</td>"
      }
      let mark = HTML.muted(host.canary ? " canary" : host.kept ? " reused" : "")
      return """
        <tr data-key="\(host.host)"><th scope="row">\(host.linkedTitle)\(mark)</th>\(cells)</tr>
        """
    }
    let heads = names.map { #"<th scope="col">\#($0)</th>"# as HTML }
    let end = first + hosts.count
    let pager = HTML.line(
      .muted("\((first + 1).grouped)–\(end.grouped) of \(total.of("host")), with problems first"),
      first == 0 ? nil : .link("First hosts", page),
      end == total ? nil : .link("Next hosts", page.with("row", String(end))))
    return .section(
      "Steps on each host", aside: hosts.count < total ? pager : "",
      """
      <div class="table matrix"><table><thead><tr><th scope="col">Host</th>\(heads)</tr></thead>\
      <tbody>\(rows)</tbody></table></div>
      """)
  }
}
