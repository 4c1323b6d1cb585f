internal import Messages
internal import Node
internal import Queries
internal import StateMachine
internal import Units

/// The warnings that a node adds to the cluster's status.
extension ClusterService {
  func nodeWarnings(_ own: NodeStatus, at now: Instant) -> [Warning] {
    let (node, ownName) = (context.node, own.name.withoutNUL)
    var warnings: [Warning] = []
    func warn(_ code: Warning.Code, about subjects: [String] = [], _ text: String) {
      warnings.append(Warning(code: code, subjects: subjects, message: text))
    }
    if let since = node.heldSince {
      warn(
        .clusterHeld,
        """
        the cluster was restored to its state at \(since) and is on hold: no schedules \
        fire and no executions start until you run 'clusterctl release'
        """)
    }
    let olderNodes = node.versionHolders.map { name(of: $0) }
    if !olderNodes.isEmpty {
      warn(
        .upgradeIncomplete, about: olderNodes,
        """
        the machine version stays at \(node.machineVersion) because these nodes run an older \
        release or are not responding: 
        """
          + olderNodes.joined(separator: ", "))
    }
    if let text = node.upgradeObstacle { warn(.upgradeIncomplete, text.withoutNUL) }
    if own.isDisputed {
      warn(
        .stateDisputed, about: [ownName],
        """
        \(ownName) reports that the voters' states differ and no majority agrees, so all writes \
        are blocked: compare the states with 'clusterctl cluster check'
        """)
    }
    warnings += ClusterService.certificateWarnings(
      ownName, own.certificates, own.transport, own.certificateProblem, at: now)
    for text in own.certificateWarnings {
      warn(.certificateFiles, about: [ownName], text.withoutNUL)
    }
    // A node without TLS reports this too, because the other member may accept only TLS.
    for member in own.members {
      if let move = member.move {
        warn(.memberMoved, about: [name(of: member.id)], "\(move.problem): \(move.remedy)")
      }
      guard let why = member.connectFailure else { continue }
      let other = name(of: member.id)
      warn(.memberUnreachable, about: [other], "\(ownName) cannot connect to \(other): \(why)")
    }
    if let (code, text) = node.clockWarning {
      warn(code, about: [ownName], "\(text): \(Node.clockRemedy)")
    }
    if let text = node.keyWarning { warn(.secretKeyUnavailable, about: [ownName], text) }
    if let failure = node.trial.failure {
      warn(
        .nodeWorkerFailed, about: [ownName],
        "the worker on \(ownName) is not accepting jobs: \(failure.withoutNUL)")
    }
    if let text = node.overloadWarning { warn(.overloaded, about: [ownName], text.withoutNUL) }
    if let text = node.adminWarning { warn(.adminTokenExpiring, text) }
    if node.readMachine({ !$0.noticeSettings.heartbeatError.isEmpty }) == true {
      warn(
        .heartbeatFailing, "the heartbeat URL is unreachable: run 'clusterctl doctor' for details")
    }
    return warnings
  }

  func workerWarnings(_ visibility: Visibility?) -> [Warning] {
    let node = context.node
    var warnings: [Warning] = []
    func isShown(_ session: RecordID) -> Bool {
      node.readMachine { $0.shows(session: session, to: visibility) } != false
    }
    let problems = node.workerProblems.filter { isShown($0.key) }
    // A shared disk can stop thousands of workers, and `ListWorkers` shows them all.
    for (session, problem) in problems.sorted(by: { $0.key < $1.key }).prefix(8) {
      let name = node.readMachine { $0.session(session)?.name ?? "" } ?? ""
      warnings.append(
        Warning(
          .workerFailed, about: name, message: "worker \(name) is not accepting jobs: \(problem)"))
    }
    if node.hasPendingWork {
      for worker in node.idleWorkers
      where problems[worker.session] == nil && isShown(worker.session) {
        let session = visibility?.showsSessions == false ? "" : " (\(worker.session))"
        let text =
          """
          executions are waiting, but worker \(worker.name)\(session) has free slots and is not \
          requesting work: check its log
          """
        warnings.append(Warning(.workerIdle, about: worker.name, message: text))
      }
    }
    let silent = node.silentWorkers.filter { isShown($0.session) }
    let absent = node.readMachine { $0.sessionsOnAbsentHosts(among: silent.map(\.session)) } ?? []
    warnings += SilentWorkers.warnings(silent.map { ($0.name, absent.contains($0.session)) })
    let draining = node.drainingWorkers.filter { isShown($0.session) }.map(\.name)
    if !draining.isEmpty {
      let names = Array(draining.prefix(8))
      let who =
        draining.count == 1
        ? "1 worker is draining and accepts" : "\(draining.count) workers are draining and accept"
      let more = draining.count > names.count ? " and others" : ""
      let isNode = node.readMachine { machine in
        machine.allSessions.contains { $0.name == draining[0] && machine.isDrainedForRestart($0) }
      }
      let text =
        """
        \(who) no new work: \(names.joined(separator: ", "))\(more); to undo this, run \
        'clusterctl \(isNode == true ? "member" : "worker") drain \(draining[0]) --undo'
        """
      warnings.append(Warning(code: .workersDraining, subjects: names, message: text))
    }
    return warnings
  }
}
