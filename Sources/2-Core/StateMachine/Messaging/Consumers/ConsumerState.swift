package import Definitions
import Messages
package import Units

/// A consumer: a cursor in the event log, the unsettled events before the cursor, and dead letters.
/// Events after the cursor take no memory.
package struct ConsumerState: StoredResource {
  package static let keyKind = Keys.Kind.consumer
  package static let kind = Refusal.ResourceKind.consumer

  /// The maximum number of pending events in addition to `max_in_flight`. These wait for their key
  /// or their backoff.
  static let maxWaiting = 10_000
  static let maxDeadLetters = 10_000

  package let id: RecordID
  package var definition: ConsumerDefinition {
    didSet {
      if definition.message.mode != window.mode {
        window = DeliveryWindow(definition.message.mode, window.all)
      }
    }
  }
  package var progress = ConsumerProgress()
  package private(set) var window: DeliveryWindow
  package private(set) var deadLetters: [UInt64: DeadEvent] = [:]
  package private(set) var deadOffsets = SortedDeque<UInt64>()

  init(_ id: RecordID, _ definition: ConsumerDefinition) {
    self.id = id
    self.definition = definition
    window = DeliveryWindow(definition.message.mode)
  }

  package init?(_ id: RecordID, _ bytes: Bytes) {
    guard let definition = ConsumerDefinition(bytes) else { return nil }
    self.init(id, definition)
  }

  package func encoded() -> Bytes { definition.encoded() }

  package var name: String { definition.message.name }
  package var version: UInt64 { definition.message.version }
  package var acknowledgedOffset: UInt64 { (window.inOrder.first ?? progress.next) - 1 }
  package var lag: UInt64 { UInt64(window.count) + progress.backlog }
  /// The number of events that the consumer holds in memory.
  var size: Int { window.count + deadLetters.count }

  /// The number of additional events that may be in flight.
  package var credit: Int {
    max(0, (window.mode == .strict ? 1 : Int(definition.message.maxInFlight)) - window.inFlight)
  }

  var soonestTimer: Instant? {
    guard let end = definition.message.pause?.untilTime else { return window.timers.first?.when }
    return min(end, window.timers.first?.when ?? end)
  }

  // MARK: Pending events

  /// - Precondition: The event is not already pending.
  mutating func admit(
    _ event: EventStub, from origin: PendingEvent.Origin, at index: LogIndex,
    _ output: inout ApplyOutput
  ) {
    if definition.message.coalesce, origin == .cursor, let older = window.predecessor(of: event),
      older.deliveries == 0, older.origin == .cursor
    {
      remove(older, &output)
      progress.coalesced += 1
    }
    let item = PendingEvent(event, origin, serial: progress.nextToken(at: index))
    window[item.offset] = item
    output.insert(key(of: item), item.encoded())
  }

  mutating func put(_ item: PendingEvent, _ output: inout ApplyOutput) {
    window[item.offset] = item
    output.put(key(of: item), item.encoded())
  }

  mutating func remove(_ item: PendingEvent, _ output: inout ApplyOutput) {
    window[item.offset] = nil
    output.delete(key(of: item))
  }

  mutating func beginDelivery(
    of item: inout PendingEvent, at index: LogIndex, time: Instant, _ output: inout ApplyOutput
  ) {
    progress.lastDelivery = time
    if item.deliveries > 0 { progress.redeliveries += 1 }
    item.deliveries = min(item.deliveries, .max - 1) + 1
    item.phase = .inFlight
    item.deliveryTime = item.isSuspect ? time : .epoch
    item.token = progress.nextToken(at: index)
    progress.delivered = max(progress.delivered, item.offset)
    put(item, &output)
  }

  /// Also removes the event's dead letter, in case a seek or a replay delivered the event again.
  mutating func acknowledge(_ item: PendingEvent, _ output: inout ApplyOutput) {
    remove(item, &output)
    removeDeadLetter(item.offset, &output)
    progress.acknowledged += 1
  }

  private func key(of item: PendingEvent) -> Bytes {
    Keys.key(.pendingEvent, id.rawValue, item.serial)
  }

  // MARK: Dead letters

  mutating func add(_ letter: DeadEvent, _ output: inout ApplyOutput) {
    load(letter)
    output.put(Keys.key(.deadEvent, id.rawValue, letter.event.offset), letter.encoded())
  }

  @discardableResult
  mutating func removeDeadLetter(_ offset: UInt64, _ output: inout ApplyOutput) -> DeadEvent? {
    guard !deadLetters.isEmpty, let letter = deadLetters.removeValue(forKey: offset) else {
      return nil
    }
    deadOffsets.remove(offset)
    output.delete(Keys.key(.deadEvent, id.rawValue, offset))
    return letter
  }

  // MARK: Loading

  mutating func load(_ item: PendingEvent) { window[item.offset] = item }

  mutating func load(_ letter: DeadEvent) {
    deadLetters[letter.event.offset] = letter
    deadOffsets.insert(letter.event.offset)
  }
}
