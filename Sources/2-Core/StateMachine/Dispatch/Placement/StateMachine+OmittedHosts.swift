import Definitions
package import Messages
package import Units

/// Finds the known hosts that a run on all hosts leaves out, although its selectors match them.
extension StateMachine {
  /// - Parameter members: the hosts that the run has selected.
  package func omittedHosts(_ search: HostSearch, _ target: Target, besides members: [FlowMember])
    -> [OmittedHosts]
  {
    guard version.follows(settled: .namedOmissions), target.mode == .all else { return [] }
    let kind = jobs.kindName(search.version, search.queue, search.placement)
    var reasons: [Bytes: OmittedHosts.Reason] = [:]
    func matches(_ worker: SessionState) -> Bool {
      permits(hostOf: worker, in: kind.module)
        && kind.requirements?.selectors.allSatisfy { $0.matches(worker) } ?? true
    }
    // The process of a library is not a machine that a run could be expected to reach.
    let present = sessions.candidates(for: kind.requirements).map { sessions[$0] }.filter {
      !$0.capabilities.bootId.isEmpty && !$0.runsOnlyLaunchers && !$0.isLeaving
    }
    let departed = flows.departed.sessions(leftAfter: .epoch).filter {
      hosts[$0.hostLabel]?.listing != nil
    }
    for worker in present + departed where matches(worker) {
      reasons[Bytes(worker.hostLabel.utf8)] = .unsuitable
    }
    let (wide, policy) = (kind.onEveryHost, jobs[version: search.version].definition.policy)
    for host in addedHosts(selectedBy: wide) where permits(hostOf: host.identity, in: kind.module) {
      let needsKey =
        !policy.reachesSSHHosts && isEligible(host.identity, wide, version: search.version)
      reasons[Bytes(host.name.utf8)] = needsKey ? .sshHost : .unsuitable
    }
    for name in knownHosts(thatLeft: search, unlistedAfter: time) { reasons[name] = .absent }
    for member in members { reasons[Bytes(member.name.utf8)] = nil }
    return [OmittedHosts.Reason.absent, .sshHost, .unsuitable].compactMap { reason in
      OmittedHosts(reason, reasons.filter { $0.value == reason }.map(\.key))
    }
  }
}

extension OmittedHosts {
  /// Returns nil if there are no names.
  package init?(_ reason: Reason, _ names: [Bytes]) {
    guard !names.isEmpty else { return nil }
    let first = names.sorted { $0.lexicographicallyPrecedes($1) }.prefix(
      StateMachine.maxNamesPerHost)
    self.init(
      reason: reason, hosts: first.map { String(decoding: $0, as: UTF8.self) },
      hostCount: UInt32(clamping: names.count))
  }
}

extension [OmittedHosts] {
  func write(to record: inout RecordWriter) {
    record.number(count)
    for group in self { record.blob(group.encoded()) }
  }

  init(from record: inout RecordReader) {
    self = (0..<record.items()).compactMap { _ in try? OmittedHosts(decoding: record.blob()) }
  }
}
