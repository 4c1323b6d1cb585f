public import Messages
import Queries
public import StateMachine
import Units

extension StateMachine {
  /// The number of jobs and findings whose facts are waiting for the leader's decision. Takes O(1).
  public var undecidedAlerts: Int {
    heldSince == nil ? notificationState.incidents.undecided.count : 0
  }

  /// The failures whose output `decideAlerts` needs next.
  public var failuresToCompare: [JobNotice] {
    nextUndecided.compactMap { uncomparedFailure(of: $0) }
  }

  /// Returns the command that queues the notifications which the recorded facts call for, or nil if there
  /// is nothing to decide.
  ///
  /// - Parameter outputs: by job ID, the output of each of `failuresToCompare`. A job whose output is
  ///   missing waits for the next call.
  public func decideAlerts(cluster: String, outputs: [String: FailureOutput]) -> Command? {
    var planner = AlertPlanner(self, cluster: cluster)
    for id in nextUndecided where planner.decisions.notifications.count < 500 {
      guard outputs[id.text] != nil || uncomparedFailure(of: id) == nil else { continue }
      planner.decide(about: id, outputs[id.text])
    }
    return planner.command
  }

  /// For callers that can read a log without waiting.
  package func decideAlerts(
    cluster: String, readingLogWith read: (ListLogsRequest) -> ListLogsResponse?
  ) -> Command? {
    let outputs = failuresToCompare.map {
      ($0.jobId, FailureOutput(of: $0, log: [read($0.logRequest) ?? ListLogsResponse()]))
    }
    return decideAlerts(cluster: cluster, outputs: Dictionary(outputs) { first, _ in first })
  }

  /// For a conversion, which cannot read logs. Comparisons of output begin with the next failure.
  package func decideEarlierAlerts() -> Command? {
    // Pagers hold the alerts of those releases under keys without the cluster's ID.
    var planner = AlertPlanner(self, cluster: "")
    for id in nextUndecided where planner.decisions.notifications.count < 500 {
      planner.decide(about: id, nil)
    }
    return planner.command
  }

  /// The sources that have waited longest.
  private var nextUndecided: [RecordID] {
    guard undecidedAlerts > 0 else { return [] }
    let table = notificationState.incidents
    return table.undecided.map { (table.sources[$0]?.facts.first?.index ?? .zero, $0) }.sorted(
      by: <
    )
    .prefix(100).map(\.1)
  }

  func uncomparedFailure(of id: RecordID) -> JobNotice? {
    guard let source = notificationState.incidents.sources[id] else { return nil }
    let failure = (source.notifications(.due) + source.notifications(.begun)).first(
      where: \.isOwnFailure)
    return failure?.run == AlertNotes(source.notes).comparedRun ? nil : failure
  }
}

/// Decides on the leader who is told what. It works on a copy of the incidents, and collects its changes
/// in a command. A notification that may not be sent yet is not queued. Instead, its source is checked
/// again when the thread allows a message, so that the message describes the state at that time.
struct AlertPlanner {
  let machine: StateMachine
  let cluster: String
  var table: IncidentTable
  var decisions: AlertDecisions
  /// Receives the records that the copy writes, which are not needed.
  private var discarded = ApplyOutput()
  private var (changedThreads, changedStates) = (Set<UInt64>(), Set<UInt64>())
  private var checks: [RecordID: Instant] = [:]
  /// By host, the scheduled jobs that depend on it.
  private var dependents: [String: [Int32]] = [:]

  // The source that is being decided.
  var id = RecordID.none
  var source = AlertSource()
  var notes = AlertNotes()
  var policy = NotifyPolicy()
  var audience = AlertAudience(all: [], ofRecovery: [])

  var time: Instant { machine.time }

  init(_ machine: StateMachine, cluster: String) {
    (self.machine, self.cluster, table) = (machine, cluster, machine.notificationState.incidents)
    decisions = AlertDecisions(index: machine.index)
  }

  var command: Command? {
    guard !decisions.sources.isEmpty else { return nil }
    var all = decisions
    all.threads = changedThreads.sorted().compactMap { key in table.threads[key].map { (key, $0) } }
    all.states = changedStates.sorted().compactMap { table.states[$0] }
    all.checks = checks.sorted { $0.key < $1.key }.map { ($0.key, $0.value) }
    return all.command(for: machine)
  }

  mutating func decide(about next: RecordID, _ output: FailureOutput?) {
    (id, source) = (next, table.sources[next] ?? AlertSource())
    notes = AlertNotes(source.notes)
    if source.deliveries.allSatisfy({ $0.phase == .closed }) { notes.cluster = cluster }
    let (job, removal) = (machine.jobs.slot(of: id), source.facts.first { $0.kind == .removed })
    policy =
      job.flatMap(machine.notifyPolicy(of:))
      ?? (try? NotifyPolicy(decoding: removal?.details ?? []))
      ?? NotifyPolicy()
    audience = currentAudience
    source.deliveries.removeAll { [all = audience.all] in !all.contains($0.recipient) }

    let due = source.notifications(.due)
    for fact in source.facts {
      if fact.kind == .recovered {
        let lasting = fact.details.map { NotifyPolicy.Kind(rawValue: Int32($0)) }
        source.recover(with: fact.notification, lasting: lasting, at: time)
      } else if fact.kind == .begun, !due.contains(where: { $0.kind == fact.notification.kind }) {
        // The problem is already over, but its recipients must still learn of it.
        _ = announce(Array(alerts(for: [fact.notification] + due).prefix(1)), output)
      }
    }
    let current = announce(alerts(for: due), output)
    for (index, delivery) in source.deliveries.enumerated()
    where !current.contains(index) && (delivery.phase == .open || delivery.phase == .inherited) {
      (source.deliveries[index].phase, source.deliveries[index].ended) = (.lapsed, time)
    }
    for notification in source.notifications(.output) { sendOutput(notification) }
    source.deliveries.removeAll { $0.phase != .open && $0.sent == .epoch }
    store()

    if let job, due.isEmpty, machine.isRetired(job) {
      var notification = JobNotice(kind: .recovered, reason: "STOPPED")
      machine.address(&notification, from: job, nil)
      resolvePagers(with: notification)
    }
    for recipient in audience.all { sendRecovery(to: recipient, atOnce: removal != nil) }
    if let removal {
      if !removal.notification.reason.isEmpty { resolvePagers(with: removal.notification) }
      source.deliveries = []
    }
    expireDeliveries(isFailing: due.contains(where: \.isOwnFailure))
    // A problem can end without anything that triggers a check.
    if !due.isEmpty { check([id], at: time + AlertTiming.day) }
    // The job has failed again since its output was read.
    if let output, due.contains(where: { $0.isOwnFailure && $0.run != output.run }) { check([id]) }
    if !source.deliveries.contains(where: {
      $0.kind == .failed && $0.isUnresolved && $0.need != .reminder
    }) {
      if !notes.newOutput.isEmpty { notes.newOutputCount += 1 }
      notes.newOutput = ""
    }
    (source.facts, source.notes) = ([], notes.encoded)
    store()
    decisions.sources.append((id, source.decided))
  }

  // MARK: Changing the copy

  /// Stores the source, and releases the recoveries that have been waiting for it.
  mutating func store() {
    for key in table.set(source, of: id, at: time, &discarded) {
      guard var thread = table.threads[key] else { continue }
      thread.resolved = time
      set(thread, key: key)
      // The recoveries of a flapping thread wait for another day, and their timers fire before then.
      if !thread.isFlapping { check(table.heldByThread[key].subtracting([id])) }
    }
  }

  mutating func set(_ thread: AlertThread, key: UInt64) {
    if thread != table.threads[key] { changedThreads.insert(key) }
    table.set(thread, key: key, &discarded)
  }

  mutating func set(_ state: IncidentState) {
    if state != table.states[state.id.key] { changedStates.insert(state.id.key) }
    table.set(state, &discarded)
  }

  mutating func check(_ sources: some Sequence<RecordID>, at due: Instant? = nil) {
    guard due != .distantFuture else { return }
    for id in sources { checks[id] = min(checks[id] ?? .distantFuture, due ?? time) }
  }

  /// Returns a recipient's scheduled jobs that cannot run without a host. The search is bounded, because
  /// many hosts can fail together.
  mutating func jobs(of recipient: String, needing host: String) -> [String] {
    if dependents[host] == nil, dependents.count < 5 {
      let workers = machine.workers(onHost: host)
      dependents[host] = machine.jobs.order.prefix(2_000).filter { [machine] job in
        let queue = machine.jobs[version: machine.jobs[job: job].current].queue
        return machine.isInService(job) && !machine.isWatched(job: job)
          && machine.scheduleIndexes(of: job).contains { machine.schedules[$0].isActive }
          && machine.demands(ofJob: job, queue: queue).contains { machine.depends($0, on: workers) }
      }
    }
    return (dependents[host] ?? []).filter { job in
      guard machine.jobs[job: job].id != id, let policy = machine.notifyPolicy(of: job) else {
        return false
      }
      return machine.recipients(of: job, policy) { $0.includes(.didNotStart) }.contains(recipient)
    }.prefix(20).map { machine.jobs[job: $0].name }
  }
}
