// Made by tools/generate from proto/carillon/v1/events.proto; do not edit.
// swift-format-ignore-file
internal import CWireMessages
internal import CProtobufC
public import Units

/// A named record that a client, a handler or Carillon itself has published.
public struct Event: WireMessage {
  /// The unique ID of the event. Order events by `offset`, not by ID.
  public var id: String = ""
  /// The event's position in the cluster's event log. Offsets are consecutive and start at 1, except
  /// that a restore leaves one gap.
  public var offset: UInt64 = 0
  /// The name of the event, such as `vm.created`.
  public var name: String = ""
  /// The event's data.
  public var payload: Bytes = []
  /// The media type of `payload`. If it is empty, the payload is JSON.
  public var contentType: String = ""
  /// The system that the event comes from. System events have the source `carillon`.
  public var source: String = ""
  /// The entity that the event is about. Ordering and coalescing use this key.
  public var key: String = ""
  /// When the event was published.
  public var time: Instant?
  /// The ID of the event or execution that caused this event.
  public var causation: String = ""
  /// The ID of the event or execution at the root of the chain of causes.
  public var correlation: String = ""
  /// Whether this is a system event, which Carillon itself has published.
  public var system: Bool = false
  /// Whether this delivery is part of a replay.
  public var replayed: Bool = false
  /// The principal that published the event.
  public var creator: String = ""
  /// Additional metadata, which filters can match.
  public var headers: [Label] = []
  /// The IDs of the executions that listeners created for the event.
  public var executions: [String] = []
  /// The trace that the event belongs to.
  public var trace: TraceContext?
  /// Currently always empty.
  public var redacted: [String] = []
  /// The time at which a delayed event is published. Until then, `offset` is 0 and `time` is when the
  /// event was accepted.
  public var notBeforeTime: Instant?

  public init(id: String = "", offset: UInt64 = 0, name: String = "", payload: Bytes = [], contentType: String = "", source: String = "", key: String = "", time: Instant? = nil, causation: String = "", correlation: String = "", system: Bool = false, replayed: Bool = false, creator: String = "", headers: [Label] = [], executions: [String] = [], trace: TraceContext? = nil, redacted: [String] = [], notBeforeTime: Instant? = nil) {
    self.id = id
    self.offset = offset
    self.name = name
    self.payload = payload
    self.contentType = contentType
    self.source = source
    self.key = key
    self.time = time
    self.causation = causation
    self.correlation = correlation
    self.system = system
    self.replayed = replayed
    self.creator = creator
    self.headers = headers
    self.executions = executions
    self.trace = trace
    self.redacted = redacted
    self.notBeforeTime = notBeforeTime
  }

  public init() {}
}

public struct PublishEventsRequest: WireMessage {
  /// The events to publish, from 1 to 1,000.
  public var events: [EventDraft] = []
  /// If true, the request is checked but nothing is changed.
  public var validateOnly: Bool = false

  public init(events: [EventDraft] = [], validateOnly: Bool = false) {
    self.events = events
    self.validateOnly = validateOnly
  }

  public init() {}
}

public struct PublishEventsResponse: WireMessage {
  /// The result for one event.
  public struct Item: WireMessage {
    /// The ID of the event.
    public var id: String = ""
    /// The offset of the event. It is 0 for a delayed event that has not been published yet.
    public var offset: UInt64 = 0
    /// The IDs of the executions that listeners created for the event.
    public var executions: [String] = []
    /// Whether the hook recognized the call as a duplicate. The item then describes the event of the
    /// first call.
    public var duplicate: Bool = false

    public init(id: String = "", offset: UInt64 = 0, executions: [String] = [], duplicate: Bool = false) {
      self.id = id
      self.offset = offset
      self.executions = executions
      self.duplicate = duplicate
    }

    public init() {}
  }

  /// The result for each event, in the same order.
  public var items: [PublishEventsResponse.Item] = []
  /// A hook's answer to Slack's URL verification, which publishes no event.
  public var challenge: String = ""

  public init(items: [PublishEventsResponse.Item] = [], challenge: String = "") {
    self.items = items
    self.challenge = challenge
  }

  public init() {}
}

public struct GetEventRequest: WireMessage {
  /// The ID of the event, or `#` followed by its offset.
  public var event: String = ""

  public init(event: String = "") {
    self.event = event
  }

  public init() {}
}

public struct CancelEventRequest: WireMessage {
  /// The ID of the delayed event.
  public var event: String = ""

  public init(event: String = "") {
    self.event = event
  }

  public init() {}
}

/// Selects events. An event must match every field that is set.
public struct EventFilter: WireMessage {
  /// Event names or patterns, of which any one must match. In a pattern, `*` matches one part of a name
  /// (`vm.*`), and a final `**` matches one or more parts (`vm.**`). An empty list matches all names.
  public var names: [String] = []
  /// Matches only events from this source.
  public var source: String = ""
  /// Matches only events with this key.
  public var key: String = ""
  /// A filter expression over the event and its payload, such as `payload.size > 10`.
  public var predicate: String = ""
  /// If true, system events are included.
  public var includeSystem: Bool = false

  public init(names: [String] = [], source: String = "", key: String = "", predicate: String = "", includeSystem: Bool = false) {
    self.names = names
    self.source = source
    self.key = key
    self.predicate = predicate
    self.includeSystem = includeSystem
  }

  public init() {}
}

public struct ListEventsRequest: WireMessage {
  /// The maximum number of results in the page, at most 1,000. The default is 50.
  public var pageSize: UInt32 = 0
  /// The `next_page_token` of the previous page. Leave it empty for the first page.
  public var pageToken: String = ""
  /// A filter expression in the style of AIP-160. An empty filter matches everything.
  public var filter: String = ""
  /// The sort order: `create_time desc` (the default) or `create_time asc`.
  public var orderBy: String = ""
  /// Lists only the events that match this name or pattern.
  public var name: String = ""
  /// If true, the response omits the payloads.
  public var omitPayloads: Bool = false
  /// Lists only the events from this source.
  public var source: String = ""
  /// If true, the call lists the delayed events that have not been published yet, instead of the
  /// published events.
  public var delayed: Bool = false

  public init(pageSize: UInt32 = 0, pageToken: String = "", filter: String = "", orderBy: String = "", name: String = "", omitPayloads: Bool = false, source: String = "", delayed: Bool = false) {
    self.pageSize = pageSize
    self.pageToken = pageToken
    self.filter = filter
    self.orderBy = orderBy
    self.name = name
    self.omitPayloads = omitPayloads
    self.source = source
    self.delayed = delayed
  }

  public init() {}
}

public struct ListEventsResponse: WireMessage {
  /// The events in this page.
  public var events: [Event] = []
  /// The token for the next page. It is empty on the last page.
  public var nextPageToken: String = ""
  /// Currently always empty.
  public var counts: [Count] = []
  /// Set if the search stopped before it had filled the page.
  public var note: ListNote?
  /// The offset of the oldest event that is still stored.
  public var firstOffset: UInt64 = 0
  /// The offset of the newest event.
  public var lastOffset: UInt64 = 0
  /// The number of delayed events in the cluster that have not been published yet.
  public var delayedCount: UInt64 = 0

  public init(events: [Event] = [], nextPageToken: String = "", counts: [Count] = [], note: ListNote? = nil, firstOffset: UInt64 = 0, lastOffset: UInt64 = 0, delayedCount: UInt64 = 0) {
    self.events = events
    self.nextPageToken = nextPageToken
    self.counts = counts
    self.note = note
    self.firstOffset = firstOffset
    self.lastOffset = lastOffset
    self.delayedCount = delayedCount
  }

  public init() {}
}

public struct SubscribeRequest: WireMessage {
  public enum Start: Hashable, Sendable {
    /// The offset of the first event to send. 0 means the oldest stored event. If neither this field nor
    /// `start_time` is set, only new events are sent.
    case offset(UInt64)
    /// Starts with the first event that was published at or after this time.
    case startTime(Instant)
  }

  /// Where the stream starts. By default, only new events are sent.
  public var start: Start?
  /// The events to send.
  public var filter: EventFilter?
  /// If true, the stream ends with the event that was the newest when the call arrived.
  public var historyOnly: Bool = false
  /// If true, the stream sends a mark after about every thousand offsets without a match, so that a
  /// client can resume from there.
  public var progressMarks: Bool = false

  public init(start: Start? = nil, filter: EventFilter? = nil, historyOnly: Bool = false, progressMarks: Bool = false) {
    self.start = start
    self.filter = filter
    self.historyOnly = historyOnly
    self.progressMarks = progressMarks
  }

  public init() {}
}

public struct SubscribeResponse: WireMessage {
  public enum Item: Hashable, Sendable {
    /// A matching event.
    indirect case event(Event)
    /// A range of events that can no longer be read.
    case gap(SubscribeResponse.Gap)
    /// The stream's current position.
    case mark(SubscribeResponse.Mark)
  }

  /// A range of offsets that cannot be read, because retention deleted the events or a restore skipped
  /// the offsets.
  public struct Gap: WireMessage {
    /// The first offset of the range.
    public var firstOffset: UInt64 = 0
    /// The last offset of the range.
    public var lastOffset: UInt64 = 0
    /// Whether retention or a restore caused the gap.
    public var reason: String = ""
    /// For a consumer, the number of its events that were in the range. For a subscription, the number
    /// of missing offsets, if only a part of the range is missing.
    public var count: UInt64 = 0

    public init(firstOffset: UInt64 = 0, lastOffset: UInt64 = 0, reason: String = "", count: UInt64 = 0) {
      self.firstOffset = firstOffset
      self.lastOffset = lastOffset
      self.reason = reason
      self.count = count
    }

    public init() {}
  }

  /// The position that a stream has reached.
  public struct Mark: WireMessage {
    /// All events up to and including this offset have been examined.
    public var offset: UInt64 = 0
    /// Whether the stored events have all been sent, so that only new events follow.
    public var live: Bool = false

    public init(offset: UInt64 = 0, live: Bool = false) {
      self.offset = offset
      self.live = live
    }

    public init() {}
  }

  public var item: Item?

  public init(item: Item? = nil) {
    self.item = item
  }

  public init() {}
}

public struct TraceEventRequest: WireMessage {
  /// The ID of an event or an execution.
  public var id: String = ""
  /// The maximum number of levels to return. 0 means all levels.
  public var depth: UInt32 = 0
  /// The maximum number of nodes to return, at most 1,000. The default is 200.
  public var limit: UInt32 = 0

  public init(id: String = "", depth: UInt32 = 0, limit: UInt32 = 0) {
    self.id = id
    self.depth = depth
    self.limit = limit
  }

  public init() {}
}

public struct TraceEventResponse: WireMessage {
  /// One node in the tree of causes.
  public struct Node: WireMessage {
    public enum Kind: Hashable, Sendable {
      /// Set if the node is an event.
      case event(TraceEventResponse.TracedEvent)
      /// Set if the node is an execution.
      case execution(TraceEventResponse.TracedExecution)
      /// Set if the node is a listener that was not started. It names the listener and the reason.
      case stopped(String)
    }

    /// The ID of the event or execution.
    public var id: String = ""
    /// The ID of the node that caused this one.
    public var parent: String = ""
    /// The level of the node below the root.
    public var depth: UInt32 = 0
    public var kind: Kind?

    public init(id: String = "", parent: String = "", depth: UInt32 = 0, kind: Kind? = nil) {
      self.id = id
      self.parent = parent
      self.depth = depth
      self.kind = kind
    }

    public init() {}
  }

  /// A summary of an event. The fields are those of `Event`.
  public struct TracedEvent: WireMessage {
    public var name: String = ""
    public var offset: UInt64 = 0
    public var key: String = ""
    public var time: Instant?

    public init(name: String = "", offset: UInt64 = 0, key: String = "", time: Instant? = nil) {
      self.name = name
      self.offset = offset
      self.key = key
      self.time = time
    }

    public init() {}
  }

  /// A summary of an execution.
  public struct TracedExecution: WireMessage {
    /// The name of the job.
    public var job: String = ""
    /// The name of the execution's state.
    public var state: String = ""
    /// How long the execution ran.
    public var duration: TimeSpan?
    /// The name of the schedule that created the execution, if there is one.
    public var schedule: String = ""
    /// The scheduled time.
    public var dueTime: Instant?
    /// How long after the scheduled time the execution was created.
    public var lateness: TimeSpan?
    /// The error of the last attempt.
    public var error: String = ""

    public init(job: String = "", state: String = "", duration: TimeSpan? = nil, schedule: String = "", dueTime: Instant? = nil, lateness: TimeSpan? = nil, error: String = "") {
      self.job = job
      self.state = state
      self.duration = duration
      self.schedule = schedule
      self.dueTime = dueTime
      self.lateness = lateness
      self.error = error
    }

    public init() {}
  }

  /// The nodes of the tree. The root comes first, and parents come before their children.
  public var nodes: [TraceEventResponse.Node] = []
  /// The number of nodes that were omitted because of `limit` or `depth`.
  public var more: UInt64 = 0

  public init(nodes: [TraceEventResponse.Node] = [], more: UInt64 = 0) {
    self.nodes = nodes
    self.more = more
  }

  public init() {}
}

public struct ReplayEventsRequest: WireMessage {
  public enum Into: Hashable, Sendable {
    /// The consumer that receives the events.
    case consumer(String)
    /// The job that runs for each event.
    case job(String)
  }

  /// The offset of the first event to replay. Give either offsets or `range`. A start is required.
  public var firstOffset: UInt64 = 0
  /// The offset of the last event to replay. The default is the newest event.
  public var lastOffset: UInt64 = 0
  /// The period whose events are replayed, instead of offsets. Without an end, the replay continues to
  /// the newest event.
  public var range: TimeRange?
  /// Narrows the events that the consumer or listener selects. For a job that is not a listener,
  /// `filter.names` is required.
  public var filter: EventFilter?
  /// The recipient of the events.
  public var into: Into?
  /// The maximum rate at which events are replayed.
  public var rate: RateLimit?
  /// If true, the request is checked but nothing is changed.
  public var validateOnly: Bool = false

  public init(firstOffset: UInt64 = 0, lastOffset: UInt64 = 0, range: TimeRange? = nil, filter: EventFilter? = nil, into: Into? = nil, rate: RateLimit? = nil, validateOnly: Bool = false) {
    self.firstOffset = firstOffset
    self.lastOffset = lastOffset
    self.range = range
    self.filter = filter
    self.into = into
    self.rate = rate
    self.validateOnly = validateOnly
  }

  public init() {}
}

/// The schema, owner and retention of the events that match a name or a pattern.
public struct EventType: WireMessage {
  /// An event name or a pattern, such as `vm.*`. Required.
  public var name: String = ""
  /// Output only. The unique ID of the event type.
  public var id: String = ""
  /// Output only. The version of the event type, which increases with each change.
  public var version: UInt64 = 0
  /// A description of the events.
  public var description: String = ""
  /// A JSON Schema that the payload of each new event must satisfy.
  public var schema: Bytes = []
  /// How long the events are kept. The default age is that of the setting `event_retention`.
  public var retention: Retention.Rule?
  /// The maximum total size of the events that `consumers_win` keeps, in bytes. At this size, publishing
  /// is rejected. The default is 1 GiB.
  public var hardCapBytes: UInt64 = 0
  /// If true, retention keeps an event until every consumer has acknowledged it, up to `hard_cap_bytes`.
  public var consumersWin: Bool = false
  /// Output only. The module whose manifest declares the type.
  public var module: String = ""
  /// The person or team to contact about these events. The default is the type's module or creator.
  public var owner: String = ""
  /// Output only. When the event type was created.
  public var createTime: Instant?
  /// Output only. When the event type was last changed.
  public var updateTime: Instant?
  /// Labels for finding the event type in lists.
  public var labels: [Label] = []
  /// Output only. The principal that created the event type.
  public var creator: String = ""
  /// Output only. The offset of the oldest stored event of this type.
  public var firstOffset: UInt64 = 0
  /// Output only. The number of stored events of this type.
  public var count: UInt64 = 0
  /// Output only. The total size of the stored events of this type, in bytes.
  public var bytes: UInt64 = 0
  /// Output only. Whether the type describes a system event. Its schema documents the payload.
  public var system: Bool = false
  /// Output only. The modules that declare the event, and the hooks that publish it as `module/route`.
  public var emitters: [String] = []
  /// Output only. The jobs that listen to the event.
  public var listeners: [String] = []
  /// Output only. The consumers that select the event.
  public var consumers: [String] = []
  /// Output only. Human-readable warnings about the request.
  public var warnings: [String] = []

  public init(name: String = "", id: String = "", version: UInt64 = 0, description: String = "", schema: Bytes = [], retention: Retention.Rule? = nil, hardCapBytes: UInt64 = 0, consumersWin: Bool = false, module: String = "", owner: String = "", createTime: Instant? = nil, updateTime: Instant? = nil, labels: [Label] = [], creator: String = "", firstOffset: UInt64 = 0, count: UInt64 = 0, bytes: UInt64 = 0, system: Bool = false, emitters: [String] = [], listeners: [String] = [], consumers: [String] = [], warnings: [String] = []) {
    self.name = name
    self.id = id
    self.version = version
    self.description = description
    self.schema = schema
    self.retention = retention
    self.hardCapBytes = hardCapBytes
    self.consumersWin = consumersWin
    self.module = module
    self.owner = owner
    self.createTime = createTime
    self.updateTime = updateTime
    self.labels = labels
    self.creator = creator
    self.firstOffset = firstOffset
    self.count = count
    self.bytes = bytes
    self.system = system
    self.emitters = emitters
    self.listeners = listeners
    self.consumers = consumers
    self.warnings = warnings
  }

  public init() {}
}

public struct CreateEventTypeRequest: WireMessage {
  /// The event type to create.
  public var eventType: EventType?
  /// If true, the request is checked but nothing is changed.
  public var validateOnly: Bool = false

  public init(eventType: EventType? = nil, validateOnly: Bool = false) {
    self.eventType = eventType
    self.validateOnly = validateOnly
  }

  public init() {}
}

public struct GetEventTypeRequest: WireMessage {
  /// The name of the event type.
  public var eventType: String = ""

  public init(eventType: String = "") {
    self.eventType = eventType
  }

  public init() {}
}

public struct ListEventTypesRequest: WireMessage {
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

public struct ListEventTypesResponse: WireMessage {
  /// The event types in this page.
  public var eventTypes: [EventType] = []
  /// The token for the next page. It is empty on the last page.
  public var nextPageToken: String = ""

  public init(eventTypes: [EventType] = [], nextPageToken: String = "") {
    self.eventTypes = eventTypes
    self.nextPageToken = nextPageToken
  }

  public init() {}
}

public struct UpdateEventTypeRequest: WireMessage {
  /// The new definition. Its `name` identifies the event type.
  public var eventType: EventType?
  /// The fields to update. An empty mask replaces the whole resource.
  public var updateMask: [String] = []
  /// If set, the call fails with ABORTED (`VERSION_MISMATCH`) unless the resource has this version.
  public var expectedVersion: UInt64 = 0
  /// If true, the request is checked but nothing is changed.
  public var validateOnly: Bool = false

  public init(eventType: EventType? = nil, updateMask: [String] = [], expectedVersion: UInt64 = 0, validateOnly: Bool = false) {
    self.eventType = eventType
    self.updateMask = updateMask
    self.expectedVersion = expectedVersion
    self.validateOnly = validateOnly
  }

  public init() {}
}

public struct DeleteEventTypeRequest: WireMessage {
  /// The name of the event type.
  public var eventType: String = ""
  /// If set, the call fails with ABORTED (`VERSION_MISMATCH`) unless the resource has this version.
  public var expectedVersion: UInt64 = 0
  /// If true, the request is checked but nothing is changed.
  public var validateOnly: Bool = false

  public init(eventType: String = "", expectedVersion: UInt64 = 0, validateOnly: Bool = false) {
    self.eventType = eventType
    self.expectedVersion = expectedVersion
    self.validateOnly = validateOnly
  }

  public init() {}
}


extension Event: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__Event
  public static var typeName: String { "carillon.v1.Event" }
  public static var rules: MessageRules { MessageRules(302) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__event()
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
    self.offset = unsafe c.pointee.offset
    if unsafe c.pointee.name.len > 0 { self.name = try unsafe Reading.text(c.pointee.name, "name") }
    if unsafe c.pointee.payload.len > 0 { self.payload = unsafe Reading.bytes(c.pointee.payload) }
    if unsafe c.pointee.content_type.len > 0 { self.contentType = try unsafe Reading.text(c.pointee.content_type, "content_type") }
    if unsafe c.pointee.source.len > 0 { self.source = try unsafe Reading.text(c.pointee.source, "source") }
    if unsafe c.pointee.key.len > 0 { self.key = try unsafe Reading.text(c.pointee.key, "key") }
    if unsafe c.pointee.time != nil { self.time = try unsafe Reading.instant(c.pointee.time, "time") }
    if unsafe c.pointee.causation.len > 0 { self.causation = try unsafe Reading.text(c.pointee.causation, "causation") }
    if unsafe c.pointee.correlation.len > 0 { self.correlation = try unsafe Reading.text(c.pointee.correlation, "correlation") }
    self.system = unsafe c.pointee.system != 0
    self.replayed = unsafe c.pointee.replayed != 0
    if unsafe c.pointee.creator.len > 0 { self.creator = try unsafe Reading.text(c.pointee.creator, "creator") }
    if unsafe c.pointee.n_headers > 0 {
      self.headers = try unsafe Reading.labels(c.pointee.n_headers, "headers") { place in unsafe (c.pointee.headers[place]?.pointee.key, c.pointee.headers[place]?.pointee.value) }
    }
    if unsafe c.pointee.n_executions > 0 {
      self.executions = try unsafe Reading.texts(c.pointee.n_executions, c.pointee.executions, "executions")
    }
    if unsafe c.pointee.trace != nil {
      self.trace = try unsafe Reading.message(c.pointee.trace, "trace")
    }
    if unsafe c.pointee.n_redacted > 0 {
      self.redacted = try unsafe Reading.texts(c.pointee.n_redacted, c.pointee.redacted, "redacted")
    }
    if unsafe c.pointee.not_before_time != nil { self.notBeforeTime = try unsafe Reading.instant(c.pointee.not_before_time, "not_before_time") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__event__init(c)
    if !id.isEmpty {
      unsafe c.pointee.id = Writing.bytes(id)
    }
    unsafe c.pointee.offset = offset
    if !name.isEmpty {
      unsafe c.pointee.name = Writing.bytes(name)
    }
    if !payload.isEmpty {
      unsafe c.pointee.payload = Writing.bytes(payload)
    }
    if !contentType.isEmpty {
      unsafe c.pointee.content_type = Writing.bytes(contentType)
    }
    if !source.isEmpty {
      unsafe c.pointee.source = Writing.bytes(source)
    }
    if !key.isEmpty {
      unsafe c.pointee.key = Writing.bytes(key)
    }
    if let time {
      unsafe c.pointee.time = Writing.instant(time)
    }
    if !causation.isEmpty {
      unsafe c.pointee.causation = Writing.bytes(causation)
    }
    if !correlation.isEmpty {
      unsafe c.pointee.correlation = Writing.bytes(correlation)
    }
    unsafe c.pointee.system = system ? 1 : 0
    unsafe c.pointee.replayed = replayed ? 1 : 0
    if !creator.isEmpty {
      unsafe c.pointee.creator = Writing.bytes(creator)
    }
    if !headers.isEmpty {
      unsafe c.pointee.n_headers = headers.count
      unsafe c.pointee.headers = Writing.labels(headers, Carillon__V1__Event__HeadersEntry.self) { entry, key, value in
        unsafe carillon__v1__event__headers_entry__init(entry)
        unsafe entry.pointee.key = key
        unsafe entry.pointee.value = value
      }
    }
    if !executions.isEmpty {
      unsafe c.pointee.n_executions = executions.count
      unsafe c.pointee.executions = Writing.all(executions)
    }
    if let trace {
      unsafe c.pointee.trace = Writing.message(trace)
    }
    if !redacted.isEmpty {
      unsafe c.pointee.n_redacted = redacted.count
      unsafe c.pointee.redacted = Writing.all(redacted)
    }
    if let notBeforeTime {
      unsafe c.pointee.not_before_time = Writing.instant(notBeforeTime)
    }
  }
}

extension PublishEventsRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__PublishEventsRequest
  public static var typeName: String { "carillon.v1.PublishEventsRequest" }
  public static var rules: MessageRules { MessageRules(303) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__publish_events_request()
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
    if unsafe c.pointee.n_events > 0 {
      self.events = try unsafe Reading.messages(c.pointee.n_events, c.pointee.events, "events")
    }
    self.validateOnly = unsafe c.pointee.validate_only != 0
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__publish_events_request__init(c)
    if !events.isEmpty {
      unsafe c.pointee.n_events = events.count
      unsafe c.pointee.events = Writing.messages(events)
    }
    unsafe c.pointee.validate_only = validateOnly ? 1 : 0
  }
}

extension PublishEventsResponse: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__PublishEventsResponse
  public static var typeName: String { "carillon.v1.PublishEventsResponse" }
  public static var rules: MessageRules { MessageRules(304) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__publish_events_response()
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
    if unsafe c.pointee.challenge.len > 0 { self.challenge = try unsafe Reading.text(c.pointee.challenge, "challenge") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__publish_events_response__init(c)
    if !items.isEmpty {
      unsafe c.pointee.n_items = items.count
      unsafe c.pointee.items = Writing.messages(items)
    }
    if !challenge.isEmpty {
      unsafe c.pointee.challenge = Writing.bytes(challenge)
    }
  }
}

extension PublishEventsResponse.Item: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__PublishEventsResponse__Item
  public static var typeName: String { "carillon.v1.PublishEventsResponse.Item" }
  public static var rules: MessageRules { MessageRules(305) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__publish_events_response__item()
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
    self.offset = unsafe c.pointee.offset
    if unsafe c.pointee.n_executions > 0 {
      self.executions = try unsafe Reading.texts(c.pointee.n_executions, c.pointee.executions, "executions")
    }
    self.duplicate = unsafe c.pointee.duplicate != 0
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__publish_events_response__item__init(c)
    if !id.isEmpty {
      unsafe c.pointee.id = Writing.bytes(id)
    }
    unsafe c.pointee.offset = offset
    if !executions.isEmpty {
      unsafe c.pointee.n_executions = executions.count
      unsafe c.pointee.executions = Writing.all(executions)
    }
    unsafe c.pointee.duplicate = duplicate ? 1 : 0
  }
}

extension GetEventRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__GetEventRequest
  public static var typeName: String { "carillon.v1.GetEventRequest" }
  public static var rules: MessageRules { MessageRules(306) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__get_event_request()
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
    if unsafe c.pointee.event.len > 0 { self.event = try unsafe Reading.text(c.pointee.event, "event") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__get_event_request__init(c)
    if !event.isEmpty {
      unsafe c.pointee.event = Writing.bytes(event)
    }
  }
}

extension CancelEventRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__CancelEventRequest
  public static var typeName: String { "carillon.v1.CancelEventRequest" }
  public static var rules: MessageRules { MessageRules(307) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__cancel_event_request()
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
    if unsafe c.pointee.event.len > 0 { self.event = try unsafe Reading.text(c.pointee.event, "event") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__cancel_event_request__init(c)
    if !event.isEmpty {
      unsafe c.pointee.event = Writing.bytes(event)
    }
  }
}

extension EventFilter: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__EventFilter
  public static var typeName: String { "carillon.v1.EventFilter" }
  public static var rules: MessageRules { MessageRules(308) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__event_filter()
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
    if unsafe c.pointee.n_names > 0 {
      self.names = try unsafe Reading.texts(c.pointee.n_names, c.pointee.names, "names")
    }
    if unsafe c.pointee.source.len > 0 { self.source = try unsafe Reading.text(c.pointee.source, "source") }
    if unsafe c.pointee.key.len > 0 { self.key = try unsafe Reading.text(c.pointee.key, "key") }
    if unsafe c.pointee.predicate.len > 0 { self.predicate = try unsafe Reading.text(c.pointee.predicate, "predicate") }
    self.includeSystem = unsafe c.pointee.include_system != 0
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__event_filter__init(c)
    if !names.isEmpty {
      unsafe c.pointee.n_names = names.count
      unsafe c.pointee.names = Writing.all(names)
    }
    if !source.isEmpty {
      unsafe c.pointee.source = Writing.bytes(source)
    }
    if !key.isEmpty {
      unsafe c.pointee.key = Writing.bytes(key)
    }
    if !predicate.isEmpty {
      unsafe c.pointee.predicate = Writing.bytes(predicate)
    }
    unsafe c.pointee.include_system = includeSystem ? 1 : 0
  }
}

extension ListEventsRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ListEventsRequest
  public static var typeName: String { "carillon.v1.ListEventsRequest" }
  public static var rules: MessageRules { MessageRules(309) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__list_events_request()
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
    if unsafe c.pointee.name.len > 0 { self.name = try unsafe Reading.text(c.pointee.name, "name") }
    self.omitPayloads = unsafe c.pointee.omit_payloads != 0
    if unsafe c.pointee.source.len > 0 { self.source = try unsafe Reading.text(c.pointee.source, "source") }
    self.delayed = unsafe c.pointee.delayed != 0
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__list_events_request__init(c)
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
    if !name.isEmpty {
      unsafe c.pointee.name = Writing.bytes(name)
    }
    unsafe c.pointee.omit_payloads = omitPayloads ? 1 : 0
    if !source.isEmpty {
      unsafe c.pointee.source = Writing.bytes(source)
    }
    unsafe c.pointee.delayed = delayed ? 1 : 0
  }
}

extension ListEventsResponse: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ListEventsResponse
  public static var typeName: String { "carillon.v1.ListEventsResponse" }
  public static var rules: MessageRules { MessageRules(310) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__list_events_response()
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
    if unsafe c.pointee.n_events > 0 {
      self.events = try unsafe Reading.messages(c.pointee.n_events, c.pointee.events, "events")
    }
    if unsafe c.pointee.next_page_token.len > 0 { self.nextPageToken = try unsafe Reading.text(c.pointee.next_page_token, "next_page_token") }
    if unsafe c.pointee.n_counts > 0 {
      self.counts = try unsafe Reading.messages(c.pointee.n_counts, c.pointee.counts, "counts")
    }
    if unsafe c.pointee.note != nil {
      self.note = try unsafe Reading.message(c.pointee.note, "note")
    }
    self.firstOffset = unsafe c.pointee.first_offset
    self.lastOffset = unsafe c.pointee.last_offset
    self.delayedCount = unsafe c.pointee.delayed_count
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__list_events_response__init(c)
    if !events.isEmpty {
      unsafe c.pointee.n_events = events.count
      unsafe c.pointee.events = Writing.messages(events)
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
    unsafe c.pointee.first_offset = firstOffset
    unsafe c.pointee.last_offset = lastOffset
    unsafe c.pointee.delayed_count = delayedCount
  }
}

extension SubscribeRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__SubscribeRequest
  public static var typeName: String { "carillon.v1.SubscribeRequest" }
  public static var rules: MessageRules { MessageRules(311) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__subscribe_request()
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
    switch unsafe c.pointee.start_case.rawValue {
    case 1:
      self.start = .offset(unsafe c.pointee.offset)
    case 2:
      if let value = try unsafe Reading.instant(c.pointee.start_time, "start_time") { self.start = .startTime(value) }
    default: break
    }
    if unsafe c.pointee.filter != nil {
      self.filter = try unsafe Reading.message(c.pointee.filter, "filter")
    }
    self.historyOnly = unsafe c.pointee.history_only != 0
    self.progressMarks = unsafe c.pointee.progress_marks != 0
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__subscribe_request__init(c)
    switch start {
    case .offset(let value):
      unsafe c.pointee.start_case = .init(rawValue: 1)
      unsafe c.pointee.offset = value
    case .startTime(let value):
      unsafe c.pointee.start_case = .init(rawValue: 2)
      unsafe c.pointee.start_time = Writing.instant(value)
    case nil: break
    }
    if let filter {
      unsafe c.pointee.filter = Writing.message(filter)
    }
    unsafe c.pointee.history_only = historyOnly ? 1 : 0
    unsafe c.pointee.progress_marks = progressMarks ? 1 : 0
  }
}

extension SubscribeResponse: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__SubscribeResponse
  public static var typeName: String { "carillon.v1.SubscribeResponse" }
  public static var rules: MessageRules { MessageRules(312) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__subscribe_response()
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
    switch unsafe c.pointee.item_case.rawValue {
    case 1:
      self.item = .event(try unsafe Reading.message(c.pointee.event, "event") ?? Event())
    case 2:
      self.item = .gap(try unsafe Reading.message(c.pointee.gap, "gap") ?? SubscribeResponse.Gap())
    case 3:
      self.item = .mark(try unsafe Reading.message(c.pointee.mark, "mark") ?? SubscribeResponse.Mark())
    default: break
    }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__subscribe_response__init(c)
    switch item {
    case .event(let value):
      unsafe c.pointee.item_case = .init(rawValue: 1)
      unsafe c.pointee.event = Writing.message(value)
    case .gap(let value):
      unsafe c.pointee.item_case = .init(rawValue: 2)
      unsafe c.pointee.gap = Writing.message(value)
    case .mark(let value):
      unsafe c.pointee.item_case = .init(rawValue: 3)
      unsafe c.pointee.mark = Writing.message(value)
    case nil: break
    }
  }
}

extension SubscribeResponse.Gap: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__SubscribeResponse__Gap
  public static var typeName: String { "carillon.v1.SubscribeResponse.Gap" }
  public static var rules: MessageRules { MessageRules(313) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__subscribe_response__gap()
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
    self.firstOffset = unsafe c.pointee.first_offset
    self.lastOffset = unsafe c.pointee.last_offset
    if unsafe c.pointee.reason.len > 0 { self.reason = try unsafe Reading.text(c.pointee.reason, "reason") }
    self.count = unsafe c.pointee.count
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__subscribe_response__gap__init(c)
    unsafe c.pointee.first_offset = firstOffset
    unsafe c.pointee.last_offset = lastOffset
    if !reason.isEmpty {
      unsafe c.pointee.reason = Writing.bytes(reason)
    }
    unsafe c.pointee.count = count
  }
}

extension SubscribeResponse.Mark: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__SubscribeResponse__Mark
  public static var typeName: String { "carillon.v1.SubscribeResponse.Mark" }
  public static var rules: MessageRules { MessageRules(314) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__subscribe_response__mark()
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
    self.offset = unsafe c.pointee.offset
    self.live = unsafe c.pointee.live != 0
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__subscribe_response__mark__init(c)
    unsafe c.pointee.offset = offset
    unsafe c.pointee.live = live ? 1 : 0
  }
}

extension TraceEventRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__TraceEventRequest
  public static var typeName: String { "carillon.v1.TraceEventRequest" }
  public static var rules: MessageRules { MessageRules(315) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__trace_event_request()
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
    self.depth = unsafe c.pointee.depth
    self.limit = unsafe c.pointee.limit
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__trace_event_request__init(c)
    if !id.isEmpty {
      unsafe c.pointee.id = Writing.bytes(id)
    }
    unsafe c.pointee.depth = depth
    unsafe c.pointee.limit = limit
  }
}

extension TraceEventResponse: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__TraceEventResponse
  public static var typeName: String { "carillon.v1.TraceEventResponse" }
  public static var rules: MessageRules { MessageRules(316) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__trace_event_response()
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
    if unsafe c.pointee.n_nodes > 0 {
      self.nodes = try unsafe Reading.messages(c.pointee.n_nodes, c.pointee.nodes, "nodes")
    }
    self.more = unsafe c.pointee.more
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__trace_event_response__init(c)
    if !nodes.isEmpty {
      unsafe c.pointee.n_nodes = nodes.count
      unsafe c.pointee.nodes = Writing.messages(nodes)
    }
    unsafe c.pointee.more = more
  }
}

extension TraceEventResponse.Node: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__TraceEventResponse__Node
  public static var typeName: String { "carillon.v1.TraceEventResponse.Node" }
  public static var rules: MessageRules { MessageRules(317) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__trace_event_response__node()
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
    if unsafe c.pointee.parent.len > 0 { self.parent = try unsafe Reading.text(c.pointee.parent, "parent") }
    self.depth = unsafe c.pointee.depth
    switch unsafe c.pointee.kind_case.rawValue {
    case 4:
      self.kind = .event(try unsafe Reading.message(c.pointee.event, "event") ?? TraceEventResponse.TracedEvent())
    case 5:
      self.kind = .execution(try unsafe Reading.message(c.pointee.execution, "execution") ?? TraceEventResponse.TracedExecution())
    case 6:
      self.kind = .stopped(try unsafe Reading.text(c.pointee.stopped, "stopped"))
    default: break
    }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__trace_event_response__node__init(c)
    if !id.isEmpty {
      unsafe c.pointee.id = Writing.bytes(id)
    }
    if !parent.isEmpty {
      unsafe c.pointee.parent = Writing.bytes(parent)
    }
    unsafe c.pointee.depth = depth
    switch kind {
    case .event(let value):
      unsafe c.pointee.kind_case = .init(rawValue: 4)
      unsafe c.pointee.event = Writing.message(value)
    case .execution(let value):
      unsafe c.pointee.kind_case = .init(rawValue: 5)
      unsafe c.pointee.execution = Writing.message(value)
    case .stopped(let value):
      unsafe c.pointee.kind_case = .init(rawValue: 6)
      unsafe c.pointee.stopped = Writing.bytes(value)
    case nil: break
    }
  }
}

extension TraceEventResponse.TracedEvent: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__TraceEventResponse__TracedEvent
  public static var typeName: String { "carillon.v1.TraceEventResponse.TracedEvent" }
  public static var rules: MessageRules { MessageRules(318) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__trace_event_response__traced_event()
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
    self.offset = unsafe c.pointee.offset
    if unsafe c.pointee.key.len > 0 { self.key = try unsafe Reading.text(c.pointee.key, "key") }
    if unsafe c.pointee.time != nil { self.time = try unsafe Reading.instant(c.pointee.time, "time") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__trace_event_response__traced_event__init(c)
    if !name.isEmpty {
      unsafe c.pointee.name = Writing.bytes(name)
    }
    unsafe c.pointee.offset = offset
    if !key.isEmpty {
      unsafe c.pointee.key = Writing.bytes(key)
    }
    if let time {
      unsafe c.pointee.time = Writing.instant(time)
    }
  }
}

extension TraceEventResponse.TracedExecution: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__TraceEventResponse__TracedExecution
  public static var typeName: String { "carillon.v1.TraceEventResponse.TracedExecution" }
  public static var rules: MessageRules { MessageRules(319) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__trace_event_response__traced_execution()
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
    if unsafe c.pointee.job.len > 0 { self.job = try unsafe Reading.text(c.pointee.job, "job") }
    if unsafe c.pointee.state.len > 0 { self.state = try unsafe Reading.text(c.pointee.state, "state") }
    if unsafe c.pointee.duration != nil { self.duration = try unsafe Reading.timeout(c.pointee.duration, "duration") }
    if unsafe c.pointee.schedule.len > 0 { self.schedule = try unsafe Reading.text(c.pointee.schedule, "schedule") }
    if unsafe c.pointee.due_time != nil { self.dueTime = try unsafe Reading.instant(c.pointee.due_time, "due_time") }
    if unsafe c.pointee.lateness != nil { self.lateness = try unsafe Reading.timeout(c.pointee.lateness, "lateness") }
    if unsafe c.pointee.error.len > 0 { self.error = try unsafe Reading.text(c.pointee.error, "error") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__trace_event_response__traced_execution__init(c)
    if !job.isEmpty {
      unsafe c.pointee.job = Writing.bytes(job)
    }
    if !state.isEmpty {
      unsafe c.pointee.state = Writing.bytes(state)
    }
    if let duration {
      unsafe c.pointee.duration = Writing.timeout(duration)
    }
    if !schedule.isEmpty {
      unsafe c.pointee.schedule = Writing.bytes(schedule)
    }
    if let dueTime {
      unsafe c.pointee.due_time = Writing.instant(dueTime)
    }
    if let lateness {
      unsafe c.pointee.lateness = Writing.timeout(lateness)
    }
    if !error.isEmpty {
      unsafe c.pointee.error = Writing.bytes(error)
    }
  }
}

extension ReplayEventsRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ReplayEventsRequest
  public static var typeName: String { "carillon.v1.ReplayEventsRequest" }
  public static var rules: MessageRules { MessageRules(320) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__replay_events_request()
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
    self.firstOffset = unsafe c.pointee.first_offset
    self.lastOffset = unsafe c.pointee.last_offset
    if unsafe c.pointee.range != nil {
      self.range = try unsafe Reading.message(c.pointee.range, "range")
    }
    if unsafe c.pointee.filter != nil {
      self.filter = try unsafe Reading.message(c.pointee.filter, "filter")
    }
    switch unsafe c.pointee.into_case.rawValue {
    case 5:
      self.into = .consumer(try unsafe Reading.text(c.pointee.consumer, "consumer"))
    case 6:
      self.into = .job(try unsafe Reading.text(c.pointee.job, "job"))
    default: break
    }
    if unsafe c.pointee.rate != nil {
      self.rate = try unsafe Reading.message(c.pointee.rate, "rate")
    }
    self.validateOnly = unsafe c.pointee.validate_only != 0
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__replay_events_request__init(c)
    unsafe c.pointee.first_offset = firstOffset
    unsafe c.pointee.last_offset = lastOffset
    if let range {
      unsafe c.pointee.range = Writing.message(range)
    }
    if let filter {
      unsafe c.pointee.filter = Writing.message(filter)
    }
    switch into {
    case .consumer(let value):
      unsafe c.pointee.into_case = .init(rawValue: 5)
      unsafe c.pointee.consumer = Writing.bytes(value)
    case .job(let value):
      unsafe c.pointee.into_case = .init(rawValue: 6)
      unsafe c.pointee.job = Writing.bytes(value)
    case nil: break
    }
    if let rate {
      unsafe c.pointee.rate = Writing.message(rate)
    }
    unsafe c.pointee.validate_only = validateOnly ? 1 : 0
  }
}

extension EventType: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__EventType
  public static var typeName: String { "carillon.v1.EventType" }
  public static var rules: MessageRules { MessageRules(321) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__event_type()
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
    if unsafe c.pointee.schema.len > 0 { self.schema = unsafe Reading.bytes(c.pointee.schema) }
    if unsafe c.pointee.retention != nil {
      self.retention = try unsafe Reading.message(c.pointee.retention, "retention")
    }
    self.hardCapBytes = unsafe c.pointee.hard_cap_bytes
    self.consumersWin = unsafe c.pointee.consumers_win != 0
    if unsafe c.pointee.module.len > 0 { self.module = try unsafe Reading.text(c.pointee.module, "module") }
    if unsafe c.pointee.owner.len > 0 { self.owner = try unsafe Reading.text(c.pointee.owner, "owner") }
    if unsafe c.pointee.create_time != nil { self.createTime = try unsafe Reading.instant(c.pointee.create_time, "create_time") }
    if unsafe c.pointee.update_time != nil { self.updateTime = try unsafe Reading.instant(c.pointee.update_time, "update_time") }
    if unsafe c.pointee.n_labels > 0 {
      self.labels = try unsafe Reading.labels(c.pointee.n_labels, "labels") { place in unsafe (c.pointee.labels[place]?.pointee.key, c.pointee.labels[place]?.pointee.value) }
    }
    if unsafe c.pointee.creator.len > 0 { self.creator = try unsafe Reading.text(c.pointee.creator, "creator") }
    self.firstOffset = unsafe c.pointee.first_offset
    self.count = unsafe c.pointee.count
    self.bytes = unsafe c.pointee.bytes
    self.system = unsafe c.pointee.system != 0
    if unsafe c.pointee.n_emitters > 0 {
      self.emitters = try unsafe Reading.texts(c.pointee.n_emitters, c.pointee.emitters, "emitters")
    }
    if unsafe c.pointee.n_listeners > 0 {
      self.listeners = try unsafe Reading.texts(c.pointee.n_listeners, c.pointee.listeners, "listeners")
    }
    if unsafe c.pointee.n_consumers > 0 {
      self.consumers = try unsafe Reading.texts(c.pointee.n_consumers, c.pointee.consumers, "consumers")
    }
    if unsafe c.pointee.n_warnings > 0 {
      self.warnings = try unsafe Reading.texts(c.pointee.n_warnings, c.pointee.warnings, "warnings")
    }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__event_type__init(c)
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
    if !schema.isEmpty {
      unsafe c.pointee.schema = Writing.bytes(schema)
    }
    if let retention {
      unsafe c.pointee.retention = Writing.message(retention)
    }
    unsafe c.pointee.hard_cap_bytes = hardCapBytes
    unsafe c.pointee.consumers_win = consumersWin ? 1 : 0
    if !module.isEmpty {
      unsafe c.pointee.module = Writing.bytes(module)
    }
    if !owner.isEmpty {
      unsafe c.pointee.owner = Writing.bytes(owner)
    }
    if let createTime {
      unsafe c.pointee.create_time = Writing.instant(createTime)
    }
    if let updateTime {
      unsafe c.pointee.update_time = Writing.instant(updateTime)
    }
    if !labels.isEmpty {
      unsafe c.pointee.n_labels = labels.count
      unsafe c.pointee.labels = Writing.labels(labels, Carillon__V1__EventType__LabelsEntry.self) { entry, key, value in
        unsafe carillon__v1__event_type__labels_entry__init(entry)
        unsafe entry.pointee.key = key
        unsafe entry.pointee.value = value
      }
    }
    if !creator.isEmpty {
      unsafe c.pointee.creator = Writing.bytes(creator)
    }
    unsafe c.pointee.first_offset = firstOffset
    unsafe c.pointee.count = count
    unsafe c.pointee.bytes = bytes
    unsafe c.pointee.system = system ? 1 : 0
    if !emitters.isEmpty {
      unsafe c.pointee.n_emitters = emitters.count
      unsafe c.pointee.emitters = Writing.all(emitters)
    }
    if !listeners.isEmpty {
      unsafe c.pointee.n_listeners = listeners.count
      unsafe c.pointee.listeners = Writing.all(listeners)
    }
    if !consumers.isEmpty {
      unsafe c.pointee.n_consumers = consumers.count
      unsafe c.pointee.consumers = Writing.all(consumers)
    }
    if !warnings.isEmpty {
      unsafe c.pointee.n_warnings = warnings.count
      unsafe c.pointee.warnings = Writing.all(warnings)
    }
  }
}

extension CreateEventTypeRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__CreateEventTypeRequest
  public static var typeName: String { "carillon.v1.CreateEventTypeRequest" }
  public static var rules: MessageRules { MessageRules(322) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__create_event_type_request()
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
    if unsafe c.pointee.event_type != nil {
      self.eventType = try unsafe Reading.message(c.pointee.event_type, "event_type")
    }
    self.validateOnly = unsafe c.pointee.validate_only != 0
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__create_event_type_request__init(c)
    if let eventType {
      unsafe c.pointee.event_type = Writing.message(eventType)
    }
    unsafe c.pointee.validate_only = validateOnly ? 1 : 0
  }
}

extension GetEventTypeRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__GetEventTypeRequest
  public static var typeName: String { "carillon.v1.GetEventTypeRequest" }
  public static var rules: MessageRules { MessageRules(323) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__get_event_type_request()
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
    if unsafe c.pointee.event_type.len > 0 { self.eventType = try unsafe Reading.text(c.pointee.event_type, "event_type") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__get_event_type_request__init(c)
    if !eventType.isEmpty {
      unsafe c.pointee.event_type = Writing.bytes(eventType)
    }
  }
}

extension ListEventTypesRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ListEventTypesRequest
  public static var typeName: String { "carillon.v1.ListEventTypesRequest" }
  public static var rules: MessageRules { MessageRules(324) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__list_event_types_request()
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
    unsafe carillon__v1__list_event_types_request__init(c)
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

extension ListEventTypesResponse: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ListEventTypesResponse
  public static var typeName: String { "carillon.v1.ListEventTypesResponse" }
  public static var rules: MessageRules { MessageRules(325) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__list_event_types_response()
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
    if unsafe c.pointee.n_event_types > 0 {
      self.eventTypes = try unsafe Reading.messages(c.pointee.n_event_types, c.pointee.event_types, "event_types")
    }
    if unsafe c.pointee.next_page_token.len > 0 { self.nextPageToken = try unsafe Reading.text(c.pointee.next_page_token, "next_page_token") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__list_event_types_response__init(c)
    if !eventTypes.isEmpty {
      unsafe c.pointee.n_event_types = eventTypes.count
      unsafe c.pointee.event_types = Writing.messages(eventTypes)
    }
    if !nextPageToken.isEmpty {
      unsafe c.pointee.next_page_token = Writing.bytes(nextPageToken)
    }
  }
}

extension UpdateEventTypeRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__UpdateEventTypeRequest
  public static var typeName: String { "carillon.v1.UpdateEventTypeRequest" }
  public static var rules: MessageRules { MessageRules(326) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__update_event_type_request()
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
    if unsafe c.pointee.event_type != nil {
      self.eventType = try unsafe Reading.message(c.pointee.event_type, "event_type")
    }
    if unsafe c.pointee.update_mask != nil { self.updateMask = try unsafe Reading.mask(c.pointee.update_mask, "update_mask") }
    self.expectedVersion = unsafe c.pointee.expected_version
    self.validateOnly = unsafe c.pointee.validate_only != 0
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__update_event_type_request__init(c)
    if let eventType {
      unsafe c.pointee.event_type = Writing.message(eventType)
    }
    if !updateMask.isEmpty {
      unsafe c.pointee.update_mask = Writing.mask(updateMask)
    }
    unsafe c.pointee.expected_version = expectedVersion
    unsafe c.pointee.validate_only = validateOnly ? 1 : 0
  }
}

extension DeleteEventTypeRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__DeleteEventTypeRequest
  public static var typeName: String { "carillon.v1.DeleteEventTypeRequest" }
  public static var rules: MessageRules { MessageRules(327) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__delete_event_type_request()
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
    if unsafe c.pointee.event_type.len > 0 { self.eventType = try unsafe Reading.text(c.pointee.event_type, "event_type") }
    self.expectedVersion = unsafe c.pointee.expected_version
    self.validateOnly = unsafe c.pointee.validate_only != 0
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__delete_event_type_request__init(c)
    if !eventType.isEmpty {
      unsafe c.pointee.event_type = Writing.bytes(eventType)
    }
    unsafe c.pointee.expected_version = expectedVersion
    unsafe c.pointee.validate_only = validateOnly ? 1 : 0
  }
}
