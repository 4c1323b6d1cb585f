internal import Units

/// Parses and formats sizes in bytes.
package enum SizeText {
  /// Parses `500`, `500KiB`, `20 MiB` or `1G`. Returns nil for anything else, or if the size is too
  /// large.
  package static func parse(_ text: String) -> UInt64? { ByteCount(text: text)?.rawValue }

  /// Formats a size in the largest unit that divides it, such as `1536KiB`.
  package static func exact(_ bytes: UInt64) -> String {
    let power = bytes == 0 ? 0 : min(4, bytes.trailingZeroBitCount / 10)
    return "\(bytes >> (10 * power))\(["B", "KiB", "MiB", "GiB", "TiB"][power])"
  }
}
