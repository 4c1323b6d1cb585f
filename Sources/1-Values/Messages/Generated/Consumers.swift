// Made by tools/generate from proto/carillon/v1/consumers.proto; do not edit.
// swift-format-ignore-file
internal import CWireMessages
internal import CProtobufC
public import Units

/// A named position in the event log. It delivers each matching event until the event is acknowledged or
/// becomes a dead letter.
public struct Consumer: WireMessage {
  /// The ordering guarantee of a consumer.
  public enum Mode: WireEnum {
    case unspecified
    /// Events are delivered one at a time, in order. A failing event blocks all later events.
    case strict
    /// Events with the same key are delivered in order, and a failing event blocks only its key. Events
    /// without a key are unordered. This is the default.
    case keyed
    /// Events are delivered in any order, and a failing event blocks no others.
    case free
    /// A value that this build does not know. It is preserved when encoding.
    case unrecognized(Int32)

    public init(rawValue: Int32) {
      switch rawValue {
      case 0: self = .unspecified
      case 1: self = .strict
      case 2: self = .keyed
      case 3: self = .free
      default: self = .unrecognized(rawValue)
      }
    }

    public var rawValue: Int32 {
      switch self {
      case .unspecified: 0
      case .strict: 1
      case .keyed: 2
      case .free: 3
      case .unrecognized(let value): value
      }
    }

    public var protoName: String? {
      switch self {
      case .unspecified: "MODE_UNSPECIFIED"
      case .strict: "STRICT"
      case .keyed: "KEYED"
      case .free: "FREE"
      case .unrecognized: nil
      }
    }

    public static let allCases: [Self] = [.unspecified, .strict, .keyed, .free]
  }

  public enum Start: Hashable, Sendable {
    /// The offset at which a new consumer starts. 0 means the next event that is published, and 1 means
    /// the oldest stored event.
    case startOffset(UInt64)
    /// The time at which a new consumer starts.
    case startTime(Instant)
  }

  /// The name of the consumer. Required.
  public var name: String = ""
  /// Output only. The unique ID of the consumer.
  public var id: String = ""
  /// Output only. The version of the consumer, which increases with each change.
  public var version: UInt64 = 0
  /// The order in which events are delivered. The default is KEYED.
  public var mode: Consumer.Mode = .unspecified
  /// The events that the consumer receives.
  public var filter: EventFilter?
  /// The maximum number of unacknowledged deliveries, at most 10,000. The default is 1,000.
  public var maxInFlight: UInt32 = 0
  /// The number of delivery attempts before an event becomes a dead letter. The default is 10, or 1 for
  /// a consumer with a job, because the job has its own retries.
  public var maxDeliveries: UInt32 = 0
  /// How long a client has to acknowledge a delivery, from 100 milliseconds to 24 hours. The default is
  /// 30 seconds.
  public var acknowledgeTimeout: TimeSpan?
  /// The delay before a rejected event is delivered again. By default, it starts at 1 second and doubles
  /// each time, up to 5 minutes.
  public var backoff: RetryPolicy?
  /// A description of the consumer.
  public var description: String = ""
  /// Output only. Who paused the consumer, when and why. It is absent unless the consumer is paused.
  public var pause: Pause?
  /// A job to enqueue for each event, instead of waiting for a client to fetch it. A completed execution
  /// acknowledges its event.
  public var job: String = ""
  /// If true, only the newest of a key's undelivered events is delivered. It requires the mode KEYED.
  public var coalesce: Bool = false
  /// How many times the consumer's job may run again within one chain of causes.
  public var reenter: UInt32 = 0
  /// The consumer is lagging when its oldest pending event is older than this. The default is 10 minutes.
  public var laggingAfter: TimeSpan?
  /// Output only. When the consumer was created.
  public var createTime: Instant?
  /// Output only. When the consumer was last changed.
  public var updateTime: Instant?
  /// Labels for finding the consumer in lists.
  public var labels: [Label] = []
  /// Output only. The principal that created the consumer.
  public var creator: String = ""
  /// Where a new consumer starts. By default, it starts with the next event that is published.
  public var start: Start?
  /// Output only. No event up to this offset is pending, except for events that were replayed or
  /// requeued.
  public var acknowledgedOffset: UInt64 = 0
  /// Output only. The highest offset that has been delivered.
  public var deliveredOffset: UInt64 = 0
  /// Output only. The number of the consumer's events that are neither acknowledged nor dead letters.
  public var lag: UInt64 = 0
  /// Output only. The number of deliveries that have not been acknowledged yet.
  public var inFlight: UInt32 = 0
  /// Output only. The number of dead letters.
  public var deadLetters: UInt64 = 0
  /// Output only. When the oldest pending event was published.
  public var oldestPendingTime: Instant?
  /// Output only. When retention will delete the oldest pending event because of its age.
  public var cutTime: Instant?
  /// Output only. The number of deliveries that repeated an earlier delivery.
  public var redeliveries: UInt64 = 0
  /// Output only. The number of events that retention deleted before they were acknowledged.
  public var lost: UInt64 = 0
  /// Output only. Whether `lag` has not been counted up to the newest event yet, so that the real lag
  /// may be higher.
  public var counting: Bool = false
  /// Output only. The number of events that have been acknowledged.
  public var acknowledged: UInt64 = 0
  /// Output only. The number of events that were replaced by a newer event with the same key.
  public var coalesced: UInt64 = 0
  /// Output only. The reason why the consumer does not advance: PAUSED, HELD, JOB_MISSING, QUEUE_FULL,
  /// DEAD_LETTERS_FULL, IN_FLIGHT_LIMIT, SUSPECT_IN_FLIGHT or WINDOW_FULL.
  public var waiting: String = ""
  /// Output only. When a client last fetched an event, or the consumer's job was last enqueued. An empty
  /// fetch does not count.
  public var lastDeliveryTime: Instant?
  /// Output only. Whether the consumer is not paused and its oldest pending event is older than
  /// `lagging_after`. Only GetConsumer and ListConsumers set this field.
  public var lagging: Bool = false
  /// Output only. The principal that last chose the consumer's job or filter, and is therefore a requester
  /// of the job's runs. It is recorded only while access control is enabled.
  public var author: String = ""
  /// Output only. The number of dead letters that retention has deleted since the last call of
  /// DiscardDeadLetters.
  public var expiredDeadLetters: UInt64 = 0

  public init(name: String = "", id: String = "", version: UInt64 = 0, mode: Consumer.Mode = .unspecified, filter: EventFilter? = nil, maxInFlight: UInt32 = 0, maxDeliveries: UInt32 = 0, acknowledgeTimeout: TimeSpan? = nil, backoff: RetryPolicy? = nil, description: String = "", pause: Pause? = nil, job: String = "", coalesce: Bool = false, reenter: UInt32 = 0, laggingAfter: TimeSpan? = nil, createTime: Instant? = nil, updateTime: Instant? = nil, labels: [Label] = [], creator: String = "", start: Start? = nil, acknowledgedOffset: UInt64 = 0, deliveredOffset: UInt64 = 0, lag: UInt64 = 0, inFlight: UInt32 = 0, deadLetters: UInt64 = 0, oldestPendingTime: Instant? = nil, cutTime: Instant? = nil, redeliveries: UInt64 = 0, lost: UInt64 = 0, counting: Bool = false, acknowledged: UInt64 = 0, coalesced: UInt64 = 0, waiting: String = "", lastDeliveryTime: Instant? = nil, lagging: Bool = false, author: String = "", expiredDeadLetters: UInt64 = 0) {
    self.name = name
    self.id = id
    self.version = version
    self.mode = mode
    self.filter = filter
    self.maxInFlight = maxInFlight
    self.maxDeliveries = maxDeliveries
    self.acknowledgeTimeout = acknowledgeTimeout
    self.backoff = backoff
    self.description = description
    self.pause = pause
    self.job = job
    self.coalesce = coalesce
    self.reenter = reenter
    self.laggingAfter = laggingAfter
    self.createTime = createTime
    self.updateTime = updateTime
    self.labels = labels
    self.creator = creator
    self.start = start
    self.acknowledgedOffset = acknowledgedOffset
    self.deliveredOffset = deliveredOffset
    self.lag = lag
    self.inFlight = inFlight
    self.deadLetters = deadLetters
    self.oldestPendingTime = oldestPendingTime
    self.cutTime = cutTime
    self.redeliveries = redeliveries
    self.lost = lost
    self.counting = counting
    self.acknowledged = acknowledged
    self.coalesced = coalesced
    self.waiting = waiting
    self.lastDeliveryTime = lastDeliveryTime
    self.lagging = lagging
    self.author = author
    self.expiredDeadLetters = expiredDeadLetters
  }

  public init() {}
}

public struct CreateConsumerRequest: WireMessage {
  /// The consumer to create.
  public var consumer: Consumer?
  /// If true, the request is checked but nothing is changed.
  public var validateOnly: Bool = false

  public init(consumer: Consumer? = nil, validateOnly: Bool = false) {
    self.consumer = consumer
    self.validateOnly = validateOnly
  }

  public init() {}
}

public struct GetConsumerRequest: WireMessage {
  /// The name of the consumer.
  public var consumer: String = ""

  public init(consumer: String = "") {
    self.consumer = consumer
  }

  public init() {}
}

public struct ListConsumersRequest: WireMessage {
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

public struct ListConsumersResponse: WireMessage {
  /// The consumers in this page.
  public var consumers: [Consumer] = []
  /// The token for the next page. It is empty on the last page.
  public var nextPageToken: String = ""

  public init(consumers: [Consumer] = [], nextPageToken: String = "") {
    self.consumers = consumers
    self.nextPageToken = nextPageToken
  }

  public init() {}
}

public struct UpdateConsumerRequest: WireMessage {
  /// The new definition. Its `name` identifies the consumer.
  public var consumer: Consumer?
  /// The fields to update. An empty mask replaces the whole resource.
  public var updateMask: [String] = []
  /// If set, the call fails with ABORTED (`VERSION_MISMATCH`) unless the resource has this version.
  public var expectedVersion: UInt64 = 0
  /// If true, the request is checked but nothing is changed.
  public var validateOnly: Bool = false

  public init(consumer: Consumer? = nil, updateMask: [String] = [], expectedVersion: UInt64 = 0, validateOnly: Bool = false) {
    self.consumer = consumer
    self.updateMask = updateMask
    self.expectedVersion = expectedVersion
    self.validateOnly = validateOnly
  }

  public init() {}
}

public struct DeleteConsumerRequest: WireMessage {
  /// The name of the consumer.
  public var consumer: String = ""
  /// If set, the call fails with ABORTED (`VERSION_MISMATCH`) unless the resource has this version.
  public var expectedVersion: UInt64 = 0
  /// If true, the request is checked but nothing is changed.
  public var validateOnly: Bool = false

  public init(consumer: String = "", expectedVersion: UInt64 = 0, validateOnly: Bool = false) {
    self.consumer = consumer
    self.expectedVersion = expectedVersion
    self.validateOnly = validateOnly
  }

  public init() {}
}

public struct PauseConsumerRequest: WireMessage {
  /// The name of the consumer.
  public var consumer: String = ""
  /// The reason for the pause.
  public var note: String = ""
  /// When the consumer resumes automatically. If it is absent, the pause lasts until ResumeConsumer.
  public var untilTime: Instant?

  public init(consumer: String = "", note: String = "", untilTime: Instant? = nil) {
    self.consumer = consumer
    self.note = note
    self.untilTime = untilTime
  }

  public init() {}
}

public struct ResumeConsumerRequest: WireMessage {
  /// The name of the consumer.
  public var consumer: String = ""

  public init(consumer: String = "") {
    self.consumer = consumer
  }

  public init() {}
}

public struct SeekConsumerRequest: WireMessage {
  public enum To: Hashable, Sendable {
    /// The offset of the next event to deliver. Both 0 and 1 mean the oldest stored event.
    case offset(UInt64)
    /// Continues with the first event that was published at or after this time.
    case time(Instant)
  }

  /// The name of the consumer.
  public var consumer: String = ""
  /// The new position.
  public var to: To?
  /// If set, the call fails with ABORTED (`VERSION_MISMATCH`) unless the resource has this version.
  public var expectedVersion: UInt64 = 0

  public init(consumer: String = "", to: To? = nil, expectedVersion: UInt64 = 0) {
    self.consumer = consumer
    self.to = to
    self.expectedVersion = expectedVersion
  }

  public init() {}
}

/// One delivery of an event to a consumer.
public struct Delivery: WireMessage {
  /// The event.
  public var event: Event?
  /// Identifies this delivery. Tokens increase with each delivery.
  public var token: UInt64 = 0
  /// The number of times that the event has been delivered, counting from 1. Released deliveries are not
  /// counted.
  public var count: UInt32 = 0
  /// The event is delivered again unless it is acknowledged by this time.
  public var deadlineTime: Instant?
  /// The consumer's `acknowledge_timeout`. It tells a client when to extend the delivery, even if the
  /// client's clock differs from the cluster's.
  public var acknowledgeTimeout: TimeSpan?

  public init(event: Event? = nil, token: UInt64 = 0, count: UInt32 = 0, deadlineTime: Instant? = nil, acknowledgeTimeout: TimeSpan? = nil) {
    self.event = event
    self.token = token
    self.count = count
    self.deadlineTime = deadlineTime
    self.acknowledgeTimeout = acknowledgeTimeout
  }

  public init() {}
}

public struct FetchRequest: WireMessage {
  /// The name of the consumer.
  public var consumer: String = ""
  /// The maximum number of deliveries to return, at most 1,000. The default is 100.
  public var count: UInt32 = 0
  /// How long to wait for the first delivery, at most 5 minutes. By default, the call does not wait.
  public var wait: TimeSpan?

  public init(consumer: String = "", count: UInt32 = 0, wait: TimeSpan? = nil) {
    self.consumer = consumer
    self.count = count
    self.wait = wait
  }

  public init() {}
}

public struct FetchResponse: WireMessage {
  /// The deliveries. Each must be acknowledged or rejected before its deadline.
  public var deliveries: [Delivery] = []
  /// The offsets that the consumer lost because retention deleted the events.
  public var gap: SubscribeResponse.Gap?

  public init(deliveries: [Delivery] = [], gap: SubscribeResponse.Gap? = nil) {
    self.deliveries = deliveries
    self.gap = gap
  }

  public init() {}
}

/// Identifies a delivery that is acknowledged, rejected, released or extended.
public struct DeliveryMark: WireMessage {
  /// The offset of the event.
  public var offset: UInt64 = 0
  /// The token of the delivery.
  public var token: UInt64 = 0

  public init(offset: UInt64 = 0, token: UInt64 = 0) {
    self.offset = offset
    self.token = token
  }

  public init() {}
}

/// A message from the client on the Consume stream.
public struct ConsumeRequest: WireMessage {
  public enum Message: Hashable, Sendable {
    /// Selects the consumer. It must be the first message.
    case open(ConsumeRequest.Open)
    /// Allows more deliveries.
    case credit(ConsumeRequest.Credit)
    /// Acknowledges deliveries.
    case acknowledge(ConsumeRequest.Marks)
    /// Rejects deliveries.
    case reject(ConsumeRequest.Rejection)
  }

  /// Selects the consumer to read from.
  public struct Open: WireMessage {
    /// The name of the consumer.
    public var consumer: String = ""

    public init(consumer: String = "") {
      self.consumer = consumer
    }

    public init() {}
  }

  /// Allows the cluster to send more deliveries.
  public struct Credit: WireMessage {
    /// The number of deliveries that is added to the stream's credit.
    public var count: UInt32 = 0

    public init(count: UInt32 = 0) {
      self.count = count
    }

    public init() {}
  }

  /// A list of deliveries.
  public struct Marks: WireMessage {
    public var marks: [DeliveryMark] = []

    public init(marks: [DeliveryMark] = []) {
      self.marks = marks
    }

    public init() {}
  }

  /// Reports that events could not be processed.
  public struct Rejection: WireMessage {
    /// The deliveries to reject.
    public var marks: [DeliveryMark] = []
    /// The delay before the events are delivered again. The default is the consumer's backoff.
    public var delay: TimeSpan?
    /// The reason for the rejection, which is stored with a dead letter.
    public var reason: String = ""
    /// If true, the events become dead letters immediately.
    public var final: Bool = false

    public init(marks: [DeliveryMark] = [], delay: TimeSpan? = nil, reason: String = "", final: Bool = false) {
      self.marks = marks
      self.delay = delay
      self.reason = reason
      self.final = final
    }

    public init() {}
  }

  /// An optional number that the matching result repeats. A request without it gets a result only if
  /// there is a problem.
  public var sequence: UInt64 = 0
  public var message: Message?

  public init(sequence: UInt64 = 0, message: Message? = nil) {
    self.sequence = sequence
    self.message = message
  }

  public init() {}
}

/// A message from the cluster on the Consume stream.
public struct ConsumeResponse: WireMessage {
  public enum Message: Hashable, Sendable {
    /// An event to process.
    indirect case delivery(Delivery)
    /// The result of an earlier request.
    case result(ConsumeResponse.Result)
    /// The offsets that the consumer lost because retention deleted the events.
    case gap(SubscribeResponse.Gap)
    /// Sent once, when the consumer has caught up with the newest event.
    case mark(SubscribeResponse.Mark)
  }

  /// The result of one request.
  public struct Result: WireMessage {
    /// The `sequence` of the request.
    public var sequence: UInt64 = 0
    /// The error. It is absent if the request succeeded.
    public var error: ItemError?
    /// The deliveries that were no longer outstanding, and were ignored. All other marks took effect.
    public var unknown: [DeliveryMark] = []

    public init(sequence: UInt64 = 0, error: ItemError? = nil, unknown: [DeliveryMark] = []) {
      self.sequence = sequence
      self.error = error
      self.unknown = unknown
    }

    public init() {}
  }

  public var message: Message?

  public init(message: Message? = nil) {
    self.message = message
  }

  public init() {}
}

public struct AcknowledgeRequest: WireMessage {
  /// The name of the consumer.
  public var consumer: String = ""
  /// The deliveries to acknowledge, at most 1,000.
  public var marks: [DeliveryMark] = []
  /// Acknowledges all events up to and including this offset. It requires the mode STRICT.
  public var upToOffset: UInt64 = 0

  public init(consumer: String = "", marks: [DeliveryMark] = [], upToOffset: UInt64 = 0) {
    self.consumer = consumer
    self.marks = marks
    self.upToOffset = upToOffset
  }

  public init() {}
}

public struct AcknowledgeResponse: WireMessage {
  /// The consumer's `acknowledged_offset` after the call.
  public var acknowledgedOffset: UInt64 = 0
  /// The deliveries that were no longer outstanding, and were ignored.
  public var unknown: [DeliveryMark] = []

  public init(acknowledgedOffset: UInt64 = 0, unknown: [DeliveryMark] = []) {
    self.acknowledgedOffset = acknowledgedOffset
    self.unknown = unknown
  }

  public init() {}
}

public struct RejectRequest: WireMessage {
  /// The name of the consumer.
  public var consumer: String = ""
  /// The deliveries to reject, at most 1,000.
  public var marks: [DeliveryMark] = []
  /// The delay before the events are delivered again, at most 24 hours. The default is the consumer's
  /// backoff.
  public var delay: TimeSpan?
  /// The reason for the rejection, which is stored with a dead letter. Text beyond 512 bytes is
  /// truncated.
  public var reason: String = ""
  /// If true, the events become dead letters immediately.
  public var final: Bool = false

  public init(consumer: String = "", marks: [DeliveryMark] = [], delay: TimeSpan? = nil, reason: String = "", final: Bool = false) {
    self.consumer = consumer
    self.marks = marks
    self.delay = delay
    self.reason = reason
    self.final = final
  }

  public init() {}
}

public struct RejectResponse: WireMessage {
  /// The deliveries that were no longer outstanding, and were ignored.
  public var unknown: [DeliveryMark] = []

  public init(unknown: [DeliveryMark] = []) {
    self.unknown = unknown
  }

  public init() {}
}

public struct ReleaseDeliveriesRequest: WireMessage {
  /// The name of the consumer.
  public var consumer: String = ""
  /// The deliveries to hand back, at most 1,000. Their marks are no longer valid afterwards.
  public var marks: [DeliveryMark] = []

  public init(consumer: String = "", marks: [DeliveryMark] = []) {
    self.consumer = consumer
    self.marks = marks
  }

  public init() {}
}

public struct ReleaseDeliveriesResponse: WireMessage {
  /// The deliveries that were no longer in flight, and were ignored.
  public var unknown: [DeliveryMark] = []

  public init(unknown: [DeliveryMark] = []) {
    self.unknown = unknown
  }

  public init() {}
}

public struct ExtendDeliveriesRequest: WireMessage {
  /// The name of the consumer.
  public var consumer: String = ""
  /// The deliveries to extend, at most 1,000. Their marks stay valid.
  public var marks: [DeliveryMark] = []
  /// The time from now until the new deadline, at most 24 hours. The default is the consumer's
  /// `acknowledge_timeout`. A deadline never moves to an earlier time.
  public var duration: TimeSpan?

  public init(consumer: String = "", marks: [DeliveryMark] = [], duration: TimeSpan? = nil) {
    self.consumer = consumer
    self.marks = marks
    self.duration = duration
  }

  public init() {}
}

public struct ExtendDeliveriesResponse: WireMessage {
  /// The deliveries that were no longer in flight, and were ignored.
  public var unknown: [DeliveryMark] = []
  /// The other deliveries stay in flight at least until this time.
  public var deadlineTime: Instant?

  public init(unknown: [DeliveryMark] = [], deadlineTime: Instant? = nil) {
    self.unknown = unknown
    self.deadlineTime = deadlineTime
  }

  public init() {}
}

/// An event that a consumer failed to process. It is not delivered again unless it is requeued.
public struct DeadLetter: WireMessage {
  /// The event.
  public var event: Event?
  /// The number of times that the event was delivered.
  public var deliveries: UInt32 = 0
  /// The reason why the last delivery failed.
  public var reason: String = ""
  /// When the event became a dead letter.
  public var time: Instant?

  public init(event: Event? = nil, deliveries: UInt32 = 0, reason: String = "", time: Instant? = nil) {
    self.event = event
    self.deliveries = deliveries
    self.reason = reason
    self.time = time
  }

  public init() {}
}

public struct ListDeadLettersRequest: WireMessage {
  /// The maximum number of results in the page, at most 1,000. The default is 50.
  public var pageSize: UInt32 = 0
  /// The `next_page_token` of the previous page. Leave it empty for the first page.
  public var pageToken: String = ""
  /// A filter expression in the style of AIP-160. An empty filter matches everything.
  public var filter: String = ""
  /// The sort order: `create_time desc` (the default) or `create_time asc`.
  public var orderBy: String = ""
  /// The name of the consumer.
  public var consumer: String = ""

  public init(pageSize: UInt32 = 0, pageToken: String = "", filter: String = "", orderBy: String = "", consumer: String = "") {
    self.pageSize = pageSize
    self.pageToken = pageToken
    self.filter = filter
    self.orderBy = orderBy
    self.consumer = consumer
  }

  public init() {}
}

public struct ListDeadLettersResponse: WireMessage {
  /// The dead letters in this page.
  public var deadLetters: [DeadLetter] = []
  /// The token for the next page. It is empty on the last page.
  public var nextPageToken: String = ""

  public init(deadLetters: [DeadLetter] = [], nextPageToken: String = "") {
    self.deadLetters = deadLetters
    self.nextPageToken = nextPageToken
  }

  public init() {}
}

public struct RequeueDeadLettersRequest: WireMessage {
  /// The name of the consumer.
  public var consumer: String = ""
  /// The dead letters to deliver again. `ids` may hold event IDs or offsets.
  public var selection: Selection?
  /// If true, the request is checked but nothing is changed.
  public var validateOnly: Bool = false

  public init(consumer: String = "", selection: Selection? = nil, validateOnly: Bool = false) {
    self.consumer = consumer
    self.selection = selection
    self.validateOnly = validateOnly
  }

  public init() {}
}

public struct DiscardDeadLettersRequest: WireMessage {
  /// The name of the consumer.
  public var consumer: String = ""
  /// The dead letters to discard. `ids` may hold event IDs or offsets.
  public var selection: Selection?
  /// If true, the request is checked but nothing is changed.
  public var validateOnly: Bool = false

  public init(consumer: String = "", selection: Selection? = nil, validateOnly: Bool = false) {
    self.consumer = consumer
    self.selection = selection
    self.validateOnly = validateOnly
  }

  public init() {}
}


extension Consumer: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__Consumer
  public static var typeName: String { "carillon.v1.Consumer" }
  public static var rules: MessageRules { MessageRules(328) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__consumer()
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
    self.mode = Consumer.Mode(rawValue: Int32(truncatingIfNeeded: unsafe c.pointee.mode.rawValue))
    if unsafe c.pointee.filter != nil {
      self.filter = try unsafe Reading.message(c.pointee.filter, "filter")
    }
    self.maxInFlight = unsafe c.pointee.max_in_flight
    self.maxDeliveries = unsafe c.pointee.max_deliveries
    if unsafe c.pointee.acknowledge_timeout != nil { self.acknowledgeTimeout = try unsafe Reading.timeout(c.pointee.acknowledge_timeout, "acknowledge_timeout") }
    if unsafe c.pointee.backoff != nil {
      self.backoff = try unsafe Reading.message(c.pointee.backoff, "backoff")
    }
    if unsafe c.pointee.description.len > 0 { self.description = try unsafe Reading.text(c.pointee.description, "description") }
    if unsafe c.pointee.pause != nil {
      self.pause = try unsafe Reading.message(c.pointee.pause, "pause")
    }
    if unsafe c.pointee.job.len > 0 { self.job = try unsafe Reading.text(c.pointee.job, "job") }
    self.coalesce = unsafe c.pointee.coalesce != 0
    self.reenter = unsafe c.pointee.reenter
    if unsafe c.pointee.lagging_after != nil { self.laggingAfter = try unsafe Reading.timeout(c.pointee.lagging_after, "lagging_after") }
    if unsafe c.pointee.create_time != nil { self.createTime = try unsafe Reading.instant(c.pointee.create_time, "create_time") }
    if unsafe c.pointee.update_time != nil { self.updateTime = try unsafe Reading.instant(c.pointee.update_time, "update_time") }
    if unsafe c.pointee.n_labels > 0 {
      self.labels = try unsafe Reading.labels(c.pointee.n_labels, "labels") { place in unsafe (c.pointee.labels[place]?.pointee.key, c.pointee.labels[place]?.pointee.value) }
    }
    if unsafe c.pointee.creator.len > 0 { self.creator = try unsafe Reading.text(c.pointee.creator, "creator") }
    switch unsafe c.pointee.start_case.rawValue {
    case 20:
      self.start = .startOffset(unsafe c.pointee.start_offset)
    case 21:
      if let value = try unsafe Reading.instant(c.pointee.start_time, "start_time") { self.start = .startTime(value) }
    default: break
    }
    self.acknowledgedOffset = unsafe c.pointee.acknowledged_offset
    self.deliveredOffset = unsafe c.pointee.delivered_offset
    self.lag = unsafe c.pointee.lag
    self.inFlight = unsafe c.pointee.in_flight
    self.deadLetters = unsafe c.pointee.dead_letters
    if unsafe c.pointee.oldest_pending_time != nil { self.oldestPendingTime = try unsafe Reading.instant(c.pointee.oldest_pending_time, "oldest_pending_time") }
    if unsafe c.pointee.cut_time != nil { self.cutTime = try unsafe Reading.instant(c.pointee.cut_time, "cut_time") }
    self.redeliveries = unsafe c.pointee.redeliveries
    self.lost = unsafe c.pointee.lost
    self.counting = unsafe c.pointee.counting != 0
    self.acknowledged = unsafe c.pointee.acknowledged
    self.coalesced = unsafe c.pointee.coalesced
    if unsafe c.pointee.waiting.len > 0 { self.waiting = try unsafe Reading.text(c.pointee.waiting, "waiting") }
    if unsafe c.pointee.last_delivery_time != nil { self.lastDeliveryTime = try unsafe Reading.instant(c.pointee.last_delivery_time, "last_delivery_time") }
    self.lagging = unsafe c.pointee.lagging != 0
    if unsafe c.pointee.author.len > 0 { self.author = try unsafe Reading.text(c.pointee.author, "author") }
    self.expiredDeadLetters = unsafe c.pointee.expired_dead_letters
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__consumer__init(c)
    if !name.isEmpty {
      unsafe c.pointee.name = Writing.bytes(name)
    }
    if !id.isEmpty {
      unsafe c.pointee.id = Writing.bytes(id)
    }
    unsafe c.pointee.version = version
    unsafe c.pointee.mode = .init(rawValue: .init(truncatingIfNeeded: mode.rawValue))
    if let filter {
      unsafe c.pointee.filter = Writing.message(filter)
    }
    unsafe c.pointee.max_in_flight = maxInFlight
    unsafe c.pointee.max_deliveries = maxDeliveries
    if let acknowledgeTimeout {
      unsafe c.pointee.acknowledge_timeout = Writing.timeout(acknowledgeTimeout)
    }
    if let backoff {
      unsafe c.pointee.backoff = Writing.message(backoff)
    }
    if !description.isEmpty {
      unsafe c.pointee.description = Writing.bytes(description)
    }
    if let pause {
      unsafe c.pointee.pause = Writing.message(pause)
    }
    if !job.isEmpty {
      unsafe c.pointee.job = Writing.bytes(job)
    }
    unsafe c.pointee.coalesce = coalesce ? 1 : 0
    unsafe c.pointee.reenter = reenter
    if let laggingAfter {
      unsafe c.pointee.lagging_after = Writing.timeout(laggingAfter)
    }
    if let createTime {
      unsafe c.pointee.create_time = Writing.instant(createTime)
    }
    if let updateTime {
      unsafe c.pointee.update_time = Writing.instant(updateTime)
    }
    if !labels.isEmpty {
      unsafe c.pointee.n_labels = labels.count
      unsafe c.pointee.labels = Writing.labels(labels, Carillon__V1__Consumer__LabelsEntry.self) { entry, key, value in
        unsafe carillon__v1__consumer__labels_entry__init(entry)
        unsafe entry.pointee.key = key
        unsafe entry.pointee.value = value
      }
    }
    if !creator.isEmpty {
      unsafe c.pointee.creator = Writing.bytes(creator)
    }
    switch start {
    case .startOffset(let value):
      unsafe c.pointee.start_case = .init(rawValue: 20)
      unsafe c.pointee.start_offset = value
    case .startTime(let value):
      unsafe c.pointee.start_case = .init(rawValue: 21)
      unsafe c.pointee.start_time = Writing.instant(value)
    case nil: break
    }
    unsafe c.pointee.acknowledged_offset = acknowledgedOffset
    unsafe c.pointee.delivered_offset = deliveredOffset
    unsafe c.pointee.lag = lag
    unsafe c.pointee.in_flight = inFlight
    unsafe c.pointee.dead_letters = deadLetters
    if let oldestPendingTime {
      unsafe c.pointee.oldest_pending_time = Writing.instant(oldestPendingTime)
    }
    if let cutTime {
      unsafe c.pointee.cut_time = Writing.instant(cutTime)
    }
    unsafe c.pointee.redeliveries = redeliveries
    unsafe c.pointee.lost = lost
    unsafe c.pointee.counting = counting ? 1 : 0
    unsafe c.pointee.acknowledged = acknowledged
    unsafe c.pointee.coalesced = coalesced
    if !waiting.isEmpty {
      unsafe c.pointee.waiting = Writing.bytes(waiting)
    }
    if let lastDeliveryTime {
      unsafe c.pointee.last_delivery_time = Writing.instant(lastDeliveryTime)
    }
    unsafe c.pointee.lagging = lagging ? 1 : 0
    if !author.isEmpty {
      unsafe c.pointee.author = Writing.bytes(author)
    }
    unsafe c.pointee.expired_dead_letters = expiredDeadLetters
  }
}

extension CreateConsumerRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__CreateConsumerRequest
  public static var typeName: String { "carillon.v1.CreateConsumerRequest" }
  public static var rules: MessageRules { MessageRules(329) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__create_consumer_request()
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
    if unsafe c.pointee.consumer != nil {
      self.consumer = try unsafe Reading.message(c.pointee.consumer, "consumer")
    }
    self.validateOnly = unsafe c.pointee.validate_only != 0
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__create_consumer_request__init(c)
    if let consumer {
      unsafe c.pointee.consumer = Writing.message(consumer)
    }
    unsafe c.pointee.validate_only = validateOnly ? 1 : 0
  }
}

extension GetConsumerRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__GetConsumerRequest
  public static var typeName: String { "carillon.v1.GetConsumerRequest" }
  public static var rules: MessageRules { MessageRules(330) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__get_consumer_request()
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
    if unsafe c.pointee.consumer.len > 0 { self.consumer = try unsafe Reading.text(c.pointee.consumer, "consumer") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__get_consumer_request__init(c)
    if !consumer.isEmpty {
      unsafe c.pointee.consumer = Writing.bytes(consumer)
    }
  }
}

extension ListConsumersRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ListConsumersRequest
  public static var typeName: String { "carillon.v1.ListConsumersRequest" }
  public static var rules: MessageRules { MessageRules(331) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__list_consumers_request()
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
    unsafe carillon__v1__list_consumers_request__init(c)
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

extension ListConsumersResponse: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ListConsumersResponse
  public static var typeName: String { "carillon.v1.ListConsumersResponse" }
  public static var rules: MessageRules { MessageRules(332) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__list_consumers_response()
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
    if unsafe c.pointee.n_consumers > 0 {
      self.consumers = try unsafe Reading.messages(c.pointee.n_consumers, c.pointee.consumers, "consumers")
    }
    if unsafe c.pointee.next_page_token.len > 0 { self.nextPageToken = try unsafe Reading.text(c.pointee.next_page_token, "next_page_token") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__list_consumers_response__init(c)
    if !consumers.isEmpty {
      unsafe c.pointee.n_consumers = consumers.count
      unsafe c.pointee.consumers = Writing.messages(consumers)
    }
    if !nextPageToken.isEmpty {
      unsafe c.pointee.next_page_token = Writing.bytes(nextPageToken)
    }
  }
}

extension UpdateConsumerRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__UpdateConsumerRequest
  public static var typeName: String { "carillon.v1.UpdateConsumerRequest" }
  public static var rules: MessageRules { MessageRules(333) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__update_consumer_request()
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
    if unsafe c.pointee.consumer != nil {
      self.consumer = try unsafe Reading.message(c.pointee.consumer, "consumer")
    }
    if unsafe c.pointee.update_mask != nil { self.updateMask = try unsafe Reading.mask(c.pointee.update_mask, "update_mask") }
    self.expectedVersion = unsafe c.pointee.expected_version
    self.validateOnly = unsafe c.pointee.validate_only != 0
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__update_consumer_request__init(c)
    if let consumer {
      unsafe c.pointee.consumer = Writing.message(consumer)
    }
    if !updateMask.isEmpty {
      unsafe c.pointee.update_mask = Writing.mask(updateMask)
    }
    unsafe c.pointee.expected_version = expectedVersion
    unsafe c.pointee.validate_only = validateOnly ? 1 : 0
  }
}

extension DeleteConsumerRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__DeleteConsumerRequest
  public static var typeName: String { "carillon.v1.DeleteConsumerRequest" }
  public static var rules: MessageRules { MessageRules(334) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__delete_consumer_request()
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
    if unsafe c.pointee.consumer.len > 0 { self.consumer = try unsafe Reading.text(c.pointee.consumer, "consumer") }
    self.expectedVersion = unsafe c.pointee.expected_version
    self.validateOnly = unsafe c.pointee.validate_only != 0
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__delete_consumer_request__init(c)
    if !consumer.isEmpty {
      unsafe c.pointee.consumer = Writing.bytes(consumer)
    }
    unsafe c.pointee.expected_version = expectedVersion
    unsafe c.pointee.validate_only = validateOnly ? 1 : 0
  }
}

extension PauseConsumerRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__PauseConsumerRequest
  public static var typeName: String { "carillon.v1.PauseConsumerRequest" }
  public static var rules: MessageRules { MessageRules(335) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__pause_consumer_request()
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
    if unsafe c.pointee.consumer.len > 0 { self.consumer = try unsafe Reading.text(c.pointee.consumer, "consumer") }
    if unsafe c.pointee.note.len > 0 { self.note = try unsafe Reading.text(c.pointee.note, "note") }
    if unsafe c.pointee.until_time != nil { self.untilTime = try unsafe Reading.instant(c.pointee.until_time, "until_time") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__pause_consumer_request__init(c)
    if !consumer.isEmpty {
      unsafe c.pointee.consumer = Writing.bytes(consumer)
    }
    if !note.isEmpty {
      unsafe c.pointee.note = Writing.bytes(note)
    }
    if let untilTime {
      unsafe c.pointee.until_time = Writing.instant(untilTime)
    }
  }
}

extension ResumeConsumerRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ResumeConsumerRequest
  public static var typeName: String { "carillon.v1.ResumeConsumerRequest" }
  public static var rules: MessageRules { MessageRules(336) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__resume_consumer_request()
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
    if unsafe c.pointee.consumer.len > 0 { self.consumer = try unsafe Reading.text(c.pointee.consumer, "consumer") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__resume_consumer_request__init(c)
    if !consumer.isEmpty {
      unsafe c.pointee.consumer = Writing.bytes(consumer)
    }
  }
}

extension SeekConsumerRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__SeekConsumerRequest
  public static var typeName: String { "carillon.v1.SeekConsumerRequest" }
  public static var rules: MessageRules { MessageRules(337) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__seek_consumer_request()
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
    if unsafe c.pointee.consumer.len > 0 { self.consumer = try unsafe Reading.text(c.pointee.consumer, "consumer") }
    switch unsafe c.pointee.to_case.rawValue {
    case 2:
      self.to = .offset(unsafe c.pointee.offset)
    case 3:
      if let value = try unsafe Reading.instant(c.pointee.time, "time") { self.to = .time(value) }
    default: break
    }
    self.expectedVersion = unsafe c.pointee.expected_version
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__seek_consumer_request__init(c)
    if !consumer.isEmpty {
      unsafe c.pointee.consumer = Writing.bytes(consumer)
    }
    switch to {
    case .offset(let value):
      unsafe c.pointee.to_case = .init(rawValue: 2)
      unsafe c.pointee.offset = value
    case .time(let value):
      unsafe c.pointee.to_case = .init(rawValue: 3)
      unsafe c.pointee.time = Writing.instant(value)
    case nil: break
    }
    unsafe c.pointee.expected_version = expectedVersion
  }
}

extension Delivery: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__Delivery
  public static var typeName: String { "carillon.v1.Delivery" }
  public static var rules: MessageRules { MessageRules(338) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__delivery()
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
    if unsafe c.pointee.event != nil {
      self.event = try unsafe Reading.message(c.pointee.event, "event")
    }
    self.token = unsafe c.pointee.token
    self.count = unsafe c.pointee.count
    if unsafe c.pointee.deadline_time != nil { self.deadlineTime = try unsafe Reading.instant(c.pointee.deadline_time, "deadline_time") }
    if unsafe c.pointee.acknowledge_timeout != nil { self.acknowledgeTimeout = try unsafe Reading.timeout(c.pointee.acknowledge_timeout, "acknowledge_timeout") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__delivery__init(c)
    if let event {
      unsafe c.pointee.event = Writing.message(event)
    }
    unsafe c.pointee.token = token
    unsafe c.pointee.count = count
    if let deadlineTime {
      unsafe c.pointee.deadline_time = Writing.instant(deadlineTime)
    }
    if let acknowledgeTimeout {
      unsafe c.pointee.acknowledge_timeout = Writing.timeout(acknowledgeTimeout)
    }
  }
}

extension FetchRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__FetchRequest
  public static var typeName: String { "carillon.v1.FetchRequest" }
  public static var rules: MessageRules { MessageRules(339) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__fetch_request()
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
    if unsafe c.pointee.consumer.len > 0 { self.consumer = try unsafe Reading.text(c.pointee.consumer, "consumer") }
    self.count = unsafe c.pointee.count
    if unsafe c.pointee.wait != nil { self.wait = try unsafe Reading.timeout(c.pointee.wait, "wait") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__fetch_request__init(c)
    if !consumer.isEmpty {
      unsafe c.pointee.consumer = Writing.bytes(consumer)
    }
    unsafe c.pointee.count = count
    if let wait {
      unsafe c.pointee.wait = Writing.timeout(wait)
    }
  }
}

extension FetchResponse: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__FetchResponse
  public static var typeName: String { "carillon.v1.FetchResponse" }
  public static var rules: MessageRules { MessageRules(340) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__fetch_response()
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
    if unsafe c.pointee.n_deliveries > 0 {
      self.deliveries = try unsafe Reading.messages(c.pointee.n_deliveries, c.pointee.deliveries, "deliveries")
    }
    if unsafe c.pointee.gap != nil {
      self.gap = try unsafe Reading.message(c.pointee.gap, "gap")
    }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__fetch_response__init(c)
    if !deliveries.isEmpty {
      unsafe c.pointee.n_deliveries = deliveries.count
      unsafe c.pointee.deliveries = Writing.messages(deliveries)
    }
    if let gap {
      unsafe c.pointee.gap = Writing.message(gap)
    }
  }
}

extension DeliveryMark: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__DeliveryMark
  public static var typeName: String { "carillon.v1.DeliveryMark" }
  public static var rules: MessageRules { MessageRules(341) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__delivery_mark()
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
    self.token = unsafe c.pointee.token
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__delivery_mark__init(c)
    unsafe c.pointee.offset = offset
    unsafe c.pointee.token = token
  }
}

extension ConsumeRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ConsumeRequest
  public static var typeName: String { "carillon.v1.ConsumeRequest" }
  public static var rules: MessageRules { MessageRules(342) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__consume_request()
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
    self.sequence = unsafe c.pointee.sequence
    switch unsafe c.pointee.message_case.rawValue {
    case 2:
      self.message = .open(try unsafe Reading.message(c.pointee.open, "open") ?? ConsumeRequest.Open())
    case 3:
      self.message = .credit(try unsafe Reading.message(c.pointee.credit, "credit") ?? ConsumeRequest.Credit())
    case 4:
      self.message = .acknowledge(try unsafe Reading.message(c.pointee.acknowledge, "acknowledge") ?? ConsumeRequest.Marks())
    case 5:
      self.message = .reject(try unsafe Reading.message(c.pointee.reject, "reject") ?? ConsumeRequest.Rejection())
    default: break
    }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__consume_request__init(c)
    unsafe c.pointee.sequence = sequence
    switch message {
    case .open(let value):
      unsafe c.pointee.message_case = .init(rawValue: 2)
      unsafe c.pointee.open = Writing.message(value)
    case .credit(let value):
      unsafe c.pointee.message_case = .init(rawValue: 3)
      unsafe c.pointee.credit = Writing.message(value)
    case .acknowledge(let value):
      unsafe c.pointee.message_case = .init(rawValue: 4)
      unsafe c.pointee.acknowledge = Writing.message(value)
    case .reject(let value):
      unsafe c.pointee.message_case = .init(rawValue: 5)
      unsafe c.pointee.reject = Writing.message(value)
    case nil: break
    }
  }
}

extension ConsumeRequest.Open: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ConsumeRequest__Open
  public static var typeName: String { "carillon.v1.ConsumeRequest.Open" }
  public static var rules: MessageRules { MessageRules(343) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__consume_request__open()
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
    if unsafe c.pointee.consumer.len > 0 { self.consumer = try unsafe Reading.text(c.pointee.consumer, "consumer") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__consume_request__open__init(c)
    if !consumer.isEmpty {
      unsafe c.pointee.consumer = Writing.bytes(consumer)
    }
  }
}

extension ConsumeRequest.Credit: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ConsumeRequest__Credit
  public static var typeName: String { "carillon.v1.ConsumeRequest.Credit" }
  public static var rules: MessageRules { MessageRules(344) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__consume_request__credit()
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
    unsafe carillon__v1__consume_request__credit__init(c)
    unsafe c.pointee.count = count
  }
}

extension ConsumeRequest.Marks: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ConsumeRequest__Marks
  public static var typeName: String { "carillon.v1.ConsumeRequest.Marks" }
  public static var rules: MessageRules { MessageRules(345) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__consume_request__marks()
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
    if unsafe c.pointee.n_marks > 0 {
      self.marks = try unsafe Reading.messages(c.pointee.n_marks, c.pointee.marks, "marks")
    }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__consume_request__marks__init(c)
    if !marks.isEmpty {
      unsafe c.pointee.n_marks = marks.count
      unsafe c.pointee.marks = Writing.messages(marks)
    }
  }
}

extension ConsumeRequest.Rejection: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ConsumeRequest__Rejection
  public static var typeName: String { "carillon.v1.ConsumeRequest.Rejection" }
  public static var rules: MessageRules { MessageRules(346) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__consume_request__rejection()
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
    if unsafe c.pointee.n_marks > 0 {
      self.marks = try unsafe Reading.messages(c.pointee.n_marks, c.pointee.marks, "marks")
    }
    if unsafe c.pointee.delay != nil { self.delay = try unsafe Reading.timeout(c.pointee.delay, "delay") }
    if unsafe c.pointee.reason.len > 0 { self.reason = try unsafe Reading.text(c.pointee.reason, "reason") }
    self.final = unsafe c.pointee.final != 0
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__consume_request__rejection__init(c)
    if !marks.isEmpty {
      unsafe c.pointee.n_marks = marks.count
      unsafe c.pointee.marks = Writing.messages(marks)
    }
    if let delay {
      unsafe c.pointee.delay = Writing.timeout(delay)
    }
    if !reason.isEmpty {
      unsafe c.pointee.reason = Writing.bytes(reason)
    }
    unsafe c.pointee.final = final ? 1 : 0
  }
}

extension ConsumeResponse: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ConsumeResponse
  public static var typeName: String { "carillon.v1.ConsumeResponse" }
  public static var rules: MessageRules { MessageRules(347) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__consume_response()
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
    switch unsafe c.pointee.message_case.rawValue {
    case 1:
      self.message = .delivery(try unsafe Reading.message(c.pointee.delivery, "delivery") ?? Delivery())
    case 2:
      self.message = .result(try unsafe Reading.message(c.pointee.result, "result") ?? ConsumeResponse.Result())
    case 3:
      self.message = .gap(try unsafe Reading.message(c.pointee.gap, "gap") ?? SubscribeResponse.Gap())
    case 4:
      self.message = .mark(try unsafe Reading.message(c.pointee.mark, "mark") ?? SubscribeResponse.Mark())
    default: break
    }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__consume_response__init(c)
    switch message {
    case .delivery(let value):
      unsafe c.pointee.message_case = .init(rawValue: 1)
      unsafe c.pointee.delivery = Writing.message(value)
    case .result(let value):
      unsafe c.pointee.message_case = .init(rawValue: 2)
      unsafe c.pointee.result = Writing.message(value)
    case .gap(let value):
      unsafe c.pointee.message_case = .init(rawValue: 3)
      unsafe c.pointee.gap = Writing.message(value)
    case .mark(let value):
      unsafe c.pointee.message_case = .init(rawValue: 4)
      unsafe c.pointee.mark = Writing.message(value)
    case nil: break
    }
  }
}

extension ConsumeResponse.Result: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ConsumeResponse__Result
  public static var typeName: String { "carillon.v1.ConsumeResponse.Result" }
  public static var rules: MessageRules { MessageRules(348) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__consume_response__result()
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
    self.sequence = unsafe c.pointee.sequence
    if unsafe c.pointee.error != nil {
      self.error = try unsafe Reading.message(c.pointee.error, "error")
    }
    if unsafe c.pointee.n_unknown > 0 {
      self.unknown = try unsafe Reading.messages(c.pointee.n_unknown, c.pointee.unknown, "unknown")
    }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__consume_response__result__init(c)
    unsafe c.pointee.sequence = sequence
    if let error {
      unsafe c.pointee.error = Writing.message(error)
    }
    if !unknown.isEmpty {
      unsafe c.pointee.n_unknown = unknown.count
      unsafe c.pointee.unknown = Writing.messages(unknown)
    }
  }
}

extension AcknowledgeRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__AcknowledgeRequest
  public static var typeName: String { "carillon.v1.AcknowledgeRequest" }
  public static var rules: MessageRules { MessageRules(349) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__acknowledge_request()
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
    if unsafe c.pointee.consumer.len > 0 { self.consumer = try unsafe Reading.text(c.pointee.consumer, "consumer") }
    if unsafe c.pointee.n_marks > 0 {
      self.marks = try unsafe Reading.messages(c.pointee.n_marks, c.pointee.marks, "marks")
    }
    self.upToOffset = unsafe c.pointee.up_to_offset
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__acknowledge_request__init(c)
    if !consumer.isEmpty {
      unsafe c.pointee.consumer = Writing.bytes(consumer)
    }
    if !marks.isEmpty {
      unsafe c.pointee.n_marks = marks.count
      unsafe c.pointee.marks = Writing.messages(marks)
    }
    unsafe c.pointee.up_to_offset = upToOffset
  }
}

extension AcknowledgeResponse: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__AcknowledgeResponse
  public static var typeName: String { "carillon.v1.AcknowledgeResponse" }
  public static var rules: MessageRules { MessageRules(350) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__acknowledge_response()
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
    self.acknowledgedOffset = unsafe c.pointee.acknowledged_offset
    if unsafe c.pointee.n_unknown > 0 {
      self.unknown = try unsafe Reading.messages(c.pointee.n_unknown, c.pointee.unknown, "unknown")
    }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__acknowledge_response__init(c)
    unsafe c.pointee.acknowledged_offset = acknowledgedOffset
    if !unknown.isEmpty {
      unsafe c.pointee.n_unknown = unknown.count
      unsafe c.pointee.unknown = Writing.messages(unknown)
    }
  }
}

extension RejectRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__RejectRequest
  public static var typeName: String { "carillon.v1.RejectRequest" }
  public static var rules: MessageRules { MessageRules(351) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__reject_request()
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
    if unsafe c.pointee.consumer.len > 0 { self.consumer = try unsafe Reading.text(c.pointee.consumer, "consumer") }
    if unsafe c.pointee.n_marks > 0 {
      self.marks = try unsafe Reading.messages(c.pointee.n_marks, c.pointee.marks, "marks")
    }
    if unsafe c.pointee.delay != nil { self.delay = try unsafe Reading.timeout(c.pointee.delay, "delay") }
    if unsafe c.pointee.reason.len > 0 { self.reason = try unsafe Reading.text(c.pointee.reason, "reason") }
    self.final = unsafe c.pointee.final != 0
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__reject_request__init(c)
    if !consumer.isEmpty {
      unsafe c.pointee.consumer = Writing.bytes(consumer)
    }
    if !marks.isEmpty {
      unsafe c.pointee.n_marks = marks.count
      unsafe c.pointee.marks = Writing.messages(marks)
    }
    if let delay {
      unsafe c.pointee.delay = Writing.timeout(delay)
    }
    if !reason.isEmpty {
      unsafe c.pointee.reason = Writing.bytes(reason)
    }
    unsafe c.pointee.final = final ? 1 : 0
  }
}

extension RejectResponse: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__RejectResponse
  public static var typeName: String { "carillon.v1.RejectResponse" }
  public static var rules: MessageRules { MessageRules(352) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__reject_response()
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
    if unsafe c.pointee.n_unknown > 0 {
      self.unknown = try unsafe Reading.messages(c.pointee.n_unknown, c.pointee.unknown, "unknown")
    }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__reject_response__init(c)
    if !unknown.isEmpty {
      unsafe c.pointee.n_unknown = unknown.count
      unsafe c.pointee.unknown = Writing.messages(unknown)
    }
  }
}

extension ReleaseDeliveriesRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ReleaseDeliveriesRequest
  public static var typeName: String { "carillon.v1.ReleaseDeliveriesRequest" }
  public static var rules: MessageRules { MessageRules(353) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__release_deliveries_request()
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
    if unsafe c.pointee.consumer.len > 0 { self.consumer = try unsafe Reading.text(c.pointee.consumer, "consumer") }
    if unsafe c.pointee.n_marks > 0 {
      self.marks = try unsafe Reading.messages(c.pointee.n_marks, c.pointee.marks, "marks")
    }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__release_deliveries_request__init(c)
    if !consumer.isEmpty {
      unsafe c.pointee.consumer = Writing.bytes(consumer)
    }
    if !marks.isEmpty {
      unsafe c.pointee.n_marks = marks.count
      unsafe c.pointee.marks = Writing.messages(marks)
    }
  }
}

extension ReleaseDeliveriesResponse: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ReleaseDeliveriesResponse
  public static var typeName: String { "carillon.v1.ReleaseDeliveriesResponse" }
  public static var rules: MessageRules { MessageRules(354) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__release_deliveries_response()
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
    if unsafe c.pointee.n_unknown > 0 {
      self.unknown = try unsafe Reading.messages(c.pointee.n_unknown, c.pointee.unknown, "unknown")
    }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__release_deliveries_response__init(c)
    if !unknown.isEmpty {
      unsafe c.pointee.n_unknown = unknown.count
      unsafe c.pointee.unknown = Writing.messages(unknown)
    }
  }
}

extension ExtendDeliveriesRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ExtendDeliveriesRequest
  public static var typeName: String { "carillon.v1.ExtendDeliveriesRequest" }
  public static var rules: MessageRules { MessageRules(355) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__extend_deliveries_request()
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
    if unsafe c.pointee.consumer.len > 0 { self.consumer = try unsafe Reading.text(c.pointee.consumer, "consumer") }
    if unsafe c.pointee.n_marks > 0 {
      self.marks = try unsafe Reading.messages(c.pointee.n_marks, c.pointee.marks, "marks")
    }
    if unsafe c.pointee.duration != nil { self.duration = try unsafe Reading.timeout(c.pointee.duration, "duration") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__extend_deliveries_request__init(c)
    if !consumer.isEmpty {
      unsafe c.pointee.consumer = Writing.bytes(consumer)
    }
    if !marks.isEmpty {
      unsafe c.pointee.n_marks = marks.count
      unsafe c.pointee.marks = Writing.messages(marks)
    }
    if let duration {
      unsafe c.pointee.duration = Writing.timeout(duration)
    }
  }
}

extension ExtendDeliveriesResponse: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ExtendDeliveriesResponse
  public static var typeName: String { "carillon.v1.ExtendDeliveriesResponse" }
  public static var rules: MessageRules { MessageRules(356) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__extend_deliveries_response()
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
    if unsafe c.pointee.n_unknown > 0 {
      self.unknown = try unsafe Reading.messages(c.pointee.n_unknown, c.pointee.unknown, "unknown")
    }
    if unsafe c.pointee.deadline_time != nil { self.deadlineTime = try unsafe Reading.instant(c.pointee.deadline_time, "deadline_time") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__extend_deliveries_response__init(c)
    if !unknown.isEmpty {
      unsafe c.pointee.n_unknown = unknown.count
      unsafe c.pointee.unknown = Writing.messages(unknown)
    }
    if let deadlineTime {
      unsafe c.pointee.deadline_time = Writing.instant(deadlineTime)
    }
  }
}

extension DeadLetter: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__DeadLetter
  public static var typeName: String { "carillon.v1.DeadLetter" }
  public static var rules: MessageRules { MessageRules(357) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__dead_letter()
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
    if unsafe c.pointee.event != nil {
      self.event = try unsafe Reading.message(c.pointee.event, "event")
    }
    self.deliveries = unsafe c.pointee.deliveries
    if unsafe c.pointee.reason.len > 0 { self.reason = try unsafe Reading.text(c.pointee.reason, "reason") }
    if unsafe c.pointee.time != nil { self.time = try unsafe Reading.instant(c.pointee.time, "time") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__dead_letter__init(c)
    if let event {
      unsafe c.pointee.event = Writing.message(event)
    }
    unsafe c.pointee.deliveries = deliveries
    if !reason.isEmpty {
      unsafe c.pointee.reason = Writing.bytes(reason)
    }
    if let time {
      unsafe c.pointee.time = Writing.instant(time)
    }
  }
}

extension ListDeadLettersRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ListDeadLettersRequest
  public static var typeName: String { "carillon.v1.ListDeadLettersRequest" }
  public static var rules: MessageRules { MessageRules(358) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__list_dead_letters_request()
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
    if unsafe c.pointee.consumer.len > 0 { self.consumer = try unsafe Reading.text(c.pointee.consumer, "consumer") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__list_dead_letters_request__init(c)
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
    if !consumer.isEmpty {
      unsafe c.pointee.consumer = Writing.bytes(consumer)
    }
  }
}

extension ListDeadLettersResponse: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ListDeadLettersResponse
  public static var typeName: String { "carillon.v1.ListDeadLettersResponse" }
  public static var rules: MessageRules { MessageRules(359) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__list_dead_letters_response()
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
    if unsafe c.pointee.n_dead_letters > 0 {
      self.deadLetters = try unsafe Reading.messages(c.pointee.n_dead_letters, c.pointee.dead_letters, "dead_letters")
    }
    if unsafe c.pointee.next_page_token.len > 0 { self.nextPageToken = try unsafe Reading.text(c.pointee.next_page_token, "next_page_token") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__list_dead_letters_response__init(c)
    if !deadLetters.isEmpty {
      unsafe c.pointee.n_dead_letters = deadLetters.count
      unsafe c.pointee.dead_letters = Writing.messages(deadLetters)
    }
    if !nextPageToken.isEmpty {
      unsafe c.pointee.next_page_token = Writing.bytes(nextPageToken)
    }
  }
}

extension RequeueDeadLettersRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__RequeueDeadLettersRequest
  public static var typeName: String { "carillon.v1.RequeueDeadLettersRequest" }
  public static var rules: MessageRules { MessageRules(360) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__requeue_dead_letters_request()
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
    if unsafe c.pointee.consumer.len > 0 { self.consumer = try unsafe Reading.text(c.pointee.consumer, "consumer") }
    if unsafe c.pointee.selection != nil {
      self.selection = try unsafe Reading.message(c.pointee.selection, "selection")
    }
    self.validateOnly = unsafe c.pointee.validate_only != 0
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__requeue_dead_letters_request__init(c)
    if !consumer.isEmpty {
      unsafe c.pointee.consumer = Writing.bytes(consumer)
    }
    if let selection {
      unsafe c.pointee.selection = Writing.message(selection)
    }
    unsafe c.pointee.validate_only = validateOnly ? 1 : 0
  }
}

extension DiscardDeadLettersRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__DiscardDeadLettersRequest
  public static var typeName: String { "carillon.v1.DiscardDeadLettersRequest" }
  public static var rules: MessageRules { MessageRules(361) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__discard_dead_letters_request()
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
    if unsafe c.pointee.consumer.len > 0 { self.consumer = try unsafe Reading.text(c.pointee.consumer, "consumer") }
    if unsafe c.pointee.selection != nil {
      self.selection = try unsafe Reading.message(c.pointee.selection, "selection")
    }
    self.validateOnly = unsafe c.pointee.validate_only != 0
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__discard_dead_letters_request__init(c)
    if !consumer.isEmpty {
      unsafe c.pointee.consumer = Writing.bytes(consumer)
    }
    if let selection {
      unsafe c.pointee.selection = Writing.message(selection)
    }
    unsafe c.pointee.validate_only = validateOnly ? 1 : 0
  }
}
