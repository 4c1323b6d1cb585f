import Units

/// The lateness (`due -> granted`) of the last `size` scheduled executions.
struct LatenessWindow {
  static let size = 1_000

  private var spans: [TimeSpan] = []
  private var next = 0

  init() {}

  mutating func add(_ duration: TimeSpan) {
    if spans.count < LatenessWindow.size {
      spans.append(max(.zero, duration))
    } else {
      spans[next] = max(.zero, duration)
      next = (next + 1) % LatenessWindow.size
    }
  }

  /// Nil if nothing was granted yet. O(n log n).
  var p99: TimeSpan? {
    guard !spans.isEmpty else { return nil }
    let sorted = spans.sorted()
    return sorted[min(sorted.count - 1, sorted.count * 99 / 100)]
  }
}
