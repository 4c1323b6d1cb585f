import CLinux

/// Decides when the process gives freed memory back to the kernel. The allocator keeps it: after a
/// million executions have ended, that was two thirds of a node's memory.
struct FreedMemory {
  /// The most live executions since memory was last given back.
  private var maximum = 0
  /// How many there were at the last look.
  private var last = 0

  /// Fewer executions than these do not pay for the search through the allocator's lists, during
  /// which other threads may have to wait for memory.
  static let minEnded = 50_000

  /// Whether enough executions have ended. `live` is how many there are.
  mutating func isWorthReturning(live: Int) -> Bool {
    maximum = max(maximum, live)
    defer { last = live }
    // While executions still end, a later look finds more to give back.
    guard live >= last, maximum - live >= FreedMemory.minEnded, live <= maximum / 2 else {
      return false
    }
    maximum = live
    return true
  }

  /// Takes some 40 ms after a million executions. Not for the event loop.
  static func returnToKernel() { carillon_trim_memory() }
}
