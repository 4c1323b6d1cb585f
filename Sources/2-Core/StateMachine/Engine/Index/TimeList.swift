import DequeModule
import Units

/// A small list of timers, sorted by time and key. Unlike in `TimerHeap`, a timer is removed when
/// it changes.
struct TimeList<Key: Comparable & Sendable>: Sendable {
  private var items: Deque<(time: Instant, key: Key)> = []

  var soonest: Instant? { items.first?.time }

  func firstDue(at time: Instant) -> (time: Instant, key: Key)? {
    items.first.flatMap { $0.time <= time ? $0 : nil }
  }

  func keys(dueAt time: Instant, limit: Int = .max) -> [Key] {
    items.prefix(limit).prefix { $0.time <= time }.map(\.key)
  }

  mutating func insert(_ time: Instant, _ key: Key) {
    items.insert((time, key), at: items.lowerBound(where: { $0 < (time, key) }))
  }

  mutating func remove(_ time: Instant, _ key: Key) {
    let index = items.lowerBound(where: { $0 < (time, key) })
    if index < items.count, items[index] == (time, key) { items.remove(at: index) }
  }
}
