import Queries
import Raft
import Replica
import StateMachine
import Units

/// Adds, wipes, replaces and removes nodes.
extension Simulation {
  private func nextCallID(for operatorCall: OperatorCall, at index: Int) -> CallID {
    nextCall += 1
    let call = CallID(nextCall)
    nodes[index].operatorCalls[call] = operatorCall
    return call
  }

  // MARK: Names

  /// Registers the names of the initial nodes with the leader, so that a wiped node can replace its
  /// former self.
  func recordMembers() {
    let members = nodes[leader ?? 0].replicaBox?.read { $0.machine.allMembers } ?? []
    let unnamed = nodes.indices.filter { index in
      let id = nodes[index].id
      return id != NodeID(0) && !members.contains { $0.node == id }
    }
    guard let leader, !unnamed.isEmpty else {
      if leader == nil || !unnamed.isEmpty {
        queue.add(.recordMembers, at: now + .milliseconds(200))
      }
      return
    }
    for index in unnamed {
      let record = MemberRecord(
        node: nodes[index].id, name: nodes[index].name, address: address(index))
      let call = nextCallID(for: .record(nodeIndex: index), at: leader)
      step(
        leader,
        .command(call, Command(CommandHeader(.setMember), body: MemberCommand(record).encoded())))
    }
    queue.add(.recordMembers, at: now + .milliseconds(500))
  }

  private func address(_ index: Int) -> String { "n\(index + 1):1" }

  // MARK: Joining

  /// Adds a machine with an empty directory.
  func add() {
    let number = nodes.count + 1
    let node = SimulatedNode(
      id: NodeID(0), incarnation: drawIncarnation(), name: "node\(number)",
      disk: newDisk())
    node.isJoining = true
    if hasMixedBuilds { node.build = SimulatedNode.newestBuild }
    addMachine(node)
    boot(nodes.count - 1)
  }

  /// Adds a machine that has an empty directory but already has an ID.
  func add(_ id: NodeID, _ incarnation: Incarnation) {
    addMachine(
      SimulatedNode(
        id: id, incarnation: incarnation, name: "node\(id.rawValue)",
        disk: newDisk()))
    boot(nodes.count - 1)
  }

  func newDisk() -> SimulatedDisk {
    SimulatedDisk(mix, options.mutations.disk, seed: random.disk.next())
  }

  private func drawIncarnation() -> Incarnation {
    nextIncarnation += 1
    return Incarnation(1_000 + nextIncarnation)
  }

  /// Sends a join request, and repeats it until it is answered, whichever node is the leader.
  func askToJoin(_ index: Int) {
    guard nodes[index].isRunning, nodes[index].isJoining else { return }
    queue.add(
      .join(index, generation: nodes[index].generation),
      at: now + .milliseconds(Int64(random.processes.draw(50...300))))
    let target = leader ?? Int(random.processes.below(UInt64(nodes.count)))
    guard target != index, nodes[target].replicaBox != nil,
      !network.isBlocked(index, target), !network.isBlocked(target, index)
    else { return }
    let operatorCall = OperatorCall.join(nodeIndex: index, incarnation: nodes[index].incarnation)
    let call = nextCallID(for: operatorCall, at: target)
    step(
      target,
      .join(
        call,
        NodeJoinRequest(
          name: nodes[index].name, incarnation: nodes[index].incarnation,
          address: address(index), isProved: true, knownVersion: nodes[index].build)))
  }

  func joined(_ node: NodeID, by operatorCall: OperatorCall) {
    guard case .join(let index, let incarnation) = operatorCall, nodes[index].isJoining,
      nodes[index].incarnation == incarnation, nodes[index].isRunning
    else { return }
    report.note("\(nodes[index].name) joins as \(node)", now)
    nodes[index].isJoining = false
    nodes[index].id = node
    nodes[index].isRunning = false
    boot(index)
  }

  func receive(_ answer: CallAnswer, of operatorCall: OperatorCall) {
    switch operatorCall {
    case .remove(let index):
      changeIsUnderWay = false
      if case .success = answer { report.note("\(nodes[index].id) is removed", now) }
    case .replace(let old):
      changeIsUnderWay = false
      guard case .success = answer else { return }
      report.note("\(nodes[old].id) will be replaced by \(newcomerName)", now)
      // Start the new node after a delay, because the leader has more to do in the same turn.
      queue.add(.newcomer, at: now + .milliseconds(Int64(random.processes.draw(1...500))))
    case .join, .record: break
    }
  }

  // MARK: Wiping

  /// Deletes a machine's directory. The node restarts empty, with a new incarnation, and asks to
  /// join. The oracle keeps the old log, because the entries that it acknowledged still count.
  func wipe(_ index: Int) {
    if nodes[index].isRunning { kill(index) }
    report.note("\(nodes[index].id) is wiped", now)
    oracle.archive(nodes[index])
    nodes[index].lostDataAt = oracle.commit
    nodes[index].disk = newDisk()
    if !options.mutations.disk.contains(.keepsIncarnation) {
      nodes[index].incarnation = drawIncarnation()
      nodes[index].id = NodeID(0)
      nodes[index].isJoining = true
    }
    boot(index)
  }

  // MARK: Sound nodes

  /// The configuration of the newest leader, if it is committed and not joint.
  private var stableConfiguration: Configuration? {
    let leaders = nodes.compactMap(\.replicaBox).filter { $0.isReady }
    guard
      let leader = leaders.max(by: {
        $0.summary.term < $1.summary.term
      })
    else { return nil }
    let placed = leader.read { $0.raft.configuration }
    guard placed.index <= leader.summary.commit, !placed.configuration.isJoint else {
      return nil
    }
    return placed.configuration
  }

  /// Whether the cluster can lose this node's disk and recover on its own. The sound voters (those
  /// that have lost no data) must still be a majority of the configuration without this node.
  func canLoseDisk(_ index: Int) -> Bool {
    guard let configuration = stableConfiguration, configuration.learners.isEmpty, !changeIsUnderWay
    else {
      return false
    }
    markRecovered(configuration)
    let sound = configuration.voters.count { voter in
      nodes.indices.contains {
        $0 != index && nodes[$0].id == voter.id && nodes[$0].incarnation == voter.incarnation
          && nodes[$0].lostDataAt == nil
      }
    }
    return sound > configuration.voters.count / 2
  }

  /// Whether every voter is sound, meaning that it has lost no data or has recovered from the loss.
  var isSound: Bool {
    guard let configuration = stableConfiguration, configuration.learners.isEmpty else {
      return false
    }
    markRecovered(configuration)
    return configuration.voters.allSatisfy { voter in
      nodes.contains {
        $0.id == voter.id && $0.incarnation == voter.incarnation && $0.lostDataAt == nil
      }
    }
  }

  /// Marks nodes as sound if they are voters again and have everything that was committed when they
  /// lost data.
  private func markRecovered(_ configuration: Configuration) {
    for index in nodes.indices {
      guard let since = nodes[index].lostDataAt else { continue }
      let isVoter = configuration.voters.contains {
        $0.id == nodes[index].id && $0.incarnation == nodes[index].incarnation
      }
      if isVoter, nodes[index].disk.log.damaged.isEmpty,
        nodes[index].disk.log.acknowledged.last.index >= since
      {
        nodes[index].lostDataAt = nil
      }
    }
  }

  // MARK: Removing and replacing

  func removeMember() {
    guard !changeIsUnderWay, isSound, let leader, let configuration = stableConfiguration,
      configuration.voters.count > 3, let member = random.faults.pick(configuration.voters),
      let index = index(of: member.id)
    else { return }
    changeIsUnderWay = true
    let call = nextCallID(for: .remove(nodeIndex: index), at: leader)
    report.count(.removeMember)
    report.note("an operator removes \(member.id)", now)
    step(leader, .changeMembers(call, .remove(member.id)))
    queue.add(.changeTimeout, at: now + .seconds(4))
  }

  static let maxMachines = 9
  /// The name of the next machine.
  private var newcomerName: String { "node\(nodes.count + 1)" }

  /// Replaces a member as `ReplaceMember` does: the new node is announced and then
  /// starts.
  func replaceMember() {
    guard !changeIsUnderWay, isSound, nodes.count < Simulation.maxMachines, let leader,
      let configuration = stableConfiguration, configuration.voters.count >= 3,
      let member = random.faults.pick(configuration.voters), let index = index(of: member.id),
      index != leader
    else { return }
    report.count(.replaceMember)
    report.note("an operator replaces \(member.id) with \(newcomerName)", now)
    changeIsUnderWay = true
    if random.faults.happens(500), nodes[index].isRunning {
      kill(index)
      nodes[index].downUntil = now + .seconds(4)
    }
    let call = nextCallID(for: .replace(index), at: leader)
    step(
      leader,
      .changeMembers(
        call,
        MembershipChange(
          .replace(
            old: member.id,
            newcomer: MembershipChange.Announcement(
              name: newcomerName, address: address(nodes.count))))))
    queue.add(.changeTimeout, at: now + .seconds(4))
  }

  /// Stops a node's process, so that it restarts with the other build.
  func changeBuild(_ index: Int) {
    guard !nodes[index].isRetired else { return }
    report.count(.upgrade)
    if nodes[index].isRunning { kill(index) }
    let isNewest = nodes[index].build == SimulatedNode.newestBuild
    nodes[index].isDowngraded = isNewest
    nodes[index].build = SimulatedNode.newestBuild - (isNewest ? 1 : 0)
    report.note(
      "\(nodes[index].name) restarts with a build for machine version \(nodes[index].build)", now)
  }

  /// Shuts down nodes that are no longer in the configuration.
  func retire() {
    guard let configuration = stableConfiguration else { return }
    for index in nodes.indices where !nodes[index].isJoining && !nodes[index].isRetired {
      if configuration.member(nodes[index].id) == nil {
        if nodes[index].isRunning { kill(index) }
        nodes[index].isRetired = true
        nodes[index].lostDataAt = nil
        report.note("\(nodes[index].id) is retired", now)
      }
    }
  }
}
