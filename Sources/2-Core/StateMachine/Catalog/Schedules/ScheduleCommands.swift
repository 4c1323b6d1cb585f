import Definitions
public import Units

/// Decides whether to run or skip one scheduled time of a schedule, or a range of missed times.
///
/// The command names the inputs that the leader computed it from: the schedule's version, the time
/// zone data and the pending scheduled time. It has no effect if any of them has changed. Whether
/// the times count as missed depends on the entry's timestamp, never on the leader's clock.
public struct FireCommand: Hashable, Sendable {
  public var schedule: RecordID
  /// The expected value of `ScheduleState.number`.
  public var number: UInt64
  /// The expected value of `ZoneState.hash`.
  public var zones: Hash128
  /// The scheduled time to decide, or the first time of the range. It must equal
  /// `ScheduleState.next`.
  public var due: Instant
  /// The last scheduled time of the range. It equals `due` if there is only one.
  public var through: Instant
  /// The number of scheduled times from `due` to `through`; at least 1.
  public var count: UInt64
  /// The missed times that still run under `CatchUpPolicy.all`, oldest first and at most the
  /// schedule's limit. Empty under other policies.
  public var madeUp: [Instant]
  /// The first scheduled time after `through`, or `distantFuture` if there is none.
  public var next: Instant
  /// The times that a user asked to skip, if the range has several times and any of them is
  /// skipped. The leader lists them because apply cannot compute the times in a range.
  public var requested: RequestedSkips?
  /// The times that a calendar or a window excludes, if any. None of them is in `madeUp` or `requested`.
  public var excluded: Excluded?
  /// See `NextDue.excludedUntil`.
  public var excludedUntil = Instant.epoch
  /// Whether a newer run is due as well. Such a command has no exclusions. See `newestLateRun`.
  public var isOvertaken = false
  /// From machine version 13 on, the times themselves if there are several. The newest may be missing
  /// unless the schedule needs each time.
  package var pieces: [TimePiece] = []

  public struct Excluded: Hashable, Sendable {
    var times: ClosedRange<Instant>
    var count: UInt64
    /// The calendar that excludes the first of the times, or `none` if one of the schedule's own
    /// windows does.
    var calendar: RecordID
    /// The range from the first to the last scheduled time that is not excluded, if there is one.
    var others: ClosedRange<Instant>?

    public init(
      _ times: ClosedRange<Instant>, count: UInt64, calendar: RecordID,
      others: ClosedRange<Instant>? = nil
    ) {
      (self.times, self.count, self.calendar, self.others) = (times, count, calendar, others)
    }
  }

  public struct RequestedSkips: Hashable, Sendable {
    /// The skipped times in the range, oldest first. None of them is in `madeUp`.
    public var times: [Instant]
    /// The newest scheduled time that is not skipped, or the epoch if there is none.
    public var newestOther: Instant

    public init(times: [Instant], newestOther: Instant) {
      self.times = times
      self.newestOther = newestOther
    }
  }

  public init(
    schedule: RecordID, number: UInt64, zones: Hash128, due: Instant, through: Instant,
    count: UInt64, madeUp: [Instant] = [], next: Instant
  ) {
    self.schedule = schedule
    self.number = number
    self.zones = zones
    self.due = due
    self.through = through
    self.count = count
    self.madeUp = madeUp
    self.next = next
  }

  public func encoded() -> Bytes {
    var record = RecordWriter(capacity: 80)
    // Format 4 puts the pieces in front of a command of another format.
    if !pieces.isEmpty {
      record.byte(4)
      TimePiece.write(pieces, to: &record)
    }
    let isExtended = excluded != nil || excludedUntil != .epoch
    record.byte(isExtended ? 2 : isOvertaken ? 3 : 1)
    if isExtended { writeExclusions(to: &record) }
    record.id(schedule)
    record.number(number)
    record.hash(zones)
    record.time(due)
    record.time(through)
    record.number(count)
    record.number(madeUp.count)
    for time in madeUp { record.time(time) }
    record.time(next)
    if let requested {
      record.number(requested.times.count)
      for time in requested.times { record.time(time) }
      record.time(requested.newestOther)
    }
    return record.bytes
  }

  /// Returns nil if the bytes are not a valid command.
  public init?(_ bytes: ArraySlice<UInt8>) {
    var record = RecordReader(bytes)
    var format = record.byte()
    if format == 4 { (pieces, format) = (TimePiece.read(from: &record), record.byte()) }
    guard (1...3).contains(format) else { return nil }
    isOvertaken = format == 3
    if format == 2 {
      excludedUntil = record.time()
      excluded = record.range().map {
        Excluded($0, count: record.number(), calendar: record.id(), others: record.range())
      }
    }
    schedule = record.id()
    number = record.number()
    zones = record.hash()
    due = record.time()
    through = record.time()
    count = record.number()
    madeUp = []
    for _ in 0..<record.items() { madeUp.append(record.time()) }
    next = record.time()
    if !record.isAtEnd {
      var times: [Instant] = []
      for _ in 0..<record.items() { times.append(record.time()) }
      requested = RequestedSkips(times: times, newestOther: record.time())
    }
    if record.isDamaged || !record.isAtEnd { return nil }
  }

  private func writeExclusions(to record: inout RecordWriter) {
    record.time(excludedUntil)
    record.range(excluded?.times)
    guard let excluded else { return }
    record.number(excluded.count)
    record.id(excluded.calendar)
    record.range(excluded.others)
  }
}

extension RecordWriter {
  fileprivate mutating func range(_ range: ClosedRange<Instant>?) {
    flag(range != nil)
    guard let range else { return }
    time(range.lowerBound)
    time(range.upperBound)
  }
}

extension RecordReader {
  fileprivate mutating func range() -> ClosedRange<Instant>? {
    guard flag() else { return nil }
    let first = time()
    return first...max(first, time())
  }
}

/// A schedule's next time as the leader computed it, with the inputs of the computation.
public struct NextDue: Hashable, Sendable {
  public var schedule: RecordID
  /// The expected value of `ScheduleState.number`.
  public var number: UInt64
  /// The expected value of `ScheduleState.decided`. `next` is the first scheduled time after it.
  public var decided: Instant
  /// The next scheduled time, or `distantFuture` if there is none.
  public var next: Instant
  /// The error message if the expression or the time zone is invalid. The leader truncates it, and
  /// apply stores it exactly as it appears in the log.
  public var problem: String
  /// If `next` is excluded, the first scheduled time that is not excluded, or `distantFuture` if
  /// there is none. Otherwise the epoch.
  public var excludedUntil = Instant.epoch

  /// The maximum length of `problem` in bytes.
  private static let maxProblem = 128

  public init(
    schedule: RecordID, number: UInt64, decided: Instant, next: Instant, problem: String = ""
  ) {
    self.schedule = schedule
    self.number = number
    self.decided = decided
    self.next = next
    self.problem = problem.prefix(bytes: NextDue.maxProblem)
  }

  static func write(_ items: [NextDue], to record: inout RecordWriter) {
    record.number(items.count)
    for item in items {
      record.id(item.schedule)
      record.number(item.number)
      record.time(item.decided)
      record.time(item.next)
      record.text(item.problem)
    }
  }

  static func read(from record: inout RecordReader) -> [NextDue] {
    var items: [NextDue] = []
    for _ in 0..<record.items() {
      var item = NextDue(
        schedule: record.id(), number: record.number(), decided: record.time(), next: record.time())
      item.problem = record.text()
      items.append(item)
    }
    return items
  }
}

/// Stores the next scheduled time of schedules that are waiting for it to be computed. An item is
/// ignored if its schedule has changed in the meantime, and all items are ignored if the time zone
/// data has changed.
public struct NextDueCommand: Hashable, Sendable {
  /// The expected value of `ZoneState.hash`.
  public var zones: Hash128
  public var items: [NextDue]

  public init(zones: Hash128, items: [NextDue]) {
    self.zones = zones
    self.items = items
  }

  public func encoded() -> Bytes {
    var record = RecordWriter(capacity: 32 + 32 * items.count)
    record.byte(1)
    record.hash(zones)
    NextDue.write(items, to: &record)
    if items.contains(where: { $0.excludedUntil != .epoch }) {
      for item in items { record.time(item.excludedUntil) }
    }
    return record.bytes
  }

  /// Returns nil if the bytes are not a valid command.
  public init?(_ bytes: ArraySlice<UInt8>) {
    var record = RecordReader(bytes)
    guard record.byte() == 1 else { return nil }
    zones = record.hash()
    items = NextDue.read(from: &record)
    if !record.isAtEnd {
      for index in items.indices { items[index].excludedUntil = record.time() }
    }
    if record.isDamaged || !record.isAtEnd { return nil }
  }
}
