import Definitions
package import Messages
package import Units

/// A run, or one of its steps or children, as it is once the run is fixed.
package struct PlannedPart {
  /// The part's execution. If it does not exist yet, `id` is that of the nearest live execution above
  /// it, whose flow determines the job versions.
  package var execution: LiveExecution
  /// The slot of the execution, if it exists.
  package var slot: Int32?
  /// The flow options merged with those of the job.
  package var options: FlowOptions
  package var kind: Flow.Kind

  /// Nil unless the part runs on several hosts.
  package var target: Target? { kind == .hosts ? options.target : nil }

  package var hostSearch: StateMachine.HostSearch {
    .init(
      version: execution.version, queue: execution.queue, placement: execution.placement,
      isFleet: kind == .hosts)
  }
}

/// Derives parts with the functions that fix a run and create its members, so that a plan cannot
/// disagree with the run.
extension StateMachine {
  package func plannedPart(of slot: Int32) -> PlannedPart {
    var live = executions[slot]
    let (fixed, search) = (fixedDefinition(of: slot), hostSearch(of: slot))
    (live.version, live.placement) = (search.version, search.placement)
    if !live.isFixed { live.placement = PlacementRule(live.placement, fixedTo: fixed.placement) }
    let kind = flows[live.id]?.source.kind ?? .children
    guard kind == .items else {
      let options = fixed.options ?? live.options.flow ?? FlowOptions()
      return PlannedPart(execution: live, slot: slot, options: options, kind: kind)
    }
    var item = NewExecution(job: live.job)
    (item.version, item.queue, item.priority) = (live.version, live.queue, live.priority)
    (item.placement, item.options) = (live.placement, live.options)
    return plannedPart(of: item, below: live.id)
  }

  /// Returns the part for an execution that does not exist yet. A step with `for_each` is represented
  /// by what each of its items runs.
  package func plannedPart(of new: NewExecution, below id: RecordID) -> PlannedPart {
    var (new, live) = (new, LiveExecution())
    new.options.flow?.fanOut = nil
    (live.id, live.job, live.options) = (id, new.job, new.options)
    live.version = new.version ?? jobs[job: new.job].current
    live.queue = new.queue ?? jobs[version: live.version].queue
    live.priority = new.priority ?? jobs[version: live.version].definition.priority
    live.placement = new.placement
    if !live.isFixed {
      live.placement = PlacementRule(new.placement, fixedTo: jobs[version: live.version].placement)
    }
    var (options, kind) = resolveFlow(of: new)
    previewRules(&options, below: id)
    return PlannedPart(execution: live, options: options, kind: kind)
  }

  /// Returns the part for a step or a child of `parent`, or nil if its job is unavailable.
  func plannedPart(for member: FlowMember, of parent: PlannedPart) -> PlannedPart? {
    if member.execution != .none { return executions.slot(of: member.execution).map(plannedPart) }
    var source = Flow.Source(kind: parent.kind, options: parent.options)
    // In a run host by host, the steps are those of any one host.
    if parent.kind == .hosts { source.options.staysOnHost = true }
    return planByRules(member, 0, source, parent.execution).map { new, _ in
      plannedPart(of: new, below: parent.execution.id)
    }
  }

  /// Returns the hosts on which a part with a target runs, without those that a requeue keeps.
  func plannedHosts(of part: PlannedPart) -> [FlowMember] {
    guard let slot = part.slot, let flow = flows[part.execution.id] else {
      return hostMembers(for: part.hostSearch, part.target ?? Target(), after: [])
    }
    let all = flow.progress.hasMembers ? flow.members : plannedMembersByRules(of: slot, flow.source)
    return all.filter { !$0.isKept }
  }

  /// Returns the known hosts that a part with a target leaves out. A requeue keeps its earlier hosts.
  package func omittedHosts(of part: PlannedPart, besides hosts: [FlowMember]) -> [OmittedHosts] {
    if part.slot != nil, let flow = flows[part.execution.id],
      flow.progress.hasMembers || !flow.source.options.plan.isEmpty
    {
      return flow.progress.omitted
    }
    return omittedHosts(part.hostSearch, part.target ?? Target(), besides: hosts)
  }

  /// Returns the steps that a part runs, on each of its hosts if it has several.
  func plannedSteps(of part: PlannedPart) -> [FlowStep] {
    part.kind == .children ? [] : jobs[version: part.execution.version].definition.steps
  }

  /// Returns the children of a part, including those that have ended.
  func plannedChildren(of part: PlannedPart) -> [FlowMember] {
    guard part.kind == .children else { return [] }
    guard part.slot != nil, let flow = flows[part.execution.id] else { return part.options.plan }
    return flow.members + flow.source.options.plan.map(\.repeated)
  }
}
