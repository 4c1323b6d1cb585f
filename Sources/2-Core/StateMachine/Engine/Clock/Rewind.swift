import Definitions
package import Units

/// One step back of the cluster's time, and its effect on the times that were stored before it.
struct Rewind: Hashable, Sendable {
  var from: Instant
  var to: Instant
  /// The entry that made the step, and the offset of the first event after it.
  var index: LogIndex
  var nextEvent: UInt64

  /// Corrects the time at which something happened, which cannot be in the future.
  func clamp(_ time: inout Instant) { time = min(time, to) }

  /// Corrects the end of a wait, which keeps its remaining duration.
  func shift(_ time: inout Instant) {
    if time > to, time != .distantFuture { time = max(to, time - (from - to)) }
  }

  func clamp(_ time: inout Instant?) { time = time.map { min($0, to) } }

  func shift(_ time: inout Instant?) {
    guard var value = time else { return }
    shift(&value)
    time = value
  }
}

/// The latest rewinds. History keeps its timestamps, but searches and retention need times that increase
/// with ids and offsets. For them, a record is no newer than any rewind that followed it.
package struct Rewinds: Hashable, Sendable {
  static let maxCount = 16

  var all: [Rewind] = []

  package func ordered(_ time: Instant, of id: RecordID) -> Instant {
    all.reduce(time) { id.index <= $1.index ? min($0, $1.to) : $0 }
  }

  package func ordered(_ time: Instant, offset: UInt64) -> Instant {
    all.reduce(time) { offset < $1.nextEvent ? min($0, $1.to) : $0 }
  }

  /// Returns the time of the last rewind that may have left timestamps after `now`.
  package func last(reaching now: Instant) -> Instant? { all.last { $0.from > now }?.to }

  package init() {}
}

/// The stored results of `ConfirmTime`.
package struct ClockRecord: Hashable, Sendable {
  /// The entry with the last confirmation.
  var confirmed = LogIndex.zero
  package var rewinds = Rewinds()
  package var earlyRuns = EarlyRuns()

  func encoded() -> Bytes {
    var record = RecordWriter()
    record.byte(1)
    record.number(confirmed.rawValue)
    record.number(rewinds.all.count)
    for rewind in rewinds.all {
      record.time(rewind.from)
      record.time(rewind.to)
      record.number(rewind.index.rawValue)
      record.number(rewind.nextEvent)
    }
    earlyRuns.write(to: &record)
    return record.bytes
  }

  mutating func load(_ bytes: Bytes) -> Bool {
    var record = RecordReader(bytes)
    guard record.byte() == 1 else { return false }
    confirmed = LogIndex(record.number())
    rewinds.all = (0..<record.items()).map { _ in
      Rewind(
        from: record.time(), to: record.time(), index: LogIndex(record.number()),
        nextEvent: record.number())
    }
    earlyRuns.read(from: &record)
    return !record.isDamaged
  }
}
