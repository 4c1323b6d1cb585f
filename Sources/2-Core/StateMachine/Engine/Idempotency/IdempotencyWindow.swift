import Units

/// The idempotency keys of recent requests. A repeated request gets the original response and
/// changes nothing.
struct IdempotencyWindow: Sendable {
  struct StoredKey: Sendable, Hashable {
    /// The hash of the request's body.
    var body: Hash128
    /// The id under which the response is stored.
    var record: RecordID
    var lane = KeyLane()
    /// The key's index among the keys that share the record.
    var index: UInt8 = 0
  }

  /// The full hashes and exact times that apply needs before machine version 10. They are kept in
  /// addition to `queues`, so that raising the version does not have to convert any keys.
  private struct ExactKeys: Sendable {
    var known = PartitionedDictionary<Hash128, StoredKey>()
    /// The keys of each lane, oldest first.
    var ages = KeyLane.all.map { _ in ChunkedDeque<(scope: Hash128, time: Instant)>() }

    mutating func removeFirst(_ count: Int, inLane index: Int) {
      for _ in 0..<count {
        known[ages[index][0].scope] = nil
        ages[index].removeFirst()
      }
    }
  }

  private var queues = KeyLane.all.map { _ in KeyQueue() }
  private var exact: ExactKeys? = ExactKeys()
  /// A bit set of the lanes that have keys, so that an entry visits only those lanes.
  private var used: UInt16 = 0
  private(set) var count = 0
  /// The number of keys whose memory has been freed since loading. It differs between nodes.
  private(set) var freedCount = 0

  init() {}

  func count(in lane: KeyLane) -> Int { queues[Int(lane.number)].count }

  /// Looks up a key by its full hash. Only available before machine version 10.
  func find(_ scope: Hash128) -> StoredKey? { exact?.known[scope] }

  /// Returns the records that may contain the key, oldest first. The key is in no other record.
  func candidates(for scope: Hash128) -> [RecordID] {
    var found: [RecordID] = []
    let hash = scope.low.hashValue
    // Nearly every key is new, and `candidates` copies the whole queue (decision 0014).
    for lane in lanes where queues[Int(lane.number)].fingerprints.contains(scope.low, hash: hash) {
      found += queues[Int(lane.number)].candidates(for: scope)
    }
    if found.count > 1 { found.sort() }
    return found
  }

  /// - Parameter isLoading: If true, the window cannot be searched until `finishLoading` is called.
  mutating func insert(
    _ scope: Hash128, _ key: StoredKey, at time: Instant, isLoading: Bool = false
  ) {
    let index = Int(key.lane.number)
    queues[index].append(scope, record: key.record, at: time, isLoading: isLoading)
    exact?.known[scope] = key
    exact?.ages[index].append((scope, time))
    used |= 1 << key.lane.number
    count += 1
  }

  mutating func finishLoading() {
    for index in queues.indices { queues[index].finishLoading() }
  }

  mutating func dropExactKeys() {
    if exact.take() != nil { freedCount += count }
  }

  /// Removes the keys of a lane's oldest record if they arrived before `time`, and returns the
  /// record's id.
  mutating func popFirst(before time: Instant, in lane: KeyLane = KeyLane()) -> RecordID? {
    guard let oldest = oldestTime(in: lane), oldest < time else { return nil }
    let index = Int(lane.number)
    let before = queues[index].count
    let record = queues[index].removeFirstRecord()
    let removed = before - queues[index].count
    exact?.removeFirst(removed, inLane: index)
    count -= removed
    freedCount += removed
    if removed == before { used &= ~(1 << lane.number) }
    return record
  }

  private func oldestTime(in lane: KeyLane) -> Instant? {
    exact?.ages[Int(lane.number)].first?.time ?? queues[Int(lane.number)].oldestTime
  }

  /// The lanes that have keys.
  var lanes: some Sequence<KeyLane> {
    sequence(state: used) { left in
      guard left != 0 else { return nil }
      defer { left &= left - 1 }
      return KeyLane(number: UInt8(left.trailingZeroBitCount))
    }
  }

  /// Returns when the next key expires, or nil if there are no keys.
  func soonestEnd(within window: TimeSpan) -> Instant? {
    var soonest: Instant?
    for lane in lanes {
      guard let oldest = oldestTime(in: lane) else { continue }
      soonest = min(soonest ?? .distantFuture, oldest + lane.life(within: window))
    }
    return soonest
  }

  /// The keys as text that tests can compare. It does not depend on their layout in memory.
  var records: [String] {
    lanes.map { lane in
      let index = Int(lane.number)
      let full = exact?.ages[index].map { find($0.scope) } ?? []
      return "lane \(index): \(queues[index].memoryLine) \(full)"
    }
  }

  mutating func correct(_ rewind: Rewind) {
    for index in queues.indices { queues[index].correct(rewind) }
  }
}
