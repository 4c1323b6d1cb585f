import DequeModule
package import Units

/// The schedules sorted by id, with an index of their next scheduled times.
package struct ScheduleTable: Sendable {
  package private(set) var schedules = ScheduleStorage()
  /// Maps a job and a schedule name to the schedule's id. A schedule's name and job never change.
  private var names = PartitionedDictionary<Name, RecordID>()
  /// The timers for the next scheduled times. An item is stale if its schedule has a different
  /// `next`.
  package private(set) var due = TimerHeap()
  /// The schedules whose next time the leader has to compute, in arrival order. A schedule that no
  /// longer needs it is dropped when it reaches the front.
  private(set) var toCompute: Deque<RecordID> = []
  /// The number of schedules whose job is suspended.
  package private(set) var suspendedCount = 0
  private(set) var pauseEnds = TimeList<RecordID>()
  /// The live executions of deleted schedules, so that waiting requeues still take turns. A schedule
  /// with only one may be missing.
  var orphans: [RecordID: [RecordID]] = [:]
  /// The runs that have not ended or are still cleaning up, by their `LiveExecution.values`.
  private(set) var runsByValues = PartitionedDictionary<Hash128, SortedDeque<RecordID>>()
  /// For each job, at least those schedules that have buffered runs and no run of their own to wait for.
  /// No result may depend on the additional ones, which differ after a restart.
  var buffering: [RecordID: Set<RecordID>] = [:]

  package var times = TimeTable()

  private struct Name: PartitionKey {
    var job: RecordID
    var name: String

    var partition: Int { hashValue & 0xFF }
  }

  init() {}

  func index(of job: RecordID, named name: String) -> Int? {
    names[Name(job: job, name: name)].flatMap { index(of: $0) }
  }

  package func index(of id: RecordID) -> Int? { schedules.index(of: id) }

  /// Returns the index of the first schedule whose id is not below `id`.
  package func lowerBound(_ id: RecordID) -> Int { schedules.lowerBound(id) }

  package subscript(index: Int) -> ScheduleState {
    @inline(__always) _read { yield schedules[index] }
    @inline(__always) _modify { yield &schedules[index] }
  }

  /// Encodes a schedule. The method changes nothing, but it is mutating because only mutating
  /// access reads the schedule in place. A copy would have to retain a dozen references.
  mutating func record(at index: Int) -> Bytes {
    func encode(_ schedule: inout ScheduleState) -> Bytes { schedule.encoded() }
    return encode(&schedules[index])
  }

  /// - Precondition: the schedule's id is higher than all others.
  mutating func append(_ schedule: ScheduleState) {
    schedules.append(schedule)
    names[Name(job: schedule.job, name: schedule.name)] = schedule.id
    if schedule.isSuspended { suspendedCount += 1 }
    if schedule.pausedUntil != .epoch { pauseEnds.insert(schedule.pausedUntil, schedule.id) }
    refresh(schedules.count - 1)
    noteBuffer(of: schedules.count - 1)
  }

  mutating func noteBuffer(of index: Int) {
    guard !schedules[index].buffered.isEmpty else { return }
    buffering[schedules[index].job, default: []].insert(schedules[index].id)
  }

  @inline(never)
  mutating func addRun(_ run: LiveExecution) {
    if run.values != .zero { runsByValues[run.values, default: SortedDeque()].insert(run.id) }
  }

  @inline(never)
  mutating func removeRun(_ run: LiveExecution) {
    guard run.values != .zero else { return }
    runsByValues[run.values, default: SortedDeque()].remove(run.id)
    if runsByValues[run.values]?.isEmpty == true { runsByValues[run.values] = nil }
  }

  @inline(never)
  mutating func addOrphan(_ id: RecordID, of schedule: RecordID) {
    let position = orphans[schedule]?.lowerBound { $0 < id } ?? 0
    orphans[schedule, default: []].insert(id, at: position)
  }

  mutating func removeOrphan(_ id: RecordID, of schedule: RecordID) {
    guard let position = orphans[schedule]?.firstIndex(of: id) else { return }
    orphans[schedule]?.remove(at: position)
    if orphans[schedule]?.isEmpty == true { orphans[schedule] = nil }
  }

  mutating func remove(at index: Int) {
    let schedule = schedules.remove(at: index)
    if schedule.live.count > 1 { orphans[schedule.id] = Array(schedule.live) }
    names[Name(job: schedule.job, name: schedule.name)] = nil
    if schedule.isSuspended { suspendedCount -= 1 }
    pauseEnds.remove(schedule.pausedUntil, schedule.id)
    removeStaleItems()
  }

  /// Removes all schedules of a job in one pass, and returns them sorted by id.
  ///
  /// - Parameter onProgress: lets the node send heartbeats, because a job may have a million
  ///   schedules.
  mutating func removeAll(of job: RecordID, onProgress: (() -> Void)?) -> [ScheduleRemoval.Item] {
    var removed: [ScheduleRemoval.Item] = []
    buffering[job] = nil
    schedules.removeAll(of: job) { schedule in
      if removed.count % 1_024 == 0 { onProgress?() }
      removed.append(ScheduleRemoval.Item(schedule))
      if schedule.live.count > 1 { orphans[schedule.id] = Array(schedule.live) }
      names[Name(job: job, name: schedule.name)] = nil
      if schedule.isSuspended { suspendedCount -= 1 }
      pauseEnds.remove(schedule.pausedUntil, schedule.id)
    }
    // Rebuilding the heap in one pass is much cheaper than removing many timers one by one.
    if removed.count > max(1_024, schedules.count / 8) { rebuildTimers() }
    removeStaleItems()
    return removed
  }

  mutating func setPauseEnd(_ end: Instant, at index: Int) {
    pauseEnds.remove(schedules[index].pausedUntil, schedules[index].id)
    schedules[index].pausedUntil = end
    if end != .epoch { pauseEnds.insert(end, schedules[index].id) }
  }

  /// The caller must call `refresh` afterwards.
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
    } else if schedules[index].isDeciding, let next = schedules[index].next, next != .distantFuture,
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
    schedules[index].isDeciding && schedules[index].next == schedules[index].timer
  }

  private func isToCompute(_ index: Int) -> Bool {
    schedules[index].isDeciding && schedules[index].next == nil
  }

  /// Removes stale items at the front of both indexes, so that their first items are valid.
  private mutating func removeStaleItems() {
    while let item = due.first, !isLive(item) {
      due.removeFirst()
      // The same scheduled time may come back after a pause or an edit, and then needs a new timer.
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

  /// Returns the indexes of at most `limit` schedules whose next time has to be computed.
  func uncomputed(limit: Int) -> [Int] {
    var found: [Int] = []
    for id in toCompute {
      if found.count == limit { break }
      if let index = index(of: id), isToCompute(index) { found.append(index) }
    }
    return found
  }

  /// Whether a timer still matches its schedule's next time.
  func isLive(_ item: TimerHeap.Item) -> Bool {
    guard let index = index(of: item.id) else { return false }
    return schedules[index].isDeciding && schedules[index].next == item.when
  }

  private static func trim(_ due: inout TimerHeap, of schedules: ScheduleStorage) {
    due.rebuild { item in
      guard let index = schedules.index(of: item.id) else { return false }
      return schedules[index].isDeciding && schedules[index].next == item.when
    }
  }
}
