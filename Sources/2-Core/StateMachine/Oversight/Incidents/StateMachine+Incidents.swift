import Messages
package import Units

/// An incident whose problem exists now, or keeps returning.
package struct OpenIncident: Sendable {
  package var id: String
  package var start: Instant
  /// The affected jobs, oldest first.
  package var jobs: [RecordID]
  /// The job that the incident is about, or `none` if jobs can share its cause.
  package var job: RecordID
  package var host: String
  package var finding: ClusterFinding?
  package var isFlapping: Bool
  package var acknowledgement: Acknowledgement?

  /// A human-readable description of a shared cause. It is empty for the incident of a single job.
  package var cause: String {
    if let finding { return finding.message }
    let id = IncidentID(id)
    return switch id.kind {
    case .job: ""
    case .hosts: "Jobs could not run because host '\(id.subject)' was unavailable."
    case .queue: "Jobs could not run because queue '\(id.subject)' was paused."
    case .module: "Jobs could not run because module '\(id.subject)' was disabled."
    case .import: "Jobs could not run because import set '\(id.subject)' was disabled."
    case .freeze: "Jobs could not run because of freeze \(id.subject)."
    case .workers: "Jobs could not run because queue '\(id.subject)' had no worker."
    case .placement: "Jobs could not run because no worker matched '\(id.subject)'."
    case .outage: "Scheduled runs were missed because the cluster could not start them in time."
    case nil: "Jobs could not run because of a problem of the cluster (\(id.text))."
    }
  }
}

/// Lists incidents, and applies the changes that do not come from a job's health.
extension StateMachine {
  /// The open incidents, oldest first. O(jobs with alerts).
  package var openIncidents: [OpenIncident] {
    notificationState.incidents.states.values.sorted {
      ($0.start, $0.id.key) < ($1.start, $1.id.key)
    }
    .compactMap { openIncident($0.id.text) }
  }

  package func openIncident(_ text: String) -> OpenIncident? {
    let (id, table) = (IncidentID(text), notificationState.incidents)
    guard let state = table.states[id.key] else { return nil }
    func isFlapping(_ member: RecordID) -> Bool {
      table.sources[member]?.deliveries.contains {
        $0.incident == id && $0.phase != .lapsed && table.threads[$0.thread]?.isFlapping == true
      } == true
    }
    let members = table.byIncident[id.key].sorted().filter {
      table.sources[$0]?.open.contains(id) == true || isFlapping($0)
    }
    guard let first = members.first else { return nil }
    return OpenIncident(
      id: id.text, start: state.start, jobs: members.filter { $0 != id.findingID },
      job: id.kind == .job ? first : .none, host: id.host ?? "",
      finding: members.contains(id.findingID) ? table.sources[id.findingID]?.finding : nil,
      isFlapping: members.contains(where: isFlapping), acknowledgement: state.acknowledgement)
  }

  /// Call this when a silence begins or ends. O(jobs with alerts) for a host, because a job's own
  /// incident can also concern that host.
  ///
  /// - Parameter isMaintenance: whether the silence belongs to a maintenance, whose end is no reason to
  ///   repeat a known failure.
  mutating func silenceChanged(
    job: Int32?, host: String, isMaintenance: Bool = false, _ output: inout ApplyOutput
  ) {
    if let job { checkSoon(job, &output) }
    guard !host.isEmpty else { return }
    checkSoon(sources: notificationState.incidents.sources.keys, &output)
    guard silenceEnd(host: host) == nil, !isMaintenance else { return }
    // A known failure can move between hosts, so only now is it clear that it has outlasted the silence.
    let failing = notificationState.incidents.sources.filter {
      notificationState.watches[$0.key].failure?.host == host
    }
    for (id, var source) in failing.sorted(by: { $0.key < $1.key }) {
      for (index, delivery) in source.deliveries.enumerated()
      where delivery.kind == .failed && delivery.phase == .open && !isAcknowledged(delivery) {
        source.deliveries[index].need = .afterSilence
      }
      store(source, of: id, &output)
    }
  }

  /// Announces the open problems again to recipients whose messages now go to another place, unless a
  /// notification is still on its way. O(jobs with alerts).
  mutating func destinationChanged(_ output: inout ApplyOutput, of isChanged: (String) -> Bool) {
    var undelivered: [String: Set<Outbox.FoldKey>] = [:]
    for notification in notificationState.outboxes.notifications.values
    where notification.endTime == nil {
      undelivered[notification.recipient, default: []].insert(Outbox.FoldKey(notification))
    }
    for (id, var source) in notificationState.incidents.sources.sorted(by: { $0.key < $1.key })
    where source.deliveries.contains(where: { isChanged($0.recipient) }) {
      for (index, delivery) in source.deliveries.enumerated() where isChanged(delivery.recipient) {
        var notification = JobNotice(
          kind: delivery.kind, jobId: source.finding == nil ? id.text : "")
        notification.incident = delivery.incident.map { NoticeIncident(id: $0.text) }
        if undelivered[delivery.recipient]?.contains(Outbox.FoldKey(notification)) != true {
          source.deliveries[index].need = .urgent
        }
      }
      store(source, of: id, &output)
      checkSoon(sources: [id], &output)
    }
  }

  // MARK: Findings about the cluster

  package var openFindings: [ClusterFinding] {
    notificationState.incidents.openFindings.values.sorted {
      $0.key.utf8.lexicographicallyPrecedes($1.key.utf8)
    }
  }

  /// Opens a finding, or replaces its text.
  mutating func raise(_ finding: ClusterFinding, _ output: inout ApplyOutput) {
    let id = IncidentID(finding.key)
    changeFacts(of: id.findingID, &output) { source, machine in
      if source.open.isEmpty { source.add(.begun, machine.notification(.cluster, about: finding)) }
      (source.finding, source.open) = (finding, [id])
    }
    for recipient in blockedRecipients(of: finding) { escalateAlerts(of: recipient, &output) }
    check(finding, &output)
  }

  package func blockedRecipients(of finding: ClusterFinding) -> [String] {
    guard finding.check == "notices" else { return [] }
    return notificationStatistics.blocked.map(\.recipient).filter {
      notificationState.route(to: $0) == finding.subject
    }
  }

  mutating func endFinding(key: String, _ output: inout ApplyOutput) {
    let id = IncidentID(key).findingID
    guard let finding = notificationState.incidents.openFindings[id] else { return }
    changeFacts(of: id, &output) { source, machine in
      source.open = []
      source.add(.recovered, machine.notification(.recovered, about: finding))
    }
    check(finding, &output)
  }

  /// Has the leader review an open or ended finding.
  mutating func check(_ finding: ClusterFinding, _ output: inout ApplyOutput) {
    let id = IncidentID(finding.key).findingID
    changeFacts(of: id, &output) { source, machine in
      source.noteCheck(due: source.open.map { _ in machine.notification(.cluster, about: finding) })
    }
    notificationState.watches.set(JobWatch(), of: id, &output)
  }

  func notification(_ kind: NotifyPolicy.Kind, about finding: ClusterFinding) -> JobNotice {
    var notification = JobNotice(
      kind: kind, time: time, count: 1, firstTime: time, host: finding.host)
    notification.incident = NoticeIncident(
      id: finding.key, finding: finding.message, nextStep: finding.nextStep,
      severe: finding.isSevere)
    return notification
  }

  /// Checks the jobs whose alerts a recipient has not received. O(the recipient's notifications).
  mutating func escalateAlerts(of recipient: String, _ output: inout ApplyOutput) {
    guard hasDeliveryFinding(recipient),
      let outbox = notificationState.outboxes.byRecipient[recipient]
    else { return }
    let serials: [UInt64] = outbox.sending + outbox.waiting.values + outbox.rejected.values
    let ids = serials.compactMap {
      RecordID(text: notificationState.outboxes.notifications[$0]?.jobId ?? "")
    }
    checkSoon(sources: ids.filter { notificationState.incidents.sources[$0] != nil }, &output)
  }

  /// Waiting for the finding gives the first retries time to succeed.
  package func hasDeliveryFinding(_ recipient: String) -> Bool {
    let id = IncidentID("notices/\(notificationState.route(to: recipient))")
    return notificationState.incidents.openFindings[id.findingID] != nil
  }

  /// Remembers a run that a user has started, because a live execution does not store its origin.
  mutating func noteManualRun(_ run: RecordID, of job: Int32, _ output: inout ApplyOutput) {
    guard notifyPolicy(of: job) != nil else { return }
    var watch = notificationState.watches[jobs[job: job].id]
    watch.manualRuns = Array((watch.manualRuns + [run]).suffix(JobHistory.maxRuns))
    notificationState.watches.set(watch, of: jobs[job: job].id, &output)
  }
}
