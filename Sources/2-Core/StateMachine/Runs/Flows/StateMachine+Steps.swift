import Messages
import Units

/// Decides which steps of a flow run.
extension StateMachine {
  // MARK: Lists

  /// Gives a planned step its items, or the reason for which it will fail when its turn comes.
  func setList(of member: inout FlowMember, at path: [Bytes], in json: Bytes) {
    let path = FanOutList.path(path, in: json, at: version)
    do {
      member.inner = try FanOutList.members(
        at: path, in: json, job: member.job, maxCount: Int(settings.flowWidth))
      member.hasList = true
    } catch {
      member.reason = error.reason
    }
  }

  /// Passes the result of a step to the steps that fan out over it. If the step did not complete, only
  /// cleanup steps receive the list, so that they can remove what it has created. They collect
  /// the items of all its attempts.
  mutating func takeLists(
    from result: Bytes, ofStep name: String, _ state: ExecutionState, in id: RecordID,
    _ output: inout ApplyOutput
  ) {
    guard let source = flows[id]?.source, source.kind == .steps else { return }
    for index in memberIndexes(in: id, where: { $0.status == .planned && !$0.rule.forEach.isEmpty })
    {
      guard var member = flows[id]?.members[index],
        state == .completed || member.rule.isCleanup,
        case .result(name, let path) = FlowStep(forEach: member.rule.forEach).listSource
      else { continue }
      let collects = member.rule.isCleanup
      if collects ? member.reason == FlowReason.listTooLong : member.hasList { continue }
      let (earlier, hadList) = (collects ? member.inner : [], member.hasList)
      if collects { (member.inner, member.hasList, member.reason) = ([], false, "") }
      setList(of: &member, at: path, in: result)
      if member.hasList {
        let known = Set(earlier.map(\.input))
        member.inner = earlier + member.inner.filter { !known.contains($0.input) }
      } else if hadList, state != .completed, member.reason == FlowReason.notAList {
        continue
      }
      let others = (flows[source.top]?.progress.size ?? FlowSize()) - earlier.size
      let size = member.inner.size
      if (others + size).fits, flows.hasRoom(for: size - earlier.size) {
        flows.update(source.top, &output) { $0.size = others + size }
      } else {
        (member.inner, member.hasList, member.reason) = ([], false, FlowReason.listTooLong)
        if hadList { flows.update(source.top, &output) { $0.size = others } }
      }
      flows.update(member: index, of: id, &output) { $0 = member }
    }
  }

  // MARK: Running

  enum StepVerdict {
    case wait, run, skip
  }

  /// Returns the members that can start now, and marks the steps that can never start as skipped.
  /// - Parameter remaining: if the flow is ending, the kinds of step that may still run.
  mutating func readyMembers(
    of id: RecordID, remaining: [FlowStep.When]? = nil, _ output: inout ApplyOutput
  ) -> [Int] {
    guard let source = flows[id]?.source else { return [] }
    // Without cleanup steps and kept steps, the direct needs of a step stand for all its ancestors.
    let usesAncestors =
      source.kind == .steps
      && flows[id]?.members.contains { $0.rule.isCleanup || $0.isKept } == true
    var limit = StateMachine.flowWorkPerEntry + 1
    if let parallel = source.options.fanOut, parallel > 0 {
      limit = min(limit, parallel - (flows[id]?.members.count { $0.status == .open } ?? 0))
    }
    var outcome = usesAncestors ? flows[id]?.outcome : nil
    if remaining != nil, flows[id].map({ hasTimedOut($0, $0.progress.parentState) }) == true {
      outcome = .timeout
    }
    var ready: [Int] = []
    for index in memberIndexes(in: id, where: { $0.status == .planned || $0.status == .held }) {
      guard ready.count < limit else { break }
      switch verdict(on: index, flows[id]?.members ?? [], source, usesAncestors, remaining, outcome)
      {
      case .wait: continue
      case .skip: flows.update(member: index, of: id, &output) { $0.status = .skipped }
      case .run:
        guard let reason = bypassReason(ofStep: index, of: id) else {
          ready.append(index)
          continue
        }
        flows.update(member: index, of: id, &output) { ($0.status, $0.reason) = (.skipped, reason) }
      }
      flows.wake(id, at: time, &output)
    }
    return ready
  }

  private func verdict(
    on index: Int, _ members: [FlowMember], _ source: Flow.Source, _ usesAncestors: Bool,
    _ remaining: [FlowStep.When]?, _ outcome: ExecutionState?
  ) -> StepVerdict {
    let (rule, needs) = (members[index].rule, members[index].needs.map { members[$0] })
    let isDue = needs.allSatisfy(\.isOver)
    // A cleanup step waits for the steps that it needs. If those were skipped early, it could start
    // while the steps before them still run.
    if usesAncestors, !isDue { return .wait }
    if let remaining, !remaining.contains(rule.when) { return .skip }
    let before = usesAncestors ? members.ancestors(of: index).map { members[$0] } : needs
    if usesAncestors {
      // A requeue can keep a step between two steps that run again.
      if !before.allSatisfy(\.isOver) { return .wait }
      if rule.isCleanup, hasNothingToClean(members[index], after: before, outcome) { return .skip }
    }
    switch rule.when {
    case .always: return .run
    case .failure:
      let failed = before.filter(\.isFailure) + needs.filter { rule.namesNeeds && $0.hasFailed }
      let hasFailed =
        failed.contains { outcome != .cancelled || $0.state != .cancelled }
        || outcome == .timeout && before.contains { !$0.isDone && !$0.rule.isCleanup }
      return hasFailed ? .run : .skip
    default:
      // The success of these steps says nothing about the steps before them.
      for need in members[index].needs
      where source.policy != .ignore
        && (members[need].rule.when == .always || members[need].isKept)
      {
        if members.ancestors(of: need).contains(where: { members[$0].isFailure }) { return .skip }
      }
      let isBlocked =
        before.contains(where: \.isRejected)
        || needs.contains {
          $0.status == .skipped && (!$0.isBypassed || $0.rule.when == .failure)
            || source.policy != .ignore && $0.isFailure
        }
      return isBlocked ? .skip : isDue ? .run : .wait
    }
  }

  /// Returns whether the run was cancelled before any of the steps `before` a cleanup step had started,
  /// or the step that lists the cleanup step's items never started.
  private func hasNothingToClean(
    _ step: FlowMember, after before: [FlowMember], _ outcome: ExecutionState?
  ) -> Bool {
    let started = before.filter { $0.hasStarted || $0.isKept }
    if case .result(let name, _) = FlowStep(forEach: step.rule.forEach).listSource {
      // If a condition has skipped that step, this one is bypassed without blocking later steps.
      return !(started + before.filter(\.isBypassed)).contains { $0.name == name }
    }
    return outcome == .cancelled && started.isEmpty
  }

  /// Returns the kinds of cleanup step that still run in a flow that is ending.
  /// - Parameter state: the state of the parent, which is `blocked` while it is live.
  func remainingCleanup(of flow: Flow, after state: ExecutionState) -> [FlowStep.When] {
    guard flow.source.kind == .steps, flow.members.hasCleanup, jobs.slot(of: flow.source.job) != nil
    else { return [] }
    if state == .blocked { return [.failure, .always] }
    guard flow.members.contains(where: { $0.execution != .none && !$0.isKept }) else { return [] }
    return hasTimedOut(flow, state) ? [.failure, .always] : [.always]
  }

  /// Returns whether the flow's parent, or that of an enclosing flow, reached its total timeout.
  func hasTimedOut(_ flow: Flow, _ state: ExecutionState) -> Bool {
    state == .timeout
      || flows[flow.source.options.parent].map { hasTimedOut($0, $0.progress.parentState) } == true
  }
}
