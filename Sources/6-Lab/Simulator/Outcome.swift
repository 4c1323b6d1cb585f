public import Checkers
public import Units

/// The result of a run.
public struct Outcome: Sendable {
  public var seed: UInt64
  /// The first violation that was found, in one line, or nil if every guarantee was kept.
  public var violation: String?
  /// When the violation was found, measured from the start of the run.
  public var violatedAt: TimeSpan
  /// The kinds of faults that the seed drew and the options allowed.
  public var kinds: FaultKinds
  /// A hash of every input and effect of every node, in order. Equal seeds give equal hashes in
  /// every build and process.
  public var trace: UInt64
  /// How many times each kind of fault happened, indexed by `FaultKind.rawValue`.
  public var coverage: [Int]
  public var statistics: Statistics
  /// The readable history, if it was kept.
  public var history: [String]

  /// The statistics of a run.
  public struct Statistics: Hashable, Sendable {
    /// Simulated time.
    public var milliseconds: Int64 = 0
    /// The number of nodes at the end of the run, including removed ones.
    public var nodes = 0
    public var firstNodes = 0
    /// The number of simulation events.
    public var steps = 0
    public var messages = 0
    public var elections = 0
    public var restarts = 0
    /// The number of snapshots installed.
    public var snapshots = 0
    /// The number of converted states installed by the nodes that converted them.
    public var conversions = 0
    public var applied: UInt64 = 0
    public var calls = 0
    public var answered = 0
    /// The number of records that the linearizability checker could not decide, plus the schedules
    /// whose scheduled times are uncertain.
    public var undecided = 0
    /// The number of attempts that ran to completion although their session's time to live had
    /// passed.
    public var outlasted = 0
    /// The number of runs that the operators of flows caused, and of their steps, hosts and items.
    public var runs = 0
    public var runParts = 0
    public var livenessRuns = 0
    /// The longest wait for progress in a liveness run, in percent of its bound.
    public var maxWaitPercent: Int64 = 0
    public var consumers = ConsumerCounts()

    public init() {}

    public static func += (left: inout Statistics, right: Statistics) {
      left.milliseconds += right.milliseconds
      left.nodes = max(left.nodes, right.nodes)
      left.firstNodes = max(left.firstNodes, right.firstNodes)
      left.steps += right.steps
      left.messages += right.messages
      left.elections += right.elections
      left.restarts += right.restarts
      left.snapshots += right.snapshots
      left.applied += right.applied
      left.calls += right.calls
      left.answered += right.answered
      left.undecided += right.undecided
      left.outlasted += right.outlasted
      left.runs += right.runs
      left.runParts += right.runParts
      left.livenessRuns += right.livenessRuns
      left.maxWaitPercent = max(left.maxWaitPercent, right.maxWaitPercent)
      left.consumers += right.consumers
    }
  }
}
