package import Units

/// Reads payloads given as JSON on the command line, as `@file`, or as `@-` for standard input.
package enum Payload {
  /// - Parameters:
  ///   - noun: the name of the value in the error about an empty file.
  ///   - isJSON: whether a file is decoded and validated. Otherwise its bytes are used unchanged.
  package static func read(_ text: String, as noun: String = "payload", isJSON: Bool = true) throws
    -> Bytes
  {
    guard text.hasPrefix("@") else { return Bytes(text.utf8) }
    let path = String(text.dropFirst())
    let limit = 4 << 20
    guard
      let bytes = try isJSON
        ? JSONFile.text(path, limit: limit) : JSONFile.bytes(path, limit: limit)
    else {
      throw Problem("file \(path) does not exist", status: .missing)
    }
    let name = path == "-" ? "standard input" : path
    // The program that should have written the file has probably failed.
    guard !bytes.isEmpty else {
      throw Problem(
        "\(name) is empty", hint: "for no \(noun), give an empty value, as in ''", status: .data)
    }
    if isJSON { try JSONFile.check(bytes, of: name) }
    return bytes
  }

  /// Reads a payload that replaces a stored one. It must not be empty, because the cluster would
  /// then use the stored payload.
  static func replacement(_ text: String) throws -> Bytes {
    let bytes = try read(text)
    guard !bytes.isEmpty else {
      throw Problem(
        "--payload is empty",
        hint: "use {} or null for an empty payload, or omit the flag to keep the current one",
        status: .usage)
    }
    return bytes
  }
}
