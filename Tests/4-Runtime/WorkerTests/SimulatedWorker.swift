import Messages
import Sandbox
import Testing
import Units

@testable import Worker

/// A `WorkerState` under virtual time, with the actions that it asked for.
struct SimulatedWorker {
  var state: WorkerState
  var now = Monotonic(nanoseconds: 1_000_000_000)
  /// The actions of the last step.
  var actions: [WorkerAction] = []

  init(capacity: Int = 2) {
    var settings = WorkerState.Settings()
    settings.capacity = capacity
    state = WorkerState(settings: settings)
  }

  /// A worker that is ready and has the session `s1`, with a TTL of nine seconds.
  static func connected(capacity: Int = 2) -> SimulatedWorker {
    var worker = SimulatedWorker(capacity: capacity)
    worker.step(.report(.ready(enforced: [], unenforced: ["network"])))
    worker.welcome()
    return worker
  }

  mutating func step(_ input: WorkerInput) {
    actions = state.step(input, now: now, wall: Instant(microseconds: 7))
  }

  mutating func advance(_ milliseconds: Int64) {
    now = now + .milliseconds(milliseconds)
    step(.tick)
  }

  /// Advances time, wakes the state whenever it asks for that, and collects its actions.
  mutating func run(_ milliseconds: Int64) {
    let end = now + .milliseconds(milliseconds)
    var all: [WorkerAction] = []
    var steps = 0
    while state.wakeUp <= end {
      steps += 1
      precondition(steps < 10_000, "the state wakes up again and again at \(now)")
      now = max(now, state.wakeUp)
      step(.tick)
      all += actions
    }
    now = end
    step(.tick)
    actions = all + actions
  }

  mutating func welcome(
    _ session: String = "s1", held: Set<UInt64> = [], draining: Bool = false
  ) {
    step(
      .welcome(
        WorkerInput.Welcome(
          session: session, ttl: .seconds(9), stillHeld: held, isDraining: draining)))
  }

  mutating func lease(_ token: UInt64, _ change: (inout Grant) -> Void = { _ in }) {
    var grant = Grant(execution: "E\(token)", token: token, number: token)
    change(&grant)
    step(.lease(grant))
  }

  /// Reports the handler's end, by default a normal exit.
  mutating func end(
    _ token: UInt64, _ reason: HandlerEndReason = .exited, code: Int32 = 0, signal: Int32 = 0,
    droppedResult: UInt64 = 0
  ) {
    step(
      .report(
        .ended(
          HandlerExit(
            attempt: token, reason: reason, exitCode: code, signal: signal,
            droppedResult: droppedResult))))
  }

  mutating func write(_ token: UInt64, _ stream: HandlerStream, _ text: String) {
    step(
      .report(
        .output(
          attempt: token, stream: stream, offset: 0, at: Instant(microseconds: 5),
          bytes: Bytes(text.utf8))))
  }

  mutating func answer(_ sequence: UInt64, _ refusal: WorkerInput.Refusal? = nil) {
    step(.results([WorkerInput.ChangeResult(sequence: sequence, refusal: refusal)]))
  }

  /// The server accepts all lines that are on their way. The end of an attempt is sent after them.
  mutating func acceptLogs() {
    var all: [WorkerAction] = []
    while let open = state.changes.first(where: { $0.change.isLog }) {
      answer(open.sequence)
      all += actions
    }
    actions = all
  }

  // MARK: What was done

  var messages: [WorkerMessage] {
    actions.compactMap { if case .send(let message) = $0 { message } else { nil } }
  }

  var changes: [Change] {
    messages.compactMap { if case .change(let change) = $0.body { change } else { nil } }
  }

  var endReports: [EndReport] {
    changes.compactMap { if case .end(let endReport) = $0 { endReport } else { nil } }
  }

  var lines: [OutputLine] {
    changes.flatMap { if case .log(let part) = $0 { part.lines } else { [] as [OutputLine] } }
  }

  /// The last credit that was sent.
  var credit: UInt32 {
    messages.reduce(0) { if case .credit(let count) = $1.body { count } else { $0 } }
  }

  var commands: [SupervisorCommand] {
    actions.compactMap { if case .command(let command) = $0 { command } else { nil } }
  }

  var started: [UInt64] {
    actions.compactMap { if case .start(let grant, _) = $0 { grant.token } else { nil } }
  }

  var hello: (session: String, held: [HeldLease], unanswered: [UInt64])? {
    for message in messages {
      if case .hello(let session, let held, let unanswered) = message.body {
        return (session, held, unanswered)
      }
    }
    return nil
  }

  var beats: [[HeldLease]] {
    messages.compactMap { if case .beat(let held) = $0.body { held } else { nil } }
  }

  func killCommand(_ token: UInt64) -> SupervisorCommand {
    .terminate(attempt: token, grace: .zero)
  }
}

extension Change {
  fileprivate var isLog: Bool { if case .log = self { true } else { false } }
}
