import Raft
import StateMachine
import Units

/// Handles long turns, both this node's own and those that the leader's pulses report.
extension Replica {
  mutating func stalled(for duration: TimeSpan) {
    let ttl = machine.settings.ttl
    if duration * 10 >= ttl { starvedUntil = now + Pulse.maxBusy }
    // Workers give up their streams after half the TTL. They get time to reconnect, as they would after
    // an election.
    if isLeader, duration * 2 >= ttl { leadership.sessions.expiryResumesAt = now + ttl }
    leadership.clock.stalled(for: duration, tolerance: limits.clockTolerance)
    raftStep(.stalled(duration))
  }

  /// A worker stops its attempts if its renewals go unconfirmed for two thirds of the session TTL. A
  /// follower gives up a busy leader in time to prevent that, unless it is starved itself and so would
  /// do no better.
  mutating func receive(_ pulse: Pulse) {
    let endangersAttempts =
      pulse.isLeader && pulse.busy * 2 > machine.settings.ttl && machine.counts.running > 0
    if !endangersAttempts || now < starvedUntil { raftStep(.pulse(pulse)) }
  }
}
