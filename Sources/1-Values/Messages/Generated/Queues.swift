// Made by tools/generate from proto/carillon/v1/queues.proto; do not edit.
// swift-format-ignore-file
internal import CWireMessages
internal import CProtobufC
public import Units

/// A named queue in which executions wait. A queue is created automatically when it is first used.
public struct Queue: WireMessage {
  /// The weight of one fairness key.
  public struct FairnessWeight: WireMessage {
    /// The fairness key.
    public var key: String = ""
    /// The key's share of starts, from 1 to 1,000.
    public var weight: UInt32 = 0

    public init(key: String = "", weight: UInt32 = 0) {
      self.key = key
      self.weight = weight
    }

    public init() {}
  }

  /// The executions that wait for one reason.
  public struct Depth: WireMessage {
    /// The name of a `Waiting.Reason`, or `UNCLASSIFIED`.
    public var reason: String = ""
    /// The number of executions.
    public var count: UInt64 = 0
    /// The earliest `due_time` among these executions.
    public var oldestTime: Instant?

    public init(reason: String = "", count: UInt64 = 0, oldestTime: Instant? = nil) {
      self.reason = reason
      self.count = count
      self.oldestTime = oldestTime
    }

    public init() {}
  }

  /// The name of the queue.
  public var name: String = ""
  /// Output only. The version of the queue, which increases with each change.
  public var version: UInt64 = 0
  /// A description of the queue.
  public var description: String = ""
  /// The maximum number of the queue's executions that run at the same time. 0 means no limit.
  public var concurrency: UInt32 = 0
  /// The maximum rate at which attempts start, for all of the queue's jobs together.
  public var rate: RateLimit?
  /// Output only. Who paused the queue, when and why. It is absent unless the queue is paused.
  public var pause: Pause?
  /// The weights of at most 1,000 fairness keys. They override the weights of jobs and requests.
  public var weights: [Queue.FairnessWeight] = []
  /// At most 16 recurring windows in which no attempt starts.
  public var windows: [ExclusionWindow] = []
  /// The maximum number of waiting executions. The default is the setting `queue_depth`, initially
  /// 10,000,000.
  public var depthLimit: UInt64 = 0
  /// The maximum number of waiting executions with the same fairness key. 0 means no limit.
  public var depthLimitPerKey: UInt64 = 0
  /// The maximum number of executions with the same fairness key that run at the same time. 0 means no
  /// limit.
  public var concurrencyPerKey: UInt32 = 0
  /// Output only. When the queue was created.
  public var createTime: Instant?
  /// Output only. When the queue was last changed.
  public var updateTime: Instant?
  /// Labels for finding the queue in lists.
  public var labels: [Label] = []
  /// Output only. The number of PENDING executions.
  public var pending: UInt64 = 0
  /// Output only. The number of RUNNING executions.
  public var running: UInt64 = 0
  /// Output only. The number of DELAYED executions.
  public var delayed: UInt64 = 0
  /// Output only. The number of BLOCKED executions.
  public var blocked: UInt64 = 0
  /// Output only. The pending and delayed executions, grouped by the reason for their wait. Only
  /// GetQueue and ListQueues set this field.
  public var depths: [Queue.Depth] = []
  /// Output only. The earliest `due_time` among the pending executions.
  public var oldestPendingTime: Instant?
  /// Output only. The number of workers that serve the queue.
  public var workers: UInt32 = 0
  /// Output only. The current occurrence of `windows`, or else the next one.
  public var nextWindow: TimeRange?

  public init(name: String = "", version: UInt64 = 0, description: String = "", concurrency: UInt32 = 0, rate: RateLimit? = nil, pause: Pause? = nil, weights: [Queue.FairnessWeight] = [], windows: [ExclusionWindow] = [], depthLimit: UInt64 = 0, depthLimitPerKey: UInt64 = 0, concurrencyPerKey: UInt32 = 0, createTime: Instant? = nil, updateTime: Instant? = nil, labels: [Label] = [], pending: UInt64 = 0, running: UInt64 = 0, delayed: UInt64 = 0, blocked: UInt64 = 0, depths: [Queue.Depth] = [], oldestPendingTime: Instant? = nil, workers: UInt32 = 0, nextWindow: TimeRange? = nil) {
    self.name = name
    self.version = version
    self.description = description
    self.concurrency = concurrency
    self.rate = rate
    self.pause = pause
    self.weights = weights
    self.windows = windows
    self.depthLimit = depthLimit
    self.depthLimitPerKey = depthLimitPerKey
    self.concurrencyPerKey = concurrencyPerKey
    self.createTime = createTime
    self.updateTime = updateTime
    self.labels = labels
    self.pending = pending
    self.running = running
    self.delayed = delayed
    self.blocked = blocked
    self.depths = depths
    self.oldestPendingTime = oldestPendingTime
    self.workers = workers
    self.nextWindow = nextWindow
  }

  public init() {}
}

public struct GetQueueRequest: WireMessage {
  /// The name of the queue.
  public var queue: String = ""

  public init(queue: String = "") {
    self.queue = queue
  }

  public init() {}
}

public struct ListQueuesRequest: WireMessage {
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

public struct ListQueuesResponse: WireMessage {
  /// The queues in this page.
  public var queues: [Queue] = []
  /// The token for the next page. It is empty on the last page.
  public var nextPageToken: String = ""
  /// Currently always empty.
  public var counts: [Count] = []
  /// Set if the search stopped before it had filled the page.
  public var note: ListNote?

  public init(queues: [Queue] = [], nextPageToken: String = "", counts: [Count] = [], note: ListNote? = nil) {
    self.queues = queues
    self.nextPageToken = nextPageToken
    self.counts = counts
    self.note = note
  }

  public init() {}
}

public struct UpdateQueueRequest: WireMessage {
  /// The new definition. Its `name` identifies the queue.
  public var queue: Queue?
  /// The fields to update. An empty mask replaces the whole resource.
  public var updateMask: [String] = []
  /// If set, the call fails with ABORTED (`VERSION_MISMATCH`) unless the resource has this version.
  public var expectedVersion: UInt64 = 0
  /// If true, the request is checked but nothing is changed.
  public var validateOnly: Bool = false

  public init(queue: Queue? = nil, updateMask: [String] = [], expectedVersion: UInt64 = 0, validateOnly: Bool = false) {
    self.queue = queue
    self.updateMask = updateMask
    self.expectedVersion = expectedVersion
    self.validateOnly = validateOnly
  }

  public init() {}
}

public struct PauseQueueRequest: WireMessage {
  /// The name of the queue.
  public var queue: String = ""
  /// The reason for the pause.
  public var note: String = ""
  /// When the queue resumes automatically, at most 366 days from now. If it is absent, the pause lasts
  /// until ResumeQueue.
  public var untilTime: Instant?
  /// If true, the pause is meant to last, so the watchdog does not report it as forgotten.
  /// It cannot be combined with `until_time`.
  public var permanent: Bool = false

  public init(queue: String = "", note: String = "", untilTime: Instant? = nil, permanent: Bool = false) {
    self.queue = queue
    self.note = note
    self.untilTime = untilTime
    self.permanent = permanent
  }

  public init() {}
}

public struct ResumeQueueRequest: WireMessage {
  /// The name of the queue.
  public var queue: String = ""

  public init(queue: String = "") {
    self.queue = queue
  }

  public init() {}
}

public struct PurgeQueueRequest: WireMessage {
  /// The name of the queue.
  public var queue: String = ""
  /// A filter expression, as for ListExecutions. An empty filter selects all waiting executions.
  public var filter: String = ""
  /// If true, the request is checked but nothing is changed.
  public var validateOnly: Bool = false

  public init(queue: String = "", filter: String = "", validateOnly: Bool = false) {
    self.queue = queue
    self.filter = filter
    self.validateOnly = validateOnly
  }

  public init() {}
}

public struct ReprioritizeQueueRequest: WireMessage {
  /// The name of the queue.
  public var queue: String = ""
  /// A filter expression, as for ListExecutions. An empty filter selects all waiting executions.
  public var filter: String = ""
  /// The new priority, from 1 (highest) to 9 (lowest). Required.
  public var priority: UInt32 = 0
  /// If true, the request is checked but nothing is changed.
  public var validateOnly: Bool = false

  public init(queue: String = "", filter: String = "", priority: UInt32 = 0, validateOnly: Bool = false) {
    self.queue = queue
    self.filter = filter
    self.priority = priority
    self.validateOnly = validateOnly
  }

  public init() {}
}

/// A named number of units that the running executions of any jobs share, such as database connections.
public struct Pool: WireMessage {
  /// The name of the pool. Required.
  public var name: String = ""
  /// Output only. The unique ID of the pool.
  public var id: String = ""
  /// Output only. The version of the pool, which increases with each change.
  public var version: UInt64 = 0
  /// A description of the pool.
  public var description: String = ""
  /// The total number of units, from 1 to 1,000,000. Required.
  public var units: UInt32 = 0
  /// Output only. When the pool was created.
  public var createTime: Instant?
  /// Output only. When the pool was last changed.
  public var updateTime: Instant?
  /// Labels for finding the pool in lists.
  public var labels: [Label] = []
  /// Output only. The principal that created the pool.
  public var creator: String = ""
  /// Output only. The number of units that running attempts hold. Only GetPool and ListPools set this
  /// field and those after it.
  public var unitsInUse: UInt32 = 0
  /// Output only. The number of free units that are reserved for the next claim in line.
  public var unitsReserved: UInt32 = 0
  /// Output only. The IDs of the first 100 executions that hold units.
  public var holders: [String] = []
  /// Output only. The number of executions that wait for units.
  public var waiting: UInt64 = 0

  public init(name: String = "", id: String = "", version: UInt64 = 0, description: String = "", units: UInt32 = 0, createTime: Instant? = nil, updateTime: Instant? = nil, labels: [Label] = [], creator: String = "", unitsInUse: UInt32 = 0, unitsReserved: UInt32 = 0, holders: [String] = [], waiting: UInt64 = 0) {
    self.name = name
    self.id = id
    self.version = version
    self.description = description
    self.units = units
    self.createTime = createTime
    self.updateTime = updateTime
    self.labels = labels
    self.creator = creator
    self.unitsInUse = unitsInUse
    self.unitsReserved = unitsReserved
    self.holders = holders
    self.waiting = waiting
  }

  public init() {}
}

public struct CreatePoolRequest: WireMessage {
  /// The pool to create.
  public var pool: Pool?
  /// If true, the request is checked but nothing is changed.
  public var validateOnly: Bool = false

  public init(pool: Pool? = nil, validateOnly: Bool = false) {
    self.pool = pool
    self.validateOnly = validateOnly
  }

  public init() {}
}

public struct GetPoolRequest: WireMessage {
  /// The name or ID of the pool.
  public var pool: String = ""

  public init(pool: String = "") {
    self.pool = pool
  }

  public init() {}
}

public struct ListPoolsRequest: WireMessage {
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

public struct ListPoolsResponse: WireMessage {
  /// The pools in this page.
  public var pools: [Pool] = []
  /// The token for the next page. It is empty on the last page.
  public var nextPageToken: String = ""

  public init(pools: [Pool] = [], nextPageToken: String = "") {
    self.pools = pools
    self.nextPageToken = nextPageToken
  }

  public init() {}
}

public struct UpdatePoolRequest: WireMessage {
  /// The new definition. Its `name` identifies the pool.
  public var pool: Pool?
  /// The fields to update. An empty mask replaces the whole resource.
  public var updateMask: [String] = []
  /// If set, the call fails with ABORTED (`VERSION_MISMATCH`) unless the resource has this version.
  public var expectedVersion: UInt64 = 0
  /// If true, the request is checked but nothing is changed.
  public var validateOnly: Bool = false

  public init(pool: Pool? = nil, updateMask: [String] = [], expectedVersion: UInt64 = 0, validateOnly: Bool = false) {
    self.pool = pool
    self.updateMask = updateMask
    self.expectedVersion = expectedVersion
    self.validateOnly = validateOnly
  }

  public init() {}
}

public struct DeletePoolRequest: WireMessage {
  /// The name or ID of the pool.
  public var pool: String = ""
  /// If set, the call fails with ABORTED (`VERSION_MISMATCH`) unless the resource has this version.
  public var expectedVersion: UInt64 = 0
  /// If true, the request is checked but nothing is changed.
  public var validateOnly: Bool = false

  public init(pool: String = "", expectedVersion: UInt64 = 0, validateOnly: Bool = false) {
    self.pool = pool
    self.expectedVersion = expectedVersion
    self.validateOnly = validateOnly
  }

  public init() {}
}

/// A hold that a handler has set, which prevents related executions from starting.
public struct HoldRecord: WireMessage {
  /// The unique ID of the hold.
  public var id: String = ""
  /// Which executions are held.
  public var scope: Hold.Scope = .unspecified
  /// The name of the key, job, queue or pool that is held.
  public var name: String = ""
  /// The ID of the execution whose handler set the hold.
  public var execution: String = ""
  /// The job of that execution.
  public var job: String = ""
  /// The queue of that execution.
  public var queue: String = ""
  /// When the hold began.
  public var startTime: Instant?
  /// When the hold ends.
  public var untilTime: Instant?

  public init(id: String = "", scope: Hold.Scope = .unspecified, name: String = "", execution: String = "", job: String = "", queue: String = "", startTime: Instant? = nil, untilTime: Instant? = nil) {
    self.id = id
    self.scope = scope
    self.name = name
    self.execution = execution
    self.job = job
    self.queue = queue
    self.startTime = startTime
    self.untilTime = untilTime
  }

  public init() {}
}

public struct ListHoldsRequest: WireMessage {
  /// The maximum number of results in the page, at most 1,000. The default is 50.
  public var pageSize: UInt32 = 0
  /// The `next_page_token` of the previous page. Leave it empty for the first page.
  public var pageToken: String = ""
  /// A filter expression over `scope`, `name`, `job` and `queue`.
  public var filter: String = ""

  public init(pageSize: UInt32 = 0, pageToken: String = "", filter: String = "") {
    self.pageSize = pageSize
    self.pageToken = pageToken
    self.filter = filter
  }

  public init() {}
}

public struct ListHoldsResponse: WireMessage {
  /// The holds in this page.
  public var holds: [HoldRecord] = []
  /// The token for the next page. It is empty on the last page.
  public var nextPageToken: String = ""

  public init(holds: [HoldRecord] = [], nextPageToken: String = "") {
    self.holds = holds
    self.nextPageToken = nextPageToken
  }

  public init() {}
}

public struct ReleaseHoldRequest: WireMessage {
  /// The ID of the hold.
  public var hold: String = ""

  public init(hold: String = "") {
    self.hold = hold
  }

  public init() {}
}

public struct FreezeRequest: WireMessage {
  /// What a freeze stops.
  public enum Scope: WireEnum {
    case unspecified
    /// Scheduled runs are skipped.
    case schedules
    /// Executions wait instead of starting.
    case queues
    /// For the jobs of modules, scheduled runs are skipped and executions wait.
    case modules
    /// Scheduled runs are skipped and executions wait. This is the default.
    case everything
    /// A value that this build does not know. It is preserved when encoding.
    case unrecognized(Int32)

    public init(rawValue: Int32) {
      switch rawValue {
      case 0: self = .unspecified
      case 1: self = .schedules
      case 2: self = .queues
      case 3: self = .modules
      case 4: self = .everything
      default: self = .unrecognized(rawValue)
      }
    }

    public var rawValue: Int32 {
      switch self {
      case .unspecified: 0
      case .schedules: 1
      case .queues: 2
      case .modules: 3
      case .everything: 4
      case .unrecognized(let value): value
      }
    }

    public var protoName: String? {
      switch self {
      case .unspecified: "SCOPE_UNSPECIFIED"
      case .schedules: "SCHEDULES"
      case .queues: "QUEUES"
      case .modules: "MODULES"
      case .everything: "EVERYTHING"
      case .unrecognized: nil
      }
    }

    public static let allCases: [Self] = [.unspecified, .schedules, .queues, .modules, .everything]
  }

  /// What the freeze stops. The default is EVERYTHING.
  public var scope: FreezeRequest.Scope = .unspecified
  /// A filter expression that selects the schedules, queues or modules of the scope, or the jobs if the
  /// scope is EVERYTHING. An empty filter selects all of them.
  public var filter: String = ""
  /// The reason for the freeze, at most 1,024 bytes.
  public var note: String = ""
  /// When the freeze ends automatically, at most 366 days from now. If it is absent, the freeze lasts
  /// until Unfreeze.
  public var untilTime: Instant?
  /// If true, the request is checked but nothing is changed.
  public var validateOnly: Bool = false
  /// If true, the freeze is meant to last, so the watchdog does not report it as forgotten.
  /// It cannot be combined with `until_time`.
  public var permanent: Bool = false

  public init(scope: FreezeRequest.Scope = .unspecified, filter: String = "", note: String = "", untilTime: Instant? = nil, validateOnly: Bool = false, permanent: Bool = false) {
    self.scope = scope
    self.filter = filter
    self.note = note
    self.untilTime = untilTime
    self.validateOnly = validateOnly
    self.permanent = permanent
  }

  public init() {}
}

/// A current or past freeze. ListSkips returns the runs that it skipped, as ranges with the freeze's ID.
public struct FreezeRecord: WireMessage {
  /// The unique ID of the freeze.
  public var id: String = ""
  /// What the freeze stops.
  public var scope: FreezeRequest.Scope = .unspecified
  /// The filter expression that selects what is frozen.
  public var filter: String = ""
  /// Who started the freeze, when, why and until when.
  public var pause: Pause?
  /// When the freeze ended. It is absent while the freeze is in effect.
  public var endTime: Instant?
  /// The principal that ended the freeze. It is empty if the freeze ended automatically.
  public var endedBy: String = ""
  /// The number of scheduled runs that the freeze skipped.
  public var leftOut: UInt64 = 0
  /// The number of schedules, and of queues or jobs, that the freeze matched when it began.
  public var touches: UInt64 = 0
  /// The number of skipped runs that `UnfreezeRequest.make_up` has started or buffered so far.
  public var madeUp: UInt64 = 0

  public init(id: String = "", scope: FreezeRequest.Scope = .unspecified, filter: String = "", pause: Pause? = nil, endTime: Instant? = nil, endedBy: String = "", leftOut: UInt64 = 0, touches: UInt64 = 0, madeUp: UInt64 = 0) {
    self.id = id
    self.scope = scope
    self.filter = filter
    self.pause = pause
    self.endTime = endTime
    self.endedBy = endedBy
    self.leftOut = leftOut
    self.touches = touches
    self.madeUp = madeUp
  }

  public init() {}
}

public struct UnfreezeRequest: WireMessage {
  /// The ID of the freeze.
  public var freeze: String = ""
  /// If true, each schedule starts the runs that the freeze skipped, according to its `catch_up` policy.
  /// This also works for a freeze that has already ended.
  public var makeUp: Bool = false

  public init(freeze: String = "", makeUp: Bool = false) {
    self.freeze = freeze
    self.makeUp = makeUp
  }

  public init() {}
}

public struct ListFreezesRequest: WireMessage {
  /// The maximum number of results in the page, at most 1,000. The default is 50.
  public var pageSize: UInt32 = 0
  /// The `next_page_token` of the previous page. Leave it empty for the first page.
  public var pageToken: String = ""
  /// If true, the last 100 freezes that have ended are included.
  public var includeEnded: Bool = false

  public init(pageSize: UInt32 = 0, pageToken: String = "", includeEnded: Bool = false) {
    self.pageSize = pageSize
    self.pageToken = pageToken
    self.includeEnded = includeEnded
  }

  public init() {}
}

public struct ListFreezesResponse: WireMessage {
  /// The freezes in this page.
  public var freezes: [FreezeRecord] = []
  /// The token for the next page. It is empty on the last page.
  public var nextPageToken: String = ""

  public init(freezes: [FreezeRecord] = [], nextPageToken: String = "") {
    self.freezes = freezes
    self.nextPageToken = nextPageToken
  }

  public init() {}
}


extension Queue: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__Queue
  public static var typeName: String { "carillon.v1.Queue" }
  public static var rules: MessageRules { MessageRules(245) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__queue()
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
    self.version = unsafe c.pointee.version
    if unsafe c.pointee.description.len > 0 { self.description = try unsafe Reading.text(c.pointee.description, "description") }
    self.concurrency = unsafe c.pointee.concurrency
    if unsafe c.pointee.rate != nil {
      self.rate = try unsafe Reading.message(c.pointee.rate, "rate")
    }
    if unsafe c.pointee.pause != nil {
      self.pause = try unsafe Reading.message(c.pointee.pause, "pause")
    }
    if unsafe c.pointee.n_weights > 0 {
      self.weights = try unsafe Reading.messages(c.pointee.n_weights, c.pointee.weights, "weights")
    }
    if unsafe c.pointee.n_windows > 0 {
      self.windows = try unsafe Reading.messages(c.pointee.n_windows, c.pointee.windows, "windows")
    }
    self.depthLimit = unsafe c.pointee.depth_limit
    self.depthLimitPerKey = unsafe c.pointee.depth_limit_per_key
    self.concurrencyPerKey = unsafe c.pointee.concurrency_per_key
    if unsafe c.pointee.create_time != nil { self.createTime = try unsafe Reading.instant(c.pointee.create_time, "create_time") }
    if unsafe c.pointee.update_time != nil { self.updateTime = try unsafe Reading.instant(c.pointee.update_time, "update_time") }
    if unsafe c.pointee.n_labels > 0 {
      self.labels = try unsafe Reading.labels(c.pointee.n_labels, "labels") { place in unsafe (c.pointee.labels[place]?.pointee.key, c.pointee.labels[place]?.pointee.value) }
    }
    self.pending = unsafe c.pointee.pending
    self.running = unsafe c.pointee.running
    self.delayed = unsafe c.pointee.delayed
    self.blocked = unsafe c.pointee.blocked
    if unsafe c.pointee.n_depths > 0 {
      self.depths = try unsafe Reading.messages(c.pointee.n_depths, c.pointee.depths, "depths")
    }
    if unsafe c.pointee.oldest_pending_time != nil { self.oldestPendingTime = try unsafe Reading.instant(c.pointee.oldest_pending_time, "oldest_pending_time") }
    self.workers = unsafe c.pointee.workers
    if unsafe c.pointee.next_window != nil {
      self.nextWindow = try unsafe Reading.message(c.pointee.next_window, "next_window")
    }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__queue__init(c)
    if !name.isEmpty {
      unsafe c.pointee.name = Writing.bytes(name)
    }
    unsafe c.pointee.version = version
    if !description.isEmpty {
      unsafe c.pointee.description = Writing.bytes(description)
    }
    unsafe c.pointee.concurrency = concurrency
    if let rate {
      unsafe c.pointee.rate = Writing.message(rate)
    }
    if let pause {
      unsafe c.pointee.pause = Writing.message(pause)
    }
    if !weights.isEmpty {
      unsafe c.pointee.n_weights = weights.count
      unsafe c.pointee.weights = Writing.messages(weights)
    }
    if !windows.isEmpty {
      unsafe c.pointee.n_windows = windows.count
      unsafe c.pointee.windows = Writing.messages(windows)
    }
    unsafe c.pointee.depth_limit = depthLimit
    unsafe c.pointee.depth_limit_per_key = depthLimitPerKey
    unsafe c.pointee.concurrency_per_key = concurrencyPerKey
    if let createTime {
      unsafe c.pointee.create_time = Writing.instant(createTime)
    }
    if let updateTime {
      unsafe c.pointee.update_time = Writing.instant(updateTime)
    }
    if !labels.isEmpty {
      unsafe c.pointee.n_labels = labels.count
      unsafe c.pointee.labels = Writing.labels(labels, Carillon__V1__Queue__LabelsEntry.self) { entry, key, value in
        unsafe carillon__v1__queue__labels_entry__init(entry)
        unsafe entry.pointee.key = key
        unsafe entry.pointee.value = value
      }
    }
    unsafe c.pointee.pending = pending
    unsafe c.pointee.running = running
    unsafe c.pointee.delayed = delayed
    unsafe c.pointee.blocked = blocked
    if !depths.isEmpty {
      unsafe c.pointee.n_depths = depths.count
      unsafe c.pointee.depths = Writing.messages(depths)
    }
    if let oldestPendingTime {
      unsafe c.pointee.oldest_pending_time = Writing.instant(oldestPendingTime)
    }
    unsafe c.pointee.workers = workers
    if let nextWindow {
      unsafe c.pointee.next_window = Writing.message(nextWindow)
    }
  }
}

extension Queue.FairnessWeight: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__Queue__FairnessWeight
  public static var typeName: String { "carillon.v1.Queue.FairnessWeight" }
  public static var rules: MessageRules { MessageRules(246) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__queue__fairness_weight()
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
    if unsafe c.pointee.key.len > 0 { self.key = try unsafe Reading.text(c.pointee.key, "key") }
    self.weight = unsafe c.pointee.weight
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__queue__fairness_weight__init(c)
    if !key.isEmpty {
      unsafe c.pointee.key = Writing.bytes(key)
    }
    unsafe c.pointee.weight = weight
  }
}

extension Queue.Depth: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__Queue__Depth
  public static var typeName: String { "carillon.v1.Queue.Depth" }
  public static var rules: MessageRules { MessageRules(247) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__queue__depth()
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
    if unsafe c.pointee.reason.len > 0 { self.reason = try unsafe Reading.text(c.pointee.reason, "reason") }
    self.count = unsafe c.pointee.count
    if unsafe c.pointee.oldest_time != nil { self.oldestTime = try unsafe Reading.instant(c.pointee.oldest_time, "oldest_time") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__queue__depth__init(c)
    if !reason.isEmpty {
      unsafe c.pointee.reason = Writing.bytes(reason)
    }
    unsafe c.pointee.count = count
    if let oldestTime {
      unsafe c.pointee.oldest_time = Writing.instant(oldestTime)
    }
  }
}

extension GetQueueRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__GetQueueRequest
  public static var typeName: String { "carillon.v1.GetQueueRequest" }
  public static var rules: MessageRules { MessageRules(248) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__get_queue_request()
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
    if unsafe c.pointee.queue.len > 0 { self.queue = try unsafe Reading.text(c.pointee.queue, "queue") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__get_queue_request__init(c)
    if !queue.isEmpty {
      unsafe c.pointee.queue = Writing.bytes(queue)
    }
  }
}

extension ListQueuesRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ListQueuesRequest
  public static var typeName: String { "carillon.v1.ListQueuesRequest" }
  public static var rules: MessageRules { MessageRules(249) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__list_queues_request()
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
    unsafe carillon__v1__list_queues_request__init(c)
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

extension ListQueuesResponse: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ListQueuesResponse
  public static var typeName: String { "carillon.v1.ListQueuesResponse" }
  public static var rules: MessageRules { MessageRules(250) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__list_queues_response()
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
    if unsafe c.pointee.n_queues > 0 {
      self.queues = try unsafe Reading.messages(c.pointee.n_queues, c.pointee.queues, "queues")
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
    unsafe carillon__v1__list_queues_response__init(c)
    if !queues.isEmpty {
      unsafe c.pointee.n_queues = queues.count
      unsafe c.pointee.queues = Writing.messages(queues)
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

extension UpdateQueueRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__UpdateQueueRequest
  public static var typeName: String { "carillon.v1.UpdateQueueRequest" }
  public static var rules: MessageRules { MessageRules(251) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__update_queue_request()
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
    if unsafe c.pointee.queue != nil {
      self.queue = try unsafe Reading.message(c.pointee.queue, "queue")
    }
    if unsafe c.pointee.update_mask != nil { self.updateMask = try unsafe Reading.mask(c.pointee.update_mask, "update_mask") }
    self.expectedVersion = unsafe c.pointee.expected_version
    self.validateOnly = unsafe c.pointee.validate_only != 0
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__update_queue_request__init(c)
    if let queue {
      unsafe c.pointee.queue = Writing.message(queue)
    }
    if !updateMask.isEmpty {
      unsafe c.pointee.update_mask = Writing.mask(updateMask)
    }
    unsafe c.pointee.expected_version = expectedVersion
    unsafe c.pointee.validate_only = validateOnly ? 1 : 0
  }
}

extension PauseQueueRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__PauseQueueRequest
  public static var typeName: String { "carillon.v1.PauseQueueRequest" }
  public static var rules: MessageRules { MessageRules(252) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__pause_queue_request()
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
    if unsafe c.pointee.queue.len > 0 { self.queue = try unsafe Reading.text(c.pointee.queue, "queue") }
    if unsafe c.pointee.note.len > 0 { self.note = try unsafe Reading.text(c.pointee.note, "note") }
    if unsafe c.pointee.until_time != nil { self.untilTime = try unsafe Reading.instant(c.pointee.until_time, "until_time") }
    self.permanent = unsafe c.pointee.permanent != 0
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__pause_queue_request__init(c)
    if !queue.isEmpty {
      unsafe c.pointee.queue = Writing.bytes(queue)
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

extension ResumeQueueRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ResumeQueueRequest
  public static var typeName: String { "carillon.v1.ResumeQueueRequest" }
  public static var rules: MessageRules { MessageRules(253) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__resume_queue_request()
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
    if unsafe c.pointee.queue.len > 0 { self.queue = try unsafe Reading.text(c.pointee.queue, "queue") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__resume_queue_request__init(c)
    if !queue.isEmpty {
      unsafe c.pointee.queue = Writing.bytes(queue)
    }
  }
}

extension PurgeQueueRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__PurgeQueueRequest
  public static var typeName: String { "carillon.v1.PurgeQueueRequest" }
  public static var rules: MessageRules { MessageRules(254) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__purge_queue_request()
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
    if unsafe c.pointee.queue.len > 0 { self.queue = try unsafe Reading.text(c.pointee.queue, "queue") }
    if unsafe c.pointee.filter.len > 0 { self.filter = try unsafe Reading.text(c.pointee.filter, "filter") }
    self.validateOnly = unsafe c.pointee.validate_only != 0
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__purge_queue_request__init(c)
    if !queue.isEmpty {
      unsafe c.pointee.queue = Writing.bytes(queue)
    }
    if !filter.isEmpty {
      unsafe c.pointee.filter = Writing.bytes(filter)
    }
    unsafe c.pointee.validate_only = validateOnly ? 1 : 0
  }
}

extension ReprioritizeQueueRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ReprioritizeQueueRequest
  public static var typeName: String { "carillon.v1.ReprioritizeQueueRequest" }
  public static var rules: MessageRules { MessageRules(255) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__reprioritize_queue_request()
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
    if unsafe c.pointee.queue.len > 0 { self.queue = try unsafe Reading.text(c.pointee.queue, "queue") }
    if unsafe c.pointee.filter.len > 0 { self.filter = try unsafe Reading.text(c.pointee.filter, "filter") }
    self.priority = unsafe c.pointee.priority
    self.validateOnly = unsafe c.pointee.validate_only != 0
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__reprioritize_queue_request__init(c)
    if !queue.isEmpty {
      unsafe c.pointee.queue = Writing.bytes(queue)
    }
    if !filter.isEmpty {
      unsafe c.pointee.filter = Writing.bytes(filter)
    }
    unsafe c.pointee.priority = priority
    unsafe c.pointee.validate_only = validateOnly ? 1 : 0
  }
}

extension Pool: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__Pool
  public static var typeName: String { "carillon.v1.Pool" }
  public static var rules: MessageRules { MessageRules(256) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__pool()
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
    self.units = unsafe c.pointee.units
    if unsafe c.pointee.create_time != nil { self.createTime = try unsafe Reading.instant(c.pointee.create_time, "create_time") }
    if unsafe c.pointee.update_time != nil { self.updateTime = try unsafe Reading.instant(c.pointee.update_time, "update_time") }
    if unsafe c.pointee.n_labels > 0 {
      self.labels = try unsafe Reading.labels(c.pointee.n_labels, "labels") { place in unsafe (c.pointee.labels[place]?.pointee.key, c.pointee.labels[place]?.pointee.value) }
    }
    if unsafe c.pointee.creator.len > 0 { self.creator = try unsafe Reading.text(c.pointee.creator, "creator") }
    self.unitsInUse = unsafe c.pointee.units_in_use
    self.unitsReserved = unsafe c.pointee.units_reserved
    if unsafe c.pointee.n_holders > 0 {
      self.holders = try unsafe Reading.texts(c.pointee.n_holders, c.pointee.holders, "holders")
    }
    self.waiting = unsafe c.pointee.waiting
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__pool__init(c)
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
    unsafe c.pointee.units = units
    if let createTime {
      unsafe c.pointee.create_time = Writing.instant(createTime)
    }
    if let updateTime {
      unsafe c.pointee.update_time = Writing.instant(updateTime)
    }
    if !labels.isEmpty {
      unsafe c.pointee.n_labels = labels.count
      unsafe c.pointee.labels = Writing.labels(labels, Carillon__V1__Pool__LabelsEntry.self) { entry, key, value in
        unsafe carillon__v1__pool__labels_entry__init(entry)
        unsafe entry.pointee.key = key
        unsafe entry.pointee.value = value
      }
    }
    if !creator.isEmpty {
      unsafe c.pointee.creator = Writing.bytes(creator)
    }
    unsafe c.pointee.units_in_use = unitsInUse
    unsafe c.pointee.units_reserved = unitsReserved
    if !holders.isEmpty {
      unsafe c.pointee.n_holders = holders.count
      unsafe c.pointee.holders = Writing.all(holders)
    }
    unsafe c.pointee.waiting = waiting
  }
}

extension CreatePoolRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__CreatePoolRequest
  public static var typeName: String { "carillon.v1.CreatePoolRequest" }
  public static var rules: MessageRules { MessageRules(257) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__create_pool_request()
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
    if unsafe c.pointee.pool != nil {
      self.pool = try unsafe Reading.message(c.pointee.pool, "pool")
    }
    self.validateOnly = unsafe c.pointee.validate_only != 0
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__create_pool_request__init(c)
    if let pool {
      unsafe c.pointee.pool = Writing.message(pool)
    }
    unsafe c.pointee.validate_only = validateOnly ? 1 : 0
  }
}

extension GetPoolRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__GetPoolRequest
  public static var typeName: String { "carillon.v1.GetPoolRequest" }
  public static var rules: MessageRules { MessageRules(258) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__get_pool_request()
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
    if unsafe c.pointee.pool.len > 0 { self.pool = try unsafe Reading.text(c.pointee.pool, "pool") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__get_pool_request__init(c)
    if !pool.isEmpty {
      unsafe c.pointee.pool = Writing.bytes(pool)
    }
  }
}

extension ListPoolsRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ListPoolsRequest
  public static var typeName: String { "carillon.v1.ListPoolsRequest" }
  public static var rules: MessageRules { MessageRules(259) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__list_pools_request()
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
    unsafe carillon__v1__list_pools_request__init(c)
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

extension ListPoolsResponse: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ListPoolsResponse
  public static var typeName: String { "carillon.v1.ListPoolsResponse" }
  public static var rules: MessageRules { MessageRules(260) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__list_pools_response()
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
    if unsafe c.pointee.n_pools > 0 {
      self.pools = try unsafe Reading.messages(c.pointee.n_pools, c.pointee.pools, "pools")
    }
    if unsafe c.pointee.next_page_token.len > 0 { self.nextPageToken = try unsafe Reading.text(c.pointee.next_page_token, "next_page_token") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__list_pools_response__init(c)
    if !pools.isEmpty {
      unsafe c.pointee.n_pools = pools.count
      unsafe c.pointee.pools = Writing.messages(pools)
    }
    if !nextPageToken.isEmpty {
      unsafe c.pointee.next_page_token = Writing.bytes(nextPageToken)
    }
  }
}

extension UpdatePoolRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__UpdatePoolRequest
  public static var typeName: String { "carillon.v1.UpdatePoolRequest" }
  public static var rules: MessageRules { MessageRules(261) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__update_pool_request()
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
    if unsafe c.pointee.pool != nil {
      self.pool = try unsafe Reading.message(c.pointee.pool, "pool")
    }
    if unsafe c.pointee.update_mask != nil { self.updateMask = try unsafe Reading.mask(c.pointee.update_mask, "update_mask") }
    self.expectedVersion = unsafe c.pointee.expected_version
    self.validateOnly = unsafe c.pointee.validate_only != 0
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__update_pool_request__init(c)
    if let pool {
      unsafe c.pointee.pool = Writing.message(pool)
    }
    if !updateMask.isEmpty {
      unsafe c.pointee.update_mask = Writing.mask(updateMask)
    }
    unsafe c.pointee.expected_version = expectedVersion
    unsafe c.pointee.validate_only = validateOnly ? 1 : 0
  }
}

extension DeletePoolRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__DeletePoolRequest
  public static var typeName: String { "carillon.v1.DeletePoolRequest" }
  public static var rules: MessageRules { MessageRules(262) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__delete_pool_request()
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
    if unsafe c.pointee.pool.len > 0 { self.pool = try unsafe Reading.text(c.pointee.pool, "pool") }
    self.expectedVersion = unsafe c.pointee.expected_version
    self.validateOnly = unsafe c.pointee.validate_only != 0
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__delete_pool_request__init(c)
    if !pool.isEmpty {
      unsafe c.pointee.pool = Writing.bytes(pool)
    }
    unsafe c.pointee.expected_version = expectedVersion
    unsafe c.pointee.validate_only = validateOnly ? 1 : 0
  }
}

extension HoldRecord: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__HoldRecord
  public static var typeName: String { "carillon.v1.HoldRecord" }
  public static var rules: MessageRules { MessageRules(263) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__hold_record()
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
    self.scope = Hold.Scope(rawValue: Int32(truncatingIfNeeded: unsafe c.pointee.scope.rawValue))
    if unsafe c.pointee.name.len > 0 { self.name = try unsafe Reading.text(c.pointee.name, "name") }
    if unsafe c.pointee.execution.len > 0 { self.execution = try unsafe Reading.text(c.pointee.execution, "execution") }
    if unsafe c.pointee.job.len > 0 { self.job = try unsafe Reading.text(c.pointee.job, "job") }
    if unsafe c.pointee.queue.len > 0 { self.queue = try unsafe Reading.text(c.pointee.queue, "queue") }
    if unsafe c.pointee.start_time != nil { self.startTime = try unsafe Reading.instant(c.pointee.start_time, "start_time") }
    if unsafe c.pointee.until_time != nil { self.untilTime = try unsafe Reading.instant(c.pointee.until_time, "until_time") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__hold_record__init(c)
    if !id.isEmpty {
      unsafe c.pointee.id = Writing.bytes(id)
    }
    unsafe c.pointee.scope = .init(rawValue: .init(truncatingIfNeeded: scope.rawValue))
    if !name.isEmpty {
      unsafe c.pointee.name = Writing.bytes(name)
    }
    if !execution.isEmpty {
      unsafe c.pointee.execution = Writing.bytes(execution)
    }
    if !job.isEmpty {
      unsafe c.pointee.job = Writing.bytes(job)
    }
    if !queue.isEmpty {
      unsafe c.pointee.queue = Writing.bytes(queue)
    }
    if let startTime {
      unsafe c.pointee.start_time = Writing.instant(startTime)
    }
    if let untilTime {
      unsafe c.pointee.until_time = Writing.instant(untilTime)
    }
  }
}

extension ListHoldsRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ListHoldsRequest
  public static var typeName: String { "carillon.v1.ListHoldsRequest" }
  public static var rules: MessageRules { MessageRules(264) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__list_holds_request()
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
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__list_holds_request__init(c)
    unsafe c.pointee.page_size = pageSize
    if !pageToken.isEmpty {
      unsafe c.pointee.page_token = Writing.bytes(pageToken)
    }
    if !filter.isEmpty {
      unsafe c.pointee.filter = Writing.bytes(filter)
    }
  }
}

extension ListHoldsResponse: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ListHoldsResponse
  public static var typeName: String { "carillon.v1.ListHoldsResponse" }
  public static var rules: MessageRules { MessageRules(265) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__list_holds_response()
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
    if unsafe c.pointee.n_holds > 0 {
      self.holds = try unsafe Reading.messages(c.pointee.n_holds, c.pointee.holds, "holds")
    }
    if unsafe c.pointee.next_page_token.len > 0 { self.nextPageToken = try unsafe Reading.text(c.pointee.next_page_token, "next_page_token") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__list_holds_response__init(c)
    if !holds.isEmpty {
      unsafe c.pointee.n_holds = holds.count
      unsafe c.pointee.holds = Writing.messages(holds)
    }
    if !nextPageToken.isEmpty {
      unsafe c.pointee.next_page_token = Writing.bytes(nextPageToken)
    }
  }
}

extension ReleaseHoldRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ReleaseHoldRequest
  public static var typeName: String { "carillon.v1.ReleaseHoldRequest" }
  public static var rules: MessageRules { MessageRules(266) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__release_hold_request()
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
    if unsafe c.pointee.hold.len > 0 { self.hold = try unsafe Reading.text(c.pointee.hold, "hold") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__release_hold_request__init(c)
    if !hold.isEmpty {
      unsafe c.pointee.hold = Writing.bytes(hold)
    }
  }
}

extension FreezeRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__FreezeRequest
  public static var typeName: String { "carillon.v1.FreezeRequest" }
  public static var rules: MessageRules { MessageRules(267) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__freeze_request()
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
    self.scope = FreezeRequest.Scope(rawValue: Int32(truncatingIfNeeded: unsafe c.pointee.scope.rawValue))
    if unsafe c.pointee.filter.len > 0 { self.filter = try unsafe Reading.text(c.pointee.filter, "filter") }
    if unsafe c.pointee.note.len > 0 { self.note = try unsafe Reading.text(c.pointee.note, "note") }
    if unsafe c.pointee.until_time != nil { self.untilTime = try unsafe Reading.instant(c.pointee.until_time, "until_time") }
    self.validateOnly = unsafe c.pointee.validate_only != 0
    self.permanent = unsafe c.pointee.permanent != 0
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__freeze_request__init(c)
    unsafe c.pointee.scope = .init(rawValue: .init(truncatingIfNeeded: scope.rawValue))
    if !filter.isEmpty {
      unsafe c.pointee.filter = Writing.bytes(filter)
    }
    if !note.isEmpty {
      unsafe c.pointee.note = Writing.bytes(note)
    }
    if let untilTime {
      unsafe c.pointee.until_time = Writing.instant(untilTime)
    }
    unsafe c.pointee.validate_only = validateOnly ? 1 : 0
    unsafe c.pointee.permanent = permanent ? 1 : 0
  }
}

extension FreezeRecord: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__FreezeRecord
  public static var typeName: String { "carillon.v1.FreezeRecord" }
  public static var rules: MessageRules { MessageRules(268) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__freeze_record()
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
    self.scope = FreezeRequest.Scope(rawValue: Int32(truncatingIfNeeded: unsafe c.pointee.scope.rawValue))
    if unsafe c.pointee.filter.len > 0 { self.filter = try unsafe Reading.text(c.pointee.filter, "filter") }
    if unsafe c.pointee.pause != nil {
      self.pause = try unsafe Reading.message(c.pointee.pause, "pause")
    }
    if unsafe c.pointee.end_time != nil { self.endTime = try unsafe Reading.instant(c.pointee.end_time, "end_time") }
    if unsafe c.pointee.ended_by.len > 0 { self.endedBy = try unsafe Reading.text(c.pointee.ended_by, "ended_by") }
    self.leftOut = unsafe c.pointee.left_out
    self.touches = unsafe c.pointee.touches
    self.madeUp = unsafe c.pointee.made_up
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__freeze_record__init(c)
    if !id.isEmpty {
      unsafe c.pointee.id = Writing.bytes(id)
    }
    unsafe c.pointee.scope = .init(rawValue: .init(truncatingIfNeeded: scope.rawValue))
    if !filter.isEmpty {
      unsafe c.pointee.filter = Writing.bytes(filter)
    }
    if let pause {
      unsafe c.pointee.pause = Writing.message(pause)
    }
    if let endTime {
      unsafe c.pointee.end_time = Writing.instant(endTime)
    }
    if !endedBy.isEmpty {
      unsafe c.pointee.ended_by = Writing.bytes(endedBy)
    }
    unsafe c.pointee.left_out = leftOut
    unsafe c.pointee.touches = touches
    unsafe c.pointee.made_up = madeUp
  }
}

extension UnfreezeRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__UnfreezeRequest
  public static var typeName: String { "carillon.v1.UnfreezeRequest" }
  public static var rules: MessageRules { MessageRules(269) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__unfreeze_request()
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
    if unsafe c.pointee.freeze.len > 0 { self.freeze = try unsafe Reading.text(c.pointee.freeze, "freeze") }
    self.makeUp = unsafe c.pointee.make_up != 0
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__unfreeze_request__init(c)
    if !freeze.isEmpty {
      unsafe c.pointee.freeze = Writing.bytes(freeze)
    }
    unsafe c.pointee.make_up = makeUp ? 1 : 0
  }
}

extension ListFreezesRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ListFreezesRequest
  public static var typeName: String { "carillon.v1.ListFreezesRequest" }
  public static var rules: MessageRules { MessageRules(270) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__list_freezes_request()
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
    self.includeEnded = unsafe c.pointee.include_ended != 0
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__list_freezes_request__init(c)
    unsafe c.pointee.page_size = pageSize
    if !pageToken.isEmpty {
      unsafe c.pointee.page_token = Writing.bytes(pageToken)
    }
    unsafe c.pointee.include_ended = includeEnded ? 1 : 0
  }
}

extension ListFreezesResponse: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ListFreezesResponse
  public static var typeName: String { "carillon.v1.ListFreezesResponse" }
  public static var rules: MessageRules { MessageRules(271) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__list_freezes_response()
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
    if unsafe c.pointee.n_freezes > 0 {
      self.freezes = try unsafe Reading.messages(c.pointee.n_freezes, c.pointee.freezes, "freezes")
    }
    if unsafe c.pointee.next_page_token.len > 0 { self.nextPageToken = try unsafe Reading.text(c.pointee.next_page_token, "next_page_token") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__list_freezes_response__init(c)
    if !freezes.isEmpty {
      unsafe c.pointee.n_freezes = freezes.count
      unsafe c.pointee.freezes = Writing.messages(freezes)
    }
    if !nextPageToken.isEmpty {
      unsafe c.pointee.next_page_token = Writing.bytes(nextPageToken)
    }
  }
}
