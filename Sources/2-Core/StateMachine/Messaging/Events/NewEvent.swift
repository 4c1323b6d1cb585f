import Definitions
import Messages
import Units

/// An event that a worker or a client wants to publish.
struct NewEvent: Sendable, Hashable {
  var name = ""
  /// If empty, the publisher's name is used.
  var source = ""
  var key = ""
  var payload: Bytes = []
  var contentType = ""
  var headers: [Label] = []
  /// If `cause` or `root` is `none`, it is taken from the publisher's position in its chain.
  var cause = RecordID.none
  var root = RecordID.none
  /// A time after the entry's timestamp, or nil to publish the event immediately.
  var notBefore: Instant?
  var hasHTTPHeaders = false
}

/// The origin of a published event.
struct EventOrigin: Sendable {
  /// The event or execution that caused the event.
  var cause = RecordID.none
  /// The first record of the event's chain, or `none` if that is the event itself.
  var root = RecordID.none
  var execution = RecordID.none
  /// The listeners in the event's chain.
  var chain: [RecordID] = []
  /// The source for events that do not specify one.
  var source = ""
  var principal = ""
  var isNamedByRoot = false
  var requesters: Boxed<[String]>?
  var scheduled: ScheduledTime?
}

extension EventOrigin {
  /// The origin of an event that an execution emits, or that describes the execution.
  @inline(__always)
  init(of execution: borrowing LiveExecution, source: String) {
    self.init(
      cause: execution.id, root: execution.root, execution: execution.id, chain: execution.chain,
      source: source, requesters: execution.options.sharedRequesters,
      scheduled: execution.scheduledTime)
  }
}

extension EventRecord {
  /// Creates an event that does not have an offset yet.
  init(_ new: borrowing NewEvent, _ origin: borrowing EventOrigin, id: RecordID, at time: Instant) {
    self.init()
    fill(new, origin, id: id, at: time)
  }

  @inline(never)
  private mutating func fill(_ new: NewEvent, _ origin: EventOrigin, id: RecordID, at time: Instant)
  {
    self.id = id
    self.time = time
    name = new.name
    source = new.source.isEmpty ? origin.source : new.source
    key = new.key
    payload = new.payload
    contentType = new.contentType
    cause = new.cause == .none ? origin.cause : new.cause
    root = new.root == .none ? origin.root : new.root
    if root == .none { root = id }
    execution = origin.execution
    principal = origin.principal
    requesters = origin.requesters
    scheduled = origin.scheduled
    headers = new.headers
    hasHTTPHeaders = new.hasHTTPHeaders
    chain = origin.chain
    isNamedByRoot = origin.isNamedByRoot
    notBefore = new.notBefore
  }
}
