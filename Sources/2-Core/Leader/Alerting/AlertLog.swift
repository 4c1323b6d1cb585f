import Messages
import Queries
public import StateMachine
public import Units

/// Decides which alerts the leader writes to its log, whether or not anybody is notified of them.
///
/// It only reads the state, and each node has its own. A new leader therefore writes the open alerts that
/// its own log does not have yet.
public struct AlertLog: Sendable {
  public struct Line: Hashable, Sendable {
    /// The ID of the incident, such as `job/backup` or `disk/n1`.
    public var incident: String
    /// The problem, without any output or error text of the job, which could contain a password.
    public var message: String
    public var nextStep: String
  }

  private struct Key: Hashable {
    var job = RecordID.none
    /// The kind of a job's problem, or the key of a finding.
    var name: String
  }

  private struct Entry {
    var written: Instant
    /// The number of the last pass that saw the alert.
    var pass: UInt64
    /// A failure that is newer than this is another alert. It is nil while the failures go on.
    var recovered: Instant?
    /// When the logged failures began.
    var since: Instant?
    var isSevere = false
  }

  /// Further alerts wait for the next minute.
  static let maxLinesPerMinute = 100
  /// Limits the time of one step.
  static let maxJobsPerStep = 1_000
  private static let passInterval = TimeSpan.seconds(2)
  /// How long a failure waits to be logged after its job has recovered. It covers a change of leader.
  private static let maxFailureAge = TimeSpan.minutes(5)

  private var entries: [Key: Entry] = [:]
  /// The jobs that the current pass has yet to visit.
  private var unvisited: ArraySlice<RecordID> = []
  private var pass: UInt64 = 0
  private var passStart = Instant.epoch
  private var minute = (start: Instant.epoch, lines: 0, hasCountedWaiting: false)
  private var waiting = 0

  public init() {}

  /// Visits some jobs, and returns the alerts that have opened. Call it about twice a second.
  ///
  /// - Returns: the lines, and at most once a minute the number of alerts that the limit holds back.
  public mutating func step(_ machine: StateMachine, findings: [ClusterFinding], at now: Instant)
    -> (lines: [Line], waiting: Int)
  {
    if now < passStart { self = AlertLog() }
    guard machine.heldSince == nil, !unvisited.isEmpty || now - passStart >= Self.passInterval
    else { return ([], 0) }
    if now - minute.start >= .minutes(1) { minute = (now, 0, false) }
    var lines: [Line] = []
    if unvisited.isEmpty {
      (pass, passStart, waiting) = (pass + 1, now, 0)
      unvisited = machine.jobs.order.map { machine.jobs[job: $0].id }[...]
      for finding in findings where machine.silenceEnd(host: finding.host) == nil {
        if isNew(finding, at: now) {
          lines.append(
            Line(incident: finding.key, message: finding.message, nextStep: finding.nextStep))
        }
      }
    }
    var reader = HealthReader(at: max(now, machine.time))
    while reader.work < Self.maxJobsPerStep * 20, let id = unvisited.popFirst() {
      reader.work += 20
      guard let job = machine.jobs.slot(of: id), !machine.jobs[job: job].isUnlisted else {
        continue
      }
      for (problem, isOver) in Self.alerts(of: job, machine, &reader)
      where machine.silenceEnd(job: id, host: problem.host) == nil
        && isNew(problem, of: id, isOver: isOver, at: now)
      {
        lines.append(Line(problem, of: job, isOver: isOver, machine))
      }
    }
    guard unvisited.isEmpty else { return (lines, 0) }
    // An alert that returns within a minute of its line is the same alert.
    entries = entries.filter { [pass] in $1.pass == pass || now - $1.written < .minutes(1) }
    guard waiting > 0, !minute.hasCountedWaiting else { return (lines, 0) }
    minute.hasCountedWaiting = true
    return (lines, waiting)
  }

  /// Returns the problems that recipients would be notified of. They include a failure that is over,
  /// because a job can fail and recover between two passes.
  private static func alerts(of job: Int32, _ machine: StateMachine, _ reader: inout HealthReader)
    -> [(problem: JobProblem, isOver: Bool)]
  {
    let (statistics, now) = (machine.jobs[job: job].counts.statistics, reader.now)
    let isRecent = now - statistics.lastFailure.time < maxFailureAge
    let isOld = !isRecent && (!machine.isInService(job) || machine.isRetiredSinceFailure(job))
    var found = reader.problems(of: job, in: machine)
      .filter { $0.notifyTime <= now && !(isOld && $0.state == .failing) }.map { ($0, false) }
    if isRecent, statistics.failingSince == nil,
      machine.ownNotifyPolicy(of: job)?.afterFailures ?? 0 <= 1
    {
      let last = statistics.lastFailure
      found.append(
        (JobProblem(reason: .lastRunFailed, since: last.time, execution: last.execution), true))
    }
    return found
  }

  private mutating func isNew(_ finding: ClusterFinding, at now: Instant) -> Bool {
    let key = Key(name: finding.key)
    entries[key]?.pass = pass
    if let entry = entries[key], entry.isSevere || !finding.isSevere { return false }
    return admit(key, Entry(written: now, pass: pass, isSevere: finding.isSevere))
  }

  private mutating func isNew(
    _ problem: JobProblem, of job: RecordID, isOver: Bool, at now: Instant
  )
    -> Bool
  {
    let key = Key(job: job, name: problem.reason.protoName ?? "")
    let since = problem.reason == .lastRunFailed ? problem.since : nil
    if var entry = entries[key] {
      entry.pass = pass
      // The last failure of a job that has just recovered belongs to the alert that was logged.
      if entry.recovered == nil, isOver || since != entry.since {
        entry.recovered = isOver ? since : entry.since
      }
      entries[key] = entry
      // A job that keeps failing and recovering gets one line a minute.
      guard let since, let recovered = entry.recovered, since > recovered,
        now - entry.written >= .minutes(1)
      else { return false }
    }
    return admit(
      key, Entry(written: now, pass: pass, recovered: isOver ? since : nil, since: since))
  }

  private mutating func admit(_ key: Key, _ entry: Entry) -> Bool {
    guard minute.lines < Self.maxLinesPerMinute else {
      waiting += 1
      return false
    }
    minute.lines += 1
    entries[key] = entry
    return true
  }
}

extension AlertLog.Line {
  fileprivate init(_ problem: JobProblem, of job: Int32, isOver: Bool, _ machine: StateMachine) {
    let name = machine.jobs[job: job].name
    guard !isOver else {
      self.init(
        incident: "job/\(name)", message: "A run failed, and a later one has succeeded.",
        nextStep: "See the failed run with 'clusterctl execution get \(problem.execution.text)'.")
      return
    }
    var health = problem.message
    health.cause = ""
    let repair = problem.reason == .lastRunFailed ? machine.repair(of: problem, job: job) : .requeue
    health.addWording(job: name, flow: problem.flow?.text, repair: repair)
    self.init(incident: "job/\(name)", message: health.message, nextStep: health.nextStep)
  }
}
