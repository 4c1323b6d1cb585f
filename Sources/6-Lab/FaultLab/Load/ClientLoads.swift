internal import Checkers
internal import Client
internal import DequeModule
internal import GRPC
internal import Messages
internal import NIOCore
internal import Units

/// The loads that go through Carillon's own client. Each is created, run and stopped on one event
/// loop.
final class ClientLoads {
  private let turn: Turn
  private let addresses: [Address]
  private let options: ClientOptions
  private let recorder: Recorder
  private let names: LabNames
  private var loops: [OpenLoop] = []
  private var callers: [Caller] = []
  private var isStopped = false
  private var seeds: SeededGenerator

  init(
    turn: Turn, addresses: [Address], options: ClientOptions, recorder: Recorder, names: LabNames,
    seed: UInt64
  ) {
    self.turn = turn
    self.addresses = addresses
    self.options = options
    self.recorder = recorder
    self.names = names
    seeds = SeededGenerator(seed: seed)
  }

  func start(_ loads: [Scenario.Load]) {
    for load in loads {
      switch load {
      case .enqueue(let rate, let bytes, let delay): enqueue(rate, bytes: bytes, delay: delay)
      case .closed(let clients): for _ in 0..<clients { closed() }
      case .define(let rate): define(rate)
      case .read(let rate): read(rate)
      case .publish(let rate): publish(rate)
      case .stock, .workers, .schedule, .commands, .consumers: break
      }
    }
  }

  /// Stops sending requests, and calls `completion` when all calls have been answered.
  func stop(_ completion: @escaping () -> Void) {
    isStopped = true
    for loop in loops { loop.stop() }
    let waiting = callers.filter { $0.open > 0 }
    var left = waiting.count
    if left == 0 { return completion() }
    for caller in waiting {
      caller.onIdle = {
        caller.onIdle = nil
        left -= 1
        if left == 0 { completion() }
      }
    }
  }

  func close() { for caller in callers { caller.close() } }

  private func caller(_ addresses: [Address]? = nil) -> Caller {
    let made = Caller(
      turn: turn, addresses: addresses ?? self.addresses, options: options, recorder: recorder,
      run: names.run, seed: seeds.next())
    callers.append(made)
    return made
  }

  private func open(_ rate: Int, _ fire: @escaping (Monotonic) -> Void) {
    let loop = OpenLoop(turn, rate: rate, fire: fire)
    loops.append(loop)
    loop.run()
  }

  // MARK: Enqueue

  private func enqueue(_ rate: Int, bytes: Int, delay: TimeSpan) {
    let caller = caller()
    let process = recorder.process()
    open(rate) { [self] due in
      enqueue(caller, process, due: due, bytes: bytes, delay: delay) { _ in }
    }
  }

  private func closed() {
    let caller = caller()
    let process = recorder.process()
    func next() {
      guard !isStopped else { return }
      enqueue(caller, process, due: turn.now) { _ in next() }
    }
    next()
  }

  private func enqueue(
    _ caller: Caller, _ process: UInt32, due: Monotonic, bytes: Int = 0, delay: TimeSpan = .zero,
    then: @escaping (History.Outcome<Answer>) -> Void
  ) {
    let marker = recorder.marker()
    var message = EnqueueRequest()
    message.job = names.job
    message.payload = Marker.bytes(marker, paddedTo: bytes)
    // Checking large JSON payloads would overload an unoptimized node.
    if bytes > 0 { message.contentType = "application/octet-stream" }
    if delay > .zero { message.delay = delay }
    var request = Caller.Request(
      method: Methods.ExecutionService.enqueue, bytes: message.encoded(),
      operation: .enqueue(marker: marker, job: names.job, dedup: ""), process: process, due: due)
    let isRepeated = caller.draw(ClientLoads.repeated) == 0
    // The run's name makes the key unique among runs, and the marker makes it unique within the
    // run.
    if isRepeated { request.key = "\(names.run)-again-\(marker)" }
    caller.call(request, decode: ClientLoads.execution) { [self, request] outcome in
      then(outcome)
      if isRepeated, case .acknowledged = outcome { repeatRequest(caller, request) }
    }
  }

  static func execution(_ bytes: Bytes) -> Answer? {
    guard let answer = try? EnqueueResponse(decoding: bytes),
      let id = RecordID(text: answer.execution)
    else { return nil }
    return .execution(id, isNew: true)
  }

  // MARK: Repeated requests

  /// About one in this many acknowledged enqueues is sent again under its key. The repeat must get
  /// the first response, even from a different leader.
  static let repeated: UInt64 = 20

  private func repeatRequest(_ caller: Caller, _ request: Caller.Request) {
    var request = request
    request.isRepeat = true
    let wait = TimeAmount.milliseconds(Int64(10 + caller.draw(2_000)))
    turn.eventLoop.assumeIsolated().scheduleTask(in: wait) { [self, request] in
      guard !isStopped else { return }
      caller.call(request, decode: ClientLoads.execution)
    }
  }

  // MARK: Compare-and-set

  /// One client's view of a register.
  private struct Register {
    var version: UInt64 = 0
    /// Whether a call is in flight. Only one call runs at a time, since each is a compare-and-set
    /// on the last version seen. Calls that become due meanwhile wait, and their latency is
    /// measured from the time at which they were due.
    var isBusy = false
    var due: Deque<Monotonic> = []
  }

  private func define(_ rate: Int) {
    let caller = caller()
    let process = recorder.process()
    var registers = [Register](repeating: Register(), count: LabNames.registers)
    var count: UInt64 = 0
    func next(_ index: Int) {
      guard !registers[index].isBusy, let due = registers[index].due.popFirst() else { return }
      registers[index].isBusy = true
      count += 1
      let request = define(index, registers[index].version, count, process, due: due)
      caller.call(request, decode: ClientLoads.record) { outcome in
        registers[index].isBusy = false
        if case .acknowledged(.record(_, _, let version)) = outcome {
          registers[index].version = version
        }
        next(index)
      }
    }
    open(rate) { due in
      let index = Int(caller.draw(UInt64(LabNames.registers)))
      registers[index].due.append(due)
      next(index)
    }
  }

  private func define(
    _ index: Int, _ version: UInt64, _ count: UInt64, _ process: UInt32, due: Monotonic
  ) -> Caller.Request {
    let name = names.register(index)
    guard count % 3 != 0, version > 0 else {
      return Caller.Request(
        method: Methods.JobService.getJob, bytes: GetJobRequest(job: name).encoded(),
        operation: .define(.job, name: name, .read(.linearizable)), process: process, due: due)
    }
    let value = "v\(count)"
    // Some calls use an outdated version, and must be rejected.
    let expected = version - (count % 7 == 0 && version > 1 ? 1 : 0)
    let message = UpdateJobRequest(
      job: Job(name: name, description: value), updateMask: ["description"],
      expectedVersion: expected)
    return Caller.Request(
      method: Methods.JobService.updateJob, bytes: message.encoded(),
      operation: .define(.job, name: name, .update(value: value, expected: expected)),
      process: process, due: due, mayBeRefused: true)
  }

  static func record(_ bytes: Bytes) -> Answer? {
    guard let job = try? Job(decoding: bytes) else { return nil }
    return .record(value: job.description, isOn: job.enabled ?? true, version: job.version)
  }

  // MARK: Reads

  /// Reads at every node separately, without falling back to another node.
  private func read(_ rate: Int) {
    for (index, address) in addresses.enumerated() {
      let caller = caller([address])
      let process = recorder.process()
      open(rate) { [self] due in
        guard let id = recorder.recent(caller.draw(1 << 20)) else { return }
        let request = Caller.Request(
          method: Methods.ExecutionService.getExecution,
          bytes: GetExecutionRequest(execution: id.text).encoded(),
          operation: .readExecution(execution: id, .linearizable), process: process, due: due,
          node: index)
        caller.call(request) { bytes in
          guard let execution = try? Execution(decoding: bytes) else { return nil }
          return .state(History.State(execution.state) ?? .pending)
        }
      }
    }
  }

  // MARK: Events

  private func publish(_ rate: Int) {
    let caller = caller()
    let process = recorder.process()
    open(rate) { [self] due in
      // The consumers' filter excludes a quarter of the events, and a quarter of the events have no
      // key.
      let marker = recorder.marker() + (caller.draw(4) == 0 ? 0 : LabConsumer.minMarker)
      var draft = EventDraft(name: LabNames.event, payload: Marker.bytes(marker))
      draft.key = ["a", "b", "c", ""][Int(caller.draw(4))]
      let message = PublishEventsRequest(events: [draft])
      let request = Caller.Request(
        method: Methods.EventService.publishEvents, bytes: message.encoded(),
        operation: .publish(marker: marker), process: process, due: due)
      caller.call(request) { bytes in
        guard let answer = try? PublishEventsResponse(decoding: bytes),
          let item = answer.items.first
        else { return nil }
        return .event(offset: item.offset)
      }
    }
  }
}

/// The names of a run's records. Each contains the run's name, so that no other records are
/// touched.
struct LabNames: Sendable {
  static let registers = 4
  static let event = "lab.told"
  static let done = "lab.done"

  let run: String

  var job: String { "failover-\(run)" }
  var queue: String { "failover-\(run)" }
  var tick: String { "failover-\(run)-tick" }
  var schedule: String { "failover-\(run)-each-second" }
  /// The schedule's name in the API and in its events.
  var scheduleRecord: String { "\(tick)/\(schedule)" }

  func consumer(_ mode: ConsumerObservation.Mode) -> String { "failover-\(run)-\(mode.rawValue)" }

  func register(_ index: Int) -> String { "failover-\(run)-register-\(index + 1)" }
}
