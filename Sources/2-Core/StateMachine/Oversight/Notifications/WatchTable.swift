import Definitions
package import Messages
package import Units

/// The state of a job's health beyond its statistics: past problems, the alerts that have been
/// announced, and when to check again.
package struct JobWatch: Hashable, Sendable {
  struct Notified: Hashable, Sendable {
    var kind: NotifyPolicy.Kind
    var recipient: String
  }

  /// The alerts that have been announced and have not ended, in the order of their announcement.
  package var alerts: [NotifyPolicy.Kind] = []
  /// The earliest start of the period within which a success is expected.
  package var expectedSince = Instant.epoch
  /// When the job or its module was last enabled.
  package var enabled = Instant.epoch
  var nextCheck = Instant.distantFuture

  /// The recipients who have been notified of each of `alerts`. Only machine version 10 sets it.
  var notified: [Notified] = []
  /// The alerts that have ended without a completed run, so that their recovery has yet to be
  /// announced.
  var lapsed: [NotifyPolicy.Kind] = []
  /// When the last notification of a new problem, or the last reminder, was sent.
  var lastNotified = Instant.epoch
  package var failure: LastFailure?
  var misses: [MissedRuns] = []
  var failedPart: PartFailure?
  /// The most recent runs that a user has started.
  package var manualRuns: [RecordID] = []
  /// The schedule of each recent failure that no success of that schedule has followed.
  var failedSchedules: [RecordID] = []
  /// The reviews that the leader has yet to answer, oldest first.
  package var reviews: [HealthReview] = []

  var hasAlerts: Bool { !alerts.isEmpty || !lapsed.isEmpty }

  /// Ends an alert, so that its problem is announced again if it returns.
  mutating func lapse(_ kind: NotifyPolicy.Kind) {
    guard alerts.contains(kind) else { return }
    alerts.removeAll { $0 == kind }
    notified.removeAll { $0.kind == kind }
    if !lapsed.contains(kind) { lapsed.append(kind) }
  }

  fileprivate func encoded() -> Bytes {
    var record = RecordWriter()
    record.byte(1)
    record.numbers(alerts.map { UInt64($0.rawValue) })
    for time in [expectedSince, enabled, nextCheck] { record.time(time) }
    let earlier = JobWatch(
      alerts: alerts, expectedSince: expectedSince, enabled: enabled, nextCheck: nextCheck)
    guard self != earlier else { return record.bytes }
    record.numbers(notified.map { UInt64($0.kind.rawValue) })
    record.texts(notified.map(\.recipient))
    record.numbers(lapsed.map { UInt64($0.rawValue) })
    record.time(lastNotified)
    record.flag(failure != nil)
    failure?.write(to: &record)
    record.number(misses.count)
    for item in misses { item.write(to: &record) }
    record.id(failedPart?.parent ?? .none)
    failedPart?.failure.write(to: &record)
    let hasTail = !failedSchedules.isEmpty || !reviews.isEmpty
    if hasTail || !manualRuns.isEmpty { record.numbers(manualRuns.map(\.rawValue)) }
    if hasTail { record.numbers(failedSchedules.map(\.rawValue)) }
    for review in reviews { review.write(to: &record) }
    return record.bytes
  }

  fileprivate static func read(from record: inout RecordReader) -> JobWatch {
    func kinds(_ numbers: [UInt64]) -> [NotifyPolicy.Kind] {
      numbers.map { NotifyPolicy.Kind(rawValue: Int32(clamping: $0)) }
    }
    var watch = JobWatch(
      alerts: kinds(record.numbers()), expectedSince: record.time(), enabled: record.time(),
      nextCheck: record.time())
    guard !record.isAtEnd else { return watch }
    watch.notified = zip(kinds(record.numbers()), record.texts()).map(Notified.init)
    (watch.lapsed, watch.lastNotified) = (kinds(record.numbers()), record.time())
    if record.flag() { watch.failure = LastFailure(from: &record) }
    watch.misses = (0..<record.items()).map { _ in MissedRuns(from: &record) }
    let parent = record.id()
    if parent != .none {
      watch.failedPart = PartFailure(parent: parent, failure: LastFailure(from: &record))
    }
    if !record.isAtEnd { watch.manualRuns = record.numbers().map { RecordID($0) } }
    if !record.isAtEnd { watch.failedSchedules = record.numbers().map { RecordID($0) } }
    while !record.isAtEnd, !record.isDamaged { watch.reviews.append(HealthReview(from: &record)) }
    return watch
  }
}

/// The watches of jobs, and their timers. A finding about the cluster has a watch with only a timer.
package struct WatchTable: Sendable {
  private var watches: [RecordID: JobWatch] = [:]
  /// The jobs that have reviews.
  package private(set) var unreviewed: Set<RecordID> = []
  /// The timers for `nextCheck`. The first item is never stale.
  private(set) var checks = TimerHeap()
  /// The times at which running attempts reach `longer_than`, up to machine version 9. The loader
  /// derives them from the executions.
  var overruns = TimerHeap()
  /// The last item of `overruns` that was handled. It is stored so that a restarted node does not
  /// handle any item twice.
  private(set) var lastOverrun = TimerHeap.Item(when: .epoch, id: .none, slot: 0)
  /// When the hold after a restore ended.
  package private(set) var released = Instant.epoch

  var isEmpty: Bool { watches.isEmpty }

  package subscript(job: RecordID) -> JobWatch { watches[job] ?? JobWatch() }

  /// Stores a job's watch. An empty watch has no record.
  mutating func set(_ watch: JobWatch, of job: RecordID, _ output: inout ApplyOutput) {
    guard watch != self[job] else { return }
    store(watch, of: job)
    guard watch != JobWatch() else { return output.delete(Keys.key(.jobWatch, job)) }
    output.put(Keys.key(.jobWatch, job), watch.encoded())
  }

  private mutating func store(_ watch: JobWatch, of job: RecordID) {
    if watch.nextCheck != self[job].nextCheck, watch.nextCheck != .distantFuture {
      checks.insert(watch.nextCheck, job, 0)
    }
    watches[job] = watch == JobWatch() ? nil : watch
    if watch.reviews.isEmpty { unreviewed.remove(job) } else { unreviewed.insert(job) }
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
      store(JobWatch.read(from: &record), of: RecordID(job))
    }
    return !record.isDamaged
  }

  var memoryLines: [String] {
    watches.sorted { $0.key < $1.key }.map { "watch \($0.key) \($0.value)" } + [
      "watches \(lastOverrun.when) \(lastOverrun.id) \(released) \(checks.soonest ?? .epoch) "
        + "\(overruns.soonest ?? .epoch)"
    ]
  }

  mutating func correct(_ rewind: Rewind, _ output: inout ApplyOutput) {
    for (job, var watch) in watches.sorted(by: { $0.key < $1.key }) {
      rewind.clamp(&watch.expectedSince)
      rewind.clamp(&watch.enabled)
      rewind.clamp(&watch.lastNotified)
      if watch.nextCheck != .distantFuture { rewind.clamp(&watch.nextCheck) }
      for index in watch.misses.indices { rewind.clamp(&watch.misses[index].since) }
      set(watch, of: job, &output)
    }
    if released > rewind.to { markReleased(at: rewind.to, &output) }
  }
}
