import Definitions
import Messages
import Units

/// The rules "Skips" and "Cleanup": whether a planned step runs, apart from its own condition.
struct StepRules {
  enum Verdict: Equatable {
    case wait, run
    /// The reason is empty if the step could not run, or if a failure step has no failure to handle.
    case skip(reason: String = "")
  }

  let members: [FlowMember]
  let definition: FlowDefinition
  let ignoresFailures: Bool
  /// The outcome of the flow so far, and the state with which it was stopped, if it was.
  let outcome: ExecutionState
  let stoppedAs: ExecutionState?
  let mutations: StateMutations

  func verdict(on index: Int) -> Verdict {
    guard members[index].needs.allSatisfy({ members[$0].isOver }) else { return .wait }
    // A requeue can keep a step between two steps that run again.
    let before = members.ancestors(of: index).map { members[$0] }
    guard before.allSatisfy(\.isOver) else { return .wait }
    let step = definition[step: members[index].name]
    let verdict =
      step.isCleanup
      ? verdict(onCleanup: index, step, after: before) : verdict(onWork: index, before)
    let hasNoList = before.contains { $0.name == step.listStep && $0.isBypassed }
    return verdict == .run && hasNoList ? .skip(reason: FlowReason.branchSkipped) : verdict
  }

  // MARK: Skips

  /// A step runs if none of its needs failed and at least one ran. In the listed order, none has to run.
  private func verdict(onWork index: Int, _ before: [FlowMember]) -> Verdict {
    let needs = members[index].needs
    if before.contains(where: \.isRejected) || needs.contains(where: hasFailed) { return .skip() }
    if definition.isInOrder { return .run }
    let (through, direct) = (needs.filter(isTransparent), needs.filter { !isTransparent($0) })
    if needs.isEmpty || direct.contains(where: { members[$0].status == .ended }) { return .run }
    if !through.isEmpty, mutations.contains(.runsAfterSkippedBranches) { return .run }
    var (open, seen) = (through, Set(through))
    while let cleanup = open.popLast() {
      let earlier = namedNeeds(of: cleanup)
      let work = earlier.filter { !members[$0].rule.isCleanup }
      if earlier.isEmpty || work.contains(where: { members[$0].status == .ended }) { return .run }
      open += earlier.filter { members[$0].rule.isCleanup && seen.insert($0).inserted }
    }
    return .skip(reason: FlowReason.branchSkipped)
  }

  /// Returns whether a cleanup step stands for the steps before it.
  private func isTransparent(_ index: Int) -> Bool {
    let member = members[index]
    guard definition.cleanupScope == .needs else { return member.rule.isCleanup }
    return member.rule.when == .always && member.reason != FlowReason.conditionNotMet
  }

  private func hasFailed(_ index: Int) -> Bool {
    let member = members[index]
    if member.status == .skipped, !member.isBypassed, !member.rule.isCleanup { return true }
    guard !ignoresFailures else { return false }
    // Only a step that had to wait for the success of the steps before it proves that success.
    let isProof = member.status == .ended && !member.isKept && !isTransparent(index)
    return member.isFailure
      || !isProof && members.ancestors(of: index).contains { members[$0].isFailure }
  }

  /// Returns the needs of a step without those for which it waits only to learn the run's outcome.
  private func namedNeeds(of index: Int) -> [Int] {
    let member = members[index]
    guard member.rule.namesNeeds else { return member.needs }
    let names = definition.steps.first { $0.name == member.name }?.needs ?? []
    return member.needs.filter { names.contains(members[$0].name) }
  }

  // MARK: Cleanup

  private func verdict(onCleanup index: Int, _ step: FlowStep, after before: [FlowMember])
    -> Verdict
  {
    let started = before.filter { $0.hasStarted || $0.isKept }
    let tolerated = members[index].rule.namesNeeds ? namedNeeds(of: index).map { members[$0] } : []
    let failed = before.filter(\.isFailure) + tolerated.filter(\.hasFailed)
    if let list = step.listStep {
      let isKnown = (started + before.filter(\.isBypassed)).contains { $0.name == list }
      guard isKnown else { return .skip() }
    } else if started.isEmpty, stoppedAs == .cancelled, outcome != .timeout,
      failed.allSatisfy({ $0.state == .cancelled })
    {
      return .skip()
    }
    if step.when == .failure,
      !failed.contains(where: { outcome != .cancelled || $0.state != .cancelled }),
      !isInterrupted(step, after: before, hasStarted: !started.isEmpty)
    {
      return .skip()
    }
    // Such a step would undo other work, such as the previous migration or the lock of another run.
    let undone = before.filter { step.undoes.contains($0.name) }
    let hasWork = undone.contains { $0.hasStarted || $0.isKept || $0.hasCompletedWork }
    return undone.isEmpty || hasWork ? .run : .skip(reason: FlowReason.nothingToUndo)
  }

  /// Returns whether the run has ended before the work that a failure step covers, although none of that
  /// work has failed.
  private func isInterrupted(_ step: FlowStep, after before: [FlowMember], hasStarted: Bool) -> Bool
  {
    let isUnfinished = before.contains { !$0.rule.isCleanup && !$0.isDone && !$0.isBypassed }
    if outcome == .timeout, isUnfinished { return true }
    guard outcome != .completed, hasStarted, !mutations.contains(.skipsInterruptedRollbacks) else {
      return false
    }
    guard definition.cleanupScope == .run else { return isUnfinished && !step.undoesNothing }
    return isUnfinished || stoppedAs != nil && !step.undoesNothing
  }
}
