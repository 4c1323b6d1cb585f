import Messages
import Units

/// Bytes that a user sent, which need be neither JSON nor text.
struct Payload {
  /// A page shows this much, and links to the rest.
  static let maxShown = 16 << 10

  let bytes: Bytes

  init(_ bytes: Bytes) { self.bytes = bytes }

  /// Indented if it is JSON of a size that people read; nil if it is no text.
  var text: String? {
    if bytes.count <= Payload.maxShown, let json = try? JSON(parsing: bytes) {
      return Payload.indented(json, "")
    }
    return bytes.contains(0) ? nil : String(validating: bytes, as: UTF8.self)
  }

  func html(download: Link? = nil) -> HTML {
    guard !bytes.isEmpty else { return "" }
    let isText = text != nil
    let whole = text ?? String(decoding: bytes.prefix(256), as: UTF8.self)
    let shown = whole.prefix(bytes: 2 * Payload.maxShown)
    let isCut = isText ? shown.utf8.count < whole.utf8.count : bytes.count > 256
    let about = HTML.line(
      .text(ByteCount(bytes.count).description), isText ? nil : "not text",
      isCut ? "only its beginning is shown" : nil, download.map { .link("Download", $0) })
    return #"<pre class="document">\#(shown)</pre><p class="muted small">\#(about)</p>"#
  }

  /// Its beginning in one line.
  var excerpt: HTML {
    guard !bytes.isEmpty else { return "" }
    return
      "<code>\(HTML.excerpt(String(decoding: bytes.prefix(200), as: UTF8.self), bytes: 120))</code>"
  }

  private static func indented(_ json: JSON, _ margin: String) -> String {
    let inner = margin + "  "
    func block(_ open: String, _ lines: [String], _ close: String) -> String {
      "\(open)\n\(lines.map { inner + $0 }.joined(separator: ",\n"))\n\(margin)\(close)"
    }
    switch json {
    case .array(let elements) where !elements.isEmpty:
      return block("[", elements.map { indented($0, inner) }, "]")
    case .object(let members) where !members.isEmpty:
      let lines = members.map { "\(JSON.string($0.key).encoded): \(indented($0.value, inner))" }
      return block("{", lines, "}")
    default: return json.encoded
    }
  }

  /// The lines that differ between two texts.
  static func difference(from old: String, to new: String) -> HTML {
    let before = old.split(separator: "\n", omittingEmptySubsequences: false)
    let after = new.split(separator: "\n", omittingEmptySubsequences: false)
    // The comparison takes quadratic time.
    guard before.count + after.count <= 2_000 else { return "<p>It is too long to compare.</p>" }
    let changes = after.difference(from: before)
    var (removed, inserted) = (Set<Int>(), Set<Int>())
    for case .remove(let index, _, _) in changes.removals { removed.insert(index) }
    for case .insert(let index, _, _) in changes.insertions { inserted.insert(index) }
    var (html, left, right) = (HTML(), 0, 0)
    while left < before.count || right < after.count {
      if removed.contains(left) {
        html += "<del>- \(String(before[left]))\n</del>"
        left += 1
      } else if inserted.contains(right) {
        html += "<ins>+ \(String(after[right]))\n</ins>"
        right += 1
      } else {
        html += "  \(String(after[right]))\n"
        (left, right) = (left + 1, right + 1)
      }
    }
    return #"<pre class="document">\#(html)</pre>"#
  }
}
