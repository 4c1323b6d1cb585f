import Messages
import Units

/// An event that a worker or a client asks to publish.
struct NewEvent: Sendable, Hashable {
  var name = ""
  /// Empty: the publisher's own name.
  var source = ""
  var key = ""
  var payload: Bytes = []
  var contentType = ""
  var headers: [Label] = []
  /// `none`: as the publisher's place in a chain determines.
  var cause = RecordID.none
  var root = RecordID.none
  /// After the time of the entry; nil publishes it at once.
  var notBefore: Instant?
}

/// The origin of a published event.
struct EventOrigin: Sendable {
  /// The event or execution that caused it.
  var cause = RecordID.none
  /// The first record of its chain; `none` if that is the event itself.
  var root = RecordID.none
  var execution = RecordID.none
  /// The listeners in its chain.
  var chain: [RecordID] = []
  /// The source of events that name none.
  var source = ""
  var principal = ""
  var isNamedByRoot = false
}

extension EventRecord {
  /// The event without its offset.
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
    headers = new.headers
    chain = origin.chain
    isNamedByRoot = origin.isNamedByRoot
    notBefore = new.notBefore
  }
}
