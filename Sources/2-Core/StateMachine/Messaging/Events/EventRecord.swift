import Definitions
public import Messages
public import Units

/// A stored event.
public struct EventRecord: Hashable, Sendable {
  public var offset: UInt64 = 0
  public var id = RecordID.none
  public var time = Instant.epoch
  public var name = ""
  public var source = ""
  public var key = ""
  public var payload: Bytes = []
  public var contentType = ""
  /// The event or execution that caused this event.
  public var cause = RecordID.none
  /// The first record of the chain of causes.
  public var root = RecordID.none
  /// The execution that emitted this event, or that the event describes.
  public var execution = RecordID.none
  public var principal = ""
  /// The requesters of `execution`, who also become the requesters of the runs that the event starts.
  var requesters: Boxed<[String]>?
  /// Set if a scheduled run has led to the event.
  var scheduled: ScheduledTime?
  public var headers: [Label] = []
  /// The listeners that led to this event.
  var chain: [RecordID] = []
  /// Set if the event is or was delayed.
  public var notBefore: Instant?
  /// The entry that published a delayed event. Zero while the event is waiting.
  var publishingEntry = LogIndex.zero
  /// Set for the completion event of a root execution, whose `FinishedExecution` refers to the
  /// event instead of a `TraceRecord`. Such an event is stored without a root.
  package var isNamedByRoot = false
  /// Whether `headers` came from the request to a hook, so that filters ignore the case of their
  /// names. Such an event has no chain and no delay, and is marked by storing its empty chain.
  var hasHTTPHeaders = false

  public init() {}

  /// Whether this is the call with which GitHub tests a new webhook.
  package var isPing: Bool {
    hasHTTPHeaders && headers.contains(Label(HookHeaders.gitHubEvent, "ping"))
  }

  package var hasTraceRecord: Bool { root != id && !isNamedByRoot }

  /// The entry that assigned the event's offset. A delayed event's id comes from an earlier entry.
  package var entry: LogIndex { notBefore == nil ? id.index : publishingEntry }

  /// The key of the record that maps a delayed event's id to its offset.
  package var offsetKey: Bytes? { notBefore == nil ? nil : Keys.key(.eventOffset, id) }

  /// The approximate size in memory. Limits in apply depend on this value, so the formula must
  /// never change.
  var memorySize: Int {
    let texts = [name, source, key, contentType, principal].reduce(0) { $0 + $1.utf8.count }
    let labels = headers.reduce(0) { $0 + 32 + $1.key.utf8.count + $1.value.utf8.count }
    return 256 + payload.count + texts + labels + 8 * chain.count
  }

  func encoded() -> Bytes {
    var record = RecordWriter(capacity: 96 + payload.count)
    write(to: &record)
    return record.bytes
  }

  func write(to record: inout RecordWriter) {
    let format: UInt8 = if case .some = requesters { 2 } else { 1 }
    record.byte(scheduled == nil ? format : format + 2)
    if let requesters { record.texts(requesters.value) }
    scheduled?.write(to: &record)
    record.id(id)
    record.time(time)
    record.text(name)
    record.text(source)
    record.text(key)
    record.text(contentType)
    record.id(cause)
    record.id(isNamedByRoot ? .none : root)
    record.id(execution)
    record.text(principal)
    record.number(headers.count)
    for header in headers {
      record.text(header.key)
      record.text(header.value)
    }
    record.blob(payload)
    if !chain.isEmpty || notBefore != nil || hasHTTPHeaders {
      record.numbers(chain.map(\.rawValue))
    }
    if let notBefore {
      record.time(notBefore)
      record.number(publishingEntry.rawValue)
    }
  }

  public init?(offset: UInt64, _ bytes: Bytes) {
    var record = RecordReader(bytes)
    let format = record.byte()
    guard (1...4).contains(format) else { return nil }
    if format % 2 == 0 { requesters = Boxed(record.texts()) }
    if format > 2 { scheduled = ScheduledTime(from: &record) }
    self.offset = offset
    id = record.id()
    time = record.time()
    name = record.text()
    source = record.text()
    key = record.text()
    contentType = record.text()
    cause = record.id()
    root = record.id()
    execution = record.id()
    if root == .none, execution != .none { (root, isNamedByRoot) = (execution, true) }
    principal = record.text()
    for _ in 0..<record.items() {
      headers.append(Label(record.text(), record.text()))
    }
    payload = record.blob()
    if !record.isAtEnd {
      chain = record.numbers().map { RecordID($0) }
      hasHTTPHeaders = chain.isEmpty && record.isAtEnd
    }
    if !record.isAtEnd {
      notBefore = record.time()
      publishingEntry = LogIndex(record.number())
    }
    if record.isDamaged { return nil }
  }
}

extension EventRecord {
  /// Whether this is a system event, which Carillon itself publishes.
  public var isSystem: Bool { source == StateMachine.systemSource }
}
