internal import Units

/// Formats a message as a plain-text email (RFC 5322).
enum MailForm {
  /// The addresses must have passed `DestinationCheck`.
  static func mail(_ message: NotificationMessage, from: String, to: [String], now: Instant)
    -> Bytes
  {
    let headers = [
      "Date: \(MailEncoding.date(now))",
      "From: Carillon <\(from)>",
      "To: \(to.joined(separator: ",\r\n "))",
      MailEncoding.header("Subject", message.subject),
      "Message-ID: <\(message.headerID)\(from.drop { $0 != "@" })>",
      // These two headers suppress out-of-office replies. The first is from RFC 3834, and the
      // second is for Exchange.
      "Auto-Submitted: auto-generated",
      "X-Auto-Response-Suppress: All",
      "X-Carillon-Notice: \(message.single?.kind.rawValue ?? "digest")",
      "MIME-Version: 1.0",
      "Content-Type: text/plain; charset=utf-8",
      "Content-Transfer-Encoding: quoted-printable",
    ]
    let thread = message.threadID.map { ["References: <incident-\($0)\(from.drop { $0 != "@" })>"] }
    let head = (headers + (thread ?? [])).joined(separator: "\r\n") + "\r\n\r\n"
    return Bytes(head.utf8) + MailEncoding.quotedPrintable(body(of: message))
  }

  static func body(of message: NotificationMessage) -> String {
    if let single = message.single { return details(of: single) }
    var lines =
      [message.headline] + message.commandLines + [""] + message.notifications.map(\.listLine)
    let detailed = message.selection(jobsPerIncident: 5).prefix(NotificationMessage.maxDetailed)
    if message.notifications.count > detailed.count {
      lines += ["", "The details of \(detailed.count) of these notifications follow."]
    }
    for notification in detailed {
      lines += ["", String(repeating: "-", count: 60), details(of: notification)]
    }
    return lines.joined(separator: "\n")
  }

  private static func details(of notification: NotificationContent) -> String {
    var lines = [notification.headline, ""] + notification.rows
    if !notification.shownLink.isEmpty {
      lines.append(NotificationContent.row("Link", notification.shownLink))
    }
    if !notification.manualLink.isEmpty {
      lines.append(NotificationContent.row("Manual", notification.manualLink))
    }
    for note in notification.notes { lines += ["", note] }
    let log =
      notification.logPart == .output
      ? PlainText.lines(String(decoding: notification.log, as: UTF8.self)) : notification.shownLog
    if !log.isEmpty {
      lines += ["", notification.logPart.title, "", "    " + PlainText.continued(log, indent: 4)]
    }
    return lines.joined(separator: "\n")
  }
}

extension NotificationContent.LogPart {
  fileprivate var title: String {
    switch self {
    case .end: "Last lines of the log:"
    case .soFar: "Latest lines of the log (the run is still in progress):"
    case .beforeLimit:
      "Last lines before the log reached its size limit (the rest was not stored):"
    case .output: "Output:"
    }
  }
}

extension NotificationContent {
  /// The URL of the manual's page about this problem, or empty if there is nothing to look up.
  fileprivate var manualLink: String {
    let source: String? =
      switch kind {
      case .failed, .ranTooLong, .didNotStart: "docs/guides/job-health.md"
      case .workerLost: "docs/operate/lost-hosts.md"
      case .noSuccess: "docs/guides/watchdog.md"
      case .approvalWanted: "docs/guides/approvals.md"
      case .cluster: "docs/operate/doctor.md"
      case .recovered, .output, .summary, .test: nil
      }
    return source.map { Self.shown(link: "\(console)/\($0.dropLast(2))html") } ?? ""
  }
}
