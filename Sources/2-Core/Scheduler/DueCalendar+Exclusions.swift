import StateMachine
import Units

/// Separates runs from excluded scheduled times. A walk takes one step per stretch, regardless of
/// how many scheduled times the stretch contains. Every walk is bounded, because exclusion windows
/// may cover all time.
extension DueCalendar {
  /// The maximum `work` for one walk on the event loop, and (below) on other threads.
  static let maxWork = 10_000
  static let maxWorkElsewhere = 1_000_000
  /// How far ahead to search for a run. A limit on steps is not enough, because a single step may
  /// search through years.
  static let horizon = TimeSpan.hours(50 * 366 * 24)

  /// A summary of the scheduled times in a range.
  struct Survey {
    struct Part {
      /// The range from the first to the last scheduled time.
      private(set) var times: ClosedRange<Instant>?
      private(set) var count: UInt64 = 0

      mutating func add(_ more: ClosedRange<Instant>, count: UInt64) {
        times = (times ?? more).lowerBound...more.upperBound
        self.count += count
      }
    }

    var runs = Part()
    var excluded = Part()
    /// The reason why the first excluded time is excluded.
    var cause: Exclusions.Cause?
    /// The last scheduled time that was counted, and the one after it. `next` is still inside the
    /// range if the walk stopped at its work limit.
    var last: Instant
    var next: Instant
  }

  /// Counts the runs and the excluded times from `first` up to but not including `bound`.
  /// - Parameter first: A scheduled time.
  mutating func survey(
    _ schedule: ScheduleState, from first: Instant, before bound: Instant, maxWork: Int
  ) -> Survey {
    var survey = Survey(last: first, next: first)
    let limit = work + maxWork
    while survey.next < bound, work < limit {
      let due = survey.next
      let stretch = stretch(of: schedule, from: due)
      survey.last = max(due, last(of: schedule, before: min(stretch.end, bound)) ?? due)
      survey.next = next(of: schedule, after: survey.last)
      let count = 1 + count(of: schedule, after: due, through: survey.last)
      if stretch.cause == nil {
        survey.runs.add(due...survey.last, count: count)
      } else {
        survey.excluded.add(due...survey.last, count: count)
        survey.cause = survey.cause ?? stretch.cause
      }
    }
    return survey
  }

  /// Returns the number of runs from the scheduled time `first` up to and including `last`. This is
  /// too slow for the event loop.
  mutating func countRuns(of schedule: ScheduleState, from first: Instant, through last: Instant)
    -> UInt64
  {
    survey(schedule, from: first, before: last + .microseconds(1), maxWork: Self.maxWorkElsewhere)
      .runs.count
  }

  /// Returns the first scheduled time after `time` that is not excluded, or `distantFuture` if the
  /// walk finds none.
  mutating func nextRun(
    of schedule: ScheduleState, after time: Instant, maxWork: Int = DueCalendar.maxWork
  ) -> Instant {
    var due = next(of: schedule, after: time)
    let (limit, first) = (work + maxWork, due)
    while due != .distantFuture, due - first <= Self.horizon, work < limit {
      let stretch = stretch(of: schedule, from: due)
      if stretch.cause == nil { return due }
      due = next(of: schedule, after: stretch.end - .microseconds(1))
    }
    return .distantFuture
  }

  /// Returns the last scheduled time in `runs` that is neither excluded nor in `skipped`, or the
  /// epoch if there is none.
  mutating func lastRun(
    of schedule: ScheduleState, in runs: ClosedRange<Instant>, without skipped: Set<Instant>
  ) -> Instant {
    var (due, newest) = (runs.lowerBound, Instant.epoch)
    while due <= runs.upperBound {
      let end = min(stretch(of: schedule, from: due).end, runs.upperBound + .microseconds(1))
      var candidate = end
      repeat {
        candidate = last(of: schedule, before: candidate) ?? .epoch
      } while candidate >= due && skipped.contains(candidate)
      if candidate >= due { newest = candidate }
      due = nextRun(of: schedule, after: end - .microseconds(1))
    }
    return newest
  }

  /// Computes `NextDue.excludedUntil` for the scheduled time `next`.
  mutating func excludedUntil(_ schedule: ScheduleState, from next: Instant) -> Instant {
    guard next != .distantFuture, stretch(of: schedule, from: next).cause != nil else {
      return .epoch
    }
    // Reuse the result of an earlier walk, which holds for all scheduled times that it passed.
    if let known = schedule.nextRun, known > next { return known }
    return nextRun(of: schedule, after: next)
  }
}
