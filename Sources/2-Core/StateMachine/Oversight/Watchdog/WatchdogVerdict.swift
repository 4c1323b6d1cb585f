import Definitions
package import Units

/// The watchdog's conclusion about one job. A healthy job has the empty verdict.
package struct WatchdogVerdict: Hashable, Sendable {
  /// A scheduled time after which no run has finished. It is stored once it is overdue, or when an
  /// edit has made it impossible to derive from the schedule.
  package struct OwedRun: Hashable, Sendable {
    package var time: Instant
    package var schedule: String
    package var status = Status.pending

    package init(time: Instant, schedule: String) { (self.time, self.schedule) = (time, schedule) }
  }

  /// The state of an owed run at its deadline. The raw values are codes of `JobHealth.detail`.
  package enum Status: String, Sendable {
    case pending = ""
    case noRun = "NO_RUN"
    case unfinished = "UNFINISHED"
    case cancelled = "CANCELLED"
  }

  package var owed: OwedRun?
  /// Whether `owed` suggests that no schedule in the cluster is firing.
  package var blamesScheduler = false
  /// The start of the period of `success_within`, if that period has run out.
  package var staleSince: Instant?
  /// The oldest stop without an end.
  package var stop: JobStop?
  package var isStopOverdue = false
  /// Apply detects an imposed pause by itself. A change of this flag only triggers a check.
  package var hasImposedPause = false

  package init() {}

  func write(to record: inout RecordWriter) {
    for flag in [blamesScheduler, isStopOverdue, hasImposedPause] { record.flag(flag) }
    record.time(staleSince ?? .epoch)
    record.flag(owed != nil)
    if let owed {
      record.time(owed.time)
      record.text(owed.schedule)
      record.text(owed.status.rawValue)
    }
    record.text(stop?.kind.rawValue ?? "")
    if let stop {
      record.text(stop.subject)
      record.time(stop.since)
    }
  }

  init(from record: inout RecordReader) {
    blamesScheduler = record.flag()
    isStopOverdue = record.flag()
    hasImposedPause = record.flag()
    staleSince = Rendering.time(record.time())
    if record.flag() {
      var run = OwedRun(time: record.time(), schedule: record.text())
      run.status = Status(rawValue: record.text()) ?? .pending
      owed = run
    }
    if let kind = JobStop.Kind(rawValue: record.text()) {
      stop = JobStop(kind: kind, subject: record.text(), since: record.time())
    }
  }
}

/// Replaces the verdicts of some jobs.
package struct VerdictsCommand: Sendable {
  package var items: [(job: RecordID, verdict: WatchdogVerdict)] = []

  package init() {}

  package func encoded() -> Bytes {
    var record = RecordWriter()
    record.byte(1)
    record.number(items.count)
    for item in items {
      record.id(item.job)
      item.verdict.write(to: &record)
    }
    return record.bytes
  }

  /// Returns nil if the bytes are not a valid command.
  init?(_ bytes: ArraySlice<UInt8>) {
    var record = RecordReader(bytes)
    guard record.byte() == 1 else { return nil }
    items = (0..<record.items()).map { _ in (record.id(), WatchdogVerdict(from: &record)) }
    if record.isDamaged || !record.isAtEnd { return nil }
  }
}
