internal import Units

/// Implements `--watch` by running a command repeatedly.
enum Watch {
  private static let interval = TimeSpan.seconds(2)

  /// Redraws the screen on a terminal, and otherwise prints the output whenever it has changed. Returns
  /// when `--timeout` has passed.
  static func run(on cluster: Cluster, _ command: (Cluster) async throws -> Void) async throws {
    let end = cluster.limit.map { TimeText.now() + $0 }
    let redraws = Terminal.isOutputTerminal && [.table, .wide].contains(cluster.output)
    // A long --timeout limits the whole watch, and must not apply to each call.
    var cluster = cluster
    cluster.timeout = min(cluster.timeout, .seconds(10))
    var previous: [Terminal.Output]?
    while true {
      Terminal.startCapture()
      var failure: (any Error)?
      do { try await command(cluster) } catch { failure = error }
      var output = Terminal.endCapture()
      if let failure {
        // If the first attempt prints nothing, the address is probably wrong.
        let hasAnswered = previous != nil || !output.isEmpty
        guard hasAnswered, let problem = failure as? Problem, isTemporary(problem) else {
          Terminal.replay(output, clearsScreen: false)
          throw failure
        }
        output.append(
          Terminal.Output(text: LogText.printableLines(problem.text) + "\n", descriptor: 2))
      }
      if output != previous { Terminal.replay(output, clearsScreen: redraws) }
      previous = output
      let pause = min(interval, end.map { max(.zero, $0 - TimeText.now()) } ?? interval)
      try await Task.sleep(for: .microseconds(pause.microseconds))
      if pause < interval { return }
    }
  }

  private static func isTemporary(_ problem: Problem) -> Bool {
    problem.isUnanswered || [.noLeader, .unavailable, .tryAgain].contains(problem.status)
  }
}
