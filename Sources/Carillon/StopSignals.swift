import Glibc
import NIOCore
import Synchronization

/// Watches for SIGTERM and SIGINT. When the last watch is closed, they act as before the first.
struct StopSignals {
  private struct Installed {
    var watches = 0
    var previous: [Int32: sigaction] = [:]
  }

  /// Counting is about all that a signal's handler may do, so a watch polls.
  private static let count = Atomic(0)
  private static let installed = Mutex(Installed())
  private let poll: RepeatedTask

  /// After the first signal, calls `body` on the loop again and again with their number.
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
