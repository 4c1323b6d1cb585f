import Client
import Messages
import Units

/// The list requests that a few consoles and dashboards would make.
struct FrequentLists: Workload {
  let name = "frequent-lists"
  let about = "100 pages per second from 100,000 finished executions, by state, job, label and time"

  private func population(_ client: WorkloadClient) -> ListedPopulation {
    ListedPopulation(name: name, count: client.extent.of(100_000))
  }

  func prepare(_ client: WorkloadClient) async throws {
    try await population(client).create(client)
    try await population(client).cancel(client)
  }

  func act(_ client: WorkloadClient) async throws {
    let filters = try await population(client).filters(state: "CANCELLED", client).map(\.text)
    let began = ContinuousClock.now
    var number = 0
    while !Task.isCancelled {
      let request = ListExecutionsRequest(filter: filters[number % filters.count])
      _ = try await client.read(Methods.ExecutionService.listExecutions, request.encoded())
      number += 1
      try? await Task.sleep(until: began + .milliseconds(10 * number))
    }
  }

  func cleanUp(_ client: WorkloadClient) async throws {
    try await population(client).delete(client)
  }
}

struct Purges: Workload {
  let name = "purges"
  let about = "purges a queue with 10,000 waiting executions every five seconds"

  func prepare(_ client: WorkloadClient) async throws {
    try await client.makeJob(name, queue: name)
  }

  func act(_ client: WorkloadClient) async throws {
    // Enqueue in small batches, so that the purge is the demanding part.
    let batch = client.batch(name, 100)
    try await client.again(every: .seconds(5)) {
      for _ in 0..<client.extent.of(100) {
        try await client.write(Methods.ExecutionService.enqueueBatch, batch)
      }
      try await client.purge(name)
    }
  }

  func cleanUp(_ client: WorkloadClient) async throws { try await client.deleteJob(name) }
}

extension WorkloadClient {
  /// Cancels the waiting executions of a queue, and waits for the operation to finish.
  func purge(_ queue: String) async throws {
    var operation = try Operation(
      decoding: try await write(
        Methods.QueueService.purgeQueue, PurgeQueueRequest(queue: queue).encoded()))
    while operation.state == .running {
      let wait = WaitOperationRequest(operation: operation.id)
      operation = try Operation(
        decoding: try await read(Methods.OperationService.waitOperation, wait.encoded()))
    }
    guard operation.state == .succeeded else {
      throw BenchFailure("purging queue \(queue) ended in state \(operation.state)")
    }
  }
}
