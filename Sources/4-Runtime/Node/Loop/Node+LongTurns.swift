import GRPC
import Logging
import NIOCore
import Raft
import Replica
import StateMachine
import Units

/// Detects and mitigates long turns. A long turn blocks the event loop, so nothing is read or sent
/// and the other nodes miss heartbeats.
extension Node {
  /// Called after each turn of the loop.
  func turnEnded(after elapsed: TimeSpan) {
    let request = pipeline.popLargestMethod()
    let (applied, listed) =
      replicaBox?.read { ($0.popLargestCommand(), $0.popList()) } ?? (nil, nil)
    guard end == nil else { return }
    let now = Clock.monotonic
    peers.pulses.activity.recordTurnEnd(at: now)
    let work = applied.map { "apply \($0)" } ?? listed.map { "query \($0)" }
    let cause = work ?? (request.isEmpty ? "other" : request)
    let isSlow = turnStatistics.record(elapsed, cause: cause)
    guard isSlow, elapsed >= Node.stall else { return }
    // The stall may have begun before the turn, and the alarm will not report the time before `now`.
    let duration = max(elapsed, now - min(now, alarm.firesAt))
    stalled(turnStatistics.uncounted(duration, until: now), cause: cause)
    // The next turn may be just as long, and pulses only account for one turn without a message.
    if duration >= options.electionTimeout { resendHeartbeats(now: now) }
  }

  /// Reports a stall before a peer's input is stepped, because the loop may read its sockets before it
  /// runs the overdue alarm.
  func detectStall() {
    if alarm.firesAt < turn.now { timerFired(plannedFor: alarm.firesAt) }
  }

  /// A late timer reveals a stall outside any turn, such as a task between turns or a process that
  /// was not scheduled.
  func timerFired(plannedFor planned: Monotonic) {
    let now = turn.now
    guard now >= max(planned, turnStatistics.countedUntil) + Node.stall else { return }
    let duration = turnStatistics.uncounted(now - planned, until: now)
    _ = turnStatistics.record(duration, cause: TurnStatistics.betweenTurns)
    stalled(duration, cause: TurnStatistics.betweenTurns)
  }

  private func stalled(_ duration: TimeSpan, cause: String) {
    // A stall that approaches the election timeout is always logged.
    let isLong = duration + options.replica.raft.heartbeat >= options.replica.raft.electionTimeout
    if isLong || duration >= Node.stall && turn.now - turnStatistics.loggedAt >= .seconds(1) {
      turnStatistics.loggedAt = turn.now
      logger.info(
        "event loop blocked",
        metadata: [
          "cause": "\(cause)", "ms": "\(duration.milliseconds)",
          "slow turns": "\(turnStatistics.causes[cause]?.count ?? 0)",
        ])
    }
    // The pulse thread watches the loop only while it has somebody to send pulses to.
    let isBlocked =
      peers.pulses.activity.takeWork() * 4 < duration
      && peers.links.contains(where: \.hasBeenAccepted)
    // Messages that arrived during the stall are still unread, so that time must not count as
    // silence.
    step(.stalled(duration, isBlocked: isBlocked))
  }

  /// A turn that takes longer than this makes the other nodes miss a heartbeat.
  private static let stall = TimeSpan.milliseconds(50)

  /// Resends the last heartbeats if they are due. Called between the calls of a turn, and during a
  /// long step, when the replica must not be used. Followers resend their responses too, because
  /// they apply the same entry at about the same time.
  func repeatHeartbeats() {
    let now = Clock.monotonic
    guard now - max(turnStatistics.heartbeatsRepeatedAt, turn.now) >= options.replica.raft.heartbeat
    else { return }
    peers.pulses.activity.recordProgress(at: now)
    resendHeartbeats(now: now)
  }

  private func resendHeartbeats(now: Monotonic) {
    guard let leaderID else { return }
    turnStatistics.heartbeatsRepeatedAt = now
    for link in peers.links where leaderID == id || link.peer == leaderID {
      link.repeatHeartbeat(now: now)
    }
  }
}
