internal import Certificates
internal import Cron
internal import GRPC
internal import Messages
internal import Node
internal import Queries
internal import StateMachine
internal import Units

/// Builds the cluster's status from this node's knowledge and the other nodes' own reports.
extension ClusterService {
  /// How long to wait for the other nodes to report their status.
  static let statusTimeout = TimeSpan.milliseconds(500)
  /// The leader gets more time, because only its report tells slow members from those that are down.
  static let leaderTimeout = TimeSpan.milliseconds(1_500)

  /// Collects this node's status and, unless `isLocal`, merges in the other nodes' own reports.
  func gather(
    _ isLocal: Bool, for call: NodeCall, _ completion: @escaping (ClusterStatus) -> Void
  ) {
    let node = context.node
    let own = status(node.visibility(for: call))
    let others = isLocal ? [] : node.status().members.filter { $0.id != node.id }
    guard !others.isEmpty else { return node.turn.atEnd { completion(own) } }
    var merged = own
    var silentVoters = ClusterService.silentVoters(own)
    var hasLeader = own.leader == own.node
    var unanswered = Set<UInt64>()
    var missing = others.count
    let request = GetStatusRequest(local: true).encoded()
    for other in others {
      node.callMember(
        other.id, Methods.ClusterService.getStatus, request, for: call,
        deadline: node.turn.now
          + (other.id == node.leaderID ? Self.leaderTimeout : Self.statusTimeout)
      ) { reply in
        switch reply {
        case .success(let bytes):
          if let theirs = try? ClusterStatus(decoding: bytes),
            let report = theirs.members.first(where: { $0.id == other.id.rawValue })
          {
            merge(report, theirs, into: &merged)
            if report.role == .leader, theirs.term >= own.term {
              silentVoters = ClusterService.silentVoters(theirs)
              hasLeader = true
            }
          }
        case .failure(let failure):
          unanswered.insert(other.id.rawValue)
          // Calls use a separate connection, so they can fail while the member is still
          // replicating.
          if other.isConnected {
            let member = name(of: other.id)
            let text = "cannot get the status of \(member): \(failure.message)"
            merged.codedWarnings.append(Warning(.memberNotReporting, about: member, message: text))
          }
        }
        missing -= 1
        guard missing == 0 else { return }
        // A hung process keeps its connections open, and only a leader notices that it is silent.
        for index in merged.members.indices
        where !hasLeader && unanswered.contains(merged.members[index].id) {
          merged.members[index].up = false
        }
        let marked = ClusterService.markingDown(silentVoters, in: merged)
        completion(ClusterService.withTotals(ClusterService.markingPlaintext(marked)))
      }
    }
  }

  /// Returns the voters that the leader has not heard from for several seconds, given the leader's
  /// status. They may still respond to clients: for example, an older build that the cluster
  /// rejects, or a node behind a broken link.
  static func silentVoters(_ leader: ClusterStatus) -> Set<UInt64> {
    guard let time = leader.time, leader.leader == leader.node else { return [] }
    let silent = leader.members.filter { member in
      member.voter && member.name != leader.node
        && member.seenTime.map { time - $0 > .seconds(3) } ?? false
    }
    return Set(silent.map(\.id))
  }

  static func markingDown(_ silentVoters: Set<UInt64>, in status: ClusterStatus) -> ClusterStatus {
    var status = status
    for index in status.members.indices where silentVoters.contains(status.members[index].id) {
      let member = status.members[index]
      guard member.up else { continue }
      status.members[index].up = false
      let text =
        """
        \(member.name) (\(member.version)) is running, but the leader \(status.leader) receives \
        no messages from it: check the log of \(member.name), and that it can reach the leader
        """
      status.codedWarnings.append(Warning(.memberSilent, about: member.name, message: text))
    }
    return status
  }

  /// Fills in the transport of nodes without certificates, which do not report one, as in releases
  /// before TLS support. Once any node reports a transport, the nodes that responded without one
  /// are marked as plaintext.
  static func markingPlaintext(_ status: ClusterStatus) -> ClusterStatus {
    guard status.members.contains(where: { $0.transport != .unspecified }) else { return status }
    var status = status
    for index in status.members.indices where status.members[index].uptime != nil {
      guard status.members[index].transport == .unspecified else { continue }
      status.members[index].transport = .plaintext
    }
    return status
  }

  private func merge(
    _ report: ClusterMember, _ theirs: ClusterStatus, into status: inout ClusterStatus
  ) {
    // Only a node's own report has an uptime, so a report without one means that another node
    // responded at the member's address. A node of another cluster, or with another data directory,
    // is not this member either, even if it has the same number.
    guard report.uptime != nil, theirs.cluster == status.cluster,
      let index = status.members.firstIndex(where: {
        $0.id == report.id && $0.incarnation == report.incarnation
      })
    else { return }
    let before = status.members[index]
    status.members[index] = report
    status.members[index].name = report.name.isEmpty ? before.name : report.name
    status.members[index].voter = before.voter
    status.members[index].promotes = before.promotes
    status.members[index].replaces = before.replaces
    if before.role == .leaving { status.members[index].role = .leaving }
    status.members[index].up = true
    for warning in theirs.codedWarnings where !status.warnings.contains(warning.message) {
      // These warnings are derived again from the merged status.
      if ProgressReport.warningCodes.contains(warning.code) { continue }
      status.codedWarnings.append(warning)
    }
    copy(before, to: &status.members[index])
    if report.role == .leader && theirs.term >= status.term {
      // Copy the information about the other members that only the leader has.
      for member in theirs.members {
        guard let other = status.members.firstIndex(where: { $0.id == member.id }) else { continue }
        copy(member, to: &status.members[other])
      }
      // The leader's statistics apply to the whole cluster.
      status.freezes = theirs.freezes
      status.queues = theirs.queues
      status.executions = theirs.executions
      status.deadLetters = theirs.deadLetters
      status.leader = theirs.leader
      status.term = theirs.term
      status.leaderSinceTime = theirs.leaderSinceTime
      status.committed = theirs.committed
      status.lateP99 = theirs.lateP99
      status.stallDuration = theirs.stallDuration
      status.workers = theirs.workers
      status.changeInProgress = theirs.changeInProgress
    }
  }

  /// Copies the facts about a member that only the leader knows.
  private func copy(_ known: ClusterMember, to member: inout ClusterMember) {
    if known.match > 0 { member.match = known.match }
    if member.uptime == nil { member.applied = member.match }
    // A member's own report is more specific, because the leader may only see that entries are missing.
    if member.impairment == .unspecified { member.impairment = known.impairment }
    if let seen = known.seenTime { member.seenTime = seen }
    if let duration = known.roundTrip { member.roundTrip = duration }
    member.remaining = known.remaining ?? member.remaining
    member.snapshotPercent = max(member.snapshotPercent, known.snapshotPercent)
    member.agreedIndex = max(member.agreedIndex, known.agreedIndex)
  }

  static func withTotals(_ status: ClusterStatus) -> ClusterStatus {
    var status = status
    let applied = status.members.map(\.applied).max() ?? 0
    // Uncommitted entries count too. Otherwise no member would lag while nothing is replicated.
    let written = status.members.first { $0.name == status.leader }?.persisted ?? 0
    for index in status.members.indices where status.members[index].up {
      let newest = status.members[index].name == status.leader ? applied : max(applied, written)
      status.members[index].lag = newest - min(newest, status.members[index].applied)
    }
    // A member may have applied its own promotion slightly earlier or later than this node.
    for (index, member) in status.members.enumerated() {
      if member.voter, member.role == .learner { status.members[index].role = .follower }
      if !member.voter, member.role == .follower { status.members[index].role = .learner }
    }
    status.voters = UInt32(status.members.filter(\.voter).count)
    status.votersUp = UInt32(status.members.filter { $0.voter && $0.up }.count)
    let majority = status.voters / 2 + 1
    // A voter stores no entries while its disk is full, or while it receives a snapshot.
    let storing = status.members.filter { $0.disk != .critical && $0.snapshotPercent == 0 }
    let healthy = UInt32(storing.count { $0.voter && $0.up && $0.impairment == .unspecified })
    status.tolerates = healthy >= majority && status.stallDuration == nil ? healthy - majority : 0
    return status
  }

  func status(_ visibility: Visibility?) -> ClusterStatus {
    let node = context.node
    let own = node.status()
    var status = ClusterStatus()
    status.cluster = own.cluster.description
    status.node = own.name.withoutNUL
    status.term = own.term.rawValue
    status.leader = own.leader.map { name(of: $0) } ?? ""
    let now = node.wallClock
    status.leaderSinceTime = own.leader == nil ? nil : Node.wallClock - own.leaderFor
    status.time = Node.wallClock
    status.stallDuration = own.stall
    status.committed = own.commitIndex.rawValue
    status.machineVersion = UInt64(node.machineVersion)
    status.zones = node.zones?.release ?? ""
    status.changeInProgress = node.isChangingMembers
    for member in own.members + own.announced { status.members.append(describe(member, own)) }
    status.freezes = node.freezes
    status.held = node.heldSince != nil
    status.insecure = context.node.isOpenToAll
    status.codedWarnings = nodeWarnings(own, at: now) + workerWarnings(visibility)
    status.codedWarnings += node.readMachine { $0.syncFailures(visibility) } ?? []
    if let visibility, visibility.isLimited {
      status.queues = node.totals?.queues.filter { visibility.shows(queue: $0.name) } ?? []
    } else if let totals = node.totals {
      status.queues = totals.queues
      status.executions = totals.executions
      status.deadLetters = UInt64(totals.deadLetters)
      status.schedules = UInt32(totals.schedules)
      status.jobs = UInt32(totals.jobs)
      status.workers = UInt32(totals.workers)
      status.events = totals.events
      status.lateP99 = node.lateP99
      status.lastBackupTime = node.readMachine { $0.lastBackup }
      if let keys = node.readMachine({ $0.keyUsage }) {
        (status.idempotencyKeys, status.maxIdempotencyKeys) = (keys.count, keys.limit)
        if let warning = keys.warning {
          status.codedWarnings.append(
            Warning(.idempotencyKeysHigh, message: "\(warning): \(KeyUsage.remedy)"))
        }
      }
    }
    return ClusterService.withTotals(status)
  }

  func describe(_ member: MemberStatus, _ own: NodeStatus) -> ClusterMember {
    var result = ClusterMember()
    result.name = member.name.withoutNUL
    result.id = member.id.rawValue
    result.address = member.address
    result.incarnation = member.incarnation.rawValue
    result.up = member.isConnected
    switch member.role {
    case .voter: result.voter = true
    case .learner(let promotes): result.promotes = promotes
    case .leaving: result.voter = true
    case .announced(let promotes): result.promotes = promotes
    }
    result.role =
      switch member.role {
      case .announced: .announced
      case .leaving where member.id != own.leader: .leaving
      default: !result.voter ? .learner : member.id == own.leader ? .leader : .follower
      }
    result.replaces = member.replaces?.rawValue ?? 0
    result.match = member.match.rawValue
    result.agreedIndex = member.agreed.rawValue
    result.sinceTime = member.since == .epoch ? nil : member.since
    result.snapshotPercent = UInt32(member.snapshotPercent ?? 0)
    result.remaining = member.remaining
    result.roundTrip = member.roundTrip
    result.impairment = member.impairment
    if let silence = member.silence { result.seenTime = Node.wallClock - silence }
    guard member.id == own.node else {
      result.applied = member.match.rawValue
      return result
    }
    result.term = own.term.rawValue
    result.applied = own.appliedIndex.rawValue
    result.committed = own.commitIndex.rawValue
    result.persisted = own.persistedIndex.rawValue
    result.logBytes = own.logBytes.rawValue
    result.stateBytes = own.stateBytes.rawValue
    result.freeBytes = own.freeBytes.rawValue
    result.disk = ClusterService.describe(own.disk)
    result.version = own.version
    result.uptime = own.uptime
    result.syncDuration = own.syncTime > NodeStatus.slowSync ? own.syncTime : nil
    result.draining = own.isDraining
    result.workers = UInt32(own.workerSlots)
    // A node's built-in worker has the node's name. After a crash, its previous session remains for
    // a few seconds.
    let busy = context.node.readMachine {
      $0.allSessions.last { $0.name == own.name }?.leases.count
    }
    result.workersBusy = UInt32(min(busy ?? 0, own.workerSlots))
    result.slowTurns = own.slowTurnCauses.map { Count(name: $0.cause, count: $0.count) }
    result.certificateEndTime = own.certificateEnd
    // A certificate that renews itself matters only if that has failed.
    result.certificates = own.certificates.filter {
      $0.use != .node || !context.node.hasOwnAuthority
        || $0.urgency(at: context.node.wallClock) > .fine
    }.map(CertificateTerm.init)
    result.transport = ClusterService.describe(own.transport)
    result.insecure = context.node.options.isInsecure
    result.consoleUrl = context.node.consoleURL
    if case .candidate = own.role { result.role = .candidate }
    return result
  }

  private static func describe(_ transport: NodeStatus.Transport) -> ClusterMember.Transport {
    switch transport {
    // See `markingPlaintext`.
    case .plaintext: .unspecified
    case .mixed: .mixed
    case .tls: .tls
    }
  }

  private static func describe(_ level: DiskLevel) -> ClusterMember.DiskLevel {
    switch level {
    case .normal: .normal
    case .low: .low
    case .critical: .critical
    }
  }
}
