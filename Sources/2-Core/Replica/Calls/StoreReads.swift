import DequeModule

/// The reads that the store or another thread is working on, and the reads that are queued.
struct StoreReads: Sendable {
  private var active: [UInt64: StoreRun] = [:]
  private var activeLarge = 0
  private var queued: Deque<StoreRun> = []
  private var queuedLarge: Deque<StoreRun> = []
  private(set) var last: UInt64 = 0

  /// No run up to this number waits for the store. A run that is being evaluated only needs the CPU.
  var lastFinished: UInt64 {
    active.reduce(last) { $1.key > $0 || $1.value.open.isEmpty ? $0 : $1.key - 1 }
  }

  /// Starts the run and returns its id. If there is no free capacity, queues the run and returns
  /// nil.
  mutating func start(_ run: StoreRun, capacity: Int) -> StoreReadID? {
    guard hasCapacity(capacity, isLarge: run.isLarge) else {
      if run.isLarge { queuedLarge.append(run) } else { queued.append(run) }
      return nil
    }
    last += 1
    active[last] = run
    if run.isLarge { activeLarge += 1 }
    return StoreReadID(last)
  }

  /// Ends a run and returns it, or returns nil if the id is unknown.
  mutating func end(_ id: StoreReadID) -> StoreRun? {
    guard let run = active.removeValue(forKey: id.rawValue) else { return nil }
    if run.isLarge { activeLarge -= 1 }
    return run
  }

  /// Returns the next queued run for which there is capacity.
  mutating func next(capacity: Int) -> StoreRun? {
    if hasCapacity(capacity, isLarge: false), let run = queued.popFirst() { return run }
    return hasCapacity(capacity, isLarge: true) ? queuedLarge.popFirst() : nil
  }

  private func hasCapacity(_ capacity: Int, isLarge: Bool) -> Bool {
    active.count < capacity && (!isLarge || activeLarge < max(1, capacity / 2))
  }
}
