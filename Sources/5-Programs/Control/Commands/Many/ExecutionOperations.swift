internal import ArgumentParser
internal import Client
internal import Messages
internal import Units

/// The executions that a command acts on, either named by id or selected by flags.
struct ExecutionTargets: ParsableArguments {
  @Argument(help: ExecutionID.help, completion: Completion.executions) var executions: [String] = []
  @OptionGroup(title: "Selection") var flags: ExecutionSelection

  func selection(on cluster: Cluster) async throws -> Selection {
    guard executions.isEmpty != flags.isEmpty else {
      throw Problem(
        executions.isEmpty
          ? "no executions were specified"
          : "execution IDs and selection flags cannot be used together",
        hint: "give either execution IDs, or flags such as --job, --state and --since",
        status: .usage)
    }
    if executions.isEmpty {
      return Selection(filter: try await flags.operationFilter(on: cluster))
    }
    var ids: [String] = []
    for text in executions { ids.append(try await ExecutionID.resolve(text, on: cluster)) }
    return Selection(ids: ids)
  }
}

struct ExecutionCancel: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "cancel",
    abstract: "Cancel waiting or running executions.",
    discussion: """
      A waiting execution is cancelled immediately. A running execution is stopped by its \
      worker.

      Examples:
        clusterctl execution cancel 0000000D80001
        clusterctl execution cancel report --reason 'wrong month'
        clusterctl execution cancel --job report --state pending --since 1h --yes
      """)

  @OptionGroup var global: GlobalOptions
  @OptionGroup var targets: ExecutionTargets
  @OptionGroup var options: OperationOptions
  @Option(
    name: .reason,
    help: ArgumentHelp("The reason, which is stored with the execution.", valueName: "text"))
  var reason = ""
  @Option(
    help: ArgumentHelp(
      "The time between SIGTERM and SIGKILL; 0s kills immediately. Default: the job's setting.",
      valueName: "duration"))
  var grace: String?

  func run(on cluster: Cluster) async throws {
    let grace = try grace.map { try DurationText.read($0, "--grace") }
    let selection = try await targets.selection(on: cluster)
    if selection.ids.count == 1 && !options.dryRun {
      return try await cancel(selection.ids[0], grace: grace, on: cluster)
    }
    try await options.perform(on: cluster, selection) {
      "cancel \($0)"
    } start: { selection, validateOnly in
      try await cluster.write(
        Methods.ExecutionService.cancelExecutions,
        CancelExecutionsRequest(
          selection: selection, reason: reason, grace: grace, validateOnly: validateOnly))
    }
  }

  private func cancel(_ id: String, grace: TimeSpan?, on cluster: Cluster) async throws {
    let state: Execution
    do {
      state = try await cluster.write(
        Methods.ExecutionService.cancelExecution,
        CancelExecutionRequest(execution: id, reason: reason, grace: grace))
    } catch var problem as Problem where problem.code.hasSuffix("EXECUTION_TERMINAL") {
      // The cluster gives the same error for a finished execution and for one that no longer exists.
      let found = try? await cluster.execution(id)
      if let name = found?.state.protoName {
        problem.message = "execution \(id) has already finished with state \(name)"
      }
      throw problem
    }
    Printer(format: cluster.output).object(state, name: state.id) {
      state.cancelling
        ? [
          "execution \(state.id) is being cancelled"
            + (state.worker.isEmpty ? "" : " by \(state.worker)")
        ]
        : ["execution \(state.id) \(state.state.protoName ?? "")"]
    }
    await CleanupReport.print(for: state, on: cluster)
  }
}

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
    name: [.customLong("failed"), .long],
    help: "Requeue only the executions that failed or have failed parts.")
  var failedOnly = false
  @Flag(
    help: "When you select with flags such as --job, also requeue the executions that succeeded.")
  var includeCompleted = false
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
      let confirmed = try await confirmPlans(selection, payload: payload, on: cluster)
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
    try await options.perform(on: cluster, await omittingCompleted(selection, on: cluster)) {
      "requeue \($0)"
    } start: { selection, validateOnly in
      guard let operation = try await requeue(selection, validateOnly, on: cluster).operation else {
        throw Problem(
          "the cluster did not say whether the operation started: see 'clusterctl operation list'",
          status: .software)
      }
      if validateOnly, operation.total > 0 {
        try? await printPlans(matching: selection?.filter ?? "", on: cluster)
      }
      return operation
    }
  }

  private func printPlans(matching filter: String, on cluster: Cluster) async throws {
    let page: ListExecutionsResponse = try await cluster.read(
      Methods.ExecutionService.listExecutions, ListExecutionsRequest(pageSize: 100, filter: filter))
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

  /// Narrows the selection if `omitsCompleted`, and reports how many executions that skips.
  private func omittingCompleted(_ selection: Selection, on cluster: Cluster) async -> Selection {
    guard omitsCompleted else { return selection }
    let completed = Selection(filter: FilterText.all([selection.filter, "state = COMPLETED"]))
    // If the filter is invalid, the next call reports that.
    if let count = try? await requeue(completed, true, on: cluster).operation, count.total > 0 {
      Terminal.printError(
        "note: skipping \(OperationText.count(count)) in state COMPLETED; use --include-completed to "
          + "requeue completed executions too")
    }
    return Selection(filter: FilterText.all([selection.filter, "state != COMPLETED"]))
  }

  /// Asks a user at a terminal before completed parts are repeated.
  /// - Returns: the fingerprints of the plans that were checked.
  private func confirmPlans(_ selection: Selection, payload: Bytes, on cluster: Cluster)
    async throws -> [String]
  {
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

struct ExecutionDiscard: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "discard",
    abstract: "Take executions off the dead-letter list without deleting them.",
    discussion: """
      Examples:
        clusterctl execution discard 0000000D80001
        clusterctl execution discard --job report --until 7d --yes
      """)

  @OptionGroup var global: GlobalOptions
  @OptionGroup var targets: ExecutionTargets
  @OptionGroup var options: OperationOptions

  func run(on cluster: Cluster) async throws {
    try await options.perform(on: cluster, targets.selection(on: cluster)) {
      "discard \($0)"
    } start: { selection, validateOnly in
      try await cluster.write(
        Methods.ExecutionService.discardExecutions,
        DiscardExecutionsRequest(selection: selection, validateOnly: validateOnly))
    }
  }
}
