import Messages
import Units

/// The deploy logic of machine versions 3 to 8. Their logs may be replayed, so never add a field
/// here.
extension JobDefinition {
  func deployedUpToVersion8(over current: JobDefinition, since base: JobDefinition) -> JobDefinition
  {
    var merged = self
    func keep<Value: Equatable>(_ path: WritableKeyPath<JobDefinition, Value>) {
      if self[keyPath: path] == base[keyPath: path] {
        merged[keyPath: path] = current[keyPath: path]
      }
    }
    keep(\.handler)
    keep(\.isEnabled)
    keep(\.queue)
    keep(\.priority)
    keep(\.timeout)
    keep(\.startWithin)
    keep(\.attempts)
    keep(\.backoff)
    keep(\.concurrency)
    keep(\.config)
    // Up to machine version 2, every update of a module's job dropped its limits, so empty limits
    // are not an operator's choice.
    if current.limits != AttemptLimits() { keep(\.limits) }
    merged.resource = resource(of: merged, over: current, since: base)
    return merged
  }

  /// Returns the message to store with a merged definition. Some fields, such as labels, exist only
  /// in that message.
  private func resource(
    of merged: JobDefinition, over current: JobDefinition, since base: JobDefinition
  ) -> Bytes {
    // This module encoded these messages, so decoding is not expected to fail.
    guard current.resource != base.resource, var job = try? Job(decoding: current.resource[...]),
      let new = try? Job(decoding: resource[...]), let old = try? Job(decoding: base.resource[...])
    else { return resource }
    job.name = name
    job.module = module
    job.handler = merged.handler
    job.queue = merged.queue
    job.priority = UInt32(merged.priority)
    job.config = merged.config
    if new.description != old.description { job.description = new.description }
    if new.payloadSchema != old.payloadSchema { job.payloadSchema = new.payloadSchema }
    if new.indexedLabels != old.indexedLabels { job.indexedLabels = new.indexedLabels }
    if attempts != base.attempts {
      job.retry = job.retry ?? RetryPolicy()
      job.retry?.retries = attempts - 1
    }
    if timeout != base.timeout {
      job.timeouts = job.timeouts ?? Timeouts()
      job.timeouts?.attempt = timeout
    }
    if concurrency != base.concurrency { job.concurrency = new.concurrency }
    if limits != base.limits { job.resources = new.resources }
    return JobValidation.stored(job).encoded()
  }

  func differencesUpToVersion8(from other: JobDefinition) -> [String] {
    var names: [String] = []
    func compare(_ name: String, _ isSame: Bool) { if !isSame { names.append(name) } }
    let (own, others) = resource == other.resource ? (Job(), Job()) : (message, other.message)
    compare("handler", handler == other.handler)
    compare("enabled", isEnabled == other.isEnabled)
    compare("description", own.description == others.description)
    compare("queue", queue == other.queue)
    compare("priority", priority == other.priority)
    compare("config", config == other.config)
    compare("retry", attempts == other.attempts && backoff == other.backoff)
    compare("timeouts", timeout == other.timeout && startWithin == other.startWithin)
    compare("concurrency", concurrency == other.concurrency)
    compare("resources", limits == other.limits)
    compare("payload_schema", own.payloadSchema == others.payloadSchema)
    compare("indexed_labels", own.indexedLabels == others.indexedLabels)
    compare("bundle", bundle == other.bundle)
    return names
  }
}

extension Job {
  mutating func mergeTargetUpToVersion9(of new: Job) {
    if !steps.isEmpty {
      target = nil
    } else if (try? FlowCheck.target(target, "")) == nil {
      target = new.target
    }
  }
}
