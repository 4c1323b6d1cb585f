package import Messages
import Units

/// Validates rate limits, pool claims and fairness weights. These checks need no replicated state.
package enum LimitCheck {
  package static let maxCount: UInt32 = 1_000_000
  static let maxPeriod = TimeSpan.hours(24 * 31)
  static let maxWeights = 1_000
  package static let maxWeight: UInt32 = 1_000
  package static let maxKeyBytes = 256
  package static let maxClaims = 8

  package static func count(
    _ value: UInt32, _ field: String, min: UInt32 = 0, max: UInt32 = maxCount
  )
    throws(Refusal)
  {
    guard (min...max).contains(value) else {
      throw .outOfRange(field, value: Int64(value), minimum: Int64(min), maximum: Int64(max))
    }
  }

  /// Validates a rate limit. An empty message means that there is no limit.
  static func rate(_ rate: RateLimit?, _ field: String) throws(Refusal) {
    guard let rate, rate != RateLimit() else { return }
    let inner = field + (field.utf8.starts(with: "manifest/".utf8) ? "/" : ".")
    try count(rate.permits, inner + "permits", min: 1)
    try count(rate.burst, inner + "burst")
    if let period = try Bounds.check(span: rate.period, inner + "period", maxPeriod),
      period < .milliseconds(1)
    {
      throw .outOfRange(inner + "period", value: 0, minimum: 1, maximum: maxPeriod.milliseconds)
    }
  }

  package static func claims(_ claims: [PoolClaim], _ field: String) throws(Refusal) {
    guard claims.count <= maxClaims else {
      throw .tooMany(field, count: claims.count, maximum: maxClaims)
    }
    for (index, claim) in claims.enumerated() {
      if let refusal = Names.refuse(claim.pool, field) { throw refusal }
      if claims[..<index].contains(where: { $0.pool == claim.pool }) {
        throw .givenTwice(field, name: claim.pool)
      }
    }
  }

  static func weight(_ weight: UInt32, _ field: String) throws(Refusal) {
    try count(weight, field, min: 1, max: maxWeight)
  }

  static func weights(_ weights: [Queue.FairnessWeight], _ field: String) throws(Refusal) {
    guard weights.count <= maxWeights else {
      throw .tooMany(field, count: weights.count, maximum: maxWeights)
    }
    var keys: Set<Bytes> = []
    for (index, item) in weights.enumerated() {
      try Bounds.check(text: item.key, "\(field)[\(index)].key", maxKeyBytes)
      try weight(item.weight, "\(field)[\(index)].weight")
      guard keys.insert(Bytes(item.key.utf8)).inserted else {
        throw .givenTwice(field, name: item.key)
      }
    }
  }
}
