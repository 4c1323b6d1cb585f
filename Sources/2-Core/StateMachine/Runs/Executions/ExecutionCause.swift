import Definitions
package import Units

/// The information that a handler receives about why it is running. A requeue inherits it, so that
/// a report for 10 March is still generated for 10 March.
package struct ExecutionCause: Hashable, Sendable {
  package var due = Instant.epoch
  /// Equal to `due`, unless jitter or a late decision delayed the run.
  package var jittered = Instant.epoch
  package var fired = Instant.epoch
  package var schedule = RecordID.none
  package var scheduleName = ""
  package var standsFor: UInt64 = 0
  package var backfill = RecordID.none
  /// The event that started a listener.
  package var event = RecordID.none
}

extension ExecutionCause {
  /// The cause of an execution to which a scheduled run has led. It names no schedule, because the
  /// execution is not one of the schedule's runs.
  init(following scheduled: ScheduledTime, event: RecordID = .none, at time: Instant) {
    self.init(
      due: scheduled.due, jittered: scheduled.due, fired: time, standsFor: 1,
      backfill: scheduled.backfill, event: event)
  }

  package var isScheduled: Bool { schedule != .none || standsFor > 0 }

  func write(to record: inout RecordWriter) {
    record.time(due)
    record.duration(jittered - due)
    record.duration(fired - due)
    record.id(schedule)
    record.text(scheduleName)
    record.number(standsFor)
    record.id(backfill)
    record.id(event)
  }

  init(from record: inout RecordReader) {
    due = record.time()
    jittered = due + record.duration()
    fired = due + record.duration()
    schedule = record.id()
    scheduleName = record.text()
    standsFor = record.number()
    backfill = record.id()
    event = record.id()
  }
}

extension NewExecutionRecord {
  /// The execution's own cause or, after any number of requeues, the cause of the original
  /// execution.
  package var firstCause: ExecutionCause {
    inherited
      ?? ExecutionCause(
        due: due, jittered: notBefore, fired: created, schedule: schedule,
        scheduleName: scheduleName, standsFor: standsFor, backfill: backfill,
        event: origin == .listener ? cause : .none)
  }
}

/// What a scheduled run passes on to its parts, its events and its follow-ups.
struct ScheduledTime: Hashable, Sendable {
  var due: Instant
  var backfill = RecordID.none
}

extension ScheduledTime {
  func write(to record: inout RecordWriter) {
    record.time(due)
    record.id(backfill)
  }

  init(from record: inout RecordReader) { self.init(due: record.time(), backfill: record.id()) }
}

extension CreationFields {
  /// The backfill of which this execution is a run, or the requeue of a run.
  package var ownBackfill: RecordID {
    guard origin == .requeue, let inherited, inherited.schedule != .none else { return backfill }
    return inherited.backfill
  }
}

extension NewExecution {
  /// The value for `LiveExecution.carriedTime`.
  var carriedTime: ScheduledTime? {
    if backfill != .none, let due { return ScheduledTime(due: due, backfill: backfill) }
    guard let inherited, inherited.isScheduled else { return nil }
    return ScheduledTime(due: inherited.due, backfill: inherited.backfill)
  }
}

extension LiveExecution {
  /// The scheduled time that the execution passes on, if it has one.
  @inline(__always)
  var scheduledTime: ScheduledTime? {
    schedule != .none && role.isRegular ? ScheduledTime(due: due) : carriedTime
  }
}
