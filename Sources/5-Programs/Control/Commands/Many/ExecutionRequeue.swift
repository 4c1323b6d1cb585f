internal import ArgumentParser
internal import Client
internal import Messages
internal import Units

struct ExecutionRequeue: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "requeue",
    abstract: "Run finished executions again.",
    discussion: """
      Each new execution is linked to the old one. If the old execution has steps, hosts or children, \
      those that succeeded are normally kept. --dry-run lists what would run, and why. In a terminal, \
      the command asks before it repeats completed parts.

      Examples:
        clusterctl execution requeue 0000000D80001
        clusterctl execution requeue D80001 D80002 --failed --dry-run
        clusterctl execution requeue D80001 --from transform
        clusterctl execution requeue D80001 --done check --note 'false alarm'
        clusterctl execution requeue D80001 --payload '{"month":"2027-03"}'
        clusterctl execution requeue --dead-letters --job report --error 'disk quota'
      """, aliases: ["retry", "rerun"])

  @OptionGroup var global: GlobalOptions
  @OptionGroup var targets: ExecutionTargets
  @OptionGroup var options: OperationOptions
  @Flag(
    name: .customLong("failed"),
    help: "Requeue only the executions that failed or have failed parts.")
  var failedOnly = false
  @Flag(
    help: "When you select with flags such as --job, also requeue the executions that succeeded.")
  var includeCompleted = false
  @Flag(help: "When you select with flags, also requeue the failures that somebody has discarded.")
  var includeDismissed = false
  @Flag(
    help: "Run the version of the job that the execution ran, instead of the newest version.")
  var keepDefinition = false
  @Option(
    help: ArgumentHelp(
      "Use this payload instead, as JSON or @FILE. Requires a single execution.", valueName: "json")
  )
  var payload: String?
  @Option(
    help: ArgumentHelp(
      "Also repeat this step and the steps after it. Write a nested step as OUTER/INNER.",
      valueName: "step"))
  var from: String?
  @Option(
    help: ArgumentHelp(
      "Treat this failed step as done, and continue after it. STEP/#2 names one item, and HOST/STEP "
        + "the step of one host. Repeatable.", valueName: "step"))
  var done: [String] = []
  @Option(help: ArgumentHelp("Why the steps count as done. --done requires it.", valueName: "text"))
  var note = ""
  @Option(
    help: ArgumentHelp(
      "Fail unless the plan still has this fingerprint from --dry-run. Repeat it for each flow.",
      valueName: "hash"))
  var fingerprint: [String] = []
  @Flag(help: "Follow the new execution until it finishes. Requires a single execution.") var wait =
    false

  func validate() throws {
    if from == "" { throw ValidationError("--from requires the name of a step") }
    if done.isEmpty, !note.isEmpty { throw ValidationError("--note has no effect without --done") }
    if !done.isEmpty, targets.executions.isEmpty {
      throw ValidationError("--done requires the ID of an execution")
    }
    if !done.isEmpty, note.isEmpty, !options.dryRun {
      throw ValidationError("--done requires --note: say why the failed step counts as done")
    }
    if wait, targets.executions.count != 1 || options.dryRun {
      throw ValidationError(
        "--wait requires exactly one execution, and cannot be used with --dry-run")
    }
  }

  /// Returns an empty payload if the executions keep their own.
  func newPayload() throws -> Bytes {
    guard let payload else { return [] }
    guard targets.executions.count == 1 else {
      throw Problem(
        "--payload requires exactly one execution", hint: "give the ID of the execution",
        status: .usage)
    }
    return try Payload.replacement(payload)
  }

  func run(on cluster: Cluster) async throws {
    let payload = try newPayload()
    let selection = try await targets.selection(on: cluster)
    guard selection.ids.isEmpty else {
      let isRisky = try await preview(selection.ids, payload: payload, on: cluster)
      let confirmed = try await confirmPlans(
        selection, payload: payload, isRisky: isRisky, on: cluster)
      let answer = try await requeue(
        selection, options.dryRun, payload: payload, confirmed: confirmed, on: cluster)
      if confirmed.isEmpty { Terminal.warn(answer.repetitionWarnings + planWarnings(answer)) }
      guard wait, let id = answer.items.first?.requeuedAs, !id.isEmpty else {
        return try report(answer, on: cluster)
      }
      if confirmed.isEmpty, answer.repeatsWork || !done.isEmpty {
        Terminal.printError(answer.planLines.joined(separator: "\n"))
      }
      let made = try await cluster.execution(id)
      return try await FlowFollower(cluster: cluster, id: id)
        .wait(mayBeFlow: made.state == .blocked || made.children > 0)
    }
    if !targets.flags.host.isEmpty {
      Terminal.printError(
        "note: --host skips flows of steps, and rollouts that stopped early; requeue those by ID")
    }
    try await options.perform(on: cluster, await narrowed(selection, on: cluster)) {
      "requeue \($0)"
    } start: { selection, validateOnly in
      guard let operation = try await requeue(selection, validateOnly, on: cluster).operation else {
        throw Problem(
          "the cluster did not say whether the operation started: see 'clusterctl operation list'",
          status: .software)
      }
      if validateOnly {
        try? await printPlans(matching: selection?.filter ?? "", on: cluster)
      }
      return operation
    }
  }

  private func printPlans(matching filter: String, on cluster: Cluster) async throws {
    var page: ListExecutionsResponse = try await cluster.read(
      Methods.ExecutionService.listExecutions, ListExecutionsRequest(pageSize: 100, filter: filter))
    if case let omitted = page.runsOfMatchingParts, !omitted.isEmpty {
      let ids = omitted.joined(separator: " ")
      Terminal.warn([
        "these runs are skipped, because only a part matches, so requeue them by ID: \(ids)"
      ])
    }
    if failedOnly {
      // Only the node knows whether a completed flow has a failed part.
      let ids = page.executions.requeuedByJob.joined().map(\.id)
      let items = ids.isEmpty ? [] : try await requeue(Selection(ids: ids), true, on: cluster).items
      let failed = Set(items.filter { $0.error == nil }.map(\.execution))
      page.executions.removeAll { !failed.contains($0.id) }
    }
    let scope = page.nextPageToken.isEmpty ? "" : " among the newest 100 matches"
    for runs in page.executions.requeuedByJob where cluster.output == .table {
      Terminal.printError(
        "\(runs[0].job): \(NumberText.count(UInt64(runs.count), "execution"))\(scope)")
      try await cluster.warn(
        before: PreviewRunRequest(requeue: runs[0].id), lead: "\(runs[0].job): ")
    }
    guard let flows = page.requeuedFlows else { return }
    var listed = try await requeue(flows, true, on: cluster)
    listed.items.removeAll { !$0.requeuedBefore.isEmpty }
    let lines = listed.planLines
    let note =
      page.nextPageToken.isEmpty ? [] : ["note: these plans cover only the newest 100 matches"]
    if !lines.isEmpty { Terminal.printError((lines + note).joined(separator: "\n")) }
  }

  /// Completed executions would repeat their work, so a selection by flags includes them only on request.
  var omitsCompleted: Bool {
    let flags = targets.flags
    let asksByFilter = flags.filter?.contains(/(?i)\bstate\s*[=:]\s*["']?completed/) ?? false
    // These flags already decide which states are selected.
    let statesAreChosen = failedOnly || flags.deadLetters || !flags.state.isEmpty
    return !(includeCompleted || asksByFilter || statesAreChosen)
  }

  /// Leaves out completed and dismissed executions unless they were asked for, and reports how many.
  private func narrowed(_ selection: Selection, on cluster: Cluster) async -> Selection {
    var filter = selection.filter
    func count(_ term: String) async -> Operation? {
      // If the filter is invalid, the next call reports that.
      let some = Selection(filter: FilterText.all([selection.filter, term]))
      return try? await requeue(some, true, on: cluster).operation
    }
    if omitsCompleted {
      if let count = await count("state = COMPLETED"), count.total > 0 {
        Terminal.printError(
          "note: skipping \(OperationText.count(count)) in state COMPLETED; use --include-completed to "
            + "requeue completed executions too")
      }
      filter = FilterText.all([filter, "state != COMPLETED"])
    }
    if !includeDismissed, targets.flags.filter?.contains(/\bdismissed\s*[=:]/) != true,
      let count = await count("dismissed = true"), count.total > 0
    {
      Terminal.printError(
        "note: skipping \(OperationText.count(count)) that somebody has discarded; use "
          + "--include-dismissed to requeue those too")
      filter = FilterText.all([filter, "dismissed = false"])
    }
    return Selection(filter: filter)
  }

  /// Prints the node's warnings about the first few executions, and their values in a dry run.
  /// - Returns: whether a rerun would follow a later success or a lost attempt, or overlap another run.
  private func preview(_ ids: [String], payload: Bytes, on cluster: Cluster) async throws -> Bool {
    var codes: [Warning.Code] = []
    for id in ids.prefix(20) {
      let plan = try await cluster.warn(
        before: PreviewRunRequest(request: EnqueueRequest(payload: payload), requeue: id),
        lead: ids.count > 1 ? "\(id): " : "")
      codes += plan.startWarnings.map(\.code)
      guard options.dryRun, !plan.values.isEmpty else { continue }
      Terminal.printError((["rerun of \(id)"] + PlanText.values(plan)).joined(separator: "\n"))
    }
    return !Set(codes).isDisjoint(with: [.laterSuccess, .runOverlaps, .outcomeUnknown])
  }

  /// Asks a user at a terminal before completed parts are repeated.
  /// - Returns: the fingerprints of the plans that were checked.
  private func confirmPlans(
    _ selection: Selection, payload: Bytes, isRisky: Bool, on cluster: Cluster
  ) async throws -> [String] {
    guard !options.dryRun, !options.confirmation.yes, fingerprint.isEmpty, Terminal.isInputTerminal,
      Terminal.isOutputTerminal, Terminal.isErrorTerminal
    else { return [] }
    let listed = try await requeue(selection, true, payload: payload, on: cluster)
    let warnings = planWarnings(listed)
    Terminal.warn(listed.repetitionWarnings + warnings)
    if listed.repeatsWork || !warnings.isEmpty {
      Terminal.printError(listed.planLines.joined(separator: "\n"))
      try options.confirmation.ask(
        listed.repeatsWork ? "repeat parts that have already completed" : "run this plan")
    } else if listed.items.contains(where: {
      $0.plan?.parts.isEmpty == false && $0.requeuedBefore != ""
    }) {
      try options.confirmation.ask("repeat the work of the earlier requeue")
    } else if isRisky {
      try options.confirmation.ask("requeue despite the warning")
    }
    return listed.items.compactMap { $0.plan?.fingerprint }
  }

  private func requeue(
    _ selection: Selection?, _ validateOnly: Bool, payload: Bytes = [], confirmed: [String] = [],
    on cluster: Cluster
  ) async throws -> RequeueExecutionsResponse {
    try await cluster.write(
      Methods.ExecutionService.requeueExecutions,
      RequeueExecutionsRequest(
        selection: selection, keepDefinition: keepDefinition, failedOnly: failedOnly,
        payload: payload, validateOnly: validateOnly, fromStep: from ?? "",
        fingerprints: fingerprint + confirmed, doneSteps: done, note: note))
  }

  private func planWarnings(_ answer: RequeueExecutionsResponse) -> [String] {
    answer.items.flatMap { item in
      let lead = answer.items.count > 1 ? "\(item.execution): " : ""
      return item.plan?.warnings(doneSteps: done, from: "--from").map { lead + $0 } ?? []
    }
  }

  private func report(_ answer: RequeueExecutionsResponse, on cluster: Cluster) throws {
    let footer = options.dryRun || answer.repeatsWork || !done.isEmpty ? answer.planLines : []
    Printer(format: cluster.output).list(answer.items, names: \.requeuedAs, footer: footer) {
      items, _ in
      var table = Table([.init("OLD"), .init("NEW"), .init("NOTE")])
      for item in items {
        var note = item.error?.message ?? ""
        if !item.requeuedBefore.isEmpty {
          note = "already requeued as \(item.requeuedBefore)"
        }
        let new = item.requeuedAs.isEmpty && item.error == nil ? "(dry run)" : item.requeuedAs
        table.add([item.execution, new, note])
      }
      return table
    }
    if !failedOnly, let item = answer.items.last(where: { $0.error != nil }), let error = item.error
    {
      throw Problem("\(item.execution): \(error.message)", code: error.reason, status: .data)
    }
  }
}

extension RequeueExecutionsResponse {
  fileprivate var repeatsWork: Bool {
    items.contains { $0.plan?.parts.contains(where: \.repeatsWork) == true }
  }

  fileprivate var repetitionWarnings: [String] {
    items.filter { !$0.requeuedBefore.isEmpty && $0.error == nil }.map {
      "\($0.execution) was already requeued as \($0.requeuedBefore), whose work this requeue repeats: "
        + "to continue that run, requeue it instead"
    }
  }

  fileprivate var planLines: [String] {
    items.flatMap { item -> [String] in
      guard let plan = item.plan, !plan.parts.isEmpty else { return [] }
      var table = Table([.init("PART"), .init("ACTION"), .init("REASON")])
      for part in plan.parts { table.add([part.title, part.action, plan.explanation(of: part)]) }
      let rest = plan.omittedParts > 0 ? ["and \(plan.omittedParts) more"] : []
      return ["", "plan for \(item.execution) (fingerprint \(plan.fingerprint))"] + table.lines
        + rest
    }
  }
}
