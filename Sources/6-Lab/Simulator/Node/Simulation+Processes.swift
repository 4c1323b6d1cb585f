import Journal
import Raft
import Replica
import StateMachine
import Units

/// Starts and ends the processes of nodes.
extension Simulation {
  /// Creates all nodes of the first configuration, with the same founding entry on their disks.
  func createFirstNodes() {
    let members = (1...mix.nodes).map {
      Member(id: NodeID(UInt64($0)), incarnation: Incarnation(UInt64($0)), address: "n\($0):1")
    }
    let configuration = Configuration(voters: members)
    var founding = RestoredState.founding(members[0])
    founding.entries[0].size = UInt32(configuration.encoded().count)
    founding.configurations = [
      PlacedConfiguration(index: LogIndex(1), configuration: configuration)
    ]
    let earlier = mix.rate(.earlierData) > 0 ? earlierLog(of: members) : []
    for member in members {
      var disk = newDisk()
      let tail = writeEarlierStore(earlier, founding, to: &disk.store)
      disk.writeFoundingLog(founding, followedBy: tail)
      addMachine(
        SimulatedNode(
          id: member.id, incarnation: member.incarnation, name: "node\(member.id.rawValue)",
          disk: disk))
    }
    if mix.rate(.wrongClocks) > 0 { misadjustClocks() }
    for position in nodes.indices { boot(position) }
    queue.add(.injectFaults, at: now + .milliseconds(800))
    if mix.recordsMembers { queue.add(.recordMembers, at: now + .milliseconds(400)) }
  }

  func addMachine(_ node: SimulatedNode) {
    precondition(nodes.count < Network.maximum, "cannot simulate more than \(nodes.count) machines")
    nodes.append(node)
    let index = nodes.count - 1
    nodes[index].clock.skew = .milliseconds(Int64(random.processes.draw(0...100)))
    if random.processes.happens(mix.rate(.skew)) {
      report.count(.skew)
      nodes[index].clock.skew = .milliseconds(Int64(random.processes.draw(0...1_500)) - 750)
    }
    if random.processes.happens(mix.rate(.drift)) {
      report.count(.drift)
      nodes[index].clock.setDrift(Int64(random.processes.draw(0...20_000)) - 10_000, at: now)
    }
    if mix.skews.indices.contains(index) { nodes[index].clock.skew = mix.skews[index] }
  }

  /// Starts a process, which opens its disk and then runs a replica.
  func boot(_ index: Int) {
    precondition(!nodes[index].isRunning, "\(nodes[index].name) is already running")
    nodes[index].generation += 1
    nodes[index].isRunning = true
    nodes[index].alarm = nil
    nodes[index].wakesAt = .distantFuture
    nodes[index].logIsBusy = true
    nodes[index].turnIsOpen = false
    nodes[index].syncFails = false
    nodes[index].installing = nil
    nodes[index].lateStore = nil
    nodes[index].storeGeneration += 1
    nodes[index].stateFree = now
    nodes[index].knownBuilds = [:]
    report.statistics.restarts += 1
    guard !nodes[index].isJoining else { return askToJoin(index) }
    do {
      let (found, machine) = try nodes[index].disk.open(knows: nodes[index].build)
      switch found {
      case .unreadable(let damage): wipeUnreadable(index, "\(damage)")
      case .readable(let recovered): opened(index, recovered, machine)
      }
    } catch {
      guard nodes[index].isDowngraded, oracle.version > nodes[index].build else {
        return fail("\(nodes[index].id) cannot read its store: \(error)")
      }
      report.note("\(nodes[index].id) cannot start with the older build: \(error)", now)
      nodes[index].isRunning = false
      nodes[index].build = SimulatedNode.newestBuild
      boot(index)
    }
  }

  private func opened(_ index: Int, _ recovered: RecoveredLog, _ machine: StateMachine) {
    report.note(
      """
      \(nodes[index].id) starts with its log at \(recovered.last) and its state at \
      \(machine.index)
      """, now)
    oracle.checkRecovery(recovered, applied: machine, nodes[index])
    nodes[index].opening = (recovered, machine)
    // The steps that make the recovered log durable come first.
    queue.add(.pump(index, generation: nodes[index].generation), at: now)
  }

  func pump(_ index: Int) {
    nodes[index].logIsBusy = false
    wakeLog(index)
  }

  /// Starts the replica once the log is open.
  func start(_ index: Int) {
    guard let (recovered, machine) = nodes[index].opening else { return }
    nodes[index].opening = nil
    nodes[index].disk.log.adopt(recovered)
    guard let restored = nodes[index].disk.restore(recovered, applied: machine.index) else {
      return wipeUnreadable(index, "a configuration in its log cannot be read")
    }
    var replica = Replica(
      identity: ReplicaIdentity(node: nodes[index].id, incarnation: nodes[index].incarnation),
      limits: mix.limits, restored: restored,
      damaged: nodes[index].disk.checksums(of: restored.damaged), machine: machine,
      seed: random.processes.next())
    if !restored.damaged.isEmpty {
      report.note("\(nodes[index].id) is missing the bodies of entries \(restored.damaged)", now)
    }
    nodes[index].damagedEntries = restored.damaged
    enableMutations(options.mutations, in: &replica)
    nodes[index].summary = replica.summary
    nodes[index].replicaBox = ReplicaBox(replica)
    observer?(nodes[index].id, now, .start, replica.raft)
    if nodes[index].diskLevel > .normal { step(index, .disk(nodes[index].diskLevel)) }
    step(index, .timer)
  }

  /// Wipes a node whose log cannot be used. It must never return under its old identity with less
  /// than it acknowledged.
  private func wipeUnreadable(_ index: Int, _ why: String) {
    report.note("\(nodes[index].id) cannot continue: \(why)", now)
    if nodes[index].lostDataAt == nil {
      fail("\(nodes[index].id) cannot read a log that was not damaged: \(why)")
    }
    wipe(index)
  }

  // MARK: Death

  /// Ends the process, as kill -9, a failed assertion or a disk error would. What it wrote stays in
  /// the page cache.
  func kill(_ index: Int) {
    guard endProcess(index) else { return }
    nodes[index].disk.kill()
    let id = nodes[index].id
    for other in nodes.indices where other != index && random.network.happens(800) {
      queue.add(
        .input(at: other, generation: nodes[other].generation, .connectionLost(id)),
        at: now + .microseconds(Int64(random.network.draw(100...5_000))))
    }
  }

  /// Cuts the machine's power. No peer is notified.
  func losePower(_ index: Int) {
    if !endProcess(index) { report.note("\(nodes[index].name) loses power while it is down", now) }
    let torn = nodes[index].disk.losePower(torn: isHealed ? 0 : mix.rate(.tornSector))
    report.count(.tornSector, times: torn)
  }

  private func endProcess(_ index: Int) -> Bool {
    guard nodes[index].isRunning else { return false }
    // Check only occasionally, because the check takes as long as many steps.
    if random.disk.happens(200) { checkMemory(index) }
    report.note("\(nodes[index].id) dies", now)
    // The store may have flushed on its own just before.
    if random.disk.happens(400) { nodes[index].disk.store.flush() }
    nodes[index].isRunning = false
    nodes[index].replicaBox = nil
    observer?(nodes[index].id, now, .death, nil)
    nodes[index].opening = nil
    nodes[index].generation += 1
    let calls = nodes[index].calls.sorted { $0.key.rawValue < $1.key.rawValue }.map(\.value)
    nodes[index].calls = [:]
    nodes[index].operatorCalls = [:]
    processDied(index, calls)
    return true
  }
}
