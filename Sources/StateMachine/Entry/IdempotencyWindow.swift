import Units

/// A queue of keys that have the same lifetime, and therefore expire in order of arrival. Allowing
/// only a few fixed lifetimes keeps expiry at O(1) per key.
struct KeyLane: Hashable, Sendable {
  /// The lifetimes that a client can request, in seconds. They are part of apply and must never
  /// change.
  static let shortLifetimes: [UInt16] = [120, 300, 900, 3_600, 21_600]
  static let all = (0..<2 * UInt8(1 + shortLifetimes.count)).map { KeyLane(number: $0) }

  /// The stored form: twice the index of the lifetime, plus 1 for a reserve lane. Index 0 is the
  /// cluster's setting.
  var number: UInt8 = 0

  /// The lane with the same lifetime for keys that were admitted while the table was full.
  var reserve: KeyLane { KeyLane(number: number | 1) }

  /// - Parameter window: The cluster's setting, which caps every lifetime.
  func life(within window: TimeSpan) -> TimeSpan {
    number < 2 ? window : min(window, .seconds(Int64(KeyLane.shortLifetimes[Int(number / 2) - 1])))
  }
}

extension KeyLane {
  /// Picks the first lane that keeps a key for at least `ttl` seconds. 0 selects the cluster's
  /// setting.
  init(ttl: UInt16) {
    let index = ttl == 0 ? nil : KeyLane.shortLifetimes.firstIndex { ttl <= $0 }
    self.init(number: index.map { 2 * UInt8($0 + 1) } ?? 0)
  }
}

/// The idempotency keys of recent requests. A repeated request gets the original response and
/// changes nothing.
struct IdempotencyWindow: Sendable {
  /// Kept to 32 bytes, because there may be millions of keys.
  struct StoredKey: Sendable, Hashable {
    /// The hash of the request's body.
    var body: Hash128
    /// The id under which the response is stored.
    var record: RecordID
    var lane = KeyLane()
    /// The key's index among the keys that share the record.
    var index: UInt8 = 0
    /// When the first request arrived, in whole seconds. Apply does not read this value.
    var seconds: UInt32 = 0
  }

  private struct Aged: Sendable {
    var scope: Hash128
    var record: RecordID
    var time: Instant
  }

  private var known = PartitionedDictionary<Hash128, StoredKey>()
  /// The keys of each lane, oldest first.
  private var ages = KeyLane.all.map { _ in ChunkedDeque<Aged>() }
  /// A bit set of the lanes that have keys, so that an entry visits only those lanes.
  private var used: UInt16 = 0

  init() {}

  var count: Int { known.count }

  func count(in lane: KeyLane) -> Int { ages[Int(lane.number)].count }

  func find(_ scope: Hash128) -> StoredKey? { known[scope] }

  mutating func insert(_ scope: Hash128, _ entry: StoredKey, at time: Instant) {
    var entry = entry
    entry.seconds = UInt32(clamping: time.seconds)
    known[scope] = entry
    ages[Int(entry.lane.number)].append(Aged(scope: scope, record: entry.record, time: time))
    used |= 1 << entry.lane.number
  }

  /// Removes the keys of a lane's oldest record if they arrived before `time`, and returns the
  /// record's id.
  mutating func popFirst(before time: Instant, in lane: KeyLane = KeyLane()) -> RecordID? {
    let index = Int(lane.number)
    guard let oldest = ages[index].first, oldest.time < time else { return nil }
    while let key = ages[index].first, key.record == oldest.record {
      ages[index].removeFirst()
      known[key.scope] = nil
    }
    if ages[index].isEmpty { used &= ~(1 << lane.number) }
    return oldest.record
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
      guard let oldest = ages[Int(lane.number)].first else { continue }
      soonest = min(soonest ?? .distantFuture, oldest.time + lane.life(within: window))
    }
    return soonest
  }

  /// The keys of each lane, oldest first. Used by tests.
  var records: [[StoredKey?]] { ages.map { $0.map { known[$0.scope] } } }
}
