import Messages
import NIOCore
import Sandbox
import Synchronization
import Units

/// Supervises closures as the supervisor does processes, with the same commands and reports.
/// Cancelling the task corresponds to SIGTERM. A task cannot be killed, so it is abandoned after
/// its grace period: its attempt ends, and any further output is ignored. Only used on the event
/// loop.
final class TaskSupervisor {
  /// Each abandoned handler beyond this number occupies one of the worker's slots until it returns.
  static let maxAbandoned = 64

  private struct Running {
    let attempt: InProcessAttempt
    let task: Task<Void, Never>
    let start: Monotonic
    let grace: TimeSpan
    let withoutContact: TimeSpan
    /// The time of the timeout or, once the task is cancelled, the end of its grace period.
    var deadline: Monotonic
    var reason = HandlerEndReason.exited
    var droppedLogBytes: UInt64 = 0
  }

  /// Collects the attempts that have new output, so that many writers wake the event loop only
  /// once.
  private final class Writers: Sendable {
    let attempts = Mutex<[InProcessAttempt]>([])
  }

  private let eventLoop: any EventLoop
  private let host: String
  private let threads: any TaskExecutor
  private let writers = Writers()
  private var running: [UInt64: Running] = [:]
  private var leaseEnd = Monotonic.zero
  private var abandoned = 0
  var onInput: ((WorkerInput) -> Void)?

  init(eventLoop: any EventLoop, capacity: Int, host: String, executor: (any TaskExecutor)? = nil) {
    self.host = host
    self.eventLoop = eventLoop
    threads = executor ?? HandlerThreads(maxThreads: capacity + Self.maxAbandoned)
  }

  var blockedSlots: Int { max(0, abandoned - Self.maxAbandoned) }

  /// The time at which `checkDeadlines` must next be called.
  var wakeUp: Monotonic {
    running.values.reduce(.distantFuture) { min($0, $1.deadline, leaseEnd + $1.withoutContact) }
  }

  func start(
    _ handler: @escaping InProcessAttempt.Handler, _ lease: Lease, _ grant: Grant,
    secrets: [String: Bytes], deadline: Monotonic
  ) {
    let now = BootClock.now
    guard now < leaseEnd else {
      onInput?(
        .report(
          .refused(
            attempt: grant.token,
            message: "the worker's lease expired before the attempt could start")))
      return
    }
    let bound = NIOLoopBound(self, eventLoop: eventLoop)
    let attempt = InProcessAttempt(lease, grant, secrets: secrets, workerHost: host) {
      [writers] attempt in
      let isFirst = writers.attempts.withLock {
        $0.append(attempt)
        return $0.count == 1
      }
      if isFirst { bound.eventLoop.execute { bound.value.readWriters() } }
    }
    let task = Task.detached(executorPreference: threads) {
      if await attempt.run(handler) { return }
      bound.eventLoop.execute {
        bound.value.abandoned -= 1
        bound.value.onInput?(.tick)
      }
    }
    running[grant.token] = Running(
      attempt: attempt, task: task, start: now, grace: grant.killGrace,
      withoutContact: grant.withoutContact, deadline: deadline)
  }

  func send(_ command: SupervisorCommand) {
    switch command {
    case .lease(let until): leaseEnd = until
    case .terminate(let token, let grace): cancel(token, .terminated, grace: grace)
    case .outputConsumed(let token, let bytes): running[token]?.attempt.consumed(logBytes: bytes)
    case .extend(let token, let deadline): running[token]?.deadline = deadline
    case .start, .call:
      preconditionFailure("WorkerState starts attempts with an action, not with a command")
    }
  }

  func checkDeadlines() {
    let now = BootClock.now
    for (token, one) in running {
      if now >= leaseEnd + one.withoutContact {
        cancel(token, .leaseLost, grace: .zero)
        read(token, closing: true)
      } else if now >= one.deadline, one.reason == .exited {
        cancel(token, .timedOut, grace: one.grace)
      } else if now >= one.deadline {
        read(token, closing: true)
      }
    }
  }

  private func cancel(_ token: UInt64, _ reason: HandlerEndReason, grace: TimeSpan) {
    guard var one = running[token] else { return }
    if one.reason == .exited {
      (one.reason, one.deadline) = (reason, .distantFuture)
      one.attempt.cancel()
      // Cancellation handlers run synchronously and are user code, so keep them off the event loop.
      Task.detached(executorPreference: threads) { [task = one.task] in task.cancel() }
    }
    one.deadline = min(one.deadline, BootClock.now + grace)
    running[token] = one
  }

  private func readWriters() {
    for attempt in writers.attempts.withLock({ exchange(&$0, with: []) }) {
      read(attempt.lease.token, closing: false)
    }
  }

  private func read(_ token: UInt64, closing: Bool) {
    guard let attempt = running[token]?.attempt else { return }
    let written = attempt.take(closing: closing) ?? InProcessAttempt.Written()
    func report(_ bytes: Bytes, on stream: HandlerStream) {
      guard !bytes.isEmpty else { return }
      onInput?(
        .report(
          .output(
            attempt: token, stream: stream, offset: 0, at: HostFiles.wallClock(), bytes: bytes)))
    }
    if let masker = written.masker { onInput?(.masking(token: token, masker)) }
    if !written.followUps.isEmpty { onInput?(.followUps(token: token, written.followUps)) }
    report(written.log, on: .output)
    report(written.events + written.progress + written.retryRequest + written.error, on: .events)
    if written.droppedLogBytes > 0 {
      running[token]?.droppedLogBytes += written.droppedLogBytes
      if attempt.lease.logs?.overflow == .fail {
        cancel(token, .output, grace: .zero)
        onInput?(.tick)
      }
    }
    guard closing || written.result != nil, let one = running.removeValue(forKey: token) else {
      return
    }
    if written.result == nil {
      abandoned += 1
      onInput?(
        .warning(
          token: token,
          "the handler did not return after it was cancelled, and may still be running"))
    }
    let result = written.result ?? []
    let excess = max(0, result.count - Int(clamping: attempt.lease.resultLimit))
    if excess == 0 { report(result, on: .result) }
    let exit = HandlerExit(
      attempt: token, reason: one.reason, exitCode: written.error.isEmpty ? 0 : 1, signal: 0,
      wall: BootClock.now - one.start, droppedOutput: one.droppedLogBytes,
      droppedResult: UInt64(excess))
    onInput?(.report(.ended(exit)))
  }
}
