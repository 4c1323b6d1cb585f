internal import DequeModule

/// Lets only a few subscribers read history at a time. The others wait in order of arrival. This
/// limits the pages in memory, the work on other threads, and how much one turn of the event loop
/// sends.
final class ReadTurns {
  static let maxReading = 4

  /// Each subscriber has at most one entry, so `NodeLimits.watchers` limits this queue.
  private var waiting: Deque<() -> Bool> = []
  private var reading = 0
  private var isStarting = false

  /// - Parameter start: returns whether it started a read. If it did, `finish` must be called
  ///   afterwards.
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
