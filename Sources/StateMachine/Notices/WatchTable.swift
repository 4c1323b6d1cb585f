import Messages
import Units

/// What has been said about a job, and when to look at it again.
struct JobWatch: Hashable, Sendable {
  /// The kinds that were announced and have not ended, in that order. None is announced twice.
  var troubles: [NotifyPolicy.Kind] = []
  /// The time without a success counts from here at the earliest.
  var expectedSince = Instant.epoch
  /// When the job or its module was last enabled.
  var enabled = Instant.epoch
  var nextCheck = Instant.distantFuture
}

/// The watches of jobs with notices, and their timers.
struct WatchTable: Sendable {
  private var watches: [RecordID: JobWatch] = [:]
  /// By `nextCheck`. The first is never stale.
  private(set) var checks = TimerHeap()
  /// When running attempts reach `longer_than`. The loader derives it from the executions.
  var overruns = TimerHeap()
  /// The last of `overruns` that was handled, so that a restarted node handles none again.
  private(set) var lastOverrun = TimerHeap.Item(when: .epoch, id: .none, slot: 0)
  /// When the hold after a restore ended.
  private(set) var released = Instant.epoch

  var isEmpty: Bool { watches.isEmpty }

  subscript(job: RecordID) -> JobWatch { watches[job] ?? JobWatch() }

  /// A watch with nothing in it has no record.
  mutating func set(_ watch: JobWatch, of job: RecordID, _ output: inout ApplyOutput) {
    guard watch != self[job] else { return }
    store(watch, of: job)
    guard watch != JobWatch() else { return output.delete(Keys.key(.jobWatch, job)) }
    var record = RecordWriter()
    record.byte(1)
    record.numbers(watch.troubles.map { UInt64($0.rawValue) })
    record.time(watch.expectedSince)
    record.time(watch.enabled)
    record.time(watch.nextCheck)
    output.put(Keys.key(.jobWatch, job), record.bytes)
  }

  private mutating func store(_ watch: JobWatch, of job: RecordID) {
    if watch.nextCheck != self[job].nextCheck, watch.nextCheck != .distantFuture {
      checks.insert(watch.nextCheck, job, 0)
    }
    watches[job] = watch == JobWatch() ? nil : watch
    if checks.needsRebuild(live: watches.count) {
      checks = TimerHeap()
      for (job, watch) in watches.sorted(by: { $0.key < $1.key })
      where watch.nextCheck != .distantFuture {
        checks.insert(watch.nextCheck, job, 0)
      }
    }
    while let item = checks.first, self[item.id].nextCheck != item.when { checks.removeFirst() }
  }

  mutating func markHandled(overrun: TimerHeap.Item, _ output: inout ApplyOutput) {
    lastOverrun = overrun
    writePosition(&output)
  }

  mutating func markReleased(at time: Instant, _ output: inout ApplyOutput) {
    guard !isEmpty else { return }
    released = time
    writePosition(&output)
  }

  private func writePosition(_ output: inout ApplyOutput) {
    var record = RecordWriter()
    record.byte(1)
    record.time(lastOverrun.when)
    record.id(lastOverrun.id)
    record.time(released)
    output.put(Keys.key(.jobWatch, RecordID.none), record.bytes)
  }

  mutating func load(_ key: RecordReader.KeyReader, _ value: Bytes) -> Bool {
    var record = RecordReader(value)
    guard let job = key.number(), record.byte() == 1 else { return false }
    if job == 0 {
      lastOverrun = TimerHeap.Item(when: record.time(), id: record.id(), slot: 0)
      released = record.time()
    } else {
      let watch = JobWatch(
        troubles: record.numbers().map { NotifyPolicy.Kind(rawValue: Int32(clamping: $0)) },
        expectedSince: record.time(), enabled: record.time(), nextCheck: record.time())
      store(watch, of: RecordID(job))
    }
    return !record.isDamaged
  }

  var memoryLines: [String] {
    watches.sorted { $0.key < $1.key }.map { "watch \($0.key) \($0.value)" } + [
      "watches \(lastOverrun.when) \(lastOverrun.id) \(released) \(checks.soonest ?? .epoch) "
        + "\(overruns.soonest ?? .epoch)"
    ]
  }
}
