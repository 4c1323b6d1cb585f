import Definitions
public import Units

/// Moves a consumer's cursor past events that the leader has read, and delivers the events that the
/// ordering mode allows. Apply checks everything again, so commands that were planned concurrently
/// do no harm.
package struct DeliverCommand: Hashable, Sendable {
  let consumer: RecordID
  let revision: UInt64
  /// The maximum number of deliveries.
  package let count: Int
  /// The consumer's events from its cursor up to `end`.
  package var found: [EventStub] = []
  package var end: UInt64 = 0
  /// A lower bound on the times of the events from `end` on.
  package var endTime = Instant.epoch
  /// The offsets of pending events that are no longer in the store.
  package var missing: [UInt64] = []
  /// The offsets of the events that the leader has loaded and can send to clients.
  package var offered: [UInt64] = []
  /// Used instead of `offered` for a job, because its executions need the payloads.
  package var events: [EventRecord] = []

  package init(_ consumer: borrowing ConsumerState, count: Int) {
    self.consumer = consumer.id
    revision = consumer.progress.revision
    self.count = count
  }

  package func encoded() -> Bytes {
    var record = RecordWriter(capacity: 64 + 48 * found.count)
    record.byte(1)
    record.id(consumer)
    record.number(revision)
    record.number(count)
    record.number(found.count)
    for event in found { event.write(to: &record) }
    record.number(end)
    record.time(endTime)
    record.numbers(missing)
    record.numbers(offered)
    record.events(events)
    return record.bytes
  }

  /// Returns nil if the bytes are not a valid encoding of this command.
  init?(_ bytes: ArraySlice<UInt8>) {
    var record = RecordReader(bytes)
    guard record.byte() == 1 else { return nil }
    (consumer, revision, count) = (record.id(), record.number(), record.count())
    found = (0..<record.items()).map { _ in EventStub(from: &record) }
    (end, endTime) = (record.number(), record.time())
    (missing, offered, events) = (record.numbers(), record.numbers(), record.events())
    if record.isDamaged || !record.isAtEnd { return nil }
  }
}

/// The result of `QueryKind.deliveryPlan`: a command and the events that it offers. The events stay
/// on the leader, so that no payload is replicated a second time.
public struct DeliveryPlan: Sendable {
  /// The body of `CommandKind.deliver`.
  public let command: Bytes
  package let events: [EventRecord]
  package let timeout: TimeSpan

  public static let maxCount = 1_000

  package static func encode(_ command: DeliverCommand, _ events: [EventRecord], timeout: TimeSpan)
    -> Bytes
  {
    var record = RecordWriter()
    record.blob(command.encoded())
    record.events(events)
    record.duration(timeout)
    return record.bytes
  }

  /// Returns nil for an empty result, which means that there is nothing to propose.
  public init?(_ bytes: Bytes) {
    var record = RecordReader(bytes)
    (command, events, timeout) = (record.blob(), record.events(), record.duration())
    if record.isDamaged { return nil }
  }

  /// Encodes the command's result.
  static func receipt(_ delivered: [PendingEvent], _ gap: ConsumerGap) -> Bytes {
    var record = RecordWriter(capacity: 32 + 24 * delivered.count)
    gap.write(to: &record)
    record.number(delivered.count)
    for item in delivered {
      record.number(item.offset)
      record.flag(item.origin == .replay)
      record.number(item.token)
      record.number(UInt64(item.deliveries))
      record.time(item.due ?? .epoch)
    }
    return record.bytes
  }
}

extension RecordWriter {
  mutating func events(_ events: [EventRecord]) {
    number(events.count)
    for event in events {
      number(event.offset)
      blob(event.encoded())
    }
  }
}

extension RecordReader {
  mutating func events() -> [EventRecord] {
    let count = items()
    let events = (0..<count).compactMap { _ in EventRecord(offset: number(), blob()) }
    if events.count < count { fail() }
    return events
  }
}
