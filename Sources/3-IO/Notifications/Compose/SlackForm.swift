internal import Messages
internal import Units

/// Formats a message for a Slack incoming webhook. Discord and Google Chat reject this format, and
/// need templates instead.
enum SlackForm {
  /// Slack splits a text of more than 4,000 characters, even inside a code block.
  static let maxTextBytes = 3_900

  static func body(of message: NotificationMessage) -> Bytes {
    let body = JSON.object([
      .init("text", .string(text(of: message))), .init("unfurl_links", .bool(false)),
    ])
    return Bytes(body.encoded.utf8)
  }

  static func text(of message: NotificationMessage) -> String {
    var text = "*\(start(of: message.subject, maxBytes: 600))*"
    guard let notification = message.single else { return digest(of: message, title: text) }
    text += "\n\(notification.shownTime)"
    if !notification.execution.isEmpty {
      text += ", \(start(of: notification.execution, maxBytes: 100))"
    }
    text += link(of: notification)
    let (error, log) = (notification.shownError, notification.shownLog)
    if !error.isEmpty { text += block(start(of: error, maxBytes: 800)) }
    var parts =
      notification.nextStep.isEmpty ? [] : ["\n" + start(of: notification.nextStep, maxBytes: 600)]
    if notification.changes?.changes.isEmpty == false {
      parts.append(
        "\nChanged since the last success:"
          + block(start(of: notification.shownChanges, maxBytes: 600)))
    }
    if !notification.shownNewOutput.isEmpty {
      parts.append("\nNew output:" + block(start(of: notification.shownNewOutput, maxBytes: 600)))
    }
    let maxNote = notification.kind == .summary ? 1_000 : 200
    parts += notification.notes.map { "\n" + start(of: $0, maxBytes: maxNote) }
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

  private static func digest(of message: NotificationMessage, title: String) -> String {
    var text = title + commands(of: message)
    var unlisted = message.notifications.count
    let room = maxTextBytes - "\nand \(unlisted) more".utf8.count
    for notification in message.selection(jobsPerIncident: 10) {
      var line = "\n• \(start(of: notification.headline, maxBytes: 400))"
      if !notification.shortError.isEmpty, !notification.isFinding {
        line += ": `\(start(of: notification.shortError, maxBytes: 120))`"
      }
      line += link(of: notification)
      guard text.utf8.count + line.utf8.count <= room else { break }
      text += line
      unlisted -= 1
    }
    return unlisted == 0 ? text : text + "\nand \(unlisted) more"
  }

  private static func commands(of message: NotificationMessage) -> String {
    message.commandLines.map { "\n" + start(of: $0, maxBytes: 400) }.joined()
  }

  private static func block(_ text: String) -> String { "\n```\n\(text)\n```" }

  private static func link(of notification: NotificationContent) -> String {
    let address = notification.shownLink.replacing("&", with: "&amp;")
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
