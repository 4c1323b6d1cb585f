import Definitions
import Messages
package import Units

/// An execution copies its job's approval rule when it is created, so changing the job does not
/// release executions that are already waiting.
extension StateMachine {
  mutating func askForApproval(
    of live: inout LiveExecution, under rule: Approval, by requester: String,
    and others: [String], _ output: inout ApplyOutput
  ) {
    var state = ApprovalState(decision: .waiting)
    (state.role, state.notSelf) = (rule.by == .admin ? .admin : .operator, rule.notSelf)
    (state.approvers, state.notEditor) = (rule.approvers, rule.notEditor)
    if rule.notEditor { state.editors = [jobs[job: live.job].codeAuthor].filter { !$0.isEmpty } }
    state.requesters = live.options.requesters
    for name in others + [requester] where !name.isEmpty && !state.requesters.contains(name) {
      state.requesters.append(name)
    }
    if let duration = rule.expiresAfter, duration > .zero {
      state.expireTime = live.notBefore + duration
    }
    live.options.approval = state
    live.blocks.insert(.approval)
    report(JobNotice(kind: .approvalWanted), live.job, live, ending: [], &output)
    notifyFlow(ofApproval: live, &output)
    // The event is deferred, because its listeners must not start while an execution is being
    // created.
    notificationState.events.append(approvalEvent("execution.approval_wanted", live, by: requester))
  }

  /// Makes a requeued run wait for approval if it repeats work that came after approved steps. The
  /// strictest of all rules applies.
  @inline(never)
  mutating func askForApprovalOfGates(
    _ live: inout LiveExecution, _ new: NewExecution, _ output: inout ApplyOutput
  ) {
    let rules = (new.options.flow?.gates ?? []).compactMap { id in
      jobs.slot(of: id).flatMap { requestRules(of: $0)?.approval }
    }
    guard !rules.isEmpty else { return }
    let (isForAdmins, notSelf) = (
      rules.contains { $0.by == .admin }, rules.contains(where: \.notSelf)
    )
    if var own = live.options.approval {
      (own.role, own.notSelf) = (isForAdmins ? .admin : own.role, own.notSelf || notSelf)
      live.options.approval = own
    } else {
      var rule = Approval(by: isForAdmins ? .admin : .operator)
      (rule.notSelf, rule.expiresAfter) = (notSelf, rules.compactMap(\.expiresAfter).min())
      askForApproval(of: &live, under: rule, by: new.principal, and: new.otherRequesters, &output)
    }
  }

  /// Records that the payload was replaced, so that an approval of the earlier payload is refused.
  func reviseApproval(of live: inout LiveExecution, by requester: String) {
    guard var state = live.options.approval else { return }
    state.revision += 1
    state.requesters = state.requesters.addingRequesters(live.options.requesters)
    if !requester.isEmpty, !state.requesters.contains(requester) {
      state.requesters = state.requesters.prefix(1) + [requester]
    }
    live.options.approval = state
  }

  mutating func setApprovalTimer(_ slot: Int32) {
    if let end = executions[slot].approvalEnd { deadlines.insert(end, executions[slot].id, slot) }
  }

  mutating func approveExecution(
    _ request: ApproveExecutionRequest, _ command: Invocation, _ output: inout ApplyOutput
  ) throws(Refusal) -> CommandOutcome {
    let (slot, state) = try decide(.approved, request.execution, request.note, command)
    if state.notSelf, state.requesters.contains(where: { access.isSamePerson($0, state.by) }),
      !mutations.contains(.approvesOwnRequests)
    {
      let isAnonymous = state.by == BuiltInPrincipal.anonymous
      throw .approval(ApprovalRefusal(isAnonymous ? .anonymous : .own, principal: state.by))
    }
    try checkApprover(state.by, of: slot)
    guard request.revision == state.revision else {
      throw .approval(ApprovalRefusal(.replaced, revision: state.revision))
    }
    try checkPlan(of: slot, against: request.fingerprint)
    executions[slot].options.approval = state
    fixRun(slot, &output)
    selectApprovedHosts(of: slot, &output)
    unblock(slot, from: .approval, &output)
    touch(executions[slot].job)
    let live = executions[slot]
    let (event, origin) = approvalEvent("execution.approved", live, by: state.by)
    publish(event, origin, &output)
    return answer(.execution(live.id), &output)
  }

  mutating func refuseExecution(
    _ request: RefuseExecutionRequest, _ command: Invocation, _ output: inout ApplyOutput
  ) throws(Refusal) -> CommandOutcome {
    let (slot, state) = try decide(.refused, request.execution, request.note, command)
    executions[slot].options.approval = state
    let (before, reason) = (view(ofExecution: executions[slot].id, &output), "REFUSED")
    let (event, origin) = approvalEvent("execution.refused", executions[slot], by: state.by)
    finish(slot, .cancelled, reason: reason, &output)
    publish(event, origin, &output)
    return answer(.rejected(before: before, reason: reason), &output)
  }

  /// Returns the slot of the execution that awaits a decision, and its approval state after the
  /// decision.
  private func decide(
    _ decision: ApprovalState.Decision, _ text: String, _ note: String, _ command: Invocation
  ) throws(Refusal) -> (Int32, ApprovalState) {
    try Bounds.check(text: note, "note")
    let id = try id(text, "execution")
    guard let slot = executions.slot(of: id) else { throw notLive(id, text) }
    if !executions[slot].blocks.contains(.approval), hasPartAwaitingApproval(id) {
      throw .approval(ApprovalRefusal(.partWaits))
    }
    guard var state = executions[slot].options.approval else {
      throw .approval(ApprovalRefusal(.notWanted))
    }
    guard state.decision == .waiting else {
      throw .approval(ApprovalRefusal(.approved, principal: state.by))
    }
    // An expired approval may still be waiting, because one entry ends only a limited number of
    // executions.
    if let end = state.expireTime, end <= time { throw .approval(ApprovalRefusal(.expired)) }
    (state.decision, state.by, state.note, state.time) = (decision, command.principal, note, time)
    return (slot, state)
  }

  private func approvalEvent(_ name: String, _ live: LiveExecution, by principal: String)
    -> (NewEvent, EventOrigin)
  {
    let job = jobs[job: live.job].name
    var text = JSONText()
    text.member("execution", live.id)
    text.member("job", job)
    if !principal.isEmpty { text.member("principal", principal) }
    if let note = live.options.approval?.note, !note.isEmpty { text.member("note", note) }
    let origin = EventOrigin(of: live, source: StateMachine.systemSource)
    return (NewEvent(name: name, key: job, payload: text.closed()), origin)
  }

  func scope(deciding text: String) -> CommandScope {
    guard let slot = RecordID(text: text).flatMap({ executions.slot(of: $0) }) else {
      return CommandScope([])
    }
    var role = executions[slot].options.approval?.role
    if role != .admin { role = .approver }
    let (job, gates) = (executions[slot].job, executions[slot].options.flow?.gates ?? [])
    let own = gates.isEmpty || requestRules(of: job)?.approval != nil ? [jobs[job: job].id] : []
    return CommandScope(
      (own + gates).map {
        .init(kind: .execution, name: text, target: jobs.directory.target(of: $0), role: role)
      })
  }

  /// Only an admin may weaken a job's approval rule. Otherwise an operator could remove the rule
  /// for a single run.
  func approvalItems(from old: Job?, to new: Job) -> [CommandScope.Item] {
    guard let old, let before = RequestRules(old)?.approval else { return [] }
    // Another team has other approvers.
    let keepsTeam =
      access.teams.owner(of: old.module).map { $0 == access.teams.owner(of: new.module) } ?? true
    if keepsTeam, let after = RequestRules(new)?.approval,
      after.by == .admin || before.by != .admin,
      after.notSelf || !before.notSelf, after.notEditor || !before.notEditor,
      before.approvers.isEmpty
        || !after.approvers.isEmpty && after.approvers.allSatisfy(before.approvers.hasBytes(of:))
    {
      return []
    }
    return [.init(kind: .job, name: old.name, target: target(ofJob: old.name), role: .admin)]
  }

  /// Refuses an approval of a plan that the execution no longer has.
  func checkPlan(of slot: Int32, against fingerprint: String) throws(Refusal) {
    guard !fingerprint.isEmpty,
      PlanWalk.fingerprint(of: plannedPart(of: slot), in: self) != fingerprint
    else { return }
    throw .approval(ApprovalRefusal(.planChanged))
  }

  /// Selects the hosts of a run that has just been approved, because a later command of the same entry
  /// could add a host. If the selection fails, the flow fails when it is next advanced.
  mutating func selectApprovedHosts(of slot: Int32, _ output: inout ApplyOutput) {
    guard version.follows(settled: .approvedPlans), let flow = flows[executions[slot].id],
      flow.source.kind == .hosts,
      !flow.progress.hasMembers
    else { return }
    var budget = StateMachine.flowWorkPerEntry
    _ = planMembersByRules(slot, flow.source, &budget, &output)
  }

  /// Returns whether a step or a child of the execution, at any depth, is waiting for approval.
  package func hasPartAwaitingApproval(_ id: RecordID) -> Bool {
    flows[id]?.members.contains { member in
      guard let slot = executions.slot(of: member.execution) else { return false }
      return executions[slot].blocks.contains(.approval)
        || hasPartAwaitingApproval(member.execution)
    } ?? false
  }
}

extension LiveExecution {
  var approvalEnd: Instant? { blocks.contains(.approval) ? options.approval?.expireTime : nil }
}

extension FinishedExecution {
  /// Copies the approval from the live execution. An execution that is cancelled before a decision
  /// keeps no approval.
  mutating func keepApproval(of live: LiveExecution) {
    guard var kept = live.options.approval else { return }
    if kept.decision == .waiting {
      guard state == .expired else { return }
      (kept.decision, kept.time) = (.expired, ended)
      if reason.isEmpty { reason = "APPROVAL_EXPIRED" }
    }
    approval = Boxed(kept)
  }
}
