import CLinux

/// Decides when the process returns freed memory to the kernel. The allocator otherwise keeps it,
/// which amounts to two thirds of a node's memory after a million executions have finished.
struct FreedMemory {
  /// The peak number of live executions since memory was last returned.
  private var maximum = 0
  /// The number of live executions at the last check.
  private var last = 0
  /// The value of `StateMachine.freedKeys` when memory was last returned because of keys.
  private var returnedKeys = 0

  /// The minimum number of finished executions that justifies searching the allocator's lists,
  /// during which other threads may have to wait for memory.
  static let minEnded = 50_000

  /// Returns whether enough executions have finished. `live` is the current number of live
  /// executions.
  mutating func isWorthReturning(live: Int) -> Bool {
    maximum = max(maximum, live)
    defer { last = live }
    // While the number is still falling, a later check will find more memory to return.
    guard live >= last, maximum - live >= FreedMemory.minEnded, live <= maximum / 2 else {
      return false
    }
    maximum = live
    return true
  }

  /// Returns whether a million more idempotency keys have expired. This matters even if new keys replace
  /// them, because the event loop cannot reuse the memory of keys that another thread has loaded.
  mutating func isWorthReturning(freedKeys: Int) -> Bool {
    // The count starts again after a snapshot.
    returnedKeys = min(returnedKeys, freedKeys)
    guard freedKeys - returnedKeys >= 1_000_000 else { return false }
    returnedKeys = freedKeys
    return true
  }

  /// Takes about 40 ms after a million executions, so it must not run on the event loop.
  static func returnToKernel() { carillon_trim_memory() }
}
