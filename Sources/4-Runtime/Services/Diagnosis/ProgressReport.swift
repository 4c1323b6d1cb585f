internal import Messages
internal import Node
internal import Units

/// Explains why a cluster or one of its members makes no progress. It is derived from the status alone,
/// because a cluster that commits nothing cannot record an alert.
struct ProgressReport {
  let status: ClusterStatus

  static let warningCodes: [Warning.Code] = [.noProgress, .memberImpaired, .slowSyncs]

  private var impaired: [ClusterMember] {
    status.members.filter { $0.up && $0.impairment != .unspecified }
  }

  /// Returns the status with the problems added. They are always listed as warnings, because earlier
  /// releases of `clusterctl` do not show these kinds of alert.
  func annotatedStatus(withAlerts: Bool) -> ClusterStatus {
    var result = status
    var (warnings, alerts) = ([Warning](), [Alert]())
    func add(_ kind: Alert.Kind, _ code: Warning.Code, _ found: [(String, Finding)]) {
      warnings += found.map { Warning(code, about: $0, message: "\($1.text): \($1.remedy)") }
      guard withAlerts else { return }
      alerts += found.prefix(10).map {
        Alert(kind: kind, subject: $0, message: sentence($1.text), nextStep: sentence($1.remedy))
      }
      result.alertCounts.append(Count(name: kind.protoName ?? "", count: UInt64(found.count)))
    }
    let subject = status.leader.isEmpty ? "cluster" : status.leader
    add(
      .noProgress, .noProgress,
      (missingLeader ?? silentLeader ?? stall).map { [(subject, $0)] } ?? [])
    add(
      .impairedNode, .memberImpaired, impaired.map { ($0.name, .impaired($0.name, $0.impairment)) })
    if let slowSyncs { warnings.append(slowSyncs) }
    result.codedWarnings = warnings + status.codedWarnings
    result.alerts = alerts + status.alerts
    return result
  }

  private var missingLeader: Finding? {
    guard status.leader.isEmpty, status.voters > 0 else { return nil }
    let count = "\(status.votersUp) of \(status.voters) voters"
    guard status.votersUp > status.voters / 2 else {
      let down = status.members.filter { $0.voter && !$0.up }.map(\.name)
      return .bad(
        "there is no leader, and \(status.node) can reach only \(count)",
        "bring \(Findings.list(down)) back online, or repair the network")
    }
    return .bad(
      "there is no leader, although \(status.node) can reach \(count)",
      remedyForVoters ?? "wait for the election, and run 'clusterctl doctor' if it does not finish")
  }

  private var silentLeader: Finding? {
    guard
      status.members.contains(where: { $0.name == status.leader && $0.role == .leader && !$0.up })
    else { return nil }
    return .bad(
      "the leader \(status.leader) does not respond to \(status.node)",
      "if this persists, check the host and the network of \(status.leader)")
  }

  var stall: Finding? {
    guard let duration = status.stallDuration else { return nil }
    var text = "the leader \(status.leader) has completed no write for \(duration.exactText)"
    guard
      let leader = status.members.first(where: { $0.role == .leader && $0.name == status.leader })
    else { return .bad(text, "check the leader's log") }
    let behind = status.members.filter { $0.voter && $0.match <= leader.committed }.map(\.name)
    if leader.applied < leader.committed {
      text += ", because it is not applying committed log entries"
    } else if !behind.isEmpty {
      text += ", because the next log entry is not yet on disk at \(Findings.list(behind))"
    }
    return .bad(
      text, remedyForVoters ?? "the cause is unknown: check the nodes' logs, disks and network")
  }

  /// The remedy for the impaired leader, or else for the first impaired voter.
  private var remedyForVoters: String? {
    let member = impaired.first { $0.name == status.leader } ?? impaired.first(where: \.voter)
    return member.map { $0.impairment.remedy(for: $0.name) }
  }

  private var slowSyncs: Warning? {
    let slow = status.members.filter {
      $0.up && $0.impairment == .unspecified && $0.syncDuration ?? .zero > NodeStatus.slowSync
    }
    guard !slow.isEmpty else { return nil }
    let list = Findings.list(slow.map { "\($0.name) (\(Findings.text($0.syncDuration ?? .zero)))" })
    return Warning(
      code: .slowSyncs, subjects: slow.map(\.name),
      message: """
        disk syncs are slow on \(list), which can delay writes and elections: check what else is \
        using the storage (iostat -x 1)
        """)
  }

  /// Capitalizes the text, unless it begins with a node's name.
  private func sentence(_ text: String) -> String {
    let isName = status.members.contains { text.hasPrefix($0.name + " ") }
    return (isName ? text : text.prefix(1).uppercased() + text.dropFirst()) + "."
  }
}

extension Finding {
  static func impaired(_ node: String, _ cause: ClusterMember.Impairment) -> Finding {
    .bad(cause.problem(of: node), cause.remedy(for: node))
  }
}
