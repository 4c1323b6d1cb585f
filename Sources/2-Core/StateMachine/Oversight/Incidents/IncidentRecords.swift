import Definitions
package import Messages
package import Units

/// Identifies an incident by its cause, in the form `TYPE/SUBJECT`. It compares bytes rather than
/// Unicode characters, so it is safe to use in apply.
package struct IncidentID: Hashable, Sendable {
  package enum Kind: String {
    case job, hosts, queue, module, freeze, workers, placement, outage, `import`
  }

  package let text: String
  package let key: UInt64

  /// An ID without a subject is shown without its slash, and is accepted in both forms.
  package init(_ text: String) {
    let slash = UInt8(ascii: "/")
    let full = Bytes(text.utf8) + (text.utf8.contains(slash) ? [] : [slash])
    let hasSubject = full.dropLast().contains(slash)
    self.text = hasSubject ? text : String(decoding: full.dropLast(), as: UTF8.self)
    key = Hash128(of: full).low
  }

  package init(_ kind: Kind, _ subject: String) { self.init("\(kind.rawValue)/\(subject)") }

  /// Nil for an incident that only a finding about the cluster can open.
  package var kind: Kind? { Kind(rawValue: String(decoding: typeBytes, as: UTF8.self)) }
  package var subject: String {
    String(decoding: text.utf8.dropFirst(typeBytes.count + 1), as: UTF8.self)
  }
  package var host: String? { kind == .hosts ? subject : nil }

  /// The ID under which the incident's finding has its `AlertSource` and its timer. The highest bit
  /// keeps it apart from the IDs of jobs.
  package var findingID: RecordID { RecordID(key | 1 << 63) }

  private var typeBytes: Substring.UTF8View { text.utf8.prefix { $0 != UInt8(ascii: "/") } }
}

package struct Acknowledgement: Hashable, Sendable {
  package var time: Instant
  package var author: String
  package var note: String
}

package struct IncidentState: Hashable, Sendable {
  package var id: IncidentID
  package var start: Instant
  package var acknowledgement: Acknowledgement?
  /// Labels for what has gone wrong, oldest first: errors, pauses, hosts, steps and recipients.
  package var failures: [String] = []

  package static let maxFailures = 200

  package init(
    id: IncidentID, start: Instant, acknowledgement: Acknowledgement? = nil, failures: [String] = []
  ) {
    self.id = id
    self.start = start
    self.acknowledgement = acknowledgement
    self.failures = failures
  }
}

/// One recipient's sent and pending notifications about a problem of a job or the cluster.
package struct AlertDelivery: Hashable, Sendable {
  package enum Phase: UInt8, CaseIterable, Sendable {
    case open
    /// The problem is gone, but no run has completed since.
    case lapsed
    /// The recovery has yet to be sent.
    case recovering
    /// The recovery has been sent. The delivery is kept for a day, to recognize a relapse.
    case closed
    /// The alert was sent before machine version 11, and has not been assigned to an incident yet.
    case inherited
  }

  /// The next notification that the recipient needs.
  package enum Need: UInt8, CaseIterable, Sendable {
    case reminder
    /// More about a known cause, which waits for the incident's next message.
    case update
    case urgent
    case afterSilence
    /// Like `update`, but an acknowledgement does not hold it back.
    case news
  }

  package var recipient: String
  package var kind: NotifyPolicy.Kind
  /// Distinguishes the problems that share a kind and an incident.
  package var topic: UInt64 = 0
  /// Nil once the problem has been gone for a day, so that only a recovery remains to be sent.
  package var incident: IncidentID?
  /// The key of the `AlertThread`, or 0 if there is no incident.
  package var thread: UInt64 = 0
  package var phase = Phase.open
  package var need = Need.update
  /// When the last notification was queued, or the epoch if there was none.
  package var sent = Instant.epoch
  /// When the problem ended. It has no meaning while the delivery is open.
  package var ended = Instant.epoch

  package var isUnresolved: Bool { phase != .recovering && phase != .closed }
  /// Whether a notification is waiting for the thread to allow it.
  var isHeld: Bool { phase == .recovering || phase == .open && (need == .update || need == .news) }

  package init(
    recipient: String, kind: NotifyPolicy.Kind, topic: UInt64 = 0, incident: IncidentID? = nil,
    thread: UInt64 = 0, phase: AlertDelivery.Phase = Phase.open,
    need: AlertDelivery.Need = Need.update, sent: Instant = Instant.epoch,
    ended: Instant = Instant.epoch
  ) {
    self.recipient = recipient
    self.kind = kind
    self.topic = topic
    self.incident = incident
    self.thread = thread
    self.phase = phase
    self.need = need
    self.sent = sent
    self.ended = ended
  }
}

/// The part that one job, or one finding about the cluster, has in incidents.
package struct AlertSource: Hashable, Sendable {
  /// The incidents of the problems that the last check found.
  package var open: [IncidentID] = []
  package var deliveries: [AlertDelivery] = []
  /// The notification for the deliveries that are recovering.
  package var recovery: JobNotice?
  package var finding: ClusterFinding?
  /// What has happened since the leader's last decision, oldest first.
  package var facts: [AlertFact] = []
  /// The leader's `AlertNotes`, which apply does not read.
  package var notes = Bytes()

  /// The open incidents, followed by those whose end has not been announced. It may have duplicates.
  package var incidents: [IncidentID] {
    open + deliveries.filter { $0.phase != .closed }.compactMap(\.incident)
      + facts.filter { $0.kind == .begun }.map(\.notification.incidentID)
  }

  /// Records that all problems are fixed, except for those of the `lasting` kinds.
  package mutating func recover(
    with notification: JobNotice, lasting: [NotifyPolicy.Kind], at time: Instant
  ) {
    recovery = notification
    for (index, delivery) in deliveries.enumerated()
    where delivery.isUnresolved && !lasting.contains(delivery.kind) {
      (deliveries[index].phase, deliveries[index].ended) = (.recovering, time)
    }
  }

  package init(
    open: [IncidentID] = [], deliveries: [AlertDelivery] = [], recovery: JobNotice? = nil,
    finding: ClusterFinding? = nil, facts: [AlertFact] = [], notes: Bytes = Bytes()
  ) {
    self.open = open
    self.deliveries = deliveries
    self.recovery = recovery
    self.finding = finding
    self.facts = facts
    self.notes = notes
  }
}

// MARK: Encoding

extension IncidentState {
  init(from record: inout RecordReader) {
    self.init(id: IncidentID(record.text()), start: record.time())
    failures = record.texts()
    guard record.flag() else { return }
    acknowledgement = Acknowledgement(
      time: record.time(), author: record.text(), note: record.text())
  }

  func write(to record: inout RecordWriter) {
    record.text(id.text)
    record.time(start)
    record.texts(failures)
    record.flag(acknowledgement != nil)
    guard let acknowledgement else { return }
    record.time(acknowledgement.time)
    record.text(acknowledgement.author)
    record.text(acknowledgement.note)
  }
}

extension AlertSource {
  init(from record: inout RecordReader) {
    self.init(open: record.texts().map { IncidentID($0) })
    deliveries = (0..<record.items()).map { _ in
      let incident = record.text()
      return AlertDelivery(
        recipient: record.text(),
        kind: NotifyPolicy.Kind(rawValue: Int32(clamping: record.number())),
        topic: record.number(), incident: incident.isEmpty ? nil : IncidentID(incident),
        thread: record.number(), phase: record.value(), need: record.value(), sent: record.time(),
        ended: record.time())
    }
    if record.flag() {
      recovery = try? JobNotice(decoding: record.blob())
      if recovery == nil { record.fail() }
    }
    if record.flag() { finding = ClusterFinding(&record) }
    guard !record.isAtEnd else { return }
    facts = (0..<record.items()).map { _ in AlertFact(from: &record) }
    notes = record.blob()
  }

  func write(to record: inout RecordWriter) {
    record.texts(open.map(\.text))
    record.number(deliveries.count)
    for delivery in deliveries {
      record.text(delivery.incident?.text ?? "")
      record.text(delivery.recipient)
      for number in [UInt64(delivery.kind.rawValue), delivery.topic, delivery.thread] {
        record.number(number)
      }
      record.byte(delivery.phase.rawValue)
      record.byte(delivery.need.rawValue)
      record.time(delivery.sent)
      record.time(delivery.ended)
    }
    record.flag(recovery != nil)
    if let recovery { record.blob(recovery.encoded()) }
    record.flag(finding != nil)
    finding?.write(to: &record)
    guard !facts.isEmpty || !notes.isEmpty else { return }
    record.number(facts.count)
    for fact in facts { fact.write(to: &record) }
    record.blob(notes)
  }
}
