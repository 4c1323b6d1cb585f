import Queries
import StateMachine
import Units

/// Adds stored events to the series of new types, and deletes the entries of dropped series. One
/// pass over the events serves all types that need it.
struct EventSeriesBackfill: Sendable {
  private static let maxDroppedPerStep = 16

  private let types: EventTypeTable
  private let ledger: EventLedger
  private let offsets: Range<UInt64>

  init(_ machine: StateMachine) {
    types = machine.eventTypes
    ledger = machine.eventLedger
    let ranges = ledger.uncounted
    offsets = (ranges.map(\.lowerBound).min() ?? 0)..<(ranges.map(\.upperBound).max() ?? 0)
  }

  var hasWork: Bool { !offsets.isEmpty || !ledger.position.dropped.isEmpty }

  func read(_ step: RetentionStep, then next: @escaping RetentionStep.Next) -> QueryStep {
    guard hasWork else { return next(step) }
    let limit = Int(min(4 * step.budget.events, RetentionWork.max.events / 2))
    let dropped = ledger.position.dropped.prefix(EventSeriesBackfill.maxDroppedPerStep)
    return .read(
      [.events(offsets, limit: limit, bytes: Int(step.budget.bytes))]
        + dropped.map { $0.read(0..<UInt64.max, limit: limit / dropped.count) },
      QueryRun { found in
        var cleaning = EventCleaning(revision: ledger.position.revision)
        for record in found[0] {
          guard let event = EventReads.event(record) else { continue }
          for type in types.counting(event.name) where ledger[type].uncounted.contains(event.offset)
          {
            cleaning.series[type, default: .init()].entered.append(
              EventSeries.Entry(event, bytes: record.value.count))
          }
        }
        let isCut = found[0].count >= limit || found[0].storedBytes >= step.budget.bytes
        let last = isCut ? found[0].last.flatMap { Keys.number($0.key) } : nil
        cleaning.countedEnd = last.map { $0 + 1 } ?? offsets.upperBound
        cleaning.dropped = found.dropFirst().map {
          $0.compactMap { Keys.secondID($0.key)?.rawValue }
        }
        var step = step
        step.command.events = cleaning
        return next(step)
      })
  }
}
