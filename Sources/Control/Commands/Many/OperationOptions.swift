internal import ArgumentParser
internal import Messages
internal import Units

/// What all commands that start an operation have in common: count, ask, start, follow.
struct OperationOptions: ParsableArguments {
  @OptionGroup var confirmation: Confirmation
  @Flag(help: "Print what would be touched, and change nothing.") var dryRun = false
  @Flag(help: "Print the operation's id, and do not wait for its end.") var noWait = false

  /// - Parameters:
  ///   - selection: nil for an operation that touches no executions. Ids need no confirmation.
  ///   - action: what it does to a count: `cancel 412 executions`.
  ///   - start: calls the method that answers the operation.
  func perform(
    on cluster: Cluster, _ selection: Selection?, action: (_ count: String) -> String,
    start: (Selection?, _ validateOnly: Bool) async throws -> Operation
  ) async throws {
    var selection = selection
    let printer = Printer(format: cluster.output)
    // Named executions need no count, and the operation says why one of them cannot be touched.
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
        // There is no operation, and so no name.
        if cluster.output == .name { return }
        return printer.object(plan, name: "") {
          [dryRun ? "this would \(what)" : "nothing to do: \(OperationText.count(plan)) match"]
        }
      }
      try confirmation.ask(what)
      if confirmation.yes { Terminal.printError("this will \(what)") }
    }

    let doubt = "the operation may have begun: see clusterctl operation list"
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
      ["operation \(begun.id) began; to follow it: clusterctl operation wait \(begun.id)"]
    }
  }

  /// Leaves out what is created while the question stands, which is no part of the count that the
  /// user agrees to. The time is the cluster's, since this machine's clock may differ.
  private static func pinned(_ filter: String, on cluster: Cluster) async throws -> String {
    let page: ListExecutionsResponse = try await cluster.read(
      Methods.ExecutionService.listExecutions, ListExecutionsRequest(pageSize: 1))
    guard let time = page.executions.first?.createTime else { return filter }
    return FilterText.all([filter, FilterText.term("create_time", TimeText.utc(time), by: "<=")])
  }
}
