import Definitions
import Messages
import Units

/// Decides which steps of one flow a requeue runs. The rules only ever add work, and are applied
/// until they change nothing. `+Inputs` has the rules about changed inputs.
struct StepRepeats {
  struct Decision: Equatable {
    var reason = RequeuePlan.Reason.kept
    var cause = ""
    /// Whether the step discards its completed hosts, items and inner steps.
    var restarts = false
    /// Whether all the steps that depend on this one have to run too.
    var invalidates = false
    /// Whether the step continues work that an earlier requeue planned without the steps after it.
    var restores = false
    /// The earlier step that may change the inputs of this step's kept work, which is then repeated.
    var changedBy: String?
    /// The earlier step that may change this step's list.
    var listedBy: String?
    /// Whether some of the step's completed parts run again, which does not affect the steps after it.
    var repeatsParts = false

    var runs: Bool { reason != .kept && reason != .stillSkipped }
  }

  let planner: RequeuePlanner
  let earlier: [FlowMember]
  let from: ArraySlice<String>
  let steps: [FlowStep]
  // The following arrays have one element for each of `steps`.
  let fresh: [FlowMember]
  let old: [FlowMember?]
  let ancestors: [[Int]]
  var decisions: [Decision]
  var resumed: [RequeuePlanner.Plan]

  init(_ planner: RequeuePlanner, _ earlier: [FlowMember], from: ArraySlice<String>) {
    let defined = planner.definition?.wholeRunSteps ?? []
    let members = planner.definition?.members(for: defined, job: planner.job) ?? []
    (self.planner, self.earlier, self.from) = (planner, earlier, from)
    (steps, fresh) = (defined, members)
    old = members.map { member in earlier.first { $0.name == member.name } }
    ancestors = members.indices.map(members.ancestors)
    (decisions, resumed) = (members.map { _ in Decision() }, members.map { _ in .init() })
    if from.count == 1, let step = from.first.flatMap(index(of:)), canRunAlone(step) {
      runAlone([step])
      return
    }
    let kept = earlier.indices.filter { earlier[$0].isKept && !earlier[$0].rule.isCleanup }
    let beforeKept = Set(kept.flatMap(earlier.ancestors).map { earlier[$0].name })
    for index in steps.indices {
      decideAlone(index, precedesKept: beforeKept.contains(steps[index].name))
      if let cause = planner.changedBy { takeNewInputs(index, from: cause) }
    }
    let cleanups = earlier.indices.filter {
      earlier[$0].rule.isCleanup && earlier[$0].execution != .none
        && !(planner.followsSixRules && earlier[$0].lackedValue && !earlier[$0].hasStarted)
    }
    .map { (member: earlier[$0], before: earlier.ancestors(of: $0).map { earlier[$0] }) }
    let lost = steps.indices.filter { old[$0].map(planner.hasLostFiles) == true }
    let stranded = steps.indices.filter { old[$0].map(planner.hasLostHost) == true }
    var before: [Decision] = []
    while before != decisions {
      before = decisions
      for cleanup in cleanups {
        undo(cleanup.member, after: cleanup.before)
      }
      if steps.indices.contains(where: doesWork) {
        for index in lost { restart(index, .workspaceGone) }
        for index in stranded { restart(index, .hostGone) }
      }
      for (index, step) in steps.enumerated() {
        let condition = planner.definition?.conditions[step.name]
        reconsider(index, condition)
        follow(index)
        if planner.followsSixRules { followChanges(index) }
        guard decisions[index].runs, let condition else { continue }
        let unknown =
          condition.unknownResults(in: earlier)
          + (planner.followsSixRules ? condition.unknownValues(in: earlier) : [])
        for source in unknown.compactMap(self.index(of:)) {
          restart(source, .listNeeded, step.name)
        }
      }
    }
  }

  /// Returns whether a step failed to clean up after failed work. Running that work again would discard
  /// the outputs and files that the cleanup needs.
  func canRunAlone(_ step: Int) -> Bool {
    steps[step].isCleanup && old[step]?.hasFailed == true
      && (listSource(of: step) == nil || keepsList(step))
      // Otherwise the new run would complete without its unfinished steps.
      && !planner.ignoresFailures
      && steps.indices.contains { !steps[$0].isCleanup && old[$0]?.isFailure == true }
      && steps.indices.allSatisfy { old[$0]?.isDefined(as: fresh[$0]) == true }
  }

  /// Runs only these cleanup steps, and keeps the failure of the work.
  mutating func runAlone(_ cleanups: [Int]) {
    decisions = old.map { [cause = cleanups.first.map { steps[$0].name } ?? ""] in
      Decision(reason: $0?.status == .ended ? .kept : .stillSkipped, cause: cause)
    }
    resumed = resumed.map { _ in .init() }
    for index in cleanups { decisions[index] = Decision(reason: .requested, restarts: true) }
  }

  /// Applies the rules that concern only the step itself.
  private mutating func decideAlone(_ index: Int, precedesKept: Bool) {
    var from = from
    // A mark inside the step also takes effect when `from` leads there.
    if let path = old[index]?.requestedPath, path.count == 1 || from.first != steps[index].name {
      from = path
    }
    let isRequested = from.first == steps[index].name
    if isRequested {
      decisions[index] = Decision(
        reason: .requested, restarts: from.count == 1, invalidates: from.count == 1)
    }
    guard let member = old[index] else { return restart(index, .notRun) }
    guard member.isDefined(as: fresh[index]) else { return restart(index, .changed) }
    if !isRequested {
      guard !member.isDone else { return repeatIfEdited(index, member) }
      decisions[index].reason =
        staysSkipped(index) ? .stillSkipped : member.hasFailed ? .unfinished : .notRun
    }
    guard decisions[index].runs, !decisions[index].restarts else { return }
    resumed[index] = planner.below(fresh[index]).resume(
      member.inner, from: isRequested ? from.dropFirst() : [])
    guard resumed[index].doesWork, !steps[index].isCleanup else { return }
    let isUndoable = steps.contains { $0.undoes.contains(member.name) }
    if precedesKept, !isRequested, isUndoable || !member.hasCompletedWork {
      decisions[index].restores = true
    } else {
      decisions[index].invalidates = true
    }
  }

  /// Returns whether the step was skipped because it was not needed, rather than because the run ended.
  private func staysSkipped(_ index: Int) -> Bool {
    guard let member = old[index], member.status == .skipped else { return false }
    if member.isBypassed { return true }
    let needs = fresh[index].needs
    return switch member.rule.when {
    case .always: false
    case .failure: !member.rule.namesNeeds || !needs.contains { old[$0]?.hasFailed == true }
    default:
      !planner.followsSixRules
        && needs.contains { decisions[$0].reason == .stillSkipped && old[$0]?.isBypassed == false }
    }
  }

  /// Repeats the steps that a cleanup step has undone, if the new run relies on their work.
  /// - Parameter before: the steps that the cleanup step depended on when it ran.
  private mutating func undo(_ cleanup: FlowMember, after before: [FlowMember]) {
    let own = index(of: cleanup.name)
    if let own, steps[own].undoesNothing { return }
    let declared = own.map { steps[$0].undoes.compactMap(index(of:)) } ?? []
    let covered = before.compactMap { index(of: $0.name) }
    // A failure step that has run without a failure before it has undone work that was interrupted.
    let hasRolledBack =
      cleanup.rule.when == .failure
      && (before.contains { $0.isFailure && (!$0.rule.isCleanup || !declared.isEmpty) }
        || planner.followsSixRules && !before.contains(where: \.hasFailed))
    let isNeeded =
      hasRolledBack || (covered + (own.map { ancestors[$0] } ?? [])).contains(where: doesWork)
      || cleanup.isFailure && planner.machine.mutations.contains(.repeatsCompletedWork)
    if declared.isEmpty, isNeeded {
      for index in covered where cleanup.rule.when == .failure || !isExcused(index) {
        restart(index, .possiblyUndone, cleanup.name)
      }
    }
    for index in declared where decisions[index].reason != .stillSkipped {
      // A step that comes after the cleanup step expects the work to be undone.
      let hasDependent = steps.indices.contains {
        doesWork($0) && ancestors[$0].contains(index) && !ancestors[$0].contains { $0 == own }
      }
      if isNeeded || hasDependent { restart(index, .undone, cleanup.name) }
    }
  }

  /// Reopens a step that a condition skipped, if what decided that runs again. This does not by itself
  /// repeat the completed steps after it, which `undoes` promises to keep.
  private mutating func reconsider(_ index: Int, _ condition: StepCondition?) {
    guard decisions[index].reason == .stillSkipped, let member = old[index], member.isBypassed
    else { return }
    let sources = ancestors[index].filter { source in
      let name = steps[source].name
      guard member.reason == FlowReason.branchSkipped else {
        return doesWork(source)
          && (condition?.reads(step: name) == true
            || planner.followsSixRules && condition?.compares(withStep: name) == true)
      }
      return planner.followsSixRules
        ? old[source]?.status == .skipped && decisions[source].runs
        : fresh[index].needs.contains(source) && old[source]?.isBypassed == true && doesWork(source)
    }
    let ordered = member.reason == FlowReason.branchSkipped && !planner.followsSixRules
    guard let source = (ordered ? fresh[index].needs.filter(sources.contains) : sources).last else {
      return
    }
    decisions[index] = Decision(reason: .follows, cause: steps[source].name, restarts: true)
  }

  /// Applies the consequences of the earlier steps to a step, and provides for its list.
  private mutating func follow(_ index: Int) {
    let isSkipped = decisions[index].reason == .stillSkipped
    // The policy `ignore` lets a step run although a step before it has failed.
    let hasRun = old[index].map { $0.isDone && !$0.isKept } == true
    let cause = ancestors[index].last {
      decisions[$0].invalidates || decisions[$0].restores && hasRun
        || steps[index].isCleanup && (doesWork($0) || isSkipped && decisions[$0].runs)
    }
    if let cause { restart(index, .follows, steps[cause].name) }
    guard !followsNewList(index), decisions[index].runs, let source = listSource(of: index) else {
      return
    }
    if decisions[source].runs {
      restart(index, .follows, steps[source].name)
    } else if !keepsList(index), decisions[source].reason == .kept {
      // Apply cannot read a stored result.
      restart(source, .listNeeded, steps[index].name)
    }
  }

  /// - Parameter isolated: whether the steps after it run again only if their inputs change.
  mutating func restart(
    _ index: Int, _ reason: RequeuePlan.Reason, _ cause: String = "", isolated: Bool = false
  ) {
    if isExcused(index), ![.undone, .possiblyUndone, .changed].contains(reason) { return }
    // The reason explains why completed work is repeated. Otherwise the first reason stands.
    if !decisions[index].runs || !decisions[index].restarts && old[index]?.hasCompletedWork == true
    {
      (decisions[index].reason, decisions[index].cause) = (reason, cause)
    }
    decisions[index].restarts = true
    // A cleanup step that declares what it undoes has left the other steps' work intact.
    if !steps[index].isCleanup, reason != .undone, !isolated { decisions[index].invalidates = true }
  }

  func isExcused(_ index: Int) -> Bool { old[index]?.trace.mark == .done }

  func doesWork(_ index: Int) -> Bool {
    let decision = decisions[index]
    return !steps[index].isCleanup
      && (decision.restarts || decision.invalidates || decision.restores
        || decision.repeatsParts || decision.changedBy ?? decision.listedBy != nil)
  }

  func index(of name: String) -> Int? { steps.firstIndex { $0.name == name } }

  private func listSource(of step: Int) -> Int? {
    if case .result(let source, _) = steps[step].listSource { index(of: source) } else { nil }
  }

  private func keepsList(_ index: Int) -> Bool {
    guard let member = old[index], let source = listSource(of: index) else { return false }
    return member.hasList && member.isDefined(as: fresh[index]) && !decisions[source].runs
  }

  /// The plan, without regard to cleanup that has to come first.
  var directPlan: RequeuePlanner.Plan {
    var plan = RequeuePlanner.Plan(doesWork: steps.indices.contains(where: doesWork))
    for (index, decision) in decisions.enumerated() {
      var member = old[index] ?? fresh[index]
      var part = RequeuePlan.Part(
        path: member.name, runs: decision.runs, reason: decision.reason, cause: decision.cause,
        repeatsWork: decision.restarts && member.hasCompletedWork)
      if decision.restarts {
        member = keepsList(index) ? member.reopened(member.inner.map(\.unstarted)) : fresh[index]
      } else if decision.runs {
        member = member.reopened(resumed[index].members)
      } else if decision.reason == .kept {
        member.isKept = true
      }
      member.needs = fresh[index].needs
      var inner = decision.restarts ? .init() : resumed[index]
      if planner.followsSixRules { explain(index, &part, &member, &inner) }
      plan.add(member, part, inner: inner)
    }
    return plan
  }
}
