internal import Messages
internal import Units

/// Waits for an execution that may not have started, and reports why it is waiting. Gives up after
/// `--timeout`, if that was given.
enum ExecutionWaiter {
  /// Returns the result of `body`, and meanwhile reports on standard error why the execution is
  /// waiting.
  static func wait<Value: Sendable>(
    for execution: String, on cluster: Cluster, except silent: Waiting.Reason = .unspecified,
    _ body: @escaping @Sendable () async throws -> Value
  ) async throws -> Value {
    try await withThrowingTaskGroup(of: Value?.self) { group in
      group.addTask { try await body() }
      group.addTask {
        try await explain(execution, on: cluster, except: silent)
        return nil
      }
      if let limit = cluster.limit {
        group.addTask {
          try await Task.sleep(for: .microseconds(limit.microseconds))
          throw Problem(
            """
            execution \(execution) did not finish within \(TimeText.duration(limit)), and \
            continues in the cluster
            """,
            hint: "follow it with 'clusterctl logs \(execution) --follow', or cancel it",
            status: .tryAgain)
        }
      }
      defer { group.cancelAll() }
      while let value = try await group.next() {
        if let value { return value }
      }
      throw CancellationError()
    }
  }

  /// Polls after a second and then at growing intervals, since a retry may wait too. Reports a
  /// reason only when it changes.
  private static func explain(
    _ execution: String, on cluster: Cluster, except silent: Waiting.Reason
  ) async throws {
    var pause = TimeSpan.seconds(1)
    var reportedReason = Waiting.Reason.unspecified
    var wasRebooting = false
    while true {
      try await Task.sleep(for: .microseconds(pause.microseconds))
      pause = min(.seconds(10), TimeSpan(microseconds: pause.microseconds * 3 / 2))
      // Errors of the cluster are reported by `body`, which follows the execution.
      let state: Execution? = try? await cluster.read(
        Methods.ExecutionService.getExecution,
        GetExecutionRequest(execution: execution, omitPayload: true), timeout: .seconds(1))
      guard let state else { continue }
      if ExecutionEnd.isEnd(state.state) { return }
      let waiting = state.state == .running ? nil : state.waiting
      let reason = waiting?.reason ?? .unspecified
      if let waiting, reason != reportedReason, reason != .unspecified, reason != silent {
        Terminal.printError("execution \(execution) is waiting: \(text(waiting))")
      }
      if state.awaitingReboot, !wasRebooting {
        Terminal.printError("execution \(execution) is \(state.rebootText)")
      }
      (reportedReason, wasRebooting) = (reason, state.awaitingReboot)
    }
  }

  static func text(_ waiting: Waiting) -> String {
    waiting.detail.isEmpty ? waiting.reason.protoName ?? "" : waiting.detail
  }
}
