public import Units

/// How finely work is divided so that small calls do not wait for it. The values were measured with
/// three nodes that share two cores.
public struct PacingLimits: Hashable, Sendable {
  /// Whether anything is paced at all.
  public var isOn = true
  /// Commands and grants a second from which on the load counts as heavy.
  public var heavyLoad = 4_000
  /// Under a light load, the changes that are collected before they are written to the store:
  /// RocksDB takes them in one piece.
  public var overlayChanges = 64
  /// For how long after a small call other work yields.
  public var span = TimeSpan.seconds(1)
  /// Meanwhile, under a light load: the most grants to streams in an entry, and after so many a stream's
  /// pause for each grant that it got.
  public var grants = 12
  public var grantPause = TimeSpan.microseconds(300)
  /// Such entries are one burst if less than `burstGap` lies between them. After `maxBurst` the
  /// load counts as heavy.
  public var burstGap = TimeSpan.milliseconds(50)
  public var maxBurst = TimeSpan.milliseconds(120)
  /// Meanwhile: how long after an entry with definitions no entry is written for definitions alone.
  public var definitionPause = TimeSpan.milliseconds(5)

  public init() {}
}
