public import Checkers
import Leader
import Messages
import Replica
import StateMachine
import Units
import Workload

/// The clients, workers and subscribers of the cluster, and what they know about it.
struct Clients {
  static let capacity = 4
  static let ttl = TimeSpan.seconds(1)
  /// The names of the jobs that the workload runs.
  static let work = "work"
  static let tick = "tick"

  /// Every call, response and observation.
  var recording = Recording()
  var workload = Workload(seed: 0)
  var asks: [Ask] = []
  /// The streams from workers to nodes, in the order in which they were opened.
  var streams: [WorkerStream] = []
  var workers: [Worker] = []
  var subscribers: [EventReader] = []
  var importer = Importer()
  var consumers = ConsumerGroups()
  /// The resource outside the cluster that handlers change.
  var resource = FencedResource()
  /// The first response for each idempotency key. A repeated call must get the same response.
  var firstAnswers: [String: Bytes] = [:]
  /// The time zones of the schedules, as the checkers interpret them.
  var zones: [String: ReferenceZone] = [:]
  /// The executions that workers have started and that must never start again.
  var startedOnce: Set<RecordID> = []
  var opens = 0
  /// Renewals in progress, by number: the worker, the session, the send time, and the newest term
  /// that had a leader at that time.
  var renewals: [UInt64: (Int, RecordID, Monotonic, Term)] = [:]
  /// Responses to calls that have no `Ask`.
  var directAnswers: [CallID: CallAnswer] = [:]
  /// Maps each successful join call to the node ID that it got.
  var joined: [CallID: NodeID] = [:]
  /// Whether clients have stopped starting new calls.
  var isClosing = false
  /// The log index, the log time and the number of executions for workers at the moment when
  /// clients stopped starting calls.
  var closed: (index: LogIndex, time: Instant, created: UInt64)?
}

/// An event at a client. It is queued as `Simulation.Event.client`.
enum ClientEvent {
  /// An `Ask` is sent, for the first time or again.
  case ask(Int)
  /// The caller of an `Ask` gives up.
  case callTimeout(Int)
  /// The closed-loop process at this index makes its next call.
  case process(Int)
  /// Calls of the open loop arrive.
  case arrival
  /// An operator freezes the queues for a moment.
  case freeze
  /// An operator sets up or freezes `QuietJob`.
  case keepQuiet
  /// An operator sets up, enqueues or approves `GuardedJobs`.
  case guardedJobs
  /// An operator sets up, checks or changes `WatchedJobs`.
  case watchedJobs
  /// An operator starts or interferes with a run of `RunJobs`.
  case operateRuns
  /// An operator changes what happens to the workload's job when its worker is silent.
  case restrictWork
  /// The importer sends a large batch.
  case batch
  case consumers(ConsumerGroups.Event)
  case subscriber(Int)
  case worker(Int)
  case message(to: Int, session: RecordID, epoch: Int, WorkerMessage)
  /// A worker sends a report late or again.
  case lateReport(worker: Int, Worker.HeldLease, session: RecordID)
  /// Some time after the faults end, clients stop starting calls (`close`). Later they make their
  /// final reads (`finalReads`).
  case close
  case finalReads
}

/// The interface between the simulation and its clients. Clients call `step(_:_:)` with commands,
/// queries and worker messages, draw from `random.clients`, add events to `queue`, and call `fail`
/// if a guarantee is violated.
extension Simulation {
  /// Sets up jobs and time zones at the start of a run, then starts workers and the workload.
  func beginClients() {
    ask(ClientCommands.settings(ttl: Clients.ttl, grace: .milliseconds(100)), .setup)
    ask(ClientCommands.createJob(Clients.work), .setup)
    ask(ClientCommands.createJob(Clients.tick), .setup)
    if mix.imports { ask(ClientCommands.createJob(Importer.job), .setup) }
    installZones()
    advance(until: now + .seconds(1))
    // The workload starts only after the jobs exist, because no checker can judge calls that are
    // rejected for a missing job.
    var tenths = 0
    while violation == nil, tenths < 100, clients.asks.contains(where: { !$0.isDone }) {
      // Dense faults can interrupt every attempt at a conversion.
      pausesFaults = tenths >= 40 && mix.rate(.earlierData) > 0
      advance(until: now + .milliseconds(100))
      tenths += 1
    }
    pausesFaults = false
    addWorkers(3)
    beginWorkload()
    restrictWork()
    if mix.consumes { beginConsumers() }
    if hasGuardedJobs { queue.add(.client(.guardedJobs), at: now) }
    if hasWatchedJobs { queue.add(.client(.watchedJobs), at: now) }
    if mix.hasFlows { queue.add(.client(.operateRuns), at: now) }
    // The check of quiet times would take the freezes of the flow operators for its own.
    if seed % 8 == 6, !mix.hasFlows { queue.add(.client(.keepQuiet), at: now) }
    if seed % 4 == 0 { queue.add(.client(.freeze), at: now + .seconds(1)) }
    if mix.imports { queue.add(.client(.batch), at: now + .milliseconds(500)) }
  }

  /// Starts the closed-loop processes, the open-loop arrivals and the subscribers. The jobs must
  /// already exist.
  func beginWorkload(_ adjust: (inout WorkloadMix) -> Void = { _ in }) {
    var mix = WorkloadMix()
    mix.job = Clients.work
    mix.scheduledJob = Clients.tick
    mix.zones = clients.zones.keys.sorted()
    mix.slow(byThousandths: 1_000_000 / max(self.mix.load, 1))
    adjust(&mix)
    clients.workload = Workload(seed: random.clients.next(), mix: mix)
    for index in clients.workload.processes.indices {
      queue.add(
        .client(.process(index)), at: now + .milliseconds(Int64(random.clients.draw(1...200))))
    }
    queue.add(.client(.arrival), at: now)
    for number in 0..<2 {
      clients.subscribers.append(EventReader(process: UInt32(200 + number)))
      queue.add(.client(.subscriber(number)), at: now)
    }
  }

  /// Called when the faults have ended. Calls in progress must now be answered, and clients soon
  /// stop starting new ones.
  func healClients() {
    let end = now + mix.busyDuration
    if mix.staysBusy { queue.add(.setCatchUpTarget, at: now + .milliseconds(4_500)) }
    queue.add(.client(.close), at: end)
    queue.add(.client(.finalReads), at: end + .seconds(3))
  }

  func handle(_ event: ClientEvent) {
    switch event {
    case .ask(let number): submit(number)
    case .callTimeout(let number): giveUp(number)
    case .process(let index): act(process: index)
    case .arrival: arrive()
    case .freeze: freeze()
    case .keepQuiet: keepQuiet()
    case .guardedJobs: driveGuardedJobs()
    case .watchedJobs: driveWatchedJobs()
    case .operateRuns: operateRuns()
    case .restrictWork: restrictWork()
    case .batch: sendBatch()
    case .consumers(let event): handle(event)
    case .subscriber(let number): poll(number)
    case .worker(let number): act(worker: number)
    case .message(let worker, let session, let epoch, let message):
      receive(message, session: session, epoch: epoch, at: worker)
    case .lateReport(let worker, let lease, let session):
      report(lease, of: worker, session: session)
    case .close:
      if let catchUpTarget { checkCaughtUp(to: catchUpTarget) }
      catchUpTarget = nil
      clients.isClosing = true
      // A removed node that does not know of its removal would never answer its callers.
      retire()
      guard let leader, let machine = nodes[leader].replicaBox?.read({ $0.machine }) else {
        return queue.add(.client(.close), at: now + .milliseconds(50))
      }
      // Imported executions never run, and those of flows may be parents or be cancelled.
      let others = UInt64(clients.importer.sizes.reduce(0, +) + runs.oracle.parts.count)
      let created = machine.counts.created - min(machine.counts.created, others)
      clients.closed = (machine.index, machine.time, created)
    case .finalReads: for plan in clients.workload.finalReads { begin(plan, .finalRead) }
    }
  }

  /// Delivers effects that are meant for callers, workers and watchers.
  func deliverToClients(_ effect: ReplicaEffect, from index: Int) {
    if let probes { return probes.receive(effect, from: index) }
    switch effect {
    case .answer(let call, let answer):
      guard let ask = nodes[index].calls.removeValue(forKey: call) else {
        if call.rawValue >= 1 << 40, clients.directAnswers[call] == nil {
          clients.directAnswers[call] = answer
          return
        }
        return fail("call \(call.rawValue) was answered twice, or was never made")
      }
      receive(answer, ask: ask, from: index)
    case .joined(let call, let node): clients.joined[call] = node
    case .lease(let session, let bytes, let grant): push(session, bytes, grant, from: index)
    case .leaseEnded(let session, _, let token):
      sendToWorker(session, .leaseEnded(token), from: index)
    case .sessionEnded(let session, let reason): ended(session, reason, from: index)
    case .renewed(let id, let confirmed): renewed(id, confirmed, by: index)
    default: break
    }
  }

  /// Handles the death of a node's process. `calls` were waiting in it, in order of arrival. The
  /// node's workers lose their connections.
  func processDied(_ index: Int, _ calls: [Int]) {
    for ask in calls { receive(.lost(hasKey: true), ask: ask, from: index) }
    for number in clients.workers.indices where clients.workers[number].attachedTo == index {
      clients.workers[number].attachedTo = nil
      clients.workers[number].epoch += 1
    }
  }

  /// All calls, responses and observations so far.
  public var recording: Recording { clients.recording }

  /// Microseconds since the run began.
  var timestamp: Int64 { (now - Monotonic(nanoseconds: 1_000_000_000)).microseconds }
}

/// The stream on which a node sends messages to a worker. The worker may already have left the
/// stream.
struct WorkerStream {
  var nodeIndex: Int
  /// The generation of the node's process.
  var generation: Int
  var session: RecordID
  /// The worker's `epoch` when it attached.
  var epoch: Int
  /// Whether the node has received the worker's `attach` message.
  var isOpen = false
}
