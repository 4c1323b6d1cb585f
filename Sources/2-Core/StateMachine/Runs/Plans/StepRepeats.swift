import Messages
import Units

/// Decides which steps of one flow a requeue runs. The rules only ever add work, and are applied until
/// they change nothing.
struct StepRepeats {
  private struct Decision: Equatable {
    var reason = RequeuePlan.Reason.kept
    var cause = ""
    /// Whether the step discards its completed hosts, items and inner steps.
    var restarts = false
    /// Whether all the steps that depend on this one have to run too.
    var invalidates = false
    /// Whether the step continues work that an earlier requeue planned without the steps after it.
    var restores = false

    var runs: Bool { reason != .kept && reason != .stillSkipped }
  }

  private let steps: [FlowStep]
  // The following arrays have one element for each of `steps`.
  private let fresh: [FlowMember]
  private let old: [FlowMember?]
  private let ancestors: [[Int]]
  private var decisions: [Decision]
  private var resumed: [RequeuePlanner.Plan]

  init(_ planner: RequeuePlanner, _ earlier: [FlowMember], from: ArraySlice<String>) {
    let defined = planner.definition?.wholeRunSteps ?? []
    let members = planner.definition?.members(for: defined, job: planner.job) ?? []
    (steps, fresh) = (defined, members)
    old = members.map { member in earlier.first { $0.name == member.name } }
    ancestors = members.indices.map(members.ancestors)
    (decisions, resumed) = (members.map { _ in Decision() }, members.map { _ in .init() })
    if let cleanup = cleanupToRunAlone(planner, from: from) {
      decisions = old.map {
        Decision(reason: $0?.status == .ended ? .kept : .stillSkipped, cause: defined[cleanup].name)
      }
      decisions[cleanup] = Decision(reason: .requested, restarts: true)
      return
    }
    let kept = earlier.indices.filter { earlier[$0].isKept && !earlier[$0].rule.isCleanup }
    let beforeKept = Set(kept.flatMap(earlier.ancestors).map { earlier[$0].name })
    for index in steps.indices {
      decideAlone(index, planner, from: from, precedesKept: beforeKept.contains(steps[index].name))
    }
    let cleanups = earlier.indices.filter {
      earlier[$0].rule.isCleanup && earlier[$0].execution != .none
    }
    .map { (member: earlier[$0], before: earlier.ancestors(of: $0).map { earlier[$0] }) }
    let lost = steps.indices.filter { old[$0].map(planner.hasLostFiles) == true }
    var before: [Decision] = []
    while before != decisions {
      before = decisions
      for cleanup in cleanups {
        undo(cleanup.member, after: cleanup.before, planner.machine.mutations)
      }
      if steps.indices.contains(where: doesWork) {
        for index in lost { restart(index, .workspaceGone) }
      }
      for (index, step) in steps.enumerated() {
        let condition = planner.definition?.conditions[step.name]
        reconsider(index, condition)
        follow(index)
        guard decisions[index].runs, let condition else { continue }
        for source in condition.unknownResults(in: earlier).compactMap(self.index(of:)) {
          restart(source, .listNeeded, step.name)
        }
      }
    }
  }

  /// Returns the requested step if it failed to clean up after failed work. Running that work again
  /// would discard the outputs and files that the cleanup needs, so the new run keeps the failure.
  private func cleanupToRunAlone(_ planner: RequeuePlanner, from: ArraySlice<String>) -> Int? {
    guard from.count == 1, let step = from.first.flatMap(index(of:)), steps[step].isCleanup,
      old[step]?.hasFailed == true, listSource(of: step) == nil || keepsList(step),
      // Otherwise the new run would complete without its unfinished steps.
      !planner.ignoresFailures,
      steps.indices.contains(where: { !steps[$0].isCleanup && old[$0]?.isFailure == true }),
      steps.indices.allSatisfy({ old[$0]?.isDefined(as: fresh[$0]) == true })
    else { return nil }
    return step
  }

  /// Applies the rules that concern only the step itself.
  private mutating func decideAlone(
    _ index: Int, _ planner: RequeuePlanner, from: ArraySlice<String>, precedesKept: Bool
  ) {
    let isRequested = from.first == steps[index].name
    if isRequested {
      decisions[index] = Decision(
        reason: .requested, restarts: from.count == 1, invalidates: from.count == 1)
    }
    guard let member = old[index] else { return restart(index, .notRun) }
    guard member.isDefined(as: fresh[index]) else { return restart(index, .changed) }
    if !isRequested {
      guard !member.isDone else { return }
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
      needs.contains { decisions[$0].reason == .stillSkipped && old[$0]?.isBypassed == false }
    }
  }

  /// Repeats the steps that a cleanup step has undone, if the new run relies on their work.
  /// - Parameter before: the steps that the cleanup step depended on when it ran.
  private mutating func undo(
    _ cleanup: FlowMember, after before: [FlowMember], _ mutations: StateMutations
  ) {
    let own = index(of: cleanup.name)
    if let own, steps[own].undoesNothing { return }
    let declared = own.map { steps[$0].undoes.compactMap(index(of:)) } ?? []
    let covered = before.compactMap { index(of: $0.name) }
    let hasRolledBack =
      cleanup.rule.when == .failure
      && before.contains { $0.isFailure && (!$0.rule.isCleanup || !declared.isEmpty) }
    let isNeeded =
      hasRolledBack || (covered + (own.map { ancestors[$0] } ?? [])).contains(where: doesWork)
      || cleanup.isFailure && mutations.contains(.repeatsCompletedWork)
    if declared.isEmpty, isNeeded {
      for index in covered { restart(index, .possiblyUndone, cleanup.name) }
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
    let sources =
      member.reason == FlowReason.branchSkipped
      ? fresh[index].needs.filter { old[$0]?.isBypassed == true }
      : ancestors[index].filter { condition?.reads(step: steps[$0].name) == true }
    guard let source = sources.last(where: doesWork) else { return }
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
    guard decisions[index].runs, let source = listSource(of: index) else { return }
    if decisions[source].runs {
      restart(index, .follows, steps[source].name)
    } else if !keepsList(index), decisions[source].reason == .kept {
      // Apply cannot read a stored result.
      restart(source, .listNeeded, steps[index].name)
    }
  }

  private mutating func restart(_ index: Int, _ reason: RequeuePlan.Reason, _ cause: String = "") {
    // The reason explains why completed work is repeated. Otherwise the first reason stands.
    if !decisions[index].runs || !decisions[index].restarts && old[index]?.hasCompletedWork == true
    {
      (decisions[index].reason, decisions[index].cause) = (reason, cause)
    }
    decisions[index].restarts = true
    // A cleanup step that declares what it undoes has left the other steps' work intact.
    if !steps[index].isCleanup, reason != .undone { decisions[index].invalidates = true }
  }

  private func doesWork(_ index: Int) -> Bool {
    let decision = decisions[index]
    return !steps[index].isCleanup
      && (decision.restarts || decision.invalidates || decision.restores)
  }

  private func index(of name: String) -> Int? { steps.firstIndex { $0.name == name } }

  private func listSource(of step: Int) -> Int? {
    if case .result(let source, _) = steps[step].listSource { index(of: source) } else { nil }
  }

  private func keepsList(_ index: Int) -> Bool {
    guard let member = old[index], let source = listSource(of: index) else { return false }
    return member.hasList && member.isDefined(as: fresh[index]) && !decisions[source].runs
  }

  var plan: RequeuePlanner.Plan {
    var plan = RequeuePlanner.Plan(doesWork: steps.indices.contains(where: doesWork))
    for (index, decision) in decisions.enumerated() {
      var member = old[index] ?? fresh[index]
      let part = RequeuePlan.Part(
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
      plan.add(member, part, inner: decision.restarts ? .init() : resumed[index])
    }
    return plan
  }
}
