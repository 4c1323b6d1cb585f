import Definitions
import Queries
import StateMachine
import Units

/// Finds the events that one event type's retention rule removes. It reads the type's series, so it
/// never has to step over events of other types.
struct TypeTrim: Sendable {
  static let maxTypesPerStep = 32

  let type: RecordID
  private(set) var series: EventSeries
  private let oldest: Instant
  private let rewinds: Rewinds
  private let bound: Volume
  private let hardCap: UInt64?
  private let matchesRuntime: Bool
  /// The volume that this type may still remove in the current step.
  private var share = Volume()

  /// Returns nil if no event of the type is due for removal.
  init?(_ type: EventTypeState, _ machine: StateMachine, now: Instant) {
    self.type = type.id
    series = machine.eventLedger[type.id]
    rewinds = machine.clock.rewinds
    oldest = now - type.age(machine.settings)
    bound = type.bound
    hardCap = type.hardCap
    matchesRuntime = hardCap != nil && !TypePattern(type.name).runtimeNames.isEmpty
    guard series.volume.count > 0, isDue(series.oldest, series.floor, in: series.volume) else {
      return nil
    }
  }

  /// Trims the types in order. Each gets an equal share of the budget that the earlier types have
  /// left.
  static func read(
    _ trims: ArraySlice<TypeTrim>, _ cut: EventCut, then next: @escaping EventCut.Next
  ) -> QueryStep {
    guard var trim = trims.first else { return next(cut) }
    let (budget, done) = (cut.step.budget, cut.step.done)
    var left = Volume(count: min(budget.events, RetentionWork.max.events / 2), bytes: budget.bytes)
    left.subtract(Volume(count: done.events, bytes: done.bytes))
    let count = UInt64(trims.count)
    trim.share = Volume(count: max(1, left.count / count), bytes: max(1, left.bytes / count))
    // With a hard cap, a consumer may hold the oldest event for days. Start with one event, so that
    // each step then reads only that one.
    return trim.read(limit: trim.hardCap == nil ? 256 : 1, cut) {
      read(trims.dropFirst(), $0, then: next)
    }
  }

  private func isDue(_ time: Instant, _ offset: UInt64, in volume: Volume) -> Bool {
    rewinds.ordered(time, offset: offset) < oldest || !volume.excess(over: bound).isZero
  }

  private func read(limit: Int, _ cut: EventCut, then next: @escaping EventCut.Next) -> QueryStep {
    // Stop at the uncounted range, because the entries above it are not the oldest events.
    let end = series.uncounted.isEmpty ? cut.offsets.upperBound : series.uncounted.lowerBound
    return .read(
      [series.read(0..<end, limit: limit + 1)],
      QueryRun { found in
        let entries = found[0].compactMap(EventSeries.Entry.init)
        let reads = due(entries.prefix(limit)).map { StoreRead.get(Keys.key(.event, $0.offset)) }
        return .read(reads[...], perRound: limit) { events in
          var (trim, cut) = (self, cut)
          guard trim.remove(entries, events, &cut) else { return next(cut) }
          guard trim.share.count > 0, trim.share.bytes > 0, !cut.isExhausted else {
            cut.step.hasMore = true
            return next(cut)
          }
          return trim.read(limit: min(16 * limit, EventCut.maxGetsPerRound), cut, then: next)
        }
      })
  }

  private func due(_ entries: ArraySlice<EventSeries.Entry>) -> ArraySlice<EventSeries.Entry> {
    var (volume, share) = (series.volume, share)
    return entries.prefix { entry in
      guard share.count > 0, share.bytes > 0, isDue(entry.time, entry.offset, in: volume) else {
        return false
      }
      volume.subtract(entry.volume)
      share.subtract(entry.volume)
      return true
    }
  }

  /// Removes the due events, and returns whether more can be removed.
  /// - Parameter events: the event records for the first of `entries`.
  private mutating func remove(
    _ entries: [EventSeries.Entry], _ events: QueryRun.Found, _ cut: inout EventCut
  ) -> Bool {
    for (index, entry) in entries.enumerated() {
      if entry.offset > series.floor {
        series.floor = entry.offset
        cut.cleaning.series[type, default: .init()].floor = entry.offset
        cut.cleaning.series[type]?.oldest = entry.time
      }
      guard index < events.count, !cut.isExhausted else {
        return isDue(entry.time, entry.offset, in: series.volume)
      }
      guard let event = events[index].first.flatMap(EventReads.event), !isHeld(event, &cut) else {
        return false
      }
      cut.remove(event, bytes: entry.bytes)
      series.volume.subtract(entry.volume)
      share.subtract(entry.volume)
    }
    return false
  }

  private func isHeld(_ event: EventRecord, _ cut: inout EventCut) -> Bool {
    guard let hardCap else { return false }
    // The runtime's own events cannot be rejected, so removing them is the only way to keep such a
    // type within its cap.
    if matchesRuntime, series.volume.bytes > hardCap { return false }
    return cut.claims.isClaimed(event, work: &cut.work)
  }
}
