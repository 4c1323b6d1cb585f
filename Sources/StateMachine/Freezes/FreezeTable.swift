import Messages
import Units

/// A stop of all schedules, all queues, or both.
struct FreezeState: Hashable, Sendable {
  enum Scope: UInt8, Sendable, CaseIterable {
    case schedules = 1
    case queues = 2
    case everything = 3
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

  var stopsSchedules: Bool { scope != .queues }
  var stopsQueues: Bool { scope != .schedules }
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
    if record.isDamaged { return nil }
  }
}

/// The freezes in force and the last that ended. What every grant and every due time asks is kept
/// ready.
struct FreezeTable: Sendable {
  /// Sorted by id.
  private(set) var all: [FreezeState] = []
  private(set) var stopsQueues = false
  /// When the first of those in force ends by itself.
  private(set) var soonestEnd: Instant?
  /// No due time from then on is left out.
  private var schedulesEnd = Instant.epoch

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
    stopsQueues = inForce.contains(where: \.stopsQueues)
    soonestEnd = inForce.map(\.until).filter { $0 != .distantFuture }.min()
    schedulesEnd = all.filter(\.stopsSchedules).map(\.end).max() ?? .epoch
  }

  /// Of those that keep executions waiting, the one that lasts longest.
  var ofQueues: FreezeState? { inForce.filter(\.stopsQueues).max { $0.end < $1.end } }

  /// The oldest freeze that leaves a due time out.
  func leavingOut(_ due: Instant) -> RecordID? {
    due < schedulesEnd ? all.first { $0.leavesOut(due) }?.id : nil
  }

  /// Counts due times from `due` on for each freeze that leaves them out, and returns these.
  mutating func count(_ count: UInt64, from due: Instant) -> [RecordID] {
    let places = all.indices.filter { all[$0].leavesOut(due) }
    for place in places { all[place].leftOut += count }
    return places.map { all[$0].id }
  }

  /// The first time after `due` at which a freeze of schedules begins or ends.
  func edge(after due: Instant) -> Instant {
    var edge = Instant.distantFuture
    guard due < schedulesEnd else { return edge }
    for freeze in all where freeze.stopsSchedules && due < freeze.end {
      edge = min(edge, due < freeze.start ? freeze.start : freeze.end)
    }
    return edge
  }
}
