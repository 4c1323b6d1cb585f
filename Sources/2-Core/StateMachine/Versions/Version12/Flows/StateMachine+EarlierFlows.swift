import Definitions
import Messages
import Units

/// How a run from before machine version 11 begins and advances. Such a run has no site, holds no limits,
/// and ends at once when it is stopped. This code is frozen.
extension StateMachine {
  mutating func advanceUpToVersion10(
    flow id: RecordID, _ budget: inout Int, _ output: inout ApplyOutput
  ) {
    guard let before = flows[id]?.source else { return }
    guard let slot = executions.slot(of: id) else {
      guard windDownUpToVersion10(id, &budget, &output) else { return }
      budget -= (flows[id]?.members.count ?? 0) / 10
      return closeFlowUpToVersion10(id, &output)
    }
    // A flow that began under machine version 9 is fixed when it is first advanced after the upgrade.
    if hasBegunFlow(id) {
      fixRun(slot, &output)
    } else {
      beginIfAllowedUpToVersion10(slot, before, &output)
    }
    guard let source = flows[id]?.source else { return }
    let isRunning = flows[id]?.progress.stage == .running
    if flows[id]?.progress.hasMembers == false, isRunning || choosesHostsEarly(slot, source),
      let reason = planMembersUpToVersion10(slot, source, &budget, &output)
    {
      return finish(slot, .failed, reason: reason, &output)
    }
    guard isRunning else { return }
    noteChange(below: id, &output)
    let failures = flows[id]?.members.count(where: \.isFailure) ?? 0
    if failures > 0, source.policy == .failParent {
      if windDownUpToVersion10(id, &budget, &output), executions[slot].phase == .waiting {
        finish(slot, .failed, reason: FlowReason.childFailed, &output)
      }
    } else if flows[id]?.members.allSatisfy(\.isOver) == true {
      concludeUpToVersion10(slot, source, &output)
    } else if source.kind == .hosts {
      let target = source.options.target ?? Target()
      guard let wave = dueWave(slot, target, failures: failures, &output) else { return }
      watchHostsUpToVersion10(of: id, target, &budget, &output)
      guard mayWork(budget) else { return }
      let hosts = memberIndexes(in: id) { $0.status == .planned && $0.wave == wave }
      startUpToVersion10(hosts, of: id, &budget, &output)
    } else {
      startUpToVersion10(readyMembersUpToVersion10(of: id, &output), of: id, &budget, &output)
    }
  }

  // MARK: Beginning

  private mutating func beginIfAllowedUpToVersion10(
    _ slot: Int32, _ source: Flow.Source, _ output: inout ApplyOutput
  ) {
    let live = executions[slot]
    if live.blocks != .children || live.notBefore > time {
      flows.update(live.id, &output) { $0.stage = .waiting }
      if live.blocks == .children { flows.wake(live.id, at: live.notBefore, &output) }
    } else if source.kind == .items || source.isHostRun {
      if !isHostAway(of: live.id) { beginFlow(live.id, &output) }
    } else if source.countsAsRun, isAddedBelowLimit(live.id) {
      flows.update(live.id, &output) { $0.stage = .waiting }
      guard waitReasonUpToVersion10(ofFlow: slot) ?? .jobLimit != .jobLimit else {
        return beginFlow(live.id, &output)
      }
      flows.wake(live.id, at: time + .seconds(5), &output)
    } else if source.kind != .children,
      flows.hasLine(source.job) || waitReasonUpToVersion10(ofFlow: slot) != nil
    {
      queueFlowUpToVersion10(slot, &output)
    } else {
      beginFlow(live.id, &output)
    }
  }

  mutating func queueFlowUpToVersion10(_ slot: Int32, _ output: inout ApplyOutput) {
    let live = executions[slot]
    let line =
      version.follows(settled: .flowsWaitByPriority)
      ? FlowLine(priority: live.priority, queue: queues[live.queue].name) : FlowLine()
    flows.update(live.id, &output) {
      $0.stage = .queued
      $0.line = line
    }
  }

  func waitReasonUpToVersion10(ofFlow slot: Int32) -> Admission.WaitReason? {
    if let reason = Admission.waitReason(of: slot, in: self), reason.stopsFlows { return reason }
    return isAtFlowLimit(executions[slot].job) ? .jobLimit : nil
  }

  // MARK: Hosts

  mutating func watchHostsUpToVersion10(
    of id: RecordID, _ target: Target, _ budget: inout Int, _ output: inout ApplyOutput
  ) {
    guard var check = flows[id]?.progress.hostCheck else { return }
    if check <= time {
      checkHostsUpToVersion10(of: id, target, host: "", &budget, &output)
      guard mayWork(budget) else { return }
      check = time + StateMachine.hostCheckInterval(for: target)
      flows.update(id, &output) { $0.hostCheck = check }
    }
    flows.wake(id, at: check, &output)
  }

  /// A cleanup step waits for its host no longer than any other step.
  private mutating func checkHostsUpToVersion10(
    of id: RecordID, _ target: Target, host: String, _ budget: inout Int,
    _ output: inout ApplyOutput
  ) {
    for index in memberIndexes(in: id, where: { $0.status == .open }) where mayWork(budget) {
      guard let member = flows[id]?.members[index] else { continue }
      let host = member.kind == .hosts ? member.name : host
      guard let slot = executions.slot(of: member.execution) else {
        if flows[member.execution]?.source.endedParent != nil {
          checkHostsUpToVersion10(of: member.execution, target, host: host, &budget, &output)
        }
        continue
      }
      guard member.kind == .hosts || executions[slot].options.flow?.staysOnHost == true else {
        continue
      }
      if flows[member.execution]?.source.kind ?? .children != .children {
        checkHostsUpToVersion10(of: member.execution, target, host: host, &budget, &output)
      }
      checkHost(host, of: member, slot, wait: target.hostWait, &budget, &output)
    }
  }
}
