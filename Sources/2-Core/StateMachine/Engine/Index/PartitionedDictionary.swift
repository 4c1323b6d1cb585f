import Units

/// A key that is spread evenly over 256 partitions. No result may depend on the partition.
package protocol PartitionKey: Hashable, Sendable {
  var partition: Int { get }
}

extension Hash128: PartitionKey {
  var partition: Int { Int(truncatingIfNeeded: low & 0xFF) }
}

extension RecordID: PartitionKey {
  var partition: Int { Int(truncatingIfNeeded: (rawValue &* 0x9E37_79B9_7F4A_7C15) >> 56) }
}

/// A dictionary whose 256 partitions grow independently. When a single dictionary with a million
/// entries doubles, it blocks for a tenth of a second, and it does so on every node at the same log
/// entry.
///
/// A partition releases its memory when it becomes empty.
package struct PartitionedDictionary<Key: PartitionKey, Value: Sendable>: Sendable {
  private var partitions = ContiguousArray<[Key: Value]>(repeating: [:], count: 256)
  private(set) var count = 0

  package subscript(key: Key) -> Value? {
    _read { yield partitions[key.partition][key] }
    _modify {
      let partition = key.partition
      let before = partitions[partition].count
      defer {
        count += partitions[partition].count - before
        if partitions[partition].isEmpty, partitions[partition].capacity > 64 {
          partitions[partition] = [:]
        }
      }
      yield &partitions[partition][key]
    }
  }

  subscript(key: Key, default fresh: Value) -> Value {
    _read { yield partitions[key.partition][key, default: fresh] }
    _modify {
      let partition = key.partition
      let before = partitions[partition].count
      defer { count += partitions[partition].count - before }
      yield &partitions[partition][key, default: fresh]
    }
  }

  /// Returns the matching keys, in no particular order.
  func keys(where isWanted: (Key) -> Bool) -> [Key] {
    partitions.flatMap { $0.keys.filter(isWanted) }
  }

  /// Returns all entries, in no particular order. For tests.
  func all() -> [(key: Key, value: Value)] { partitions.flatMap { $0.map { ($0.key, $0.value) } } }
}
