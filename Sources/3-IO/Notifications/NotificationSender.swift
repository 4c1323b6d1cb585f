internal import Curl
internal import Synchronization
public import Units

/// Composes messages and makes one attempt to deliver each. The caller is responsible for retries.
public final class NotificationSender: Sendable {
  private let slots = Mutex(
    TransferSlots<Transfer>(
      maxRunning: 64, maxPerReceiver: 8, maxWaiting: 1_024))

  public init() {}

  /// Sends one message. The policy's timeout applies first to the wait for a slot, and then to the
  /// transfer. Cancelling the task aborts both.
  public func send(
    _ message: NotificationMessage, to destination: NotificationDestination, policy: SendPolicy,
    now: Instant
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
    let busy = SendFailure(
      message: "delivery to \(receiver) was not attempted because too many messages are being sent")
    let transfer = Transfer(request) { self.slots.withLock { $0.release(receiver) }?.start() }
    switch slots.withLock({ $0.admit(transfer, to: receiver) }) {
    case .runs: transfer.start()
    case .refused: return .failed(busy)
    case .waits:
      // Limit the wait, so that the signature's timestamp and the host check do not become stale.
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
