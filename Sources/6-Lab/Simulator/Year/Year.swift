import Checkers
import Leader
import Messages
import Scheduler
import StateMachine
import Units

/// Months of an unattended cluster. The real state machine, scheduler and alerting run without Raft,
/// in virtual time that jumps from one round of the leader to the next.
package final class Year {
  /// Midnight UTC on Friday, 1 January 2027.
  static let start = Instant(seconds: 1_798_761_600)

  let options: YearOptions
  let kinds: [YearOptions.Fault]
  let hasOverlappingFaults: Bool
  let jobs: [YearJob]
  package var trace: ((String) -> Void)?

  var random: SeededGenerator
  var now = Year.start
  var history = AlertHistory()
  var violations: [String] = []

  var faults: [ActiveFault] = []
  var faultStarts: [(time: Instant, incident: String)] = []
  /// The kinds that are still to come before any kind is repeated.
  var deck: [YearOptions.Fault] = []
  var nextFault = Year.start + .hours(24)
  /// When the most recent fault ended.
  var calmSince = Year.start

  var node = LogFollower(StateMachine())
  var term = Term.zero
  var leader = (scheduler: Scheduler(), watchdog: Watchdog(), monitor: ClusterMonitor())
  var sessions: [(host: String, id: RecordID)] = []
  var running: [Grant] = []
  /// When each run began that is being held up.
  var heldSince: [RecordID: Instant] = [:]

  var nextCronRun = Year.start + .hours(YearJob.watched.hour)
  /// The wrapper's reports that the cluster has not accepted yet.
  var spool: [ReportRunRequest] = []

  var machine: StateMachine { node.machine }

  /// Of every four seeds, two have one fault at a time, one has overlapping faults and one has none.
  package init(seed: UInt64, options: YearOptions) {
    self.options = options
    random = RandomStreams(seed: seed).faults
    let drawn = seed % 4 == 3 ? YearOptions.Fault.harmless : YearOptions.Fault.allCases
    kinds = options.faults.isEmpty ? drawn : options.faults
    hasOverlappingFaults = seed % 4 == 2
    // A weekly job recovers so late that the messages about two faults would mix.
    let hasWeekly = seed % 4 == 2 || seed % 4 == 3 && options.faults.isEmpty
    jobs = YearJob.ordinary + [.ledger, .crunch, .watched] + (hasWeekly ? [.weekly] : [])
  }

  package var summary: String {
    "\(history.successes.count) successes, \(history.messages.count) messages, \(machine.index) entries"
  }

  /// Returns the violations.
  package func run() -> [String] {
    setUp()
    let end = Year.start + .hours(24 * options.days)
    while now < end, violations.isEmpty {
      changeFaults()
      runCron()
      if !has(.outage) { lead() }
      var next = now + options.step
      if let time = machine.soonestWakeUp, time > now { next = min(next, time + .milliseconds(1)) }
      let soon = now + .minutes(1)
      if !has(.outage), machine.dueRecipients(at: soon).contains(where: isReachable) {
        next = min(next, soon)
      }
      now = next
    }
    for fault in faults { recordStop(fault) }
    for grant in running { recordLongRun(grant) }
    let isPlanned = kinds.allSatisfy(YearOptions.Fault.harmless.contains)
    violations += history.unreportedWorsening(until: now) + history.unreportedMisses(until: now)
    violations += history.irregularSummaries(from: Year.start, until: now, mayBeLate: !isPlanned)
    if isPlanned { violations += history.falseAlarms }
    violations +=
      hasOverlappingFaults ? history.excessMessages(ofFaults: faultStarts) : history.excessMessages
    // A heartbeat that is never sent would excuse everything.
    if history.heartbeats.first != Year.start { violations.append("the heartbeat did not start") }
    return violations
  }

  private func setUp() {
    term = term.next()
    apply(.raiseVersion, RaiseVersionCommand(StateMachine.newestVersion).encoded())
    electLeader()
    var settings = NoticeSettings(
      smtpUrl: "smtp://localhost", sender: "carillon@example.org", allowedHosts: ["*.example.org"],
      heartbeatUrl: "https://monitor.example.org/ping")
    request(.updateNoticeSettings, UpdateNoticeSettingsRequest(settings: settings))
    let pager = NoticeChannel(name: "pager", url: "https://pager.example.org/in")
    request(.createNoticeChannel, CreateNoticeChannelRequest(channel: pager))
    (settings.operators, settings.weeklySummary) = (["ops@example.org", pager.name], true)
    request(
      .updateNoticeSettings,
      UpdateNoticeSettingsRequest(settings: settings, updateMask: ["operators", "weekly_summary"]))
    let queue = Queue(name: YearJob.purge.queue, windows: YearJob.purge.windows)
    request(.updateQueue, UpdateQueueRequest(queue: queue))
    for host in Set(jobs.flatMap(\.hosts)).sorted() where !YearJob.watched.hosts.contains(host) {
      connect(host)
    }
    createConsumer()
    for job in jobs {
      request(.createJob, CreateJobRequest(job: job.definition))
      request(.createSchedule, CreateScheduleRequest(schedule: job.schedule))
      history.schedules.append(
        (job.name, job.hosts, now + .hours(job.hour), .hours(job.period), job.successWithin))
      guard let hour = job.window else { continue }
      for start in (0..<options.days).map({ now + .hours(24 * $0 + hour) }) {
        history.stops.append(([job.name], start...start + .hours(3), false))
      }
    }
  }

  func log(_ text: @autoclosure () -> String) {
    trace?("\(Instant(seconds: now.seconds)) \(text())")
  }

  @discardableResult func request(_ kind: CommandKind, _ request: some WireMessage) -> Bytes {
    apply(kind, request.encoded())
  }

  @discardableResult func apply(_ kind: CommandKind, _ body: Bytes) -> Bytes {
    apply(Command(CommandHeader(kind, principal: "test"), body: body))
  }

  /// Applies a command in an entry of its own, and returns the response. A rejection is a violation.
  @discardableResult func apply(_ command: Command, at time: Instant? = nil) -> Bytes {
    let output = node.apply(command, at: time ?? now, term: term)
    for effect in output.leaderEffects {
      if case .granted(let grant) = effect { running.append(grant) }
    }
    if case .success(let answer) = output.outcomes.first { return answer }
    violations.append("\(command.header.kind) was rejected at \(now): \(output.outcomes)")
    return []
  }
}
