internal import Messages
internal import Units

/// Formats a message for a Slack incoming webhook. Discord and Google Chat reject this format, and
/// need templates instead.
enum SlackForm {
  /// Slack splits a text of more than 4,000 characters, even inside a code block.
  static let maxTextBytes = 3_900

  static func body(of message: NoticeMessage) -> Bytes {
    let body = JSON.object([
      .init("text", .string(text(of: message))), .init("unfurl_links", .bool(false)),
    ])
    return Bytes(body.encoded.utf8)
  }

  static func text(of message: NoticeMessage) -> String {
    var text = "*\(start(of: message.subject, maxBytes: 600))*"
    guard let notice = message.single else { return digest(of: message, title: text) }
    text += "\n\(notice.shownTime)"
    if !notice.execution.isEmpty { text += ", \(start(of: notice.execution, maxBytes: 100))" }
    text += link(of: notice)
    let (error, log) = (notice.shownError, notice.shownLog)
    if !error.isEmpty { text += block(start(of: error, maxBytes: 800)) }
    var parts = notice.nextStep.isEmpty ? [] : ["\n" + start(of: notice.nextStep, maxBytes: 600)]
    if notice.changes?.changes.isEmpty == false {
      parts.append(
        "\nChanged since the last success:" + block(start(of: notice.shownChanges, maxBytes: 600)))
    }
    parts += notice.notes.map { "\n" + start(of: $0, maxBytes: 200) }
    for part in parts + [commands(of: message)]
    where text.utf8.count + part.utf8.count <= maxTextBytes {
      text += part
    }
    let room = maxTextBytes - text.utf8.count - block("").utf8.count
    if !log.isEmpty, room > 0 {
      text += block(escaped(log.unicodeScalars.reversed(), maxBytes: room).reversed().joined())
    }
    return text
  }

  private static func digest(of message: NoticeMessage, title: String) -> String {
    var text = title + commands(of: message)
    var unlisted = message.notices.count
    let room = maxTextBytes - "\nand \(unlisted) more".utf8.count
    for notice in message.selection(jobsPerIncident: 10) {
      var line = "\n• \(start(of: notice.headline, maxBytes: 400))"
      if !notice.shortError.isEmpty, !notice.isFinding {
        line += ": `\(start(of: notice.shortError, maxBytes: 120))`"
      }
      line += link(of: notice)
      guard text.utf8.count + line.utf8.count <= room else { break }
      text += line
      unlisted -= 1
    }
    return unlisted == 0 ? text : text + "\nand \(unlisted) more"
  }

  private static func commands(of message: NoticeMessage) -> String {
    message.commandLines.map { "\n" + start(of: $0, maxBytes: 400) }.joined()
  }

  private static func block(_ text: String) -> String { "\n```\n\(text)\n```" }

  private static func link(of notice: NoticeContent) -> String {
    let address = notice.shownLink.replacing("&", with: "&amp;")
    return (1...1_100).contains(address.utf8.count) ? " <\(address)|Open>" : ""
  }

  private static func start(of text: String, maxBytes: Int) -> String {
    escaped(text.unicodeScalars, maxBytes: maxBytes).joined()
  }

  /// Returns one escaped piece for each character that fits, so that the text is never cut inside
  /// an entity.
  private static func escaped(_ text: some Sequence<Unicode.Scalar>, maxBytes: Int) -> [String] {
    var pieces: [String] = []
    var room = maxBytes - "…".utf8.count
    for scalar in text {
      let piece =
        switch scalar {
        case "&": "&amp;"
        case "<": "&lt;"
        case ">": "&gt;"
        // A backtick would end a code block, and Slack has no escape for it.
        case "`": "'"
        default: String(scalar)
        }
      room -= piece.utf8.count
      guard room >= 0 else { return pieces + ["…"] }
      pieces.append(piece)
    }
    return pieces
  }
}
