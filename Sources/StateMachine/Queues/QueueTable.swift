import Messages
import Units

/// A queue: created by the first job that names it, and never removed.
struct QueueState: Sendable, Hashable {
  var name = ""
  var number: UInt64 = 1
  var isPaused = false
  var note = ""
  /// Who paused it.
  var author = ""
  var pausedSince = Instant.epoch
  /// The epoch if its pause has no end.
  var pausedUntil = Instant.epoch
  var description = ""
  var labels: [Label] = []
  /// How many run at a time; 0 is no limit.
  var concurrency: UInt32 = 0
  /// How many may wait; 0 means the cluster's setting.
  var depth: UInt64 = 0
  var rate: RateLimit?
  var weights: [Queue.FairnessWeight] = []
  /// How many run, and how many may wait, with one fairness key; 0 is no limit.
  var concurrencyPerKey: UInt32 = 0
  var depthPerKey: UInt64 = 0
  var windows: [ExclusionWindow] = []
  var created = Instant.epoch
  var updated = Instant.epoch
  /// Counted, not stored.
  var waiting = 0
  /// How many of the waiting ones wait for their `notBefore`.
  var delayed = 0
  var running = 0
  /// How many of the waiting ones are BLOCKED; how many of those for an approval, and by a dedup key.
  private(set) var blocked = 0
  private(set) var unapproved = 0
  private(set) var succeeding = 0
  /// Set while its rate or a hold lets nothing start.
  var isGated = false
  /// These follow from its `WindowPlan`, and from the freezes with a filter.
  var isInWindow = false
  var isFrozen = false

  var pending: Int { waiting - delayed - blocked }

  mutating func countBlocked(_ blocks: Blocks, _ change: Int) {
    blocked += change
    if blocks.contains(.approval) {
      unapproved += change
    } else if blocks.contains(.predecessor) {
      succeeding += change
    }
  }

  func encoded() -> Bytes {
    var record = RecordWriter()
    record.byte(1)
    record.number(number)
    record.flag(isPaused)
    record.text(note)
    record.text(author)
    record.time(pausedSince)
    record.text(description)
    record.labels(labels)
    record.number(UInt64(concurrency))
    record.number(depth)
    record.time(created)
    record.time(updated)
    let limits = limits.encoded()
    if !limits.isEmpty || pausedUntil != .epoch {
      record.time(pausedUntil)
      record.blob(limits)
    }
    return record.bytes
  }

  init() {}

  init?(name: String, _ bytes: Bytes) {
    var record = RecordReader(bytes)
    guard record.byte() == 1 else { return nil }
    self.name = name
    number = record.number()
    isPaused = record.flag()
    note = record.text()
    author = record.text()
    pausedSince = record.time()
    description = record.text()
    for _ in 0..<record.items() { labels.append(Label(record.text(), record.text())) }
    concurrency = UInt32(truncatingIfNeeded: record.number())
    depth = record.number()
    created = record.time()
    updated = record.time()
    if !record.isAtEnd {
      pausedUntil = record.time()
      guard let stored = try? Queue(decoding: record.blob()) else { return nil }
      limits = stored
    }
    if record.isDamaged { return nil }
  }
}

/// Queues by slot and name; they are never removed.
struct QueueTable: Sendable {
  private(set) var queues: [QueueState] = []
  private var names: [String: Int32] = [:]
  /// The pauses that end by themselves, by time and name.
  private(set) var pauseEnds: [(time: Instant, queue: String)] = []

  init() {}

  func slot(named name: String) -> Int32? { names[name] }

  subscript(slot: Int32) -> QueueState {
    @inline(__always) _read { yield queues[Int(slot)] }
    @inline(__always) _modify { yield &queues[Int(slot)] }
  }

  mutating func insert(_ queue: QueueState) -> Int32 {
    let slot = Int32(queues.count)
    queues.append(queue)
    names[queue.name] = slot
    return slot
  }

  /// The slot of a queue, which is created if it does not exist. The loader needs this, since it
  /// reads records that name a queue before the queue itself.
  mutating func findOrCreate(_ name: String) -> Int32 {
    if let slot = names[name] { return slot }
    var queue = QueueState()
    queue.name = name
    return insert(queue)
  }

  /// Puts a stored or changed queue into its slot.
  mutating func put(_ queue: QueueState) {
    let slot = findOrCreate(queue.name)
    if queues[Int(slot)].pausedUntil != .epoch { pauseEnds.removeAll { $0.queue == queue.name } }
    if queue.pausedUntil != .epoch {
      let end = (queue.pausedUntil, queue.name)
      pauseEnds.insert(end, at: pauseEnds.lowerBound(where: { $0 < end }))
    }
    queues[Int(slot)] = queue
  }

  /// By name.
  func sortedSlots() -> [Int32] {
    queues.indices.map { Int32($0) }.sorted { queues[Int($0)].name < queues[Int($1)].name }
  }
}
