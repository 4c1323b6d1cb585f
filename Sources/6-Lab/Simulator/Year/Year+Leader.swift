import Checkers
import Leader
import Messages
import Queries
import Scheduler
import StateMachine
import Units

/// The work of the leader and the workers in one round.
extension Year {
  /// A new leader knows only what was stored.
  func electLeader() {
    term = term.next()
    leader = (Scheduler(), Watchdog(), ClusterMonitor())
    do {
      var mutations: StateMutations = options.without.contains(.damping) ? .announcesEveryFlap : []
      if options.without.contains(.acknowledgementRule) { mutations.insert(.keepsAcknowledgements) }
      try node.reload(with: mutations)
    } catch {
      violations.append("the state cannot be loaded at \(now): \(error)")
    }
  }

  func lead() {
    runJobs()
    reportCronRuns()
    consume()
    if !options.without.contains(.watchdog) {
      repeat {
        if let command = leader.watchdog.examine(machine, at: now) { propose(command) }
      } while leader.watchdog.isInPass
    }
    let checks = (has(.lowDisk) ? ["disk"] : []) + (has(.expiry) ? ["certificate"] : [])
    let observed = checks.map {
      ClusterFinding(
        check: $0, subject: "n1", isSevere: $0 == "disk", message: $0, nextStep: "fix it")
    }
    if let command = leader.monitor.review(
      observed: observed, isClockWrong: has(.clockAhead), of: machine, at: now)
    {
      propose(command)
    }
    for _ in 0..<3 {
      if machine.needsTick(at: max(now, machine.time)) { apply(.tick, []) }
      while let command = machine.diagnoseJobs() { apply(command) }
      let decision = machine.decideAlerts(cluster: "year") {
        node.answer(.listLogs, $0).flatMap { try? ListLogsResponse(decoding: $0) }
      }
      guard let decision else { break }
      propose(decision)
    }
    if !has(.clockAhead), machine.dueSummary(at: now) != nil,
      let command = machine.sendSummary(node.answer(Query(.weeklySummary, [])) ?? [], at: now)
    {
      propose(command)
    }
    for recipient in machine.dueRecipients(at: now) { deliver(to: recipient) }
    let obstacle = machine.heartbeatObstacle(
      at: now, isDiskLow: has(.lowDisk), isClockWrong: has(.clockAhead))
    if let obstacle, !options.without.contains(.heartbeatRule) {
      log("no heartbeat: \(obstacle)")
      if now > calmSince + .hours(48), faults.isEmpty, !hasOverlappingFaults {
        violations.append("the heartbeat has not resumed at \(now): \(obstacle)")
      }
    } else {
      history.heartbeats.append(now)
    }
  }

  /// Like a replica, drops the commands that need disk space while there is little of it.
  private func propose(_ command: Command) {
    if !(has(.lowDisk) && command.header.kind.has(.grows)) { apply(command) }
  }

  /// Fires schedules and runs their executions until nothing is left to do.
  private func runJobs() {
    for _ in 0..<100 {
      let (before, time) = (machine.index, max(now, machine.time))
      skipRuns()
      for command in leader.scheduler.decide(about: machine, now: time, fires: !has(.lowDisk))
        .commands
      {
        apply(command)
      }
      let pairs = machine.readyWork(for: sessions.map { FreeSession(session: $0.id, credits: 8) })
      if !pairs.isEmpty { apply(.grant, GrantCommand(pairs: pairs).encoded()) }
      let attempts = running
      running = []
      for grant in attempts { advance(grant) }
      if machine.index == before { return }
    }
    violations.append("the leader proposes commands without end at \(now)")
  }

  /// Imitates a bug in the scheduler that leaves no trace: it computes a next time that is too late.
  private func skipRuns() {
    guard let fault = faults.first(where: { $0.kind == .skippedRuns }),
      let schedule = machine.schedule(named: fault.job.scheduleName), schedule.isActive,
      let due = schedule.next, due <= now, now - due < .seconds(1)
    else { return }
    var next = due
    repeat { next = next + .hours(fault.job.period) } while next < fault.end
    let fire = FireCommand(
      schedule: schedule.id, number: schedule.number, zones: machine.zones.hash, due: due,
      through: due, count: 1, next: next)
    apply(.fire, fire.encoded())
  }

  private func advance(_ grant: Grant) {
    guard let host = sessions.first(where: { $0.id == grant.session })?.host,
      let lease = machine.leases(of: grant.session).first(where: { $0.token == grant.token })
    else { return }
    var outcome = Attempt.Outcome.completed
    if lease.cancelling != nil {
      outcome = .cancelled
    } else if let fault = faults.first(where: { $0.job.name == grant.jobName }) {
      let (began, isLate) = (heldSince[grant.execution] ?? now, now > fault.start + .hours(36))
      let isSlow =
        now < began + .hours(fault.kind == .allowedLongRun ? 14 : 5) && !wasSlow(grant.jobName)
      switch fault.kind {
      case .hanging,
        .slowThenHanging where isSlow || isLate, .allowedLongRun where isSlow:
        heldSince[grant.execution] = began
        return running.append(grant)
      case .worsening:
        let text = isLate ? "the array has failed" : "the spare disk is missing"
        let data = LogLines(lines: [LogLine(text: "\(now): \(text)")]).encoded()
        let chunk = LogChunk(
          execution: grant.execution.text, attempt: 1, data: data, uncompressedBytes: 1,
          token: grant.token.rawValue)
        let header = CommandHeader(.appendLogs, principal: "test", session: grant.session)
        apply(Command(header, body: AppendLogsRequest(chunk: chunk).encoded()))
        history.failures.append((now, grant.jobName, text))
        outcome = .failed
      case .failing, .imposedPause, .brokenMail, .brokenChannels: outcome = .failed
      case .flapping where now.seconds / 3_600 / fault.job.period % 2 == 0: outcome = .failed
      default: break
      }
    }
    recordLongRun(grant)
    log("run: \(grant.jobName) on \(host) \(outcome)")
    apply(ClientCommands.report(grant.execution, grant.token, outcome, session: grant.session))
    guard outcome == .completed, let job = jobs.first(where: { $0.name == grant.jobName }) else {
      return
    }
    // A run that a wrong clock has started early counts for its scheduled time, and is not repeated.
    // The parts of a fleet run are due when they are created, so their time is rounded down.
    let due = min(grant.due, machine.time)
    let delay = (due.seconds - Year.start.seconds - job.hour * 3_600) % (job.period * 3_600)
    history.successes.append((max(now, due - .seconds(delay)), job.name, host))
  }

  /// Returns whether the job's previous run was slow. Slow and quick runs alternate.
  private func wasSlow(_ job: String) -> Bool {
    history.longRuns.last { $0.job == job }.map { run in
      history.successes.last { $0.job == job }?.time == run.times.upperBound
    } ?? false
  }

  func recordLongRun(_ grant: Grant) {
    guard let began = heldSince.removeValue(forKey: grant.execution) else { return }
    history.longRuns.append((grant.jobName, began...now))
    // A slow run is late, but not missed. Only one that is allowed also excuses the runs behind it.
    let end = grant.jobName == YearJob.crunch.name ? now : began
    if end == now || now - began < .hours(6) {
      history.stops.append(([grant.jobName], began - .minutes(1)...end, false))
    }
  }

  func connect(_ host: String) {
    var hello = Hello(
      name: host, version: "1", capacity: 16,
      labels: [Label("role", "\(host.prefix(3))")])
    (hello.anyHandler, hello.capabilities) = (true, ClientCommands.capabilities)
    // Only a named host that reports a boot ID stays listed while it is away.
    hello.labels.insert(Label("host", host), at: 0)
    hello.capabilities?.bootId = host
    let answer = request(.openSession, OpenSessionRequest(hello: hello))
    if let id = ClientCommands.session(of: answer) { sessions.append((host, id)) }
  }

  func isReachable(_ recipient: String) -> Bool {
    !has(.brokenChannels) && !(has(.brokenMail) && recipient.contains("@"))
  }

  private func deliver(to recipient: String) {
    if let seal = machine.planMessage(for: recipient, at: now) {
      propose(Command(CommandHeader(.sealNotices), body: seal.encoded()))
    }
    guard let message = machine.outgoingNotifications(for: recipient) else { return }
    var result = SettleNotificationsCommand(message)
    result.error = isReachable(recipient) ? nil : "connection refused"
    propose(Command(CommandHeader(.settleNotices), body: result.encoded()))
    guard result.error == nil else { return }
    guard message.notifications.first?.kind != .summary else {
      if recipient.contains("@") { history.summaries.append(now) }
      return log("summary to \(recipient): \(message.notifications[0].summary)")
    }
    history.messages.append((now, recipient, message.notifications.flatMap(\.items)))
    log(
      "message to \(recipient): \(message.notifications.map(\.traceText).joined(separator: "; "))")
    if let notification = message.notifications.last, notification.kind != .recovered {
      react(to: notification)
    }
  }
}

extension JobNotice {
  /// Distinguishes the incident from earlier ones with the same ID.
  var incidentKey: String { "\(incident?.id ?? "") \(incident?.startTime ?? .epoch)" }

  var absentHost: String? {
    incident.flatMap { $0.id.hasPrefix("hosts/") ? String($0.id.trimmingPrefix("hosts/")) : nil }
  }

  fileprivate var items: [AlertHistory.Item] {
    let route = incident?.id.hasPrefix("notices") == true ? AlertHistory.brokenChannel : nil
    let consumer = incident?.id == "dead-letters/\(Year.consumer)" ? Year.consumer : nil
    return [route ?? consumer ?? job, absentHost].compactMap {
      $0.map { ($0, incidentKey, kind == .recovered) }
    }
  }

  fileprivate var traceText: String {
    [
      reminder ? "reminder" : "", "\(kind)", job, health.map { "\($0.reason)" } ?? "", reason,
      "(\(incident?.id ?? ""))",
    ]
    .filter { !$0.isEmpty }.joined(separator: " ")
  }
}
