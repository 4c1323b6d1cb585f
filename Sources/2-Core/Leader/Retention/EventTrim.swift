import Definitions
import Queries
import StateMachine
import Units

/// Finds the events that the cluster's retention rule removes. Events of types with their own rule
/// are skipped, and each is read only once.
struct EventTrim: Sendable {
  private let offsets: Range<UInt64>
  private let unswept: Range<UInt64>
  private let hasHoles: Bool
  private let oldest: Instant
  private let rewinds: Rewinds
  private let excess: Volume
  private let firstCounted: UInt64
  /// Whether a size limit requires measuring events that were stored before the limit was set. This
  /// is unnecessary once the newer events alone exceed the limit, because the older ones are then
  /// removed regardless of their size.
  let needsCount: Bool

  /// - Parameter exempt: the series of the types that have their own retention rule.
  init(_ machine: StateMachine, exempt: [EventSeries], now: Instant) {
    let bound = machine.settings.eventBound
    offsets = machine.events.first..<machine.events.next
    unswept = max(offsets.lowerBound, machine.eventLedger.position.swept)..<offsets.upperBound
    hasHoles = machine.eventLedger.position.holes > 0
    rewinds = machine.clock.rewinds
    oldest = now - machine.settings.eventAge
    var volume = Volume(count: machine.storedEventCount, bytes: machine.ledger.eventBytes)
    for series in exempt { volume.subtract(series.volume) }
    // Do not enforce the limit while exempt events are uncounted. Other events would be removed in
    // their place.
    excess = exempt.allSatisfy(\.uncounted.isEmpty) ? volume.excess(over: bound) : Volume()
    firstCounted = machine.ledger.firstCountedEvent
    needsCount = bound.bytes > 0 && firstCounted > offsets.lowerBound && excess.bytes == 0
  }

  /// Counts the newest of the events that the ledger has not counted.
  func count(_ step: RetentionStep, then next: @escaping RetentionStep.Next) -> QueryStep {
    guard needsCount else { return next(step) }
    let newest = StoreRead.events(
      offsets.lowerBound..<firstCounted, reversed: true, limit: 4 * Int(step.budget.events),
      bytes: Int(step.budget.bytes))
    return .read(
      [newest],
      QueryRun { found in
        var step = step
        step.command.firstCountedEvent =
          found[0].last.flatMap { Keys.number($0.key) } ?? offsets.lowerBound
        step.command.countedEventBytes = found[0].reduce(0) { $0 + UInt64($1.value.count) }
        return next(step)
      })
  }

  /// Reads the oldest event, and reads more events only if that one is due for removal.
  func read(_ cut: EventCut, then next: @escaping EventCut.Next) -> QueryStep {
    .read(
      (unswept == offsets ? [offsets] : [offsets, unswept]).map { .events($0, limit: 1, bytes: 1) },
      QueryRun { found in
        let starts = found.map { $0.first.flatMap { Keys.number($0.key) } ?? offsets.upperBound }
        let start = starts[starts.count - 1]
        var cut = cut
        // Reset the work counter, so that the types' rules cannot starve the cluster's rule by
        // using up the allowance.
        cut.work = 0
        if hasHoles {
          cut.first = starts[0]
          if start > unswept.lowerBound { cut.cleaning.swept = start }
        }
        guard let event = found.last?.first.flatMap(EventReads.event), isDue(event, excess) else {
          return next(cut)
        }
        let budget = cut.step.budget
        let limit = min(budget.events, RetentionWork.max.events - cut.step.done.events)
        return .read(
          [.events(start..<offsets.upperBound, limit: Int(limit), bytes: Int(budget.bytes))],
          QueryRun { [cut] found in
            var cut = cut
            remove(found[0], areOldest: start == starts[0], &cut)
            return next(cut)
          })
      })
  }

  private func isDue(_ event: EventRecord, _ excess: Volume) -> Bool {
    rewinds.ordered(event.time, offset: event.offset) < oldest || !excess.isZero
  }

  private func remove(_ records: [StoreRecord], areOldest: Bool, _ cut: inout EventCut) {
    var (excess, isOldest) = (excess, areOldest)
    for record in records where !cut.isExhausted {
      guard let event = EventReads.event(record), isDue(event, excess) else { return }
      if cut.types.ruleIndex(for: event.name) == nil {
        excess.subtract(cut.remove(event, bytes: UInt64(record.value.count)))
      } else {
        isOldest = false
      }
      cut.cleaning.swept = event.offset + 1
      if isOldest { cut.first = event.offset + 1 }
    }
    if cut.cleaning.swept < offsets.upperBound { cut.step.hasMore = true }
  }
}
