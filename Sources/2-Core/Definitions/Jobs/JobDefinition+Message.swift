package import Messages
import Units

/// Converts between a `Job` message and its definition. The message is the source of truth, and the
/// definition holds the parts that decisions need.
extension JobDefinition {
  /// Creates the definition of a job that `JobValidation` or `Manifest` has validated.
  package init(_ job: Job, at version: UInt32) {
    self.init()
    name = job.name
    module = job.module
    handler = job.handler
    isEnabled = job.enabled ?? true
    if !job.queue.isEmpty { queue = job.queue }
    if job.priority != 0 { priority = UInt8(job.priority) }
    config = job.config
    if job.runsCommands { (attempts, timeout) = (1, JobDefinition.noTimeout) }
    if let retry = job.retry {
      if let retries = retry.retries { attempts = retries + 1 }
      // A policy that sets only the number of retries keeps the default backoff.
      if retry.setsWaits { backoff = Backoff(retry) }
    }
    if let attempt = job.timeouts?.attempt, attempt > .zero { timeout = attempt }
    startWithin = job.timeouts?.startWithin ?? .zero
    concurrency = job.concurrency?.limit ?? 0
    let resources = job.resources.orEmpty
    limits.memory = resources.memoryBytes
    limits.cpuMilliseconds = UInt64(max(0, (resources.cpuTime ?? .zero).milliseconds))
    limits.processes = resources.processes
    limits.files = resources.openFiles
    limits.fileSize = resources.fileBytes
    var stored = JobValidation.stored(job)
    if version.follows(.oneSetOfDefaults) { stored.edition = Edition.only }
    stored.defaultsVersion = Job.defaultsVersion(at: version)
    // Without a schedule, the zone is kept in the job until one is added.
    if job.schedule.isEmpty { stored.zone = job.zone }
    if !version.follows(settled: .completeJobMessages) {
      if let retry = job.retry { backoff = Backoff(retry) }
      stored.zone = ""
    }
    resource = stored.encoded()
    policy = JobPolicy(stored)
  }

  /// The stored message. This module encoded it, so decoding is not expected to fail.
  package var message: Job { (try? Job(decoding: resource[...])) ?? Job() }
}

extension RetryPolicy {
  var setsWaits: Bool {
    backoff != .unspecified || delay != nil || maxDelay != nil || jitterPercent != 0
  }
}

extension Backoff {
  init(_ retry: RetryPolicy) {
    self.init()
    if retry.backoff == .fixed { kind = .fixed }
    if let delay = retry.delay { initial = delay }
    cap = max(retry.maxDelay ?? cap, initial)
    jitterPercent = retry.jitterPercent
  }
}
