internal import GRPC
internal import Units

/// Sizes as people write them.
enum SizeText {
  /// `500`, `500KiB`, `20 MiB`, `1G`; nil for anything else, and for what is too large.
  static func parse(_ text: String) -> UInt64? { ByteCount(text: text)?.rawValue }

  /// In the largest unit that divides it: `1536KiB`.
  static func exact(_ bytes: UInt64) -> String {
    let power = bytes == 0 ? 0 : min(4, bytes.trailingZeroBitCount / 10)
    return "\(bytes >> (10 * power))\(["B", "KiB", "MiB", "GiB", "TiB"][power])"
  }
}

/// Checks addresses that nodes advertise to each other.
enum ServerAddress {
  static func isMalformed(_ text: String) -> Bool { Address(text).map { $0.port == 0 } ?? true }
}
