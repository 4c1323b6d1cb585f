import Definitions
package import Messages
public import StateMachine
public import Units

/// Everything that needs an operator's attention. The overview, `status`, `doctor` and the metrics
/// all read this report.
public struct AlertReport: Sendable {
  public struct AbsentHost: Sendable {
    public var name: String
    public var since: Instant
    /// Whether the host is online, but in a maintenance that seems to be forgotten.
    var isDrained = false
    var isAdded = false
  }

  public struct UnreachableRecipient: Sendable {
    public var name: String
    public var since: Instant
    public var reason: String
  }

  public struct DeadLetters: Sendable {
    public var consumer: String
    var count: UInt64
    /// The dead letters that retention has deleted, and that nobody has discarded.
    package var expired: UInt64
    var since: Instant
    /// When an event last became a dead letter, or a dead letter last expired.
    package var lastLoss: Instant
  }

  public struct ExpiringToken: Sendable {
    public var id: String
    public var principal: String
    public var end: Instant
    /// Whether a worker that connects with this token would renew it.
    public var isRenewable: Bool
    /// Whether the token's principal has the worker role, so that jobs depend on the token.
    public var isForWorkers: Bool
  }

  public struct LockedOutAuthor: Sendable {
    public var name: String
    package var since: Instant?
    var schedules: [String]
  }

  /// The number of alerts of each kind that are shown in detail.
  public static let maxDetailed = 10

  public var now = Instant.epoch
  /// The health of all jobs. Only the first `maxDetailed` unhealthy jobs have their messages filled
  /// in.
  public var jobs = HealthReport()
  /// The absent hosts, most recently departed first.
  public var hosts: [AbsentHost] = []
  /// This list and the following ones start with the item that has waited longest or expires first.
  public var recipients: [UnreachableRecipient] = []
  public var consumers: [ConsumerStatistics] = []
  public var deadLetters: [DeadLetters] = []
  public var tokens: [ExpiringToken] = []
  public var authors: [LockedOutAuthor] = []
  package var buckets: [Alert] = []

  public init() {}
}

extension StateMachine {
  /// Returns the current alerts. O(jobs + hosts + consumers + dead letters + tokens).
  ///
  /// - Parameter principal: the caller, who gets only the alerts that it may see. Nil for the node
  ///   itself.
  public func alerts(at now: Instant, for principal: String? = nil, omitJobs: Bool = false)
    -> AlertReport
  {
    let visibility = visibility(for: principal)
    var report = AlertReport()
    report.now = max(now, time)
    if !omitJobs { report.jobs = wordedHealth(at: report.now, visibility) }
    report.hosts = missedHosts(at: report.now).filter { shows(host: $0.name, to: visibility) }
      .sorted { ($1.since, $0.name) < ($0.since, $1.name) }
    report.recipients = unreachableRecipients(visibility)
    report.consumers = consumerStatistics()
      .filter { $0.isLagging(at: report.now) && visibility.shows(name: $0.name) }
      .sorted { ($0.oldestPending ?? .epoch, $0.name) < ($1.oldestPending ?? .epoch, $1.name) }
    report.deadLetters = consumers.resources.all.filter { visibility.shows(name: $0.name) }
      .compactMap(AlertReport.DeadLetters.init).sorted {
        ($0.since, $0.consumer) < ($1.since, $1.consumer)
      }
    report.buckets = logArchive.buckets.filter { !$0.error.isEmpty }.map(report.alert(about:))
    if access.isOn, !self.visibility(for: principal, as: .admin).isLimited {
      report.tokens = expiringTokens(at: report.now)
      report.authors = lockedOutAuthors
    }
    return report
  }

  private func wordedHealth(at now: Instant, _ visibility: Visibility) -> HealthReport {
    var report = health(at: now)
    if visibility.isLimited {
      report.unhealthy.removeAll { !shows(job: $0.name, to: visibility) }
      report.healthy =
        jobs.order.count { isListed($0, in: "", visibility) } - report.unhealthy.count
    }
    var reader = HealthReader(at: now)
    let all = report.unhealthy
    report.unhealthy = []
    for job in all {
      if job.health.state == .failing, let slot = jobs.slot(nameOrID: job.name),
        isReportedByFlow(
          slot, reader.problems(of: slot, in: self), isListed: { isListed($0, in: "", visibility) })
      {
        report.reportedByFlows.append(job)
      } else {
        report.unhealthy.append(job)
      }
    }
    for index in report.unhealthy.indices.prefix(AlertReport.maxDetailed) {
      guard let slot = jobs.slot(nameOrID: report.unhealthy[index].name) else { continue }
      report.unhealthy[index].health = Rendering.health(
        self, of: slot, reader.problems(of: slot, in: self).first, visibility)
    }
    return report
  }

  /// Notifications that are merely waiting for their digest do not cause an alert.
  private func unreachableRecipients(_ visibility: Visibility) -> [AlertReport.UnreachableRecipient]
  {
    var blocked = notificationStatistics.blocked
    if visibility.isLimited, !blocked.isEmpty {
      let visible = notificationState.outboxes.notifications.values.lazy.filter {
        $0.endTime == nil && visibility.shows(job: RecordID(text: $0.jobId) ?? .none)
      }
      let recipients = Set(visible.map(\.recipient))
      blocked.removeAll { !recipients.contains($0.recipient) }
    }
    return blocked.map {
      AlertReport.UnreachableRecipient(name: $0.recipient, since: $0.since, reason: $0.reason)
    }
  }

  private func expiringTokens(at now: Instant) -> [AlertReport.ExpiringToken] {
    // The alert about a reported token does not age, because its end would be announced as a fix.
    let reported = Set(openFindings.filter { $0.check == "tokens" }.map(\.subject))
    func needsAlert(_ token: TokenRecord, isBeingRenewed: Bool) -> Bool {
      token.expiresSoon(at: now, isBeingRenewed: isBeingRenewed)
        || token.end <= now && reported.contains(token.id.text)
    }
    let due = access.tokens.filter { needsAlert($0, isBeingRenewed: false) }
    guard !due.isEmpty else { return [] }
    let connected = Set(sessions.sessions.map(\.principal))
    return due.sorted { ($0.end, $0.id) < ($1.end, $1.id) }.compactMap { token in
      let isRenewable = access.isRenewable(token, at: now)
      let isBeingRenewed = isRenewable && connected.contains(token.principal)
      guard needsAlert(token, isBeingRenewed: isBeingRenewed) else { return nil }
      return AlertReport.ExpiringToken(
        id: token.id.text, principal: token.principal, end: token.end, isRenewable: isRenewable,
        isForWorkers: access.bindings(of: token.principal).contains { $0.grant.role == .worker })
    }
  }
}

extension AlertReport.DeadLetters {
  fileprivate init?(_ state: ConsumerState) {
    let progress = state.progress
    let times =
      state.deadLetters.values.map(\.time)
      + (progress.expiredLetters > 0 ? [progress.lastExpiry] : [])
    guard let first = times.min(), let last = times.max() else { return nil }
    self.init(
      consumer: state.name, count: UInt64(state.deadLetters.count),
      expired: progress.expiredLetters,
      since: first, lastLoss: last)
  }
}

extension TokenRecord {
  private static let day = TimeSpan.hours(24)
  /// The bounds of the warning period. The minimum is long enough to span a weekend.
  private static let warningBounds = (day * 3)...(day * 30)
  /// How long the alert stays after the token has expired. Otherwise it would disappear just when
  /// the token's user is locked out.
  private static let alertAfterExpiry = day * 7

  /// Returns whether the token needs an alert. Sign-ins, and other tokens that last a day or less,
  /// are meant to expire and never do.
  ///
  /// - Parameter isBeingRenewed: whether a worker of the token's principal is connected. Renewal
  ///   happens long before the last quarter of the lifetime, so a token that reaches that quarter
  ///   is not the one that the worker uses.
  func expiresSoon(at now: Instant, isBeingRenewed: Bool) -> Bool {
    guard signIn == nil, end != .distantFuture, lifetime > TokenRecord.day,
      now - end <= TokenRecord.alertAfterExpiry
    else { return false }
    let (bounds, quarter) = (
      TokenRecord.warningBounds, TimeSpan.microseconds(lifetime.microseconds / 4)
    )
    let third = TimeSpan.microseconds(lifetime.microseconds / 3)
    return end - now
      <= min(bounds.upperBound, isBeingRenewed ? quarter : max(third, bounds.lowerBound))
  }
}
