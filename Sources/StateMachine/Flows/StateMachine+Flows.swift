import Messages
import Units

/// Advances flows at the end of each entry, within a budget. A flow with work left stays due.
extension StateMachine {
  /// The approximate maximum number of executions that one entry creates or cancels for flows.
  static let flowWorkPerEntry = 500
  /// The number of record ids that flows leave free for the rest of an entry.
  static let flowMargin = 1_024 + margin
  private static let maxBeginsPerEntry = 100

  var soonestFlowWork: Instant? {
    flows.results.hasUnused ? time + StateMachine.pauseBetweenSteps : flows.soonest
  }

  mutating func advanceFlows(_ output: inout ApplyOutput) {
    if !flows.isEmpty {
      var budget = StateMachine.flowWorkPerEntry
      while let id = flows.firstDue(at: time), mayWork(budget) {
        flows.update(id, &output) { $0.wake = .distantFuture }
        advance(flow: id, &budget, &output)
        if !mayWork(budget) { flows.wake(id, at: time, &output) }
        budget -= 1 + (flows[id]?.members.count ?? 0) / 100
      }
      beginQueuedFlows(&output)
    }
    if flows.results.hasUnused { flows.results.deleteUnused(&output) }
  }

  func mayWork(_ budget: Int) -> Bool { budget > 0 && entry.room > StateMachine.flowMargin }

  private mutating func advance(flow id: RecordID, _ budget: inout Int, _ output: inout ApplyOutput)
  {
    guard let source = flows[id]?.source else { return }
    guard let slot = executions.slot(of: id) else {
      guard cancelMembers(of: id, &budget, &output) else { return }
      budget -= (flows[id]?.members.count ?? 0) / 10
      return closeFlow(id, &output)
    }
    if !hasBegunFlow(id) { beginIfAllowed(slot, source, &output) }
    guard flows[id]?.progress.stage == .running else { return }
    if flows[id]?.progress.hasMembers == false {
      if let reason = planMembers(slot, source, &budget, &output) {
        return finish(slot, .failed, reason: reason, &output)
      }
    }
    noteChange(below: id, &output)
    let failures = flows[id]?.members.count(where: \.hasFailed) ?? 0
    if failures > 0, source.policy == .failParent {
      if cancelMembers(of: id, &budget, &output), executions[slot].phase == .waiting {
        finish(slot, .failed, reason: FlowReason.childFailed, &output)
      }
    } else if flows[id]?.members.allSatisfy(\.isOver) == true {
      conclude(slot, source, hasFailed: failures > 0, &output)
    } else if source.kind == .hosts {
      advanceWaves(slot, source.options.target ?? Target(), failures: failures, &budget, &output)
    } else {
      start(readyMembers(of: id, source.policy, &output), of: id, &budget, &output)
    }
  }

  /// Notifies clients that watch the parent, or one of its ancestors, together with its children.
  func noteChange(below parent: RecordID, _ output: inout ApplyOutput) {
    guard let above = flows[parent]?.source.options.parent else { return }
    output.leaderEffects.append(.changed(execution: parent))
    noteChange(below: above, &output)
  }

  private mutating func conclude(
    _ slot: Int32, _ source: Flow.Source, hasFailed: Bool, _ output: inout ApplyOutput
  ) {
    // A handler that is still running has not seen the results. The end of its attempt wakes the
    // flow again.
    guard executions[slot].phase == .waiting else { return }
    if source.kind == .children {
      flows.update(executions[slot].id, &output) { $0.stage = .released }
      unblock(slot, from: .children, &output)
    } else if hasFailed, source.policy != .ignore {
      finish(slot, .failed, reason: FlowReason.childFailed, &output)
    } else {
      finish(slot, .completed, &output)
    }
  }

  // MARK: Beginning

  private mutating func beginIfAllowed(
    _ slot: Int32, _ source: Flow.Source, _ output: inout ApplyOutput
  ) {
    let live = executions[slot]
    if live.blocks != .children || live.notBefore > time {
      flows.update(live.id, &output) { $0.stage = .waiting }
      if live.blocks == .children { flows.wake(live.id, at: live.notBefore, &output) }
    } else if source.kind == .steps, isAddedBelowLimit(live.id) {
      flows.update(live.id, &output) { $0.stage = .waiting }
      guard waitReason(ofFlow: slot) ?? .jobLimit != .jobLimit else {
        return beginFlow(live.id, &output)
      }
      flows.wake(live.id, at: time + .seconds(5), &output)
    } else if source.kind != .children, flows.hasLine(source.job) || waitReason(ofFlow: slot) != nil
    {
      flows.update(live.id, &output) { $0.stage = .queued }
    } else {
      beginFlow(live.id, &output)
    }
  }

  /// Returns whether the flow was added as a child somewhere inside a flow of steps that has a
  /// concurrency limit. Such a flow bypasses its own job's limit and queue, because the flows that
  /// fill the limit may be waiting for it. Steps alone cannot form such a cycle.
  private func isAddedBelowLimit(_ id: RecordID) -> Bool {
    var (parent, isAdded) = (flows[id]?.source.options.parent ?? .none, false)
    while let source = flows[parent]?.source {
      if source.kind == .steps, isAdded, let job = jobs.slot(of: source.job),
        jobs[version: jobs[job: job].current].definition.concurrency > 0
      {
        return true
      }
      (parent, isAdded) = (source.options.parent, isAdded || source.kind == .children)
    }
    return false
  }

  /// Returns why a parent of steps or hosts cannot begin. The parent occupies no worker, so limits
  /// on running executions do not apply to it. For a job with steps, the concurrency limit counts
  /// flows instead.
  func waitReason(ofFlow slot: Int32) -> Admission.WaitReason? {
    let job = executions[slot].job
    switch Admission.waitReason(of: slot, in: self) {
    case let reason? where reason.stopsFlows: return reason
    default:
      let limit = Int(jobs[version: jobs[job: job].current].definition.concurrency)
      return limit > 0 && flows.running[jobs[job: job].id] ?? 0 >= limit ? .jobLimit : nil
    }
  }

  /// Begins queued flows, checking only the first flow of each job. A flow that begins becomes due,
  /// which guarantees another entry for the remaining ones.
  private mutating func beginQueuedFlows(_ output: inout ApplyOutput) {
    guard Admission.waitReason(ofAllIn: self) == nil else { return }
    var left = StateMachine.maxBeginsPerEntry
    for job in flows.jobsWithLines {
      while left > 0, let id = flows.first(inLineOf: job), let slot = executions.slot(of: id),
        executions[slot].blocks == .children, waitReason(ofFlow: slot) == nil
      {
        beginFlow(id, &output)
        left -= 1
      }
    }
  }

  mutating func beginFlow(_ id: RecordID, _ output: inout ApplyOutput) {
    flows.update(id, &output) { [time] in
      ($0.stage, $0.wake) = (.running, min($0.wake, time))
      if $0.began == .epoch { $0.began = time }
    }
    guard let kind = flows[id]?.source.kind, kind != .children, let slot = executions.slot(of: id)
    else { return }
    // Such a parent never runs on a worker, so the beginning of its flow counts as its start.
    if executions[slot].startBy != .epoch { changeWaiting(slot, &output) { $0.startBy = .epoch } }
    guard kind == .steps else { return }
    jobs[job: executions[slot].job].counts.lastStarted = time
    touch(executions[slot].job)
  }

  /// Turns the plan into members.
  /// - Returns: the end reason if that is impossible, and otherwise nil.
  private mutating func planMembers(
    _ slot: Int32, _ source: Flow.Source, _ budget: inout Int, _ output: inout ApplyOutput
  ) -> String? {
    let plan = source.options.plan
    let members = plannedMembers(of: slot, source)
    if source.kind == .hosts {
      budget -= sessions.sessions.count / 20
      if members.isEmpty { return FlowReason.noHosts }
    }
    budget -= members.count / 10
    let growth = members.size - plan.size
    guard !source.isTooLarge, members.count <= settings.flowWidth,
      source.options.depth < settings.flowDepth, flows.hasRoom(for: growth),
      (growth + (flows[source.top]?.progress.size ?? FlowSize())).fits
    else { return FlowReason.tooLarge }
    setMembers(members, of: executions[slot].id, &output)
    return nil
  }

  func plannedMembers(of slot: Int32, _ source: Flow.Source) -> [FlowMember] {
    let plan = source.options.plan
    return switch source.kind {
    case .children: plan.map(\.repeated)
    case .steps: stepMembers(of: slot, after: plan)
    case .hosts: hostMembers(of: slot, source.options.target ?? Target(), after: plan)
    }
  }

  /// Returns the members for the job's steps. A step keeps its result from the earlier flow if its
  /// definition is unchanged and all the steps that it needs are kept too.
  private func stepMembers(of slot: Int32, after earlier: [FlowMember]) -> [FlowMember] {
    var steps = jobs[version: executions[slot].version].definition.steps
    let job = executions[slot].job
    if jobs[job: job].module != .none, let newest = flowDefinition(of: job)?.steps, !newest.isEmpty
    {
      steps = newest
    }
    var (members, indexes) = ([FlowMember](), [String: Int]())
    for step in steps {
      var member = FlowMember(kind: .steps, name: step.name, job: step.jobName, input: step.payload)
      let needs = step.needs.compactMap { indexes[$0] }
      if let old = earlier.first(where: { $0.name == step.name }), old.job == member.job,
        old.input == member.input, needs.allSatisfy({ members[$0].isKept })
      {
        member = old.repeated
      }
      member.needs = needs
      indexes[step.name] = members.count
      members.append(member)
    }
    return members
  }

  // MARK: Members

  /// Returns the children and steps that can start now, and marks the steps that can never start as
  /// skipped.
  private mutating func readyMembers(
    of id: RecordID, _ policy: Execution.ChildPolicy, _ output: inout ApplyOutput
  ) -> [Int] {
    var ready: [Int] = []
    for index in memberIndexes(in: id, where: { $0.status == .planned || $0.status == .held }) {
      let needs = flows[id].map { flow in flow.members[index].needs.map { flow.members[$0] } } ?? []
      if policy != .ignore, needs.contains(where: { $0.isOver && !$0.hasCompleted }) {
        flows.update(member: index, of: id, &output) { $0.status = .skipped }
        flows.wake(id, at: time, &output)
      } else if needs.allSatisfy(\.isOver) {
        ready.append(index)
        if ready.count > StateMachine.flowWorkPerEntry { break }
      }
    }
    return ready
  }

  func memberIndexes(in id: RecordID, where matches: (FlowMember) -> Bool) -> [Int] {
    let members = flows[id]?.members ?? []
    return members.indices.filter { matches(members[$0]) }
  }

  mutating func start(
    _ indexes: [Int], of id: RecordID, _ budget: inout Int, _ output: inout ApplyOutput
  ) {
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
        guard let bytes = createMember(index, of: id, needsRoom: needsRoom, &output) else { return }
        budget -= bytes / 4_096
      }
      if flows[id]?.members[index].status == .open {
        needsRoom = true
      } else {
        flows.wake(id, at: time, &output)
        if flows[id]?.source.policy == .failParent { return }
      }
    }
  }

  /// Cancels the flow's members.
  /// - Returns: true if no descendant of the flow is live any more.
  private mutating func cancelMembers(
    of id: RecordID, _ budget: inout Int, _ output: inout ApplyOutput
  ) -> Bool {
    let open = memberIndexes(in: id) { $0.status == .open || $0.status == .held }
    for index in open where mayWork(budget) {
      guard let child = flows[id]?.members[index].execution, let slot = executions.slot(of: child)
      else { continue }
      let live = executions[slot]
      if live.phase == .waiting {
        finish(slot, .cancelled, reason: FlowReason.flowEnded, &output)
      } else if live.cancelling == nil || live.cancelling == .timeout && live.cancelNote == nil {
        cancel(slot, because: "", &output)
      } else {
        continue
      }
      budget -= 1
    }
    return open.isEmpty
  }
}

extension Admission.WaitReason {
  fileprivate var stopsFlows: Bool {
    switch self {
    case .notBefore, .held, .frozen, .window, .queuePaused, .jobDisabled, .jobOutOfService: true
    default: false
    }
  }
}
