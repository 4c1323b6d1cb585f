import Messages
import StateMachine
import Testing
import Units

@testable import Replica
@testable import Simulator

extension Simulation {
  /// A cluster without faults and with short time spans.
  static func withoutFaults(
    _ seed: UInt64 = 3, nodes: Int = 3, mutations: ReplicaMutations = [],
    _ adjust: @escaping @Sendable (inout FaultMix) -> Void = { _ in }
  ) -> Simulation {
    var options = SimulatorOptions()
    options.nodes = nodes
    options.mutations.replica = mutations
    options.adjust = { mix in
      mix.removeFaults()
      adjust(&mix)
    }
    return Simulation(seed: seed, options: options)
  }

  func advance(by duration: TimeSpan) { advance(until: now + duration) }
}

/// A simulated cluster without faults that has a job `work`, and the calls of a test to its nodes.
final class FaultFreeCluster {
  let simulation: Simulation
  private var last: UInt64 = 1 << 41

  init(nodes: Int = 3, _ adjust: @escaping @Sendable (inout FaultMix) -> Void = { _ in }) {
    simulation = .withoutFaults(3, nodes: nodes, adjust)
    simulation.ask(ClientCommands.createJob("work"), .setup)
    wait(.seconds(2))
  }

  func wait(_ duration: TimeSpan) { simulation.advance(by: duration) }

  func fill(_ places: [Int], _ level: DiskLevel) {
    for index in places {
      simulation.nodes[index].fullUntil = .distantFuture
      simulation.setDisk(index, level)
    }
  }

  /// The answer within a second, if there is one.
  func ask(_ index: Int, _ input: (CallID) -> ReplicaInput) -> CallAnswer? {
    last += 1
    let call = CallID(last)
    simulation.step(index, input(call))
    wait(.seconds(1))
    return simulation.clients.directAnswers[call]
  }

  func command(_ index: Int, _ kind: CommandKind, _ body: Bytes) -> CallAnswer? {
    ask(index) { .command($0, Command(CommandHeader(kind, principal: "test"), body: body)) }
  }

  func enqueue(_ index: Int, _ payload: String = "{}") -> CallAnswer? {
    command(
      index, .enqueue, EnqueueRequest(job: "work", payload: Bytes(payload.utf8)).encoded())
  }

  func enqueueWithoutWaiting(_ index: Int, _ payload: String = "{}") {
    last += 1
    let body = EnqueueRequest(job: "work", payload: Bytes(payload.utf8)).encoded()
    simulation.step(
      index,
      .command(CallID(last), Command(CommandHeader(.enqueue, principal: "test"), body: body)))
  }

  struct NotEnqueued: Error {}

  func enqueued(_ index: Int) throws -> String {
    guard case .success(let bytes, _, _)? = enqueue(index) else { throw NotEnqueued() }
    return try EnqueueResponse(decoding: bytes).execution
  }

  var leader: Int { get throws { try #require(simulation.leader) } }
}
