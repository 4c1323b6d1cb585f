package import Units

/// The events that are waiting for their publication time. Apply cannot read the store, so they are
/// kept in memory in full.
package struct DelayedEvents: Sendable {
  static let maxCount = 100_000
  static let maxBytes = 64 << 20
  static let maxDelay = TimeSpan.hours(24 * 366)

  private var events = PartitionedDictionary<RecordID, EventRecord>()
  /// The first timer is never stale.
  private var timers = TimerHeap()
  private(set) var bytes = 0

  package var count: Int { events.count }
  var soonest: Instant? { timers.soonest }

  package subscript(id: RecordID) -> EventRecord? { events[id] }

  /// Returns the next event that is due, ordered by time and then by arrival.
  func first(dueAt time: Instant) -> EventRecord? {
    timers.first.flatMap { $0.when <= time ? events[$0.id] : nil }
  }

  mutating func insert(_ event: EventRecord) {
    events[event.id] = event
    bytes += event.memorySize
    timers.insert(event.notBefore ?? event.time, event.id, 0)
  }

  mutating func remove(_ event: EventRecord) {
    events[event.id] = nil
    bytes -= event.memorySize
    while let first = timers.first, events[first.id] == nil { timers.removeFirst() }
    if timers.needsRebuild(live: count) { timers.rebuild { [events] in events[$0.id] != nil } }
  }

  var memoryLines: [String] {
    events.all().map { "delayed \($0.key) \(Hash128(of: $0.value.encoded())) of \(bytes)" }.sorted()
  }
}
