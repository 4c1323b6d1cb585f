public import Definitions
public import Messages
import Units

extension JobDefinition {
  /// The resource limits of an attempt, in the form that a lease carries.
  public var resourceLimits: ResourceLimits { Rendering.limits(limits) }

  /// Adds the job's process settings to a lease that was built locally rather than granted by a
  /// cluster.
  public func describeProcess(in lease: inout Lease) {
    lease.describeProcess(of: message)
    if let parameters { lease.launch.orEmpty.parameterSchema = parameters.source }
  }

  /// Like `describeProcess(in:)`, for a step with a command of its own.
  public func describeProcess(ofStep name: String, in lease: inout Lease) {
    lease.describeProcess(of: message.running(step: name))
    if let parameters { lease.launch.orEmpty.parameterSchema = parameters.source }
  }

  /// Makes the job run the files in the module's bundle, or the worker's own files if `module` is
  /// nil.
  mutating func useFiles(of module: ModuleState?) {
    bundle = module?.bundle ?? .zero
    var function = HandlerFunction(named: handler)
    if function == nil, let scripts = module?.scripts,
      !scripts.contains(where: { $0.utf8.elementsEqual(handler.utf8) })
    {
      function = HandlerFunction(defaultOf: handler)
    }
    guard function?.runtime != runtime, var job = try? Job(decoding: resource[...]) else { return }
    job.runtime = function?.runtime.rawValue ?? ""
    resource = job.encoded()
  }

  /// The message with all effective values filled in, including defaults, so that two definitions
  /// can be compared.
  package var effectiveMessage: Job {
    var job = message
    job.name = name
    job.module = module
    job.handler = handler
    job.enabled = isEnabled
    job.queue = queue
    job.priority = UInt32(priority)
    job.retry = RetryPolicy(
      retries: attempts - 1, backoff: backoff.kind == .fixed ? .fixed : .exponential,
      delay: backoff.initial, maxDelay: job.retry?.maxDelay ?? Backoff().cap,
      jitterPercent: backoff.jitterPercent, multiplierPermille: job.retry?.multiplierPermille ?? 0,
      lostLimit: job.retry?.lostLimit ?? 0, finalExitCodes: job.retry?.finalExitCodes ?? [],
      onLost: job.needsMigration && policy.onLost != .fail ? .unspecified : policy.onLost)
    job.timeouts.orEmpty.attempt = statedTimeout
    if job.resources == nil, limits != AttemptLimits() { job.resources = resourceLimits }
    return job
  }
}

extension FlowStep {
  /// Returns the inputs that do not come from other steps, for a step that runs outside a cluster.
  public func inputValues(payload: [UInt8], parameters: JobParameters?, item: [UInt8]) -> [Label] {
    let values = parameters?.values(in: payload) ?? []
    let scope = ValueScope(payload: payload, parameters: values, members: [], item: item)
    return inputs.compactMap { input in
      ValueSource(parsing: input.value).flatMap(scope.value).map { Label(input.key, $0.plainText) }
    }
  }
}

extension Lease {
  package mutating func describeProcess(of job: Job) {
    resources = job.resources ?? resources
    killGrace = job.timeouts?.killGrace ?? killGrace
    (progressTimeout, logs) = (job.timeouts?.progress, job.logs)
    (launch, secrets, masking) = (job.launch, job.secrets, job.masking)
    if job.runsJavaScript, job.withEditionDefaults.exactIntegers == true {
      launch.orEmpty.environment.append(Label("CARILLON_EXACT_INTEGERS", "1"))
    }
    if job.awaitWork == false, !job.module.isEmpty {
      launch.orEmpty.environment.append(Label("CARILLON_AWAIT_WORK", "0"))
    }
    guard job.runsInShell, job.withEditionDefaults.stopOnError == true else { return }
    if !job.needsMigration {
      launch?.command = job.commandThatStopsOnError
    } else if job.hasShellLines {
      launch?.command = "set -e; " + job.command
    }
  }
}

extension Job {
  var describesProcess: Bool {
    var lease = Lease()
    lease.describeProcess(of: self)
    return lease != Lease()
  }
}
