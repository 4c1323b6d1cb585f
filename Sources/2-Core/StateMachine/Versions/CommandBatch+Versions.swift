import Messages
public import Units

/// The two entries that a leader writes before it is ready.
extension CommandBatch {
  /// Returns the first batch of a new cluster, which sets its machine version.
  public static func founding(at version: UInt32) -> Bytes {
    batch(.raiseVersion, RaiseVersionCommand(version).encoded(), at: .epoch)
  }

  /// Returns the batch that ends a conversion.
  ///
  /// - Parameter time: the timestamp of the previous batch.
  public static func barrier(after time: Instant) -> Bytes {
    batch(.convert, [], at: time + .microseconds(1))
  }

  private static func batch(_ kind: CommandKind, _ body: Bytes, at time: Instant) -> Bytes {
    var batch = CommandBatch()
    batch.append(CommandHeader(kind, principal: Release.version), body: body)
    batch.stamp(time: time, seed: 0)
    return batch.bytes
  }
}
