package import Raft
package import Replica
import StateMachine
package import Units

/// A cluster of complete replicas on a simulated network, disks and clocks. It runs in one thread
/// from one seed, so that a failing seed fails again in the same way.
///
/// Where to start: `Node/` runs a replica's effects; `Network/`, `Disk/` and `Time/` simulate its
/// environment; `Faults/` injects faults; `Clients/` uses the cluster and records the answers;
/// `Oracle/` checks invariants from outside; `Report/` produces the output.
public final class Simulation {
  public let seed: UInt64
  public let options: SimulatorOptions
  let mix: FaultMix
  /// For directed tests: every snapshot stream fails.
  var breaksSnapshots = false
  var random: RandomStreams

  var nodes: [SimulatedNode] = []
  var queue = EventQueue<Event>()
  var now = Monotonic(nanoseconds: 1_000_000_000)
  var network = Network()
  /// The faults have ended.
  var isHealed = false
  /// The follower that all faults affect, and the leader that must keep leading.
  var steady: (victim: Int, leader: NodeID)?

  var clients = Clients()
  var oracle = Oracle()
  var report: Report

  /// Called after each step, start and death of a node; the core is nil if the node is down.
  package var observer: ((NodeID, Monotonic, NodeEvent, Raft?) -> Void)?

  /// What may change a core's state.
  package enum NodeEvent {
    case input(ReplicaInput)
    case start
    case death
  }

  private var spareEffects = ReplicaEffects()
  var nextCall: UInt64 = 0
  var nextReceived: UInt64 = 0
  /// Snapshots received from streams, until they are installed or dropped.
  var receivedSnapshots: [UInt64: SimulatedStore] = [:]
  var nextIncarnation: UInt64 = 0
  /// An operator's membership change is in progress; there is one at a time.
  var changeIsUnderWay = false
  /// The nodes run two builds.
  var hasMixedBuilds = false
  /// A connection first reports the version that its node's build knows, as it does between mixed
  /// builds. Without that, the cluster stays at the first machine version.
  var reportsBuilds = false
  /// The highest index applied a while after the faults. Every member must reach it soon.
  var catchUpTarget: LogIndex?
  /// A test has changed a node's state from outside, so the node is expected to stop.
  var expectsStops = false

  public init(seed: UInt64, options: SimulatorOptions = SimulatorOptions()) {
    self.seed = seed
    self.options = options
    mix = FaultMix(seed: seed, options)
    random = RandomStreams(seed: seed)
    report = Report(keepsHistory: options.keepsHistory, echo: options.echo)
    hasMixedBuilds = mix.rate(.upgrade) > 0
    createFirstNodes()
  }

  /// The first violation that was found.
  public var violation: String? { oracle.violation }

  func fail(_ what: String) { oracle.fail(what) }

  // MARK: Running

  /// Injects faults while clients work, then ends them, gives the cluster time to recover and
  /// checks everything.
  public func run() -> Outcome {
    // A few seeds keep the first version, by which a cluster acts until its last node is upgraded.
    reportsBuilds = seed % 16 != 14
    beginClients()
    advance(until: now + mix.duration)
    heal()
    advance(until: now + mix.busySpan + .milliseconds(5_500))
    drainConsumers()
    if violation == nil { checkEnd() }
    return outcome
  }

  func advance(until end: Monotonic) {
    while violation == nil, let time = queue.nextTime, time <= end {
      guard let (time, event) = queue.removeFirst() else { break }
      now = time
      report.statistics.steps += 1
      handle(event)
    }
    now = max(now, end)
  }

  private func handle(_ event: Event) {
    if let (place, generation) = event.target {
      guard nodes[place].generation == generation else { return }
      if now < nodes[place].pausedUntil {
        return queue.add(event, at: nodes[place].pausedUntil)
      }
    }
    switch event {
    case .input(let place, _, let input):
      if case .attach(let session, _, _, _) = input { streamOpens(session, at: place) }
      if case .message(let message, _) = input { reportBuild(of: message.from, to: place) }
      step(place, input)
    case .log(let place, _): synced(place)
    case .pump(let place, _): pump(place)
    case .settle(let place, _, let cycle): settle(place, cycle: cycle)
    case .state(let place, _, let work): run(work, at: place)
    case .reset(let place, _, let meta, let keepsLog): reset(place, meta, keepsLog: keepsLog)
    case .endOfTurn(let place, _): endTurn(place)
    case .alarm(let place, _): alarm(place)
    case .death(let place, _), .powerLoss(let place, _):
      if case .powerLoss = event {
        report.count(.powerLoss)
        losePower(place)
      } else {
        kill(place)
      }
      // The death was scheduled before the faults ended, or comes from damage found afterwards. A
      // process supervisor would restart the node.
      if isHealed { boot(place) }
    case .join(let place, _): askToJoin(place)
    case .client(let event): handle(event)
    case .recordMembers: recordMembers()
    case .changeTimeout: changeIsUnderWay = false
    case .newcomer: if nodes.count < Simulation.maxMachines { add() }
    case .injectFaults: injectFaults()
    case .leaderDeadline: checkLeader()
    case .setCatchUpTarget: catchUpTarget = nodes.compactMap { $0.replicaBox?.applied }.max()
    }
  }

  private func endTurn(_ place: Int) {
    guard nodes[place].turnIsOpen else { return }
    nodes[place].turnIsOpen = false
    runStep(place, .endOfTurn)
    checkTurn(place)
  }

  /// Queues one event for a node's alarm, and another only if the first comes too late: usually the
  /// alarm is just postponed.
  func wake(_ place: Int, at time: Monotonic) {
    guard time < nodes[place].wakesAt else { return }
    nodes[place].wakesAt = time
    queue.add(.alarm(place, generation: nodes[place].generation), at: time)
  }

  private func alarm(_ place: Int) {
    if nodes[place].wakesAt <= now { nodes[place].wakesAt = .distantFuture }
    guard let alarm = nodes[place].alarm else { return }
    // The alarm may have been replaced, or the clock may run slower than before.
    guard alarm <= nodes[place].clock.monotonic(now) else {
      let due = nodes[place].clock.simulationTime(alarm)
      if due > now { wake(place, at: due) }
      return
    }
    nodes[place].alarm = nil
    countWakeUp(place)
    step(place, .timer)
  }

  /// Fails if a node is woken too often. An alarm that the node does not handle fires again at once
  /// and keeps its loop busy.
  private func countWakeUp(_ place: Int) {
    let node = nodes[place]
    if now >= node.wakeUps.since + .milliseconds(100) { node.wakeUps = (now, 0) }
    node.wakeUps.count += 1
    if node.wakeUps.count == Simulation.maxWakeUps {
      fail("\(node.id) was woken \(node.wakeUps.count) times within 100 ms")
    }
  }

  private static let maxWakeUps = 500

  /// Passes one input to a node and opens a turn if there is none; several inputs may share a turn.
  func step(_ place: Int, _ input: ReplicaInput) {
    let node = nodes[place]
    guard node.replicaBox != nil else { return }
    let generation = node.generation
    runStep(place, input)
    guard !node.turnIsOpen, node.generation == generation else { return }
    node.turnIsOpen = true
    if random.processes.happens(600) {
      endTurn(place)
    } else {
      queue.add(
        .endOfTurn(place, generation: node.generation),
        at: now + .microseconds(Int64(random.processes.draw(1...40))))
    }
  }

  private func runStep(_ place: Int, _ input: ReplicaInput) {
    let node = nodes[place]
    guard let replicaBox = node.replicaBox else { return }
    report.record(input, at: place, now)
    // The buffer is taken out, because a step may lead to another one.
    var effects = ReplicaEffects()
    swap(&effects, &spareEffects)
    let generation = node.generation
    replicaBox.step(
      input, now: node.clock.monotonic(now), clock: node.clock.wall(now), into: &effects)
    checkStep(node, replicaBox)
    observer?(node.id, now, .input(input), replicaBox.read { $0.raft })
    for effect in effects.list where node.generation == generation {
      report.record(effect)
      run(effect, at: place)
    }
    effects.removeAll()
    swap(&effects, &spareEffects)
  }

  // MARK: State

  /// The place of the node with this id; nil if there is none.
  func place(of id: NodeID) -> Int? { nodes.firstIndex { $0.id == id && $0.id != NodeID(0) } }

  /// A node that leads and is ready.
  var leader: Int? { nodes.firstIndex { $0.replicaBox?.isReady ?? false } }

  var outcome: Outcome {
    var statistics = report.statistics
    statistics.milliseconds = (now - Monotonic(nanoseconds: 1_000_000_000)).milliseconds
    statistics.nodes = nodes.count
    statistics.firstNodes = mix.nodes
    statistics.applied = oracle.highestApplied
    return Outcome(
      seed: seed, violation: violation,
      violatedAt: now - Monotonic(nanoseconds: 1_000_000_000), kinds: mix.kinds,
      trace: report.trace.value, coverage: report.coverage,
      statistics: statistics, history: report.history)
  }
}

extension Simulation {
  enum Event {
    indirect case input(at: Int, generation: Int, ReplicaInput)
    /// A sync of the log returns.
    case log(Int, generation: Int)
    /// The log's thread begins.
    case pump(Int, generation: Int)
    case settle(Int, generation: Int, cycle: UInt64)
    indirect case state(Int, generation: Int, StateWork)
    indirect case reset(Int, generation: Int, SnapshotMeta, keepsLog: Bool)
    case endOfTurn(Int, generation: Int)
    case alarm(Int, generation: Int)
    case death(Int, generation: Int)
    /// The machine loses power.
    case powerLoss(Int, generation: Int)
    case join(Int, generation: Int)
    indirect case client(ClientEvent)
    case recordMembers
    case changeTimeout
    /// An announced new member starts.
    case newcomer
    case injectFaults
    /// The faults ended long enough ago that there must be a leader.
    case leaderDeadline
    /// Clients have worked for a while without faults.
    case setCatchUpTarget

    /// The node that the event belongs to, and its generation; nil for events outside of all nodes.
    var target: (Int, Int)? {
      switch self {
      case .input(let place, let generation, _), .log(let place, let generation),
        .pump(let place, let generation),
        .settle(let place, let generation, _), .state(let place, let generation, _),
        .reset(let place, let generation, _, _), .endOfTurn(let place, let generation),
        .alarm(let place, let generation), .death(let place, let generation),
        .powerLoss(let place, let generation),
        .join(let place, let generation):
        (place, generation)
      case .client, .recordMembers, .changeTimeout, .newcomer, .injectFaults, .leaderDeadline,
        .setCatchUpTarget:
        nil
      }
    }
  }
}
