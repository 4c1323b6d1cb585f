import FaultLab
import GRPC
import Glibc
import Messages
import NIOCore
import Units

struct BenchFailure: Error, CustomStringConvertible {
  enum Cause: Equatable {
    case overloaded(retryAfter: TimeSpan)
    /// The node responded with an error that the caller does not decode.
    case undecodedStatus
    case other
  }

  let description: String
  let cause: Cause

  init(_ description: String, cause: Cause = .other) {
    self.description = description
    self.cause = cause
  }
}

/// Runs one setting after another. Its executor is the event loop that all clients run on.
actor Runner {
  private let eventLoop: any EventLoop
  private let flushes: DiskFlushes?
  private(set) lazy var turn = Turn(eventLoop: eventLoop)
  /// The number of runs so far, which keeps the keys of different runs apart.
  private var runs = 0
  private var hasJobs = false
  /// The connections of the current run.
  private var callers: [any Caller] = []
  private var workerConnections: [ClientConnection] = []

  nonisolated var unownedExecutor: UnownedSerialExecutor {
    // The actor keeps the loop alive, and with it the executor.
    unsafe eventLoop.executor.asUnownedSerialExecutor()
  }

  /// - Parameter disk: a directory on the disk whose flushes are counted; nil counts none.
  init(on eventLoop: any EventLoop, disk: String?) {
    self.eventLoop = eventLoop
    flushes = disk.flatMap { DiskFlushes(under: $0) }
  }

  /// Runs one setting and returns its results.
  /// - Parameters:
  ///   - warmUp: seconds of load before the measurement.
  ///   - seconds: the duration of the measurement.
  func run(_ setting: Setting, through entry: Address? = nil, warmUp: Double, seconds: Double)
    async throws -> Statistics
  {
    runs += 1
    let leader =
      try await setting.target.kind == .jetstream
      ? prepareStream(setting) : leader(of: setting.target)
    if setting.target.kind == .carillon, !hasJobs { try await createJobs(setting.target, leader) }
    let countBefore = try await count(setting, leader)
    let load = try await load(setting, entry ?? leader)
    defer { closeConnections(of: load) }
    load.start()
    try await pause(warmUp, load)
    let cpu = ProcessCPU(pids: setting.target.pids)
    let cpuBefore = cpu.seconds()
    let ownBefore = Glibc.clock()
    let flushesBefore = flushes?.count()
    let clock = ContinuousClock()
    let start = clock.now
    load.measure(true)
    try await pause(seconds, load)
    load.measure(false)
    let duration = (clock.now - start) / .seconds(1)
    let cpuAfter = cpu.seconds()
    let ownMicroseconds = Glibc.clock() - ownBefore
    let flushesAfter = flushes?.count()
    try await stop(load)

    let meter = load.meter
    guard let cpuBefore, let cpuAfter else {
      throw BenchFailure("a \(setting.target.kind) process exited under load")
    }
    guard meter.operations > 0 else {
      throw BenchFailure(
        "\(setting.target.kind) completed no '\(setting.work)' operation: "
          + (meter.firstError ?? "no response"))
    }
    if meter.errors == 0, let countBefore, let countAfter = try await count(setting, leader) {
      // Carillon publishes a few events of its own.
      let maxExtra = setting.target.kind == .carillon && setting.work == .publish ? 100 : 0
      guard (0...maxExtra).contains(countAfter - countBefore - meter.allOperations) else {
        throw BenchFailure(
          """
          \(setting.target.kind) acknowledged \(meter.allOperations) '\(setting.work)' \
          operations, but its own count is \(countAfter - countBefore)
          """)
      }
    }
    var flushesPerOperation: Double?
    if let flushesBefore, let flushesAfter {
      flushesPerOperation = Double(flushesAfter - flushesBefore) / Double(meter.operations)
    }
    return Statistics(
      system: setting.target.kind.rawValue, work: setting.work.rawValue, clients: setting.clients,
      payloadBytes: setting.payload, hasKeys: setting.hasKeys,
      operationsPerSecond: Double(meter.operations) / duration,
      p50Microseconds: meter.percentile(50), p99Microseconds: meter.percentile(99),
      cpuMicrosecondsPerOperation: (cpuAfter - cpuBefore) * 1e6 / Double(meter.operations),
      flushesPerOperation: flushesPerOperation, errors: Int(meter.errors),
      firstError: meter.firstError,
      loadMicrosecondsPerOperation: Double(ownMicroseconds) / Double(meter.operations),
      allOperations: meter.allOperations)
  }

  /// Returns the system's own count of the operations of this workload so far.
  private func count(_ setting: Setting, _ leader: Address) async throws -> Int? {
    func read<Response: WireMessage>(_ method: Messages.Method, _ request: Bytes) async throws
      -> Response
    {
      let reply = await call(setting.target, leader, method.path, request)
      guard reply.status.isOK else { throw BenchFailure("\(method.name): \(reply.status)") }
      return try Response(decoding: reply.message)
    }
    switch (setting.target.kind, setting.work) {
    case (.etcd, _): return nil
    case (.jetstream, _): return try await streamCount(setting)
    case (.carillon, .publish):
      let status: ClusterStatus = try await read(Methods.ClusterService.getStatus, [])
      return Int(status.events)
    case (.carillon, let work):
      let job: Job = try await read(
        Methods.JobService.getJob, GetJobRequest(job: work.name).encoded())
      return job.count(work == .life ? "COMPLETED" : "WAITING")
    }
  }

  /// Closes all connections. The load is kept alive meanwhile, because closing completes its open
  /// calls.
  private func closeConnections(of load: any Load) {
    withExtendedLifetime(load) {
      for caller in exchange(&callers, with: []) { caller.close() }
      for connection in exchange(&workerConnections, with: []) { connection.close() }
    }
  }

  private func pause(_ seconds: Double, _ load: any Load) async throws {
    let clock = ContinuousClock()
    let end = clock.now + .milliseconds(Int(seconds * 1000))
    while clock.now < end {
      try await Task.sleep(until: min(end, clock.now + .milliseconds(500)), clock: clock)
      (load as? LifecycleLoad)?.keepAlive()
    }
  }

  /// Stops the load. Throws if the operations in flight take longer than ten seconds to finish.
  private func stop(_ load: any Load) async throws {
    var isIdle = false
    load.stop { isIdle = true }
    for _ in 0..<1_000 where !isIdle { try await Task.sleep(for: .milliseconds(10)) }
    if !isIdle { throw BenchFailure("some operations got no response within 10 s") }
  }

  // MARK: The loads

  private func load(_ setting: Setting, _ leader: Address) async throws -> any Load {
    func connection() -> ClientConnection {
      ClientConnection(turn: turn, address: leader, options: setting.target.client)
    }
    for _ in 0..<setting.connections where setting.target.kind != .jetstream {
      callers.append(
        setting.isLean
          ? LeanCaller(turn: turn, address: leader, hasKeys: setting.hasKeys)
          : LibraryCaller(connection(), hasKeys: setting.hasKeys))
    }
    let (path, request) = (setting.work.path, setting.work.request(setting.body))
    switch (setting.target.kind, setting.work) {
    case (.jetstream, _): return JetStreamLoad(turn: turn, leader: leader, setting)
    case (.carillon, .enqueue), (.carillon, .publish):
      return StepLoad(turn: turn, connections: callers, clients: setting.clients) { _, _, step in
        step == 0 ? (path, request) : nil
      }
    case (.carillon, .life):
      workerConnections = callers.map { _ in connection() }
      let load = LifecycleLoad(
        turn: turn, callers: callers, connections: workerConnections, clients: setting.clients,
        request: request)
      let error = await withCheckedContinuation { continuation in
        var isOpen = false
        load.open { error in
          if !isOpen { continuation.resume(returning: error) }
          isOpen = true
        }
      }
      if let error {
        closeConnections(of: load)
        throw BenchFailure("a worker cannot open its session: \(error)")
      }
      return load
    case (.etcd, let work):
      let value = setting.body
      let run = runs
      let steps = work == .life ? 3 : 1
      return StepLoad(turn: turn, connections: callers, clients: setting.clients) {
        client, operation, step in
        guard step < steps else { return nil }
        let key = Bytes("bench/\(run)/\(client)/\(operation)".utf8)
        return step == 2
          ? (Etcd.deleteRange, Etcd.deleteRequest(key: key))
          : (Etcd.put, Etcd.putRequest(key: key, value: value))
      }
    }
  }

  // MARK: The gap

  /// Kills the leader and returns the time until a write is acknowledged again.
  func gap(_ target: Target) async throws -> TimeSpan {
    let leader = try await leader(of: target)
    guard let index = target.endpoints.firstIndex(of: leader) else {
      throw BenchFailure("the leader's address \(leader) is missing from --endpoints")
    }
    try await createJobs(target, leader)
    var others = target.endpoints
    others.remove(at: index)
    let setting = Setting(target: target, work: .enqueue, clients: 1, payload: 256)
    let probe = GapProbe(
      turn: turn, addresses: others, options: target.client,
      request: setting.work.request(setting.body))
    defer { probe.close() }
    let clock = ContinuousClock()
    let start = clock.now
    for round in 0..<10_000 where probe.gap == nil {
      // Half a second of writes comes first, so that all connections are open and warm.
      if round == 250 {
        guard kill(pid_t(target.pids[index]), SIGKILL) == 0 else {
          throw BenchFailure("cannot kill process \(target.pids[index]) (errno \(errno))")
        }
        probe.markKill()
      }
      probe.sendWrites()
      try await Task.sleep(until: start + .milliseconds(2 * (round + 1)), clock: clock)
    }
    guard let gap = probe.gap else { throw BenchFailure("no write succeeded within 20 s") }
    return gap
  }

  // MARK: Before the first run

  func leader(of target: Target) async throws -> Address {
    var last = "no endpoint was given"
    for _ in 0..<50 {
      for endpoint in target.endpoints {
        let reply = await call(target, endpoint, target.statusPath, target.statusRequest)
        if let leader = target.leader(by: reply, from: endpoint) { return leader }
        last = "\(endpoint): \(reply.status)"
      }
      try await Task.sleep(for: .milliseconds(200))
    }
    throw BenchFailure("found no \(target.kind) leader within 10 s; \(last)")
  }

  /// Creates a job for each kind of work. Jobs of an earlier run are reused.
  func createJobs(_ target: Target, _ leader: Address) async throws {
    for work in [Work.enqueue, .life] {
      let job = Job(name: work.name, handler: LifecycleLoad.handler, queue: work.name)
      let reply = await call(
        target, leader, Methods.JobService.createJob.path, CreateJobRequest(job: job).encoded())
      guard reply.status.isOK || reply.status.code == .alreadyExists else {
        throw BenchFailure("cannot create job \(job.name): \(reply.status)")
      }
    }
    hasJobs = true
  }

  private func call(
    _ target: Target, _ address: Address, _ path: String, _ request: Bytes
  ) async -> Reply {
    let connection = ClientConnection(turn: turn, address: address, options: target.client)
    defer { connection.close() }
    return await withCheckedContinuation { continuation in
      connection.unary(path, request, deadline: turn.now + .seconds(5)) {
        continuation.resume(returning: $0)
      }
    }
  }
}

extension Job {
  /// Returns the number of this job's executions in `state`.
  func count(_ state: String) -> Int { Int(counts.first { $0.name == state }?.count ?? 0) }
}
