package import Raft
package import Replica
import StateMachine
package import Units

/// A cluster of complete replicas on a simulated network, disks and clocks. It runs in one thread
/// from one seed, so that a failing seed fails again in the same way.
///
/// Where to start: `Node/` runs a replica's effects; `Network/`, `Disk/` and `Time/` simulate its
/// environment; `Faults/` injects faults; `Clients/` uses the cluster and records the answers;
/// `Oracle/` checks invariants from outside; `Runs/` operates and checks flows; `Liveness/` requires
/// progress under faults that never end; `Report/` produces the output.
public final class Simulation {
  public let seed: UInt64
  public let options: SimulatorOptions
  let mix: FaultMix
  /// Makes every snapshot stream fail. Used by directed tests.
  var breaksSnapshots = false
  /// Makes every snapshot stream take this much longer. Used by directed tests.
  var snapshotDelay = TimeSpan.zero
  var random: RandomStreams

  var nodes: [SimulatedNode] = []
  var queue = EventQueue<Event>()
  var now = Monotonic(nanoseconds: 1_000_000_000)
  var network = Network()
  /// Whether the faults have ended.
  var isHealed = false
  /// Whether new faults wait, so that the clients can finish their setup.
  var pausesFaults = false
  /// The follower that all faults affect, and the leader that must keep leading.
  var steady: (victim: Int, leader: NodeID)?

  var clients = Clients()
  var runs: RunOperators
  /// The clients of a liveness run, which replace `clients` once the jobs exist.
  var probes: Probes?
  var oracle = Oracle()
  var report: Report

  /// Called after each step, start and death of a node. The core is nil if the node is down.
  package var observer: ((NodeID, Monotonic, NodeEvent, Raft?) -> Void)?

  /// An event that may change a core's state.
  package enum NodeEvent {
    case input(ReplicaInput)
    case start
    case death
  }

  private var spareEffects = ReplicaEffects()
  var nextCall: UInt64 = 0
  var nextReceived: UInt64 = 0
  /// Snapshots received from streams, kept until they are installed or dropped.
  var receivedSnapshots: [UInt64: SimulatedStore] = [:]
  var nextIncarnation: UInt64 = 0
  /// Whether an operator's membership change is in progress. Only one runs at a time.
  var changeIsUnderWay = false
  /// Whether the nodes run two different builds.
  var hasMixedBuilds = false
  /// Whether a connection first reports the version that its node's build knows, as it does between
  /// mixed builds. Without that report, the cluster keeps its machine version.
  var reportsBuilds = false
  /// The highest index that was applied a while after the faults. Every member must reach it soon.
  var catchUpTarget: LogIndex?
  /// Set when a test has changed a node's state from outside, so that the node is expected to stop.
  var expectsStops = false

  public init(seed: UInt64, options: SimulatorOptions = SimulatorOptions()) {
    self.seed = seed
    self.options = options
    mix = FaultMix(seed: seed, options)
    random = RandomStreams(seed: seed)
    runs = RunOperators(jobs: RunJobs(random: SeededGenerator(seed: random.runs.next())))
    report = Report(keepsHistory: options.keepsHistory, echo: options.echo)
    hasMixedBuilds = mix.rate(.upgrade) > 0
    createFirstNodes()
    if mix.sendsPulses { sendPulses() }
  }

  /// The first violation that was found.
  public var violation: String? { oracle.violation }

  func fail(_ what: String) { oracle.fail(what) }

  // MARK: Running

  /// Injects faults while clients work, then ends them, gives the cluster time to recover and
  /// checks everything.
  public func run() -> Outcome {
    if let plan = mix.liveness { return runLiveness(plan) }
    reportsBuilds = !mix.keepsVersion
    beginClients()
    advance(until: now + mix.duration)
    heal()
    advance(until: now + mix.busyDuration + .milliseconds(5_500))
    drainConsumers()
    drainRuns()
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
    if let (index, generation) = event.target {
      guard nodes[index].generation == generation else { return }
      if now < nodes[index].pausedUntil {
        // The end of the faults cuts a pause short. Later work for the store must not overtake this work.
        if case .state = event {
          nodes[index].stateFree = max(nodes[index].stateFree, nodes[index].pausedUntil)
        }
        return queue.add(event, at: nodes[index].pausedUntil)
      }
    }
    switch event {
    case .input(let index, _, let input):
      switch input {
      case .attach(let session, _, _, _) where probes == nil: streamOpens(session, at: index)
      case .message(let message, _):
        reportStall(index)
        reportBuild(of: message.from, to: index)
      case .pulse where probes != nil:
        reportStall(index)
        // As on a real node, a pulse begins no turn, which could hide a missing alarm.
        return runStep(index, input)
      default: break
      }
      step(index, input)
    case .log(let index, _): synced(index)
    case .pump(let index, _): pump(index)
    case .settle(let index, _, let cycle): settle(index, cycle: cycle)
    case .state(let index, _, let work): run(work, at: index)
    case .reset(let index, _, let meta, let keepsLog): reset(index, meta, keepsLog: keepsLog)
    case .endOfTurn(let index, _): endTurn(index)
    case .alarm(let index, _): alarm(index)
    case .death(let index, _), .powerLoss(let index, _):
      if case .powerLoss = event {
        report.count(.powerLoss)
        losePower(index)
      } else {
        kill(index)
      }
      // The death was scheduled before the faults ended, or comes from damage found afterwards. A
      // process supervisor would restart the node.
      if isHealed { boot(index) }
    case .join(let index, _): askToJoin(index)
    case .client(let event): handle(event)
    case .recordMembers: recordMembers()
    case .changeTimeout: changeIsUnderWay = false
    case .newcomer: if nodes.count < Simulation.maxMachines { add() }
    case .injectFaults: injectFaults()
    case .pulses: sendPulses()
    case .limp(let index, let limp): stall(index, limp)
    case .leaderDeadline: checkLeader()
    case .setCatchUpTarget: catchUpTarget = nodes.compactMap { $0.replicaBox?.applied }.max()
    }
  }

  private func endTurn(_ index: Int) {
    guard nodes[index].turnIsOpen else { return }
    nodes[index].turnIsOpen = false
    runStep(index, .endOfTurn)
    checkTurn(index)
  }

  /// Queues an event for a node's alarm, unless an earlier one is already queued. Usually an alarm
  /// is only postponed, which needs no new event.
  func wake(_ index: Int, at time: Monotonic) {
    guard time < nodes[index].wakesAt else { return }
    nodes[index].wakesAt = time
    queue.add(.alarm(index, generation: nodes[index].generation), at: time)
  }

  private func alarm(_ index: Int) {
    if nodes[index].wakesAt <= now { nodes[index].wakesAt = .distantFuture }
    guard let alarm = nodes[index].alarm else { return }
    // The alarm may have been replaced, or the clock may run slower than before.
    guard alarm <= nodes[index].clock.monotonic(now) else {
      let due = nodes[index].clock.simulationTime(alarm)
      if due > now { wake(index, at: due) }
      return
    }
    nodes[index].alarm = nil
    countWakeUp(index)
    reportStall(index)
    step(index, .timer)
  }

  /// Fails if a node is woken too often. An alarm that the node does not handle fires again
  /// immediately and keeps its event loop busy.
  private func countWakeUp(_ index: Int) {
    let node = nodes[index]
    if now >= node.wakeUps.since + .milliseconds(100) { node.wakeUps = (now, 0) }
    node.wakeUps.count += 1
    if node.wakeUps.count == Simulation.maxWakeUps {
      fail("\(node.id) was woken \(node.wakeUps.count) times within 100 ms")
    }
  }

  private static let maxWakeUps = 500

  /// Passes one input to a node, and opens a turn if none is open. Several inputs may share a turn.
  func step(_ index: Int, _ input: ReplicaInput) {
    let node = nodes[index]
    guard node.replicaBox != nil else { return }
    let generation = node.generation
    runStep(index, input)
    guard !node.turnIsOpen, node.generation == generation else { return }
    node.turnIsOpen = true
    if random.processes.happens(600) {
      endTurn(index)
    } else {
      queue.add(
        .endOfTurn(index, generation: node.generation),
        at: now + .microseconds(Int64(random.processes.draw(1...40))))
    }
  }

  private func runStep(_ index: Int, _ input: ReplicaInput) {
    let node = nodes[index]
    guard let replicaBox = node.replicaBox else { return }
    report.record(input, at: index, now)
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
      run(effect, at: index)
    }
    effects.removeAll()
    swap(&effects, &spareEffects)
  }

  // MARK: State

  /// Returns the index of the node with this ID, or nil if there is none.
  func index(of id: NodeID) -> Int? { nodes.firstIndex { $0.id == id && $0.id != NodeID(0) } }

  /// The index of a node that is the leader and is ready.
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
    /// The log's thread starts.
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
    /// All nodes send their pulses.
    case pulses
    /// The next stall of a limping loop begins.
    indirect case limp(Int, Limp)
    /// The faults ended long enough ago that there must be a leader.
    case leaderDeadline
    /// Clients have worked for a while without faults.
    case setCatchUpTarget

    /// The node that the event belongs to, and its generation. Nil for events that belong to no
    /// node.
    var target: (Int, Int)? {
      switch self {
      case .input(let index, let generation, _), .log(let index, let generation),
        .pump(let index, let generation),
        .settle(let index, let generation, _), .state(let index, let generation, _),
        .reset(let index, let generation, _, _), .endOfTurn(let index, let generation),
        .alarm(let index, let generation), .death(let index, let generation),
        .powerLoss(let index, let generation),
        .join(let index, let generation):
        (index, generation)
      case .client, .recordMembers, .changeTimeout, .newcomer, .injectFaults, .leaderDeadline,
        .setCatchUpTarget, .pulses, .limp:
        nil
      }
    }
  }
}
