import Definitions
import Messages
package import Units

/// The part of an event that a consumer keeps in memory. The rest is read from the store for each
/// delivery.
package struct EventStub: Hashable, Sendable {
  package let offset: UInt64
  package let id: RecordID
  package let time: Instant
  /// Zero if the event has no key.
  let keyHash: Hash128
  /// The approximate size of a delivery, in bytes.
  package let size: Int

  package init(_ event: EventRecord) {
    (offset, id, time) = (event.offset, event.id, event.time)
    keyHash = event.key.isEmpty ? .zero : Hash128(of: Bytes(event.key.utf8))
    size = event.headers.reduce(256 + event.key.utf8.count + event.payload.count) {
      $0 + $1.key.utf8.count + $1.value.utf8.count
    }
  }

  func write(to record: inout RecordWriter) {
    record.number(offset)
    record.id(id)
    record.time(time)
    record.hash(keyHash)
    record.number(size)
  }

  init(from record: inout RecordReader) {
    (offset, id, time) = (record.number(), record.id(), record.time())
    (keyHash, size) = (record.hash(), record.count())
  }
}

/// An event that a consumer's cursor has passed, and that is neither acknowledged nor a dead letter.
package struct PendingEvent: Hashable, Sendable {
  enum Phase: UInt8, Hashable, Sendable, CaseIterable {
    case waiting = 1
    /// The event is in flight until `due`, or until its execution ends.
    case inFlight = 2
    /// The event waits until `due` before its next delivery.
    case backingOff = 3
  }

  enum Origin: UInt8, Hashable, Sendable, CaseIterable {
    case cursor = 1
    case replay = 2
    case deadLetter = 3
  }

  package let event: EventStub
  let origin: Origin
  /// Identifies the event's record. Serials never repeat, so a record that is deleted soon never
  /// reaches the disk.
  let serial: UInt64
  var phase = Phase.waiting
  /// The token of the last delivery. No client has it before the first delivery or after a release.
  var token: UInt64
  var deliveries: UInt32 = 0
  var due: Instant?
  var execution = RecordID.none
  /// Whether the event may be crashing its readers, because its deliveries time out.
  var isSuspect = false { didSet { if !isSuspect { deliveryTime = .epoch } } }
  /// When the suspect's last delivery began.
  var deliveryTime = Instant.epoch

  /// The first delivery whose timeout makes an event a suspect. Earlier timeouts are usually caused
  /// by an ordinary failure of a reader, which should not slow the consumer down.
  static let suspectAfter: UInt32 = 3

  init(_ event: EventStub, _ origin: Origin, serial: UInt64) {
    self.event = event
    self.origin = origin
    self.serial = serial
    token = serial
  }

  var offset: UInt64 { event.offset }

  func encoded() -> Bytes {
    var record = RecordWriter(capacity: 72)
    record.byte(1)
    event.write(to: &record)
    record.byte(origin.rawValue)
    record.byte(phase.rawValue)
    record.number(token)
    record.number(UInt64(deliveries))
    record.time(due ?? .epoch)
    record.id(execution)
    if isSuspect { record.time(deliveryTime) }
    return record.bytes
  }

  init?(serial: UInt64, _ bytes: Bytes) {
    var record = RecordReader(bytes)
    guard record.byte() == 1 else { return nil }
    self.init(EventStub(from: &record), record.value(), serial: serial)
    phase = record.value()
    token = record.number()
    deliveries = UInt32(truncatingIfNeeded: record.number())
    let time = record.time()
    due = time == .epoch ? nil : time
    execution = record.id()
    if !record.isAtEnd { (isSuspect, deliveryTime) = (true, record.time()) }
    if record.isDamaged { return nil }
  }
}

/// A dead letter of a consumer.
package struct DeadEvent: Hashable, Sendable {
  package let event: EventStub
  package let deliveries: UInt32
  /// The reason that a client gave, or a code.
  package let reason: String
  package let time: Instant

  static let maxReasonBytes = 512

  func encoded() -> Bytes {
    var record = RecordWriter()
    record.byte(1)
    event.write(to: &record)
    record.number(UInt64(deliveries))
    record.text(reason)
    record.time(time)
    return record.bytes
  }
}

extension DeadEvent {
  init?(_ bytes: Bytes) {
    var record = RecordReader(bytes)
    guard record.byte() == 1 else { return nil }
    self.init(
      event: EventStub(from: &record), deliveries: UInt32(truncatingIfNeeded: record.number()),
      reason: record.text(), time: record.time())
    if record.isDamaged { return nil }
  }
}
