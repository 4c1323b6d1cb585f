internal import GRPC
internal import Leader
internal import Logging
internal import Masking
internal import Messages
internal import Node
internal import Queries
internal import StateMachine
internal import Units

/// Runs the checks of `clusterctl doctor` on the leader, proposes what `ClusterMonitor` decides, and
/// logs the alerts.
final class SelfCheck {
  let diagnosis: Diagnosis
  private var monitor = ClusterMonitor()
  /// It outlasts the term, so that frequent elections neither repeat lines nor lift the rate limit.
  private var alertLog = AlertLog()
  private var term = Term(0)
  private var termStart = Monotonic.zero
  /// A change of the notification settings starts a round at once.
  private var settingsVersion: UInt64 = 0
  private var isBusy = false

  private var node: Node { diagnosis.node }

  init(_ diagnosis: Diagnosis) { self.diagnosis = diagnosis }

  func startIfDue() {
    if term != node.term {
      (monitor, term, termStart) = (ClusterMonitor(), node.term, node.turn.now)
    }
    logAlerts()
    // Checks that are only logged can wait until a new leader has settled.
    let hasSettled = node.turn.now >= termStart + .minutes(1)
    let version: UInt64? = node.readMachine {
      $0.heldSince == nil && (hasSettled || $0.recordsFindings) ? $0.noticeSettings.version : nil
    }
    if version == nil { monitor = ClusterMonitor() }
    guard !isBusy, let version, version != settingsVersion || monitor.isDue(at: node.wallClock)
    else {
      return
    }
    (isBusy, settingsVersion) = (true, version)
    diagnosis.survey { [self] responses, unreachable in
      summarizeIfDue(responses)
      guard node.isLeading, node.term == term, let command = review(responses, unreachable) else {
        isBusy = false
        return
      }
      // If this entry is lost, the next round finds the same differences.
      node.submit(command, for: nil) { [self] _ in isBusy = false }
    }
  }

  private func logAlerts() {
    let now = node.wallClock
    let due = node.readMachine { alertLog.step($0, findings: monitor.findings(of: $0), at: now) }
    for line in due?.lines ?? [] {
      node.logger.error(
        "alert",
        metadata: [
          "incident": "\(line.incident)", "why": "\(Masker().mask(line.message))",
          "what": "\(line.nextStep)",
        ])
    }
    if let count = due?.waiting, count > 0 {
      node.logger.error(
        "more alerts are waiting to be logged",
        metadata: ["count": "\(count)", "what": "run 'clusterctl status' to see all alerts"])
    }
  }

  /// A summary that is proposed twice is recorded only once, and one that is lost is still due.
  private func summarizeIfDue(_ responses: [DiagnoseResponse]) {
    let now = node.wallClock
    guard !node.isClockWrong, node.readMachine({ $0.dueSummary(at: now) }) != nil else { return }
    let lines = responses.filter { $0.check == "certificate" }.map { "\($0.node): \($0.finding)" }
    let query = Query(.weeklySummary, Bytes(lines.sorted().joined(separator: "\n").utf8))
    node.query(query, .stale, for: nil) { [node] answer in
      guard node.isLeading, let text = try? answer.result.get(),
        let command = node.readMachine({ $0.sendSummary(text, at: now) })
      else { return }
      node.submit(command, for: nil) { _ in }
    }
  }

  private func review(_ responses: [DiagnoseResponse], _ unreachable: Set<String>) -> Command? {
    let (now, isClockWrong) = (node.wallClock, node.isClockWrong)
    return node.readMachine {
      monitor.review(
        observed: SelfCheck.problems(in: responses), unreachable: unreachable,
        isClockWrong: isClockWrong, of: $0, at: now)
    }
  }

  /// Selects the findings that the operators are notified of. A weak quorum is reported through its
  /// members, and a silent worker through its host and its jobs.
  static func problems(in responses: [DiagnoseResponse]) -> [ClusterFinding] {
    var keys: Set<String> = []
    // Several nodes may have rejected calls of one hook, and the newest rejection is reported.
    return responses.sorted { $0.lastLossTime ?? .epoch > $1.lastLossTime ?? .epoch }.filter {
      $0.verdict != .good && !$0.advisory && !["quorum", "workers"].contains($0.check)
    }.map {
      var finding = ClusterFinding(
        check: $0.check, subject: $0.subject.isEmpty ? $0.node : $0.subject,
        isSevere: $0.verdict == .bad, message: $0.finding,
        nextStep: $0.remedy)
      finding.lastLoss = $0.lastLossTime
      return finding
    }.filter { keys.insert($0.key).inserted }
  }
}
