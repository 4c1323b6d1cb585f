extension Instant {
  /// Parses an RFC 3339 time, such as `2027-01-01T00:00:00Z` or `2027-01-01T01:00:00.5+01:00`.
  /// Digits beyond microseconds are dropped.
  public init?(rfc3339 text: String) {
    let bytes = Bytes(text.utf8)
    guard bytes.count >= 20 else { return nil }
    func number(_ start: Int, _ count: Int) -> Int64? {
      var value: Int64 = 0
      for byte in bytes[start..<start + count] {
        guard (UInt8(ascii: "0")...UInt8(ascii: "9")).contains(byte) else { return nil }
        value = value * 10 + Int64(byte - UInt8(ascii: "0"))
      }
      return value
    }
    func has(_ marks: String, at index: Int) -> Bool { marks.utf8.contains(bytes[index]) }

    var end = bytes.count - 1
    var offset: Int64 = 0
    if !has("Zz", at: end) {
      end = bytes.count - 6
      guard end >= 19, has("+-", at: end), has(":", at: end + 3),
        let hours = number(end + 1, 2), hours < 24, let minutes = number(end + 4, 2), minutes < 60
      else { return nil }
      offset = (hours * 3_600 + minutes * 60) * (has("-", at: end) ? -1 : 1)
    }
    guard has("-", at: 4), has("-", at: 7), has("Tt", at: 10), has(":", at: 13), has(":", at: 16),
      let year = number(0, 4), let month = number(5, 2), (1...12).contains(month),
      let day = number(8, 2), (1...31).contains(day), let hour = number(11, 2), hour < 24,
      let minute = number(14, 2), minute < 60, let second = number(17, 2), second < 61
    else { return nil }
    var micros: Int64 = 0
    if end > 19 {
      let digits = end - 20
      guard has(".", at: 19), (1...9).contains(digits), let fraction = number(20, digits) else {
        return nil
      }
      micros = (digits..<9).reduce(fraction) { value, _ in value * 10 } / 1_000
    }
    let days = CivilDate(year: year, month: Int(month), day: Int(day)).daysSinceEpoch
    let seconds = days * 86_400 + hour * 3_600 + minute * 60 + second - offset
    self.init(microseconds: seconds * 1_000_000 + micros)
  }
}
