import Definitions
import Messages
package import Units

/// Links new executions into flows, as parents and as children.
extension StateMachine {
  /// Adds the execution to the flow of the parent that it names, and opens its own flow if it needs
  /// one. Called by `createExecution`.
  mutating func enterFlows(_ new: inout NewExecution, _ id: RecordID, _ output: inout ApplyOutput) {
    // Earlier machine versions accept a child policy and a target, but ignore them.
    guard version.follows(settled: .flows) else {
      new.options.flow = nil
      return
    }
    var (options, kind) = resolveFlow(of: new)
    if options.parent != .none, options.memberIndex == nil { join(&new, &options, id, &output) }
    options.request = []
    options.plan.removeAll { $0.kind != kind }
    let isParent = kind != .children || !options.plan.isEmpty
    (options.run, options.followsSixRules) = (.none, false)
    if options.parent != .none || isParent { chooseRules(of: id, &options) }
    options.share = RunShare()
    options.payloadOwner = .none
    options.payloadBytes = 0
    shareRunByRules(with: new, &options)
    if isParent {
      var source = Flow.Source(kind: kind, job: jobs[job: new.job].id, options: options)
      source.inherit(from: new, at: time)
      source.runsStepsByHost = kind == .hosts && flowDefinition(of: new)?.steps.isEmpty == false
      source.usesOuterPins = new.version != nil && options.parent != .none
      if !flows.hasRoom(for: FlowSize(bytes: source.ownPayload.count)) {
        (source.payload, source.isTooLarge) = ([], true)
      }
      openFlow(id, source, &output)
      new.blocks.insert(.children)
    }
    (options.plan, options.store) = ([], .none)
    new.options.flow = options == FlowOptions() ? nil : options
  }

  private mutating func openFlow(_ id: RecordID, _ source: Flow.Source, _ output: inout ApplyOutput)
  {
    var source = source
    source.top = flows[source.options.parent]?.source.top ?? id
    flows.put(source, of: id, &output)
    openJointLog(of: id, plan: source.options.plan, &output)
    flows.wake(id, at: time, &output)
    guard source.top == id else { return }
    flows.update(id, &output) { $0.size = source.options.plan.size }
    flows.results.hold(source.options.store == .none ? id : source.options.store, by: id, &output)
  }

  private mutating func join(
    _ new: inout NewExecution, _ options: inout FlowOptions, _ id: RecordID,
    _ output: inout ApplyOutput
  ) {
    let parent = options.parent
    guard let slot = executions.slot(of: parent),
      flows[parent]?.source.kind ?? .children == .children
    else {
      // The parent ended while a large batch was being created, so the child expires.
      (options.parent, new.startBy) = (.none, time)
      new.blocks.insert(.needs)
      return
    }
    let live = executions[slot]
    if flows[parent] == nil {
      var source = Flow.Source(
        job: jobs[job: live.job].id, options: live.options.flow ?? FlowOptions())
      chooseRules(of: parent, &source.options)
      source.inherit(from: new, at: time)
      openFlow(parent, source, &output)
    }
    addPlannedChildren(of: parent, &output)
    if live.attempt > 0 || hasBegunFlow(parent) { beginFlow(parent, &output) }
    if live.phase == .waiting, !live.blocks.contains(.children) {
      block(slot, by: .children, &output)
    }
    let isHeld = !hasBegunFlow(parent)
    if isHeld { new.blocks.insert(.needs) }
    (options.memberIndex, options.depth) = (
      flows[parent]?.members.count, (live.options.flow?.depth ?? 0) + 1
    )
    let member = FlowMember(
      kind: .children, job: jobs[job: new.job].name, input: options.request,
      isAdded: live.attempt > 0,
      status: isHeld ? .held : .open, execution: id)
    flows.append(member, to: parent, &output)
    let size = [member].size + options.plan.size
    flows.update(top(of: parent), &output) { $0.size = $0.size + size }
    inherit(&new, from: live)
  }

  func inherit(_ new: inout NewExecution, from parent: LiveExecution) {
    // A run with the default priority leaves its parts the priorities of their own jobs.
    if !version.follows(settled: .partsKeepPriority)
      || parent.priority != JobDefinition.defaultPriority || new.options.isOwnPart
    {
      new.priority = new.priority ?? parent.priority
    }
    if new.cause == .none { new.cause = parent.id }
    if new.root == .none { new.root = parent.root }
    new.chain = parent.chain
    var attempts = new.options.attempts ?? AttemptOptions()
    if let deadline = parent.options.attempts?.finishBy, deadline != .epoch,
      attempts.finishBy == .epoch, attempts.timeouts?.finishWithin == nil
    {
      attempts.finishBy = deadline
      new.options.attempts = attempts
    }
    if let shared = parent.options.limits, shared.fairnessKey != nil,
      new.options.limits?.fairnessKey == nil
    {
      var limits = new.options.limits ?? LimitOptions()
      (limits.fairnessKey, limits.weight) = (shared.fairnessKey, shared.weight)
      new.options.limits = limits
    }
  }

  package func hasBegunFlow(_ id: RecordID) -> Bool {
    !flows.isEmpty && flows[id]?.progress.began ?? .epoch != .epoch
  }

  mutating func replaceFlowPayload(
    _ id: RecordID, by new: NewExecution, _ output: inout ApplyOutput
  ) {
    guard var source = flows[id]?.source, source.kind != .children else { return }
    source.isTooLarge = !flows.hasRoom(
      for: FlowSize(bytes: new.payload.count - source.payload.count))
    let first = source.otherRequesters.first ?? source.principal
    source.inherit(from: new, at: time)
    // The first request's options still apply, so its author remains a requester of the steps.
    if version.follows(settled: .indirectRequesters) { source.otherRequesters = [first] }
    if source.isTooLarge { source.payload = [] }
    flows.put(source, of: id, &output)
  }

  // MARK: Members

  /// Adds the members that were made from the flow's plan. The caller then calls `clearPlan`.
  mutating func addMembers(_ members: [FlowMember], to id: RecordID, _ output: inout ApplyOutput) {
    guard let source = flows[id]?.source else { return }
    let growth = members.size - source.options.plan.size
    flows.update(source.top, &output) { $0.size = $0.size + growth }
    flows.update(id, &output) { $0.hasMembers = true }
    for member in members { flows.append(member, to: id, &output) }
  }

  mutating func clearPlan(of id: RecordID, _ output: inout ApplyOutput) {
    guard var source = flows[id]?.source, !source.options.plan.isEmpty else { return }
    source.options.plan = []
    flows.put(source, of: id, &output)
  }

  mutating func addPlannedChildren(of id: RecordID, _ output: inout ApplyOutput) {
    guard flows[id]?.progress.hasMembers == false, let plan = flows[id]?.source.options.plan else {
      return
    }
    addMembers(plan.map(\.repeated), to: id, &output)
    clearPlan(of: id, &output)
  }

  /// Creates the children of a new parent immediately, so that the response can name them. Any
  /// children that are not created here are created when the flow begins.
  mutating func createChildren(of id: RecordID, _ output: inout ApplyOutput) -> [EnqueueResponse] {
    guard flows[id]?.source.kind == .children, flows[id]?.progress.hasMembers == false,
      let slot = executions.slot(of: id)
    else { return [] }
    addPlannedChildren(of: id, &output)
    if executions[slot].blocks == .children, executions[slot].notBefore <= time {
      beginFlow(id, &output)
    }
    var responses: [EnqueueResponse] = []
    for index in 0..<(flows[id]?.members.count ?? 0) where entry.room > 2 * StateMachine.margin {
      _ = createMemberByRules(index, of: id, needsRoom: false, &output)
      let child = flows[id]?.members[index].execution ?? .none
      var response = createdResponse(child)
      response.children = createChildren(of: child, &output)
      responses.append(response)
    }
    return responses
  }
}

extension Flow.Source {
  fileprivate mutating func inherit(from new: NewExecution, at time: Instant) {
    (principal, otherRequesters, trace) = (new.principal, new.otherRequesters, new.trace)
    cause =
      new.inherited
      ?? ExecutionCause(
        due: new.due ?? new.notBefore ?? time, jittered: max(new.notBefore ?? time, time),
        fired: time,
        schedule: new.schedule, scheduleName: new.scheduleName, standsFor: new.standsFor,
        backfill: new.backfill, event: new.origin == .listener ? new.cause : .none, zone: new.zone)
    guard kind != .children else { return }
    (payload, contentType, labels) = (new.payload, new.contentType, new.labels)
    var record = RecordReader(new.encodedLabels)
    if !new.encodedLabels.isEmpty { labels = record.labels() }
  }
}
