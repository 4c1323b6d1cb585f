import Definitions
import Messages
import Units

/// Records work that is left undone although no run has failed.
extension StateMachine {
  /// Returns the name of the working job that an import has replaced with this job, as long as nobody
  /// has enabled or disabled the replacement.
  package func jobReplacedByImport(_ job: Int32) -> String? {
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
  package func expectsAllHosts(_ job: Int32) -> Bool {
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
