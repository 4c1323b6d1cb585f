import GRPC
import NIOCore
import Units

/// Offers calls at a fixed rate, regardless of how fast the cluster responds.
actor OpenLoad {
  /// Rates are per second, and waits are in milliseconds.
  struct Result {
    var offered, accepted, rejected, finished: Double
    var medianWait, maxWait, maxReportWait, maxGeneratorWait: Int64
  }

  /// Enough connections that their streams do not limit the load before the cluster does.
  private static let maxConnections = 64
  private static let streams = ServerOptions().maxConcurrentStreams
  private static let warmUp = TimeSpan.seconds(2)

  private let eventLoop: any EventLoop
  private let setting: Setting
  private let rate: Int
  private let path: String
  private let request: Bytes
  private lazy var turn = Turn(eventLoop: eventLoop)
  /// The first caller uses the full client and gets a sample of the calls. The others cannot decode
  /// errors, so it verifies that calls fail only because of overload.
  private var callers: [(caller: any Caller, open: Int)] = []
  private var current = 1
  private var workers: [LifecycleWorker] = []
  private var meter = Meter()
  private var counts = (sent: 0, accepted: 0, rejected: 0, completed: 0)
  private var maxGeneratorWait = TimeSpan.zero

  nonisolated var unownedExecutor: UnownedSerialExecutor {
    // The actor keeps the loop alive, and with it the executor.
    unsafe eventLoop.executor.asUnownedSerialExecutor()
  }

  init(_ setting: Setting, rate: Int, on eventLoop: any EventLoop) {
    self.setting = setting
    self.rate = rate
    self.eventLoop = eventLoop
    path = setting.work.path
    request = setting.work.request(setting.body)
  }

  func run(at address: Address, seconds: Double) async throws -> Result {
    let turn = turn
    let connections = (0..<5).map { _ in ClientConnection(turn: turn, address: address) }
    defer {
      for entry in callers { entry.caller.close() }
      for connection in connections { connection.close() }
    }
    callers = [(LibraryCaller(connections[0], hasKeys: setting.hasKeys), 0)]
    for _ in 0..<Self.maxConnections {
      callers.append((LeanCaller(turn: turn, address: address, hasKeys: setting.hasKeys), 0))
    }
    if setting.work == .life { for connection in connections.dropFirst() { addWorker(connection) } }
    try await Task.sleep(for: .milliseconds(500))

    meter.isOpen = true
    let start = turn.now
    try await offer(since: start, for: Self.warmUp)
    let (before, measuredSince) = (counts, turn.now)
    try await offer(since: start, for: .milliseconds(Int64(seconds * 1_000)))
    let (after, duration) = (counts, Double((turn.now - measuredSince).microseconds) / 1e6)
    try await drain()

    let accepted = Double(after.accepted - before.accepted) / duration
    return Result(
      offered: Double(after.sent - before.sent) / duration, accepted: accepted,
      rejected: Double(after.rejected - before.rejected) / duration,
      finished: workers.isEmpty ? accepted : Double(after.completed - before.completed) / duration,
      medianWait: Int64(meter.percentile(50) / 1_000), maxWait: Int64(meter.slowest / 1_000),
      maxReportWait: workers.map(\.maxReportWait.milliseconds).max() ?? 0,
      maxGeneratorWait: maxGeneratorWait.milliseconds)
  }

  private func addWorker(_ connection: ClientConnection) {
    let worker = LifecycleWorker(
      name: "open-\(workers.count)", queue: LifecycleLoad.queue, connection: connection,
      capacity: 1_024)
    worker.onCompleted = { [self] _, error in
      if let error { meter.fail("Complete: \(error)") } else { counts.completed += 1 }
    }
    worker.onEnd = { [self] in meter.fail("a worker's stream ended: \($0)") }
    worker.open { _ in }
    workers.append(worker)
  }

  private func offer(since start: Monotonic, for duration: TimeSpan) async throws {
    let end = turn.now + duration
    while case let now = turn.now, now < end {
      let next = start + .microseconds(Int64(counts.sent * 1_000_000 / rate))
      maxGeneratorWait = max(maxGeneratorWait, now - next)
      let due = Int((now - start).microseconds) * rate / 1_000_000
      while counts.sent < due, let index = freeCaller() { send(through: index, at: now) }
      try await tick()
    }
  }

  private func freeCaller() -> Int? {
    if counts.sent.isMultiple(of: 500) { return 0 }
    for _ in 0..<Self.maxConnections {
      if callers[current].open < Self.streams { return current }
      current = current % Self.maxConnections + 1
    }
    return nil
  }

  private func send(through index: Int, at time: Monotonic) {
    counts.sent += 1
    callers[index].open += 1
    callers[index].caller.call(path, request) { [self] result in
      callers[index].open -= 1
      switch result {
      case .success:
        counts.accepted += 1
        meter.record(turn.now - time)
      case .failure(let failure) where failure.cause == .other: meter.fail("\(failure)")
      case .failure: counts.rejected += 1
      }
    }
  }

  /// Waits until every call has its response and every accepted execution is completed.
  private func drain() async throws {
    let deadline = turn.now + .seconds(60)
    while counts.accepted + counts.rejected < counts.sent
      || !workers.isEmpty && counts.completed < counts.accepted
    {
      guard turn.now < deadline else {
        throw BenchFailure("the work did not finish in 60 s: \(counts)")
      }
      try await tick()
    }
    for worker in workers { worker.close() }
    try await Task.sleep(for: .milliseconds(200))
  }

  private func tick() async throws {
    try await eventLoop.scheduleTask(in: .milliseconds(4)) {}.futureResult.get()
    if let error = meter.firstError { throw BenchFailure(error) }
  }
}
