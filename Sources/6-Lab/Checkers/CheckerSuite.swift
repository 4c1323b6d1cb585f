public import Units

/// Runs all checkers on one recording.
public struct CheckerSuite: Sendable {
  /// The schedules' time zones, and the outages during which the cluster could not decide scheduled
  /// runs.
  public var schedules: ScheduleReconstruction
  /// The log time up to which schedules are checked. If nil, schedules are not checked.
  public var end: Instant?
  /// Whether all executions must have ended. Set this if the run had time to drain.
  public var mustHaveEnded: Bool
  /// Executions created after this index need not have ended. If nil, all executions must have
  /// ended.
  public var mustHaveEndedThrough: LogIndex?
  /// Whether all workers recorded what they ran.
  public var hasAllWorkers = false
  /// The maximum number of steps of the black-box search for each record.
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
    /// scheduled times cannot be derived from the recording.
    public var undecided = 0
    /// The names of the schedules that could not be checked.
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
