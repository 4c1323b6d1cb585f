import Messages
import Queries
import Raft
import Replica
import StateMachine
import Units

/// The light workload of a liveness run: a client, a schedule and two workers. They have no faults of
/// their own, and tell the checker what they are waiting for.
final class Probes {
  /// The default time to live of a session.
  static let ttl = TimeSpan.seconds(10)
  static let longJob = "long"
  static let setup =
    [Clients.work, Clients.tick, longJob].map(ClientCommands.createJob) + [
      ClientCommands.createSchedule(job: Clients.tick, every: "*/2 * * * * *")
    ]

  /// The leader that a healthy node knows.
  struct Route: Equatable {
    var index: Int
    var term: Term
  }

  enum Purpose {
    case open(worker: Int)
    case enqueue(delay: TimeSpan)
    case read
    case report(worker: Int, token: RecordID)
  }

  private struct Call {
    var goal: ProgressChecker.Goal
    var request: Ask.Request
    var purpose: Purpose
    var sent: (id: CallID, route: Route)?
  }

  unowned let simulation: Simulation
  var checker = ProgressChecker()
  /// The nodes that are asked for the leader.
  var gateways: [Int]
  var workers = [ProbeWorker(isForwarded: true), ProbeWorker(isForwarded: false)]
  var started: Set<String> = []
  private var calls: [Call] = []
  private var nextWriteAt = Monotonic.zero
  /// The execution that the client reads. It soon exists only in the store.
  private var firstExecution: String?

  var now: Monotonic { simulation.now }

  init(_ simulation: Simulation, hasLongAttempt: Bool) {
    self.simulation = simulation
    gateways = Array(simulation.nodes.indices)
    for number in workers.indices {
      let open = ClientCommands.openSession(
        worker: number, number: number, capacity: ProbeWorker.capacity)
      begin(.command(open), .open(worker: number))
    }
    if hasLongAttempt { enqueue(EnqueueRequest(job: Probes.longJob)) }
    checker.expect(.scheduledRun, since: now + .seconds(2))
  }

  /// Call this at short intervals.
  func act() {
    checker.check(at: now)
    if now >= nextWriteAt { writeAndRead() }
    let route = route
    for number in workers.indices { act(worker: number, route) }
    guard let route else { return }
    // As in a node that forwards calls, a call is repeated after an error or a change of leader.
    for index in calls.indices where calls[index].sent?.route != route {
      let id = CallID(nextID())
      calls[index].sent = (id, route)
      switch calls[index].request {
      case .command(let command): send(.command(id, command), to: route)
      case .query(let query, let consistency): send(.query(id, query, consistency), to: route)
      }
    }
  }

  private var route: Route? {
    gateways.compactMap { gateway -> Route? in
      let known = simulation.nodes[gateway].replicaBox?.read { ($0.raft.leader, $0.raft.term) }
      guard case (let leader?, let term)? = known else { return nil }
      return simulation.index(of: leader).map { Route(index: $0, term: term) }
    }.max { $0.term < $1.term }
  }

  private func writeAndRead() {
    nextWriteAt = now + .milliseconds(Int64(simulation.random.clients.draw(500...3_000)))
    let text = String(repeating: "x", count: simulation.random.clients.happens(400) ? 4_000 : 10)
    var request = EnqueueRequest(job: Clients.work, payload: Bytes("\"\(text)\"".utf8))
    // The lease of a delayed execution has to be read from the store.
    if simulation.random.clients.happens(400) { request.delay = .seconds(4) }
    enqueue(request)
    guard let firstExecution, simulation.random.clients.happens(300) else { return }
    let query = Query(.getExecution, GetExecutionRequest(execution: firstExecution).encoded())
    begin(.query(query, .linearizable), .read)
  }

  private func enqueue(_ request: EnqueueRequest) {
    let command = ClientCommands.keyed(.enqueue, "probe \(nextID())", request.encoded())
    begin(.command(command), .enqueue(delay: request.delay ?? .zero))
  }

  func begin(_ request: Ask.Request, _ purpose: Purpose) {
    simulation.report.statistics.calls += 1
    let number = simulation.report.statistics.calls
    let goal: ProgressChecker.Goal =
      if case .read = purpose { .read(number) } else { .write(number) }
    checker.expect(goal, since: now)
    calls.append(Call(goal: goal, request: request, purpose: purpose))
  }

  func nextID() -> UInt64 {
    simulation.nextCall += 1
    return simulation.nextCall
  }

  /// Queues the input, so that it has to wait for a stalled loop.
  func send(_ input: ReplicaInput, to route: Route) {
    simulation.deliverLater(route.index, input, 500...500)
  }

  func receive(_ effect: ReplicaEffect, from node: Int) {
    guard case .answer(let id, let answer) = effect else {
      for number in workers.indices where workers[number].stream?.index == node {
        receive(effect, worker: number)
      }
      return
    }
    guard let index = calls.firstIndex(where: { $0.sent?.id == id }) else { return }
    calls[index].sent = nil
    guard case .success(let bytes, _, _) = answer else {
      return simulation.report.note("call \(id.rawValue) fails: \(answer)", now)
    }
    let call = calls.remove(at: index)
    simulation.report.statistics.answered += 1
    checker.reached(call.goal, at: now)
    switch call.purpose {
    case .read: break
    case .report(let worker, let token): workers[worker].held.removeAll { $0 == token }
    case .open(let worker):
      workers[worker].session = ClientCommands.session(of: bytes)
      checker.expect(.renewal(worker: worker), since: now)
    case .enqueue(let delay):
      let execution = (try? EnqueueResponse(decoding: bytes))?.execution ?? ""
      firstExecution = firstExecution ?? execution
      if !started.contains(execution) {
        checker.expect(.start(execution: execution), since: now + delay)
      }
    }
  }
}
