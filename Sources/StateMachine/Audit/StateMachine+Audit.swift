import OrderedCollections
import Units

/// The audit events of one entry. Equal ones are summed up, so a stream of enqueues costs one record
/// an entry.
struct EntryAudit: Sendable {
  fileprivate var counts: OrderedDictionary<AuditRecord, UInt64> = [:]

  var isEmpty: Bool { counts.isEmpty }

  mutating func add(_ record: AuditRecord) { counts[record, default: 0] &+= record.count }
}

extension StateMachine {
  mutating func recordAudit(_ command: AuditCommand) throws(Refusal) -> CommandOutcome {
    // Every other command of the entry must find a place for its event.
    let needed = entry.audit.counts.count + command.records.count + CommandBatch.mostCommands
    guard needed <= UInt16.max else { throw .entryFull }
    for record in command.records { entry.audit.add(record) }
    return .success([])
  }

  func writeAudit(_ output: inout ApplyOutput) {
    for (place, (var record, count)) in entry.audit.counts.enumerated() {
      record.time = time
      record.count = count
      var writer = RecordWriter()
      record.write(to: &writer)
      let id = RecordID(index: entry.index, position: UInt16(place))
      output.insert(Keys.key(.audit, id), writer.bytes)
    }
  }
}
