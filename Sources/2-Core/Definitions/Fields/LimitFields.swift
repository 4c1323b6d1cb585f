import Messages
import Units

/// The job fields that limit starts by key, by rate and by pool, and that share starts fairly
/// between keys.
extension FieldTable<Job> {
  static let startLimits = byKey + rate + [pools]

  static let claimKeys = [
    ManifestKey("pool", .text(maximum: 255), "", "The name of an existing pool."),
    ManifestKey("units", .number(1...maxLimit), "1", "The number of units that an attempt takes."),
  ]

  private static let maxLimit = Int64(LimitCheck.maxCount)
  private static let keyPointer = ManifestValue.text(max: IndexedLabelValidation.maxPointer)

  private static let byKey: [JobField] = [
    row(
      "concurrency.limit_per_key", \.concurrency.orEmpty.limitPerKey, "concurrencyPerKey",
      .number(0...maxLimit)
    ) { limit, field throws(Refusal) in try LimitCheck.count(limit, field) },
    concurrencyPointer,
    row(
      "fairness_pointer", \.fairnessPointer, "fairnessPointer", keyPointer,
      check: IndexedLabelValidation.check(pointer:_:)),
    row(
      "fairness_weight", \.fairnessWeight, "fairnessWeight",
      .number(1...Int64(LimitCheck.maxWeight))
    ) { weight, field throws(Refusal) in try LimitCheck.weight(max(1, weight), field) },
  ]

  private static var concurrencyPointer: JobField {
    var field = row(
      "concurrency.key_pointer", \.concurrency.orEmpty.keyPointer, "concurrencyPointer", keyPointer)
    // A stored job may have any text as the pointer, so the pointer is only validated together with
    // a per-key limit.
    field.check = { job, field throws(Refusal) in
      guard let concurrency = job.concurrency, concurrency.limitPerKey > 0 else { return }
      try IndexedLabelValidation.check(pointer: concurrency.keyPointer, field)
    }
    return field
  }

  private static let rate: [JobField] = [
    row("rate", \.rate, "rate", .object(.rate), check: LimitCheck.rate),
    row("rate.permits", \.rate.orEmpty.permits, "rate/permits", .number(1...maxLimit)),
    row("rate.period", \.rate.orEmpty.period, "rate/period", .duration(max: LimitCheck.maxPeriod)),
    row("rate.burst", \.rate.orEmpty.burst, "rate/burst", .number(0...maxLimit)),
    row(
      "rate.key_pointer", \.rate.orEmpty.keyPointer, "rate/keyPointer", keyPointer,
      check: IndexedLabelValidation.check(pointer:_:)),
  ]

  private static let pools = row("pools", \.pools, "pools", .claims, check: LimitCheck.claims)
}

extension ManifestValue<[PoolClaim]> {
  fileprivate static var claims: Self {
    Self(kind: .list(.claim)) { object, key throws(Refusal) in
      try object.objects(key).map { item throws(Refusal) in
        guard let pool = try item.text("pool") else { throw .required(item.field("pool")) }
        return PoolClaim(pool: pool, units: UInt32(try item.number("units") ?? 0))
      }
    }
  }
}
