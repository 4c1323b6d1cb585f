import Definitions
import Leader
import Queries
import Raft
import Scheduler
import StateMachine
import Units

/// Manages worker sessions on the leader: their credits, and the leases that are sent to them.
extension Replica {
  // MARK: Messages from workers

  mutating func attach(_ session: RecordID, lastGrant: UInt64, held: [RecordID], isPoll: Bool) {
    guard isLeader else {
      return effects.append(.sessionEnded(session: session, .notLeader(raft.leader)))
    }
    guard leadership.isReady else {
      guard leadership.earlyMessages.count < Leadership.earlyMessageLimit else {
        return effects.append(.sessionEnded(session: session, .notLeader(nil)))
      }
      leadership.earlyMessages.append(
        .attach(session, lastGrant: lastGrant, held: held, isPoll: isPoll))
      return
    }
    guard let index = leadership.sessions.index(of: session), let state = machine.session(session)
    else { return effects.append(.sessionEnded(session: session, .closed)) }
    guard !isLosingLeases(index) else {
      return effects.append(.sessionEnded(session: session, .notLeader(nil)))
    }
    leadership.sessions.attach(index)
    leadership.sessions[index].isPoll = isPoll
    leadership.sessions[index].lastMessageAt = now
    returnUndelivered(session, lastGrant: lastGrant, held: held)
    // Resend the grants after the last one that the worker received.
    let known = Set(held)
    for lease in machine.leases(of: session) {
      if lease.number > lastGrant, !known.contains(lease.token),
        let grant = machine.grant(of: lease.execution)
      {
        push(grant)
      }
    }
    for lease in machine.leases(of: session) {
      if let reason = lease.cancelling {
        effects.append(
          .cancelLease(
            session: session, execution: lease.execution, token: lease.token, reason: reason,
            grace: lease.grace))
      }
    }
    if state.isDraining { effects.append(.drain(session: session, deadline: nil)) }
  }

  mutating func detach(_ session: RecordID) {
    leadership.sessions.detach(session)
    leadership.earlyMessages.removeAll { message in
      switch message {
      case .attach(let id, _, _, _), .credit(let id, _, _): id == session
      }
    }
  }

  mutating func credit(_ session: RecordID, _ count: Int, lastGrant: UInt64) {
    guard isLeader else { return }
    guard leadership.isReady else {
      if leadership.earlyMessages.count < Leadership.earlyMessageLimit {
        leadership.earlyMessages.append(.credit(session, count, lastGrant: lastGrant))
      }
      return
    }
    guard let index = leadership.sessions.index(of: session) else { return }
    leadership.sessions[index].lastMessageAt = now
    guard leadership.sessions[index].isAttached else { return }
    // Grants on their way to the worker use up its credit.
    let onTheirWay = machine.leaseCount(of: session, after: lastGrant)
    leadership.sessions.free[credits: session] =
      mutations.contains(.creditsTwice)
      ? count : max(0, min(count, 1 << 20) - onTheirWay - leadership.sessions[index].inFlight)
  }

  mutating func renew(
    _ session: RecordID, _ id: RenewalID, lastGrant: UInt64, held: [RecordID]
  ) {
    guard isLeader, reads.renewals.count < limits.waitingCalls else {
      return effects.append(.renewed(id, false))
    }
    if let index = leadership.sessions.index(of: session) {
      leadership.sessions[index].lastMessageAt = now
      if leadership.isReady {
        returnUndelivered(session, lastGrant: lastGrant, held: held)
        endSilence(of: session)
      }
    }
    if mutations.contains(.renewsAtOnce) { return finish(id, of: session) }
    reads.renewals.append((id, session))
  }

  /// Completes a renewal. A quorum has confirmed this leader since the renewal arrived.
  mutating func finish(_ id: RenewalID, of session: RecordID) {
    let index = leadership.isReady ? leadership.sessions.index(of: session) : nil
    effects.append(.renewed(id, index.map { !isLosingLeases($0) } ?? false))
  }

  /// Takes back the grants that never reached the worker and never will. If that is not possible
  /// now, the next renewal does it.
  private mutating func returnUndelivered(_ session: RecordID, lastGrant: UInt64, held: [RecordID])
  {
    guard mayProposeOwnWork else { return }
    let leases = machine.undelivered(
      to: session, lastGrant: lastGrant,
      held: mutations.contains(.takesBackHeld) ? Array(held.dropFirst()) : held)
    guard !leases.isEmpty else { return }
    propose(Command(CommandHeader(.returnLeases), body: ReturnCommand(leases: leases).encoded()))
  }

  var killGrace: TimeSpan {
    .milliseconds(Int64(clamping: machine.settings.killGrace))
  }

  // MARK: Effects of apply

  /// Reports a change to the affected session, whether the entry is from this term or an earlier
  /// one.
  mutating func act(on leaderEffect: LeaderEffect) {
    switch leaderEffect {
    case .granted(let grant): push(grant)
    case .cancelRequested(let session, let execution, let token, let reason, let grace):
      guard isAttached(session) else { return }
      effects.append(
        .cancelLease(
          session: session, execution: execution, token: token, reason: reason, grace: grace))
    case .leaseEnded(let session, let execution, let token):
      guard isAttached(session) else { return }
      effects.append(.leaseEnded(session: session, execution: execution, token: token))
    case .sessionOpened(let session): leadership.sessions.insert(session, at: now)
    case .sessionClosed(let session):
      if leadership.sessions.remove(session) == true {
        effects.append(.sessionEnded(session: session, .closed))
      }
    case .sessionDrained(let session, let deadline):
      if isAttached(session) { effects.append(.drain(session: session, deadline: deadline)) }
    case .sessionResumed(let session):
      if isAttached(session) { effects.append(.resume(session: session)) }
    default: break
    }
  }

  private func isAttached(_ session: RecordID) -> Bool {
    guard isLeader, let index = leadership.sessions.index(of: session) else {
      return false
    }
    return leadership.sessions[index].isAttached
  }

  // MARK: Sending leases

  private mutating func push(_ grant: Grant) {
    guard isLeader, let index = leadership.sessions.index(of: grant.session),
      leadership.sessions[index].isAttached
    else { return }
    var grant = grant
    if let scheduled = grant.scheduled?.value {
      grant.utcOffset = scheduler.utcOffset(of: scheduled, zones: machine.zones)
    }
    let key = grant.creationKey
    let record = overlay.get(key)
    var lease: Bytes?
    // Usually the execution is recent, and the store is not read.
    if case .value(let record) = record {
      lease = leadership.leases.lease(grant, ifComplete: record)
    }
    let number = leadership.pushes.append(
      PushQueue.Push(
        session: grant.session, epoch: leadership.sessions[index].epoch, grant: grant, lease: lease),
      isToPoll: leadership.sessions[index].isPoll)
    guard lease == nil else { return }
    if case .unknown = record, grant.attempt == 1 {
      leadership.unreadPushes.append((number, key))
    } else {
      readPush(number, grant)
    }
  }

  /// Reads every record that a lease may need.
  private mutating func readPush(_ number: UInt64, _ grant: Grant) {
    read(grant.payloadReads.map { .get($0) }, .lease(term: leadership.term, number))
  }

  /// Reads the first records of the leases that this turn granted. They are batched, because the
  /// round trip to the store's reader thread takes longer than the read itself.
  mutating func readPushes() {
    guard !leadership.unreadPushes.isEmpty else { return }
    var unread = leadership.unreadPushes[...]
    leadership.unreadPushes = []
    while !unread.isEmpty {
      let some = unread.prefix(StoreRun.smallReadLimit)
      unread = unread.dropFirst(some.count)
      read(some.map { .get($0.key) }, .leases(term: leadership.term, some.map { $0.number }))
    }
  }

  /// Completes leases from their first records. Leases that need further records are read again.
  mutating func finishPushes(_ numbers: [UInt64], of term: Term, _ records: [[StoreRecord]]) {
    guard isLeader, leadership.term == term else { return }
    for (number, found) in zip(numbers, records) {
      guard let grant = leadership.pushes.grant(number) else { continue }
      if let record = found.first,
        let lease = leadership.leases.lease(grant, ifComplete: record.value)
      {
        leadership.pushes.finish(number, lease)
      } else {
        readPush(number, grant)
      }
    }
    push()
  }

  /// Completes a lease. Results from an earlier term are ignored, because the same number meant a
  /// different grant then.
  mutating func finishPush(_ number: UInt64, of term: Term, _ records: [[StoreRecord]]) {
    guard isLeader, leadership.term == term, let grant = leadership.pushes.grant(number) else {
      return
    }
    leadership.pushes.finish(number, Rendering.lease(grant, records.map { $0.first?.value }))
    push()
  }

  /// Sends the leases that were read, in order.
  mutating func push() {
    while let push = leadership.pushes.popReady() {
      guard case .ready(let lease?) = push.state, isLeader,
        let index = leadership.sessions.index(of: push.session),
        leadership.sessions[index].isAttached,
        leadership.sessions[index].epoch == push.epoch
      else { continue }
      effects.append(
        .lease(session: push.session, lease, grant: push.grantNumber))
    }
  }
}
