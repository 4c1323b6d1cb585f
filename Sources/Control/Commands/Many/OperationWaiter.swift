internal import Messages
internal import Units

/// Follows an operation to its end, through changes of the leader. Gives up after `--timeout`, if
/// that was given.
enum OperationWaiter {
  /// How long the cluster may be without an answer.
  private static let patience = TimeSpan.seconds(30)

  /// Prints how it ended, and throws unless all went well.
  static func finish(_ operation: Operation, on cluster: Cluster) async throws {
    let ended = try await wait(operation, on: cluster)
    Printer(format: cluster.output).object(ended, name: ended.id) { OperationText.summary(ended) }
    if let problem = OperationText.problem(ended) { throw problem }
  }

  private static func wait(_ begun: Operation, on cluster: Cluster) async throws -> Operation {
    guard begun.state == .running else { return begun }
    let id = begun.id
    let next =
      "to follow it: clusterctl operation wait \(id); to stop it: clusterctl operation cancel \(id)"
    Interruption.explain("operation \(id) goes on in the cluster\nhint: \(next)")
    Terminal.printError("operation \(id) runs; Ctrl-C leaves it running")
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
          "operation \(id) has not ended within \(TimeText.duration(limit)), and goes on",
          hint: next,
          status: .tryAgain)
      }
      // WaitOperation would answer only at the end, without the progress on the way.
      try await Task.sleep(for: .microseconds(pause.microseconds))
      pause = min(.milliseconds(500), TimeSpan(microseconds: pause.microseconds * 3 / 2))
      do {
        operation = try await cluster.read(
          Methods.OperationService.getOperation, GetOperationRequest(operation: id))
        answered = TimeText.now()
      } catch var problem as Problem {
        if problem.isUnanswered && TimeText.now() - answered < patience { continue }
        problem.hint = "operation \(id) may go on; \(next)"
        throw problem
      }
    }
    return operation
  }
}
