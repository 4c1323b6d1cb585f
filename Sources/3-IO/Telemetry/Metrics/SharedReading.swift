import NIOCore
import Synchronization

/// Requests a value from another thread on behalf of all waiting callers, who share the result. At
/// most one request is outstanding, and requests are at least `pause` apart, so no number of
/// callers can overload that thread. Confined to `loop`.
final class SharedReading<Answer: Sendable, Value> {
  typealias Ask = @Sendable (@escaping @Sendable (Answer) -> Void) -> Void

  private let loop: any EventLoop
  private let pause: TimeAmount
  private let ask: Ask
  private let makeValue: (Answer) -> Value
  private let gate = Gate()
  private var waiting: [ObjectIdentifier: (Value) -> Void] = [:]
  private var isAsking = false
  private var nextQuestion = NIODeadline.distantPast

  /// A result that arrives after `close` must not touch the loop, which may have shut down.
  private final class Gate: Sendable {
    let isOpen = Mutex(true)
  }

  init(
    on loop: any EventLoop, pause: TimeAmount, ask: @escaping Ask,
    makeValue: @escaping (Answer) -> Value
  ) {
    self.loop = loop
    self.pause = pause
    self.ask = ask
    self.makeValue = makeValue
  }

  func wait(_ waiter: ObjectIdentifier, _ completion: @escaping (Value) -> Void) {
    waiting[waiter] = completion
    guard !isAsking else { return }
    isAsking = true
    loop.assumeIsolated().scheduleTask(deadline: nextQuestion) { [self] in askNow() }
  }

  func cancel(_ waiter: ObjectIdentifier) { waiting[waiter] = nil }

  func close() { gate.isOpen.withLock { $0 = false } }

  private func askNow() {
    guard gate.isOpen.withLock({ $0 }) else { return }
    nextQuestion = loop.now + pause
    let bound = NIOLoopBound(self, eventLoop: loop)
    ask { [gate, loop] answer in
      gate.isOpen.withLock { isOpen in
        if isOpen { loop.execute { bound.value.deliver(answer) } }
      }
    }
  }

  private func deliver(_ answer: Answer) {
    isAsking = false
    let value = makeValue(answer)
    let completions = waiting.values
    waiting = [:]
    for completion in completions { completion(value) }
  }
}
