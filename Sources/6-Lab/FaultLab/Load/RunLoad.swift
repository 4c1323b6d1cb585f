internal import Checkers
internal import Client
internal import GRPC
internal import Messages
internal import NIOCore
internal import Units

/// Runs all clients, workers and readers of a run. At the end, it reads the cluster's state and
/// runs the checkers on it.
actor RunLoad {
  /// The cluster's state at the end of a run, and what the checkers found.
  struct FinalState: Sendable {
    var recording = Recording()
    var samples: [Recorder.Sample] = []
    var finding = CheckerSuite.Finding()
    /// The executions of the load's job and of the schedule's job.
    var finals: [History.Final] = []
    var ticks: [Tick] = []
    /// Nil without `load commands`.
    var commands: CommandLoad.Outcome?
    /// When the schedule was active, by the machine's clock. Nil if the nodes have different
    /// clocks.
    var schedulePeriod: ClosedRange<Instant>?
    /// Nil if no digests were reported, in which case `complaints` says so.
    var digestsAreEqual: Bool?
    /// Descriptions of anything that could not be determined.
    var complaints: [String] = []
    /// Whether the cluster's state was read. Otherwise there is nothing to check.
    var isRead = true
    /// Why reading the state failed, or nil if it did not fail.
    var failure: String?

    /// Whether no client made a call, no schedule fired and no worker got a lease.
    var isEmpty: Bool {
      samples.isEmpty && ticks.isEmpty && commands == nil
        && !recording.observations.contains {
          if case .grant = $0.observation { true } else { false }
        }
    }
  }

  /// One firing of the schedule.
  struct Tick: Hashable, Sendable {
    var due: Instant
    var standsFor: UInt64
    /// The timestamp of the log entry that decided the firing.
    var decided: Instant
    /// When a worker received the execution, by the machine's clock. Nil if no worker did, or if
    /// the nodes have different clocks.
    var granted: Instant?
  }

  private let loads: [Scenario.Load]
  private let recorder: Recorder
  private let names: LabNames
  private let eventLoop: any EventLoop
  private let clients: NIOLoopBound<ClientLoads>
  private let addresses: [Address]
  /// The connection options of all clients.
  private let clientOptions: ClientOptions
  private let firstOffset: UInt64
  private let setsClocks: Bool
  private var tasks: [Task<Void, Never>] = []
  private var workerClients: [Client] = []
  private var reader: EventReader?
  private var consumers: [LabConsumer] = []
  private var stock: [StockClient] = []

  /// Starts all clients, workers and readers.
  static func start(
    _ scenario: Scenario, _ options: LabOptions, _ recorder: Recorder, _ names: LabNames,
    on eventLoop: any EventLoop, addresses: [Address], clientOptions: ClientOptions,
    folder: String?, ledger: CleanupLedger, firstOffset: UInt64
  ) async throws -> RunLoad {
    let loads = scenario.loads
    let seed = options.seed
    let clients = try await eventLoop.submit {
      let made = ClientLoads(
        turn: Turn(eventLoop: eventLoop), addresses: addresses, options: clientOptions,
        recorder: recorder, names: names, seed: seed)
      made.start(loads)
      return NIOLoopBound(made, eventLoop: eventLoop)
    }.get()
    let load = RunLoad(
      loads, recorder, names, eventLoop, clients, addresses, clientOptions,
      firstOffset: firstOffset,
      // The nodes of an existing cluster may have different clocks.
      setsClocks: scenario.setsClocks || !options.endpoints.isEmpty)
    do { try await load.startOthers(options, folder, ledger) } catch {
      // The clients may only be released on their event loop, so they are closed there.
      await load.stopClients()
      for stock in await load.stock { _ = await stock.stop() }
      await load.end()
      throw error
    }
    return load
  }

  private init(
    _ loads: [Scenario.Load], _ recorder: Recorder, _ names: LabNames, _ eventLoop: any EventLoop,
    _ clients: NIOLoopBound<ClientLoads>, _ addresses: [Address], _ clientOptions: ClientOptions,
    firstOffset: UInt64, setsClocks: Bool
  ) {
    self.loads = loads
    self.recorder = recorder
    self.names = names
    self.eventLoop = eventLoop
    self.clients = clients
    self.addresses = addresses
    self.clientOptions = clientOptions
    self.firstOffset = firstOffset
    self.setsClocks = setsClocks
  }

  private func startOthers(
    _ options: LabOptions, _ folder: String?, _ ledger: CleanupLedger
  ) async throws {
    for load in loads {
      switch load {
      case .workers(let count, let holding, let dying):
        for number in 1...count {
          let client = try await Client.connect(
            to: addresses, options: clientOptions, on: eventLoop)
          workerClients.append(client)
          let worker = LabWorker(
            client, addresses, recorder, name: "failover-w\(number)", queue: names.queue,
            holding: holding, deathInterval: dying,
            firstDeath: .microseconds(dying.microseconds * Int64(number) / Int64(count)))
          tasks.append(Task { await worker.run() })
        }
      case .stock(let rate):
        guard let folder else { preconditionFailure("a run with a stock client needs a directory") }
        stock.append(
          try StockClient(
            options, addresses, names, in: folder, rate: rate, process: recorder.process(),
            number: stock.count, ledger: ledger))
      default: break
      }
    }
    // On a busy machine Python takes seconds to start.
    for stock in stock { try await stock.waitUntilStarted() }
    guard loads.contains(where: \.makesEvents) else { return }
    let client = try await Client.connect(to: addresses, options: clientOptions, on: eventLoop)
    workerClients.append(client)
    let reader = EventReader(client, recorder, from: firstOffset)
    self.reader = reader
    tasks.append(Task { await reader.run() })
    for mode in ConsumerObservation.Mode.allCases where loads.contains(.consumers) {
      let consumer = LabConsumer(LabClient(client: client), recorder, name: names.consumer(mode))
      consumers.append(consumer)
      try await consumer.start(mode, from: firstOffset, seed: options.seed)
    }
  }

  private var hasWorkers: Bool {
    loads.contains { if case .workers = $0 { true } else { false } }
  }

  /// Ends the load, waits until all executions have ended, and reads the cluster's state.
  ///
  /// - Parameters:
  ///   - failed: whether the run has already failed, in which case nothing is waited for or read.
  ///   - isOwn: whether the harness started the cluster, so that only its own workers take leases.
  ///   - holds: the periods in which the cluster had to hold its scheduled runs.
  func stop(
    _ client: LabClient, _ setUp: SetUp, failed: Bool, isOwn: Bool, holds: [ClosedRange<Instant>]
  ) async -> FinalState {
    await stopClients()
    var finalState = FinalState()
    for stock in stock {
      let (calls, samples, complaint) = await stock.stop()
      for call in calls { recorder.add(call) }
      for sample in samples { recorder.add(sample) }
      if let complaint { finalState.complaints.append(complaint) }
    }
    stock = []
    // Abandoned calls that are still in flight must not arrive while the state is being read.
    await closeClients()
    finalState.isRead = !failed
    var stamped: Instant?
    if !failed {
      do { stamped = try await read(client, setUp, &finalState) } catch {
        finalState.isRead = false
        finalState.failure = "\(error)"
      }
    }
    await end()
    finalState.samples = recorder.samples
    finalState.recording = recorder.recording()
    if finalState.isRead {
      var suite = CheckerSuite(
        end: loads.contains(.schedule) ? stamped : nil, mustHaveEnded: hasWorkers)
      suite.hasAllWorkers = isOwn
      suite.schedules.holds = holds
      finalState.finding = suite.check(finalState.recording)
    }
    return finalState
  }

  /// Reads the cluster's final state. Returns the cluster's time after that.
  private func read(
    _ client: LabClient, _ setUp: SetUp, _ finalState: inout FinalState
  ) async throws -> Instant? {
    try await setUp.pause(recorder)
    if hasWorkers { finalState.complaints += await waitUntilDrained(client) }
    let listed = try await client.executions(of: names.job)
    let finals = hasWorkers ? try await client.withAttempts(listed) : listed
    finalState.finals = finals.map { History.Final($0) }
    if loads.contains(.schedule) {
      let ticks = try await client.executions(of: names.tick)
      let whole = hasWorkers ? try await client.withAttempts(ticks) : ticks
      finalState.finals += whole.map { History.Final($0) }
      let firstGrants = setsClocks ? [:] : recorder.firstGrants()
      finalState.schedulePeriod = setsClocks ? nil : recorder.schedulePeriod()
      finalState.ticks = whole.compactMap { execution in
        guard let due = execution.due, let time = due.dueTime, let made = execution.createTime
        else { return nil }
        return Tick(
          due: time, standsFor: max(UInt64(due.standsFor), 1), decided: made,
          granted: RecordID(text: execution.id).flatMap { firstGrants[$0] })
      }.sorted { $0.due < $1.due }
    }
    for consumer in consumers {
      if let complaint = try await consumer.drain() { finalState.complaints.append(complaint) }
    }
    try await readRemainingEvents(client, &finalState)
    for final in finalState.finals { recorder.record(.final(final), process: 0, at: System.now) }
    finalState.digestsAreEqual = await digests(client, &finalState)
    return try await client.status().time
  }

  private func stopClients() async {
    let clients = clients
    await withCheckedContinuation { continuation in
      eventLoop.execute { clients.value.stop { continuation.resume() } }
    }
  }

  /// Waits until no execution is pending, running or about to be retried.
  private func waitUntilDrained(_ client: LabClient) async -> [String] {
    let last = System.now + .seconds(120)
    let jobs = loads.contains(.schedule) ? [names.job, names.tick] : [names.job]
    while System.now < last {
      var left = 0
      for job in jobs {
        left += (try? await client.live(job)) ?? 1
      }
      if left == 0 { return [] }
      try? await Task.sleep(for: .milliseconds(50))
    }
    return ["executions were still waiting or running two minutes after the load ended"]
  }

  private func readRemainingEvents(_ client: LabClient, _ finalState: inout FinalState) async throws
  {
    guard let reader else { return }
    let last = try await client.lastOffset()
    let second = EventReader(client.client, recorder, from: firstOffset)
    let again = Task { await second.run() }
    defer { again.cancel() }
    for (name, reader) in [("live", reader), ("second", second)] {
      let limit = System.now + .seconds(60)
      while await reader.next <= last {
        guard System.now < limit else {
          let next = await reader.next
          finalState.complaints.append(
            "the \(name) event reader stopped at event \(next) of \(last)")
          break
        }
        try await Task.sleep(for: .milliseconds(20))
      }
      await reader.end(at: last)
    }
  }

  /// Whether all voters have the same state and the same records in their stores. A voter that
  /// cannot be reached yet is retried for up to 20 s. A missing digest does not count as a
  /// difference.
  private func digests(_ client: LabClient, _ finalState: inout FinalState) async -> Bool? {
    let last = System.now + .seconds(20)
    while true {
      let answer: CheckConsistencyResponse? = try? await client.read(
        Methods.ClusterService.checkConsistency, CheckConsistencyRequest(full: true))
      let voters = (try? await client.status())?.voters
      let silent = answer?.digests.filter { $0.digest.isEmpty || $0.contents.isEmpty } ?? []
      let isAll = answer.map { UInt32($0.digests.count) == voters } ?? false
      if isAll && silent.isEmpty || System.now >= last {
        guard let answer else {
          finalState.complaints.append("no node reported the voters' digests within 20 s")
          return nil
        }
        if !isAll {
          finalState.complaints.append("only \(answer.digests.count) voters reported their digests")
        }
        for node in silent {
          finalState.complaints.append("\(node.node) reported no digest: \(node.note)")
        }
        return Set(answer.digests.map(\.digest).filter { !$0.isEmpty }).count <= 1
          && Set(answer.digests.map(\.contents).filter { !$0.isEmpty }).count <= 1
      }
      try? await Task.sleep(for: .milliseconds(100))
    }
  }

  private func end() async {
    for task in tasks { task.cancel() }
    for consumer in consumers { await consumer.stop() }
    for client in workerClients { await client.close() }
    await closeClients()
  }

  /// Closes the clients' connections.
  private func closeClients() async {
    let clients = clients
    try? await eventLoop.submit { clients.value.close() }.get()
  }
}

extension Scenario.Load {
  fileprivate var makesEvents: Bool {
    switch self {
    case .publish, .schedule: true
    default: false
    }
  }
}

extension History.Final {
  init(_ execution: Execution) {
    let attempts = execution.attempts.map {
      History.Attempt(number: $0.number, isSuccess: $0.outcome == .completed)
    }
    self.init(
      execution: RecordID(text: execution.id) ?? .none, marker: Marker.read(execution.payload),
      state: History.State(execution.state) ?? .pending, attempts: attempts)
  }
}
