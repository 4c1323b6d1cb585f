package import Units

/// Appends JSON tokens to a buffer, directly from the bytes of a message. The output has no line
/// breaks, so it fits on one line of an event stream.
package struct JSONOutput {
  package var bytes = Bytes()

  package init() {}

  package mutating func put(_ letter: Unicode.Scalar) { bytes.append(UInt8(ascii: letter)) }
  package mutating func put(text: String) { bytes.append(contentsOf: text.utf8) }

  /// Writes a comma unless an object or an array has just begun.
  package mutating func separate() {
    guard let last = bytes.last, last != UInt8(ascii: "{"), last != UInt8(ascii: "[") else {
      return
    }
    put(",")
  }

  /// - Parameter key: The encoded key, including its quotes and colon.
  package mutating func member(_ key: Bytes) {
    separate()
    bytes.append(contentsOf: key)
  }

  mutating func number(_ value: UInt64, width: Int = 1) {
    let start = bytes.count
    var rest = value
    while rest > 0 || bytes.count - start < width {
      bytes.append(UInt8(ascii: "0") + UInt8(rest % 10))
      rest /= 10
    }
    var (low, high) = (start, bytes.count - 1)
    while low < high {
      bytes.swapAt(low, high)
      (low, high) = (low + 1, high - 1)
    }
  }

  mutating func number(signed value: Int64) {
    if value < 0 { put("-") }
    number(value.magnitude)
  }

  package mutating func string(_ text: String) { JSONString.append(text, to: &bytes) }

  /// - Parameter text: Valid UTF-8.
  package mutating func string(_ text: ArraySlice<UInt8>) {
    JSONString.append(utf8: text, to: &bytes)
  }

  /// Appends a valid JSON text. Its line breaks are dropped, which is safe because they can occur
  /// only between tokens.
  package mutating func json(_ text: Bytes) {
    let hasLines = text.contains { $0 == 0x0A || $0 == 0x0D }
    bytes.append(contentsOf: hasLines ? text.filter { $0 != 0x0A && $0 != 0x0D } : text)
  }

  mutating func base64(_ blob: ArraySlice<UInt8>) {
    put("\"")
    Base64.encode(blob, into: &bytes)
    put("\"")
  }

  mutating func timestamp(_ time: (seconds: Int64, nanos: Int32)) {
    let range = Reading.Limits.timestampSeconds
    let seconds = min(max(time.seconds, range.lowerBound), range.upperBound)
    let day = seconds.flooredQuotient(dividingBy: 86_400)
    let second = UInt64(seconds - day * 86_400)
    let date = CivilDate(daysSinceEpoch: day)
    put("\"")
    number(UInt64(date.year), width: 4)
    twoDigits(UInt64(date.month), after: "-")
    twoDigits(UInt64(date.day), after: "-")
    twoDigits(second / 3_600, after: "T")
    twoDigits(second / 60 % 60, after: ":")
    twoDigits(second % 60, after: ":")
    fraction(time.nanos.magnitude)
    put("Z")
    put("\"")
  }

  mutating func duration(_ time: (seconds: Int64, nanos: Int32)) {
    put("\"")
    if time.seconds < 0 || time.nanos < 0 { put("-") }
    number(time.seconds.magnitude)
    fraction(time.nanos.magnitude)
    put("s")
    put("\"")
  }

  private mutating func twoDigits(_ value: UInt64, after letter: Unicode.Scalar) {
    put(letter)
    bytes.append(UInt8(ascii: "0") + UInt8(value / 10))
    bytes.append(UInt8(ascii: "0") + UInt8(value % 10))
  }

  /// Appends the fraction of a second with 0, 3, 6 or 9 digits.
  private mutating func fraction(_ nanos: UInt32) {
    guard nanos > 0 else { return }
    var (value, width) = (UInt64(nanos), 9)
    while value % 1_000 == 0 { (value, width) = (value / 1_000, width - 3) }
    put(".")
    number(value, width: width)
  }
}
