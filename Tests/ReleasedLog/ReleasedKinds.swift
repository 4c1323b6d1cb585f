public import StateMachine
public import Units

/// The command kinds of released machine versions. They are listed by number, because later
/// versions add kinds in between.
public enum ReleasedKinds {
  public static let version2 = kinds([
    1...7, 20...27, 40...45, 60...64, 80...88, 100...100, 120...124, 140...142, 160...166,
  ])

  public static let version8 = kinds([
    1...7, 20...28, 40...46, 60...64, 80...89, 100...100, 120...124, 140...144, 160...166,
    180...189, 200...207,
  ])

  private static func kinds(_ numbers: [ClosedRange<UInt16>]) -> [CommandKind] {
    numbers.joined().compactMap { CommandKind(rawValue: $0) }
  }
}

extension ReleasedLog {
  /// The kinds of an entry's commands, in order.
  public static func kinds(in batch: Bytes?) -> [CommandKind] {
    guard var reader = batch.flatMap({ CommandBatchReader($0) }) else { return [] }
    var kinds: [CommandKind] = []
    while let item = reader.next(), let kind = CommandKind(rawValue: item.kind) {
      kinds.append(kind)
    }
    return kinds
  }
}
