public import Messages
public import StateMachine
public import Units

/// Finds the work in progress that a host's drain waits for.
extension StateMachine {
  /// Whether a worker that has announced its departure has no further steps to wait for.
  public func mayLeave(_ id: RecordID) -> Bool {
    guard let index = sessions.index(of: id), sessions[index].isLeaving else { return false }
    return sessions[index].isDraining || unfinishedRuns(on: sessions[index].hostLabel).isEmpty
  }

  func work(on host: String, _ visibility: Visibility) -> [Host.Work] {
    let slots = ([host] + aliases(of: host).prefix(Self.maxNamesPerHost)).flatMap { name in
      unfinishedRuns(on: name).compactMap { executions.slot(of: $0) } + attempts(needing: name)
    }
    return Set(slots).map { executions[$0] }.filter { visibility.shows(job: jobs[job: $0.job].id) }
      .sorted { $0.id < $1.id }.prefix(100).map { live in
        let start = live.phase == .running ? live.granted : flows[live.id]?.progress.began ?? time
        // A job's usual duration is that of its whole run.
        let began = live.options.flow.flatMap {
          $0.isOwnPart ? flows[$0.parent]?.progress.began : nil
        }
        let usual = jobs[job: live.job].counts.statistics.usualDuration
        return Host.Work(
          execution: live.id.text, job: jobs[job: live.job].name, startTime: start,
          usualEndTime: usual.map { (began ?? start) + $0 },
          obstacle: obstacle(toEnding: live.id) ?? "")
      }
  }

  /// Returns the waiting executions that a drain would hold back, as runs without a schedule. It
  /// examines the oldest 100 executions of each job, and 2,000 in all.
  public func waitingRuns(needing host: String, at now: Instant, for principal: String?)
    -> [ForecastResponse.Item]
  {
    let names = ([host] + aliases(of: host).prefix(8)).map {
      ($0, workers(onHost: $0), Set(unfinishedRuns(on: $0)))
    }
    func needsHost(_ slot: Int32) -> Bool { names.contains { needs(slot, $0, $1, $2) } }
    func needs(_ slot: Int32, _ host: String, _ own: [SessionState], _ finishing: Set<RecordID>)
      -> Bool
    {
      let live = executions[slot]
      guard live.phase == .waiting, !isHostTest(slot), !finishing.contains(enclosingRun(live.id))
      else { return false }
      guard let flow = flows[live.id], flow.source.kind != .children else {
        return depends(HostDemand(kind: Admission.kind(of: slot, in: self), hosts: 1), on: own)
      }
      func isCutOff(_ name: String) -> Bool {
        guard hosts.added[name] != nil, name != host else { return name == host }
        return demands(of: live.version, in: live.queue, .on(host: name)).contains {
          isOnlyRoute(own, for: $0)
        }
      }
      return hasBegunFlow(live.id)
        ? flow.members.contains { $0.kind == .hosts && $0.status == .planned && isCutOff($0.name) }
        : demands(of: live.version, in: live.queue, live.placement).contains {
          depends($0, on: own)
        }
    }
    var slots: [Int32] = []
    let visible = visibility(for: principal)
    for job in jobs.order where slots.count < 2_000 {
      guard let first = executions.first(ofJob: job), visible.shows(job: jobs[job: job].id)
      else { continue }
      slots += sequence(first: first, next: executions.next(after:)).prefix(100)
    }
    return slots.filter(needsHost).map { executions[$0] }.map {
      ForecastResponse.Item(
        job: jobs[job: $0.job].name, dueTime: max($0.notBefore, now),
        usualDuration: jobs[job: $0.job].counts.statistics.usualDuration,
        note: "execution \($0.id.text) is waiting", outlook: .expected)
    }
  }

  private func obstacle(toEnding id: RecordID) -> String? {
    guard let slot = executions.slot(of: id) else { return nil }
    guard executions[slot].phase == .waiting else {
      return isSilent(session: executions[slot].session) ? "its worker is not responding" : nil
    }
    if executions[slot].blocks.contains(.approval) { return "a step is waiting for approval" }
    let reason = flows[id] == nil ? Admission.waitReason(of: slot, in: self) : nil
    if reason?.stopsFlows == true && reason != .notBefore
      || flows[id]?.progress.pausedBy ?? .none != .none
    {
      return "a step is held back by a pause, a freeze, a window or a disabled job"
    }
    if isHostAway(of: id) { return "a step has no worker" }
    return flows[id]?.members.compactMap { obstacle(toEnding: $0.execution) }.first
  }

  /// Returns the hosts that need attention: those that are away, unless they left during a maintenance
  /// that has yet to reach its end time, and those whose maintenance seems to be forgotten.
  func missedHosts(at now: Instant) -> [AlertReport.AbsentHost] {
    let absent = absentHosts.filter { host in
      hosts.maintenance[host.name].map { $0.until ?? now <= now || host.since < $0.start } ?? true
    }
    let names = Set(absent.map(\.name))
    let forgotten = hosts.maintenance.all.filter {
      $0.until == nil && !$0.isPermanent && now - $0.start >= JobStop.usualLimit
        && !names.contains($0.host)
    }
    return absent + forgotten.map { .init(name: $0.host, since: $0.start, isDrained: true) }
  }
}
