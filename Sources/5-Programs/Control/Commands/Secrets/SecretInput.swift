internal import Units

/// Reads the value of a secret.
enum SecretInput {
  /// - Parameter path: A file, or `-` for standard input.
  static func read(_ path: String, isExact: Bool = false) throws -> Bytes {
    let source = path == "-" ? "standard input" : path
    let bytes: Bytes
    do { bytes = try SmallFile.read(path, limit: SealedValue.maxValueBytes) } catch {
      throw Problem("cannot read the value from \(source): \(error)", status: .data)
    }
    let value = isExact ? bytes : TextFileDecoder.password(bytes)
    guard !value.isEmpty else { throw Problem("the value from \(source) is empty", status: .data) }
    return value
  }

  /// Prompts for the value twice, which also detects pasted text of several lines.
  static func ask(_ name: String) throws -> Bytes {
    let value = Terminal.ask("Value of \(name): ", isSecret: true)
    guard !value.isEmpty, Terminal.ask("Repeat the value: ", isSecret: true) == value else {
      throw Problem(
        "the value is empty, or the two entries do not match",
        hint: "to set a multi-line value, redirect standard input: < FILE", status: .data
      )
    }
    return TextFileDecoder.password(Bytes(value.utf8))
  }
}
