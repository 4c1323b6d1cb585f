import DequeModule
import Units

/// The payloads of the newest entries, without a gap up to the end of the log.
struct PayloadWindow: Sendable {
  /// A leader's payloads have room for more commands, so a small one occupies many times its size.
  static let maxCount = 8_192

  /// The index of the first payload, or of the next entry if the window is empty.
  private(set) var first: LogIndex
  private var payloads: Deque<Bytes> = []
  private(set) var bytes = 0

  init(next: LogIndex) { first = next }

  var next: LogIndex { first.advanced(by: payloads.count) }

  func payload(at index: LogIndex) -> Bytes? {
    let offset = index.distance(from: first)
    return offset >= 0 && offset < payloads.count ? payloads[offset] : nil
  }

  mutating func append(_ payload: Bytes, at index: LogIndex) {
    precondition(index == next, "payload \(index) does not follow \(next.previous())")
    bytes += payload.count
    payloads.append(payload)
  }

  /// Drops the payloads from `index` on, because their entries were truncated.
  mutating func truncate(from index: LogIndex) {
    while next > index, let last = payloads.popLast() { bytes -= last.count }
    if payloads.isEmpty { first = min(first, index) }
  }

  /// Drops the oldest payloads until at most `limit` bytes and `maxCount` payloads are left, but
  /// never a payload above `index`.
  mutating func evict(to limit: Int, upTo index: LogIndex) {
    while bytes > limit || payloads.count > Self.maxCount, first <= index,
      let oldest = payloads.popFirst()
    {
      bytes -= oldest.count
      first = first.next()
    }
  }

  /// Drops all payloads. The next one will be for entry `next`.
  mutating func reset(next: LogIndex) {
    payloads.removeAll()
    bytes = 0
    first = next
  }
}
