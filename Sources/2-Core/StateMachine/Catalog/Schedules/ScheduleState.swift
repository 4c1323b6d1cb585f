package import Definitions
public import Units

/// What happens when a run is due while earlier executions of the schedule are still live.
public enum OverlapPolicy: UInt8, Hashable, Sendable, CaseIterable {
  case allow = 1
  case skip = 2
  case bufferOne = 3
  case bufferAll = 4
  case cancelOther = 5
  case terminateOther = 6
}

/// What happens to missed scheduled runs.
public enum CatchUpPolicy: UInt8, Hashable, Sendable, CaseIterable {
  case latest = 1
  case all = 2
  case none = 3
}

/// The state of a schedule: when its job runs, and which scheduled times have been decided. A time
/// is decided once it has been run, buffered, skipped or recorded as missed.
public struct ScheduleState: Sendable, Hashable {
  public internal(set) var id = RecordID.none
  /// The name, which is unique within the job. The schedule that the job itself defines is named
  /// `default`.
  public internal(set) var name = "default"
  public internal(set) var job = RecordID.none
  /// The version, which increases each time the definition changes. A `FireCommand` names the
  /// version that it was computed from.
  public internal(set) var number: UInt64 = 1
  public internal(set) var created = Instant.epoch
  public internal(set) var updated = Instant.epoch

  /// The timing in a form that `Cron.Recurrence` parses: a cron expression, or an interval such as
  /// `@every 90m`. Empty for a one-shot schedule.
  public internal(set) var expression = ""
  /// The time from which an interval is counted. If it is the epoch, `start` is used, or `created`
  /// if `start` is the epoch too.
  public internal(set) var anchor = Instant.epoch
  /// The maximum fixed delay, which spreads schedules over time. The schedule's id determines its
  /// delay within this range.
  public internal(set) var spread = TimeSpan.zero
  /// The single scheduled time of a schedule without an expression.
  public internal(set) var once = Instant.epoch
  public internal(set) var zone = "UTC"
  /// Scheduled times are after `start`, which is also the default anchor of intervals, and not
  /// after `end`. An `end` at the epoch means no end.
  public internal(set) var start = Instant.epoch
  public internal(set) var end = Instant.epoch
  public internal(set) var isEnabled = true
  var isDisabledByFile = false
  public internal(set) var isPaused = false
  package var isPausePermanent = false
  /// Whether the times of the current pause become owed as they pass. Others are recorded at its end.
  var owesPausedTimes = false
  public internal(set) var note = ""
  public internal(set) var overlap = OverlapPolicy.skip
  public internal(set) var catchUp = CatchUpPolicy.latest
  /// Whether the upgrade to machine version 13 has chosen `catchUp`. A definition that does not state
  /// the policy then keeps it.
  package var hasEachByUpgrade = false
  /// The maximum number of missed runs that `CatchUpPolicy.all` starts.
  public internal(set) var catchUpLimit: UInt32 = 100
  /// The maximum age at which a missed run is still started.
  public internal(set) var catchUpWindow = TimeSpan.hours(24)
  /// A scheduled time that is decided within this duration counts as late rather than missed.
  public internal(set) var lateness = TimeSpan.seconds(60)
  /// The maximum number of runs that wait for their turn.
  public internal(set) var bufferLimit: UInt32 = 1_000
  public internal(set) var contentType = ""
  /// The maximum number of runs; 0 means no limit.
  public internal(set) var runs: UInt64 = 0
  /// The payload of each run. It is JSON unless `contentType` says otherwise.
  public internal(set) var payload: Bytes = []
  /// The maximum random delay of a run. The delay is derived from the entry's seed.
  public internal(set) var jitter = TimeSpan.zero
  /// The encoded `carillon.v1.Schedule` with the fields that have no property here.
  public internal(set) var resource: Bytes = []
  var storedOptions: Boxed<Options>?
  /// The calendars that the schedule names. They are not stored in its record. A change to their
  /// times increases `number`.
  public package(set) var calendars: [CalendarState] = []

  public internal(set) var creator = ""
  /// Nil if the schedule was defined without access control, or before machine version 11.
  package var authors: Boxed<Authors>?
  public internal(set) var pausedBy = ""
  public internal(set) var pausedSince = Instant.epoch
  /// When the pause ends, or the epoch if it is indefinite. Only `ScheduleTable.setPauseEnd`
  /// changes it.
  package var pausedUntil = Instant.epoch
  /// The number of upcoming runs to skip.
  public internal(set) var skipNext: UInt32 = 0
  /// The specific scheduled times to skip, sorted.
  public internal(set) var skipTimes: [Instant] = []

  /// The next scheduled time. It is nil if it still has to be computed, and `distantFuture` if
  /// there is none.
  public internal(set) var next: Instant?
  /// If `next` is excluded, the first scheduled time that is not excluded. Otherwise the epoch. It
  /// is only used for display.
  var excludedUntil = Instant.epoch
  /// The error message if the expression or the time zone is invalid, in which case the schedule
  /// never runs.
  public internal(set) var problem = ""
  /// The hash of the zone data that `next` was computed with.
  public internal(set) var zoneHash = Hash128.zero
  /// All scheduled times up to and including this one are decided. Times are decided in strictly
  /// increasing order.
  public internal(set) var decided = Instant.epoch
  public internal(set) var fired: UInt64 = 0
  public internal(set) var skipped: UInt64 = 0
  public internal(set) var missed: UInt64 = 0
  public internal(set) var lastFired = Instant.epoch
  public internal(set) var lastExecution = RecordID.none
  /// The runs that wait for an earlier execution to end, oldest first.
  public internal(set) var buffered: [Buffered] = []
  /// The history of skipped runs. It is nil until a run is skipped.
  package var skips: SkipHistory?
  /// Empty from machine version 13 on.
  var leftOut: [LeftOut] = []
  /// The last scheduled time that a freeze skipped and that was run afterwards.
  var madeUpThrough = Instant.epoch
  /// The schedule's live executions, oldest first. The list is rebuilt from the executions at load
  /// time.
  public internal(set) var live: [RecordID] = []
  /// Whether the schedule is suspended together with its job. It is not stored, because the job's
  /// record holds it.
  public internal(set) var isSuspended = false
  /// Whether the schedule is in `ScheduleTable.toCompute`. Not stored.
  var isListed = false
  /// The value of `next` for which the last timer was set. Not stored.
  var timer = Instant.epoch

  /// A run that waits for an earlier execution to end.
  public struct Buffered: Sendable, Hashable {
    public internal(set) var due: Instant
    /// The number of scheduled times that the run represents; 0 for a manual trigger.
    public internal(set) var standsFor: UInt64
    /// The payload of a trigger that has its own.
    var payload: TriggerPayload?
    /// The principal that triggered the run, for approvals.
    var requester = ""

    /// Stored before `standsFor` when a requester follows.
    fileprivate static let requesterMark = UInt64.max - 1
    /// Stored in place of `standsFor` when a payload follows.
    fileprivate static let payloadMark = UInt64.max
  }

  /// The principals that last chose the schedule's times and its payload.
  package struct Authors: Sendable, Hashable {
    var times = ""
    var payload = ""

    package var names: [String] { [String]().addingRequesters([times, payload]) }
  }

  struct TriggerPayload: Sendable, Hashable {
    var bytes: Bytes
    var contentType: String
  }

  /// The maximum number of runs that BUFFER_ALL holds, regardless of the schedule's own limit.
  static let maxBuffered = ScheduleValidation.maxBuffered

  /// The value of `pausedBy` after a failed run has paused the schedule.
  package static let authorOfFailurePause = "pause_on_failure"

  /// Stored in place of `catchUp`.
  private static let eachByUpgrade: UInt8 = 4

  public init() {}

  /// Whether the schedule can become due.
  public var isActive: Bool {
    isEnabled && !isPaused && !isSuspended && (runs == 0 || fired < runs)
  }

  /// Whether the leader decides the schedule's times as they pass.
  var isDeciding: Bool {
    isEnabled && (!isPaused || owesPausedTimes) && !isSuspended && (runs == 0 || fired < runs)
  }

  /// Whether a user has asked to skip the schedule's next run.
  package var skipsNextRun: Bool {
    guard isActive, let next = nextRun, next != .distantFuture else { return false }
    return skipNext > 0 || skipTimes.contains(next)
  }

  /// The effective time from which the schedule's intervals are counted.
  public var intervalAnchor: Instant {
    anchor != .epoch ? anchor : start != .epoch ? start : created
  }

  /// Whether `other` has the same scheduled times, in which case an already computed time stays
  /// valid.
  func hasSameDueTimes(as other: ScheduleState) -> Bool {
    expression == other.expression && anchor == other.anchor && spread == other.spread
      && once == other.once && zone == other.zone && start == other.start && end == other.end
  }

  /// Whether the times are the same, apart from their first and their last.
  func hasSameRecurrence(as other: ScheduleState) -> Bool {
    expression == other.expression && spread == other.spread && zone == other.zone
      && (!expression.utf8.starts(with: "@every".utf8) || intervalAnchor == other.intervalAnchor)
  }

  func encoded() -> Bytes {
    var record = RecordWriter(capacity: 256)
    // Format 3 puts the authors in front of a record of another format.
    if let authors {
      record.byte(3)
      record.text(authors.value.times)
      record.text(authors.value.payload)
    }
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
    record.byte(enabledState.rawValue)
    record.byte(isPaused ? (isPausePermanent ? 2 : owesPausedTimes ? 3 : 1) : 0)
    record.text(note)
    record.byte(overlap.rawValue)
    record.byte(hasEachByUpgrade ? Self.eachByUpgrade : catchUp.rawValue)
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
      if !waiting.requester.isEmpty {
        record.number(Buffered.requesterMark)
        record.text(waiting.requester)
      }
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
    var format = record.byte()
    if format == 3 {
      authors = Boxed(Authors(times: record.text(), payload: record.text()))
      format = record.byte()
    }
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
    enabledState = EnabledState(rawValue: record.byte()) ?? .enabled
    let pause = record.byte()
    (isPaused, isPausePermanent, owesPausedTimes) = (pause != 0, pause == 2, pause == 3)
    note = record.text()
    overlap = OverlapPolicy(rawValue: record.byte()) ?? .skip
    let policy = record.byte()
    hasEachByUpgrade = policy == Self.eachByUpgrade
    catchUp = hasEachByUpgrade ? .all : CatchUpPolicy(rawValue: policy) ?? .latest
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
      if waiting.standsFor == Buffered.requesterMark {
        (waiting.requester, waiting.standsFor) = (record.text(), record.number())
      }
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
