package import Definitions
import Units

/// The offsets of the event log, and the listeners.
package struct EventState: Sendable {
  /// The offset that the next event gets.
  package var next: UInt64 = 1
  /// The lowest offset that may be stored.
  package var first: UInt64 = 1
  /// Offsets that were never used, in ascending order. Each recovery or restore leaves one gap
  /// (`StateMachine.continueLog`). Gaps below `first` are removed.
  package private(set) var gaps: [ClosedRange<UInt64>] = []
  /// The number of offsets in gaps, including gaps that have been removed.
  private(set) var skipped: UInt64 = 0
  /// Listeners by their exact event name, each list in the order of registration.
  private var exact: [String: [Listener]] = [:]
  /// Listeners with `*` in their pattern.
  private var patterns = PatternIndex<Listener>()
  package private(set) var allListeners: [Listener] = []
  /// Whether a listener's job has changed since the last `rebuild`.
  var isStale = false

  init() {}

  /// The number of events ever published.
  package var published: UInt64 { next - 1 - skipped }

  /// The number of events published from `first` on. Retention by event type may have removed some
  /// of them.
  var kept: UInt64 { gaps.reduce(next - first) { $0 - ($1.upperBound - $1.lowerBound + 1) } }

  /// Makes `offset` the next offset. The unused offsets before it become a gap.
  mutating func skip(to offset: UInt64) {
    precondition(offset > next, "offset \(offset) is not greater than \(next)")
    gaps.append(next...(offset - 1))
    skipped += offset - next
    next = offset
  }

  /// Moves `first` up to `limit`, past at most `maximum` events. Returns the ranges of events that it
  /// passed, without the gaps.
  mutating func trim(below limit: UInt64, maximum: UInt64) -> [Range<UInt64>] {
    var passed: [Range<UInt64>] = []
    var left = maximum
    while first < limit && left > 0 {
      if let gap = gaps.first, gap.contains(first) {
        first = gap.upperBound + 1
        gaps.removeFirst()
        continue
      }
      let end = min(limit, first + left, gaps.first?.lowerBound ?? .max)
      passed.append(first..<end)
      left -= end - first
      first = end
    }
    return passed
  }

  func write(to record: inout RecordWriter) {
    record.number(skipped)
    record.number(gaps.count)
    for gap in gaps {
      record.number(gap.lowerBound)
      record.number(gap.upperBound)
    }
  }

  /// Returns false if a gap is invalid.
  mutating func read(from record: inout RecordReader) -> Bool {
    skipped = record.number()
    for _ in 0..<record.items() {
      let (lower, upper) = (record.number(), record.number())
      guard lower <= upper, upper < next else { return false }
      gaps.append(lower...upper)
    }
    return true
  }

  mutating func rebuild(from modules: [ModuleState], and own: [Listener] = []) {
    (exact, patterns, isStale) = ([:], PatternIndex(), false)
    let replaced = Set(own.map(\.job))
    allListeners =
      modules.filter(\.isEnabled).flatMap(\.listeners).filter { !replaced.contains($0.job) } + own
    for listener in allListeners {
      if listener.pattern.contains("*") {
        patterns.insert(listener, under: listener.pattern)
      } else {
        exact[listener.pattern, default: []].append(listener)
      }
    }
  }

  /// Returns the listeners of an event, sorted by job id.
  func listeners(of name: String) -> [Listener] {
    guard !(exact.isEmpty && patterns.isEmpty) else { return [] }
    let found = (exact[name] ?? []) + patterns.items(for: name)
    return found.count < 2 ? found : found.sorted { $0.job < $1.job }
  }
}
