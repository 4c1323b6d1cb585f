internal import Messages
internal import Node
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
        "restored from a backup of \(since), and held: nothing fires and nothing is granted until "
          + "clusterctl release")
    }
    let olderNodes = node.versionHolders.map { name(of: $0) }
    if !olderNodes.isEmpty {
      warn(
        .upgradeIncomplete, about: olderNodes,
        "the machine version stays at \(node.machineVersion): older builds, or silent, are "
          + olderNodes.joined(separator: ", "))
    }
    if own.isDisputed {
      warn(
        .stateDisputed, about: [ownName],
        "\(ownName) finds that the voters' states differ and no majority agrees: nothing is written "
          + "until an operator has compared them ('clusterctl cluster check')")
    }
    warnings += ClusterService.certificateWarnings(
      ownName, own.certificates, own.transport, own.certificateProblem, at: now)
    for text in own.certificateWarnings {
      warn(.certificateFiles, about: [ownName], text.withoutNUL)
    }
    // A plain-text node reports this too, because the other member may accept only TLS.
    for member in own.members {
      guard let why = member.connectFailure else { continue }
      let other = name(of: member.id)
      warn(.memberUnreachable, about: [other], "\(ownName) cannot connect to \(other): \(why)")
    }
    if let text = node.keyWarning { warn(.secretKeyUnavailable, about: [ownName], text) }
    if let failure = node.trial.failure {
      warn(
        .nodeWorkerFailed, about: [ownName],
        "the worker of \(ownName) takes no jobs: \(failure.withoutNUL)")
    }
    if let text = node.adminWarning { warn(.adminTokenExpiring, text) }
    if node.readMachine({ !$0.noticeSettings.heartbeatError.isEmpty }) == true {
      warn(.heartbeatFailing, "the heartbeat URL cannot be reached: 'clusterctl doctor' says why")
    }
    return warnings
  }

  func workerWarnings(_ visibility: Visibility?) -> [Warning] {
    let node = context.node
    var warnings: [Warning] = []
    if node.hasPendingWork {
      for worker in node.idleWorkers {
        let session = visibility?.showsSessions == false ? "" : " (\(worker.session))"
        let text =
          "work waits, and the worker \(worker.name)\(session) has room and asks for none: its "
          + "log says why"
        warnings.append(Warning(.workerIdle, about: worker.name, message: text))
      }
    }
    let silent = node.silentWorkers
    let absent = node.readMachine { $0.sessionsOnAbsentHosts(among: silent.map(\.session)) } ?? []
    warnings += SilentWorkers.warnings(silent.map { ($0.name, absent.contains($0.session)) })
    let draining = node.drainingWorkers
    if !draining.isEmpty {
      let names = Array(draining.prefix(8))
      let who =
        draining.count == 1
        ? "a worker drains and takes" : "\(draining.count) workers drain and take"
      let more = draining.count > names.count ? " and others" : ""
      let text =
        "\(who) no new work: \(names.joined(separator: ", "))\(more); to take that back: "
        + "clusterctl worker drain \(draining[0]) --undo"
      warnings.append(Warning(code: .workersDraining, subjects: names, message: text))
    }
    return warnings
  }
}
