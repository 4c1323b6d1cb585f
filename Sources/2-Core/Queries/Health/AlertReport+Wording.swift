public import Messages
import StateMachine
import Units

/// Converts the alerts to their API form, each with a description of the problem and the next step.
extension AlertReport {
  public func count(of kind: Alert.Kind) -> Int {
    switch kind {
    case .unhealthyJob: jobs.unhealthy.count
    case .absentHost: hosts.count
    case .unreachableRecipient: recipients.count
    case .laggingConsumer: consumers.count
    case .deadLetters: deadLetters.count
    case .expiringToken: tokens.count
    case .lockedOutAuthor: authors.count
    case .failingLogBucket: buckets.count
    case .noProgress, .impairedNode, .unspecified, .unrecognized: 0
    }
  }

  /// Returns the first few alerts of one kind.
  public func alerts(of kind: Alert.Kind) -> [Alert] {
    let limit = AlertReport.maxDetailed
    return switch kind {
    case .unhealthyJob: jobs.unhealthy.prefix(limit).map(alert(about:))
    case .absentHost: hosts.prefix(limit).map(alert(about:))
    case .unreachableRecipient: recipients.prefix(limit).map(alert(about:))
    case .laggingConsumer: consumers.prefix(limit).map(alert(about:))
    case .deadLetters: deadLetters.prefix(limit).map(alert(about:))
    case .expiringToken: tokens.prefix(limit).map(alert(about:))
    case .lockedOutAuthor: authors.prefix(limit).map(alert(about:))
    case .failingLogBucket: Array(buckets.prefix(limit))
    case .noProgress, .impairedNode, .unspecified, .unrecognized: []
    }
  }

  public func fill(_ status: inout ClusterStatus, omitJobs: Bool) {
    let others: [Alert.Kind] = [
      .absentHost, .unreachableRecipient, .laggingConsumer, .expiringToken,
    ]
    var kinds = omitJobs ? others : [.unhealthyJob] + others
    if !deadLetters.isEmpty { kinds.append(.deadLetters) }
    if !authors.isEmpty { kinds.append(.lockedOutAuthor) }
    if !buckets.isEmpty { kinds.append(.failingLogBucket) }
    let states: [JobHealth.State] = omitJobs ? [] : [.failing, .overdue, .stuck, .stale]
    let counts =
      kinds.map { ($0.protoName, count(of: $0)) } + states.map { ($0.protoName, jobs.count($0)) }
    status.alerts = kinds.flatMap(alerts(of:))
    status.alertCounts = counts.map { Count(name: $0 ?? "", count: UInt64($1)) }
  }

  private func alert(about job: HealthReport.UnhealthyJob) -> Alert {
    Alert(
      kind: .unhealthyJob, subject: job.name, message: job.health.message,
      nextStep: job.health.nextStep, time: job.health.sinceTime, health: job.health)
  }

  package func alert(about host: AbsentHost) -> Alert {
    guard !host.isDrained else {
      return Alert(
        kind: .absentHost, subject: host.name,
        message: "The host has been in maintenance for \(AlertReport.text(now - host.since)).",
        nextStep: "Run 'clusterctl host resume \(AlertReport.argument(host.name))', "
          + "or drain the host again with --for or --permanent.", time: host.since)
    }
    let remedy =
      host.isAdded
      ? "See why the connection fails with 'clusterctl host get \(host.name)'"
      : "Start the host or its worker"
    return Alert(
      kind: .absentHost, subject: host.name,
      message: "The host has been away for \(AlertReport.text(now - host.since)).",
      nextStep: """
        \(remedy). If the host is permanently gone, remove it with \
        'clusterctl host forget \(AlertReport.argument(host.name))'.
        """, time: host.since)
  }

  package func alert(about recipient: UnreachableRecipient) -> Alert {
    let reason = recipient.reason.withoutNUL
    return Alert(
      kind: .unreachableRecipient, subject: recipient.name,
      message:
        "Notifications are not being delivered: \(reason)\(reason.hasSuffix(".") ? "" : ".")",
      nextStep:
        """
        Fix the mail server or the channel, and run 'clusterctl notification retry'. \
        If the recipient is wrong, discard its notifications with 'clusterctl notification discard \
        \(AlertReport.argument(recipient.name))'.
        """,
      time: recipient.since)
  }

  package func alert(about consumer: ConsumerStatistics) -> Alert {
    let age = AlertReport.text(now - (consumer.oldestPending ?? now))
    let behind = consumer.lag == 1 ? "1 event" : "\(consumer.lag) events"
    let check =
      consumer.job.isEmpty
      ? "Check the program that reads from the consumer"
      : consumer.isJobDeleted
        ? "Replace its deleted job with 'clusterctl consumer update \(consumer.name) --job JOB'"
        : "Check the consumer's job '\(consumer.job)'"
    return Alert(
      kind: .laggingConsumer, subject: consumer.name,
      message:
        "The consumer is \(behind) behind, and its oldest event has been waiting for \(age).",
      nextStep: """
        \(check), or skip the events with 'clusterctl consumer seek \(consumer.name) --to-end'. \
        If this delay is normal, raise the consumer's --lagging-after.
        """,
      time: consumer.oldestPending)
  }

  package func alert(about letters: DeadLetters) -> Alert {
    func text(_ count: UInt64) -> String { count == 1 ? "1 dead letter" : "\(count) dead letters" }
    let name = letters.consumer
    let discard = "'clusterctl consumer dead-letters discard \(name) --all'"
    let sentences = [
      (letters.count, "The consumer has failed to process events, and has \(text(letters.count))."),
      (letters.expired, "Retention has deleted \(text(letters.expired)) that nobody had requeued."),
    ]
    let nextStep =
      letters.count == 0
      ? "Do the work of those events in another way, and end this alert with \(discard)."
      : """
      See the errors with 'clusterctl consumer dead-letters list \(name)', and fix the cause. Then run \
      'clusterctl consumer dead-letters requeue \(name) --all', or give up on the events with \(discard).
      """
    return Alert(
      kind: .deadLetters, subject: letters.consumer,
      message: sentences.filter { $0.0 > 0 }.map(\.1).joined(separator: " "), nextStep: nextStep,
      time: letters.since)
  }

  package func alert(about token: ExpiringToken) -> Alert {
    let when =
      token.end > now
      ? "expires in \(AlertReport.text(token.end - now))"
      : "expired \(AlertReport.text(now - token.end)) ago"
    let effect =
      token.end > now
      ? " Workers that use it will then be locked out, and their jobs will stop running."
      : " Workers that use it are locked out, so their jobs have stopped running."
    let replace =
      token.isRenewable ? "Start the token's worker, which will renew it, or replace" : "Replace"
    return Alert(
      kind: .expiringToken, subject: token.principal,
      message: "The token \(token.id) \(when)." + (token.isForWorkers ? effect : ""),
      nextStep:
        """
        \(replace) the token with 'clusterctl access rotate \(token.id)'. If it is no longer \
        used, revoke it with 'clusterctl access revoke --id \(token.id)'.
        """, time: token.end)
  }

  package func alert(about author: LockedOutAuthor) -> Alert {
    let more = author.schedules.count > 5 ? " and \(author.schedules.count - 5) more" : ""
    let names = author.schedules.prefix(5).joined(separator: ", ") + more
    return Alert(
      kind: .lockedOutAuthor, subject: author.name,
      message: "This principal is locked out, but its schedules still run: \(names).",
      nextStep: """
        Review each schedule. Delete it, or take it over by editing it, for example with \
        'clusterctl schedule update \(author.schedules[0]) --description TEXT'.
        """, time: author.since)
  }

  func alert(about bucket: LogArchive.Bucket) -> Alert {
    Alert(
      kind: .failingLogBucket, subject: bucket.location.url,
      message: "The log bucket is failing: \(bucket.error). Uploads and deletions are waiting.",
      nextStep: "Check the bucket, its region, and the secret '\(bucket.location.secret)'.")
  }

  /// Returns the name for use in a suggested command, or a placeholder if a shell would interpret
  /// it. Workers choose their own host names, and users copy these commands.
  static func argument(_ name: String) -> String {
    let isPlain = name.allSatisfy {
      $0.isASCII && ($0.isLetter || $0.isNumber || "._-@+".contains($0))
    }
    return isPlain && !name.hasPrefix("-") ? name : "NAME"
  }

  /// Rounds a duration down to at most two units: `42s`, `3h20m`, `1d23h`.
  private static func text(_ duration: TimeSpan) -> String {
    let unit: TimeSpan =
      duration < .minutes(1) ? .seconds(1) : duration < .hours(24) ? .minutes(1) : .hours(1)
    return max(.zero, duration.truncated(to: unit)).exactText
  }
}
