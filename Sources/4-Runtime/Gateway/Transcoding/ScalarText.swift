import Units

/// Parses the proto3 JSON forms of numbers, timestamps and durations.
enum ScalarText {
  /// The fields of `Timestamp` and `Duration`.
  struct Time: Hashable {
    var seconds: Int64
    var nanos: Int32 = 0

    var encoded: Bytes {
      var bytes = Bytes()
      if seconds != 0 { bytes.appendField(1, varint: UInt64(bitPattern: seconds)) }
      if nanos != 0 { bytes.appendField(2, varint: UInt64(bitPattern: Int64(nanos))) }
      return bytes
    }
  }

  static let maxDurationSeconds: Int64 = 315_576_000_000
  static let timestampSeconds: ClosedRange<Int64> = -62_135_596_800...253_402_300_799

  /// Parses decimal digits. A leading minus is allowed only for a signed type.
  static func integer<Value: FixedWidthInteger>(_ text: String, as type: Value.Type) -> Value? {
    let first = text.utf8.first
    guard first != UInt8(ascii: "+"), Value.isSigned || first != UInt8(ascii: "-") else {
      return nil
    }
    return Value(text)
  }

  /// Returns the plain digits of a JSON number with an integer value, such as `1e3` or `5.0`. Any
  /// other text is returned unchanged.
  static func wholeNumber(_ text: String) -> String {
    guard text.utf8.contains(where: { !isDigit($0) }), let value = Double(text),
      value.magnitude <= 0x1p53, let whole = Int64(exactly: value)
    else { return text }
    return String(whole)
  }

  /// Parses a number of seconds with up to nine decimals, followed by `s`.
  static func duration(_ text: String) -> Time? {
    var rest = Bytes(text.utf8)[...]
    let sign: Int64 = take("-", from: &rest) ? -1 : 1
    guard let seconds = digits(1...12, from: &rest), seconds <= maxDurationSeconds,
      let nanos = fraction(from: &rest), take("s", from: &rest), rest.isEmpty
    else { return nil }
    return Time(seconds: sign * seconds, nanos: Int32(sign * nanos))
  }

  /// Parses an RFC 3339 timestamp with any offset.
  static func timestamp(_ text: String) -> Time? {
    var rest = Bytes(text.uppercased().utf8)[...]
    func part(_ width: Int, _ range: ClosedRange<Int64>, then: Unicode.Scalar? = nil) -> Int64? {
      guard let value = digits(width...width, from: &rest), range.contains(value) else {
        return nil
      }
      if let then, !take(then, from: &rest) { return nil }
      return value
    }
    guard let year = part(4, 0...9_999, then: "-"), let month = part(2, 1...12, then: "-"),
      let day = part(2, 1...31, then: "T"), let hour = part(2, 0...23, then: ":"),
      let minute = part(2, 0...59, then: ":"), let second = part(2, 0...60),
      let nanos = fraction(from: &rest)
    else { return nil }
    var offset: Int64 = 0
    if !take("Z", from: &rest) {
      let isEast = take("+", from: &rest)
      guard isEast || take("-", from: &rest), let hours = part(2, 0...23, then: ":"),
        let minutes = part(2, 0...59)
      else { return nil }
      offset = (hours * 3_600 + minutes * 60) * (isEast ? 1 : -1)
    }
    let date = CivilDate(year: year, month: Int(month), day: Int(day))
    guard rest.isEmpty, CivilDate(daysSinceEpoch: date.daysSinceEpoch) == date else { return nil }
    let seconds = date.daysSinceEpoch * 86_400 + hour * 3_600 + minute * 60 + second - offset
    return timestampSeconds.contains(seconds) ? Time(seconds: seconds, nanos: Int32(nanos)) : nil
  }

  private static func isDigit(_ byte: UInt8) -> Bool { byte &- UInt8(ascii: "0") < 10 }

  private static func take(_ letter: Unicode.Scalar, from rest: inout ArraySlice<UInt8>) -> Bool {
    guard rest.first == UInt8(ascii: letter) else { return false }
    rest.removeFirst()
    return true
  }

  private static func digits(_ count: ClosedRange<Int>, from rest: inout ArraySlice<UInt8>)
    -> Int64?
  {
    let found = rest.prefix(while: isDigit)
    guard count.contains(found.count) else { return nil }
    rest.removeFirst(found.count)
    return found.reduce(0) { $0 * 10 + Int64($1 - UInt8(ascii: "0")) }
  }

  /// Parses the fraction of a second as nanoseconds. Returns 0 if there is no decimal point.
  private static func fraction(from rest: inout ArraySlice<UInt8>) -> Int64? {
    guard take(".", from: &rest) else { return 0 }
    let before = rest.count
    guard var nanos = digits(1...9, from: &rest) else { return nil }
    for _ in (before - rest.count)..<9 { nanos *= 10 }
    return nanos
  }
}
