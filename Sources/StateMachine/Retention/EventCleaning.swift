import Units

/// The part of a `CleanCommand` that removes events, or counts them for their types.
struct EventCleaning: Hashable, Sendable {
  /// What changes in the series of one type.
  struct SeriesChange: Hashable, Sendable {
    var entered: [EventSeries.Entry] = []
    var removed: [UInt64] = []
    var removedBytes: UInt64 = 0
    /// As in `EventSeries`; 0 leaves both as they are.
    var floor: UInt64 = 0
    var oldest = Instant.epoch
  }

  /// Of the `EventLedger` that the leader saw. Under another this part is void.
  var revision: UInt64
  var losses = ConsumerLosses()

  /// The events to delete, and the keys that refer to them.
  var offsets: [UInt64] = []
  var keys: [Bytes] = []
  /// The `eventIndex` records of entries that lose only some of their events.
  var indexes: [StoreRecord] = []
  /// The size of those events that `Ledger` has counted.
  var countedBytes: UInt64 = 0
  var series: [RecordID: SeriesChange] = [:]
  /// New values of `EventState.first` and `EventLedger.Position.swept`, and the offset below which all
  /// types are counted. 0 leaves each as it is.
  var first: UInt64 = 0
  var swept: UInt64 = 0
  var countedEnd: UInt64 = 0
  /// For each of the first dropped series: the offsets of the entries to delete.
  var dropped: [[UInt64]] = []

  init(revision: UInt64) { self.revision = revision }

  var isEmpty: Bool {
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
  /// Takes one byte for each offset that closely follows the last.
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
