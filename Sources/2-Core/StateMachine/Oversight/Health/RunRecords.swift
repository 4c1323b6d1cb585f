import Definitions
package import Messages
package import Units

/// How the last run of a failing job ended. It is kept here because apply cannot read the
/// execution's record later.
package struct LastFailure: Hashable, Sendable {
  private static let maxErrorBytes = 512

  /// FAILED, TIMEOUT, EXPIRED, ATTEMPT_LOST, POISONED, MAY_HAVE_RUN or CLEANUP_FAILED.
  package var reason: String
  package var error: String
  package var exitCode: Int32
  package var attempt: UInt16
  package var host: String
  /// Whether the run expired while a user had the job stopped, in which case no notification is
  /// sent.
  package var isExcused = false
  /// For a flow or a fleet run, the first member that failed. The other fields then describe that
  /// member.
  package var part = RecordID.none
  package var partJob = RecordID.none
  package var step = ""
  /// Set if the job has failed only as a part of other jobs' flows since its last success.
  package var incident: FlowIncident?

  /// The host whose absence alone has failed a run on several hosts.
  package var absentHost: String? { attempt == 0 && !host.isEmpty ? host : nil }

  init(_ ended: FinishedExecution, attempt: UInt16, host: String) {
    let isLost = ["ATTEMPT_LOST", "POISONED", "MAY_HAVE_RUN"].contains(ended.reason)
    reason = isLost ? ended.reason : ended.state.name
    error = ended.last.error.prefix(bytes: LastFailure.maxErrorBytes)
    if case .resultTooLarge? = ended.last.fault { error = "RESULT_TOO_LARGE" }
    if case .logTooLarge? = ended.last.fault { error = "OUTPUT_LIMIT" }
    if case .abandoned? = ended.last.fault { error = "ABANDONED" }
    exitCode = ended.last.exitCode
    self.attempt = attempt
    self.host = host
  }

  init(from record: inout RecordReader) {
    (reason, error, host) = (record.text(), record.text(), record.text())
    exitCode = Int32(truncatingIfNeeded: record.signed())
    attempt = UInt16(truncatingIfNeeded: record.number())
    (isExcused, part, step) = (record.flag(), record.id(), record.text())
    if part != .none { partJob = record.id() }
    guard record.flag() else { return }
    incident = FlowIncident(job: record.id(), run: record.id(), isAllowed: record.flag())
  }

  func write(to record: inout RecordWriter) {
    for text in [reason, error, host] { record.text(text) }
    record.signed(Int64(exitCode))
    record.number(UInt64(attempt))
    record.flag(isExcused)
    record.id(part)
    record.text(step)
    if part != .none { record.id(partJob) }
    record.flag(incident != nil)
    guard let incident else { return }
    record.id(incident.job)
    record.id(incident.run)
    record.flag(incident.isAllowed)
  }

  package func describe(in notification: inout JobNotice) {
    (notification.reason, notification.error, notification.exitCode) = (reason, error, exitCode)
    (notification.attempt, notification.host) = (UInt32(attempt), host)
  }
}

/// The first failure among the descendants of a parent that has not ended yet.
struct PartFailure: Hashable, Sendable {
  var parent: RecordID
  var failure: LastFailure
}

/// The consecutive scheduled runs that one schedule has missed. When a run ends, only the runs
/// missed since its creation remain counted. A job that is always much slower than its schedule
/// therefore stays overdue, instead of alternating between alert and recovery.
package struct MissedRuns: Hashable, Sendable {
  package enum Cause: UInt8, Sendable, CaseIterable {
    case overlap, missed, queueFull, replaced, waiting, event

    package var name: String {
      switch self {
      case .overlap: "OVERLAP"
      case .missed: "MISSED"
      case .queueFull: "QUEUE_FULL"
      case .replaced: "REPLACED"
      case .waiting: "WAITING"
      case .event: "EVENT"
      }
    }
  }

  /// This many consecutive missed runs always make a job overdue.
  static let maxInARow: UInt64 = 3
  /// A single missed run is enough if the blocking run is older than this, because the alert for a
  /// nightly job cannot wait for three misses.
  package static let maxGap = TimeSpan.minutes(90)

  package var schedule: RecordID
  package var since: Instant
  package var cause = Cause.overlap
  package var count: UInt64 = 0
  package var isOverdue = false
  /// Like `count` and `isOverdue`, but only since the schedule last created a run that nothing
  /// blocked.
  var recentCount: UInt64 = 0
  package var isRecentlyOverdue = false

  init(schedule: RecordID, since: Instant) {
    self.schedule = schedule
    self.since = since
  }

  /// - Parameter isSerious: whether these runs make the job overdue, however few they are.
  mutating func add(_ missed: UInt64, _ cause: Cause, isSerious: Bool) {
    self.cause = cause
    count &+= missed
    recentCount &+= missed
    if isSerious || recentCount >= MissedRuns.maxInARow { isRecentlyOverdue = true }
    if isRecentlyOverdue || count >= MissedRuns.maxInARow { isOverdue = true }
  }

  init(from record: inout RecordReader) {
    self.init(schedule: record.id(), since: record.time())
    (cause, count, isOverdue) = (record.value(), record.number(), record.flag())
    (recentCount, isRecentlyOverdue) = (record.number(), record.flag())
  }

  func write(to record: inout RecordWriter) {
    record.id(schedule)
    record.time(since)
    record.byte(cause.rawValue)
    record.number(count)
    record.flag(isOverdue)
    record.number(recentCount)
    record.flag(isRecentlyOverdue)
  }
}
