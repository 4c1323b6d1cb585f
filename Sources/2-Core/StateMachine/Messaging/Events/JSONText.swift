package import Units

/// Writes small JSON objects, with their members in the order of the calls. These objects are the
/// payloads of system events and of the executions that listeners start.
package struct JSONText {
  /// Most objects fit into this capacity, so the buffer rarely has to grow.
  private var bytes = ByteArena(capacity: 224)

  package init() { bytes.append(UInt8(ascii: "{")) }

  package mutating func member(_ name: String, _ value: String) {
    self.name(name)
    JSONText.quote(value, into: &bytes)
  }

  mutating func member(_ name: String, _ value: UInt64) {
    self.name(name)
    var digits = 1
    var rest = value / 10
    while rest > 0 {
      digits += 1
      rest /= 10
    }
    JSONText.append(value, digits, to: &bytes)
  }

  mutating func member(_ name: String, _ value: RecordID) { member(name, word: value.text) }

  /// - Parameter word: Text that needs no JSON escaping.
  mutating func member(_ name: String, word: String) {
    self.name(name)
    bytes.append(UInt8(ascii: "\""))
    bytes.append(utf8: word)
    bytes.append(UInt8(ascii: "\""))
  }

  mutating func member(_ name: String, _ value: Instant) {
    self.name(name)
    JSONText.quote(value, into: &bytes)
  }

  /// - Parameter value: A value that is already encoded as JSON.
  package mutating func raw(_ name: String, _ value: Bytes) {
    self.name(name)
    bytes.append(value)
  }

  mutating func object(_ name: String, _ members: [(key: String, value: String)]) {
    self.name(name)
    bytes.append(UInt8(ascii: "{"))
    for (index, member) in members.enumerated() {
      if index > 0 { bytes.append(UInt8(ascii: ",")) }
      JSONText.quote(member.key, into: &bytes)
      bytes.append(UInt8(ascii: ":"))
      JSONText.quote(member.value, into: &bytes)
    }
    bytes.append(UInt8(ascii: "}"))
  }

  package mutating func list(_ name: String, _ values: [String]) {
    self.name(name)
    bytes.append(UInt8(ascii: "["))
    for (index, value) in values.enumerated() {
      if index > 0 { bytes.append(UInt8(ascii: ",")) }
      JSONText.quote(value, into: &bytes)
    }
    bytes.append(UInt8(ascii: "]"))
  }

  /// Closes the object and returns it.
  package consuming func closed() -> Bytes { close() }

  /// Closes the object and returns it. Unlike `closed`, this never copies the writer.
  mutating func close() -> Bytes {
    bytes.append(UInt8(ascii: "}"))
    return bytes.bytes
  }

  /// Names are constants in this program, and none needs JSON escaping.
  private mutating func name(_ name: String) {
    if bytes.count > 1 { bytes.append(UInt8(ascii: ",")) }
    bytes.append(UInt8(ascii: "\""))
    bytes.append(utf8: name)
    bytes.append(UInt8(ascii: "\""))
    bytes.append(UInt8(ascii: ":"))
  }

  private static func quote(_ text: String, into bytes: inout ByteArena) {
    JSONString.append(text, style: .minimal, to: &bytes)
  }

  /// Writes the same text as `Instant.description`, without allocating its intermediate strings.
  private static func quote(_ time: Instant, into bytes: inout ByteArena) {
    let seconds = time.seconds
    let day = seconds.flooredQuotient(dividingBy: 86_400)
    let date = CivilDate(daysSinceEpoch: day)
    guard (0...9_999).contains(date.year) else { return quote(time.description, into: &bytes) }
    let second = UInt64(seconds - day * 86_400)
    bytes.append(UInt8(ascii: "\""))
    append(UInt64(date.year), 4, to: &bytes)
    bytes.append(UInt8(ascii: "-"))
    append(UInt64(date.month), 2, to: &bytes)
    bytes.append(UInt8(ascii: "-"))
    append(UInt64(date.day), 2, to: &bytes)
    bytes.append(UInt8(ascii: "T"))
    append(second / 3_600, 2, to: &bytes)
    bytes.append(UInt8(ascii: ":"))
    append(second / 60 % 60, 2, to: &bytes)
    bytes.append(UInt8(ascii: ":"))
    append(second % 60, 2, to: &bytes)
    bytes.append(UInt8(ascii: "."))
    append(UInt64(time.microseconds - seconds * 1_000_000), 6, to: &bytes)
    bytes.append(UInt8(ascii: "Z"))
    bytes.append(UInt8(ascii: "\""))
  }

  /// Appends a number, padded with leading zeros. The number must have at most `digits` digits.
  private static func append(_ value: UInt64, _ digits: Int, to bytes: inout ByteArena) {
    if digits > 1 { append(value / 10, digits - 1, to: &bytes) }
    bytes.append(UInt8(ascii: "0") + UInt8(value % 10))
  }
}
