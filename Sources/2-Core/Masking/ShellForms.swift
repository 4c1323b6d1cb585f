import Units

/// Generates the forms in which shells quote a value in traces, in variable listings, and for
/// `printf %q`.
enum ShellForms {
  /// The characters that bash's `printf %q` escapes wherever they occur.
  private static let special = Set(#" !"$&'()*,;<>?[\]^`{|}"#.utf8)
  private static let specialInDoubleQuotes = Set(#""$\`"#.utf8)
  private static let controlLetters = Dictionary(
    uniqueKeysWithValues: zip([7, 8, 9, 10, 11, 12, 13, 27] as Bytes, "abtnvfrE".utf8))

  /// Returns all quoted forms of a value, without the enclosing quotes.
  static func all(of value: Bytes) -> [Bytes] {
    let parts = value.split(separator: .apostrophe, omittingEmptySubsequences: false)
    return [
      Bytes(parts.joined(separator: #"'\''"#.utf8)), asInDash(value),
      escaping(value) { byte, _ in specialInDoubleQuotes.contains(byte) },
      escaping(value) { byte, previous in
        special.contains(byte) || byte == UInt8(ascii: "#") && previous == nil
          || byte == UInt8(ascii: "~") && previous?.isOne(of: ":=") != false
      },
      inDollarQuotes(value, keepsHighBytes: true), inDollarQuotes(value, keepsHighBytes: false),
    ]
  }

  private static func escaping(_ value: Bytes, where needsEscape: (UInt8, UInt8?) -> Bool) -> Bytes
  {
    var text = Bytes()
    for (index, byte) in value.enumerated() {
      if needsEscape(byte, index > 0 ? value[index - 1] : nil) { text.append(.backslash) }
      text.append(byte)
    }
    return text
  }

  /// Dash puts each run of apostrophes in double quotes: `'it'"'"'s'`.
  private static func asInDash(_ value: Bytes) -> Bytes {
    var (text, isInRun) = (Bytes(), false)
    for byte in value {
      if isInRun != (byte == .apostrophe) {
        text += isInRun ? [.quote, .apostrophe] : [.apostrophe, .quote]
        isInRun.toggle()
      }
      text.append(byte)
    }
    return text
  }

  /// Bash uses `$'…'` for a value with characters that its locale cannot print.
  private static func inDollarQuotes(_ value: Bytes, keepsHighBytes: Bool) -> Bytes {
    var text = Bytes()
    for byte in value {
      if let letter = controlLetters[byte] {
        text += [.backslash, letter]
      } else if byte < 0x20 || byte == 0x7F || byte > 0x7F && !keepsHighBytes {
        text.append(.backslash)
        for shift in [6, 3, 0] as Bytes { text.append(UInt8(ascii: "0") + (byte >> shift) & 7) }
      } else {
        if byte == .apostrophe || byte == .backslash { text.append(.backslash) }
        text.append(byte)
      }
    }
    return text
  }
}
