import Files
import GRPC
import Journal
import Logging
import Messages
import NIOCore
import NIOPosix
import Raft
import Replica
import StateMachine
import Storage
import Units

/// The state of the snapshots that are being created, sent, received and installed.
struct SnapshotTransfers {
  struct Checkpoint {
    var directory: String
    var manifest: SnapshotManifest?
    /// Set only if the checkpoint is a backup.
    var header: BackupHeader?
    /// Whether the replica no longer needs the checkpoint. Its files are removed when the last
    /// stream ends.
    var isDropped = false
    var streams = 0
  }

  struct Received {
    var directory: String
    var manifest: SnapshotManifest
  }

  var checkpoints: [CheckpointID: Checkpoint] = [:]
  var senders: [NodeID: SnapshotSender] = [:]
  /// The newest incoming stream.
  var receiver: SnapshotReceiver?
  /// When the last incoming stream ended.
  var lastReceiveEnd = Monotonic.zero
  var received: [ReceivedSnapshotID: Received] = [:]
  var lastReceived: UInt64 = 0
  /// The snapshot being installed: its position, and the state loaded from it.
  var installing: (LogPosition, StateMachine)?
  /// True from the replica's request to install a snapshot until the installation is complete.
  var isInstalling = false
  /// Whether the files of interrupted streams have been removed.
  var isCleanedUp = false
  var backups = BackupSessions()
  /// Checkpoints that are made for a comparison, with the log entries they belong to.
  var contentChecks: [CheckpointID: (index: LogIndex, directory: String)] = [:]
}

extension Node {
  func makeCheckpoint(_ id: CheckpointID, _ meta: SnapshotMeta) {
    guard let dataDirectory else { return }
    let position = LogPosition(term: meta.position.term, index: meta.position.index)
    var directory = dataDirectory.outgoingDirectory(at: position)
    if id.isOwn { directory += "-backup-\(id.number)" }
    let digest = replicaBox?.read { $0.machine.digest } ?? .zero
    precondition(
      replicaBox?.applied == position.index,
      "the checkpoint at \(position) does not match the applied state")
    let manifest = SnapshotManifest(
      position: position, configurationIndex: meta.configuration.index,
      configuration: meta.configuration.configuration.encoded(), digest: digest, files: [])
    snapshots.checkpoints[id] = SnapshotTransfers.Checkpoint(
      directory: directory, manifest: nil, header: id.isOwn ? backupHeader(manifest) : nil)
    disk?.checkpoint(id, into: directory, manifest)
  }

  func checkpointMade(_ id: CheckpointID, _ result: Result<SnapshotManifest, StorageError>) {
    disk?.stateHasRoom()
    switch result {
    case .success(let manifest):
      if hashContents(id) { return }
      snapshots.checkpoints[id]?.manifest = manifest
      if id.isOwn { return backupMade(id) }
      step(.checkpointMade(id, isMade: true))
    case .failure(let error):
      logger.error("cannot create a checkpoint of the state", metadata: ["why": "\(error)"])
      if let check = snapshots.contentChecks.removeValue(forKey: id) {
        return step(.contents(check.index, nil))
      }
      snapshots.checkpoints[id] = nil
      if id.isOwn { return backupFailed(id, "\(error)") }
      step(.checkpointMade(id, isMade: false))
    }
  }

  func sendSnapshot(_ id: CheckpointID, to peer: NodeID, term: Term, _ meta: SnapshotMeta) {
    guard snapshots.senders[peer] == nil else { return }
    guard let checkpoint = snapshots.checkpoints[id], let manifest = checkpoint.manifest,
      let link = peers.link(peer), link.isPeerSupported,
      let reader = try? SnapshotReader(directory: checkpoint.directory)
    else { return step(.snapshotSent(to: peer, nil)) }
    snapshots.checkpoints[id]?.streams += 1
    logger.info(
      "sending snapshot",
      metadata: [
        "to": "\(name(of: peer))", "position": "\(meta.position)",
        "size": "\(ByteCount(manifest.totalSize))",
      ])
    let header = SnapshotHeader(
      from: self.id, to: peer, term: term, manifest: manifest,
      machineVersion: machineVersion)
    let sender = SnapshotSender(
      reader, header, rate: options.limits.snapshotRate, pool: pool, loop: turn.eventLoop,
      passes: { [weak self] in self?.passes(.snapshotSend) ?? false }
    ) { [weak self] refusal in
      guard let self else { return }
      snapshots.senders[peer] = nil
      snapshots.checkpoints[id]?.streams -= 1
      removeIfDropped(id)
      if let refusal {
        logger.warning(
          "cannot send snapshot", metadata: ["to": "\(name(of: peer))", "why": "\(refusal)"])
      } else {
        logger.info("snapshot sent", metadata: ["to": "\(name(of: peer))"])
      }
      step(.snapshotSent(to: peer, refusal == nil ? meta.position : nil))
    }
    snapshots.senders[peer] = sender
    let handshake = Handshake(
      cluster: cluster, from: self.id, incarnation: incarnation, to: peer,
      address: address.description, versions: options.versions)
    sender.start(over: link.connectionForCalls(), metadata: handshake.metadata)
  }

  /// Tells the replica how much log it may keep, and ends the transfers for which it keeps none. Their
  /// checkpoints occupy space too. The next transfer reuses the files that have arrived.
  func superviseTransfers() {
    let wanted = replicaBox?.read { $0.catchingUp } ?? []
    for (peer, sender) in snapshots.senders where !wanted.contains(peer) {
      sender.cancel(
        isLeading
          ? "the member is not responding or was removed, or the log has grown too large meanwhile"
          : "this node is no longer the leader")
    }
    guard !wanted.isEmpty else { return }
    let (free, low) = (maintenance.gauge.free.rawValue, maintenance.gauge.thresholds.low.rawValue)
    step(.spareSpace(max(ByteCount(free - min(free, low)), options.limits.logSegment)))
  }

  func dropCheckpoint(_ id: CheckpointID) {
    snapshots.checkpoints[id]?.isDropped = true
    removeIfDropped(id)
  }

  func removeIfDropped(_ id: CheckpointID) {
    guard let checkpoint = snapshots.checkpoints[id], checkpoint.isDropped,
      checkpoint.streams == 0
    else { return }
    snapshots.checkpoints[id] = nil
    remove(checkpoint.directory, checkpoint.manifest)
  }

  private func remove(_ directory: String, _ manifest: SnapshotManifest?) {
    let names = (manifest?.files.map(\.name) ?? []) + ["snapshot"]
    pool.submit { _ in Files.remove(names, in: directory) }
  }

  // MARK: Receiving

  func acceptSnapshot(_ call: ServerCall) {
    let handshake: Handshake
    switch checkHandshake(call) {
    case .failure(let failure): return call.fail(Status(failure))
    case .success(let checked): handshake = checked
    }
    guard let dataDirectory else { return call.fail(Status(Failure.notJoined)) }
    // A new stream continues with the files of the previous one. It must not touch files that are
    // being installed.
    guard snapshots.received.isEmpty, !snapshots.isInstalling else {
      return call.fail(
        Status(
          Failure(
            .unavailable, .notReady, "\(options.name) is already installing another snapshot",
            retryAfter: .milliseconds(200))))
    }
    call.sendMetadata(Metadata())
    call.widenWindow()
    // The newest stream replaces an older one, which a broken connection or another leader left
    // behind.
    snapshots.receiver?.cancel()
    snapshots.isCleanedUp = false
    let receiver = SnapshotReceiver(
      call, from: handshake.from, pool: pool, loop: turn.eventLoop,
      directory: { dataDirectory.incomingDirectory(at: $0) },
      rejection: { [weak self] in self?.rejection(of: $0) },
      onFailure: { [weak self] in self?.stopOnDiskError($0) }
    ) { [weak self] receiver, header in
      guard let self else { return }
      if snapshots.receiver === receiver { snapshots.receiver = nil }
      snapshots.lastReceiveEnd = turn.now
      if let why = receiver.refusal {
        logger.warning(
          "snapshot rejected",
          metadata: ["from": "\(name(of: handshake.from))", "why": "\(why)"])
      }
      if let header { snapshotReceived(header, from: handshake.from, into: dataDirectory) }
    }
    snapshots.receiver = receiver
  }

  /// How long the files of an interrupted stream are kept, so that the next one can resume.
  static let snapshotResumeTimeout = TimeSpan.seconds(600)

  /// Removes the files of interrupted streams. Called every few seconds.
  func removeInterruptedSnapshots() {
    guard let dataDirectory, snapshots.receiver == nil, snapshots.received.isEmpty,
      !snapshots.isInstalling, !snapshots.isCleanedUp,
      turn.now - max(started, snapshots.lastReceiveEnd) > Node.snapshotResumeTimeout
    else { return }
    snapshots.isCleanedUp = true
    pool.submit { _ in dataDirectory.removeIncoming() }
  }

  private func snapshotReceived(
    _ header: SnapshotHeader, from: NodeID, into dataDirectory: SynchronizedDirectory
  ) {
    let manifest = header.manifest
    guard let configuration = Configuration(decoding: manifest.configuration) else {
      return logger.error(
        "received a snapshot with a malformed list of members",
        metadata: ["from": "\(name(of: from))"])
    }
    snapshots.lastReceived += 1
    let id = ReceivedSnapshotID(snapshots.lastReceived)
    snapshots.received[id] = SnapshotTransfers.Received(
      directory: dataDirectory.incomingDirectory(at: manifest.position), manifest: manifest)
    let meta = SnapshotMeta(
      position: LogPosition(term: manifest.position.term, index: manifest.position.index),
      configuration: PlacedConfiguration(
        index: manifest.configurationIndex, configuration: configuration))
    logger.info(
      "snapshot received", metadata: ["from": "\(name(of: from))", "position": "\(meta.position)"])
    step(.snapshotReceived(id, meta, from: from, term: header.term))
  }

  func dropSnapshot(_ id: ReceivedSnapshotID) {
    guard let received = snapshots.received.removeValue(forKey: id) else { return }
    remove(received.directory, received.manifest)
  }

  // MARK: Installing

  /// Installs a received snapshot. A thread that may block closes the old store, moves the snapshot
  /// into its place, and opens and loads it. The log is then reset to start after the snapshot. A
  /// crash at any point leaves either the old state or the snapshot installed (`RecoveredLog.fit`).
  func install(_ id: ReceivedSnapshotID, _ meta: SnapshotMeta, keepsLog: Bool) {
    guard let received = snapshots.received.removeValue(forKey: id), let dataDirectory else {
      return
    }
    let position = LogPosition(term: meta.position.term, index: meta.position.index)
    replaceState(digest: received.manifest.digest) { () throws(NodeEnd) in
      try dataDirectory.install(snapshotAt: position)
    } then: { [self] machine in
      snapshots.installing = (meta.position, machine)
      if keepsLog {
        disk?.compactLog(under: meta.position)
      } else {
        disk?.resetLog(to: meta.position, meta.configuration)
      }
    }
  }

  /// Closes the store, and opens the one whose directory `activate` returns.
  ///
  /// - Parameter digest: the digest that the new state must have, or zero for any.
  func replaceState(
    digest: Hash128, _ activate: @escaping @Sendable () throws(NodeEnd) -> String,
    then done: @escaping (StateMachine) -> Void
  ) {
    guard let disk, let dataDirectory else { return }
    let old = disk.releaseState()
    // The operations of pending backups were lost with the old state's threads.
    failBackups("this node is installing a snapshot; try again")
    let inbox = disk.inbox
    let options = options
    snapshots.isInstalling = true
    if maintenance.reclaiming.isInProgress { maintenance.reclaiming.isStopped = true }
    pool.runIfActive(eventLoop: turn.eventLoop) {
      Result<OpenState, NodeEnd> { () throws(NodeEnd) in
        old.stop()
        // The replica has discarded its idempotency keys, whose memory this thread cannot reuse.
        FreedMemory.returnToKernel()
        let directory = try activate()
        dataDirectory.removeIncoming()
        let state = try OpenState(directory: directory, inbox: inbox, options: options)
        guard digest == .zero || state.machine.digest == digest else {
          throw NodeEnd(
            .data,
            """
            this node is stopping because its copy of the cluster's state differs from the sender's: \
            the snapshot at \(state.machine.index) does not match its digest (the sender reported \
            \(digest), but the loaded state has \(state.machine.digest))
            """)
        }
        return state
      }
    }.assumeIsolated().whenComplete { [weak self, pool] result in
      guard let self, end == nil else {
        if case .success(.success(let state)) = result { pool.submit { _ in state.threads.stop() } }
        return
      }
      switch result {
      case .success(.success(let state)):
        guard passes(.installLoaded) else { return }
        self.disk?.replaceState(with: state.threads)
        done(state.machine)
      case .success(.failure(let why)): finish(why)
      case .failure: break
      }
    }
  }

  func logReset(_ position: LogPosition) {
    guard let (installed, machine) = snapshots.installing, installed == position else { return }
    snapshots.installing = nil
    logger.info("snapshot installed", metadata: ["position": "\(position)"])
    stateReplaced(.snapshotInstalled(position, machine))
  }

  func stateReplaced(_ input: ReplicaInput) {
    snapshots.isInstalling = false
    step(input)
    turn.atEnd { [weak self] in self?.notifyStateReplaced() }
  }
}
