import Messages

/// The promises of the manual about a run's host, limits, cleanup and requeues. The model sees only what
/// clients and workers see, and does not import the state machine.
struct GraphModel {
  static let pool = Pool(name: "units", units: 2)

  var runs: [GraphPart] = []
  var forgottenHosts: Set<String> = []
  var violation: String?

  mutating func require(_ holds: Bool, _ part: GraphPart, _ text: @autoclosure () -> String) {
    if !holds, violation == nil { violation = "\(part.name) \(text())" }
  }

  mutating func create(_ part: GraphPart, in flow: GraphPart) {
    let before = flow.before(part)
    require(part.flow === flow, flow, "runs \(part.step.name), which the requeue did not list")
    require(!part.isCreated, part, "runs twice")
    let isLate = flow.planned.contains { $0.isCreated && flow.before($0).contains(part) }
    require(!isLate && !before.contains { $0.isActive }, part, "runs out of order")
    let hasWork = before.contains {
      part.step.undoes.contains($0.step.name) && ($0.isCreated || $0.planned != $0.steps)
    }
    require(part.step.undoes.isEmpty || hasWork, part, "undoes work that never began")
    if part.step.when == .failure {
      require(before.contains { $0.hasFailed }, part, "runs although nothing has failed")
    } else if !part.step.isCleanup {
      let isExcused =
        flow.job?.childPolicy == .ignore || before.contains { $0.step.when == .failure }
      require(isExcused || !before.contains { $0.isFailure }, part, "runs after a failure")
      require(!flow.isCancelled, part, "runs after a cancellation")
    }
  }

  mutating func start(_ part: GraphPart, on host: String, _ lease: Lease) {
    guard let flow = part.flow else { return require(false, part, "was given to a worker") }
    require(lease.run == part.run.id, part, "has the run ID '\(lease.run)'")
    var on = part.step.on
    if on.isEmpty, !part.step.undoes.isEmpty { on = flow.undone(by: part).first?.step.on ?? "" }
    require(host.hasPrefix(on.isEmpty ? "web" : "lb"), part, "ignores its placement")
    // After a move, the work is on several hosts. Cleanup belongs where that work began.
    let work = flow.undone(by: part).filter { $0.step.on == on && $0.hasStarted }
    let first = work.filter { !flow.before($0).contains(where: work.contains) }.compactMap(\.host)
    if !first.isEmpty {
      require(first.contains(host), part, "runs on the wrong host: its work was on \(first)")
    } else if on.isEmpty, flow.host != host {
      require(flow.host == nil || flow.mayMove, part, "runs on the wrong host: its run has another")
      (flow.hasMoved, flow.mayMove, flow.host) = (flow.host != nil, false, host)
    }
    part.host = host
    guard part.step.isCleanup else { return }
    let failures = flow.steps.filter(\.isFailure)
    var outcomes: [Execution.State] =
      !failures.isEmpty ? [.failed] : flow.isCancelled ? [] : [.completed]
    if mayBeCancelled(flow), failures.allSatisfy({ $0.end == .cancelled }) {
      outcomes.append(.cancelled)
    }
    require(outcomes.contains(lease.runOutcome), part, "sees \(lease.runOutcome), not \(outcomes)")
  }

  private func mayBeCancelled(_ part: GraphPart) -> Bool {
    guard !part.isCancelled, !part.step.isCleanup, let flow = part.flow else {
      return part.isCancelled
    }
    return mayBeCancelled(flow)
      || flow.job?.childPolicy == .failParent && flow.steps.contains { $0.isFailure }
  }

  /// - Parameter running: the parts that workers are running.
  mutating func checkLimits(running: [GraphPart]) {
    let begun = runs.filter { $0.isActive && $0.planned.contains { $0.isCreated } }
    var units = 0
    for run in begun {
      let isShared =
        run.job?.concurrency != nil && begun.contains { $0 !== run && $0.key == run.key }
      require(!isShared, run, "exceeds the limit of its key")
      let claims = running.count { $0.run === run && $0.flow?.job?.pools.isEmpty == false }
      units += max(claims, run.job?.pools.count ?? 0)
      require(units <= Self.pool.units, run, "exceeds the limit of its pool")
    }
  }

  mutating func end(_ part: GraphPart, _ execution: Execution) {
    let state = execution.state
    require(state != .cancelled || mayBeCancelled(part), part, "was cancelled without a request")
    if state == .expired, part.step.isCleanup {
      require(!forgottenHosts.isEmpty, part, "has stopped waiting for a host that is still known")
    }
    part.end = state
    guard let job = part.job else { return }
    require(!part.isCleaningUp, part, "has ended before its cleanup")
    require(!part.hasMoved || !execution.lostHosts.isEmpty, part, "does not report its move")
    let fails = job.childPolicy != .ignore && part.steps.contains { $0.isFailure }
    let isCancelled = part.isCancelled && !part.hadFailed || state == .cancelled
    let expected: Execution.State =
      part.hasFailedCleanup ? .failed : isCancelled ? .cancelled : fails ? .failed : .completed
    require(state == expected, part, "is \(state) instead of \(expected)")
    require(
      part.flow != nil || execution.deadLetter || state != .failed, part, "is not a dead letter")
    // A run that is cancelled while it waits for its turn owes no step, even if it is a requeue.
    guard !part.isCancelled || part.planned.contains(where: \.isCreated) else { return }
    for skipped in part.planned where !skipped.isCreated {
      let before = part.before(skipped)
      let isNeeded =
        switch skipped.step.when {
        case .always: !mayBeCancelled(part) || before.contains { $0.flow === part && $0.hasStarted }
        case .failure: before.contains { $0.isFailure && $0.end != .cancelled }
        default: state == .completed && !before.contains { $0.step.when == .failure }
        }
      let undoes = skipped.step.undoes
      let hasWork =
        undoes.isEmpty || before.contains { undoes.contains($0.step.name) && $0.hasStarted }
      require(!isNeeded || !hasWork, skipped, "has never run")
    }
  }

  /// Checks that a requeue runs every step that it must, and repeats no command without a reason.
  /// - Parameter mayRestart: whether the flow as a whole has a reason to run again.
  mutating func checkPlan(_ new: GraphPart, after old: GraphPart, from: String, mayRestart: Bool) {
    let listed = old.steps.filter { !new.steps.contains($0) }
    let isRolledBack = old.steps.contains {
      $0.isCreated && $0.step.when == .failure && !$0.step.undoes.isEmpty
    }
    let onlyCleanupFailed =
      old.hasFailedCleanup && old.steps.allSatisfy { $0.step.isCleanup || $0.end == .completed }
    let isRemoved = old.end == .completed || old.keepsLostFiles
    new.keepsLostFiles = isRemoved && !listed.contains { $0.isWork }
    let mayLackFiles = old.job?.workspace == true && (isRemoved || !forgottenHosts.isEmpty)
    if let cleanup = old.steps.first(where: { $0.step.name == from }), cleanup.step.isCleanup,
      cleanup.hasFailed, old.job?.childPolicy != .ignore,
      old.steps.contains(where: { !$0.step.isCleanup && $0.isFailure })
    {
      return require(listed == [cleanup], cleanup, "does not run alone after failed work")
    }
    for (part, next) in zip(old.steps, new.steps) {
      let isRequested = (old.before(part) + [part]).contains { $0.step.name == from }
      let cleanups = old.steps.filter { $0.isCreated && old.undone(by: $0).contains(part) }
      let follows = old.before(part).contains { !$0.step.isCleanup && listed.contains($0) }
      if next === part {
        let isUndone = cleanups.contains {
          old.before($0).contains { $0.isWork && listed.contains($0) }
        }
        require(
          !isRequested && !part.isFailure && !(isUndone && part.hasStarted), part, "is wrongly kept"
        )
      } else if part.job != nil {
        require(!isRequested || next.planned == next.steps, part, "is wrongly kept in part")
        let isCovered = old.steps.contains {
          $0.step.isCleanup && $0.isCreated && old.before($0).contains(part)
        }
        checkPlan(
          next, after: part, from: "", mayRestart: mayRestart || isRequested || follows || isCovered
        )
      } else if part.end == .completed, !isRequested, !mayRestart {
        let hasReason = !cleanups.isEmpty || mayLackFiles || part.step.isCleanup || follows
        let isForbidden = onlyCleanupFailed && from.isEmpty && !isRolledBack
        require(hasReason && !isForbidden, part, "is repeated without a reason")
      }
    }
  }
}
