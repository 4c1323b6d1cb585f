import Definitions
public import Messages
public import Units

/// Replaces the job definitions in stored audit events with their masked changes. Apply cannot mask them
/// itself, because the replicated state must not depend on the patterns of a release.
public struct MaskAuditCommand: Sendable {
  package static let maxRecords = 16
  /// The value of `Keys.Kind.unmaskedAudit` for an event that holds the definitions itself.
  package static let mark: Bytes = [1]

  /// A record is nil if it has expired.
  package var items: [(id: RecordID, record: AuditRecord?)]

  /// - Parameter mask: receives each event with the rows of its `AuditMasking`.
  public mutating func mask(with mask: (AuditEvent) -> AuditEvent) {
    for (index, item) in items.enumerated() {
      guard let old = item.record?.details?.value else { continue }
      var event = AuditEvent(subject: old.job, note: item.record?.note ?? "")
      old.fill(&event)
      items[index].record?.details = Boxed(
        AuditDetails(job: old.job, execution: old.execution, values: mask(event).encoded()))
    }
  }

  /// If an event has expired in the meantime, retention removes it again.
  func apply(_ output: inout ApplyOutput) -> CommandOutcome {
    for (id, record) in items {
      output.delete(Keys.key(.unmaskedAudit, id))
      if let record { output.put(Keys.key(.audit, id), record.encoded()) }
    }
    return .success([])
  }

  public func encoded() -> Bytes {
    var record = RecordWriter()
    record.numbers(items.map(\.id.rawValue))
    for item in items { record.blob(item.record?.encoded() ?? []) }
    return record.bytes
  }

  package init(items: [(id: RecordID, record: AuditRecord?)]) {
    self.items = items
  }
}

extension MaskAuditCommand {
  public init?(_ bytes: ArraySlice<UInt8>) {
    var record = RecordReader(bytes)
    items = record.numbers().map { (RecordID($0), AuditRecord(record.blob())) }
    guard !record.isDamaged, record.isAtEnd, items.count <= Self.maxRecords else { return nil }
  }
}
