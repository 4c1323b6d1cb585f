/// The ID of a replicated record. Its upper 48 bits are a log index, and its lower 16 bits are a
/// position within that entry, so IDs sort by age and are the same on every node. It is displayed
/// as 13 characters of Crockford base32.
public struct RecordID: Hashable, Comparable, Sendable, CustomStringConvertible {
  public var rawValue: UInt64

  public init(_ rawValue: UInt64) { self.rawValue = rawValue }

  /// Creates the ID of the record at `position` among those that the entry at `index` created.
  /// `index` must be below 2^48, which lasts nine years at a million entries a second.
  public init(index: LogIndex, position: UInt16) {
    precondition(index.rawValue < 1 << 48, "log index \(index) does not fit into an id")
    self.rawValue = index.rawValue << 16 | UInt64(position)
  }

  /// Parses 13 characters in either case, accepting Crockford's aliases (I and L for 1, O for 0).
  /// Returns nil for any other text.
  public init?(text: String) {
    guard text.utf8.count == 13 else { return nil }
    var text = text
    let digits = RecordID.digits
    let value = text.withUTF8 { bytes -> UInt64? in
      var value: UInt64 = 0
      for index in 0..<13 {
        let digit = unsafe digits[Int(bytes[index])]
        guard digit < (index == 0 ? 16 : 32) else { return nil }
        value = value << 5 | UInt64(digit)
      }
      return value
    }
    guard let value else { return nil }
    self.rawValue = value
  }

  @inlinable public static var none: RecordID { RecordID(0) }

  public var index: LogIndex { LogIndex(rawValue >> 16) }
  public var position: UInt16 { UInt16(truncatingIfNeeded: rawValue) }

  /// The ID as 13 characters of Crockford base32.
  public var text: String {
    unsafe String(unsafeUninitializedCapacity: 13) { buffer in
      for index in 0..<13 {
        unsafe buffer[index] =
          RecordID.alphabet[Int(truncatingIfNeeded: rawValue >> (60 - 5 * UInt64(index)) & 31)]
      }
      return 13
    }
  }

  public static func < (left: RecordID, right: RecordID) -> Bool { left.rawValue < right.rawValue }

  public var description: String { text }

  private static let alphabet = Array("0123456789ABCDEFGHJKMNPQRSTVWXYZ".utf8)
  /// Maps each byte to its value as a digit, or to 255 if it is not a digit.
  private static let digits = (0...UInt8.max).map { digit($0) ?? .max }

  private static func digit(_ byte: UInt8) -> UInt8? {
    switch byte {
    case UInt8(ascii: "0")...UInt8(ascii: "9"): return byte - UInt8(ascii: "0")
    case UInt8(ascii: "O"), UInt8(ascii: "o"): return 0
    case UInt8(ascii: "I"), UInt8(ascii: "i"), UInt8(ascii: "L"), UInt8(ascii: "l"): return 1
    default:
      let upper = byte >= UInt8(ascii: "a") && byte <= UInt8(ascii: "z") ? byte - 32 : byte
      guard let index = alphabet.firstIndex(of: upper), index > 9 else { return nil }
      return UInt8(index)
    }
  }
}
