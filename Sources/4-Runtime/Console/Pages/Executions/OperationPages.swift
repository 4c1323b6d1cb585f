import Messages
import Units

/// `/operations`: long-running bulk actions on executions or events.
enum OperationPages {
  static func list(_ context: RequestContext) async throws -> Page {
    var listing = Listing(context, searching: "subject")
    let list: ListOperationsResponse = try await listing.read(
      Methods.OperationService.listOperations,
      ListOperationsRequest(pageToken: listing.pageToken, filter: listing.filter), context)
    let nothing = listing.nothing(
      "operation", otherwise: "No operations yet. Bulk actions, backfills and replays appear here.")
    return Page(
      "Operations",
      [
        .heading("Operations"), listing.box(example: "state = RUNNING AND kind = REQUEUE"),
        table(list.operations).html(ifEmpty: nothing), listing.pager(list.nextPageToken),
      ])
  }

  static func table(_ operations: [Operation]) -> Table {
    var table = Table(
      "operations",
      [
        "State", "Operation", .init("Description", .wide), "Progress", .init("Started by", .minor),
        "Started",
      ])
    for operation in operations {
      table.add(
        operation.id,
        [
          badge(operation), .id(operation.id, .operation(operation.id)),
          purpose(operation), progress(operation),
          .person(operation.creator),
          .time(operation.createTime),
        ])
    }
    return table
  }

  static func one(_ context: RequestContext) async throws -> Page {
    let operation = try await find(context)
    let isRunning = operation.state == .running
    let filter = operation.selection?.filter ?? ""
    // An operation on the dead letters of executions has no subject.
    let consumer = [.requeue, .discard].contains(operation.kind) ? operation.subject : ""
    let isOnEvents = operation.kind == .replay || !consumer.isEmpty
    let errors = ([operation.error].compactMap { $0 } + operation.itemErrors).map(\.message)
    let verdict: HTML = """
      <p class="verdict" data-state="\(operation.state.word)">\(badge(operation)) \
      \(progress(operation))</p>
      """
    return Page(
      "Operation: \(DisplayName.of(operation.shownState))", refresh: isRunning ? 1 : 5,
      [
        .heading(
          .title("Operation", .operations, id: operation.id),
          about: purpose(operation),
          actions: (isRunning ? [context.post("Stop", .operation(operation.id) / "stop")] : [])
            + backfillActions(operation, context)),
        verdict, .warnings(errors),
        .facts([
          ("Consumer", .link(consumer, .consumer(consumer))),
          (
            "Filter",
            isOnEvents
              ? .code(filter)
              : filter.isEmpty ? "" : .link(markup: .code(filter), .executions(where: filter))
          ),
          (
            "Runs",
            operation.kind == .backfill
              ? .link("View all", .executions(where: operation.runsFilter)) : nil
          ),
          ("Reruns", operation.shownState == "QUEUED" && !isOnEvents ? reruns(of: operation) : nil),
          ("Unfinished", .nonzero(operation.liveRuns)),
          ("Skipped", .nonzero(operation.skipped)),
          ("Failed", .nonzero(operation.failed)),
          (
            "Time remaining",
            isRunning && operation.kind != .backfill ? .duration(operation.estimate) : nil
          ),
          ("Started", "\(HTML.time(operation.createTime)) by \(HTML.person(operation.creator))"),
          ("Finished", .time(operation.endTime)), ("Stopped by", .person(operation.cancelledBy)),
        ]),
        failedRuns(of: operation),
      ])
  }

  private static func badge(_ operation: Operation) -> HTML {
    Badge.html(state: operation.shownState)
  }

  private static func reruns(of requeue: Operation) -> HTML {
    let start = "create_time >= \"\(requeue.createTime ?? .epoch)\""
    let filter = FilterText.all([FilterText.term("creator", requeue.creator), start])
    return .link("See how they end", .executions(where: filter))
  }

  private static func backfillActions(_ backfill: Operation, _ context: RequestContext) -> [HTML] {
    var actions: [HTML] = []
    if backfill.kind == .backfill,
      backfill.failed > backfill.failedRuns.count(where: { $0.completedAs != "" })
    {
      let rerun = BulkAction.requeue.link.with("filter", backfill.runsFilter)
      actions.append(context.button("Run failed runs again…", rerun, isMain: true))
    }
    let path = backfill.subject.split(separator: "/").map(String.init)
    if let range = backfill.remainingRange, path.count == 2 {
      let form = (Link.schedule(path[0], path[1]) / "backfill")
        .with("range.start_time", FormValues.text(of: range.startTime))
        .with("range.end_time", FormValues.text(of: range.endTime))
        .with("stop_on_failure", backfill.error?.reason == "RUNS_FAILED" ? "true" : "")
        .with("again", backfill.again ? "true" : "")
      let owed = Link.schedule(path[0], path[1]) / "run-days"
      actions.append(
        context.button("Resume…", backfill.owedOnly ? owed : form, isMain: actions.isEmpty))
    }
    return actions
  }

  private static func failedRuns(of backfill: Operation) -> HTML {
    var table = Table("failed-runs", ["State", "Scheduled for", "Execution", "Completed by rerun"])
    for run in backfill.failedRuns {
      table.add(
        run.execution,
        [
          Badge.html(Execution.State(protoName: run.state) ?? .failed), .time(run.dueTime),
          .execution(run.execution),
          run.completedAs.isEmpty ? "" : .execution(run.completedAs),
        ])
    }
    return table.isEmpty ? "" : table.html
  }

  static func stop(_ context: RequestContext) async throws -> Form {
    let operation = try await find(context)
    var form = Form("Stop operation", [], context, back: .operation(operation.id))
    form.about = "\(purpose(operation)). Work that is already done is not rolled back."
    form.command = CLICommand("operation cancel", operation.id)
    return form.submits(
      "Stop", done: "Operation stopped. Work that was already done is not rolled back."
    ) { _ in
      try await context.perform(
        Methods.OperationService.cancelOperation, CancelOperationRequest(operation: operation.id))
    }
  }

  private static func find(_ context: RequestContext) async throws -> Operation {
    try await context.read(
      Methods.OperationService.getOperation, GetOperationRequest(operation: context.name))
  }

  private static func purpose(_ operation: Operation) -> HTML {
    guard operation.kind == .backfill, let range = operation.range else {
      return .excerpt(operation.description, bytes: 1_000)
    }
    return """
      Backfill \(operation.subject) from \(HTML.time(range.startTime)) until \
      \(HTML.time(range.endTime))
      """
  }

  private static func progress(_ operation: Operation) -> HTML {
    if operation.counting { return "Counting: \(operation.total.grouped) so far" }
    let bar = HTML.progress(
      operation.done + operation.skipped + operation.failed, of: operation.total)
    let count: HTML = "\(operation.done.grouped) of \(operation.total.grouped)"
    return operation.state == .running ? "\(bar) \(count)" : count
  }
}

extension Operation {
  /// A requeue or a replay only starts work, which may still fail.
  fileprivate var shownState: String {
    state == .succeeded && [.requeue, .replay].contains(kind) ? "QUEUED" : state.word
  }

  /// The filter for the runs of a backfill.
  fileprivate var runsFilter: String { FilterText.term("backfill", id) }
}
