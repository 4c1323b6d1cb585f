import Messages
import Units

/// Requeues, cancels or discards many executions: those that a filter matches, or ticked ones.
enum BulkAction: String, CaseIterable, Sendable {
  case requeue, cancel, discard

  private static let maxTicked = 200

  var verb: String { rawValue.prefix(1).uppercased() + rawValue.dropFirst() }
  var link: Link { .executions / "-" / rawValue }

  private var states: [Execution.State] {
    switch self {
    case .requeue: [.failed, .timeout, .expired, .cancelled, .completed]
    case .cancel: [.running, .pending, .delayed, .blocked]
    case .discard: [.failed, .timeout]
    }
  }

  /// Later pages may have other states than this one, unless the filter asks for a state.
  func mayApply(toAnyOf list: ListExecutionsResponse, filter: String) -> Bool {
    if list.executions.contains(where: { states.contains($0.state) }) { return true }
    let terms = FilterText.terms(of: filter)
    return !list.nextPageToken.isEmpty
      && (list.executions.isEmpty || !ExecutionQuery.views.contains { terms.contains($0.term) })
  }

  func matching(_ visit: RequestContext) async throws -> Form {
    var form = form(
      [Field("filter", "Filter").required], visit, back: .executions(where: visit.input["filter"]))
    if self == .requeue { form.about += " Those that were requeued before are left out." }
    let typed = TypedSearch(form["filter"]).filter()
    // An empty filter stays empty, so that the node refuses it.
    let spares = self == .requeue && leavesOut(.completed, form.values) && !typed.isEmpty
    let filter = FilterText.all([typed, spares ? "state != COMPLETED" : ""])
    form.command = command([], form.values).option("filter", filter)
    try await form.tryOut(visit) { values in
      let total = try await start(Selection(filter: filter), values, isDryRun: true, visit)
      var parts: [HTML] = []
      var rest = total.total
      for state in states where rest > 0 && !total.counting || leavesOut(state, values) {
        let selection = Selection(filter: FilterText.all([typed, "state = " + state.word]))
        let count = try await start(selection, values, isDryRun: true, visit)
        rest -= min(rest, count.total)
        parts.append(part(count, state, values))
      }
      return summary(total, parts)
    }
    return form.submits(verb + " them") { values in
      let operation = try await start(Selection(filter: filter), values, isDryRun: false, visit)
      return .done("", at: .operation(operation.id))
    }
  }

  func ticked(_ visit: RequestContext) async throws -> Form {
    let ids = visit.input.ticked("id")
    guard (1...BulkAction.maxTicked).contains(ids.count) else {
      var form = Form(verb + " executions", [], visit, back: .executions)
      form.about = "Tick 1 to \(BulkAction.maxTicked) rows of the list."
      return form
    }
    var found: [Execution] = []
    for id in ids {
      let one: Execution? = try await visit.readIfServed(
        Methods.ExecutionService.getExecution, GetExecutionRequest(execution: id, omitPayload: true)
      )
      if let one { found.append(one) }
    }
    var form = form([], visit, back: .executions)
    let chosen = found.filter { !leavesOut($0.state, form.values) }
    // The node skips what it cannot cancel or discard, and a repeated form has to send the same ids.
    let selection = Selection(ids: (self == .requeue ? chosen : found).map(\.id))
    if !chosen.isEmpty { form.command = command(chosen.map(\.id), form.values) }
    try await form.tryOut(visit) { values in
      var total =
        chosen.isEmpty ? Operation() : try await start(selection, values, isDryRun: true, visit)
      let again = self == .requeue ? chosen.count { !$0.requeuedAs.isEmpty } : 0
      if again > 0 { total.warnings.append("Requeued before, and would run once more: \(again).") }
      if found.count < ids.count { total.warnings.append("Gone: \(ids.count - found.count).") }
      let parts = (BulkAction.cancel.states + BulkAction.requeue.states).map { state in
        part(Operation(total: UInt64(found.count { $0.state == state })), state, values)
      }
      var table = Table("ticked", ["State", "Job", "Execution"])
      for one in chosen { table.add(one.id, [one.badge, .text(one.job), .execution(one.id)]) }
      return summary(total, parts) + (table.isEmpty ? "" : table.html)
    }
    return form.submits(verb + " them") { values in
      guard !selection.ids.isEmpty else {
        throw Failure.field(
          self == .requeue ? "completed" : "id", .fieldInvalid, "all ticked rows are left out")
      }
      let done = try await start(selection, values, isDryRun: false, visit).done
      let past = self == .requeue ? "Requeued" : self == .cancel ? "Cancelled" : "Discarded"
      return .done("\(past) \(done) of \(ids.count.of("ticked execution")).", at: .executions)
    }
  }

  private func form(_ fields: [Field], _ visit: RequestContext, back: Link) -> Form {
    let options = [
      Field(
        "completed", "Also those that completed", .checkbox,
        hint: "They do their work and publish their events once more."),
      Field("keep_definition", "Use the jobs as they were then, not as they are", .checkbox),
    ]
    var form = Form(
      verb + (self == .discard ? " dead letters" : " executions"),
      fields + (self == .requeue ? options : []), visit, back: back)
    form.destroys = self == .cancel
    form.about =
      switch self {
      case .requeue: "Each that has ended without success gets a new execution with all its tries."
      case .cancel:
        "Those that wait end at once. Running handlers get SIGTERM, and SIGKILL if they do not end."
      case .discard:
        "They leave the list of dead letters and the overview, and stay as ended executions."
      }
    return form
  }

  private func leavesOut(_ state: Execution.State, _ values: FormValues) -> Bool {
    !states.contains(state) || state == .completed && !values.flag("completed")
  }

  private func part(_ count: Operation, _ state: Execution.State, _ values: FormValues) -> HTML {
    guard count.total > 0 else { return "" }
    return """
      <li>\(if: count.counting, "at least ")\(count.total.grouped) \(Badge.html(state))\
      \(if: leavesOut(state, values), " left out")</li>
      """
  }

  private func summary(_ count: Operation, _ parts: [HTML]) -> HTML {
    """
    <p class="count">\(if: count.counting, "At least ")\(count.total.of("execution"))</p>\
    <ul class="by-state">\(parts)</ul>\(HTML.warnings(count.warnings))
    """
  }

  private func command(_ ids: [String], _ values: FormValues) -> CLICommand {
    switch self {
    case .requeue:
      CLICommand(noun: "execution", "requeue", ids)
        .flag("include-completed", if: ids.isEmpty && values.flag("completed"))
        .flag("keep-definition", if: values.flag("keep_definition"))
    case .cancel: CLICommand(noun: "execution", "cancel", ids)
    case .discard: CLICommand(noun: "execution", "discard", ids)
    }
  }

  private func start(
    _ selection: Selection, _ values: FormValues, isDryRun: Bool, _ visit: RequestContext
  )
    async throws -> Operation
  {
    switch self {
    case .requeue:
      let answer: RequeueExecutionsResponse = try await visit.write(
        Methods.ExecutionService.requeueExecutions,
        RequeueExecutionsRequest(
          selection: selection, keepDefinition: values.flag("keep_definition"),
          validateOnly: isDryRun))
      var byIDs = Operation(total: answer.wouldTouch)
      byIDs.done = UInt64(answer.items.count { !$0.requeuedAs.isEmpty })
      return answer.operation ?? byIDs
    case .cancel:
      return try await visit.write(
        Methods.ExecutionService.cancelExecutions,
        CancelExecutionsRequest(selection: selection, validateOnly: isDryRun))
    case .discard:
      return try await visit.write(
        Methods.ExecutionService.discardExecutions,
        DiscardExecutionsRequest(selection: selection, validateOnly: isDryRun))
    }
  }
}
