internal import Messages
internal import Units

/// Follows an operation until it finishes, across leader changes. Gives up after `--timeout`, if
/// that was given.
enum OperationWaiter {
  /// How long to keep trying while the cluster does not respond.
  private static let patience = TimeSpan.seconds(30)

  /// Prints the outcome, and throws unless the operation succeeded for every item.
  static func finish(_ operation: Operation, on cluster: Cluster) async throws {
    let ended = try await wait(operation, on: cluster)
    Printer(format: cluster.output).object(ended, name: ended.id) { OperationText.summary(ended) }
    if ended.kind == .requeue, ended.skipped > 0, OperationText.count(ended).contains("execution") {
      Terminal.printError(
        """
        note: an execution is skipped if it is part of another one, such as a step of a flow (requeue \
        the flow instead), if you may not run its job, or if it was requeued or deleted in the meantime
        """)
    }
    if let problem = OperationText.problem(ended) { throw problem }
  }

  private static func wait(_ begun: Operation, on cluster: Cluster) async throws -> Operation {
    guard begun.state == .running else { return begun }
    let id = begun.id
    let next =
      """
      follow it with 'clusterctl operation wait \(id)', or stop it with 'clusterctl operation \
      cancel \(id)'
      """
    Interruption.explain("operation \(id) continues in the cluster\nhint: \(next)")
    Terminal.printError("operation \(id) is running; Ctrl-C does not stop it")
    var line = ProgressLine(ChoiceText.name(begun.kind))
    defer { line.clear() }
    var operation = begun
    let start = TimeText.now()
    var answered = start
    var pause = TimeSpan.milliseconds(20)
    while operation.state == .running {
      line.show(OperationText.progress(operation))
      if let limit = cluster.limit, TimeText.now() - start >= limit {
        throw Problem(
          """
          operation \(id) did not finish within \(TimeText.duration(limit)), and continues in \
          the cluster
          """,
          hint: next,
          status: .tryAgain)
      }
      // Poll, because WaitOperation responds only at the end and reports no progress.
      try await Task.sleep(for: .microseconds(pause.microseconds))
      pause = min(.milliseconds(500), TimeSpan(microseconds: pause.microseconds * 3 / 2))
      do {
        operation = try await cluster.read(
          Methods.OperationService.getOperation, GetOperationRequest(operation: id))
        answered = TimeText.now()
      } catch var problem as Problem {
        if problem.isUnanswered && TimeText.now() - answered < patience { continue }
        problem.hint = "operation \(id) may still be running; \(next)"
        throw problem
      }
    }
    return operation
  }
}
