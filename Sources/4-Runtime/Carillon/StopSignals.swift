import Glibc
import NIOCore
import Synchronization

/// Watches for SIGTERM and SIGINT. Closing the last watcher restores the original signal handlers.
struct StopSignals {
  private struct Installed {
    var watches = 0
    var previous: [Int32: sigaction] = [:]
  }

  /// The number of signals received. A signal handler can safely do little more than count, so each
  /// watcher polls this.
  private static let count = Atomic(0)
  private static let installed = Mutex(Installed())
  private let poll: RepeatedTask

  /// After the first signal, repeatedly calls `body` on the event loop with the number of signals
  /// received.
  init(on eventLoop: any EventLoop, _ body: @escaping @Sendable (Int) -> Void) {
    let before = Self.count.load(ordering: .relaxed)
    Self.installed.withLock {
      $0.watches += 1
      for number in [SIGTERM, SIGINT] where $0.watches == 1 {
        var previous = sigaction()
        unsafe sigaction(number, nil, &previous)
        $0.previous[number] = previous
        signal(number) { _ in StopSignals.count.add(1, ordering: .relaxed) }
      }
    }
    poll = eventLoop.scheduleRepeatedTask(initialDelay: .zero, delay: .milliseconds(100)) { _ in
      let received = Self.count.load(ordering: .relaxed) - before
      if received > 0 { body(received) }
    }
  }

  func close() {
    poll.cancel()
    Self.installed.withLock {
      $0.watches -= 1
      for (number, var previous) in $0.previous where $0.watches == 0 {
        unsafe sigaction(number, &previous, nil)
      }
    }
  }
}
