import Definitions
package import Messages

/// The keys and claims of one execution.
package struct LimitOptions: Sendable, Hashable {
  /// Nil if neither the request nor the job defines the key. Empty if the payload has no value at
  /// the job's pointer.
  package var concurrencyKey: String?
  var rateKey: String?
  var fairnessKey: String?
  /// The fairness weight, or 0 to use the job's.
  var weight: UInt32 = 0
  /// The pool claims in the execution's request.
  package var pools: [PoolClaim] = []
  /// The pool claims that the last attempt took. They are recorded because the job's claims may
  /// change while the attempt runs.
  var taken: [PoolClaim] = []
  /// Flags for the keys that came from the payload: 1 for concurrency, 2 for fairness. These keys
  /// are recomputed when the payload is replaced.
  package var fromPayload: UInt8 = 0

  init() {}

  /// Returns nil if the request sets no keys, weight or claims.
  init?(_ request: EnqueueRequest, _ path: String) throws(Refusal) {
    if request.concurrencyKey.isEmpty, request.fairnessKey.isEmpty, request.fairnessWeight == 0,
      request.pools.isEmpty
    {
      return nil
    }
    try Bounds.check(text: request.concurrencyKey, "\(path)concurrency_key", LimitCheck.maxKeyBytes)
    try Bounds.check(text: request.fairnessKey, "\(path)fairness_key", LimitCheck.maxKeyBytes)
    guard request.fairnessWeight <= LimitCheck.maxWeight else {
      throw .outOfRange(
        "\(path)fairness_weight", value: Int64(request.fairnessWeight), minimum: 1,
        maximum: Int64(LimitCheck.maxWeight))
    }
    guard request.pools.count <= LimitCheck.maxClaims else {
      throw .tooMany("\(path)pools", count: request.pools.count, maximum: LimitCheck.maxClaims)
    }
    if !request.concurrencyKey.isEmpty { concurrencyKey = request.concurrencyKey }
    if !request.fairnessKey.isEmpty { fairnessKey = request.fairnessKey }
    weight = request.fairnessWeight
    pools = request.pools.map(\.withUnits)
  }

  var hasKeys: Bool { concurrencyKey != nil || rateKey != nil || fairnessKey != nil }

  func fill(_ execution: inout Execution) {
    execution.concurrencyKey = concurrencyKey ?? ""
    execution.fairnessKey = fairnessKey ?? ""
    if execution.pools.isEmpty { execution.pools = taken.isEmpty ? pools : taken }
  }

  func write(to record: inout RecordWriter) {
    for key in [concurrencyKey, rateKey, fairnessKey] {
      record.flag(key != nil)
      if let key { record.text(key) }
    }
    record.byte(fromPayload)
    record.number(UInt64(weight))
    record.claims(pools)
    record.claims(taken)
  }

  init(from record: inout RecordReader) {
    func key() -> String? { record.flag() ? record.text() : nil }
    (concurrencyKey, rateKey, fairnessKey) = (key(), key(), key())
    fromPayload = record.byte()
    weight = UInt32(truncatingIfNeeded: record.number())
    (pools, taken) = (record.claims(), record.claims())
  }
}

extension RecordWriter {
  mutating func claims(_ claims: [PoolClaim]) {
    number(claims.count)
    for claim in claims {
      text(claim.pool)
      number(UInt64(claim.units))
    }
  }
}

extension RecordReader {
  mutating func claims() -> [PoolClaim] {
    (0..<items()).map { _ in PoolClaim(pool: text(), units: UInt32(truncatingIfNeeded: number())) }
  }
}

extension [PoolClaim] {
  /// Adds a claim. Of two claims on the same pool, the larger one counts.
  mutating func raise(to claim: PoolClaim) {
    guard let index = firstIndex(where: { $0.pool == claim.pool }) else { return append(claim) }
    self[index].units = Swift.max(self[index].units, claim.units)
  }
}

extension PoolClaim {
  /// The claim with its default applied: a claim without a number takes one unit.
  var withUnits: PoolClaim { PoolClaim(pool: pool, units: max(1, units)) }
}
