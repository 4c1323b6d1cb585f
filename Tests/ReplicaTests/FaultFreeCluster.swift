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

  func advance(by span: TimeSpan) { advance(until: now + span) }
}

/// A simulated cluster without faults that has a job `work`, and the calls of a test to its nodes.
final class FaultFreeCluster {
  let simulation: Simulation
  private var last: UInt64 = 1 << 41

  init(_ adjust: @escaping @Sendable (inout FaultMix) -> Void = { _ in }) {
    simulation = .withoutFaults(3, adjust)
    simulation.ask(ClientCommands.createJob("work"), .setup)
    wait(.seconds(2))
  }

  func wait(_ span: TimeSpan) { simulation.advance(by: span) }

  func fill(_ places: [Int], _ level: DiskLevel) {
    for place in places {
      simulation.nodes[place].fullUntil = .distantFuture
      simulation.setDisk(place, level)
    }
  }

  /// The answer within a second, if there is one.
  func ask(_ place: Int, _ input: (CallID) -> ReplicaInput) -> CallAnswer? {
    last += 1
    let call = CallID(last)
    simulation.step(place, input(call))
    wait(.seconds(1))
    return simulation.clients.directAnswers[call]
  }

  func command(_ place: Int, _ kind: CommandKind, _ body: Bytes) -> CallAnswer? {
    ask(place) { .command($0, Command(CommandHeader(kind, principal: "test"), body: body)) }
  }

  func enqueue(_ place: Int, _ payload: String = "{}") -> CallAnswer? {
    command(
      place, .enqueue, EnqueueRequest(job: "work", payload: Bytes(payload.utf8)).encoded())
  }

  func enqueueWithoutWaiting(_ place: Int, _ payload: String = "{}") {
    last += 1
    let body = EnqueueRequest(job: "work", payload: Bytes(payload.utf8)).encoded()
    simulation.step(
      place,
      .command(CallID(last), Command(CommandHeader(.enqueue, principal: "test"), body: body)))
  }

  struct NotEnqueued: Error {}

  func enqueued(_ place: Int) throws -> String {
    guard case .success(let bytes, _, _)? = enqueue(place) else { throw NotEnqueued() }
    return try EnqueueResponse(decoding: bytes).execution
  }

  var leader: Int { get throws { try #require(simulation.leader) } }
}
