import Leader
import Messages
import StateMachine
import Units

/// The leader's decisions about alerts, which apply stores only if their basis still holds.
extension Scripts {
  static let alertDecisions: [Change<Leader>] = [
    staleDecisions, worseningFailures, weeklySummaries,
  ]

  private static func decisions(_ leader: Leader) -> [Command] {
    let command = leader.machine.decideAlerts(cluster: "c1") { _ in ListLogsResponse() }
    return command.map { [$0] } ?? []
  }

  private static func staleDecisions(_ leader: inout Leader) {
    leader.worker(on: "h1", boot: "1")
    leader.expectAccepted(.updateNoticeSettings, UpdateNoticeSettingsRequest(settings: mailServer))
    leader.command("backup") { $0.notify = NotifyPolicy(to: ["a@example.org"]) }
    leader.enqueue("backup")
    leader.work(failing: ["backup"])
    let first = decisions(leader)
    // A restored cluster that is on hold stores no decisions.
    leader.restoreBackup()
    leader.apply(first)
    leader.check(leader.notifications.count, is: 0)
    leader.expectAccepted(.release, ReleaseRequest(rerunRunning: true))

    // The recovery is newer than the decision, so it remains to be decided.
    leader.worker(on: "h1", boot: "1")
    let second = decisions(leader)
    leader.enqueue("backup")
    leader.work()
    leader.apply(second)
    leader.check(leader.notifications.map(\.kind), is: [.failed])
    leader.check(leader.machine.undecidedAlerts, is: 1)
    leader.apply(first + second)
    leader.check(leader.notifications.count, is: 1)
    for _ in 0..<3 {
      leader.pass(.minutes(30))
      leader.notify()
    }
    leader.check(leader.notifications.contains { $0.kind == .recovered })
  }

  /// An acknowledged incident is announced again when a further host fails.
  private static func worseningFailures(_ leader: inout Leader) {
    for host in ["w1", "w2", "w3"] { leader.worker(on: host, rack: "w", boot: "1") }
    leader.command("rollout", on: "rack = w") {
      ($0.target, $0.notify) = (Target(mode: .all), NotifyPolicy(to: ["b@example.org"]))
    }
    for (round, hosts) in [["w1"], ["w1"], ["w1", "w2"]].enumerated() {
      leader.enqueue("rollout")
      leader.finishRuns { hosts.contains($0.worker) }
      for _ in 0..<2 {
        leader.notify()
        leader.pass(.hours(1))
      }
      leader.check(leader.notifications.count { $0.job == "rollout" }, is: hosts.count)
      if round == 0 {
        leader.expectAccepted(
          .acknowledgeIncident, AcknowledgeIncidentRequest(incident: "job/rollout"))
      }
    }
  }

  private static func weeklySummaries(_ leader: inout Leader) {
    var settings = mailServer
    (settings.operators, settings.weeklySummary) = (["ops@example.org"], true)
    leader.expectAccepted(.updateNoticeSettings, UpdateNoticeSettingsRequest(settings: settings))
    for week in 1...2 {
      guard let command = leader.machine.sendSummary(json("week \(week)"), at: leader.clock) else {
        return leader.check(false)
      }
      leader.apply([command, command])
      leader.check(leader.notifications.count { $0.kind == .summary && $0.endTime == nil }, is: 1)
      leader.pass(.minutes(1))
      leader.notify()
      leader.pass(.hours(24 * 8))
    }
    leader.expectAccepted(
      .updateNoticeSettings,
      UpdateNoticeSettingsRequest(settings: mailServer, updateMask: ["weekly_summary"]))
    leader.check(leader.machine.noticeSettings.summaryTime, is: nil)
  }
}
