import Client
import GRPC
import Messages
import Units

/// Many jobs wait in a queue that no worker serves, while a worker idles elsewhere.
struct WaitingWork: Workload {
  let name = "waiting-work"
  let about = "10,000 jobs with 100 waiting executions each, in a queue that has no worker"

  func prepare(_ client: WorkloadClient) async throws {
    try await client.each(0..<client.extent.of(10_000)) { number in
      try await client.makeJob("waiting-\(number)")
      try await client.write(
        Methods.ExecutionService.enqueueBatch, client.batch("waiting-\(number)", 100))
    }
  }

  func cleanUp(_ client: WorkloadClient) async throws {
    try await client.each(0..<client.extent.of(10_000)) {
      try await client.deleteJob("waiting-\($0)")
    }
  }
}

struct LabelledBatches: Workload {
  let name = "labelled-batches"
  let about = "a batch of 10,000 executions with 64 labels each, every five seconds"

  func prepare(_ client: WorkloadClient) async throws { try await client.makeJob(name) }

  func act(_ client: WorkloadClient) async throws {
    let batch = client.batch(name, client.extent.of(10_000), labels: client.extent.of(64))
    try await client.again(every: .seconds(5)) {
      try await client.write(Methods.ExecutionService.enqueueBatch, batch)
    }
  }

  func cleanUp(_ client: WorkloadClient) async throws { try await client.deleteJob(name) }
}

struct TooManyLabels: Workload {
  let name = "too-many-labels"
  let about = "an enqueue with 250,000 labels, which is rejected, every second"

  func prepare(_ client: WorkloadClient) async throws { try await client.makeJob(name) }

  func act(_ client: WorkloadClient) async throws {
    var request = EnqueueRequest(job: name)
    request.labels = (0..<250_000).map { Label("l\($0)", "a") }
    let bytes = request.encoded()
    try await client.again(every: .seconds(1)) {
      do {
        try await client.write(Methods.ExecutionService.enqueue, bytes)
        throw BenchFailure("the cluster accepted an enqueue with 250,000 labels")
      } catch let error as CallError where error.status.code == .invalidArgument {}
    }
  }

  func cleanUp(_ client: WorkloadClient) async throws { try await client.deleteJob(name) }
}

struct CancelledBatches: Workload {
  let name = "cancelled-batches"
  let about = "deletes a job with 10,000 waiting executions every five seconds"

  func act(_ client: WorkloadClient) async throws {
    var round = 0
    try await client.again(every: .seconds(5)) {
      // Use a new name, because the previous job keeps its name until all its executions are
      // cancelled.
      round += 1
      let name = "\(name)-\(round)"
      try await client.makeJob(name)
      // Enqueue in small batches, so that the deletion is the demanding part.
      let batch = client.batch(name, 100)
      for _ in 0..<client.extent.of(100) {
        try await client.write(Methods.ExecutionService.enqueueBatch, batch)
      }
      try await client.deleteJob(name)
    }
  }
}

/// Sends many batches without waiting for the responses, like a script that imports a backlog.
struct Imports: Workload {
  let name = "imports"
  let about = "32 concurrent batches of 500 executions, every ten seconds"

  /// Uses a separate queue, because a shared one would fill up during an hour with other workloads.
  func prepare(_ client: WorkloadClient) async throws {
    try await client.makeJob(name, queue: name)
  }

  func act(_ client: WorkloadClient) async throws {
    let batch = client.batch(name, client.extent.of(500))
    try await client.again(every: .seconds(10)) {
      try await client.each(0..<32) { _ in
        try await client.write(Methods.ExecutionService.enqueueBatch, batch)
      }
    }
  }

  func cleanUp(_ client: WorkloadClient) async throws { try await client.deleteJob(name) }
}

/// Requests pages of one row with a filter that nothing matches, so that the cluster scans many
/// rows.
struct SmallPages: Workload {
  let name = "small-pages"
  let about = "searches 100,000 executions for a label that none has, one row per page"

  func prepare(_ client: WorkloadClient) async throws {
    try await client.makeJob(name)
    let batch = client.batch(name, 500)
    try await client.each(0..<client.extent.of(200)) { _ in
      try await client.write(Methods.ExecutionService.enqueueBatch, batch)
    }
  }

  func act(_ client: WorkloadClient) async throws {
    var request = ListExecutionsRequest(pageSize: 1)
    request.filter = "labels.team = \"none\""
    while !Task.isCancelled {
      let page = try ListExecutionsResponse(
        decoding: try await client.read(Methods.ExecutionService.listExecutions, request.encoded()))
      request.pageToken = page.nextPageToken
    }
  }

  func cleanUp(_ client: WorkloadClient) async throws { try await client.deleteJob(name) }
}

struct LargePayloads: Workload {
  let name = "large-payloads"
  let about = "ten executions per second with payloads of 500 KiB"

  func prepare(_ client: WorkloadClient) async throws { try await client.makeJob(name) }

  func act(_ client: WorkloadClient) async throws {
    let quote = Bytes("\"".utf8)
    let payload = quote + Bytes(repeating: UInt8(ascii: "x"), count: 500 << 10) + quote
    let request = EnqueueRequest(job: name, payload: payload).encoded()
    try await client.again(every: .milliseconds(100)) {
      try await client.write(Methods.ExecutionService.enqueue, request)
    }
  }

  func cleanUp(_ client: WorkloadClient) async throws { try await client.deleteJob(name) }
}
