import Definitions
import Messages
public import StateMachine
public import Units

extension EventRecord {
  /// Encodes a `SubscribeResponse` that contains `Rendering.event(self)`. Subscribers read millions
  /// of historical events, so this writes the bytes without building a message first.
  public func subscribeResponse() -> Bytes {
    var event = RecordWriter(capacity: 256 + payload.count)
    event.field(1, id.text)
    event.field(2, offset)
    event.field(3, name)
    if !payload.isEmpty { event.field(4, payload) }
    event.field(5, contentType)
    event.field(6, source)
    event.field(7, key)
    event.field(8, time)
    event.field(9, Rendering.text(cause))
    if root != id { event.field(10, Rendering.text(root)) }
    event.field(11, isSystem ? 1 : 0)
    event.field(13, principal)
    for header in headers {
      var entry = RecordWriter()
      entry.field(1, header.key)
      entry.field(2, header.value)
      event.field(16, entry)
    }
    if let notBefore { event.field(21, notBefore) }
    var response = RecordWriter(capacity: 6 + event.count)
    response.field(1, event)
    return response.bytes
  }
}

/// Records encode numbers and lengths in the same way as Protocol Buffers.
extension RecordWriter {
  fileprivate mutating func field(_ tag: Int, _ value: UInt64) {
    guard value != 0 else { return }
    number(tag << 3)
    number(value)
  }

  fileprivate mutating func field(_ tag: Int, _ value: String) {
    guard !value.isEmpty else { return }
    number(tag << 3 | 2)
    text(value)
  }

  fileprivate mutating func field(_ tag: Int, _ value: Bytes) {
    number(tag << 3 | 2)
    blob(value)
  }

  fileprivate mutating func field(_ tag: Int, _ message: RecordWriter) {
    number(tag << 3 | 2)
    number(message.count)
    append(message)
  }

  fileprivate mutating func field(_ tag: Int, _ value: Instant) {
    var stamp = RecordWriter(capacity: 20)
    stamp.field(1, UInt64(bitPattern: value.seconds))
    stamp.field(2, UInt64(value.microseconds - value.seconds * 1_000_000) * 1_000)
    field(tag, stamp)
  }
}
