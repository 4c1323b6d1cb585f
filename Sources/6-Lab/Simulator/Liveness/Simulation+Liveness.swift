import Units

/// Runs the liveness mode, which follows an idea of TigerBeetle's simulator. An ordinary run ends all
/// faults, and so cannot notice a cluster that waits for a faulty node to recover.
extension Simulation {
  func runLiveness(_ plan: LivenessPlan) -> Outcome {
    (reportsBuilds, isHealed) = (true, true)
    for command in Probes.setup {
      ask(command, .setup)
      for _ in 0..<500 where clients.asks.last?.isDone == false {
        advance(until: now + .milliseconds(20))
      }
    }
    if clients.asks.contains(where: { !$0.isDone }) { fail("a healthy cluster accepts no writes") }
    let probes = Probes(self, hasLongAttempt: plan.hasLongAttempt)
    self.probes = probes
    run(probes, for: .seconds(1))
    if plan.beginsWithFaults {
      isHealed = false
      injectFaults()
    }
    run(probes, for: mix.duration)

    let minority = pickMinority(plan)
    probes.gateways = nodes.indices.filter { !minority.contains($0) }
    let bounds = bounds(plan, minority: minority)
    probes.checker.bounds = bounds
    heal(only: probes.gateways)
    let faults = injectLastingFaults(plan, minority: minority).joined(separator: "; ")
    report.note("a majority is healed, and these faults never end: \(faults)", now)
    run(probes, for: bounds.wait * 2 + Probes.ttl)

    if let violation = probes.checker.violation { fail("\(violation), with \(faults)") }
    if let leader { compareStores(with: leader) }
    report.statistics.livenessRuns = 1
    report.statistics.maxWaitPercent = probes.checker.maxWaitPercent
    return outcome
  }

  private func run(_ probes: Probes, for duration: TimeSpan) {
    let end = now + duration
    while now < end, violation == nil, probes.checker.violation == nil {
      probes.act()
      advance(until: min(end, now + .milliseconds(100)))
    }
  }

  private func pickMinority(_ plan: LivenessPlan) -> [Int] {
    let first = (leader ?? 0) + (plan.affectsLeader ? 0 : 1)
    return plan.minority.indices.map { (first + $0) % nodes.count }
  }

  private func bounds(_ plan: LivenessPlan, minority: [Int]) -> ProgressChecker.Bounds {
    // A sync or a pause that has already begun cannot be cut short.
    let healedAt = nodes.indices.filter { !minority.contains($0) }.reduce(now) {
      max($0, nodes[$1].stalledUntil, nodes[$1].pausedUntil)
    }
    // An election takes three consecutive syncs, and a scheduled run two more. Each of them may have to
    // wait for a sync that is in progress.
    let wait = Probes.ttl + .milliseconds(10 * Int64(plan.syncs?.upperBound ?? 0))
    let needsNoElection = !plan.beginsWithFaults && plan.minority.allSatisfy(\.isEmpty)
    return ProgressChecker.Bounds(
      healthySince: plan.beginsWithFaults ? healedAt : .zero, wait: wait,
      renewal: needsNoElection ? Probes.ttl : wait,
      settledAt: needsNoElection ? now : healedAt + wait, minority: needsNoElection ? [] : minority)
  }

  /// Ends the faults of the majority, and makes the current faults of the other nodes permanent.
  private func heal(only majority: [Int]) {
    isHealed = true
    network.heal(among: majority, at: now)
    for (index, node) in nodes.enumerated() {
      if majority.contains(index) {
        (node.slowUntil, node.syncFails) = (.zero, false)
        setDisk(index, .normal)
        if !node.isRunning { boot(index) }
      } else {
        let end = now + Simulation.forever
        if node.slowUntil > now { node.slowUntil = end }
        if node.stalledUntil > now { node.stalledUntil = end }
        guard node.pausedUntil > now else { continue }
        if node.blockedLoop?.until == node.pausedUntil { node.blockedLoop?.until = end }
        node.pausedUntil = end
      }
    }
  }
}
