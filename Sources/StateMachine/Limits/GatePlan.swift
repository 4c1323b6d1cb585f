import Units

/// What the pairs of one round of matching will take from gates.
struct GatePlan {
  private var planned: [GateID: Int] = [:]
  /// Pools that were too small for a claim.
  private var short: Set<GateID> = []
  /// By root.
  private var walks: [Int32: LaneWalk] = [:]

  /// The next execution of a group with keys whose keys let it start.
  mutating func next(in group: Int32, priority: UInt8, _ machine: StateMachine) -> Int32? {
    guard let root = machine.gates.lanes.root(of: group, priority: priority) else { return nil }
    if walks.index(forKey: root) == nil {
      walks[root] = LaneWalk(from: root, in: machine.gates.lanes)
    }
    return walks[root]?.next(in: machine, planned: planned)
  }

  /// Whether an execution that has a worker may pass all its gates.
  ///
  /// The first one that lacks only units of pools reserves its claims for the rest of the round. Its
  /// group keeps its turn, so that smaller claims do not pass it for ever.
  mutating func pass(_ slot: Int32, _ machine: StateMachine) -> Bool {
    let gates = machine.allGates(of: slot)
    var lacking: [GateID] = []
    for gate in gates {
      guard let closure = machine.closure(of: gate, planned: planned[gate.id] ?? 0) else {
        continue
      }
      guard gate.id.kind == .pool, closure == .full, gate.units <= gate.limit,
        !short.contains(gate.id)
      else { return false }
      lacking.append(gate.id)
    }
    short.formUnion(lacking)
    for gate in gates where lacking.isEmpty || gate.id.kind == .pool {
      planned[gate.id, default: 0] += gate.units
    }
    return lacking.isEmpty
  }
}
