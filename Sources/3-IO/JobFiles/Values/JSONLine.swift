package import Messages
package import Units

/// Prints JSON on one line. Payloads are kept as they were sent, and may have line breaks between
/// their tokens.
package enum JSONLine {
  /// Removes white space outside strings if the text has line breaks. JSON strings cannot contain
  /// any.
  package static func text(_ json: some StringProtocol) -> String {
    guard json.utf8.contains(where: { $0 == 10 || $0 == 13 }) else { return String(json) }
    var line: Bytes = []
    line.reserveCapacity(json.utf8.count)
    var isString = false
    var isEscaped = false
    for byte in json.utf8 {
      if isString {
        isString = isEscaped || byte != UInt8(ascii: "\"")
        isEscaped = !isEscaped && byte == UInt8(ascii: "\\")
      } else if byte == UInt8(ascii: "\"") {
        isString = true
      } else if byte == 32 || byte == 9 || byte == 10 || byte == 13 {
        continue
      }
      line.append(byte)
    }
    return String(decoding: line, as: UTF8.self)
  }

  /// Formats a payload, result or configuration on one line. If it is not JSON, its lines are
  /// joined with spaces.
  package static func payload(_ bytes: Bytes) -> String {
    let whole = String(decoding: bytes, as: UTF8.self)
    guard (try? JSON.validate(bytes)) != nil else {
      return whole.split(whereSeparator: \.isNewline).joined(separator: " ")
    }
    return text(whole)
  }
}

extension WireMessage {
  package var jsonLine: String { JSONLine.text(json) }
}
