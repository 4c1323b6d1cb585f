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

  /// How long the thread is given to exit on its own.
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
      record(.failed(SendFailure(message: "the node cannot create a thread to send the message")))
      finish()
      return DispatchQueue.global().async(execute: onEnd)
    }
  }

  /// Aborts the transfer. The caller waits briefly for the thread, so that the process does not
  /// exit while the thread is inside OpenSSL. Only a thread that is waiting for a name server is
  /// left behind.
  func interrupt(_ failure: SendFailure) {
    record(.failed(failure))
    sockets.interrupt()
    after(Self.grace) { $0.finish() }
  }

  /// Resumes the caller that is waiting for the outcome.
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

  /// Records an outcome. The first failure is kept because it causes any later one, but a
  /// successful delivery always takes precedence.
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
