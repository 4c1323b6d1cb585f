import Cron
import StateMachine
import Units

/// Describes the scheduled times of a period as series, which apply can store and split.
extension DueCalendar {
  /// The maximum number of pieces in one command.
  private static let maxPieces = 200
  /// So many equal distances of less than a day cover a whole minute, hour or day of a cron expression.
  /// Within one offset of the zone, all later times then lie on the same grid.
  private static let stepsOfProof = 64

  /// Returns the pieces from the scheduled time `first` up to but not including `bound`, and the time
  /// after them. That time is still before `bound` if the pieces have reached a limit.
  mutating func pieces(of schedule: ScheduleState, from first: Instant, before bound: Instant) -> (
    pieces: [TimePiece], next: Instant
  ) {
    var (pieces, due) = ([TimePiece](), first)
    let limit = work + Self.maxWork
    while due < bound, pieces.count < Self.maxPieces, work < limit {
      let stretch = stretch(of: schedule, from: due)
      let times = series(of: schedule, from: due, before: min(bound, stretch.end))
      if let last = pieces.last, last.exclusion == stretch.cause?.calendar,
        let both = last.times.joined(with: times)
      {
        pieces[pieces.count - 1].times = both
      } else {
        pieces.append(TimePiece(times, exclusion: stretch.cause?.calendar))
      }
      due = next(of: schedule, after: times.last)
    }
    return (pieces, due)
  }

  /// Returns a series that begins at the scheduled time `first`. A dense one is counted, not listed.
  private mutating func series(
    of schedule: ScheduleState, from first: Instant, before bound: Instant
  )
    -> TimeSeries
  {
    let shift = Self.shift(of: schedule)
    let change = zone(schedule.zone)?.segment(at: first - shift).end ?? .max
    let end = change < bound.seconds ? min(bound, Instant(seconds: change) + shift) : bound
    var times = TimeSeries(first)
    while times.count <= Self.stepsOfProof {
      addWork(1)
      let due = next(of: schedule, after: times.last)
      guard due < end, let longer = times.joined(with: TimeSeries(due)) else { return times }
      times = longer
    }
    guard times.step < .hours(24) else { return times }
    // The series holds for as long as no point of the grid is missing.
    var (holds, fails) = (
      times.count, Int(((end - first).microseconds - 1) / times.step.microseconds) + 2
    )
    var tried = fails - 1
    while holds + 1 < fails {
      addWork(Self.stepsOfProof)
      let isWhole = count(of: schedule, after: first, through: times[tried - 1]) == tried - 1
      if isWhole { holds = tried } else { fails = tried }
      tried = min(2 * holds, holds + (fails - holds) / 2)
    }
    return TimeSeries(first, step: times.step, count: holds)
  }

  /// Calls `visit` for the times that a backfill runs, oldest first, until it returns false. They are the
  /// recorded times that are not done, and those of today's definition.
  /// - Returns: the time up to which all have been visited, or nil if that is the end of the range.
  mutating func walk(
    _ backfill: OperationSpec.Backfill, of schedule: ScheduleState, in history: TimeHistory,
    after start: Instant, owed: [StateRange], maxWork: Int, _ visit: (Instant) -> Bool
  ) -> Instant? {
    var recorded = (backfill.isOwedOnly ? owed : backfill.repeats ? [] : history.ranges).filter {
      $0.entry.isUndone && !backfill.runsExcluded
        || $0.entry.state == .skipped && ($0.entry.reason == .excluded) == backfill.runsExcluded
    }
    .map(\.times).sorted { $0.first < $1.first }[...]
    var (cursor, defined) = (start, backfill.isOwedOnly ? .distantFuture : start)
    var current = Exclusions.Stretch(cause: nil, end: .epoch)
    let before = work
    while work - before < maxWork {
      addWork(4)
      if defined <= cursor { defined = next(of: schedule, after: cursor) }
      while let times = recorded.first, times.last <= cursor { recorded.removeFirst() }
      let known = recorded.first?.part(from: cursor.justAfter)?.first ?? .distantFuture
      let due = min(defined, known)
      guard due < backfill.end else { return nil }
      if due < known {
        if current.end <= due { current = stretch(of: schedule, from: due) }
        guard (current.cause != nil) == backfill.runsExcluded else {
          cursor = min(current.end, known, backfill.end) - .microseconds(1)
          continue
        }
      }
      if backfill.runs(due, in: history), !visit(due) { return cursor }
      cursor = due
    }
    return cursor
  }
}
