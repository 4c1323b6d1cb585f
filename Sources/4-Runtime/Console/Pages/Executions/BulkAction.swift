import Client
import Messages
import Units

/// Reruns, cancels or dismisses many executions, which are either selected or matched by a filter.
enum BulkAction: String, CaseIterable, Sendable {
  case requeue, cancel, discard

  private static let maxTicked = 200

  /// The label of the button for selected rows.
  var verb: String { self == .requeue ? "Run again" : self == .cancel ? "Cancel" : "Dismiss" }

  /// The label of the button for all matching executions.
  var verbForAll: String { self == .requeue ? "Run all again" : verb + " all" }

  /// The title of the form, and the label of its button.
  private var title: String {
    self == .requeue
      ? "Run executions again" : self == .cancel ? "Cancel executions" : "Dismiss failures"
  }

  var link: Link { .executions / "-" / rawValue }

  private var states: [Execution.State] {
    switch self {
    case .requeue: [.failed, .timeout, .expired, .cancelled, .completed]
    case .cancel: [.running, .pending, .delayed, .blocked]
    case .discard: [.failed, .timeout]
    }
  }

  /// Returns whether the action may apply to any execution in the list. Later pages may have other
  /// states, unless the filter selects a state.
  func mayApply(toAnyOf list: ListExecutionsResponse, filter: String) -> Bool {
    if list.executions.contains(where: { states.contains($0.state) }) { return true }
    let terms = FilterText.terms(of: filter)
    return !list.nextPageToken.isEmpty
      && (list.executions.isEmpty || !ExecutionQuery.views.contains { terms.contains($0.term) })
  }

  func matching(_ context: RequestContext) async throws -> Form {
    var form = form(
      [Field("filter", "Filter").required] + (self == .requeue ? [Self.dismissedField] : [])
        + (self == .discard ? [.opened(context)] : []),
      context,
      back: .executions(where: context.input["filter"]))
    if self == .requeue {
      form.about +=
        " It skips one-off commands, parts of flows, and executions that already have a rerun."
    }
    var (typed, skipped) = (TypedSearch(form["filter"]).filter(), HTML())
    let includesDismissed = form.values.flag(Self.dismissedField.name)
    // An invalid filter is reported by the preview below.
    if self == .requeue, !typed.isEmpty, !includesDismissed,
      case let some = Selection(filter: FilterText.all([typed, "dismissed = true"])),
      let count = try? await start(some, form.values, isDryRun: true, context), count.total > 0
    {
      typed = FilterText.all([typed, "dismissed = false"])
      skipped =
        "<li>\(if: count.counting, "at least ")\(count.total.grouped) dismissed (skipped)</li>"
    }
    // An empty filter must stay empty, so that the node rejects it.
    let spares = self == .requeue && leavesOut(.completed, form.values) && !typed.isEmpty
    let filter = FilterText.all([typed, spares ? "state != COMPLETED" : ""])
    form.command = command([], form.values).option("filter", filter)
    try await form.tryOut(context) { values in
      let total = try await start(Selection(filter: filter), values, isDryRun: true, context)
      var parts = [skipped]
      var rest = total.total
      for state in states where rest > 0 && !total.counting || leavesOut(state, values) {
        let selection = Selection(filter: FilterText.all([typed, "state = " + state.word]))
        let count = try await start(selection, values, isDryRun: true, context)
        rest -= min(rest, count.total)
        parts.append(part(count, state, values))
      }
      guard self == .requeue, let newest = try? await context.executions(filter, maximum: 100)
      else {
        return summary(total, parts)
      }
      var jobs = await byJob(newest.executions.requeuedByJob, context)
      if case let omitted = newest.runsOfMatchingParts, !omitted.isEmpty {
        let links = HTML(omitted.map { .execution($0) }, separator: ", ")
        let advice = "To run them again, tick their parts in the list."
        jobs += .callout(
          .warning, "These runs are skipped, because only a part matches: \(links). \(advice)")
      }
      let scope: HTML = newest.nextPageToken.isEmpty ? "" : "<p>Among the newest 100 matches:</p>"
      guard let flows = newest.requeuedFlows else { return summary(total, parts) + scope + jobs }
      let plans = try? await context.requeuePreview(request(flows, values), skipsRequeued: true)
      return "\(summary(total, parts))\(scope)\(jobs)\(plans)"
    }
    return form.submits(title) { values in
      let opened = self == .discard && !filter.isEmpty ? values.openedTime : nil
      let filter = FilterText.all([
        filter, opened.map { FilterText.term("end_time", $0.description, "<") } ?? "",
      ])
      let operation = try await start(Selection(filter: filter), values, isDryRun: false, context)
      return .done("", at: .operation(operation.id))
    }
  }

  func ticked(_ context: RequestContext) async throws -> Form {
    let ids = context.input.ticked("id")
    guard (1...BulkAction.maxTicked).contains(ids.count) else {
      var form = Form(title, [], context, back: .executions)
      form.about = "Select between 1 and \(BulkAction.maxTicked) executions in the list."
      return form
    }
    var found: [Execution] = []
    for id in ids {
      if let one = try await context.executionIfStored(id) { found.append(one) }
    }
    let missing = ids.count - found.count
    for (index, part) in found.enumerated().reversed() where self == .requeue && !part.run.isEmpty {
      guard !found.contains(where: { $0.id == part.run }) else { continue }
      if let run = try await context.executionIfStored(part.run) { found[index] = run }
    }
    let runs = Set(ids + found.map(\.id))
    // A run stands for its parts. Naming them too would kill a cleanup step, or fail the rerun.
    found.removeAll { self != .discard && (runs.contains($0.parent) || runs.contains($0.run)) }
    var form = form(self == .requeue ? [SeenReruns.field(found)] : [], context, back: .executions)
    let chosen = found.filter { !leavesOut($0.state, form.values) }
    // The node skips executions that it cannot cancel or dismiss, and a resubmitted form must send
    // the same IDs.
    let selection = Selection(ids: (self == .requeue ? chosen : found).map(\.id))
    let hasFlows = self == .requeue && chosen.contains(where: \.mayHaveParts)
    if !chosen.isEmpty { form.command = command(chosen.map(\.id), form.values) }
    try await form.tryOut(context) { values in
      var total =
        chosen.isEmpty ? Operation() : try await start(selection, values, isDryRun: true, context)
      let again = self == .requeue ? chosen.count { !$0.requeuedAs.isEmpty } : 0
      if again > 0 {
        total.warnings.append(
          "\(again.of("execution")) already had a rerun and will run once more.")
      }
      if missing > 0 {
        total.warnings.append("\(missing.of("selected execution")) could not be found.")
      }
      let parts = (BulkAction.cancel.states + BulkAction.requeue.states).map { state in
        part(Operation(total: UInt64(found.count { $0.state == state })), state, values)
      }
      var table = Table("ticked", ["State", "Job", "Execution"])
      for one in chosen {
        table.add(one.id, [one.badge, .text(one.job), .line(.execution(one.id), one.indexInFlow)])
      }
      let plans: HTML = hasFlows ? try await context.requeuePreview(request(selection, values)) : ""
      let jobs: HTML = self == .requeue ? await byJob(chosen.byJob, context) : ""
      return summary(total, parts) + jobs + (table.isEmpty ? "" : table.html) + plans
    }
    return form.submits(title) { [found] values in
      guard !selection.ids.isEmpty else {
        throw Failure.field(
          self == .requeue ? "completed" : "id", .fieldInvalid,
          "the action applies to none of the selected executions")
      }
      func outcome(_ done: Int) -> Form.Outcome {
        let past = self == .requeue ? "Reran" : self == .cancel ? "Cancelled" : "Dismissed"
        return .done("\(past) \(done) of \(ids.count.of("selected execution")).", at: .executions)
      }
      guard self == .requeue else {
        return outcome(Int(try await start(selection, values, isDryRun: false, context).done))
      }
      return try await SeenReruns.requeue(request(selection, values), of: found, context) {
        outcome($0.count)
      }
    }
  }

  private static let dismissedField = Field("dismissed", "Include dismissed failures", .checkbox)

  /// Returns each job's number of reruns, with the node's warnings about its newest one.
  private func byJob(_ jobs: [[Execution]], _ context: RequestContext) async -> HTML {
    var table = Table("jobs", ["Job", "Reruns", .init("Warnings", .wide)])
    for runs in jobs {
      let newest = PreviewRunRequest(requeue: runs.map(\.id).max() ?? "")
      let warnings = await context.situation(of: newest).startWarnings.map {
        "<p>\($0.html)</p>" as HTML
      }
      table.add(runs[0].job, [.job(runs[0].job), .text(runs.count.grouped), HTML(warnings)])
    }
    return table.isEmpty ? "" : table.html
  }

  private func form(_ fields: [Field], _ context: RequestContext, back: Link) -> Form {
    let options = [
      Field(
        "completed", "Include completed executions", .checkbox,
        hint: "They will repeat their work and publish their events again."),
      ExecutionDefinition.keepField,
    ]
    var form = Form(title, fields + (self == .requeue ? options : []), context, back: back)
    form.destroys = self == .cancel
    form.about =
      switch self {
      case .requeue:
        """
        Creates a new execution, with a full set of retries, for each execution that did not \
        succeed.
        """
      case .cancel:
        """
        Waiting executions are cancelled immediately. Running processes receive SIGTERM, \
        followed by SIGKILL if they do not exit. A filter for waiting or blocked executions spares \
        the flows in which a part has started.
        """
      case .discard:
        """
        Dismiss a failure if nobody has to run it again. It stays in the history. A job whose last \
        run failed stays failing, and its incident stays open, until a run succeeds.
        """
      }
    return form
  }

  private func leavesOut(_ state: Execution.State, _ values: FormValues) -> Bool {
    !states.contains(state) || state == .completed && !values.flag("completed")
  }

  private func part(_ count: Operation, _ state: Execution.State, _ values: FormValues) -> HTML {
    guard count.total > 0 else { return "" }
    return """
      <li>\(if: count.counting, "at least ")\(count.total.grouped) \
      \(Badge.html(state))\(if: leavesOut(state, values), " (skipped)")</li>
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
        .flag("include-dismissed", if: ids.isEmpty && values.flag(Self.dismissedField.name))
        .flag("keep-definition", if: values.flag("keep_definition"))
    case .cancel: CLICommand(noun: "execution", "cancel", ids)
    case .discard: CLICommand(noun: "execution", "discard", ids)
    }
  }

  private func request(_ selection: Selection, _ values: FormValues, isDryRun: Bool = false)
    -> RequeueExecutionsRequest
  {
    RequeueExecutionsRequest(
      selection: selection, keepDefinition: values.flag("keep_definition"), validateOnly: isDryRun)
  }

  private func start(
    _ selection: Selection, _ values: FormValues, isDryRun: Bool, _ context: RequestContext
  )
    async throws -> Operation
  {
    switch self {
    case .requeue:
      let answer: RequeueExecutionsResponse = try await context.write(
        Methods.ExecutionService.requeueExecutions,
        request(selection, values, isDryRun: isDryRun))
      return answer.operation ?? Operation(total: answer.wouldTouch)
    case .cancel:
      return try await context.write(
        Methods.ExecutionService.cancelExecutions,
        CancelExecutionsRequest(selection: selection, validateOnly: isDryRun))
    case .discard:
      return try await context.write(
        Methods.ExecutionService.discardExecutions,
        DiscardExecutionsRequest(selection: selection, validateOnly: isDryRun))
    }
  }
}
