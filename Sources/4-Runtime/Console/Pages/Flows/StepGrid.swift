import Messages
import Units

/// A table of a flow's steps by its recent runs, with the state and the duration in each cell.
enum StepGrid {
  /// Fewer runs are shown if they have many steps or hosts.
  private static let maxNodes = 1_000

  /// - Parameter runs: newest first.
  static func section(_ job: Job, runs: [Execution], _ context: RequestContext) async throws -> HTML
  {
    let hasHosts = [.all, .count].contains(job.target?.mode)
    var (columns, count) = ([(run: Execution, steps: [FlowNode])](), 0)
    for run in runs where !job.steps.isEmpty && count < maxNodes {
      let flow: GetFlowResponse? = try await context.readIfServed(
        Methods.ExecutionService.getFlow, GetFlowRequest(execution: run.id, depth: hasHosts ? 2 : 1)
      )
      count += flow?.nodes.count ?? 0
      // A part of a very large run could hide a failure.
      guard let flow, flow.nextPageToken.isEmpty else { continue }
      let steps = flow.nodes.filter { $0.depth > 0 && !$0.step.isEmpty }
      columns.append((run, steps.filter { $0.depth == steps[0].depth }))
    }
    guard !columns.isEmpty else { return "" }
    var seen = Set<String>()
    let names = job.steps.map(\.name) + columns.flatMap(\.steps).map(\.step)
    let rows = names.filter { seen.insert($0).inserted }.map { name in
      row(name, columns.map { $0.steps.filter { $0.step == name } }, now: context.now)
    }
    let heads = columns.map { run, _ -> HTML in
      #"<th scope="col">\#(HTML.link(markup: .time(run.createTime), .execution(run.id)))</th>"#
    }
    let total = row("Whole run", columns.map { [FlowNode(execution: $0.run)] }, now: context.now)
    return .section(
      "Steps by run",
      aside: .muted("Newest first\(if: hasHosts, ", with the worst host of each step")"),
      """
      <div class="table matrix by-run"><table><thead><tr><th scope="col">Step</th>\(heads)</tr>\
      </thead><tbody>\(rows)\(total)</tbody></table></div>
      """)
  }

  /// - Parameter runs: the step's nodes in each run, one for each host.
  static func row(_ name: String, _ runs: [[FlowNode]], now: Instant) -> HTML {
    func age(_ node: FlowNode) -> TimeSpan? {
      node.kept || node.execution?.startTime == nil ? nil : node.execution?.age(at: now)
    }
    func length(_ node: FlowNode) -> Int64 { age(node)?.milliseconds ?? 0 }
    let nodes = runs.map {
      $0.min { ($0.phase.urgency, length($1)) < ($1.phase.urgency, length($0)) }
    }
    let longest = max(1, nodes.compactMap { $0.map(length) }.max() ?? 0)
    let cells = nodes.map { node -> HTML in
      guard let node else { return "<td></td>" }
      let (look, state) = (node.phase.look.rawValue, node.kept ? "Reused" : node.stateLabel)
      let content: HTML = """
        \(if: age(node) != nil, #"<span class="unseen">\#(state) </span>"#)\
        \(Badge.html(age(node)?.brief ?? state, node.phase.look))<svg class="share" \
        aria-hidden="true"><rect width="\(length(node) * 100 / longest)%" height="3"/></svg>
        """
      let cell = node.id.isEmpty ? content : HTML.link(markup: content, .execution(node.id))
      return #"<td class="\#(look)" title="\#(state)">\#(cell)</td>"#
    }
    return #"<tr data-key="\#(name)"><th scope="row">\#(name)</th>\#(cells)</tr>"#
  }
}
