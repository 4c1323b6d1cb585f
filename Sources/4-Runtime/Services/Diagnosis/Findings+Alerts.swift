internal import Messages
internal import Node
internal import Queries
internal import StateMachine

/// Reports the cluster's alerts. They are only warnings, because scripts treat exit status 1 as a
/// problem with the nodes.
extension Findings {
  var jobs: Finding? {
    guard let report = facts.alerts else { return nil }
    // A pause is deliberate. Paused jobs are the least urgent, so they come last.
    let paused = report.jobs.unhealthy.filter { $0.health.reason == .paused }.map(\.name)
    let unhealthy = report.jobs.unhealthy.filter { $0.health.reason != .paused }
    let mention = paused.isEmpty ? "" : "; paused with runs waiting: \(Findings.list(paused))"
    guard let first = unhealthy.first else {
      let count = report.jobs.healthy
      return .good("\(count) healthy \(count == 1 ? "job" : "jobs")\(mention)")
    }
    func state(_ job: HealthReport.UnhealthyJob) -> String {
      job.health.state.protoName?.lowercased() ?? "unhealthy"
    }
    return warning(
      "job '\(first.name)' is \(state(first)): \(first.health.message)", first.health.nextStep,
      others: unhealthy.dropFirst().map { "\($0.name) (\(state($0)))" }, "Also unhealthy")
  }

  var hosts: Finding? {
    warning(about: .absentHost, facts.alerts?.hosts.map(\.name), "Also away")
  }

  var consumers: Finding? {
    warning(about: .laggingConsumer, facts.alerts?.consumers.map(\.name), "Also lagging")
  }

  var deadLetters: Finding? {
    warning(
      about: .deadLetters, facts.alerts?.deadLetters.map(\.consumer), "Also with dead letters")
  }

  var authors: Finding? {
    warning(about: .lockedOutAuthor, facts.alerts?.authors.map(\.name), "Also locked out")
  }

  var bucket: Finding? {
    warning(about: .failingLogBucket, facts.alerts?.buckets.map(\.subject), "Also failing")
  }

  /// Returns the members that reach the bucket and are fit to lead, unless the leader reaches it too.
  static func standIns(for leader: String, in survey: [DiagnoseResponse]) -> Set<String> {
    let reaching = Set(survey.filter { $0.check == "bucket" && $0.verdict == .good }.map(\.node))
    let needed = ["member", "clock", "lag", "progress", "disk", "keyfile", "restart"]
    let unfit = survey.filter { needed.contains($0.check) && $0.verdict != .good }.map(\.node)
    return reaching.contains(leader) ? [] : reaching.subtracting(unfit)
  }

  var tokens: Finding? {
    warning(about: .expiringToken, facts.alerts?.tokens.map(\.principal), "Also expiring")
  }

  /// Returns nil unless a worker has told the leader that it cannot start attempts.
  var starts: Finding? {
    let problems = facts.leaderWarnings.filter { $0.code == .workerFailed }.map(\.message)
    guard !problems.isEmpty else { return nil }
    return .bad(
      problems.joined(separator: "; "),
      "fix the cause, and the worker resumes by itself; 'clusterctl worker list' shows all workers")
  }

  var restart: Finding? {
    let remedy = "run 'clusterctl member drain \(facts.name) --undo', unless you will restart it"
    return facts.awaitsRestart ? .warning("the node is drained for a restart", remedy) : nil
  }

  /// Returns nil if the node has no built-in worker, or if that worker passed all of its startup
  /// tests.
  var trial: Finding? {
    if let failure = facts.trial.failure {
      return .bad(
        "the node's worker is not accepting jobs: \(failure)",
        """
        fix the cause, and the worker will start within five seconds; or restart the node with \
        --workers 0
        """
      )
    }
    guard !facts.trial.timedOut.isEmpty else { return nil }
    return .warning(
      "a startup test timed out, so the node's worker runs jobs without this protection: "
        + facts.trial.timedOut.joined(separator: "; "),
      """
      check for a hung file system or an overloaded host, then restart the node to repeat the \
      test
      """
    )
  }

  private func warning(about kind: Alert.Kind, _ subjects: [String]?, _ label: String) -> Finding? {
    guard let first = facts.alerts?.alerts(of: kind).first, let subjects else { return nil }
    return warning(
      "\(first.subject): \(first.message)", first.nextStep, others: Array(subjects.dropFirst()),
      label)
  }

  /// Explains the first alert and only names the others, because a check has a single finding.
  private func warning(_ text: String, _ nextStep: String, others: [String], _ label: String)
    -> Finding
  {
    guard !others.isEmpty else { return .warning(text, nextStep) }
    return .warning(
      "\(text) \(label): \(Findings.list(others)).",
      "\(nextStep) For the others, see 'clusterctl status'.")
  }
}
