import Queries
import StateMachine
import Units

/// Finds the audit events and the per-minute outcome counts that one retention step removes.
struct HistoryTrim: Sendable {
  private let oldestAudit: Instant
  private let rewinds: Rewinds
  private let oldestMinute: UInt64

  init(_ machine: StateMachine, now: Instant) {
    rewinds = machine.clock.rewinds
    oldestAudit = now - .milliseconds(Int64(machine.settings.keepAudit))
    oldestMinute = OutcomeMinute.oldest(at: now)
  }

  /// Reads the oldest audit event, and reads more only if that one has expired.
  func read(_ step: RetentionStep, then next: @escaping RetentionStep.Next) -> QueryStep {
    let limit = StateMachine.maxScanned
    let minutes = Keys.Range(
      lower: Keys.key(.outcomes), upper: Keys.key(.outcomes, oldestMinute / 60))
    return .read(
      [
        .scan(Keys.all(.audit), reversed: false, limit: 1, bytes: 1),
        .scan(minutes, reversed: false, limit: limit, bytes: 4 << 20),
      ],
      QueryRun { found in
        var first = step
        first.command.history.outcomes = found[1].map(\.key)
        if found[1].count == limit { first.hasMore = true }
        guard found[0].contains(where: isDue(audit:)) else { return next(first) }
        return .read(
          [.scan(Keys.all(.audit), reversed: false, limit: limit, bytes: 4 << 20)],
          QueryRun { [first] found in
            var step = first
            let audit = found[0].prefix(while: isDue(audit:)).compactMap { Keys.id($0.key) }
            step.command.history.audit = audit
            if audit.count == found[0].count { step.hasMore = true }
            return next(step)
          })
      })
  }

  private func isDue(audit record: StoreRecord) -> Bool {
    guard let id = Keys.id(record.key), let audit = AuditRecord(record.value) else { return false }
    return rewinds.ordered(audit.time, of: id) < oldestAudit
  }
}
