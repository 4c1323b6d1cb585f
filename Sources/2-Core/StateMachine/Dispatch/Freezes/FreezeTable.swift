import Definitions
import Messages
package import Units

/// A freeze, which stops scheduled runs, the start of executions, or both.
package struct FreezeState: Hashable, Sendable {
  package enum Scope: UInt8, Sendable, CaseIterable {
    case schedules = 1
    case queues = 2
    case everything = 3
    case modules = 4
  }

  package var id = RecordID.none
  package var scope = Scope.everything
  package var note = ""
  package var author = ""
  package var start = Instant.epoch
  /// When the freeze ends automatically.
  package var until = Instant.distantFuture
  package var isPermanent = false
  /// When the freeze ended, or nil while it is active.
  package var ended: Instant?
  package var endedBy = ""
  package var leftOut: UInt64 = 0
  package var touches: UInt64 = 0
  package var filterText = ""
  var filter = Filter()
  /// Whether a user has asked to run the scheduled runs that the freeze skipped.
  package var makesUp = false
  /// The id of the first schedule whose skipped runs have yet to be started, or `none` if all
  /// schedules are done.
  var makeUpFrom = RecordID.none
  package var madeUp: UInt64 = 0

  var stopsSchedules: Bool { scope != .queues }
  var stopsQueues: Bool { scope != .schedules }
  var isPartial: Bool { scope == .modules || !filter.isEmpty }
  /// When the freeze ended or will end.
  package var end: Instant { ended ?? until }

  /// Returns whether the freeze skips a scheduled run. A run whose time falls within the freeze is
  /// skipped no matter how late it is decided. While the freeze is active, older runs are skipped
  /// too, because catch-up would start them during the freeze.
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
    if !filterText.isEmpty || makesUp || isPermanent || makeUpFrom != .none {
      record.text(filterText)
      record.flag(makesUp)
      record.id(makeUpFrom)
      record.number(madeUp)
      if isPermanent { record.flag(true) }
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
      isPermanent = !record.isAtEnd && record.flag()
    }
    if record.isDamaged { return nil }
  }
}

/// The active freezes and the most recently ended ones. The values that every grant and every
/// scheduled run needs are precomputed.
package struct FreezeTable: Sendable {
  /// All freezes, sorted by id.
  package private(set) var all: [FreezeState] = []
  /// Whether an active freeze keeps all executions from starting.
  private(set) var stopsQueues = false
  /// The active freezes that keep only some executions from starting.
  private(set) var partial: [FreezeState] = []
  private(set) var makingUp: RecordID?
  /// The earliest time at which an active freeze ends automatically.
  private(set) var soonestEnd: Instant?
  /// No freeze skips a scheduled run at or after this time.
  private(set) var schedulesEnd = Instant.epoch

  package var inForce: [FreezeState] { all.filter { $0.ended == nil } }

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

  /// Counts skipped runs of a schedule. They may be decided after the schedule's missed runs were
  /// already started, so the schedule is visited again.
  mutating func count(_ count: UInt64, of schedule: RecordID, at index: Int) {
    all[index].leftOut += count
    guard all[index].makesUp else { return }
    let from = all[index].makeUpFrom
    all[index].makeUpFrom = from == .none ? schedule : min(from, schedule)
    summarize()
  }
}
