import Definitions
import Units

/// The part of event retention that runs in apply.
extension StateMachine {
  /// The number of stored events.
  package var storedEventCount: UInt64 {
    events.kept - min(events.kept, eventLedger.position.holes)
  }

  mutating func store(_ event: EventRecord, _ output: inout ApplyOutput) {
    output.write(.insert, key: { $0.key(.event, event.offset) }, value: { event.write(to: &$0) })
    let size = Int(output.changes.rows[output.changes.count - 1].valueSize)
    ledger.addEvent(bytes: size)
    guard !eventTypes.isEmpty else { return }
    let counted = EventSeries.Entry(event, bytes: size)
    for type in eventTypes.counting(event.name) {
      eventLedger.update(type) { $0.add(counted, &output) }
    }
  }

  mutating func clean(events step: EventCleaning, _ output: inout ApplyOutput) {
    guard step.revision == eventLedger.position.revision else { return }
    if !step.offsets.isEmpty {
      guard isCurrent(step.losses) else { return }
      record(step.losses, &output)
    }
    deleteRecords(step, &output)
    for (type, change) in step.sortedSeries {
      eventLedger.update(type) { series in
        for entry in change.entered { series.add(entry, &output) }
        for offset in change.removed { output.delete(series.key(offset)) }
        series.volume.subtract(
          Volume(count: UInt64(change.removed.count), bytes: change.removedBytes))
        if change.floor > 0 { (series.floor, series.oldest) = (change.floor, change.oldest) }
      }
    }
    if step.countedEnd > 0 { eventLedger.markCounted(below: step.countedEnd) }
    deleteDroppedEntries(step.dropped, &output)
  }

  private mutating func deleteRecords(_ step: EventCleaning, _ output: inout ApplyOutput) {
    for offset in step.offsets { output.write(.delete, key: { $0.key(.event, offset) }) }
    let kinds = [Keys.Kind.eventIndex, .eventOffset, .correlation].map(\.rawValue)
    for key in step.keys where kinds.contains(key.first ?? 0) { output.delete(key) }
    for index in step.indexes where index.key.first == Keys.Kind.eventIndex.rawValue {
      output.put(index.key, index.value)
    }
    ledger.removeEvents(bytes: step.countedBytes)
    var holes = eventLedger.position.holes + UInt64(step.offsets.count)
    if step.first > events.first, step.first <= events.next {
      for passed in events.trim(below: step.first, maximum: step.first - events.first) {
        holes -= min(holes, passed.upperBound - passed.lowerBound)
      }
    }
    eventLedger.position.holes = holes
    if step.swept > events.first { eventLedger.position.swept = min(step.swept, events.next) }
  }

  private mutating func deleteDroppedEntries(_ lists: [[UInt64]], _ output: inout ApplyOutput) {
    for (index, offsets) in zip(eventLedger.position.dropped.indices, lists).reversed() {
      var series = eventLedger.position.dropped[index]
      for offset in offsets { output.delete(series.key(offset)) }
      series.volume.subtract(Volume(count: UInt64(offsets.count)))
      if let last = offsets.last, series.volume.count > 0 {
        series.floor = last &+ 1
        eventLedger.position.dropped[index] = series
      } else {
        eventLedger.position.dropped.remove(at: index)
      }
    }
  }
}
