internal import Storage
internal import Units

/// Injects faults drawn from the seed. At most a minority of the members is faulty at a time, so
/// the cluster must keep working. A fault of the whole cluster is injected only after all others
/// are undone. Each fault is undone separately, so anything that another fault broke stays broken.
extension Run {
  typealias Kind = Action.RandomMix.Kind

  /// A fault that is in effect on one node.
  private struct ActiveFault {
    var kind: Kind
    var nodeIndex: Int
    var until: Monotonic
    var repair: Repair
    /// The meters that show whether the fault took effect. Empty if it took effect immediately.
    var watched: [Watched]
    var clocks: [ClockCheck]
  }

  private enum Repair {
    case start
    /// The node's disk lost data, so no other node gets a fault until this node votes again.
    case startAndWait
    /// Restarts the node without the failpoint. If the failpoint has not fired yet, it never will.
    case disarm
    case resume
    case links([LabNetwork.Link])
    case flap([LabNetwork.Link], Task<Void, Never>)
    case proxies([LabNetwork.Link])
    case disk
    case diskAndStart
    case space
    case clock
    /// Adds another member in place of the removed one.
    case add

    /// The links that the fault broke. Empty for other kinds of fault.
    var links: [LabNetwork.Link] {
      switch self {
      case .links(let links), .flap(let links, _), .proxies(let links): links
      default: []
      }
    }

    /// Whether injecting the fault is proof enough that it took effect.
    var takesEffectAtOnce: Bool { if case .disarm = self { false } else { true } }

    var waitsForCluster: Bool {
      switch self {
      case .startAndWait, .add: true
      default: false
      }
    }
  }

  func random(_ mix: Action.RandomMix, _ client: LabClient) async throws {
    guard let lab else { return }
    let last = System.now + mix.duration
    var activeFaults: [ActiveFault] = []
    while System.now < last {
      let width = mix.every.upperBound - mix.every.lowerBound
      let wait = mix.every.lowerBound + Int64(generator.below(UInt64(width) + 1))
      try await Task.sleep(for: .microseconds(wait))
      try await repairDue(&activeFaults, all: false, client)
      try await restartEnded(activeFaults.map(\.nodeIndex), client)
      // A removed member does not count among the members that may fail.
      let down = activeFaults.count { lab.members.contains($0.nodeIndex) }
      let allowed = (lab.members.count - 1) / 2 - down
      let kind = mix.kinds[Int(generator.below(UInt64(mix.kinds.count)))]
      if kind.affectsAll {
        try await repairDue(&activeFaults, all: true, client)
        try await injectIntoAll(kind, client)
        continue
      }
      guard allowed > 0 || lab.nodes.count < 3 else { continue }
      for _ in 0..<nodeCount(kind, max(allowed, 1)) {
        let free = lab.running.filter { index in
          lab.members.contains(index) && !activeFaults.contains { $0.nodeIndex == index }
        }
        guard !free.isEmpty else { break }
        let index = free[Int(generator.below(UInt64(free.count)))]
        var until = System.now + .milliseconds(300 + Int64(generator.below(2_700)))
        // A wrong clock becomes visible only after a few seconds.
        if kind == .clock { until = until + Run.clockDelay }
        if kind == .drift { until = until + Run.driftDuration }
        let (kept, keptClocks) = (watched, clockChecks)
        watched = []
        clockChecks = []
        let repair = try await inject(kind, index, client)
        draws[kind, default: Draw()].drawn += 1
        let (meters, clocks) = (watched, clockChecks)
        watched = kept
        clockChecks = keptClocks
        guard let repair else { continue }
        if meters.isEmpty, clocks.isEmpty, repair.takesEffectAtOnce { countEffect(kind) }
        activeFaults.append(
          ActiveFault(
            kind: kind, nodeIndex: index, until: until, repair: repair, watched: meters,
            clocks: clocks)
        )
      }
    }
    try await repairDue(&activeFaults, all: true, client)
    if draws.isEmpty {
      fail("'random' injected no fault within \(mix.duration), because no node was available")
    }
  }

  private func countEffect(_ kind: Kind) { draws[kind, default: Draw()].effective += 1 }

  /// Counts whether the fault took effect, before it is undone.
  private func countEffects(_ activeFault: ActiveFault) async throws {
    for fault in activeFault.watched where try await tookEffect(fault) {
      countEffect(activeFault.kind)
    }
    for check in activeFault.clocks {
      switch await check.task.value {
      case .right: countEffect(activeFault.kind)
      case .wrong(let what): fail("'\(check.text)' had no effect: \(what)")
      case .unseen: break
      }
    }
    if case .disarm = activeFault.repair {
      checkEndedNodes()
      if lab?.nodes[activeFault.nodeIndex].pid == nil { countEffect(activeFault.kind) }
    }
  }

  /// Draws how many nodes a fault affects. One draw in three affects up to `allowed` nodes at once,
  /// if the kind permits that.
  private func nodeCount(_ kind: Kind, _ allowed: Int) -> Int {
    let hitsSeveral = generator.below(3) == 0
    let count = 1 + Int(generator.below(UInt64(allowed)))
    return kind.mayAffectSeveral && hitsSeveral ? count : 1
  }

  /// Restarts nodes that exited on their own, as a supervisor would. A node may find a damaged
  /// block long after the fault.
  private func restartEnded(_ faulty: [Int], _ client: LabClient) async throws {
    guard let lab else { return }
    checkEndedNodes()
    for index in lab.members.sorted() where lab.nodes[index].pid == nil && !faulty.contains(index) {
      try await perform(.start(.node(index)), "start n\(index + 1)", client)
    }
  }

  /// Injects the fault into all nodes, at once or one after another, and waits until the cluster
  /// has recovered.
  private func injectIntoAll(_ kind: Kind, _ client: LabClient) async throws {
    guard let lab else { return }
    // Any other problem, such as a node that is still catching up, would add to this fault.
    try await waitUntilWhole(client, within: scenario.recovery, atStart: false)
    draws[kind, default: Draw()].drawn += 1
    countEffect(kind)
    let pause = Int64(generator.below(1_000))
    switch kind {
    case .rollingRestart: try await rolling(client, upgrading: false)
    case .rollingUpgrade: try await rolling(client, upgrading: true)
    case .stopAll: try await perform(.stop(.all), "stop all", client)
    case .powerCutAll: try await perform(.powerCut(.all), "power-cut all", client)
    default: try await perform(.kill(.all), "kill all", client)
    }
    if kind != .rollingRestart, kind != .rollingUpgrade {
      try await Task.sleep(for: .milliseconds(pause))
      // Start the nodes in a random order, and not all at once.
      var left = lab.members.sorted()
      while !left.isEmpty {
        let index = left.remove(at: Int(generator.below(UInt64(left.count))))
        try await perform(.start(.node(index)), "start n\(index + 1)", client)
        try await Task.sleep(for: .milliseconds(Int64(generator.below(200))))
      }
    }
    try await waitUntilWhole(client, within: scenario.recovery, atStart: false)
    for index in lab.nodes.indices { markRepaired(index) }
  }

  private func inject(
    _ kind: Kind, _ index: Int, _ client: LabClient
  ) async throws -> Repair? {
    // Draw this for every kind, even if it is unused, so that a seed always gives the same faults.
    let other = other(index)
    return switch kind {
    case .cut, .oneWay, .isolate, .flap, .lose: try await injectLinkFault(kind, index, other)
    case .stall, .delay, .throttle, .swallow, .reset, .corruptBytes:
      try await injectProxyFault(kind, index, other)
    case .kill, .stop, .pause, .transfer, .slow, .failDisk, .fillDisk, .powerCut, .corrupt, .wipe,
      .failpoint, .clock, .drift, .replace, .rollingRestart, .rollingUpgrade, .stopAll, .killAll,
      .powerCutAll:
      try await injectNodeFault(kind, index, client)
    }
  }

  /// Draws another node as the other end of a link.
  private func other(_ index: Int) -> Int {
    let others = (lab?.members ?? []).sorted().filter { $0 != index }
    return others.isEmpty ? index : others[Int(generator.below(UInt64(others.count)))]
  }

  private func toPeers(_ index: Int) -> [LabNetwork.Link] {
    isolation(of: [index]).filter {
      $0.from != LabNetwork.clients && $0.to != LabNetwork.clients
    }
  }

  private func injectLinkFault(_ kind: Kind, _ index: Int, _ other: Int) async throws -> Repair? {
    let (name, otherName) = ("n\(index + 1)", "n\(other + 1)")
    let there = LabNetwork.Link(from: index, to: other)
    let back = LabNetwork.Link(from: other, to: index)
    let (links, text) =
      switch kind {
      case .oneWay: ([there], "cut \(name) -> \(otherName)")
      case .isolate: (isolation(of: [index]), "isolate \(name)")
      case .flap: ([there, back], "flap \(name) <-> \(otherName)")
      case .lose: (toPeers(index), "lose 20% \(name) <-> all")
      default: ([there, back], "cut \(name) <-> \(otherName)")
      }
    try await watch(text, .packets(links))
    mark(text, links)
    switch kind {
    case .flap: return .flap(links, flap(links, .milliseconds(100)))
    case .lose: try lab?.network?.lose(percent: 20, links)
    default: try lab?.network?.cut(links)
    }
    return .links(links)
  }

  private func injectProxyFault(_ kind: Kind, _ index: Int, _ other: Int) async throws -> Repair? {
    let (name, otherName) = ("n\(index + 1)", "n\(other + 1)")
    let there = LabNetwork.Link(from: index, to: other)
    let back = LabNetwork.Link(from: other, to: index)
    let (fault, links, text): (ProxyFault, [LabNetwork.Link], String) =
      switch kind {
      case .stall: (.stall, [there], "stall \(name) -> \(otherName)")
      case .delay: (.delay(.milliseconds(40)), toPeers(index), "delay 40ms \(name) <-> all")
      case .throttle:
        (
          .throttle(bytesPerSecond: 32 << 10), toPeers(index), "throttle 32KiB/s \(name) <-> all"
        )
      case .reset: (.reset, isolation(of: [index]), "reset \(name) <-> all")
      case .swallow: (.swallow, isolation(of: [index]), "swallow \(name) <-> all")
      default:
        (.corrupt(oneIn: 5_000), [there, back], "corrupt-bytes 1/5000 \(name) <-> \(otherName)")
      }
    try await watch(text, .proxied(fault.kind, links))
    mark(text, links)
    try await lab?.proxies?.set(fault, on: links)
    // `swallow` affects only new connections, and a node that has a connection opens no other, so
    // reset the existing ones.
    if kind == .swallow { try await lab?.proxies?.set(.reset, on: links) }
    return .proxies(links)
  }

  /// Injects a fault of a node's process, disk or clock, using the same steps as a scenario file.
  /// Returns nil if there is nothing to undo.
  private func injectNodeFault(_ kind: Kind, _ index: Int, _ client: LabClient) async throws
    -> Repair?
  {
    switch kind {
    case .transfer:
      // Without a leader there is nothing to transfer.
      if (try? await transfer(client)) != nil { countEffect(kind) }
      return nil
    case .corrupt:
      try await corruptSome(index, client)
      return .startAndWait
    default:
      let (action, text, repair) = step(kind, index)
      try await perform(action, text, client)
      return repair
    }
  }

  private func corruptSome(_ index: Int, _ client: LabClient) async throws {
    let kinds = Action.FileClass.allCases
    let kind = kinds[Int(generator.below(UInt64(kinds.count)))]
    let damages = Action.Damage.allCases
    let damage = damages[Int(generator.below(UInt64(damages.count)))]
    let isThere = (try? await corrupt(index, kind, damage, client)) != nil
    // There may be no file of that class yet, or the file may have only one block. A log always
    // exists.
    if !isThere { try await corrupt(index, .log, .bit, client) }
  }

  private func corrupt(
    _ index: Int, _ kind: Action.FileClass, _ damage: Action.Damage, _ client: LabClient
  ) async throws {
    let text = "corrupt n\(index + 1) \(kind.rawValue) \(damage.rawValue)"
    try await perform(.corrupt(.node(index), kind, damage), text, client)
  }

  private func step(_ kind: Kind, _ index: Int) -> (Action, String, Repair) {
    let node = Selector.node(index)
    let name = "n\(index + 1)"
    switch kind {
    case .stop: return (.stop(node), "stop \(name)", .start)
    case .pause: return (.pause(node), "pause \(name)", .resume)
    case .slow: return (.slowDisk(node, .milliseconds(20)), "slow-disk \(name) 20ms", .disk)
    case .failDisk:
      let isOnce = generator.below(2) == 0
      let text = "fail-disk \(name)" + (isOnce ? " once" : "")
      return (.failDisk(node, isOnce: isOnce), text, .diskAndStart)
    case .fillDisk: return (.fillDisk(node), "fill-disk \(name)", .space)
    case .powerCut: return (.powerCut(node), "power-cut \(name)", .start)
    case .wipe: return (.wipe(node), "wipe \(name)", .startAndWait)
    case .failpoint:
      let points = [Failpoint.logWritten, .logSynced, .ringWritten, .stateFlushed, .segmentHeader]
      let point = points[Int(generator.below(UInt64(points.count)))].rawValue
      let arming = "\(point):\(1 + generator.below(20))=kill"
      return (.restartArmed(node, arming), "restart \(name) with \(arming)", .disarm)
    case .clock:
      let seconds = 5 + Int64(generator.below(3_596))
      let duration = TimeSpan.seconds(generator.below(2) == 0 ? seconds : -seconds)
      return (.clock(node, offset: duration), "clock \(name) \(duration)", .clock)
    case .drift:
      let off = 30 + Int(generator.below(71))
      let permille = generator.below(2) == 0 ? 1_000 + off : 1_000 - off
      return (.drift(node, permille: permille), "drift \(name) \(permille)/1000", .clock)
    case .replace: return (.remove(node), "remove \(name)", .add)
    default: return (.kill(node), "kill \(name)", .start)
    }
  }

  private func repairDue(_ activeFaults: inout [ActiveFault], all: Bool, _ client: LabClient)
    async throws
  {
    var isDue = activeFaults.map { all || $0.until <= System.now }
    // Some repairs wait for the whole cluster, so all other faults must end as well.
    let waits = zip(activeFaults, isDue).contains { $0.repair.waitsForCluster && $1 }
    if waits { isDue = isDue.map { _ in true } }
    let due = zip(activeFaults, isDue).filter(\.1).map(\.0)
    activeFaults = zip(activeFaults, isDue).filter { !$0.1 }.map(\.0)
    for one in due { try await countEffects(one) }
    let broken = Set(activeFaults.flatMap(\.repair.links))
    for one in due where !one.repair.waitsForCluster { try await repair(one, broken, client) }
    for one in due where one.repair.waitsForCluster { try await repair(one, broken, client) }
  }

  /// - Parameter broken: the links that must stay broken because of other faults.
  private func repair(
    _ activeFault: ActiveFault, _ broken: Set<LabNetwork.Link>, _ client: LabClient
  ) async throws {
    guard let lab else { return }
    let node = Selector.node(activeFault.nodeIndex)
    let name = "n\(activeFault.nodeIndex + 1)"
    switch activeFault.repair {
    case .start: try await perform(.start(node), "start \(name)", client)
    case .startAndWait:
      try await perform(.start(node), "start \(name)", client)
      try await waitUntilWhole(client, within: scenario.recovery, atStart: false)
    case .disarm:
      // SIGTERM could still trigger the failpoint, since a clean stop writes to the disk.
      lab.kill(activeFault.nodeIndex)
      try await perform(.start(node), "start \(name)", client)
    case .resume: try await perform(.resume(node), "resume \(name)", client)
    case .links, .flap, .proxies:
      mark(.undone, "links of \(name) healed")
      let links = activeFault.repair.links.filter { !broken.contains($0) }
      if case .proxies = activeFault.repair {
        try await lab.proxies?.heal(links)
      } else {
        if case .flap(_, let task) = activeFault.repair {
          task.cancel()
          await task.value
        }
        try lab.network?.heal(links)
      }
    case .disk: try lab.clearDiskFault(activeFault.nodeIndex)
    case .diskAndStart:
      try lab.clearDiskFault(activeFault.nodeIndex)
      try await perform(.start(node), "start \(name)", client)
    case .space:
      try await perform(.freeDisk(node), "free-disk \(name)", client)
      try await perform(.start(node), "start \(name)", client)
    case .clock:
      mark(.undone, "clock of \(name) corrected")
      try lab.setClock(activeFault.nodeIndex, offset: .zero)
    case .add:
      try await perform(.add, "add", client)
      try await waitUntilWhole(client, within: scenario.recovery, atStart: false)
    }
    markRepaired(activeFault.nodeIndex)
  }
}
