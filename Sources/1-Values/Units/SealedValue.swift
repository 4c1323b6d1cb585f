/// Identifies a key that encrypts secrets, without revealing anything about the key. It is printed
/// as 16 hexadecimal digits.
public struct KeyID: Hashable, Comparable, Sendable, CustomStringConvertible {
  public let rawValue: UInt64

  public init(_ rawValue: UInt64) { self.rawValue = rawValue }

  public init(firstBytesOf bytes: some Sequence<UInt8>) {
    rawValue = bytes.prefix(8).reduce(0) { $0 << 8 | UInt64($1) }
  }

  public var description: String {
    let digits = String(rawValue, radix: 16)
    return String(repeating: "0", count: 16 - digits.utf8.count) + digits
  }

  public static func < (left: KeyID, right: KeyID) -> Bool { left.rawValue < right.rawValue }
}

/// An encrypted secret value, as the log and the store contain it: a format byte, the key's ID and
/// the sealed box.
public struct SealedValue: Hashable, Sendable {
  /// The maximum size of a value before encryption, in bytes.
  public static let maxValueBytes = 64 << 10
  private static let headerBytes = 9
  private static let nonceAndTagBytes = 12 + 16

  public let key: KeyID
  /// The nonce, the ciphertext and the authentication tag.
  public let box: Bytes

  public init(key: KeyID, box: Bytes) {
    self.key = key
    self.box = box
  }

  public init?(_ bytes: Bytes) {
    let size = bytes.count - SealedValue.headerBytes - SealedValue.nonceAndTagBytes
    guard bytes.first == 1, (1...SealedValue.maxValueBytes).contains(size) else { return nil }
    key = KeyID(firstBytesOf: bytes[1...])
    box = Bytes(bytes[SealedValue.headerBytes...])
  }

  public func encoded() -> Bytes {
    var bytes: Bytes = [1]
    bytes.append(bigEndian: key.rawValue)
    return bytes + box
  }
}
