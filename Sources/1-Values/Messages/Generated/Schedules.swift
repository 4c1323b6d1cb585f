// Made by tools/generate from proto/carillon/v1/schedules.proto; do not edit.
// swift-format-ignore-file
internal import CWireMessages
internal import CProtobufC
public import Units

/// A rule that creates executions of a job at certain times.
public struct Schedule: WireMessage {
  /// What happens at a scheduled time while an execution of the schedule is still live, or while another
  /// run of the job with the same payload is in progress. No policy cancels such another run.
  public enum Overlap: WireEnum {
    case unspecified
    /// Start the new run alongside the others.
    case allow
    /// Skip the new run. This is the default. With the catch-up policy EACH, the run waits instead. A run
    /// that has not started yet takes over the new time, and its own time is skipped.
    case skip
    /// Start the new run when the others have ended. While it waits, a later time replaces it.
    case bufferOne
    /// Start all runs one after the other. This implies the catch-up policy EACH, unless that is NOTHING.
    case bufferAll
    /// Cancel the schedule's live executions, and start the new run when all others have ended.
    case cancelOther
    /// Cancel the schedule's live executions, and start the new run without waiting for them.
    case terminateOther
    /// A value that this build does not know. It is preserved when encoding.
    case unrecognized(Int32)

    public init(rawValue: Int32) {
      switch rawValue {
      case 0: self = .unspecified
      case 1: self = .allow
      case 2: self = .skip
      case 3: self = .bufferOne
      case 4: self = .bufferAll
      case 5: self = .cancelOther
      case 6: self = .terminateOther
      default: self = .unrecognized(rawValue)
      }
    }

    public var rawValue: Int32 {
      switch self {
      case .unspecified: 0
      case .allow: 1
      case .skip: 2
      case .bufferOne: 3
      case .bufferAll: 4
      case .cancelOther: 5
      case .terminateOther: 6
      case .unrecognized(let value): value
      }
    }

    public var protoName: String? {
      switch self {
      case .unspecified: "OVERLAP_UNSPECIFIED"
      case .allow: "ALLOW"
      case .skip: "SKIP"
      case .bufferOne: "BUFFER_ONE"
      case .bufferAll: "BUFFER_ALL"
      case .cancelOther: "CANCEL_OTHER"
      case .terminateOther: "TERMINATE_OTHER"
      case .unrecognized: nil
      }
    }

    public static let allCases: [Self] = [.unspecified, .allow, .skip, .bufferOne, .bufferAll, .cancelOther, .terminateOther]
  }

  /// Which scheduled times must run, even if an outage, a drain or an earlier run has delayed them.
  public enum CatchUp: WireEnum {
    case unspecified
    /// Only the newest time. One run replaces all missed and failed ones. This is the default.
    case latest
    /// Every time, oldest first. A missed or failed time is owed until it is done or dismissed.
    case each
    /// Start none of the missed runs.
    case nothing
    /// A value that this build does not know. It is preserved when encoding.
    case unrecognized(Int32)

    public init(rawValue: Int32) {
      switch rawValue {
      case 0: self = .unspecified
      case 1: self = .latest
      case 2: self = .each
      case 3: self = .nothing
      default: self = .unrecognized(rawValue)
      }
    }

    public var rawValue: Int32 {
      switch self {
      case .unspecified: 0
      case .latest: 1
      case .each: 2
      case .nothing: 3
      case .unrecognized(let value): value
      }
    }

    public var protoName: String? {
      switch self {
      case .unspecified: "CATCH_UP_UNSPECIFIED"
      case .latest: "LATEST"
      case .each: "EACH"
      case .nothing: "NOTHING"
      case .unrecognized: nil
      }
    }

    public static let allCases: [Self] = [.unspecified, .latest, .each, .nothing]
  }

  public enum Timing: Hashable, Sendable {
    /// A cron expression with five fields, or six with seconds first.
    case cron(String)
    /// A fixed interval between runs.
    case interval(Interval)
    /// The time of a single run.
    case atTime(Instant)
  }

  /// The name of the schedule, which is unique within its job. A schedule that is created without a name is
  /// named `default` or, if that name is taken, `schedule-2`, `schedule-3` and so on.
  public var name: String = ""
  /// Output only. The unique ID of the schedule.
  public var id: String = ""
  /// Output only. The version of the schedule, which increases with each change.
  public var version: UInt64 = 0
  /// The job that the schedule runs. Required.
  public var job: String = ""
  /// When the schedule runs.
  public var timing: Timing?
  /// The IANA time zone, such as `Europe/Berlin`. The default is UTC.
  public var zone: String = ""
  public var enabled: Bool?
  /// What happens at a scheduled time while an earlier run of the schedule, or another run of the job with
  /// the same payload, is in progress. The default is SKIP.
  public var overlap: Schedule.Overlap = .unspecified
  /// Which missed or failed times are owed. The default is LATEST.
  public var catchUp: Schedule.CatchUp = .unspecified
  /// The input of each execution.
  public var payload: Bytes = []
  /// The media type of `payload`. The default is `application/json`.
  public var contentType: String = ""
  /// A description of the schedule.
  public var description: String = ""
  /// Output only. When the schedule was created.
  public var createTime: Instant?
  /// Output only. When the schedule was last changed.
  public var updateTime: Instant?
  /// Labels for finding the schedule in lists.
  public var labels: [Label] = []
  /// Output only. The principal that created the schedule.
  public var creator: String = ""
  /// No run is scheduled before this time.
  public var startTime: Instant?
  /// No run is scheduled after this time.
  public var endTime: Instant?
  /// The maximum number of runs. 0 means no limit. Triggers, backfills and skipped runs do not count.
  public var maxRuns: UInt64 = 0
  /// Runs that are scheduled inside these windows are skipped. There may be at most 16 windows.
  public var exclusions: [ExclusionWindow] = []
  /// The names of at most 8 calendars. Runs that are scheduled on their days or inside their windows are
  /// skipped.
  public var calendars: [String] = []
  /// The maximum random delay of each execution, at most 24 hours. A new delay is drawn for each run.
  public var jitter: TimeSpan?
  /// Shifts every scheduled time by the same offset, which is less than this duration (at most 24
  /// hours). The offset is derived from the schedule's ID, so it never changes.
  public var spread: TimeSpan?
  /// The maximum number of times that wait for their turn with the catch-up policy EACH. Further times are
  /// owed, but need a backfill. The default is 1,000.
  public var bufferLimit: UInt32 = 0
  /// After an outage of the cluster, only a backfill starts the times that are older than this. The default
  /// is the cluster's setting, initially 24 hours.
  public var catchUpWindow: TimeSpan?
  /// The maximum number of runs that the catch-up policy EACH starts after an outage or a freeze, at most
  /// 200. The default is 100.
  public var catchUpLimit: UInt32 = 0
  /// How late the cluster may process a scheduled run before the run counts as missed. The default is
  /// the cluster's setting, initially 60 seconds.
  public var lateness: TimeSpan?
  /// If true, the schedule is paused when a run ends as FAILED, TIMEOUT or EXPIRED. A failed run of a
  /// backfill stops the backfill instead.
  public var pauseOnFailure: Bool = false
  /// The queue for the schedule's executions. The default is the job's queue.
  public var queue: String = ""
  /// The priority, from 1 (highest) to 9 (lowest). The default is the job's priority.
  public var priority: UInt32 = 0
  /// Output only. Who paused the schedule, when and why. It is absent unless the schedule is paused.
  public var pause: Pause? {
    get { pauseBox?.value }
    set { pauseBox = newValue.map { Box($0) } }
  }
  private var pauseBox: Box<Pause>?
  /// Output only. The time of the next scheduled run.
  public var nextRunTime: Instant?
  /// Output only. When the schedule last ran.
  public var lastRunTime: Instant?
  /// Output only. The ID of the schedule's last execution.
  public var lastExecution: String = ""
  /// Output only. The number of runs that the schedule has started.
  public var runs: UInt64 = 0
  /// Output only. The number of scheduled runs that were skipped.
  public var skips: UInt64 = 0
  /// Output only. The number of scheduled runs that were missed.
  public var missed: UInt64 = 0
  /// Output only. The number of runs that the overlap policy has buffered.
  public var buffered: UInt32 = 0
  /// Output only. The upcoming scheduled times that SkipDueTimes has marked to be skipped.
  public var skippedTimes: [Instant] = []
  /// Output only. The number of upcoming runs that SkipDueTimes has marked to be skipped.
  public var skipNext: UInt32 = 0
  /// Output only. Whether the leader has yet to compute the next scheduled time.
  public var toBeComputed: Bool = false
  /// Output only. Human-readable warnings about the schedule or the request.
  public var warnings: [String] = []
  /// Output only. The number of the schedule's executions that have not ended.
  public var liveExecutions: UInt32 = 0
  /// Output only. Whether the run at `next_run_time` will be skipped because of SkipDueTimes.
  public var nextRunSkipped: Bool = false
  /// Output only. The principals that last chose the schedule's times and its payload. They are the
  /// requesters of its runs. Authors are recorded only while access control is enabled.
  public var authors: [String] = []
  /// Output only. The number of times that the schedule owes. ListScheduledTimes names them.
  public var owedTimes: UInt64 = 0
  /// Output only. Whether an upgrade has chosen `catch_up`. A definition that omits the field keeps it.
  public var catchUpByUpgrade: Bool = false

  public init(name: String = "", id: String = "", version: UInt64 = 0, job: String = "", timing: Timing? = nil, zone: String = "", enabled: Bool? = nil, overlap: Schedule.Overlap = .unspecified, catchUp: Schedule.CatchUp = .unspecified, payload: Bytes = [], contentType: String = "", description: String = "", createTime: Instant? = nil, updateTime: Instant? = nil, labels: [Label] = [], creator: String = "", startTime: Instant? = nil, endTime: Instant? = nil, maxRuns: UInt64 = 0, exclusions: [ExclusionWindow] = [], calendars: [String] = [], jitter: TimeSpan? = nil, spread: TimeSpan? = nil, bufferLimit: UInt32 = 0, catchUpWindow: TimeSpan? = nil, catchUpLimit: UInt32 = 0, lateness: TimeSpan? = nil, pauseOnFailure: Bool = false, queue: String = "", priority: UInt32 = 0, pause: Pause? = nil, nextRunTime: Instant? = nil, lastRunTime: Instant? = nil, lastExecution: String = "", runs: UInt64 = 0, skips: UInt64 = 0, missed: UInt64 = 0, buffered: UInt32 = 0, skippedTimes: [Instant] = [], skipNext: UInt32 = 0, toBeComputed: Bool = false, warnings: [String] = [], liveExecutions: UInt32 = 0, nextRunSkipped: Bool = false, authors: [String] = [], owedTimes: UInt64 = 0, catchUpByUpgrade: Bool = false) {
    self.name = name
    self.id = id
    self.version = version
    self.job = job
    self.timing = timing
    self.zone = zone
    self.enabled = enabled
    self.overlap = overlap
    self.catchUp = catchUp
    self.payload = payload
    self.contentType = contentType
    self.description = description
    self.createTime = createTime
    self.updateTime = updateTime
    self.labels = labels
    self.creator = creator
    self.startTime = startTime
    self.endTime = endTime
    self.maxRuns = maxRuns
    self.exclusions = exclusions
    self.calendars = calendars
    self.jitter = jitter
    self.spread = spread
    self.bufferLimit = bufferLimit
    self.catchUpWindow = catchUpWindow
    self.catchUpLimit = catchUpLimit
    self.lateness = lateness
    self.pauseOnFailure = pauseOnFailure
    self.queue = queue
    self.priority = priority
    self.nextRunTime = nextRunTime
    self.lastRunTime = lastRunTime
    self.lastExecution = lastExecution
    self.runs = runs
    self.skips = skips
    self.missed = missed
    self.buffered = buffered
    self.skippedTimes = skippedTimes
    self.skipNext = skipNext
    self.toBeComputed = toBeComputed
    self.warnings = warnings
    self.liveExecutions = liveExecutions
    self.nextRunSkipped = nextRunSkipped
    self.authors = authors
    self.owedTimes = owedTimes
    self.catchUpByUpgrade = catchUpByUpgrade
    self.pauseBox = pause.map { Box($0) }
  }

  public init() {}
}

/// A fixed interval between scheduled runs.
public struct Interval: WireMessage {
  /// The unit of an interval. Seconds, minutes and hours are elapsed time, whereas longer units follow
  /// the clock in the schedule's time zone.
  public enum Unit: WireEnum {
    case unspecified
    case second
    case minute
    case hour
    case day
    case week
    case month
    case year
    /// A value that this build does not know. It is preserved when encoding.
    case unrecognized(Int32)

    public init(rawValue: Int32) {
      switch rawValue {
      case 0: self = .unspecified
      case 1: self = .second
      case 2: self = .minute
      case 3: self = .hour
      case 4: self = .day
      case 5: self = .week
      case 6: self = .month
      case 7: self = .year
      default: self = .unrecognized(rawValue)
      }
    }

    public var rawValue: Int32 {
      switch self {
      case .unspecified: 0
      case .second: 1
      case .minute: 2
      case .hour: 3
      case .day: 4
      case .week: 5
      case .month: 6
      case .year: 7
      case .unrecognized(let value): value
      }
    }

    public var protoName: String? {
      switch self {
      case .unspecified: "UNIT_UNSPECIFIED"
      case .second: "SECOND"
      case .minute: "MINUTE"
      case .hour: "HOUR"
      case .day: "DAY"
      case .week: "WEEK"
      case .month: "MONTH"
      case .year: "YEAR"
      case .unrecognized: nil
      }
    }

    public static let allCases: [Self] = [.unspecified, .second, .minute, .hour, .day, .week, .month, .year]
  }

  /// The length of the interval, as a number of units.
  public var every: UInt32 = 0
  /// The unit of `every`.
  public var unit: Interval.Unit = .unspecified
  /// The time from which the intervals are counted. The default is the schedule's start time, or else
  /// its creation time.
  public var anchorTime: Instant?

  public init(every: UInt32 = 0, unit: Interval.Unit = .unspecified, anchorTime: Instant? = nil) {
    self.every = every
    self.unit = unit
    self.anchorTime = anchorTime
  }

  public init() {}
}

/// Records who paused, disabled or froze something, why, and until when.
public struct Pause: WireMessage {
  /// The reason that was given.
  public var note: String = ""
  /// The principal that made the request.
  public var author: String = ""
  /// When the pause began.
  public var startTime: Instant?
  /// When the pause ends automatically. It is absent if the pause has no end.
  public var untilTime: Instant?
  /// If true, the stop is meant to last, so the watchdog does not report it as forgotten.
  public var permanent: Bool = false

  public init(note: String = "", author: String = "", startTime: Instant? = nil, untilTime: Instant? = nil, permanent: Bool = false) {
    self.note = note
    self.author = author
    self.startTime = startTime
    self.untilTime = untilTime
    self.permanent = permanent
  }

  public init() {}
}

public struct CreateScheduleRequest: WireMessage {
  /// The schedule to create.
  public var schedule: Schedule?
  /// If true, the request is checked but nothing is changed.
  public var validateOnly: Bool = false

  public init(schedule: Schedule? = nil, validateOnly: Bool = false) {
    self.schedule = schedule
    self.validateOnly = validateOnly
  }

  public init() {}
}

public struct GetScheduleRequest: WireMessage {
  /// The schedule, given by ID, by `job/name`, or by name alone if that is unique.
  public var schedule: String = ""

  public init(schedule: String = "") {
    self.schedule = schedule
  }

  public init() {}
}

public struct ListSchedulesRequest: WireMessage {
  /// The maximum number of results in the page, at most 1,000. The default is 50.
  public var pageSize: UInt32 = 0
  /// The `next_page_token` of the previous page. Leave it empty for the first page.
  public var pageToken: String = ""
  /// A filter expression in the style of AIP-160. An empty filter matches everything.
  public var filter: String = ""
  /// The sort order: `create_time desc` (the default) or `create_time asc`.
  public var orderBy: String = ""
  /// Lists only the schedules of this job.
  public var job: String = ""

  public init(pageSize: UInt32 = 0, pageToken: String = "", filter: String = "", orderBy: String = "", job: String = "") {
    self.pageSize = pageSize
    self.pageToken = pageToken
    self.filter = filter
    self.orderBy = orderBy
    self.job = job
  }

  public init() {}
}

public struct ListSchedulesResponse: WireMessage {
  /// The schedules in this page.
  public var schedules: [Schedule] = []
  /// The token for the next page. It is empty on the last page.
  public var nextPageToken: String = ""
  /// The number of schedules. It is omitted if the caller may see only some of them.
  public var counts: [Count] = []
  /// Set if the search stopped before it had filled the page.
  public var note: ListNote?

  public init(schedules: [Schedule] = [], nextPageToken: String = "", counts: [Count] = [], note: ListNote? = nil) {
    self.schedules = schedules
    self.nextPageToken = nextPageToken
    self.counts = counts
    self.note = note
  }

  public init() {}
}

public struct UpdateScheduleRequest: WireMessage {
  /// The new definition. Its `id`, or its `job` and `name`, identify the schedule.
  public var schedule: Schedule?
  /// The fields to update. An empty mask replaces the whole resource.
  public var updateMask: [String] = []
  /// If set, the call fails with ABORTED (`VERSION_MISMATCH`) unless the resource has this version.
  public var expectedVersion: UInt64 = 0
  /// If true, the request is checked but nothing is changed.
  public var validateOnly: Bool = false

  public init(schedule: Schedule? = nil, updateMask: [String] = [], expectedVersion: UInt64 = 0, validateOnly: Bool = false) {
    self.schedule = schedule
    self.updateMask = updateMask
    self.expectedVersion = expectedVersion
    self.validateOnly = validateOnly
  }

  public init() {}
}

public struct DeleteScheduleRequest: WireMessage {
  /// The schedule, given by ID, by `job/name`, or by name alone if that is unique.
  public var schedule: String = ""
  /// If set, the call fails with ABORTED (`VERSION_MISMATCH`) unless the resource has this version.
  public var expectedVersion: UInt64 = 0
  /// If true, the request is checked but nothing is changed.
  public var validateOnly: Bool = false

  public init(schedule: String = "", expectedVersion: UInt64 = 0, validateOnly: Bool = false) {
    self.schedule = schedule
    self.expectedVersion = expectedVersion
    self.validateOnly = validateOnly
  }

  public init() {}
}

public struct PauseScheduleRequest: WireMessage {
  /// The schedule, given by ID, by `job/name`, or by name alone if that is unique.
  public var schedule: String = ""
  /// The reason for the pause.
  public var note: String = ""
  /// When the schedule resumes automatically, at most 366 days from now. If it is absent, the pause
  /// lasts until ResumeSchedule.
  public var untilTime: Instant?
  /// If true, the pause is meant to last, so the watchdog does not report it as forgotten.
  /// It cannot be combined with `until_time`.
  public var permanent: Bool = false

  public init(schedule: String = "", note: String = "", untilTime: Instant? = nil, permanent: Bool = false) {
    self.schedule = schedule
    self.note = note
    self.untilTime = untilTime
    self.permanent = permanent
  }

  public init() {}
}

public struct ResumeScheduleRequest: WireMessage {
  /// The schedule, given by ID, by `job/name`, or by name alone if that is unique.
  public var schedule: String = ""

  public init(schedule: String = "") {
    self.schedule = schedule
  }

  public init() {}
}

public struct TriggerScheduleRequest: WireMessage {
  /// The schedule, given by ID, by `job/name`, or by name alone if that is unique.
  public var schedule: String = ""
  /// The overlap policy for this run. The default is the schedule's policy.
  public var overlap: Schedule.Overlap = .unspecified
  /// The payload for this run. The default is the schedule's payload.
  public var payload: Bytes = []
  /// The media type of `payload`. The default is `application/json`.
  public var contentType: String = ""

  public init(schedule: String = "", overlap: Schedule.Overlap = .unspecified, payload: Bytes = [], contentType: String = "") {
    self.schedule = schedule
    self.overlap = overlap
    self.payload = payload
    self.contentType = contentType
  }

  public init() {}
}

public struct TriggerScheduleResponse: WireMessage {
  /// The ID of the new execution. It is empty if the overlap policy did not start one.
  public var execution: String = ""
  /// Whether the run was skipped.
  public var skipped: Bool = false
  /// The reason why the run was skipped, such as `OVERLAP`.
  public var reason: String = ""
  /// The owed time for which the execution runs, if there is one.
  public var dueTime: Instant?

  public init(execution: String = "", skipped: Bool = false, reason: String = "", dueTime: Instant? = nil) {
    self.execution = execution
    self.skipped = skipped
    self.reason = reason
    self.dueTime = dueTime
  }

  public init() {}
}

public struct SkipDueTimesRequest: WireMessage {
  /// The schedule, given by ID, by `job/name`, or by name alone if that is unique.
  public var schedule: String = ""
  /// The number of upcoming runs to skip, at most 1,000. It replaces an earlier count.
  public var count: UInt32 = 0
  /// Specific scheduled times to skip, at most 1,000. Use this field instead of `count`.
  public var dueTimes: [Instant] = []
  /// If true, the call withdraws the skips of `due_times`, or reduces the count by `count`. If neither
  /// is set, it withdraws all skips.
  public var undo: Bool = false

  public init(schedule: String = "", count: UInt32 = 0, dueTimes: [Instant] = [], undo: Bool = false) {
    self.schedule = schedule
    self.count = count
    self.dueTimes = dueTimes
    self.undo = undo
  }

  public init() {}
}

public struct ForecastRequest: WireMessage {
  /// The period to forecast. By default, it starts now and lasts 24 hours.
  public var range: TimeRange?
  /// A filter expression that selects schedules, as for ListSchedules.
  public var filter: String = ""
  /// The maximum number of results in the page, at most 1,000. The default is 50.
  public var pageSize: UInt32 = 0
  /// The `next_page_token` of the previous page. Leave it empty for the first page.
  public var pageToken: String = ""

  public init(range: TimeRange? = nil, filter: String = "", pageSize: UInt32 = 0, pageToken: String = "") {
    self.range = range
    self.filter = filter
    self.pageSize = pageSize
    self.pageToken = pageToken
  }

  public init() {}
}

public struct ForecastResponse: WireMessage {
  /// Whether an execution will be created for a scheduled run, unless the run is `skipped`.
  public enum Outlook: WireEnum {
    case unspecified
    /// The run is expected, although it may have to wait.
    case expected
    /// The run is skipped because of a calendar or an exclusion window.
    case excluded
    /// The run is skipped because the schedule is paused or disabled, or the job is disabled or frozen.
    case suspended
    /// A value that this build does not know. It is preserved when encoding.
    case unrecognized(Int32)

    public init(rawValue: Int32) {
      switch rawValue {
      case 0: self = .unspecified
      case 1: self = .expected
      case 2: self = .excluded
      case 3: self = .suspended
      default: self = .unrecognized(rawValue)
      }
    }

    public var rawValue: Int32 {
      switch self {
      case .unspecified: 0
      case .expected: 1
      case .excluded: 2
      case .suspended: 3
      case .unrecognized(let value): value
      }
    }

    public var protoName: String? {
      switch self {
      case .unspecified: "OUTLOOK_UNSPECIFIED"
      case .expected: "EXPECTED"
      case .excluded: "EXCLUDED"
      case .suspended: "SUSPENDED"
      case .unrecognized: nil
      }
    }

    public static let allCases: [Self] = [.unspecified, .expected, .excluded, .suspended]
  }

  /// One upcoming scheduled run.
  public struct Item: WireMessage {
    /// The name of the schedule.
    public var schedule: String = ""
    /// The name of the job.
    public var job: String = ""
    /// The scheduled time.
    public var dueTime: Instant?
    /// The median duration of the job's last five attempts that completed.
    public var usualDuration: TimeSpan?
    /// A human-readable note on why the run will not or may not start, and on how a clock change affects
    /// it.
    public var note: String = ""
    /// Whether the run will be skipped because of SkipDueTimes.
    public var skipped: Bool = false
    /// The schedule's time zone.
    public var zone: String = ""
    /// Whether the run is expected to be created.
    public var outlook: ForecastResponse.Outlook = .unspecified

    public init(schedule: String = "", job: String = "", dueTime: Instant? = nil, usualDuration: TimeSpan? = nil, note: String = "", skipped: Bool = false, zone: String = "", outlook: ForecastResponse.Outlook = .unspecified) {
      self.schedule = schedule
      self.job = job
      self.dueTime = dueTime
      self.usualDuration = usualDuration
      self.note = note
      self.skipped = skipped
      self.zone = zone
      self.outlook = outlook
    }

    public init() {}
  }

  /// The scheduled runs in this page, soonest first.
  public var items: [ForecastResponse.Item] = []
  /// The token for the next page. It is empty on the last page.
  public var nextPageToken: String = ""

  public init(items: [ForecastResponse.Item] = [], nextPageToken: String = "") {
    self.items = items
    self.nextPageToken = nextPageToken
  }

  public init() {}
}

public struct BackfillScheduleRequest: WireMessage {
  /// The schedule, given by ID, by `job/name`, or by name alone if that is unique.
  public var schedule: String = ""
  /// The past period whose scheduled times are run. Without an end, it lasts until now.
  public var range: TimeRange?
  /// What happens while an execution of the schedule is live. BUFFER_ALL, the default, starts the runs
  /// one after the other. ALLOW starts them without waiting, and SKIP skips them.
  public var overlap: Schedule.Overlap = .unspecified
  /// Limits the backfill to `permits` runs in each `period`.
  public var rate: RateLimit?
  /// If true, the request is checked but nothing is changed.
  public var validateOnly: Bool = false
  /// The ID of a `Skip` whose runs are started. Use this field instead of `range`.
  public var skip: String = ""
  /// If true, the backfill starts no more runs after one has ended without completing. A schedule's
  /// `pause_on_failure` has the same effect.
  public var stopOnFailure: Bool = false
  /// If true, every time in the range runs from the beginning, even if it is done, dismissed or skipped on
  /// request, or if its state is no longer known.
  public var again: Bool = false
  /// If true, only the times that the schedule owes are run, and `range` is optional.
  public var owedOnly: Bool = false

  public init(schedule: String = "", range: TimeRange? = nil, overlap: Schedule.Overlap = .unspecified, rate: RateLimit? = nil, validateOnly: Bool = false, skip: String = "", stopOnFailure: Bool = false, again: Bool = false, owedOnly: Bool = false) {
    self.schedule = schedule
    self.range = range
    self.overlap = overlap
    self.rate = rate
    self.validateOnly = validateOnly
    self.skip = skip
    self.stopOnFailure = stopOnFailure
    self.again = again
    self.owedOnly = owedOnly
  }

  public init() {}
}

public struct PreviewScheduleRequest: WireMessage {
  /// A stored schedule to preview, given by ID, by `job/name` or by name. Set either this field or
  /// `definition`.
  public var schedule: String = ""
  /// A schedule to preview without storing it.
  public var definition: Schedule?
  /// The time after which the preview starts. The default is now.
  public var afterTime: Instant?
  /// The number of scheduled times to return, at most 1,000. The default is 10.
  public var count: UInt32 = 0

  public init(schedule: String = "", definition: Schedule? = nil, afterTime: Instant? = nil, count: UInt32 = 0) {
    self.schedule = schedule
    self.definition = definition
    self.afterTime = afterTime
    self.count = count
  }

  public init() {}
}

public struct PreviewScheduleResponse: WireMessage {
  /// One scheduled run.
  public struct Item: WireMessage {
    /// The scheduled time.
    public var dueTime: Instant?
    /// The local time for display, with the zone's abbreviation, such as `Sun 2027-03-28 03:00 CEST`.
    public var local: String = ""
    /// A human-readable note on how a clock change affects the run.
    public var note: String = ""
    /// The offset of the local time from UTC.
    public var utcOffset: TimeSpan?

    public init(dueTime: Instant? = nil, local: String = "", note: String = "", utcOffset: TimeSpan? = nil) {
      self.dueTime = dueTime
      self.local = local
      self.note = note
      self.utcOffset = utcOffset
    }

    public init() {}
  }

  /// The next scheduled runs, soonest first.
  public var items: [PreviewScheduleResponse.Item] = []
  /// A description of the schedule in plain words.
  public var words: String = ""
  /// Whether the schedule never runs again after the last item.
  public var ends: Bool = false
  /// Human-readable warnings, such as parts of the expression that may not mean what was intended.
  public var warnings: [String] = []

  public init(items: [PreviewScheduleResponse.Item] = [], words: String = "", ends: Bool = false, warnings: [String] = []) {
    self.items = items
    self.words = words
    self.ends = ends
    self.warnings = warnings
  }

  public init() {}
}

/// A range of consecutive scheduled runs that were skipped or missed for the same reason.
public struct Skip: WireMessage {
  /// The reason why a scheduled run did not start.
  public enum Reason: WireEnum {
    case unspecified
    /// An earlier run of the schedule, or another run with the same payload, was in progress.
    case overlap
    /// The schedule's buffer was full.
    case bufferFull
    /// The schedule was paused.
    case paused
    /// The cluster processed the run too late, for example after an outage.
    case missed
    /// A freeze was in effect.
    case frozen
    /// A calendar or an exclusion window covered the scheduled time.
    case excluded
    /// The run was skipped with SkipDueTimes.
    case asked
    /// The job was disabled.
    case disabled
    /// Currently unused.
    case held
    /// The job's queue was full.
    case queueFull
    /// The run had already started while the clocks were ahead (see ConfirmTime), or before a restored
    /// cluster was lost (see `ReleaseRequest.loss_time`).
    case alreadyRan
    /// A value that this build does not know. It is preserved when encoding.
    case unrecognized(Int32)

    public init(rawValue: Int32) {
      switch rawValue {
      case 0: self = .unspecified
      case 1: self = .overlap
      case 2: self = .bufferFull
      case 3: self = .paused
      case 4: self = .missed
      case 5: self = .frozen
      case 6: self = .excluded
      case 7: self = .asked
      case 8: self = .disabled
      case 9: self = .held
      case 10: self = .queueFull
      case 11: self = .alreadyRan
      default: self = .unrecognized(rawValue)
      }
    }

    public var rawValue: Int32 {
      switch self {
      case .unspecified: 0
      case .overlap: 1
      case .bufferFull: 2
      case .paused: 3
      case .missed: 4
      case .frozen: 5
      case .excluded: 6
      case .asked: 7
      case .disabled: 8
      case .held: 9
      case .queueFull: 10
      case .alreadyRan: 11
      case .unrecognized(let value): value
      }
    }

    public var protoName: String? {
      switch self {
      case .unspecified: "REASON_UNSPECIFIED"
      case .overlap: "OVERLAP"
      case .bufferFull: "BUFFER_FULL"
      case .paused: "PAUSED"
      case .missed: "MISSED"
      case .frozen: "FROZEN"
      case .excluded: "EXCLUDED"
      case .asked: "ASKED"
      case .disabled: "DISABLED"
      case .held: "HELD"
      case .queueFull: "QUEUE_FULL"
      case .alreadyRan: "ALREADY_RAN"
      case .unrecognized: nil
      }
    }

    public static let allCases: [Self] = [.unspecified, .overlap, .bufferFull, .paused, .missed, .frozen, .excluded, .asked, .disabled, .held, .queueFull, .alreadyRan]
  }

  /// The ID of the range, which BackfillSchedule accepts.
  public var id: String = ""
  /// The schedule that the runs belong to.
  public var schedule: String = ""
  /// The period that contains the scheduled times.
  public var range: TimeRange?
  /// The number of runs. It is not set for the reason PAUSED.
  public var count: UInt64 = 0
  /// The reason why the runs did not start.
  public var reason: Skip.Reason = .unspecified
  /// The execution, freeze or calendar that prevented the runs.
  public var on: String = ""
  /// The ID of the execution that replaced the runs, or of the backfill that ran them.
  public var madeUpBy: String = ""
  /// When the range was recorded.
  public var recordTime: Instant?

  public init(id: String = "", schedule: String = "", range: TimeRange? = nil, count: UInt64 = 0, reason: Skip.Reason = .unspecified, on: String = "", madeUpBy: String = "", recordTime: Instant? = nil) {
    self.id = id
    self.schedule = schedule
    self.range = range
    self.count = count
    self.reason = reason
    self.on = on
    self.madeUpBy = madeUpBy
    self.recordTime = recordTime
  }

  public init() {}
}

public struct ListSkipsRequest: WireMessage {
  /// The maximum number of results in the page, at most 1,000. The default is 50.
  public var pageSize: UInt32 = 0
  /// The `next_page_token` of the previous page. Leave it empty for the first page.
  public var pageToken: String = ""
  /// A filter expression in the style of AIP-160. An empty filter matches everything.
  public var filter: String = ""
  /// The sort order: `create_time desc` (the default) or `create_time asc`.
  public var orderBy: String = ""
  /// The schedule, given by ID, by `job/name`, or by name alone if that is unique. Required.
  public var schedule: String = ""

  public init(pageSize: UInt32 = 0, pageToken: String = "", filter: String = "", orderBy: String = "", schedule: String = "") {
    self.pageSize = pageSize
    self.pageToken = pageToken
    self.filter = filter
    self.orderBy = orderBy
    self.schedule = schedule
  }

  public init() {}
}

public struct ListSkipsResponse: WireMessage {
  /// The ranges in this page.
  public var skips: [Skip] = []
  /// The token for the next page. It is empty on the last page.
  public var nextPageToken: String = ""

  public init(skips: [Skip] = [], nextPageToken: String = "") {
    self.skips = skips
    self.nextPageToken = nextPageToken
  }

  public init() {}
}

/// Consecutive times of a schedule that have the same state for the same reason.
public struct ScheduledTimes: WireMessage {
  /// What has become of a scheduled time.
  public enum State: WireEnum {
    case unspecified
    /// Its run is waiting or running.
    case open
    /// Its run has completed.
    case done
    /// Its last run has failed, timed out, expired or been cancelled.
    case failed
    /// It should have run, but no run was created.
    case missed
    /// It was not meant to run.
    case skipped
    /// It had failed or was missed, and somebody has decided that it is not needed.
    case dismissed
    /// A value that this build does not know. It is preserved when encoding.
    case unrecognized(Int32)

    public init(rawValue: Int32) {
      switch rawValue {
      case 0: self = .unspecified
      case 1: self = .open
      case 2: self = .done
      case 3: self = .failed
      case 4: self = .missed
      case 5: self = .skipped
      case 6: self = .dismissed
      default: self = .unrecognized(rawValue)
      }
    }

    public var rawValue: Int32 {
      switch self {
      case .unspecified: 0
      case .open: 1
      case .done: 2
      case .failed: 3
      case .missed: 4
      case .skipped: 5
      case .dismissed: 6
      case .unrecognized(let value): value
      }
    }

    public var protoName: String? {
      switch self {
      case .unspecified: "STATE_UNSPECIFIED"
      case .open: "OPEN"
      case .done: "DONE"
      case .failed: "FAILED"
      case .missed: "MISSED"
      case .skipped: "SKIPPED"
      case .dismissed: "DISMISSED"
      case .unrecognized: nil
      }
    }

    public static let allCases: [Self] = [.unspecified, .open, .done, .failed, .missed, .skipped, .dismissed]
  }

  /// The oldest of the times.
  public var firstTime: Instant?
  /// The newest of the times.
  public var lastTime: Instant?
  /// The number of times.
  public var count: UInt64 = 0
  /// The state of the times.
  public var state: ScheduledTimes.State = .unspecified
  /// The name of the state in which the run has failed, such as `TIMEOUT`, or the name of the `Skip.Reason`
  /// for which there was no run.
  public var reason: String = ""
  /// The ID of the run of an open or failed time. An open time that waits for its turn has none yet.
  public var execution: String = ""
  /// Whether the times are still owed.
  public var owed: Bool = false
  /// Whether the times start by themselves when it is their turn.
  public var queued: Bool = false
  /// `first_time` in RFC 3339 with the schedule's offset from UTC, as in `CARILLON_DUE`.
  public var localFirst: String = ""
  /// `last_time` in the same form.
  public var localLast: String = ""

  public init(firstTime: Instant? = nil, lastTime: Instant? = nil, count: UInt64 = 0, state: ScheduledTimes.State = .unspecified, reason: String = "", execution: String = "", owed: Bool = false, queued: Bool = false, localFirst: String = "", localLast: String = "") {
    self.firstTime = firstTime
    self.lastTime = lastTime
    self.count = count
    self.state = state
    self.reason = reason
    self.execution = execution
    self.owed = owed
    self.queued = queued
    self.localFirst = localFirst
    self.localLast = localLast
  }

  public init() {}
}

public struct ListScheduledTimesRequest: WireMessage {
  /// The maximum number of results in the page, at most 1,000. The default is 50.
  public var pageSize: UInt32 = 0
  /// The `next_page_token` of the previous page. Leave it empty for the first page.
  public var pageToken: String = ""
  /// The schedule, given by ID, by `job/name`, or by name alone if that is unique. Required.
  public var schedule: String = ""
  /// Lists only the times in this period.
  public var range: TimeRange?
  /// Lists only the times that have one of these states.
  public var states: [ScheduledTimes.State] = []
  /// If true, lists only the times that are owed.
  public var owedOnly: Bool = false
  /// A month in the schedule's time zone, such as `2027-03`, whose days the response summarizes.
  public var month: String = ""

  public init(pageSize: UInt32 = 0, pageToken: String = "", schedule: String = "", range: TimeRange? = nil, states: [ScheduledTimes.State] = [], owedOnly: Bool = false, month: String = "") {
    self.pageSize = pageSize
    self.pageToken = pageToken
    self.schedule = schedule
    self.range = range
    self.states = states
    self.owedOnly = owedOnly
    self.month = month
  }

  public init() {}
}

public struct ListScheduledTimesResponse: WireMessage {
  /// The times of one day in the schedule's time zone.
  public struct Day: WireMessage {
    /// The date, such as `2027-03-28`.
    public var date: String = ""
    /// The period that the day covers.
    public var range: TimeRange?
    /// The worst state among the day's times. Owed times rank first, and then the order is FAILED, MISSED,
    /// OPEN, DISMISSED, SKIPPED and DONE. It is absent if no time is recorded.
    public var state: ScheduledTimes.State = .unspecified
    /// The number of the day's times.
    public var count: UInt64 = 0
    /// The number of those that are owed.
    public var owed: UInt64 = 0

    public init(date: String = "", range: TimeRange? = nil, state: ScheduledTimes.State = .unspecified, count: UInt64 = 0, owed: UInt64 = 0) {
      self.date = date
      self.range = range
      self.state = state
      self.count = count
      self.owed = owed
    }

    public init() {}
  }

  /// The ranges in this page.
  public var times: [ScheduledTimes] = []
  /// The token for the next page. It is empty on the last page.
  public var nextPageToken: String = ""
  /// Every day of the request's `month`.
  public var days: [ListScheduledTimesResponse.Day] = []
  /// The periods in which times may have run without being listed, because their states were forgotten or
  /// the schedule had other times then. A backfill runs such times only with `again`.
  public var unknown: [TimeRange] = []

  public init(times: [ScheduledTimes] = [], nextPageToken: String = "", days: [ListScheduledTimesResponse.Day] = [], unknown: [TimeRange] = []) {
    self.times = times
    self.nextPageToken = nextPageToken
    self.days = days
    self.unknown = unknown
  }

  public init() {}
}

public struct DismissScheduledTimesRequest: WireMessage {
  /// The schedule, given by ID, by `job/name`, or by name alone if that is unique.
  public var schedule: String = ""
  /// The period whose failed and missed times are dismissed. Its end is required, so that the request does
  /// not cover a failure that nobody has seen yet.
  public var range: TimeRange?
  /// If true, the times are counted but nothing is changed.
  public var validateOnly: Bool = false

  public init(schedule: String = "", range: TimeRange? = nil, validateOnly: Bool = false) {
    self.schedule = schedule
    self.range = range
    self.validateOnly = validateOnly
  }

  public init() {}
}

public struct DismissScheduledTimesResponse: WireMessage {
  /// The number of times that were dismissed.
  public var count: UInt64 = 0

  public init(count: UInt64 = 0) {
    self.count = count
  }

  public init() {}
}

/// A named set of days and windows, such as holidays, on which the schedules that use it do not run.
public struct Calendar: WireMessage {
  /// The name of the calendar. Required.
  public var name: String = ""
  /// Output only. The unique ID of the calendar.
  public var id: String = ""
  /// Output only. The version of the calendar, which increases with each change.
  public var version: UInt64 = 0
  /// A description of the calendar.
  public var description: String = ""
  /// The IANA time zone of the days and windows. The default is the zone of each schedule.
  public var zone: String = ""
  /// The excluded days, at most 2,000. Each is a date (`2027-12-24`), a day of every year (`12-24`), or
  /// a range of either (`12-24..01-02`). A space and a name may follow.
  public var days: [String] = []
  /// The excluded windows, at most 16.
  public var windows: [ExclusionWindow] = []
  /// Output only. When the calendar was created.
  public var createTime: Instant?
  /// Output only. When the calendar was last changed.
  public var updateTime: Instant?
  /// Labels for finding the calendar in lists.
  public var labels: [Label] = []
  /// Output only. The principal that created the calendar.
  public var creator: String = ""
  /// Output only. The first 100 schedules that use the calendar, as `job/name`. Only GetCalendar sets
  /// this field.
  public var schedules: [String] = []

  public init(name: String = "", id: String = "", version: UInt64 = 0, description: String = "", zone: String = "", days: [String] = [], windows: [ExclusionWindow] = [], createTime: Instant? = nil, updateTime: Instant? = nil, labels: [Label] = [], creator: String = "", schedules: [String] = []) {
    self.name = name
    self.id = id
    self.version = version
    self.description = description
    self.zone = zone
    self.days = days
    self.windows = windows
    self.createTime = createTime
    self.updateTime = updateTime
    self.labels = labels
    self.creator = creator
    self.schedules = schedules
  }

  public init() {}
}

public struct CreateCalendarRequest: WireMessage {
  /// The calendar to create.
  public var calendar: Calendar?
  /// If true, the request is checked but nothing is changed.
  public var validateOnly: Bool = false

  public init(calendar: Calendar? = nil, validateOnly: Bool = false) {
    self.calendar = calendar
    self.validateOnly = validateOnly
  }

  public init() {}
}

public struct GetCalendarRequest: WireMessage {
  /// The name or ID of the calendar.
  public var calendar: String = ""

  public init(calendar: String = "") {
    self.calendar = calendar
  }

  public init() {}
}

public struct ListCalendarsRequest: WireMessage {
  /// The maximum number of results in the page, at most 1,000. The default is 50.
  public var pageSize: UInt32 = 0
  /// The `next_page_token` of the previous page. Leave it empty for the first page.
  public var pageToken: String = ""
  /// A filter expression in the style of AIP-160. An empty filter matches everything.
  public var filter: String = ""
  /// The sort order: `create_time desc` (the default) or `create_time asc`.
  public var orderBy: String = ""

  public init(pageSize: UInt32 = 0, pageToken: String = "", filter: String = "", orderBy: String = "") {
    self.pageSize = pageSize
    self.pageToken = pageToken
    self.filter = filter
    self.orderBy = orderBy
  }

  public init() {}
}

public struct ListCalendarsResponse: WireMessage {
  /// The calendars in this page.
  public var calendars: [Calendar] = []
  /// The token for the next page. It is empty on the last page.
  public var nextPageToken: String = ""

  public init(calendars: [Calendar] = [], nextPageToken: String = "") {
    self.calendars = calendars
    self.nextPageToken = nextPageToken
  }

  public init() {}
}

public struct UpdateCalendarRequest: WireMessage {
  /// The new definition. Its `name` identifies the calendar.
  public var calendar: Calendar?
  /// The fields to update. An empty mask replaces the whole resource.
  public var updateMask: [String] = []
  /// If set, the call fails with ABORTED (`VERSION_MISMATCH`) unless the resource has this version.
  public var expectedVersion: UInt64 = 0
  /// If true, the request is checked but nothing is changed.
  public var validateOnly: Bool = false

  public init(calendar: Calendar? = nil, updateMask: [String] = [], expectedVersion: UInt64 = 0, validateOnly: Bool = false) {
    self.calendar = calendar
    self.updateMask = updateMask
    self.expectedVersion = expectedVersion
    self.validateOnly = validateOnly
  }

  public init() {}
}

public struct DeleteCalendarRequest: WireMessage {
  /// The name or ID of the calendar.
  public var calendar: String = ""
  /// If set, the call fails with ABORTED (`VERSION_MISMATCH`) unless the resource has this version.
  public var expectedVersion: UInt64 = 0
  /// If true, the request is checked but nothing is changed.
  public var validateOnly: Bool = false

  public init(calendar: String = "", expectedVersion: UInt64 = 0, validateOnly: Bool = false) {
    self.calendar = calendar
    self.expectedVersion = expectedVersion
    self.validateOnly = validateOnly
  }

  public init() {}
}


extension Schedule: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__Schedule
  public static var typeName: String { "carillon.v1.Schedule" }
  public static var rules: MessageRules { MessageRules(98) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__schedule()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.name.len > 0 { self.name = try unsafe Reading.text(c.pointee.name, "name") }
    if unsafe c.pointee.id.len > 0 { self.id = try unsafe Reading.text(c.pointee.id, "id") }
    self.version = unsafe c.pointee.version
    if unsafe c.pointee.job.len > 0 { self.job = try unsafe Reading.text(c.pointee.job, "job") }
    switch unsafe c.pointee.timing_case.rawValue {
    case 5:
      self.timing = .cron(try unsafe Reading.text(c.pointee.cron, "cron"))
    case 6:
      self.timing = .interval(try unsafe Reading.message(c.pointee.interval, "interval") ?? Interval())
    case 7:
      if let value = try unsafe Reading.instant(c.pointee.at_time, "at_time") { self.timing = .atTime(value) }
    default: break
    }
    if unsafe c.pointee.zone.len > 0 { self.zone = try unsafe Reading.text(c.pointee.zone, "zone") }
    if unsafe c.pointee.enabled_presence_case.rawValue == 9 {
      self.enabled = unsafe c.pointee.enabled != 0
    }
    self.overlap = Schedule.Overlap(rawValue: Int32(truncatingIfNeeded: unsafe c.pointee.overlap.rawValue))
    self.catchUp = Schedule.CatchUp(rawValue: Int32(truncatingIfNeeded: unsafe c.pointee.catch_up.rawValue))
    if unsafe c.pointee.payload.len > 0 { self.payload = unsafe Reading.bytes(c.pointee.payload) }
    if unsafe c.pointee.content_type.len > 0 { self.contentType = try unsafe Reading.text(c.pointee.content_type, "content_type") }
    if unsafe c.pointee.description.len > 0 { self.description = try unsafe Reading.text(c.pointee.description, "description") }
    if unsafe c.pointee.create_time != nil { self.createTime = try unsafe Reading.instant(c.pointee.create_time, "create_time") }
    if unsafe c.pointee.update_time != nil { self.updateTime = try unsafe Reading.instant(c.pointee.update_time, "update_time") }
    if unsafe c.pointee.n_labels > 0 {
      self.labels = try unsafe Reading.labels(c.pointee.n_labels, "labels") { place in unsafe (c.pointee.labels[place]?.pointee.key, c.pointee.labels[place]?.pointee.value) }
    }
    if unsafe c.pointee.creator.len > 0 { self.creator = try unsafe Reading.text(c.pointee.creator, "creator") }
    if unsafe c.pointee.start_time != nil { self.startTime = try unsafe Reading.instant(c.pointee.start_time, "start_time") }
    if unsafe c.pointee.end_time != nil { self.endTime = try unsafe Reading.instant(c.pointee.end_time, "end_time") }
    self.maxRuns = unsafe c.pointee.max_runs
    if unsafe c.pointee.n_exclusions > 0 {
      self.exclusions = try unsafe Reading.messages(c.pointee.n_exclusions, c.pointee.exclusions, "exclusions")
    }
    if unsafe c.pointee.n_calendars > 0 {
      self.calendars = try unsafe Reading.texts(c.pointee.n_calendars, c.pointee.calendars, "calendars")
    }
    if unsafe c.pointee.jitter != nil { self.jitter = try unsafe Reading.timeout(c.pointee.jitter, "jitter") }
    if unsafe c.pointee.spread != nil { self.spread = try unsafe Reading.timeout(c.pointee.spread, "spread") }
    self.bufferLimit = unsafe c.pointee.buffer_limit
    if unsafe c.pointee.catch_up_window != nil { self.catchUpWindow = try unsafe Reading.timeout(c.pointee.catch_up_window, "catch_up_window") }
    self.catchUpLimit = unsafe c.pointee.catch_up_limit
    if unsafe c.pointee.lateness != nil { self.lateness = try unsafe Reading.timeout(c.pointee.lateness, "lateness") }
    self.pauseOnFailure = unsafe c.pointee.pause_on_failure != 0
    if unsafe c.pointee.queue.len > 0 { self.queue = try unsafe Reading.text(c.pointee.queue, "queue") }
    self.priority = unsafe c.pointee.priority
    if unsafe c.pointee.pause != nil {
      self.pause = try unsafe Reading.message(c.pointee.pause, "pause")
    }
    if unsafe c.pointee.next_run_time != nil { self.nextRunTime = try unsafe Reading.instant(c.pointee.next_run_time, "next_run_time") }
    if unsafe c.pointee.last_run_time != nil { self.lastRunTime = try unsafe Reading.instant(c.pointee.last_run_time, "last_run_time") }
    if unsafe c.pointee.last_execution.len > 0 { self.lastExecution = try unsafe Reading.text(c.pointee.last_execution, "last_execution") }
    self.runs = unsafe c.pointee.runs
    self.skips = unsafe c.pointee.skips
    self.missed = unsafe c.pointee.missed
    self.buffered = unsafe c.pointee.buffered
    if unsafe c.pointee.n_skipped_times > 0 {
      self.skippedTimes = try unsafe Reading.instants(c.pointee.n_skipped_times, c.pointee.skipped_times, "skipped_times")
    }
    self.skipNext = unsafe c.pointee.skip_next
    self.toBeComputed = unsafe c.pointee.to_be_computed != 0
    if unsafe c.pointee.n_warnings > 0 {
      self.warnings = try unsafe Reading.texts(c.pointee.n_warnings, c.pointee.warnings, "warnings")
    }
    self.liveExecutions = unsafe c.pointee.live_executions
    self.nextRunSkipped = unsafe c.pointee.next_run_skipped != 0
    if unsafe c.pointee.n_authors > 0 {
      self.authors = try unsafe Reading.texts(c.pointee.n_authors, c.pointee.authors, "authors")
    }
    self.owedTimes = unsafe c.pointee.owed_times
    self.catchUpByUpgrade = unsafe c.pointee.catch_up_by_upgrade != 0
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__schedule__init(c)
    if !name.isEmpty {
      unsafe c.pointee.name = Writing.bytes(name)
    }
    if !id.isEmpty {
      unsafe c.pointee.id = Writing.bytes(id)
    }
    unsafe c.pointee.version = version
    if !job.isEmpty {
      unsafe c.pointee.job = Writing.bytes(job)
    }
    switch timing {
    case .cron(let value):
      unsafe c.pointee.timing_case = .init(rawValue: 5)
      unsafe c.pointee.cron = Writing.bytes(value)
    case .interval(let value):
      unsafe c.pointee.timing_case = .init(rawValue: 6)
      unsafe c.pointee.interval = Writing.message(value)
    case .atTime(let value):
      unsafe c.pointee.timing_case = .init(rawValue: 7)
      unsafe c.pointee.at_time = Writing.instant(value)
    case nil: break
    }
    if !zone.isEmpty {
      unsafe c.pointee.zone = Writing.bytes(zone)
    }
    if let enabled {
      unsafe c.pointee.enabled_presence_case = .init(rawValue: 9)
      unsafe c.pointee.enabled = enabled ? 1 : 0
    }
    unsafe c.pointee.overlap = .init(rawValue: .init(truncatingIfNeeded: overlap.rawValue))
    unsafe c.pointee.catch_up = .init(rawValue: .init(truncatingIfNeeded: catchUp.rawValue))
    if !payload.isEmpty {
      unsafe c.pointee.payload = Writing.bytes(payload)
    }
    if !contentType.isEmpty {
      unsafe c.pointee.content_type = Writing.bytes(contentType)
    }
    if !description.isEmpty {
      unsafe c.pointee.description = Writing.bytes(description)
    }
    if let createTime {
      unsafe c.pointee.create_time = Writing.instant(createTime)
    }
    if let updateTime {
      unsafe c.pointee.update_time = Writing.instant(updateTime)
    }
    if !labels.isEmpty {
      unsafe c.pointee.n_labels = labels.count
      unsafe c.pointee.labels = Writing.labels(labels, Carillon__V1__Schedule__LabelsEntry.self) { entry, key, value in
        unsafe carillon__v1__schedule__labels_entry__init(entry)
        unsafe entry.pointee.key = key
        unsafe entry.pointee.value = value
      }
    }
    if !creator.isEmpty {
      unsafe c.pointee.creator = Writing.bytes(creator)
    }
    if let startTime {
      unsafe c.pointee.start_time = Writing.instant(startTime)
    }
    if let endTime {
      unsafe c.pointee.end_time = Writing.instant(endTime)
    }
    unsafe c.pointee.max_runs = maxRuns
    if !exclusions.isEmpty {
      unsafe c.pointee.n_exclusions = exclusions.count
      unsafe c.pointee.exclusions = Writing.messages(exclusions)
    }
    if !calendars.isEmpty {
      unsafe c.pointee.n_calendars = calendars.count
      unsafe c.pointee.calendars = Writing.all(calendars)
    }
    if let jitter {
      unsafe c.pointee.jitter = Writing.timeout(jitter)
    }
    if let spread {
      unsafe c.pointee.spread = Writing.timeout(spread)
    }
    unsafe c.pointee.buffer_limit = bufferLimit
    if let catchUpWindow {
      unsafe c.pointee.catch_up_window = Writing.timeout(catchUpWindow)
    }
    unsafe c.pointee.catch_up_limit = catchUpLimit
    if let lateness {
      unsafe c.pointee.lateness = Writing.timeout(lateness)
    }
    unsafe c.pointee.pause_on_failure = pauseOnFailure ? 1 : 0
    if !queue.isEmpty {
      unsafe c.pointee.queue = Writing.bytes(queue)
    }
    unsafe c.pointee.priority = priority
    if let pause {
      unsafe c.pointee.pause = Writing.message(pause)
    }
    if let nextRunTime {
      unsafe c.pointee.next_run_time = Writing.instant(nextRunTime)
    }
    if let lastRunTime {
      unsafe c.pointee.last_run_time = Writing.instant(lastRunTime)
    }
    if !lastExecution.isEmpty {
      unsafe c.pointee.last_execution = Writing.bytes(lastExecution)
    }
    unsafe c.pointee.runs = runs
    unsafe c.pointee.skips = skips
    unsafe c.pointee.missed = missed
    unsafe c.pointee.buffered = buffered
    if !skippedTimes.isEmpty {
      unsafe c.pointee.n_skipped_times = skippedTimes.count
      unsafe c.pointee.skipped_times = Writing.instants(skippedTimes)
    }
    unsafe c.pointee.skip_next = skipNext
    unsafe c.pointee.to_be_computed = toBeComputed ? 1 : 0
    if !warnings.isEmpty {
      unsafe c.pointee.n_warnings = warnings.count
      unsafe c.pointee.warnings = Writing.all(warnings)
    }
    unsafe c.pointee.live_executions = liveExecutions
    unsafe c.pointee.next_run_skipped = nextRunSkipped ? 1 : 0
    if !authors.isEmpty {
      unsafe c.pointee.n_authors = authors.count
      unsafe c.pointee.authors = Writing.all(authors)
    }
    unsafe c.pointee.owed_times = owedTimes
    unsafe c.pointee.catch_up_by_upgrade = catchUpByUpgrade ? 1 : 0
  }
}

extension Interval: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__Interval
  public static var typeName: String { "carillon.v1.Interval" }
  public static var rules: MessageRules { MessageRules(99) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__interval()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    self.every = unsafe c.pointee.every
    self.unit = Interval.Unit(rawValue: Int32(truncatingIfNeeded: unsafe c.pointee.unit.rawValue))
    if unsafe c.pointee.anchor_time != nil { self.anchorTime = try unsafe Reading.instant(c.pointee.anchor_time, "anchor_time") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__interval__init(c)
    unsafe c.pointee.every = every
    unsafe c.pointee.unit = .init(rawValue: .init(truncatingIfNeeded: unit.rawValue))
    if let anchorTime {
      unsafe c.pointee.anchor_time = Writing.instant(anchorTime)
    }
  }
}

extension Pause: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__Pause
  public static var typeName: String { "carillon.v1.Pause" }
  public static var rules: MessageRules { MessageRules(100) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__pause()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.note.len > 0 { self.note = try unsafe Reading.text(c.pointee.note, "note") }
    if unsafe c.pointee.author.len > 0 { self.author = try unsafe Reading.text(c.pointee.author, "author") }
    if unsafe c.pointee.start_time != nil { self.startTime = try unsafe Reading.instant(c.pointee.start_time, "start_time") }
    if unsafe c.pointee.until_time != nil { self.untilTime = try unsafe Reading.instant(c.pointee.until_time, "until_time") }
    self.permanent = unsafe c.pointee.permanent != 0
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__pause__init(c)
    if !note.isEmpty {
      unsafe c.pointee.note = Writing.bytes(note)
    }
    if !author.isEmpty {
      unsafe c.pointee.author = Writing.bytes(author)
    }
    if let startTime {
      unsafe c.pointee.start_time = Writing.instant(startTime)
    }
    if let untilTime {
      unsafe c.pointee.until_time = Writing.instant(untilTime)
    }
    unsafe c.pointee.permanent = permanent ? 1 : 0
  }
}

extension CreateScheduleRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__CreateScheduleRequest
  public static var typeName: String { "carillon.v1.CreateScheduleRequest" }
  public static var rules: MessageRules { MessageRules(101) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__create_schedule_request()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.schedule != nil {
      self.schedule = try unsafe Reading.message(c.pointee.schedule, "schedule")
    }
    self.validateOnly = unsafe c.pointee.validate_only != 0
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__create_schedule_request__init(c)
    if let schedule {
      unsafe c.pointee.schedule = Writing.message(schedule)
    }
    unsafe c.pointee.validate_only = validateOnly ? 1 : 0
  }
}

extension GetScheduleRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__GetScheduleRequest
  public static var typeName: String { "carillon.v1.GetScheduleRequest" }
  public static var rules: MessageRules { MessageRules(102) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__get_schedule_request()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.schedule.len > 0 { self.schedule = try unsafe Reading.text(c.pointee.schedule, "schedule") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__get_schedule_request__init(c)
    if !schedule.isEmpty {
      unsafe c.pointee.schedule = Writing.bytes(schedule)
    }
  }
}

extension ListSchedulesRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ListSchedulesRequest
  public static var typeName: String { "carillon.v1.ListSchedulesRequest" }
  public static var rules: MessageRules { MessageRules(103) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__list_schedules_request()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    self.pageSize = unsafe c.pointee.page_size
    if unsafe c.pointee.page_token.len > 0 { self.pageToken = try unsafe Reading.text(c.pointee.page_token, "page_token") }
    if unsafe c.pointee.filter.len > 0 { self.filter = try unsafe Reading.text(c.pointee.filter, "filter") }
    if unsafe c.pointee.order_by.len > 0 { self.orderBy = try unsafe Reading.text(c.pointee.order_by, "order_by") }
    if unsafe c.pointee.job.len > 0 { self.job = try unsafe Reading.text(c.pointee.job, "job") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__list_schedules_request__init(c)
    unsafe c.pointee.page_size = pageSize
    if !pageToken.isEmpty {
      unsafe c.pointee.page_token = Writing.bytes(pageToken)
    }
    if !filter.isEmpty {
      unsafe c.pointee.filter = Writing.bytes(filter)
    }
    if !orderBy.isEmpty {
      unsafe c.pointee.order_by = Writing.bytes(orderBy)
    }
    if !job.isEmpty {
      unsafe c.pointee.job = Writing.bytes(job)
    }
  }
}

extension ListSchedulesResponse: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ListSchedulesResponse
  public static var typeName: String { "carillon.v1.ListSchedulesResponse" }
  public static var rules: MessageRules { MessageRules(104) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__list_schedules_response()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.n_schedules > 0 {
      self.schedules = try unsafe Reading.messages(c.pointee.n_schedules, c.pointee.schedules, "schedules")
    }
    if unsafe c.pointee.next_page_token.len > 0 { self.nextPageToken = try unsafe Reading.text(c.pointee.next_page_token, "next_page_token") }
    if unsafe c.pointee.n_counts > 0 {
      self.counts = try unsafe Reading.messages(c.pointee.n_counts, c.pointee.counts, "counts")
    }
    if unsafe c.pointee.note != nil {
      self.note = try unsafe Reading.message(c.pointee.note, "note")
    }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__list_schedules_response__init(c)
    if !schedules.isEmpty {
      unsafe c.pointee.n_schedules = schedules.count
      unsafe c.pointee.schedules = Writing.messages(schedules)
    }
    if !nextPageToken.isEmpty {
      unsafe c.pointee.next_page_token = Writing.bytes(nextPageToken)
    }
    if !counts.isEmpty {
      unsafe c.pointee.n_counts = counts.count
      unsafe c.pointee.counts = Writing.messages(counts)
    }
    if let note {
      unsafe c.pointee.note = Writing.message(note)
    }
  }
}

extension UpdateScheduleRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__UpdateScheduleRequest
  public static var typeName: String { "carillon.v1.UpdateScheduleRequest" }
  public static var rules: MessageRules { MessageRules(105) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__update_schedule_request()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.schedule != nil {
      self.schedule = try unsafe Reading.message(c.pointee.schedule, "schedule")
    }
    if unsafe c.pointee.update_mask != nil { self.updateMask = try unsafe Reading.mask(c.pointee.update_mask, "update_mask") }
    self.expectedVersion = unsafe c.pointee.expected_version
    self.validateOnly = unsafe c.pointee.validate_only != 0
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__update_schedule_request__init(c)
    if let schedule {
      unsafe c.pointee.schedule = Writing.message(schedule)
    }
    if !updateMask.isEmpty {
      unsafe c.pointee.update_mask = Writing.mask(updateMask)
    }
    unsafe c.pointee.expected_version = expectedVersion
    unsafe c.pointee.validate_only = validateOnly ? 1 : 0
  }
}

extension DeleteScheduleRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__DeleteScheduleRequest
  public static var typeName: String { "carillon.v1.DeleteScheduleRequest" }
  public static var rules: MessageRules { MessageRules(106) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__delete_schedule_request()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.schedule.len > 0 { self.schedule = try unsafe Reading.text(c.pointee.schedule, "schedule") }
    self.expectedVersion = unsafe c.pointee.expected_version
    self.validateOnly = unsafe c.pointee.validate_only != 0
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__delete_schedule_request__init(c)
    if !schedule.isEmpty {
      unsafe c.pointee.schedule = Writing.bytes(schedule)
    }
    unsafe c.pointee.expected_version = expectedVersion
    unsafe c.pointee.validate_only = validateOnly ? 1 : 0
  }
}

extension PauseScheduleRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__PauseScheduleRequest
  public static var typeName: String { "carillon.v1.PauseScheduleRequest" }
  public static var rules: MessageRules { MessageRules(107) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__pause_schedule_request()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.schedule.len > 0 { self.schedule = try unsafe Reading.text(c.pointee.schedule, "schedule") }
    if unsafe c.pointee.note.len > 0 { self.note = try unsafe Reading.text(c.pointee.note, "note") }
    if unsafe c.pointee.until_time != nil { self.untilTime = try unsafe Reading.instant(c.pointee.until_time, "until_time") }
    self.permanent = unsafe c.pointee.permanent != 0
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__pause_schedule_request__init(c)
    if !schedule.isEmpty {
      unsafe c.pointee.schedule = Writing.bytes(schedule)
    }
    if !note.isEmpty {
      unsafe c.pointee.note = Writing.bytes(note)
    }
    if let untilTime {
      unsafe c.pointee.until_time = Writing.instant(untilTime)
    }
    unsafe c.pointee.permanent = permanent ? 1 : 0
  }
}

extension ResumeScheduleRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ResumeScheduleRequest
  public static var typeName: String { "carillon.v1.ResumeScheduleRequest" }
  public static var rules: MessageRules { MessageRules(108) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__resume_schedule_request()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.schedule.len > 0 { self.schedule = try unsafe Reading.text(c.pointee.schedule, "schedule") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__resume_schedule_request__init(c)
    if !schedule.isEmpty {
      unsafe c.pointee.schedule = Writing.bytes(schedule)
    }
  }
}

extension TriggerScheduleRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__TriggerScheduleRequest
  public static var typeName: String { "carillon.v1.TriggerScheduleRequest" }
  public static var rules: MessageRules { MessageRules(109) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__trigger_schedule_request()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.schedule.len > 0 { self.schedule = try unsafe Reading.text(c.pointee.schedule, "schedule") }
    self.overlap = Schedule.Overlap(rawValue: Int32(truncatingIfNeeded: unsafe c.pointee.overlap.rawValue))
    if unsafe c.pointee.payload.len > 0 { self.payload = unsafe Reading.bytes(c.pointee.payload) }
    if unsafe c.pointee.content_type.len > 0 { self.contentType = try unsafe Reading.text(c.pointee.content_type, "content_type") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__trigger_schedule_request__init(c)
    if !schedule.isEmpty {
      unsafe c.pointee.schedule = Writing.bytes(schedule)
    }
    unsafe c.pointee.overlap = .init(rawValue: .init(truncatingIfNeeded: overlap.rawValue))
    if !payload.isEmpty {
      unsafe c.pointee.payload = Writing.bytes(payload)
    }
    if !contentType.isEmpty {
      unsafe c.pointee.content_type = Writing.bytes(contentType)
    }
  }
}

extension TriggerScheduleResponse: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__TriggerScheduleResponse
  public static var typeName: String { "carillon.v1.TriggerScheduleResponse" }
  public static var rules: MessageRules { MessageRules(110) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__trigger_schedule_response()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.execution.len > 0 { self.execution = try unsafe Reading.text(c.pointee.execution, "execution") }
    self.skipped = unsafe c.pointee.skipped != 0
    if unsafe c.pointee.reason.len > 0 { self.reason = try unsafe Reading.text(c.pointee.reason, "reason") }
    if unsafe c.pointee.due_time != nil { self.dueTime = try unsafe Reading.instant(c.pointee.due_time, "due_time") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__trigger_schedule_response__init(c)
    if !execution.isEmpty {
      unsafe c.pointee.execution = Writing.bytes(execution)
    }
    unsafe c.pointee.skipped = skipped ? 1 : 0
    if !reason.isEmpty {
      unsafe c.pointee.reason = Writing.bytes(reason)
    }
    if let dueTime {
      unsafe c.pointee.due_time = Writing.instant(dueTime)
    }
  }
}

extension SkipDueTimesRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__SkipDueTimesRequest
  public static var typeName: String { "carillon.v1.SkipDueTimesRequest" }
  public static var rules: MessageRules { MessageRules(111) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__skip_due_times_request()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.schedule.len > 0 { self.schedule = try unsafe Reading.text(c.pointee.schedule, "schedule") }
    self.count = unsafe c.pointee.count
    if unsafe c.pointee.n_due_times > 0 {
      self.dueTimes = try unsafe Reading.instants(c.pointee.n_due_times, c.pointee.due_times, "due_times")
    }
    self.undo = unsafe c.pointee.undo != 0
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__skip_due_times_request__init(c)
    if !schedule.isEmpty {
      unsafe c.pointee.schedule = Writing.bytes(schedule)
    }
    unsafe c.pointee.count = count
    if !dueTimes.isEmpty {
      unsafe c.pointee.n_due_times = dueTimes.count
      unsafe c.pointee.due_times = Writing.instants(dueTimes)
    }
    unsafe c.pointee.undo = undo ? 1 : 0
  }
}

extension ForecastRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ForecastRequest
  public static var typeName: String { "carillon.v1.ForecastRequest" }
  public static var rules: MessageRules { MessageRules(112) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__forecast_request()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.range != nil {
      self.range = try unsafe Reading.message(c.pointee.range, "range")
    }
    if unsafe c.pointee.filter.len > 0 { self.filter = try unsafe Reading.text(c.pointee.filter, "filter") }
    self.pageSize = unsafe c.pointee.page_size
    if unsafe c.pointee.page_token.len > 0 { self.pageToken = try unsafe Reading.text(c.pointee.page_token, "page_token") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__forecast_request__init(c)
    if let range {
      unsafe c.pointee.range = Writing.message(range)
    }
    if !filter.isEmpty {
      unsafe c.pointee.filter = Writing.bytes(filter)
    }
    unsafe c.pointee.page_size = pageSize
    if !pageToken.isEmpty {
      unsafe c.pointee.page_token = Writing.bytes(pageToken)
    }
  }
}

extension ForecastResponse: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ForecastResponse
  public static var typeName: String { "carillon.v1.ForecastResponse" }
  public static var rules: MessageRules { MessageRules(113) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__forecast_response()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.n_items > 0 {
      self.items = try unsafe Reading.messages(c.pointee.n_items, c.pointee.items, "items")
    }
    if unsafe c.pointee.next_page_token.len > 0 { self.nextPageToken = try unsafe Reading.text(c.pointee.next_page_token, "next_page_token") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__forecast_response__init(c)
    if !items.isEmpty {
      unsafe c.pointee.n_items = items.count
      unsafe c.pointee.items = Writing.messages(items)
    }
    if !nextPageToken.isEmpty {
      unsafe c.pointee.next_page_token = Writing.bytes(nextPageToken)
    }
  }
}

extension ForecastResponse.Item: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ForecastResponse__Item
  public static var typeName: String { "carillon.v1.ForecastResponse.Item" }
  public static var rules: MessageRules { MessageRules(114) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__forecast_response__item()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.schedule.len > 0 { self.schedule = try unsafe Reading.text(c.pointee.schedule, "schedule") }
    if unsafe c.pointee.job.len > 0 { self.job = try unsafe Reading.text(c.pointee.job, "job") }
    if unsafe c.pointee.due_time != nil { self.dueTime = try unsafe Reading.instant(c.pointee.due_time, "due_time") }
    if unsafe c.pointee.usual_duration != nil { self.usualDuration = try unsafe Reading.timeout(c.pointee.usual_duration, "usual_duration") }
    if unsafe c.pointee.note.len > 0 { self.note = try unsafe Reading.text(c.pointee.note, "note") }
    self.skipped = unsafe c.pointee.skipped != 0
    if unsafe c.pointee.zone.len > 0 { self.zone = try unsafe Reading.text(c.pointee.zone, "zone") }
    self.outlook = ForecastResponse.Outlook(rawValue: Int32(truncatingIfNeeded: unsafe c.pointee.outlook.rawValue))
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__forecast_response__item__init(c)
    if !schedule.isEmpty {
      unsafe c.pointee.schedule = Writing.bytes(schedule)
    }
    if !job.isEmpty {
      unsafe c.pointee.job = Writing.bytes(job)
    }
    if let dueTime {
      unsafe c.pointee.due_time = Writing.instant(dueTime)
    }
    if let usualDuration {
      unsafe c.pointee.usual_duration = Writing.timeout(usualDuration)
    }
    if !note.isEmpty {
      unsafe c.pointee.note = Writing.bytes(note)
    }
    unsafe c.pointee.skipped = skipped ? 1 : 0
    if !zone.isEmpty {
      unsafe c.pointee.zone = Writing.bytes(zone)
    }
    unsafe c.pointee.outlook = .init(rawValue: .init(truncatingIfNeeded: outlook.rawValue))
  }
}

extension BackfillScheduleRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__BackfillScheduleRequest
  public static var typeName: String { "carillon.v1.BackfillScheduleRequest" }
  public static var rules: MessageRules { MessageRules(115) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__backfill_schedule_request()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.schedule.len > 0 { self.schedule = try unsafe Reading.text(c.pointee.schedule, "schedule") }
    if unsafe c.pointee.range != nil {
      self.range = try unsafe Reading.message(c.pointee.range, "range")
    }
    self.overlap = Schedule.Overlap(rawValue: Int32(truncatingIfNeeded: unsafe c.pointee.overlap.rawValue))
    if unsafe c.pointee.rate != nil {
      self.rate = try unsafe Reading.message(c.pointee.rate, "rate")
    }
    self.validateOnly = unsafe c.pointee.validate_only != 0
    if unsafe c.pointee.skip.len > 0 { self.skip = try unsafe Reading.text(c.pointee.skip, "skip") }
    self.stopOnFailure = unsafe c.pointee.stop_on_failure != 0
    self.again = unsafe c.pointee.again != 0
    self.owedOnly = unsafe c.pointee.owed_only != 0
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__backfill_schedule_request__init(c)
    if !schedule.isEmpty {
      unsafe c.pointee.schedule = Writing.bytes(schedule)
    }
    if let range {
      unsafe c.pointee.range = Writing.message(range)
    }
    unsafe c.pointee.overlap = .init(rawValue: .init(truncatingIfNeeded: overlap.rawValue))
    if let rate {
      unsafe c.pointee.rate = Writing.message(rate)
    }
    unsafe c.pointee.validate_only = validateOnly ? 1 : 0
    if !skip.isEmpty {
      unsafe c.pointee.skip = Writing.bytes(skip)
    }
    unsafe c.pointee.stop_on_failure = stopOnFailure ? 1 : 0
    unsafe c.pointee.again = again ? 1 : 0
    unsafe c.pointee.owed_only = owedOnly ? 1 : 0
  }
}

extension PreviewScheduleRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__PreviewScheduleRequest
  public static var typeName: String { "carillon.v1.PreviewScheduleRequest" }
  public static var rules: MessageRules { MessageRules(116) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__preview_schedule_request()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.schedule.len > 0 { self.schedule = try unsafe Reading.text(c.pointee.schedule, "schedule") }
    if unsafe c.pointee.definition != nil {
      self.definition = try unsafe Reading.message(c.pointee.definition, "definition")
    }
    if unsafe c.pointee.after_time != nil { self.afterTime = try unsafe Reading.instant(c.pointee.after_time, "after_time") }
    self.count = unsafe c.pointee.count
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__preview_schedule_request__init(c)
    if !schedule.isEmpty {
      unsafe c.pointee.schedule = Writing.bytes(schedule)
    }
    if let definition {
      unsafe c.pointee.definition = Writing.message(definition)
    }
    if let afterTime {
      unsafe c.pointee.after_time = Writing.instant(afterTime)
    }
    unsafe c.pointee.count = count
  }
}

extension PreviewScheduleResponse: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__PreviewScheduleResponse
  public static var typeName: String { "carillon.v1.PreviewScheduleResponse" }
  public static var rules: MessageRules { MessageRules(117) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__preview_schedule_response()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.n_items > 0 {
      self.items = try unsafe Reading.messages(c.pointee.n_items, c.pointee.items, "items")
    }
    if unsafe c.pointee.words.len > 0 { self.words = try unsafe Reading.text(c.pointee.words, "words") }
    self.ends = unsafe c.pointee.ends != 0
    if unsafe c.pointee.n_warnings > 0 {
      self.warnings = try unsafe Reading.texts(c.pointee.n_warnings, c.pointee.warnings, "warnings")
    }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__preview_schedule_response__init(c)
    if !items.isEmpty {
      unsafe c.pointee.n_items = items.count
      unsafe c.pointee.items = Writing.messages(items)
    }
    if !words.isEmpty {
      unsafe c.pointee.words = Writing.bytes(words)
    }
    unsafe c.pointee.ends = ends ? 1 : 0
    if !warnings.isEmpty {
      unsafe c.pointee.n_warnings = warnings.count
      unsafe c.pointee.warnings = Writing.all(warnings)
    }
  }
}

extension PreviewScheduleResponse.Item: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__PreviewScheduleResponse__Item
  public static var typeName: String { "carillon.v1.PreviewScheduleResponse.Item" }
  public static var rules: MessageRules { MessageRules(118) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__preview_schedule_response__item()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.due_time != nil { self.dueTime = try unsafe Reading.instant(c.pointee.due_time, "due_time") }
    if unsafe c.pointee.local.len > 0 { self.local = try unsafe Reading.text(c.pointee.local, "local") }
    if unsafe c.pointee.note.len > 0 { self.note = try unsafe Reading.text(c.pointee.note, "note") }
    if unsafe c.pointee.utc_offset != nil { self.utcOffset = try unsafe Reading.timeout(c.pointee.utc_offset, "utc_offset") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__preview_schedule_response__item__init(c)
    if let dueTime {
      unsafe c.pointee.due_time = Writing.instant(dueTime)
    }
    if !local.isEmpty {
      unsafe c.pointee.local = Writing.bytes(local)
    }
    if !note.isEmpty {
      unsafe c.pointee.note = Writing.bytes(note)
    }
    if let utcOffset {
      unsafe c.pointee.utc_offset = Writing.timeout(utcOffset)
    }
  }
}

extension Skip: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__Skip
  public static var typeName: String { "carillon.v1.Skip" }
  public static var rules: MessageRules { MessageRules(119) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__skip()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.id.len > 0 { self.id = try unsafe Reading.text(c.pointee.id, "id") }
    if unsafe c.pointee.schedule.len > 0 { self.schedule = try unsafe Reading.text(c.pointee.schedule, "schedule") }
    if unsafe c.pointee.range != nil {
      self.range = try unsafe Reading.message(c.pointee.range, "range")
    }
    self.count = unsafe c.pointee.count
    self.reason = Skip.Reason(rawValue: Int32(truncatingIfNeeded: unsafe c.pointee.reason.rawValue))
    if unsafe c.pointee.on.len > 0 { self.on = try unsafe Reading.text(c.pointee.on, "on") }
    if unsafe c.pointee.made_up_by.len > 0 { self.madeUpBy = try unsafe Reading.text(c.pointee.made_up_by, "made_up_by") }
    if unsafe c.pointee.record_time != nil { self.recordTime = try unsafe Reading.instant(c.pointee.record_time, "record_time") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__skip__init(c)
    if !id.isEmpty {
      unsafe c.pointee.id = Writing.bytes(id)
    }
    if !schedule.isEmpty {
      unsafe c.pointee.schedule = Writing.bytes(schedule)
    }
    if let range {
      unsafe c.pointee.range = Writing.message(range)
    }
    unsafe c.pointee.count = count
    unsafe c.pointee.reason = .init(rawValue: .init(truncatingIfNeeded: reason.rawValue))
    if !on.isEmpty {
      unsafe c.pointee.on = Writing.bytes(on)
    }
    if !madeUpBy.isEmpty {
      unsafe c.pointee.made_up_by = Writing.bytes(madeUpBy)
    }
    if let recordTime {
      unsafe c.pointee.record_time = Writing.instant(recordTime)
    }
  }
}

extension ListSkipsRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ListSkipsRequest
  public static var typeName: String { "carillon.v1.ListSkipsRequest" }
  public static var rules: MessageRules { MessageRules(120) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__list_skips_request()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    self.pageSize = unsafe c.pointee.page_size
    if unsafe c.pointee.page_token.len > 0 { self.pageToken = try unsafe Reading.text(c.pointee.page_token, "page_token") }
    if unsafe c.pointee.filter.len > 0 { self.filter = try unsafe Reading.text(c.pointee.filter, "filter") }
    if unsafe c.pointee.order_by.len > 0 { self.orderBy = try unsafe Reading.text(c.pointee.order_by, "order_by") }
    if unsafe c.pointee.schedule.len > 0 { self.schedule = try unsafe Reading.text(c.pointee.schedule, "schedule") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__list_skips_request__init(c)
    unsafe c.pointee.page_size = pageSize
    if !pageToken.isEmpty {
      unsafe c.pointee.page_token = Writing.bytes(pageToken)
    }
    if !filter.isEmpty {
      unsafe c.pointee.filter = Writing.bytes(filter)
    }
    if !orderBy.isEmpty {
      unsafe c.pointee.order_by = Writing.bytes(orderBy)
    }
    if !schedule.isEmpty {
      unsafe c.pointee.schedule = Writing.bytes(schedule)
    }
  }
}

extension ListSkipsResponse: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ListSkipsResponse
  public static var typeName: String { "carillon.v1.ListSkipsResponse" }
  public static var rules: MessageRules { MessageRules(121) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__list_skips_response()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.n_skips > 0 {
      self.skips = try unsafe Reading.messages(c.pointee.n_skips, c.pointee.skips, "skips")
    }
    if unsafe c.pointee.next_page_token.len > 0 { self.nextPageToken = try unsafe Reading.text(c.pointee.next_page_token, "next_page_token") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__list_skips_response__init(c)
    if !skips.isEmpty {
      unsafe c.pointee.n_skips = skips.count
      unsafe c.pointee.skips = Writing.messages(skips)
    }
    if !nextPageToken.isEmpty {
      unsafe c.pointee.next_page_token = Writing.bytes(nextPageToken)
    }
  }
}

extension ScheduledTimes: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ScheduledTimes
  public static var typeName: String { "carillon.v1.ScheduledTimes" }
  public static var rules: MessageRules { MessageRules(122) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__scheduled_times()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.first_time != nil { self.firstTime = try unsafe Reading.instant(c.pointee.first_time, "first_time") }
    if unsafe c.pointee.last_time != nil { self.lastTime = try unsafe Reading.instant(c.pointee.last_time, "last_time") }
    self.count = unsafe c.pointee.count
    self.state = ScheduledTimes.State(rawValue: Int32(truncatingIfNeeded: unsafe c.pointee.state.rawValue))
    if unsafe c.pointee.reason.len > 0 { self.reason = try unsafe Reading.text(c.pointee.reason, "reason") }
    if unsafe c.pointee.execution.len > 0 { self.execution = try unsafe Reading.text(c.pointee.execution, "execution") }
    self.owed = unsafe c.pointee.owed != 0
    self.queued = unsafe c.pointee.queued != 0
    if unsafe c.pointee.local_first.len > 0 { self.localFirst = try unsafe Reading.text(c.pointee.local_first, "local_first") }
    if unsafe c.pointee.local_last.len > 0 { self.localLast = try unsafe Reading.text(c.pointee.local_last, "local_last") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__scheduled_times__init(c)
    if let firstTime {
      unsafe c.pointee.first_time = Writing.instant(firstTime)
    }
    if let lastTime {
      unsafe c.pointee.last_time = Writing.instant(lastTime)
    }
    unsafe c.pointee.count = count
    unsafe c.pointee.state = .init(rawValue: .init(truncatingIfNeeded: state.rawValue))
    if !reason.isEmpty {
      unsafe c.pointee.reason = Writing.bytes(reason)
    }
    if !execution.isEmpty {
      unsafe c.pointee.execution = Writing.bytes(execution)
    }
    unsafe c.pointee.owed = owed ? 1 : 0
    unsafe c.pointee.queued = queued ? 1 : 0
    if !localFirst.isEmpty {
      unsafe c.pointee.local_first = Writing.bytes(localFirst)
    }
    if !localLast.isEmpty {
      unsafe c.pointee.local_last = Writing.bytes(localLast)
    }
  }
}

extension ListScheduledTimesRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ListScheduledTimesRequest
  public static var typeName: String { "carillon.v1.ListScheduledTimesRequest" }
  public static var rules: MessageRules { MessageRules(123) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__list_scheduled_times_request()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    self.pageSize = unsafe c.pointee.page_size
    if unsafe c.pointee.page_token.len > 0 { self.pageToken = try unsafe Reading.text(c.pointee.page_token, "page_token") }
    if unsafe c.pointee.schedule.len > 0 { self.schedule = try unsafe Reading.text(c.pointee.schedule, "schedule") }
    if unsafe c.pointee.range != nil {
      self.range = try unsafe Reading.message(c.pointee.range, "range")
    }
    if unsafe c.pointee.n_states > 0 {
      self.states = unsafe Reading.enums(c.pointee.n_states) { place in unsafe Int32(truncatingIfNeeded: c.pointee.states[place].rawValue) }
    }
    self.owedOnly = unsafe c.pointee.owed_only != 0
    if unsafe c.pointee.month.len > 0 { self.month = try unsafe Reading.text(c.pointee.month, "month") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__list_scheduled_times_request__init(c)
    unsafe c.pointee.page_size = pageSize
    if !pageToken.isEmpty {
      unsafe c.pointee.page_token = Writing.bytes(pageToken)
    }
    if !schedule.isEmpty {
      unsafe c.pointee.schedule = Writing.bytes(schedule)
    }
    if let range {
      unsafe c.pointee.range = Writing.message(range)
    }
    if !states.isEmpty {
      unsafe c.pointee.n_states = states.count
      unsafe c.pointee.states = Writing.enums(states) { .init(rawValue: .init(truncatingIfNeeded: $0)) }
    }
    unsafe c.pointee.owed_only = owedOnly ? 1 : 0
    if !month.isEmpty {
      unsafe c.pointee.month = Writing.bytes(month)
    }
  }
}

extension ListScheduledTimesResponse: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ListScheduledTimesResponse
  public static var typeName: String { "carillon.v1.ListScheduledTimesResponse" }
  public static var rules: MessageRules { MessageRules(124) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__list_scheduled_times_response()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.n_times > 0 {
      self.times = try unsafe Reading.messages(c.pointee.n_times, c.pointee.times, "times")
    }
    if unsafe c.pointee.next_page_token.len > 0 { self.nextPageToken = try unsafe Reading.text(c.pointee.next_page_token, "next_page_token") }
    if unsafe c.pointee.n_days > 0 {
      self.days = try unsafe Reading.messages(c.pointee.n_days, c.pointee.days, "days")
    }
    if unsafe c.pointee.n_unknown > 0 {
      self.unknown = try unsafe Reading.messages(c.pointee.n_unknown, c.pointee.unknown, "unknown")
    }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__list_scheduled_times_response__init(c)
    if !times.isEmpty {
      unsafe c.pointee.n_times = times.count
      unsafe c.pointee.times = Writing.messages(times)
    }
    if !nextPageToken.isEmpty {
      unsafe c.pointee.next_page_token = Writing.bytes(nextPageToken)
    }
    if !days.isEmpty {
      unsafe c.pointee.n_days = days.count
      unsafe c.pointee.days = Writing.messages(days)
    }
    if !unknown.isEmpty {
      unsafe c.pointee.n_unknown = unknown.count
      unsafe c.pointee.unknown = Writing.messages(unknown)
    }
  }
}

extension ListScheduledTimesResponse.Day: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ListScheduledTimesResponse__Day
  public static var typeName: String { "carillon.v1.ListScheduledTimesResponse.Day" }
  public static var rules: MessageRules { MessageRules(125) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__list_scheduled_times_response__day()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.date.len > 0 { self.date = try unsafe Reading.text(c.pointee.date, "date") }
    if unsafe c.pointee.range != nil {
      self.range = try unsafe Reading.message(c.pointee.range, "range")
    }
    self.state = ScheduledTimes.State(rawValue: Int32(truncatingIfNeeded: unsafe c.pointee.state.rawValue))
    self.count = unsafe c.pointee.count
    self.owed = unsafe c.pointee.owed
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__list_scheduled_times_response__day__init(c)
    if !date.isEmpty {
      unsafe c.pointee.date = Writing.bytes(date)
    }
    if let range {
      unsafe c.pointee.range = Writing.message(range)
    }
    unsafe c.pointee.state = .init(rawValue: .init(truncatingIfNeeded: state.rawValue))
    unsafe c.pointee.count = count
    unsafe c.pointee.owed = owed
  }
}

extension DismissScheduledTimesRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__DismissScheduledTimesRequest
  public static var typeName: String { "carillon.v1.DismissScheduledTimesRequest" }
  public static var rules: MessageRules { MessageRules(126) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__dismiss_scheduled_times_request()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.schedule.len > 0 { self.schedule = try unsafe Reading.text(c.pointee.schedule, "schedule") }
    if unsafe c.pointee.range != nil {
      self.range = try unsafe Reading.message(c.pointee.range, "range")
    }
    self.validateOnly = unsafe c.pointee.validate_only != 0
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__dismiss_scheduled_times_request__init(c)
    if !schedule.isEmpty {
      unsafe c.pointee.schedule = Writing.bytes(schedule)
    }
    if let range {
      unsafe c.pointee.range = Writing.message(range)
    }
    unsafe c.pointee.validate_only = validateOnly ? 1 : 0
  }
}

extension DismissScheduledTimesResponse: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__DismissScheduledTimesResponse
  public static var typeName: String { "carillon.v1.DismissScheduledTimesResponse" }
  public static var rules: MessageRules { MessageRules(127) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__dismiss_scheduled_times_response()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    self.count = unsafe c.pointee.count
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__dismiss_scheduled_times_response__init(c)
    unsafe c.pointee.count = count
  }
}

extension Calendar: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__Calendar
  public static var typeName: String { "carillon.v1.Calendar" }
  public static var rules: MessageRules { MessageRules(128) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__calendar()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.name.len > 0 { self.name = try unsafe Reading.text(c.pointee.name, "name") }
    if unsafe c.pointee.id.len > 0 { self.id = try unsafe Reading.text(c.pointee.id, "id") }
    self.version = unsafe c.pointee.version
    if unsafe c.pointee.description.len > 0 { self.description = try unsafe Reading.text(c.pointee.description, "description") }
    if unsafe c.pointee.zone.len > 0 { self.zone = try unsafe Reading.text(c.pointee.zone, "zone") }
    if unsafe c.pointee.n_days > 0 {
      self.days = try unsafe Reading.texts(c.pointee.n_days, c.pointee.days, "days")
    }
    if unsafe c.pointee.n_windows > 0 {
      self.windows = try unsafe Reading.messages(c.pointee.n_windows, c.pointee.windows, "windows")
    }
    if unsafe c.pointee.create_time != nil { self.createTime = try unsafe Reading.instant(c.pointee.create_time, "create_time") }
    if unsafe c.pointee.update_time != nil { self.updateTime = try unsafe Reading.instant(c.pointee.update_time, "update_time") }
    if unsafe c.pointee.n_labels > 0 {
      self.labels = try unsafe Reading.labels(c.pointee.n_labels, "labels") { place in unsafe (c.pointee.labels[place]?.pointee.key, c.pointee.labels[place]?.pointee.value) }
    }
    if unsafe c.pointee.creator.len > 0 { self.creator = try unsafe Reading.text(c.pointee.creator, "creator") }
    if unsafe c.pointee.n_schedules > 0 {
      self.schedules = try unsafe Reading.texts(c.pointee.n_schedules, c.pointee.schedules, "schedules")
    }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__calendar__init(c)
    if !name.isEmpty {
      unsafe c.pointee.name = Writing.bytes(name)
    }
    if !id.isEmpty {
      unsafe c.pointee.id = Writing.bytes(id)
    }
    unsafe c.pointee.version = version
    if !description.isEmpty {
      unsafe c.pointee.description = Writing.bytes(description)
    }
    if !zone.isEmpty {
      unsafe c.pointee.zone = Writing.bytes(zone)
    }
    if !days.isEmpty {
      unsafe c.pointee.n_days = days.count
      unsafe c.pointee.days = Writing.all(days)
    }
    if !windows.isEmpty {
      unsafe c.pointee.n_windows = windows.count
      unsafe c.pointee.windows = Writing.messages(windows)
    }
    if let createTime {
      unsafe c.pointee.create_time = Writing.instant(createTime)
    }
    if let updateTime {
      unsafe c.pointee.update_time = Writing.instant(updateTime)
    }
    if !labels.isEmpty {
      unsafe c.pointee.n_labels = labels.count
      unsafe c.pointee.labels = Writing.labels(labels, Carillon__V1__Calendar__LabelsEntry.self) { entry, key, value in
        unsafe carillon__v1__calendar__labels_entry__init(entry)
        unsafe entry.pointee.key = key
        unsafe entry.pointee.value = value
      }
    }
    if !creator.isEmpty {
      unsafe c.pointee.creator = Writing.bytes(creator)
    }
    if !schedules.isEmpty {
      unsafe c.pointee.n_schedules = schedules.count
      unsafe c.pointee.schedules = Writing.all(schedules)
    }
  }
}

extension CreateCalendarRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__CreateCalendarRequest
  public static var typeName: String { "carillon.v1.CreateCalendarRequest" }
  public static var rules: MessageRules { MessageRules(129) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__create_calendar_request()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.calendar != nil {
      self.calendar = try unsafe Reading.message(c.pointee.calendar, "calendar")
    }
    self.validateOnly = unsafe c.pointee.validate_only != 0
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__create_calendar_request__init(c)
    if let calendar {
      unsafe c.pointee.calendar = Writing.message(calendar)
    }
    unsafe c.pointee.validate_only = validateOnly ? 1 : 0
  }
}

extension GetCalendarRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__GetCalendarRequest
  public static var typeName: String { "carillon.v1.GetCalendarRequest" }
  public static var rules: MessageRules { MessageRules(130) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__get_calendar_request()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.calendar.len > 0 { self.calendar = try unsafe Reading.text(c.pointee.calendar, "calendar") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__get_calendar_request__init(c)
    if !calendar.isEmpty {
      unsafe c.pointee.calendar = Writing.bytes(calendar)
    }
  }
}

extension ListCalendarsRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ListCalendarsRequest
  public static var typeName: String { "carillon.v1.ListCalendarsRequest" }
  public static var rules: MessageRules { MessageRules(131) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__list_calendars_request()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    self.pageSize = unsafe c.pointee.page_size
    if unsafe c.pointee.page_token.len > 0 { self.pageToken = try unsafe Reading.text(c.pointee.page_token, "page_token") }
    if unsafe c.pointee.filter.len > 0 { self.filter = try unsafe Reading.text(c.pointee.filter, "filter") }
    if unsafe c.pointee.order_by.len > 0 { self.orderBy = try unsafe Reading.text(c.pointee.order_by, "order_by") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__list_calendars_request__init(c)
    unsafe c.pointee.page_size = pageSize
    if !pageToken.isEmpty {
      unsafe c.pointee.page_token = Writing.bytes(pageToken)
    }
    if !filter.isEmpty {
      unsafe c.pointee.filter = Writing.bytes(filter)
    }
    if !orderBy.isEmpty {
      unsafe c.pointee.order_by = Writing.bytes(orderBy)
    }
  }
}

extension ListCalendarsResponse: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ListCalendarsResponse
  public static var typeName: String { "carillon.v1.ListCalendarsResponse" }
  public static var rules: MessageRules { MessageRules(132) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__list_calendars_response()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.n_calendars > 0 {
      self.calendars = try unsafe Reading.messages(c.pointee.n_calendars, c.pointee.calendars, "calendars")
    }
    if unsafe c.pointee.next_page_token.len > 0 { self.nextPageToken = try unsafe Reading.text(c.pointee.next_page_token, "next_page_token") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__list_calendars_response__init(c)
    if !calendars.isEmpty {
      unsafe c.pointee.n_calendars = calendars.count
      unsafe c.pointee.calendars = Writing.messages(calendars)
    }
    if !nextPageToken.isEmpty {
      unsafe c.pointee.next_page_token = Writing.bytes(nextPageToken)
    }
  }
}

extension UpdateCalendarRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__UpdateCalendarRequest
  public static var typeName: String { "carillon.v1.UpdateCalendarRequest" }
  public static var rules: MessageRules { MessageRules(133) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__update_calendar_request()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.calendar != nil {
      self.calendar = try unsafe Reading.message(c.pointee.calendar, "calendar")
    }
    if unsafe c.pointee.update_mask != nil { self.updateMask = try unsafe Reading.mask(c.pointee.update_mask, "update_mask") }
    self.expectedVersion = unsafe c.pointee.expected_version
    self.validateOnly = unsafe c.pointee.validate_only != 0
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__update_calendar_request__init(c)
    if let calendar {
      unsafe c.pointee.calendar = Writing.message(calendar)
    }
    if !updateMask.isEmpty {
      unsafe c.pointee.update_mask = Writing.mask(updateMask)
    }
    unsafe c.pointee.expected_version = expectedVersion
    unsafe c.pointee.validate_only = validateOnly ? 1 : 0
  }
}

extension DeleteCalendarRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__DeleteCalendarRequest
  public static var typeName: String { "carillon.v1.DeleteCalendarRequest" }
  public static var rules: MessageRules { MessageRules(134) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__delete_calendar_request()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.calendar.len > 0 { self.calendar = try unsafe Reading.text(c.pointee.calendar, "calendar") }
    self.expectedVersion = unsafe c.pointee.expected_version
    self.validateOnly = unsafe c.pointee.validate_only != 0
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__delete_calendar_request__init(c)
    if !calendar.isEmpty {
      unsafe c.pointee.calendar = Writing.bytes(calendar)
    }
    unsafe c.pointee.expected_version = expectedVersion
    unsafe c.pointee.validate_only = validateOnly ? 1 : 0
  }
}
