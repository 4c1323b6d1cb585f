import Units

/// Holds schedules in id order. A schedule takes hundreds of bytes, so it never moves once it is
/// stored. Inserting, searching and removing only touch a small index entry for each schedule.
package struct ScheduleStorage: RandomAccessCollection, Sendable {
  private struct Entry: Sendable {
    var id: RecordID
    var job: RecordID
    var slot: Int
  }

  private var entries: [Entry] = []
  /// Every chunk except the last is full.
  private var chunks: [[ScheduleState]] = []
  private var freeSlots: [Int] = []

  static var chunkSize: Int { 512 }

  package var startIndex: Int { 0 }
  package var endIndex: Int { entries.count }

  /// The id and the job of a schedule must not be changed.
  package subscript(index: Int) -> ScheduleState {
    @inline(__always) _read {
      let slot = entries[index].slot
      yield chunks[slot / Self.chunkSize][slot % Self.chunkSize]
    }
    @inline(__always) _modify {
      let slot = entries[index].slot
      yield &chunks[slot / Self.chunkSize][slot % Self.chunkSize]
    }
  }

  /// Returns the index of the first schedule whose id is not below `id`.
  func lowerBound(_ id: RecordID) -> Int { entries.lowerBound(where: { $0.id < id }) }

  func index(of id: RecordID) -> Int? {
    let index = lowerBound(id)
    return index < entries.count && entries[index].id == id ? index : nil
  }

  /// - Precondition: the schedule's id is higher than all others.
  mutating func append(_ schedule: ScheduleState) {
    let slot = freeSlots.popLast() ?? addSlot()
    entries.append(Entry(id: schedule.id, job: schedule.job, slot: slot))
    self[entries.count - 1] = schedule
  }

  private mutating func addSlot() -> Int {
    if chunks.last?.count ?? Self.chunkSize == Self.chunkSize { chunks.append([]) }
    let last = chunks.count - 1
    chunks[last].append(ScheduleState())
    return last * Self.chunkSize + chunks[last].count - 1
  }

  mutating func remove(at index: Int) -> ScheduleState {
    let schedule = vacate(index)
    entries.remove(at: index)
    if entries.isEmpty { self = ScheduleStorage() }
    return schedule
  }

  /// Removes the schedules of a job, and passes them to `body` in id order.
  mutating func removeAll(of job: RecordID, _ body: (ScheduleState) -> Void) {
    for index in entries.indices where entries[index].job == job { body(vacate(index)) }
    entries.removeAll { $0.job == job }
    if entries.isEmpty { self = ScheduleStorage() }
  }

  private mutating func vacate(_ index: Int) -> ScheduleState {
    freeSlots.append(entries[index].slot)
    var schedule = ScheduleState()
    swap(&schedule, &self[index])
    return schedule
  }

  /// The number of used and free slots. Only tests read it.
  var slotCount: Int { entries.count + freeSlots.count }
}
