import Messages
import Units

/// Which steps of a run from before machine version 11 start, and which results they receive. This code
/// is frozen.
extension StateMachine {
  mutating func readyMembersUpToVersion10(
    of id: RecordID, remaining: [FlowStep.When]? = nil, _ output: inout ApplyOutput
  ) -> [Int] {
    guard let source = flows[id]?.source else { return [] }
    let usesAncestors = source.kind == .steps && flows[id]?.members.hasCleanup == true
    var limit = StateMachine.flowWorkPerEntry + 1
    if let parallel = source.options.fanOut, parallel > 0 {
      limit = min(limit, parallel - (flows[id]?.members.count { $0.status == .open } ?? 0))
    }
    let isTimedOut =
      remaining != nil && flows[id].map { hasTimedOut($0, $0.progress.parentState) } == true
    var ready: [Int] = []
    for index in memberIndexes(in: id, where: { $0.status == .planned || $0.status == .held }) {
      guard ready.count < limit else { break }
      switch verdictUpToVersion10(
        on: index, flows[id]?.members ?? [], source, usesAncestors, remaining, isTimedOut)
      {
      case .wait: continue
      case .skip: flows.update(member: index, of: id, &output) { $0.status = .skipped }
      case .run:
        // A run that is fixed after the upgrade can have steps with conditions.
        guard source.kind == .steps, let members = flows[id]?.members,
          let reason = conditionalReasonUpToVersion11(
            toBypass: members[index], among: members, of: id)
        else {
          ready.append(index)
          continue
        }
        flows.update(member: index, of: id, &output) {
          $0.status = .skipped
          $0.reason = reason
        }
      }
      flows.wake(id, at: time, &output)
    }
    return ready
  }

  private func verdictUpToVersion10(
    on index: Int, _ members: [FlowMember], _ source: Flow.Source, _ usesAncestors: Bool,
    _ remaining: [FlowStep.When]?, _ isTimedOut: Bool
  ) -> StepVerdict {
    let rule = members[index].rule
    let needs = members[index].needs.map { members[$0] }
    let isDue = needs.allSatisfy(\.isOver)
    if usesAncestors, !isDue { return .wait }
    if let remaining, !remaining.contains(rule.when) { return .skip }
    let before = usesAncestors ? members.ancestors(of: index).map { members[$0] } : needs
    switch rule.when {
    case .always: return .run
    case .failure:
      let hasFailed =
        before.contains(where: \.isFailure) || rule.namesNeeds && needs.contains(where: \.hasFailed)
        || isTimedOut && before.contains { !$0.isDone && !$0.rule.isCleanup }
      return hasFailed ? .run : .skip
    default:
      let isBlocked =
        before.contains(where: \.isRejected)
        || needs.contains {
          $0.status == .skipped && (!$0.isBypassed || $0.rule.when == .failure)
            || source.policy != .ignore && $0.isFailure
        }
      return isBlocked ? .skip : isDue ? .run : .wait
    }
  }

  /// Passes the result of a completed step to the steps that fan out over it.
  mutating func takeListsUpToVersion10(
    from result: Bytes, ofStep name: String, in id: RecordID, _ output: inout ApplyOutput
  ) {
    guard let top = flows[id]?.source.top else { return }
    for index in memberIndexes(in: id, where: { $0.status == .planned && !$0.rule.forEach.isEmpty })
    {
      guard var member = flows[id]?.members[index], !member.hasList,
        case .result(name, let path) = FlowStep(forEach: member.rule.forEach).listSource
      else { continue }
      setList(of: &member, at: path, in: result)
      let size = member.inner.size
      let total = (flows[top]?.progress.size ?? FlowSize()) + size
      if total.fits, flows.hasRoom(for: size) {
        flows.update(top, &output) { $0.size = total }
      } else {
        member.inner = []
        member.hasList = false
        member.reason = FlowReason.listTooLong
      }
      flows.update(member: index, of: id, &output) { $0 = member }
    }
  }

  /// A cleanup step receives neither the outcome of its flow nor the failures that it does not need.
  func resultPageUpToVersion10(for slot: Int32, from first: Int?) -> ResultPage? {
    let id = executions[slot].id
    guard let store = flows.results.store(of: top(of: id)) else { return nil }
    var page = ResultPage(store: store, first: first)
    var options = executions[slot].options.flow
    while let index = options?.memberIndex, let flow = flows[options?.parent ?? .none],
      flow.source.kind != .children
    {
      for need in flow.members[index].needs { page.add(flow.members[need]) }
      options = flow.members[index].needs.isEmpty ? flow.source.options : nil
    }
    if let flow = flows[id] { page.add(childrenOf: flow) }
    return page.isEmpty ? nil : page
  }
}
