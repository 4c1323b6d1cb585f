import Units

extension RateLimit {
  /// Parses a rate such as `10/s`, `1/m` or `100/5m`.
  public init?(text: String) {
    let parts = text.split(separator: "/", omittingEmptySubsequences: false).map(String.init)
    guard parts.count == 2, let permits = UInt32(parts[0]), permits > 0,
      let period = TimeSpan(text: parts[1]) ?? TimeSpan(text: "1" + parts[1]),
      period > .zero, parts[1].first != "."
    else { return nil }
    self.init(permits: permits, period: period)
  }

  /// The permits and period, in the form that `init(text:)` parses.
  public var text: String {
    let duration = (period ?? .seconds(1)).exactText
    return "\(permits)/\(duration.dropFirst(duration.count == 2 && duration.first == "1" ? 1 : 0))"
  }

  /// A human-readable description, which includes the burst and the key.
  public var summary: String {
    text + (burst == 0 ? "" : ", burst \(burst)")
      + (keyPointer.isEmpty ? "" : ", per value of \(keyPointer)")
  }
}

extension PoolClaim {
  /// Parses a claim such as `database` or `database=2`.
  public init?(text: String) {
    guard let (pool, units) = namedNumber(text.contains("=") ? text : text + "=1"), !pool.isEmpty
    else { return nil }
    self.init(pool: pool, units: text.contains("=") ? units : 0)
  }

  public var text: String { units == 0 ? pool : "\(pool)=\(units)" }
}

extension Queue.FairnessWeight {
  /// Parses a weight such as `acme=3`.
  public init?(text: String) {
    guard let (key, weight) = namedNumber(text) else { return nil }
    self.init(key: key, weight: weight)
  }

  public var text: String { "\(key)=\(weight)" }
}

/// Parses `NAME=NUMBER`. The name may itself contain `=`, and the number must be at least 1.
private func namedNumber(_ text: String) -> (String, UInt32)? {
  guard let sign = text.lastIndex(of: "="), let number = UInt32(text[sign...].dropFirst()),
    number > 0
  else { return nil }
  return (String(text[..<sign]), number)
}
