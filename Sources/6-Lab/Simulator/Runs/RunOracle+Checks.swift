import Messages
import StateMachine
import Units

/// The invariants of runs.
extension RunOracle {
  // MARK: Definitions

  private func role(of id: RecordID, in definitions: Definitions) -> PartRole? {
    guard let part = parts[id] else { return nil }
    guard let parent = part.parent else {
      return definitions.jobs[part.job].map {
        PartRole($0, target: runs[id]?.request.target ?? $0.target)
      }
    }
    let role = role(of: parent, in: definitions)?.role(of: part, in: definitions)
    return role?.job.name == part.job ? role : nil
  }

  /// Keeps those of the run's possible definitions for which `objection` returns nil, and fails if
  /// none is left. Does nothing for a run that is not fixed.
  private mutating func check(
    _ id: RecordID, _ objection: (RunOracle, PartRole, Definitions) -> String?
  ) {
    guard let run = parts[id]?.run, let all = runs[run]?.definitions, !all.isEmpty else { return }
    let objections = all.map { definitions in
      guard let role = role(of: id, in: definitions) else {
        return String?("is not in the definitions of its run")
      }
      return objection(self, role, definitions)
    }
    let left = zip(all, objections).filter { $1 == nil }.map(\.0)
    if left.isEmpty { return fail("\(name(of: id)) \(objections[0] ?? "")") }
    runs[run]?.definitions = left
  }

  private func name(of id: RecordID) -> String {
    guard let part = parts[id], part.parent != nil else {
      return "run \(id) of \(parts[id]?.job ?? "")"
    }
    let step = part.step.isEmpty ? part.job : "step \(part.step), \(part.job)"
    return "part \(id) (\(step)) of \(name(of: part.run))"
  }

  /// Checks that a worker receives the command and the bundle that the run was fixed to.
  mutating func checkLease(_ lease: Lease, of id: RecordID) {
    if parts[id]?.needsApproval == true { fail("\(name(of: id)) runs without its approval") }
    let given = lease.launch?.command ?? ""
    check(id) { _, role, _ in
      guard case .command(let command, let job) = role else {
        return "is a parent, but was given to a worker"
      }
      if given != command { return "runs '\(given)', but the run's definition says '\(command)'" }
      return lease.bundle == job.bundle ? nil : "runs a bundle other than that of its definition"
    }
  }

  // MARK: Starts

  /// Checks a new step, host or item.
  mutating func checkStart(of id: RecordID, priority: UInt32) {
    guard let part = parts[id], let parent = part.parent, let run = runs[part.run] else { return }
    for claim in [run.key, run.schedule] {
      if let claim { self.claim(claim, for: part.run) }
    }
    if parts[parent]?.needsApproval == true {
      fail("\(name(of: parent)) has begun without its approval")
    }
    if run.request.priority > 0, priority != run.request.priority {
      fail("\(name(of: id)) has priority \(priority) instead of \(run.request.priority)")
    }
    check(id) { _, _, definitions in
      definitions.lacksStep(of: run.job) ? "has started, although a step's job was missing" : nil
    }
    check(parent) { oracle, role, _ in
      let open = oracle.children(of: parent).count(where: oracle.isInProgress)
      if open > role.width { return "has \(open) parts in progress, but allows \(role.width)" }
      if case .hosts(_, let target) = role {
        let earlier = oracle.children(of: parent).dropLast()
        let afterCanary = earlier.count - Int(target.canary)
        let stops = target.stopAfter == 1 || target.stopAfter == 0 && run.stopsByDefault
        if stops, afterCanary % role.width == 0,
          earlier.contains(where: { oracle.parts[$0]?.hasFailed == true })
        {
          return "has begun a wave after a failure"
        }
      }
      guard case .steps(let job) = role else { return nil }
      return oracle.objection(toStart: id, among: job.steps, in: parent)
    }
  }

  private func objection(toStart id: RecordID, among steps: [FlowStep], in flow: RecordID)
    -> String?
  {
    guard let step = steps.first(where: { $0.name == parts[id]?.step }) else { return nil }
    // A requeue runs a failed cleanup step once more before it repeats any work.
    let isRequeued = parts[id].flatMap { runs[$0.run] }?.isRequeued == true
    let retried = children(of: flow).prefix { isRequeued && steps.isCleanup(parts[$0]?.step) }
    let own = children(of: flow).filter { parts[$0]?.step == step.name && $0 != id }
    if own.count > 1 || own.contains(where: { !retried.contains($0) || isInProgress($0) }) {
      return "has started step \(step.name) twice"
    }
    for need in steps.steps(before: step) {
      guard let needed = child(need, of: flow) else { continue }
      if isInProgress(needed) { return "has started step \(step.name) before \(need.name) ended" }
      if !step.isCleanup, hasRejection(needed) {
        return "has started step \(step.name), which needs the rejected step \(need.name)"
      }
    }
    return nil
  }

  /// Checks that runs use a key or a schedule strictly one after the other.
  mutating func claim(_ claim: String, for id: RecordID) {
    guard let other = holders.updateValue(id, forKey: claim), other != id else { return }
    if isInProgress(other) || runs[id]?.lostClaims.contains(claim) == true {
      fail("runs \(other) and \(id) overlap, although they share \(claim)")
    }
    runs[other]?.lostClaims.insert(claim)
  }

  /// Every approval rule of the operators' jobs has `not_self`.
  mutating func checkApproval(of id: RecordID, by principal: String) {
    guard let part = parts[id], let run = runs[part.run] else { return }
    if run.requesters.contains(principal) {
      fail("\(principal) has requested and approved \(name(of: id))")
    }
  }

  // MARK: Ends

  mutating func checkEnd(of id: RecordID, _ execution: Execution) {
    guard let part = parts[id], let run = runs[part.run] else { return }
    if execution.cancelReason == Self.purgeReason, !children(of: part.run).isEmpty {
      fail("a purge has cancelled \(name(of: id)) after the run had begun")
    }
    if execution.state == .completed, hasRejection(id) {
      fail("\(name(of: id)) has completed, although one of its parts was rejected")
    }
    let allCompleted = part.children.allSatisfy { parts[$0]?.hasCompleted == true }
    check(id) { oracle, role, definitions in
      if execution.endReason == "JOB_UNAVAILABLE", !definitions.lacksStep(of: part.job) {
        return "has failed for lack of a job that existed when the run was fixed"
      }
      // A requeued run also counts the parts that it has kept from the earlier run.
      guard !run.isRequeued, allCompleted else { return nil }
      if ["CHILD_FAILED", "STOPPED"].contains(execution.endReason) {
        return "has failed, although all its parts have completed"
      }
      return execution.state == .completed ? oracle.missingPart(of: id, role) : nil
    }
    guard execution.endReason == "FLOW_ENDED", let parent = part.parent else { return }
    check(parent) { oracle, _, definitions in
      oracle.isCleanup(id, in: definitions) ? "has cancelled the cleanup step \(part.step)" : nil
    }
  }

  /// Describes a part that a flow without any failure should have run.
  private func missingPart(of id: RecordID, _ role: PartRole) -> String? {
    switch role {
    case .command: return nil
    case .hosts: return children(of: id).isEmpty ? "has completed on no host" : nil
    case .items:
      let count = children(of: id).count
      return count == RunJobs.listCount ? nil : "has completed with \(count) items"
    case .steps(let job):
      return job.steps.first { step in
        child(step, of: id) == nil
          && !([step] + job.steps.steps(before: step)).contains { $0.when == .failure }
      }.map { "has completed without step \($0.name)" }
    }
  }

  /// Checks that each `always` step has run if a step before it has. Call it when nothing is live.
  mutating func checkCleanup() {
    for id in parts.keys.sorted() where !children(of: id).isEmpty {
      // A requeue that only retries cleanup, even inside a job step, keeps later cleanup steps.
      let isRequeued = parts[id].flatMap { runs[$0.run] }?.isRequeued == true
      check(id) { oracle, role, definitions in
        guard case .steps(let job) = role else { return nil }
        return job.steps.first { step in
          step.when == .always && oracle.child(step, of: id) == nil
            && job.steps.steps(before: step).compactMap { oracle.child($0, of: id) }.contains {
              oracle.hasStarted($0) { isRequeued && oracle.isCleanup($0, in: definitions) }
            }
        }.map { "has never run step \($0.name), which must always run" }
      }
    }
  }

  // MARK: The tree of a run

  private func children(of id: RecordID) -> [RecordID] { parts[id]?.children ?? [] }

  private func child(_ step: FlowStep, of flow: RecordID) -> RecordID? {
    children(of: flow).last { parts[$0]?.step == step.name }
  }

  private func hasStarted(_ id: RecordID, ignoring isIgnored: (RecordID) -> Bool) -> Bool {
    guard let part = parts[id], !isIgnored(id) else { return false }
    return part.hasStarted || part.children.contains { hasStarted($0, ignoring: isIgnored) }
  }

  private func isCleanup(_ id: RecordID, in definitions: Definitions) -> Bool {
    guard let parent = parts[id]?.parent, case .steps(let job)? = role(of: parent, in: definitions)
    else { return false }
    return job.steps.isCleanup(parts[id]?.step)
  }

  private func isInProgress(_ id: RecordID) -> Bool {
    parts[id]?.isLive == true || children(of: id).contains(where: isInProgress)
  }

  private func hasRejection(_ id: RecordID) -> Bool {
    parts[id]?.isRejected == true || children(of: id).contains(where: hasRejection)
  }
}
