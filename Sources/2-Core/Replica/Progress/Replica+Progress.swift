public import Raft
import StateMachine
import Units

/// Judges this node by its progress (docs/internals/decisions/0061-progress.md).
extension Replica {
  /// The reason why this node cannot commit, apply or read in time, or nil if it can.
  public var impairment: Impairment? {
    progress.health.impairment ?? (progress.cutOffIn == raft.term ? .replication : nil)
  }

  /// Whether this follower's state is too old for clients, as with a full disk or during a catch-up.
  package var isBehind: Bool { progress.isBehind && !isLeader }

  mutating func stalled(for duration: TimeSpan, isBlocked: Bool) {
    let ttl = machine.settings.ttl
    // Workers give up their streams after a third of the TTL. They get time to reconnect, as they would
    // after an election.
    if isLeader, duration * 3 >= ttl {
      leadership.sessions.expiryResumesAt = now + ttl
      leadership.followsOutage = true
    }
    leadership.clock.stalled(for: duration, tolerance: limits.clockTolerance)
    raftStep(.stalled(duration))
    progress.overloadedUntil = now + limits.progressTimeout
    if duration * 10 >= ttl { progress.recoversAt = now + ProgressWatch.recovery }
    sampleProgress(stall: duration, lost: timeLost(in: duration, isBlocked: isBlocked))
  }

  /// A turn that is long because of its work would probably be as long on another leader. It counts
  /// only if it holds up urgent work, and only by half.
  private func timeLost(in stall: TimeSpan, isBlocked: Bool) -> TimeSpan {
    guard stall >= limits.raft.electionTimeout, !mutations.contains(.ignoresSlowLoop) else {
      return .zero
    }
    if isBlocked { return stall }
    guard stall * 10 >= max(machine.settings.ttl, .seconds(10)), hasUrgentWork else { return .zero }
    return .microseconds(stall.microseconds / 2)
  }

  /// Whether attempts need their renewals, or a scheduled time or a deadline has come.
  private var hasUrgentWork: Bool {
    machine.counts.running > 0 || machine.soonestWakeUp ?? .distantFuture <= clock
  }

  /// A leader cannot judge itself in the middle of a turn, and a worker stops its attempts if its
  /// renewals go unconfirmed for two thirds of the session TTL. A follower gives up a busy leader in time
  /// to prevent that. It waits longer if it was slow itself, and so might do no better.
  mutating func receive(_ pulse: Pulse) {
    let isBusy = pulse.busy > limits.raft.heartbeat * 2
    if !pulse.isLeader {
      leadership.progress.followers[pulse.from]?.isBusy = isBusy
    } else if isBusy {
      let quarters: Int64 = now < progress.recoversAt ? 3 : 2
      if pulse.busy * 4 > machine.settings.ttl * quarters, hasUrgentWork { return }
    }
    raftStep(.pulse(pulse))
  }

  /// - Parameters:
  ///   - stall: The stall that has just ended. Disks and peers are not to blame for it, because their
  ///     results are still unread. A part counts, or many stalls would hide a hung disk.
  ///   - lost: The part of the stall that counts against the loop.
  mutating func sampleProgress(stall: TimeSpan = .zero, lost: TimeSpan = .zero) {
    let ran = min(max(.zero, now - progress.sampledAt - stall), .seconds(1))
    let elapsed = ran + min(stall, limits.raft.electionTimeout)
    (progress.sampledAt, progress.nextSampleAt) = (now, now + ProgressWatch.interval)
    progress.loop.sample(
      ran: lost > .zero ? ran : ran + stall, thenLost: lost, maximum: limits.progressTimeout)
    sampleDisk(after: elapsed)
    // A node stays behind until it reaches a target in time, and not just eventually.
    let (applied, goal) = (machine.index.rawValue, progress.leaderCommit.rawValue)
    let isLate = progress.lag.age >= limits.progressTimeout * 2
    progress.isBehind = isLate || progress.isBehind && applied < progress.lag.target
    progress.lag.sample(done: applied, next: goal, after: elapsed)
    if isLeader { sampleReplication(after: elapsed) }
    if !leadership.catchUps.isEmpty { sampleCatchUps() }
    updateHealth()
    guard !isLeader, progress.apply.age >= limits.progressTimeout else { return }
    // A former leader answers committed commands when it applies them, which may now be never.
    abandonProposed(after: .zero)
  }

  private mutating func sampleDisk(after elapsed: TimeSpan) {
    progress.logRead.sample(done: log.lastFinishedRead, next: log.lastRead, after: elapsed)
    guard !mutations.contains(.ignoresSlowStore) else { return }
    progress.stateRead.sample(
      done: reads.store.lastFinished, next: reads.store.last, after: elapsed)
    let (writing, flushing) = (store.writing, store.flushing?.number)
    progress.stateWrite.sample(done: (writing ?? .max) - 1, next: writing ?? 0, after: elapsed)
    progress.flush.sample(done: (flushing ?? .max) - 1, next: flushing ?? 0, after: elapsed)
    progress.apply.sample(machine.index, toward: committed.index, after: elapsed)
    if isOutOfService { progress.apply = Probe() }
  }

  /// Whether apply waits for a reason that has its own remedy and its own report.
  private var isOutOfService: Bool {
    raft.isInstalling || isStalled || raft.firstDamaged != nil || digests.divergence != nil
  }

  /// Returns the kind of operation that has waited for `timeout`. Operations that sync get more time on
  /// a disk whose syncs are slow but do finish.
  private func overdueOperation(after timeout: TimeSpan) -> Impairment? {
    let syncTimeout = timeout + min(raft.syncTime, limits.progressTimeout) * 3
    if max(raft.syncWait, progress.logRead.age) >= syncTimeout { return .log }
    if progress.stateRead.age >= timeout { return .stateRead }
    // A large flush takes seconds on a good disk, and does no harm while apply continues.
    if progress.apply.age >= syncTimeout
      || max(progress.stateWrite.age, progress.flush.age) >= syncTimeout * 8
    {
      return .stateWrite
    }
    return leadership.progress.commit.age >= timeout ? .replication : nil
  }

  private mutating func updateHealth() {
    let timeout = limits.progressTimeout
    let half = TimeSpan.microseconds(timeout.microseconds / 2)
    let isSlow = overdueOperation(after: half) != nil
    if isSlow, let cause = overdueOperation(after: timeout) {
      progress.overdue = (cause, now + half)
    }
    var cause = progress.overdue.flatMap { now < $0.until ? $0.cause : nil }
    // One stall may have been a pause that is over, but a leader cannot afford to wait for a second one.
    if progress.loop.debt >= half, progress.loop.isRepeated || isLeader { cause = .loop }
    if cause != nil { progress.recoversAt = now + ProgressWatch.recovery }
    if cause != progress.health.impairment { raftStep(.impaired(cause != nil)) }
    let isUnfit = cause != nil || isSlow || progress.loop.debt * 2 >= half || isOutOfService
    progress.health = NodeHealth(
      impairment: cause, fitness: isUnfit ? .unfit : now < progress.recoversAt ? .recovering : .fit,
      syncTime: max(raft.syncTime, raft.syncWait))
  }
}
