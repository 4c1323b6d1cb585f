internal import Messages
internal import Units

/// The wording and size limits that all formats share.
extension NotificationMessage {
  /// The maximum number of notifications in a digest that are shown with their logs.
  static let maxDetailed = 20
  /// The maximum number of job names in a digest's headline.
  static let maxNamedJobs = 3
  /// The maximum number of shared causes in a digest's headline.
  static let maxNamedCauses = 3

  /// The message's only notification, or nil for a digest.
  var single: NotificationContent? { notifications.count == 1 ? notifications.first : nil }

  /// The ID in the form used in headers. A dot would make the signed text ambiguous.
  var headerID: String {
    let isSafe = id.utf8.allSatisfy { $0.isAlphanumeric(or: "-_") }
    if isSafe, (1...128).contains(id.utf8.count) { return id }
    return String(ContentHash(of: Bytes(id.utf8)).description.prefix(32))
  }

  var subject: String { "[carillon] \(headline)" }

  var headline: String {
    if let single { return single.headline }
    let (shared, own) = (sharedIncidents, notifications.filter(\.cause.isEmpty))
    let prefix = notifications.allSatisfy(\.isReminder) ? "Reminder: " : ""
    if let headline = headlineOfOneCheck { return prefix + headline }
    var parts = shared.prefix(Self.maxNamedCauses).map(Self.summary(ofIncident:))
    if parts.count == 1, own.isEmpty {
      let latest = Dictionary(notifications.map { ($0.job, $0.kind) }) { $1 }
      if latest.values.allSatisfy({ $0 == .recovered }), notifications.last?.incident?.jobCount == 0
      {
        return
          "Resolved: \(notifications.allSatisfy(\.isFinding) ? notifications[0].cause : parts[0])"
      }
      return "\(prefix)\(parts[0].prefix(1).uppercased())\(parts[0].dropFirst())"
    }
    let more = shared.count - parts.count
    if more > 0 { parts.append("\(more) more incident\(more == 1 ? "" : "s")") }
    if !own.isEmpty { parts.append(Self.eventsByJob(own) ?? Self.eventCounts(own)) }
    return "\(prefix)\(notifications.count) notifications: \(parts.joined(separator: "; "))"
  }

  /// Describes the most severe of several findings of one check, such as the certificates of all nodes.
  private var headlineOfOneCheck: String? {
    let subjects = Set(notifications.map(\.incidentParts.subject)).sorted()
    guard subjects.count > 1, Set(notifications.map(\.incidentParts.type)).count == 1,
      notifications.allSatisfy({ $0.isFinding && $0.kind != .recovered })
    else { return nil }
    let worst = notifications.first { $0.incident?.severe == true } ?? notifications[0]
    let others = subjects.filter { $0 != worst.incidentParts.subject }
    let names =
      others.count > Self.maxNamedCauses ? "\(others.count) more" : others.joined(separator: ", ")
    return worst.findingHeadline(others: " (also \(PlainText.line(names, maxBytes: 200)))")
  }

  /// Names a shared cause and its effect, as in `outage of host db1 (200 jobs affected)`.
  private static func summary(ofIncident notifications: [NotificationContent]) -> String {
    let cause = (notifications.first(where: \.isAfterClusterOutage) ?? notifications[0]).cause
    let ofJobs = notifications.filter { !$0.isFinding }
    guard !ofJobs.isEmpty else {
      return cause + (notifications.last?.kind == .recovered ? " (resolved)" : "")
    }
    let latest = Dictionary(ofJobs.map { ($0.job, $0.kind) }) { $1 }
    let recovered = latest.values.count { $0 == .recovered }
    // An update lists only the jobs that are new, but the incident counts them all.
    let total = Int(ofJobs.last?.incident?.jobCount ?? 0)
    if total <= latest.count, let events = eventsByJob(ofJobs) { return "\(cause) (\(events))" }
    let counts = [(max(total, latest.count - recovered), "affected"), (recovered, "recovered")]
    let parts = counts.filter { $0.0 > 0 }.map { "\($0) job\($0 == 1 ? "" : "s") \($1)" }
    return "\(cause) (\(parts.joined(separator: ", ")))"
  }

  /// Says what happened to each job, as in `backup and sync failed; report recovered`. Returns nil
  /// if that takes more than `maxNamedJobs` names.
  private static func eventsByJob(_ notifications: [NotificationContent]) -> String? {
    var groups: [(event: String, jobs: [String])] = []
    for notification in notifications {
      if let index = groups.firstIndex(where: { $0.event == notification.event }) {
        if !groups[index].jobs.contains(notification.shownJob) {
          groups[index].jobs.append(notification.shownJob)
        }
      } else {
        groups.append((notification.event, [notification.shownJob]))
      }
      if groups.flatMap(\.jobs).count > Self.maxNamedJobs { return nil }
    }
    return groups.map { event, jobs in
      let others = jobs.dropLast().joined(separator: ", ")
      return "\(jobs.count > 1 ? others + " and " : "")\(jobs[jobs.count - 1]) \(event)"
    }.joined(separator: "; ")
  }

  /// Counts the notifications of each kind, as in `20 failed, 5 recovered`.
  private static func eventCounts(_ notifications: [NotificationContent]) -> String {
    let parts: [String] = NotificationContent.Kind.allCases.compactMap { kind in
      let count = notifications.count { $0.kind == kind }
      return count == 0 ? nil : "\(count) \(kind.words)"
    }
    return parts.joined(separator: ", ")
  }
}

extension NotificationContent {
  static let maxLogBytes = 4_096
  static let maxErrorBytes = 2_048
  static let maxShortErrorBytes = 200
  static let maxNameBytes = 256

  var headline: String {
    if kind == .test { return "Test notification" }
    if kind == .summary { return title }
    let prefix = isReminder ? "Reminder: " : ""
    if isFinding { return prefix + findingHeadline() }
    let onHost = host.isEmpty ? "" : " on \(PlainText.line(host, maxBytes: Self.maxNameBytes))"
    let inStep = step.isEmpty ? "" : " in step \(PlainText.line(step, maxBytes: Self.maxNameBytes))"
    var remarks = cause.isEmpty ? [] : [cause]
    if incident?.flapping == true, kind != .recovered { remarks.append("flapping") }
    if hasPausedSchedule { remarks.append("schedule paused") }
    let suffix = remarks.isEmpty ? "" : " (\(remarks.joined(separator: ", ")))"
    return "\(prefix)\(shownJob) \(event)\(inStep)\(onHost)\(suffix)"
  }

  /// The words that follow the job's name in a headline. They also fit a list of several jobs.
  fileprivate var event: String {
    let words =
      switch reason {
      case .runsSkipped: "missed scheduled runs"
      case .successMissing:
        kind == .didNotStart ? "did not run as scheduled" : "did not succeed as scheduled"
      case .stopped: "remained stopped"
      case .pauseImposed: "remained paused"
      case .timesOwed: "still owes scheduled runs"
      case .hostLeftOut: "did not run"
      case .workSkipped: "kept skipping work"
      case .runsTwice: "ran twice"
      default: resolution ?? kind.words
      }
    return kind == .output && isFailure ? "failed and \(words)" : words
  }

  fileprivate var shownJob: String { PlainText.line(job, maxBytes: Self.maxNameBytes) }

  /// Only the first of consecutive failures has the kind `failed`. Later ones arrive as output with
  /// an error.
  var isFailure: Bool { kind == .failed || (kind == .output && !error.isEmpty) }

  var shownError: String {
    PlainText.start(of: PlainText.lines(error), maxBytes: Self.maxErrorBytes)
  }
  var shortError: String { PlainText.line(error.firstLine, maxBytes: Self.maxShortErrorBytes) }
  var shownNewOutput: String { PlainText.lines(incident?.newOutput ?? "") }
  var shownLog: String { PlainText.end(of: log, maxBytes: Self.maxLogBytes) }
  var shownCommand: String { PlainText.lines(command) }
  var shownDescription: String { PlainText.line(description, maxBytes: Self.maxErrorBytes) }

  /// The local time, such as `2027-03-01 03:00:07 +01:00 (Europe/Berlin)` or `2027-03-01 02:00:07
  /// UTC`.
  var shownTime: String {
    let local = time + .seconds(zone?.offset ?? 0)
    let clock = "\(local.description.prefix(10)) \(local.timeOfDay)"
    guard let zone else { return "\(clock) UTC" }
    let offset = Instant(seconds: abs(zone.offset)).timeOfDay.prefix(5)
    return "\(clock) \(zone.offset < 0 ? "-" : "+")\(offset) (\(zone.name))"
  }

  /// The link, or empty unless it is a web address that no format could mistake for markup.
  var shownLink: String { Self.shown(link: link) }

  static func shown(link: String) -> String {
    let isWeb = link.hasPrefix("https://") || link.hasPrefix("http://")
    let isPlain = link.utf8.allSatisfy { $0.isAlphanumeric(or: "-._~:/?#[]@!$&'()*+,;=%") }
    return isWeb && isPlain && link.utf8.count <= 1_024 ? link : ""
  }
}

extension NotificationContent.Kind {
  var words: String {
    switch self {
    case .failed: "failed"
    case .recovered: "recovered"
    case .ranTooLong: "ran too long"
    case .didNotStart: "did not start"
    case .workerLost: "lost a worker"
    case .output: "wrote output"
    case .noSuccess: "had no recent successful run"
    case .approvalWanted: "requested approval"
    case .cluster: "about the cluster"
    case .summary: "summary"
    case .test: "test"
    }
  }
}

extension Instant {
  /// The time of day in UTC, such as `02:00:07`.
  var timeOfDay: Substring { description.dropLast(8).suffix(8) }
}
