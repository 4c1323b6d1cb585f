import Messages
import Queries
import StateMachine
import Telemetry
import Units

/// The series of unhealthy jobs, absent hosts and expiring tokens.
struct AlertMetrics {
  let report: AlertReport
  /// The maximum number of jobs, and of hosts, that get their own series.
  var maxNamed = 500

  func write(to text: inout MetricsText) {
    // An alert on a step's own job must fire even if the failure is reported on the flow.
    var health = report.jobs
    health.unhealthy += health.reportedByFlows
    for state in [JobHealth.State.healthy, .failing, .overdue, .stuck, .stale] {
      text.add(Family.jobsByHealth, [label(state)], count: health.count(state))
    }
    for job in health.unhealthy.prefix(maxNamed) {
      text.add(Family.jobUnhealthy, [job.name] + labels(job.health), count: 1)
    }
    let others = Dictionary(grouping: health.unhealthy.dropFirst(maxNamed)) {
      labels($0.health)
    }
    for (labels, jobs) in others.sorted(by: { $0.key.lexicographicallyPrecedes($1.key) }) {
      text.add(Family.jobUnhealthy, [JobOutcomes.other] + labels, count: jobs.count)
    }
    text.add(Family.absentHosts, count: report.hosts.count)
    for host in report.hosts.prefix(maxNamed) {
      text.add(Family.hostAway, [host.name], duration: max(.zero, report.now - host.since))
    }
    text.add(Family.failingLogBuckets, count: report.buckets.count)
    text.add(Family.expiringTokens, count: report.tokens.count)
    text.add(Family.tokenExpiry, count: report.tokens.first?.end.seconds ?? 0)
  }

  private func labels(_ health: JobHealth) -> [String] {
    [label(health.state), label(health.reason)]
  }

  private func label(_ value: some WireEnum) -> String { value.protoName?.lowercased() ?? "" }
}
