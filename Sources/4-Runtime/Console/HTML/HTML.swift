import Units

/// Markup. Only the literal parts of a string literal are treated as markup. Every interpolated
/// value is escaped, unless it is `HTML` itself, so a `String` can never become markup.
///
/// Attribute values must be in double quotes, and URLs must be a `Link`.
struct HTML: ExpressibleByStringInterpolation, StringInterpolationProtocol, Hashable, Sendable {
  private(set) var bytes = Bytes()
  /// The principals that `person` has put into the markup.
  var people: [String] = []

  var isEmpty: Bool { bytes.isEmpty }

  init() {}
  init(stringLiteral markup: StaticString) { appendLiteral(markup) }
  init(stringInterpolation built: HTML) { self = built }
  init(literalCapacity: Int, interpolationCount: Int) {
    bytes.reserveCapacity(literalCapacity + 24 * interpolationCount)
  }

  /// Joins the non-empty parts with `separator`.
  init(_ parts: some Sequence<HTML>, separator: HTML = "") {
    for part in parts where !part.isEmpty {
      if !isEmpty { self += separator }
      self += part
    }
  }

  static func += (left: inout HTML, right: HTML) {
    left.bytes += right.bytes
    if !right.people.isEmpty { left.people += right.people }
  }

  static func + (left: HTML, right: HTML) -> HTML { HTML([left, right]) }

  @inline(never) mutating func appendLiteral(_ markup: StaticString) {
    markup.withUTF8Buffer { unsafe bytes.append(contentsOf: $0) }
  }

  mutating func appendInterpolation(_ markup: HTML?) { if let markup { self += markup } }

  mutating func appendInterpolation(_ parts: [HTML]) { for part in parts { self += part } }

  mutating func appendInterpolation(if condition: Bool, _ markup: @autoclosure () -> HTML) {
    if condition { self += markup() }
  }

  mutating func appendInterpolation(_ number: some BinaryInteger) {
    bytes.append(contentsOf: String(number).utf8)
  }

  /// Appends text for display. Invisible characters and those that change the writing direction are
  /// made visible.
  @inline(never) mutating func appendInterpolation(_ text: String) {
    for scalar in text.unicodeScalars {
      switch scalar.value {
      case 0x20..<0x7F, 0x09, 0x0A: escape(UInt8(scalar.value))
      // Unicode has a symbol for each of these control characters, starting at U+2400.
      case 0..<0x20: bytes += [0xE2, 0x90, 0x80 + UInt8(scalar.value)]
      case 0x7F...0x9F, 0x061C, 0x200B, 0x200E, 0x200F, 0x2028...0x202E, 0x2066...0x2069, 0xFEFF:
        let digits = String(scalar.value, radix: 16, uppercase: true)
        bytes += "⟨U+\(String(repeating: "0", count: 4 - digits.count))\(digits)⟩".utf8
      default: bytes.append(contentsOf: scalar.utf8)
      }
    }
  }

  /// Appends the value of a form field, which must survive a round trip unchanged.
  @inline(never) mutating func appendInterpolation(value text: String) {
    for byte in text.utf8 { escape(byte) }
  }

  mutating func appendInterpolation(_ link: Link) { appendInterpolation(value: link.text) }

  /// Escapes byte by byte, because a quote with a combining accent is a single `Character` that
  /// does not equal a quote.
  private mutating func escape(_ byte: UInt8) {
    switch byte {
    case UInt8(ascii: "&"): appendLiteral("&amp;")
    case UInt8(ascii: "<"): appendLiteral("&lt;")
    case UInt8(ascii: ">"): appendLiteral("&gt;")
    case UInt8(ascii: "\""): appendLiteral("&quot;")
    case UInt8(ascii: "'"): appendLiteral("&#39;")
    case UInt8(ascii: "\r"): appendLiteral("&#13;")
    default: bytes.append(byte)
    }
  }
}

extension HTML {
  static func text(_ text: String) -> HTML { "\(text)" }

  static func code(_ text: String) -> HTML { text.isEmpty ? "" : "<code>\(text)</code>" }

  static func muted(_ content: HTML) -> HTML {
    content.isEmpty ? "" : #"<span class="muted">\#(content)</span>"#
  }

  static func link(_ text: String, _ target: Link) -> HTML {
    text.isEmpty ? "" : #"<a href="\#(target)">\#(text)</a>"#
  }

  static func link(markup: HTML, _ target: Link) -> HTML {
    #"<a href="\#(target)">\#(markup)</a>"#
  }

  /// Returns text from a user or the node, truncated to fit a table row.
  static func excerpt(_ text: String, bytes maximum: Int = 160) -> HTML {
    guard !text.isEmpty else { return "" }
    let start = text.firstLine.prefix(bytes: maximum)
    return "<bdi>\(start)\(if: start.utf8.count < text.utf8.count, "…")</bdi>"
  }

  /// Joins short phrases into one line.
  static func line(_ parts: HTML?...) -> HTML {
    HTML(parts.compactMap { $0 }, separator: #" <span class="muted">·</span> "#)
  }
}
