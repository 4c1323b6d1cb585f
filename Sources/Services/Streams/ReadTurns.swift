internal import DequeModule

/// Lets a few subscribers read history at a time, the others in the order of their arrival. That bounds
/// the pages in memory, their work on other threads, and what one turn of the event loop sends.
final class ReadTurns {
  static let maxReading = 4

  /// A subscriber waits once at most, so `NodeLimits.watchers` limits them.
  private var waiting: Deque<() -> Bool> = []
  private var reading = 0
  private var isStarting = false

  /// - Parameter start: returns whether it began to read. If so, `finish` has to follow.
  func add(_ start: @escaping () -> Bool) {
    waiting.append(start)
    startNext()
  }

  func finish() {
    reading -= 1
    startNext()
  }

  private func startNext() {
    guard !isStarting else { return }
    isStarting = true
    while reading < ReadTurns.maxReading, let start = waiting.popFirst() {
      reading += 1
      if !start() { reading -= 1 }
    }
    isStarting = false
  }
}
