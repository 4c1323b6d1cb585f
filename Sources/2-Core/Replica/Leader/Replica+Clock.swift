import Raft
import StateMachine
package import Units

/// The leader's clock. If it is wrong, the leader fires no schedule and hands over to a voter whose
/// clock is right.
extension Replica {
  /// This node's time.
  var clock: Instant { clockGuard.time(systemClock, now: now) }

  /// Returns this node's time between two steps.
  package func time(_ system: Instant, now: Monotonic) -> Instant {
    clockGuard.time(system, now: now)
  }

  package func clockProblem(_ system: Instant, now: Monotonic) -> ClockProblem? {
    let own = time(system, now: now)
    if machine.time - own > ClockGuard.maxJump { return .clusterAhead(machine.time - own) }
    return own == system ? nil : .jumped(system - own)
  }

  /// Called after a `ConfirmTimeCommand` is applied, which may have set the cluster's time back.
  mutating func timeConfirmed() {
    clockGuard = ClockGuard()
    guard isLeader else { return }
    proposals.lastStamp = machine.time
    leadership.wakeAt = now
  }

  mutating func readClock() {
    var clock = leadership.clock
    let reading = read(&clock)
    leadership.clock = clock
    leadership.reading = reading.map {
      Leadership.Reading(time: $0.time, taken: now, isRight: $0.isRight)
    }
  }

  /// Whether this leader is so new that the clocks of distant voters may still be on their way.
  var areClocksSettling: Bool { now < leadership.since + LeaderClock.settlingTime }

  func read(_ clock: inout LeaderClock) -> LeaderClock.Reading? {
    clock.read(
      own: (identity.node, self.clock, systemClock),
      configuration: raft.configuration.configuration, now: now, isSettling: areClocksSettling,
      tolerance: limits.clockTolerance, age: limits.clockSampleAge)
  }

  /// Hands over leadership if this node's clock is wrong. This is retried, because the voters with
  /// the right time may be down or behind at first.
  mutating func handOverIfClockIsOff() {
    guard isLeader, let since = leadership.clock.offSince, let reading = leadership.reading,
      !reading.isRight, now >= since + .seconds(1),
      now >= (leadership.handedOverAt ?? .zero) + .seconds(2),
      let successor = successor(near: reading.time)
    else { return }
    leadership.handedOverAt = now
    raftStep(.transferLeadership(to: successor))
  }

  /// Returns the voter with the longest log among those whose clocks are near `time`. A voter
  /// with a worse disk level is skipped, because it would hand leadership back.
  private func successor(near time: Instant) -> NodeID? {
    // Use half the tolerance, so that a small difference between two measurements does not make the
    // successor find its own clock wrong.
    let maximum = TimeSpan(microseconds: limits.clockTolerance.microseconds / 2)
    let near = raft.peers.filter { peer in
      let distance = leadership.clock.distance(
        of: peer.id, from: time, now: now, age: limits.clockSampleAge)
      guard let distance, distance <= maximum else { return false }
      return leadership.level(of: peer.id) ?? .critical <= space.level
        && leadership.clock.hasPreciseSample(of: peer.id, tolerance: limits.clockTolerance)
    }
    return successor(among: near)
  }
}
