public import Units

/// The parameters of a workload.
public struct WorkloadMix: Hashable, Sendable {
  // The number of processes with each role.
  public var definers = 3
  public var planners = 1
  public var enqueuers = 3
  public var publishers = 1

  /// The number of jobs that definers change. Fewer jobs cause more conflicts.
  public var registers = 2
  /// False while a migration lies ahead, which would give a job a version that no client has asked for.
  public var createsJobs = true
  /// The number of schedules that each planner has at a time.
  public var schedules = 2
  /// The jobs that enqueuers run and that schedules start. The caller creates both.
  public var job = "work"
  public var scheduledJob = "tick"
  /// The time zones of schedules, besides UTC. The caller must make them known to the cluster.
  public var zones: [String] = []
  /// The number of deduplication keys that enqueuers share.
  public var dedupKeys = 3

  public var think = DurationRange(.milliseconds(20), .milliseconds(500))
  public var callTimeout = DurationRange(.milliseconds(300), .seconds(4))
  /// The time between arrivals in the open loop.
  public var gap = DurationRange(.milliseconds(50), .milliseconds(400))
  /// How long attempts take.
  public var attemptDuration = DurationRange(.milliseconds(1), .milliseconds(300))

  // The following values are probabilities, in thousandths.
  /// The share of writes that have an idempotency key.
  public var keyed: UInt64 = 700
  /// The share of keyed requests with an unknown outcome that are retried.
  public var repeats: UInt64 = 900
  /// The share of keyed requests with a known outcome that are repeated anyway.
  public var redundantRepeats: UInt64 = 100
  /// The share of stale reads, which return whatever state a node has.
  public var stale: UInt64 = 250
  /// The share of attempts that fail. Attempts that draw none of these outcomes complete normally.
  public var failures: UInt64 = 60
  /// The share of attempts whose effect is applied but never reported.
  public var unreported: UInt64 = 8
  public var doubleReports: UInt64 = 60
  /// The share of attempts that are reported again much later, when another worker may hold the
  /// lease.
  public var lateReports: UInt64 = 60

  public init() {}

  /// Scales the pauses between calls. A factor of 1,000 leaves them unchanged.
  public mutating func slow(byThousandths factor: Int) {
    for path in [\WorkloadMix.think, \WorkloadMix.gap] {
      self[keyPath: path] = DurationRange(
        TimeSpan(microseconds: self[keyPath: path].minimum.microseconds * Int64(factor) / 1_000),
        TimeSpan(microseconds: self[keyPath: path].maximum.microseconds * Int64(factor) / 1_000))
    }
  }

  /// A closed range of durations.
  public struct DurationRange: Hashable, Sendable {
    public var minimum: TimeSpan
    public var maximum: TimeSpan

    public init(_ minimum: TimeSpan, _ maximum: TimeSpan) {
      precondition(minimum <= maximum, "\(minimum) is longer than \(maximum)")
      self.minimum = minimum
      self.maximum = maximum
    }

    func draw(_ generator: inout SeededGenerator) -> TimeSpan {
      let width = UInt64((maximum - minimum).microseconds) + 1
      return minimum + .microseconds(Int64(generator.below(width)))
    }
  }
}

/// The plan for how a worker handles one attempt.
public struct AttemptPlan: Hashable, Sendable {
  public enum End: Hashable, Sendable {
    case completes
    case fails
    /// The effect is applied but never reported, so the lease expires with its session.
    case reportsNothing
    /// Sends two completion reports at once.
    case completesTwice
    /// Reports completion again after this time, under a token that may be stale by then.
    case completesLate(again: TimeSpan)
  }
  public var duration: TimeSpan
  public var end: End

  init(_ mix: WorkloadMix, _ generator: inout SeededGenerator) {
    duration = mix.attemptDuration.draw(&generator)
    let draw = generator.below(1_000)
    let late = TimeSpan.milliseconds(Int64(200 + generator.below(3_000)))
    var minimum: UInt64 = 0
    func isDrawn(_ parts: UInt64) -> Bool {
      minimum += parts
      return draw < minimum
    }
    end =
      isDrawn(mix.failures)
      ? .fails
      : isDrawn(mix.unreported)
        ? .reportsNothing
        : isDrawn(mix.doubleReports)
          ? .completesTwice : isDrawn(mix.lateReports) ? .completesLate(again: late) : .completes
  }
}
