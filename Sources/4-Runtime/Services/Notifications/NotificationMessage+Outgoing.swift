internal import Cron
internal import Messages
internal import Notifications
internal import Queries
internal import StateMachine
internal import Units

extension NotificationMessage {
  /// Apart from the time zone data, this reads only what the log has recorded, so a retry produces
  /// the same message.
  init(_ outgoing: OutgoingNotifications, zones: ZoneBundle?) {
    var console = outgoing.seal.consoleURL
    while console.hasSuffix("/") { console.removeLast() }
    // Each notification counted the jobs when it was queued, so only an incident's last one is current.
    let incidents = outgoing.notifications.compactMap(\.incident)
    let jobCounts = Dictionary(incidents.map { ($0.id, $0.jobCount) }) { $1 }
    let contents = outgoing.notifications.map { stored in
      var notification = stored
      notification.incident?.jobCount = jobCounts[stored.incident?.id ?? ""] ?? 0
      let detail = outgoing.seal.details.first {
        $0.execution == notification.execution && $0.attempt == notification.attempt
      }
      let job = outgoing.seal.jobs.first { $0.job == notification.jobId }
      var content = NotificationContent(
        notification, detail, job, isShortened: outgoing.isShortened)
      if let name = job?.zone, !["", "UTC"].contains(name), let zone = try? zones?.zone(named: name)
      {
        content.zone = .init(name: name, offset: zone.segment(at: content.time).offset)
        content.zone?.earlierOffset = stored.changes?.lastSuccessTime.map {
          zone.segment(at: $0).offset
        }
      }
      content.console = console
      if !console.isEmpty { content.link = console + notification.consolePath }
      return content
    }
    // The short form needs its own ID, or a receiver that remembers the rejected message would drop
    // it as a duplicate.
    self.init(id: outgoing.id + (outgoing.isShortened ? "-short" : ""), notifications: contents)
  }

  /// The message that `notification test` sends. It is as long as a real one, so that it runs into
  /// the same size limits at the receiver.
  static func sample(link: String, at time: Instant) -> NotificationMessage {
    var sample = NotificationContent(kind: .test, job: "test", time: time)
    sample.link = link
    sample.error = "This is a test. No job has a problem."
    let lines = (1...LogExcerpt.maxEndLines).map {
      "Line \($0) of a sample log, which is as long as the log in a real notification.\n"
    }
    sample.log = Bytes(lines.joined().utf8)
    return NotificationMessage(
      id: "test-\(RecordID(UInt64.random(in: 1...UInt64.max)).text)", notifications: [sample])
  }
}

extension NotificationContent {
  /// - Parameter isShortened: omits all text that comes from the job, since the receiver may have
  ///   rejected any of it. That includes the error, which is usually the last line of the log.
  fileprivate init(
    _ notification: JobNotice, _ detail: SealNotificationsCommand.Detail?,
    _ job: SealNotificationsCommand.JobDetail?,
    isShortened: Bool
  ) {
    var notification = notification
    notification.error = isShortened ? "" : JobHealth.readable(error: notification.error)
    // The error is shown in its own row, so the health message gives only the reason for a wait as
    // its cause.
    let waitReason = detail?.waitReason ?? ""
    let (name, part, flow) = (notification.job, notification.execution, notification.failedFlow)
    if notification.health?.reason != .stopped { notification.health?.cause = waitReason }
    if flow != nil { notification.health?.execution = part }
    notification.health?.addWording(job: name, flow: flow)
    let others = notification.kind == .cluster ? "(other findings)" : "(other jobs)"
    self.init(
      kind: notification.contentKind,
      job: name.isEmpty && notification.incident == nil ? others : name,
      time: notification.time ?? .epoch)
    (execution, host, isReminder) = (
      notification.execution, notification.host, notification.reminder
    )
    if notification.kind == .failed { step = notification.health?.step ?? "" }
    (reason, incident) = (notification.health?.reason ?? .unspecified, notification.incident)
    // No scheduled run was missed.
    if notification.health?.detail == "EVENT" { reason = .unspecified }
    hasPausedSchedule = reason == .lastRunFailed && notification.health?.subject.isEmpty == false
    if notification.kind == .recovered {
      resolution = ["DELETED": "deleted", "STOPPED": "stopped permanently"][notification.reason]
    }
    if kind == .summary {
      let parts = notification.summary.split(separator: "\n\n").map(String.init)
      (self.job, title) = ("", parts.first ?? "")
      notes = isShortened ? ["The full summary was rejected."] : Array(parts.dropFirst())
      return
    }
    if isShortened { incident?.newOutput = "" }
    isAfterClusterOutage = notification.health?.detail == "MISSED"
    notes = notification.incidentNotes
    if name.isEmpty, let finding = notification.incident {
      if !isShortened {
        (error, nextStep) = (finding.finding, kind == .recovered ? "" : finding.nextStep)
      }
      if isShortened {
        notes.append(
          "The full message was rejected. For the details, run: clusterctl incident list")
      }
      return
    }
    let health = notification.health?.message ?? ""
    if notification.kind == .failed && reason != .pauseImposed || health.isEmpty {
      error = [notification.sentence, waitReason].filter { !$0.isEmpty }.joined(separator: "; ")
      status = health
    } else {
      error = health
    }
    nextStep = notification.health?.nextStep ?? ""
    if reason == .lastRunFailed, !hasPausedSchedule, let instead = detail?.nextStep,
      !instead.isEmpty
    {
      nextStep = instead
    }
    if notification.kind == .recovered, resolution == nil { nextStep = job?.nextStep ?? "" }
    user = job?.user ?? ""
    if notification.count > 1 { notes.append(notification.foldingNote) }
    let logs =
      execution.isEmpty ? "" : " To read the log, run: clusterctl logs \(execution)"
    guard !isShortened else {
      notes.append(
        "The full message was rejected, so the job's log and command are omitted." + logs)
      return
    }
    if let job { (command, handler, description) = (job.command, job.handler, job.description) }
    if job?.isEdited == true {
      notes.append(
        "The job has been edited since this run. This message shows its current settings.")
    }
    if notification.kind == .failed { changes = detail?.changes }
    log = detail?.log ?? []
    logPart =
      switch detail?.logPart ?? .end {
      case .end: .end
      case .soFar: .soFar
      case .beforeLimit: .beforeLimit
      case .output: .output
      }
    if notification.kind == .output, !execution.isEmpty, log.isEmpty {
      notes.append("The output is no longer stored.")
    }
  }
}

extension JobNotice {
  fileprivate var contentKind: NotificationContent.Kind {
    switch kind {
    case .recovered: .recovered
    case .ranTooLong: .ranTooLong
    case .didNotStart: .didNotStart
    case .workerLost: .workerLost
    case .noSuccess: .noSuccess
    case .approvalWanted: .approvalWanted
    case .output: .output
    case .cluster: .cluster
    case .summary: .summary
    default: .failed
    }
  }

  /// The notification of a failed flow names the part that has the log, and its health names the flow.
  fileprivate var failedFlow: String? {
    health.flatMap { ["", execution].contains($0.execution) ? nil : $0.execution }
  }

  fileprivate var consolePath: String {
    // Without a failed step, the flow may belong to another job, which the recipient may not see.
    if let failedFlow, health?.step != "" { return "/executions/\(failedFlow)" }
    if !execution.isEmpty { return "/executions/\(execution)" }
    if !job.isEmpty { return "/jobs/\(job)" }
    return incident == nil && kind != .summary ? "/jobs" : "/incidents"
  }

  /// Sentences that explain why the notification is sent now, and which ones will not follow.
  fileprivate var incidentNotes: [String] {
    var notes: [String] = []
    if reminder, let since = incident?.startTime ?? health?.sinceTime {
      notes.append("The problem began at \(since.sentenceText).")
    }
    guard let incident, kind != .recovered else { return notes }
    if health?.reason == .runningTooLong, let since = health?.sinceTime, let time,
      time - since > .hours(1)
    {
      let duration = (time - since).truncated(to: .minutes(1)).exactText
      notes.append("The run began at \(since.sentenceText), and has lasted for \(duration).")
    }
    if incident.afterSilence { notes.append("A silence has ended, and the problem remains.") }
    if incident.endedAcknowledgement {
      notes.append("The problem is worse than when it was acknowledged, so the reminders resume.")
    }
    if !incident.threatenedJobs.isEmpty {
      let names = incident.threatenedJobs.joined(separator: ", ")
      notes.append("These scheduled jobs also need the host: \(names).")
    }
    if incident.jobCount > 1 { notes.append("This incident affects \(incident.jobCount) jobs.") }
    if incident.flapping {
      notes.append(
        """
        The problem returned soon after a recovery. The next recovery is announced only after a \
        day without the problem.
        """)
    }
    return notes
  }

  fileprivate var foldingNote: String {
    let firstSecond = (firstTime ?? .epoch).sentenceText
    guard kind == .output else {
      return "This message replaces \(count) notifications since \(firstSecond)."
    }
    let runs =
      job.isEmpty ? "\(count) runs" : count == 2 ? "1 earlier run" : "\(count - 1) earlier runs"
    return
      """
      Too many notifications were waiting, so the output of \(runs) since \(firstSecond) is \
      omitted. To find it, run: clusterctl execution list\(job.isEmpty ? "" : " --job \(job)")
      """
  }

  /// The reason why the run failed. Empty for the output of a successful run.
  private var failure: String {
    let reported = error.isEmpty ? "" : ": \(error)"
    switch reason {
    case "TIMEOUT": return "the run hit a time limit\(reported)"
    case "MAY_HAVE_RUN": return "it may have run before the restore, so it was not started"
    case "ATTEMPT_LOST": return "the attempt was interrupted and will not be retried\(reported)"
    case "CLEANUP_FAILED": return "the run failed, and its cleanup did not complete\(reported)"
    case "POISONED": return "too many attempts in a row were interrupted\(reported)"
    default:
      guard exitCode != 0 else { return error }
      // A worker reports one of these if the command wrote nothing to standard error.
      let isBare = ["exit code \(exitCode)", "the handler exited with \(exitCode)"].contains(error)
      return "exit code \(exitCode)\(isBare ? "" : reported)"
    }
  }

  /// The description of a failure, or of a notification without `health`.
  fileprivate var sentence: String {
    if job.isEmpty, kind != .output {
      return "too many notifications were waiting to list each job separately"
    }
    let duration = limit?.exactText ?? ""
    switch (kind, reason) {
    case (.failed, _), (.output, _): return failure
    case (.ranTooLong, "LATE"): return "the run did not finish by its expected time"
    case (.ranTooLong, _): return "the job was still running after \(duration)"
    case (.didNotStart, "EXPIRED"): return "the run expired before it could start"
    case (.didNotStart, "MISSED"):
      return "the cluster missed a scheduled run and will not run it late"
    case (.didNotStart, "QUEUE_FULL"):
      return "a scheduled run was skipped because its queue is full"
    case (.didNotStart, _): return "the run was still waiting after \(duration)"
    case (.approvalWanted, _):
      return "to review and approve it, run: clusterctl execution approvals --job \(job)"
    case (.noSuccess, _):
      let last = lastSuccessTime.map { "since \($0.sentenceText)" } ?? "yet"
      return "no successful run \(last), but one is expected every \(duration)"
    default: return ""
    }
  }
}
