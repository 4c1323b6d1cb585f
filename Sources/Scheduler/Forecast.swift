import HeapModule
public import StateMachine
public import Units

/// The soonest due times of many schedules. It takes the schedules in parts and keeps only one
/// page, so that it needs no copy of them all.
public struct Forecast: Sendable {
  /// The order of a forecast: by time, and then by schedule.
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
    /// Whether it is left out on request.
    public var isSkipped: Bool
    public var exclusion: Exclusions.Cause?
    /// What a transition of the zone did to it. Set by `page`.
    public var transition = ""

    public var position: Position { Position(due: due, schedule: schedule.id) }
  }

  /// Where the due times of one schedule continue.
  private struct Cursor: Comparable {
    var position: Position
    /// Of the schedule in its part.
    var place: Int
    var skipped: Set<Instant>
    /// How often it may still run; nil if there is no limit.
    var runsLeft: UInt64?

    static func < (left: Cursor, right: Cursor) -> Bool { left.position < right.position }
  }

  private var calendar = DueCalendar()
  private let after: Position
  private let end: Instant
  private let size: Int
  private let now: Instant
  /// Sorted. One more than a page tells whether another page follows.
  private var items: [Item] = []

  /// - Parameters:
  ///   - after: the last position before the page.
  ///   - end: exclusive.
  ///   - now: from when a paused or disabled schedule would be due, were it resumed.
  public init(after: Position, end: Instant, size: Int, now: Instant, zones: ZoneState) {
    self.after = after
    self.end = end
    self.size = size
    self.now = now
    calendar.setZones(zones)
  }

  /// A schedule whose next due time is later than this adds nothing to the page.
  public var horizon: Instant { items.count > size ? items[size].due : end }

  private func admits(_ position: Position) -> Bool {
    position.due < end && (items.count <= size || position < items[size].position)
  }

  /// Computes the first due time of each schedule, and then at most one page of them in all.
  public mutating func add(_ schedules: [ScheduleState]) {
    defer { calendar.forgetSchedules() }
    var cursors = Heap<Cursor>()
    for index in schedules.indices {
      if let cursor = cursor(of: schedules[index], at: index) { cursors.insert(cursor) }
    }
    var found: [Item] = []
    while found.count <= size, var cursor = cursors.popMin() {
      let (schedule, due) = (schedules[cursor.place], cursor.position.due)
      let isSkipped = cursor.skipped.contains(due)
      let exclusion = calendar.stretch(of: schedule, from: due).cause
      found.append(Item(due: due, schedule: schedule, isSkipped: isSkipped, exclusion: exclusion))
      if !isSkipped, exclusion == nil { cursor.runsLeft = cursor.runsLeft.map { $0 - 1 } }
      cursor.position.due = calendar.next(of: schedule, after: due)
      if cursor.runsLeft != 0, admits(cursor.position) { cursors.insert(cursor) }
    }
    if found.isEmpty { return }
    items = Array((items + found).sorted { $0.position < $1.position }.prefix(size + 1))
  }

  private mutating func cursor(of schedule: ScheduleState, at index: Int) -> Cursor? {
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
    var cursor = Cursor(position: position, place: index, skipped: Set(skipped))
    guard schedule.runs > 0 else { return cursor }
    var used = schedule.fired + UInt64(schedule.buffered.count { $0.standsFor > 0 })
    if first <= passed {
      let before = calendar.countRuns(of: schedule, from: first, through: passed)
      used += before - min(before, UInt64(skipped.count { $0 <= passed }))
    }
    guard used < schedule.runs else { return nil }
    cursor.runsLeft = schedule.runs - used
    return cursor
  }

  /// The result, once all schedules are added.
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
  /// What `decided` will be at the end of its pause, or would be if it became active now.
  func decidedOnceActive(now: Instant) -> Instant {
    isActive ? decided : max(decided, resumption.map { $0 - .microseconds(1) } ?? now)
  }
}
