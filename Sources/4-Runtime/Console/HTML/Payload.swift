import JobFiles
import Messages
import Units

/// Bytes that a user sent. They may be JSON, other text or binary data.
struct Payload {
  /// The maximum size that a page formats. The full payload is available as a download.
  static let maxShown = 16 << 10

  let bytes: Bytes

  init(_ bytes: Bytes) { self.bytes = bytes }

  /// The payload as text, or nil if it is binary. JSON of up to `maxShown` bytes is indented.
  var text: String? {
    if bytes.count <= Payload.maxShown, let json = try? JSON(parsing: bytes) {
      return String(
        decoding: JSONLayout.indented(Bytes(json.encoded.utf8)).dropLast(), as: UTF8.self)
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
      .text(ByteCount(bytes.count).description), isText ? nil : "binary data",
      isCut ? "truncated" : nil, download.map { .link("Download", $0) })
    return #"<pre class="document">\#(shown)</pre><p class="muted small">\#(about)</p>"#
  }

  /// The beginning of the payload, on one line.
  var excerpt: HTML {
    guard !bytes.isEmpty else { return "" }
    return
      "<code>\(HTML.excerpt(String(decoding: bytes.prefix(200), as: UTF8.self), bytes: 120))</code>"
  }

  /// Returns a line-by-line diff of two texts.
  static func difference(from old: String, to new: String) -> HTML {
    let before = old.split(separator: "\n", omittingEmptySubsequences: false)
    let after = new.split(separator: "\n", omittingEmptySubsequences: false)
    // The comparison takes quadratic time.
    guard before.count + after.count <= 2_000 else {
      return "<p>The text is too long to compare.</p>"
    }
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
