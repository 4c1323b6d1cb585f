package import Units

/// All live executions, stored in chunks of slots. Executions are looked up by id, and those of one
/// job form a linked list in id order. An empty chunk releases its memory if an earlier chunk has a
/// free slot.
package struct ExecutionTable: Sendable {
  private struct Chunk: Sendable {
    var slots: ContiguousArray<LiveExecution> = []
    /// The free indexes within the chunk.
    var free: [Int32] = []
    var used = 0
    var summary = LiveSummary()
  }

  /// The base-2 logarithm of the number of slots in a chunk.
  private static let bits = 12
  private static let size = 1 << bits

  private var chunks: ContiguousArray<Chunk> = []
  /// Every chunk before this one is full.
  private var open = 0
  private var slotsByID = IndexTable()
  private(set) var placements = LivePlacements()
  /// The oldest and the newest execution of each job, indexed by the job's slot.
  private var ends: ContiguousArray<(first: Int32, last: Int32)> = []

  init() {}

  var count: Int { slotsByID.count }

  package func slot(of id: RecordID) -> Int32? { slotsByID.index(of: id) { self[$0].id } }

  package subscript(slot: Int32) -> LiveExecution {
    // A `_read` accessor would allocate its frame wherever it is not inlined.
    @inline(__always) get {
      chunks[Int(slot) >> ExecutionTable.bits].slots[Int(slot) & (ExecutionTable.size - 1)]
    }
    // Every change to an execution goes through this accessor, so the chunk's summary is never out
    // of date.
    @inline(__always) _modify {
      let (chunk, index) = (Int(slot) >> ExecutionTable.bits, Int(slot) & (ExecutionTable.size - 1))
      let before = chunks[chunk].slots[index].briefState
      defer {
        let after = chunks[chunk].slots[index].briefState
        if after != before { chunks[chunk].summary.setState(after, at: index) }
      }
      yield &chunks[chunk].slots[index]
    }
  }

  package var chunkCount: Int { chunks.count }

  package func summary(of chunk: Int) -> LiveSummary { chunks[chunk].summary }

  package static func slot(chunk: Int, place: Int) -> Int32 { Int32(chunk << bits | place) }

  mutating func insert(_ execution: LiveExecution) -> Int32 {
    while open < chunks.count, chunks[open].used == ExecutionTable.size { open += 1 }
    if open == chunks.count { chunks.append(Chunk()) }
    let index: Int
    if let reused = chunks[open].free.popLast() {
      index = Int(reused)
      chunks[open].slots[index] = execution
    } else {
      index = chunks[open].slots.count
      if index == 0 { chunks[open].slots.reserveCapacity(ExecutionTable.size) }
      chunks[open].slots.append(execution)
    }
    chunks[open].used += 1
    let isOnly = chunks[open].used == 1
    chunks[open].summary.insert(execution, at: index, isOnly: isOnly)
    let slot = ExecutionTable.slot(chunk: open, place: index)
    slotsByID.insert(execution.id, at: slot)
    if let rule = execution.placement { self[slot].placement = placements.add(rule) }
    link(slot)
    return slot
  }

  mutating func setPlacement(_ rule: PlacementRule, of slot: Int32) {
    self[slot].placement = exchangePlacement(of: slot, for: rule)
  }

  /// Counts `rule` instead of the execution's placement. The caller must assign the result.
  mutating func exchangePlacement(of slot: Int32, for rule: PlacementRule) -> PlacementRule {
    if let old = self[slot].placement { placements.remove(old) }
    return placements.add(rule)
  }

  mutating func refreshLabels(of slot: Int32) {
    let (hashes, index) = (self[slot].labelHashes, Int(slot) & (ExecutionTable.size - 1))
    chunks[Int(slot) >> ExecutionTable.bits].summary.setLabels(hashes, at: index)
  }

  mutating func remove(_ slot: Int32) {
    if let rule = self[slot].placement { placements.remove(rule) }
    slotsByID.remove(self[slot].id, at: slot)
    unlink(slot)
    self[slot] = LiveExecution()
    let chunk = Int(slot) >> ExecutionTable.bits
    chunks[chunk].free.append(slot & Int32(ExecutionTable.size - 1))
    chunks[chunk].used -= 1
    if chunk < open {
      let before = open
      open = chunk
      releaseIfEmpty(before)
    }
    releaseIfEmpty(chunk)
  }

  /// Keeps the chunk that receives the next execution, which would otherwise be released and
  /// allocated repeatedly.
  private mutating func releaseIfEmpty(_ chunk: Int) {
    guard chunk > open, chunk < chunks.count, chunks[chunk].used == 0 else { return }
    chunks[chunk] = Chunk()
  }

  // MARK: Of one job

  /// Returns a job's oldest execution. `next(after:)` returns the following ones, and nil after the
  /// last.
  package func first(ofJob job: Int32) -> Int32? {
    guard Int(job) < ends.count, ends[Int(job)].first >= 0 else { return nil }
    return ends[Int(job)].first
  }

  package func next(after slot: Int32) -> Int32? { self[slot].next < 0 ? nil : self[slot].next }

  /// Links an execution into its job's list. Ids increase, so a new execution nearly always goes at
  /// the end.
  private mutating func link(_ slot: Int32) {
    let (id, job) = (self[slot].id, Int(self[slot].job))
    guard job >= 0 else { return }
    while ends.count <= job { ends.append((-1, -1)) }
    var previous = ends[job].last
    if previous >= 0, id < self[previous].id,
      let neighbour = self.slot(of: RecordID(id.rawValue - 1)), self[neighbour].job == job
    {
      // A large batch is created in steps, while newer executions of the job already exist.
      previous = neighbour
    }
    while previous >= 0, id < self[previous].id { previous = self[previous].previous }
    let next = previous < 0 ? ends[job].first : self[previous].next
    setPrevious(previous, of: slot)
    setNext(next, of: slot)
    if previous < 0 { ends[job].first = slot } else { setNext(slot, of: previous) }
    if next < 0 { ends[job].last = slot } else { setPrevious(slot, of: next) }
  }

  private mutating func unlink(_ slot: Int32) {
    let (previous, next) = (self[slot].previous, self[slot].next)
    let job = Int(self[slot].job)
    guard job >= 0 else { return }
    if previous < 0 { ends[job].first = next } else { setNext(next, of: previous) }
    if next < 0 { ends[job].last = previous } else { setPrevious(previous, of: next) }
  }

  // Links are not part of the summary, so these setters bypass the checks in the subscript.

  private mutating func setNext(_ next: Int32, of slot: Int32) {
    chunks[Int(slot) >> Self.bits].slots[Int(slot) & (Self.size - 1)].next = next
  }

  private mutating func setPrevious(_ previous: Int32, of slot: Int32) {
    chunks[Int(slot) >> Self.bits].slots[Int(slot) & (Self.size - 1)].previous = previous
  }

  /// Returns all slots in id order. Takes O(n log n).
  package func sortedSlots() -> [Int32] {
    chunks.indices.flatMap { chunk in
      chunks[chunk].slots.indices.lazy.filter { chunks[chunk].slots[$0].phase != .free }
        .map { Int32(chunk << ExecutionTable.bits | $0) }
    }.sorted { self[$0].id < self[$1].id }
  }
}

/// Ready queues and timers keep the items of ended executions until those items reach the front.
/// These functions determine which items are still valid.
extension ExecutionTable {
  /// Whether a slot still holds the execution with this id.
  @inline(__always)
  private func holds(_ slot: Int32, _ id: RecordID) -> Bool {
    let (chunk, index) = (Int(slot) >> ExecutionTable.bits, Int(slot) & (ExecutionTable.size - 1))
    return index < chunks[chunk].slots.count && chunks[chunk].slots[index].id == id
  }

  /// Whether an item of a ready queue still refers to a waiting execution.
  @inline(__always)
  package func isReady(_ item: ReadyQueue.Item) -> Bool {
    holds(item.slot, item.id) && self[item.slot].phase == .waiting && self[item.slot].isReady
      && self[item.slot].priority == item.priority && self[item.slot].due == item.due
      && self[item.slot].hasKeys == item.hasKeys && self[item.slot].isSuspect == item.isSuspect
  }

  /// Whether a timer in `StateMachine.delays` still refers to a delayed execution.
  @inline(__always)
  func isDelayed(_ item: TimerHeap.Item) -> Bool {
    holds(item.slot, item.id) && self[item.slot].phase == .waiting && !self[item.slot].isReady
      && self[item.slot].notBefore == item.when && self[item.slot].blocks.isEmpty
  }

  /// Whether a timer in `StateMachine.deadlines` still has an execution or an attempt to end.
  @inline(__always)
  func isDue(_ item: TimerHeap.Item) -> Bool {
    guard holds(item.slot, item.id) else { return false }
    switch self[item.slot].phase {
    case .free: return false
    case .waiting:
      return self[item.slot].startBy == item.when || self[item.slot].approvalEnd == item.when
    case .running: return self[item.slot].end == item.when
    }
  }
}
