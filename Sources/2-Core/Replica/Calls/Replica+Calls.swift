import DequeModule
import Messages
import Raft
import StateMachine
import Units

extension Replica {
  /// Adds a call's command to this turn's batch. Only a leader accepts commands.
  mutating func receiveCommand(_ call: CallID, _ command: Command) {
    guard isLeader else {
      return effects.append(.answer(call, .notLeader(raft.leader)))
    }
    let lane = Lane(of: command)
    let isNewWork = command.header.kind.isNewWork
    let waitsInLine =
      !proposals.newWork.waiting.isEmpty && lane == .ordinary
      && !command.header.advancesAcceptedWork
    var queued = proposals[lane].bytes
    if waitsInLine {
      queued += isNewWork ? proposals.newWork.bytes.newWork : proposals.newWork.bytes.other
    }
    if let refusal = refusal(of: command, queued: queued) {
      return effects.append(.answer(call, failure(refusal)))
    }
    if isNewWork, rejectsNewWork(key: command.header.idempotency, in: lane, at: now) {
      return effects.append(.answer(call, failure(.overloaded)))
    }
    proposals.calls += 1
    if lane == .ordinary {
      proposals.bulkYieldsUntil = now + limits.bulkYield
      pacing.called(command.header, at: now)
    }
    let caller = Caller(call: call, hasKey: command.header.idempotency != nil)
    if isNewWork { return acceptNewWork(command, caller, in: lane) }
    if command.header.kind == .confirmTime {
      return proposals[lane].append(command, caller, .clock, maximum: limits.batchCommands)
    }
    if waitsInLine { return proposals.newWork.append(command, caller) }
    proposals[lane].append(command, caller, [], maximum: limits.batchCommands)
  }

  /// Returns the reason for rejecting the command, or nil if it is accepted.
  ///
  /// - Parameter queued: The number of bytes that are waiting ahead of the command.
  private func refusal(of command: Command, queued: Int) -> Failure? {
    if digests.isDisputed { return Replica.disputed }
    if let full = spaceFailure(for: command) { return full }
    // While the log is stalled, new work must leave capacity for reports, reads and operators.
    let reserve = command.header.kind.isNewWork ? limits.waitingCalls / 4 : 0
    if waitingCalls >= limits.waitingCalls - reserve
      || queued + command.size > Int(limits.waitingBytes.rawValue) && queued > 0
    {
      return Failure(
        .resourceExhausted, .quotaExceeded,
        """
        the leader is overloaded (\(waitingCalls) calls and \(queued) bytes are waiting to be \
        written): try again later
        """,
        retryAfter: .milliseconds(50))
    }
    if command.size + 1_024 > CommandBatch.hardLimit {
      return Failure(
        .resourceExhausted, .payloadTooLarge,
        """
        the request is too large: it has \(command.body.count) bytes, and a log entry holds at \
        most \(CommandBatch.hardLimit)
        """)
    }
    return nil
  }

  /// The failure while states are disputed. It is retryable, because a worker that got a permanent
  /// error would drop its results.
  static let disputed = Failure(
    .unavailable, .diverged,
    """
    the nodes' states differ and no majority agrees, so writes are blocked: compare the states \
    with 'clusterctl cluster check'
    """, retryAfter: .seconds(10))

  /// Proposes a command that originates from the leader itself.
  mutating func propose(_ command: Command, _ tasks: LeaderTasks = []) {
    proposals[.ordinary].append(command, .own, tasks, maximum: limits.batchCommands)
    leadership.tasksInProgress.formUnion(tasks)
  }

  /// Proposes batches as entries while `entriesInFlight` allows it. A batch that has to wait keeps
  /// accepting commands.
  mutating func propose() {
    guard isLeader else { return }
    // Nothing in the queue will ever be proposed.
    if digests.isDisputed { return dropQueue(failure(Replica.disputed)) }
    guard leadership.isReady else { return }
    // Without a reading, an entry gets the previous stamp, from which a delay would end early. Near
    // the epoch, its idempotency key would also be forgotten at once, and its events trimmed.
    if leadership.reading == nil {
      guard !areClocksSettling, max(machine.time, proposals.lastStamp) > .epoch else { return }
    }
    releaseNewWork()
    let term = leadership.term
    while leadership.term == term,
      let lane = proposals.nextLane(
        limits, now: now, holdsDefinitions: pacing.holdsDefinitions(at: now))
    {
      let isPausing = now < leadership.nextEntryAt
      if isPausing, proposals[lane].batches.count == 1 { return }
      let hasDefinitions = proposals[lane].batches[0].definitions > 0
      let stamp = stampTime()
      let payload = proposals[lane].stampFirst(
        time: stamp, seed: generator.next(),
        takesSmallStep: machine.mayTakeSmallStep && spreadsBursts,
        endsOutage: leadership.followsOutage && machine.mayEndOutage)
      proposals.offered = lane
      let before = proposals.proposed.count
      log.offered = (raft.last.index.next(), payload)
      raftStep(.propose([Proposal(id: proposals.newID(), size: UInt32(payload.count))]))
      log.offered = nil
      // Raft rejects proposals during a leadership transfer, and while too much is uncommitted.
      guard proposals.proposed.count > before else { return }
      proposals.lastStamp = stamp
      if !isPausing { leadership.nextEntryAt = now + entryPause }
      if leadership.reading != nil { leadership.followsOutage = false }
      if hasDefinitions { pacing.definitionsProposed(at: now) }
    }
  }

  /// Whether bursts of work are split into small pieces, so that other calls can run in between.
  var spreadsBursts: Bool { pacing.yields(at: now) && !load.isHeavy(at: now) }

  /// Returns a time that is strictly after every earlier stamp.
  func stampTime() -> Instant {
    let next = max(proposals.lastStamp, machine.time) + .microseconds(1)
    if mutations.contains(.stampsOwnClock) { return max(next, clock) }
    guard let reading = leadership.reading else { return next }
    return max(next, reading.time + (now - reading.taken))
  }

  mutating func accepted(_ id: ProposalID, _ position: LogPosition) {
    if membershipAccepted(id, position) { return }
    if let lane = proposals.offered { proposals.accept(lane, at: position) }
  }

  mutating func rejected(_ id: ProposalID, _ why: Rejection) { membershipRejected(id, why) }

  // MARK: Answers

  /// Removes and returns the entry that this node proposed at the position of `header`, if there is
  /// one.
  mutating func removeProposed(_ header: EntryHeader) -> ProposedEntry? {
    while let first = proposals.proposed.first, first.position.index <= header.index {
      proposals.proposed.removeFirst()
      if first.position == LogPosition(term: header.term, index: header.index) { return first }
      // Another leader's entry has replaced this one.
      reportLost(first.callers)
    }
    return nil
  }

  mutating func answer(_ entry: ProposedEntry, _ outcomes: [CommandOutcome]) {
    precondition(
      outcomes.count == entry.callers.count,
      "\(outcomes.count) outcomes for \(entry.callers.count) commands at \(entry.position)")
    newWorkApplied(in: entry)
    for (index, (caller, outcome)) in zip(entry.callers, outcomes).enumerated()
    where !caller.isOwn {
      // Hold the response only on the leader. On another node, the entry that completes the batch
      // might never arrive.
      if isLeader, let batch = output.pending.first(where: { $0.outcome == index })?.batch,
        let answer = HeldAnswer.Answer(outcome)
      {
        proposals.held.append(HeldAnswer(batch: batch, call: caller.call, answer: answer))
        continue
      }
      switch outcome {
      case .success(let bytes):
        proposals.calls -= 1
        effects.append(.answer(caller.call, .success(bytes, at: machine.index, machine.term)))
      case .failure(let why):
        proposals.calls -= 1
        effects.append(.answer(caller.call, failure(why)))
      case .refused(let why):
        proposals.calls -= 1
        effects.append(.answer(caller.call, .refused(why, at: machine.index, machine.term)))
      case .deferred(let deferred):
        // The call counts as a read from now on.
        proposals.calls -= 1
        resolve(deferred, for: caller.call)
      }
    }
  }

  /// Responds to the commands whose executions now exist. With `all`, responds to the others too,
  /// because this node is no longer the leader or may not propose anything, and would keep them
  /// waiting. A later leader creates the executions of any accepted batch.
  mutating func answerHeld(all: Bool = false) {
    guard !proposals.held.isEmpty else { return }
    let held = proposals.held
    proposals.held = []
    for item in held {
      guard all || !machine.isCreating(item.batch) else {
        proposals.held.append(item)
        continue
      }
      proposals.calls -= 1
      switch item.answer {
      case .ready(let bytes):
        effects.append(.answer(item.call, .success(bytes, at: machine.index, machine.term)))
      case .deferred(let outcome): resolve(outcome, for: item.call)
      case .refused(let refusal):
        effects.append(.answer(item.call, .refused(refusal, at: machine.index, machine.term)))
      }
    }
  }

  func failure(_ failure: Failure) -> CallAnswer {
    .failure(failure, at: machine.index, machine.term)
  }

  mutating func reportLost(_ callers: [Caller]) {
    for caller in callers where !caller.isOwn {
      proposals.calls -= 1
      effects.append(.answer(caller.call, .lost(hasKey: caller.hasKey)))
    }
  }

  /// Handles the loss of leadership. Commands that were not proposed may be retried elsewhere.
  /// Commands that were proposed but are not known to be committed have an unknown outcome.
  /// Committed commands are answered when they are applied.
  mutating func stopProposing(leader: NodeID?) {
    dropQueue(.notLeader(leader))
    answerHeld(all: true)
    abandonProposed(after: committed.index)
  }

  /// Tells the callers of the entries after `index` that their outcome is unknown.
  mutating func abandonProposed(after index: LogIndex) {
    while let last = proposals.proposed.last, last.position.index > index {
      proposals.proposed.removeLast()
      reportLost(last.callers)
    }
  }

  /// Drops the commands that have not been proposed yet, and sends their callers this response.
  private mutating func dropQueue(_ answer: CallAnswer) {
    for lane in Lane.allCases {
      while let batch = proposals[lane].popFirst() {
        for caller in batch.callers where !caller.isOwn {
          proposals.calls -= 1
          effects.append(.answer(caller.call, answer))
        }
      }
    }
    while let (_, caller) = proposals.newWork.popFirst() {
      proposals.calls -= 1
      effects.append(.answer(caller.call, answer))
    }
    proposals.newWork = NewWorkQueue()
    proposals.overload = []
    proposals.pendingKeys = nil
  }
}
