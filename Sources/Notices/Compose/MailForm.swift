internal import Units

/// A message as plain-text mail (RFC 5322).
enum MailForm {
  /// The addresses must have passed `DestinationCheck`.
  static func mail(_ message: NoticeMessage, from: String, to: [String], now: Instant) -> Bytes {
    let headers = [
      "Date: \(MailEncoding.date(now))",
      "From: Carillon <\(from)>",
      "To: \(to.joined(separator: ",\r\n "))",
      MailEncoding.header("Subject", message.subject),
      "Message-ID: <\(message.headerID)\(from.drop { $0 != "@" })>",
      // These two keep out-of-office replies away: RFC 3834, and Exchange's own.
      "Auto-Submitted: auto-generated",
      "X-Auto-Response-Suppress: All",
      "X-Carillon-Notice: \(message.single?.kind.rawValue ?? "digest")",
      "MIME-Version: 1.0",
      "Content-Type: text/plain; charset=utf-8",
      "Content-Transfer-Encoding: quoted-printable",
    ]
    let head = headers.joined(separator: "\r\n") + "\r\n\r\n"
    return Bytes(head.utf8) + MailEncoding.quotedPrintable(body(of: message))
  }

  static func body(of message: NoticeMessage) -> String {
    if let single = message.single { return details(of: single) }
    var lines = [message.headline, ""]
    for notice in message.notices {
      let error = notice.error.isEmpty ? "" : ": \(notice.shortError)"
      lines.append("\(notice.shownTime)  \(notice.headline)\(error)")
    }
    if message.notices.count > NoticeMessage.maxDetailed {
      lines += ["", "The first \(NoticeMessage.maxDetailed) follow in full."]
    }
    for notice in message.notices.prefix(NoticeMessage.maxDetailed) {
      lines += ["", String(repeating: "-", count: 60), details(of: notice)]
    }
    return lines.joined(separator: "\n")
  }

  private static func details(of notice: NoticeContent) -> String {
    let rows = [
      ("Job:       ", PlainText.line(notice.job, maxBytes: NoticeContent.maxNameBytes)),
      (notice.kind == .failed ? "Error:     " : "Detail:    ", notice.shownError),
      ("Host:      ", PlainText.line(notice.host, maxBytes: NoticeContent.maxNameBytes)),
      ("Time:      ", notice.shownTime),
      ("Execution: ", PlainText.line(notice.execution, maxBytes: NoticeContent.maxNameBytes)),
      ("Link:      ", notice.shownLink),
    ]
    var lines = [notice.headline, ""]
    // The indentation keeps a job's output from passing for a row.
    for (label, value) in rows where !value.isEmpty {
      lines.append(label + continued(value, indent: label.count))
    }
    let log = notice.shownLog
    if !log.isEmpty {
      lines += ["", "The end of the log:", "", "    " + continued(log, indent: 4)]
    }
    return lines.joined(separator: "\n")
  }

  private static func continued(_ text: String, indent: Int) -> String {
    text.split(separator: "\n", omittingEmptySubsequences: false)
      .joined(separator: "\n" + String(repeating: " ", count: indent))
  }
}
