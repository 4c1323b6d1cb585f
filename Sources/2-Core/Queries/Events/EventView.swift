import Messages
public import StateMachine
public import Units

extension StateMachine {
  /// The offset that the next event will get.
  public var nextEvent: UInt64 { events.next }
  /// The first offset that has not been trimmed.
  public var firstEvent: UInt64 { events.first }

  /// Answers an `EventRange` query with a `ListEventsResponse` of consecutive events that start at
  /// the requested offset.
  func eventRange(_ body: Bytes) throws(Failure) -> QueryStep {
    guard let range = EventRange(body) else {
      throw Failure(.invalidArgument, .messageMalformed, "the requested event range is malformed")
    }
    let response = ListEventsResponse(firstOffset: events.first, lastOffset: events.next - 1)
    let from = max(range.from, events.first)
    guard from < events.next else { return .answer(response.encoded()) }
    let scan = Keys.Range(lower: Keys.key(.event, from), upper: Keys.key(.event, events.next))
    return .read(
      [.scan(scan, reversed: false, limit: Int(range.limit), bytes: 1 << 20)],
      QueryRun { [response] found in
        var response = response
        for record in found.first ?? [] {
          guard let event = EventReads.event(record) else { continue }
          response.events.append(Rendering.event(event))
        }
        return .answer(response.encoded())
      })
  }
}

/// The body of `QueryKind.eventRange`.
public struct EventRange: Hashable, Sendable {
  public var from: UInt64
  /// The maximum number of events to return, which is at most 1,000.
  public var limit: UInt32

  public init(from: UInt64, limit: UInt32) {
    self.from = from
    self.limit = min(limit, 1_000)
  }

  public func encoded() -> Bytes {
    var bytes: Bytes = []
    bytes.append(littleEndian: from)
    bytes.append(littleEndian: limit)
    return bytes
  }

  init?(_ bytes: Bytes) {
    var reader = ByteReader(bytes)
    guard let from = reader.littleEndian(UInt64.self), let limit = reader.littleEndian(UInt32.self),
      reader.remaining == 0
    else { return nil }
    self.init(from: from, limit: limit)
  }
}

extension Rendering {
  /// Renders an event. Keep this in sync with `EventRecord.subscribeResponse`, which writes the
  /// same fields.
  static func event(_ record: EventRecord) -> Event {
    var event = Event(id: record.id.text, offset: record.offset, name: record.name)
    event.payload = record.payload
    event.contentType = record.contentType
    event.source = record.source
    event.key = record.key
    event.time = record.time
    event.causation = text(record.cause)
    event.correlation = record.root == record.id ? "" : text(record.root)
    event.system = record.isSystem
    event.creator = record.principal
    event.headers = record.headers
    event.notBeforeTime = record.notBefore
    return event
  }
}
