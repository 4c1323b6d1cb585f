public import Units

/// The options of a run besides its seed. The seed draws everything that they leave open.
public struct SimulatorOptions: Sendable {
  /// Nodes at the start; nil draws 3 to 7.
  public var nodes: Int?
  /// Simulated time under faults; nil draws some seconds.
  public var duration: TimeSpan?
  /// Kinds of faults that must not happen, whatever the seed draws.
  public var without: FaultKinds = []
  /// Kinds that happen whether the seed draws them or not.
  public var with: FaultKinds = []
  /// How many of the drawn calls clients make, in parts of 1,000.
  public var load = 1_000
  /// Keep the newest lines of the readable history.
  public var keepsHistory = false
  /// Receives each line of the history at once, because a process that traps loses the lines it has
  /// kept.
  public var echo: (@Sendable (String) -> Void)?
  /// Known bugs to reintroduce.
  package var mutations = SimulatorMutations()
  /// Lets directed tests change what the seed drew.
  var adjust: @Sendable (inout FaultMix) -> Void = { _ in }

  public init() {}
}
