import Messages
import Units

/// A stop of due times, of starts, or of both.
struct FreezeState: Hashable, Sendable {
  enum Scope: UInt8, Sendable, CaseIterable {
    case schedules = 1
    case queues = 2
    case everything = 3
    case modules = 4
  }

  var id = RecordID.none
  var scope = Scope.everything
  var note = ""
  var author = ""
  var start = Instant.epoch
  /// When it ends by itself.
  var until = Instant.distantFuture
  /// Nil while it is in force.
  var ended: Instant?
  var endedBy = ""
  var leftOut: UInt64 = 0
  var touches: UInt64 = 0
  var filterText = ""
  var filter = Filter()
  /// Set once somebody has asked to make up what it left out.
  var makesUp = false
  /// Schedules from this id on have yet to make up; `none` if all have.
  var makeUpFrom = RecordID.none
  var madeUp: UInt64 = 0

  var stopsSchedules: Bool { scope != .queues }
  var stopsQueues: Bool { scope != .schedules }
  var isPartial: Bool { scope == .modules || !filter.isEmpty }
  /// When it has ended or will end.
  var end: Instant { ended ?? until }

  /// A due time of its span is left out however late it is decided. While it is in force, older
  /// ones are too, since catch-up would start them in the middle of it.
  func leavesOut(_ due: Instant) -> Bool {
    stopsSchedules && due < end && (ended == nil || start <= due)
  }
}

extension FreezeState {
  func encoded() -> Bytes {
    var record = RecordWriter()
    record.byte(1)
    record.byte(scope.rawValue)
    record.text(note)
    record.text(author)
    record.time(start)
    record.time(until)
    record.time(ended ?? .epoch)
    record.text(endedBy)
    record.number(leftOut)
    record.number(touches)
    if !filterText.isEmpty || makesUp {
      record.text(filterText)
      record.flag(makesUp)
      record.id(makeUpFrom)
      record.number(madeUp)
    }
    return record.bytes
  }

  init?(_ id: RecordID, _ bytes: Bytes) {
    var record = RecordReader(bytes)
    guard record.byte() == 1 else { return nil }
    self.id = id
    scope = record.value()
    note = record.text()
    author = record.text()
    start = record.time()
    until = record.time()
    ended = Rendering.time(record.time())
    endedBy = record.text()
    leftOut = record.number()
    touches = record.number()
    if !record.isAtEnd {
      (filterText, makesUp) = (record.text(), record.flag())
      (makeUpFrom, madeUp) = (record.id(), record.number())
      guard let parsed = try? scope.filter(filterText) else { return nil }
      filter = parsed
    }
    if record.isDamaged { return nil }
  }
}

/// The freezes in force and the last that ended. What every grant and every due time asks is kept
/// ready.
struct FreezeTable: Sendable {
  /// Sorted by id.
  private(set) var all: [FreezeState] = []
  /// Whether nothing starts.
  private(set) var stopsQueues = false
  /// Those in force that keep only some executions from starting.
  private(set) var partial: [FreezeState] = []
  private(set) var makingUp: RecordID?
  /// When the first of those in force ends by itself.
  private(set) var soonestEnd: Instant?
  /// No due time from then on is left out.
  private(set) var schedulesEnd = Instant.epoch

  var inForce: [FreezeState] { all.filter { $0.ended == nil } }

  subscript(id: RecordID) -> FreezeState? { all.first { $0.id == id } }

  mutating func put(_ freeze: FreezeState) {
    all.removeAll { $0.id == freeze.id }
    all.insert(freeze, at: all.lowerBound(where: { $0.id < freeze.id }))
    summarize()
  }

  mutating func remove(_ id: RecordID) {
    all.removeAll { $0.id == id }
    summarize()
  }

  private mutating func summarize() {
    let inForce = inForce
    stopsQueues = inForce.contains { $0.stopsQueues && !$0.isPartial }
    partial = inForce.filter { $0.stopsQueues && $0.isPartial }
    makingUp = all.first { $0.makeUpFrom != .none }?.id
    soonestEnd = inForce.map(\.until).filter { $0 != .distantFuture }.min()
    schedulesEnd = all.filter(\.stopsSchedules).map(\.end).max() ?? .epoch
  }

  /// Counts due times of a schedule. They may be decided after it had its turn to make up.
  mutating func count(_ count: UInt64, of schedule: RecordID, at index: Int) {
    all[index].leftOut += count
    guard all[index].makesUp else { return }
    let from = all[index].makeUpFrom
    all[index].makeUpFrom = from == .none ? schedule : min(from, schedule)
    summarize()
  }
}
