internal import Units

/// Payloads as people give them: JSON on the command line, `@file`, or `@-` for standard input.
enum Payload {
  /// - Parameters:
  ///   - noun: what it is, for the warning about an empty file.
  ///   - isJSON: whether a file is decoded and checked; otherwise its bytes are taken as they are.
  static func read(_ text: String, as noun: String = "payload", isJSON: Bool = true) throws -> Bytes
  {
    guard text.hasPrefix("@") else { return Bytes(text.utf8) }
    let path = String(text.dropFirst())
    let limit = 4 << 20
    guard
      let bytes = try isJSON
        ? JSONFile.text(path, limit: limit) : JSONFile.bytes(path, limit: limit)
    else {
      throw Problem("there is no file \(path)", status: .missing)
    }
    let name = path == "-" ? "standard input" : path
    if bytes.isEmpty {
      Terminal.printError("warning: \(name) is empty: there is no \(noun)")
    } else if isJSON {
      try JSONFile.check(bytes, of: name)
    }
    return bytes
  }

  /// A payload in place of a stored one. The cluster takes an empty one as not given, and would run
  /// with the stored one.
  static func replacement(_ text: String) throws -> Bytes {
    let bytes = try read(text)
    guard !bytes.isEmpty else {
      throw Problem(
        "--payload is empty", hint: "write {} or null, or leave it out to keep the payload",
        status: .usage)
    }
    return bytes
  }
}
