import Messages
import Units

/// Ways to write a graph differently without changing its meaning.
/// docs/internals/random-graphs.md explains their preconditions. Each returns the cases that it covers.
extension StepGraph {
  /// Shuffles the steps of every flow.
  mutating func swapSteps(_ random: inout SeededGenerator) -> [String] {
    jobs().compactMap { job in
      let other = job.with { $0.steps.shuffle(using: &random) }
      guard other.steps != job.steps, other.earlier == job.earlier else { return nil }
      jobs[job.name] = other
      return "swap"
    }
  }

  /// Turns command steps into jobs, which have either that command or one step with that command.
  mutating func extractJobs(losesHost: Bool, failsEarly: Bool, _ random: inout SeededGenerator)
    -> [String]
  {
    var cases: [String] = []
    for flow in jobs() {
      for (index, var step) in flow.steps.enumerated() where !step.runsJob && jobs[step.name] == nil
      {
        let undone = flow.steps.filter { step.undoes.contains($0.name) }
        let stays = !leaves(step) && !flow.undone(by: step).contains(where: leaves)
        let isKnown =
          stays || leaves(step) || !undone.isEmpty && undone.allSatisfy { !$0.on.isEmpty }
        guard random.happens(600), isKnown || !flow.workspace else { continue }
        var job = flow.with {
          ($0.name, $0.placement, $0.target, $0.workspace) = (
            step.name, nil, nil, flow.workspace && stays
          )
          if !step.forEach.isEmpty || random.happens(500) { $0.payloadSchema = [] }
        }
        // A flow keeps its host for further attempts, and a command that leaves does not.
        let repeats = losesHost || step.retries != nil || flow.retry?.retries == 1
        if stays || !repeats, !step.allowFailure, random.happens(400) {
          (job.steps, job.childPolicy) = (
            [FlowStep(name: step.name, command: step.command)], .failParent
          )
          if job.workspace { step.shareWorkspace = true }
          // The retries of a flow also cover a step that has failed without an attempt.
          if step.retries != nil { job.retry?.retries = 0 }
          if failsEarly { swap(&job.steps[0].retries, &step.retries) }
          cases.append(step.retries == nil ? "one-step flow" : "retried flow")
        } else {
          (job.steps, job.command, job.childPolicy, job.mayMove) = (
            [], step.command, .unspecified, nil
          )
          cases.append(
            step.isCleanup ? "cleanup job" : step.forEach.isEmpty ? "job" : "job for items")
        }
        (step.job, step.command) = (step.name, "")
        (jobs[job.name], jobs[flow.name, default: flow].steps[index]) = (job, step)
      }
    }
    return cases
  }

  /// Moves some steps of a flow into a sub-flow, and prefers large groups.
  mutating func extractFlow(_ random: inout SeededGenerator) -> [String] {
    let name = newName()
    let choices = jobs().flatMap { flow in
      (1..<(1 << flow.steps.count)).compactMap { bits in
        let names = flow.steps.indices.filter { bits >> $0 & 1 == 1 }.map { flow.steps[$0].name }
        return split(flow, moving: Set(names), to: name)
      }
    }
    let weighted = choices.flatMap { repeatElement($0, count: 1 << (2 * $0.inner.steps.count)) }
    guard var (outer, inner) = random.pick(weighted) else { return [] }
    if !inner.steps.contains(where: { $0.condition.hasPrefix("params") }), random.happens(500) {
      inner.payloadSchema = []
    }
    if outer.workspace { outer.steps[outer.steps.count - 1].shareWorkspace = true }
    (jobs[outer.name], jobs[name]) = (outer, inner)
    let cases = [
      ("sub-flow", inner.steps.count > 1),
      ("cleanup inside", inner.steps.contains(where: \.isCleanup)),
      ("cleanup outside", outer.steps.contains { $0.undoes.contains(name) }),
      ("returned output", outer.steps.flatMap(\.reads).contains { $0.step == name }),
    ]
    return cases.filter(\.1).map(\.0)
  }

  /// Returns nil if moving these steps could change the meaning of the flow.
  private func split(_ flow: Job, moving names: Set<String>, to name: String) -> (
    outer: Job, inner: Job
  )? {
    var inside = flow.steps.filter { names.contains($0.name) }
    let outside = flow.steps.filter { !names.contains($0.name) }
    let entries = inside.filter { !$0.isCleanup && names.isDisjoint(with: $0.needs) }
    guard flow.stepPolicy != .ignore, let entry = entries.first,
      inside.allSatisfy({
        entries.contains($0) ? Set($0.needs) == Set(entry.needs) : names.isSuperset(of: $0.needs)
      })
    else { return nil }
    var call = FlowStep(name: name, job: name, needs: entry.needs)
    for index in inside.indices where entries.contains(inside[index]) {
      inside[index].needs = []
      if entries.count == 1 { swap(&call.condition, &inside[index].condition) }
    }
    let inner = flow.with {
      ($0.name, $0.placement, $0.target, $0.childPolicy, $0.steps) = (
        name, nil, nil, flow.stepPolicy, inside
      )
    }
    let outer = flow.with { $0.steps = outside.map { $0.referring(to: name, for: names) } + [call] }

    // Every step waits for the same steps as before, and the moved steps name only each other.
    let (order, outerOrder, innerOrder) = (flow.earlier, outer.earlier, inner.earlier)
    func expanded(_ steps: Set<String>?) -> Set<String> {
      Set((steps ?? []).flatMap { $0 == name ? names : [$0] })
    }
    let before = outside.filter { outerOrder[name]?.contains($0.name) == true }
    let after = outside.filter { outerOrder[$0.name]?.contains(name) == true }
    guard outside.allSatisfy({ order[$0.name] == expanded(outerOrder[$0.name]) }),
      inside.allSatisfy({ order[$0.name] == innerOrder[$0.name]?.union(before.map(\.name)) }),
      inside.allSatisfy({ names.isSuperset(of: $0.undoes + $0.reads.map(\.step)) })
    else { return nil }

    // A sub-flow counts as a need that has run, and has only one value for each name.
    func alwaysRuns(_ step: FlowStep) -> Bool {
      !step.isCleanup && step.condition.isEmpty && step.reads.isEmpty
        && (step.needs.isEmpty
          || inside.contains { step.needs.contains($0.name) && alwaysRuns($0) })
    }
    let sure = inside.filter(alwaysRuns)
    let earlierOutputs = before.flatMap(outputs)
    for step in after {
      let needs = step.isCleanup && step.needs.isEmpty ? names : names.intersection(step.needs)
      let matters =
        !step.isCleanup
        || after.contains { !$0.isCleanup && order[$0.name]?.contains(step.name) == true }
      if matters, !needs.isEmpty, !sure.contains(where: { needs.contains($0.name) }) { return nil }
      for read in step.reads where names.contains(read.step) {
        if !sure.contains(where: { $0.name == read.step && !$0.allowFailure }) { return nil }
      }
    }
    for read in (after.isEmpty ? [] : flow.steps.flatMap(\.reads)) where names.contains(read.step) {
      if inside.count(where: { outputs(of: $0).contains(read.name) }) > 1 { return nil }
    }
    if earlierOutputs.contains("p"), inside.contains(where: { $0.condition.hasPrefix("params") }) {
      return nil
    }

    // An outer cleanup step treats the sub-flow as one piece of work on the run's host.
    let work = inside.filter { !$0.isCleanup }
    let isContested = inside.filter(\.isCleanup).flatMap(outputs).contains { name in
      flow.steps.count { outputs(of: $0).contains(name) } > 1
    }
    for step in after where step.isCleanup {
      let undone = flow.undone(by: step).filter { names.contains($0.name) }
      guard undone.isEmpty || undone.count == work.count && !work.contains(where: leaves),
        step.when == .always || !work.contains(where: \.allowFailure),
        names.isDisjoint(with: step.undoes) || !isContested
      else { return nil }
    }
    // An inner cleanup step neither sees nor stops anything outside its sub-flow.
    guard work.count < inside.count else { return (outer, inner) }
    let isFirst = before.isEmpty && call.condition.isEmpty
    guard before.count + after.count == outside.count,
      isFirst || inside.allSatisfy({ !$0.isCleanup || !$0.undoes.isEmpty }),
      !outside.flatMap(flow.undone).contains(where: before.contains)
    else { return nil }
    return (outer, inner)
  }
}

extension FlowStep {
  /// Returns the step with a sub-flow in place of the steps that have moved into it.
  fileprivate func referring(to flow: String, for moved: Set<String>) -> FlowStep {
    func list(_ names: [String]) -> [String] {
      names.filter { !moved.contains($0) } + (moved.isDisjoint(with: names) ? [] : [flow])
    }
    func text(_ text: String) -> String { moved.reduce(text) { $0.replacing($1, with: flow) } }
    var step = self
    (step.needs, step.undoes) = (list(needs), list(undoes))
    (step.condition, step.forEach) = (text(condition), text(forEach))
    step.inputs = inputs.map { Label($0.key, text($0.value)) }
    return step
  }
}
