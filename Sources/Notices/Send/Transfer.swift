internal import Curl
internal import Dispatch
internal import Synchronization
internal import Units

/// A request in progress, on a thread of its own.
final class Transfer: Sendable {
  private struct State {
    var outcome: SendOutcome?
    var isFinished = false
    var waiter: CheckedContinuation<SendOutcome, Never>?
  }

  /// How long a thread gets to end by itself.
  private static let grace = TimeSpan.milliseconds(250)

  let request: TransferRequest
  private let sockets = TransferSockets()
  private let state = Mutex(State())
  private let onEnd: @Sendable () -> Void

  /// `onEnd` is called once after `start`, when the thread has ended.
  init(_ request: TransferRequest, onEnd: @escaping @Sendable () -> Void) {
    self.request = request
    self.onEnd = onEnd
  }

  func outcome() async -> SendOutcome {
    await withCheckedContinuation { waiter in
      state.withLock { state in
        if state.isFinished, let outcome = state.outcome {
          waiter.resume(returning: outcome)
        } else {
          state.waiter = waiter
        }
      }
    }
  }

  func start() {
    after(request.policy.timeout + Self.grace) { $0.interrupt($0.request.timedOut) }
    guard TransferThread.start({ self.run() }) else {
      record(.failed(SendFailure(message: "the node cannot start a thread")))
      finish()
      return DispatchQueue.global().async(execute: onEnd)
    }
  }

  /// The caller waits briefly for the thread, so that a process does not exit while it is in OpenSSL.
  /// Only a thread that waits for a name server stays behind.
  func interrupt(_ failure: SendFailure) {
    record(.failed(failure))
    sockets.interrupt()
    after(Self.grace) { $0.finish() }
  }

  /// Lets the caller go on.
  private func finish() {
    state.withLock { state in
      let outcome = state.outcome ?? .failed(.cancelled)
      state.outcome = outcome
      state.isFinished = true
      state.waiter.take()?.resume(returning: outcome)
    }
  }

  private func run() {
    CurlTransfer.run(request, sockets: sockets) { outcome in
      record(outcome)
      after(Self.grace) { $0.interrupt(.cancelled) }
    }
    finish()
    onEnd()
  }

  /// The first failure is the cause of any later one, but a delivery always counts.
  private func record(_ outcome: SendOutcome) {
    state.withLock { state in
      if case .failed = outcome, state.outcome != nil { return }
      state.outcome = outcome
    }
  }

  func after(_ delay: TimeSpan, _ action: @escaping @Sendable (Transfer) -> Void) {
    let deadline = DispatchTime.now() + .milliseconds(Int(delay.milliseconds))
    DispatchQueue.global().asyncAfter(deadline: deadline) { [weak self] in
      if let self { action(self) }
    }
  }
}
