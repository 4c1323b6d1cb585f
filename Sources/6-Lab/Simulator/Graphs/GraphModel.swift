import Messages

/// The six rules for flows, and the promises about a run's limits. The model sees only
/// what clients and workers see, and does not import the state machine.
struct GraphModel {
  struct Run {
    var id: String
    var key: UInt64
    /// What a requeue continues, the step that the operator named, and the plan from the dry run.
    var old: GraphPart?
    var from = ""
    var plan: [RequeuePlan.Part] = []
    var tree: GraphPart?
    var isRequeued = false

    var isOver: Bool { tree?.isOver == true }
    var cleansUpFirst: [String] { plan.filter { $0.reason == .cleansUpFirst }.map(\.path) }
    /// Whether the run may have ended during the cleanup that precedes its steps.
    var mayEndEarly: Bool { !cleansUpFirst.isEmpty && tree?.isCompleted == false }
  }

  let graph: StepGraph
  var runs: [Run] = []
  /// What workers and operators have done, by the IDs of executions.
  var work: [String: GraphWork] = [:]
  var outputs: [String: [Label]] = [:]
  var cancelled: Set<String> = []
  var lostHosts: Set<String> = []
  var forgottenHosts: Set<String> = []
  var violation: String?

  mutating func require(_ holds: Bool, _ part: GraphPart, _ text: @autoclosure () -> String) {
    guard !holds, violation == nil else { return }
    violation = "\(part.lineage.last?.execution.id ?? "")/\(part.path) \(text())"
  }

  // MARK: Starts

  /// - Parameter previous: the host of the part's previous attempt.
  mutating func checkStart(of part: GraphPart, after previous: String?, in run: Run) {
    guard let work = part.work, part.kind == .command else {
      return require(false, part, "is no command")
    }
    let (lineage, lease) = (part.lineage, work.lease)
    require(lease.run == run.id, part, "has the run ID '\(lease.run)'")
    let retries = part.step.retries ?? part.job.retry?.retries ?? 0
    require(lease.maxAttempts == retries + 1, part, "has \(lease.maxAttempts) attempts")
    if lineage.contains(where: { run.cleansUpFirst.contains($0.path) }) { return }
    let isKept = run.plan.contains { listed in
      !listed.runs && lineage.contains { $0.path == listed.path }
    }
    let mayRestart =
      part.isRetried
      || run.plan.contains { listed in
        listed.repeatsWork && lineage.contains { $0.path == listed.path }
      }
    require(!isKept || mayRestart, part, "runs, although the requeue did not list it")
    require(lineage.flatMap(\.before).allSatisfy(\.isOver), part, "runs out of order")
    checkPlace(of: part, work, after: previous)
    checkFiles(of: part, work)
    let reads = lineage.flatMap { $0.before + [$0] }.flatMap(\.step.reads)
    for (name, values) in part.values.sorted(by: { $0.key < $1.key }) where values.count > 1 {
      require(reads.contains { $0.name == name }, part, "runs with an ambiguous value of \(name)")
    }
    require(part.wrongValue == nil, part, "has a wrong value of \(part.wrongValue ?? "")")
    guard let flow = lineage.first(where: \.isCleanup)?.parent else { return }
    let failures = flow.parts.filter(\.isFailure)
    var outcomes: [Execution.State] =
      !failures.isEmpty ? [.failed] : flow.wasCancelled ? [] : [.completed]
    if flow.isOnLostHost || flow.isStoppedAfterOuterFailure { outcomes.append(.failed) }
    if flow.lineage.contains(where: \.wasCancelled),
      failures.allSatisfy({ $0.execution.state == .cancelled })
    {
      outcomes.append(.cancelled)
    }
    require(outcomes.contains(lease.runOutcome), part, "sees \(lease.runOutcome), not \(outcomes)")
  }

  private mutating func checkPlace(of part: GraphPart, _ work: GraphWork, after previous: String?) {
    let (owner, host) = (part.hostOwner, work.host)
    let inside = part.lineage.prefix { $0 !== owner } + [owner]
    for cleanup in inside.flatMap({ $0.parent?.kind == .items ? [$0, $0.parent ?? $0] : [$0] })
    where cleanup.isCleanup {
      let undone = cleanup.undone.filter { $0.hasStarted || $0.old?.hasStarted == true }
      let places = undone.flatMap { $0.hasStarted ? $0.all : $0.old?.all ?? [] }.compactMap(\.work)
      let same = places.filter { !$0.lease.item.isEmpty && $0.lease.item == work.lease.item }
      let hosts = (same.isEmpty || cleanup.kind != .items ? places : same).map(\.host)
      if hosts.contains(host), cleanup.step.on.isEmpty || host.hasPrefix("lb") { return }
      // The rules leave the place open if the work is on hosts of several kinds.
      let on =
        cleanup.step.undoes.isEmpty || !cleanup.step.on.isEmpty
        ? cleanup.step.on : undone.first?.step.on
      let followsItem =
        cleanup.kind == .items && !same.isEmpty && cleanup.parent?.job.workspace == false
      let isPlain = cleanup.undone.allSatisfy {
        $0.step.on == on
          && ($0.kind == .command
            ? on != "" || !$0.leavesHost : followsItem && $0.parts.first?.kind == .command)
      }
      require(
        !isPlain || !cleanup.undone.contains(where: \.hasStarted), part,
        "runs on the wrong host: its work was on \(hosts)")
      if cleanup.undone.flatMap(\.all).contains(where: \.leavesHost), cleanup.step.on.isEmpty {
        return
      }
    }
    let selectors = owner.lineage.map {
      $0.step.on.isEmpty ? graph.jobs[$0.step.job]?.placement?.required ?? "" : $0.step.on
    }
    require(
      selectors.first { !$0.isEmpty } == "role = \(host.dropLast())", part, "ignores its placement")
    if owner.parent?.kind == .hosts {
      return require(owner.node.host == host, part, "runs on the wrong host")
    }
    guard owner !== part else { return }
    let peers = owner.all.filter {
      $0.isWork && $0.hostOwner === owner && (!$0.node.kept || $0.isCompleted)
    }
    var others = Set(peers.compactMap { $0 === part ? previous : $0.work?.host }).subtracting([host]
    )
    if !part.isWork { others.subtract(forgottenHosts) }
    if owner.job.mayMove == true, !owner.job.workspace {
      others.subtract(lostHosts)
      // A run that has moved has left its work on several hosts, and a requeue continues on any of them.
      let kept = peers.filter(\.node.kept).compactMap(\.work?.host)
      if kept.contains(host) { others.subtract(kept) }
    }
    require(others.isEmpty, part, "runs on the wrong host: its run is on \(others.sorted())")
  }

  private mutating func checkFiles(of part: GraphPart, _ work: GraphWork) {
    func mayBeElsewhere(_ part: GraphPart) -> Bool {
      part.lineage.flatMap(\.undone).flatMap(\.all).contains(where: \.leavesHost)
    }
    guard !mayBeElsewhere(part) else { return }
    guard let owner = part.workspaceOwner else {
      let expected = part.step.runsJob && part.job.workspace ? GraphWork.ownDirectory : ""
      return require(
        work.workspace == expected, part, "has the wrong workspace: it should see none")
    }
    require(
      work.lease.launch?.sharedWorkspace != nil, part, "has the wrong workspace: it sees none")
    for other in part.lineage.last?.all ?? []
    where other.isWork && (!other.node.kept || part.isWork) {
      guard let theirs = other.work?.workspace, !other.node.kept || other.isCompleted else {
        continue
      }
      require(
        (theirs == work.workspace) == (other.workspaceOwner === owner), part,
        "has the wrong workspace, compared with \(other.path)")
    }
  }

  /// - Parameter running: the attempts that workers are running.
  mutating func checkLimits(running: [GraphWork]) {
    let begun = runs.filter {
      !$0.isOver && $0.tree?.parts.contains { $0.isCreated && !$0.node.kept } == true
    }
    var units = 0
    for run in begun {
      guard let tree = run.tree else { continue }
      let isShared =
        tree.job.concurrency != nil && begun.contains { $0.id != run.id && $0.key == run.key }
      require(!isShared, tree, "exceeds the limit of its key")
      let claims = running.count {
        $0.lease.run == run.id && graph.jobs[$0.lease.job]?.pools.isEmpty == false
      }
      units += max(claims, tree.job.pools.count)
      require(units <= StepGraph.pool.units, tree, "exceeds the limit of its pool")
    }
  }

  // MARK: Ends

  mutating func checkEnd(of run: Run) {
    guard let tree = run.tree else { return }
    require(
      tree.execution.deadLetter || tree.execution.state != .failed, tree, "is not a dead letter")
    for part in tree.all where part.hasRun && !part.node.kept {
      require(
        part.execution.state != .cancelled || part.mayBeCancelled, part,
        "was cancelled without a request")
      if part.execution.state == .expired {
        let hosts = part.lineage.contains(where: \.isCleanup) ? forgottenHosts : lostHosts
        require(!hosts.isEmpty, part, "has stopped waiting for its host too early")
      }
      guard !part.parts.isEmpty, !run.mayEndEarly else { continue }
      checkState(of: part)
      // A flow that is cancelled while it waits for its turn owes no step.
      guard part.kind == .steps,
        !part.mayBeCancelled || part.parts.contains(where: { $0.hasRun && !$0.node.kept })
      else { continue }
      for step in part.parts where !step.node.kept { checkTurn(of: step, in: part) }
    }
    guard let old = run.old, !run.mayEndEarly else { return }
    for part in tree.all where part.isWork && part.hasStarted && !part.isRetried {
      checkRepeat(of: part, in: run, after: old)
    }
  }

  private mutating func checkState(of flow: GraphPart) {
    let (state, inner) = (flow.execution.state, flow.all.dropFirst())
    let fails =
      flow.hasFailedCleanup || flow.policy != .ignore && flow.parts.contains(where: \.isFailure)
    let hasOtherCause = inner.contains {
      $0.wasCancelled || $0.hasFailed && $0.execution.state != .cancelled
    }
    var expected: [Execution.State] =
      fails && (hasOtherCause || !flow.wasCancelled) ? [.failed] : []
    if !fails, !flow.wasCancelled { expected.append(.completed) }
    if flow.mayBeCancelled, !flow.hasNewFailedCleanup { expected.append(.cancelled) }
    if flow.wasCancelled, hasOtherCause { expected.append(.failed) }
    if flow.isOnLostHost {
      expected += [.expired, .failed]
    }
    require(expected.contains(state), flow, "is \(state) instead of \(expected)")
    if flow.kind == .hosts, flow.job.target?.stopAfter == 0,
      let failed = flow.parts.filter({ $0.isFailure && !$0.node.kept }).map(\.node.wave).min()
    {
      require(
        !flow.parts.contains { $0.node.wave > failed && $0.isCreated && !$0.node.kept }, flow,
        "has begun a wave after a failure")
    }
    let hosts = Set(
      inner.filter { $0.isWork && !$0.node.kept && $0.hostOwner === flow }.compactMap(\.work?.host))
    require(
      hosts.count < 2 || flow.all.contains { !$0.execution.lostHosts.isEmpty }, flow,
      "does not report its move")
    var count = flow.job.placement?.required == "role = lb" ? 2 : 3
    if flow.kind == .items {
      let read = flow.step.forEach.hasPrefix("/outputs") ? flow.step.reads.first : nil
      let list = read.flatMap { flow.steps(named: [$0.step]).first?.outputs[$0.name] } ?? ["i\nj"]
      count =
        list == GraphPart.unknown ? flow.parts.count : list.first?.split(separator: "\n").count ?? 0
    }
    let isExact = flow.kind == .items || flow.kind == .hosts && forgottenHosts.isEmpty
    require(
      !isExact || flow.parts.count == count, flow,
      "has \(flow.parts.count) parts instead of \(count)")
  }

  /// Checks whether a step has run. The rules leave that open between `mayRun` and `mustRun`.
  private mutating func checkTurn(of part: GraphPart, in flow: GraphPart) {
    let (step, before, needs) = (part.step, part.before, part.steps(named: part.step.needs))
    let sources = part.steps(named: step.reads.map(\.step))
    var (mayRun, mustRun) = (part.meetsCondition != false, part.meetsCondition == true)
    if step.isCleanup {
      let started = part.undone.filter(\.hasStarted)
      let hasWork =
        step.undoes.isEmpty
        || part.undone.contains { $0.mayHaveWorked || $0.old?.mayHaveWorked == true }
      let hasBegun = before.contains { $0.all.contains { $0.work != nil && !$0.node.kept } }
      mayRun = mayRun && hasWork
      mustRun =
        mustRun && (step.undoes.isEmpty || !started.isEmpty) && (hasBegun || !flow.mayBeCancelled)
      if step.when == .failure {
        let failed = before.filter { !$0.isCleanup && !$0.node.kept && $0.isFailure }
        let isHandled = failed.contains {
          $0.execution.state != .cancelled || needs.isEmpty && $0.hasStarted
        }
        let isRollback = !started.isEmpty && !failed.isEmpty
        mayRun = mayRun && (flow.isStopped || flow.parts.contains(where: \.hasFailed))
        mustRun = mustRun && (step.undoesNothing ? isHandled : isRollback)
      } else if flow.old != nil || flow.isRetried {
        mustRun = mustRun && hasBegun
      }
    } else {
      let isBlocked = flow.policy != .ignore && before.contains(where: \.isFailure)
      let hasList = !step.forEach.hasPrefix("/outputs") || sources.allSatisfy(\.hasRun)
      mayRun =
        mayRun && !isBlocked && (needs.isEmpty || needs.contains { $0.counts(isGenerous: true) })
      mustRun =
        mustRun && mayRun && hasList && !flow.isStopped
        && (needs.isEmpty || needs.contains { $0.counts(isGenerous: false) })
    }
    require(mayRun || !part.hasRun, part, "runs, although it should be skipped")
    require(!mustRun || part.hasRun, part, "has never run")
    guard part.hasFailed, !part.isCreated else { return }
    let values = Array(GraphPart.latest(before).values) + part.values.values
    let lacksValue =
      values.contains { $0.count != 1 || $0 == GraphPart.unknown }
      || !sources.allSatisfy(\.isCompleted)
    let lacksList = step.reads.contains {
      part.steps(named: [$0.step]).first?.outputs[$0.name] == nil
    }
    require(lacksValue || lacksList, part, "fails without a reason: \(part.execution.endReason)")
  }

  /// Checks that a requeue keeps a piece of work unless it has a reason to repeat it.
  private mutating func checkRepeat(of part: GraphPart, in run: Run, after old: GraphPart) {
    let (lineage, olds) = (part.lineage, part.lineage.compactMap(\.old))
    func cleanups(of step: GraphPart) -> [GraphPart] {
      step.parent?.parts.filter { $0.isCreated && $0.undone.contains { $0 === step } } ?? []
    }
    let isRequested = lineage.flatMap { $0.before + [$0] }.contains {
      $0.step.name == run.from && $0.isStep
    }
    let retriesCleanup = old.all.contains { $0.isCleanup && $0.step.name == run.from }
    if part.node.kept {
      guard !retriesCleanup else { return }
      let isUndone =
        part.isCompleted
        && lineage.contains { step in
          (step.old.map(cleanups) ?? []).flatMap { step.steps(named: $0.before.map(\.step.name)) }
            .flatMap(\.all).contains { $0.isWork && $0.hasStarted && !$0.node.kept }
        }
      require(!isRequested && !isUndone, part, "is wrongly kept")
      // Repeating a failed cleanup step repeats no completed work, whatever that step writes.
      let followsCleanup = olds.flatMap(\.before).contains {
        $0.isCleanup && $0.isFailure || $0.hasFailedCleanup
      }
      guard part.isCompleted, lineage.last?.isCompleted == true, !followsCleanup else { return }
      return require(
        part.wrongValue == nil, part,
        "is kept with a stale value of \(part.wrongValue ?? "")")
    }
    let hasSucceeded = old.isCompleted && !old.parts.contains(where: \.isFailure)
    guard part.old?.isCompleted == true, !isRequested, !hasSucceeded || !run.from.isEmpty else {
      return
    }
    let onlyCleanupFailed =
      old.kind == .steps && old.hasFailedCleanup && run.from.isEmpty
      && old.parts.allSatisfy {
        $0.isCleanup
          ? $0.step.when == .always || !$0.hasRun
          : !$0.isFailure && ($0.hasRun || $0.execution.endReason != "")
      }
    let lacksFiles = olds.contains {
      $0.job.workspace && sequence(first: $0, next: \.old).contains(where: \.isCompleted)
    }
    let follows = olds.flatMap(\.before).contains { step in
      step.all.contains(where: \.hasFailed) || cleanups(of: step).contains(where: \.step.undoesAll)
    }
    let hasNewInputs =
      lineage.contains {
        $0.before.contains { $0.hasRun != $0.old?.hasRun || $0.outputs != $0.old?.outputs }
      }
      || part.work?.values != part.old?.work?.values || part.work?.piece != part.old?.work?.piece
    let hasReason =
      olds.contains { !cleanups(of: $0).isEmpty } || follows || lacksFiles
      || !forgottenHosts.isEmpty
    require(hasNewInputs || hasReason && !onlyCleanupFailed, part, "is repeated without a reason")
  }
}
