public import Units

/// The parameters of a workload.
public struct WorkloadMix: Hashable, Sendable {
  // Processes of each role.
  public var definers = 3
  public var planners = 1
  public var enqueuers = 3
  public var publishers = 1

  /// Jobs that definers change: fewer make more conflicts.
  public var registers = 2
  /// Schedules that live at a time, for each planner.
  public var schedules = 2
  /// The jobs that enqueuers run and that schedules start. The caller creates both.
  public var job = "work"
  public var scheduledJob = "tick"
  /// Zones of schedules, beside UTC. The caller must make them known to the cluster.
  public var zones: [String] = []
  /// Dedup keys that enqueuers share.
  public var dedupKeys = 3

  public var think = Span(.milliseconds(20), .milliseconds(500))
  public var callTimeout = Span(.milliseconds(300), .seconds(4))
  /// Between arrivals of the open loop.
  public var gap = Span(.milliseconds(50), .milliseconds(400))
  /// How long attempts take.
  public var attemptDuration = Span(.milliseconds(1), .milliseconds(300))

  // Shares, in thousandths.
  /// Writes under an idempotency key.
  public var keyed: UInt64 = 700
  /// Keyed requests with an unknown outcome that are repeated.
  public var repeats: UInt64 = 900
  /// Keyed requests with a known outcome that are repeated all the same.
  public var redundantRepeats: UInt64 = 100
  /// Stale reads, which return whatever a node has.
  public var stale: UInt64 = 250
  /// Attempts that fail. An attempt to which nothing in this list happens completes.
  public var failures: UInt64 = 60
  /// Attempts whose effect is applied but never reported.
  public var unreported: UInt64 = 8
  public var doubleReports: UInt64 = 60
  /// Attempts that are reported again much later, when another worker may hold the lease.
  public var lateReports: UInt64 = 60

  public init() {}

  /// Makes the pauses between calls longer, or shorter: 1,000 leaves them.
  public mutating func slow(byThousandths factor: Int) {
    for path in [\WorkloadMix.think, \WorkloadMix.gap] {
      self[keyPath: path] = Span(
        TimeSpan(microseconds: self[keyPath: path].shortest.microseconds * Int64(factor) / 1_000),
        TimeSpan(microseconds: self[keyPath: path].longest.microseconds * Int64(factor) / 1_000))
    }
  }

  /// From one span to another, both included.
  public struct Span: Hashable, Sendable {
    public var shortest: TimeSpan
    public var longest: TimeSpan

    public init(_ shortest: TimeSpan, _ longest: TimeSpan) {
      precondition(shortest <= longest, "\(shortest) is longer than \(longest)")
      self.shortest = shortest
      self.longest = longest
    }

    func draw(_ generator: inout SeededGenerator) -> TimeSpan {
      let width = UInt64((longest - shortest).microseconds) + 1
      return shortest + .microseconds(Int64(generator.below(width)))
    }
  }
}

/// What a worker does with an attempt.
public struct AttemptPlan: Hashable, Sendable {
  public enum End: Hashable, Sendable {
    case completes
    case fails
    /// The effect is applied but never reported: the lease expires with its session.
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
