internal import Messages
internal import Units

/// Describes the incident that a notification belongs to, and how to stop further messages about it.
extension NotificationContent {
  /// Whether the notification is about the cluster itself, and not about a job.
  var isFinding: Bool { job.isEmpty && incident != nil }

  var incidentID: String { incident?.id ?? "" }

  /// The two parts of an incident's ID, which has the form `TYPE/SUBJECT`.
  var incidentParts: (type: String, subject: String) {
    let type = incidentID.prefix { $0 != "/" }
    return (String(type), String(incidentID.dropFirst(type.count + 1)))
  }

  /// Names the cause of the incident, or is empty if the incident is the job's own. The phrase has no
  /// tense, because a host may be back while its jobs have yet to run.
  var cause: String {
    let (type, subject) = incidentParts
    let words =
      switch type {
      case "", "job": ""
      case "hosts": "outage of \(isAfterClusterOutage ? "the cluster and of " : "")host \(subject)"
      case "queue": "paused queue \(subject)"
      case "module": "disabled module \(subject)"
      case "import": "disabled import set \(subject)"
      case "freeze": "freeze \(subject)"
      case "workers": "no worker for queue \(subject)"
      case "placement": "no worker with \(subject)"
      case "outage": "cluster outage"
      case "notices":
        subject.isEmpty ? "undelivered email" : "undelivered notifications to \(subject)"
      case "consumers": "lagging consumer \(subject)"
      case "dead-letters": "dead letters of consumer \(subject)"
      case "hooks": "rejected calls of hook \(subject)"
      case "skipped": "runs that freeze \(subject) has skipped"
      case "tokens": "expiring token \(subject)"
      case "authors": "locked-out author \(subject)"
      case "member": "problem with node \(subject)"
      case "schedules": "stalled schedules"
      default: "\(type) problem\(subject.isEmpty ? "" : " on \(subject)")"
      }
    return PlainText.line(words, maxBytes: Self.maxShortErrorBytes)
  }

  /// The headline of a finding. The short form of a message has no `error`, and names only the check.
  func findingHeadline(others: String = "") -> String {
    let level = incident?.severe == true ? "Cluster error" : "Cluster warning"
    guard kind != .recovered else { return "Resolved: \(cause)" }
    // The cause already names the subject with which the finding begins.
    let detail = shortError.trimmingPrefix("\(incidentParts.subject): ")
    return "\(level): \(cause)\(others)\(detail.isEmpty ? "" : ": \(detail)")"
  }

  /// The commands that acknowledge the incident and that silence its job or host, with their labels.
  var commands: [(label: String, command: String)] {
    guard incident != nil, kind != .recovered else { return [] }
    let (type, subject) = incidentParts
    let id = Self.shellWord(incidentID, or: "ID")
    var all = [("Acknowledge", "clusterctl incident acknowledge \(id) --note TEXT")]
    if type == "hosts" {
      let host = Self.shellWord(subject, or: "HOST")
      all.append(("Silence", "clusterctl silence create --host \(host) --for 1d --note TEXT"))
    } else if !isFinding {
      let name = Self.shellWord(job, or: "JOB")
      all.append(("Silence", "clusterctl silence create --job \(name) --for 1d --note TEXT"))
    }
    return all
  }

  /// Quotes a name for a shell, because readers paste these commands. Returns the placeholder for a
  /// name that some format would alter or that single quotes would not protect.
  private static func shellWord(_ name: String, or placeholder: String) -> String {
    let isQuotable = name.utf8.allSatisfy { $0.isAlphanumeric(or: "-_./:@=,+ !\"()*") }
    guard isQuotable, (1...maxNameBytes).contains(name.utf8.count) else { return placeholder }
    return name.shellWord(allowing: "-_./:@")
  }
}

extension NotificationMessage {
  /// The notifications that have a shared cause, grouped by incident, the largest group first.
  var sharedIncidents: [[NotificationContent]] {
    Dictionary(grouping: notifications.filter { !$0.cause.isEmpty }, by: \.incidentID)
      .sorted { ($1.value.count, $0.key) < ($0.value.count, $1.key) }.map(\.value)
  }

  /// Identifies the message's only incident, so that a mail program shows its messages as one thread.
  var threadID: String? {
    let incidents = notifications.map { "\($0.incidentID) \($0.incident?.startTime ?? .epoch)" }
    guard Set(incidents).count == 1, notifications[0].incident != nil else { return nil }
    return String(ContentHash(of: Bytes(incidents[0].utf8)).description.prefix(32))
  }

  /// Returns the notifications with only the first jobs of each incident, so that a large incident
  /// cannot push an unrelated problem out of a digest.
  func selection(jobsPerIncident limit: Int) -> [NotificationContent] {
    var counts: [String: Int] = [:]
    return notifications.filter { notification in
      guard !notification.isFinding, !notification.cause.isEmpty else { return true }
      counts[notification.incidentID, default: 0] += 1
      return counts[notification.incidentID, default: 0] <= limit
    }
  }

  /// The commands that apply to all open incidents of the message. If there are none, the reader is
  /// sent to the list of incidents.
  var commandLines: [String] {
    let all = notifications.map { $0.commands.map { "\($0.label): \($0.command)" } }.filter {
      !$0.isEmpty
    }
    guard let first = all.first else { return [] }
    let common = first.filter { line in all.allSatisfy { $0.contains(line) } }
    return common.isEmpty ? ["To acknowledge or silence, see: clusterctl incident list"] : common
  }
}
