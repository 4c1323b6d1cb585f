import Definitions
package import Units

/// The stored events of one type. The totals are in memory, and the store has one entry for each
/// event.
package struct EventSeries: Hashable, Sendable {
  package struct Entry: Hashable, Sendable {
    package var offset: UInt64
    package var time: Instant
    /// The size of the event's record.
    package var bytes: UInt64

    package var volume: Volume { Volume(count: 1, bytes: bytes) }
  }

  /// The number of the series, which is part of its keys. A type that is counted again gets a new
  /// number, so that no entry is ever outdated.
  var number: UInt64 = 0
  package var volume = Volume()
  /// No entry has an offset below `floor` or a time before `oldest`. Scans start here, so they do
  /// not have to step over deleted keys.
  package var floor: UInt64 = 0
  package var oldest = Instant.epoch
  /// The range of offsets in which events of the type do not have an entry yet.
  package var uncounted: Range<UInt64> = 0..<0

  package func key(_ offset: UInt64) -> Bytes { Keys.key(.eventByType, number, offset) }

  mutating func add(_ entry: Entry, _ output: inout ApplyOutput) {
    if volume.count == 0 || entry.offset < floor { (floor, oldest) = (entry.offset, entry.time) }
    volume.add(entry.volume)
    var record = RecordWriter(capacity: 16)
    record.time(entry.time)
    record.number(entry.bytes)
    output.insert(key(entry.offset), record.bytes)
  }

  func encoded() -> Bytes {
    var record = RecordWriter(capacity: 48)
    record.byte(1)
    record.number(number)
    record.number(volume.count)
    record.number(volume.bytes)
    record.number(floor)
    record.time(oldest)
    record.number(uncounted.lowerBound)
    record.number(uncounted.upperBound)
    return record.bytes
  }
}

extension EventSeries {
  init?(_ bytes: Bytes) {
    var record = RecordReader(bytes)
    guard record.byte() == 1 else { return nil }
    self.init(
      number: record.number(), volume: Volume(count: record.number(), bytes: record.number()),
      floor: record.number(), oldest: record.time())
    let (lower, upper) = (record.number(), record.number())
    guard lower <= upper, !record.isDamaged else { return nil }
    uncounted = lower..<upper
  }
}

extension EventSeries.Entry {
  package init(_ event: borrowing EventRecord, bytes: Int) {
    self.init(offset: event.offset, time: event.time, bytes: UInt64(bytes))
  }

  package init?(_ stored: StoreRecord) {
    guard let offset = Keys.secondID(stored.key)?.rawValue else { return nil }
    var record = RecordReader(stored.value)
    self.init(offset: offset, time: record.time(), bytes: record.number())
    if record.isDamaged { return nil }
  }
}
