import Messages
import Units

/// An encoded `EnqueueBatchResponse`, written item by item. Every node makes it in apply if the
/// request has an idempotency key, and 10,000 messages would block their event loops for milliseconds.
///
/// It writes only fields that every machine version knows and keeps.
struct BatchAnswer {
  private(set) var bytes = Bytes()

  /// One element of `responses`, with the id, the disposition and the state left out.
  private static let item: Bytes =
    [0x0A, 19, 0x0A, 13] + Bytes(repeating: 0, count: 13) + [0x10, 0, 0x18, 0]

  init(expecting count: Int) { bytes.reserveCapacity(count * BatchAnswer.item.count) }

  /// - Precondition: neither value is `unspecified`, which an encoder would leave out.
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
}
