import Messages
import Units

/// Detects work that is left undone although no run has failed.
extension StateMachine {
  /// How long a job may skip its work, unless it sets `success_within`.
  private static let maxSkippedTime = TimeSpan.hours(7 * 24)

  func problemsOfOmissions(of job: Int32) -> [JobProblem] {
    let (skipped, leftOut) = (
      jobs[job: job].counts.statistics.skipped, flows.leftOut[jobs[job: job].id]
    )
    guard skipped.count > 0 || !leftOut.isEmpty, isInService(job),
      !hasOnlyInactiveSchedules(job) || runsDespiteRetirement(job)
    else { return [] }
    var found: [JobProblem] = []
    let known = leftOut.filter { knows(host: $0.text) }
    // A silenced host must not hide the others.
    let unsilenced = known.last { silenceEnd(host: $0.text) == nil }
    if let host = unsilenced ?? known.last, expectsAllHosts(job) {
      found.append(
        JobProblem(
          reason: .hostLeftOut, since: host.since, count: UInt64(known.count), host: host.text))
    }
    if skipped.count > 0 {
      let own = jobs[version: jobs[job: job].current].definition.policy.notify?.successWithin
      // With `success_within`, the problem begins together with the alert that it explains.
      let expected = max(
        notificationState.watches[jobs[job: job].id].expectedSince,
        jobs[job: job].counts.statistics.lastSuccess.time)
      let (since, limit) = own.map { (expected, $0) } ?? (skipped.since, Self.maxSkippedTime)
      found.append(
        JobProblem(
          reason: .workSkipped, since: since, begins: since + limit,
          execution: skipped.last.execution, count: skipped.count, limit: limit))
    }
    return found
  }

  /// The watchdog reports such a job, unless it was stopped permanently.
  private func hasOnlyInactiveSchedules(_ job: Int32) -> Bool {
    let ids = jobs[job: job].schedules
    return (1...1_000).contains(ids.count)
      && !ids.contains { schedules.index(of: $0).map { schedules[$0].isActive } ?? false }
  }

  /// Returns the name of the working job that an import has replaced with this job, as long as nobody
  /// has enabled or disabled the replacement.
  func jobReplacedByImport(_ job: Int32) -> String? {
    let current = jobs[job: job].current
    guard jobs[version: current].definition.policy.isImported,
      !jobs[version: current].definition.isEnabled, jobs[job: job].disableRecord == nil
    else { return nil }
    let prefix = "@replaces=".utf8
    return jobs[version: current].definition.message.importRecord.utf8
      .split(separator: UInt8(ascii: " ")).first { $0.starts(with: prefix) }
      .map { String(decoding: $0.dropFirst(prefix.count).prefix(256), as: UTF8.self) }
  }

  // MARK: Hosts that fleet runs leave out

  /// A job with `seen_within` 0 asks for the hosts that happen to be online, and for no others.
  private func expectsAllHosts(_ job: Int32) -> Bool {
    let target = jobs[version: jobs[job: job].current].definition.policy.flow?.value.target
    return target?.mode == .all && target?.hostAge != .zero && !isOneOff(job: job)
  }

  /// Updates the job's left-out hosts when a fleet run has selected its members.
  mutating func noteSelectedHosts(
    _ members: [FlowMember], of slot: Int32, _ source: Flow.Source, _ output: inout ApplyOutput
  ) {
    let live = executions[slot]
    guard version.follows(settled: .omittedWork), expectsAllHosts(live.job) else { return }
    // A requeue keeps its completed hosts as members, but does not run on them.
    let covered = Set(members.filter { !$0.hasCompleted }.map { Bytes($0.name.utf8) })
    var leftOut = flows.leftOut[jobs[job: live.job].id].filter { !covered.contains($0.name) }
    let target = fixedDefinition(of: slot).options?.target ?? Target()
    if target.mode == .all, target.hostAge > .zero, source.options.plan.isEmpty {
      // No run of this job can have included a host that left before this time.
      let start = jobs[job: live.job].created - target.hostAge
      let missing = knownHosts(thatLeft: hostSearch(of: slot), unlistedAfter: start).subtracting(
        covered)
      if live.placement?.required == nil {
        leftOut.removeAll { !missing.contains($0.name) }
      } else if live.options.isChild {
        // A step's placement applies to every run, so no run would cover a host that has returned
        // with other labels.
        leftOut.removeAll {
          flows.departed[$0.text].isEmpty && hosts.added[$0.text]?.status.awaySince == nil
        }
      }
      leftOut += missing.subtracting(leftOut.map(\.name))
        .sorted { $0.lexicographicallyPrecedes($1) }
        .prefix(LeftOutHosts.maxPerJob - leftOut.count)
        .map { LeftOutHosts.Host(name: $0, since: time) }
    }
    if flows.leftOut.set(leftOut, of: jobs[job: live.job].id, &output) {
      checkSoon(live.job, &output)
    }
  }

  mutating func forgetLeftOut(host: String, _ output: inout ApplyOutput) {
    let name = Bytes(host.utf8)
    for id in flows.leftOut.jobs(without: name) {
      let others = flows.leftOut[id].filter { $0.name != name }
      flows.leftOut.set(others, of: id, &output)
      if let job = jobs.slot(of: id) { checkSoon(job, &output) }
    }
  }
}
