import Messages
import Units

/// `/executions`: the list of executions. The URL holds the query, and bulk actions use the same
/// query.
enum ExecutionsPage {
  private static let inProgress = "state = RUNNING OR state = BLOCKED"
  private static let maxCounted: UInt32 = 100

  static func render(_ context: RequestContext) async throws -> Page {
    let query = try await ExecutionQuery(context)
    let (first, later) = (context.here.firstPage, query.time.pinning(context.here))
    var listing = Listing(
      context, at: later, typed: query.typed, within: query.terms, problem: query.time.problem)
    // A flow in progress is BLOCKED, like an execution that waits for approval.
    let states = FilterText.terms(of: listing.filter)
    let runsOnly = !query.showsParts && states.contains("state = RUNNING")
    let filter =
      runsOnly ? FilterText.replacingState(in: listing.filter, with: inProgress) : listing.filter
    let list: ListExecutionsResponse = try await listing.read(
      Methods.ExecutionService.listExecutions,
      ListExecutionsRequest(
        pageSize: Listing.pageSize, pageToken: listing.pageToken,
        filter: FilterText.all([filter, query.topLevelTerm]),
        orderBy: query.isOldestFirst ? "create_time asc" : "", omitParts: !query.showsParts),
      context)
    let shown = list.executions.filter {
      runsOnly
        ? $0.shownState == "RUNNING" : !states.contains(FilterText.waiting) || !$0.isRunningFlow
    }
    let omitted = runsOnly ? 0 : list.executions.count - shown.count
    let flows = HTML.link("\(omitted.of("running flow"))", Link.executions.with("state", "running"))
    let omission: HTML = omitted == 0 ? "" : "<p>This page omits \(flows).</p>"
    var rows = table(shown, within: query.typed, at: first, changes: .held, context)
    rows.order = (query.isOldestFirst ? "create_time" : "create_time desc", first)
    let possible = BulkAction.allCases.filter { action in
      context.may(.operator) && action.mayApply(toAnyOf: list, filter: listing.filter)
    }
    rows.ticks(
      name: "id", actions: possible.map { ($0.verb + "…", $0.link / "ticked") },
      kept: [Parameters.Pair(name: Form.backName, value: context.here.text)])
    // Bulk actions need a filter, because the API rejects an action on all executions.
    let actions = (listing.filter == context.moduleTerm ? [] : possible).map {
      context.button($0.verbForAll + "…", $0.link.with("filter", listing.filter))
    }
    let bar = SearchBar(context.input)
    let isUnfinished = list.note?.stoppedEarly == true
    let readsMany = isUnfinished || !query.search.isFilter && !query.typed.isEmpty
    return Page(
      "Executions", refresh: readsMany ? Page.slowRefresh : 1,
      [
        .heading(
          "Executions", actions: Array(actions.prefix(2)),
          menu: actions.dropFirst(2) + [context.button("Operations", .operations, for: .viewer)]),
        #"<div class="heading" id="views">"#,
        try await views(query, listing, list.counts, at: first, context),
        .link(
          query.showsParts ? "Hide steps and hosts" : "Show steps and hosts",
          first.with("parts", String(!query.showsParts))), "</div>",
        bar.html(
          .executions, listing,
          example: #"Search job names and errors, or filter: labels.vm = "db1""#,
          kept: ["state", "order", "parts"],
          [bar.job, bar.text("host", "Host", example: "Any host"), query.time.html]),
        query.search.isFilter && !listing.isRefused ? terms(query.typed, at: first) : "",
        SearchBar.unfinished(
          list.note, noun: "execution", found: list.executions.count,
          further: later.with("page", list.nextPageToken)),
        isUnfinished && rows.isEmpty ? "" : rows.html(ifEmpty: nothing(query, listing, context)),
        omission,
        listing.pager(isUnfinished && rows.isEmpty ? "" : list.nextPageToken, list.note),
      ])
  }

  private static func nothing(
    _ query: ExecutionQuery, _ listing: Listing, _ context: RequestContext
  )
    -> HTML
  {
    let first = context.here.firstPage
    if listing.isRefused, query.search.isFilter, query.time.problem == nil {
      let quoted = first.with("filter", "\"\(listing.typed)\"")
      return "Fix the filter, or \(HTML.link("search for this text in errors", quoted))."
    }
    if listing.isRefused || listing.filter.isEmpty || !context.module.isEmpty {
      return listing.nothing(
        "execution", otherwise: "No executions yet. \(HTML.link("Run a job", .jobs))")
    }
    let wider = HTML.link(
      "Search everywhere", Link("search").with("q", listing.typed))
    let hint: HTML = "This search covers job names and errors. \(wider). "
    return """
      No \(if: !listing.pageToken.isEmpty, "more ")matching executions. \
      \(if: !query.search.isFilter && !listing.typed.isEmpty, hint)\(if: !context.input["job"].isEmpty, "The Job field needs the full name. ")\(HTML.link("Show all", .executions))
      """
  }

  /// Returns a table of executions. The filter links in a row add their condition to `filter`, and
  /// point to `page`.
  static func table(
    _ executions: [Execution], within filter: String = "", at page: Link = .executions,
    showsJob: Bool = true, changes: Table.Changes = .shown, _ context: RequestContext
  ) -> Table {
    let title =
      executions.allSatisfy { $0.why.isEmpty && $0.backfilledTime == nil && $0.parent.isEmpty }
      ? "Labels" : "Details"
    var columns: [Table.Column] = [
      "State", Table.Column("Created", .plain).sorted(by: "create_time", descendingFirst: true),
      .init(title, .wide), .init("Attempts", .minor), .init("Worker", .minor),
      .init("Duration", .number), "ID",
    ]
    if showsJob { columns.insert("Job", at: 1) }
    var table = Table("executions", changes: changes, columns)
    let terms = FilterText.terms(of: filter)
    let list = page.query["filter"].isEmpty ? page.with("filter", filter) : page
    let hasRetries = executions.contains { $0.attempt > 1 }
    for execution in executions {
      let labels = HTML.labels(Array(execution.labels.prefix(3))) { label in
        let term = FilterText.term("labels.\(label.key)", label.value)
        return page.with("filter", FilterText.all([filter, terms.contains(term) ? "" : term]))
      }
      let more = execution.labels.count > 3 ? HTML.muted("+\(execution.labels.count - 3)") : ""
      var cells: [HTML] = [
        "\(execution.badge) \(execution.dismissal)",
        .link(markup: .exactTime(execution.createTime), .execution(execution.id)),
        HTML(
          [.line(execution.indexInFlow, execution.backfilledTime, execution.why), labels, more],
          separator: " "),
        hasRetries ? "\(execution.attempt)" : "", .excerpt(execution.worker, bytes: 24),
        .duration(execution.age(at: context.now)), .muted(.execution(execution.id)),
      ]
      if showsJob {
        let only: HTML = """
          <a class="narrow" href="\(list.with("job", execution.job))" title="Filter by this \
          job" aria-label="Filter by \(execution.job)"><svg aria-hidden="true"><use \
          href="#i-only"/></svg></a>
          """
        cells.insert("\(HTML.job(execution.job)) \(only)", at: 1)
      }
      table.add(execution.id, cells, canTick: context.over(execution).may(.operator))
    }
    return table
  }

  /// Returns the state tabs. Their counts cover the whole cluster, so they are shown only if no
  /// other filter applies.
  private static func views(
    _ query: ExecutionQuery, _ listing: Listing, _ counts: [Count], at page: Link,
    _ context: RequestContext
  ) async throws -> HTML {
    let rest = FilterText.replacingState(in: listing.filter, with: "")
    let asked = Set(FilterText.terms(of: listing.filter)).subtracting(FilterText.terms(of: rest))
    let typed =
      query.search.isFilter ? FilterText.replacingState(in: query.typed, with: "") : listing.typed
    let base = page.with("filter", listing.isRefused ? "" : typed)
    var numbers: [String: String] = [:]
    if rest.isEmpty, !counts.isEmpty {
      let status = try? await context.status()
      numbers = query.showsParts ? totals(counts, status) : try await runCounts(query, context)
      numbers["dead"] = status?.deadLetters.grouped
    }
    return .tabs(
      "States",
      ExecutionQuery.views.map { view in
        let label: HTML = "\(view.title) \(HTML.muted(.text(numbers[view.key] ?? "")))"
        return (label, base.with("state", view.key), asked == Set(FilterText.terms(of: view.term)))
      })
  }

  /// Returns the number of executions in each view, including the parts of runs.
  private static func totals(_ counts: [Count], _ status: ClusterStatus?) -> [String: String] {
    var numbers: [String: String] = [:]
    for view in ExecutionQuery.views where !view.counts.isEmpty {
      let sum = counts.filter { view.counts.contains($0.name) }.reduce(0) { $0 + $1.count }
      let flows = counts.first { view.key == "waiting" && $0.name == "RUNNING_FLOWS" }?.count ?? 0
      numbers[view.key] = (sum - min(sum, flows)).grouped
    }
    numbers["blocked"] = status?.queues.reduce(UInt64(0)) { $0 + $1.blocked }.grouped
    return numbers
  }

  /// Counts the running, waiting and failed runs up to a limit, because the node's counts include parts.
  private static func runCounts(_ query: ExecutionQuery, _ context: RequestContext) async throws
    -> [String: String]
  {
    guard !query.topLevelTerm.isEmpty else { return [:] }
    func count(_ list: ListExecutionsResponse, _ isCounted: (Execution) -> Bool) -> String {
      let count = list.executions.count(where: isCounted)
      return list.nextPageToken.isEmpty ? count.grouped : count == 0 ? "" : "\(count)+"
    }
    let live = try await context.executions(
      FilterText.waiting + " OR state = RUNNING", query.topLevelTerm, maximum: maxCounted)
    let failed = try await context.executions(
      FilterText.unsuccessful, query.topLevelTerm, maximum: maxCounted)
    return [
      "running": count(live) { $0.shownState == "RUNNING" },
      "waiting": count(live) { $0.shownState != "RUNNING" }, "failed": count(failed) { _ in true },
    ]
  }

  /// Returns a chip for each term of a compound filter. Clicking a chip removes its term.
  private static func terms(_ filter: String, at page: Link) -> HTML {
    let terms = FilterText.terms(of: filter)
    guard terms.count > 1 else { return "" }
    let chips = terms.map { term -> HTML in
      let without = page.with("filter", FilterText.all(terms.filter { $0 != term }))
      return #"<a class="chip" href="\#(without)" title="Remove this condition">\#(term) ×</a> "#
    }
    return #"<p class="terms">\#(chips)</p>"#
  }
}
