import Definitions
import Messages
import StateMachine
import Units

/// Warns when the hosts that a job reaches, or what it does there, may differ from what its author means.
extension StateMachine {
  func selectionWarnings(ofJob job: Int32) -> [Warning] {
    let current = jobs[job: job].current
    let target = jobs[version: current].definition.policy.flow?.value.target ?? Target()
    guard !jobs[job: job].isDeleting,
      target.mode == .all
        || !hosts.added.all.isEmpty
          && jobs[version: current].requirements?.isEmpty(at: version) == false
    else { return [] }
    let search = HostSearch(version: current, queue: jobs[version: current].queue)
    let (message, kinds) = (
      jobs[version: current].definition.message, demands(ofJob: job).map(\.kind)
    )
    var omitted = omittedBySelectors(kinds)
    if target.mode == .all {
      omitted = omittedHosts(search, target, besides: hostMembers(for: search, target, after: []))
    }
    // The author has chosen these omissions.
    omitted.removeAll {
      $0.reason == .sshHost && message.sshHosts != nil
        || $0.reason == .absent && target.seenWithin != nil
    }
    var warnings = omitted.map {
      Warning(code: .hostsOmitted, subjects: $0.hosts, message: $0.inWords)
    }
    if target.mode == .all { warnings += unsuitableWarning(search, kinds) }
    if message.runsCommands, message.user.isEmpty { warnings += accountWarning(kinds) }
    return warnings + groupWarnings(kinds)
  }

  /// Returns the added hosts that could run a part, but that its selector does not ask for.
  private func omittedBySelectors(_ kinds: [ReadyIndex.KindName]) -> [OmittedHosts] {
    let names = kinds.filter {
      $0.requirements?.selectors.isEmpty == false && $0.requirements?.selectsAddedHosts == false
    }.map(\.onEveryHost).flatMap { kind in
      addedHosts(for: kind).filter { mayRun(kind, on: $0.identity) }.map { Bytes($0.name.utf8) }
    }
    return OmittedHosts(.sshHost, Array(Set(names))).map { [$0] } ?? []
  }

  private func unsuitableWarning(_ search: HostSearch, _ kinds: [ReadyIndex.KindName]) -> [Warning]
  {
    let all = unsuitableHosts(search)
    guard let first = all.first else { return [] }
    let gap = kinds.lazy.compactMap { $0.requirements?.gap(of: first.identity, at: version) }
      .first { $0 != .labels }
    let cause =
      hasOwnWorker(host: first.name)
      ? "has no worker that can run it"
      : gap.map(Rendering.words(forAddedHost:)) ?? "may not run it"
    let others = all.count > 1 ? " and \(all.count - 1) more" : ""
    let text = "the job will fail on host '\(first.name)'\(others), because that host \(cause)"
    let names = all.prefix(Self.maxNamesPerHost).map(\.name)
    return [Warning(code: .hostsDiffer, subjects: names, message: text)]
  }

  /// A host's worker runs commands as its own user, and not as the account of the host's connection.
  private func accountWarning(_ kinds: [ReadyIndex.KindName]) -> [Warning] {
    for host in hosts.added.all where hasOwnWorker(host: host.name) {
      let usual = host.connection.usualAccount
      guard !usual.isEmpty, let worker = workers(onHost: host.name).last,
        let own = worker.capabilities.users.first, own != usual,
        kinds.contains(where: {
          $0.requirements?.selectors.isEmpty == false && mayRun($0, on: worker)
            && keptAccount(on: worker, for: $0) == nil
        })
      else { continue }
      let text = """
        host '\(host.name)' has a worker, so commands run there as '\(own)' and not as '\(usual)', \
        which its SSH connection names: set the job's user to choose one account for all hosts
        """
      return [Warning(.hostsDiffer, about: host.name, message: text)]
    }
    return []
  }

  func anyHostHas(label key: String) -> Bool {
    hosts.added.all.contains { !$0.definition.labels.value(of: key).isEmpty }
      || sessions.sessions.contains { !$0.labels.value(of: key).isEmpty }
  }

  /// An exclusion of a renamed or misspelt group would silently exclude nothing.
  func groupWarnings(_ kinds: [ReadyIndex.KindName]) -> [Warning] {
    let keys = kinds.flatMap { $0.requirements?.selectors.flatMap(\.keys) ?? [] }
    return Set(keys.filter { $0.hasPrefix("group.") }).sorted().filter { !anyHostHas(label: $0) }
      .map {
        let text = "no host has the label '\($0)', so that term neither selects nor excludes a host"
        return Warning(code: .hostsDiffer, message: text)
      }
  }
}
