import Messages
import Sandbox
import Units

@testable import Worker

/// A worker, a link and a leader in virtual time. The worker has one long attempt, and further attempts
/// with large payloads and results. Times are in milliseconds, and the TTL is nine seconds.
struct SlowLink {
  enum Fault: CaseIterable {
    /// Nothing arrives in either direction.
    case cut
    /// Bytes still move, but the leader confirms nothing.
    case noQuorum
    /// The stream's connection is dead, while new connections work.
    case deadConnection
    /// Small messages arrive, but a connection hangs at its first large one.
    case largePacketsLost
  }

  /// One direction of the stream's connection, which delivers whole messages in order.
  struct Pipe<Message> {
    var bytesPerStep: UInt64
    var queue: [(message: Message, left: UInt64, isLarge: Bool)] = []
    var total: UInt64 = 0

    mutating func add(_ message: Message, size: UInt64 = 60) {
      queue.append((message, size, size > 1_400))
    }

    mutating func advance(losesLarge: Bool) -> [Message] {
      var (budget, arrived) = (bytesPerStep, [Message]())
      while budget > 0, let first = queue.first, !(losesLarge && first.isLarge) {
        let part = min(budget, first.left)
        (budget, total, queue[0].left) = (budget - part, total + part, first.left - part)
        if part == first.left { arrived.append(queue.removeFirst().message) }
      }
      return arrived
    }
  }

  static let step: Int64 = 50
  static let longAttempt: UInt64 = 1

  var worker = SimulatedWorker(capacity: 8)
  var up: Pipe<WorkerMessage>
  var down: Pipe<WorkerInput>
  var fault: Fault?
  /// The time that a call on another connection takes, including handshakes and the link's queue.
  let callTime: Int64
  /// The sizes of each attempt's payload and result, and the time of its grant.
  var jobs: [UInt64: (payload: UInt64, result: UInt64, time: Int64)] = [:]
  private var calls: [(beat: UInt64, time: Int64)] = []
  private var granted: Set<UInt64> = []
  private var leaseUntil = Monotonic.zero
  /// The last time at which the leader confirmed a renewal.
  private var renewedAt = Monotonic.zero

  private(set) var time: Int64 = 0
  private(set) var streams = 0
  private(set) var results: [UInt64] = []
  private(set) var warnings: [String] = []
  /// The time at which the supervisor would have stopped the long attempt.
  private(set) var lapse: Int64?
  /// Whether the worker has ever relied on a lease that the leader had not confirmed.
  private(set) var hasOverstayed = false

  /// Draws rates from 64 kbit/s to 2 Mbit/s, and up to three large messages in each direction.
  init(seed: UInt64, countsOnlyResponses: Bool = false) {
    var random = SeededGenerator(seed: seed)
    up = Pipe(bytesPerStep: 400 << random.below(6))
    down = Pipe(bytesPerStep: 400 << random.below(6))
    callTime = 100 + Int64(random.below(4_000))
    jobs[Self.longAttempt] = (60, 0, 0)
    var time: Int64 = 1_000
    for token in 2...2 + random.below(3) {
      time += Int64(random.below(5_000))
      jobs[token] = (
        60 + random.below(2) * random.below(900_000), 2_000 + random.below(900_000), time
      )
    }
    var settings = worker.state.settings
    settings.countsOnlyResponses = countsOnlyResponses
    worker.state = WorkerState(settings: settings)
    feed(.report(.ready(enforced: [], unenforced: [])))
  }

  var isDone: Bool { results.count >= jobs.count - 1 }

  /// The time that the link needs for all payloads and results, one after the other.
  var transferTime: Int64 {
    jobs.values.reduce(0) {
      $0 + Int64($1.payload / down.bytesPerStep + $1.result / up.bytesPerStep) * Self.step
    }
  }

  mutating func run(for duration: Int64, until isOver: (SlowLink) -> Bool = { _ in false }) {
    let end = time + duration
    while time < end, !isOver(self) { advance() }
  }

  private mutating func advance() {
    time += Self.step
    worker.now = worker.now + .milliseconds(Self.step)
    if lapse == nil, leaseUntil > .zero, worker.now >= leaseUntil { lapse = time }
    for token in jobs.keys.sorted() where renewedAt > .zero && !granted.contains(token) {
      guard let job = jobs[token], time >= job.time else { continue }
      granted.insert(token)
      down.add(
        .lease(Grant(execution: "E\(token)", token: token, number: token)), size: job.payload)
    }
    if fault != .cut, fault != .deadConnection {
      for message in up.advance(losesLarge: fault == .largePacketsLost) { serve(message) }
      for input in down.advance(losesLarge: fault == .largePacketsLost) { feed(input) }
    }
    while let call = calls.first, time >= call.time {
      calls.removeFirst()
      guard fault != .cut, fault != .noQuorum else { continue }
      renewedAt = worker.now
      feed(.keptAlive(beat: call.beat))
    }
    if worker.now >= worker.state.wakeUp { feed(.tick) }
  }

  private mutating func serve(_ message: WorkerMessage) {
    guard fault != .noQuorum else { return }
    switch message.body {
    case .hello(_, let held, _):
      renewedAt = worker.now
      granted = granted.filter { $0 <= message.lastGrant }
      down.add(.welcome(.init(session: "s1", ttl: .seconds(9), stillHeld: Set(held.map(\.token)))))
    case .beat:
      renewedAt = worker.now
      down.add(.confirmed(beat: message.sequence))
    case .change(let change):
      if change.isEnd { results.append(change.token) }
      down.add(.results([.init(sequence: message.sequence)]))
    case .credit, .goodbye: break
    }
  }

  private mutating func feed(_ input: WorkerInput) {
    worker.step(input)
    for action in worker.actions {
      switch action {
      case .connect, .disconnect:
        if action == .connect { streams += 1 }
        if fault == .deadConnection { fault = nil }
        (up, down) = (Pipe(bytesPerStep: up.bytesPerStep), Pipe(bytesPerStep: down.bytesPerStep))
        calls = []
      case .send(let message):
        if case .change(.end(let report)) = message.body, let job = jobs[report.token] {
          up.add(message, size: job.result)
        } else {
          up.add(message)
        }
      case .measure:
        feed(
          .measured(acknowledged: up.total, received: down.total, isSending: !up.queue.isEmpty))
      case .keepAlive(_, let beat, _): calls.append((beat, time + callTime))
      case .start(let grant, _) where grant.token != Self.longAttempt:
        let exit = HandlerExit(attempt: grant.token, reason: .exited, exitCode: 0, signal: 0)
        feed(.report(.ended(exit)))
      case .command(.lease(let until)):
        leaseUntil = until
        if until > renewedAt + .seconds(9) { hasOverstayed = true }
      case .warn(let text): warnings.append(text)
      default: break
      }
    }
  }
}
