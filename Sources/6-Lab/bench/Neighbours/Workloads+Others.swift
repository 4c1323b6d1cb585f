import Client
import GRPC
import Messages
import NIOCore
import Units

struct ManySchedules: Workload {
  let name = "many-schedules"
  let about = "keeps adding schedules to a job that already has 30,000"

  private func make(_ number: Int, _ client: WorkloadClient) async throws {
    let schedule = Schedule(name: "s\(number)", job: name, timing: .cron("0 3 1 1 *"))
    try await client.write(
      Methods.ScheduleService.createSchedule, CreateScheduleRequest(schedule: schedule).encoded())
  }

  func prepare(_ client: WorkloadClient) async throws {
    try await client.makeJob(name)
    try await client.each(0..<client.extent.of(30_000)) { try await make($0, client) }
  }

  func act(_ client: WorkloadClient) async throws {
    var number = client.extent.of(30_000)
    while !Task.isCancelled {
      try await make(number, client)
      number += 1
    }
  }

  func cleanUp(_ client: WorkloadClient) async throws { try await client.deleteJob(name) }
}

struct EmptySubscriptions: Workload {
  let name = "empty-subscriptions"
  let about = "1,000 subscriptions to events that are never published"

  func act(_ client: WorkloadClient) async throws {
    var options = CallOptions()
    options.timeout = .zero
    let request = SubscribeRequest(filter: EventFilter(names: ["told.*"])).encoded()
    let streams = (0..<client.extent.of(1_000)).map { _ in
      client.calls.stream(Methods.EventService.subscribe.path, request, options)
    }
    defer { for stream in streams { stream.cancel() } }
    try await withThrowingTaskGroup(of: Void.self) { group in
      for stream in streams { group.addTask { for try await _ in stream {} } }
      // The streams end only if one fails or the workload is cancelled.
      try await group.waitForAll()
    }
  }
}

/// Enqueues a thousand small executions per second, for a worker that takes a thousand at a time.
struct EagerWorker: Workload {
  let name = "eager-worker"
  let about = "a worker with a capacity of 1,000 completes 1,000 small executions per second"

  func prepare(_ client: WorkloadClient) async throws {
    try await client.makeJob(name, queue: name, handler: LifecycleLoad.handler)
  }

  func act(_ client: WorkloadClient) async throws {
    let loop = client.calls.eventLoop
    let (welcome, failed) = (loop.makePromise(of: Void.self), loop.makePromise(of: Void.self))
    let worker = try await loop.submit {
      let connection = client.connection(to: client.leader, Turn(eventLoop: loop))
      let worker = LifecycleWorker(name: name, queue: name, connection: connection, capacity: 1_000)
      worker.onEnd = { failed.fail(BenchFailure("the eager worker's stream ended: \($0)")) }
      worker.reopensOn = loop
      worker.open { error in
        guard let error else { return welcome.succeed() }
        welcome.fail(BenchFailure("the eager worker cannot open its session: \(error)"))
      }
      return NIOLoopBound((worker, connection), eventLoop: loop)
    }.get()
    let batch = client.batch(name, client.extent.of(200))
    var failure: (any Error)?
    do {
      try await welcome.futureResult.get()
      try await client.again(every: .milliseconds(200)) {
        try await client.write(Methods.ExecutionService.enqueueBatch, batch)
        try await loop.submit { worker.value.0.credit() }.get()
      }
    } catch { failure = error }
    try await loop.submit {
      worker.value.0.close()
      worker.value.1.close()
      failed.succeed()
    }.get()
    if let failure { throw failure }
    try await failed.futureResult.get()
  }

  func cleanUp(_ client: WorkloadClient) async throws { try await client.deleteJob(name) }
}

struct ManyConnections: Workload {
  let name = "many-connections"
  let about = "opens 1,000 connections every ten seconds, and closes them after one call each"

  func act(_ client: WorkloadClient) async throws {
    let loop = client.calls.eventLoop
    let request = GetStatusRequest(local: true).encoded()
    try await client.again(every: .seconds(10)) {
      let connections = try await loop.submit {
        let turn = Turn(eventLoop: loop)
        return NIOLoopBound(
          (0..<client.extent.of(1_000)).map {
            client.connection(to: client.addresses[$0 % 3], turn)
          },
          eventLoop: loop)
      }.get()
      try await client.each(0..<client.extent.of(1_000)) { number in
        let answered = loop.makePromise(of: Status.self)
        loop.execute {
          connections.value[number].unary(
            Methods.ClusterService.getStatus.path, request, waitForReady: true
          ) { answered.succeed($0.status) }
        }
        let status = try await answered.futureResult.get()
        guard status.isOK else {
          throw BenchFailure("a call on a new connection failed: \(status)")
        }
      }
      try await loop.submit { for connection in connections.value { connection.close() } }.get()
    }
  }
}
