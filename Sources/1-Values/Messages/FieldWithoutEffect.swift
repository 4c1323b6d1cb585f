import Units

/// A field that is set, although other fields keep it from having an effect.
public struct FieldWithoutEffect: Hashable, Sendable {
  /// The field's path within its message, such as `retry.max_delay`.
  public let path: String
  /// Why the field has no effect, and what to do.
  public let reason: String

  public init(_ path: String, _ reason: String) {
    self.path = path
    self.reason = reason
  }

  public var message: String { "\(path) has no effect: \(reason)" }
}

extension Job {
  /// The fields that a request may not add to a job, because they have no effect. A stored job can
  /// have them, and keeps them until they are changed.
  public var fieldsWithoutEffect: [FieldWithoutEffect] {
    var found: [FieldWithoutEffect] = []
    if let concurrency, !concurrency.keyPointer.isEmpty, concurrency.limitPerKey == 0 {
      found.append(
        FieldWithoutEffect(
          "concurrency.key_pointer",
          "concurrency.limit_per_key is not set; set that limit, or remove the pointer"))
    }
    if approval == Approval() {
      found.append(
        FieldWithoutEffect(
          "approval",
          "it is empty, so executions would start without approval; set approval.by, or remove it"))
    }
    // Responses can show the default maximum of five minutes, and clients send it back.
    if let delay = retry?.delay, let maximum = retry?.maxDelay, delay > maximum,
      maximum != .minutes(5)
    {
      found.append(
        FieldWithoutEffect(
          "retry.max_delay", "retry.delay is longer; raise the maximum, or remove it"))
    }
    return found
  }
}
