import Definitions
package import Units

/// A period that a schedule has passed over without deciding its times, such as a pause. The leader
/// computes them afterwards, from the definition that the schedule had then.
package struct TimeGap: Hashable, Sendable {
  /// The definition. The period begins after its `decided`, and includes its `end`.
  package var schedule: ScheduleState
  /// The entry for the times that are not excluded.
  var entry: TimeEntry
}

extension TimeGap {
  func write(to record: inout RecordWriter) {
    record.blob(schedule.encoded())
    entry.write(to: &record)
  }

  init(of id: RecordID, from record: inout RecordReader) {
    let schedule = ScheduleState(id, record.blob())
    if schedule == nil { record.fail() }
    self.init(schedule: schedule ?? ScheduleState(), entry: TimeEntry(from: &record))
  }
}

/// Supplies the times of the oldest gap of some schedules.
package struct FillGapsCommand: Hashable, Sendable {
  package struct Item: Hashable, Sendable {
    var schedule: RecordID
    /// The bounds of the gap. The item has no effect if they have changed.
    var after: Instant
    var through: Instant
    var pieces: [TimePiece]
    /// Whether the gap has more times than fit into one command.
    var isCut: Bool

    package init(of gap: ScheduleState, pieces: [TimePiece], isCut: Bool) {
      (schedule, after, through) = (gap.id, gap.decided, gap.end)
      (self.pieces, self.isCut) = (pieces, isCut)
    }
  }

  package var items: [Item] = []

  package init() {}

  package func encoded() -> Bytes {
    var record = RecordWriter()
    record.byte(1)
    record.number(items.count)
    for item in items {
      record.id(item.schedule)
      record.time(item.after)
      record.time(item.through)
      TimePiece.write(item.pieces, to: &record)
      record.flag(item.isCut)
    }
    return record.bytes
  }

  /// Returns nil if the bytes are not a valid command.
  init?(_ bytes: ArraySlice<UInt8>) {
    var record = RecordReader(bytes)
    guard record.byte() == 1 else { return nil }
    items = (0..<record.items()).map { _ in
      var gap = ScheduleState()
      (gap.id, gap.decided, gap.end) = (record.id(), record.time(), record.time())
      return Item(of: gap, pieces: TimePiece.read(from: &record), isCut: record.flag())
    }
    if record.isDamaged || !record.isAtEnd { return nil }
  }
}

extension StateMachine {
  /// Records that a schedule passes over its undecided times up to `last`. Call it before the change
  /// that has this effect, and before the schedule's stop is removed.
  mutating func passOver(through last: Instant, of index: Int, _ output: inout ApplyOutput) {
    let old = schedules[index]
    guard version.follows(.scheduledTimes), !mutations.contains(.forgetsPausedTimes), old.isEnabled,
      old.runs == 0 || old.fired < old.runs, old.decided < last, old.next ?? last <= last
    else { return }
    var timing = old.definition
    (timing.id, timing.number, timing.created) = (old.id, old.number, old.created)
    (timing.decided, timing.end) = (old.decided, old.end == .epoch ? last : min(old.end, last))
    timing.payload = []
    let reason: SkipReason = old.isPaused ? .paused : old.isSuspended ? .disabled : .missed
    let gap = TimeGap(schedule: timing, entry: entry(forUnstarted: reason, of: index))
    changeTimes(of: index, &output) { history in
      for time in old.skipTimes where old.decided < time && time <= last {
        history.add(StateRange(TimeSeries(time), TimeEntry(.skipped, reason: .requested)))
      }
      history.gaps.append(gap)
    }
  }

  /// Returns the definitions whose times the leader has to compute for a `FillGapsCommand`.
  package func openGaps(limit: Int) -> [ScheduleState] {
    schedules.times.withGaps.prefix(limit).compactMap { id in
      guard var schedule = schedules.times[id].gaps.first?.schedule else { return nil }
      schedule.calendars = calendars(of: schedule)
      return schedule
    }
  }

  mutating func fillGaps(_ command: FillGapsCommand, _ output: inout ApplyOutput) -> CommandOutcome
  {
    for item in command.items {
      guard let index = schedules.index(of: item.schedule),
        let gap = schedules.times[item.schedule].gaps.first,
        gap.schedule.decided == item.after, gap.schedule.end == item.through
      else { continue }
      changeTimes(of: index, &output) { history in
        history.add(item.pieces, as: gap.entry)
        if item.isCut, let last = item.pieces.last?.times.last, last < item.through {
          guard !gap.entry.isLastingDebt else {
            history.gaps[0].schedule.decided = last
            return
          }
          history.markUnknown(last...item.through)
        }
        history.gaps.removeFirst()
      }
    }
    return .success([])
  }
}

extension TimeHistory {
  /// - Parameter entry: for the times that are not excluded.
  mutating func add(_ pieces: [TimePiece], as entry: TimeEntry) {
    for piece in pieces {
      let excluded = TimeEntry(.skipped, reason: .excluded)
      add(StateRange(piece.times, piece.exclusion == nil ? entry : excluded))
    }
  }
}
