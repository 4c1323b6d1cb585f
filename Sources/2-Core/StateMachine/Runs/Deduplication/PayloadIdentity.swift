import Definitions
import Units

/// Decides which payloads are equal, for deduplication and for overlap policies. Hashes of these bytes
/// are stored, so the encoding must never change.
///
/// JSON is compared without whitespace, escapes or the order of members. Numbers are compared as written,
/// because a command receives their text. Any other payload is compared byte by byte, and so is JSON
/// beyond the limits. That can only take equal payloads for different ones, which drops no work.
enum PayloadIdentity {
  private static let (maxBytes, maxDepth) = (64 << 10, 32)

  /// Returns bytes that are equal for equal payloads, and empty for no payload, `null` and `{}`.
  static func of(_ payload: Bytes, contentType: String) -> Bytes {
    if payload.isEmpty { return [] }
    let isJSON = contentType.isEmpty || contentType == "application/json"
    if isJSON, payload.count <= maxBytes {
      var tokens = JSONTokens(payload)
      if let value = value(&tokens, depth: 0), tokens.consumeEnd() {
        return value.elementsEqual("{}".utf8) || value.elementsEqual("null".utf8) ? [] : value
      }
    }
    return Bytes("#\(Hash128(of: payload))\(isJSON ? "" : contentType)".utf8)
  }

  /// Does the same for an event's envelope, without the members that differ between all events.
  static func of(envelope: Bytes) -> Bytes {
    ["event", "key", "content_type", "payload", "payload_base64"].flatMap { name -> Bytes in
      var cursor = JSONCursor(envelope)
      let value = cursor.enter(Bytes(name.utf8)) ? Bytes(envelope[cursor.skipValue()]) : []
      return of(value, contentType: "") + [0]
    }
  }

  private static func value(_ tokens: inout JSONTokens, depth: Int) -> Bytes? {
    let isObject = tokens.consume("{")
    guard isObject || tokens.consume("[") else {
      return tokens.scalar().map { text(of: $0, in: tokens) }
    }
    let (start, end): (Unicode.Scalar, Unicode.Scalar) = isObject ? ("{", "}") : ("[", "]")
    var items: [(name: Bytes, index: Int, value: Bytes)] = []
    while !tokens.consume(end) {
      guard depth < maxDepth, items.isEmpty || tokens.consume(",") else { return nil }
      var name = Bytes()
      if isObject {
        guard let token = tokens.string(), tokens.consume(":") else { return nil }
        name = text(of: token, in: tokens)
      }
      guard let value = value(&tokens, depth: depth + 1) else { return nil }
      items.append((name, items.count, value))
    }
    items.sort {
      $0.name == $1.name ? $0.index < $1.index : $0.name.lexicographicallyPrecedes($1.name)
    }
    var bytes = [UInt8(ascii: start)]
    for item in items { bytes += item.name + item.value + [UInt8(ascii: ",")] }
    return bytes + [UInt8(ascii: end)]
  }

  /// A string gets its length in place of escapes, so that its content cannot imitate other values.
  private static func text(of token: JSONTokens.Token, in tokens: JSONTokens) -> Bytes {
    let text = Bytes(tokens.text(of: token))
    return token.kind == .number || token.kind == .keyword ? text : "\"\(text.count):".utf8 + text
  }
}
