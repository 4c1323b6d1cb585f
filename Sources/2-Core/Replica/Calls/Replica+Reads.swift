import DequeModule
import Messages
package import Queries
import Raft
import StateMachine
import Units

/// Any node serves reads from the state that it has applied. For a linearizable read, the leader
/// first says which index the node must have applied.
extension Replica {
  mutating func receiveQuery(_ call: CallID, _ query: Query, _ consistency: ReadConsistency) {
    guard waitingCalls < limits.waitingCalls else {
      let failure = Failure(
        .resourceExhausted, .quotaExceeded,
        """
        this node is overloaded (\(waitingCalls) calls are pending): try again later, or use \
        another node
        """,
        retryAfter: .milliseconds(50))
      return effects.append(.answer(call, self.failure(failure)))
    }
    reads.calls += 1
    let pending = PendingQuery(call: call, query: query, deadline: now + limits.readTimeout)
    switch consistency {
    case .stale: reads.waiting.append((.zero, pending))
    case .atLeast(let index): reads.waiting.append((index, pending))
    case .linearizable: reads.fresh.append(pending)
    }
  }

  /// Starts one round of heartbeats for all queries of this turn, and one for all renewals.
  mutating func startReads() {
    if !reads.retry.isEmpty {
      failExpired()
      if raft.leader != nil {
        reads.fresh.append(contentsOf: reads.retry)
        reads.retry.removeAll()
      }
    }
    if !reads.fresh.isEmpty {
      var queries: [PendingQuery] = []
      swap(&queries, &reads.fresh)
      startRound(.queries(queries))
    }
    if !reads.renewals.isEmpty {
      var renewals: [(RenewalID, session: RecordID)] = []
      swap(&renewals, &reads.renewals)
      startRound(.renewals(renewals))
    }
  }

  mutating func startRound(_ purpose: RoundPurpose) {
    reads.lastRound += 1
    let id = ReadID(reads.lastRound)
    reads.rounds.append((id, purpose))
    raftStep(.read(id))
  }

  private mutating func endRound(_ id: ReadID) -> RoundPurpose? {
    guard let index = reads.rounds.firstIndex(where: { $0.id == id }) else { return nil }
    return reads.rounds.remove(at: index).purpose
  }

  mutating func readReady(_ id: ReadID, _ index: LogIndex) {
    switch endRound(id) {
    case .queries(let queries)?:
      let index = mutations.contains(.readsBeforeApply) ? .zero : index
      for query in queries { reads.waiting.append((index, query)) }
    case .renewals(let renewals)?:
      for renewal in renewals { finish(renewal.0, of: renewal.session) }
    case .sessionExpiry?: expireConfirmedSessions()
    case nil: break
    }
  }

  mutating func readFailed(_ id: ReadID) {
    switch endRound(id) {
    case .queries(let queries)?: reads.retry.append(contentsOf: queries)
    case .renewals(let renewals)?:
      for renewal in renewals { effects.append(.renewed(renewal.0, false)) }
    case .sessionExpiry?: leadership.sessions.isConfirming = false
    case nil: break
    }
  }

  private mutating func failExpired() {
    let late = reads.retry.filter { now >= $0.deadline }
    guard !late.isEmpty else { return }
    reads.retry.removeAll { now >= $0.deadline }
    for query in late {
      fail(
        query.call,
        Failure(
          .unavailable, .noLeader,
          """
          no leader was available within \(limits.readTimeout) to confirm that the read is up \
          to date
          """,
          retryAfter: .milliseconds(200)))
    }
  }

  private mutating func fail(_ call: CallID, _ failure: Failure) {
    reads.calls -= 1
    effects.append(.answer(call, self.failure(failure)))
  }

  /// Runs the queries whose index is applied.
  mutating func runReads() {
    guard !snapshots.isInstalling else { return }
    runWaiting()
    runList()
  }

  private mutating func runWaiting() {
    guard !reads.waiting.isEmpty else { return }
    var waiting: [(index: LogIndex, query: PendingQuery)] = []
    swap(&waiting, &reads.waiting)
    for item in waiting {
      if item.index <= machine.index {
        if item.query.query.kind.isList {
          reads.lists.append(item.query)
        } else {
          begin(item.query)
        }
      } else if now >= item.query.deadline {
        fail(
          item.query.call,
          Failure(
            .unavailable, .notReady,
            """
            this node is behind: the read needs log entry \(item.index), but the node has only \
            applied entry \(machine.index); try again, or use another node
            """, retryAfter: .milliseconds(200)))
      } else {
        reads.waiting.append(item)
      }
    }
  }

  /// Runs one list query. A list may take milliseconds and a client may request hundreds at once,
  /// so heartbeats, writes and other reads get a turn between two lists.
  private mutating func runList() {
    guard let list = reads.lists.popFirst() else { return }
    reads.lastList = list.query.kind
    begin(list)
    while let late = reads.lists.first, now >= late.deadline + limits.listWait {
      reads.lists.removeFirst()
      fail(
        late.call,
        Failure(
          .resourceExhausted, .quotaExceeded,
          "this node has too many pending list requests: send fewer at once, or use another node",
          retryAfter: .seconds(1)))
    }
    if !reads.lists.isEmpty { effects.append(.yield) }
  }

  /// Returns and clears the kind of the list query that ran last.
  package mutating func popList() -> QueryKind? { reads.lastList.take() }

  private mutating func begin(_ pending: PendingQuery) {
    output.onProgress?()
    continueQuery(machine.begin(pending.query, now: clock), of: pending.call, at: applied)
  }

  /// Continues a query that began at `index`. More entries may be applied while the store is read,
  /// and the response may include some of them, but it is guaranteed to include `index`.
  private mutating func continueQuery(
    _ step: QueryStep, of call: CallID, at index: LogPosition, records: Int = 0
  ) {
    switch step {
    case .read(let list, let run): read(list, .query(call, run, at: index, records: records))
    case .answer(let bytes): succeed(call, bytes, at: index)
    case .failure(let failure):
      reads.calls -= 1
      effects.append(.answer(call, .failure(failure, at: index.index, index.term)))
    case .refused(let refusal):
      reads.calls -= 1
      effects.append(.answer(call, .refused(refusal, at: index.index, index.term)))
    }
  }

  private mutating func succeed(_ call: CallID, _ bytes: Bytes, at position: LogPosition) {
    reads.calls -= 1
    effects.append(.answer(call, .success(bytes, at: position.index, position.term)))
  }

  /// The newest entry that was applied.
  private var applied: LogPosition { LogPosition(term: machine.term, index: machine.index) }

  // MARK: Deferred outcomes

  /// Reads a command's response from the store.
  mutating func resolve(_ outcome: DeferredOutcome, for call: CallID) {
    reads.calls += 1
    read(outcome.reads, .deferred(call, outcome, at: applied))
  }

  private mutating func finish(
    _ outcome: DeferredOutcome, for call: CallID, at index: LogPosition, _ found: QueryRun.Found
  ) {
    switch outcome.resolve(found) {
    case .success(let bytes): succeed(call, bytes, at: index)
    case .failure(let failure): continueQuery(.failure(failure), of: call, at: index)
    case .refused(let refusal): continueQuery(.refused(refusal), of: call, at: index)
    case .deferred(.possibleRepeat(let possible)):
      // The key is new after all. The command has had no effect, so it is handled like a new call.
      do throws(Failure) {
        let command = try machine.nextProposal(for: possible, found)
        reads.calls -= 1
        receiveCommand(call, command)
      } catch {
        fail(call, error)
      }
    case .deferred: preconditionFailure("only a possible repeat can stay deferred")
    }
  }

  // MARK: Overlay and store

  /// Reads from the overlay, and falls back to the store for anything that the overlay lacks.
  mutating func read(_ list: [StoreRead], _ purpose: ReadPurpose) {
    let slots = list.map { item -> StoreRun.Slot in
      switch item {
      case .get(let key):
        switch overlay.get(key) {
        case .value(let value): return .done([StoreRecord(key: key, value: value)])
        case .deleted: return .done([])
        case .unknown: return .get(key)
        }
      case .scan(let range, let reversed, let limit, let bytes):
        return .scan(
          ScanMerge(
            range, reversed: reversed, limit: limit, bytes: bytes,
            overlay: overlay.scan(range, reversed: reversed, limit: limit)))
      }
    }
    continueRead(StoreRun(purpose: purpose, slots: slots))
  }

  private mutating func continueRead(_ run: StoreRun) {
    let open = run.open
    let evaluation = open.isEmpty ? run.evaluation : nil
    if open.isEmpty && evaluation == nil { return finish(run) }
    guard let id = reads.store.start(run, capacity: limits.storeReads) else { return }
    if let evaluation {
      effects.append(.evaluate(id, evaluation, run.results, isSearch: run.isSearch))
    } else {
      effects.append(.read(id, open))
    }
  }

  mutating func storeRead(_ id: StoreReadID, _ results: [StoreReadResult]?) {
    guard var run = reads.store.end(id) else { return }
    if let results {
      run.apply(results)
      continueRead(run)
    } else {
      abandon(run.purpose)
    }
    startQueued()
  }

  mutating func evaluated(_ id: StoreReadID, _ step: QueryStep) {
    guard let run = reads.store.end(id) else { return }
    switch run.purpose {
    case .query(let call, _, let index, let records):
      continueQuery(step, of: call, at: index, records: records + run.count)
    case .retention(let term, _): continueRetention(step, of: term)
    case .operation(let term, _): continueStep(step, of: term)
    case .consumers(let term, let kind, _): continueConsumerStep(step, kind, of: term)
    case .deferred, .lease, .leases:
      preconditionFailure("only queries are evaluated on another thread")
    }
    startQueued()
  }

  private mutating func startQueued() {
    while let next = reads.store.next(capacity: limits.storeReads) { continueRead(next) }
  }

  private mutating func finish(_ run: StoreRun) {
    switch run.purpose {
    case .query(let call, let query, let index, let records):
      continueQuery(query.resume(run.results), of: call, at: index, records: records + run.count)
    case .retention: preconditionFailure("retention is always evaluated on another thread")
    case .operation(let term, let query): continueStep(query.resume(run.results), of: term)
    case .consumers(let term, let kind, let query):
      continueConsumerStep(query.resume(run.results), kind, of: term)
    case .deferred(let call, let outcome, let index):
      finish(outcome, for: call, at: index, run.results)
    case .lease(let term, let number): finishPush(number, of: term, run.results)
    case .leases(let term, let numbers): finishPushes(numbers, of: term, run.results)
    }
  }

  /// Abandons a read because a snapshot replaced the store while it ran.
  private mutating func abandon(_ purpose: ReadPurpose) {
    switch purpose {
    case .query(let call, _, _, _), .deferred(let call, _, _):
      fail(
        call,
        Failure(
          .unavailable, .notReady, "this node installed a snapshot during the read: try again",
          retryAfter: .milliseconds(50)))
    case .lease, .leases, .retention, .operation, .consumers: break
    }
  }
}
