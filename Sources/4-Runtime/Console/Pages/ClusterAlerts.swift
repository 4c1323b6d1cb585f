import Messages
import Units

/// The overview's table of alerts about hosts, notifications, consumers and tokens.
struct ClusterAlerts {
  private struct Kind {
    let kind: Alert.Kind
    let state: String
    let noun: String
    /// The page that lists all resources of this kind.
    let list: Link
  }

  private static var kinds: [Kind] {
    [
      Kind(kind: .absentHost, state: "AWAY", noun: "host", list: .hosts),
      Kind(
        kind: .unreachableRecipient, state: "UNDELIVERED", noun: "unreachable recipient",
        list: .notifications),
      Kind(
        kind: .laggingConsumer, state: "LAGGING", noun: "consumer",
        list: Link.consumers.with("filter", "lagging = true")),
      Kind(kind: .expiringToken, state: "EXPIRING", noun: "token", list: .access),
      Kind(kind: .lockedOutAuthor, state: "LOCKED_OUT", noun: "author", list: .schedules),
      Kind(kind: .failingLogBucket, state: "FAILING", noun: "log bucket", list: SettingsPages.link),
    ]
  }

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

  var html: HTML {
    var table = Table(
      "alerts", ["State", "Name", .init("Details", .wide), .init("Since", .named), .actions])
    var rest: [HTML] = []
    for kind in ClusterAlerts.kinds {
      let alerts = status.alerts.filter { $0.kind == kind.kind }
      for (index, alert) in alerts.enumerated() {
        let isToken = alert.kind == .expiringToken
        table.add(
          // A principal may have several tokens.
          "\(kind.state.lowercased()) \(alert.subject)\(isToken ? " \(index)" : "")",
          [
            Badge.html(kind.state, .warning), .link(alert.subject, page(of: alert) ?? kind.list),
            .explanation(
              .excerpt(DisplayName.problem(alert.message), bytes: 400), nextStep: advice(for: alert)
            ),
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
      "Open the host to see why it gets no work. If it is permanently gone, remove it."
    case .unreachableRecipient: "Fix the mail server or the channel, or discard the notifications."
    case .laggingConsumer: "Check the consumer's job or program, or skip its pending events."
    case .expiringToken: "Rotate or revoke the token on the \(HTML.link("Access page", .access))."
    case .lockedOutAuthor: "Delete each schedule, or take it over by editing it."
    default: .excerpt(alert.nextStep, bytes: 400)
    }
  }

  private func action(for alert: Alert) -> HTML {
    switch alert.kind {
    case .absentHost: context.overCluster.button("Remove…", .host(alert.subject) / "forget")
    case .unreachableRecipient: context.notificationSettingsButton
    case .laggingConsumer: ConsumerPages.skipButton(alert.subject, context)
    default: ""
    }
  }
}
