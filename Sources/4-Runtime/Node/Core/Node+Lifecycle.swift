import Cron
import GRPC
import Journal
import Logging
import Messages
import NIOCore
import NIOPosix
import Queries
import Raft
import Replica
import StateMachine
import Storage
import Units

/// Starting, founding, joining and stopping a node.
extension Node {
  /// Called when the directory is open and the server listens. The node continues as a member,
  /// founds a cluster, or asks to join one.
  func begin(_ opened: OpenedDirectory) {
    dataDirectory = opened.dataDirectory
    incarnation = opened.identity.incarnation
    disk = Disk(
      log: opened.log, state: opened.state.threads, inbox: inbox, terms: opened.terms,
      configurations: StoredConfigurations(
        [opened.restored.baseConfiguration].filter { $0.index > .zero }
          + opened.restored.configurations))
    disk?.timers = metrics?.disk
    if case .truncatedTornTail(let truncation) = opened.decision {
      logger.notice(
        "truncated an incomplete write at the end of the log",
        metadata: ["segment": "\(truncation.segment)", "offset": "\(truncation.offset)"])
    }
    if let aside = opened.setAside {
      logger.error(
        "moved unreadable data aside",
        metadata: [
          "why": "\(aside.why)", "kept": "\(aside.path)",
          "what": aside.rebuildsState
            ? "the state will be rebuilt from the log"
            : "this node will rejoin the cluster with an empty data directory",
        ])
    }
    if let copy = opened.keptCopy {
      logger.notice(
        "found the data of an earlier release, which the leader will convert",
        metadata: ["kept": "\(copy)", "what": "delete this copy once the upgrade has succeeded"])
    }
    let identity = opened.identity
    if identity.node.rawValue != 0 {
      if let first = opened.restored.damaged.first {
        logger.warning(
          "found damaged log entries",
          metadata: [
            "first": "\(first)", "count": "\(opened.restored.damaged.count)",
            "what": """
            the entry headers are intact, so this node can still vote and will fetch the \
            entries from other members
            """,
          ])
      }
      return startReplica(
        identity.cluster, identity.node, opened.restored, opened.state.machine,
        damaged: opened.checksums)
    }
    let last = opened.restored.entries.last?.index ?? opened.restored.base.index
    if identity.isWiped {
      // A wiped node never founds a cluster, whatever its options say, because its cluster still
      // exists.
      join(asking: opened.knownAddresses, as: identity.cluster)
    } else if options.founds {
      if last > .zero { return foundCluster(isRepeated: true) }
      checkBeforeFounding { [unowned self] in foundCluster(isRepeated: false) }
    } else if last > .zero {
      finish(
        NodeEnd(
          .configuration,
          """
          founding a cluster in \(options.dataDirectory) was interrupted: start the node again \
          with --found to finish, or use an empty directory to join an existing cluster
          """))
    } else if options.join.isEmpty {
      finish(.nothingToJoin(options.dataDirectory))
    } else {
      join(asking: options.join, as: .none)
    }
  }

  private func startReplica(
    _ cluster: ClusterID, _ node: NodeID, _ restored: RestoredState, _ machine: StateMachine,
    damaged: [UInt32] = []
  ) {
    self.cluster = cluster
    id = node
    var generator = SystemRandomNumberGenerator()
    replicaBox = ReplicaBox(
      Replica(
        identity: ReplicaIdentity(node: node, incarnation: incarnation),
        limits: options.replica, restored: restored, damaged: damaged, machine: machine,
        seed: generator.next()))
    if metrics != nil { replicaBox?.read { $0.reportAuthoredEntries() } }
    let bound = NIOLoopBound(self, eventLoop: turn.eventLoop)
    replicaBox?.onProgress = { bound.value.repeatHeartbeats() }
    logger.info(
      "running as a cluster member",
      metadata: [
        "cluster": "\(cluster)", "node": "\(node)", "address": "\(address)",
        "applied": "\(machine.index)",
        "last": "\(restored.entries.last?.index ?? restored.base.index)",
      ])
    updateAccess()
    watchAccess()
    watchProgress()
    peers.pulses.logHangs(to: logger)
    step(.timer)
    notifyListeners()
    // The replica has not reported its members yet.
    checkMembership(
      among: (restored.configurations.last ?? restored.baseConfiguration).configuration)
    watchMembership()
  }

  // MARK: Founding

  /// Founds a cluster. The first entry of the log is durable before the identity is written. After
  /// a crash in between, `--found` completes the founding.
  private func foundCluster(isRepeated: Bool) {
    if isRepeated { return completeFounding() }
    disk?.writeFirstEntries(of: .founding(founder))
  }

  private var founder: Member {
    Member(id: NodeID(1), incarnation: incarnation, address: address.description)
  }

  func completeFounding() {
    guard passes(.founded) else { return }
    var generator = SystemRandomNumberGenerator()
    let cluster = ClusterID(high: generator.next(), low: generator.next())
    storeIdentity(cluster, NodeID(1)) { [unowned self] in
      logger.notice("founded a new cluster", metadata: ["cluster": "\(cluster)"])
      startReplica(cluster, NodeID(1), .founding(founder), emptyMachine)
    }
  }

  private var emptyMachine: StateMachine {
    var machine = StateMachine()
    machine.knownVersion = options.machineVersion
    return machine
  }

  private func storeIdentity(
    _ cluster: ClusterID, _ node: NodeID, then: @escaping () -> Void
  ) {
    guard let dataDirectory else { return }
    pool.runIfActive(eventLoop: turn.eventLoop) {
      Result<Void, StorageError> { () throws(StorageError) in
        try dataDirectory.adopt(cluster: cluster, node: node)
      }
    }.assumeIsolated().whenComplete { [weak self] result in
      guard let self, end == nil else { return }
      switch result {
      case .success(.success): then()
      case .success(.failure(let error)): stopOnDiskError(error)
      case .failure: break
      }
    }
  }

  // MARK: Joining

  /// - Parameter cluster: the only cluster that the node may join, or `none` to join any.
  private func join(asking addresses: [Address], as cluster: ClusterID) {
    let request = Internal.JoinRequest(
      name: options.name, address: address.description, incarnation: incarnation.rawValue,
      clusterHigh: cluster.high, clusterLow: cluster.low, version: options.version,
      promote: true, machineVersion: UInt64(options.versions.machineVersion),
      protocol: options.versions.protocolVersion)
    let others = addresses.filter { $0 != address }
    guard !others.isEmpty else {
      return finish(
        NodeEnd(
          .configuration,
          """
          --join lists only this node's own address (\(address)): list the other members, or \
          use --found to create a new cluster
          """
        ))
    }
    let joinAttempt = JoinAttempt(
      request, asking: others, security: security(toward: nil), turn: turn, logger: logger
    ) { [unowned self] response in
      membership.joinAttempt = nil
      let cluster = ClusterID(high: response.clusterHigh, low: response.clusterLow)
      let node = NodeID(response.node)
      storePrivateKeys(of: response) { [unowned self] in
        storeIdentity(cluster, node) { [unowned self] in
          startReplica(cluster, node, RestoredState(), emptyMachine)
        }
      }
    }
    membership.joinAttempt = joinAttempt
    joinAttempt.start()
  }

  // MARK: The first leader

  /// Proposes the records that a new cluster needs, or those still missing after an interrupted
  /// founding.
  func proposeInitialRecords() {
    guard let replicaBox else { return }
    if !replicaBox.read({ $0.machine.allMembers }).contains(where: { $0.node == id }) {
      let record = MemberRecord(
        node: id, name: options.name, address: address.description, incarnation: incarnation)
      propose(Command(CommandHeader(.setMember), body: MemberCommand(record).encoded()))
    }
    guard replicaBox.read({ $0.machine.zones.hash }) == .zero else { return }
    let directory = options.zoneDirectory
    pool.runIfActive(eventLoop: turn.eventLoop) { ZoneFiles.bundle(directory) }
      .assumeIsolated().whenComplete { [weak self] result in
        guard let self, end == nil, case .success(let bundle) = result else { return }
        switch bundle {
        case .success(let bundle):
          logger.info(
            "loaded time zones",
            metadata: ["release": "\(bundle.release)", "count": "\(bundle.names.count)"])
          propose(
            Command(
              CommandHeader(.setZones),
              body: ZonesCommand(bundle: bundle.encoded, replaces: .zero).encoded()))
        case .failure(let error):
          logger.error(
            "cannot load time zone data; schedules can only use UTC",
            metadata: ["why": "\(error.description)"])
        }
      }
  }

  private func propose(_ command: Command) {
    submit(command, for: nil) { [weak self] answer in
      if case .failure(let failure) = answer.result {
        self?.logger.warning(
          "cannot write the cluster's initial records yet", metadata: ["why": "\(failure.message)"])
      }
    }
  }

  // MARK: Shutdown

  /// Rejects new work and transfers leadership, then calls `completion`. Open calls continue.
  func beginShutdown(_ completion: @escaping () -> Void) {
    isStopping = true
    notifyListeners()
    guard isLeading, configuration.configuration.voters.count > 1 else { return completion() }
    var isOver = false
    let complete = {
      guard !isOver else { return }
      isOver = true
      completion()
    }
    transferLeadership(to: nil) { [weak self] answer in
      if case .failure(let failure) = answer.result, !isOver {
        self?.logger.warning(
          "cannot transfer leadership before shutting down", metadata: ["why": "\(failure.message)"]
        )
      }
      complete()
    }
    watchHandover({ isOver }, complete)
  }

  /// Stops waiting for the transfer if the other voters are shutting down too, since no majority is
  /// left to take over.
  private func watchHandover(_ isOver: @escaping () -> Bool, _ giveUp: @escaping () -> Void) {
    guard !isOver() else { return }
    let voters = configuration.configuration.voters
    let connected = voters.count { $0.id == id || peers.link($0.id)?.isConnected == true }
    guard end == nil, connected > voters.count / 2 else {
      logger.info("skipping the leadership transfer because no majority of the voters is connected")
      return giveUp()
    }
    turn.eventLoop.assumeIsolated().scheduleTask(in: .milliseconds(20)) { [weak self] in
      self?.watchHandover(isOver, giveUp)
    }
  }

  /// Ends the streams with the other nodes cleanly, so that they do not suspect a failure.
  func closePeerStreams() {
    pipeline.endPassedStreams(.shuttingDown)
    for (_, inbound) in peers.inbound.sorted(by: { $0.key < $1.key }) { inbound.call.finish() }
    peers.inbound = [:]
    for call in exchange(&peers.inboundPulses, with: [:]).values { call.finish() }
    // This node can no longer respond, so its pulses must not keep anyone waiting for it.
    peers.pulses.run { $0.disconnectAll() }
  }

  /// Writes all applied entries to the store, so that the next start has nothing to replay. A disk that
  /// hangs does not keep the node from stopping.
  func comeToRest(until deadline: Monotonic, _ completion: @escaping () -> Void) {
    guard end == nil, let replicaBox, turn.now < deadline else { return completion() }
    step(.stop)
    turn.eventLoop.assumeIsolated().scheduleTask(in: .milliseconds(2)) { [self] in
      replicaBox.read({ $0.isAtRest }) ? completion() : comeToRest(until: deadline, completion)
    }
  }

  /// Stops all activity on the event loop. Returns the disk threads, which write their queued
  /// operations when they are stopped.
  func shutDown() -> (LogWriter, StateThreads)? {
    membership.joinAttempt?.cancel()
    membership.joinAttempt = nil
    alarm.cancel()
    peers.closeAll()
    failOpenCalls(.shuttingDown)
    if end == nil { end = NodeEnd(.ok, "stopped") }
    isStopping = true
    guard let disk else { return nil }
    self.disk = nil
    return (disk.log, disk.stateThreads)
  }
}

extension NodeEnd {
  static func nothingToJoin(_ directory: String) -> NodeEnd {
    NodeEnd(
      .configuration,
      """
      \(directory) contains no node data: use --join with the addresses of an existing cluster, \
      or --found to create a new cluster
      """)
  }
}
