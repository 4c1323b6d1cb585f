import ArgumentParser
import Client
import GRPC
import Messages
import Units

/// `bench lists`: measures how long it takes to list one page out of very many executions.
struct ListsCommand: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "lists",
    abstract: "Measure the time to list 50 out of many executions by state, job, label and time.",
    discussion: """
      Enqueues the executions and lists them, then purges their queue and lists them again. The \
      jobs are deleted at the end, but the cancelled executions remain, so use a new cluster.
      """)

  @Option(help: "Node addresses, comma-separated.") var endpoint: String
  @Option(help: "Number of executions.") var executions = 1_000_000
  @OptionGroup var clientFlags: ClientFlags

  private static let calls = 21

  func run() async throws {
    guard (50_000...5_000_000).contains(executions) else {
      throw ValidationError("--executions must be between 50000 and 5000000")
    }
    let run = NeighboursRun(
      addresses: try Target.list(endpoint, "--endpoint") { Address($0) },
      options: try clientFlags.options(), seconds: 1, rate: 1, extent: .full)
    let client = try await run.connect()
    let population = ListedPopulation(name: "listed", count: executions)
    try await population.create(client)
    try await measure(population, state: "PENDING", client)
    let took = try await ContinuousClock().measure { try await population.cancel(client) }
    print("purged \(executions) executions in \(ListsCommand.milliseconds(took)) ms")
    try await measure(population, state: "CANCELLED", client)
    try await population.delete(client)
    await client.calls.close()
  }

  private func measure(_ population: ListedPopulation, state: String, _ client: WorkloadClient)
    async throws
  {
    // Wait for the disks to finish writing.
    try await Task.sleep(for: .seconds(10))
    for (name, filter) in try await population.filters(state: state, client) {
      let request = ListExecutionsRequest(filter: filter).encoded()
      var (times, answer) = ([Duration](), Bytes())
      for _ in 0..<ListsCommand.calls {
        let took = try await ContinuousClock().measure {
          answer = try await client.read(Methods.ExecutionService.listExecutions, request)
        }
        times.append(took)
      }
      let page = try ListExecutionsResponse(decoding: answer)
      guard page.note?.stoppedEarly != true else {
        throw BenchFailure("the search for '\(filter)' stopped before it filled a page")
      }
      let (first, sorted) = (times[0], times.sorted())
      let statistics = [first, sorted[sorted.count / 2], sorted[sorted.count - 1]].map(
        ListsCommand.milliseconds)
      print(
        "\(state), \(name): \(page.executions.count) rows; first \(statistics[0]) ms, "
          + "median \(statistics[1]), slowest \(statistics[2])")
    }
  }

  private static func milliseconds(_ duration: Duration) -> Double {
    (duration / .microseconds(100)).rounded() / 10
  }
}
