internal import Client
internal import GRPC
internal import Glibc
internal import Messages
internal import Units

/// Performs the steps of a scenario on the cluster.
extension Run {
  private func leaderIndex() async throws -> Int {
    let last = System.now + .seconds(10)
    while System.now < last {
      if let name = await watch?.leader, let index = lab?.index(named: name) { return index }
      try await Task.sleep(for: .milliseconds(5))
    }
    throw LabError(.unavailable, "\(scenario.name): found no leader within 10 s")
  }

  private func nodeIndexes(_ selector: Selector) async throws -> [Int] {
    guard let lab else { return [] }
    let found: [Int]
    switch selector {
    case .leader: found = [try await leaderIndex()]
    case .follower:
      let leader = try await leaderIndex()
      found = lab.running.filter { $0 != leader }.prefix(1).map { $0 }
    case .followers:
      let leader = try await leaderIndex()
      found = lab.running.filter { $0 != leader }
    case .all: found = lab.members.sorted()
    case .victim: return victims
    case .any:
      let running = lab.running
      found = running.isEmpty ? [] : [running[Int(generator.below(UInt64(running.count)))]]
    case .node(let index): found = [index]
    case .clients: return [LabNetwork.clients]
    }
    victims = found
    return found
  }

  private func links(
    _ from: Selector, _ to: Selector, bothWays: Bool
  ) async throws -> [LabNetwork.Link] {
    // `victim` at either end means the nodes of an earlier step. The step's own victims are the
    // nodes at its first end.
    let before = victims
    let sources = try await nodeIndexes(from)
    let kept = victims
    victims = before
    let targets = try await nodeIndexes(to)
    victims = kept
    var links: [LabNetwork.Link] = []
    for source in sources {
      for target in targets where target != source {
        links.append(LabNetwork.Link(from: source, to: target))
        if bothWays { links.append(LabNetwork.Link(from: target, to: source)) }
      }
    }
    if links.isEmpty {
      fail("a link fault had no effect, because both of its ends are the same node")
    }
    return links
  }

  func named(_ indexes: [Int]) -> String {
    indexes.map { $0 == LabNetwork.clients ? "clients" : "n\($0 + 1)" }.joined(separator: ", ")
  }

  func perform(_ action: Action, _ text: String, _ client: LabClient) async throws {
    guard let lab else {
      if case .transfer(nil) = action { try await transfer(client) }
      if case .led(let limit) = action { try await waitForLeader(within: limit) }
      if case .whole(let limit) = action {
        try await waitUntilWhole(client, within: limit, atStart: false)
      }
      return
    }
    switch action {
    case .kill(let nodes):
      for index in running(text, recordStep(text, try await nodeIndexes(nodes))) { lab.kill(index) }
    case .stop(let nodes):
      try await stop(running(text, recordStep(text, try await nodeIndexes(nodes))))
    case .start(let nodes):
      for index in recordStep(text, try await nodeIndexes(nodes)) { try lab.start(index) }
    case .restart(let nodes):
      let found = running(text, recordStep(text, try await nodeIndexes(nodes)))
      try await stop(found)
      for index in found { try lab.start(index) }
    case .pause(let nodes):
      for index in running(text, recordStep(text, try await nodeIndexes(nodes))) {
        lab.pause(index)
      }
    case .resume(let nodes):
      for index in recordStep(text, try await nodeIndexes(nodes)) { lab.resume(index) }
    case .limp(let nodes, let stopped, let runningTime):
      for index in running(text, recordStep(text, try await nodeIndexes(nodes))) {
        try await watch(text, .loopStops(index))
        try lab.limp(index, stopped: stopped, running: runningTime)
      }
    case .failpoint(let nodes, let arming):
      for index in recordStep(text, try await nodeIndexes(nodes)) {
        lab.nodes[index].arm(failpoint: arming)
      }
    case .restartArmed(let nodes, let arming):
      let found = recordStep(text, try await nodeIndexes(nodes))
      try await stop(found)
      for index in found {
        lab.nodes[index].failpoint = arming
        try lab.start(index)
      }
    case .rollingRestart: try await rolling(client, upgrading: false)
    case .rollingUpgrade: try await rolling(client, upgrading: true)
    case .burn(let count):
      mark(.fault, text)
      try lab.burn(count)
    case .cut(let from, let to, let bothWays):
      let found = try await links(from, to, bothWays: bothWays)
      pendingCuts += found
      if !moreCutsFollow {
        // Cuts made at the same moment are watched together, since a single link may be idle:
        // followers exchange little traffic.
        try await watch(text, .packets(pendingCuts))
        pendingCuts = []
      }
      mark(text, found)
      try lab.network?.cut(found, waits: moreCutsFollow)
    case .isolate(let nodes):
      let found = running(text, recordStep(text, try await nodeIndexes(nodes)))
      try await watch(text, .packets(isolation(of: found)))
      try lab.network?.cut(isolation(of: found))
    case .lose(let percent, let from, let to, let bothWays):
      let found = try await links(from, to, bothWays: bothWays)
      try await watch(text, .packets(found))
      mark(text, found)
      try lab.network?.lose(percent: percent, found)
    case .mtu(let bytes, let from, let to, let bothWays):
      let found = try await links(from, to, bothWays: bothWays)
      try await watch(text, .packets(found))
      mark(text, found)
      try lab.network?.dropPackets(above: bytes, found)
    case .flap(let from, let to, let bothWays, let duration):
      let found = try await links(from, to, bothWays: bothWays)
      try await watch(text, .packets(found))
      mark(text, found)
      flap(found, duration)
    case .proxy(let fault, let from, let to, let bothWays):
      let found = try await links(from, to, bothWays: bothWays)
      try await watch(text, .proxied(fault.kind, found))
      mark(text, found)
      try await lab.proxies?.set(fault, on: found)
    case .heal:
      mark(.undone, text)
      await checkWatched { $0.affectsLinks }
      await endFlaps()
      try lab.network?.heal()
      try await lab.proxies?.heal()
    case .clock(let nodes, let offset):
      for index in running(text, recordStep(text, try await nodeIndexes(nodes))) {
        try lab.setClock(index, offset: offset)
        watchClock(text, index, offset)
      }
    case .drift(let nodes, let permille):
      for index in running(text, recordStep(text, try await nodeIndexes(nodes))) {
        try lab.setClock(index, offset: .zero, permille: permille)
        watchDrift(text, index, permille: permille)
      }
    case .fillDisk(let nodes):
      for index in recordStep(text, try await nodeIndexes(nodes)) {
        lab.nodes[index].mayEnd(with: [LabNode.Status.diskFailed])
        try lab.fillDisk(index)
      }
    case .freeDisk(let nodes):
      for index in recordStep(text, try await nodeIndexes(nodes)) { try lab.freeDisk(index) }
    case .slowDisk(let nodes, let duration, let maximum):
      for index in running(text, recordStep(text, try await nodeIndexes(nodes))) {
        try await watch(text, .diskCalls(index))
        try lab.slowDisk(index, duration, upTo: maximum)
      }
    case .hangDisk(let nodes, let calls):
      for index in running(text, recordStep(text, try await nodeIndexes(nodes))) {
        try await watch(text, .diskCalls(index))
        try lab.hangDisk(index, calls)
      }
    case .failDisk(let nodes, let isOnce):
      for index in running(text, recordStep(text, try await nodeIndexes(nodes))) {
        lab.nodes[index].mayEnd(with: [LabNode.Status.diskFailed])
        try await watch(text, .diskCalls(index), ending: index)
        try lab.failDisk(index, once: isOnce)
      }
    case .powerCut(let nodes):
      let found = recordStep(text, try await nodeIndexes(nodes))
      // A node may notice the failed disk before it is killed.
      for index in found { lab.nodes[index].mayEnd(with: [LabNode.Status.diskFailed]) }
      try lab.cutPower(found)
    case .corrupt(let nodes, let kind, let damage):
      for index in try await nodeIndexes(nodes) {
        lab.nodes[index].markDamaged()
        let what = try lab.corrupt(index, kind, damage) { Int(generator.below(UInt64($0))) }
        markFaulty([index])
        mark(.fault, "\(text): n\(index + 1), \(what)")
      }
    case .wipe(let nodes):
      for index in recordStep(text, try await nodeIndexes(nodes)) { try lab.wipe(index) }
    case .transfer(let target):
      guard let target else { return try await transfer(client) }
      for index in try await nodeIndexes(target) { try await lead(index, text, client) }
    case .remove(let nodes):
      for index in recordStep(text, try await nodeIndexes(nodes)) {
        try await remove(index, client)
      }
    case .add:
      guard let index = lab.freeIndex() else {
        throw LabError(
          .data, "cannot add a node: all \(lab.nodes.count) nodes are members, so remove one first")
      }
      mark(.fault, "\(text): n\(index + 1)")
      try lab.start(index)
    case .undo:
      await checkWatched { _ in true }
      try await undo()
    case .whole(let limit):
      for index in lab.members.sorted() where lab.nodes[index].pid == nil { try lab.start(index) }
      try await waitUntilWhole(client, within: limit, atStart: false)
    case .led(let limit): try await waitForLeader(within: limit)
    case .random(let mix): try await random(mix, client)
    }
  }

  private func recordStep(_ text: String, _ indexes: [Int]) -> [Int] {
    let isUndoing = text.hasPrefix("start") || text.hasPrefix("resume") || text.hasPrefix("free")
    mark(isUndoing ? .undone : .fault, "\(text): \(named(indexes))")
    if !isUndoing { markFaulty(indexes) }
    if indexes.isEmpty { fail("'\(text)' had no effect, because it matched no node") }
    return indexes
  }

  /// Records a fault of links, which affects the nodes at both ends.
  func mark(_ text: String, _ links: [LabNetwork.Link]) {
    mark(.fault, text)
    markFaulty(links.flatMap { [$0.from, $0.to] })
  }

  /// Returns those of the nodes that have a running process. A process fault has no effect on a
  /// node that is not running, which fails the run.
  private func running(_ text: String, _ indexes: [Int]) -> [Int] {
    indexes.filter { index in
      let runs = lab?.nodes[index].pid != nil
      if !runs { fail("'\(text)' had no effect, because n\(index + 1) is not running") }
      return runs
    }
  }

  func isolation(of indexes: [Int]) -> [LabNetwork.Link] {
    guard let lab else { return [] }
    let others = Array(lab.nodes.indices) + [LabNetwork.clients]
    return indexes.flatMap { index in
      others.filter { $0 != index }.flatMap {
        [LabNetwork.Link(from: index, to: $0), LabNetwork.Link(from: $0, to: index)]
      }
    }
  }

  @discardableResult
  func flap(_ links: [LabNetwork.Link], _ duration: TimeSpan) -> Task<Void, Never> {
    let task = Task {
      var isCut = false
      while !Task.isCancelled {
        isCut.toggle()
        self.setCut(links, isCut)
        try? await Task.sleep(for: .microseconds(duration.microseconds))
      }
      self.setCut(links, false)
    }
    flaps.append(task)
    return task
  }

  private func setCut(_ links: [LabNetwork.Link], _ isCut: Bool) {
    do { try isCut ? lab?.network?.cut(links) : lab?.network?.heal(links) } catch {
      let complaint = "cannot make a link flap: \(error)"
      if !failures.contains(complaint) { fail(complaint) }
    }
  }

  func stop(_ indexes: [Int]) async throws {
    guard let lab else { return }
    for index in indexes { lab.terminate(index) }
    let last = System.now + .seconds(15)
    for index in indexes {
      while lab.nodes[index].pid != nil {
        // Before a node listens, it has nothing to hand over, so it is allowed to die from the
        // signal.
        if let status = lab.nodes[index].reap(), status != 0,
          status != 128 + SIGTERM || lab.nodes[index].hasListened
        {
          mark(.note, "n\(index + 1) exited with status \(status) after SIGTERM")
          fail(
            """
            n\(index + 1) exited with status \(status) after \
            SIGTERM:\n\(lab.nodes[index].lastLogLines)
            """)
        }
        if System.now > last {
          let lines = lab.nodes[index].lastLogLines
          fail("n\(index + 1) did not exit within 15 s after SIGTERM:\n\(lines)")
          lab.kill(index)
        }
        try await Task.sleep(for: .milliseconds(2))
      }
    }
  }

  func rolling(_ client: LabClient, upgrading: Bool) async throws {
    guard let lab else { return }
    for index in lab.members.sorted() {
      mark(.fault, "\(upgrading ? "upgrade" : "restart") n\(index + 1)")
      markFaulty([index])
      try await stop([index])
      if upgrading { lab.upgrade(index) }
      try lab.start(index)
      try await waitUntilWhole(client, within: scenario.recovery, atStart: false)
      guard let pid = lab.nodes[index].pid else { continue }
      let wanted = lab.nodes[index].binary
      if !System.isSame("/proc/\(pid)/exe", wanted) {
        let runs = System.target(of: "/proc/\(pid)/exe") ?? "nothing"
        fail("n\(index + 1) runs \(runs) instead of \(wanted)")
      }
    }
  }

  /// Removes a member. Retries while another change is in progress or there is no leader. If a
  /// response was lost, `notFound` shows that the node was removed.
  func remove(_ index: Int, _ client: LabClient) async throws {
    guard let lab else { return }
    let node = lab.nodes[index]
    node.mayEnd(with: [LabNode.Status.removed])
    let last = System.now + scenario.recovery
    while true {
      do {
        let _: Messages.Empty = try await client.write(
          Methods.ClusterService.removeMember, RemoveMemberRequest(member: node.name))
        break
      } catch let error as CallError where error.status.code == .notFound {
        break
      } catch {
        guard System.now < last else { throw error }
        try await Task.sleep(for: .milliseconds(100))
      }
    }
    try lab.removeMember(index)
  }

  func transfer(_ client: LabClient) async throws {
    mark(.fault, "transfer")
    let answer: TransferLeadershipResponse = try await client.write(
      Methods.ClusterService.transferLeadership, TransferLeadershipRequest())
    transfers += 1
    mark(.note, "\(answer.leader) is the leader after the transfer")
  }

  /// Repeats the transfer until the node is the leader, because a node that has just returned may
  /// have to catch up first.
  private func lead(_ index: Int, _ text: String, _ client: LabClient) async throws {
    guard let lab else { return }
    let name = lab.nodes[index].name
    mark(.fault, text)
    let last = System.now + .seconds(10)
    while await watch?.leader != name {
      do {
        let _: TransferLeadershipResponse = try await client.write(
          Methods.ClusterService.transferLeadership, TransferLeadershipRequest(member: name))
        transfers += 1
      } catch { guard System.now < last else { throw error } }
      // The leader is polled, so a change becomes visible slightly later.
      let seen = System.now + .seconds(1)
      while System.now < seen, await watch?.leader != name {
        try await Task.sleep(for: .milliseconds(5))
      }
      guard System.now < last else {
        throw LabError(.unavailable, "\(name) did not become the leader within 10 s")
      }
    }
  }
}
