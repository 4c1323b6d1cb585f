import Definitions
import Messages
package import Units

/// The effects of an audited command. Apply only copies bytes into it, so the stored record
/// depends on no wording and on no masking rule.
package struct AuditDetails: Hashable, Sendable {
  /// The maximum size of a job's two definitions and their schemas.
  static let maxRevisionBytes = 256 << 10

  package var job = ""
  package var execution = RecordID.none
  /// The values that the leader has masked, as an encoded `AuditEvent`.
  var values: Bytes = []
  /// The job's version numbers before and after the command. 0 means that the job does not exist.
  package var versions: [UInt64] = []
  /// An encoded `RevisionRecord`, or empty if it was too large or `MaskAuditCommand` has replaced it.
  package var revision: Bytes = []
  /// The payload schemas of the jobs to which the revision's steps pass values.
  var schemas: [Bytes] = []

  func write(to record: inout RecordWriter) {
    record.text(job)
    record.id(execution)
    record.blob(values)
    record.numbers(versions)
    record.blob(revision)
    record.number(schemas.count)
    for schema in schemas { record.blob(schema) }
  }

  /// Adds the details to an event. Unmasked changes of a job are followed by their `AuditMasking`.
  func fill(_ event: inout AuditEvent) {
    let given = (try? AuditEvent(decoding: values)) ?? AuditEvent()
    (event.changes, event.truncated) = (given.changes, given.truncated)
    if !given.note.isEmpty { event.note = given.note }
    event.execution = Rendering.text(execution)
    if !event.subject.hasPrefix(job) {
      event.changes.insert(FieldChange(field: "job", after: job), at: 0)
    }
    guard versions.count == 2 else { return }
    let numbers = versions.map { $0 == 0 ? "" : String($0) }
    event.changes.append(FieldChange(field: "version", before: numbers[0], after: numbers[1]))
    guard
      let stored = RevisionRecord(StoreRecord(key: RevisionRecord.key(.none, 1), value: revision))
    else {
      event.truncated = true
      return
    }
    event.truncated = stored.snapshot.schedules == nil
    let all = stored.previous == nil ? stored.snapshot.writtenValues : stored.changes
    event.changes +=
      versions[1] > 0 ? all : all.map { FieldChange(field: $0.field, before: $0.after) }
    var masking = AuditMasking(schemas: schemas)
    for case let snapshot? in [stored.snapshot, stored.previous] {
      masking.add(snapshot.definition)
    }
    event.changes += masking.rows
  }
}

extension AuditDetails {
  init(from record: inout RecordReader) {
    self.init(
      job: record.text(), execution: record.id(), values: record.blob(), versions: record.numbers(),
      revision: record.blob(), schemas: (0..<record.items()).map { _ in record.blob() })
  }
}

extension JobSnapshot {
  /// The settings that differ from the defaults.
  fileprivate var writtenValues: [FieldChange] {
    var blank = JobSnapshot(definition: JobDefinition())
    (blank.definition.name, blank.schedules) = (definition.name, [])
    return changes(since: blank)
      .filter { !$0.after.isEmpty }.map { FieldChange(field: $0.field, after: $0.after) }
  }
}
