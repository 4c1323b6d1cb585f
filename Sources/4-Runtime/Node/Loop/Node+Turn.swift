import GRPC
import Logging
import NIOCore
import Raft
import Replica
import Units

/// The replica's effects of one turn.
struct TurnEffects {
  var collected = ReplicaEffects()
  /// Swapped with `collected` in each turn, so that the memory of both is reused.
  var spare = ReplicaEffects()
  var isEndScheduled = false
  var areRunning = false
  /// Whether the replica was stepped since the effects began to run.
  var hasStepped = false
}

/// Steps the replica with each input, and runs the effects at the end of the turn.
extension Node {
  /// Steps the replica; its effects run at the end of the turn. Does nothing before the node has
  /// joined or after it has ended.
  func step(_ input: ReplicaInput) {
    guard end == nil, let replicaBox else { return }
    replicaBox.step(input, now: turn.now, clock: Clock.now, into: &effects.collected)
    effects.hasStepped = true
    scheduleTurnEnd()
  }

  func scheduleTurnEnd() {
    guard !effects.isEndScheduled, !effects.areRunning else { return }
    effects.isEndScheduled = true
    turn.atEnd { [weak self] in self?.endTurn() }
  }

  private func endTurn() {
    effects.isEndScheduled = false
    guard end == nil, let replicaBox else { return }
    guard passesCommit() else { return }
    let start = turn.now
    replicaBox.step(.endOfTurn, now: start, clock: Clock.now, into: &effects.collected)
    if let metrics { replicaBox.read { metrics.turnApplied(by: &$0, at: start) } }
    // This runs before the effects, so that none of them reaches a caller who has just lost access.
    updateAccess()
    runEffects()
  }

  /// Runs the collected effects. Inputs that arrive meanwhile belong to the next turn, which is
  /// scheduled when all effects have run.
  private func runEffects() {
    effects.areRunning = true
    var running = ReplicaEffects()
    swap(&running, &effects.spare)
    swap(&running, &effects.collected)
    effects.hasStepped = false
    for effect in running.list where end == nil && passes(before: effect) { run(effect) }
    running.removeAll()
    swap(&running, &effects.spare)
    effects.areRunning = false
    if effects.hasStepped { scheduleTurnEnd() }
  }

  func setAlarm(_ time: Monotonic) {
    let interval = options.replica.raft.heartbeat
    alarm.set(time, now: turn.now, interval: interval, loop: turn.eventLoop) { [weak self] in
      self?.alarmFired($0)
    }
  }

  private func alarmFired(_ number: UInt64) {
    guard let planned = alarm.fired(number), end == nil else { return }
    // Beginning a turn fixes `turn.now`, so no stall can fall between the check and the timer's step. It
    // also shows the pulse thread that an idle loop is alive.
    turn.atEnd {}
    // This comes first, so that Raft does not mistake this node's own stall for the silence of
    // other nodes.
    timerFired(plannedFor: planned)
    let isDue = turn.now >= alarm.due
    setAlarm(isDue ? .distantFuture : alarm.due)
    if isDue { step(.timer) }
    pipeline.checkImpairment()
  }
}
