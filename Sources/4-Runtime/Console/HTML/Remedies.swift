import Messages

extension DisplayName {
  /// Returns a message without the clause that suggests a command, for display beside a button.
  static func problem(_ text: String) -> String {
    guard let command = text.firstRange(of: "clusterctl ") else { return message(text) }
    let before = text[..<command.lowerBound].dropLast(2)
    let ends = [": ", "; ", " until "].compactMap { before.ranges(of: $0).last?.lowerBound }
    return message(ends.max().map { String(text[..<$0]) } ?? text)
  }
}

extension HTML {
  /// The console's equivalents of the commands that the node suggests. The first match applies.
  ///
  /// - Parameter name: the word after the command, such as the name of a job. It may be empty.
  private static func equivalents(for name: String) -> [(
    command: String, label: String, target: Link
  )] {
    let general: [(command: String, label: String, target: Link)] = [
      ("notification setup", "notification settings", .noticeSettings),
      ("notification channel", "Channels page", .noticeChannels),
      ("notification", "Notifications page", .notifications), ("pool", "Pools page", .pools),
      ("calendar", "Calendars page", .calendars), ("event type", "Event types page", .eventTypes),
      ("secret set", "Secrets page", .secrets), ("secret update", "Secrets page", .secrets),
      ("secret list", "Secrets page", .secrets), ("secret key rotate", "Secrets page", .secrets),
      ("host list", "Hosts page", .hosts), ("worker join-command", "Hosts page", .hosts),
      ("host add", "Hosts page", .hosts), ("worker", "Workers page", .workers),
      ("unfreeze", "Freezes page", .freezes), ("incident", "Incidents page", .incidents),
      ("silence", "Silences page", .silences), ("queue list", "Queues page", .queues),
      ("job list", "Jobs page", .jobs), ("job update", "Jobs page", .jobs),
      ("module list", "Modules page", .modules), ("consumer list", "Consumers page", .consumers),
      ("access grant", "Access page", .access), ("access revoke", "Access page", .access),
      ("access tokens", "Access page", .access), ("access issuer", "Issuers page", Issuer.home),
      ("execution", "Executions page", .executions), ("team update", "Teams page", .teams),
      ("host update", "Hosts page", .hosts),
      ("cluster confirm-time", "Confirm time form", .cluster / "confirm-time"),
    ]
    guard !name.isEmpty else { return general }
    return [
      ("execution abandon", "Abandon form", .execution(name) / "abandon"),
      ("job history", "Versions page", .job(name) / "versions"),
    ] + general
  }

  /// Renders a message with links in place of commands. They open another tab, so a form keeps its input.
  static func advice(_ message: String) -> HTML {
    var (html, rest, label) = (HTML(), message.startIndex, "")
    for match in message.matches(of: #/(run)?(?: 'clusterctl ([^']+)'|: clusterctl (.+))/#) {
      let command = match.2 ?? match.3 ?? ""
      let pages = equivalents(for: String(command.split(separator: " ").dropFirst(2).first ?? ""))
      guard let page = pages.first(where: { command.hasPrefix($0.command) }) else { continue }
      // Two alternative commands can have the same page.
      defer { (rest, label) = (match.range.upperBound, page.label) }
      if page.label == label, message[rest..<match.range.lowerBound] == " or" { continue }
      html += .text(message[rest..<match.range.lowerBound] + (match.1 == nil ? " " : "use "))
      html += #"<a href="\#(page.target)" target="_blank">the \#(page.label)</a>"#
    }
    return html + .text(String(message[rest...]))
  }
}

/// Chooses the console's own remedy for a message. Only codes decide, never the wording.
extension RequestContext {
  func callouts(_ warnings: [Warning]) -> HTML {
    HTML(
      warnings.map { warning in
        let actions = remedy(for: warning)
        let text = actions.isEmpty ? warning.message : DisplayName.problem(warning.message)
        if actions.isEmpty, overCluster.may(.admin) { return .warnings([text]) }
        return .callout(.warning, .text(DisplayName.message(text)), actions: actions)
      })
  }

  var notificationSettingsButton: HTML {
    overCluster.button("Notification settings…", .noticeSettings, for: .admin)
  }

  private func remedy(for warning: Warning) -> HTML {
    switch warning.code {
    case .noMailDomain:
      notificationSettingsButton + overCluster.button("View channels", .noticeChannels, for: .admin)
    case .notificationsBlocked, .heartbeatFailing: notificationSettingsButton
    case .noWorker: button("View hosts", .hosts, for: .viewer) + JoinForm.button(self)
    case .workersDraining, .workerFailed, .workerIdle, .workersSilent:
      button("View workers", .workers, for: .viewer)
    case .secretUnavailable: mayManageSecrets ? button("View secrets", .secrets) : HTML()
    case .teamSyncFailed:
      button("View team", Link.teams / (warning.subjects.first ?? ""), for: .viewer)
    case .adminTokenExpiring: overCluster.button("View tokens", .access, for: .admin)
    case .clockJumped, .clusterTimeAhead:
      overCluster.button("Confirm time…", .cluster / "confirm-time", for: .admin)
    default: ""
    }
  }
}
