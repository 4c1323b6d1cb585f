import MessageSchema
import Messages
import Units

/// Encodes a field's value from its text, which may come from any part of a request.
struct FieldEncoder {
  let schema: Schema
  /// The message type whose fields an update mask refers to.
  var resource: MessageType?

  /// Returns the encoded field with its tag, or no bytes for a default value that need not be sent.
  func encode(_ text: String, as spelling: Spelling, at place: Place) throws(Failure) -> Bytes {
    let field = spelling.field
    var bytes = Bytes()
    if field.kind == .string {
      if field.hasPresence || !text.isEmpty { bytes.appendField(field.number, content: text.utf8) }
    } else if field.kind.wireType == 2 {
      guard let content = content(text, spelling) else { throw mismatch(text, spelling, place) }
      if field.hasPresence || !content.isEmpty { bytes.appendField(field.number, content: content) }
    } else {
      guard let value = number(text, field.kind) else { throw mismatch(text, spelling, place) }
      guard field.hasPresence || value != 0 else { return [] }
      bytes.appendVarint(UInt64(field.number << 3) | field.kind.wireType)
      switch field.kind {
      case .fixed32: bytes.append(littleEndian: UInt32(value))
      case .fixed64: bytes.append(littleEndian: value)
      default: bytes.appendVarint(value)
      }
    }
    return bytes
  }

  /// Describes the valid values of a field, for error messages.
  func expectation(_ spelling: Spelling) -> String {
    switch spelling.field.kind {
    case .bool: "true or false"
    case .int32: "a whole number from \(Int32.min) to \(Int32.max)"
    case .uint32, .fixed32: "a whole number from 0 to \(UInt32.max)"
    case .int64: "a whole number from \(Int64.min) to \(Int64.max)"
    case .uint64, .fixed64: "a whole number from 0 to \(UInt64.max)"
    case .string: "a string"
    case .bytes: "a base64-encoded string"
    case .json: "a base64-encoded string, which is required since the content type is not JSON"
    case .timestamp: "a time in the years 1 to 9999, such as 2027-01-01T00:00:00Z"
    case .duration where spelling.isMilliseconds:
      "a whole number of milliseconds from 0 to \(ScalarText.maxDurationSeconds * 1_000)"
    case .duration: "a number of seconds, such as 1.5s"
    case .mask: "a comma-separated list of field names"
    case .map, .message: "an object"
    case .enumeration(let place):
      "one of " + schema.enums[place].values.map(\.name).joined(separator: ", ")
    }
  }

  private func mismatch(_ text: String, _ spelling: Spelling, _ place: Place) -> Failure {
    let shown = spelling.field.options.isSealed ? "the value" : "'\(text.prefix(bytes: 40))'"
    return place.failure("\(shown) is not \(expectation(spelling))")
  }

  private func number(_ text: String, _ kind: Field.Kind) -> UInt64? {
    func extended(_ value: some SignedInteger) -> UInt64 { UInt64(bitPattern: Int64(value)) }
    switch kind {
    case .bool: return text == "true" ? 1 : text == "false" ? 0 : nil
    case .int32: return ScalarText.integer(text, as: Int32.self).map { extended($0) }
    case .int64: return ScalarText.integer(text, as: Int64.self).map { extended($0) }
    case .uint32, .fixed32: return ScalarText.integer(text, as: UInt32.self).map { UInt64($0) }
    case .enumeration(let place):
      return schema.enums[place].values.first { $0.name == text }.map { extended($0.number) }
    default: return ScalarText.integer(text, as: UInt64.self)
    }
  }

  private func content(_ text: String, _ spelling: Spelling) -> Bytes? {
    switch spelling.field.kind {
    case .bytes, .json: return Base64.decode(Bytes(text.utf8)[...], allowsURLDigits: true)
    case .timestamp: return ScalarText.timestamp(text)?.encoded
    case .duration where spelling.isMilliseconds:
      guard let count = ScalarText.integer(text, as: UInt64.self),
        count <= ScalarText.maxDurationSeconds * 1_000
      else { return nil }
      return ScalarText.Time(seconds: Int64(count / 1_000), nanos: Int32(count % 1_000) * 1_000_000)
        .encoded
    case .duration: return ScalarText.duration(text)?.encoded
    case .mask:
      var bytes = Bytes()
      for path in text.split(separator: ",") { bytes.appendField(1, content: maskPath(path).utf8) }
      return bytes
    default: return nil
    }
  }

  /// Converts a path to the proto's field names. Unknown names are kept, so that the node rejects
  /// them.
  private func maskPath(_ path: Substring) -> String {
    var type = resource
    var names: [String] = []
    for step in path.split(separator: ".", omittingEmptySubsequences: false) {
      let spelling = type?.spellings[String(step)]
      names += spelling.map { ($0.parents + [$0.field]).map(\.name) } ?? [String(step)]
      type = spelling.flatMap { schema.type(of: $0.field) }
    }
    return names.joined(separator: ".")
  }
}
