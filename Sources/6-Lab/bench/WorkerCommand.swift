import ArgumentParser
import Carillon
import Glibc
import Messages
import Synchronization

/// `bench worker`: measures how fast a worker of the Swift library empties a queue.
struct WorkerCommand: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "worker",
    abstract: "Measure how many empty jobs per second one worker of the Swift library completes.",
    discussion:
      """
      A run is timed from the worker's start until the cluster has confirmed the last \
      completion.
      """)

  @Option(help: "Node addresses, comma-separated.")
  var endpoints: String
  @Option(help: "Number of jobs to enqueue before the worker starts.")
  var jobs = 100_000
  @Option(help: "Worker concurrency. Give a comma-separated list for several runs.")
  var concurrency = "16,64,256"

  private final class Counter: Sendable {
    let value = Atomic(0)
  }

  func run() async throws {
    guard (1...1_000_000).contains(jobs) else {
      throw ValidationError("--jobs must be between 1 and 1000000")
    }
    let client = try await CarillonClient(endpoints)
    for slots in try Target.list(concurrency, "--concurrency", { Int($0) }) {
      let name = "bench-worker-\(UInt32.random(in: 0 ... .max))"
      try await client.ensure(Job(name: name, handler: name))
      for first in stride(from: 0, to: jobs, by: 500) {
        let items = Array(repeating: EnqueueRequest(job: name), count: min(500, jobs - first))
        let _: EnqueueBatchResponse = try await client.call(
          Methods.ExecutionService.enqueueBatch, EnqueueBatchRequest(requests: items))
      }
      let cpu = clock()
      let elapsed = try await ContinuousClock().measure { try await work(name, slots) }
      for try await left in client.executions(job: name, filter: "state != COMPLETED") {
        throw ValidationError("execution \(left.id) did not complete, so the result is not valid")
      }
      print(
        """
        concurrency \(slots): \(Int(Double(jobs) / (elapsed / .seconds(1)))) jobs/s, \
        \((clock() - cpu) / jobs) µs of worker CPU per job
        """)
    }
  }

  private func work(_ handler: String, _ slots: Int) async throws {
    let (end, ending) = AsyncStream.makeStream(of: Void.self)
    let counter = Counter()
    var worker = CarillonWorker(endpoints)
    worker.stopsAtSignals = false
    worker.handle(handler) { [jobs] _ in
      if counter.value.add(1, ordering: .relaxed).newValue == jobs { ending.finish() }
    }
    let running = Task { [worker] in
      defer { ending.finish() }
      try await worker.run(concurrency: slots)
    }
    for await _ in end {}
    running.cancel()
    try await running.value
  }
}
