internal import GRPC

/// Sizes as people write them.
enum SizeText {
  /// `500`, `500KiB`, `20 MiB`, `1G`; nil for anything else, and for what is too large.
  static func parse(_ text: String) -> UInt64? {
    let plain = text.filter { $0 != " " }
    let digits = plain.prefix { $0.isASCII && $0.isNumber }
    guard let number = UInt64(digits) else { return nil }
    let shift: UInt64
    switch plain.dropFirst(digits.count).lowercased() {
    case "", "b": shift = 0
    case "k", "kib": shift = 10
    case "m", "mib": shift = 20
    case "g", "gib": shift = 30
    case "t", "tib": shift = 40
    default: return nil
    }
    let (bytes, overflow) = number.multipliedReportingOverflow(by: 1 << shift)
    return overflow ? nil : bytes
  }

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
