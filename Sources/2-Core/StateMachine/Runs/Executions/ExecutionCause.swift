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
  /// The schedule's time zone. It is empty for UTC, and before machine version 13.
  var zone = ""
}

extension ExecutionCause {
  /// The cause of an execution to which a scheduled run has led. It names no schedule, because the
  /// execution is not one of the schedule's runs.
  init(following scheduled: ScheduledTime, event: RecordID = .none, at time: Instant) {
    self.init(
      due: scheduled.due, jittered: scheduled.due, fired: time, standsFor: 1,
      backfill: scheduled.backfill, event: event, zone: scheduled.zone)
  }

  package var isScheduled: Bool { schedule != .none || standsFor > 0 }

  func write(to record: inout RecordWriter) {
    record.time(due)
    record.duration(jittered - due)
    record.duration(fired - due)
    record.id(schedule)
    record.text(scheduleName)
    record.number(standsFor, after: zone)
    record.id(backfill)
    record.id(event)
  }

  init(from record: inout RecordReader) {
    due = record.time()
    jittered = due + record.duration()
    fired = due + record.duration()
    schedule = record.id()
    scheduleName = record.text()
    (zone, standsFor) = record.zoneAndNumber()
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
        event: origin == .listener ? cause : .none, zone: zone)
  }
}

/// What a scheduled run passes on to its parts, its events and its follow-ups.
package struct ScheduledTime: Hashable, Sendable {
  package var due: Instant
  var backfill = RecordID.none
  /// See `ExecutionCause.zone`.
  package var zone = ""
}

extension ScheduledTime {
  func write(to record: inout RecordWriter) {
    record.time(due)
    record.number(backfill.rawValue, after: zone)
  }

  init(from record: inout RecordReader) {
    let (due, (zone, backfill)) = (record.time(), record.zoneAndNumber())
    self.init(due: due, backfill: RecordID(backfill), zone: zone)
  }
}

extension RecordWriter {
  /// Writes a number that is never the maximum. In front of it, the maximum announces a time zone.
  mutating func number(_ value: UInt64, after zone: String) {
    if !zone.isEmpty {
      number(UInt64.max)
      text(zone)
    }
    number(value)
  }
}

extension RecordReader {
  mutating func zoneAndNumber() -> (String, UInt64) {
    let value = number()
    return value == .max ? (text(), number()) : ("", value)
  }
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
    if backfill != .none || role.isBackfill || !zone.isEmpty, let due {
      return ScheduledTime(due: due, backfill: backfill, zone: zone)
    }
    guard let inherited, inherited.isScheduled else { return nil }
    return ScheduledTime(due: inherited.due, backfill: inherited.backfill, zone: inherited.zone)
  }
}

extension LiveExecution {
  /// The scheduled time that the execution passes on, if it has one.
  @inline(__always)
  var scheduledTime: ScheduledTime? {
    carriedTime ?? (schedule != .none && role.isRegular ? ScheduledTime(due: due) : nil)
  }
}
