public import Units

/// The options of a run besides its seed. Anything that they leave unset is drawn from the seed.
public struct SimulatorOptions: Sendable {
  /// The initial number of nodes. If nil, 3 to 7 are drawn.
  public var nodes: Int?
  /// The simulated time with faults. If nil, a few seconds are drawn.
  public var duration: TimeSpan?
  /// Kinds of faults that must not happen, whatever the seed draws.
  public var without: FaultKinds = []
  /// Kinds of faults that happen whether the seed draws them or not.
  public var with: FaultKinds = []
  /// The share of the drawn calls that clients make, in thousandths.
  public var load = 1_000
  /// Whether operators run flows with every seed, instead of with every sixteenth.
  public var hasFlows = false
  /// Whether a minority of the nodes keeps its faults forever, while the cluster must make progress.
  public var checksLiveness = false
  /// Whether to keep the newest lines of the readable history.
  public var keepsHistory = false
  /// Receives each line of the history immediately, because a process that traps loses the lines
  /// that it has kept.
  public var echo: (@Sendable (String) -> Void)?
  /// Deliberate bugs to switch on.
  package var mutations = SimulatorMutations()
  /// Lets directed tests change what the seed drew.
  var adjust: @Sendable (inout FaultMix) -> Void = { _ in }

  public init() {}

  /// Whether `tools/simulate` uses this seed for a liveness run by default.
  public static func isLivenessSeed(_ seed: UInt64) -> Bool { seed % 10 == 1 }
}
