import GRPC
import Messages
import NIOCore
import Units

/// Runs jobs from enqueue to completion, and publishes events, at a fixed rate. Latency is measured
/// from the time at which a job was scheduled to be enqueued, so that stalls show in the results.
actor PacedLoad {
  /// The maximum number of jobs in flight. Further jobs wait, which lowers the rate.
  private static let maxOpenLifecycles = 2_048
  /// The heartbeat interval that real workers use for a session of ten seconds.
  private static let beatMicroseconds = 3_333_333

  private let eventLoop: any EventLoop
  private let options: PacedCommand
  private lazy var turn = Turn(eventLoop: eventLoop)
  private var callers: [any Caller] = []
  private var connections: [ClientConnection] = []
  private var workers: [LifecycleWorker] = []
  private var requests: [(enqueue: Bytes, publish: Bytes)] = []
  private var meter = Meter()
  /// The parts of the latency before and after the accepted call was sent.
  private var (inGenerator, inCluster) = (Meter(), Meter())
  private var rejected = 0
  private var times: [RecordID: (due: Monotonic, sent: Monotonic)] = [:]
  /// Executions that completed before their enqueue response arrived.
  private var early: Set<RecordID> = []
  private var (open, events, beats) = (0, 0, 0)
  private var lastBeat = Monotonic.zero
  private var failure: String?

  nonisolated var unownedExecutor: UnownedSerialExecutor {
    // The actor keeps the loop alive, and with it the executor.
    unsafe eventLoop.executor.asUnownedSerialExecutor()
  }

  init(_ options: PacedCommand, on eventLoop: any EventLoop) {
    self.options = options
    self.eventLoop = eventLoop
  }

  func run(at leader: Address, _ client: ClientOptions) async throws {
    // Connections must be closed on their event loop, and the actor may be freed on another thread.
    defer { for connection in connections { connection.close() } }
    let start = ContinuousClock.now
    try await connect(to: leader, client)
    let seconds = start.duration(to: .now) / .seconds(1)
    BenchCommand.printAtOnce("{\"workers\":\(workers.count),\"seconds\":\(seconds)}")
    if options.idle > 0 { try await run(rate: 0, seconds: options.idle) }
    try await run(rate: options.rate, seconds: options.seconds)
    for worker in workers { worker.close() }
    try await Task.sleep(for: .milliseconds(500))
  }

  private func connect(to leader: Address, _ client: ClientOptions) async throws {
    func connection() -> ClientConnection {
      let connection = ClientConnection(turn: turn, address: leader, options: client)
      connections.append(connection)
      return connection
    }
    var random = SeededGenerator(seed: 1)
    // Use enough distinct payloads that no block of the store contains a duplicate.
    for _ in 0..<4_096 {
      let payload = FillCommand.payload(options.payload, &random)
      requests.append((Work.life.request(payload), Work.publish.request(payload)))
    }
    for _ in 0..<4 { callers.append(LibraryCaller(connection(), hasKeys: options.keys)) }
    lastBeat = turn.now
    for number in 0..<options.workers {
      let worker = LifecycleWorker(
        name: "paced-\(number)", queue: LifecycleLoad.queue, connection: connection(),
        capacity: UInt32(max(16, 1_000 / options.workers)))
      worker.onCompleted = { [self] in completed($0, $1) }
      worker.onEnd = { [self] in failure = "the stream of worker \(number) ended: \($0)" }
      workers.append(worker)
      open += 1
      worker.open { [self] _ in open -= 1 }
      if open == 100 { try await waitForAnswers() }
    }
    try await waitForAnswers()
  }

  /// Prints a line of JSON for each interval.
  private func run(rate: Int, seconds: Int) async throws {
    let start = turn.now
    var (begun, last) = (0, start)
    for end in Array(stride(from: options.interval, to: seconds, by: options.interval)) + [seconds]
    {
      (meter, events, rejected) = (Meter(), 0, 0)
      meter.isOpen = true
      (inGenerator, inCluster) = (meter, meter)
      while turn.now < start + .seconds(Int64(end)) {
        while rate > 0, open < Self.maxOpenLifecycles,
          case let due = start + .microseconds(Int64(begun * 1_000_000 / rate)), due <= turn.now
        {
          begin(begun, due: due)
          begun += 1
        }
        try await tick()
      }
      if end == seconds { try await waitForAnswers() }
      let duration = Double((turn.now - last).microseconds) / 1e6
      last = turn.now
      if let error = meter.firstError { BenchCommand.printError(error) }
      BenchCommand.printAtOnce(
        """
        {"seconds":\(duration),"lives":\(meter.operations),"events":\(events),"errors":\(meter.errors),\
        "generator_p99_us":\(inGenerator.percentile(99)),"generator_max_us":\(inGenerator.slowest),\
        "cluster_p99_us":\(inCluster.percentile(99)),"cluster_max_us":\(inCluster.slowest),\
        "rejected":\(rejected),\
        "p50_us":\(meter.percentile(50)),"p99_us":\(meter.percentile(99)),"max_us":\(meter.slowest)}
        """)
    }
  }

  private func waitForAnswers() async throws {
    let deadline = turn.now + .seconds(30)
    while open > 0 {
      guard turn.now < deadline else {
        throw BenchFailure("\(open) requests got no response within 30 s")
      }
      try await tick()
    }
  }

  private func tick() async throws {
    let step = TimeSpan.microseconds(Int64(Self.beatMicroseconds / workers.count))
    while lastBeat + step <= turn.now {
      lastBeat = lastBeat + step
      beats = (beats + 1) % workers.count
      workers[beats].beat()
    }
    try await eventLoop.scheduleTask(in: .milliseconds(1)) {}.futureResult.get()
    if let failure { throw BenchFailure(failure) }
  }

  private func begin(_ number: Int, due: Monotonic) {
    let (caller, request) = (
      callers[number / 64 % callers.count], requests[number % requests.count]
    )
    open += 1
    call(caller, Work.life.path, request.enqueue) { [self] result, sent in
      guard let id = meter.execution(in: result) else {
        open -= 1
        return
      }
      if early.remove(id) == nil { times[id] = (due, sent) } else { end(due, sent) }
    }
    guard let lives = options.lifecyclesPerEvent, number.isMultiple(of: lives) else { return }
    call(caller, Work.publish.path, request.publish) { [self] result, _ in
      if case .failure(let error) = result { meter.fail("\(error)") } else { events += 1 }
    }
  }

  /// Repeats a call while the cluster is overloaded. `completion` also gets the time of the last attempt.
  private func call(
    _ caller: any Caller, _ path: String, _ request: Bytes,
    completion: @escaping (Result<ArraySlice<UInt8>, BenchFailure>, Monotonic) -> Void
  ) {
    let sent = turn.now
    caller.call(path, request) { [self] result in
      guard case .failure(let error) = result, case .overloaded(let delay) = error.cause else {
        return completion(result, sent)
      }
      rejected += 1
      eventLoop.assumeIsolated().scheduleTask(in: .microseconds(delay.microseconds)) { [self] in
        call(caller, path, request, completion: completion)
      }
    }
  }

  private func completed(_ execution: RecordID, _ error: String?) {
    if let error { meter.fail("Complete: \(error)") }
    if let (due, sent) = times.removeValue(forKey: execution) {
      end(due, sent)
    } else {
      early.insert(execution)
    }
  }

  private func end(_ due: Monotonic, _ sent: Monotonic) {
    inGenerator.record(sent - due)
    inCluster.record(turn.now - sent)
    open -= 1
    meter.record(turn.now - due)
  }
}
