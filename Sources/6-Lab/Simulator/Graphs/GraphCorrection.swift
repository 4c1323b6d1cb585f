import Messages

/// The wrong results of release 0.5.0 that are corrected for jobs without an edition too.
enum GraphCorrection: String, CaseIterable {
  case noEmptyWorkspace, inheritedPlacement, cleanupFollowsItem
  case outputFillsParameter, returnedOutput
  case skippedBranch, joinAfterFailureStep, interruptedRollback, outcomeOfOuterFailure, cleanupFirst

  /// Removes the differences that a correction explains, and returns the corrections' names. Most of them
  /// change what follows, so both traces end there.
  static func remove(
    from old: inout GraphScript.Trace, _ new: inout GraphScript.Trace, _ graph: StepGraph
  )
    -> Set<String>
  {
    var found: Set<String> = []
    for (index, event) in zip(old.events.indices, new.events) where old.events[index] != event {
      for one in allCases
      where one.explains(old.events[index], event, after: new.events[..<index], graph) {
        found.insert(one.rawValue)
        if one == .noEmptyWorkspace {
          old.events[index].workspace = ""
        } else if one == .inheritedPlacement, event.hosts.first == old.events[index].hosts.first {
          old.events[index].hosts = event.hosts
        } else {
          (old.events, new.events) = ([], [])
          return found
        }
      }
      if old.events[index] != event { return found }
    }
    return found.union(["sameToTheEnd"])
  }

  /// Returns whether the correction explains that `new` happens instead of `old`.
  private func explains(
    _ old: GraphScript.Event, _ new: GraphScript.Event, after past: ArraySlice<GraphScript.Event>,
    _ graph: StepGraph
  ) -> Bool {
    /// Returns the step of a piece that starts, and the steps that enclose it, each with its flow.
    func levels(_ event: GraphScript.Event) -> [(step: FlowStep, flow: Job)] {
      let path = event.kind == .start ? graph.path(to: event.step) : []
      return zip(path, [StepGraph.top] + path.map(\.job)).map { ($0, graph.jobs[$1] ?? Job()) }
    }
    func events(of step: String, inRun run: Int? = nil) -> [GraphScript.Event] {
      past.filter {
        run ?? $0.run == $0.run && graph.path(to: $0.step).contains { $0.name == step }
      }
    }
    func earlier(_ step: FlowStep, _ flow: Job) -> [FlowStep] {
      flow.steps.filter { flow.earlier[step.name]?.contains($0.name) == true }
    }
    func isUnfinished(_ step: String, inRun run: Int) -> Bool {
      events(of: step, inRun: run).contains {
        $0.kind == .interruption || $0.kind == .end && $0.state == .failed
      }
    }
    let isSame = old.kind == .start && new.kind == .start && old.piece == new.piece
    let changed = StepGraph.variables.filter { old.values[$0] != new.values[$0] }
    let isFilled = isSame && !changed.isEmpty && changed.allSatisfy { old.values[$0] == nil }
    switch self {
    case .noEmptyWorkspace:
      return isSame && old.workspace == GraphWork.ownDirectory && new.workspace.isEmpty
        && levels(new).last?.step.runsJob == false
    case .inheritedPlacement:
      let role = levels(new).compactMap { $0.flow.placement?.required }.last
      return isSame && new.hosts != old.hosts
        && new.hosts == old.hosts.filter { role == "role = \($0.dropLast())" }
        && levels(new).contains { $0.step.runsJob && !graph.leaves($0.step) }
    case .cleanupFollowsItem:
      return old.hosts != new.hosts && new.hosts.count == 1
        && levels(new).contains { step, flow in
          !step.forEach.isEmpty && flow.undone(by: step).contains { !$0.forEach.isEmpty }
        }
    case .outputFillsParameter: return isFilled && changed == ["q"]
    case .returnedOutput:
      let fans = levels(new).flatMap(earlier).filter {
        !$0.forEach.isEmpty
          || graph.jobs[$0.job].map { !$0.steps.isEmpty || $0.target != nil } == true
      }
      return isFilled && Set(changed).isSubset(of: fans.flatMap(graph.outputs) + ["q"])
    case .skippedBranch:
      return !isSame
        && levels(old).contains { step, flow in
          let before = earlier(step, flow)
          return !step.isCleanup && before.contains { $0.when == .always }
            && before.contains { !$0.condition.isEmpty }
            && flow.steps.allSatisfy {
              !step.needs.contains($0.name) || $0.isCleanup
                || events(of: $0.name, inRun: old.run).isEmpty
            }
        }
    case .joinAfterFailureStep:
      return !isSame
        && levels(new).contains { step, flow in
          !step.isCleanup && (earlier(step, flow) + [step]).contains { $0.needs.count > 1 }
            && earlier(step, flow).contains {
              $0.when == .failure && events(of: $0.name, inRun: new.run).isEmpty
            }
        }
    case .interruptedRollback:
      return !isSame
        && levels(new).contains { step, flow in
          step.when == .failure && earlier(step, flow).contains { !events(of: $0.name).isEmpty }
            && (new.state == .cancelled
              || earlier(step, flow).contains { isUnfinished($0.name, inRun: new.run) })
        }
    case .outcomeOfOuterFailure:
      let endsWithHost = levels(new).contains {
        $0.flow.target != nil && $0.flow.childPolicy == .failParent
      }
      return isSame && old.state == .cancelled && new.state == .failed
        && (levels(new).count > 1 || endsWithHost)
    case .cleanupFirst:
      // Another host may start while the cleanup step holds back the work of this one.
      let heldBack =
        isSame ? [] : levels(old).filter { $0.flow.target != nil }.flatMap(\.flow.steps)
      return new.run > 0
        && (levels(new).map(\.step) + heldBack).contains {
          $0.isCleanup && isUnfinished($0.name, inRun: new.run - 1)
        }
    }
  }
}
