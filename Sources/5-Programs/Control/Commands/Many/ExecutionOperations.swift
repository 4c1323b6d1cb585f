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
