internal import Messages
internal import Units

/// Follows an execution until it finishes, across leader changes and node failures.
final class LogFollower {
  private let cluster: Cluster
  private let id: String
  private let showsLog: Bool
  private let printer = LogPrinter(text: true)
  private var position = ""
  private var announced = 0
  private var last: Execution?

  init(_ cluster: Cluster, _ id: String, showsLog: Bool) {
    self.cluster = cluster
    self.id = id
    self.showsLog = showsLog
  }

  func run() async throws -> Execution {
    while true {
      try Task.checkCancellation()
      try await cluster.follow(
        Methods.ExecutionService.followExecution,
        start: { FollowExecutionRequest(execution: id, position: position) },
        as: FollowExecutionResponse.self
      ) { response in
        position = response.position
        switch response.item {
        case .line(let line): if showsLog { printer.show(line) }
        case .state(let state): announce(state)
        case .progress, nil: break
        }
        return true
      }
      guard let last, ExecutionEnd.isEnd(last.state) else { continue }
      printer.finish()
      // The stream carries no payloads, so the result is read once, at the end.
      return try await cluster.read(
        Methods.ExecutionService.getExecution, GetExecutionRequest(execution: id))
    }
  }

  private func announce(_ state: Execution) {
    last = state
    guard showsLog, Int(state.attempt) > announced, !state.worker.isEmpty else { return }
    announced = Int(state.attempt)
    printer.finish()
    Terminal.print("execution \(state.id) on \(state.worker), attempt \(state.attempt)")
  }
}
