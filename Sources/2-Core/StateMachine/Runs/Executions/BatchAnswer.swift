import Messages
import Units

/// An encoded `EnqueueBatchResponse`, written item by item. If the request has an idempotency key,
/// every node builds the response in apply, where creating 10,000 messages would block the event
/// loop for milliseconds.
///
/// Only fields that every machine version knows and stores are written.
struct BatchAnswer {
  private(set) var bytes = Bytes()

  /// A template for one element of `responses`, with zeros for the id, the disposition and the
  /// state.
  private static let item: Bytes =
    [0x0A, 19, 0x0A, 13] + Bytes(repeating: 0, count: 13) + [0x10, 0, 0x18, 0]

  init(expecting count: Int) { bytes.reserveCapacity(count * BatchAnswer.item.count) }

  /// - Precondition: Neither value is `unspecified`, which an encoder would omit.
  mutating func add(
    _ id: RecordID, _ disposition: EnqueueResponse.Disposition, _ state: Execution.State
  ) {
    let start = bytes.count
    bytes += BatchAnswer.item
    var item = bytes.mutableSpan
    for (index, letter) in id.text.utf8.enumerated() { item[start + 4 + index] = letter }
    item[start + 18] = UInt8(disposition.rawValue)
    item[start + 20] = UInt8(state.rawValue)
  }

  /// Returns the `EnqueueResponse` for a single new execution.
  static func created(_ id: RecordID, _ state: Execution.State) -> Bytes {
    var bytes = Bytes()
    bytes.reserveCapacity(19)
    bytes.appendField(1, content: id.text.utf8)
    bytes.appendField(2, varint: UInt64(EnqueueResponse.Disposition.created.rawValue))
    bytes.appendField(3, varint: UInt64(state.rawValue))
    return bytes
  }
}
