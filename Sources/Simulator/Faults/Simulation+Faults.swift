import Raft
import Replica
import StateMachine
import Units

/// Injects faults and ends them.
extension Simulation {
  func injectFaults() {
    guard !isHealed else { return }
    queue.add(.injectFaults, at: now + .milliseconds(Int64(random.faults.draw(20...120))))
    if now >= network.partitionEndsAt { network.endPartition() }
    guard let place = target(), !nodes[place].isRetired else { return }
    if !nodes[place].isRunning, now >= nodes[place].downUntil, random.faults.happens(400) {
      boot(place)
    }
    injectProcessFaults(place)
    injectNetworkFaults(place)
    injectClockFaults(place)
    injectDiskFaults(place)
    injectClusterFaults(place)
  }

  /// The node that this injection affects.
  private func target() -> Int? {
    if mix.isSteady {
      if let steady { return steady.victim }
      // Once the cluster has a leader, one of its followers is the target for the whole run.
      guard now >= Monotonic(nanoseconds: 1_000_000_000) + .milliseconds(2_500), let leader else {
        return nil
      }
      let victim = (leader + 1 + Int(random.faults.below(UInt64(nodes.count - 1)))) % nodes.count
      steady = (victim, nodes[leader].id)
      report.note("\(nodes[victim].id) has faults, and \(nodes[leader].id) must keep leading", now)
      return victim
    }
    if let leader, random.faults.happens(mix.leaderBias) { return leader }
    return Int(random.faults.below(UInt64(nodes.count)))
  }

  /// Whether a fault of this kind happens in this injection.
  private func isDue(_ kind: FaultKind) -> Bool { random.faults.happens(mix.rate(kind)) }

  /// Like `isDue`, and counts the fault.
  private func injects(_ kind: FaultKind) -> Bool {
    guard isDue(kind) else { return false }
    report.count(kind)
    return true
  }

  private func moment(_ range: ClosedRange<UInt64>) -> Monotonic {
    now + .milliseconds(Int64(random.faults.draw(range)))
  }

  // MARK: Processes

  private func injectProcessFaults(_ place: Int) {
    let down = nodes.count { !$0.isRunning && !$0.isRetired }
    // Sometimes more nodes go down, up to all of them.
    if isDue(.kill), nodes[place].isRunning, down == 0 || random.faults.happens(300) {
      report.count(.kill)
      kill(place)
      stayDown(place)
    }
    if isDue(.powerLoss), down == 0 || random.faults.happens(300) {
      report.count(.powerLoss)
      losePower(place)
      stayDown(place)
    }
    if injects(.blackout) {
      report.note("the lights go out", now)
      for place in nodes.indices where !nodes[place].isRetired { losePower(place) }
    }
    if injects(.pause) {
      nodes[place].pausedUntil = moment(10...1_500)
      report.note("\(nodes[place].name) stands still", now)
    }
  }

  private func stayDown(_ place: Int) {
    if injects(.absence) { nodes[place].downUntil = moment(1_000...4_000) }
  }

  // MARK: Network

  private func injectNetworkFaults(_ place: Int) {
    let places = Array(nodes.indices)
    if injects(.isolation) {
      changeLinks { network in for other in places { network.cut(place, other) } }
    }
    if injects(.oneWay) {
      // Only the leader's messages to this node are lost: the voters that the node then asks still
      // hear the leader.
      if let leader, leader != place, random.faults.happens(mix.isSteady ? 600 : 100) {
        return changeLinks { $0.block(leader, place) }
      }
      for other in places where random.faults.happens(600) {
        if random.faults.happens(500) {
          network.block(place, other)
        } else {
          network.block(other, place)
        }
      }
      changeLinks { _ in }
    }
    if injects(.split) { split(around: nil) }
    // Only one node is connected to both halves.
    if injects(.bridge) { split(around: place) }
    if injects(.chain) { connectInLine(closed: false) }
    if injects(.ring) { connectInLine(closed: true) }
    let other = Int(random.faults.below(UInt64(nodes.count)))
    if injects(.flapping) {
      network.flap(
        place, other, until: moment(300...3_000),
        period: .milliseconds(Int64(random.faults.draw(20...400))))
    }
    if injects(.slowLink) {
      let end = moment(200...2_000)
      network.slow(place, other, until: end)
      if random.faults.happens(500) { network.slow(other, place, until: end) }
    }
    if injects(.falseSuspicion), other != place { breakConnection(place, other) }
  }

  private func changeLinks(_ change: (inout Network) -> Void) {
    change(&network)
    network.partitionEndsAt = moment(random.faults.happens(200) ? 1_000...4_000 : 50...1_000)
    report.note("the network is cut", now)
  }

  private func split(around middle: Int?) {
    let isLeft = nodes.indices.map { _ in random.faults.happens(500) }
    changeLinks { network in
      for one in isLeft.indices where one != middle {
        for other in isLeft.indices where other != middle && isLeft[one] != isLeft[other] {
          network.cut(one, other)
        }
      }
    }
  }

  /// Each node hears only its neighbours.
  private func connectInLine(closed: Bool) {
    var order = Array(nodes.indices)
    for place in order.indices.reversed() {
      order.swapAt(place, Int(random.faults.below(UInt64(place + 1))))
    }
    changeLinks { network in
      for one in order.indices {
        for other in order.indices where abs(one - other) > 1 {
          if closed, abs(one - other) == order.count - 1 { continue }
          network.block(order[one], order[other])
        }
      }
    }
  }

  // MARK: Time

  private func injectClockFaults(_ place: Int) {
    guard injects(.clockJump) else { return }
    let span = Int64(random.faults.draw(10...5_000))
    nodes[place].clock.skew =
      random.faults.happens(100)
      ? .hours(random.faults.happens(500) ? 1 : -1)
      : .milliseconds(random.faults.happens(500) ? span : -span)
    report.note("\(nodes[place].name) has another clock: \(nodes[place].clock.skew)", now)
  }

  // MARK: Disk

  private func injectDiskFaults(_ place: Int) {
    if injects(.slowSync) { nodes[place].slowUntil = moment(100...2_000) }
    if injects(.stall) {
      nodes[place].stalledUntil = moment(50...Simulation.maxStall)
      // The leader then reaches only the stalled node. A new leader overwrites the entries that
      // this node is still syncing.
      if let leader, leader != place, !mix.isSteady, random.faults.happens(300) {
        changeLinks { network in
          for other in nodes.indices where other != place { network.block(leader, other) }
        }
      }
    }
    if nodes[place].isRunning, injects(.syncError) { nodes[place].syncFails = true }
    injectFullDisks(place)
    if nodes[place].replicaBox != nil, injects(.readError) { kill(place) }
    if injects(.earlyFlush) { nodes[place].disk.store.flush() }
    if isDue(.flippedBody), !nodes[place].isJoining, canLoseDisk(place),
      nodes[place].disk.log.flipBody(&random.faults, upTo: oracle.commit)
    {
      recordDamage(.flippedBody, place)
    }
    if isDue(.flippedHeader), !nodes[place].isJoining, canLoseDisk(place),
      nodes[place].disk.log.flipHeader(&random.faults)
    {
      recordDamage(.flippedHeader, place)
    }
  }

  /// Fills disks and frees them again. Usually a node notices in time by its disk level; if
  /// something else takes all the space at once, a write fails and the process ends.
  private func injectFullDisks(_ place: Int) {
    for other in nodes.indices where now >= nodes[other].fullUntil { setDisk(other, .normal) }
    guard nodes[place].isRunning, isDue(.fullDisk) else { return }
    if random.faults.happens(300) {
      guard !nodes[place].disk.log.isIdle else { return }
      report.count(.fullDisk)
      report.note("\(nodes[place].id) has no room left", now)
      kill(place)
      nodes[place].downUntil = moment(300...2_000)
      return
    }
    report.count(.fullDisk)
    let level = random.faults.happens(500) ? DiskLevel.low : .critical
    // Similar machines fill up at the same time.
    let all = random.faults.happens(300)
    for other in nodes.indices where other == place || all {
      nodes[other].fullUntil = moment(200...1_500)
      setDisk(other, level)
    }
  }

  func setDisk(_ place: Int, _ level: DiskLevel) {
    guard level != nodes[place].diskLevel else { return }
    nodes[place].diskLevel = level
    report.note("the disk of \(nodes[place].id) is \(level)", now)
    step(place, .disk(level))
  }

  private func recordDamage(_ kind: FaultKind, _ place: Int) {
    report.count(kind)
    nodes[place].lostDataAt = oracle.commit
    report.note("\(nodes[place].id): \(kind.name)", now)
    // A restart reads the damaged data.
    if nodes[place].isRunning, random.faults.happens(700) { kill(place) }
  }

  // MARK: Cluster

  private func injectClusterFaults(_ place: Int) {
    if injects(.transfer), let leader {
      let target = random.faults.happens(500) ? nodes[place].id : nil
      step(leader, .transferLeadership(to: target == NodeID(0) ? nil : target))
    }
    if isDue(.wipe), !nodes[place].isJoining, canLoseDisk(place) {
      report.count(.wipe)
      wipe(place)
    }
    if isDue(.addMember), nodes.count < Simulation.maxMachines, isSound {
      report.count(.addMember)
      add()
    }
    if isDue(.removeMember) { removeMember() }
    if isDue(.replaceMember) { replaceMember() }
    if isDue(.upgrade) { changeBuild(place) }
    if random.faults.happens(100) { retire() }
  }

  /// Ends all faults.
  func heal() {
    isHealed = true
    network.heal()
    report.note("the faults end", now)
    // The clocks agree from now on. They start no earlier than the latest timestamp, because time
    // would otherwise stand still until then.
    let stamped =
      nodes.compactMap { $0.replicaBox?.read { replica in replica.machine.time } }.max()
      ?? NodeClock.start
    let common = max(.zero, stamped - (NodeClock.start + (now - .zero)))
    for place in nodes.indices {
      nodes[place].pausedUntil = .zero
      nodes[place].slowUntil = .zero
      nodes[place].stalledUntil = .zero
      nodes[place].syncFails = false
      setDisk(place, .normal)
      nodes[place].clock = NodeClock(at: now, showing: nodes[place].clock.monotonic(now))
      nodes[place].clock.setWall(
        NodeClock.start + (now - .zero) + common
          + .milliseconds(Int64(random.faults.draw(0...100))), at: now)
      if hasMixedBuilds, nodes[place].build < SimulatedNode.newestBuild, !nodes[place].isRetired {
        if nodes[place].isRunning { kill(place) }
        nodes[place].build = SimulatedNode.newestBuild
        nodes[place].isDowngraded = false
      }
      if !nodes[place].isRunning, !nodes[place].isRetired { boot(place) }
    }
    healClients()
    queue.add(
      .leaderDeadline,
      at: now + .milliseconds(Int64(Simulation.maxStall)) + mix.limits.raft.electionTimeout * 5)
  }

  /// The longest stall of a disk in milliseconds, including syncs in progress when the faults end.
  static let maxStall: UInt64 = 2_500

  /// Checks that there is a leader five election timeouts after the last fault.
  func checkLeader() {
    if !nodes.contains(where: { $0.replicaBox?.summary.role == .leader }) {
      fail("nobody leads five election timeouts after the faults and their stalls ended")
    }
  }
}
