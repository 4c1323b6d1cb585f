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

  /// Writes a JSON text unchanged. The caller guarantees that it is valid.
  public mutating func json(_ text: Bytes) {
    separate()
    bytes += text
  }

  private mutating func raw(_ text: String) {
    separate()
    bytes += text.utf8
  }
}
