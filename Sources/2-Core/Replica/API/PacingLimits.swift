public import Units

/// Limits that split work into small pieces, so that small calls do not have to wait for it. The
/// values were measured with three nodes that share two cores.
public struct PacingLimits: Hashable, Sendable {
  /// Whether pacing is enabled.
  public var isOn = true
  /// The number of commands and grants per second at which the load counts as heavy.
  public var heavyLoad = 4_000
  /// The load also counts as heavy while this many calls with new work are in flight, because a slow
  /// cluster is overloaded before it reaches `heavyLoad`.
  public var heavyCalls = 128
  /// The number of changes to collect under light load before they are written to the store.
  /// RocksDB processes each write in one piece.
  public var overlayChanges = 64
  /// How long other work yields after a small call.
  public var yieldDuration = TimeSpan.seconds(1)
  /// While work yields under light load: the maximum number of grants to streams in one entry, and
  /// (below) how long a stream pauses for each grant that it received in such a full entry.
  public var grants = 12
  public var grantPause = TimeSpan.microseconds(300)
  /// Full entries of grants count as one burst if they are less than `burstGap` apart. Once a burst
  /// has lasted `maxBurst`, the load counts as heavy.
  public var burstGap = TimeSpan.milliseconds(50)
  public var maxBurst = TimeSpan.milliseconds(120)
  /// While work yields: the minimum time between an entry with definitions and the next entry that
  /// contains only definitions.
  public var definitionPause = TimeSpan.milliseconds(5)

  public init() {}
}
