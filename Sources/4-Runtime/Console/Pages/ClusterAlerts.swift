import Messages
import Units

/// The overview's table of alerts about hosts, notifications, consumers and tokens.
struct ClusterAlerts {
  /// Each kind of alert, with the check that opens its incidents and the page that lists its subjects.
  static let kinds: [(kind: Alert.Kind, state: String, check: String, noun: String, list: Link)] = [
    (.absentHost, "AWAY", "hosts", "host", .hosts),
    (.unreachableRecipient, "UNDELIVERED", "notices", "unreachable recipient", .notifications),
    (.laggingConsumer, "LAGGING", "consumers", "consumer", laggingConsumers),
    (.expiringToken, "EXPIRING", "tokens", "token", .access),
    (.lockedOutAuthor, "LOCKED_OUT", "authors", "author", .schedules),
    (.failingLogBucket, "FAILING", "bucket", "log bucket", SettingsPages.link),
  ]
  private static let laggingConsumers = Link.consumers.with("filter", "lagging = true")

  private let context: RequestContext
  private let status: ClusterStatus

  init(_ context: RequestContext) async throws {
    self.context = context
    status = try await context.read(
      Methods.ClusterService.getStatus, GetStatusRequest(local: true, alerts: true, omitJobs: true))
  }

  func count(of kind: Alert.Kind) -> UInt64 {
    status.alertCounts.first { $0.name == kind.word }?.count ?? 0
  }

  /// - Parameter notes: the result of `IncidentPages.acknowledgements`.
  func html(notes: [String: HTML]) -> HTML {
    var table = Table(
      "alerts", ["State", "Name", .init("Details", .wide), .init("Since", .named), .actions])
    var rest: [HTML] = []
    for kind in ClusterAlerts.kinds {
      let alerts = status.alerts.filter { $0.kind == kind.kind }
      for (index, alert) in alerts.enumerated() {
        let isToken = alert.kind == .expiringToken
        // The incident of a token has the token's ID, and all email shares one incident.
        let id = notes.keys.first {
          isToken
            ? $0.hasPrefix("tokens/") && alert.message.contains($0.dropFirst(7))
            : $0 == "\(kind.check)/\(alert.subject)"
              || $0 == kind.check && (kind.check == "bucket" || alert.subject.contains("@"))
        }
        let problem = HTML.excerpt(DisplayName.problem(alert.message), bytes: 400)
        table.add(
          // A principal may have several tokens.
          "\(kind.state.lowercased()) \(alert.subject)\(isToken ? " \(index)" : "")",
          [
            Badge.html(kind.state, .warning), .link(alert.subject, page(of: alert) ?? kind.list),
            .explanation(.line(problem, notes[id ?? ""]), nextStep: advice(for: alert)),
            isToken ? "" : .time(alert.time),
            action(for: alert),
          ])
      }
      let more = Int(clamping: count(of: kind.kind)) - alerts.count
      if more > 0 { rest.append(.link(more.of("more \(kind.noun)"), kind.list)) }
    }
    guard !table.isEmpty else { return "" }
    return table.html + #"<p class="pager" id="more-alerts">\#(HTML(rest, separator: " "))</p>"#
  }

  private func page(of alert: Alert) -> Link? {
    switch alert.kind {
    case .absentHost: .host(alert.subject)
    case .laggingConsumer: .consumer(alert.subject)
    default: nil
    }
  }

  private func advice(for alert: Alert) -> HTML {
    switch alert.kind {
    case .absentHost:
      "Start the host's worker again. If the absence is planned, silence or drain the host."
    case .unreachableRecipient: "Fix the mail server or the channel, or discard the notifications."
    case .laggingConsumer: "Check the consumer's job or program, or skip its pending events."
    case .expiringToken: "Rotate or revoke the token on the \(HTML.link("Access page", .access))."
    case .lockedOutAuthor: "Delete each schedule, or take it over by editing it."
    default: .excerpt(alert.nextStep, bytes: 400)
    }
  }

  private func action(for alert: Alert) -> HTML {
    switch alert.kind {
    case .absentHost:
      HostPages.absenceActions(
        alert.subject,
        remove: context.overCluster.button("Remove…", .host(alert.subject) / "forget"), context)
    case .unreachableRecipient: context.notificationSettingsButton
    case .laggingConsumer: ConsumerPages.skipButton(alert.subject, context)
    default: ""
    }
  }
}
