import Definitions
import Messages
import Queries
public import StateMachine
import Units

/// A problem that one round of checks has seen.
struct FindingObservation {
  var finding: ClusterFinding
  /// When the problem began, if the state records that.
  var since: Instant?
}

extension StateMachine {
  /// Whether anybody is notified of the cluster's own problems.
  public var hasOperators: Bool { notificationState.coversAllJobs }

  /// The operators' email addresses and webhook channels.
  public var operatorRecipients: [String] { notificationState.operators }

  /// Whether `ClusterMonitor` has anything to propose.
  public var recordsFindings: Bool { hasOperators || !openFindings.isEmpty }

  /// The names of the jobs whose alerts reach nobody. O(jobs).
  public var jobsWithoutRecipients: [String] {
    jobs.order.filter { job in
      let definition = jobs[version: jobs[job: job].current].definition
      return isInService(job) && definition.policy.notify?.to.isEmpty != false
        && !notificationState.isSubscribed(to: definition.module)
    }.map { jobs[job: $0].name }
  }

  /// Returns the problems of the nodes, followed by those that the state shows. It visits no job.
  func observations(adding observed: [ClusterFinding], at now: Instant) -> [FindingObservation] {
    let report = alerts(at: now, omitJobs: true)
    var found = observed.map { FindingObservation(finding: $0) }
    func add(
      _ check: String, _ subject: String, _ alert: Alert, isSevere: Bool = false,
      since: Instant? = nil
    ) {
      let finding = ClusterFinding(
        check: check, subject: subject, isSevere: isSevere,
        message: (alert.subject.isEmpty ? "" : "\(alert.subject): ") + alert.message,
        nextStep: alert.nextStep)
      found.append(FindingObservation(finding: finding, since: since))
    }
    for host in report.hosts {
      add("hosts", host.name, report.alert(about: host), since: host.since)
    }
    for consumer in report.consumers {
      add("consumers", consumer.name, report.alert(about: consumer))
    }
    for letters in report.deadLetters {
      add(
        "dead-letters", letters.consumer, report.alert(about: letters),
        isSevere: letters.expired > 0)
      found[found.count - 1].finding.lastLoss = letters.lastLoss
    }
    for token in report.tokens {
      add("tokens", token.id, report.alert(about: token), isSevere: token.end - now <= .hours(24))
    }
    for author in report.authors {
      add("authors", author.name, report.alert(about: author), since: author.since)
    }
    for freeze in freezes.all where freeze.ended == freeze.until && !freeze.makesUp {
      if let alert = alert(aboutRunsSkippedBy: freeze, at: now) {
        add("skipped", freeze.id.text, alert)
      }
    }
    if let alert = report.buckets.first { add("bucket", "", alert) }
    let failing = failingRecipients(since: now - .minutes(5))
    let isSevere = notificationState.operators.allSatisfy(failing.contains)
    let routes = Dictionary(grouping: report.recipients) { notificationState.route(to: $0.name) }
    for (route, recipients) in routes.sorted(by: { $0.key < $1.key }) {
      var alert = report.alert(about: recipients[0])
      if recipients.count > 1 { alert.subject += " and \(recipients.count - 1) more" }
      add("notices", route, alert, isSevere: isSevere, since: recipients[0].since)
    }
    if !notificationState.settings.heartbeatError.isEmpty {
      let alert = Alert(
        message:
          "The heartbeat is not being delivered: \(notificationState.settings.heartbeatError)",
        nextStep: "Check the heartbeat URL with 'clusterctl notification setup'.")
      add("heartbeat", "", alert)
    }
    let isExplained = observed.contains {
      $0.isSevere && ["disk", "clock", "time"].contains($0.check)
    }
    if !isExplained, areSchedulesStalled(at: now) {
      let alert = Alert(
        message: "Schedules are not firing at their scheduled times.",
        nextStep: "Run 'clusterctl doctor', and check the leader's log.")
      add("schedules", "", alert, isSevere: true)
    }
    return found
  }

  /// Nobody is offered the missed runs of a freeze that ends by itself. That matters for the jobs that
  /// will not run again within a day.
  private func alert(aboutRunsSkippedBy freeze: FreezeState, at now: Instant) -> Alert? {
    guard freeze.leftOut > 0, now - freeze.end < AlertTiming.week * 6 else { return nil }
    let owed = schedules.schedules.indices.filter { index in
      // A schedule that needs each time reports those that it owes by itself.
      guard schedules[index].isActive, schedules[index].catchUp != .none,
        !schedules[index].needsEachTime, let run = missedRuns(of: index, in: freeze).last
      else { return false }
      return schedules[index].decided == run.due
        && schedules[index].next ?? .epoch > run.due + .hours(25)
    }
    .map { schedules[$0] }
    guard !owed.isEmpty else { return nil }
    let start = "Start the skipped runs with 'clusterctl unfreeze \(freeze.id.text) --run-missed'"
    let names = owed.prefix(5).map { jobs.directory.target(of: $0.job).name }.joined(
      separator: ", ")
    let more = owed.count > 5 ? " and \(owed.count - 5) more" : ""
    return Alert(
      message: "The freeze has skipped a run of these jobs, which run rarely: \(names)\(more).",
      nextStep: start + ", or acknowledge this incident.")
  }
}
