import Messages
import Units

/// Keeps the steps of a run on one host, and cleanup steps on the host of their work (decision 0066).
extension StateMachine {
  /// How long a run waits before it moves, so that a quick restart of its worker does not move it.
  private static let waitBeforeMove = TimeSpan.seconds(10)

  /// Returns the flow whose host a step without `on` follows, or `.none` if the step is placed alone.
  func siteOwner(ofStep rule: StepRule, _ new: NewExecution, in id: RecordID) -> RecordID {
    guard let above = flows[id]?.source.options else { return .none }
    let owner = above.siteOwner == .none ? id : above.siteOwner
    if flows[owner]?.progress.site.workspace != RecordID.none {
      return new.version.map(hasWorkspace) == true ? owner : .none
    }
    let isInFleetRun = above.staysOnHost || !above.host.isEmpty
    return rule.isCommand && (rule.forEach.isEmpty || rule.isCleanup) && !isInFleetRun ? id : .none
  }

  private func hasWorkspace(_ version: Int32) -> Bool {
    jobs[version: version].requirements?.needsWorkspace == true
  }

  /// Gives a flow of steps its workspace. A requeued run returns to the site of the work that it keeps.
  mutating func openSite(of id: RecordID, _ output: inout ApplyOutput) {
    guard let flow = flows[id], flow.source.kind == .steps,
      flow.source.options.siteOwner == .none, let parent = parentExecution(of: id)
    else { return }
    var (site, newest) = (RunSite(depth: flow.source.options.depth), RecordID.none)
    var members = flow.members
    while let member = members.popLast() {
      guard !member.rule.isCleanup else { continue }
      members += member.inner
      if let old = member.site?.value, old.depth == site.depth, member.isDone || member.isKept,
        member.execution > newest
      {
        (site, newest) = (old, member.execution)
      }
    }
    if !hasWorkspace(parent.version) {
      site = RunSite(host: site.host, depth: site.depth)
    } else if site.workspace == .none {
      (site.workspace, site.salt) = (id, UInt64(clamping: (time - Instant.epoch).microseconds))
      site.host = ""
    }
    flows.update(id, &output) { $0.site = site }
  }

  /// Returns where a member has to run now. The host is empty if the member may start anywhere.
  func binding(of index: Int, in id: RecordID, following owner: RecordID) -> RunSite {
    if mutations.contains(.cleansUpAnywhere), flows[id]?.members[index].rule.isCleanup == true {
      return RunSite()
    }
    let site = flows[owner]?.progress.site ?? RunSite()
    guard site.workspace == .none else { return site }
    return RunSite(host: hostOfWork(cleanedUpBy: index, in: id) ?? site.host)
  }

  /// Returns the host of the first step that a cleanup command undoes, among those with the same `on`.
  private func hostOfWork(cleanedUpBy index: Int, in id: RecordID) -> String? {
    guard let flow = flows[id] else { return nil }
    let (members, above) = (flow.members, flow.source.options)
    if flow.source.kind == .items {
      return above.memberIndex.flatMap { hostOfWork(cleanedUpBy: $0, in: above.parent) }
    }
    guard members[index].rule.isCleanup, members[index].rule.isCommand,
      let parent = parentExecution(of: id)
    else { return nil }
    let steps = jobs[version: parent.version].definition.steps
    let cleanup = steps.placed(members[index].name)
    return members.ancestors(of: index).map { members[$0] }.first {
      $0.rule.isCommand && !$0.rule.isCleanup && !$0.ranOn.isEmpty && !cleanup.undoesNothing
        && (cleanup.undoes.isEmpty || cleanup.undoes.contains($0.name))
        && steps.placed($0.name).on.utf8.elementsEqual(cleanup.on.utf8)
    }?.ranOn
  }

  /// Records the host on which a part starts. The first part to start chooses the run's host, so a later
  /// grant of the same command that names another host has no effect.
  @inline(never)
  mutating func noteHost(of slot: Int32, session: Int, _ output: inout ApplyOutput) {
    guard let options = executions[slot].options.flow, let index = options.memberIndex,
      options.siteOwner != .none || options.isCommandStep && options.itemNumber == 0
    else { return }
    let (host, worker) = (hostLabel(of: slot), sessions[session].name)
    if options.boundHost.isEmpty, flows[options.siteOwner]?.progress.site.host.isEmpty == true {
      flows.update(options.siteOwner, &output) {
        ($0.site.host, $0.site.worker) = (host, $0.site.workspace == .none ? "" : worker)
      }
      rebindParts(of: options.siteOwner, &output)
    }
    var site = flows[options.siteOwner]?.progress.site
    site?.lostHosts = []
    flows.update(member: index, of: options.parent, &output) {
      ($0.ranOn, $0.site, $0.awaySince) = (host, site.map(Boxed.init), .epoch)
    }
  }

  private mutating func rebindParts(of id: RecordID, _ output: inout ApplyOutput) {
    for index in memberIndexes(in: id, where: { $0.status == .open }) {
      guard let part = flows[id]?.members[index].execution else { continue }
      if let inner = flows[part]?.source, inner.kind != .children {
        if inner.options.siteOwner != .none { rebindParts(of: part, &output) }
      } else if let slot = executions.slot(of: part) {
        rebind(slot, &output)
      }
    }
  }

  /// Makes a waiting part follow a change of its run's host.
  private mutating func rebind(_ slot: Int32, _ output: inout ApplyOutput) {
    guard executions[slot].phase == .waiting, let options = executions[slot].options.flow,
      options.siteOwner != .none, let index = options.memberIndex
    else { return }
    let id = options.parent
    let site = binding(of: index, in: id, following: options.siteOwner)
    guard !site.host.utf8.elementsEqual(options.boundHost.utf8),
      let free = unboundPlacement(of: slot)
    else { return }
    let rule = executions.exchangePlacement(of: slot, for: free.bound(to: site))
    changeWaiting(slot, &output) {
      $0.placement = rule
      $0.options.flow?.boundHost = site.host
    }
    flows.update(member: index, of: id, &output) { $0.awaySince = .epoch }
    checkSiteSoon(of: id, &output)
  }

  /// Returns the placement of a part before it is bound to its run's host. Nil for other executions.
  func unboundPlacement(of slot: Int32) -> PlacementRule? {
    guard let options = executions[slot].options.flow, options.siteOwner != .none,
      let index = options.memberIndex, let parent = parentExecution(of: options.parent),
      let flow = flows[options.parent]
    else { return nil }
    return plan(flow.members[index], index, flow.source, parent)?.0.placement
  }

  /// Call this when a part has returned to the queue, because its run may have got a host meanwhile.
  @inline(never)
  mutating func rebindRetry(_ slot: Int32, _ output: inout ApplyOutput) {
    rebind(slot, &output)
    guard let options = executions[slot].options.flow, !options.boundHost.isEmpty else { return }
    checkSiteSoon(of: options.parent, &output)
  }

  mutating func checkSiteSoon(of id: RecordID, _ output: inout ApplyOutput) {
    flows.update(id, &output) { [time] in ($0.hostCheck, $0.wake) = (time, min($0.wake, time)) }
  }

  /// Moves the run, or ends its parts, if their host stays away. It polls only while a bound part is
  /// waiting, and less often the longer that part waits. A fleet run watches its own hosts.
  mutating func watchSite(of id: RecordID, _ budget: inout Int, _ output: inout ApplyOutput) {
    guard flows[id]?.source.kind != .hosts, let due = flows[id]?.progress.hostCheck, due != .epoch
    else { return }
    guard due <= time else { return flows.wake(id, at: due, &output) }
    var (next, known) = (Instant.distantFuture, Bool?.none)
    for index in memberIndexes(in: id, where: { $0.status == .open }) {
      guard mayWork(budget) else { return }
      guard let member = flows[id]?.members[index],
        let slot = executions.slot(of: member.execution),
        executions[slot].phase == .waiting, let options = executions[slot].options.flow,
        !options.boundHost.isEmpty, !options.staysOnHost
      else { continue }
      let ready = executions[slot].notBefore
      let pause = min(
        max(TimeSpan.milliseconds((time - ready).milliseconds / 4), .seconds(5)), .minutes(1))
      next = min(next, ready > time ? ready : time + pause)
      guard ready <= time else { continue }
      let isAway = known ?? isHostAway(of: member.execution)
      if member.kind == .items { known = isAway }
      let hasWorkspace = flows[options.siteOwner]?.progress.site.workspace ?? .none != .none
      let mayMove = !hasWorkspace && hostOfWork(cleanedUpBy: index, in: id) == nil
      let wait =
        mayMove
        ? StateMachine.waitBeforeMove
        : isCleanupPart(options)
          || hosts.maintenance[options.boundHost] != nil
          ? cleanupWait(for: options.boundHost, limit: nil) : Target().hostWait
      guard hasWaited(wait, slot, isAway: isAway, &budget, &output) else { continue }
      guard mayMove else {
        finish(slot, .expired, reason: FlowReason.hostAway, &output)
        continue
      }
      flows.update(options.siteOwner, &output) {
        if $0.site.lostHosts.count < RunSite.maxLostHosts { $0.site.lostHosts.append($0.site.host) }
        $0.site.host = ""
      }
      rebindParts(of: options.siteOwner, &output)
    }
    flows.update(id, &output) {
      ($0.hostCheck, $0.wake) = (next == .distantFuture ? .epoch : next, min($0.wake, next))
    }
  }

  /// Returns how long a cleanup step waits for a host, or nil if it waits indefinitely.
  func cleanupWait(for host: String, limit: TimeSpan?) -> TimeSpan? {
    knows(host: host) ? limit : .zero
  }
}

extension [FlowStep] {
  /// Returns a step by name. A cleanup command without `on` takes the `on` of the steps that it undoes.
  func placed(_ name: String) -> FlowStep {
    var step = first { $0.name == name } ?? FlowStep()
    guard step.on.isEmpty, !step.runsJob, !step.undoes.isEmpty else { return step }
    let all = filter { step.undoes.contains($0.name) }.map(\.on)
    if let on = all.first, all.allSatisfy({ $0.utf8.elementsEqual(on.utf8) }) { step.on = on }
    return step
  }
}

extension PlacementRule {
  /// Narrows the rule of a fixed execution to a site, unless that site has no host.
  func bound(to site: RunSite) -> PlacementRule {
    guard !site.host.isEmpty else { return self }
    let rule = PlacementRule.on(host: site.host, worker: site.worker, within: requested)
    return PlacementRule(rule ?? requested, fixedTo: fixed ?? Placement())
  }
}
