internal import ArgumentParser
internal import Messages
internal import Units

struct ConsumerFollow: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "follow",
    abstract: "Print a consumer's events as they arrive, and acknowledge them.",
    discussion: """
      Each event is acknowledged after it has been printed, so no event is skipped, but an \
      event may be printed twice. If several of these commands follow one consumer, they share \
      its events.

      The command survives leader changes, and runs until Ctrl-C, -n or --timeout. If the \
      timeout expires before -n events have arrived, the exit status is 75.

      Examples:
        clusterctl consumer follow cmdb -o json >> events.ndjson
        clusterctl consumer follow cmdb -n 1 --timeout 10m
      """, aliases: ["consume"])

  private static let maxBatch = 100
  /// The maximum wait of one fetch. Signals are handled between fetches, so that no event stays in
  /// flight.
  private static let maxWait = TimeSpan.seconds(1)
  /// The timeout of each call, so that a long `--timeout` does not keep the command at a node that
  /// hangs.
  private static let callTimeout = TimeSpan.seconds(5)

  @OptionGroup var global: GlobalOptions
  @Argument(help: "The name or ID of the consumer.", completion: Consumer.completion) var consumer:
    String
  @Option(name: .count, help: ArgumentHelp("Exit after this many events.", valueName: "n"))
  var count: Int?

  func run(on cluster: Cluster) async throws {
    var left = count ?? .max
    try Problem.check(rows: left)
    let end = cluster.limit.map { TimeText.now() + $0 }
    func isOver() -> Bool { Interruption.hasCome || end.map { TimeText.now() >= $0 } == true }
    // A wrong address fails here, instead of being retried forever.
    let stored = try await Consumer.get(consumer, on: cluster)
    if stored.pause != nil { Terminal.printError("consumer \(stored.name) is \(stored.state)") }
    var cluster = cluster
    cluster.timeout = ConsumerFollow.callTimeout
    let reader = ConsumerReader(consumer: stored.name, cluster: cluster)
    Interruption.observe()
    while left > 0, !isOver() {
      let deliveries = try await retrying(on: cluster, until: isOver) {
        try await reader.fetch(
          UInt32(min(left, ConsumerFollow.maxBatch)), wait: ConsumerFollow.maxWait)
      }
      try await reader.print(deliveries, until: isOver)
      try await retrying(on: cluster, until: isOver) { try await reader.acknowledge(deliveries) }
      left -= deliveries.count
    }
    if let count, left > 0 {
      throw Problem("received only \(count - left) of \(count) events", status: .tryAgain)
    }
  }

  private func retrying<Value>(
    on cluster: Cluster, until isOver: () -> Bool, _ call: () async throws -> Value
  )
    async throws -> Value
  {
    var hasWarned = false
    while true {
      do {
        return try await call()
      } catch let problem as Problem
        where (problem.isUnanswered || problem.status == .tryAgain) && !isOver()
      {
        if !hasWarned { Terminal.printError("warning: \(problem.message); retrying") }
        hasWarned = true
        try await Task.sleep(for: .milliseconds(200))
        // Unlike a fetch, a read is hedged, and so finds the successor of a leader that hangs.
        _ = try? await Consumer.get(consumer, on: cluster)
      }
    }
  }
}
