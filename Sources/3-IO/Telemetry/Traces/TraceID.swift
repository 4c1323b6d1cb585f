import Synchronization
import Units

/// The 16-byte ID that all spans of a trace share, which is also the request ID in logs. Never all
/// zeros.
public struct TraceID: Hashable, Sendable, CustomStringConvertible {
  let high: UInt64
  let low: UInt64

  init(high: UInt64, low: UInt64) {
    self.high = high
    self.low = high == 0 && low == 0 ? 1 : low
  }

  /// Parses 32 lower-case hexadecimal digits. Returns nil for anything else, and for all zeros.
  public init?(text: String) { self.init(digits: Bytes(text.utf8)[...]) }

  init?(digits: ArraySlice<UInt8>) {
    guard digits.count == 32, let high = Hex.read(digits.prefix(16)),
      let low = Hex.read(digits.suffix(16)), high != 0 || low != 0
    else { return nil }
    self.init(high: high, low: low)
  }

  public static func random() -> TraceID { TraceID(high: RandomID.next(), low: RandomID.next()) }

  public var description: String { Hex.text(high, digits: 16) + Hex.text(low, digits: 16) }
}

/// Generates IDs without a system call for each. They must be unique and evenly distributed, but
/// need not be secret.
enum RandomID {
  private static let generator = Mutex(SeededGenerator(seed: .random(in: .min ... .max)))

  /// Never zero.
  static func next() -> UInt64 { max(1, generator.withLock { $0.next() }) }
}

/// Lower-case hexadecimal, the only kind that W3C Trace Context allows.
enum Hex {
  /// Parses at most 16 digits.
  static func read(_ digits: ArraySlice<UInt8>) -> UInt64? {
    var value: UInt64 = 0
    for digit in digits {
      switch digit {
      case 0x30...0x39: value = value << 4 | UInt64(digit - 0x30)
      case 0x61...0x66: value = value << 4 | UInt64(digit - 0x57)
      default: return nil
      }
    }
    return value
  }

  static func text(_ value: UInt64, digits: Int) -> String {
    let text = String(value, radix: 16)
    return String(repeating: "0", count: digits - text.utf8.count) + text
  }
}
