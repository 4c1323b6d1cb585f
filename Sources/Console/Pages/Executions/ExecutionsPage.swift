import Messages
import Units

/// `/executions`: the address is the query, and the actions take it.
enum ExecutionsPage {
  static func render(_ visit: Visit) async throws -> Page {
    var listing = Listing(visit, searching: "error")
    let list: ListExecutionsResponse = try await listing.read(
      Methods.ExecutionService.listExecutions,
      ListExecutionsRequest(
        pageSize: Listing.pageSize, pageToken: listing.pageToken, filter: listing.filter), visit)
    let rows = table(
      try await visit.withReasons(list.executions), within: listing.filter, changes: .held, visit)
    var actions = [visit.button("Operations", .operations, for: .viewer)]
    // An action on all executions is never meant, and the API refuses it.
    if !listing.filter.isEmpty, !listing.isRefused {
      actions += [
        ("Requeue all…", "requeue"), ("Cancel all…", "cancel"), ("Discard all…", "discard"),
      ]
      .map { visit.button($0, (Link.executions / "-" / $1).with("filter", listing.filter)) }
    }
    let nothing = listing.nothing(
      "execution", otherwise: "Nothing has run yet. \(HTML.link("Run a job", .jobs))")
    return Page(
      "Executions", refresh: list.note?.stoppedEarly == true ? Page.slowRefresh : 1,
      [
        .heading("Executions", actions: actions),
        views(
          listing.isRefused ? "" : listing.filter, list.counts,
          deadLetters: try? await visit.status().deadLetters),
        listing.box(example: #"job = "report" AND labels.vm = "db1", or words of an error"#),
        listing.isRefused ? "" : terms(listing.filter), rows.html(ifEmpty: nothing),
        listing.pager(list.nextPageToken, list.note),
      ])
  }

  /// - Parameter filter: what the links of a row narrow.
  static func table(
    _ executions: [Execution], within filter: String = "", showsJob: Bool = true,
    changes: Table.Changes = .shown, _ visit: Visit
  ) -> Table {
    var columns: [Table.Column] = [
      "State", "Execution", .init("Why", .wide), .init("Attempts", .minor), "Created",
      .init("For", .number),
    ]
    if showsJob { columns.insert("Job", at: 1) }
    var table = Table("executions", changes: changes, columns)
    for execution in executions {
      func narrowed(_ field: String, _ value: String) -> Link {
        let term = FilterText.term(field, value)
        return .executions(where: filter, FilterText.terms(of: filter).contains(term) ? "" : term)
      }
      let labels = HTML.labels(Array(execution.labels.prefix(3))) {
        narrowed("labels.\($0.key)", $0.value)
      }
      var cells: [HTML] = [
        execution.badge, .execution(execution.id), HTML([execution.why, labels], separator: " "),
        execution.attempt > 1 ? "\(execution.attempt)" : .muted("\(execution.attempt)"),
        .time(execution.createTime), .span(execution.age(at: visit.now)),
      ]
      if showsJob {
        let only: HTML = """
          <a class="narrow" href="\(narrowed("job", execution.job))" title="Only this job" \
          aria-label="Only \(execution.job)"><svg aria-hidden="true"><use href="#i-only"/></svg></a>
          """
        cells.insert("\(HTML.link(execution.job, .execution(execution.id))) \(only)", at: 1)
      }
      table.add(execution.id, cells)
    }
    return table
  }

  /// The counts are those of the cluster, so they are shown only where nothing else narrows the list.
  private static func views(_ filter: String, _ counts: [Count], deadLetters: UInt64?) -> HTML {
    let rest = FilterText.replacingState(in: filter, with: "")
    func count(_ names: String...) -> UInt64 {
      counts.filter { names.contains($0.name) }.reduce(0) { $0 + $1.count }
    }
    let views: [(String, String, UInt64?)] = [
      ("All", "", nil), ("Running", "state = RUNNING", count("RUNNING")),
      ("Waiting", FilterText.waiting, count("WAITING")),
      ("Dead letters", "dead_letter = true", deadLetters),
      ("Failed", FilterText.unsuccessful, count("FAILED", "TIMEOUT", "EXPIRED")),
      ("Completed", "state = COMPLETED", count("COMPLETED")),
      ("Cancelled", "state = CANCELLED", count("CANCELLED")),
    ]
    return .tabs(
      "States",
      views.map { name, state, count in
        let narrowed = FilterText.replacingState(in: filter, with: state)
        let number = rest.isEmpty && !counts.isEmpty ? count?.grouped : nil
        let label: HTML = "\(name) \(HTML.muted(.text(number ?? "")))"
        let isCurrent = Set(FilterText.terms(of: narrowed)) == Set(FilterText.terms(of: filter))
        return (label, .executions(where: narrowed), isCurrent)
      })
  }

  /// Each term of a longer filter, as a link that takes it away.
  private static func terms(_ filter: String) -> HTML {
    let terms = FilterText.terms(of: filter)
    guard terms.count > 1 else { return "" }
    let chips = terms.map { term -> HTML in
      let without = Link.executions(where: FilterText.all(terms.filter { $0 != term }))
      return #"<a class="chip" href="\#(without)" title="Take this term away">\#(term) ×</a> "#
    }
    return #"<p class="terms">\#(chips)</p>"#
  }
}
