import Definitions
public import StateMachine
public import Units

/// The command kinds of released machine versions. They are listed by number, because later
/// versions add kinds in between.
public enum ReleasedKinds {
  public static let version12 = kinds([
    1...7, 20...28, 40...46, 60...64, 80...90, 99...103, 110...111, 120...124, 140...144, 160...166,
    180...194, 197...197, 200...210, 220...220, 230...244, 250...257, 260...262, 270...271,
    280...283,
    290...291, 300...303, 320...323, 330...332, 361...361, 380...381, 420...420, 440...440,
    450...450,
    460...460, 470...470, 480...484, 490...490,
  ])

  /// The kinds of records that apply writes under version 12.
  public static let recordsOfVersion12: [Keys.Kind] = {
    let numbers: [ClosedRange<UInt8>] = [
      0x02...0x02, 0x10...0x37, 0x39...0x4E, 0x50...0x56, 0x58...0x58, 0x5E...0x5E, 0x80...0x8E,
      0x90...0x93, 0x98...0x98, 0x9A...0x9C, 0xA0...0xA0, 0xB0...0xB1, 0xC0...0xC2, 0xC8...0xC9,
      0xD0...0xD2,
    ]
    return numbers.joined().compactMap { Keys.Kind(rawValue: $0) }
  }()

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
