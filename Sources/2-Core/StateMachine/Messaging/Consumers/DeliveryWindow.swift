package import Messages
import Units

/// A timer for an event or a consumer.
struct DueItem<Subject: Comparable & Sendable>: Comparable, Sendable {
  let when: Instant
  let subject: Subject

  static func < (left: DueItem, right: DueItem) -> Bool {
    (left.when, left.subject) < (right.when, right.subject)
  }
}

/// A consumer's pending events, and which of them may be delivered under its mode.
///
/// Events that must stay in order share a lane: all events in STRICT mode, and events with the same
/// key in KEYED mode. Only a lane's lowest offset can be ready, and only while no event of the lane
/// is in flight. Events that are held back are therefore never scanned.
///
/// Only one suspect is ready or in flight at a time. An event that crashes its reader therefore
/// cannot use up the deliveries of the events that were fetched together with it.
package struct DeliveryWindow: Sendable {
  private struct Lane: Sendable {
    var offsets = SortedDeque<UInt64>()
    /// Exceeds 1 only after the mode has changed.
    var inFlight = 0
  }

  /// Suspects take turns, in the order of their last deliveries.
  private struct Suspect: Comparable, Sendable {
    let token: UInt64
    let offset: UInt64

    init(_ item: PendingEvent) { (token, offset) = (item.token, item.offset) }

    static func < (left: Suspect, right: Suspect) -> Bool { left.token < right.token }
  }

  package let mode: Consumer.Mode
  private var items: [UInt64: PendingEvent] = [:]
  private var lanes: [Hash128: Lane] = [:]
  /// The offsets of the events that arrived through the cursor.
  package private(set) var inOrder = SortedDeque<UInt64>()
  /// The offsets of the events that were replayed or requeued.
  package private(set) var repeated = SortedDeque<UInt64>()
  package private(set) var ready = SortedDeque<UInt64>()
  private(set) var timers = SortedDeque<DueItem<UInt64>>()
  package private(set) var inFlight = 0
  /// The suspects that the mode allows to be delivered.
  private var suspects = SortedDeque<Suspect>()
  private var suspectsInFlight = 0

  init(_ mode: Consumer.Mode, _ events: [PendingEvent] = []) {
    self.mode = mode
    for event in events { self[event.offset] = event }
  }

  package var count: Int { items.count }

  package var areSuspectsWaiting: Bool { suspectsInFlight > 0 && !suspects.isEmpty }

  /// All pending events, in an order that is the same on every node.
  var all: [PendingEvent] { (Array(repeated) + inOrder).compactMap { items[$0] } }

  package subscript(offset: UInt64) -> PendingEvent? {
    get { items[offset] }
    set {
      let old = items[offset]
      guard let item = newValue ?? old else { return }
      if let next = suspects.first { ready.remove(next.offset) }
      defer { if suspectsInFlight == 0, let next = suspects.first { ready.insert(next.offset) } }
      withdraw(old)
      if let old, old.isSuspect, old.phase == .inFlight { suspectsInFlight -= 1 }
      if let newValue, newValue.isSuspect, newValue.phase == .inFlight { suspectsInFlight += 1 }
      items[offset] = newValue
      if let due = old?.due { timers.remove(DueItem(when: due, subject: offset)) }
      if let due = newValue?.due { timers.insert(DueItem(when: due, subject: offset)) }
      let started = (newValue?.phase == .inFlight ? 1 : 0) - (old?.phase == .inFlight ? 1 : 0)
      inFlight += started

      func update(_ offsets: inout SortedDeque<UInt64>) {
        if old == nil { offsets.insert(offset) } else if newValue == nil { offsets.remove(offset) }
      }
      if item.origin == .cursor { update(&inOrder) } else { update(&repeated) }
      guard let key = lane(of: item.event) else { return offer(newValue) }
      var lane = lanes.removeValue(forKey: key) ?? Lane()
      if let head = lane.offsets.first, head != offset { withdraw(items[head]) }
      update(&lane.offsets)
      lane.inFlight += started
      guard let head = lane.offsets.first else { return }
      if lane.inFlight == 0 { offer(items[head]) }
      lanes[key] = lane
    }
  }

  private mutating func offer(_ item: PendingEvent?) {
    guard let item, item.phase == .waiting else { return }
    if item.isSuspect { suspects.insert(Suspect(item)) } else { ready.insert(item.offset) }
  }

  private mutating func withdraw(_ item: PendingEvent?) {
    guard let item, item.phase == .waiting else { return }
    if item.isSuspect { suspects.remove(Suspect(item)) } else { ready.remove(item.offset) }
  }

  /// Returns the newest pending event that a new event would have to wait for.
  func predecessor(of event: EventStub) -> PendingEvent? {
    lane(of: event).flatMap { lanes[$0]?.offsets.last }.flatMap { items[$0] }
  }

  private func lane(of event: EventStub) -> Hash128? {
    if mode == .strict { return .zero }
    return mode == .keyed && event.keyHash != .zero ? event.keyHash : nil
  }
}
