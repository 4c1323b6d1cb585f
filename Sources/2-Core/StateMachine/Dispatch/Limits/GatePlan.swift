import Messages
import Units

/// Tracks what the executions matched in one round of dispatch will take from gates.
struct GatePlan {
  private var planned: [GateID: Int] = [:]
  /// The pools that had too few free units for a claim.
  private var short: Set<GateID> = []
  /// The loans including those of this round, or nil until a part borrows units.
  private var loans: PoolLoans?
  /// Maps the root of each lane tree to its walk.
  private var walks: [Int32: LaneWalk] = [:]

  /// Returns the next execution in a keyed group whose keys allow it to start.
  mutating func next(in group: Int32, priority: UInt8, _ machine: StateMachine) -> Int32? {
    guard let root = machine.gates.lanes.root(of: group, priority: priority) else { return nil }
    if walks.index(forKey: root) == nil {
      walks[root] = LaneWalk(from: root, in: machine.gates.lanes)
    }
    return walks[root]?.next(in: machine, planned: planned)
  }

  /// Returns whether an execution that has found a worker may pass all its gates.
  ///
  /// The first execution that lacks only pool units reserves its claims for the rest of the round.
  /// Its group keeps its turn, so that smaller claims cannot starve it.
  mutating func pass(_ slot: Int32, _ machine: StateMachine) -> Bool {
    let gates = machine.allGates(of: slot, loans: loans)
    var lacking: [GateID] = []
    for gate in gates {
      if machine.isReservedForRun(gate, before: slot) { return false }
      guard let obstacle = machine.obstacle(at: gate, planned: planned[gate.id] ?? 0) else {
        continue
      }
      guard gate.id.kind == .pool, obstacle == .full, machine.mayReserve(gate),
        !short.contains(gate.id)
      else { return false }
      lacking.append(gate.id)
    }
    short.formUnion(lacking)
    for gate in gates where lacking.isEmpty || gate.id.kind == .pool {
      planned[gate.id, default: 0] += gate.units
    }
    if lacking.isEmpty, case let lender = machine.executions[slot].share.lender, lender != .none {
      loans = loans ?? machine.gates.loans
      for claim in machine.poolClaims(of: slot) {
        loans?.take(Int(claim.units), of: claim.pool, in: machine.lenders(from: lender))
      }
    }
    return lacking.isEmpty
  }
}
