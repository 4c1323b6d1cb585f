import Messages
import Units

/// `/executions`: the list of executions. The URL holds the query, and bulk actions use the same
/// query.
enum ExecutionsPage {
  static func render(_ context: RequestContext) async throws -> Page {
    let query = try await ExecutionQuery(context)
    let (first, later) = (context.here.firstPage, query.time.pinning(context.here))
    var listing = Listing(
      context, at: later, typed: query.typed, within: query.terms, problem: query.time.problem)
    let list: ListExecutionsResponse = try await listing.read(
      Methods.ExecutionService.listExecutions,
      ListExecutionsRequest(
        pageSize: Listing.pageSize, pageToken: listing.pageToken, filter: listing.filter,
        orderBy: query.isOldestFirst ? "create_time asc" : ""), context)
    let isWaitingView = FilterText.terms(of: listing.filter).contains(FilterText.waiting)
    let shown = list.executions.filter { !isWaitingView || !$0.isRunningFlow }
    let omitted = list.executions.count - shown.count
    let blocked = FilterText.replacingState(in: listing.filter, with: "state = BLOCKED")
    let flows = HTML.link("\(omitted.of("running flow"))", .executions(where: blocked))
    let omission: HTML = omitted == 0 ? "" : "<p>This page omits \(flows).</p>"
    var rows = table(shown, within: query.typed, at: first, changes: .held, context)
    rows.order = (query.isOldestFirst ? "create_time" : "create_time desc", first)
    let possible = BulkAction.allCases.filter { action in
      context.may(.operator) && action.mayApply(toAnyOf: list, filter: listing.filter)
    }
    rows.ticks(
      name: "id", actions: possible.map { ($0.verb + "…", $0.link / "ticked") },
      kept: [Parameters.Pair(name: Form.backName, value: context.here.text)])
    var actions = [context.button("Operations", .operations, for: .viewer)]
    // Bulk actions need a filter, because the API rejects an action on all executions.
    if listing.filter != context.moduleTerm {
      actions += possible.map {
        context.button($0.verbForAll + "…", $0.link.with("filter", listing.filter))
      }
    }
    let bar = SearchBar(context.input)
    let isUnfinished = list.note?.stoppedEarly == true
    let readsMany = isUnfinished || !query.search.isFilter && !query.typed.isEmpty
    return Page(
      "Executions", refresh: readsMany ? Page.slowRefresh : 1,
      [
        .heading("Executions", actions: actions),
        views(
          query, listing, list.counts, status: try? await context.status(), at: first
        ),
        bar.html(
          .executions, listing,
          example: #"Search job names and errors, or filter: labels.vm = "db1""#,
          kept: ["state", "order"],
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
      executions.allSatisfy { $0.why.isEmpty && $0.backfilledTime == nil } ? "Labels" : "Details"
    var columns: [Table.Column] = [
      "State", "Execution", .init(title, .wide), .init("Attempts", .minor),
      .init("Worker", .minor),
      Table.Column("Created", .plain).sorted(by: "create_time", descendingFirst: true),
      .init("Duration", .number),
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
        execution.badge, .execution(execution.id),
        HTML(
          [
            .line(execution.backfilledTime, execution.why, .muted(execution.indexInFlow)), labels,
            more,
          ], separator: " "),
        hasRetries ? "\(execution.attempt)" : "", .excerpt(execution.worker, bytes: 24),
        .exactTime(execution.createTime), .duration(execution.age(at: context.now)),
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
    _ query: ExecutionQuery, _ listing: Listing, _ counts: [Count], status: ClusterStatus?,
    at page: Link
  ) -> HTML {
    let rest = FilterText.replacingState(in: listing.filter, with: "")
    let asked = Set(FilterText.terms(of: listing.filter)).subtracting(FilterText.terms(of: rest))
    let typed =
      query.search.isFilter ? FilterText.replacingState(in: query.typed, with: "") : listing.typed
    let base = page.with("filter", listing.isRefused ? "" : typed)
    let blocked: UInt64? = status?.queues.reduce(0) { $0 + $1.blocked }
    let ofStatus = ["dead": status?.deadLetters, "blocked": blocked]
    return .tabs(
      "States",
      ExecutionQuery.views.map { view in
        let sum = counts.filter { view.counts.contains($0.name) }.reduce(0) { $0 + $1.count }
        let flows = counts.first { view.key == "waiting" && $0.name == "RUNNING_FLOWS" }?.count ?? 0
        let count = ofStatus[view.key] ?? (view.counts.isEmpty ? nil : sum - min(sum, flows))
        let number = rest.isEmpty && !counts.isEmpty ? count?.grouped : nil
        let label: HTML = "\(view.title) \(HTML.muted(.text(number ?? "")))"
        return (label, base.with("state", view.key), asked == Set(FilterText.terms(of: view.term)))
      })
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
