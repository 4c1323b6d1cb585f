package import Definitions
package import Units

/// The reason for which scheduled times did not run. Records store the raw value, and events
/// contain the name.
package enum SkipReason: UInt8, Sendable, CaseIterable {
  case overlap = 1
  case bufferFull = 2
  case missed = 3
  case requested = 4
  case disabled = 5
  case queueFull = 6
  case frozen = 7
  case paused = 8
  case excluded = 9
  case alreadyRan = 10

  package var name: String {
    switch self {
    case .overlap: "OVERLAP"
    case .bufferFull: "BUFFER_FULL"
    case .missed: "MISSED"
    case .requested: "ASKED"
    case .disabled: "DISABLED"
    case .queueFull: "QUEUE_FULL"
    case .frozen: "FROZEN"
    case .paused: "PAUSED"
    case .excluded: "EXCLUDED"
    case .alreadyRan: "ALREADY_RAN"
    }
  }
}

/// A range of one schedule's times that are decided together.
struct DueTimes: Hashable, Sendable {
  var first: Instant
  var last: Instant
  /// The number of scheduled times, or 0 if they were not counted.
  var count: UInt64
  /// The scheduled time before `first`, or the epoch if it is unknown.
  var previous = Instant.epoch
}

extension DueTimes {
  init(_ due: Instant, after previous: Instant = .epoch) {
    self.init(first: due, last: due, count: 1, previous: previous)
  }
}

/// A range of scheduled times that did not run, all with the same reason and cause.
package struct SkipRange: Hashable, Sendable {
  package var first: Instant
  package var last: Instant
  package var count: UInt64
  package var reason: SkipReason
  /// The execution, freeze or calendar that prevented the runs.
  package var on: RecordID
  package var madeUpBy: RecordID
  /// When the range was last extended.
  package var recorded: Instant
}

extension SkipRange {
  func write(to record: inout RecordWriter) {
    record.time(first)
    record.duration(last - first)
    record.number(count)
    record.byte(reason.rawValue)
    record.id(on)
    record.id(madeUpBy)
    record.duration(recorded - last)
  }

  package init(from record: inout RecordReader) {
    first = record.time()
    last = first + record.duration()
    count = record.number()
    reason = record.value()
    on = record.id()
    madeUpBy = record.id()
    recorded = last + record.duration()
  }
}

/// A schedule's most recent skipped ranges, numbered from 1. Only the newest range can grow, so
/// only that one is kept in memory and in the schedule's record, which every scheduled time
/// rewrites anyway. The older ranges are records of the kind `skip`.
package struct SkipHistory: Hashable, Sendable {
  package static let maximum: UInt64 = 50

  package var newest: SkipRange
  /// The number of the `newest` range.
  package var number: UInt64 = 1

  /// The numbers of the ranges that have their own records.
  var stored: Range<UInt64> { number + 1 - min(number, SkipHistory.maximum)..<number }
}

extension StateMachine {
  /// Adds skipped times to a schedule's history. The caller must write the schedule's record.
  mutating func recordSkip(
    _ times: DueTimes, _ reason: SkipReason, on: RecordID = .none, madeUpBy: RecordID = .none,
    of index: Int, _ output: inout ApplyOutput
  ) {
    var range = SkipRange(
      first: times.first, last: times.last, count: times.count, reason: reason, on: on,
      madeUpBy: madeUpBy, recorded: time)
    guard var history = schedules[index].skips else {
      schedules[index].skips = SkipHistory(newest: range)
      return
    }
    let before = history.newest
    if before.last == times.previous, before.reason == reason, before.on == on,
      before.madeUpBy == madeUpBy
    {
      range.first = before.first
      range.count += before.count
    } else {
      let id = schedules[index].id.rawValue
      var record = RecordWriter(capacity: 48)
      record.byte(1)
      before.write(to: &record)
      output.insert(Keys.key(.skip, id, history.number), record.bytes)
      if history.number >= SkipHistory.maximum {
        output.delete(Keys.key(.skip, id, history.stored.lowerBound))
      }
      history.number += 1
    }
    history.newest = range
    schedules[index].skips = history
  }

  func deleteSkips(_ numbers: Range<UInt64>?, of schedule: RecordID, _ output: inout ApplyOutput) {
    for number in numbers ?? 0..<0 { output.delete(Keys.key(.skip, schedule.rawValue, number)) }
  }
}
