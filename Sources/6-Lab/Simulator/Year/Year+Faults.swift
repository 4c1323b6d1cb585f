import Checkers
import Messages
import Queries
import StateMachine
import Units

/// The faults, and what the operators do.
extension Year {
  struct ActiveFault {
    var kind: YearOptions.Fault
    var job: YearJob
    var start: Instant
    var end: Instant
    var freeze = ""

    var host: String { kind == .absentFleetHost ? "web2" : "db" }

    /// The IDs of the incidents that the fault can share with an earlier one.
    var incidents: [String] {
      switch kind {
      case .absentHost, .absentFleetHost: ["hosts/\(host)"]
      case .lowDisk: ["disk/n1"]
      case .deadLetters: ["dead-letters/\(Year.consumer)"]
      case .expiry: ["certificate/n1"]
      case .outage, .clockAhead, .skippedRuns: ["outage/cluster"]
      case .brokenMail, .brokenChannels: ["job/\(job.name)", "notices", "notices/pager"]
      default: ["job/\(job.name)"]
      }
    }
  }

  func has(_ kind: YearOptions.Fault) -> Bool { faults.contains { $0.kind == kind } }

  /// Nobody works with a cluster that is down or has the wrong time.
  private var isUnusable: Bool { has(.outage) || has(.clockAhead) }

  func changeFaults() {
    for fault in faults where fault.end <= now {
      guard !isUnusable || fault.kind == .outage || fault.kind == .clockAhead else { continue }
      log("\(fault.kind) ends")
      faults.removeAll { $0.kind == fault.kind }
      calmSince = now
      recordStop(fault)
      repair(fault)
    }
    guard !isUnusable else { return }
    if random.happens(3) {
      log("new leader")
      electLeader()
    }
    guard now >= nextFault else { return }
    if deck.isEmpty { deck = kinds }
    let kind = deck.remove(at: Int(random.below(UInt64(deck.count))))
    let own: [YearOptions.Fault: YearJob] = [
      .imposedPause: .ledger, .forgottenQueue: .purge, .flapping: .sync, .worsening: .sync,
      .slowThenHanging: .sync, .allowedLongRun: .crunch, .stoppedCron: .watched,
      .failingUnderCron: .watched,
    ]
    // A live fleet run wakes the leader every few seconds, which is too slow to simulate for days.
    let others = jobs.filter {
      ![YearJob.ledger, .crunch, .watched].map(\.name).contains($0.name)
        && (kind != .hanging || $0.hosts.count == 1)
    }
    let job = own[kind] ?? random.pick(others) ?? .sync
    let isHostDown = has(.absentHost) || has(.maintenance)
    guard !faults.contains(where: { $0.kind == kind || $0.job.name == job.name }),
      !isHostDown || kind != .absentHost && kind != .maintenance
    else { return }
    let isLong = kind.isForgotten || YearOptions.Fault.harmless.contains(kind)
    // The first fault lasts long enough to matter, even in a short run.
    let isBrief = calmSince > Year.start && random.happens(300)
    let duration = hours(isBrief || kind == .maintenance ? 2...48 : isLong ? 200...260 : 72...96)
    var fault = ActiveFault(kind: kind, job: job, start: now, end: now + duration)
    nextFault = hasOverlappingFaults ? now + hours(1...120) : fault.end + hours(120...144)
    log("\(kind) begins (job \(job.name), until \(fault.end))")
    inject(&fault)
    faults.append(fault)
    faultStarts += fault.incidents.map { (now, $0) }
  }

  /// Draws a duration that is not a whole number of minutes, and so does not end at a scheduled time.
  private func hours(_ range: ClosedRange<UInt64>) -> TimeSpan {
    .minutes(Int64(random.draw(range.lowerBound * 60...range.upperBound * 60))) + .seconds(7)
  }

  private func inject(_ fault: inout ActiveFault) {
    let until = fault.kind == .timedPause || fault.kind == .timedFreeze ? fault.end : nil
    switch fault.kind {
    case .newLeader: electLeader()
    case .timedPause, .permanentPause, .forgottenPause:
      var pause = PauseScheduleRequest(schedule: fault.job.scheduleName, untilTime: until)
      pause.permanent = fault.kind == .permanentPause
      request(.pauseSchedule, pause)
    case .timedFreeze, .forgottenFreeze:
      let answer = request(.freeze, FreezeRequest(scope: .everything, untilTime: until))
      fault.freeze = (try? FreezeRecord(decoding: answer))?.id ?? ""
    case .forgottenDisable: request(.disableJob, DisableJobRequest(job: fault.job.name))
    case .forgottenQueue: request(.pauseQueue, PauseQueueRequest(queue: fault.job.queue))
    case .absentHost, .absentFleetHost, .maintenance:
      if fault.kind == .maintenance {
        request(.drainHost, DrainHostRequest(host: fault.host, untilTime: fault.end + .hours(1)))
      }
      guard let index = sessions.firstIndex(where: { $0.host == fault.host }) else { return }
      let loss = SessionLostCommand(
        session: sessions.remove(at: index).id, term: term, overdue: .zero)
      apply(.sessionLost, loss.encoded())
    case .clockAhead: apply(Command(CommandHeader(.tick)), at: now + .hours(30 * 24))
    default: break
    }
  }

  private func repair(_ fault: ActiveFault) {
    switch fault.kind {
    case .outage: electLeader()
    case .deadLetters:
      request(.deleteConsumer, DeleteConsumerRequest(consumer: Year.consumer))
      createConsumer()
    case .permanentPause, .forgottenPause, .imposedPause:
      request(.resumeSchedule, ResumeScheduleRequest(schedule: fault.job.scheduleName))
    case .forgottenFreeze: request(.unfreeze, UnfreezeRequest(freeze: fault.freeze))
    case .forgottenDisable: request(.enableJob, EnableJobRequest(job: fault.job.name))
    case .forgottenQueue: request(.resumeQueue, ResumeQueueRequest(queue: fault.job.queue))
    case .absentHost, .absentFleetHost: connect(fault.host)
    case .maintenance:
      connect(fault.host)
      if machine.time < fault.end + .hours(1) {
        request(.resumeHost, ResumeHostRequest(host: fault.host))
      }
    case .hanging, .slowThenHanging:
      history.cancellations.append(now)
      for grant in running
      where grant.jobName == fault.job.name && machine.holder(of: grant.execution) == grant.session
      {
        request(.cancelExecution, CancelExecutionRequest(execution: grant.execution.text))
      }
    case .clockAhead:
      let query = Query(.earlyRuns, ConfirmTimeCommand(rewindingTo: now).encoded())
      apply(.confirmTime, node.answer(query) ?? [])
    default: break
    }
  }

  func recordStop(_ fault: ActiveFault) {
    let isPlanned =
      ![.newLeader, .allowedLongRun].contains(fault.kind)
      && YearOptions.Fault.harmless.contains(fault.kind)
    guard isPlanned || fault.kind.isForgotten else { return }
    var stopped = fault.freeze.isEmpty ? [fault.job] : jobs
    if fault.kind == .maintenance { stopped = jobs.filter { $0.hosts.contains(fault.host) } }
    // A stop precedes the round, so it also affects a run that has just become due.
    history.stops.append((stopped.map(\.name), fault.start - .seconds(1)...now, !isPlanned))
    if fault.kind == .permanentPause {
      history.retirements.append((fault.job.name, fault.start...now))
    }
  }

  /// An operator sometimes acknowledges or silences an alert, and then forgets about it.
  func react(to notification: JobNotice) {
    // The faults that get worse are always acknowledged while they are still mild.
    let isMild = faults.contains {
      [.worsening, .slowThenHanging, .deadLetters].contains($0.kind) && now < $0.start + .hours(30)
    }
    guard !isUnusable, isMild || calmSince > Year.start && random.happens(100) else { return }
    let subject = notification.absentHost ?? notification.job
    if subject.isEmpty || isMild || random.happens(500) {
      let answer = node.answer(.listIncidents, ListIncidentsRequest()) ?? []
      let open = (try? ListIncidentsResponse(decoding: answer))?.incidents ?? []
      guard let id = notification.incident?.id, open.contains(where: { $0.id == id }) else {
        return
      }
      log("an operator acknowledges \(id)")
      request(.acknowledgeIncident, AcknowledgeIncidentRequest(incident: id))
      history.acknowledgements.merge([notification.incidentKey: now], uniquingKeysWith: min)
      history.acknowledgedSubjects.append((now, String(id.drop { $0 != "/" }.dropFirst())))
    } else {
      let end = now + hours(1...48)
      var silence = Silence(host: notification.absentHost ?? "", untilTime: end)
      if notification.absentHost == nil { silence.job = subject }
      log("an operator silences \(subject) until \(end)")
      request(.createSilence, CreateSilenceRequest(silence: silence))
      history.silences.append((subject, now...end))
    }
  }
}
