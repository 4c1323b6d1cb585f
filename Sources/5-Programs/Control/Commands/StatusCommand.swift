internal import ArgumentParser
internal import Messages
internal import Units

struct StatusCommand: WatchableCommand {
  static let configuration = CommandConfiguration(
    commandName: "status", abstract: "Show the cluster's leader, members, queues and alerts.",
    discussion: """
      Alerts report a lack of progress, impaired nodes, unhealthy jobs, absent hosts, undelivered \
      notifications, lagging consumers and expiring tokens. They do not affect the exit status.

      Examples:
        clusterctl status
        clusterctl status -o json
      """)

  @OptionGroup var watching: WatchOption
  @OptionGroup var global: GlobalOptions

  func run(on cluster: Cluster) async throws {
    let status = try await cluster.read(
      Methods.ClusterService.getStatus, GetStatusRequest(alerts: true), as: ClusterStatus.self)
    Printer(format: cluster.output).object(
      status,
      name: status.leader.isEmpty ? "no leader" : "leader \(status.leader), term \(status.term)"
    ) { StatusText.lines(status) }
    if status.leader.isEmpty {
      throw Problem("the cluster has no leader", status: .noLeader)
    }
  }
}

enum StatusText {
  static func lines(_ status: ClusterStatus) -> [String] {
    let name = String(status.cluster.prefix(13))
    var leader = "none"
    if !status.leader.isEmpty {
      leader = "\(status.leader) (term \(status.term)"
      if let now = status.time, let since = status.leaderSinceTime {
        leader += ", for \(TimeText.duration(now - since))"
      }
      leader += ")"
    }
    let safety =
      status.votersUp < status.voters / 2 + 1
      ? "NO QUORUM"
      : status.stallDuration != nil || status.leader.isEmpty
        ? "NO PROGRESS"
        : status.tolerates == 0
          ? "no redundancy" : "can lose \(NumberText.count(UInt64(status.tolerates), "voter"))"
    let impaired = status.members.count { $0.voter && $0.up && $0.impairment != .unspecified }
    var lines = status.freezes.map { FreezeText.line($0, now: status.time ?? TimeText.now()) }
    lines += [
      "CLUSTER  \(name)   LEADER \(leader)   "
        + "\(status.votersUp) of \(status.voters) voters up"
        + (impaired == 0 ? "" : ", \(impaired) impaired") + "   \(safety)"
    ]
    lines += MemberText.status(status.members).lines
    let busy = status.queues.filter { $0.pending + $0.running + $0.delayed + $0.blocked > 0 }
    let queues: String =
      busy.isEmpty
      ? "all empty"
      : busy.prefix(6).map {
        "\($0.name) \(NumberText.grouped($0.pending)) pending, \($0.running) running"
          + ($0.blocked == 0 ? "" : ", \(NumberText.grouped($0.blocked)) blocked")
      }.joined(separator: "   ")
    var last = "QUEUES  \(queues)"
    if busy.count > 6 { last += "   and \(busy.count - 6) more" }
    last += "   |   DEAD LETTERS \(NumberText.grouped(status.deadLetters))"
    if let late = status.lateP99 { last += "   |   START DELAY p99 \(TimeText.duration(late))" }
    // A caller whose role covers only part of the cluster receives no totals.
    if status.executions.isEmpty, status.machineVersion > 0 {
      last =
        """
        QUEUES  \(status.queues.isEmpty ? "not shown" : queues)   |   your role covers only \
        part of the cluster
        """
    }
    lines.append(last)
    if let line = CertificateText.firstToEnd(in: status) { lines.append(line) }
    if status.insecure {
      lines.append("INSECURE  access control is off, so anybody who can connect can run commands")
    }
    lines += HealthText.lines(status)
    // The alerts above already say what these warnings say.
    let hasAlerts = status.alerts.contains { $0.kind == .noProgress || $0.kind == .impairedNode }
    for warning in status.codedWarnings {
      if hasAlerts, warning.code == .noProgress || warning.code == .memberImpaired { continue }
      lines.append("warning: \(warning.message)")
    }
    return lines
  }
}
