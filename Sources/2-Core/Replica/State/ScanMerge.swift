package import Queries
package import StateMachine
import Units

/// A scan over overlay and store. The overlay's entries at the start of the scan hide the store's
/// records with the same keys, no matter how many store reads the scan takes.
///
/// A scan is not atomic. It may or may not include what is written while it runs, but it includes
/// every record that exists for its whole duration.
struct ScanMerge: Sendable {
  private var range: Keys.Range
  private let reversed: Bool
  private let limit: Int
  private let bytes: Int
  private var overlay: ArraySlice<Overlay.Item>
  private(set) var found: [StoreRecord] = []
  private var foundBytes = 0

  /// The maximum number of extra records that a store read requests to make up for those that the
  /// overlay hides.
  private static let hiddenRecordLimit = 1_024

  init(
    _ range: Keys.Range, reversed: Bool, limit: Int, bytes: Int, overlay: [Overlay.Item]
  ) {
    self.range = range
    self.reversed = reversed
    self.limit = max(1, limit)
    self.bytes = max(1, bytes)
    self.overlay = overlay[...]
  }

  /// The next read to send to the store.
  var read: StoreRead {
    .scan(
      range, reversed: reversed,
      limit: limit - found.count + min(overlay.count, ScanMerge.hiddenRecordLimit),
      bytes: max(1, bytes - foundBytes))
  }

  private var isFull: Bool { found.count >= limit || foundBytes >= bytes }

  /// Merges a result of the store; returns true once the scan is done.
  mutating func add(_ result: StoreReadResult) -> Bool {
    for record in result.records {
      emitOverlay(before: record.key)
      if isFull { return true }
      if let next = overlay.first, next.key == record.key {
        overlay.removeFirst()
        if let value = next.value { emit(StoreRecord(key: next.key, value: value)) }
      } else {
        emit(record)
      }
      if isFull { return true }
    }
    guard let last = result.records.last, !result.isComplete else {
      emitOverlay(before: nil)
      return true
    }
    if reversed {
      range.upper = last.key
    } else {
      range.lower = last.key + [0]
    }
    return false
  }

  private mutating func emitOverlay(before key: Bytes?) {
    while !isFull, let next = overlay.first {
      if let key {
        let isBefore =
          reversed ? KeyOrder.isBefore(key, next.key) : KeyOrder.isBefore(next.key, key)
        guard isBefore else { return }
      }
      overlay.removeFirst()
      if let value = next.value { emit(StoreRecord(key: next.key, value: value)) }
    }
  }

  private mutating func emit(_ record: StoreRecord) {
    found.append(record)
    foundBytes += record.key.count + record.value.count
  }
}

extension Replica {
  /// Returns every record of a range in the applied state, from the overlay and the store. `read`
  /// performs the store reads.
  package mutating func records(
    _ range: Keys.Range, reading read: (StoreRead) -> StoreReadResult
  ) -> [StoreRecord] {
    var merge = ScanMerge(
      range, reversed: false, limit: 1 << 30, bytes: 1 << 40,
      overlay: overlay.scan(range, reversed: false, limit: 1 << 30))
    while !merge.add(read(merge.read)) {}
    return merge.found
  }
}
