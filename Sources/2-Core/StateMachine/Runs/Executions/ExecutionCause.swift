import Units

/// The information that a handler receives about why it is running. A requeue inherits it, so that
/// a report for 10 March is still generated for 10 March.
struct ExecutionCause: Hashable, Sendable {
  var due = Instant.epoch
  /// Equal to `due`, unless jitter or a late decision delayed the run.
  var jittered = Instant.epoch
  var fired = Instant.epoch
  var schedule = RecordID.none
  var scheduleName = ""
  var standsFor: UInt64 = 0
  var backfill = RecordID.none
  /// The event that started a listener.
  var event = RecordID.none
}

extension ExecutionCause {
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
  var firstCause: ExecutionCause {
    inherited
      ?? ExecutionCause(
        due: due, jittered: notBefore, fired: created, schedule: schedule,
        scheduleName: scheduleName, standsFor: standsFor, backfill: backfill,
        event: origin == .listener ? cause : .none)
  }
}
