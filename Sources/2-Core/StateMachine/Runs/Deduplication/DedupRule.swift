package import Definitions
import Messages
import Units

extension Deduplication {
  /// The default key of an execution without values. Up to machine version 12, all executions have it, so
  /// those without values remain duplicates of each other when the version rises.
  static let sharedKey = "*"
  /// Begins the default key of any other execution.
  static let payloadKeyPrefix = "payload#"

  /// Returns a request's rule, with the job's values filled in for the fields that it omits.
  func over(_ job: Deduplication?) -> Deduplication {
    guard let job else { return self }
    var rule = self
    if rule.conflict == .unspecified { rule.conflict = job.conflict }
    if rule.keyPointer.isEmpty, rule.key.isEmpty {
      (rule.keyPointer, rule.key) = (job.keyPointer, job.key)
    }
    if rule.window == nil, rule.hasWindow { rule.window = job.window }
    return rule
  }
}

extension StateMachine {
  @inline(__always)
  func hasRequestRules(_ job: Int32) -> Bool {
    if case .none = jobs[version: jobs[job: job].current].definition.policy.requests {
      return false
    }
    return true
  }

  package func requestRules(of job: Int32) -> RequestRules? {
    jobs[version: jobs[job: job].current].definition.policy.requests?.value
  }

  /// Refuses a request's rule if it is invalid or incomplete even when combined with the job's
  /// rule.
  func checkDedupRule(of new: NewExecution, _ path: String) throws(Refusal) {
    guard let own = new.options.deduplication else { return }
    let ofJob = requestRules(of: new.job)?.deduplication
    try own.over(ofJob).checkWindow("\(path)deduplication.window")
    try own.checkKey("\(path)deduplication.key")
    if !own.key.isEmpty, !new.dedupKey.isEmpty {
      throw .exclusive("\(path)deduplication.key", other: "dedup_key")
    }
    if !own.keyPointer.isEmpty {
      try IndexedLabelValidation.check(pointer: own.keyPointer, "\(path)deduplication.key_pointer")
      if !new.dedupKey.isEmpty {
        throw .exclusive("\(path)deduplication.key_pointer", other: "dedup_key")
      }
    } else if new.dedupKey.isEmpty, ofJob == nil, !version.follows(.payloadKeys) {
      // Earlier releases accept these conflict policies without a key.
      guard [.unspecified, .keep, .refuse].contains(own.conflict) else {
        throw .required("\(path)dedup_key")
      }
    }
  }

  /// Sets a new execution's deduplication key, and its delay if it is debounced.
  /// - Returns: The effective rule, or nil if the execution has no key.
  func resolveDedupKey(of new: inout NewExecution) -> Deduplication? {
    // The key may be a parameter, and the payload may replace that of another execution.
    addDefaults(to: &new)
    // Children are not deduplicated, because a child's key could collide with that of another
    // parent's child.
    if new.options.isChild { return nil }
    let ofJob = requestRules(of: new.job)?.deduplication
    let rule = (new.options.deduplication ?? Deduplication()).over(ofJob)
    let hasDefaultKey = ofJob != nil || version.follows(.payloadKeys) && rule != Deduplication()
    if new.dedupKey.isEmpty, hasDefaultKey || !rule.keyPointer.isEmpty {
      new.dedupKey = new.key(under: rule, at: version)
    }
    guard !new.dedupKey.isEmpty else { return nil }
    if rule.conflict == .debounce {
      new.notBefore = max(new.notBefore ?? time, time + (rule.window ?? .zero))
    }
    return rule
  }
}

extension NewExecution {
  /// Returns the deduplication key. It is empty if the payload lacks the key, so that unrelated
  /// work is never dropped.
  func key(under rule: Deduplication, at version: UInt32) -> String {
    guard rule.key.isEmpty else { return rule.key }
    guard !rule.keyPointer.isEmpty else {
      guard version.follows(.payloadKeys) else { return Deduplication.sharedKey }
      let identity =
        origin == .listener
        ? PayloadIdentity.of(envelope: payload)
        : PayloadIdentity.of(payload, contentType: contentType)
      return identity.isEmpty
        ? Deduplication.sharedKey : "\(Deduplication.payloadKeyPrefix)\(Hash128(of: identity))"
    }
    guard contentType.isEmpty || contentType == "application/json" else { return "" }
    let pointer = PayloadPointer(rule.keyPointer)
    return pointer.label(in: payload) ?? pointer.digest(in: payload) ?? ""
  }
}
