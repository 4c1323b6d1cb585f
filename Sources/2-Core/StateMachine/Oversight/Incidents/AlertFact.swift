import Definitions
package import Messages
package import Units

/// Something that has happened to a job or a finding. It is stored until the leader has decided whom to
/// notify, so that a problem is reported even if it ends at once, or if the leader changes.
package struct AlertFact: Hashable, Sendable {
  package enum Kind: UInt8, CaseIterable, Sendable {
    /// The source was checked. The facts of the kind `due` are the problems that the check found.
    case checked, due
    /// A problem has begun, or begun again.
    case begun
    /// A run has completed. The details are the kinds of the problems that remain.
    case recovered
    /// The details are the hosts or steps that have failed in a run.
    case failedParts
    /// The job was removed. The details are its `NotifyPolicy`.
    case removed
    /// The first of consecutive failures has written output.
    case output
  }

  package var kind: Kind
  package var notification = JobNotice()
  package var details = Bytes()
  /// The entry that recorded the fact. It is zero until the fact is stored.
  package var index = LogIndex.zero
}

extension AlertFact {
  init(from record: inout RecordReader) {
    self.init(kind: record.value())
    do { notification = try JobNotice(decoding: record.blob()) } catch { record.fail() }
    (details, index) = (record.blob(), LogIndex(record.number()))
  }

  func write(to record: inout RecordWriter) {
    record.byte(kind.rawValue)
    record.blob(notification.encoded())
    record.blob(details)
    record.number(index.rawValue)
  }
}

extension AlertSource {
  /// A fact replaces an older one of its kind, so that a busy job has only a few.
  mutating func add(_ kind: AlertFact.Kind, _ notification: JobNotice, details: Bytes = []) {
    facts.removeAll { $0.kind == kind && $0.notification.kind == notification.kind }
    facts.append(AlertFact(kind: kind, notification: notification, details: details))
  }

  /// - Parameter due: the current problems, most urgent first.
  mutating func noteCheck(due: [JobNotice]) {
    facts.removeAll { $0.kind == .due }
    facts += due.map { AlertFact(kind: .due, notification: $0) }
    add(.checked, JobNotice())
  }

  package func notifications(_ kind: AlertFact.Kind) -> [JobNotice] {
    facts.filter { $0.kind == kind }.map(\.notification)
  }
}

extension JobNotice {
  package var incidentID: IncidentID { IncidentID(incident?.id ?? "") }
}
