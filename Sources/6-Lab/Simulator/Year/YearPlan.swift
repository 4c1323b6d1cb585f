import Messages
package import Units

package struct YearOptions: Sendable {
  package enum Fault: String, CaseIterable, Sendable {
    case newLeader, timedPause, timedFreeze, permanentPause, maintenance, allowedLongRun
    case worsening, slowThenHanging
    case failing, flapping, hanging, imposedPause, skippedRuns, absentHost, absentFleetHost
    case lowDisk, outage, clockAhead, expiry, brokenMail, brokenChannels
    case forgottenPause, forgottenDisable, forgottenQueue, forgottenFreeze

    /// These are part of normal operation, and must not cause a message.
    static let harmless: [Fault] = [
      .newLeader, .timedPause, .timedFreeze, .permanentPause, .maintenance, .allowedLongRun,
    ]

    var isForgotten: Bool {
      [.forgottenPause, .forgottenDisable, .forgottenQueue, .forgottenFreeze].contains(self)
    }
  }

  package enum Safeguard: String, CaseIterable, Sendable {
    case watchdog, heartbeatRule, damping, acknowledgementRule
  }

  package var days: Int64 = 365
  /// The maximum interval between two rounds of the leader.
  package var step = TimeSpan.minutes(30)
  /// If this is empty, the seed chooses.
  package var faults: [Fault] = []
  package var without: [Safeguard] = []

  package init() {}
}

/// A job that runs every `period` hours, beginning at `hour` on the first day.
struct YearJob {
  var name: String
  var hosts: [String]
  var period: Int64
  var hour: Int64
  var successWithin: TimeSpan?
  /// The hour at which a daily window of three hours begins.
  var window: Int64?
  var queue = ""
  var longerThan: TimeSpan?

  static let sync = YearJob(name: "sync", hosts: ["db"], period: 4, hour: 1)
  static let purge = YearJob(
    name: "purge", hosts: ["app"], period: 8, hour: 6, window: 21, queue: "night")
  static let ordinary = [
    sync, purge,
    YearJob(name: "backup", hosts: ["db"], period: 24, hour: 2, successWithin: .hours(26)),
    YearJob(name: "report", hosts: ["db"], period: 8, hour: 3, window: 10),
    YearJob(name: "fleet", hosts: ["web1", "web2"], period: 24, hour: 4),
  ]
  /// Its schedule pauses when a run fails.
  static let ledger = YearJob(name: "ledger", hosts: ["app"], period: 24, hour: 5)
  static let crunch = YearJob(
    name: "crunch", hosts: ["app"], period: 6, hour: 1, longerThan: .hours(20))
  static let weekly = YearJob(name: "weekly", hosts: ["db"], period: 168, hour: 7)

  var scheduleName: String { "\(name)/every" }

  var windows: [ExclusionWindow] {
    window.map { [ExclusionWindow(cron: "0 \($0) * * *", span: .hours(3))] } ?? []
  }

  /// Only one job has recipients of its own. The operators get the alerts of the others.
  var definition: Job {
    var job = Job(name: name, queue: queue, command: name)
    job.placement = Placement(required: "role = \(hosts[0].prefix(3))")
    if hosts.count > 1 { job.target = Target(mode: .all) }
    job.notify = successWithin.map {
      NotifyPolicy(to: ["ana@example.org", "pager"], successWithin: $0)
    }
    if let longerThan { job.notify = NotifyPolicy(longerThan: longerThan) }
    return job
  }

  var schedule: Schedule {
    let hours = stride(from: hour, to: 24, by: Int(period)).map { "\($0)" }.joined(separator: ",")
    var schedule = Schedule(
      name: "every", job: name, timing: .cron("0 \(hours) * * \(period > 24 ? "5" : "*")"),
      overlap: .skip)
    schedule.pauseOnFailure = name == Self.ledger.name
    if queue.isEmpty { schedule.exclusions = windows }
    return schedule
  }
}
