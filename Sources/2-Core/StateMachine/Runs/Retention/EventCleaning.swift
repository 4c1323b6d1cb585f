import Definitions
package import Units

/// The part of a `CleanCommand` that removes events, or adds them to the series of their types.
package struct EventCleaning: Hashable, Sendable {
  /// The changes to the series of one event type.
  package struct SeriesChange: Hashable, Sendable {
    package var entered: [EventSeries.Entry] = []
    package var removed: [UInt64] = []
    package var removedBytes: UInt64 = 0
    /// New values for `EventSeries.floor` and `oldest`. A `floor` of 0 leaves both unchanged.
    package var floor: UInt64 = 0
    package var oldest = Instant.epoch

    package init(
      entered: [EventSeries.Entry] = [], removed: [UInt64] = [], removedBytes: UInt64 = 0,
      floor: UInt64 = 0, oldest: Instant = Instant.epoch
    ) {
      self.entered = entered
      self.removed = removed
      self.removedBytes = removedBytes
      self.floor = floor
      self.oldest = oldest
    }
  }

  /// The revision of the `EventLedger` that the leader saw. This part of the command has no effect
  /// if the revision has changed.
  var revision: UInt64
  package var losses = ConsumerLosses()

  /// The offsets of the events to delete, and the keys that refer to those events.
  package var offsets: [UInt64] = []
  package var keys: [Bytes] = []
  /// The updated `eventIndex` records of log entries that lose only some of their events.
  package var indexes: [StoreRecord] = []
  /// The total size of the deleted events that `Ledger` has counted.
  package var countedBytes: UInt64 = 0
  package var series: [RecordID: SeriesChange] = [:]
  /// New values for `EventState.first` and `EventLedger.Position.swept`, and the offset below which
  /// all types are counted. A value of 0 leaves the current value unchanged.
  package var first: UInt64 = 0
  package var swept: UInt64 = 0
  package var countedEnd: UInt64 = 0
  /// The offsets of the entries to delete, for each of the first series in
  /// `EventLedger.Position.dropped`.
  package var dropped: [[UInt64]] = []

  package init(revision: UInt64) { self.revision = revision }

  package var isEmpty: Bool {
    offsets.isEmpty && series.isEmpty && dropped.isEmpty && max(first, swept, countedEnd) == 0
  }

  var sortedSeries: [(key: RecordID, value: SeriesChange)] { series.sorted { $0.key < $1.key } }

  func write(to record: inout RecordWriter) {
    for number in [revision, countedBytes, first, swept, countedEnd] { record.number(number) }
    losses.write(to: &record)
    record.deltas(offsets)
    record.number(keys.count)
    for key in keys { record.blob(key) }
    record.number(indexes.count)
    for index in indexes {
      record.blob(index.key)
      record.blob(index.value)
    }
    record.number(series.count)
    for (type, change) in sortedSeries {
      record.id(type)
      record.deltas(change.entered.map(\.offset))
      for entry in change.entered {
        record.time(entry.time)
        record.number(entry.bytes)
      }
      record.deltas(change.removed)
      record.number(change.removedBytes)
      record.number(change.floor)
      record.time(change.oldest)
    }
    record.number(dropped.count)
    for offsets in dropped { record.deltas(offsets) }
  }

  init(from record: inout RecordReader) {
    revision = record.number()
    countedBytes = record.number()
    first = record.number()
    swept = record.number()
    countedEnd = record.number()
    losses = ConsumerLosses(from: &record)
    offsets = record.deltas()
    keys = (0..<record.items()).map { _ in record.blob() }
    indexes = (0..<record.items()).map { _ in
      StoreRecord(key: record.blob(), value: record.blob())
    }
    for _ in 0..<record.items() {
      let type = record.id()
      let entered = record.deltas().map {
        EventSeries.Entry(offset: $0, time: record.time(), bytes: record.number())
      }
      series[type] = SeriesChange(
        entered: entered, removed: record.deltas(), removedBytes: record.number(),
        floor: record.number(), oldest: record.time())
    }
    dropped = (0..<record.items()).map { _ in record.deltas() }
  }
}

extension RecordWriter {
  /// Writes offsets as differences, so that an offset close to the previous one takes a single
  /// byte.
  fileprivate mutating func deltas(_ offsets: [UInt64]) {
    numbers(zip(offsets, [0] + offsets).map { $0 &- $1 })
  }
}

extension RecordReader {
  fileprivate mutating func deltas() -> [UInt64] {
    var last: UInt64 = 0
    return numbers().map {
      last &+= $0
      return last
    }
  }
}
