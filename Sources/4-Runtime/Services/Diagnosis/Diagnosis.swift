internal import Cron
internal import Definitions
internal import GRPC
internal import Leader
internal import Messages
internal import Node
internal import Queries
internal import StateMachine
internal import Units

/// Implements `Diagnose`: gathers the facts and responds with the findings. It needs no leader, and
/// never waits longer than a few seconds.
struct Diagnosis {
  let node: Node
  let probe: HostProbe
  let buckets: BucketTransfers
  let hookRejections: HookRejections
  let machines: MachineBinding
  let backups: BackupKeeper
  let upgrade: UpgradeGate

  /// How long to wait for the other members to report their status.
  static let memberPatience = TimeSpan.seconds(2)
  /// How long to wait for another member's own diagnosis, which also tests the log bucket.
  static let relayPatience = HostProbe.patience + .seconds(3)

  func start(_ request: DiagnoseRequest, _ call: NodeCall) throws(Failure) {
    // The leader's own calls have no rights, and get only the checks of this node.
    let isLocal = request.local || !call.requester.principal.rights.hasEverywhere(.admin)
    if let other = try node.otherMember(named: request.node) {
      return ask(other, isLocal: isLocal, for: call) { findings, _ in answer(findings, call) }
    }
    guard isLocal else { return diagnose(call) }
    diagnoseLocally { answer($0, call) }
  }

  /// Checks the cluster and every member on the node's own behalf. It leaves out the checks that
  /// `ClusterMonitor` makes itself, and those that visit every job.
  func survey(_ completion: @escaping ([DiagnoseResponse], _ unreachable: Set<String>) -> Void) {
    askMembers(nil) { members, leaderStatus in
      var facts = ownFacts()
      (facts.members, facts.leaderStatus) = (members, leaderStatus)
      var found = Findings(facts: facts).ofCluster
      var unreachable = Set(members.filter { $0.report == nil }.map(\.name))
      let others = node.status().members.map(\.id).filter { $0 != node.id }
      var missing = others.count + 1
      func arrived(_ findings: [DiagnoseResponse]) {
        found += findings
        missing -= 1
        if missing == 0 { completion(found, unreachable) }
      }
      for id in others {
        ask(id, isLocal: true, for: nil) { findings, hasResponded in
          if !hasResponded { unreachable.insert(node.name(of: id)) }
          arrived(findings)
        }
      }
      diagnoseLocally(arrived)
    }
  }

  private func diagnoseLocally(_ completion: @escaping ([DiagnoseResponse]) -> Void) {
    var facts = ownFacts()
    facts.members = node.status().members.map { Facts.Member(name: node.name(of: $0.id)) }
    facts.secretKeys = KeySurvey(node: node).own
    measure { host, bucket in
      (facts.host, facts.bucketAccess) = (host, bucket)
      completion(Findings(facts: facts).ofNode)
    }
  }

  private func measure(_ completion: @escaping (HostFacts?, _ bucket: Finding?) -> Void) {
    buckets.check { bucket in probe.measure { completion($0, bucket) } }
  }

  private func diagnose(_ call: NodeCall) {
    var facts = ownFacts()
    facts.notifications = node.readMachine { $0.notificationStatistics } ?? NotificationStatistics()
    facts.alerts = node.readMachine { [now = facts.now] in $0.alerts(at: now) }
    facts.sharing = node.readMachine { $0.hostSharing } ?? HostSharing()
    facts.alerting = node.readMachine { machine in
      Facts.Alerting(
        settings: machine.noticeSettings, operators: machine.operatorRecipients,
        obstacle: machine.operatorRecipients.compactMap {
          machine.missingTransport(for: $0, with: machine.noticeSettings)
        }.first,
        jobsWithoutRecipients: machine.jobsWithoutRecipients,
        summaryRecipients: machine.summaryRecipients)
    }
    var missing = 3
    func arrived() {
      missing -= 1
      if missing == 0 { answer(Findings(facts: facts).all, call) }
    }
    KeySurvey(node: node).gather(for: call) { keys in
      facts.secretKeys = keys
      arrived()
    }
    measure { host, bucket in
      (facts.host, facts.bucketAccess) = (host, bucket)
      arrived()
    }
    askMembers(call) { members, leaderStatus in
      (facts.members, facts.leaderStatus) = (members, leaderStatus)
      arrived()
    }
  }

  /// Asks another member for its diagnosis. If it cannot respond, that is a finding and the call
  /// still succeeds.
  private func ask(
    _ id: NodeID, isLocal: Bool, for call: NodeCall?,
    _ completion: @escaping ([DiagnoseResponse], _ hasResponded: Bool) -> Void
  ) {
    let name = node.name(of: id)
    node.collect(
      from: id, Methods.MaintenanceService.diagnose, DiagnoseRequest(local: isLocal).encoded(),
      for: call, limit: 1_024,
      deadline: node.turn.now + Diagnosis.relayPatience
    ) { messages, status in
      guard status.isOK else {
        return completion([Findings.unanswered(by: name, at: node.options.name, status)], false)
      }
      completion(messages.compactMap { try? DiagnoseResponse(decoding: $0) }, true)
    }
  }

  private func answer(_ findings: [DiagnoseResponse], _ call: NodeCall) {
    if call.isEnded { return call.release() }
    for finding in findings { call.send(finding.encoded()) }
    call.finish()
  }

  private func ownFacts() -> Facts {
    let own = node.status()
    var facts = Facts(name: own.name, now: node.wallClock)
    facts.leader = own.leader.map { node.name(of: $0) }
    facts.isDisputed = own.isDisputed
    facts.machineVersion = node.machineVersion
    facts.knownVersion = node.options.machineVersion
    facts.zones = node.zones?.release
    facts.keys = node.readMachine { $0.keyUsage }
    // Do not wait for the key file to be reread, because its disk may hang.
    facts.keyWarning = node.keyWarning
    // A restored cluster takes no backups until its release, and its last one is as old as its state.
    if node.heldSince == nil { facts.lastBackup = node.readMachine { $0.lastBackup ?? .epoch } }
    (facts.backups, facts.takesBackups) = (
      node.settings?.backups ?? BackupSettings(), node.options.backups != nil
    )
    facts.recoveryKey = backups.recoveryKeyFinding
    facts.time = node.clockWarning.map { .bad($0.text, Node.clockRemedy) }
    facts.trial = node.trial
    facts.hooks =
      hookRejections.findings(of: own.name, at: facts.now)
      + machines.findings(of: own.name, at: facts.now) + backups.findings + upgrade.findings
    if node.isOpenToAll {
      let text = "access control is off, so anybody who can connect to a node can run commands"
      let remedy = "give your programs tokens, and run 'clusterctl access enable'"
      facts.access =
        node.options.isInsecure
        ? .advice(text, remedy)
        : .bad(text, remedy + ", or accept that by starting the nodes with --insecure")
    }
    facts.awaitsRestart =
      node.readMachine { machine in
        machine.allSessions.contains {
          $0.name == own.name && $0.leases.isEmpty && machine.isDrainedForRestart($0)
        }
      } == true
    facts.workers =
      node.readMachine { machine in
        machine.allSessions.map { Facts.Worker(name: $0.name, isolation: $0.isolation) }
      } ?? []
    facts.certificate = Facts.Certificate(
      inUse: own.certificates, acceptsPlaintext: own.transport != .tls,
      isLoopback: node.options.listen.isLoopback, problem: own.certificateProblem,
      warnings: own.certificateWarnings)
    facts.certificate.isOwn = node.hasOwnAuthority
    facts.certificate.canImport =
      !node.options.isInsecure && node.options.tls?.isRenewedElsewhere == false
      && node.machineVersion.follows(.enrolment)
    facts.space = Facts.Space(level: own.disk, free: own.freeBytes, lowMark: node.lowDiskMark)
    return facts
  }

  /// Queries the members with `GetStatus`, which every release supports.
  func askMembers(
    _ call: NodeCall?, _ completion: @escaping ([Facts.Member], _ leader: ClusterStatus?) -> Void
  ) {
    let own = node.status()
    var members = own.members.map { member in
      Facts.Member(
        name: node.name(of: member.id), address: member.address,
        isVoter: member.role == .voter || member.role == .leaving, move: member.move)
    }
    var leaderStatus: ClusterStatus?
    func learn(from status: ClusterStatus) {
      for known in status.members where known.up && known.impairment != .unspecified {
        guard let index = own.members.firstIndex(where: { $0.id.rawValue == known.id }),
          known.uptime != nil || members[index].impairment == .unspecified
        else { continue }
        members[index].impairment = known.impairment
      }
      let full = status.members.filter { $0.disk == .critical }.map(\.id)
      for (index, member) in own.members.enumerated() where full.contains(member.id.rawValue) {
        members[index].isDiskFull = true
      }
      // Only the leader knows which members are silent and which are receiving a snapshot.
      guard status.leader == status.node, status.term >= own.term.rawValue else { return }
      leaderStatus = status
      let silent = ClusterService.silentVoters(status)
      for (index, member) in own.members.enumerated() {
        let known = status.members.first { $0.id == member.id.rawValue }
        members[index].isSilent = silent.contains(member.id.rawValue)
        members[index].snapshotPercent = Int(known?.snapshotPercent ?? 0)
      }
    }
    var missing = 1
    func arrived() {
      missing -= 1
      if missing == 0 { completion(members, leaderStatus) }
    }
    for (index, member) in own.members.enumerated() {
      guard member.id != node.id else {
        members[index].report = Facts.Report(
          release: own.version, applied: own.appliedIndex.rawValue,
          committed: own.commitIndex.rawValue, isInsecure: node.options.isInsecure,
          acceptsPlaintext: own.transport != .tls)
        learn(from: ClusterService(context: ServiceContext(node: node)).status(nil))
        continue
      }
      missing += 1
      let sent = Node.wallClock
      node.collect(
        from: member.id, Methods.ClusterService.getStatus, GetStatusRequest(local: true).encoded(),
        for: call, limit: 1, deadline: node.turn.now + Diagnosis.memberPatience
      ) { messages, status in
        if status.isOK, let theirs = try? ClusterStatus(decoding: messages.first ?? []) {
          let isMember = theirs.cluster == own.cluster.description
          members[index].report = isMember ? report(of: member, theirs, sent: sent) : nil
          members[index].failure = "a different node responds at that address"
          if members[index].report != nil { learn(from: theirs) }
        } else {
          members[index].failure = member.connectFailure ?? Findings.reason(status)
        }
        arrived()
      }
    }
    arrived()
  }

  /// Returns nil if the status did not come from that member. Only a node's own report has an
  /// uptime.
  private func report(of member: MemberStatus, _ status: ClusterStatus, sent: Instant) -> Facts
    .Report?
  {
    let found = status.members.first {
      $0.id == member.id.rawValue && $0.incarnation == member.incarnation.rawValue
    }
    guard let found, found.uptime != nil, let time = status.time else { return nil }
    let half = TimeSpan.microseconds(max(0, (Node.wallClock - sent).microseconds / 2))
    let hasKeys = !status.codedWarnings.contains { $0.code == .secretKeyUnavailable }
    return Facts.Report(
      release: found.version, applied: found.applied, committed: found.committed,
      clockOffset: time - (sent + half), clockError: half,
      couldLead: hasKeys && found.disk == .normal, isInsecure: found.insecure,
      acceptsPlaintext: found.transport != .tls)
  }
}

extension Findings {
  static func reason(_ status: Status) -> String {
    status.code == .deadlineExceeded
      ? "the connection is open, but the request timed out" : status.message
  }

  /// Returns the finding for a member that did not respond to a request for its diagnosis.
  static func unanswered(by name: String, at asker: String, _ status: Status) -> DiagnoseResponse {
    Finding.bad(
      "did not send its diagnosis to \(asker): \(reason(status))",
      "start the node, or restart it if it is hung, and check the network"
    ).of(name, "member")
  }
}

extension Node {
  /// Looks up another member. Returns nil if the name is empty or is this node's name.
  func otherMember(named text: String) throws(Failure) -> NodeID? {
    if text.isEmpty || text == options.name { return nil }
    let members = status().members
    guard let found = member(named: text), members.contains(where: { $0.id == found }) else {
      var failure = Failure.notFound("member", text.prefix(bytes: 128))
      failure.message += "; the members are \(Findings.list(members.map { name(of: $0.id) }))"
      throw failure
    }
    return found == id ? nil : found
  }
}
