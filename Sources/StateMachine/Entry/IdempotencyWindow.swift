import Units

/// Keys that are kept equally long, and so expire in the order of their arrival. A few fixed lives
/// keep expiry at O(1) for each key.
struct KeyLane: Hashable, Sendable {
  /// The lives that a client can ask for, in seconds. They are part of apply and never change.
  static let shortLifetimes: [UInt16] = [120, 300, 900, 3_600, 21_600]
  static let all = (0..<2 * UInt8(1 + shortLifetimes.count)).map { KeyLane(number: $0) }

  /// As stored: twice the place of its life, which is 0 for the cluster's setting, and 1 for a reserve.
  var number: UInt8 = 0

  /// The lane with the same life for the keys that a full table has admitted.
  var reserve: KeyLane { KeyLane(number: number | 1) }

  /// - Parameter window: the cluster's setting, which bounds every life.
  func life(within window: TimeSpan) -> TimeSpan {
    number < 2 ? window : min(window, .seconds(Int64(KeyLane.shortLifetimes[Int(number / 2) - 1])))
  }
}

extension KeyLane {
  /// The first lane that keeps a key for at least so many seconds; 0 asks for the cluster's setting.
  init(ttl: UInt16) {
    let index = ttl == 0 ? nil : KeyLane.shortLifetimes.firstIndex { ttl <= $0 }
    self.init(number: index.map { 2 * UInt8($0 + 1) } ?? 0)
  }
}

/// The idempotency keys of recent requests. A repeat gets the first answer and changes nothing.
struct IdempotencyWindow: Sendable {
  /// It has 32 bytes, since there may be millions.
  struct StoredKey: Sendable, Hashable {
    /// Hash of the request's body.
    var body: Hash128
    /// The id under which the answer is stored.
    var record: RecordID
    var lane = KeyLane()
    /// Among the keys that share the record.
    var index: UInt8 = 0
    /// When the first request came, in whole seconds. Apply does not read it.
    var seconds: UInt32 = 0
  }

  private struct Aged: Sendable {
    var scope: Hash128
    var record: RecordID
    var time: Instant
  }

  private var known = PartitionedDictionary<Hash128, StoredKey>()
  /// By lane, oldest first.
  private var ages = KeyLane.all.map { _ in ChunkedDeque<Aged>() }
  /// A bit for each lane that has keys, so that an entry visits only those.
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

  /// Removes the keys of a lane's oldest record if they came before `time`, and returns its id.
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

  /// When the first key's life ends; nil if there is none.
  func soonestEnd(within window: TimeSpan) -> Instant? {
    var soonest: Instant?
    for lane in lanes {
      guard let oldest = ages[Int(lane.number)].first else { continue }
      soonest = min(soonest ?? .distantFuture, oldest.time + lane.life(within: window))
    }
    return soonest
  }

  /// By lane and in the order of their age, for tests.
  var records: [[StoredKey?]] { ages.map { $0.map { known[$0.scope] } } }
}
