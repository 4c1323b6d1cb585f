import Checkers
import Definitions
import Messages
import Queries
import Raft
import Replica
import StateMachine
import Units
import Workload

/// A client's command or query, kept until its outcome is known or the client gives up.
struct Ask {
  enum Owner {
    case setup
    /// A freeze may expire before it is applied, so a rejection is not a violation.
    case freeze
    case open(worker: Int)
    case report(worker: Int, token: RecordID)
    /// A closed-loop process, which waits for the response.
    case process(Int, RequestPlan)
    /// An open-loop call or a final read. Nothing waits for the response.
    case alone(RequestPlan)
    case events(subscriber: Int)
    case batch(Int)
    /// The publisher of the consumers' events.
    case publisher
    case consumer(ConsumerGroups.Member, ConsumerGroups.Call)
  }

  enum Request {
    case command(Command)
    case query(Query, ReadConsistency)
  }

  var request: Request
  var owner: Owner
  /// The call's number in the recording.
  var call: Int?
  /// The node to contact next, or nil for any node.
  var target: Int?
  var isDone = false
  /// How many times the request was sent to a node.
  var tries = 0
  /// How many times the response was lost although the call may have succeeded.
  var lostAnswers: UInt32 = 0
  /// The commit index when the request was last sent to a node. A linearizable read must see this
  /// index or a later one.
  var commitWhenSent = LogIndex.zero
  var asked: Monotonic
}

extension Simulation {
  func ask(_ command: Command, _ owner: Ask.Owner) {
    ask(Ask(request: .command(command), owner: owner, asked: now))
  }

  func ask(_ ask: Ask) {
    report.statistics.calls += 1
    clients.asks.append(ask)
    queue.add(.client(.ask(clients.asks.count - 1)), at: now)
  }

  func submit(_ number: Int) {
    guard !clients.asks[number].isDone else { return }
    clients.asks[number].tries += 1
    if clients.asks[number].tries > 4_000 { return fail("request \(number) is never answered") }
    var index = clients.asks[number].target ?? Int(random.clients.below(UInt64(nodes.count)))
    if random.clients.happens(100) { index = Int(random.clients.below(UInt64(nodes.count))) }
    guard nodes[index].replicaBox != nil else { return retry(number, nil) }
    nextCall += 1
    let call = CallID(nextCall)
    nodes[index].calls[call] = number
    clients.asks[number].commitWhenSent = oracle.commit
    switch clients.asks[number].request {
    case .query(let query, let consistency): step(index, .query(call, query, consistency))
    case .command(let command): step(index, .command(call, command))
    }
  }

  private func retry(_ number: Int, _ target: Int?) {
    clients.asks[number].target = target
    queue.add(.client(.ask(number)), at: now + .milliseconds(Int64(random.clients.draw(2...30))))
  }

  func receive(_ answer: CallAnswer, ask number: Int, from position: Int) {
    // A caller that has given up ignores the response.
    guard !clients.asks[number].isDone else { return }
    switch answer {
    case .success(let bytes, let index, _): succeeded(number, bytes, index)
    case .failure(let failure, let index, _): refused(number, failure, index)
    case .refused(let refusal, let index, _): refused(number, refusal.failure(), index)
    case .notLeader(let leader): retry(number, leader.flatMap { self.index(of: $0) })
    case .lost: lost(number)
    }
  }

  private func lost(_ number: Int) {
    clients.asks[number].lostAnswers += 1
    switch clients.asks[number].owner {
    case .process, .alone, .freeze: finish(number, .unknown)
    case .consumer(let member, .deliver):
      finish(number, .unknown)
      fetchLater(member)
    case .setup, .open, .report, .events, .batch, .publisher, .consumer: retry(number, nil)
    }
  }

  /// Makes the caller give up. The call may still take effect.
  func giveUp(_ number: Int) {
    guard !clients.asks[number].isDone else { return }
    finish(number, .unknown)
  }

  private func succeeded(_ number: Int, _ bytes: Bytes, _ index: LogIndex) {
    report.statistics.answered += 1
    if case .query(_, .linearizable) = clients.asks[number].request,
      index < clients.asks[number].commitWhenSent
    {
      fail(
        """
        request \(number) read at index \(index), but \(clients.asks[number].commitWhenSent) \
        was already committed
        """)
    }
    switch clients.asks[number].owner {
    case .setup, .freeze: clients.asks[number].isDone = true
    case .open(let worker):
      let session = ClientCommands.session(of: bytes)
      finish(number, session.map { .acknowledged(.session($0)) } ?? .unknown, index)
      opened(worker, bytes)
    case .report(let worker, let token):
      let state = ClientCommands.state(of: bytes, clients.asks[number].request)
      if state == nil { fail("invalid response to a worker's report: \(bytes)") }
      finish(number, state.map { .acknowledged(.state($0)) } ?? .unknown, index)
      clients.workers[worker].leases.removeAll { $0.token == token }
      clients.workers[worker].completed += 1
    case .process(_, let plan), .alone(let plan):
      guard let answer = plan.answer(bytes) else {
        return fail("invalid response to \(plan.operation): \(bytes)")
      }
      if !plan.key.isEmpty {
        let first = clients.firstAnswers[plan.key] ?? bytes
        if first != bytes { fail("key '\(plan.key)' got two responses: \(first), then \(bytes)") }
        clients.firstAnswers[plan.key] = first
      }
      finish(number, .acknowledged(answer), index)
    case .events(let subscriber):
      clients.asks[number].isDone = true
      received(bytes, by: subscriber)
    case .batch(let batch):
      clients.asks[number].isDone = true
      acknowledge(batch: batch, bytes)
    case .publisher:
      clients.asks[number].isDone = true
      published(bytes)
    case .consumer(let member, let call):
      clients.asks[number].isDone = true
      received(bytes, for: call, by: member)
    }
  }

  private func refused(_ number: Int, _ failure: Failure, _ index: LogIndex) {
    switch clients.asks[number].owner {
    case .process, .alone, .freeze: finish(number, RequestPlan.outcome(of: failure), index)
    // The node has not applied the consumer's creation yet.
    case .consumer(_, .plan) where failure.code == .notFound: retry(number, nil)
    case .setup, .open, .events, .batch, .publisher, .consumer:
      switch failure.code {
      case .unavailable, .resourceExhausted: retry(number, nil)
      default: fail("request \(number) was rejected: \(failure)")
      }
    case .report(let worker, let token):
      switch failure.code {
      case .unavailable, .resourceExhausted: retry(number, nil)
      default:
        // The lease was lost or revoked, so the worker drops it if it still has it.
        finish(number, RequestPlan.outcome(of: failure), index)
        clients.workers[worker].leases.removeAll { $0.token == token }
      }
    }
  }

  /// Ends a call whose outcome is known or will never be known.
  private func finish(
    _ number: Int, _ outcome: History.Outcome<Answer>, _ index: LogIndex = .zero
  ) {
    clients.asks[number].isDone = true
    if let call = clients.asks[number].call {
      clients.recording.end(
        call, outcome, index: index, tries: clients.asks[number].lostAnswers + 1, at: timestamp)
    }
    guard case .process(let position, let plan) = clients.asks[number].owner else { return }
    clients.workload.recordOutcome(position, plan, outcome)
    queue.add(.client(.process(position)), at: now + clients.workload.think())
  }

  // MARK: The workload

  func act(process index: Int) {
    guard !clients.isClosing else { return }
    clients.workload.mix.createsJobs =
      !hasMixedBuilds && !reportsBuilds
      || nodes.contains { $0.replicaBox?.summary.version.follows(.oneSetOfDefaults) == true }
    begin(clients.workload.next(index), .process(index))
  }

  /// Freezes the queues every three seconds. Nothing unfreezes them, so the run passes only if each
  /// freeze expires on its own, even if the leader has changed.
  func freeze() {
    guard !clients.isClosing else { return }
    queue.add(.client(.freeze), at: now + .seconds(3))
    guard leader != nil else { return }
    let request = FreezeRequest(scope: .queues, untilTime: latestTimestamp + .milliseconds(500))
    ask(Command(CommandHeader(.freeze, principal: "test"), body: request.encoded()), .freeze)
  }

  func arrive() {
    guard !clients.isClosing else { return }
    queue.add(.client(.arrival), at: now + clients.workload.gap())
    // Sometimes several calls arrive at once.
    let count = random.clients.happens(100) ? random.clients.draw(2...10) : 1
    for _ in 0..<count { begin(clients.workload.arrival(), .arrival) }
  }

  enum Caller {
    case process(Int)
    case arrival
    case finalRead
  }

  /// Sends a request and records that it was sent.
  func begin(_ plan: RequestPlan, _ caller: Caller) {
    let process: UInt32
    let owner: Ask.Owner
    switch caller {
    case .process(let index):
      process = clients.workload.processes[index].number
      owner = .process(index, plan)
    case .arrival, .finalRead:
      process = clients.workload.openProcess
      owner = .alone(plan)
    }
    let call = clients.recording.begin(
      plan.operation, key: plan.key, process: process, at: timestamp)
    ask(Ask(request: ClientCommands.request(plan, process), owner: owner, call: call, asked: now))
    if case .finalRead = caller { return }
    queue.add(
      .client(.callTimeout(clients.asks.count - 1)), at: now + clients.workload.callTimeout())
  }
}
