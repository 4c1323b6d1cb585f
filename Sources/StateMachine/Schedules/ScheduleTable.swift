import DequeModule
import Units

/// Schedules sorted by id, with an index of the soonest due times.
struct ScheduleTable: Sendable {
  private(set) var schedules = ScheduleStorage()
  /// The name and the job of a schedule never change.
  private var names = PartitionedDictionary<Name, RecordID>()
  /// Next due times. An item is stale if its schedule has another `next`.
  private(set) var due = TimerHeap()
  /// Schedules whose next due time the leader has to compute, first come first served. A schedule
  /// that does not need it any more is dropped when it reaches the front.
  private(set) var toCompute: Deque<RecordID> = []
  /// The number of schedules whose job is out of service.
  private(set) var suspendedCount = 0
  private(set) var pauseEnds = TimeList<RecordID>()

  private struct Name: PartitionKey {
    var job: RecordID
    var name: String

    var partition: Int { hashValue & 0xFF }
  }

  init() {}

  func index(of job: RecordID, named name: String) -> Int? {
    names[Name(job: job, name: name)].flatMap { index(of: $0) }
  }

  func index(of id: RecordID) -> Int? { schedules.index(of: id) }

  /// The place of the first schedule whose id is not below `id`.
  func lowerBound(_ id: RecordID) -> Int { schedules.lowerBound(id) }

  subscript(place: Int) -> ScheduleState {
    @inline(__always) _read { yield schedules[place] }
    @inline(__always) _modify { yield &schedules[place] }
  }

  /// Encodes a schedule. This changes nothing, but only mutating access reads it in place: a copy
  /// of a schedule counts a dozen references.
  mutating func record(at index: Int) -> Bytes {
    func encode(_ schedule: inout ScheduleState) -> Bytes { schedule.encoded() }
    return encode(&schedules[index])
  }

  /// - Precondition: the schedule's id is above all others.
  mutating func append(_ schedule: ScheduleState) {
    schedules.append(schedule)
    names[Name(job: schedule.job, name: schedule.name)] = schedule.id
    if schedule.isSuspended { suspendedCount += 1 }
    if schedule.pausedUntil != .epoch { pauseEnds.insert(schedule.pausedUntil, schedule.id) }
    refresh(schedules.count - 1)
  }

  mutating func remove(at index: Int) {
    let schedule = schedules.remove(at: index)
    names[Name(job: schedule.job, name: schedule.name)] = nil
    if schedule.isSuspended { suspendedCount -= 1 }
    pauseEnds.remove(schedule.pausedUntil, schedule.id)
    removeStaleItems()
  }

  /// Removes all schedules of a job in one pass, and returns them sorted by id.
  ///
  /// - Parameter onProgress: lets a node send heartbeats, since there may be a million.
  mutating func removeAll(of job: RecordID, onProgress: (() -> Void)?) -> [ScheduleRemoval.Item] {
    var removed: [ScheduleRemoval.Item] = []
    schedules.removeAll(of: job) { schedule in
      if removed.count % 1_024 == 0 { onProgress?() }
      removed.append(ScheduleRemoval.Item(schedule))
      names[Name(job: job, name: schedule.name)] = nil
      if schedule.isSuspended { suspendedCount -= 1 }
      pauseEnds.remove(schedule.pausedUntil, schedule.id)
    }
    // One pass is much cheaper than to take their timers from the heap one by one.
    if removed.count > max(1_024, schedules.count / 8) { rebuildTimers() }
    removeStaleItems()
    return removed
  }

  mutating func setPauseEnd(_ end: Instant, at index: Int) {
    pauseEnds.remove(schedules[index].pausedUntil, schedules[index].id)
    schedules[index].pausedUntil = end
    if end != .epoch { pauseEnds.insert(end, schedules[index].id) }
  }

  /// The caller refreshes the schedule.
  mutating func setSuspended(_ isSuspended: Bool, at index: Int) {
    guard schedules[index].isSuspended != isSuspended else { return }
    schedules[index].isSuspended = isSuspended
    suspendedCount += isSuspended ? 1 : -1
  }

  /// Updates the indexes after a schedule changed.
  mutating func refresh(_ index: Int) {
    if isToCompute(index) {
      if !schedules[index].isListed {
        schedules[index].isListed = true
        toCompute.append(schedules[index].id)
      }
    } else if schedules[index].isActive, let next = schedules[index].next, next != .distantFuture,
      schedules[index].timer != next
    {
      schedules[index].timer = next
      due.insert(next, schedules[index].id, 0)
      if due.needsRebuild(live: schedules.count) {
        rebuildTimers()
      }
    }
    removeStaleItems()
  }

  private mutating func rebuildTimers() {
    ScheduleTable.trim(&due, of: schedules)
    for index in schedules.indices where !isTimed(index) { schedules[index].timer = .epoch }
  }

  /// Whether the timer that was set last is still valid.
  private func isTimed(_ index: Int) -> Bool {
    schedules[index].isActive && schedules[index].next == schedules[index].timer
  }

  private func isToCompute(_ index: Int) -> Bool {
    schedules[index].isActive && schedules[index].next == nil
  }

  /// Removes stale items at the front of both indexes, so that their first items are valid.
  private mutating func removeStaleItems() {
    while let item = due.first, !isLive(item) {
      due.removeFirst()
      // The same due time may return after a pause or an edit, and then needs a new timer.
      if let index = index(of: item.id), schedules[index].timer == item.when {
        schedules[index].timer = .epoch
      }
    }
    while let id = toCompute.first {
      guard let index = index(of: id) else {
        toCompute.removeFirst()
        continue
      }
      if isToCompute(index) { break }
      schedules[index].isListed = false
      toCompute.removeFirst()
    }
  }

  /// Schedules whose next due time has to be computed, at most `limit`.
  func uncomputed(limit: Int) -> [Int] {
    var found: [Int] = []
    for id in toCompute {
      if found.count == limit { break }
      if let index = index(of: id), isToCompute(index) { found.append(index) }
    }
    return found
  }

  /// Whether a timer still matches its schedule's next due time.
  func isLive(_ item: TimerHeap.Item) -> Bool {
    guard let index = index(of: item.id) else { return false }
    return schedules[index].isActive && schedules[index].next == item.when
  }

  private static func trim(_ due: inout TimerHeap, of schedules: ScheduleStorage) {
    due.rebuild { item in
      guard let index = schedules.index(of: item.id) else { return false }
      return schedules[index].isActive && schedules[index].next == item.when
    }
  }
}
