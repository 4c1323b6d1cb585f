extension TimeSpan {
  /// Parses a duration as people and protobuf's JSON write it: `250ms`, `60s`, `1.5s`, `5m`, `24h`,
  /// `7d`, and sums such as `1h30m`. Returns nil for anything else, including a number without a
  /// unit.
  public init?(text: some StringProtocol) {
    var rest = Array(text.utf8)[...]
    func digits(_ rest: inout ArraySlice<UInt8>) -> ArraySlice<UInt8> {
      let found = rest.prefix { (48...57).contains($0) }
      rest = rest.dropFirst(found.count)
      return found
    }
    var total = TimeSpan.zero
    guard !rest.isEmpty else { return nil }
    while !rest.isEmpty {
      guard let number = Int64(String(decoding: digits(&rest), as: UTF8.self)) else { return nil }
      var fraction: TimeSpan?
      if rest.first == UInt8(ascii: ".") {
        rest = rest.dropFirst()
        let decimals = digits(&rest)
        guard (1...9).contains(decimals.count) else { return nil }
        let padded = String(decoding: decimals, as: UTF8.self) + "00000"
        guard let microseconds = Int64(padded.prefix(6)) else { return nil }
        fraction = .microseconds(microseconds)
      }
      let letters = rest.prefix { !(48...57).contains($0) }
      rest = rest.dropFirst(letters.count)
      guard let unit = TimeSpan.unit(String(decoding: letters, as: UTF8.self)),
        fraction == nil || unit == .seconds(1)
      else { return nil }
      total = total + unit * number + (fraction ?? .zero)
    }
    self = total
  }

  /// The duration without rounding, in the form that `init(text:)` parses, such as `1h30m`. The
  /// duration must not be negative.
  public var exactText: String {
    let units: [(name: String, size: TimeSpan)] = [
      ("d", .hours(24)), ("h", .hours(1)), ("m", .minutes(1)), ("s", .seconds(1)),
      ("ms", .milliseconds(1)), ("us", .microseconds(1)),
    ]
    var (text, rest) = ("", microseconds)
    for (name, size) in units where rest >= size.microseconds {
      text += "\(rest / size.microseconds)\(name)"
      rest %= size.microseconds
    }
    return text.isEmpty ? "0s" : text
  }

  /// Drops the fraction of `unit`, so that `exactText` shows no smaller units.
  public func truncated(to unit: TimeSpan) -> TimeSpan { unit * (microseconds / unit.microseconds) }

  private static func unit(_ name: String) -> TimeSpan? {
    switch name {
    case "us", "µs": .microseconds(1)
    case "ms": .milliseconds(1)
    case "s": .seconds(1)
    case "m", "min": .minutes(1)
    case "h": .hours(1)
    case "d": .hours(24)
    case "w": .hours(24 * 7)
    default: nil
    }
  }
}
