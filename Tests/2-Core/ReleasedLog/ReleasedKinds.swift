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

  public static let version9 =
    version8
    + kinds([
      90...90, 101...103, 110...111, 208...210, 220...220, 230...244, 250...256, 280...283,
      290...291, 300...303,
    ])

  public static let version10 =
    version9 + kinds([99...99, 190...194, 257...257, 320...321, 331...331, 361...361, 380...381])

  public static let version11 =
    version10
    + kinds([
      197...197, 260...262, 270...270, 322...323, 330...330, 332...332, 420...420, 440...440,
      450...450, 460...460, 470...470,
    ])

  public static let version12 = version11 + kinds([271...271, 480...484, 490...490])

  /// The kinds of records that apply writes under version 9.
  public static let recordsOfVersion9: [Keys.Kind] = {
    let numbers: [ClosedRange<UInt8>] = [
      0x10...0x34, 0x36...0x36, 0x39...0x39, 0x3F...0x42, 0x44...0x4D, 0x50...0x53, 0x80...0x8E,
      0x90...0x93, 0x98...0x98, 0xA0...0xA0, 0xB0...0xB1, 0xC0...0xC1, 0xC8...0xC9,
    ]
    return numbers.joined().compactMap { Keys.Kind(rawValue: $0) }
  }()

  public static let recordsOfVersion10 =
    recordsOfVersion9 + [0x3A, 0x3B, 0xD0, 0xD1, 0xD2].compactMap { Keys.Kind(rawValue: $0) }

  public static let recordsOfVersion11 =
    recordsOfVersion10
    + [0x02, 0x35, 0x37, 0x3C, 0x3D, 0x3E, 0x43, 0x4E, 0x54, 0x58, 0x9A, 0x9B, 0x9C, 0xC2]
    .compactMap { Keys.Kind(rawValue: $0) }

  public static let recordsOfVersion12 =
    recordsOfVersion11 + [0x55, 0x56, 0x5E].compactMap { Keys.Kind(rawValue: $0) }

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
