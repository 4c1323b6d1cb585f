extension String {
  /// The text in single quotes, which a POSIX shell reads as one literal word.
  package var shellQuoted: String {
    // A combining mark would hide an apostrophe from a search for characters.
    "'" + unicodeScalars.map { $0 == "'" ? #"'\''"# : String($0) }.joined() + "'"
  }

  /// Quotes the text for a shell, unless it consists of ASCII letters, digits and `marks`.
  package func shellWord(allowing marks: String) -> String {
    let isPlain = utf8.allSatisfy { (byte: UInt8) in
      (byte | 0x20) &- 97 < 26 || byte &- 48 < 10 || marks.utf8.contains(byte)
    }
    return isPlain && !isEmpty ? self : shellQuoted
  }
}
