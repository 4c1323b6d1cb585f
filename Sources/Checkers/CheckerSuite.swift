public import Units

/// Runs all checkers on one recording.
public struct CheckerSuite: Sendable {
  /// The schedules' time zones, and the outages in which nothing could be decided.
  public var schedules: ScheduleReconstruction
  /// The stamped time up to which schedules are checked; nil skips them.
  public var end: Instant?
  /// Whether all executions must have ended, since the run had time to drain.
  public var mustHaveEnded: Bool
  /// Executions created after this index need not have ended; nil: all must.
  public var mustHaveEndedThrough: LogIndex?
  /// Whether all workers recorded what they ran.
  public var hasAllWorkers = false
  /// Most steps of the black-box search for each record.
  public var limit: Int

  public init(
    schedules: ScheduleReconstruction = ScheduleReconstruction(), end: Instant? = nil,
    mustHaveEnded: Bool = true,
    limit: Int = 200_000
  ) {
    self.schedules = schedules
    self.end = end
    self.mustHaveEnded = mustHaveEnded
    self.limit = limit
  }

  /// The result of all checkers for one run.
  public struct Finding: Hashable, Sendable {
    public var violations: [Violation] = []
    /// The number of undecided cases: records that were too hard for a checker, and schedules whose
    /// due times do not follow from the recording.
    public var undecided = 0
    /// The names of those schedules.
    public var uncheckedSchedules: [String] = []

    public init() {}
  }

  public func check(_ recording: Recording) -> Finding {
    let requests = recording.requests
    var history = History(recording, requests)
    let isWhole = history.subscribers.contains(where: \.isComplete)
    if let end, isWhole {
      schedules.reconstruct(recording, requests, until: end, into: &history)
    }
    var finding = Finding()
    // The violations that are easiest to understand come first.
    finding.violations += JobConservation(
      mustHaveEnded: mustHaveEnded, mustHaveEndedThrough: mustHaveEndedThrough,
      hasAllWorkers: hasAllWorkers
    ).check(history)
    finding.violations += LeaseExclusion().check(history)
    finding.violations += EventOrder().check(history)
    finding.violations += ConsumerDelivery().check(recording)
    finding.violations += Idempotency().check(recording)
    if end != nil, isWhole { finding.violations += ScheduleExactness().check(history) }
    let witness = Witness().check(recording, requests)
    let definitions = DefinitionHistory(limit: limit).check(requests)
    finding.violations += definitions.violations + witness.violations
    finding.uncheckedSchedules = history.uncheckedSchedules.filter {
      $0.reason == .uncertain || $0.reason == .older
    }
    .map(\.name)
    finding.undecided = witness.undecided + definitions.undecided + finding.uncheckedSchedules.count
    return finding
  }
}
