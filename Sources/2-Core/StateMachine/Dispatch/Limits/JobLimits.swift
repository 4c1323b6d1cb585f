import Definitions
package import Messages
import Units

/// The gate settings of a job's definition: keys, rate limits and pool claims.
package final class JobLimits: Sendable {
  let perKey: Int
  let rate: Rate?
  let ratePerKey: Rate?
  package let pools: [PoolClaim]
  let weight: UInt32
  let concurrencyPointer: PayloadPointer?
  let ratePointer: PayloadPointer?
  let fairnessPointer: PayloadPointer?

  /// Returns nil if the job sets no limits.
  init?(_ job: Job) {
    func pointer(_ text: String?) -> PayloadPointer? {
      text.flatMap { $0.utf8.first == UInt8(ascii: "/") ? PayloadPointer($0) : nil }
    }
    let keyed = pointer(job.rate?.keyPointer)
    concurrencyPointer = pointer(job.concurrency?.keyPointer)
    ratePointer = keyed
    fairnessPointer = pointer(job.fairnessPointer)
    perKey = Int(job.concurrency?.limitPerKey ?? 0)
    rate = keyed == nil ? Rate(job.rate) : nil
    ratePerKey = keyed == nil ? nil : Rate(job.rate)
    pools = job.pools.map(\.withUnits)
    weight = job.fairnessWeight
    if perKey == 0, job.rate == nil, pools.isEmpty, weight == 0, concurrencyPointer == nil,
      fairnessPointer == nil
    {
      return nil
    }
  }

  /// Returns whether the two definitions have the same per-key limits.
  static func agreeOnKeys(_ left: JobLimits?, _ right: JobLimits?) -> Bool {
    left?.perKey ?? 0 == right?.perKey ?? 0 && left?.ratePerKey == right?.ratePerKey
  }
}

extension LiveExecution {
  /// Whether the execution has keys, and so waits in a `LaneTree` while it is ready.
  @inline(__always)
  var hasKeys: Bool { !options.isEmpty && options.limits?.hasKeys == true }

  /// Whether the execution waits in a separate group rather than in one of its job's common groups.
  @inline(__always)
  var hasOwnGroup: Bool {
    placement != nil || hasKeys || isSuspect
      || !options.isEmpty && (options.limits?.pools.isEmpty == false || share != RunShare())
  }

  @inline(__always)
  package var share: RunShare { options.flow?.share ?? RunShare() }
}

extension StateMachine {
  /// Warns that live executions keep their keys, because apply cannot read their stored payloads. Call
  /// it before the change.
  package func warnings(aboutKeysOf job: Int32, changingTo new: Job) -> [Warning] {
    guard jobs[job: job].live > 0 else { return [] }
    let old = jobs[version: jobs[job: job].current].definition.message
    func keySources(_ job: Job) -> [String?] {
      let (own, rate) = (job.concurrency.orEmpty, job.rate.orEmpty.keyPointer)
      let hasKey = own.limitPerKey > 0 || !own.keyPointer.isEmpty
      return [hasKey ? own.keyPointer : nil, rate.isEmpty ? nil : rate]
    }
    let effects = [
      ("concurrency", "they can exceed the concurrency limit per key"),
      ("rate", "they do not count toward the rates of their new keys"),
    ]
    let (before, after) = (keySources(old), keySources(new))
    return effects.indices.filter { after[$0] != nil && after[$0] != before[$0] }.map {
      let text = """
        the unfinished executions of job '\(jobs[job: job].name)' keep the keys with which they \
        were created, so \(effects[$0].1): let them finish, or cancel them and run them again
        """
      return Warning(.fieldWithoutEffect, about: effects[$0].0, message: text)
    }
  }

  /// Returns a request's limit options, with the keys that the job extracts from the payload added.
  func limitOptions(_ given: LimitOptions?, job: Int32, payload: Bytes) -> LimitOptions? {
    guard let limits = jobs[job: job].limits else { return given }
    var options = given ?? LimitOptions()
    func key(at pointer: PayloadPointer?) -> String? { pointer.map { $0.label(in: payload) ?? "" } }
    if options.concurrencyKey == nil || options.fromPayload & 1 != 0 {
      options.concurrencyKey = key(at: limits.concurrencyPointer) ?? (limits.perKey > 0 ? "" : nil)
      if options.concurrencyKey != nil { options.fromPayload |= 1 }
    }
    if options.fairnessKey == nil || options.fromPayload & 2 != 0 {
      options.fairnessKey = key(at: limits.fairnessPointer)
      if options.fairnessKey != nil { options.fromPayload |= 2 }
    }
    options.rateKey = key(at: limits.ratePointer)
    return options == LimitOptions() ? nil : options
  }
}
