import Definitions
package import Messages
package import Units

/// Selects the hosts of a fleet run, and runs them in waves.
extension StateMachine {
  /// How often a wave checks its hosts. It polls because a host can be away for many reasons: its
  /// session, a drain, permissions or capabilities.
  static func hostCheckInterval(for target: Target) -> TimeSpan {
    min(.seconds(5), max(target.hostWait, .seconds(1)))
  }

  private struct TargetHost {
    var name: Bytes
    var isAway = true
    /// Whether the host has been away for so long that the run does not wait for it.
    var isAbsent = false
    var isPreferred = false
    var leases = 0
  }

  /// The work that the hosts of a fleet run must be able to do.
  package struct HostSearch {
    package var version: Int32
    package var queue: Int32
    package var placement: PlacementRule?
    /// False if the search is for the hosts that could run a part without a target.
    package var isFleet = true

    package init(
      version: Int32, queue: Int32, placement: PlacementRule? = nil, isFleet: Bool = true
    ) {
      self.version = version
      self.queue = queue
      self.placement = placement
      self.isFleet = isFleet
    }
  }

  /// Returns the work that a search is for. Unnamed added hosts are included only if all the work that
  /// would run there consists of commands.
  func kind(of search: HostSearch) -> ReadyIndex.KindName {
    var kind = jobs.kindName(search.version, search.queue, search.placement)
    kind.selectsEveryWorker = search.isFleet
    guard search.isFleet, case let wide = onManyHosts(kind, of: search.version), wide != kind
    else { return kind }
    let steps = jobs[version: search.version].definition.steps
    let runsCommands = steps.allSatisfy { step in
      !step.runsJob || !step.on.isEmpty
        || demands(of: search.version, in: search.queue, search.placement, onlyStep: step.name)
          .allSatisfy { $0.kind.requirements?.isCommand == true }
    }
    return runsCommands ? wide : kind
  }

  func hostSearch(of slot: Int32) -> HostSearch {
    let live = executions[slot]
    guard version.follows(settled: .fixedRuns) else {
      return HostSearch(
        version: jobs[job: live.job].current, queue: live.queue, placement: live.placement)
    }
    let fixed = fixedDefinition(of: slot)
    return HostSearch(
      version: fixed.version, queue: live.queue,
      placement: PlacementRule(live.placement, fixedTo: fixed.placement))
  }

  /// Returns one member per host, or none if there are too few hosts. Hosts that are away come
  /// last, so that they do not delay the others.
  package func hostMembers(for search: HostSearch, _ target: Target, after earlier: [FlowMember])
    -> [FlowMember]
  {
    let before = Dictionary(earlier.map { (Bytes($0.name.utf8), $0) }) { first, _ in first }
    let kept = earlier.filter(\.hasCompleted).map(\.repeated) + earlier.filter(\.isLeftOut)
    let known = matchingHosts(search, target)
    var hosts = known.values.filter {
      before[$0.name].map { $0.hasCompleted || $0.isLeftOut } != true
    }
    if target.mode == .count, !earlier.resumesHosts {
      let wanted = max(0, Int(target.count) - kept.count)
      guard hosts.count >= wanted else { return [] }
      func rank(_ host: TargetHost) -> (Int, Int, Int, Int) {
        (
          host.isAway ? 1 : 0, before[host.name] == nil ? 1 : 0, host.isPreferred ? 0 : 1,
          host.leases
        )
      }
      hosts.sort {
        rank($0) == rank($1) ? $0.name.lexicographicallyPrecedes($1.name) : rank($0) < rank($1)
      }
      hosts.removeLast(hosts.count - wanted)
    } else if !earlier.isEmpty {
      // A requeue keeps all unfinished hosts, so that it cannot report success for a host that the
      // cluster has merely forgotten.
      hosts = before.filter { !$0.value.hasCompleted && !$0.value.isLeftOut }.map {
        known[$0.key] ?? TargetHost(name: $0.key)
      }
    }
    hosts.sort { $0.isAway == $1.isAway ? $0.name.lexicographicallyPrecedes($1.name) : $1.isAway }
    let job = jobs[job: jobs[version: search.version].job].name
    return kept
      + hosts.enumerated().map { index, host in
        let awaySince = host.isAbsent ? FlowMember.longAgo : host.isAway ? time : .epoch
        return FlowMember(
          kind: .hosts, name: String(decoding: host.name, as: UTF8.self), job: job,
          wave: target.wave(ofHost: index, among: kept.count + hosts.count),
          awaySince: awaySince, inner: before[host.name]?.inner ?? [])
      }
  }

  /// Returns whether a worker makes its host eligible. If all of a job's steps run other jobs, only
  /// the placement counts, because those jobs may need different workers of the host.
  func isEligible(_ session: SessionState, _ kind: ReadyIndex.KindName, version: Int32)
    -> Bool
  {
    if let flow = jobs[version: version].definition.policy.flow?.value, !flow.steps.isEmpty,
      !flow.hasCommands, self.version.follows(settled: .stepsOnHosts)
    {
      return kind.requirements?.selectors.allSatisfy { $0.matches(session) } ?? true
        && permits(hostOf: session, in: kind.module)
    }
    return mayRun(kind, on: session)
  }

  private func matchingHosts(_ search: HostSearch, _ target: Target) -> [Bytes: TargetHost] {
    let kind = kind(of: search)
    var hosts: [Bytes: TargetHost] = [:]
    func add(_ session: SessionState, isAway: Bool) {
      let name = Bytes(session.hostLabel.utf8)
      guard !name.isEmpty, isEligible(session, kind, version: search.version) else { return }
      if isAway, session.isEphemeral, version.follows(settled: .disposableWorkers) { return }
      var host = hosts[name] ?? TargetHost(name: name)
      host.isAway = host.isAway && isAway
      host.isPreferred = host.isPreferred || kind.requirements?.preferred?.matches(session) == true
      if !session.isStandIn { host.leases += session.leases.count }
      hosts[name] = host
    }
    for index in sessions.candidates(for: kind.requirements) {
      add(sessions[index], isAway: !sessions[index].takesWork)
    }
    for session in standIns(for: kind)
    where session.silentSince ?? .distantFuture > time - target.hostAge {
      add(session, isAway: !session.takesWork)
    }
    for session in flows.departed.sessions(leftAfter: time - target.hostAge) {
      add(session, isAway: true)
    }
    guard target.mode == .all else { return hosts }
    for name in unsuitableHosts(search).map({ Bytes($0.name.utf8) }) {
      hosts[name] = TargetHost(name: name)
    }
    // A one-off command causes no alert about the hosts that it omits, so it fails there instead.
    if target.seenWithin == nil, search.isFleet, version.follows(settled: .namedOmissions),
      isOneOff(job: jobs[version: search.version].job)
    {
      for name in knownHosts(thatLeft: search, unlistedAfter: time) where hosts[name] == nil {
        hosts[name] = TargetHost(name: name, isAbsent: true)
      }
    }
    return hosts
  }

  /// Returns the added hosts that the selectors ask for, but that cannot do the work. A run on all hosts
  /// fails there, because it would otherwise report success for a host that it has left out.
  package func unsuitableHosts(_ search: HostSearch) -> [AddedHost] {
    guard !hosts.added.all.isEmpty,
      case let kind = jobs.kindName(search.version, search.queue, search.placement),
      let requirements = kind.requirements, requirements.namesHosts
    else { return [] }
    return hosts.added.all.filter { host in
      ([host.identity] + workers(onHost: host.name).suffix(hasOwnWorker(host: host.name) ? 1 : 0))
        .allSatisfy { worker in requirements.selectors.allSatisfy { $0.matches(worker) } }
        && (permits(JobEffect(.host, host.name), in: kind.module)
          || requirements.selectors.contains { $0.namedHosts.contains(host.name) })
        && !hasLeftGroups(host, of: requirements.selectors)
        && isUnsuitable(host.name, kind, version: search.version)
    }
  }

  /// Whether an added host cannot do the work, even when it is reachable.
  private func isUnsuitable(_ host: String, _ kind: ReadyIndex.KindName, version: Int32) -> Bool {
    guard hosts.added[host] != nil else { return false }
    // A worker declares no features while it starts.
    guard
      !hasOwnWorker(host: host)
        || self.version.follows(settled: .namedOmissions)
          && workers(onHost: host).allSatisfy({ !$0.capabilities.features.isEmpty })
    else { return false }
    return !hasWorker(onHost: host, for: kind, version: version)
  }

  /// Returns whether a host has a worker for the work, even one that is away or draining.
  func hasWorker(onHost host: String, for kind: ReadyIndex.KindName, version: Int32) -> Bool {
    let own = sessions(onHost: host).map { sessions[$0] } + flows.departed[host]
    return (own + addedHosts(for: kind, named: host).map(\.identity)).contains {
      isEligible($0, kind, version: version)
    }
  }

  /// Returns the known hosts from which a suitable worker has left. An unlisted host counts only if
  /// it left after `start`, and has not declared itself ephemeral.
  func knownHosts(thatLeft search: HostSearch, unlistedAfter start: Instant) -> Set<Bytes> {
    let kind = kind(of: search)
    let known =
      flows.departed.sessions(leftAfter: .epoch).filter { hosts[$0.hostLabel]?.listing != nil }
      + flows.departed.sessions(leftAfter: start).filter {
        !$0.isEphemeral && !$0.hostLabel.isEmpty
      }
    let away = addedHosts(for: kind).filter { $0.status.awaySince != nil }.map(\.identity)
    let suitable = (known + away).filter { isEligible($0, kind, version: search.version) }
    return Set(suitable.map { Bytes($0.hostLabel.utf8) })
  }

  mutating func advanceWaves(
    _ slot: Int32, _ target: Target, failures: Int, _ budget: inout Int, _ output: inout ApplyOutput
  ) {
    let id = executions[slot].id
    guard let wave = dueWave(slot, target, failures: failures, &output) else { return }
    watchHosts(of: id, target, &budget, &output)
    guard mayWork(budget) else { return }
    start(
      memberIndexes(in: id) { $0.status == .planned && $0.wave == wave }, of: id, &budget, &output)
  }

  /// Returns the wave whose hosts may run now. Returns nil during a pause, or after stopping the run
  /// because of its failures.
  mutating func dueWave(
    _ slot: Int32, _ target: Target, failures: Int, _ output: inout ApplyOutput
  ) -> Int? {
    let id = executions[slot].id
    guard let wave = flows[id]?.members.first(where: { !$0.isOver })?.wave else { return nil }
    if flows[id]?.progress.wave != wave {
      let hasCanaryFailed = target.canary > 0 && flows[id]?.progress.wave == 1 && failures > 0
      let limit = max(target.stopAfter, version.follows(.wavesStopByDefault) ? 1 : 0)
      if hasCanaryFailed || limit > 0 && failures >= limit {
        finish(slot, .failed, reason: FlowReason.stopped, &output)
        return nil
      }
      let start = wave == 1 ? time : time + target.pause
      flows.update(id, &output) { ($0.wave, $0.waveStart) = (wave, start) }
    }
    guard let start = flows[id]?.progress.waveStart else { return nil }
    if start <= time { return wave }
    flows.wake(id, at: start, &output)
    return nil
  }

  /// Checks the hosts of a fleet run if that is due, and wakes the run for the next check.
  mutating func watchHosts(
    of id: RecordID, _ target: Target, _ budget: inout Int, _ output: inout ApplyOutput
  ) {
    guard var check = flows[id]?.progress.hostCheck else { return }
    if check <= time || mustYieldToNextRun(id, target) {
      checkHosts(of: id, target, &budget, &output)
      guard mayWork(budget) else { return }
      check = time + StateMachine.hostCheckInterval(for: target)
      flows.update(id, &output) { $0.hostCheck = check }
    }
    flows.wake(id, at: check, &output)
  }

  package func isHostAway(of child: RecordID) -> Bool {
    // After a restore, workers need time to reconnect.
    guard heldSince == nil, let slot = executions.slot(of: child),
      executions[slot].phase == .waiting
    else { return false }
    if let kind = flows[child]?.source.kind, kind != .children {
      // Once the steps of a host have begun, each of them waits for the host separately.
      guard flows[child]?.source.isHostRun == true, !hasBegunFlow(child) else { return false }
      let kind = Admission.kind(of: slot, in: self)
      return !workers(for: kind).contains {
        $0.takesWork && isEligible($0, kind, version: executions[slot].version)
      }
    }
    var work = 0
    return !Admission.hasWorker(for: slot, in: self, work: &work)
  }

  /// Returns whether an execution could not start even if its host were present. The wait for the
  /// host does not count during that time.
  private func isHeldBack(_ slot: Int32) -> Bool {
    guard version.follows(settled: .pausesStopFlows) else { return false }
    let reason = Admission.waitReason(of: slot, in: self)
    return reason?.stopsFlows == true && reason != .notBefore
      || executions[slot].blocks.contains(.approval)
  }

  /// Returns whether a scheduled fleet run only waits for hosts that are away, and would keep the other
  /// hosts from their next run. A wait that the job has chosen is never cut short.
  private func mustYieldToNextRun(_ id: RecordID, _ target: Target) -> Bool {
    guard version.follows(settled: .shortHostWaits), target.waitForHost == nil,
      let flow = flows[id], flow.source.kind == .hosts,
      let run = parentExecution(of: flow.source.top), run.role.isRegular,
      let schedule = schedules.index(of: run.schedule).map({ schedules[$0] }), schedule.isActive,
      schedule.overlap != .allow, let next = schedule.next,
      next <= time + Self.hostCheckInterval(for: target) * 2
    else { return false }
    return flow.members.contains(where: \.isOver)
      && flow.members.allSatisfy { $0.isOver || $0.awaySince != .epoch }
  }

  /// Ends the members, at any depth, that have waited too long for their host.
  private mutating func checkHosts(
    of id: RecordID, _ target: Target, host: String = "", isCleanup: Bool = false,
    _ budget: inout Int, _ output: inout ApplyOutput
  ) {
    let hostWait = mustYieldToNextRun(id, target) ? .zero : target.hostWait
    for index in memberIndexes(in: id, where: { $0.status == .open }) where mayWork(budget) {
      guard let member = flows[id]?.members[index] else { continue }
      let host = member.kind == .hosts ? member.name : host
      let isCleanup = isCleanup || member.rule.isCleanup
      guard let slot = executions.slot(of: member.execution) else {
        // The member has ended, but its cleanup steps may be waiting for the host.
        if flows[member.execution]?.source.endedParent != nil {
          checkHosts(
            of: member.execution, target, host: host, isCleanup: isCleanup, &budget, &output)
        }
        continue
      }
      guard member.kind == .hosts || executions[slot].options.flow?.staysOnHost == true else {
        continue
      }
      if flows[member.execution]?.source.kind ?? .children != .children {
        checkHosts(of: member.execution, target, host: host, isCleanup: isCleanup, &budget, &output)
      }
      let limit = target.waitForHost == nil ? nil : target.hostWait
      let wait = isCleanup ? cleanupWait(for: host, limit: limit) : hostWait
      checkHost(host, of: member, slot, wait: wait, &budget, &output)
    }
  }

  /// Ends a member whose host is unsuitable, or has been away for at least `wait`.
  mutating func checkHost(
    _ host: String, of member: FlowMember, _ slot: Int32, wait: TimeSpan?, _ budget: inout Int,
    _ output: inout ApplyOutput
  ) {
    let isAway = isHostAway(of: member.execution)
    if !isAway, flows[member.execution]?.source.isHostRun == true, !hasBegunFlow(member.execution) {
      flows.wake(member.execution, at: time, &output)
    }
    let isHeld = member.kind != .hosts && hosts.maintenance[host] != nil
    // A forgotten host will not return, and the wait would hold up the job's next run on all the others.
    let isForgotten =
      isAway && member.kind == .hosts && version.follows(settled: .shortHostWaits)
      && !knows(host: host)
    let wait = isForgotten ? .zero : wait
    if isAway, member.kind == .hosts,
      isUnsuitable(host, Admission.kind(of: slot, in: self), version: executions[slot].version)
    {
      budget -= 1
      finish(slot, .expired, reason: FlowReason.hostUnsuitable, &output)
    } else if hasWaited(isHeld ? nil : wait, slot, isAway: isAway, &budget, &output) {
      finish(slot, .expired, reason: FlowReason.hostAway, &output)
    }
  }

  /// Records whether a part's host is away, and returns whether it has been away for at least `wait`.
  mutating func hasWaited(
    _ wait: TimeSpan?, _ slot: Int32, isAway: Bool, _ budget: inout Int, _ output: inout ApplyOutput
  ) -> Bool {
    guard let options = executions[slot].options.flow, let index = options.memberIndex,
      let before = flows[options.parent]?.members[index].awaySince
    else { return false }
    let since = !isAway ? .epoch : before == .epoch || isHeldBack(slot) ? time : before
    let isOver = since != .epoch && wait.map { since + $0 <= time } == true && !isHeldBack(slot)
    if isOver || since != before { budget -= 1 }
    if !isOver, since != before {
      flows.update(member: index, of: options.parent, &output) { $0.awaySince = since }
    }
    return isOver
  }
}

extension PlacementRule {
  /// Returns a rule that selects the workers on `host` that also match `rule`. A host may have
  /// several workers, of which `rule` selects only some.
  static func on(host: String, worker: String = "", within rule: PlacementRule?) -> PlacementRule? {
    guard let own = on(host: host, worker: worker), let required = rule?.required?.text else {
      return on(host: host, worker: worker)
    }
    return (try? PlacementRule(Placement(required: "\(own.message.required) AND (\(required))")))
      ?? own
  }
}
