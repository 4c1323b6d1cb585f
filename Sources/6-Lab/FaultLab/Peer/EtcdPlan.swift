internal import Units

/// One measurement of etcd: a scenario, with its steps translated to faults that apply to etcd.
struct EtcdPlan: Sendable {
  enum Fault: Hashable, Sendable {
    case killLeader
    case startKilled
    /// Drops the leader's larger packets to the followers.
    case mtu(bytes: Int)
    /// Delays each sync of every node.
    case slowDisks(TimeSpan)
    /// Makes the syncs of the leader's database hang, but not those of its log.
    case hangStateWrites
  }

  var scenario: Scenario
  var steps: [(time: TimeSpan, fault: Fault)] = []
  var tuning = EtcdPeer.Tuning.standard

  /// Returns a plan for each partial failure that applies to etcd. Adds the plans for kill -9 if
  /// another scenario kills the leader, or if there would be nothing to measure otherwise.
  static func plans(for scenarios: [Scenario]) -> [EtcdPlan] {
    let partial = scenarios.compactMap(partialFailure)
    let killing = scenarios.first { scenario in
      partial.isEmpty
        || partialFailure(scenario) == nil
          && scenario.steps.contains { $0.action == .kill(.leader) }
    }
    return (killing.map(kills) ?? []) + partial
  }

  private static func kills(like model: Scenario) -> [EtcdPlan] {
    var scenario = Scenario()
    scenario.name = "kill -9 of the leader"
    scenario.tries = model.tries
    scenario.loads = [.enqueue(rate: 500)]
    for case .enqueue(let rate, _, _) in model.loads { scenario.loads = [.enqueue(rate: rate)] }
    return EtcdPeer.Tuning.allCases.map {
      EtcdPlan(
        scenario: scenario, steps: [(.zero, .killLeader), (.milliseconds(1_200), .startKilled)],
        tuning: $0)
    }
  }

  private static func partialFailure(_ scenario: Scenario) -> EtcdPlan? {
    var plan = EtcdPlan(scenario: scenario)
    for step in scenario.steps where !step.action.placesLeader {
      let fault: Fault
      switch step.action {
      case .kill(.leader): fault = .killLeader
      case .mtu(let bytes, .leader, .followers, bothWays: false): fault = .mtu(bytes: bytes)
      case .slowDisk(.all, let delay, upTo: nil): fault = .slowDisks(delay)
      case .hangDisk(.leader, .stateWrites): fault = .hangStateWrites
      default: return nil
      }
      plan.steps.append((step.time, fault))
    }
    let isPartial = plan.steps.contains { $0.fault != .killLeader }
    return isPartial && scenario.nodes == 3 && plan.rate > 0 ? plan : nil
  }

  var title: String { "etcd \(tuning.rawValue), \(scenario.name)" }

  /// The total number of puts per second.
  var rate: Int {
    var total = 0
    for case .enqueue(let rate, _, _) in scenario.loads { total += rate }
    return total
  }
}
