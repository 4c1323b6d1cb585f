public import Units

/// What happens if a due time comes while earlier executions of the schedule are live.
public enum OverlapPolicy: UInt8, Hashable, Sendable, CaseIterable {
  case allow = 1
  case skip = 2
  case bufferOne = 3
  case bufferAll = 4
  case cancelOther = 5
  case terminateOther = 6
}

/// What happens to missed due times.
public enum CatchUpPolicy: UInt8, Hashable, Sendable, CaseIterable {
  case latest = 1
  case all = 2
  case none = 3
}

/// A schedule: when a job is due, and which due times are decided.
public struct ScheduleState: Sendable, Hashable {
  public internal(set) var id = RecordID.none
  /// Unique within its job. `default` is the schedule that the job itself defines.
  public internal(set) var name = "default"
  public internal(set) var job = RecordID.none
  /// Grows with every change of the definition. A `FireCommand` names it.
  public internal(set) var number: UInt64 = 1
  public internal(set) var created = Instant.epoch
  public internal(set) var updated = Instant.epoch

  /// A cron expression, `@every 90m`, or empty for a one-shot: what `Cron.Recurrence` reads.
  public internal(set) var expression = ""
  /// The anchor of an interval. The epoch stands for `start` or, if that is the epoch too, for
  /// `created`.
  public internal(set) var anchor = Instant.epoch
  /// The range over which schedules are spread. The id decides how much later within it a schedule
  /// is due.
  public internal(set) var spread = TimeSpan.zero
  /// The one due time of a schedule without an expression.
  public internal(set) var once = Instant.epoch
  public internal(set) var zone = "UTC"
  /// Due times lie after `start` (the anchor of intervals) and not after `end` (epoch: no end).
  public internal(set) var start = Instant.epoch
  public internal(set) var end = Instant.epoch
  public internal(set) var isEnabled = true
  public internal(set) var isPaused = false
  public internal(set) var note = ""
  public internal(set) var overlap = OverlapPolicy.skip
  public internal(set) var catchUp = CatchUpPolicy.latest
  /// The most missed due times that `CatchUpPolicy.all` still runs.
  public internal(set) var catchUpLimit: UInt32 = 100
  /// The age up to which missed due times still run.
  public internal(set) var catchUpWindow = TimeSpan.hours(24)
  /// A due time that is decided within this time is late, not missed.
  public internal(set) var lateness = TimeSpan.seconds(60)
  /// The limit of BUFFER_ALL.
  public internal(set) var bufferLimit: UInt32 = 1_000
  public internal(set) var contentType = ""
  /// The most fires; 0 is no limit.
  public internal(set) var runs: UInt64 = 0
  /// JSON.
  public internal(set) var payload: Bytes = []
  /// The most that a fire may be delayed; the delay is drawn from the entry's seed.
  public internal(set) var jitter = TimeSpan.zero
  /// The encoded `carillon.v1.Schedule` with the fields that have no property here.
  public internal(set) var resource: Bytes = []
  var storedOptions: Boxed<Options>?
  /// The calendars that it names; not stored. A change of their times raises `number`.
  public internal(set) var calendars: [CalendarState] = []

  public internal(set) var creator = ""
  public internal(set) var pausedBy = ""
  public internal(set) var pausedSince = Instant.epoch
  /// The epoch if its pause has no end. Only `ScheduleTable.setPauseEnd` changes it.
  var pausedUntil = Instant.epoch
  /// The number of coming due times that are skipped.
  public internal(set) var skipNext: UInt32 = 0
  /// Due times that are skipped, sorted.
  public internal(set) var skipTimes: [Instant] = []

  /// The next due time; nil if it has yet to be computed, `distantFuture` if there is none.
  public internal(set) var next: Instant?
  /// If `next` is excluded, the first due time that is not; else the epoch. It is only shown.
  var excludedUntil = Instant.epoch
  /// Why it has no due time, if the expression or the zone cannot be read.
  public internal(set) var problem = ""
  /// The hash of the zone data that `next` was computed with.
  public internal(set) var zoneHash = Hash128.zero
  /// All due times up to this one are decided; decided due times strictly grow.
  public internal(set) var decided = Instant.epoch
  public internal(set) var fired: UInt64 = 0
  public internal(set) var skipped: UInt64 = 0
  public internal(set) var missed: UInt64 = 0
  public internal(set) var lastFired = Instant.epoch
  public internal(set) var lastExecution = RecordID.none
  /// Due times that wait for an earlier execution to end, oldest first.
  public internal(set) var buffered: [Buffered] = []
  /// Nil until a due time is left out under machine version 7.
  var skips: SkipHistory?
  var leftOut: [LeftOut] = []
  /// The last due time of a freeze that was made up.
  var madeUpThrough = Instant.epoch
  /// Live executions, oldest first; rebuilt from them.
  public internal(set) var live: [RecordID] = []
  /// Whether its job is out of service, and the schedule with it. Not stored, because the job's
  /// record holds it.
  public internal(set) var isSuspended = false
  /// Whether it is in `ScheduleTable.toCompute`; not stored.
  var isListed = false
  /// The `next` for which the last timer was set; not stored.
  var timer = Instant.epoch

  /// A due time that waits for an earlier execution to end.
  public struct Buffered: Sendable, Hashable {
    public internal(set) var due: Instant
    /// The number of due times that it stands for; 0 for a trigger.
    public internal(set) var standsFor: UInt64
    /// Of a trigger that has its own, from machine version 9 on.
    var payload: TriggerPayload?

    /// Stored in the place of `standsFor` if a payload follows.
    fileprivate static let payloadMark = UInt64.max
  }

  struct TriggerPayload: Sendable, Hashable {
    var bytes: Bytes
    var contentType: String
  }

  /// The most due times that BUFFER_ALL holds, whatever the schedule's limit is.
  static let maxBuffered = 1_000

  public init() {}

  /// Whether the schedule can become due.
  public var isActive: Bool {
    isEnabled && !isPaused && !isSuspended && (runs == 0 || fired < runs)
  }

  /// Whether its next due time is left out on request.
  var skipsNextRun: Bool {
    guard isActive, let next = nextRun, next != .distantFuture else { return false }
    return skipNext > 0 || skipTimes.contains(next)
  }

  /// The anchor of its intervals.
  public var intervalAnchor: Instant {
    anchor != .epoch ? anchor : start != .epoch ? start : created
  }

  /// Whether `other` has the same due times, so that a computed one stays valid.
  func hasSameDueTimes(as other: ScheduleState) -> Bool {
    expression == other.expression && anchor == other.anchor && spread == other.spread
      && once == other.once && zone == other.zone && start == other.start && end == other.end
  }

  func encoded() -> Bytes {
    var record = RecordWriter(capacity: 256)
    record.byte(isExtended ? 2 : 1)
    record.text(name)
    record.id(job)
    record.number(number)
    record.time(created)
    record.time(updated)
    record.text(expression)
    record.time(anchor)
    record.duration(spread)
    record.time(once)
    record.text(zone)
    record.time(start)
    record.time(end)
    record.flag(isEnabled)
    record.flag(isPaused)
    record.text(note)
    record.byte(overlap.rawValue)
    record.byte(catchUp.rawValue)
    record.number(UInt64(catchUpLimit))
    record.duration(catchUpWindow)
    record.duration(lateness)
    record.number(UInt64(bufferLimit))
    record.text(contentType)
    record.number(runs)
    record.blob(payload)
    record.duration(jitter)
    record.blob(resource)
    if isExtended { writeExtension(to: &record) }
    record.text(creator)
    record.text(pausedBy)
    record.time(pausedSince)
    record.number(UInt64(skipNext))
    record.number(skipTimes.count)
    for due in skipTimes { record.time(due) }
    record.flag(next != nil)
    record.time(next ?? .epoch)
    record.text(problem)
    record.hash(zoneHash)
    record.time(decided)
    record.number(fired)
    record.number(skipped)
    record.number(missed)
    record.time(lastFired)
    record.id(lastExecution)
    record.number(buffered.count)
    for waiting in buffered {
      record.time(waiting.due)
      record.number(waiting.payload == nil ? waiting.standsFor : Buffered.payloadMark)
      if let payload = waiting.payload {
        record.blob(payload.bytes)
        record.text(payload.contentType)
      }
    }
    if let skips {
      skips.newest.write(to: &record)
      record.number(skips.number)
    }
    return record.bytes
  }

  init?(_ id: RecordID, _ bytes: Bytes) {
    var record = RecordReader(bytes)
    let format = record.byte()
    guard format == 1 || format == 2 else { return nil }
    self.id = id
    name = record.text()
    job = record.id()
    number = record.number()
    created = record.time()
    updated = record.time()
    expression = record.text()
    anchor = record.time()
    spread = record.duration()
    once = record.time()
    zone = record.text()
    start = record.time()
    end = record.time()
    isEnabled = record.flag()
    isPaused = record.flag()
    note = record.text()
    overlap = OverlapPolicy(rawValue: record.byte()) ?? .skip
    catchUp = CatchUpPolicy(rawValue: record.byte()) ?? .latest
    catchUpLimit = UInt32(truncatingIfNeeded: record.number())
    catchUpWindow = record.duration()
    lateness = record.duration()
    bufferLimit = UInt32(truncatingIfNeeded: record.number())
    contentType = record.text()
    runs = record.number()
    payload = record.blob()
    jitter = record.duration()
    resource = record.blob()
    if format == 2 { readExtension(from: &record) }
    creator = record.text()
    pausedBy = record.text()
    pausedSince = record.time()
    skipNext = UInt32(truncatingIfNeeded: record.number())
    for _ in 0..<record.items() { skipTimes.append(record.time()) }
    let isComputed = record.flag()
    let time = record.time()
    next = isComputed ? time : nil
    problem = record.text()
    zoneHash = record.hash()
    decided = record.time()
    fired = record.number()
    skipped = record.number()
    missed = record.number()
    lastFired = record.time()
    lastExecution = record.id()
    for _ in 0..<record.items() {
      var waiting = Buffered(due: record.time(), standsFor: record.number())
      if waiting.standsFor == Buffered.payloadMark {
        waiting.standsFor = 0
        waiting.payload = TriggerPayload(bytes: record.blob(), contentType: record.text())
      }
      buffered.append(waiting)
    }
    if !record.isAtEnd {
      skips = SkipHistory(newest: SkipRange(from: &record), number: record.number())
    }
    if record.isDamaged { return nil }
  }
}
