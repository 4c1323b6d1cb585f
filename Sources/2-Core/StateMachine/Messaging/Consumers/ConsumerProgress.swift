package import Definitions
package import Messages
package import Units

/// A consumer's position and counters. They are stored separately from its definition, because most
/// entries that concern the consumer change them.
package struct ConsumerProgress: Hashable, Sendable {
  /// The cursor. Each of the consumer's earlier events is pending, settled, or counted as lost.
  package var next: UInt64 = 1
  /// The events in `next..<counted` have been counted, and `backlog` of them belong to the
  /// consumer.
  package var counted: UInt64 = 1
  package var backlog: UInt64 = 0
  /// A lower bound on the times of the events in the backlog.
  package var backlogTime = Instant.epoch
  /// Increases whenever the leader's earlier reads for the consumer become invalid.
  var revision: UInt64 = 1
  var lastToken: UInt64 = 0
  /// The highest offset that was ever delivered.
  package var delivered: UInt64 = 0
  package var acknowledged: UInt64 = 0
  package var redeliveries: UInt64 = 0
  package var coalesced: UInt64 = 0
  package var lost: UInt64 = 0
  /// The gap to report to the next client.
  package var gap = ConsumerGap()
  /// When the latest delivery began.
  package var lastDelivery: Instant?
  /// The dead letters that retention has deleted since the last discard, and when it last did so.
  package var expiredLetters: UInt64 = 0
  package var lastExpiry = Instant.epoch

  init() {}

  mutating func restart(at offset: UInt64) {
    (next, counted, backlog) = (offset, offset, 0)
    revision += 1
  }

  /// Removes an event at or after the cursor from the backlog.
  mutating func uncount(_ offset: UInt64) {
    if offset < counted, backlog > 0 { backlog -= 1 }
  }

  /// - Parameter unused: The offsets that restores have skipped.
  mutating func advance(to offset: UInt64, over unused: [ClosedRange<UInt64>]) {
    guard offset > next else { return }
    for range in unused where next <= range.lowerBound && range.lowerBound < offset {
      gap.add(range, count: 0)
    }
    next = offset
    if counted <= next { (counted, backlog) = (next, 0) }
  }

  mutating func lose(_ offset: UInt64) {
    lost += 1
    gap.add(offset...offset, count: 1)
  }

  /// Tokens are derived from the log index, so that a later consumer with the same name never
  /// reuses one.
  mutating func nextToken(at index: LogIndex) -> UInt64 {
    lastToken = max(lastToken, RecordID(index: index, position: 0).rawValue) + 1
    return lastToken
  }

  func encoded() -> Bytes {
    var record = RecordWriter()
    record.byte(1)
    for number in [
      next, counted, backlog, revision, lastToken, delivered, acknowledged, redeliveries, coalesced,
      lost,
    ] {
      record.number(number)
    }
    record.time(backlogTime)
    gap.write(to: &record)
    if lastDelivery != nil || expiredLetters > 0 { record.time(lastDelivery ?? .epoch) }
    if expiredLetters > 0 {
      record.number(expiredLetters)
      record.time(lastExpiry)
    }
    return record.bytes
  }

  init?(_ bytes: Bytes) {
    var record = RecordReader(bytes)
    guard record.byte() == 1 else { return nil }
    (next, counted, backlog) = (record.number(), record.number(), record.number())
    (revision, lastToken, delivered) = (record.number(), record.number(), record.number())
    (acknowledged, redeliveries) = (record.number(), record.number())
    (coalesced, lost) = (record.number(), record.number())
    backlogTime = record.time()
    gap = ConsumerGap(from: &record)
    if !record.isAtEnd { lastDelivery = Rendering.time(record.time()) }
    if !record.isAtEnd { (expiredLetters, lastExpiry) = (record.number(), record.time()) }
    if record.isDamaged { return nil }
  }
}

/// The range of offsets in which a consumer has missed events since a gap was last reported to a
/// client.
package struct ConsumerGap: Hashable, Sendable {
  private var first: UInt64 = 0
  private var last: UInt64 = 0
  /// The number of missed events. 0 for a gap caused by a restore, where the number is unknown.
  private var count: UInt64 = 0

  init() {}

  package var isEmpty: Bool { first == 0 }

  mutating func add(_ range: ClosedRange<UInt64>, count: UInt64) {
    first = isEmpty ? range.lowerBound : min(first, range.lowerBound)
    last = max(last, range.upperBound)
    self.count += count
  }

  package var message: SubscribeResponse.Gap? {
    if isEmpty { return nil }
    let reason =
      count > 0 ? "trimmed by retention" : "the log went on here after a restore or a recovery"
    return SubscribeResponse.Gap(firstOffset: first, lastOffset: last, reason: reason, count: count)
  }

  func write(to record: inout RecordWriter) {
    for number in [first, last, count] { record.number(number) }
  }

  package init(from record: inout RecordReader) {
    (first, last, count) = (record.number(), record.number(), record.number())
  }
}
