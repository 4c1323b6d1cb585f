internal import Messages
internal import Units

/// Formats a notification as plain text, for emails and templates.
extension NotificationContent {
  private static let labelWidth = 13

  /// The notification's line in a digest.
  var listLine: String {
    "\(shownTime)  \(headline)\(error.isEmpty || isFinding ? "" : ": \(shortError)")"
  }

  /// A labelled row for each non-empty field, the most important first.
  var rows: [String] {
    func name(_ text: String) -> String { PlainText.line(text, maxBytes: Self.maxNameBytes) }
    let label = isFinding && kind == .recovered ? "Resolved" : isFailure ? "Error" : "Detail"
    let facts = [
      ("Job", name(job)), (label, shownError), ("New output", shownNewOutput),
      ("Status", PlainText.lines(status)), ("Next step", PlainText.lines(nextStep)),
      ("Time", shownTime), ("Host", name(host)), ("Last worked", lastSuccess),
      ("Since then", shownChanges),
      ("User", user.isEmpty && !command.isEmpty ? "(the default account)" : name(user)),
      ("Description", shownDescription), ("Command", shownCommand), ("Handler", name(handler)),
      ("Execution", name(execution)),
    ]
    return facts.filter { !$1.isEmpty }.map { Self.row($0, $1) } + commands.map { Self.row($0, $1) }
  }

  private var lastSuccess: String {
    guard let changes else { return "" }
    let host = PlainText.line(changes.lastSuccessHost, maxBytes: Self.maxNameBytes)
    var earlier = self
    earlier.time = changes.lastSuccessTime ?? time
    if let offset = zone?.earlierOffset { earlier.zone?.offset = offset }
    return (changes.lastSuccessTime == nil ? "" : "\(earlier.shownTime), ")
      + "execution \(changes.lastSuccess)\(host.isEmpty ? "" : " on \(host)")"
  }

  /// One line for each change since the last success.
  var shownChanges: String {
    (changes?.sentences(inJob: job) ?? []).map { PlainText.line($0, maxBytes: 400) }
      .joined(separator: "\n")
  }

  /// Formats a row. Continuation lines are indented, so that a job's output cannot be mistaken for
  /// a row.
  static func row(_ label: String, _ value: String) -> String {
    "\(label):" + String(repeating: " ", count: labelWidth - label.count - 1)
      + PlainText.continued(value, indent: labelWidth)
  }
}
