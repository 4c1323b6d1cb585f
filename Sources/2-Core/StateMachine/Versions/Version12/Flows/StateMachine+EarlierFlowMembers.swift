import Definitions
import Messages
import Units

/// How a run from before machine version 11 creates the executions of its members. They are placed
/// separately, and take no parameters from outputs. This code is frozen.
extension StateMachine {
  mutating func startUpToVersion10(
    _ indexes: [Int], of id: RecordID, _ budget: inout Int, _ output: inout ApplyOutput
  ) {
    if !indexes.isEmpty, let paused = pausedParent(of: id) {
      let job = jobs[job: executions[paused].job].id
      return flows.update(id, &output) { $0.pausedBy = job }
    }
    var needsRoom = flows[id]?.members.contains { $0.status == .open } == true
    for index in indexes {
      guard mayWork(budget), let member = flows[id]?.members[index] else { return }
      budget -= 1
      if let slot = executions.slot(of: member.execution) {
        flows.update(member: index, of: id, &output) { $0.status = .open }
        unblock(slot, from: .needs, &output)
      } else {
        guard let bytes = createMemberUpToVersion10(index, of: id, needsRoom: needsRoom, &output)
        else { return }
        budget -= bytes / 4_096
      }
      if flows[id]?.members[index].status == .open {
        needsRoom = true
        if let slot = (flows[id]?.members[index].execution).flatMap({ executions.slot(of: $0) }) {
          noteCleanup(ofJob: executions[slot].job)
        }
      } else {
        flows.wake(id, at: time, &output)
        if flows[id]?.source.policy == .failParent { return }
      }
    }
  }

  mutating func createMemberUpToVersion10(
    _ index: Int, of id: RecordID, needsRoom: Bool, _ output: inout ApplyOutput
  ) -> Int? {
    guard let source = flows[id]?.source, let member = flows[id]?.members[index],
      let parent = parentExecution(of: id)
    else { return nil }
    if let reason = missingInputUpToVersion11(of: member, in: id) {
      return failMember(index, of: id, reason: reason, &output)
    }
    guard case (var new, let queue)? = planUpToVersion10(member, index, source, parent) else {
      return failMember(index, of: id, reason: FlowReason.jobUnavailable, &output)
    }
    guard link(&new, as: member, index, of: id, source, &output) else { return nil }
    return createPart(
      &new, in: queue, as: member, index, of: parent, source, needsRoom: needsRoom, &output)
  }

  func planUpToVersion10(
    _ member: FlowMember, _ index: Int, _ source: Flow.Source, _ parent: LiveExecution
  ) -> (NewExecution, String)? {
    if member.kind == .children { return plan(child: member, of: parent) }
    let new =
      parent.isFixed ? planFixed(member, index, source, parent) : planNewest(member, source, parent)
    return new.map { ($0, "") }
  }

  private func planFixed(
    _ member: FlowMember, _ index: Int, _ source: Flow.Source, _ parent: LiveExecution
  ) -> NewExecution? {
    let above = source.options
    var (new, options) = inheritedPart(of: parent, source, as: member)
    var (requested, fixed) = (parent.placement?.requested, parent.placement?.fixed ?? Placement())
    switch member.kind {
    case .children: return nil
    case .hosts:
      guard let rule = PlacementRule.on(host: member.name, within: requested) else { return nil }
      (options.host, requested) = (member.name, rule)
    case .items:
      (options.step, options.isCommandStep) = (above.step, above.isCommandStep)
      (options.item, options.itemNumber) = (member.input, index + 1)
      if !above.isCommandStep { (new.payload, new.contentType) = (member.input, "") }
    case .steps:
      // A flow that began under machine version 9 may have steps that its job version does not define.
      let step = jobs[version: parent.version].definition.steps.placed(member.name)
      (options.step, options.isCommandStep) = (member.name, member.rule.isCommand)
      if !member.rule.forEach.isEmpty { options.fanOut = Int(step.parallel) }
      if !member.input.isEmpty { (new.payload, new.contentType) = (member.input, "") }
      if member.rule.isCommand, !member.input.isEmpty,
        let own = parameters(ofVersion: parent.version)
      {
        new.payload = own.payload(ofStep: member.input, inRun: source.payload)
      }
      if !member.rule.isCommand {
        guard let version = version(ofPart: member.job, in: parent.id) else { return nil }
        (new.job, new.version, new.queue) = (jobs[version: version].job, version, nil)
        (new.options, fixed) = (ExecutionOptions(), jobs[version: version].placement)
      }
      if !step.on.isEmpty {
        let elsewhere = Placement(required: step.on)
        (options.staysOnHost, requested) = (false, nil)
        if member.rule.isCommand {
          fixed = elsewhere
        } else {
          requested = try? PlacementRule(elsewhere)
        }
      }
      if step.timeout != nil || step.retries != nil || step.retryDelay != nil {
        var attempts = new.options.attempts ?? AttemptOptions()
        if let delay = step.retryDelay { attempts.retry.orEmpty.delay = delay }
        if let timeout = step.timeout { attempts.timeouts.orEmpty.attempt = timeout }
        if let retries = step.retries { attempts.retry.orEmpty.retries = retries }
        new.options.attempts = attempts
      }
    }
    (new.placement, new.options.flow) = (PlacementRule(requested, fixedTo: fixed), options)
    return new
  }

  /// Before machine version 10, steps and hosts look up their job when their turn comes.
  private func planNewest(_ member: FlowMember, _ source: Flow.Source, _ parent: LiveExecution)
    -> NewExecution?
  {
    guard let job = try? job(member.job, "job") else { return nil }
    var (new, options) = (NewExecution(job: job), FlowOptions())
    (new.payload, new.contentType) =
      member.input.isEmpty ? (source.payload, source.contentType) : (member.input, "")
    (new.labels, new.placement) = (source.labels, parent.placement)
    if member.kind == .steps {
      options.step = member.name
    } else {
      guard flowDefinition(of: new.job)?.steps.isEmpty != false,
        let rule = PlacementRule.on(host: member.name, within: parent.placement)
      else { return nil }
      (options.host, new.placement) = (member.name, rule)
      (new.queue, new.options.limits) = (parent.queue, parent.options.limits)
      new.options.attempts = parent.options.attempts
    }
    new.options.flow = options
    return new
  }
}
