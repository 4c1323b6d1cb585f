internal import Units

/// Reads the value of a secret.
enum SecretInput {
  /// - Parameter path: `-` is standard input.
  static func read(_ path: String, isExact: Bool = false) throws -> Bytes {
    let source = path == "-" ? "standard input" : path
    let bytes: Bytes
    do { bytes = try SmallFile.read(path, limit: SealedValue.maxValueBytes) } catch {
      throw Problem("cannot read the value from \(source): \(error)", status: .data)
    }
    let value = isExact ? bytes : withoutLineEnd(bytes)
    guard !value.isEmpty else { throw Problem("the value from \(source) is empty", status: .data) }
    return value
  }

  /// Asks twice, which also catches pasted text of several lines.
  static func ask(_ name: String) throws -> Bytes {
    let value = Terminal.ask("Value of \(name): ", isSecret: true)
    guard !value.isEmpty, Terminal.ask("Again: ", isSecret: true) == value else {
      throw Problem(
        "the value is empty, or the two differ", hint: "give several lines as < FILE", status: .data
      )
    }
    return Bytes(value.utf8)
  }

  /// `echo` and editors add a line end to a password, but a PEM file or a binary key needs its last byte.
  static func withoutLineEnd(_ bytes: Bytes) -> Bytes {
    guard bytes.last == 0x0A else { return bytes }
    let line = bytes.dropLast(bytes.suffix(2) == [0x0D, 0x0A] ? 2 : 1)
    let isText =
      line.allSatisfy { $0 >= 0x20 || $0 == 0x09 } && String(validating: line, as: UTF8.self) != nil
    return isText ? Bytes(line) : bytes
  }
}
