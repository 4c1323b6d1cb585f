import GRPC
import Logging
import Messages
import NIOCore
import NIOPosix
import Raft
import Replica
import Units

/// Checks whether this node still belongs to its cluster. A node whose directory was moved, whose
/// address now belongs to another cluster, or that was removed while it was down would find no
/// leader and log no useful reason. A member therefore asks the other nodes at startup, and
/// whenever it has been without a leader for a while.
extension Node {
  /// A member asks once it has been without a leader for this long.
  private static let leaderlessTimeout = TimeSpan.seconds(1)

  /// The log of a restored or recovered cluster continues at an index of 2^16 times the seconds
  /// since 2020. No other cluster reaches this index.
  private static let continuedIndex: UInt64 = 1 << 40

  /// Asks each address once. This node keeps running if another node does not respond or has no
  /// leader.
  func checkMembership(among members: Configuration) {
    let request = Internal.JoinRequest(
      name: options.name, address: address.description, incarnation: incarnation.rawValue,
      clusterHigh: cluster.high, clusterLow: cluster.low, version: options.version,
      node: id.rawValue, machineVersion: UInt64(options.versions.machineVersion),
      protocol: options.versions.protocolVersion
    ).encoded()
    var others = options.join
    for member in members.members {
      if let address = Address(member.address), !others.contains(address) { others.append(address) }
    }
    membership.foreignClusters = [:]
    for other in others where other != address {
      sendJoinRequest(to: other, request) { [weak self] reply in
        self?.receiveMembershipAnswer(reply, from: other)
      }
    }
  }

  func sendJoinRequest(
    to other: Address, _ request: Bytes, _ completion: @escaping (Reply) -> Void
  ) {
    var connect = ClientOptions()
    connect.reconnects = false
    connect.usesChecksums = true
    connect.security = security(toward: nil)
    let connection = ClientConnection(turn: turn, address: other, options: connect)
    connection.connect()
    connection.unary(Methods.PeerService.join.path, request, deadline: turn.now + .seconds(2)) {
      reply in
      connection.close()
      completion(reply)
    }
  }

  private func receiveMembershipAnswer(_ reply: Reply, from other: Address) {
    guard end == nil, reply.isFromServer, reply.status.code == .failedPrecondition else { return }
    let failure = Failure(
      code: .failedPrecondition, message: reply.status.message,
      details: reply.status.details.isEmpty ? nil : reply.status.details)
    func entry(_ key: String) -> String? { failure.metadata.first { $0.key == key }?.value }
    if entry("removed") == id.description { return leaveCluster(.removed(options, id, cluster)) }
    guard let theirs = entry("cluster") else { return }
    membership.foreignClusters[other] = theirs
    // A foreign node at a member's address is no reason to stop while the remaining members can
    // form a majority. Otherwise, a founding node that lost its disk and founded a new cluster
    // would take the whole old cluster down. This node stops if no majority is left, or if the
    // other cluster was restored from this one. It also stops if the address does not
    // belong to a member, because `--join` then names another cluster.
    let isMembers = configuration.configuration.members.contains { Address($0.address) == other }
    let last = replicaBox?.summary.last.rawValue ?? 0
    let index = entry("index").flatMap(UInt64.init) ?? 0
    let continuesOwnCluster = index >= Node.continuedIndex && index > last
    // `recover` keeps the second half of the ID. A majority of old nodes would run every job again.
    if theirs.hasSuffix(RecordID(cluster.low).text) {
      // Otherwise the other node is the old one, and stops when it finds this cluster.
      if continuesOwnCluster { finish(superseded(by: theirs, at: other)) }
      return
    }
    guard options.join.contains(other), !isMembers || !canFormMajority || continuesOwnCluster else {
      if logged.otherCluster != theirs {
        logged.otherCluster = theirs
        logger.warning(
          "a configured address belongs to a node of another cluster",
          metadata: [
            "address": "\(other)", "cluster": "\(theirs)", "own": "\(cluster)",
            "hint": """
            if that node lost its disk, start it with an empty directory, with --join and \
            without --found
            """,
          ])
      }
      return
    }
    finish(
      NodeEnd(
        .data,
        """
        the data directory \(options.dataDirectory) belongs to cluster \(cluster), but the node \
        at \(other) belongs to cluster \(theirs): correct --join, or choose another directory \
        with --data
        """))
  }

  private func superseded(by successor: String, at other: Address) -> NodeEnd {
    NodeEnd(
      .data,
      """
      the data directory \(options.dataDirectory) belongs to cluster \(cluster), but the node at \(other) \
      belongs to cluster \(successor), which 'clusterctl recover' has made its successor: to join that \
      cluster, \(options.rejoinAdvice)
      """)
  }

  /// Asks the members that are not connected whether `recover` has made a new cluster of them. A
  /// majority that was only cut off would otherwise go on running every job beside that cluster.
  private func lookForSuccessor() {
    for member in configuration.configuration.members
    where member.id != id && peers.inbound[member.id] == nil {
      guard let other = Address(member.address) else { continue }
      sendJoinRequest(to: other, Internal.JoinRequest(onlyAsks: true).encoded()) {
        [weak self] reply in
        guard let self, end == nil, reply.status.isOK,
          let answer = try? Internal.JoinResponse(decoding: reply.message), answer.node != 0,
          answer.clusterLow == cluster.low, answer.clusterHigh >> 40 > cluster.high >> 40
        else { return }
        let theirs = ClusterID(high: answer.clusterHigh, low: answer.clusterLow)
        finish(superseded(by: theirs.description, at: other))
      }
    }
  }

  /// Whether the voters still form a majority without those at whose addresses another cluster
  /// responds.
  private var canFormMajority: Bool {
    let placed = configuration.configuration
    return [placed.voters, placed.outgoing].allSatisfy { voters in
      let left = voters.count { voter in
        voter.id == id
          || Address(voter.address).map { membership.foreignClusters[$0] == nil } ?? true
      }
      return voters.isEmpty || left > voters.count / 2
    }
  }

  /// Checks the membership every second while there is no leader.
  func watchMembership() {
    turn.eventLoop.assumeIsolated().scheduleTask(in: .seconds(1)) { [weak self] in
      guard let self, end == nil, !isStopping else { return }
      if leaderID == nil, turn.now >= leadership.since + Node.leaderlessTimeout {
        checkMembership(among: configuration.configuration)
        findMovedMembers()
        learnNodeKeys()
      }
      membership.checks += 1
      if membership.checks % 3 == 0 { lookForSuccessor() }
      watchMembership()
    }
  }

  /// Stops this node, and writes a marker to the disk that keeps it out of the cluster after its
  /// next start.
  func leaveCluster(_ why: NodeEnd) {
    guard end == nil, !membership.isLeaving, let dataDirectory else { return }
    membership.isLeaving = true
    pool.runIfActive(eventLoop: turn.eventLoop) { dataDirectory.markRemoved(why) }
      .assumeIsolated().whenComplete { [weak self] _ in self?.finish(why) }
  }

  // MARK: Founding

  /// Runs before `--found` takes effect on an empty directory if `--join` names other nodes,
  /// because this may be a wiped node that is still started with `--found`. A second cluster would
  /// look empty to its clients, and a majority of wiped nodes would join it. Every listed node must
  /// therefore confirm that it belongs to no cluster, and this node waits for those that do not
  /// respond.
  func checkBeforeFounding(_ proceed: @escaping () -> Void) {
    let others = options.join.filter { $0 != address }
    guard !others.isEmpty else { return proceed() }
    var open = others.count
    var silent: [(address: Address, why: String)] = []
    let request = Internal.JoinRequest(onlyAsks: true).encoded()
    for other in others {
      sendJoinRequest(to: other, request) { [weak self] reply in
        guard let self, end == nil, !isStopping else { return }
        open -= 1
        let answer = reply.status.isOK ? try? Internal.JoinResponse(decoding: reply.message) : nil
        if let answer, answer.node != 0 { return refuseFounding(other, answer) }
        if answer == nil { silent.append((other, reply.status.message)) }
        guard open == 0 else { return }
        guard let first = silent.first else { return proceed() }
        retryFounding(first.address, first.why, proceed)
      }
    }
  }

  private func refuseFounding(_ other: Address, _ answer: Internal.JoinResponse) {
    let theirs = ClusterID(high: answer.clusterHigh, low: answer.clusterLow)
    finish(
      NodeEnd(
        .configuration,
        """
        \(options.dataDirectory) is empty, but the node at \(other) already belongs to cluster \
        \(theirs), so --found would create a second cluster: start without --found to join the \
        existing one
        """)
    )
  }

  private func retryFounding(
    _ silent: Address, _ answer: String, _ proceed: @escaping () -> Void
  ) {
    let why = "\(silent) is not responding and may already belong to a cluster"
    if logged.joinRefusal != why {
      logged.joinRefusal = why
      let log = { [logger] (answer: String) in
        logger.notice(
          "waiting for the nodes in --join before founding a cluster",
          metadata: [
            "why": "\(why)", "answer": "\(answer)",
            "hint": "to skip this check, omit --join for the first start",
          ])
      }
      if tls == nil {
        TLSOnlyNode.find(at: silent, turn) { speaksTLS in
          log(speaksTLS ? TLSOnlyNode.sentence(about: silent) : answer)
        }
      } else {
        log(answer)
      }
    }
    turn.eventLoop.assumeIsolated().scheduleTask(in: .milliseconds(100)) { [weak self] in
      self?.checkBeforeFounding(proceed)
    }
  }
}

extension NodeEnd {
  static func removed(_ options: NodeOptions, _ id: NodeID, _ cluster: ClusterID) -> NodeEnd {
    NodeEnd(
      .removed,
      """
      \(options.name) (\(id)) was removed from cluster \(cluster): to join as a new member, \
      \(options.rejoinAdvice)
      """)
  }
}
