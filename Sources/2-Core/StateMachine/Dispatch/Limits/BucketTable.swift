package import Definitions
import HeapModule
package import Units

/// The stored state of a gate: how much of its rate limit is used, and its hold. A gate without a
/// bucket has its full burst available.
package struct Bucket: Sendable, Hashable {
  /// The name of the queue or pool that the bucket belongs to.
  package var owner = ""
  package var rate = Rate()
  /// When the full burst is available again. Each start adds one interval.
  package var refilled = Instant.epoch
  package var hold: Boxed<ActiveHold>?

  package var heldUntil: Instant { hold?.value.until ?? .epoch }
  /// The time after which the bucket has no effect and can be removed.
  var end: Instant { max(refilled, heldUntil) }
  package var nextPermit: Instant { refilled - rate.interval * (rate.burst - 1) }

  func permits(of rate: Rate, at time: Instant) -> Int {
    guard rate == self.rate, refilled > time else { return Int(rate.burst) }
    let interval = rate.interval.microseconds
    return Int(rate.burst - ((refilled - time).microseconds + interval - 1) / interval)
  }

  mutating func take(_ rate: Rate, at time: Instant) {
    refilled = (rate == self.rate ? max(refilled, time) : time) + rate.interval
    self.rate = rate
  }

  func encoded() -> Bytes {
    var record = RecordWriter()
    record.byte(1)
    record.text(owner)
    record.duration(rate.interval)
    record.signed(rate.burst)
    record.time(refilled)
    hold?.value.write(to: &record)
    return record.bytes
  }

  package init(
    owner: String = "", rate: Rate = Rate(), refilled: Instant = Instant.epoch,
    hold: Boxed<ActiveHold>? = nil
  ) {
    self.owner = owner
    self.rate = rate
    self.refilled = refilled
    self.hold = hold
  }
}

package struct BucketTable: Sendable {
  private struct Alarm: Comparable, Sendable {
    var when: Instant
    var gate: GateID

    static func < (left: Alarm, right: Alarm) -> Bool {
      (left.when, left.gate) < (right.when, right.gate)
    }
  }

  private var buckets = PartitionedDictionary<GateID, Bucket>()
  /// The gates whose holds have not ended.
  package private(set) var held: Set<GateID> = []
  private var openings = Heap<Alarm>()
  /// The removal timers. Each bucket has at least one, which is no later than the bucket's end.
  private var ends = Heap<Alarm>()

  package var isEmpty: Bool { buckets.count == 0 }
  var nextOpening: Instant? { openings.min?.when }

  package subscript(gate: GateID) -> Bucket? { buckets[gate] }

  mutating func change(
    _ gate: GateID, owner: String, at time: Instant, _ output: inout ApplyOutput,
    _ body: (inout Bucket) -> Void
  ) {
    var bucket = buckets[gate] ?? Bucket(owner: owner)
    body(&bucket)
    put(bucket, gate, at: time)
    output.put(Keys.key(.bucket, gate.owner, gate.key), bucket.encoded())
  }

  private mutating func put(_ bucket: Bucket, _ gate: GateID, at time: Instant) {
    if bucket.end < buckets[gate]?.end ?? .distantFuture {
      ends.insert(Alarm(when: bucket.end, gate: gate))
    }
    buckets[gate] = bucket
    if bucket.heldUntil > time { held.insert(gate) } else { held.remove(gate) }
    for when in [bucket.nextPermit, bucket.heldUntil] where when > time {
      openings.insert(Alarm(when: when, gate: gate))
    }
    removeStaleOpenings()
  }

  /// Returns the next gate whose permit has become available or whose hold has ended, and removes
  /// its timer.
  mutating func takeOpened(at time: Instant) -> GateID? {
    guard let first = openings.min, first.when <= time else { return nil }
    openings.removeMin()
    if buckets[first.gate]?.heldUntil == first.when { held.remove(first.gate) }
    removeStaleOpenings()
    return first.gate
  }

  private mutating func removeStaleOpenings() {
    while let first = openings.min, buckets[first.gate]?.nextPermit != first.when,
      buckets[first.gate]?.heldUntil != first.when
    {
      openings.removeMin()
    }
  }

  /// Removes buckets that no longer have any effect. Only actual removals count towards `limit`,
  /// because a restarted node has no outdated timers and must behave identically.
  mutating func removeEnded(at time: Instant, limit: Int, _ output: inout ApplyOutput) {
    var left = limit
    while left > 0, let first = ends.min, first.when <= time {
      ends.removeMin()
      guard let end = buckets[first.gate]?.end else { continue }
      guard end <= first.when else {
        ends.insert(Alarm(when: end, gate: first.gate))
        continue
      }
      buckets[first.gate] = nil
      output.delete(Keys.key(.bucket, first.gate.owner, first.gate.key))
      left -= 1
    }
  }

  mutating func load(_ key: RecordReader.KeyReader, _ value: Bytes, at time: Instant) -> Bool {
    var record = RecordReader(value)
    guard let (owner, number) = key.numbers(), record.byte() == 1 else { return false }
    let gate = GateID(owner: owner, key: number)
    var bucket = Bucket(owner: record.text())
    bucket.rate = Rate(interval: record.duration(), burst: record.signed())
    bucket.refilled = record.time()
    if !record.isAtEnd { bucket.hold = Boxed(ActiveHold(gate, from: &record)) }
    put(bucket, gate, at: time)
    return !record.isDamaged
  }

  var memoryLines: [String] {
    buckets.all().map {
      "bucket \($0.key.text) \(Hash128(of: $0.value.encoded())) \(held.contains($0.key))"
    }.sorted()
  }

  /// Returns the gates that the caller must refresh.
  mutating func correct(_ rewind: Rewind, _ output: inout ApplyOutput) -> [GateID] {
    let gates = buckets.all().map(\.key).sorted()
    for gate in gates {
      change(gate, owner: "", at: rewind.to, &output) { bucket in
        rewind.shift(&bucket.refilled)
        guard var hold = bucket.hold?.value, hold.since > rewind.to else { return }
        rewind.clamp(&hold.since)
        rewind.shift(&hold.until)
        bucket.hold = Boxed(hold)
      }
    }
    return gates
  }
}
