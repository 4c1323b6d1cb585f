import Units

/// The lateness (`due -> granted`) of the last `size` scheduled executions.
struct LatenessWindow {
  static let size = 1_000

  private var durations: [TimeSpan] = []
  private var next = 0

  init() {}

  mutating func add(_ duration: TimeSpan) {
    if durations.count < LatenessWindow.size {
      durations.append(max(.zero, duration))
    } else {
      durations[next] = max(.zero, duration)
      next = (next + 1) % LatenessWindow.size
    }
  }

  /// The 99th percentile, or nil if nothing has been granted yet. O(n log n).
  var p99: TimeSpan? {
    guard !durations.isEmpty else { return nil }
    let sorted = durations.sorted()
    return sorted[min(sorted.count - 1, sorted.count * 99 / 100)]
  }
}
