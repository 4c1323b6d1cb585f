internal import Messages
internal import Node
internal import StateMachine
internal import Units

/// Runs the checks of `clusterctl doctor` on the leader, and proposes what `ClusterMonitor` decides.
final class SelfCheck {
  let diagnosis: Diagnosis
  private var monitor = ClusterMonitor()
  private var term = Term(0)
  /// A change of the notification settings starts a round at once.
  private var settingsVersion: UInt64 = 0
  private var isBusy = false

  private var node: Node { diagnosis.node }

  init(_ diagnosis: Diagnosis) { self.diagnosis = diagnosis }

  func startIfDue() {
    guard !isBusy else { return }
    let version: UInt64? = node.readMachine {
      $0.needsClusterChecks ? $0.noticeSettings.version : nil
    }
    if version == nil || term != node.term { (monitor, term) = (ClusterMonitor(), node.term) }
    guard let version, version != settingsVersion || monitor.isDue(at: node.wallClock) else {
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
      ClusterFinding(
        check: $0.check, subject: $0.subject.isEmpty ? $0.node : $0.subject,
        isSevere: $0.verdict == .bad, message: $0.finding,
        nextStep: $0.remedy)
    }.filter { keys.insert($0.key).inserted }
  }
}
