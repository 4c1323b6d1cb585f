import Definitions
package import Units

/// The histories of all schedules, with their indexes and records. Each range is one record, under its
/// schedule and its first time. The record under time 0 has the schedule's unknown periods and gaps.
package struct TimeTable: Sendable {
  package struct Claim: Hashable, Sendable {
    package var schedule: RecordID
    package var time: Instant
  }

  private var histories = PartitionedDictionary<RecordID, TimeHistory>()
  /// The time of each run that an open or failed entry names.
  package private(set) var claims = PartitionedDictionary<RecordID, Claim>()
  /// For each job, the schedules whose history `mayBeReplaced`. They include all that owe a time.
  package private(set) var flagged: [RecordID: Set<RecordID>] = [:]
  package private(set) var withGaps = SortedDeque<RecordID>()
  /// Nil once the histories have been seeded from the data of machine version 12.
  package private(set) var seeding: TimeSeeding?

  package subscript(schedule: RecordID) -> TimeHistory { histories[schedule] ?? TimeHistory() }

  /// Changes a history, and writes its records.
  /// - Returns: whether the schedule had or has a lasting debt.
  mutating func change(
    _ schedule: RecordID, of job: RecordID, at now: Instant, _ output: inout ApplyOutput,
    _ body: (inout TimeHistory) -> Void
  ) -> Bool {
    var history = histories[schedule].take() ?? TimeHistory()
    let (unknown, gaps) = (history.unknown, history.gaps)
    let (wasFlagged, hadDebts) = (history.mayBeReplaced, history.lastingDebts > 0)
    body(&history)
    history.trim(at: now)
    for (range, isAdded) in history.edits {
      store(range, of: schedule, isAdded: isAdded, &output)
    }
    history.edits = []
    if history.unknown != unknown || history.gaps != gaps {
      let key = Keys.key(.times, schedule.rawValue, 0)
      if history.unknown.isEmpty, history.gaps.isEmpty {
        output.delete(key)
      } else {
        output.put(key, Self.head(of: history))
      }
      if history.gaps.isEmpty { withGaps.remove(schedule) } else { noteGaps(of: schedule) }
    }
    if history.mayBeReplaced != wasFlagged { flag(schedule, of: job, !wasFlagged) }
    let isEmpty = history.ranges.isEmpty && history.unknown.isEmpty && history.gaps.isEmpty
    histories[schedule] = isEmpty ? nil : history
    return hadDebts || history.lastingDebts > 0
  }

  mutating func remove(_ schedule: RecordID, of job: RecordID, _ output: inout ApplyOutput) {
    guard let history = histories[schedule].take() else { return }
    for range in history.ranges { store(range, of: schedule, isAdded: false, &output) }
    output.delete(Keys.key(.times, schedule.rawValue, 0))
    withGaps.remove(schedule)
    flag(schedule, of: job, false)
  }

  mutating func setSeeding(_ new: TimeSeeding?, _ output: inout ApplyOutput) {
    seeding = new
    guard let new else { return output.delete(Keys.key(.times, 0, 0)) }
    var record = RecordWriter()
    new.write(to: &record)
    output.put(Keys.key(.times, 0, 0), record.bytes)
  }

  private mutating func noteGaps(of schedule: RecordID) {
    if !withGaps.contains(schedule) { withGaps.insert(schedule) }
  }

  private mutating func flag(_ schedule: RecordID, of job: RecordID, _ isFlagged: Bool) {
    if isFlagged {
      flagged[job, default: []].insert(schedule)
    } else if flagged[job]?.remove(schedule) != nil, flagged[job]?.isEmpty == true {
      flagged[job] = nil
    }
  }

  private mutating func store(
    _ range: StateRange, of schedule: RecordID, isAdded: Bool, _ output: inout ApplyOutput
  ) {
    let key = Keys.key(.times, schedule.rawValue, UInt64(clamping: range.times.first.microseconds))
    if range.entry.run != .none {
      claims[range.entry.run] = isAdded ? Claim(schedule: schedule, time: range.times.first) : nil
    }
    guard isAdded else { return output.delete(key) }
    var record = RecordWriter(capacity: 32)
    record.byte(1)
    range.times.writeShape(to: &record)
    range.entry.write(to: &record)
    output.put(key, record.bytes)
  }

  private static func head(of history: TimeHistory) -> Bytes {
    var record = RecordWriter()
    record.byte(1)
    record.number(history.unknown.count)
    for period in history.unknown {
      record.time(period.lowerBound)
      record.duration(period.upperBound - period.lowerBound)
    }
    record.number(history.gaps.count)
    for gap in history.gaps { gap.write(to: &record) }
    return record.bytes
  }

  /// - Parameter job: the schedule's job, or nil if the schedule is being removed with it.
  mutating func load(_ schedule: RecordID, _ time: UInt64, of job: RecordID?, _ bytes: Bytes)
    -> Bool
  {
    var record = RecordReader(bytes)
    guard schedule != .none else {
      seeding = TimeSeeding(from: &record)
      return !record.isDamaged
    }
    guard record.byte() == 1 else { return false }
    var history = histories[schedule].take() ?? TimeHistory()
    if time == 0 {
      history.unknown = (0..<record.items()).map { _ in
        let start = record.time()
        return start...start + max(.zero, record.duration())
      }
      history.gaps = (0..<record.items()).map { _ in TimeGap(of: schedule, from: &record) }
      if !history.gaps.isEmpty { noteGaps(of: schedule) }
    } else {
      let first = Instant(microseconds: Int64(clamping: time))
      let range = StateRange(TimeSeries(first, shapeFrom: &record), TimeEntry(from: &record))
      history.load(range)
      if range.entry.run != .none {
        claims[range.entry.run] = Claim(schedule: schedule, time: first)
      }
    }
    if let job { flag(schedule, of: job, history.mayBeReplaced) }
    histories[schedule] = history
    return !record.isDamaged
  }

  func memoryLines(of schedules: ScheduleStorage) -> [String] {
    let lines = schedules.compactMap { schedule in
      histories[schedule.id].map { history in
        "times \(schedule.id) \(history.ranges) \(Self.head(of: history)) \(history.undone) "
          + "\(flagged[schedule.job]?.contains(schedule.id) == true)"
      }
    }
    return lines + [
      "time claims \(claims.count) \(Array(withGaps)) \(seeding.map { "\($0)" } ?? "")"
    ]
  }
}
