public import Messages
public import Units

/// How long to wait before the next attempt.
public struct Backoff: Hashable, Sendable {
  public enum Kind: UInt8, Hashable, Sendable, CaseIterable {
    case fixed = 1
    case exponential = 2
  }

  public var kind = Kind.exponential
  public var initial = TimeSpan.seconds(1)
  public var cap = TimeSpan.minutes(5)
  /// The random deviation of each delay, in percent: 20 means from 80 % to 120 %.
  public var jitterPercent: UInt32 = 20
  /// The factor by which the delay grows, in thousandths. It is not part of a definition's record;
  /// `AttemptRules` sets it.
  package var multiplierPermille = Backoff.usualMultiplierPermille

  static let usualMultiplierPermille: UInt32 = 2_000

  public init() {}

  /// Returns the delay after the `used`-th counted attempt: initial, 2 × initial, 4 × initial, and
  /// so on up to the cap, with jitter applied last. It uses only integers, so that every node
  /// computes the same value.
  package func delay(afterAttempt used: Int, _ generator: inout SeededGenerator) -> TimeSpan {
    var wait = initial
    if kind == .exponential && used > 1 { wait = grown(times: used - 1) }
    wait = max(.zero, min(wait, cap))
    guard jitterPercent > 0, wait > .zero else { return wait }
    let duration = min(wait, .hours(24 * 365)).microseconds / 100 * Int64(min(jitterPercent, 100))
    guard duration > 0 else { return wait }
    let moved = Int64(generator.below(UInt64(2 * duration + 1))) - duration
    return wait + TimeSpan(microseconds: moved)
  }

  private func grown(times: Int) -> TimeSpan {
    guard multiplierPermille != Backoff.usualMultiplierPermille else {
      return initial * (Int64(1) << Int64(min(times, 40)))
    }
    var wait = initial
    for _ in 0..<min(times, 1_000) where wait < cap {
      wait = TimeSpan(microseconds: (wait * Int64(multiplierPermille)).microseconds / 1_000)
    }
    return wait
  }
}

/// One version of a job's definition, with the fields that decisions need. `resource` has all the
/// others.
public struct JobDefinition: Hashable, Sendable {
  /// The timeout of a command job that sets none. Every lease needs a deadline, and this one is
  /// small enough not to overflow any clock.
  package static let noTimeout = TimeSpan.hours(24 * 3_650)
  package static let defaultPriority: UInt8 = 5

  public var name = ""
  /// The module that declares the handler, or empty for a handler that is built into workers.
  public var module = ""
  /// The name of the handler, or empty for a command job.
  public var handler = ""
  public var isEnabled = true
  public var queue = "default"
  /// The priority, from 1 (highest) to 9.
  public var priority = JobDefinition.defaultPriority
  /// The timeout of each attempt.
  public var timeout = TimeSpan.milliseconds(300_000)
  /// An execution expires if it has not started this long after it was due. Zero means that it
  /// never expires.
  public var startWithin = TimeSpan.zero
  /// The maximum number of attempts, including the first.
  public var attempts: UInt32 = 4
  public var backoff = Backoff()
  /// The maximum number of concurrent executions, or 0 for no limit.
  public var concurrency: UInt32 = 0
  public var limits = AttemptLimits()
  /// The job's configuration, as JSON.
  public var config: Bytes = []
  /// The hash of the module's bundle at this version.
  public var bundle = ContentHash.zero
  /// The encoded `carillon.v1.Job`, without the fields that the cluster maintains.
  public var resource: Bytes = [] {
    didSet { policy = JobPolicy(message) }
  }
  public internal(set) var policy = JobPolicy()

  public init() {}

  /// The timeout as responses show it: nil if the job has none.
  package var statedTimeout: TimeSpan? { timeout == JobDefinition.noTimeout ? nil : timeout }

  package func write(to record: inout RecordWriter) {
    record.text(name)
    record.text(module)
    record.text(handler)
    record.flag(isEnabled)
    record.text(queue)
    record.byte(priority)
    record.duration(timeout)
    record.duration(startWithin)
    record.number(UInt64(attempts))
    record.byte(backoff.kind.rawValue)
    record.duration(backoff.initial)
    record.duration(backoff.cap)
    record.number(UInt64(backoff.jitterPercent))
    record.number(UInt64(concurrency))
    record.number(limits.memory)
    record.number(limits.cpuMilliseconds)
    record.number(UInt64(limits.processes))
    record.number(UInt64(limits.files))
    record.number(limits.fileSize)
    record.blob(config)
    record.content(bundle)
    record.blob(resource)
  }

  package init(from record: inout RecordReader) {
    name = record.text()
    module = record.text()
    handler = record.text()
    isEnabled = record.flag()
    queue = record.text()
    priority = record.byte()
    timeout = record.duration()
    startWithin = record.duration()
    attempts = UInt32(truncatingIfNeeded: record.number())
    backoff.kind = Backoff.Kind(rawValue: record.byte()) ?? .fixed
    backoff.initial = record.duration()
    backoff.cap = record.duration()
    backoff.jitterPercent = UInt32(truncatingIfNeeded: record.number())
    concurrency = UInt32(truncatingIfNeeded: record.number())
    limits.memory = record.number()
    limits.cpuMilliseconds = record.number()
    limits.processes = UInt32(truncatingIfNeeded: record.number())
    limits.files = UInt32(truncatingIfNeeded: record.number())
    limits.fileSize = record.number()
    config = record.blob()
    bundle = record.content()
    resource = record.blob()
    policy = JobPolicy(message)
  }
}

extension JobDefinition {
  /// The runtime that a worker needs to call the handler, or nil if the handler is a program.
  ///
  /// It is stored, because only the bundle shows whether a `.ts` file is a script or a function.
  package var runtime: HandlerRuntime? {
    guard HandlerFunction(named: handler) ?? HandlerFunction(defaultOf: handler) != nil else {
      return nil
    }
    return HandlerRuntime(rawValue: message.runtime)
  }

  public var parameters: JobParameters? { message.parameters }

  /// The job's steps as they were written.
  public var definedSteps: [FlowStep] { message.steps }

  public var listenerPattern: String? { policy.listener?.value.pattern }
}

extension FlowStep {
  /// Whether the step's inputs take its item apart, so that the item is not its payload.
  public var readsItem: Bool { inputs.contains { ValueSource(parsing: $0.value)?.field == .item } }
}

/// The resource limits of an attempt. Zero means the worker's own default.
public struct AttemptLimits: Hashable, Sendable {
  public var memory: UInt64 = 0
  /// CPU time in milliseconds.
  public var cpuMilliseconds: UInt64 = 0
  public var processes: UInt32 = 0
  public var files: UInt32 = 0
  /// The maximum size in bytes of a file that the attempt writes.
  public var fileSize: UInt64 = 0

  public init() {}
}
