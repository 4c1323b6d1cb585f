import StateMachine
import Testing
import Units

@testable import Replica
@testable import Simulator

/// A copy of a simulation's leader that a test steps by hand. Its time stands still, and nobody carries
/// out its effects.
struct SteppedLeader {
  var replica: Replica
  /// The other nodes.
  let others: [NodeID]
  private let now: Monotonic
  private let clock: Instant
  private var lastCall: UInt64 = 1 << 42

  init(_ simulation: Simulation) throws {
    let index = try #require(simulation.leader)
    let node = simulation.nodes[index]
    replica = try #require(node.replica)
    others = simulation.nodes.map(\.id).filter { $0 != node.id }
    now = node.clock.monotonic(simulation.now)
    clock = node.clock.wall(simulation.now)
  }

  mutating func step(_ inputs: ReplicaInput...) -> [ReplicaEffect] {
    var effects = ReplicaEffects()
    for input in inputs { replica.step(input, now: now, clock: clock, into: &effects) }
    return effects.list
  }

  /// Nil if the command was refused at once.
  mutating func send(_ command: Command) -> CallID? {
    lastCall += 1
    return step(.command(CallID(lastCall), command)).isEmpty ? CallID(lastCall) : nil
  }
}
