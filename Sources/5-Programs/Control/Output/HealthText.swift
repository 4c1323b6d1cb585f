internal import Messages
internal import Units

/// Formats job health and the cluster's other alerts. The node decides their states and messages.
enum HealthText {
  private static let maxRows = 5
  /// The kinds of alert, the most urgent first, each with its state and singular noun.
  private static let kinds: [(kind: Alert.Kind, state: String, noun: String)] = [
    (.noProgress, "stalled", "no progress"),
    (.impairedNode, "impaired", "impaired node"),
    (.unhealthyJob, "", "unhealthy job"),
    (.absentHost, "away", "absent host"),
    (.unreachableRecipient, "undelivered", "unreachable recipient"),
    (.laggingConsumer, "lagging", "lagging consumer"),
    (.deadLetters, "dead letters", "failing consumer"),
    (.expiringToken, "expiring", "expiring token"),
    (.lockedOutAuthor, "locked out", "locked-out author"),
    (.failingLogBucket, "failing", "failing log bucket"),
  ]

  /// Returns a dash if the job's health is not known.
  static func state(_ health: JobHealth?) -> String {
    health.flatMap { $0.state == .unspecified ? nil : $0.state.protoName }?.lowercased() ?? "–"
  }

  /// Returns the health lines of `job get`.
  static func lines(_ health: JobHealth?) -> [String] {
    guard let health else { return [] }
    let reason = health.message.isEmpty ? "" : ": \(oneLine(health.message))"
    return FieldLine.all(["health": state(health) + reason, "next step": oneLine(health.nextStep)])
  }

  /// Returns the alert lines of `status`: the counts, followed by the first alerts of each kind.
  static func lines(_ status: ClusterStatus) -> [String] {
    // A node that belongs to no cluster has nothing to report.
    guard !status.alertCounts.isEmpty else { return [] }
    func count(_ name: String?) -> UInt64 {
      status.alertCounts.first { $0.name == name }?.count ?? 0
    }
    let states = ["FAILING", "OVERDUE", "STUCK", "STALE"].filter { count($0) > 0 }
      .map { "\(NumberText.grouped(count($0))) \($0.lowercased())" }.joined(separator: ", ")
    var (totals, rows) = ([String](), [String]())
    for (kind, word, noun) in kinds {
      let total = count(kind.protoName)
      guard total > 0 else { continue }
      let counted = kind == .noProgress ? noun : NumberText.count(total, noun)
      totals.append(counted + (kind == .unhealthyJob ? " (\(states))" : ""))
      let shown = status.alerts.filter { $0.kind == kind }.prefix(maxRows)
      for alert in shown {
        let state = kind == .unhealthyJob ? state(alert.health) : word
        let namesSubject = kind == .noProgress || kind == .impairedNode
        rows.append(row(state, namesSubject ? alert.message : "\(alert.subject): \(alert.message)"))
        if !alert.nextStep.isEmpty { rows.append(row("", alert.nextStep)) }
      }
      guard total > shown.count else { continue }
      let rest = NumberText.count(total - UInt64(shown.count), "more \(noun)")
      rows.append(row("", "and \(rest): \(listCommand(of: kind))"))
    }
    return ["ALERTS  \(totals.isEmpty ? "none" : totals.joined(separator: ", "))"] + rows
  }

  private static func listCommand(of kind: Alert.Kind) -> String {
    switch kind {
    case .impairedNode: "clusterctl doctor"
    case .absentHost: "clusterctl host list"
    case .unreachableRecipient: "clusterctl notification list --undelivered"
    case .laggingConsumer: "clusterctl consumer list --filter 'lagging = true'"
    case .deadLetters: "clusterctl consumer list --filter 'dead_letters > 0 OR lost > 0'"
    case .expiringToken: "clusterctl access tokens"
    case .lockedOutAuthor, .failingLogBucket: "clusterctl doctor"
    default: "clusterctl job list --health unhealthy"
    }
  }

  private static func row(_ state: String, _ text: String) -> String {
    "  " + state + String(repeating: " ", count: max(1, 13 - state.count)) + oneLine(text)
  }

  /// Flattens and escapes a message, which may quote a job's error or a mail server's reply.
  private static func oneLine(_ text: String) -> String {
    LogText.printable(text.split(whereSeparator: \.isNewline).joined(separator: " "))
  }
}
