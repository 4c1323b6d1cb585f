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

/// Chooses the console's own remedy for a message. Only codes decide, never the wording.
extension RequestContext {
  func callouts(_ warnings: [Warning]) -> HTML {
    HTML(
      warnings.map { warning in
        let actions = remedy(for: warning)
        guard !actions.isEmpty else { return .warnings([warning.message]) }
        return .callout(.warning, .text(DisplayName.problem(warning.message)), actions: actions)
      })
  }

  var noticeSettingsButton: HTML {
    overCluster.button("Notification settings…", .noticeSettings, for: .admin)
  }

  private func remedy(for warning: Warning) -> HTML {
    switch warning.code {
    case .noMailDomain:
      noticeSettingsButton + overCluster.button("View channels", .noticeChannels, for: .admin)
    case .notificationsBlocked, .heartbeatFailing: noticeSettingsButton
    case .noWorker: button("View hosts", .hosts, for: .viewer) + JoinForm.button(self)
    case .workersDraining, .workerFailed, .workerIdle, .workersSilent:
      button("View workers", .workers, for: .viewer)
    case .secretUnavailable: overCluster.button("View secrets", .secrets, for: .admin)
    case .adminTokenExpiring: overCluster.button("View tokens", .access, for: .admin)
    case .clockJumped, .clusterTimeAhead:
      overCluster.button("Confirm time…", .cluster / "confirm-time", for: .admin)
    default: ""
    }
  }
}
