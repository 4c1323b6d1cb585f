internal import ArgumentParser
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
      let found: Execution? = try? await cluster.read(
        Methods.ExecutionService.getExecution, GetExecutionRequest(execution: id, omitPayload: true)
      )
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
      those that succeeded are not run again. However, everything runs again if all of them succeeded or \
      if you change the payload.

      Examples:
        clusterctl execution requeue 0000000D80001
        clusterctl execution requeue D80001 D80002 --failed --dry-run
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
  @Flag(help: "Follow the new execution until it finishes. Requires a single execution.") var wait =
    false

  func validate() throws {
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
      let answer = try await requeue(selection, options.dryRun, payload: payload, on: cluster)
      guard wait, let id = answer.items.first?.requeuedAs, !id.isEmpty else {
        return try report(answer, on: cluster)
      }
      let made: Execution = try await cluster.read(
        Methods.ExecutionService.getExecution, GetExecutionRequest(execution: id, omitPayload: true)
      )
      return try await FlowFollower(cluster: cluster, id: id)
        .wait(mayBeFlow: made.state == .blocked || made.children > 0)
    }
    try await options.perform(on: cluster, await omittingCompleted(selection, on: cluster)) {
      "requeue \($0)"
    } start: { selection, validateOnly in
      guard let operation = try await requeue(selection, validateOnly, on: cluster).operation else {
        throw Problem(
          "the cluster did not say whether the operation started: see 'clusterctl operation list'",
          status: .software)
      }
      return operation
    }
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

  private func requeue(
    _ selection: Selection?, _ validateOnly: Bool, payload: Bytes = [], on cluster: Cluster
  ) async throws -> RequeueExecutionsResponse {
    try await cluster.write(
      Methods.ExecutionService.requeueExecutions,
      RequeueExecutionsRequest(
        selection: selection, keepDefinition: keepDefinition, failedOnly: failedOnly,
        payload: payload, validateOnly: validateOnly))
  }

  private func report(_ answer: RequeueExecutionsResponse, on cluster: Cluster) throws {
    Printer(format: cluster.output).list(answer.items, names: \.requeuedAs) { items, _ in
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
