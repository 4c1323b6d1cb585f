import Definitions
import Messages
package import Units

/// Creates the executions of a flow's steps, hosts, items and children.
extension StateMachine {
  /// Returns the parent of a flow. If it has ended while parts remain, returns its last state.
  package func parentExecution(of id: RecordID) -> LiveExecution? {
    if let slot = executions.slot(of: id) { return executions[slot] }
    guard let ended = flows[id]?.source.endedParent?.value, let job = jobs.slot(of: ended.job),
      let version = jobs.version(ended.version, of: job),
      let queue = queues.slot(named: ended.queue)
    else { return nil }
    var parent = ended.execution
    (parent.job, parent.version, parent.queue) = (job, version, queue)
    return parent
  }

  /// Creates the execution of a planned member, or marks the member as failed if that is
  /// impossible.
  /// - Returns: the size of the payload in bytes, or nil if the member has to wait.
  mutating func createMember(
    _ index: Int, of id: RecordID, needsRoom: Bool, _ output: inout ApplyOutput
  ) -> Int? {
    guard let source = flows[id]?.source, let member = flows[id]?.members[index],
      let parent = parentExecution(of: id)
    else { return nil }
    func fail(_ problem: StepProblem) -> Int {
      flows.update(member: index, of: id, &output) { $0.error = problem.subject }
      return failMember(index, of: id, reason: problem.reason, &output)
    }
    if conditionHolds(of: member, in: id) == nil {
      return fail(StepProblem(FlowReason.outputMissing))
    }
    if !member.rule.forEach.isEmpty, !member.hasList {
      let writer = flows[id]?.members.first {
        $0.name == FlowStep(forEach: member.rule.forEach).listStep
      }
      if member.reason.isEmpty, let writer, writer.reason == FlowReason.treatedAsDone {
        return fail(StepProblem(FlowReason.outputMissing, ["forEach", writer.name]))
      }
      return fail(
        StepProblem(member.reason.isEmpty ? FlowReason.notAList : member.reason, [member.error]))
    }
    guard case (var new, let queue)? = plan(member, index, source, parent), !isWatched(job: new.job)
    else {
      return fail(StepProblem(FlowReason.jobUnavailable))
    }
    guard link(&new, as: member, index, of: id, source, &output) else { return nil }
    if member.kind == .steps || member.kind == .items, let problem = addValues(toParametersOf: &new)
    {
      return fail(problem)
    }
    if member.kind != .children, resolveFlow(of: new).kind == .children,
      let options = new.options.flow
    {
      if let problem = problem(withVariablesOf: new) { return fail(problem) }
      if options.siteOwner != .none || !options.staysOnHost {
        let site = binding(of: index, in: id, options)
        new.placement = new.placement?.bound(to: site)
        new.options.flow?.boundHost = site.host
      }
    }
    let bytes = createPart(
      &new, in: queue, as: member, index, of: parent, source, needsRoom: needsRoom, &output)
    if bytes != nil, member.kind == .steps {
      let definition = definition(ofFlow: id)
      let hash = commandHash(of: member, in: definition, run: id)
      flows.update(member: index, of: id, &output) {
        ($0.trace.command, $0.trace.variables) = (hash, member.variablesHash(in: definition))
      }
    }
    return bytes
  }

  /// Returns a hash of a step's command and variables, or of those of its job. It is 0 without a command.
  /// The flow's variables count only if the command names them, because they are shared by all steps.
  /// - Parameter run: the flow whose job versions count, or `.none` for the newest ones.
  func commandHash(of member: FlowMember, in definition: FlowDefinition?, run: RecordID) -> UInt64 {
    let step = definition?[step: member.name] ?? FlowStep()
    let slot = member.rule.isCommand ? nil : version(ofPart: member.job, in: run)
    let job = slot.map { jobs[version: $0].definition.message }
    let command = job?.command ?? step.command
    let shared = job == nil ? definition?.environment ?? [] : []
    let used = shared.isEmpty ? [] : CommandNames(command).expanded
    var variables = job?.environment ?? shared.filter { used.contains($0.key) }
    variables.override(with: step.environment)
    return command.isEmpty ? 0 : StepTrace.hash(variables, with: command)
  }

  /// Ends a member that gets no execution, and returns 0 as the size of its payload.
  mutating func failMember(
    _ index: Int, of id: RecordID, reason: String, _ output: inout ApplyOutput
  ) -> Int {
    flows.update(member: index, of: id, &output) {
      $0.status = .ended
      $0.state = .failed
      $0.reason = reason
    }
    return 0
  }

  /// Gives a planned execution its position in the flow.
  /// - Returns: false if the member has to wait.
  mutating func link(
    _ new: inout NewExecution, as member: FlowMember, _ index: Int, of id: RecordID,
    _ source: Flow.Source, _ output: inout ApplyOutput
  ) -> Bool {
    // The job's earlier executions are being cancelled because it was deleted. This run continues
    // when they have ended.
    guard jobs[job: new.job].deletion != .cancelling else {
      flows.wake(id, at: time + .seconds(1), &output)
      return false
    }
    var options = new.options.flow ?? FlowOptions()
    (options.parent, options.memberIndex, options.depth) = (id, index, source.options.depth + 1)
    options.plan = member.inner
    chooseRules(of: .none, &options)
    new.options.flow = options
    return true
  }

  /// Creates the execution that has been prepared for a member.
  /// - Returns: the size of the payload in bytes, or nil if the member has to wait.
  mutating func createPart(
    _ new: inout NewExecution, in queue: String, as member: FlowMember, _ index: Int,
    of parent: LiveExecution, _ source: Flow.Source, needsRoom: Bool, _ output: inout ApplyOutput
  ) -> Int? {
    let id = parent.id
    if let key = parent.options.runKey {
      new.options.runKey = flows[id]?.members.runKey(of: index, under: key)
    }
    (new.origin, new.inherited) = (.child, source.cause)
    (new.principal, new.trace) = (source.principal, source.trace)
    new.otherRequesters = source.otherRequesters
    inherit(&new, from: parent)
    if needsRoom, !hasRoom(for: new) { return nil }
    if new.options.flow?.boundHost.isEmpty == false { checkSiteSoon(of: id, &output) }
    let isHeld = !hasBegunFlow(id)
    if isHeld { new.blocks.insert(.needs) }
    let (bytes, job) = (new.payload.count, jobs[job: new.job].name)
    let child = createExecution(resolveQueue(of: new, named: queue, &output), &output)
    let isAway = member.kind == .hosts && isHostAway(of: child)
    flows.update(member: index, of: id, &output) { [time] in
      ($0.status, $0.execution, $0.job, $0.inner) = (isHeld ? .held : .open, child, job, [])
      if !isAway || $0.awaySince != FlowMember.longAgo { $0.awaySince = isAway ? time : .epoch }
    }
    return bytes
  }

  private func hasRoom(for new: NewExecution) -> Bool {
    checkCapacity(new.job, queue: new.queue ?? new.version.map { jobs[version: $0].queue }) == nil
      && (try? checkLimits(of: [new])) != nil
      && (try? executions.placements.checkRoom(for: new.placement.map { [$0] } ?? [])) != nil
  }

  /// Returns the execution for a member and the name of the queue that it requests, or nil if the
  /// member's job is unavailable.
  func plan(
    _ member: FlowMember, _ index: Int, _ source: Flow.Source, _ parent: LiveExecution
  ) -> (NewExecution, String)? {
    member.kind == .children
      ? plan(child: member, of: parent) : planPart(member, index, source, parent).map { ($0, "") }
  }

  /// Returns the execution for a child, with the job version that its run has pinned.
  func plan(child member: FlowMember, of parent: LiveExecution) -> (NewExecution, String)? {
    let pinned = parent.isFixed ? version(ofPart: member.job, in: parent.id) : nil
    guard case (var new, let queue)? = try? plan(child: member, "", version: pinned) else {
      return nil
    }
    if let pinned {
      new.placement = PlacementRule(new.placement, fixedTo: jobs[version: pinned].placement)
    }
    let hasChildren = member.inner.first?.kind == .children
    return hasChildren && resolveFlow(of: new).kind != .children ? nil : (new, queue)
  }

  /// Returns an execution with everything that a host, an item or a step inherits from a fixed run.
  func inheritedPart(of parent: LiveExecution, _ source: Flow.Source, as member: FlowMember) -> (
    NewExecution, FlowOptions
  ) {
    let above = source.options
    var options = FlowOptions()
    (options.forHost, options.item) = (above.targetHost, above.item)
    options.staysOnHost = above.staysOnHost || !above.host.isEmpty
    var new = NewExecution(job: parent.job)
    new.version = parent.version
    if mutations.contains(.usesNewestDefinitions), !source.hasSteps, member.kind == .hosts {
      new.version = jobs[job: parent.job].current
    }
    (new.payload, new.contentType, new.labels) = (source.payload, source.contentType, source.labels)
    // A deploy may have added parameters between the creation of the run and its start.
    addDefaults(to: &new)
    (new.queue, new.options.limits) = (parent.queue, parent.options.limits)
    new.options.attempts = parent.options.attempts
    return (new, options)
  }

  private func planPart(
    _ member: FlowMember, _ index: Int, _ source: Flow.Source, _ parent: LiveExecution
  ) -> NewExecution? {
    let above = source.options
    var (new, options) = inheritedPart(of: parent, source, as: member)
    new.placement = PlacementRule(parent.placement, fixedTo: parent.placement?.fixed ?? Placement())
    switch member.kind {
    case .children: return nil
    case .hosts:
      guard let rule = PlacementRule.on(host: member.name, within: parent.placement?.requested)
      else { return nil }
      options.host = member.name
      new.placement = PlacementRule(rule, fixedTo: parent.placement?.fixed ?? Placement())
    case .items:
      (options.step, options.isCommandStep) = (above.step, above.isCommandStep)
      (options.item, options.itemNumber) = (member.input, index + 1)
      (options.siteOwner, options.sharesOnlyHost) = (above.siteOwner, above.sharesOnlyHost)
      if !above.isCommandStep,
        definition(ofFlow: above.parent)?.names[above.step]?.readsItem != true
      {
        (new.payload, new.contentType) = (member.input, "")
      }
    case .steps:
      guard let flow = jobs[version: parent.version].definition.policy.flow?.value else {
        return nil
      }
      let step = flow[step: member.name]
      (options.step, options.isCommandStep) = (member.name, member.rule.isCommand)
      if !member.rule.forEach.isEmpty { options.fanOut = Int(step.parallel) }
      if !member.input.isEmpty { (new.payload, new.contentType) = (member.input, "") }
      if !member.rule.isCommand {
        let isCleanup = member.rule.isCleanup
        guard let version = version(ofPart: member.job, in: parent.id, isCleanup: isCleanup) else {
          return nil
        }
        (new.job, new.version, new.queue) = (jobs[version: version].job, version, nil)
        new.options = ExecutionOptions()
      } else if !member.input.isEmpty, let own = parameters(ofVersion: parent.version) {
        new.payload = own.payload(ofStep: member.input, inRun: source.payload)
      }
      place(step, of: flow, &new, &options, below: parent, above)
      limitAttempts(of: step, &new)
    }
    new.options.flow = options
    return new
  }

  /// Applies a step's `timeout` and retries to its attempts, unless they cover its flow as a whole. See
  /// `stepDeadline` and `retryFlow`.
  private func limitAttempts(of step: FlowStep, _ new: inout NewExecution) {
    let isFlow = step.runsJob && flowDefinition(of: new)?.steps.isEmpty == false
    var attempts = new.options.attempts ?? AttemptOptions()
    if let timeout = step.timeout, !isFlow { attempts.timeouts.orEmpty.attempt = timeout }
    if !isFlow || step.retryScope == .commands {
      if let delay = step.retryDelay { attempts.retry.orEmpty.delay = delay }
      if let retries = step.retries { attempts.retry.orEmpty.retries = retries }
    }
    if attempts != AttemptOptions() { new.options.attempts = attempts }
  }
}
