import Checkers
import Messages
import Raft
import Replica
import StateMachine
import Units
import Workload

/// A worker with its supervisor, which ends its work when the session's deadline passes.
struct Worker {
  struct HeldLease {
    var execution: RecordID
    var token: RecordID
    var until: Monotonic
    var plan: AttemptPlan
    /// Whether the attempt has ended and is being reported. The lease is held until the report is
    /// answered.
    var isEnded = false
    /// How long the attempt may continue without a renewal after the session's time to live has
    /// passed.
    var withoutContact = TimeSpan.zero
    /// Whether the supervisor has killed the attempt or refused to start it.
    var isInterrupted = false
    /// Whether the attempt continued after the session's time to live had passed.
    var hasOutlasted = false
    var result = "{}"
    var attempt: UInt32 = 1
  }

  /// Whether the supervisor still lets an attempt run.
  func runs(_ lease: HeldLease, at now: Monotonic) -> Bool {
    !lease.isEnded && now < confirmed + Clients.ttl + lease.withoutContact
  }

  var session: RecordID?
  var isOpening = false
  var attachedTo: Int?
  /// Increases with each stream.
  var epoch = 0
  var lastGrant: UInt64 = 0
  var leases: [HeldLease] = []
  var completed = 0
  /// When the last acknowledged renewal was sent.
  var confirmed = Monotonic.zero
  var renewAt = Monotonic.zero
  /// Until this time the worker cannot reach any node, but continues to work.
  var silentUntil = Monotonic.zero
  /// The credit that the worker sent last.
  var credit: Credit?

  struct Credit: Equatable {
    var nodeIndex: Int
    var count: Int
    var lastGrant: UInt64
  }
}

/// A message from a leader to a worker.
enum WorkerMessage {
  case lease(Bytes, grant: UInt64)
  case leaseEnded(RecordID)
  case ended(SessionEndReason)
}

extension Simulation {
  func addWorkers(_ count: Int) {
    for _ in 0..<count {
      clients.workers.append(Worker())
      queue.add(
        .client(.worker(clients.workers.count - 1)),
        at: now + .milliseconds(Int64(random.clients.draw(1...200))))
    }
  }

  func opened(_ number: Int, _ bytes: Bytes) {
    clients.workers[number].isOpening = false
    guard let session = ClientCommands.session(of: bytes) else {
      return fail("the response to OpenSession names no session")
    }
    clients.workers[number].session = session
    clients.workers[number].confirmed = now
    clients.workers[number].lastGrant = 0
    clients.workers[number].leases = []
  }

  func act(worker number: Int) {
    queue.add(
      .client(.worker(number)), at: now + .milliseconds(Int64(random.clients.draw(20...80))))
    guard let session = clients.workers[number].session else {
      guard !clients.workers[number].isOpening else { return }
      clients.workers[number].isOpening = true
      clients.opens += 1
      let call = clients.recording.begin(.openSession, process: process(number), at: timestamp)
      return ask(
        Ask(
          request: .command(
            ClientCommands.openSession(
              worker: number, number: clients.opens, runsCommands: mix.hasFlows || worksByCommand)),
          owner: .open(worker: number), call: call, asked: now))
    }
    if now >= clients.workers[number].confirmed + Clients.ttl, !outlast(number, session) {
      return killWorker(number)
    }
    if now < clients.workers[number].silentUntil { return }
    if !isHealed, random.clients.happens(15) {
      clients.workers[number].silentUntil =
        now + .milliseconds(Int64(random.clients.draw(50...2_500)))
      guard let index = clients.workers[number].attachedTo else { return }
      clients.workers[number].attachedTo = nil
      clients.workers[number].epoch += 1
      return sendToNode(index, .detach(session: session))
    }
    // Sometimes a stream breaks; the leader learns of it a little later.
    if !isHealed, random.clients.happens(30), let index = clients.workers[number].attachedTo {
      clients.workers[number].attachedTo = nil
      clients.workers[number].epoch += 1
      sendToNode(index, .detach(session: session))
      return
    }
    if !isHealed, random.clients.happens(3) || crashes(number) { return killWorker(number) }
    guard let index = clients.workers[number].attachedTo else { return attach(number, session) }
    if now >= clients.workers[number].renewAt { renew(number, session, at: index) }
    for lease in clients.workers[number].leases where lease.until <= now && !lease.isEnded {
      end(lease, of: number)
    }
    // The worker may have died while it ended a lease.
    guard clients.workers[number].session == session else { return }
    credit(number, session, at: index)
  }

  /// In half of the seeds with flows, busy workers crash, and second attempts crash their workers
  /// again. This gives `SuspectOracle` executions that were lost twice together.
  private func crashes(_ number: Int) -> Bool {
    guard mix.hasFlows, seed / 16 % 2 == 1 else { return false }
    let running = clients.workers[number].leases.filter { !$0.isEnded }
    return running.contains { $0.attempt == 2 } || running.count > 1 && random.clients.happens(300)
  }

  /// Called when no renewal was confirmed in time. Ends the attempts that may not continue without
  /// contact. Returns false if no attempt may continue.
  private func outlast(_ number: Int, _ session: RecordID) -> Bool {
    let worker = clients.workers[number]
    guard worker.leases.contains(where: { worker.runs($0, at: now) }) else { return false }
    for (index, lease) in worker.leases.enumerated() where !lease.isEnded {
      if worker.runs(lease, at: now) {
        clients.workers[number].leases[index].hasOutlasted = true
      } else {
        interrupt(index, of: number, session)
      }
    }
    return true
  }

  private func interrupt(_ index: Int, of number: Int, _ session: RecordID) {
    clients.workers[number].leases[index].isEnded = true
    clients.workers[number].leases[index].isInterrupted = true
    report(clients.workers[number].leases[index], of: number, session: session)
  }

  /// The worker's process number in the recording.
  private func process(_ number: Int) -> UInt32 { UInt32(100 + number) }

  /// Kills the worker and everything that it runs, as its supervisor or an accident would.
  /// Sometimes the worker was only frozen, and reports its results afterwards.
  private func killWorker(_ number: Int) {
    if let session = clients.workers[number].session {
      if let index = clients.workers[number].attachedTo {
        sendToNode(index, .detach(session: session))
      }
      for lease in clients.workers[number].leases
      where !lease.isEnded && !isHealed && random.clients.happens(300) {
        queue.add(
          .client(.lateReport(worker: number, lease, session: session)),
          at: now + .milliseconds(Int64(random.clients.draw(1...3_000))))
      }
    }
    let completed = clients.workers[number].completed
    let epoch = clients.workers[number].epoch + 1
    clients.workers[number] = Worker()
    clients.workers[number].completed = completed
    clients.workers[number].epoch = epoch
  }

  private func attach(_ number: Int, _ session: RecordID) {
    let index =
      random.clients.happens(850) ? leader ?? 0 : Int(random.clients.below(UInt64(nodes.count)))
    guard nodes[index].replicaBox != nil else { return }
    clients.workers[number].attachedTo = index
    clients.workers[number].epoch += 1
    clients.workers[number].credit = nil
    clients.streams.append(
      WorkerStream(
        nodeIndex: index, generation: nodes[index].generation, session: session,
        epoch: clients.workers[number].epoch))
    sendToNode(
      index,
      .attach(
        session: session, lastGrant: clients.workers[number].lastGrant, held: held(by: number)))
    credit(number, session, at: index)
    renew(number, session, at: index)
  }

  private func held(by number: Int) -> [RecordID] { clients.workers[number].leases.map(\.token) }

  private func credit(_ number: Int, _ session: RecordID, at index: Int) {
    let credit = Worker.Credit(
      nodeIndex: index, count: Clients.capacity - clients.workers[number].leases.count,
      lastGrant: clients.workers[number].lastGrant)
    guard credit != clients.workers[number].credit else { return }
    clients.workers[number].credit = credit
    sendToNode(
      index, .credit(session: session, count: credit.count, lastGrant: credit.lastGrant))
  }

  private func renew(_ number: Int, _ session: RecordID, at index: Int) {
    clients.workers[number].renewAt = now + .milliseconds(300)
    nextCall += 1
    clients.renewals[nextCall] = (number, session, now, oracle.highestLed)
    sendToNode(
      index,
      .renew(
        session: session, RenewalID(nextCall), lastGrant: clients.workers[number].lastGrant,
        held: held(by: number)))
  }

  func renewed(_ id: RenewalID, _ isConfirmed: Bool, by index: Int) {
    guard let (number, session, sent, led) = clients.renewals.removeValue(forKey: id.rawValue)
    else {
      return fail("renewal \(id.rawValue) was answered twice")
    }
    if isConfirmed, let term = nodes[index].replicaBox?.summary.term, term < led {
      fail(
        """
        \(nodes[index].id) confirmed a renewal in term \(term), although term \(led) had a \
        leader before the renewal was sent
        """)
    }
    guard isConfirmed, clients.workers[number].session == session else { return }
    clients.workers[number].confirmed = max(clients.workers[number].confirmed, sent)
  }

  private func end(_ lease: Worker.HeldLease, of number: Int) {
    guard let index = clients.workers[number].leases.firstIndex(where: { $0.token == lease.token }),
      let session = clients.workers[number].session
    else { return }
    clients.workers[number].leases[index].isEnded = true
    if lease.hasOutlasted { report.statistics.outlasted += 1 }
    switch lease.plan.end {
    case .completes, .fails: report(lease, of: number, session: session)
    case .completesTwice:
      report(lease, of: number, session: session)
      report(lease, of: number, session: session)
    case .completesLate(let again):
      report(lease, of: number, session: session)
      if !isHealed {
        queue.add(.client(.lateReport(worker: number, lease, session: session)), at: now + again)
      }
    case .reportsNothing:
      clients.workers[number].leases[index].isEnded = isHealed
      applyEffect(lease, of: number)
      if isHealed { report(lease, of: number, session: session) } else { killWorker(number) }
    }
  }

  /// Finishes a handler: applies its effect, then reports the result.
  func report(_ lease: Worker.HeldLease, of number: Int, session: RecordID) {
    let isSuccess = !lease.isInterrupted && (lease.plan.end != .fails || isHealed)
    let outcome: Attempt.Outcome =
      isSuccess ? .completed : lease.isInterrupted ? .interrupted : .failed
    if isSuccess { applyEffect(lease, of: number) }
    let call = clients.recording.begin(
      .report(execution: lease.execution, token: lease.token, isSuccess: isSuccess),
      process: process(number), at: timestamp)
    ask(
      Ask(
        request: .command(
          ClientCommands.report(
            lease.execution, lease.token, outcome, session: session, result: lease.result)),
        owner: .report(worker: number, token: lease.token), call: call, asked: now))
  }

  private func applyEffect(_ lease: Worker.HeldLease, of number: Int) {
    let isAccepted = clients.resource.apply(lease.execution, token: lease.token)
    clients.recording.record(
      .effect(execution: lease.execution, token: lease.token, isAccepted: isAccepted),
      process: process(number), at: timestamp)
  }

  /// Sends a message from a worker to a node. The delay is constant, so that messages stay in
  /// order.
  private func sendToNode(_ index: Int, _ input: ReplicaInput) {
    queue.add(
      .input(at: index, generation: nodes[index].generation, input), at: now + .milliseconds(4))
  }

  // MARK: Messages from nodes

  /// Tells a node about a new stream, which it uses from then on for everything that it sends to
  /// the worker.
  func streamOpens(_ session: RecordID, at index: Int) {
    let generation = nodes[index].generation
    func isMeant(_ stream: WorkerStream) -> Bool {
      stream.nodeIndex == index && stream.generation == generation && stream.session == session
    }
    guard let next = clients.streams.firstIndex(where: { isMeant($0) && !$0.isOpen }) else {
      return fail("\(session) attaches to \(nodes[index].id) without a stream")
    }
    clients.streams[next].isOpen = true
    let epoch = clients.streams[next].epoch
    // Earlier streams are closed, as are those to processes that have died.
    clients.streams.removeAll {
      isMeant($0) && $0.epoch < epoch || $0.generation != nodes[$0.nodeIndex].generation
    }
  }

  func sendToWorker(_ session: RecordID, _ message: WorkerMessage, from index: Int) {
    let generation = nodes[index].generation
    guard
      let stream = clients.streams.last(where: {
        $0.isOpen && $0.nodeIndex == index && $0.generation == generation && $0.session == session
      }), let number = clients.workers.firstIndex(where: { $0.session == session })
    else { return }
    queue.add(
      .client(.message(to: number, session: session, epoch: stream.epoch, message)),
      at: now + .milliseconds(4))
  }

  func push(_ session: RecordID, _ bytes: Bytes, _ grant: UInt64, from index: Int) {
    sendToWorker(session, .lease(bytes, grant: grant), from: index)
  }

  func ended(_ session: RecordID, _ reason: SessionEndReason, from index: Int) {
    sendToWorker(session, .ended(reason), from: index)
  }

  func receive(_ message: WorkerMessage, session: RecordID, epoch: Int, at number: Int) {
    guard clients.workers[number].session == session, clients.workers[number].epoch == epoch else {
      return
    }
    switch message {
    case .ended(.closed): killWorker(number)
    case .ended(.notLeader):
      clients.workers[number].attachedTo = nil
      clients.workers[number].epoch += 1
    case .leaseEnded(let token): clients.workers[number].leases.removeAll { $0.token == token }
    case .lease(let bytes, let grant): received(bytes, grant, at: number)
    }
  }

  private func received(_ bytes: Bytes, _ grant: UInt64, at number: Int) {
    guard let lease = try? Lease(decoding: bytes), let execution = RecordID(text: lease.execution),
      let session = clients.workers[number].session
    else { return fail("cannot decode a lease: \(bytes)") }
    let (token, attempt) = (RecordID(lease.token), lease.attempt)
    guard grant > clients.workers[number].lastGrant else {
      return fail("grant \(grant) arrived after grant \(clients.workers[number].lastGrant)")
    }
    clients.workers[number].lastGrant = grant
    // Two workers must never run one execution at the same time, because a supervisor kills the
    // work at the deadline.
    for (other, worker) in clients.workers.enumerated() {
      for lease in worker.leases where lease.execution == execution && worker.runs(lease, at: now) {
        fail(
          """
          \(execution) is running on worker \(other) under \(lease.token), but was granted to \
          worker \(number) under \(token)
          """)
      }
    }
    clients.recording.record(
      .grant(execution: execution, token: token, attempt: attempt), process: process(number),
      at: timestamp)
    // Sometimes a worker loses a lease that it was given, and shows this by not listing it.
    if !isHealed, random.clients.happens(mix.drops) { return }
    // Apart from the jobs of flows, only the job of `restrictWork` has no retries.
    let isOfRun = lease.job.hasPrefix(RunJobs.prefix)
    let isProtected =
      lease.config == RunJobs.startsOnce
      && lease.runOutcome == .unspecified
    if lease.maxAttempts == 1, !isOfRun || isProtected,
      !clients.startedOnce.insert(execution).inserted
    {
      fail("\(execution) must never start twice, but started again under \(token)")
    }
    var plan = clients.workload.attemptPlan()
    if isOfRun { adjustForRun(&plan) }
    // Only an attempt that is longer than the session's time to live can outlast a silence.
    if lease.withoutContact != nil, !isHealed, random.clients.happens(100) {
      plan.duration = plan.duration + Clients.ttl + .milliseconds(300)
    }
    clients.workers[number].leases.append(
      Worker.HeldLease(
        execution: execution, token: token, until: now + plan.duration, plan: plan,
        withoutContact: lease.withoutContact ?? .zero, result: isOfRun ? "{\(RunJobs.list)}" : "{}",
        attempt: attempt)
    )
    if lease.withoutContact != nil, now >= clients.workers[number].confirmed + Clients.ttl {
      // A supervisor starts nothing after its session has expired, even an attempt that could
      // continue without contact.
      interrupt(clients.workers[number].leases.count - 1, of: number, session)
    }
    if clients.workers[number].leases.count > Clients.capacity {
      fail(
        """
        worker \(number) holds \(clients.workers[number].leases.count) leases, which exceeds \
        its capacity
        """)
    }
  }
}
