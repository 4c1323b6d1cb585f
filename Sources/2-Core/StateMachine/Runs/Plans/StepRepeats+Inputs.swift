import Definitions
import Messages
import Units

/// The rules of a requeue for changed inputs, edited commands, approvals and failed cleanup.
extension StepRepeats {
  // MARK: Inputs

  private func repeatsOnChange(_ index: Int) -> Bool {
    steps[index].repeatOnChange ?? (planner.definition?.repeatsOnChange == true)
  }

  /// Repeats a completed step whose command was edited, if other steps may use what it has written.
  mutating func repeatIfEdited(_ index: Int, _ member: FlowMember) {
    guard planner.followsSixRules, !steps[index].isCleanup, planner.isEdited(member),
      !isExcused(index)
    else { return }
    guard member.inner.first?.kind == .steps else {
      if repeatsOnChange(index), member.hasValues { restart(index, .changed, isolated: true) }
      return
    }
    let inner = planner.below(fresh[index]).resume(member.inner, from: [])
    guard inner.doesWork, repeatsOnChange(index) else { return }
    (decisions[index], resumed[index]) = (Decision(reason: .changed, repeatsParts: true), inner)
  }

  /// Repeats a step because an enclosing flow gives it other values than before.
  mutating func takeNewInputs(_ index: Int, from cause: String) {
    guard let member = old[index], !steps[index].isCleanup, !decisions[index].restarts,
      repeatsOnChange(index), member.isDone || member.hasCompletedWork || member.isBypassed
    else { return }
    guard member.hasOwnParts, !isExcused(index) else {
      return restart(index, .inputsMayChange, cause, isolated: true)
    }
    let inner = planner.below(member, changedBy: cause).resume(member.inner, from: [])
    guard inner.doesWork else { return }
    if !decisions[index].runs {
      decisions[index] = Decision(reason: .inputsMayChange, cause: cause)
    }
    (decisions[index].repeatsParts, resumed[index]) = (true, inner)
  }

  /// Returns whether a step keeps its items although its list is written again.
  mutating func followsNewList(_ index: Int) -> Bool {
    guard planner.followsSixRules,
      planner.definition?.repeatsOnChange == true || repeatsOnChange(index),
      let source = steps[index].listStep.flatMap(self.index(of:)), doesWork(source),
      old[index]?.hasList == true, !steps[index].isCleanup, !isExcused(index),
      !decisions[index].restarts, decisions[index].reason != .stillSkipped
    else { return false }
    decisions[index].listedBy = steps[source].name
    return true
  }

  /// Returns a step that runs again and may then give other values to a step whose work is kept.
  private func sourceOfChange(to index: Int) -> Int? {
    guard let member = old[index], member.isDone || member.hasCompletedWork, !member.rule.isCleanup,
      !decisions[index].restarts, !isExcused(index)
    else { return nil }
    return ancestors[index].last { source in
      guard doesWork(source), let before = old[source] else { return false }
      // An earlier requeue may have ended before it could compare the inputs.
      return member.trace.keptInputs != 0 || !before.outputs.isEmpty
        || fresh[index].needs.contains(source) && before.hasValues
    }
  }

  /// Returns a step that runs again in a kept step's workspace. Files cannot be compared, so the plan
  /// only warns about them.
  private func writerOfFiles(before index: Int) -> Int? {
    guard let workspace = old[index]?.workspace, workspace != .none, !steps[index].isCleanup else {
      return nil
    }
    return ancestors[index].last {
      decisions[$0].restarts && doesWork($0) && old[$0]?.workspace == workspace
    }
  }

  mutating func followChanges(_ index: Int) {
    if decisions[index].runs, decisions[index].listedBy == nil,
      let source = steps[index].listOutput.flatMap({ self.index(of: $0.step) }),
      decisions[source].runs
    {
      restart(index, .follows, steps[source].name)
    }
    guard repeatsOnChange(index), planner.changedBy == nil, let source = sourceOfChange(to: index)
    else { return }
    decisions[index].changedBy = steps[source].name
  }

  /// Completes the description of a step, and gives kept work the inputs to compare with.
  func explain(
    _ index: Int, _ part: inout RequeuePlan.Part, _ member: inout FlowMember,
    _ inner: inout RequeuePlanner.Plan
  ) {
    let decision = decisions[index]
    if member.trace.mark != .done {
      member.trace.mark = decision.listedBy == nil ? .none : .followsList
    }
    if decision.restarts {
      member.trace = StepTrace()
      if steps[index].listOutput != nil { (member.hasList, member.inner) = (false, []) }
    } else if let cause = decision.changedBy ?? decision.listedBy {
      if decision.changedBy != nil,
        let place = earlier.firstIndex(where: { $0.name == member.name })
      {
        if member.trace.keptInputs == 0 { member.trace.keptInputs = earlier.inputs(of: place) }
        if earlier[place].hasOwnParts {
          inner = planner.below(member, changedBy: cause).resume(earlier[place].inner, from: [])
        }
        part.repeatsWork = !earlier[place].hasOwnParts || inner.parts.contains(where: \.repeatsWork)
      }
      (part.runs, part.cause) = (true, cause)
      if !decision.runs { part.reason = .inputsMayChange }
    } else if decision.reason == .kept {
      if isExcused(index) {
        part.reason = .treatedAsDone
      } else if let source = sourceOfChange(to: index) ?? writerOfFiles(before: index) {
        (part.reason, part.cause) = (.keptWithOldInputs, steps[source].name)
      } else if member.isDone, planner.isEdited(member, withSharedVariables: true) {
        part.reason = .keptDespiteEdit
      }
    }
    planner.describe(step: &part)
  }

  // MARK: The plan

  var plan: RequeuePlanner.Plan {
    var plan = directPlan
    guard planner.followsSixRules else { return plan }
    plan.gates += gates
    let (first, direct) = (cleanupsToRunFirst, plan)
    guard !first.isEmpty else { return plan }
    var alone = self
    alone.runAlone(first)
    plan.members = alone.directPlan.members
    for index in first { plan.members[index].trace.mark = .cleansUpFirst }
    guard plan.members.markRequested(from) else { return direct }
    let parts = first.map {
      RequeuePlan.Part(path: steps[$0].name, runs: true, reason: .cleansUpFirst)
    }
    plan.parts = parts + plan.parts
    return plan
  }

  /// The failed cleanup steps whose work is still there. The new run repeats them before that work, which
  /// would otherwise be abandoned.
  private var cleanupsToRunFirst: [Int] {
    let isLost = earlier.contains {
      planner.hasLostFiles($0) || planner.hasLostHost($0)
        || !$0.ranOn.isEmpty && !planner.machine.knows(host: $0.ranOn)
    }
    guard !isLost, steps.indices.contains(where: doesWork) else { return [] }
    var unplanned = self
    unplanned.decisions = decisions.map { _ in Decision() }
    return steps.indices.filter { index in
      let step = steps[index]
      // A step that lacked a value would only fail again.
      guard old[index]?.isFailure == true, old[index]?.lackedValue == false,
        !step.undoesNothing, unplanned.canRunAlone(index)
      else {
        return false
      }
      return step.when == .failure
        || ancestors[index].contains { work in
          (step.undoes.isEmpty || step.undoes.contains(steps[work].name))
            && old[work].map { $0.hasCompletedWork || !$0.outputs.isEmpty } == true
        }
    }
  }

  /// The kept steps that were approved before completed work that now runs again.
  private var gates: [RequeuePlanner.Gate] {
    let repeating = steps.indices.filter { index in
      let decision = decisions[index]
      return !steps[index].isCleanup
        && (decision.reason == .requested || decision.changedBy != nil
          || decision.restarts && old[index]?.hasCompletedWork == true
          || resumed[index].parts.contains(where: \.repeatsWork))
    }
    return Set(repeating.flatMap { ancestors[$0] }).sorted().filter { !decisions[$0].restarts }
      .flatMap { old[$0].map(planner.gates) ?? [] }
  }
}

extension RequeuePlanner {
  /// Returns whether the command of a step, or of one of the steps inside it, differs from what ran.
  fileprivate func isEdited(_ member: FlowMember, withSharedVariables: Bool = false) -> Bool {
    guard member.trace.command == 0 else {
      return member.trace.command != machine.commandHash(of: member, in: definition, run: run)
        || withSharedVariables && member.trace.variables != member.variablesHash(in: definition)
    }
    // All items and hosts have run the same steps.
    let parts = member.inner.first?.kind == .steps ? member.inner[...] : member.inner.prefix(1)
    return parts.contains {
      !$0.rule.isCleanup && below(member).isEdited($0, withSharedVariables: withSharedVariables)
    }
  }

  /// Returns the completed steps, at or below a member, whose jobs require approval.
  fileprivate func gates(in member: FlowMember) -> [Gate] {
    let parts = member.inner.first?.kind == .steps ? member.inner[...] : member.inner.prefix(1)
    let inner = parts.flatMap(gates)
    guard member.kind == .steps else { return inner }
    let own = member.hasCompleted && !member.rule.isCommand ? machine.gate(named: member.job) : nil
    return (own.map { [Gate(path: member.name, job: $0)] } ?? [])
      + inner.map { $0.below(member.name) }
  }
}

extension [FlowMember] {
  /// Marks the step at which a run continues after its cleanup. Returns false if there is no such step.
  fileprivate mutating func markRequested(_ path: ArraySlice<String>) -> Bool {
    guard let name = path.first else { return true }
    guard let step = firstIndex(where: { $0.kind == .steps && $0.name == name }) else {
      return false
    }
    guard path.count == 1 else { return self[step].inner.markRequested(path.dropFirst()) }
    self[step].trace.mark = .requested
    return true
  }
}

extension FlowMember {
  /// The path that `markRequested` has marked, beginning with this step.
  var requestedPath: ArraySlice<String>? {
    guard trace.mark != .requested else { return [name] }
    guard inner.first?.kind == .steps else { return nil }
    for step in inner {
      if let path = step.requestedPath { return [name] + path }
    }
    return nil
  }

  /// Whether the member has failed only because it, or some of its steps or items, got no execution.
  var lackedValue: Bool {
    let failed = inner.filter { $0.isFailure && $0.state != .cancelled }
    return hasFailed && kind != .hosts && execution == .none
      || !failed.isEmpty && failed.allSatisfy(\.lackedValue)
  }

  /// Whether the member or one of its parts has written an output or a result.
  fileprivate var hasValues: Bool {
    !outputs.isEmpty || trace.result != 0 && hasCompleted || inner.contains(where: \.hasValues)
  }
}
