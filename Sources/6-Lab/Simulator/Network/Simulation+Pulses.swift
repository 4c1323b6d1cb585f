import Raft
import Replica
import Units

/// A period in which a node's event loop processes nothing, while its pulse thread keeps running.
struct BlockedLoop {
  var since: Monotonic
  var until: Monotonic
  /// The pulse thread stops sending `Pulse.grace` after a loop has begun to hang.
  var hangs: Bool
}

/// Simulates the nodes' pulse threads, and the faults that separate pulses from messages.
extension Simulation {
  func sendPulses() {
    queue.add(.pulses, at: now + mix.limits.raft.heartbeat)
    for (index, node) in nodes.enumerated() {
      guard let busy = busyTime(of: node), let replicaBox = node.replicaBox,
        let leader = replicaBox.read({ $0.raft.leader })
      else { continue }
      let pulse = Pulse(
        from: node.id, incarnation: node.incarnation, term: replicaBox.read { $0.raft.term },
        isLeader: leader == node.id, busy: busy)
      for target in nodes.indices
      where target != index && (pulse.isLeader || nodes[target].id == leader) {
        send(pulse, from: index, to: target)
      }
    }
  }

  /// Returns how long the node's loop has been blocked, or nil if the node sends no pulses.
  private func busyTime(of node: SimulatedNode) -> TimeSpan? {
    guard now < node.pausedUntil else { return .zero }
    // Otherwise the whole process is paused.
    guard let loop = node.blockedLoop, loop.until == node.pausedUntil else { return nil }
    return now - loop.since < (loop.hangs ? Pulse.grace : Pulse.maxBusy) ? now - loop.since : nil
  }

  private func send(_ pulse: Pulse, from index: Int, to target: Int) {
    guard !network.isDead(index, target, at: now) else { return }
    var delay = random.pulses.draw(mix.delay)
    // If a leader's pulses are late too, its successor is rarely elected while it is still in office.
    let mayBeLate = !isHealed && (!pulse.isLeader || seed % 4 == 3)
    if mayBeLate, injectsPulseFault(.latePulse) { delay += random.pulses.draw(50_000...2_000_000) }
    queue.add(
      .input(at: target, generation: nodes[target].generation, .pulse(pulse)),
      at: now + .microseconds(Int64(delay)))
  }

  func blockLoop(_ index: Int, for duration: TimeSpan, hangs: Bool) {
    let node = nodes[index]
    node.pausedUntil = now + duration
    node.blockedLoop = BlockedLoop(since: now, until: node.pausedUntil, hangs: hangs)
    report.note("the loop of \(node.name) \(hangs ? "hangs" : "is busy") for \(duration)", now)
    // This input precedes those that arrive in the meantime, as it does on a real node.
    queue.add(
      .input(at: index, generation: node.generation, .stalled(duration, isBlocked: hangs)),
      at: node.pausedUntil)
  }

  func injectPulseFaults(_ index: Int) {
    // A blocked loop cannot be healed, so it must resume by itself before the faults end.
    let remaining = Monotonic(nanoseconds: 1_000_000_000) + mix.duration - now
    guard mix.sendsPulses, remaining > .zero else { return }
    let duration = min(remaining, .milliseconds(Int64(random.pulses.draw(100...6_000))))
    // A busy loop must not cause an election, so a steady run may have one on any node.
    let blocked = mix.isSteady ? Int(random.pulses.below(UInt64(nodes.count))) : index
    if nodes[blocked].replicaBox != nil, now > nodes[blocked].pausedUntil + .milliseconds(100) {
      if injectsPulseFault(.busyLoop) {
        // A leader that is busy for longer is replaced to save the workers' attempts.
        let limit = TimeSpan(microseconds: Clients.ttl.microseconds / 2)
        let mustLead = steady?.leader == nodes[blocked].id
        blockLoop(blocked, for: mustLead ? min(duration, limit) : duration, hangs: false)
      } else if injectsPulseFault(.hungLoop) {
        blockLoop(blocked, for: duration, hangs: true)
      }
    }
    guard injectsPulseFault(.stuckConnection) else { return }
    report.note(
      "connections of \(nodes[index].name) are stuck for \(duration), but pulses pass", now)
    for other in nodes.indices {
      if random.pulses.happens(700) { network.stick(index, other, until: now + duration) }
      if random.pulses.happens(500) { network.stick(other, index, until: now + duration) }
    }
  }

  private func injectsPulseFault(_ kind: FaultKind) -> Bool {
    guard random.pulses.happens(mix.rate(kind)) else { return false }
    report.count(kind)
    return true
  }
}
