import Units

/// Finds the events, audit events and minutes with outcomes that one step removes.
struct HistoryTrim: Sendable {
  private let offsets: Range<UInt64>
  private let oldestEvent: Instant
  private let oldestAudit: Instant
  private let oldestMinute: UInt64
  private let excess: Volume
  private let firstCounted: UInt64
  /// Whether a bound asks for the size of events from before it was set. Once the newer ones exceed it,
  /// the older ones go whatever their size is.
  let needsCount: Bool

  init(_ machine: StateMachine, now: Instant) {
    let bound = machine.settings.eventBound
    offsets = machine.events.first..<machine.events.next
    oldestEvent = now - .milliseconds(Int64(machine.settings.keepEvents))
    oldestAudit = now - .milliseconds(Int64(machine.settings.keepAudit))
    oldestMinute = OutcomeMinute.oldest(at: now)
    excess = Volume(count: machine.events.kept, bytes: machine.ledger.eventBytes).excess(
      over: bound)
    firstCounted = machine.ledger.firstCountedEvent
    needsCount = bound.bytes > 0 && firstCounted > offsets.lowerBound && excess.bytes == 0
  }

  private func events(below end: UInt64, reversed: Bool = false, limit: UInt64, bytes: UInt64)
    -> StoreRead
  {
    .scan(
      Keys.Range(lower: Keys.key(.event, offsets.lowerBound), upper: Keys.key(.event, end)),
      reversed: reversed, limit: Int(limit), bytes: Int(bytes))
  }

  /// Counts the newest of the events that the ledger has not counted.
  func count(_ step: RetentionStep, then next: @escaping RetentionStep.Next) -> QueryStep {
    guard needsCount else { return next(step) }
    let budget = step.budget
    return .read(
      [events(below: firstCounted, reversed: true, limit: 4 * budget.events, bytes: budget.bytes)],
      QueryRun { found in
        var step = step
        step.command.firstCountedEvent =
          found[0].last.flatMap { Keys.number($0.key) } ?? offsets.lowerBound
        step.command.countedEventBytes = found[0].reduce(0) { $0 + UInt64($1.value.count) }
        return next(step)
      })
  }

  /// Looks at the oldest record of each kind, and reads more only of those that have to go.
  func read(_ step: RetentionStep, then next: @escaping RetentionStep.Next) -> QueryStep {
    let limit = StateMachine.mostScanned
    let minutes = Keys.Range(
      lower: Keys.key(.outcomes), upper: Keys.key(.outcomes, oldestMinute / 60))
    return .read(
      [
        events(below: offsets.upperBound, limit: 1, bytes: 1),
        .scan(Keys.all(.audit), reversed: false, limit: 1, bytes: 1),
        .scan(minutes, reversed: false, limit: limit, bytes: 4 << 20),
      ],
      QueryRun { found in
        var first = step
        first.command.history.outcomes = found[2].map(\.key)
        if found[2].count == limit { first.hasMore = true }
        let trimsEvents = found[0].compactMap(EventReads.event).contains { isDue($0, excess) }
        let trimsAudit = found[1].contains(where: isDue(audit:))
        guard trimsEvents || trimsAudit else { return next(first) }
        let budget = step.budget
        return .read(
          [
            events(
              below: offsets.upperBound, limit: trimsEvents ? budget.events : 1, bytes: budget.bytes
            ),
            .scan(Keys.all(.audit), reversed: false, limit: trimsAudit ? limit : 1, bytes: 4 << 20),
          ],
          QueryRun { [first] found in
            var step = first
            trim(events: found[0], &step)
            let audit = found[1].prefix(while: isDue(audit:)).compactMap { Keys.id($0.key) }
            step.command.history.audit = audit
            if trimsAudit, audit.count == found[1].count { step.hasMore = true }
            return next(step)
          })
      })
  }

  private func isDue(_ event: EventRecord, _ excess: Volume) -> Bool {
    event.time < oldestEvent || !excess.isZero
  }

  private func isDue(audit record: StoreRecord) -> Bool {
    AuditRecord(record.value).map { $0.time < oldestAudit } ?? false
  }

  private func trim(events records: [StoreRecord], _ step: inout RetentionStep) {
    var excess = excess
    var following = records.first.flatMap(EventReads.event)
    for (place, record) in records.enumerated() {
      guard let event = following, isDue(event, excess) else { return }
      following = records.dropFirst(place + 1).first.flatMap(EventReads.event)
      // Only the following event tells whether this is the last of its entry. The only record of a scan
      // is the last before a gap, since a step has room for more than one.
      if following == nil, event.offset + 1 < offsets.upperBound, place > 0 {
        step.hasMore = true
        return
      }
      step.command.history.firstEvent = event.offset + 1
      if following?.id.index != event.id.index {
        step.command.history.eventKeys.append(Keys.key(.eventIndex, event.id.index.rawValue))
      }
      if event.root != event.id {
        step.command.history.eventKeys.append(
          Keys.key(.correlation, event.root.rawValue, event.id.rawValue))
      }
      let size = UInt64(record.value.count)
      let counted = firstCounted > 0 && event.offset >= firstCounted ? size : 0
      step.command.trimmedEventBytes += counted
      step.done.add(RetentionWork(events: 1, bytes: size))
      excess.subtract(Volume(count: 1, bytes: counted))
    }
  }
}
