public import Units

/// Builds one JSON text. The caller must follow the grammar, for example by writing a key before
/// each value in an object.
public struct JSONWriter: Sendable {
  public private(set) var bytes = Bytes()
  /// Whether the next key or element needs a comma before it.
  private var needsComma = false

  public init() {}

  public var text: String { String(decoding: bytes, as: UTF8.self) }

  public mutating func beginObject() { open(UInt8(ascii: "{")) }
  public mutating func endObject() { close(UInt8(ascii: "}")) }
  public mutating func beginArray() { open(UInt8(ascii: "[")) }
  public mutating func endArray() { close(UInt8(ascii: "]")) }

  @inline(never)
  private mutating func open(_ bracket: UInt8) {
    separate()
    bytes.append(bracket)
    needsComma = false
  }

  @inline(never)
  private mutating func close(_ bracket: UInt8) {
    bytes.append(bracket)
    needsComma = true
  }

  private mutating func separate() {
    if needsComma { bytes.append(UInt8(ascii: ",")) }
    needsComma = true
  }

  public mutating func key(_ key: String) {
    separate()
    JSONString.append(key, to: &bytes)
    bytes.append(UInt8(ascii: ":"))
    needsComma = false
  }

  public mutating func null() { raw("null") }
  public mutating func value(_ value: Bool) { raw(value ? "true" : "false") }
  public mutating func value(_ value: Int32) { raw(String(value)) }
  public mutating func value(_ value: UInt32) { raw(String(value)) }

  /// Writes the number in quotes, as proto3 JSON does for 64-bit numbers.
  public mutating func value(_ value: Int64) { self.value(String(value)) }
  public mutating func value(_ value: UInt64) { self.value(String(value)) }

  /// Writes the text of a number unchanged.
  public mutating func number(_ text: String) { raw(text) }

  public mutating func value(_ text: String) {
    separate()
    JSONString.append(text, to: &bytes)
  }

  /// Writes the bytes as base64 with padding.
  public mutating func value(_ blob: Bytes) {
    separate()
    bytes.append(UInt8(ascii: "\""))
    Base64.encode(blob[...], into: &bytes)
    bytes.append(UInt8(ascii: "\""))
  }

  /// Writes the time as RFC 3339 in UTC, with 0, 3 or 6 decimals.
  public mutating func value(_ instant: Instant) {
    let text = instant.description
    let fraction = text.utf8.suffix(8)
    precondition(fraction.first == UInt8(ascii: "."), "\(text) does not have six decimals")
    let digits = fraction.dropFirst().dropLast()
    let isWhole = digits.allSatisfy { $0 == UInt8(ascii: "0") }
    let isMillis = digits.suffix(3).allSatisfy { $0 == UInt8(ascii: "0") }
    let cut = isWhole ? 8 : isMillis ? 4 : 1
    value(String(text.dropLast(cut)) + "Z")
  }

  /// Writes the duration in seconds with 0, 3 or 6 decimals, such as `"1.500s"`.
  public mutating func value(_ timeout: TimeSpan) { value(JSONWriter.seconds(timeout)) }

  /// Writes the name of the value, or its number if the value is unknown.
  public mutating func value<Value: WireEnum>(_ value: Value) {
    if let name = value.protoName { self.value(name) } else { self.value(value.rawValue) }
  }

  public mutating func value<Message: WireMessage>(_ message: Message) { message.write(to: &self) }

  /// Writes a JSON text unchanged. The caller guarantees that it is valid.
  public mutating func json(_ text: Bytes) {
    separate()
    bytes += text
  }

  private mutating func raw(_ text: String) {
    separate()
    bytes += text.utf8
  }

  private static func seconds(_ timeout: TimeSpan) -> String {
    let magnitude = timeout.microseconds.magnitude
    let fraction = magnitude % 1_000_000
    var text = timeout.microseconds < 0 ? "-" : ""
    text += String(magnitude / 1_000_000)
    if fraction != 0 {
      let digits = fraction % 1_000 == 0 ? String(fraction / 1_000) : String(fraction)
      let width = fraction % 1_000 == 0 ? 3 : 6
      text += "." + String(repeating: "0", count: width - digits.utf8.count) + digits
    }
    return text + "s"
  }
}

/// Functions for generated code. `field` omits a default value, `present` does not.
extension JSONWriter {
  @inline(never) mutating func field(_ key: String, _ value: String) {
    if !value.isEmpty { present(key, value) }
  }
  @inline(never) mutating func field(_ key: String, _ value: Bool) {
    if value { present(key, value) }
  }
  @inline(never) mutating func field(_ key: String, _ value: Bytes) {
    if !value.isEmpty { present(key, value) }
  }
  @inline(never) mutating func field(_ key: String, _ value: Int32) {
    if value != 0 { present(key, value) }
  }
  @inline(never) mutating func field(_ key: String, _ value: UInt32) {
    if value != 0 { present(key, value) }
  }
  @inline(never) mutating func field(_ key: String, _ value: Int64) {
    if value != 0 { present(key, value) }
  }
  @inline(never) mutating func field(_ key: String, _ value: UInt64) {
    if value != 0 { present(key, value) }
  }

  @inline(never) mutating func field(_ key: String, _ value: Instant?) {
    if let value { present(key, value) }
  }
  @inline(never) mutating func field(_ key: String, _ value: TimeSpan?) {
    if let value { present(key, value) }
  }

  @inline(never) @_semantics("optimize.sil.specialize.generic.never")
  mutating func field<Value: WireEnum>(_ key: String, _ value: Value) {
    if value.rawValue != 0 { present(key, value) }
  }

  @inline(never) @_semantics("optimize.sil.specialize.generic.never")
  mutating func field<Message: WireMessage>(_ key: String, _ message: Message?) {
    if let message { present(key, message) }
  }

  @inline(never) @_semantics("optimize.sil.specialize.generic.never")
  mutating func field<Message: WireMessage>(_ key: String, _ messages: [Message]) {
    list(key, messages) { $0.value($1) }
  }

  @inline(never) @_semantics("optimize.sil.specialize.generic.never")
  mutating func field<Value: WireEnum>(_ key: String, _ values: [Value]) {
    list(key, values) { $0.value($1) }
  }

  @inline(never) mutating func field(_ key: String, _ values: [String]) {
    list(key, values) { $0.value($1) }
  }
  @inline(never) mutating func field(_ key: String, _ values: [Bytes]) {
    list(key, values) { $0.value($1) }
  }
  @inline(never) mutating func field(_ key: String, _ values: [Int32]) {
    list(key, values) { $0.value($1) }
  }
  @inline(never) mutating func field(_ key: String, _ values: [UInt64]) {
    list(key, values) { $0.value($1) }
  }
  @inline(never) mutating func field(_ key: String, _ values: [Instant]) {
    list(key, values) { $0.value($1) }
  }

  private mutating func list<Element>(
    _ key: String, _ elements: [Element], _ write: (inout JSONWriter, Element) -> Void
  ) {
    if elements.isEmpty { return }
    self.key(key)
    beginArray()
    for element in elements { write(&self, element) }
    endArray()
  }

  @inline(never) mutating func field(_ key: String, labels: [Label]) {
    if labels.isEmpty { return }
    self.key(key)
    beginObject()
    for label in labels {
      self.key(label.key)
      value(label.value)
    }
    endObject()
  }

  /// Writes a FieldMask as proto3 JSON does, with comma-separated paths in lowerCamelCase.
  @inline(never) mutating func field(_ key: String, mask: [String]) {
    if mask.isEmpty { return }
    present(key, mask.map(JSONWriter.lowerCamel).joined(separator: ","))
  }

  private static func lowerCamel(_ path: String) -> String {
    var result = Bytes()
    var isUpper = false
    for byte in path.utf8 {
      if byte == UInt8(ascii: "_") {
        isUpper = true
      } else {
        let isLetter = byte >= UInt8(ascii: "a") && byte <= UInt8(ascii: "z")
        result.append(isUpper && isLetter ? byte - 32 : byte)
        isUpper = false
      }
    }
    return String(decoding: result, as: UTF8.self)
  }

  /// Writes the bytes as JSON if `contentType` says so and they are valid, else as base64.
  @inline(never) mutating func field(_ key: String, json blob: Bytes, contentType: String) {
    if blob.isEmpty { return }
    let isJSON = contentType.isEmpty || contentType == "application/json"
    guard isJSON, (try? JSON.validate(blob)) != nil else { return present(key, blob) }
    self.key(key)
    json(blob)
  }

  @inline(never) mutating func present(_ key: String, _ text: String) {
    self.key(key)
    value(text)
  }
  @inline(never) mutating func present(_ key: String, _ flag: Bool) {
    self.key(key)
    value(flag)
  }
  @inline(never) mutating func present(_ key: String, _ blob: Bytes) {
    self.key(key)
    value(blob)
  }
  @inline(never) mutating func present(_ key: String, _ number: Int32) {
    self.key(key)
    value(number)
  }
  @inline(never) mutating func present(_ key: String, _ number: UInt32) {
    self.key(key)
    value(number)
  }
  @inline(never) mutating func present(_ key: String, _ number: Int64) {
    self.key(key)
    value(number)
  }
  @inline(never) mutating func present(_ key: String, _ number: UInt64) {
    self.key(key)
    value(number)
  }
  @inline(never) mutating func present(_ key: String, _ instant: Instant) {
    self.key(key)
    value(instant)
  }
  @inline(never) mutating func present(_ key: String, _ timeout: TimeSpan) {
    self.key(key)
    value(timeout)
  }
  @inline(never) @_semantics("optimize.sil.specialize.generic.never")
  mutating func present<Value: WireEnum>(_ key: String, _ value: Value) {
    self.key(key)
    self.value(value)
  }
  @inline(never) @_semantics("optimize.sil.specialize.generic.never")
  mutating func present<Message: WireMessage>(_ key: String, _ message: Message) {
    self.key(key)
    value(message)
  }
}
