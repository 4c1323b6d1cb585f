import Messages
import Units

/// Renders log lines as markup. Terminal escape sequences for colour and bold become CSS classes,
/// and all others are dropped.
enum LogText {
  /// The number of lines in a block. Browsers lay out only the blocks that are in view.
  static let blockLines = 500

  /// - Parameter run: the execution on whose page the lines of a joint log select their parts.
  /// - Parameter target: an offset within the line to highlight.
  static func blocks(_ all: [LogLine], of run: String = "", target: UInt64? = nil) -> HTML {
    let lines = all.indices.filter {
      $0 + 1 == all.count || !all[$0].isOverwritten(by: all[$0 + 1])
    }
    .map { all[$0] }
    // If the target was an earlier state of a progress bar, the state that replaced it is shown.
    let marked = target.flatMap { target in
      lines.first { target <= $0.offset || target < $0.endOffset }
    }
    func html(_ one: LogLine) -> HTML { line(one, of: run, isTarget: one.offset == marked?.offset) }
    return HTML(
      stride(from: 0, to: lines.count, by: blockLines).map {
        "<pre>\(lines[$0...].prefix(blockLines).map(html))</pre>"
      })
  }

  /// Renders one line. Its ID, such as `a2:18234`, consists of the attempt and the offset of its
  /// first byte. In a joint log, the ID begins with that of the execution.
  static func line(_ line: LogLine, of run: String, isTarget: Bool = false) -> HTML {
    let look: HTML =
      line.stream == .stderr
      ? #" class="stderr""# : line.stream == .system ? #" class="system""# : ""
    let gap: HTML =
      !line.followsUnexplainedGap ? "" : remark("\(line.droppedBytes.of("byte")) of output omitted")
    let page = Link.execution(run).with("part", line.execution)
    let part: HTML =
      line.part.isEmpty ? "" : #"<a class="part" href="\#(page)">\#(line.source)</a> "#
    // The browser scrolls to an element with `autofocus`, even without JavaScript.
    return """
      \(gap)<span id="\(line.execution)a\(line.attempt):\(line.offset)"\(look)\(redrawing(line))\
      \(if: isTarget, #" aria-current="true" tabindex="-1" autofocus"#)>\
      <time>\(clock(line.time))</time>\(part)\(coloured(line.text))\n</span>
      """
  }

  /// Returns the attributes with which `log.js` applies `isOverwritten(by:)` to the lines of a stream.
  private static func redrawing(_ line: LogLine) -> HTML {
    guard line.text.utf8.contains(13) else { return "" }
    let next: HTML = #" data-next="\#(line.execution)a\#(line.attempt):\#(line.endOffset)""#
    return line.text.utf8.last == 13 ? next + " data-returned" : next
  }

  static func remark(_ text: String) -> HTML { "<span class=\"remark\">\(text)\n</span>" }

  /// Formats a time as `02:01:12.120` in UTC. `log.js` converts it to the page's zone.
  static func clock(_ time: Instant?) -> String {
    let milliseconds = Int(max(0, time?.microseconds ?? 0) / 1_000 % 86_400_000)
    var text = Bytes("00:00:00.000".utf8)
    let parts = [
      (1, milliseconds / 3_600_000), (4, milliseconds / 60_000 % 60),
      (7, milliseconds / 1_000 % 60),
      (11, milliseconds % 1_000),
    ]
    for var (index, value) in parts {
      while value > 0 {
        text[index] += UInt8(value % 10)
        (index, value) = (index - 1, value / 10)
      }
    }
    return String(decoding: text, as: UTF8.self)
  }

  static func coloured(_ text: String) -> HTML {
    var rest = Bytes(text.utf8)[...]
    while rest.last == 10 || rest.last == 13 { rest.removeLast() }
    // A progress bar redraws its line after a carriage return, so only the last state is shown.
    if let last = rest.lastIndex(of: 13) { rest = rest[(last + 1)...] }
    var (html, style) = (HTML(), Style())
    while !rest.isEmpty {
      let plain = rest[..<(rest.firstIndex(of: 0x1B) ?? rest.endIndex)]
      html += style.html(String(decoding: plain, as: UTF8.self))
      rest = rest.dropFirst(plain.count)
      guard rest.popFirst() != nil else { break }
      // ECMA-48, 5.4: ESC [, parameter and intermediate bytes, and a final byte.
      let parameters = rest.dropFirst().prefix { (0x20...0x3F).contains($0) }
      guard rest.first == UInt8(ascii: "["), let final = rest.dropFirst(parameters.count + 1).first,
        (0x40...0x7E).contains(final)
      else {
        html += .text("\u{1B}")
        continue
      }
      if final == UInt8(ascii: "m") { style.apply(parameters) }
      rest = rest.dropFirst(parameters.count + 2)
    }
    return html
  }

  private struct Style {
    var colour: Int?
    var isBold = false

    mutating func apply(_ parameters: ArraySlice<UInt8>) {
      var codes = parameters.split(separator: UInt8(ascii: ";"), omittingEmptySubsequences: false)
        .map { $0.isEmpty ? 0 : Int(String(decoding: $0, as: UTF8.self)) ?? -1 }[...]
      while let code = codes.popFirst() {
        switch code {
        case 0: self = Style()
        case 1, 22: isBold = code == 1
        case 30...37, 90...97: colour = code % 10
        case 39: colour = nil
        // The next numbers select one of 256 colours or an RGB colour, so they must not be read as
        // codes.
        case 38, 48: codes = codes.dropFirst(codes.first == 5 ? 2 : 4)
        default: break
        }
      }
    }

    func html(_ text: String) -> HTML {
      guard !text.isEmpty else { return "" }
      let inner: HTML = isBold ? "<b>\(text)</b>" : .text(text)
      return colour.map { #"<span class="c\#($0)">\#(inner)</span>"# } ?? inner
    }
  }
}

extension LogLine {
  /// The offset after the text. A piece that starts there continues the same line.
  fileprivate var endOffset: UInt64 { offset &+ UInt64(text.utf8.count) }

  /// Returns whether `next` redraws this line. Workers store a progress bar as one piece per second.
  fileprivate func isOverwritten(by next: LogLine) -> Bool {
    text.utf8.contains(13) && (text.utf8.last == 13 || next.text.utf8.contains(13))
      && next.offset == endOffset && next.attempt == attempt && next.stream == stream
      && next.execution == execution
      && !followsUnexplainedGap && !next.text.allSatisfy(\.isWhitespace)
  }

  /// Whether output is missing before this line, and the line is not the worker's own message about that.
  var followsUnexplainedGap: Bool {
    guard droppedBytes > 0 else { return false }
    // The wording of that message varies between workers, but it always states the number of bytes.
    return stream != .system || !text.split { !$0.isNumber }.contains("\(droppedBytes)")
  }
}
