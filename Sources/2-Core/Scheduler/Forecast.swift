import HeapModule
public import StateMachine
public import Units

/// The upcoming scheduled times of many schedules. A forecast receives the schedules in batches and
/// keeps only one page of results, so it never needs a copy of all schedules.
public struct Forecast: Sendable {
  /// A position in a forecast, which is ordered by time and then by schedule.
  public struct Position: Hashable, Comparable, Sendable {
    public var due: Instant
    public var schedule: RecordID

    public init(due: Instant, schedule: RecordID) {
      self.due = due
      self.schedule = schedule
    }

    public static func < (left: Position, right: Position) -> Bool {
      left.due != right.due ? left.due < right.due : left.schedule < right.schedule
    }
  }

  public struct Item: Sendable {
    public var due: Instant
    public var schedule: ScheduleState
    /// Whether a user asked to skip this run.
    public var isSkipped: Bool
    public var exclusion: Exclusions.Cause?
    /// A note on how a clock change affects this run. Set by `page`.
    public var transition = ""

    public var position: Position { Position(due: due, schedule: schedule.id) }
  }

  /// The position of the next scheduled time of one schedule.
  private struct Cursor: Comparable {
    var position: Position
    /// The index of the schedule in its batch.
    var index: Int
    var skipped: Set<Instant>
    /// The number of runs that the schedule has left, or nil if there is no limit.
    var runsLeft: UInt64?

    static func < (left: Cursor, right: Cursor) -> Bool { left.position < right.position }
  }

  private var calendar = DueCalendar()
  private let after: Position
  private let end: Instant
  private let size: Int
  private let now: Instant
  /// The items in order. One item more than a page is kept, to tell whether another page follows.
  private var items: [Item] = []

  /// - Parameters:
  ///   - after: The last position before the page.
  ///   - end: The end of the forecast (exclusive).
  ///   - now: The time at which paused or disabled schedules are assumed to resume.
  public init(after: Position, end: Instant, size: Int, now: Instant, zones: ZoneState) {
    self.after = after
    self.end = end
    self.size = size
    self.now = now
    calendar.setZones(zones)
  }

  /// The latest relevant time. A schedule that next fires after it adds nothing to the page.
  public var horizon: Instant { items.count > size ? items[size].due : end }

  private func admits(_ position: Position) -> Bool {
    position.due < end && (items.count <= size || position < items[size].position)
  }

  /// Adds a batch of schedules. Computes the first scheduled time of each, and then at most one
  /// page of times in total.
  /// - Parameter frozenUntil: the times before which runs do not count toward a schedule's `max_runs`.
  public mutating func add(_ schedules: [ScheduleState], frozenUntil: [RecordID: Instant]) {
    defer { calendar.forgetSchedules() }
    var cursors = Heap<Cursor>()
    for index in schedules.indices {
      let freezeEnd = frozenUntil[schedules[index].id] ?? .epoch
      if let cursor = cursor(of: schedules[index], at: index, freezeEnd: freezeEnd) {
        cursors.insert(cursor)
      }
    }
    var found: [Item] = []
    while found.count <= size, var cursor = cursors.popMin() {
      let (schedule, due) = (schedules[cursor.index], cursor.position.due)
      let isSkipped = cursor.skipped.contains(due)
      let exclusion = calendar.stretch(of: schedule, from: due).cause
      found.append(Item(due: due, schedule: schedule, isSkipped: isSkipped, exclusion: exclusion))
      if !isSkipped, exclusion == nil, due >= frozenUntil[schedule.id] ?? .epoch {
        cursor.runsLeft = cursor.runsLeft.map { $0 - 1 }
      }
      cursor.position.due = calendar.next(of: schedule, after: due)
      if cursor.runsLeft != 0, admits(cursor.position) { cursors.insert(cursor) }
    }
    if found.isEmpty { return }
    items = Array((items + found).sorted { $0.position < $1.position }.prefix(size + 1))
  }

  private mutating func cursor(of schedule: ScheduleState, at index: Int, freezeEnd: Instant)
    -> Cursor?
  {
    let first =
      schedule.isActive
      ? schedule.next ?? calendar.next(of: schedule, after: schedule.decided)
      : calendar.next(of: schedule, after: schedule.decidedOnceActive(now: now))
    // The last time that belongs to an earlier page.
    let passed = schedule.id > after.schedule ? after.due - .microseconds(1) : after.due
    let due = first > passed ? first : calendar.next(of: schedule, after: passed)
    let position = Position(due: due, schedule: schedule.id)
    guard admits(position) else { return nil }
    let skipped = calendar.requestedSkips(of: schedule, in: first...horizon)
    var cursor = Cursor(position: position, index: index, skipped: Set(skipped))
    guard schedule.runs > 0 else { return cursor }
    var used = schedule.fired + UInt64(schedule.buffered.count { $0.standsFor > 0 })
    var counted = max(first, freezeEnd)
    if first < counted, counted <= passed {
      counted = calendar.next(of: schedule, after: counted - .microseconds(1))
    }
    if counted <= passed {
      let before = calendar.countRuns(of: schedule, from: counted, through: passed)
      used += before - min(before, UInt64(skipped.count { counted <= $0 && $0 <= passed }))
    }
    guard used < schedule.runs else { return nil }
    cursor.runsLeft = schedule.runs - used
    return cursor
  }

  /// Returns the page. Call this after all schedules have been added.
  public mutating func page() -> (items: [Item], hasMore: Bool) {
    var page = Array(items.prefix(size))
    for index in page.indices {
      page[index].transition = calendar.transitionNote(
        of: page[index].schedule, at: page[index].due)
    }
    return (page, items.count > size)
  }
}

extension ScheduleState {
  /// Returns the value that `decided` will have when the schedule's pause ends, or would have if
  /// the schedule became active now.
  func decidedOnceActive(now: Instant) -> Instant {
    isActive ? decided : max(decided, resumption.map { $0 - .microseconds(1) } ?? now)
  }
}
