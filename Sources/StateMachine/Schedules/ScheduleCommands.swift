public import Units

/// Decides a due time, or a range of missed ones, of one schedule.
///
/// It names the inputs of the computation: the schedule's version, the zone data and the pending
/// due time. If one of them has changed, the command is void. The time stamped on the entry decides
/// whether the due times count as missed, never the leader's clock.
public struct FireCommand: Hashable, Sendable {
  public var schedule: RecordID
  /// `ScheduleState.number`.
  public var number: UInt64
  /// `ZoneState.hash`.
  public var zones: Hash128
  /// `ScheduleState.next`: the due time to decide, or the first of the range.
  public var due: Instant
  /// The last due time of the range; equal to `due` for a single one.
  public var through: Instant
  /// How many due times there are from `due` to `through`; at least 1.
  public var count: UInt64
  /// For `CatchUpPolicy.all`: the missed due times that still run, oldest first, at most the
  /// schedule's limit. Empty otherwise.
  public var madeUp: [Instant]
  /// The first due time after `through`; `distantFuture` if there is none.
  public var next: Instant
  /// Set for a range of several due times, if some of them are left out on request. Apply cannot
  /// tell which due times a range has. From machine version 6.
  public var requested: RequestedSkips?
  /// Set if a calendar or a window leaves out some of the due times. None of them is in `madeUp` or
  /// `requested`. This and `excludedUntil` are from machine version 9.
  public var excluded: Excluded?
  /// As in `NextDue`.
  public var excludedUntil = Instant.epoch

  public struct Excluded: Hashable, Sendable {
    var times: ClosedRange<Instant>
    var count: UInt64
    /// Which excludes the first of them; `none` for a window of the schedule.
    var calendar: RecordID
    /// From the first to the last of the other due times, if there are any.
    var others: ClosedRange<Instant>?

    public init(
      _ times: ClosedRange<Instant>, count: UInt64, calendar: RecordID,
      others: ClosedRange<Instant>? = nil
    ) {
      (self.times, self.count, self.calendar, self.others) = (times, count, calendar, others)
    }
  }

  public struct RequestedSkips: Hashable, Sendable {
    /// The due times of the range that are left out, oldest first. None of them is in `madeUp`.
    public var times: [Instant]
    /// The newest of the other due times; the epoch if there is none.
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
    let isExtended = excluded != nil || excludedUntil != .epoch
    record.byte(isExtended ? 2 : 1)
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

  /// Nil if the bytes are not such a command.
  public init?(_ bytes: ArraySlice<UInt8>) {
    var record = RecordReader(bytes)
    let format = record.byte()
    guard format == 1 || format == 2 else { return nil }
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

/// A computed next due time, with the inputs of the computation.
public struct NextDue: Hashable, Sendable {
  public var schedule: RecordID
  /// `ScheduleState.number`.
  public var number: UInt64
  /// `ScheduleState.decided`: the due time is the first after it.
  public var decided: Instant
  /// `distantFuture` if there is none.
  public var next: Instant
  /// Why there is none, if the expression or the zone cannot be read. The leader shortens it; apply
  /// takes it as it is in the log.
  public var problem: String
  /// If `next` is excluded, the first due time that is not, or `distantFuture`; else the epoch.
  public var excludedUntil = Instant.epoch

  /// In bytes. Release 0.1.0 keeps 128 characters of what it reads, which is all of it, so that old
  /// and new nodes store the same.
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

/// Stores next due times for schedules that are marked as to be computed. An item is void if its
/// schedule has changed since, and all items are void if the zone data has.
public struct NextDueCommand: Hashable, Sendable {
  /// `ZoneState.hash`.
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

  /// Nil if the bytes are not such a command.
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
