import Client
import Messages
import Units

/// Test data for list queries: executions of 100 jobs, plus a rare job that owns only the oldest
/// executions. Each execution has a label, taken from its payload, that about 100 others share.
struct ListedPopulation: Sendable {
  /// The name of the queue, and the prefix of the job names.
  let name: String
  let count: Int

  private static let jobs = 100
  private static let batch = 500

  func create(_ client: WorkloadClient) async throws {
    try await client.each(0..<ListedPopulation.jobs + 1) { number in
      var job = Job(name: "\(name)-\(number)", handler: "none", queue: name)
      job.indexedLabels = [IndexedLabel(key: "vm", pointer: "/vm")]
      try await client.write(Methods.JobService.createJob, CreateJobRequest(job: job).encoded())
    }
    try await enqueue(0..<100, job: ListedPopulation.jobs, client)
    try await client.each(0..<count / ListedPopulation.batch) { number in
      let first = number * ListedPopulation.batch
      try await enqueue(
        first..<first + ListedPopulation.batch, job: number % ListedPopulation.jobs, client)
    }
  }

  private func enqueue(_ numbers: Range<Int>, job: Int, _ client: WorkloadClient) async throws {
    let requests = numbers.map {
      EnqueueRequest(
        job: "\(name)-\(job)", payload: Bytes("{\"vm\":\"vm-\($0 % (count / 100))\"}".utf8))
    }
    try await client.write(
      Methods.ExecutionService.enqueueBatch, EnqueueBatchRequest(requests: requests).encoded())
  }

  func cancel(_ client: WorkloadClient) async throws { try await client.purge(name) }

  func delete(_ client: WorkloadClient) async throws {
    try await client.each(0..<ListedPopulation.jobs + 1) {
      try await client.deleteJob("\(name)-\($0)")
    }
  }

  /// Returns the filters to measure, each with a name for the report.
  /// - Parameter state: the state of all executions.
  func filters(state: String, _ client: WorkloadClient) async throws -> [(
    name: String, text: String
  )] {
    let oldest = ListExecutionsRequest(pageSize: 1, orderBy: "create_time asc", job: "\(name)-7")
    let page = try ListExecutionsResponse(
      decoding: try await client.read(Methods.ExecutionService.listExecutions, oldest.encoded()))
    guard let early = page.executions.first?.createTime else {
      throw BenchFailure("job \(name)-7 has no executions")
    }
    return [
      ("no filter", ""), ("state matching all", "state = \(state)"),
      ("state matching none", "state = FAILED OR state = DELAYED"),
      ("job with the oldest executions", "job = \(name)-\(ListedPopulation.jobs)"),
      ("job and state", "job = \(name)-7 AND state = \(state)"), ("label", "labels.vm = vm-7"),
      ("time range", "create_time > \"\(early - .hours(1))\" AND create_time <= \"\(early)\""),
    ]
  }
}
