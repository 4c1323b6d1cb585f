import Units

/// Schedules in the order of their ids. A schedule has hundreds of bytes, so it stays where it was put:
/// growing, searching and removing work on a small entry for each.
struct ScheduleStorage: RandomAccessCollection, Sendable {
  private struct Entry: Sendable {
    var id: RecordID
    var job: RecordID
    var slot: Int
  }

  private var entries: [Entry] = []
  /// All are full, except for the last one.
  private var chunks: [[ScheduleState]] = []
  private var freeSlots: [Int] = []

  static var chunkSize: Int { 512 }

  var startIndex: Int { 0 }
  var endIndex: Int { entries.count }

  /// The id and the job of a schedule must not be changed.
  subscript(place: Int) -> ScheduleState {
    @inline(__always) _read {
      let slot = entries[place].slot
      yield chunks[slot / Self.chunkSize][slot % Self.chunkSize]
    }
    @inline(__always) _modify {
      let slot = entries[place].slot
      yield &chunks[slot / Self.chunkSize][slot % Self.chunkSize]
    }
  }

  /// The place of the first schedule whose id is not below `id`.
  func lowerBound(_ id: RecordID) -> Int { entries.lowerBound(where: { $0.id < id }) }

  func index(of id: RecordID) -> Int? {
    let index = lowerBound(id)
    return index < entries.count && entries[index].id == id ? index : nil
  }

  /// - Precondition: the schedule's id is above all others.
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

  /// Removes the schedules of a job, and passes them to `body` in the order of their ids.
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

  /// Used and free ones, for tests.
  var slotCount: Int { entries.count + freeSlots.count }
}
