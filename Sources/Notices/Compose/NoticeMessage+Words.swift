internal import Units

/// The wording and the bounds that all forms share.
extension NoticeMessage {
  /// The notices of a digest that come with their logs.
  static let maxDetailed = 20

  /// Nil for a digest.
  var single: NoticeContent? { notices.count == 1 ? notices.first : nil }

  /// The ID as headers carry it. A dot would make the signed text ambiguous.
  var headerID: String {
    let isSafe = id.utf8.allSatisfy { $0.isAlphanumeric(or: "-_") }
    if isSafe, (1...128).contains(id.utf8.count) { return id }
    return String(ContentHash(of: Bytes(id.utf8)).description.prefix(32))
  }

  var subject: String { "[carillon] \(headline)" }

  /// Like cron's, it has the command. The lines of a script would say less than the job's description.
  var mailSubject: String {
    guard let single, !single.command.isEmpty else { return subject }
    let isScript = single.shownCommand.contains("\n") && !single.description.isEmpty
    return
      "\(subject): \(PlainText.line(isScript ? single.description : single.command, maxBytes: 160))"
  }

  var headline: String {
    if let single { return single.headline }
    let parts: [String] = NoticeContent.Kind.allCases.compactMap { kind in
      let count = notices.count { $0.kind == kind }
      return count == 0 ? nil : "\(count) \(kind.words)"
    }
    return "\(notices.count) notifications: \(parts.joined(separator: ", "))"
  }
}

extension NoticeContent {
  static let maxLogBytes = 4_096
  static let maxErrorBytes = 2_048
  static let maxShortErrorBytes = 200
  static let maxNameBytes = 256

  var headline: String {
    if kind == .test { return "Test notification" }
    let place = host.isEmpty ? "" : " on \(PlainText.line(host, maxBytes: Self.maxNameBytes))"
    let name = PlainText.line(job, maxBytes: Self.maxNameBytes)
    let event = hasMissedRuns ? "missed scheduled runs" : kind.words
    let words = kind == .output && isFailure ? "failed and \(event)" : event
    return "\(isReminder ? "Reminder: " : "")\(name) \(words)\(place)"
  }

  /// Only the first failure in a row is of the kind `failed`. Later ones arrive as output with an error.
  var isFailure: Bool { kind == .failed || (kind == .output && !error.isEmpty) }

  var shownError: String {
    PlainText.start(of: PlainText.lines(error), maxBytes: Self.maxErrorBytes)
  }
  var shortError: String { PlainText.line(error, maxBytes: Self.maxShortErrorBytes) }
  var shownLog: String { PlainText.end(of: log, maxBytes: Self.maxLogBytes) }
  var shownCommand: String { PlainText.lines(command) }
  var shownDescription: String { PlainText.line(description, maxBytes: Self.maxErrorBytes) }

  /// `2027-03-01 03:00:07 +01:00 (Europe/Berlin)`, or `2027-03-01 02:00:07 UTC`.
  var shownTime: String {
    let local = time + .seconds(zone?.offset ?? 0)
    let clock = "\(local.description.prefix(10)) \(local.timeOfDay)"
    guard let zone else { return "\(clock) UTC" }
    let offset = Instant(seconds: abs(zone.offset)).timeOfDay.prefix(5)
    return "\(clock) \(zone.offset < 0 ? "-" : "+")\(offset) (\(zone.name))"
  }

  /// Empty unless the link is a web address that no form could take for markup.
  var shownLink: String {
    let isWeb = link.hasPrefix("https://") || link.hasPrefix("http://")
    let isPlain = link.utf8.allSatisfy { $0.isAlphanumeric(or: "-._~:/?#[]@!$&'()*+,;=%") }
    return isWeb && isPlain && link.utf8.count <= 1_024 ? link : ""
  }
}

extension NoticeContent.Kind {
  var words: String {
    switch self {
    case .failed: "failed"
    case .recovered: "recovered"
    case .ranTooLong: "ran too long"
    case .didNotStart: "did not start"
    case .workerLost: "lost its worker"
    case .output: "wrote output"
    case .noSuccess: "had no success"
    case .approvalWanted: "asked for approval"
    case .test: "test"
    }
  }
}

extension Instant {
  /// `02:00:07`, in UTC.
  var timeOfDay: Substring { description.dropLast(8).suffix(8) }
}
