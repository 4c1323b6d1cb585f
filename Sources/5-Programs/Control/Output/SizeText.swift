internal import GRPC
internal import Units

/// Parses and formats sizes in bytes.
package enum SizeText {
  /// Parses `500`, `500KiB`, `20 MiB` or `1G`. Returns nil for anything else, or if the size is too
  /// large.
  package static func parse(_ text: String) -> UInt64? { ByteCount(text: text)?.rawValue }

  /// Formats a size in the largest unit that divides it, such as `1536KiB`.
  static func exact(_ bytes: UInt64) -> String {
    let power = bytes == 0 ? 0 : min(4, bytes.trailingZeroBitCount / 10)
    return "\(bytes >> (10 * power))\(["B", "KiB", "MiB", "GiB", "TiB"][power])"
  }
}

/// Checks addresses that nodes advertise to each other.
package enum ServerAddress {
  package static func isMalformed(_ text: String) -> Bool {
    Address(text).map { $0.port == 0 } ?? true
  }
}
