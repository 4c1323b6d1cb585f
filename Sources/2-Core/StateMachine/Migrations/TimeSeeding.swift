package import Definitions
import Messages
package import Units

/// How far the leader has come in giving states to the times from before machine version 13. Apply cannot
/// read the retained runs and skips, so this takes several entries after the raise. Backfills wait.
package struct TimeSeeding: Hashable, Sendable {
  /// The time and the first ID of the raise.
  package var time: Instant
  package var end: RecordID
  /// The runs of this job below `execution` come next, and then those of later jobs. Nil afterwards.
  package var job: RecordID? = RecordID.none
  package var execution: RecordID
  /// The skips of the schedules from this one on come last.
  package var schedule = RecordID.none
}

extension TimeSeeding {
  func write(to record: inout RecordWriter) {
    record.time(time)
    record.id(end)
    record.optional(job) { $1.id($0) }
    record.id(execution)
    record.id(schedule)
  }

  init(from record: inout RecordReader) {
    self.init(
      time: record.time(), end: record.id(), job: record.optional { $0.id() },
      execution: record.id(), schedule: record.id())
  }
}

/// One step of the seeding. No step overwrites a state, so the newest run of a time decides it.
package struct SeedTimesCommand: Hashable, Sendable {
  package struct Run: Hashable, Sendable {
    var schedule: RecordID
    var due: Instant
    var id: RecordID
    /// Nil if the run was live.
    var end: ExecutionState?
    var isWatched: Bool

    package init(_ id: RecordID, _ creation: NewExecutionRecord, end: ExecutionState?) {
      (schedule, due) = (creation.firstCause.schedule, creation.firstCause.due)
      (self.id, self.end, isWatched) = (id, end, creation.origin == .watched)
    }

    fileprivate init(from record: inout RecordReader) {
      (schedule, due, id) = (record.id(), record.time(), record.id())
      (end, isWatched) = (record.optional { $0.value() as ExecutionState }, record.flag())
    }
  }

  package struct Skips: Hashable, Sendable {
    var schedule: RecordID
    var reason: SkipReason
    var pieces: [TimePiece]

    package init(of schedule: RecordID, reason: SkipReason, pieces: [TimePiece]) {
      (self.schedule, self.reason, self.pieces) = (schedule, reason, pieces)
    }
  }

  /// The command has no effect unless the seeding is at this position.
  var from: TimeSeeding
  /// Nil if this is the last step.
  package var next: TimeSeeding?
  package var runs: [Run] = []
  package var skips: [Skips] = []

  package init(from: TimeSeeding) { (self.from, next) = (from, from) }

  package func encoded() -> Bytes {
    var record = RecordWriter()
    record.byte(1)
    from.write(to: &record)
    record.optional(next) { $0.write(to: &$1) }
    record.number(runs.count)
    for run in runs {
      record.id(run.schedule)
      record.time(run.due)
      record.id(run.id)
      record.optional(run.end) { $1.byte($0.rawValue) }
      record.flag(run.isWatched)
    }
    record.number(skips.count)
    for item in skips {
      record.id(item.schedule)
      record.byte(item.reason.rawValue)
      TimePiece.write(item.pieces, to: &record)
    }
    return record.bytes
  }

  /// Returns nil if the bytes are not a valid command.
  init?(_ bytes: ArraySlice<UInt8>) {
    var record = RecordReader(bytes)
    guard record.byte() == 1 else { return nil }
    (from, next) = (TimeSeeding(from: &record), record.optional(TimeSeeding.init(from:)))
    runs = (0..<record.items()).map { _ in Run(from: &record) }
    skips = (0..<record.items()).map { _ in
      Skips(of: record.id(), reason: record.value(), pieces: TimePiece.read(from: &record))
    }
    if record.isDamaged || !record.isAtEnd { return nil }
  }
}

extension StateMachine {
  /// Declares what machine version 12 guessed from the jobs' commands, and begins the seeding.
  mutating func migrateSchedules(_ output: inout ApplyOutput) {
    guard !schedules.schedules.isEmpty else { return }
    for slot in jobs.order where !jobs[job: slot].schedules.isEmpty {
      output.onProgress?()
      let isDated = dependsOnDate(jobs[job: slot].name)
      for index in jobs[job: slot].schedules.compactMap(schedules.index(of:)) {
        let gainsEach = isDated && schedules[index].catchUp == .latest
        guard gainsEach || !schedules[index].leftOut.isEmpty else { continue }
        if gainsEach {
          (schedules[index].catchUp, schedules[index].hasEachByUpgrade) = (.all, true)
        }
        schedules[index].leftOut = []
        putSchedule(index, &output)
      }
    }
    let end = RecordID(index: index.next().next(), position: 0)
    schedules.times.setSeeding(TimeSeeding(time: time, end: end, execution: end), &output)
  }

  mutating func seedTimes(_ command: SeedTimesCommand, _ output: inout ApplyOutput)
    -> CommandOutcome
  {
    // If a run has ended since the leader read it, the leader reads the step again.
    guard schedules.times.seeding == command.from,
      command.runs.allSatisfy({ ($0.end == nil) == (executions.slot(of: $0.id) != nil) })
    else { return .success([]) }
    for run in command.runs {
      guard let index = schedules.index(of: run.schedule), schedules.times.claims[run.id] == nil
      else { continue }
      let range = StateRange(TimeSeries(run.due), entry(of: run, index))
      changeTimes(of: index, &output) { $0.add(range) }
    }
    for item in command.skips {
      guard let index = schedules.index(of: item.schedule) else { continue }
      // Earlier releases promised that the times of a stop are dropped.
      let isStop = [.paused, .frozen, .disabled].contains(item.reason)
      let entry =
        isStop
        ? TimeEntry(.skipped, reason: item.reason) : entry(forUnstarted: item.reason, of: index)
      changeTimes(of: index, &output) { $0.add(item.pieces, as: entry) }
    }
    if command.from.job == nil { markDeletedRunsUnknown(in: command, &output) }
    schedules.times.setSeeding(command.next, &output)
    return .success([])
  }

  private func entry(of run: SeedTimesCommand.Run, _ index: Int) -> TimeEntry {
    let duty: TimeEntry.Duty =
      run.isWatched ? .waived : schedules[index].needsEachTime ? .lasting : .untilReplaced
    guard let end = run.end else { return TimeEntry(.open, duty: duty, run: run.id) }
    let isDismissed =
      (end == .failed || end == .timeout) && !run.isWatched && deadLetters.job(of: run.id) == nil
    return isDismissed ? TimeEntry(.dismissed, end: end) : TimeEntry(ofRun: run.id, end, duty: duty)
  }

  /// Retention has deleted the runs of some earlier times, which a backfill must not repeat unasked.
  private mutating func markDeletedRunsUnknown(
    in command: SeedTimesCommand, _ output: inout ApplyOutput
  ) {
    let end = schedules.lowerBound(command.next?.schedule ?? command.from.end)
    for index in min(end, schedules.lowerBound(command.from.schedule))..<end {
      let (start, last) = (
        schedules[index].created, min(schedules[index].decided, command.from.time)
      )
      guard start < last, schedules[index].fired > 0 || schedules[index].skips != nil else {
        continue
      }
      changeTimes(of: index, &output) { $0.markUnknown(start...last) }
    }
  }
}
