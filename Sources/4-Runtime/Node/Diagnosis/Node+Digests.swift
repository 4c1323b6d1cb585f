import Files
import GRPC
import Journal
import Logging
public import Messages
import NIOCore
import NIOPosix
import Raft
import Replica
import StateMachine
import Storage
public import Units

/// The result of comparing the states of all nodes.
public struct ConsistencyReport: Sendable {
  public struct NodeDigest: Sendable {
    public var node: NodeID
    public var name: String
    /// Nil if the node did not answer.
    public var digest: Hash128?
    public var contents: Hash128?
    public var isEqual: Bool
    /// Explains why the digest is missing or does not match.
    public var note: String
  }

  public var index: LogIndex
  /// Whether every member responded and all digests are equal.
  public var isConsistent: Bool
  public var nodes: [NodeDigest]
}

/// Compares the states of the nodes and handles differences.
extension Node {
  /// Appends a log entry at which every member compares its state with the others'. Call this on
  /// the leader. With `isFull`, the members also compare everything in their stores. A node that
  /// differs from the majority leaves the cluster.
  public func checkConsistency(
    isFull: Bool, for call: NodeCall,
    completion: @escaping (Result<ConsistencyReport, Failure>, LogPosition) -> Void
  ) {
    let header = header(.check, for: call)
    let command = Command(header, body: CheckCommand(isFull: isFull).encoded())
    submit(command, for: call) { [unowned self] answer in
      if case .failure(let failure) = answer.result {
        return completion(.failure(failure), answer.position)
      }
      let maximum = isFull ? TimeSpan.minutes(30) : .seconds(5)
      // Leaves time to report which members did not answer.
      let left = call.call.deadline - turn.now - .milliseconds(200)
      let until = turn.now + max(.milliseconds(50), min(left, maximum))
      gather(answer.position, isFull, until) { completion(.success($0), answer.position) }
    }
  }

  private func gather(
    _ position: LogPosition, _ isFull: Bool, _ until: Monotonic,
    _ completion: @escaping (ConsistencyReport) -> Void
  ) {
    let report = report(position.index, isFull)
    let isIncomplete = report.nodes.contains { member in
      (member.digest == nil || isFull && member.contents == nil)
        && (member.node == id || peers.link(member.node)?.isConnected == true)
    }
    guard isIncomplete, turn.now < until, end == nil else { return completion(report) }
    turn.eventLoop.assumeIsolated().scheduleTask(in: .milliseconds(10)) { [weak self] in
      self?.gather(position, isFull, until, completion)
    }
  }

  private func report(_ index: LogIndex, _ isFull: Bool) -> ConsistencyReport {
    let claims = replicaBox?.read { $0.claims(at: index) } ?? []
    let voters = configuration.configuration.voters
    func majority(_ kind: DigestClaim.Kind) -> Hash128? {
      let voterClaims = claims.filter { claim in
        claim.kind == kind && voters.contains { $0.id == claim.node }
      }
      return voterClaims.first { claim in
        voterClaims.count { $0.digest == claim.digest } > voters.count / 2
      }?.digest
    }
    let applied = majority(.applied)
    let contents = majority(.contents)
    var nodes: [ConsistencyReport.NodeDigest] = []
    for member in configuration.configuration.members {
      func claim(_ kind: DigestClaim.Kind) -> Hash128? {
        claims.first { $0.node == member.id && $0.kind == kind }?.digest
      }
      let isConnected = member.id == id || peers.link(member.id)?.isConnected == true
      let digest = claim(.applied)
      let ownContents = claim(.contents)
      let isEqual =
        applied != nil && digest == applied
        && (!isFull || contents != nil && ownContents == contents)
      let isMissing = digest == nil || isFull && ownContents == nil
      nodes.append(
        ConsistencyReport.NodeDigest(
          node: member.id, name: name(of: member.id), digest: digest, contents: ownContents,
          isEqual: isEqual,
          note: isEqual
            ? ""
            : !isConnected ? "cannot be reached" : isMissing ? "did not respond in time" : "differs"
        ))
    }
    return ConsistencyReport(
      index: index, isConsistent: nodes.allSatisfy(\.isEqual), nodes: nodes)
  }

  // MARK: Contents

  func startContentsCheck(_ index: LogIndex, _ meta: SnapshotMeta) {
    guard let dataDirectory else { return }
    snapshots.backups.lastCheckpoint += 1
    let id = CheckpointID.own(snapshots.backups.lastCheckpoint)
    let position = LogPosition(term: meta.position.term, index: meta.position.index)
    let directory = dataDirectory.outgoingDirectory(at: position) + "-check-\(id.number)"
    snapshots.contentChecks[id] = (index, directory)
    disk?.checkpoint(
      id, into: directory,
      SnapshotManifest(
        position: position, configurationIndex: meta.configuration.index,
        configuration: meta.configuration.configuration.encoded(), digest: .zero, files: []))
  }

  /// Starts hashing if the checkpoint was created for a comparison, and returns whether it was.
  func hashContents(_ id: CheckpointID) -> Bool {
    guard let check = snapshots.contentChecks[id] else { return false }
    disk?.hashContents(id, of: check.directory)
    return true
  }

  func contentsHashed(_ id: CheckpointID, _ result: Result<Hash128, StorageError>) {
    guard let check = snapshots.contentChecks.removeValue(forKey: id) else { return }
    pool.submit { _ in Files.removeAll(check.directory) }
    switch result {
    case .success(let hash):
      logger.info(
        "computed the store's digest for a consistency check",
        metadata: ["entry": "\(check.index)", "digest": "\(hash)"])
      step(.contents(check.index, hash))
    case .failure(let error) where error.code == .damaged: stopOnDiskError(error)
    case .failure(let error):
      logger.error("cannot read the store for a consistency check", metadata: ["why": "\(error)"])
      step(.contents(check.index, nil))
    }
  }

  // MARK: Divergence

  func leaveAsDiverged(_ divergence: Divergence) {
    let what = divergence.kind == .applied ? "state" : "store"
    leaveCluster(
      NodeEnd(
        .software,
        """
        \(options.name) (\(id)) is leaving the cluster because its \(what) has diverged: its \
        digest at entry \(divergence.index) is \(divergence.own), but a majority of the voters \
        has \(divergence.majority); keep its data for inspection. To join as a new member, \
        \(options.rejoinAdvice)
        """))
  }

  func logDispute(_ index: LogIndex, _ claims: [DigestClaim]) {
    let digests = claims.map { "\(name(of: $0.node)) \($0.digest)" }.joined(separator: ", ")
    logger.critical(
      "the voters' states have diverged and no majority agrees; writes are stopped",
      metadata: ["entry": "\(index)", "digests": "\(digests)"])
  }
}
