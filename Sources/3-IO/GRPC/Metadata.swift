internal import HTTP2
public import Units

/// The custom fields of a call's headers or trailers, in order; keys may repeat.
///
/// Keys are lower case (`[a-z0-9_.-]+`). A key that ends in `-bin` has a binary value, sent as
/// base64 without padding and accepted with or without it; every other value is text. Fields of the
/// protocol itself (`:path`, `grpc-…`, `content-type`, `te`, `user-agent`) are not included.
public struct Metadata: Hashable, Sendable, ExpressibleByDictionaryLiteral {
  var block: HeaderBlock

  public init() { block = HeaderBlock() }

  init(_ block: HeaderBlock) { self.block = block }

  public init(dictionaryLiteral elements: (String, String)...) {
    block = HeaderBlock()
    for (key, value) in elements { add(key, value) }
  }

  public var isEmpty: Bool { block.isEmpty }
  /// The number of fields.
  public var count: Int { block.count }

  /// Appends a text field, with `key` converted to lower case. Returns false and appends nothing if
  /// the key or the value is not allowed (see `Metadata.isLegal`).
  ///
  /// - Parameter isVolatile: whether to keep the value out of the header compression table. That is
  ///   cheaper for a value that changes with every call, such as an idempotency key, and safer for
  ///   a secret, such as a token.
  @discardableResult
  public mutating func add(_ key: String, _ value: String, isVolatile: Bool = false) -> Bool {
    let key = Metadata.lowercased(key)
    guard Metadata.isLegal(key: key), Metadata.isLegal(value: value) else { return false }
    block.add(key, value, isVolatile: isVolatile)
    return true
  }

  /// Appends a binary field. Returns false and appends nothing if `key` does not end in `-bin`.
  @discardableResult
  public mutating func add(_ key: String, binary value: Bytes) -> Bool {
    let key = Metadata.lowercased(key)
    guard Metadata.isLegal(key: key), key.hasSuffix("-bin") else { return false }
    block.add(key, bytes: BinaryField.encode(value), isVolatile: false)
    return true
  }

  /// Appends all fields of `other`.
  public mutating func append(_ other: Metadata) { block.append(other.block) }

  /// The first value of `key` (lower case) as text; invalid UTF-8 becomes U+FFFD.
  /// - Complexity: O(fields).
  public subscript(key: String) -> String? { block.firstValue(named: key) }

  /// All values of `key` (lower case) as text, in order.
  public func values(_ key: String) -> [String] {
    var all: [String] = []
    block.forEach { field in if matches(field, key) { all.append(text(field.value)) } }
    return all
  }

  /// Returns all decoded values of `key`, which must be lower case and end in `-bin`.
  /// Comma-separated values are split first, as the specification requires, and invalid Base64 is
  /// skipped.
  public func binaryValues(_ key: String) -> [Bytes] {
    var all: [Bytes] = []
    block.forEach { field in
      guard matches(field, key) else { return }
      for part in block.bytes[field.value].split(separator: UInt8(ascii: ",")) {
        if let value = BinaryField.decode(part) { all.append(value) }
      }
    }
    return all
  }

  /// Calls `body` with every field; binary values are still in base64.
  public func forEach(_ body: (_ key: String, _ value: String) -> Void) {
    block.forEach { field in body(text(field.name), text(field.value)) }
  }

  /// Returns a copy without the fields whose lower-case key is in `keys`.
  public func removing(_ keys: [String]) -> Metadata {
    var kept = HeaderBlock()
    block.forEach { field in
      if keys.contains(where: { matches(field, $0) }) { return }
      kept.add(
        text(field.name), bytes: Array(block.bytes[field.value]), isVolatile: field.isVolatile)
    }
    return Metadata(kept)
  }

  /// Whether `key` may be sent: `[0-9a-z_.-]+`, and not reserved by the protocol.
  public static func isLegal(key: String) -> Bool {
    // A server may set this field itself (gRPC proposal A6).
    if key == "grpc-retry-pushback-ms" { return true }
    if key.isEmpty || key.utf8.count > 256 || key.hasPrefix("grpc-") { return false }
    if reserved.contains(where: { $0.utf8.count == key.utf8.count && $0 == key }) { return false }
    return key.utf8.allSatisfy { byte in
      switch byte {
      case UInt8(ascii: "a")...UInt8(ascii: "z"), UInt8(ascii: "0")...UInt8(ascii: "9"),
        UInt8(ascii: "_"), UInt8(ascii: "-"), UInt8(ascii: "."):
        return true
      default: return false
      }
    }
  }

  /// Whether `value` may be sent as text: printable ASCII and spaces, 8 KiB at most.
  public static func isLegal(value: String) -> Bool {
    var value = value
    return value.withUTF8 { unsafe $0.count <= 8_192 && $0.allSatisfy { $0 >= 0x20 && $0 <= 0x7E } }
  }

  private static let reserved = [
    "te", "content-type", "content-length", "user-agent", "connection", "host",
    "transfer-encoding", "keep-alive", "proxy-connection", "upgrade",
  ]

  private static func lowercased(_ key: String) -> String {
    key.utf8.contains { $0 >= UInt8(ascii: "A") && $0 <= UInt8(ascii: "Z") }
      ? key.lowercased() : key
  }

  private func text(_ range: Range<Int>) -> String {
    String(decoding: block.bytes[range], as: UTF8.self)
  }

  private func matches(_ field: HeaderBlock.Field, _ key: String) -> Bool {
    field.name.count == key.utf8.count && block.bytes[field.name].elementsEqual(key.utf8)
  }
}
