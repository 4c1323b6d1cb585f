import Messages
import Units

/// Generates the forms in which programs may print a secret value.
enum SecretForms {
  /// The characters that common URL encoders leave unescaped, in addition to letters, digits and
  /// `-_.`.
  private static let keptInURLs = ["~", "~/", "~!*'()", "*", "", "~$&+,;=", "~!*'();/?:@&=+$,#"]
  /// The characters that common JSON encoders escape although they need not.
  private static let escapedInJSON = ["", "/", "<>&"]

  static func all(of value: Bytes) -> Set<Bytes> {
    let core = trimmed(value[...])
    guard core.count >= Masker.minSecretBytes else { return [] }
    var forms = escaped(core).union(base64(core, whole: value))
    // Match each line separately, because output may add prefixes or indentation, or change the
    // line breaks.
    let lines = core.split(omittingEmptySubsequences: false) { $0 == .newline }
    forms.formUnion(lines.map(trimmed))
    forms.insert(Bytes(lines.joined(separator: [.carriageReturn, .newline])))
    if let json = try? JSON(parsing: core) {
      forms.insert(Bytes(json.encoded.utf8))
      for text in passwords(in: json) where text.count >= Masker.minSecretBytes {
        forms.formUnion(escaped(text))
      }
    }
    return forms.filter { $0.count >= Masker.minSecretBytes }
  }

  private static func trimmed(_ bytes: ArraySlice<UInt8>) -> Bytes {
    var rest = bytes.drop(while: \.isWhitespace)
    while rest.last?.isWhitespace == true { rest.removeLast() }
    return Bytes(rest)
  }

  private static func passwords(in json: JSON, isNamed: Bool = false) -> [Bytes] {
    switch json {
    case .string(let text) where isNamed: [Bytes(text.utf8)]
    case .array(let items): items.flatMap { passwords(in: $0, isNamed: isNamed) }
    case .object(let members):
      members.flatMap { passwords(in: $0.value, isNamed: PasswordName($0.key) != nil) }
    default: []
    }
  }

  private static func escaped(_ value: Bytes) -> Set<Bytes> {
    var forms: Set = [value]
    guard !value.allSatisfy(\.isInName) else { return forms }
    for kept in Set(keptInURLs.map { $0.utf8.filter(value.contains) }) {
      forms.insert(url(value, keeping: kept, usesPlus: false))
      if value.contains(.space) { forms.insert(url(value, keeping: kept, usesPlus: true)) }
    }
    for usesPlus in [false, true] {
      forms.insert(url(value, keeping: [UInt8(ascii: "~")], usesPlus: usesPlus, isUpper: false))
    }
    if let text = String(validating: value, as: UTF8.self) {
      for extra in Set(escapedInJSON.map { $0.utf8.filter(value.contains) }) {
        for isASCII in [false, true] { forms.insert(json(text, escaping: extra, isASCII: isASCII)) }
      }
    }
    return forms.union(ShellForms.all(of: value))
  }

  /// Returns the base64 forms of a value at each of the three possible offsets in a longer text.
  /// Each offset yields a form without the digits that depend on neighbouring bytes, and the forms
  /// for a value at the end of the text.
  private static func base64(_ value: Bytes, whole: Bytes) -> [Bytes] {
    var forms = [Base64.encode(whole)]
    for offset in 0..<3 {
      let shifted = Bytes(repeating: 0, count: offset) + value
      let (text, first) = (Base64.encode(shifted), (offset * 8 + 5) / 6)
      forms.append(Bytes(text[first..<shifted.count * 8 / 6]))
      forms.append(Bytes(text[first...]))
      forms.append(Bytes(Base64.encode(shifted + [.newline])[first...]))
    }
    return forms
      + forms.map { $0.map { $0 == UInt8(ascii: "+") ? .dash : $0 == .slash ? .underscore : $0 } }
  }

  private static func url(_ value: Bytes, keeping kept: Bytes, usesPlus: Bool, isUpper: Bool = true)
    -> Bytes
  {
    var text = Bytes()
    for byte in value {
      if byte.isInName || byte == UInt8(ascii: ".") || kept.contains(byte) {
        text.append(byte)
      } else if byte == .space, usesPlus {
        text.append(UInt8(ascii: "+"))
      } else {
        text.append(UInt8(ascii: "%"))
        appendHex(UInt16(byte), digits: 2, isUpper: isUpper, to: &text)
      }
    }
    return text
  }

  private static func json(_ value: String, escaping extra: Bytes, isASCII: Bool) -> Bytes {
    var text = Bytes()
    for scalar in value.unicodeScalars {
      let isExtra = scalar.isASCII ? extra.contains(UInt8(scalar.value)) : isASCII
      switch scalar {
      case "\"", "\\": text += [.backslash, UInt8(scalar.value)]
      case "/" where isExtra: text += #"\/"#.utf8
      case "\n": text += #"\n"#.utf8
      case "\r": text += #"\r"#.utf8
      case "\t": text += #"\t"#.utf8
      case "\u{8}": text += #"\b"#.utf8
      case "\u{C}": text += #"\f"#.utf8
      case _ where isExtra || scalar.value < 0x20:
        for unit in scalar.utf16 {
          text += #"\u"#.utf8
          appendHex(unit, digits: 4, isUpper: false, to: &text)
        }
      default: UTF8.encode(scalar) { text.append($0) }
      }
    }
    return text
  }

  private static func appendHex(_ value: UInt16, digits: Int, isUpper: Bool, to text: inout Bytes) {
    for index in (0..<digits).reversed() {
      let digit = UInt8(value >> (4 * index) & 15)
      text.append(
        digit < 10 ? UInt8(ascii: "0") + digit : UInt8(ascii: isUpper ? "A" : "a") + digit - 10)
    }
  }
}
