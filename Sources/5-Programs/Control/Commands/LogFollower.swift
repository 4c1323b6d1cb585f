internal import Messages
internal import Units

/// Follows an execution until it finishes, across leader changes and node failures.
struct LogFollower {
  let cluster: Cluster
  let id: String
  /// Nil if nothing is printed until the end.
  let printer: RunPrinter?
  /// Whether to follow the joint log, which ends only when the last part has ended.
  let parts: Bool

  func run() async throws -> Execution {
    var request = FollowExecutionRequest(
      execution: id, omitLogs: printer == nil, partLogs: parts && printer != nil)
    var hasEnded = false
    while !hasEnded {
      try Task.checkCancellation()
      try await cluster.follow(
        Methods.ExecutionService.followExecution, start: { request },
        as: FollowExecutionResponse.self
      ) { response in
        request.position = response.position
        switch response.item {
        case .line(let line): await printer?.show(line)
        case .state(let state):
          hasEnded = ExecutionEnd.isEnd(state.state)
          await printer?.announce(state)
        case .progress, nil: break
        }
        return true
      }
    }
    // The stream carries no payloads, so the result is read once, at the end.
    return try await cluster.execution(id, withPayload: true)
  }
}
