package import Units

/// The idempotency keys of recent requests. A repeated request gets the original response and
/// changes nothing.
package struct IdempotencyWindow: Sendable {
  private var queues = KeyLane.all.map { _ in KeyQueue() }
  /// A bit set of the lanes that have keys, so that an entry visits only those lanes.
  private var used: UInt16 = 0
  private(set) var count = 0
  /// The number of keys whose memory has been freed since loading. It differs between nodes.
  private(set) var freedCount = 0

  init() {}

  func count(in lane: KeyLane) -> Int { queues[Int(lane.number)].count }

  /// Returns the records that may contain the key, oldest first. The key is in no other record.
  package func candidates(for scope: Hash128) -> [RecordID] {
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
    _ scope: Hash128, in record: RecordID, _ lane: KeyLane, at time: Instant,
    isLoading: Bool = false
  ) {
    let index = Int(lane.number)
    queues[index].append(scope, record: record, at: time, isLoading: isLoading)
    used |= 1 << lane.number
    count += 1
  }

  mutating func finishLoading() {
    for index in queues.indices { queues[index].finishLoading() }
  }

  /// Removes the keys of a lane's oldest record if they arrived before `time`, and returns the
  /// record's id.
  mutating func popFirst(before time: Instant, in lane: KeyLane = KeyLane()) -> RecordID? {
    let index = Int(lane.number)
    guard let oldest = queues[index].oldestTime, oldest < time else { return nil }
    let before = queues[index].count
    let record = queues[index].removeFirstRecord()
    let removed = before - queues[index].count
    count -= removed
    freedCount += removed
    if removed == before { used &= ~(1 << lane.number) }
    return record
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
      guard let oldest = queues[Int(lane.number)].oldestTime else { continue }
      soonest = min(soonest ?? .distantFuture, oldest + lane.life(within: window))
    }
    return soonest
  }

  /// The keys as text that tests can compare. It does not depend on their layout in memory.
  var records: [String] { lanes.map { "lane \($0.number): \(queues[Int($0.number)].memoryLine)" } }

  mutating func correct(_ rewind: Rewind) {
    for index in queues.indices { queues[index].correct(rewind) }
  }
}
