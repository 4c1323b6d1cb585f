internal import GRPC
internal import NIOCore
internal import NIOPosix
internal import Node
internal import Units

/// Measures `HostFacts` off the event loop. Calls share the measurement in progress, so a hung disk
/// blocks only one thread and no call.
final class HostProbe {
  private unowned let node: Node
  private var waiting: [(HostFacts?) -> Void] = []
  private var isRunning = false
  private var isOverdue = false

  static let patience = TimeSpan.seconds(3)

  init(node: Node) { self.node = node }

  /// `completion` receives nil if the measurement takes too long.
  func measure(_ completion: @escaping (HostFacts?) -> Void) {
    if isOverdue { return completion(nil) }
    waiting.append(completion)
    if isRunning { return }
    isRunning = true
    let (loop, options) = (node.turn.eventLoop, node.options)
    let timer = loop.assumeIsolated().scheduleTask(
      in: .microseconds(HostProbe.patience.microseconds)
    ) {
      self.isOverdue = true
      self.answer(nil)
    }
    NIOThreadPool.singleton.runIfActive(eventLoop: loop) { HostFacts(measuring: options) }
      .assumeIsolated().whenComplete { result in
        timer.cancel()
        (self.isRunning, self.isOverdue) = (false, false)
        self.answer(try? result.get())
      }
  }

  private func answer(_ facts: HostFacts?) {
    let all = waiting
    waiting = []
    for completion in all { completion(facts) }
  }
}
