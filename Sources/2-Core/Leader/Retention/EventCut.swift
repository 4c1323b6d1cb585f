import Definitions
import Queries
import StateMachine
import Units

/// Collects the events that one retention step removes under any rule, together with the changes
/// that follow: keys to delete, updated totals, and the events that consumers lose.
struct EventCut: Sendable {
  typealias Next = @Sendable (EventCut) -> QueryStep

  static let maxGetsPerRound = 2_000

  let types: EventTypeTable
  let claims: EventClaims
  /// The offsets of the stored events when the step began.
  let offsets: Range<UInt64>
  var step: RetentionStep
  var cleaning: EventCleaning
  /// No event below this offset is kept.
  var first: UInt64
  /// The work spent so far on evaluating consumers' filters.
  var work = 0

  private let ledger: EventLedger
  private let firstCounted: UInt64
  /// The index of the log entry that created each event in `cleaning.offsets`.
  private var entries: [LogIndex] = []

  init(_ machine: StateMachine, _ step: RetentionStep) {
    types = machine.eventTypes
    claims = EventClaims(machine)
    offsets = machine.events.first..<machine.events.next
    self.step = step
    ledger = machine.eventLedger
    firstCounted = machine.ledger.firstCountedEvent
    first = offsets.lowerBound
    cleaning = EventCleaning(revision: ledger.position.revision)
    cleaning.losses = claims.noLosses
  }

  var isExhausted: Bool { work >= Filter.maxWorkElsewhere }

  /// Marks an event for removal. Returns the volume that the event counts toward the cluster's
  /// limit.
  @discardableResult
  mutating func remove(_ event: EventRecord, bytes: UInt64) -> Volume {
    claims.addLosses(of: event, to: &cleaning.losses, work: &work)
    cleaning.offsets.append(event.offset)
    entries.append(event.entry)
    if let key = event.offsetKey { cleaning.keys.append(key) }
    if event.hasTraceRecord {
      cleaning.keys.append(Keys.key(.correlation, event.root.rawValue, event.id.rawValue))
    }
    for type in types.counting(event.name) where !ledger[type].uncounted.contains(event.offset) {
      cleaning.series[type, default: .init()].removed.append(event.offset)
      cleaning.series[type]?.removedBytes += bytes
    }
    let counted = firstCounted > 0 && event.offset >= firstCounted ? bytes : 0
    cleaning.countedBytes += counted
    step.done.add(RetentionWork(events: 1, bytes: bytes))
    return Volume(count: 1, bytes: counted)
  }

  /// Completes the command. A log entry's `eventIndex` record is deleted together with the entry's
  /// last event. Once some of the events are removed, the record therefore gets a third number,
  /// which counts the remaining events.
  func finish(then next: @escaping RetentionStep.Next) -> QueryStep {
    var cut = self
    var touched: [(entry: LogIndex, count: UInt64)] = []
    var emptied = 0
    for (offset, entry) in zip(cleaning.offsets, entries).sorted(by: { $0.0 < $1.0 }) {
      if offset == cut.first { cut.first += 1 }
      if touched.last?.entry != entry { touched.append((entry, 0)) }
      touched[touched.count - 1].count += 1
      if offset < cut.first { emptied = touched.count - 1 }
    }
    if cut.first > offsets.lowerBound { cut.cleaning.first = cut.first }
    let keys = touched.map { Keys.key(.eventIndex, $0.entry.rawValue) }
    cut.cleaning.keys += keys[..<emptied]
    let reads = keys[emptied...].map { StoreRead.get($0) }
    return .read(reads[...], perRound: EventCut.maxGetsPerRound) {
      [cut, counts = touched[emptied...].map(\.count)] found in
      var cut = cut
      for (count, records) in zip(counts, found) {
        if let index = records.first { cut.subtract(count, from: index) }
      }
      if !cut.cleaning.isEmpty { cut.step.command.events = cut.cleaning }
      return next(cut.step)
    }
  }

  private mutating func subtract(_ removed: UInt64, from index: StoreRecord) {
    var old = RecordReader(index.value)
    let (start, count) = (old.number(), old.number())
    let end = start + count
    let left = old.isAtEnd ? min(count, end - min(end, offsets.lowerBound)) : old.number()
    guard left > removed, end > first else { return cleaning.keys.append(index.key) }
    var new = RecordWriter(capacity: 16)
    for number in [start, count, left - removed] { new.number(number) }
    cleaning.indexes.append(StoreRecord(key: index.key, value: new.bytes))
  }
}
