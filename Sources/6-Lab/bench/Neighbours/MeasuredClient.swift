import Client
import GRPC
import Messages
import NIOCore
import Units

/// The client whose latency is measured. It enqueues at a fixed rate, even if responses are late,
/// and its own worker completes each execution immediately. Latency is measured from the time at
/// which a request was scheduled to be sent. Confined to one event loop.
final class MeasuredClient {
  static let job = "measured"

  private let channel: ClusterChannel
  private let worker: LifecycleWorker
  private let connection: ClientConnection
  private let interval: Int64
  private let total: Int
  private let onEnd: (Latencies) -> Void
  private let request = EnqueueRequest(job: MeasuredClient.job, payload: Bytes("{}".utf8)).encoded()

  private var enqueueMeter = Meter()
  private var lifecycleMeter = Meter()
  private var start = Monotonic.zero
  private var asked = 0
  private var answered = 0
  /// The scheduled send times of executions that were enqueued and have not completed yet.
  private var running: [RecordID: Monotonic] = [:]
  /// Executions that completed before their enqueue response arrived. This can happen because the
  /// two calls use different streams.
  private var early: [RecordID: Monotonic] = [:]
  private var hasEnded = false

  /// It is an error if an execution has not completed this long after the last request was
  /// scheduled.
  private static let completionTimeout = TimeSpan.seconds(30)

  /// - Parameter leader: the address that the worker connects to.
  init(
    turn: Turn, addresses: [Address], leader: Address, options: ClientOptions, rate: Int,
    seconds: Int, seed: UInt64, onEnd: @escaping (Latencies) -> Void
  ) {
    channel = ClusterChannel(turn: turn, addresses: addresses, options: options, seed: seed)
    connection = ClientConnection(turn: turn, address: leader, options: options)
    worker = LifecycleWorker(
      name: MeasuredClient.job, queue: MeasuredClient.job, connection: connection, capacity: 256)
    interval = 1_000_000 / Int64(rate)
    total = rate * seconds
    self.onEnd = onEnd
    enqueueMeter.isOpen = true
    lifecycleMeter.isOpen = true
  }

  func run() {
    worker.onCompleted = { [self] execution, error in completed(execution, error) }
    worker.onEnd = { [self] status in lifecycleMeter.fail("the worker's stream ended: \(status)") }
    worker.open { [self] error in
      if let error {
        lifecycleMeter.fail("the worker cannot open its session: \(error)")
        return end()
      }
      worker.reopensOn = channel.turn.eventLoop
      start = channel.turn.now
      tick()
      keepAlive()
    }
  }

  private func tick() {
    let now = channel.turn.now
    while asked < total, !hasEnded {
      let due = start + .microseconds(Int64(asked) * interval)
      guard due <= now else {
        channel.turn.eventLoop.assumeIsolated().scheduleTask(
          in: .microseconds((due - now).microseconds)
        ) { self.tick() }
        return
      }
      asked += 1
      enqueue(due: due)
    }
  }

  /// Sends credits, because a session expires if the node receives nothing from it.
  private func keepAlive() {
    guard !hasEnded else { return }
    worker.credit()
    let last = start + .microseconds(Int64(total) * interval) + MeasuredClient.completionTimeout
    if channel.turn.now > last {
      lifecycleMeter.fail("\(running.count) executions did not complete in time")
      return end()
    }
    channel.turn.eventLoop.assumeIsolated().scheduleTask(in: .milliseconds(500)) {
      self.keepAlive()
    }
  }

  private func enqueue(due: Monotonic) {
    var options = CallOptions()
    options.useOneTimeKey()
    options.timeout = MeasuredClient.completionTimeout
    channel.unary(Methods.ExecutionService.enqueue.path, request, options) { [self] result in
      answered += 1
      switch result {
      case .failure(let error): enqueueMeter.fail("\(error)")
      case .success(let reply):
        let now = channel.turn.now
        enqueueMeter.record(now - due)
        guard let text = (try? EnqueueResponse(decoding: reply.message))?.execution,
          let id = RecordID(text: text)
        else {
          enqueueMeter.fail("cannot decode an Enqueue response")
          break
        }
        if let then = early.removeValue(forKey: id) {
          lifecycleMeter.record(max(then, now) - due)
        } else {
          running[id] = due
        }
      }
      endIfDone()
    }
  }

  private func completed(_ execution: RecordID, _ error: String?) {
    if let error { lifecycleMeter.fail("Complete: \(error)") }
    let now = channel.turn.now
    if let due = running.removeValue(forKey: execution) {
      lifecycleMeter.record(now - due)
    } else {
      early[execution] = now
    }
    endIfDone()
  }

  private func endIfDone() {
    if answered == total && running.isEmpty { end() }
  }

  private func end() {
    guard !hasEnded else { return }
    hasEnded = true
    // Breaks the reference cycle with the worker, which has kept this object alive.
    worker.onCompleted = nil
    worker.close()
    channel.close()
    connection.close()
    onEnd(Latencies(enqueue: Latency(enqueueMeter), life: Latency(lifecycleMeter)))
  }
}

/// The latency of successful operations in milliseconds, and the errors.
struct Latency: Sendable, Equatable {
  var p50 = 0.0
  var p99 = 0.0
  var slowest = 0.0
  var errors: UInt64 = 0
  var firstError: String?
}

extension Latency {
  init(_ meter: Meter) {
    self.init(
      p50: meter.percentile(50) / 1_000, p99: meter.percentile(99) / 1_000,
      slowest: meter.slowest / 1_000, errors: meter.errors, firstError: meter.firstError)
  }
}

/// The results of the measured client.
struct Latencies: Sendable, Equatable {
  var enqueue = Latency()
  /// The latency from the scheduled time of the enqueue to the completion.
  var life = Latency()

  var errors: UInt64 { enqueue.errors + life.errors }
  var firstError: String? { enqueue.firstError ?? life.firstError }
}
