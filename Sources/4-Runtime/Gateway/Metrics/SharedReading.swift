import NIOCore
import Synchronization

/// Requests a value from another thread on behalf of all waiting callers, who share the result. At
/// most one request is outstanding, and requests are at least `pause` apart, so no number of
/// callers can overload that thread.
final class SharedReading<Answer: Sendable, Value: Sendable>: Sendable {
  typealias Ask = @Sendable (@escaping @Sendable (Answer) -> Void) -> Void

  private struct State {
    var waiting: [ObjectIdentifier: EventLoopPromise<Value>] = [:]
    var isAsking = false
    var nextQuestion = NIODeadline.distantPast
  }

  private let loop: any EventLoop
  private let pause: TimeAmount
  private let ask: Ask
  private let makeValue: @Sendable (Answer) -> Value
  private let state: NIOLoopBoundBox<State>
  /// A result that arrives after `close` must not touch the loop, which may have shut down.
  private let isOpen = Mutex(true)

  init(
    on loop: any EventLoop, pause: TimeAmount, ask: @escaping Ask,
    makeValue: @escaping @Sendable (Answer) -> Value
  ) {
    (self.loop, self.pause, self.ask, self.makeValue) = (loop, pause, ask, makeValue)
    state = NIOLoopBoundBox.makeBoxSendingValue(State(), eventLoop: loop)
  }

  /// Waits for the next result. Throws at the deadline, and when the caller's connection closes.
  func value(for channel: any Channel, until deadline: NIODeadline) async throws -> Value {
    let result = loop.makePromise(of: Value.self)
    let id = ObjectIdentifier(result.futureResult)
    loop.execute { [self] in
      state.value.waiting[id] = result
      let timer = loop.scheduleTask(deadline: deadline) { result.fail(CancellationError()) }
      channel.closeFuture.whenComplete { _ in result.fail(CancellationError()) }
      result.futureResult.whenComplete { [self] _ in
        timer.cancel()
        state.value.waiting[id] = nil
      }
      guard !state.value.isAsking else { return }
      state.value.isAsking = true
      loop.scheduleTask(deadline: state.value.nextQuestion) { [self] in askNow() }
    }
    return try await result.futureResult.get()
  }

  func close() { isOpen.withLock { $0 = false } }

  private func askNow() {
    guard isOpen.withLock({ $0 }) else { return }
    state.value.nextQuestion = loop.now + pause
    ask { [self] answer in
      isOpen.withLock { if $0 { loop.execute { self.deliver(answer) } } }
    }
  }

  private func deliver(_ answer: Answer) {
    state.value.isAsking = false
    let value = makeValue(answer)
    for result in Array(state.value.waiting.values) { result.succeed(value) }
  }
}
