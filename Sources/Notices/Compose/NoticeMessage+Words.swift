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

  var headline: String {
    if let single { return single.headline }
    let parts: [String] = NoticeContent.Kind.allCases.compactMap { kind in
      let count = notices.count { $0.kind == kind }
      return count == 0 ? nil : "\(count) \(kind.words)"
    }
    return "\(notices.count) notices: \(parts.joined(separator: ", "))"
  }
}

extension NoticeContent {
  static let maxLogBytes = 4_096
  static let maxErrorBytes = 2_048
  static let maxShortErrorBytes = 200
  static let maxNameBytes = 256

  var headline: String {
    if kind == .test { return "Test notice" }
    let place = host.isEmpty ? "" : " on \(PlainText.line(host, maxBytes: Self.maxNameBytes))"
    return "\(PlainText.line(job, maxBytes: Self.maxNameBytes)) \(kind.words)\(place)"
  }

  var shownError: String {
    PlainText.start(of: PlainText.lines(error), maxBytes: Self.maxErrorBytes)
  }
  var shortError: String { PlainText.line(error, maxBytes: Self.maxShortErrorBytes) }
  var shownLog: String { PlainText.end(of: logEnd, maxBytes: Self.maxLogBytes) }
  var shownTime: String { "\(time.description.prefix(10)) \(time.timeOfDay) UTC" }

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
