public import Messages
public import Units

/// Finds the work in progress that a host's drain waits for.
extension StateMachine {
  /// The running executions that may be on another host than their worker. O(leases), so a list of
  /// hosts computes them once.
  var remoteAttempts: [Int32] {
    sessions.sessions.flatMap(\.leases).compactMap(executions.slot(of:)).filter {
      remoteHost(of: $0) != nil
    }
  }

  /// Returns the running executions that would be disturbed if the host stopped.
  func attempts(needing host: String, remote: [Int32]? = nil) -> [Int32] {
    let remote = remote ?? remoteAttempts
    let own = sessions(onHost: host).flatMap { sessions[$0].leases }.compactMap(
      executions.slot(of:))
    let connected = remote.filter { slot in
      guard let launch = executions[slot].launch, executions[slot].addedHost.isEmpty,
        let address = SSHAddress(launcher: launch.launcher, launch.options)
      else { return false }
      return leads(address, to: host) && !own.contains(slot)
    }
    return own + connected + attempts(onAddedHost: host, remote: remote)
  }

  /// Returns the runs that have begun on the host and have a step left that can run there. O(steps).
  func unfinishedRuns(on host: String, includingHeld: Bool = false) -> [RecordID] {
    guard includingHeld || hosts.maintenance.availability(of: host) != .closed else { return [] }
    let own = workers(onHost: host)
    var begun = hosts.maintenance[host]?.runs ?? []
    begun += attempts(needing: host).map { executions[$0].id }
    for (id, flow) in flows.all where flow.source.kind == .steps && hasBegunFlow(id) {
      let policy = parentExecution(of: id).map { jobs[version: $0.version].definition.policy }
      let hasLauncher = policy?.usesLauncher == true || policy?.hasStepLaunchers == true
      let hasBegun = flow.members.contains { step in
        guard !step.isKept, step.execution != .none else { return false }
        let known = [step.ranOn, flow.source.options.targetHost]
        if known.contains(where: { $0.utf8.elementsEqual(host.utf8) }) { return true }
        if hasLauncher, step.isOver || holder(of: step.execution) != nil,
          demands(of: step, in: id).contains(where: { connects($0.kind, to: host) })
        {
          return true
        }
        // A step that runs another job does not record its host, and no step records its route.
        return step.isOver && (step.ranOn.isEmpty || hosts.added[step.ranOn] != nil)
          && demands(of: step, in: id).contains {
            step.ranOn.isEmpty ? depends($0, on: own) : isOnlyRoute(own, for: $0)
          }
      }
      if hasBegun { begun.append(id) }
    }
    return Set(begun.map(enclosingRun)).sorted().filter { id in
      guard let flow = flows[id], flow.source.options.runHasSite, flow.source.kind == .steps else {
        return false
      }
      return flow.members.contains { step in
        !step.isOver && demands(of: step, in: id).contains { losesHost($0, without: own) }
      }
    }
  }

  /// Whether a worker that has announced its departure has no further steps to wait for.
  public func mayLeave(_ id: RecordID) -> Bool {
    guard let index = sessions.index(of: id), sessions[index].isLeaving else { return false }
    return sessions[index].isDraining || unfinishedRuns(on: sessions[index].hostLabel).isEmpty
  }

  /// Returns the outermost flow of which an execution is a step. In a fleet run, that is the flow of
  /// one host, so a drain does not wait for the other hosts.
  private func enclosingRun(_ id: RecordID) -> RecordID {
    guard let parent = executions.slot(of: id).flatMap({ executions[$0].options.flow?.parent }),
      let kind = flows[parent]?.source.kind, kind == .steps || kind == .items
    else { return id }
    return enclosingRun(parent)
  }

  func demands(of step: FlowMember, in id: RecordID) -> [HostDemand] {
    parentExecution(of: id).map {
      demands(of: $0.version, in: $0.queue, $0.placement, onlyStep: step.name)
    } ?? []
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
}
