import Definitions
package import Messages
package import Units

/// The state of a queue. A queue is created by the first job that names it, and is never removed.
package struct QueueState: Sendable, Hashable {
  package var name = ""
  package var number: UInt64 = 1
  package var isPaused = false
  package var isPausePermanent = false
  package var note = ""
  /// The principal who paused the queue.
  package var author = ""
  package var pausedSince = Instant.epoch
  /// When the pause ends, or the epoch if it is indefinite.
  package var pausedUntil = Instant.epoch
  /// The most recent pauses, which extend the `success_within` of the queue's jobs.
  var endedPauses: [Range<Instant>] = []
  var description = ""
  package var labels: [Label] = []
  /// The maximum number of concurrent executions; 0 means no limit.
  package var concurrency: UInt32 = 0
  /// The maximum number of waiting executions; 0 means that the cluster's setting applies.
  package var depth: UInt64 = 0
  var rate: RateLimit?
  var weights: [Queue.FairnessWeight] = []
  /// The maximum numbers of running and of waiting executions per fairness key; 0 means no limit.
  var concurrencyPerKey: UInt32 = 0
  var depthPerKey: UInt64 = 0
  package var windows: [ExclusionWindow] = []
  package var created = Instant.epoch
  package var updated = Instant.epoch
  /// The number of waiting executions. The counters are derived from the executions, and are not
  /// stored.
  package var waiting = 0
  /// The number of waiting executions that have not reached their `notBefore` time.
  package var delayed = 0
  package var running = 0
  /// The number of waiting executions that are BLOCKED. Of those, `unapproved` wait for an
  /// approval, and `succeeding` wait for a deduplication key.
  package private(set) var blocked = 0
  package private(set) var unapproved = 0
  package private(set) var succeeding = 0
  /// Whether the queue's rate limit or a hold currently prevents all starts.
  package var isGated = false
  /// `isInWindow` is derived from the queue's `WindowPlan`, and `isFrozen` from the freezes that
  /// have a filter.
  var isInWindow = false
  var isFrozen = false

  package var pending: Int { waiting - delayed - blocked }

  mutating func countBlocked(_ blocks: Blocks, _ change: Int) {
    blocked += change
    if blocks.contains(.approval) {
      unapproved += change
    } else if !blocks.isDisjoint(with: [.predecessor, .overlap]) {
      succeeding += change
    }
  }

  func encoded() -> Bytes {
    var record = RecordWriter()
    record.byte(1)
    record.number(number)
    record.byte(isPaused ? (isPausePermanent ? 2 : 1) : 0)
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
    if !limits.isEmpty || pausedUntil != .epoch || !endedPauses.isEmpty {
      record.time(pausedUntil)
      record.blob(limits)
      for pause in endedPauses {
        record.time(pause.lowerBound)
        record.time(pause.upperBound)
      }
    }
    return record.bytes
  }

  init() {}

  init?(name: String, _ bytes: Bytes) {
    var record = RecordReader(bytes)
    guard record.byte() == 1 else { return nil }
    self.name = name
    number = record.number()
    let pause = record.byte()
    (isPaused, isPausePermanent) = (pause != 0, pause == 2)
    note = record.text()
    author = record.text()
    pausedSince = record.time()
    description = record.text()
    labels = record.labels()
    concurrency = UInt32(truncatingIfNeeded: record.number())
    depth = record.number()
    created = record.time()
    updated = record.time()
    if !record.isAtEnd {
      pausedUntil = record.time()
      guard let stored = try? Queue(decoding: record.blob()) else { return nil }
      limits = stored
      while !record.isAtEnd, !record.isDamaged {
        let start = record.time()
        endedPauses.append(start..<max(start, record.time()))
      }
    }
    if record.isDamaged { return nil }
  }
}

/// The queues, indexed by slot and by name. Queues are never removed.
package struct QueueTable: Sendable {
  package private(set) var queues: [QueueState] = []
  private var names: [String: Int32] = [:]
  /// The end times of timed pauses, sorted by time and queue name.
  private(set) var pauseEnds: [(time: Instant, queue: String)] = []

  init() {}

  package func slot(named name: String) -> Int32? { names[name] }

  package subscript(slot: Int32) -> QueueState {
    @inline(__always) _read { yield queues[Int(slot)] }
    @inline(__always) _modify { yield &queues[Int(slot)] }
  }

  mutating func insert(_ queue: QueueState) -> Int32 {
    let slot = Int32(queues.count)
    queues.append(queue)
    names[queue.name] = slot
    return slot
  }

  /// Returns the slot of a queue, and creates the queue if it does not exist. The loader needs this
  /// because it reads records that name a queue before it reads the queue's own record.
  mutating func findOrCreate(_ name: String) -> Int32 {
    if let slot = names[name] { return slot }
    var queue = QueueState()
    queue.name = name
    return insert(queue)
  }

  /// Puts a loaded or changed queue into its slot.
  mutating func put(_ queue: QueueState) {
    let slot = findOrCreate(queue.name)
    if queues[Int(slot)].pausedUntil != .epoch { pauseEnds.removeAll { $0.queue == queue.name } }
    if queue.pausedUntil != .epoch {
      let end = (queue.pausedUntil, queue.name)
      pauseEnds.insert(end, at: pauseEnds.lowerBound(where: { $0 < end }))
    }
    queues[Int(slot)] = queue
  }

  /// Returns the slots, sorted by queue name.
  package func sortedSlots() -> [Int32] {
    queues.indices.map { Int32($0) }.sorted { queues[Int($0)].name < queues[Int($1)].name }
  }
}

extension QueueState {
  /// The queue's fields that an update may change.
  package var settings: Queue {
    var queue = limits
    (queue.description, queue.labels) = (description, labels)
    (queue.concurrency, queue.depthLimit) = (concurrency, depth)
    return queue
  }

  mutating func take(_ settings: Queue) {
    (description, labels) = (settings.description, settings.labels)
    (concurrency, depth) = (settings.concurrency, settings.depthLimit)
    limits = settings
  }

  /// The settings that the queue's record stores as an encoded `Queue` message.
  var limits: Queue {
    get {
      Queue(
        rate: rate, weights: weights, windows: windows, depthLimitPerKey: depthPerKey,
        concurrencyPerKey: concurrencyPerKey)
    }
    set {
      rate = newValue.rate == RateLimit() ? nil : newValue.rate
      (weights, windows) = (newValue.weights, newValue.windows)
      (depthPerKey, concurrencyPerKey) = (newValue.depthLimitPerKey, newValue.concurrencyPerKey)
    }
  }
}
