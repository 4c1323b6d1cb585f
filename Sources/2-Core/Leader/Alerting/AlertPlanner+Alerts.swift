import Definitions
import Messages
import Queries
import StateMachine
import Units

extension JobNotice {
  /// Whether a run has failed for a reason that the job does not share with others.
  var isOwnFailure: Bool {
    kind == .failed && health?.reason == .lastRunFailed && incidentID.kind == .job
  }

  /// The parts of the problem that decide how it is announced. Nil for a finding.
  fileprivate var problem: JobProblem? {
    health.map {
      JobProblem(
        reason: $0.reason, since: $0.sinceTime ?? .epoch, count: $0.count, detail: $0.detail,
        host: $0.host, subject: $0.subject)
    }
  }
}

extension JobHealth.Reason {
  /// Whether only the watchdog reports this problem.
  var isVerdict: Bool { self == .successMissing || self == .noRecentSuccess || self == .stopped }
}

/// Finds the recipients and the cause of each problem.
extension AlertPlanner {
  private var operators: [String] { machine.notificationState.operators }

  func subscribers(_ wants: ([NotifyPolicy.Kind]) -> Bool) -> [String] {
    let module =
      machine.jobs.slot(of: id).map {
        machine.jobs[version: machine.jobs[job: $0].current].definition.module
      }
      ?? source.notifications(.removed).first?.module ?? ""
    return machine.notificationState.recipients(of: policy, module: module, wants: wants)
  }

  /// The operators may have been sent an alert in place of others, and then also get its recovery.
  var currentAudience: AlertAudience {
    if let finding = source.finding {
      let all = machine.notificationState.recipients(of: finding)
      return AlertAudience(all: all, ofRecovery: all)
    }
    let own = subscribers { _ in true }
    return AlertAudience(
      all: Set(own + operators).sorted(),
      ofRecovery: subscribers { $0.includes(.recovered) } + operators.filter { !own.contains($0) },
      ofRecoveryOnly: subscribers { $0.alerts == [.recovered] }, sendsReminders: !policy.once,
      remindEvery: policy.remindEvery)
  }

  /// Omits the problems that a more urgent one stands for.
  func alerts(for notifications: [JobNotice]) -> [IncidentAlert] {
    let problems = notifications.compactMap(\.problem)
    var alerts: [IncidentAlert] = []
    for notification in notifications {
      var alert = IncidentAlert(
        notification: notification, incident: notification.incidentID, recipients: [])
      alert.isNew = source.notifications(.begun).contains { $0.kind == notification.kind }
      if let problem = notification.problem {
        describe(problem, among: problems, in: &alert)
      } else if let finding = source.finding {
        // An alert about a broken channel skips that channel, where it would arrive after the repair.
        alert.recipients = audience.all.filter {
          finding.check != "notices" || machine.notificationState.route(to: $0) != finding.subject
            || !machine.isRetrying($0) && finding.goneSince == nil
        }
        alert.cause = finding.isSevere ? AlertCause("severe") : nil
        alert.isSilenced = machine.silenceEnd(host: finding.host) != nil
      }
      let isCovered = alerts.contains {
        $0.notification.kind == notification.kind && $0.incident == alert.incident
          && ($0.topic == alert.topic || notification.problem?.isSymptom == true)
      }
      if !isCovered { alerts.append(alert) }
    }
    return alerts
  }

  private func describe(
    _ problem: JobProblem, among all: [JobProblem], in alert: inout IncidentAlert
  ) {
    alert.recipients = recipients(of: problem)
    let verdict = machine.notificationState.watchdog[id].verdict
    // A run that expires settles its scheduled time, although its work is missing too.
    alert.hasVerdict =
      problem.reason.isVerdict || problem.detail == "EXPIRED"
      || verdict.owed?.status ?? .pending != .pending
    let host = alert.incident.host ?? problem.host
    alert.isSilenced = machine.silenceEnd(job: id, host: host) != nil
    guard alert.incident.kind == .job else { return }

    // A maintenance explains that runs wait or are cut off, but not that a command fails.
    if problem.kind == .failed, problem.detail != "ATTEMPT_LOST",
      machine.silenceEnd(job: id) == nil,
      machine.notificationState.silences.find(host: host) == nil
    {
      alert.isSilenced = false
    }
    alert.canLeaveSilence = problem.kind == .failed && machine.silenceEnd(job: id) == nil
    if policy.remindEvery == nil, let job = machine.jobs.slot(of: id) {
      alert.isRepeated = machine.needsReminders(problem, of: job, policy)
    }
    // A hung run delays the following runs, then runs too long, and finally times out.
    let delay = AlertCause("delay")
    if problem.isSymptom || problem.reason == .noWorker {
      // One wait shows as several problems over time, so they share a topic.
      let symptom = problem.kind == .didNotStart ? delay : AlertCause("no success")
      alert.cause = hasWorker(among: all) ? symptom : AlertCause("no worker")
      alert.isExplained = problem.isSymptom && all.contains { $0.explains(problem) }
    } else {
      alert.topic = UInt64(problem.reason.rawValue)
      let failure = AlertCause(
        "\(alert.topic) \(problem.detail)",
        error: FailureOutput.comparable(alert.notification.error),
        exitCode: alert.notification.exitCode)
      alert.cause =
        problem.reason == .runningTooLong || problem.detail == "TIMEOUT" ? delay : failure
    }
  }

  /// Skipped runs can be due before the missing worker that causes them is.
  private func hasWorker(among due: [JobProblem]) -> Bool {
    var reader = HealthReader(at: time)
    let begun = machine.jobs.slot(of: id).map { reader.problems(of: $0, in: machine) } ?? []
    return !(due + begun).contains { $0.reason == .noWorker }
  }

  private func recipients(of problem: JobProblem) -> [String] {
    // A cleanup step that cannot start leaves things as broken as one that has failed.
    let own = subscribers {
      $0.includes(problem.kind) || problem.detail == JobProblem.cleanup && $0.includes(.failed)
    }
    // Nobody has checked that mail to an account's name arrives, and a relay accepts it either way.
    let state = machine.notificationState
    guard !own.isEmpty, own.allSatisfy({ state.isMail($0) && !$0.utf8.contains(UInt8(ascii: "@")) })
    else { return own + machine.substitutes(for: own, ofJob: id) }
    let addresses = own.map(state.settings.address(of:))
    return own + operators.filter { !addresses.contains($0) || state.settings.mailDomain.isEmpty }
  }
}

/// A current problem of a job or of the cluster.
struct IncidentAlert {
  var notification: JobNotice
  var incident: IncidentID
  var topic: UInt64 = 0
  var recipients: [String]
  /// Nil if the incident's ID says all that is known about the cause.
  var cause: AlertCause?
  /// Whether the problem follows from another one, so that it is not urgent even if it is new.
  var isExplained = false
  /// Whether the problem has just begun, or begun again.
  var isNew = false
  /// Whether the problem is announced like a new cause, even if its cause is known.
  var isUrgent = false
  /// Whether the watchdog has found that work is missing.
  var hasVerdict = false
  var isRepeated = true
  var isSilenced = false
  /// Whether the next run can escape the silence by failing on another host.
  var canLeaveSilence = false
}

/// The recipients and reminder settings of a job or a finding.
struct AlertAudience {
  var all: [String]
  var ofRecovery: [String]
  /// The recipients who are subscribed to nothing but recoveries.
  var ofRecoveryOnly: [String] = []
  var sendsReminders = true
  var remindEvery: TimeSpan?
}
