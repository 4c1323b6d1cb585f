public import Messages
public import Units

/// An event as stored.
public struct EventRecord: Hashable, Sendable {
  public var offset: UInt64 = 0
  public var id = RecordID.none
  public var time = Instant.epoch
  public var name = ""
  public var source = ""
  public var key = ""
  public var payload: Bytes = []
  public var contentType = ""
  /// The event or execution that caused it.
  public var cause = RecordID.none
  /// The first record of the chain of causes.
  public var root = RecordID.none
  /// The execution that emitted it, or that it describes.
  public var execution = RecordID.none
  public var principal = ""
  public var headers: [Label] = []
  /// The listeners that led to it; stored from machine version 9 on.
  var chain: [RecordID] = []
  /// Set if it is or was delayed.
  public var notBefore: Instant?
  /// Of a delayed event; zero while it waits.
  var publishingEntry = LogIndex.zero
  /// Set for the completion of a root, whose `FinishedExecution` leads to the event in place of a
  /// `TraceRecord`. It is stored as an event without a root.
  var isNamedByRoot = false

  public init() {}

  var hasTraceRecord: Bool { root != id && !isNamedByRoot }

  /// The entry that gave it its offset. A delayed event has the id of an earlier one.
  var entry: LogIndex { notBefore == nil ? id.index : publishingEntry }

  /// The record that leads from a delayed event's id to its offset.
  var offsetKey: Bytes? { notBefore == nil ? nil : Keys.key(.eventOffset, id) }

  /// About what it takes in memory. Bounds in apply count it, so the formula never changes.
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
    record.byte(1)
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
    if !chain.isEmpty || notBefore != nil { record.numbers(chain.map(\.rawValue)) }
    if let notBefore {
      record.time(notBefore)
      record.number(publishingEntry.rawValue)
    }
  }

  public init?(offset: UInt64, _ bytes: Bytes) {
    var record = RecordReader(bytes)
    guard record.byte() == 1 else { return nil }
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
    if !record.isAtEnd { chain = record.numbers().map { RecordID($0) } }
    if !record.isAtEnd {
      notBefore = record.time()
      publishingEntry = LogIndex(record.number())
    }
    if record.isDamaged { return nil }
  }
}
