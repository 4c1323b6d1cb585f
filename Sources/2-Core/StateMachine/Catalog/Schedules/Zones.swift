import Definitions
public import Units

/// The replicated time zone data, identified by its hash. It is stored under `Keys.Kind.zones`.
public struct ZoneState: Hashable, Sendable {
  /// The hash of `bundle`. It is zero until the data is first set, when the cluster is created.
  public var hash = Hash128.zero
  /// The encoded `Cron.ZoneBundle`.
  public var bundle: Bytes = []

  public init() {}
}

/// Replaces the time zone data, and the next scheduled times that change as a result.
public struct ZonesCommand: Hashable, Sendable {
  /// The encoded `Cron.ZoneBundle`, which is identified by its hash.
  public var bundle: Bytes
  /// The hash of the data to replace, or zero when the cluster is created. The command is rejected
  /// if the current data has a different hash.
  public var replaces: Hash128
  /// The next scheduled times that the leader has already computed from the new data. All other
  /// schedules are marked to be computed again.
  public var moves: [NextDue]

  public init(bundle: Bytes, replaces: Hash128, moves: [NextDue] = []) {
    self.bundle = bundle
    self.replaces = replaces
    self.moves = moves
  }

  public func encoded() -> Bytes {
    var record = RecordWriter(capacity: bundle.count + 32 + 32 * moves.count)
    record.byte(1)
    record.hash(replaces)
    record.blob(bundle)
    NextDue.write(moves, to: &record)
    return record.bytes
  }

  /// Returns nil if the bytes are not a valid command.
  public init?(_ bytes: ArraySlice<UInt8>) {
    var record = RecordReader(bytes)
    guard record.byte() == 1 else { return nil }
    replaces = record.hash()
    bundle = record.blob()
    moves = NextDue.read(from: &record)
    if record.isDamaged || !record.isAtEnd { return nil }
  }
}
