import Replica
import Units

/// The rhythm of an event loop that alternates between stalling and running.
struct Limp {
  var stall: TimeSpan
  var run: TimeSpan
  /// How many out of 1,000 stalls fall between turns.
  var betweenTurns: UInt64
}

/// Injects the faults of a liveness run.
extension Simulation {
  /// Longer than any run.
  static let forever = TimeSpan.hours(12)

  /// Returns a description of each fault.
  func injectLastingFaults(_ plan: LivenessPlan, minority: [Int]) -> [String] {
    var faults = ["\(nodes.count) nodes, leader \(leader.map { nodes[$0].name } ?? "unknown")"]
    if plan.beginsWithFaults { faults.append("earlier faults") }
    if let syncs = plan.syncs {
      report.count(.slowCluster)
      for node in nodes { node.diskDelays[.slowCluster] = syncs }
      faults.append("all syncs \(syncs) ms")
    }
    for (index, kinds) in zip(minority, plan.minority) {
      for kind in kinds {
        report.count(kind)
        let details = injectLasting(kind, index).map { " (\($0))" } ?? ""
        faults.append("\(kind.name) on \(nodes[index].name)\(details)")
      }
    }
    return faults
  }

  /// Returns the parameters that were drawn, if the fault has any.
  private func injectLasting(_ kind: FaultKind, _ index: Int) -> String? {
    switch kind {
    case .kill: kill(index)
    case .powerLoss: losePower(index)
    case .pause: nodes[index].pausedUntil = now + Simulation.forever
    case .busyLoop, .hungLoop: blockLoop(index, for: Simulation.forever, hangs: kind == .hungLoop)
    case .isolation: for other in nodes.indices { network.cut(index, other) }
    case .fullDisk: deliverLater(index, .disk(.critical), 1...100)
    case .clockJump:
      let seconds = Int64(drawMagnitude(from: 1, doublings: 12))
      nodes[index].clock.skew = .seconds(random.faults.happens(500) ? seconds : -seconds)
      return "\(nodes[index].clock.skew)"
    case .oneWay: return breakLinks(of: index) { network.block($0, $1) }
    case .slowLink: return breakLinks(of: index) { network.slow($0, $1, until: .distantFuture) }
    case .lostLargePackets: return breakLinks(of: index) { network.loseLargePackets($0, $1) }
    case .mixedLinks:
      return nodes.indices.filter { $0 != index }
        .map { "\(nodes[$0].name) \(breakLink(from: index, to: $0))" }.joined(separator: ", ")
    case .stuckConnection:
      return breakLinks(of: index) { network.stick($0, $1, until: .distantFuture) }
    case .flapping:
      let period = TimeSpan.milliseconds(Int64(drawMagnitude(from: 20, doublings: 8)))
      return "every \(period), "
        + breakLinks(of: index) { network.flap($0, $1, until: .distantFuture, period: period) }
    case .limpingLoop:
      let isLong = random.faults.happens(500)
      let stall = isLong ? random.faults.draw(1_000...5_000) : drawMagnitude(from: 20, doublings: 6)
      // Simulated turns take no time, so the shortest runs stand for a loop that manages one turn.
      let run = drawMagnitude(from: 50, doublings: random.faults.happens(400) ? 3 : 16)
      let limp = Limp(
        stall: .milliseconds(Int64(stall)), run: .microseconds(Int64(run)),
        betweenTurns: 500 * random.faults.below(3))
      self.stall(index, limp)
      return "stalls \(limp.stall), runs \(limp.run), \(limp.betweenTurns / 10)% between turns"
    case .slowLogWrite, .slowLogRead, .slowStateWrite, .slowStateRead:
      let hangs = random.faults.happens(400)
      let delay =
        hangs ? UInt64(Simulation.forever.milliseconds) : drawMagnitude(from: 100, doublings: 7)
      let range = (hangs || random.faults.happens(500) ? delay : 0)...delay
      nodes[index].diskDelays[kind] = range
      return hangs ? "hangs" : "\(range) ms"
    default: preconditionFailure("\(kind) is not a lasting fault")
    }
    return nil
  }

  /// Draws a number so that each order of magnitude is equally likely.
  private func drawMagnitude(from minimum: UInt64, doublings: UInt64) -> UInt64 {
    let low = minimum << random.faults.below(doublings)
    return random.faults.draw(low...2 * low)
  }

  /// Applies a fault to the links from a node, to it, or both. Sometimes one peer is spared.
  private func breakLinks(of index: Int, _ fault: (_ from: Int, _ to: Int) -> Void) -> String {
    var peers = nodes.indices.filter { $0 != index }
    if random.faults.happens(200) {
      peers.remove(at: Int(random.faults.below(UInt64(peers.count))))
    }
    let isOutbound = random.faults.happens(800)
    let isInbound = !isOutbound || random.faults.happens(500)
    for peer in peers {
      if isOutbound { fault(index, peer) }
      if isInbound { fault(peer, index) }
    }
    let direction = isOutbound ? (isInbound ? "to and from" : "to") : "from"
    return "\(direction) \(peers.map { nodes[$0].name }.joined(separator: ", "))"
  }

  private func breakLink(from index: Int, to peer: Int) -> String {
    switch random.faults.below(10) {
    case 0, 1:
      network.cut(index, peer)
      return "is cut off"
    case 2:
      network.block(index, peer)
      return "receives nothing"
    case 3:
      network.block(peer, index)
      return "is not heard"
    case 4:
      network.stick(index, peer, until: .distantFuture)
      return "receives only pulses"
    case 5, 6, 7:
      network.loseLargePackets(index, peer)
      return "receives no large packets"
    default: return "is connected"
    }
  }

  func diskDelay(_ kind: FaultKind, _ index: Int) -> TimeSpan {
    nodes[index].diskDelays[kind].map { .milliseconds(Int64(random.disk.draw($0))) } ?? .zero
  }

  // MARK: Limping loops

  /// A real node reports no shorter stall to its replica.
  private static let minReportedStall = TimeSpan.milliseconds(50)

  func stall(_ index: Int, _ limp: Limp) {
    let (node, end) = (nodes[index], now + limp.stall)
    queue.add(.limp(index, limp), at: end + limp.run)
    guard now > node.pausedUntil else { return }
    if limp.stall >= Simulation.minReportedStall, !random.faults.happens(limp.betweenTurns) {
      return blockLoop(index, for: limp.stall, hangs: true)
    }
    node.pausedUntil = end
    node.blockedLoop = BlockedLoop(since: now, until: end, hangs: true)
    // Between turns, a node notices only the part of a stall by which its alarm is late.
    let planned = node.alarm.map { max(now, node.clock.simulationTime($0)) } ?? end
    let lateness = end - min(end, planned)
    if lateness >= Simulation.minReportedStall { node.unreportedStall = lateness }
  }

  /// Called before an alarm or a peer's input. Calls and results from the disk may precede the report.
  func reportStall(_ index: Int) {
    if let duration = nodes[index].unreportedStall.take() {
      step(index, .stalled(duration, isBlocked: true))
    }
  }
}
