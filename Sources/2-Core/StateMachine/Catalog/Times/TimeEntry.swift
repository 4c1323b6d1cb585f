package import Definitions
package import Units

/// What has become of a scheduled time.
package struct TimeEntry: Hashable, Sendable {
  package enum State: UInt8, Sendable, CaseIterable {
    case open = 1
    case done, failed, missed, skipped, dismissed
  }

  /// For how long a failed or missed time is owed. It is fixed when the time is decided, so that an edit
  /// of the schedule affects only later times.
  package enum Duty: UInt8, Sendable, CaseIterable {
    /// Until a later time that is not skipped replaces it.
    case untilReplaced = 0
    /// Until it is done or dismissed.
    case lasting
    /// Not at all, because another run has done its work, or because the cluster only watches the job.
    case waived
  }

  package var state: State
  package var duty = Duty.untilReplaced
  /// Why the time had no run.
  package var reason: SkipReason?
  /// The state in which its run has ended without completing.
  package var end: ExecutionState?
  /// The run of an open or failed time. It is `none` while an open time waits for its turn.
  package var run = RecordID.none
  /// Whether `run` is a dead letter that is discarded when a later run replaces the time.
  var closesLetter = false

  package init(
    _ state: State, duty: Duty = .untilReplaced, reason: SkipReason? = nil,
    end: ExecutionState? = nil, run: RecordID = .none
  ) {
    (self.state, self.duty, self.reason, self.end, self.run) = (state, duty, reason, end, run)
  }

  package var isUndone: Bool { state == .failed || state == .missed }

  /// Whether the time is owed, whatever happens to later times.
  package var isLastingDebt: Bool { isUndone && duty == .lasting }

  /// Whether no run was ever created for the time, and nobody has dismissed it.
  var isUnstarted: Bool {
    run == .none && (state == .missed || state == .skipped || state == .open)
  }

  /// Whether the entry must never be forgotten.
  var isPinned: Bool { state == .open || isLastingDebt || closesLetter }
}

/// Scheduled times that have the same entry.
package struct StateRange: Hashable, Sendable {
  package var times: TimeSeries
  package var entry: TimeEntry

  package init(_ times: TimeSeries, _ entry: TimeEntry) {
    (self.times, self.entry) = (times, entry)
  }

  func joined(with later: StateRange) -> StateRange? {
    guard entry == later.entry else { return nil }
    return times.joined(with: later.times).map { StateRange($0, entry) }
  }

  func part(from start: Instant = .epoch, before end: Instant = .distantFuture) -> StateRange? {
    times.part(from: start, before: end).map { StateRange($0, entry) }
  }
}

extension TimeEntry {
  func write(to record: inout RecordWriter) {
    record.byte(state.rawValue)
    record.byte(duty.rawValue)
    record.byte(reason?.rawValue ?? 0)
    record.optional(end) { $1.byte($0.rawValue) }
    record.id(run)
    record.flag(closesLetter)
  }

  init(from record: inout RecordReader) {
    self.init(
      record.value(), duty: record.value(), reason: SkipReason(rawValue: record.byte()),
      end: record.optional { $0.value() as ExecutionState }, run: record.id())
    closesLetter = record.flag()
  }
}
