import Client
import GRPC
import Messages
import NIOCore
import Units

/// Enqueues at a fixed rate, even if responses are late, so that stalls show in the results.
/// Latency is measured from the time at which a request was scheduled to be sent. Uses Carillon's
/// own client with idempotency keys. Confined to one event loop.
final class SteadyLoad {
  /// The results of the run.
  struct Outcome: Sendable {
    var asked = 0
    /// The IDs of the executions, in the order in which they were acknowledged.
    var acknowledged: [String] = []
    var errors: [String] = []
    /// The longest time from a request's scheduled send time to its acknowledgement.
    var slowest = TimeSpan.zero
    /// The longest time without an acknowledgement, and when it began, counted from the start.
    var maxGap: TimeSpan { gaps.first?.duration ?? .zero }
    var gapStart: TimeSpan { gaps.first?.start ?? .zero }
    /// The longest gaps, in descending order of duration.
    var gaps: [(duration: TimeSpan, start: TimeSpan)] = []

    /// The number of gaps that are kept.
    static let maximum = 8

    mutating func add(gap duration: TimeSpan, at start: TimeSpan) {
      if gaps.count == Outcome.maximum, let last = gaps.last {
        guard duration > last.duration else { return }
        gaps.removeLast()
      }
      gaps.insert((duration, start), at: gaps.firstIndex { $0.duration < duration } ?? gaps.count)
    }
  }

  private let channel: ClusterChannel
  private let job: String
  private let payload: Bytes
  private let interval: Int64
  private let total: Int
  private var outcome = Outcome()
  private var start = Monotonic.zero
  private var lastAnswer = Monotonic.zero
  private var open = 0
  private let onEnd: (Outcome) -> Void

  init(
    channel: ClusterChannel, job: String, payload: Bytes, rate: Int, seconds: Int,
    onEnd: @escaping (Outcome) -> Void
  ) {
    self.channel = channel
    self.job = job
    self.payload = payload
    self.onEnd = onEnd
    interval = 1_000_000 / Int64(rate)
    total = rate * seconds
  }

  func run() {
    start = channel.turn.now
    lastAnswer = start
    tick()
  }

  private func tick() {
    let now = channel.turn.now
    while outcome.asked < total {
      let due = start + .microseconds(Int64(outcome.asked) * interval)
      guard due <= now else {
        channel.turn.eventLoop.assumeIsolated().scheduleTask(
          in: .microseconds((due - now).microseconds)
        ) { self.tick() }
        return
      }
      outcome.asked += 1
      send(due: due)
    }
  }

  private func send(due: Monotonic) {
    open += 1
    var options = CallOptions()
    options.useOneTimeKey()
    let request = EnqueueRequest(job: job, payload: payload)
    channel.unary(Methods.ExecutionService.enqueue.path, request.encoded(), options) { result in
      self.answered(result, due: due)
    }
  }

  private func answered(_ result: Result<Reply, CallError>, due: Monotonic) {
    let now = channel.turn.now
    open -= 1
    switch result {
    case .failure(let error): outcome.errors.append("\(error)")
    case .success(let reply):
      if let answer = try? EnqueueResponse(decoding: reply.message) {
        outcome.acknowledged.append(answer.execution)
      } else {
        outcome.errors.append("cannot decode an Enqueue response")
      }
      outcome.slowest = max(outcome.slowest, now - due)
      outcome.add(gap: now - lastAnswer, at: lastAnswer - start)
      lastAnswer = now
    }
    if open == 0 && outcome.asked == total { onEnd(outcome) }
  }
}
