internal import ArgumentParser
internal import Messages
internal import Units

/// The flags and steps shared by all commands that start an operation: count, confirm, start and
/// follow.
struct OperationOptions: ParsableArguments {
  @OptionGroup var confirmation: Confirmation
  @Flag(help: "Show what would be affected without changing anything.") var dryRun = false
  @Flag(help: "Print the operation's ID instead of waiting for it to finish.") var noWait = false

  /// - Parameters:
  ///   - selection: nil if the operation affects no executions. Ids need no confirmation.
  ///   - action: describes the operation for a count, as in `cancel 412 executions`.
  ///   - start: calls the method that returns the operation.
  func perform(
    on cluster: Cluster, _ selection: Selection?, action: (_ count: String) -> String,
    start: (Selection?, _ validateOnly: Bool) async throws -> Operation
  ) async throws {
    var selection = selection
    let printer = Printer(format: cluster.output)
    // Named executions need no count, and the operation reports any that it cannot handle.
    if dryRun || selection?.ids.isEmpty ?? true {
      if !dryRun, !confirmation.yes, let filter = selection?.filter {
        selection?.filter = try await OperationOptions.pinned(filter, on: cluster)
      }
      let plan: Operation
      do {
        plan = try await start(selection, true)
      } catch let problem as Problem {
        throw problem.showing(filter: selection?.filter ?? "")
      }
      let what = action(OperationText.count(plan))
      if dryRun || plan.total == 0 && !plan.counting {
        // No operation was created, so there is no id to print.
        if cluster.output == .name { return }
        return printer.object(plan, name: "") {
          [dryRun ? "this would \(what)" : "nothing to do: \(OperationText.count(plan)) match"]
        }
      }
      try confirmation.ask(what)
      if confirmation.yes { Terminal.printError("this will \(what)") }
    }

    let doubt = "the operation may have started; see 'clusterctl operation list'"
    Interruption.explain(doubt)
    let begun: Operation
    do {
      begun = try await start(selection, false)
    } catch var problem as Problem where problem.isUnanswered {
      problem.hint = doubt
      throw problem
    }
    guard noWait, begun.state == .running else {
      return try await OperationWaiter.finish(begun, on: cluster)
    }
    printer.object(begun, name: begun.id) {
      ["operation \(begun.id) started; to follow it, use 'clusterctl operation wait \(begun.id)'"]
    }
  }

  /// Excludes executions that are created while the prompt is open, because the user has not agreed
  /// to them. The time comes from the cluster, since this machine's clock may differ.
  private static func pinned(_ filter: String, on cluster: Cluster) async throws -> String {
    let page: ListExecutionsResponse = try await cluster.read(
      Methods.ExecutionService.listExecutions, ListExecutionsRequest(pageSize: 1))
    guard let time = page.executions.first?.createTime else { return filter }
    return FilterText.all([filter, FilterText.term("create_time", TimeText.utc(time), by: "<=")])
  }
}
