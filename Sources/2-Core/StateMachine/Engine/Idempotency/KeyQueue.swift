import Units

/// The keys of one lane, oldest first, in about 15 bytes each. For each key, it holds a fingerprint (half
/// of the key's hash) and the id of the record that has the full hashes.
struct KeyQueue: Sendable {
  /// The keys that arrived in the same tenth of a second. They all expire with the last one.
  private struct Group: Sendable {
    static let microseconds: Int64 = 100_000

    var count: Int
    var lastArrival: Instant
  }

  private(set) var fingerprints = FingerprintQueue()
  private var records = RecordIDQueue()
  private var groups = ChunkedDeque<Group>()

  var count: Int { fingerprints.count }

  /// The time from which the oldest key's lifetime counts, or nil if there are no keys.
  var oldestTime: Instant? { groups.first?.lastArrival }

  /// Returns the records of all keys that have the same fingerprint as `scope`.
  func candidates(for scope: Hash128) -> [RecordID] {
    fingerprints.indexes(of: scope.low).map { records[$0] }
  }

  /// - Parameter isLoading: If true, the queue cannot be searched until `finishLoading` is called.
  mutating func append(_ scope: Hash128, record: RecordID, at time: Instant, isLoading: Bool) {
    if isLoading { fingerprints.load(scope.low) } else { fingerprints.append(scope.low) }
    records.append(record)
    addArrivals(1, at: time)
  }

  @inline(__always)
  private mutating func addArrivals(_ count: Int, at time: Instant) {
    if let last = groups.last,
      last.lastArrival.microseconds / Group.microseconds == time.microseconds / Group.microseconds
    {
      groups[groups.endIndex - 1] = Group(count: last.count + count, lastArrival: time)
    } else {
      groups.append(Group(count: count, lastArrival: time))
    }
  }

  mutating func finishLoading() { fingerprints.finishLoading() }

  /// Removes the keys of the oldest record, and returns the record's id.
  mutating func removeFirstRecord() -> RecordID {
    let record = records[0]
    repeat {
      fingerprints.removeFirst()
      records.removeFirst()
      groups[0].count -= 1
      if groups[0].count == 0 { groups.removeFirst() }
    } while count > 0 && records[0] == record
    if count == 0 { self = KeyQueue() }
    return record
  }

  /// The keys as text that tests can compare. It does not depend on their layout in memory.
  var memoryLine: String {
    let keys = records.all.enumerated().map { "\(fingerprints[$0]) \($1.rawValue)" }
    let times = groups.map { "\($0.count) \($0.lastArrival.microseconds)" }
    return (keys + times).joined(separator: ", ")
  }

  /// The records keep their times, which the loader corrects in the same way.
  mutating func correct(_ rewind: Rewind) {
    let old = groups
    groups = ChunkedDeque()
    for group in old { addArrivals(group.count, at: min(group.lastArrival, rewind.to)) }
  }
}
