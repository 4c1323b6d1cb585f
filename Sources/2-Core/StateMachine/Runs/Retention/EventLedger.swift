import Definitions
package import Units

/// Retention's bookkeeping for events by type. It stays empty in a cluster that has no event types.
package struct EventLedger: Sendable {
  package struct Position: Hashable, Sendable {
    /// Increases each time an event type changes.
    package var revision: UInt64 = 0
    var lastSeries: UInt64 = 0
    /// All stored events below this offset belong to types with their own retention rule, so the
    /// cluster's rule starts here.
    package var swept: UInt64 = 0
    /// The number of removed events above `EventState.first`.
    package var holes: UInt64 = 0
    /// Series that no longer belong to a type, and whose entries still have to be deleted.
    package var dropped: [EventSeries] = []
  }

  package var position = Position()
  private var stored = Position()
  private var series: [RecordID: EventSeries] = [:]
  /// The types whose series the current log entry has changed.
  private var touched: Set<RecordID> = []
  /// The types whose events have not begun to be counted. This only makes the leader act sooner, so
  /// it is not stored.
  package private(set) var waiting: Set<RecordID> = []

  package subscript(type: RecordID) -> EventSeries { series[type] ?? EventSeries() }

  /// The ranges of uncounted offsets of all types, in no particular order.
  package var uncounted: [Range<UInt64>] { series.values.map(\.uncounted).filter { !$0.isEmpty } }

  mutating func advanceRevision() { position.revision += 1 }

  mutating func update(_ type: RecordID, _ change: (inout EventSeries) -> Void) {
    guard let index = series.index(forKey: type) else { return }
    change(&series.values[index])
    touched.insert(type)
  }

  mutating func drop(_ type: RecordID) {
    if let old = series.removeValue(forKey: type), old.volume.count > 0 {
      position.dropped.append(old)
    }
    touched.insert(type)
    waiting.remove(type)
  }

  mutating func recount(_ type: RecordID, among offsets: Range<UInt64>) {
    drop(type)
    position.lastSeries += 1
    series[type] = EventSeries(number: position.lastSeries, uncounted: offsets)
    if !offsets.isEmpty { waiting.insert(type) }
  }

  mutating func markCounted(below end: UInt64) {
    waiting = []
    let behind = series.filter { $0.value.uncounted.overlaps(0..<end) }
    for type in behind.keys.sorted() {
      update(type) { $0.uncounted = min(end, $0.uncounted.upperBound)..<$0.uncounted.upperBound }
    }
  }

  // MARK: Storage

  mutating func writeChanges(_ output: inout ApplyOutput) {
    if position != stored {
      stored = position
      output.put(Keys.key(.eventSeries, RecordID.none), encodedPosition())
    }
    guard !touched.isEmpty else { return }
    for type in touched.sorted() {
      if let changed = series[type] {
        output.put(Keys.key(.eventSeries, type), changed.encoded())
      } else {
        output.delete(Keys.key(.eventSeries, type))
      }
    }
    touched = []
  }

  private func encodedPosition() -> Bytes {
    var record = RecordWriter(capacity: 32)
    record.byte(1)
    record.number(position.revision)
    record.number(position.lastSeries)
    record.number(position.swept)
    record.number(position.holes)
    record.number(position.dropped.count)
    for old in position.dropped { record.blob(old.encoded()) }
    return record.bytes
  }

  mutating func load(_ key: RecordReader.KeyReader, _ bytes: Bytes) -> Bool {
    guard let type = key.number().map({ RecordID($0) }) else { return false }
    guard type == .none else {
      series[type] = EventSeries(bytes)
      return series[type] != nil
    }
    var record = RecordReader(bytes)
    guard record.byte() == 1 else { return false }
    position = Position(
      revision: record.number(), lastSeries: record.number(), swept: record.number(),
      holes: record.number())
    for _ in 0..<record.items() {
      guard let old = EventSeries(record.blob()) else { return false }
      position.dropped.append(old)
    }
    stored = position
    return !record.isDamaged
  }

  var memoryLines: [String] {
    guard position != Position() else { return [] }
    return ["event ledger \(position)"] + series.map { "events of \($0.key) \($0.value)" }.sorted()
  }
}
