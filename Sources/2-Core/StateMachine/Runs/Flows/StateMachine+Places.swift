import Definitions
import Messages
import Units

/// The rules "Place" and "Files": the steps, items and sub-flows of a run use its host, and a cleanup
/// step uses the host of its work (decision 0066). `+Sites` keeps waiting parts bound to these hosts.
extension StateMachine {
  /// Gives a step its placement, and the site that it follows.
  func place(
    _ step: FlowStep, of flow: FlowDefinition, _ new: inout NewExecution,
    _ options: inout FlowOptions,
    below parent: LiveExecution, _ above: FlowOptions
  ) {
    guard let version = new.version else { return }
    let own = step.runsJob ? jobs[version: version].placement : Placement()
    let leaves = leavesHost(step, running: version)
    let on = leaves && step.runsJob ? step.on : flow.steps.selector(of: step)
    guard on.isEmpty else {
      let elsewhere = Placement(required: on)
      new.placement =
        step.runsJob
        ? PlacementRule(try? PlacementRule(elsewhere), fixedTo: own)
        : PlacementRule(nil, fixedTo: elsewhere)
      options.staysOnHost = false
      return
    }
    let isFlow = step.runsJob && !jobs[version: version].definition.steps.isEmpty
    let wantsFiles =
      step.runsJob
      ? step.shareWorkspace
        ?? ((!isFlow || mutations.contains(.sharesWorkspaces))
          && !(step.spread ?? !own.required.isEmpty))
      : !leaves
    let usesWorkspace = wantsFiles && hasWorkspace(parent.version) && hasWorkspace(version)
    let stays = usesWorkspace || !leaves
    // In a run host by host, the placement already names the host.
    if usesWorkspace || stays && !options.staysOnHost {
      options.siteOwner = above.hasOwnSite ? parent.id : above.siteOwner
      options.sharesOnlyHost = !usesWorkspace
    }
    let inherited =
      stays || !step.runsJob || !choosesWorkers(version) ? parent.placement?.fixed : nil
    new.placement = PlacementRule(parent.placement, fixedTo: own.narrowing(inherited))
  }

  private func leavesHost(_ step: FlowStep, running version: Int32?) -> Bool {
    step.spread
      ?? (step.runsJob
        && (version.map(choosesWorkers) == true || mutations.contains(.spreadsJobSteps)))
  }

  /// Returns `Job.choosesWorkers` without decoding the job.
  func choosesWorkers(_ version: Int32) -> Bool {
    var job = Job(
      module: jobs[version: version].definition.module,
      handler: jobs[version: version].definition.handler)
    job.placement = jobs[version: version].placement
    job.target = jobs[version: version].definition.policy.flow?.value.target
    job.launcher = jobs[version: version].requirements?.onlyLauncher ?? ""
    return job.choosesWorkers
  }

  func hasWorkspace(_ version: Int32) -> Bool {
    jobs[version: version].requirements?.needsWorkspace == true
  }

  /// Returns the outermost flow whose host a site follows.
  func hostOwner(of owner: RecordID) -> RecordID {
    guard let above = flows[owner]?.source.options.siteOwner, above != .none else { return owner }
    return hostOwner(of: above)
  }

  /// Gives a flow of steps its workspace. A requeued run returns to the site of the work that it keeps.
  mutating func openSite(of id: RecordID, _ output: inout ApplyOutput) {
    guard let flow = flows[id], flow.source.kind == .steps, flow.source.options.hasOwnSite,
      let parent = parentExecution(of: id)
    else { return }
    let depth = flow.source.options.depth
    var (members, kept) = (flow.members, [(execution: RecordID, site: RunSite)]())
    while let member = members.popLast() {
      guard !member.rule.isCleanup else { continue }
      // While a cleanup step runs first, the run also keeps the failed parts of sub-flows and items.
      members += member.inner.map { part in
        var part = part
        part.isKept = part.isKept || member.isKept && !member.isDone
        return part
      }
      if let site = member.site?.value, member.isDone || member.isKept {
        kept.append((member.execution, site))
      }
    }
    func newest(where matches: (RunSite) -> Bool) -> RunSite? {
      kept.filter { matches($0.site) }.max { $0.execution < $1.execution }?.site
    }
    var site = RunSite(host: newest { $0.hostDepth == depth }?.host ?? "", depth: depth)
    if hasWorkspace(parent.version) {
      (site.workspace, site.salt) = (id, UInt64(clamping: (time - Instant.epoch).microseconds))
      site = newest { $0.depth == depth && $0.workspace != .none } ?? site
    }
    site.levelsToHost = depth - (flows[hostOwner(of: id)]?.source.options.depth ?? depth)
    flows.update(id, &output) { $0.site = site }
  }

  /// Returns where a member has to run now. The host is empty if the member may start anywhere.
  func binding(of index: Int, in id: RecordID, _ part: FlowOptions) -> RunSite {
    if mutations.contains(.cleansUpAnywhere), flows[id]?.members[index].rule.isCleanup == true {
      return RunSite()
    }
    let root = hostOwner(of: part.siteOwner)
    let isReleased =
      hasLostHostForGood(root)
      && (flows[id]?.members[index].rule.isCleanup == true
        || flow(cleanedUpBy: flows[id]?.source.options) != nil)
    if let site = flows[part.siteOwner]?.progress.site, !site.worker.isEmpty {
      guard part.sharesOnlyHost else { return site }
      if !isReleased { return site.withoutWorkspace }
    }
    let host = isReleased ? nil : flows[root]?.progress.site.host
    return RunSite(host: hostOfWork(cleanedUpBy: index, in: id) ?? host ?? "")
  }

  /// Whether the run's host was ephemeral, and has gone.
  func hasLostHostForGood(_ root: RecordID) -> Bool {
    guard let flow = flows[root], case let host = flow.progress.site.host else { return false }
    return flow.members.contains { $0.ranOnEphemeral && $0.ranOn.utf8.elementsEqual(host.utf8) }
      && !knows(host: host)
  }

  /// Returns the host of the first work that a cleanup step undoes and that is placed alike. For an
  /// item of that step, it is the host of the same item. It is empty if that host was ephemeral and has
  /// gone, because what is left to clean up is then outside the host.
  private func hostOfWork(cleanedUpBy index: Int, in id: RecordID, item: (Int, Bytes)? = nil)
    -> String?
  {
    guard let flow = flows[id] else { return nil }
    let (members, above) = (flow.members, flow.source.options)
    if flow.source.kind == .items {
      return above.memberIndex.flatMap {
        hostOfWork(cleanedUpBy: $0, in: above.parent, item: (index, members[index].input))
      }
    }
    guard flow.source.kind == .steps, members[index].rule.isCleanup || isCleanupPart(above),
      let definition = definition(ofFlow: id)
    else { return nil }
    /// The selector with which a step's job leaves the run's host, or nil if the step runs anywhere.
    func place(of member: FlowMember) -> Bytes? {
      let (step, version) = (definition[step: member.name], version(ofPart: member.job, in: id))
      guard leavesHost(step, running: version) else { return [] }
      let own = version.flatMap { step.spread == nil ? jobs[version: $0].placement.required : nil }
      return own.flatMap { $0.isEmpty ? nil : Bytes($0.utf8) }
    }
    func host(of member: FlowMember) -> String {
      member.ranOnEphemeral && !knows(host: member.ranOn) ? "" : member.ranOn
    }
    let cleanup = definition[step: members[index].name]
    guard let own = place(of: members[index]) else { return nil }
    let on = definition.steps.selector(of: cleanup)
    // The steps of a sub-flow that is a cleanup step run where that cleanup step would.
    let outer =
      on.isEmpty && own.isEmpty
      ? above.memberIndex.flatMap { hostOfWork(cleanedUpBy: $0, in: above.parent) } : nil
    guard cleanup.isCleanup, !cleanup.undoesNothing else { return outer }
    let work = members.ancestors(of: index).map { members[$0] }.filter {
      !$0.rule.isCleanup && (cleanup.undoes.isEmpty || cleanup.undoes.contains($0.name))
        && definition[step: $0.name].on.utf8.elementsEqual(on.utf8)
    }
    if let (position, input) = item {
      for step in work where step.hasList && place(of: step) ?? [] == own {
        let same = step.inner.dropFirst(position).first.flatMap { $0.input == input ? $0 : nil }
        let found = same ?? step.inner.first { $0.input == input }
        if let found, !found.ranOn.isEmpty { return host(of: found) }
      }
    }
    let hosts = work.filter { !$0.ranOn.isEmpty && place(of: $0) == own }.map(host(of:))
    return hosts.first { !$0.isEmpty } ?? hosts.first ?? outer
  }

  /// Records the host on which a part starts. The first part to start chooses the run's host, so a later
  /// grant of the same command that names another host has no effect.
  @inline(never)
  mutating func noteHost(of slot: Int32, session: Int, _ output: inout ApplyOutput) {
    guard let options = executions[slot].options.flow, let index = options.memberIndex,
      !options.step.isEmpty
    else { return }
    // Work that any worker could stop leaves nothing on this one, so the run need not stay with it.
    let isElsewhere =
      sessions[session].runsOnlyLaunchers && executions[slot].addedHost.isEmpty
      && executions[slot].launch?.has(.stopAnywhere) == true
      && !hasWorkspace(executions[slot].version)
    let (host, worker) = (isElsewhere ? "" : hostLabel(of: slot), sessions[session].name)
    let isEphemeral =
      !isElsewhere && sessions[session].isEphemeral && executions[slot].addedHost.isEmpty
    let (owner, root) = (options.siteOwner, hostOwner(of: options.siteOwner))
    let isFirst = options.boundHost.isEmpty && flows[root]?.progress.site.host.isEmpty == true
    if isFirst { flows.update(root, &output) { $0.site.host = host } }
    let opensWorkspace =
      !options.sharesOnlyHost && flows[owner]?.progress.site.worker.isEmpty == true
    flows.update(owner, &output) {
      if opensWorkspace || owner != root && $0.site.worker.isEmpty { $0.site.host = host }
      if opensWorkspace { $0.site.worker = worker }
    }
    if isFirst || opensWorkspace { rebindParts(of: isFirst ? root : owner, &output) }
    var site = flows[owner]?.progress.site
    site?.lostHosts = []
    if options.sharesOnlyHost { site = site?.withoutWorkspace }
    flows.update(member: index, of: options.parent, &output) {
      ($0.ranOn, $0.site, $0.awaySince) = (host, site.map(Boxed.init), .epoch)
      $0.ranOnEphemeral = isEphemeral
    }
    // A sub-flow, or a step with items, runs where its first part does, until all its work has moved.
    var part = options
    while part.siteOwner != .none, let above = flows[part.parent]?.source.options,
      let index = above.memberIndex, let old = flows[above.parent]?.members[index].ranOn,
      !above.step.isEmpty, old.isEmpty || hasLeft(old, part.parent, for: host)
    {
      flows.update(member: index, of: above.parent, &output) {
        ($0.ranOn, $0.ranOnEphemeral) = (host, isEphemeral)
      }
      part = above
    }
  }

  private func hasLeft(_ old: String, _ id: RecordID, for new: String) -> Bool {
    !new.isEmpty && !old.utf8.elementsEqual(new.utf8)
      && flows[id]?.members.contains { $0.ranOn.utf8.elementsEqual(old.utf8) } == false
  }

  /// Decides what happens to a part for which its host has no worker now.
  func lostHostAction(for slot: Int32, _ index: Int, _ part: FlowOptions) -> LostHostAction {
    if part.siteOwner != .none, mayMove(hostOwner(of: part.siteOwner)),
      hostOfWork(cleanedUpBy: index, in: part.parent) == nil
    {
      return .move
    }
    let isPresent =
      !sessions(onHost: part.boundHost).isEmpty || connectedHost(part.boundHost) != nil
    let kind = Admission.kind(of: slot, in: self)
    return isPresent
      && !hasWorker(onHost: part.boundHost, for: kind, version: executions[slot].version)
      ? .fail : .wait
  }

  /// A run moves only if all the sub-flows that follow it may move too. A workspace cannot.
  private func mayMove(_ id: RecordID) -> Bool {
    guard let flow = flows[id] else { return true }
    guard flow.source.kind != .steps || definition(ofFlow: id)?.mayMove == true,
      flow.progress.site.workspace == .none
    else { return false }
    return flow.members.allSatisfy {
      $0.status != .open
        || flows[$0.execution]?.source.options.siteOwner ?? RecordID.none == RecordID.none
        || mayMove($0.execution)
    }
  }
}

extension FlowOptions {
  /// Whether a flow of steps has a `RunSite`, rather than sharing the workspace of an enclosing flow.
  var hasOwnSite: Bool { siteOwner == .none || sharesOnlyHost }
}

extension [FlowStep] {
  /// Returns a step's `on`. A cleanup step without one takes that of the steps that it undoes.
  func selector(of step: FlowStep) -> String {
    let all = step.on.isEmpty ? filter { step.undoes.contains($0.name) }.map(\.on) : []
    guard let on = all.first, all.allSatisfy({ $0.utf8.elementsEqual(on.utf8) }) else {
      return step.on
    }
    return on
  }

  /// Returns a step by name. A command step has the `on` under which it runs.
  func placed(_ name: String) -> FlowStep {
    var step = first { $0.name == name } ?? FlowStep()
    if !step.runsJob { step.on = selector(of: step) }
    return step
  }
}

extension Placement {
  /// Returns a job's placement together with the one that it inherits from a flow.
  fileprivate func narrowing(_ inherited: Placement?) -> Placement {
    guard var both = inherited else { return self }
    if !required.isEmpty {
      both.required = both.required.isEmpty ? required : "(\(both.required)) AND (\(required))"
    }
    if !preferred.isEmpty { both.preferred = preferred }
    // Together, two selectors can exceed the limits of one.
    return required.isEmpty || (try? PlacementRule(both)) != nil ? both : self
  }
}
