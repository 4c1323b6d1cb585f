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
    guard let index = target(), !nodes[index].isRetired else { return }
    if !nodes[index].isRunning, now >= nodes[index].downUntil, random.faults.happens(400) {
      boot(index)
    }
    guard !pausesFaults else { return }
    injectProcessFaults(index)
    injectNetworkFaults(index)
    injectClockFaults(index)
    injectDiskFaults(index)
    injectClusterFaults(index)
    injectPulseFaults(index)
  }

  /// Picks the node that this injection affects.
  private func target() -> Int? {
    if mix.isSteady {
      if let steady { return steady.victim }
      // Once the cluster has a leader, one of its followers is the target for the whole run.
      guard now >= Monotonic(nanoseconds: 1_000_000_000) + .milliseconds(2_500), let leader else {
        return nil
      }
      let victim = (leader + 1 + Int(random.faults.below(UInt64(nodes.count - 1)))) % nodes.count
      steady = (victim, nodes[leader].id)
      report.note(
        "faults affect only \(nodes[victim].id), so \(nodes[leader].id) must remain the leader", now
      )
      return victim
    }
    if let leader, random.faults.happens(mix.leaderBias) { return leader }
    return Int(random.faults.below(UInt64(nodes.count)))
  }

  /// Whether a fault of this kind happens in this injection.
  private func isDue(_ kind: FaultKind) -> Bool { random.faults.happens(mix.rate(kind)) }

  /// Like `isDue`, but also counts the fault.
  private func injects(_ kind: FaultKind) -> Bool {
    guard isDue(kind) else { return false }
    report.count(kind)
    return true
  }

  private func moment(_ range: ClosedRange<UInt64>) -> Monotonic {
    now + .milliseconds(Int64(random.faults.draw(range)))
  }

  // MARK: Processes

  private func injectProcessFaults(_ index: Int) {
    let down = nodes.count { !$0.isRunning && !$0.isRetired }
    // Sometimes more nodes go down, up to all of them.
    if isDue(.kill), nodes[index].isRunning, down == 0 || random.faults.happens(300) {
      report.count(.kill)
      kill(index)
      stayDown(index)
    }
    if isDue(.powerLoss), down == 0 || random.faults.happens(300) {
      report.count(.powerLoss)
      losePower(index)
      stayDown(index)
    }
    if injects(.blackout) {
      report.note("all machines lose power", now)
      for index in nodes.indices where !nodes[index].isRetired { losePower(index) }
    }
    if now >= nodes[index].blockedLoop?.until ?? .zero, injects(.pause) {
      nodes[index].pausedUntil = moment(10...1_500)
      report.note("\(nodes[index].name) is paused", now)
    }
  }

  private func stayDown(_ index: Int) {
    if injects(.absence) { nodes[index].downUntil = moment(1_000...4_000) }
  }

  // MARK: Network

  private func injectNetworkFaults(_ index: Int) {
    let indexes = Array(nodes.indices)
    if injects(.isolation) {
      changeLinks { network in for other in indexes { network.cut(index, other) } }
    }
    if injects(.oneWay) {
      // Drop only the leader's messages to this node, so that the voters that the node then asks
      // still hear from the leader.
      if let leader, leader != index, random.faults.happens(mix.isSteady ? 600 : 100) {
        return changeLinks { $0.block(leader, index) }
      }
      for other in indexes where random.faults.happens(600) {
        if random.faults.happens(500) {
          network.block(index, other)
        } else {
          network.block(other, index)
        }
      }
      changeLinks { _ in }
    }
    if injects(.split) { split(around: nil) }
    // Only one node is connected to both halves.
    if injects(.bridge) { split(around: index) }
    if injects(.chain) { connectInLine(closed: false) }
    if injects(.ring) { connectInLine(closed: true) }
    let other = Int(random.faults.below(UInt64(nodes.count)))
    if injects(.flapping) {
      network.flap(
        index, other, until: moment(300...3_000),
        period: .milliseconds(Int64(random.faults.draw(20...400))))
    }
    if injects(.slowLink) {
      let end = moment(200...2_000)
      network.slow(index, other, until: end)
      if random.faults.happens(500) { network.slow(other, index, until: end) }
    }
    if injects(.falseSuspicion), other != index { breakConnection(index, other) }
  }

  private func changeLinks(_ change: (inout Network) -> Void) {
    change(&network)
    network.partitionEndsAt = moment(random.faults.happens(200) ? 1_000...4_000 : 50...1_000)
    report.note("the network is partitioned", now)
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

  /// Partitions the network so that each node hears only its neighbours.
  private func connectInLine(closed: Bool) {
    var order = Array(nodes.indices)
    for index in order.indices.reversed() {
      order.swapAt(index, Int(random.faults.below(UInt64(index + 1))))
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

  private func injectClockFaults(_ index: Int) {
    guard injects(.clockJump) else { return }
    let duration = Int64(random.faults.draw(10...5_000))
    nodes[index].clock.skew =
      random.faults.happens(100)
      ? .hours(random.faults.happens(500) ? 1 : -1)
      : .milliseconds(random.faults.happens(500) ? duration : -duration)
    report.note(
      "the clock of \(nodes[index].name) jumps to an offset of \(nodes[index].clock.skew)", now)
  }

  /// Gives the largest minority wrong clocks. As many right clocks reach a new leader late, so that
  /// the wrong ones are most of the first clocks that it hears.
  func misadjustClocks() {
    report.count(.wrongClocks)
    let offset = TimeSpan.hours(random.faults.happens(700) ? 3 : -3)
    for index in 0..<(nodes.count - 1) / 2 {
      nodes[index].clock.skew = offset
      for other in nodes.indices {
        network.slow(nodes.count - 1 - index, other, until: .distantFuture)
      }
    }
  }

  // MARK: Disk

  private func injectDiskFaults(_ index: Int) {
    if injects(.slowSync) { nodes[index].slowUntil = moment(100...2_000) }
    if injects(.stall) {
      nodes[index].stalledUntil = moment(50...Simulation.maxStall)
      // The leader then reaches only the stalled node. A new leader overwrites the entries that
      // this node is still syncing.
      if let leader, leader != index, !mix.isSteady, random.faults.happens(300) {
        changeLinks { network in
          for other in nodes.indices where other != index { network.block(leader, other) }
        }
      }
    }
    if nodes[index].isRunning, injects(.syncError) { nodes[index].syncFails = true }
    injectFullDisks(index)
    if nodes[index].replicaBox != nil, injects(.readError) { kill(index) }
    if injects(.earlyFlush) { nodes[index].disk.store.flush() }
    if isDue(.flippedBody), !nodes[index].isJoining, canLoseDisk(index),
      nodes[index].disk.log.flipBody(&random.faults, upTo: oracle.commit)
    {
      recordDamage(.flippedBody, index)
    }
    if isDue(.flippedHeader), !nodes[index].isJoining, canLoseDisk(index),
      nodes[index].disk.log.flipHeader(&random.faults)
    {
      recordDamage(.flippedHeader, index)
    }
  }

  /// Fills disks and frees them again. Usually a node notices in time from its disk level. If
  /// something else takes all the space at once, a write fails and the process exits.
  private func injectFullDisks(_ index: Int) {
    for other in nodes.indices where now >= nodes[other].fullUntil { setDisk(other, .normal) }
    guard nodes[index].isRunning, isDue(.fullDisk) else { return }
    if random.faults.happens(300) {
      guard !nodes[index].disk.log.isIdle else { return }
      report.count(.fullDisk)
      report.note("\(nodes[index].id) runs out of disk space", now)
      kill(index)
      nodes[index].downUntil = moment(300...2_000)
      return
    }
    report.count(.fullDisk)
    let level = random.faults.happens(500) ? DiskLevel.low : .critical
    // Similar machines fill up at the same time.
    let all = random.faults.happens(300)
    for other in nodes.indices where other == index || all {
      nodes[other].fullUntil = moment(200...1_500)
      setDisk(other, level)
    }
  }

  func setDisk(_ index: Int, _ level: DiskLevel) {
    guard level != nodes[index].diskLevel else { return }
    nodes[index].diskLevel = level
    report.note("the disk of \(nodes[index].id) is \(level)", now)
    step(index, .disk(level))
  }

  private func recordDamage(_ kind: FaultKind, _ index: Int) {
    report.count(kind)
    nodes[index].lostDataAt = oracle.commit
    report.note("\(nodes[index].id): \(kind.name)", now)
    // A restart reads the damaged data.
    if nodes[index].isRunning, random.faults.happens(700) { kill(index) }
  }

  // MARK: Cluster

  private func injectClusterFaults(_ index: Int) {
    if injects(.transfer), let leader {
      let target = random.faults.happens(500) ? nodes[index].id : nil
      step(leader, .transferLeadership(to: target == NodeID(0) ? nil : target))
    }
    if isDue(.wipe), !nodes[index].isJoining, canLoseDisk(index) {
      report.count(.wipe)
      wipe(index)
    }
    if isDue(.addMember), nodes.count < Simulation.maxMachines, isSound {
      report.count(.addMember)
      add()
    }
    if isDue(.removeMember) { removeMember() }
    if isDue(.replaceMember) { replaceMember() }
    if isDue(.upgrade) { changeBuild(index) }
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
    for index in nodes.indices {
      nodes[index].pausedUntil = .zero
      nodes[index].slowUntil = .zero
      nodes[index].stalledUntil = .zero
      nodes[index].syncFails = false
      setDisk(index, .normal)
      nodes[index].clock = NodeClock(at: now, showing: nodes[index].clock.monotonic(now))
      nodes[index].clock.setWall(
        NodeClock.start + (now - .zero) + common
          + .milliseconds(Int64(random.faults.draw(0...100))), at: now)
      if hasMixedBuilds, nodes[index].build < SimulatedNode.newestBuild, !nodes[index].isRetired {
        if nodes[index].isRunning { kill(index) }
        nodes[index].build = SimulatedNode.newestBuild
        nodes[index].isDowngraded = false
      }
      if !nodes[index].isRunning, !nodes[index].isRetired { boot(index) }
    }
    healClients()
    queue.add(
      .leaderDeadline,
      at: now + .milliseconds(Int64(Simulation.maxStall)) + mix.limits.raft.electionTimeout * 5)
  }

  /// The maximum stall of a disk in milliseconds, including syncs that are in progress when the
  /// faults end.
  static let maxStall: UInt64 = 2_500

  /// Checks that there is a leader five election timeouts after the last fault.
  func checkLeader() {
    if !nodes.contains(where: { $0.replicaBox?.summary.role == .leader }) {
      fail("there is no leader five election timeouts after the faults and their stalls ended")
    }
  }
}
