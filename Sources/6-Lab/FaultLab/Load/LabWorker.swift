internal import Checkers
internal import Client
internal import DequeModule
internal import GRPC
internal import Messages
internal import Units

/// A worker on the `Work` stream, without handler processes. It records each lease, applies one
/// effect to a resource that checks the fencing token, holds the lease for a while, and repeats its
/// completion report until the report is accepted or permanently rejected.
actor LabWorker {
  /// A lease that the worker has not yet finished with.
  private struct Held {
    var lease: Lease
    /// When the work on the lease ends.
    var end: Monotonic
    /// The completion report's number in the recording. Nil until the report is first sent.
    var call: Int?
    var tries: UInt32 = 0
    /// When to repeat a report that was temporarily rejected.
    var again: Monotonic?
  }

  private let client: Client
  private let recorder: Recorder
  /// The worker's process number in the recording. It gets a new number after each death.
  private var process: UInt32
  private let name: String
  private let queue: String
  private let holding: TimeSpan
  /// The interval at which the worker dies, or zero for never. The first death comes after a
  /// fraction of that time, so that workers do not all die at once.
  private let deathInterval: TimeSpan
  private let firstDeath: TimeSpan
  private let capacity: Int

  /// A worker process that was declared dead but still reports on a lease much later, like a
  /// process that was only slow or disconnected.
  private struct StaleWorker {
    var lease: Lease
    var process: UInt32
    var due: Monotonic
  }

  private var session = ""
  /// How long the cluster keeps a session that sends nothing.
  private var ttl = TimeSpan.seconds(30)
  private var staleWorkers: Deque<StaleWorker> = []
  /// Maps the sequence number of each stale report to its number in the recording.
  private var staleCalls: [UInt64: Int] = [:]
  private var lastGrant: UInt64 = 0
  private var sequence: UInt64 = 0
  /// The leases, keyed by the sequence number of the report that ends each one.
  private var leases: [UInt64: Held] = [:]
  /// The sequence numbers of the leases that are still held. All are held equally long, so this is
  /// also the order in which they end.
  private var running: Deque<UInt64> = []
  /// The sequence numbers of reports that were temporarily rejected.
  private var waiting: Set<UInt64> = []
  private var stream: MessageStream?
  private var lastReceived = Monotonic.zero
  /// When the cluster last confirmed the session.
  private var confirmed = Monotonic.zero
  private var addresses: [Address]

  init(
    _ client: Client, _ addresses: [Address], _ recorder: Recorder, name: String, queue: String,
    holding: TimeSpan, deathInterval: TimeSpan, firstDeath: TimeSpan
  ) {
    self.client = client
    self.addresses = addresses
    self.recorder = recorder
    process = recorder.process()
    self.name = name
    self.queue = queue
    self.holding = holding
    self.deathInterval = deathInterval
    self.firstDeath = firstDeath
    capacity = holding > .zero ? 1_000 : 64
  }

  /// Works until the task is cancelled.
  func run() async {
    await withTaskGroup(of: Void.self) { group in
      group.addTask { await self.work() }
      group.addTask { await self.sendHeartbeats() }
      group.addTask { await self.finish() }
      if deathInterval > .zero { group.addTask { await self.simulateDeaths() } }
      for await _ in group {}
    }
  }

  /// Simulates the death of the process: its leases are abandoned, its last reports may or may not
  /// have arrived, and its successor knows nothing about them.
  private func simulateDeaths() async {
    var pause = firstDeath
    while !Task.isCancelled {
      try? await Task.sleep(for: .microseconds(pause.microseconds))
      pause = deathInterval
      guard !Task.isCancelled else { return }
      stream?.cancel()
      // Messages that the stream still delivers were for the dead process.
      stream = nil
      for held in leases.sorted(by: { $0.key < $1.key }).map(\.value).prefix(
        LabWorker.maxStaleWorkers)
      where held.call == nil {
        staleWorkers.append(
          StaleWorker(lease: held.lease, process: process, due: System.now + ttl * 2))
      }
      process = recorder.process()
      session = ""
      lastGrant = 0
      leases = [:]
      running = []
      waiting = []
    }
  }

  /// The maximum number of leases that a dead process still reports on.
  private static let maxStaleWorkers = 4

  /// Applies the effects and sends the reports of dead processes under their old tokens. The
  /// resource and the cluster must reject them.
  private func sendStaleReports(_ now: Monotonic) {
    while stream != nil, !session.isEmpty, let worker = staleWorkers.first, worker.due <= now {
      staleWorkers.removeFirst()
      let execution = RecordID(text: worker.lease.execution) ?? .none
      let token = RecordID(worker.lease.token)
      recorder.effect(execution, token: token, process: worker.process, at: now)
      sequence += 1
      staleCalls[sequence] = recorder.begin(
        .report(execution: execution, token: token, isSuccess: true), process: worker.process,
        at: now)
      sendCompletion(worker.lease, sequence)
    }
  }

  private func work() async {
    while !Task.isCancelled {
      var options = CallOptions()
      options.timeout = .zero
      lastReceived = System.now
      let opened = client.stream(
        Methods.WorkerService.work.path, hello(), options, keepsOpen: true)
      stream = opened
      do {
        for try await bytes in opened { receive(try WorkResponse(decoding: bytes), opened) }
      } catch {}
      opened.cancel()
      stream = nil
      try? await Task.sleep(for: .milliseconds(10))
    }
  }

  /// After this long without a message, the stream is opened at another node.
  private static let silence = TimeSpan.seconds(3)

  private func sendHeartbeats() async {
    while !Task.isCancelled {
      try? await Task.sleep(for: .milliseconds(500))
      send(.beat(WorkRequest.Beat(held: held)))
      if stream != nil, System.now - lastReceived > LabWorker.silence {
        if let address = try? await client.preferredAddress(),
          let index = addresses.firstIndex(of: address)
        {
          try? await client.prefer(addresses[(index + 1) % addresses.count])
        }
        stream?.cancel()
      }
    }
  }

  private var held: [HeldLease] {
    leases.sorted { $0.key < $1.key }.map { _, held in
      HeldLease(
        execution: held.lease.execution, token: held.lease.token, ended: held.call != nil)
    }
  }

  private var unanswered: [UInt64] {
    leases.compactMap { $0.value.call == nil ? nil : $0.key }.sorted()
  }

  private func hello() -> Bytes {
    var hello = Hello()
    hello.name = name
    hello.queues = [queue]
    hello.anyHandler = true
    hello.capacity = UInt32(capacity)
    hello.session = session
    hello.lastGrant = lastGrant
    hello.held = held
    hello.unanswered = unanswered
    return WorkRequest(sequence: 0, lastGrant: lastGrant, message: .hello(hello)).encoded()
  }

  private func send(_ message: WorkRequest.Message, sequence: UInt64 = 0) {
    stream?.send(
      WorkRequest(sequence: sequence, lastGrant: lastGrant, message: message).encoded())
  }

  private func receive(_ response: WorkResponse, _ opened: MessageStream) {
    // Messages left in the stream of a dead process are dropped.
    guard opened === stream else { return }
    lastReceived = System.now
    switch response.message {
    case .welcome(let welcome):
      ttl = welcome.ttl ?? ttl
      confirmed = System.now
      if welcome.session != session {
        session = welcome.session
        lastGrant = 0
      }
      for sequence in unanswered { complete(sequence) }
      credit()
    case .lease(let lease): begin(lease)
    case .results(let results):
      for result in results.results { answered(result) }
      credit()
    case .beat: confirmed = System.now
    case .drain, .cancel, nil: break
    }
  }

  private func begin(_ lease: Lease) {
    lastGrant = max(lastGrant, lease.grant)
    let now = System.now
    let (execution, token) = (RecordID(text: lease.execution) ?? .none, RecordID(lease.token))
    guard !leases.values.contains(where: { $0.lease.token == lease.token }) else { return }
    recorder.record(
      .grant(execution: execution, token: token, attempt: lease.attempt), process: process, at: now)
    recorder.effect(execution, token: token, process: process, at: now)
    sequence += 1
    leases[sequence] = Held(lease: lease, end: now + holding)
    if holding > .zero { running.append(sequence) } else { end(sequence) }
  }

  /// Ends leases that have been held for long enough, and repeats reports that were temporarily
  /// rejected.
  private func finish() async {
    while !Task.isCancelled {
      let now = System.now
      sendStaleReports(now)
      if now >= confirmed + ttl { dropExpiredLeases(now) }
      let due = waiting.filter { leases[$0]?.again.map { $0 <= now } ?? true }.sorted()
      for sequence in due {
        waiting.remove(sequence)
        if leases[sequence]?.again != nil { complete(sequence) }
      }
      while let sequence = running.first, leases[sequence].map({ $0.end <= now }) ?? true {
        running.removeFirst()
        end(sequence)
      }
      try? await Task.sleep(for: .milliseconds(5))
    }
  }

  /// Gives up the leases whose work a supervisor would kill. The cluster revokes leases that the
  /// worker no longer lists.
  private func dropExpiredLeases(_ now: Monotonic) {
    for sequence in running {
      guard let lease = leases[sequence]?.lease else { continue }
      if now >= confirmed + ttl + (lease.withoutContact ?? .zero) { leases[sequence] = nil }
    }
  }

  private func end(_ sequence: UInt64) {
    guard let lease = leases[sequence]?.lease else { return }
    leases[sequence]?.call = recorder.begin(
      .report(
        execution: RecordID(text: lease.execution) ?? .none, token: RecordID(lease.token),
        isSuccess: true), process: process, at: System.now)
    complete(sequence)
  }

  private func complete(_ sequence: UInt64) {
    guard let lease = leases[sequence]?.lease else { return }
    leases[sequence]?.tries += 1
    leases[sequence]?.again = nil
    sendCompletion(lease, sequence)
  }

  private func sendCompletion(_ lease: Lease, _ sequence: UInt64) {
    var complete = Complete()
    complete.execution = lease.execution
    complete.token = lease.token
    complete.result = lease.payload
    complete.events = [EventDraft(name: LabNames.done, payload: lease.payload)]
    send(.complete(complete), sequence: sequence)
  }

  private func credit() {
    send(.credit(WorkRequest.Credit(count: UInt32(max(0, capacity - leases.count)))))
  }

  private func answered(_ result: WorkResponse.Result) {
    if let call = staleCalls.removeValue(forKey: result.sequence) {
      return recorder.end(
        call, LabWorker.outcome(result, tries: 1), index: LogIndex(result.index), tries: 1,
        at: System.now)
    }
    guard let held = leases[result.sequence], let call = held.call else { return }
    if let error = result.error, error.isTransient {
      leases[result.sequence]?.again = System.now + (error.retryAfter ?? LabWorker.pause)
      waiting.insert(result.sequence)
      return
    }
    leases[result.sequence] = nil
    recorder.end(
      call, LabWorker.outcome(result, tries: held.tries), index: LogIndex(result.index),
      tries: max(held.tries, 1), at: System.now)
  }

  private static func outcome(
    _ result: WorkResponse.Result, tries: UInt32
  ) -> History.Outcome<Answer> {
    guard let error = result.error else { return .acknowledged(.state(.completed)) }
    if let refusal = Answer.Refusal(rawValue: error.reason) {
      return .acknowledged(.refused(refusal))
    }
    if error.isTransient { return .unknown }
    // An earlier try may have been accepted, and its response lost.
    return tries > 1 ? .unknown : .refused
  }

  /// The delay before a report is repeated, if the node does not say how long to wait.
  private static let pause = TimeSpan.milliseconds(100)
}

extension ItemError {
  /// Whether the same report may be accepted later: the disk is full, or the node is overloaded or
  /// is not the leader. The worker gives up a lease only when its report can never be accepted.
  fileprivate var isTransient: Bool {
    switch UInt8(exactly: code).flatMap({ StatusCode(rawValue: $0) }) {
    case .unavailable, .aborted, .deadlineExceeded:
      reason != Reason.sessionExpired.rawValue && Answer.Refusal(rawValue: reason) == nil
    case .resourceExhausted:
      reason != Reason.resultTooLarge.rawValue && reason != Reason.payloadTooLarge.rawValue
    default: false
    }
  }
}
