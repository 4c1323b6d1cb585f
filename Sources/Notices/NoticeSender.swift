internal import Curl
internal import Synchronization
public import Units

/// Composes messages and makes one try to deliver each. Trying again is the caller's task.
public final class NoticeSender: Sendable {
  private let slots = Mutex(
    TransferSlots<Transfer>(
      maxRunning: 64, maxPerReceiver: 8, maxWaiting: 1_024))

  public init() {}

  /// The policy's timeout bounds the wait for a slot, and then the transfer. Cancelling the task
  /// ends both.
  public func send(
    _ message: NoticeMessage, to destination: NoticeDestination, policy: SendPolicy, now: Instant
  ) async -> SendOutcome {
    do {
      return await perform(try TransferRequest(message, to: destination, policy: policy, now: now))
    } catch {
      return .failed(error)
    }
  }

  /// Sends one GET request, under the same rules as a webhook.
  public func ping(_ url: String, policy: SendPolicy) async -> SendOutcome {
    do {
      return await perform(try TransferRequest(pinging: url, policy: policy))
    } catch {
      return .failed(error)
    }
  }

  private func perform(_ request: TransferRequest) async -> SendOutcome {
    guard !Task.isCancelled else { return .failed(.cancelled) }
    let receiver = request.url.hostAndPort
    let busy = SendFailure(message: "\(receiver) was not tried: too many messages are under way")
    let transfer = Transfer(request) { self.slots.withLock { $0.release(receiver) }?.start() }
    switch slots.withLock({ $0.admit(transfer, to: receiver) }) {
    case .runs: transfer.start()
    case .refused: return .failed(busy)
    case .waits:
      // The signature's time and the check of the host must not grow old in the queue.
      transfer.after(request.policy.timeout) { transfer in
        if self.slots.withLock({ $0.withdraw(transfer) }) { transfer.interrupt(busy) }
      }
    }
    return await withTaskCancellationHandler {
      await transfer.outcome()
    } onCancel: {
      _ = slots.withLock { $0.withdraw(transfer) }
      transfer.interrupt(.cancelled)
    }
  }
}
