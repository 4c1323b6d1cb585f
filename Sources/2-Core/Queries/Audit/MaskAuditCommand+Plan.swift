import StateMachine
import Units

extension MaskAuditCommand {
  /// A query that returns the command for the oldest unmasked events, or nothing if there are none.
  static func plan() -> QueryStep {
    .read(
      [.scan(Keys.all(.unmaskedAudit), reversed: false, limit: maxRecords, bytes: 1 << 20)],
      QueryRun { marks in
        let ids = marks[0].compactMap { Keys.id($0.key) }
        guard !ids.isEmpty else { return .answer([]) }
        return .read(ids.map { StoreRead.get(Keys.key(.audit, $0)) }[...], perRound: maxRecords) {
          found in
          let items = zip(zip(ids, marks[0]), found).map {
            pending, stored -> (RecordID, AuditRecord?) in
            let whole = stored.first.map { pending.1.value == mark ? $0.value : pending.1.value }
            return (pending.0, AuditRecord(whole ?? []))
          }
          return .answer(MaskAuditCommand(items: items).encoded())
        }
      })
  }
}
