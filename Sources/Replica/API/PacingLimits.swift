/// When writes to the store are kept small, so that calls do not wait for them (decision 0035).
public struct PacingLimits: Hashable, Sendable {
  /// Whether anything is paced at all.
  public var isOn = true
  /// Commands and grants a second from which on the load counts as heavy.
  public var heavyLoad = 4_000
  /// Under a light load, the changes that are collected before they are written to the store:
  /// RocksDB takes them in one piece.
  public var overlayChanges = 64

  public init() {}
}
