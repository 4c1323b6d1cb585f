package import Definitions
package import Units

/// Scheduled times at equal distances. Apply cannot evaluate a cron expression, but can split a series,
/// and no edit of the schedule changes which times a stored series means.
package struct TimeSeries: Hashable, Sendable {
  package let first: Instant
  /// The distance between two times, or zero if there is only one.
  package let step: TimeSpan
  package let count: Int

  /// - Precondition: `count` is positive, and so is `step` unless `count` is 1.
  package init(_ first: Instant, step: TimeSpan = .zero, count: Int = 1) {
    (self.first, self.step, self.count) = (first, count == 1 ? .zero : step, count)
  }

  package var last: Instant { self[count - 1] }

  package subscript(index: Int) -> Instant { first + step * Int64(index) }

  /// Returns the number of times that are earlier than `time`.
  package func count(before time: Instant) -> Int {
    guard time > first else { return 0 }
    guard time <= last else { return count }
    return Int(((time - first).microseconds - 1) / step.microseconds) + 1
  }

  package func contains(_ time: Instant) -> Bool {
    time <= last && self[count(before: time)] == time
  }

  /// Returns the times from `start` up to but not including `end`, or nil if there are none.
  package func part(from start: Instant = .epoch, before end: Instant = .distantFuture)
    -> TimeSeries?
  {
    let (lower, upper) = (count(before: start), count(before: end))
    return lower < upper ? TimeSeries(self[lower], step: step, count: upper - lower) : nil
  }

  /// Returns this series followed by a later one, or nil if the distances would differ.
  package func joined(with later: TimeSeries) -> TimeSeries? {
    let gap = later.first - last
    guard count == 1 || step == gap, later.count == 1 || later.step == gap else { return nil }
    return TimeSeries(first, step: gap, count: count + later.count)
  }

  /// Writes everything except `first`.
  func writeShape(to record: inout RecordWriter) {
    record.number(count)
    if count > 1 { record.duration(step) }
  }

  package init(_ first: Instant, shapeFrom record: inout RecordReader) {
    let count = record.count()
    let step = count > 1 ? record.duration() : .zero
    guard count == 1 || count > 1 && step > .zero else {
      record.fail()
      self.init(first)
      return
    }
    self.init(first, step: step, count: count)
  }
}

/// A series that the leader has computed for a period in which no time was decided.
package struct TimePiece: Hashable, Sendable {
  package var times: TimeSeries
  /// Nil unless the times are excluded. Then it is the calendar, or `none` for the schedule's own window.
  package var exclusion: RecordID?

  package init(_ times: TimeSeries, exclusion: RecordID? = nil) {
    (self.times, self.exclusion) = (times, exclusion)
  }

  static func write(_ pieces: [TimePiece], to record: inout RecordWriter) {
    record.number(pieces.count)
    for piece in pieces {
      record.time(piece.times.first)
      piece.times.writeShape(to: &record)
      record.optional(piece.exclusion) { $1.id($0) }
    }
  }

  static func read(from record: inout RecordReader) -> [TimePiece] {
    (0..<record.items()).map { _ in
      TimePiece(
        TimeSeries(record.time(), shapeFrom: &record), exclusion: record.optional { $0.id() })
    }
  }
}

extension Instant {
  /// The next instant that a timestamp can express.
  package var justAfter: Instant { self + .microseconds(1) }
}
