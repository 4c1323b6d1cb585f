import Definitions
import Messages
import Units

/// A delayed event gets its id when it is accepted. It gets its offset and starts its listeners
/// when it is published.
extension StateMachine {
  /// An entry stops publishing delayed events when it reaches any of these limits. The next entry
  /// continues with the rest.
  private static let maxDueRecords: UInt32 = 500
  private static let maxDueBytes = 1 << 20
  private static let maxDueWork = 100_000

  public var delayedEventCount: Int { delayedEvents.count }

  mutating func delay(_ event: EventRecord, _ output: inout ApplyOutput) {
    delayedEvents.insert(event)
    output.insert(Keys.key(.delayedEvent, event.id), event.encoded())
    holdChain(of: event)
  }

  mutating func publishDueEvents(_ output: inout ApplyOutput) {
    guard heldSince == nil else { return }
    let start = entry.position
    var (bytes, work) = (0, 0)
    while var event = delayedEvents.first(dueAt: time), entry.room > 1_024,
      entry.position - start < StateMachine.maxDueRecords,
      bytes < StateMachine.maxDueBytes, work < StateMachine.maxDueWork
    {
      remove(delayed: event, &output)
      event.time = time
      event.publishingEntry = entry.index
      // The event keeps its id but consumes a new one, so that no entry has more events than ids.
      _ = entry.nextID()
      var offset = RecordWriter(capacity: 10)
      offset.number(events.next)
      output.insert(Keys.key(.eventOffset, event.id), offset.bytes)
      bytes += event.memorySize
      append(&event, work: &work, &output)
    }
  }

  mutating func cancelEvent(
    _ request: CancelEventRequest, _ output: inout ApplyOutput
  ) throws(Refusal) -> CommandOutcome {
    guard let event = delayedEvents[try id(request.event, "event")] else {
      throw .notFound(.delayedEvent, name: request.event)
    }
    remove(delayed: event, &output)
    return .success([])
  }

  func scope(delayedEvent text: String) -> CommandScope {
    let name = RecordID(text: text).flatMap { delayedEvents[$0] }?.name ?? ""
    return CommandScope(
      [CommandScope.Item(kind: .delayedEvent, name: text, target: AccessTarget(name: name))],
      subject: "\(name) event=\(text)")
  }

  private mutating func remove(delayed event: EventRecord, _ output: inout ApplyOutput) {
    delayedEvents.remove(event)
    output.delete(Keys.key(.delayedEvent, event.id))
    releaseChain(of: event)
  }

  mutating func loadDelayed(_ value: Bytes) -> Bool {
    guard let event = EventRecord(offset: 0, value) else { return false }
    delayedEvents.insert(event)
    roots.hold(for: event)
    return true
  }
}
