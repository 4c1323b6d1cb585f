import Definitions
import Messages
import Units

/// How a run of machine version 11 creates and places its parts. Only command steps follow the run's
/// host. This code is frozen.
extension StateMachine {
  mutating func createMemberInVersion11(
    _ index: Int, of id: RecordID, needsRoom: Bool, _ output: inout ApplyOutput
  ) -> Int? {
    guard let source = flows[id]?.source, let member = flows[id]?.members[index],
      let parent = parentExecution(of: id)
    else { return nil }
    func fail(_ reason: String) -> Int { failMember(index, of: id, reason: reason, &output) }
    if let reason = missingInputUpToVersion11(of: member, in: id) { return fail(reason) }
    guard case (var new, let queue)? = planInVersion11(member, index, source, parent) else {
      return fail(FlowReason.jobUnavailable)
    }
    guard link(&new, as: member, index, of: id, source, &output) else { return nil }
    if !addOutputsInVersion11(toParametersOf: &new) { return fail(FlowReason.outputDenied) }
    if member.kind != .children, resolveFlow(of: new).kind == .children,
      let options = new.options.flow,
      options.siteOwner != .none || options.isCommandStep && !options.staysOnHost
    {
      let site = bindingInVersion11(of: index, in: id, following: options.siteOwner)
      new.placement = new.placement?.bound(to: site)
      new.options.flow?.boundHost = site.host
    }
    return createPart(
      &new, in: queue, as: member, index, of: parent, source, needsRoom: needsRoom, &output)
  }

  /// Returns the end reason of a member whose condition lacks an output, or whose list is missing.
  func missingInputUpToVersion11(of member: FlowMember, in id: RecordID) -> String? {
    if conditionHolds(of: member, in: id) == nil { return FlowReason.outputMissing }
    guard !member.rule.forEach.isEmpty, !member.hasList else { return nil }
    return member.reason.isEmpty ? FlowReason.notAList : member.reason
  }

  func planInVersion11(
    _ member: FlowMember, _ index: Int, _ source: Flow.Source, _ parent: LiveExecution
  ) -> (NewExecution, String)? {
    member.kind == .children
      ? plan(child: member, of: parent)
      : planPartInVersion11(member, index, source, parent).map { ($0, "") }
  }

  private func planPartInVersion11(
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
      options.siteOwner = above.siteOwner
      if !above.isCommandStep { (new.payload, new.contentType) = (member.input, "") }
    case .steps:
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
        let isCleanup = member.rule.isCleanup
        guard let version = version(ofPart: member.job, in: parent.id, isCleanup: isCleanup) else {
          return nil
        }
        (new.job, new.version, new.queue) = (jobs[version: version].job, version, nil)
        (new.options, fixed) = (ExecutionOptions(), jobs[version: version].placement)
      }
      if step.on.isEmpty {
        options.siteOwner = siteOwnerInVersion11(ofStep: member.rule, new, in: parent.id)
      } else {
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
        // The timeout of a step that runs a flow limits that flow as a whole. See `stepDeadline`.
        let isFlow =
          step.runsJob && new.version.map { jobs[version: $0].definition.steps.isEmpty } == false
        if let timeout = step.timeout, !isFlow { attempts.timeouts.orEmpty.attempt = timeout }
        if let retries = step.retries { attempts.retry.orEmpty.retries = retries }
        new.options.attempts = attempts
      }
    }
    if !options.isCommandStep, !member.input.isEmpty {
      addParametersInVersion11(ofFlow: parent.id, to: &new)
    }
    (new.placement, new.options.flow) = (PlacementRule(requested, fixedTo: fixed), options)
    return new
  }

  /// Returns the flow whose host a step without `on` follows, or `.none` if the step is placed alone.
  private func siteOwnerInVersion11(ofStep rule: StepRule, _ new: NewExecution, in id: RecordID)
    -> RecordID
  {
    guard let above = flows[id]?.source.options else { return .none }
    let owner = above.siteOwner == .none ? id : above.siteOwner
    if flows[owner]?.progress.site.workspace != RecordID.none {
      return new.version.map(hasWorkspace) == true ? owner : .none
    }
    let isInFleetRun = above.staysOnHost || !above.host.isEmpty
    return rule.isCommand && (rule.forEach.isEmpty || rule.isCleanup) && !isInFleetRun ? id : .none
  }

  /// Gives a flow of steps its workspace. A requeued run returns to the site of the work that it keeps.
  mutating func openSiteInVersion11(of id: RecordID, _ output: inout ApplyOutput) {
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
  func bindingInVersion11(of index: Int, in id: RecordID, following owner: RecordID) -> RunSite {
    let site = flows[owner]?.progress.site ?? RunSite()
    guard site.workspace == .none else { return site }
    return RunSite(host: hostOfWorkInVersion11(cleanedUpBy: index, in: id) ?? site.host)
  }

  /// Returns the host of the first step that a cleanup command undoes, among those with the same `on`.
  private func hostOfWorkInVersion11(cleanedUpBy index: Int, in id: RecordID) -> String? {
    guard let flow = flows[id] else { return nil }
    let (members, above) = (flow.members, flow.source.options)
    if flow.source.kind == .items {
      return above.memberIndex.flatMap { hostOfWorkInVersion11(cleanedUpBy: $0, in: above.parent) }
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
  mutating func noteHostInVersion11(of slot: Int32, session: Int, _ output: inout ApplyOutput) {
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

  /// A run moves unless it has a workspace, and a cleanup step never leaves the host of its work.
  func mayMoveInVersion11(_ index: Int, of id: RecordID, following owner: RecordID) -> Bool {
    flows[owner]?.progress.site.workspace ?? RecordID.none == RecordID.none
      && hostOfWorkInVersion11(cleanedUpBy: index, in: id) == nil
  }
}
