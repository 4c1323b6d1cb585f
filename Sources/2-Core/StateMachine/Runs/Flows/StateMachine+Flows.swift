import Definitions
import Messages
import Units

/// Advances flows at the end of each entry, within a budget. A flow with work left stays due. This
/// folder has today's rules. `FlowRules` says which runs follow them.
extension StateMachine {
  /// The approximate maximum number of executions that one entry creates or cancels for flows.
  static let flowWorkPerEntry = 500
  /// The number of record ids that flows leave free for the rest of an entry.
  static let flowMargin = 1_024 + margin

  var soonestFlowWork: Instant? {
    flows.results.hasUnused ? time + StateMachine.pauseBetweenSteps : flows.soonest
  }

  mutating func advanceFlows(_ output: inout ApplyOutput) {
    if !flows.isEmpty {
      var budget = StateMachine.flowWorkPerEntry
      admitCleanupOfDeletedJobs(&output)
      while let id = flows.firstDue(at: time), mayWork(budget) {
        flows.update(id, &output) { $0.wake = .distantFuture }
        advanceByRules(flow: id, &budget, &output)
        if !mayWork(budget) { flows.wake(id, at: time, &output) }
        budget -= 1 + (flows[id]?.members.count ?? 0) / 100
      }
      admitCleanupOfDeletedJobs(&output)
      beginQueuedFlows(&output)
      if !flows.paused.isEmpty { resumePausedFlows(&output) }
    }
    if flows.results.hasUnused { flows.results.deleteUnused(&output) }
  }

  func mayWork(_ budget: Int) -> Bool { budget > 0 && entry.room > StateMachine.flowMargin }

  mutating func advance(flow id: RecordID, _ budget: inout Int, _ output: inout ApplyOutput) {
    guard let before = flows[id]?.source else { return }
    watchSite(of: id, &budget, &output)
    guard let slot = executions.slot(of: id) else {
      guard windDown(id, &budget, &output) else { return }
      budget -= (flows[id]?.members.count ?? 0) / 10
      return closeFlow(id, &output)
    }
    if !hasBegunFlow(id) { beginIfAllowed(slot, before, &output) }
    guard let source = flows[id]?.source else { return }
    let isRunning = flows[id]?.progress.stage == .running
    if flows[id]?.progress.hasMembers == false, isRunning || choosesHostsEarly(slot, source),
      let reason = planMembers(slot, source, &budget, &output)
    {
      return finish(slot, .failed, reason: reason, &output)
    }
    guard isRunning else { return }
    noteChange(below: id, &output)
    if source.kind == .steps, !prepareSteps(of: id, &output) { return }
    let failures = flows[id]?.members.count { $0.isFailure && !$0.isLeftOut } ?? 0
    let isStopped = flows[id]?.progress.stop != nil
    if !isStopped, let deadline = stepDeadline(of: id, source) {
      guard time < deadline else {
        return finish(slot, .timeout, reason: StateMachine.totalTimeoutReason, &output)
      }
      flows.wake(id, at: deadline, &output)
    }
    if isStopped || failures > 0 && source.policy == .failParent {
      // For a stopped flow, `finish` uses the state of the stop instead.
      if windDown(id, &budget, &output), executions[slot].phase == .waiting {
        finish(slot, .failed, reason: FlowReason.childFailed, &output)
      }
    } else if flows[id]?.members.allSatisfy(\.isOver) == true {
      conclude(slot, source, &output)
    } else if source.kind == .hosts {
      advanceWaves(slot, source.options.target ?? Target(), failures: failures, &budget, &output)
    } else {
      start(readyMembersByRules(of: id, &output), of: id, &budget, &output)
    }
  }

  /// Notifies clients that watch the parent, or one of its ancestors, together with its children.
  func noteChange(below parent: RecordID, _ output: inout ApplyOutput) {
    guard let above = flows[parent]?.source.options.parent else { return }
    output.leaderEffects.append(.changed(execution: parent))
    noteChange(below: above, &output)
  }

  private mutating func conclude(
    _ slot: Int32, _ source: Flow.Source, _ output: inout ApplyOutput
  ) {
    // A handler that is still running has not seen the results. The end of its attempt wakes the
    // flow again.
    guard executions[slot].phase == .waiting else { return }
    if source.kind == .children, flows[executions[slot].id]?.hasFailedCleanup != true {
      flows.update(executions[slot].id, &output) { $0.stage = .released }
      unblock(slot, from: .children, &output)
    } else if flows[executions[slot].id].map(hasFailed) == true {
      finish(slot, .failed, reason: FlowReason.childFailed, &output)
    } else {
      finish(slot, .completed, &output)
    }
  }

  /// Returns whether a flow whose members have all ended fails.
  private func hasFailed(_ flow: Flow) -> Bool {
    guard flow.members.contains(where: \.isFailure) else { return false }
    guard flow.source.policy == .ignore, !flow.hasFailedCleanup else { return true }
    // No policy can ignore a missing approval, or a run that has succeeded on no host at all.
    return flow.members.contains(where: \.isRejected)
      || flow.source.kind == .hosts && !flow.members.contains(where: \.hasCompleted)
  }

  // MARK: Planning

  /// Returns whether a run selects its hosts before it begins. An approval covers the hosts that matched
  /// at that moment, even if the run begins later.
  func choosesHostsEarly(_ slot: Int32, _ source: Flow.Source) -> Bool {
    source.kind == .hosts && executions[slot].isFixed
      && executions[slot].options.approval?.decision == .approved
  }

  /// Turns the plan into members.
  /// - Returns: the end reason if that is impossible, and otherwise nil.
  mutating func planMembers(
    _ slot: Int32, _ source: Flow.Source, _ budget: inout Int, _ output: inout ApplyOutput
  ) -> String? {
    let id = executions[slot].id
    let members = plannedMembers(of: slot, source)
    var steps: [FlowMember]?
    if source.hasSteps {
      steps = source.kind == .steps ? members : stepMembers(of: slot, source, after: [])
    }
    if let reason = admit(members, steps: steps, slot, source, &budget, &output) { return reason }
    openSiteByRules(of: id, &output)
    clearPlan(of: id, &output)
    return nil
  }

  /// Adds the members to the flow, unless it would outgrow a limit or one of its steps cannot run.
  /// - Parameter steps: the steps to check, which are those of one host in a run on several hosts.
  /// - Returns: the end reason if the members were not added, and otherwise nil.
  mutating func admit(
    _ members: [FlowMember], steps: [FlowMember]?, _ slot: Int32, _ source: Flow.Source,
    _ budget: inout Int, _ output: inout ApplyOutput
  ) -> String? {
    let id = executions[slot].id
    var stepsOfHosts = FlowSize()
    if let steps, !source.isTooLarge {
      if let part = obstacle(to: steps, of: slot) {
        flows.update(id, &output) { $0.obstacle = part }
        return part.endReason
      }
      // A rollout that would outgrow its limit must fail before its first host, not in the middle.
      let (size, count) = (steps.size, members.count { $0.kind == .hosts && $0.inner.isEmpty })
      stepsOfHosts = FlowSize(members: size.members * count, bytes: size.bytes * count)
    }
    if source.kind == .hosts {
      budget -= sessions.sessions.count / 20
      if source.options.plan.isEmpty, let target = fixedDefinition(of: slot).options?.target,
        case let omitted = omittedHosts(hostSearch(of: slot), target, besides: members),
        !omitted.isEmpty
      {
        flows.update(id, &output) { $0.omitted = omitted }
      }
      if members.isEmpty { return FlowReason.noHosts }
    }
    budget -= members.count / 10
    let growth = members.size - source.options.plan.size
    guard !source.isTooLarge, members.count <= settings.flowWidth,
      source.options.depth < settings.flowDepth, flows.hasRoom(for: growth),
      (growth + stepsOfHosts + (flows[source.top]?.progress.size ?? FlowSize())).fits
    else { return FlowReason.tooLarge }
    if source.kind == .hosts { noteSelectedHosts(members, of: slot, source, &output) }
    addMembers(members, to: id, &output)
    return nil
  }

  /// Returns a step that is certain to fail, so that the flow can fail before it has done any work.
  private func obstacle(to steps: [FlowMember], of slot: Int32) -> FailedPart? {
    let live = executions[slot]
    if !(flows[live.id]?.source.usesOuterPins ?? false),
      let part = unavailableStep(among: jobs[version: live.version].definition.steps, in: live.id)
        ?? forbiddenStep(ofRun: live)
    {
      return part
    }
    return steps.first { $0.status == .planned && !$0.reason.isEmpty && $0.rule.condition == 0 }.map
    {
      FailedPart(path: $0.name, job: $0.job, state: .failed, endReason: $0.reason)
    }
  }

  func plannedMembers(of slot: Int32, _ source: Flow.Source) -> [FlowMember] {
    switch source.kind {
    case .children, .items: return source.options.plan.map(\.repeated)
    case .steps: return stepMembers(of: slot, source, after: source.options.plan)
    case .hosts:
      let target = fixedDefinition(of: slot).options?.target
      return hostMembers(for: hostSearch(of: slot), target ?? Target(), after: source.options.plan)
    }
  }

  // MARK: Members

  func memberIndexes(in id: RecordID, where matches: (FlowMember) -> Bool) -> [Int] {
    let members = flows[id]?.members ?? []
    return members.indices.filter { matches(members[$0]) }
  }

  mutating func start(
    _ indexes: [Int], of id: RecordID, _ budget: inout Int, _ output: inout ApplyOutput
  ) {
    if !indexes.isEmpty, let paused = pausedParent(of: id) {
      let job = jobs[job: executions[paused].job].id
      return flows.update(id, &output) { $0.pausedBy = job }
    }
    // A flow may always have one open member, even if the queue is full, because the queue may be
    // full of parents that are waiting for their own members.
    var needsRoom = flows[id]?.members.contains { $0.status == .open } == true
    for index in indexes {
      guard mayWork(budget), let member = flows[id]?.members[index] else { return }
      budget -= 1
      if let slot = executions.slot(of: member.execution) {
        flows.update(member: index, of: id, &output) { $0.status = .open }
        unblock(slot, from: .needs, &output)
      } else {
        guard let bytes = createMemberByRules(index, of: id, needsRoom: needsRoom, &output) else {
          return
        }
        budget -= bytes / 4_096
      }
      if flows[id]?.members[index].status == .open {
        needsRoom = true
        if let slot = (flows[id]?.members[index].execution).flatMap({ executions.slot(of: $0) }) {
          noteCleanup(ofJob: executions[slot].job)
        }
      } else {
        if member.rule.isCleanup {
          flows.update(member: index, of: id, &output) { $0.hasFailedCleanup = $0.isFailure }
        }
        flows.wake(id, at: time, &output)
        if flows[id]?.source.policy == .failParent { return }
      }
    }
  }

  /// Ends a flow early: cancels its members, and runs its cleanup steps.
  /// - Returns: true if no descendant of the flow is live or still has to run.
  private mutating func windDown(_ id: RecordID, _ budget: inout Int, _ output: inout ApplyOutput)
    -> Bool
  {
    let cleanup = flows[id].map { remainingCleanup(of: $0, after: $0.progress.parentState) } ?? []
    let stop = flows[id]?.progress.stop
    let spared = stop != nil && mutations.contains(.cancelsCleanup) ? [] : cleanup
    let open = memberIndexes(in: id) {
      ($0.status == .open || $0.status == .held) && !spared.contains($0.rule.when)
    }
    cancel(members: open, of: id, &budget, &output)
    if !open.isEmpty, let source = flows[id]?.source, source.kind == .hosts {
      // Otherwise a cleanup step on a lost host would keep the run and its key forever.
      watchHosts(of: id, source.options.target ?? Target(), &budget, &output)
    }
    if cleanup.isEmpty { return open.isEmpty }
    start(readyMembersByRules(of: id, remaining: cleanup, &output), of: id, &budget, &output)
    return flows[id]?.members.allSatisfy(\.isOver) ?? true
  }

  /// Cancels the executions of members, as far as the budget allows.
  mutating func cancel(
    members indexes: [Int], of id: RecordID, _ budget: inout Int, _ output: inout ApplyOutput
  ) {
    let letsStepsFinish = flows[id]?.progress.stop?.letsStepsFinish == true
    let (note, grace) = (flows[id]?.progress.cancelNote ?? "", flows[id]?.progress.cancelGrace)
    for index in indexes where mayWork(budget) {
      guard let child = flows[id]?.members[index].execution, let slot = executions.slot(of: child)
      else { continue }
      let live = executions[slot]
      if let own = flows[child]?.progress.stop, letsStepsFinish || !own.letsStepsFinish { continue }
      if letsStepsFinish {
        guard live.phase == .waiting else { continue }
        finish(slot, .cancelled, reason: FlowReason.moduleDeleted, &output)
      } else if live.phase == .waiting {
        if !note.isEmpty { executions[slot].cancelNote = note }
        passCancellation(to: child, note: note, grace: grace, &output)
        finish(slot, .cancelled, reason: FlowReason.flowEnded, &output)
      } else if live.cancelling == nil || live.cancelling == .timeout && live.cancelNote == nil {
        cancel(slot, because: note, grace: grace, &output)
      } else {
        continue
      }
      budget -= 1
    }
  }

  /// Keeps the reason and the grace period of a parent's cancellation for its members.
  mutating func passCancellation(
    to id: RecordID, note: String, grace: TimeSpan?, _ output: inout ApplyOutput
  ) {
    guard version.follows(settled: .cancellationReachesParts), !flows.isEmpty else { return }
    flows.update(id, &output) {
      if $0.stop == nil || $0.cancelNote.isEmpty { $0.cancelNote = note }
      $0.cancelGrace = grace
    }
  }
}
