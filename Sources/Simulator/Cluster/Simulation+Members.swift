import Journal
import Raft
import Replica
import StateMachine
import Units

/// Adds, wipes, replaces and removes nodes.
extension Simulation {
  private func nextCallID(for operatorCall: OperatorCall, at place: Int) -> CallID {
    nextCall += 1
    let call = CallID(nextCall)
    nodes[place].operatorCalls[call] = operatorCall
    return call
  }

  // MARK: Names

  /// Registers the names of the first nodes with the leader, so that a wiped node can take its own
  /// place again.
  func recordMembers() {
    let members = nodes[leader ?? 0].replicaBox?.read { $0.machine.allMembers } ?? []
    let unnamed = nodes.indices.filter { place in
      let id = nodes[place].id
      return id != NodeID(0) && !members.contains { $0.node == id }
    }
    guard let leader, !unnamed.isEmpty else {
      if leader == nil || !unnamed.isEmpty {
        queue.add(.recordMembers, at: now + .milliseconds(200))
      }
      return
    }
    for place in unnamed {
      let record = MemberRecord(
        node: nodes[place].id, name: nodes[place].name, address: address(place))
      let call = nextCallID(for: .record(place: place), at: leader)
      step(
        leader,
        .command(call, Command(CommandHeader(.setMember), body: MemberCommand(record).encoded())))
    }
    queue.add(.recordMembers, at: now + .milliseconds(500))
  }

  private func address(_ place: Int) -> String { "n\(place + 1):1" }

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

  /// Adds a machine with an empty directory that already has an id.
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

  /// Asks to join, and repeats the request until it is answered, whichever node leads.
  func askToJoin(_ place: Int) {
    guard nodes[place].isRunning, nodes[place].isJoining else { return }
    queue.add(
      .join(place, generation: nodes[place].generation),
      at: now + .milliseconds(Int64(random.processes.draw(50...300))))
    let target = leader ?? Int(random.processes.below(UInt64(nodes.count)))
    guard target != place, nodes[target].replicaBox != nil,
      !network.isBlocked(place, target), !network.isBlocked(target, place)
    else { return }
    let operatorCall = OperatorCall.join(place: place, incarnation: nodes[place].incarnation)
    let call = nextCallID(for: operatorCall, at: target)
    step(
      target,
      .join(
        call,
        NodeJoinRequest(
          name: nodes[place].name, incarnation: nodes[place].incarnation,
          address: address(place), isProved: true, knownVersion: nodes[place].build)))
  }

  func joined(_ node: NodeID, by operatorCall: OperatorCall) {
    guard case .join(let place, let incarnation) = operatorCall, nodes[place].isJoining,
      nodes[place].incarnation == incarnation, nodes[place].isRunning
    else { return }
    report.note("\(nodes[place].name) is let in as \(node)", now)
    nodes[place].isJoining = false
    nodes[place].id = node
    nodes[place].isRunning = false
    boot(place)
  }

  func receive(_ answer: CallAnswer, of operatorCall: OperatorCall) {
    switch operatorCall {
    case .remove(let place):
      changeIsUnderWay = false
      if case .success = answer { report.note("\(nodes[place].id) is taken out", now) }
    case .replace(let old):
      changeIsUnderWay = false
      guard case .success = answer else { return }
      report.note("\(nodes[old].id) will be replaced by \(newcomerName)", now)
      // Not at once, because the leader has more to do in the same turn.
      queue.add(.newcomer, at: now + .milliseconds(Int64(random.processes.draw(1...500))))
    case .join, .record: break
    }
  }

  // MARK: Wiping

  /// Deletes a machine's directory: it restarts empty, under a new incarnation, and asks to join.
  /// The oracle keeps the old log, because what it acknowledged still counts.
  func wipe(_ place: Int) {
    if nodes[place].isRunning { kill(place) }
    report.note("\(nodes[place].id) is wiped", now)
    oracle.archive(nodes[place])
    nodes[place].lostDataAt = oracle.commit
    nodes[place].disk = newDisk()
    if !options.mutations.disk.contains(.keepsIncarnation) {
      nodes[place].incarnation = drawIncarnation()
      nodes[place].id = NodeID(0)
      nodes[place].isJoining = true
    }
    boot(place)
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

  /// Whether the cluster can lose this node's disk and recover by itself: without this node, the
  /// sound voters must still be a majority of the configuration.
  func canLoseDisk(_ place: Int) -> Bool {
    guard let configuration = stableConfiguration, configuration.learners.isEmpty, !changeIsUnderWay
    else {
      return false
    }
    markRecovered(configuration)
    let sound = configuration.voters.count { voter in
      nodes.indices.contains {
        $0 != place && nodes[$0].id == voter.id && nodes[$0].incarnation == voter.incarnation
          && nodes[$0].lostDataAt == nil
      }
    }
    return sound > configuration.voters.count / 2
  }

  /// Whether every voter is sound.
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

  /// Marks nodes as sound that are voters again and have everything that was committed when they
  /// lost data.
  private func markRecovered(_ configuration: Configuration) {
    for place in nodes.indices {
      guard let since = nodes[place].lostDataAt else { continue }
      let isVoter = configuration.voters.contains {
        $0.id == nodes[place].id && $0.incarnation == nodes[place].incarnation
      }
      if isVoter, nodes[place].disk.log.damaged.isEmpty,
        nodes[place].disk.log.acknowledged.last.index >= since
      {
        nodes[place].lostDataAt = nil
      }
    }
  }

  // MARK: Removing and replacing

  func removeMember() {
    guard !changeIsUnderWay, isSound, let leader, let configuration = stableConfiguration,
      configuration.voters.count > 3, let member = random.faults.pick(configuration.voters),
      let place = place(of: member.id)
    else { return }
    changeIsUnderWay = true
    let call = nextCallID(for: .remove(place: place), at: leader)
    report.count(.removeMember)
    report.note("\(member.id) is to be taken out", now)
    step(leader, .changeMembers(call, .remove(member.id)))
    queue.add(.changeTimeout, at: now + .seconds(4))
  }

  static let maxMachines = 9
  /// The name of the next machine.
  private var newcomerName: String { "node\(nodes.count + 1)" }

  /// Like `clusterctl member replace`: the new node is announced and then starts.
  func replaceMember() {
    guard !changeIsUnderWay, isSound, nodes.count < Simulation.maxMachines, let leader,
      let configuration = stableConfiguration, configuration.voters.count >= 3,
      let member = random.faults.pick(configuration.voters), let place = place(of: member.id),
      place != leader
    else { return }
    report.count(.replaceMember)
    report.note("\(member.id) is to be replaced by \(newcomerName)", now)
    changeIsUnderWay = true
    if random.faults.happens(500), nodes[place].isRunning {
      kill(place)
      nodes[place].downUntil = now + .seconds(4)
    }
    let call = nextCallID(for: .replace(place), at: leader)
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

  /// Stops the process; it starts again with the other build.
  func changeBuild(_ place: Int) {
    guard !nodes[place].isRetired else { return }
    report.count(.upgrade)
    if nodes[place].isRunning { kill(place) }
    let isNewest = nodes[place].build == SimulatedNode.newestBuild
    nodes[place].isDowngraded = isNewest
    nodes[place].build = SimulatedNode.newestBuild - (isNewest ? 1 : 0)
    report.note("\(nodes[place].name) is started with the build of \(nodes[place].build)", now)
  }

  /// Shuts down nodes that are no longer in the configuration.
  func retire() {
    guard let configuration = stableConfiguration else { return }
    for place in nodes.indices where !nodes[place].isJoining && !nodes[place].isRetired {
      if configuration.member(nodes[place].id) == nil {
        if nodes[place].isRunning { kill(place) }
        nodes[place].isRetired = true
        nodes[place].lostDataAt = nil
        report.note("\(nodes[place].id) is retired", now)
      }
    }
  }
}
