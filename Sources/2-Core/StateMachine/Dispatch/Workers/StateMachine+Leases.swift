import Definitions
package import Messages
public import Units

extension StateMachine {
  /// Returns the execution's slot if it is running under the lease `token`, and nil otherwise.
  package func lease(_ execution: RecordID, _ token: RecordID, _ session: RecordID) -> Int32? {
    guard let slot = executions.slot(of: execution), executions[slot].phase == .running,
      executions[slot].token == token || mutations.contains(.takesOldTokens),
      sessions.rebooting.isEmpty || !executions[slot].awaitsReboot,
      session == .none || session == executions[slot].session
        || mutations.contains(.takesOldTokens)
    else { return nil }
    return slot
  }

  /// Grants the pairs that are still possible and ignores the others.
  mutating func grant(_ command: GrantCommand, _ output: inout ApplyOutput) -> CommandOutcome {
    for pair in command.pairs {
      guard entry.room > StateMachine.margin else { break }
      guard let (slot, sessionIndex) = find(pair) else { continue }
      if restore.doubt != nil, failIfInDoubt(slot, &output) { continue }
      if !hosts.added.all.isEmpty, postponeReboot(slot, at: sessionIndex, &output) { continue }
      grant(slot, sessionIndex, &output)
    }
    return .success([])
  }

  /// Returns the slot of the pair's execution and the index of its session, or nil if the grant is
  /// no longer possible.
  private func find(_ pair: GrantCommand.Pair) -> (slot: Int32, sessionIndex: Int)? {
    guard let slot = executions.slot(of: pair.execution),
      let sessionIndex = sessions.index(of: pair.session),
      !isOutOfTime(slot, at: time), Admission.allows(slot, at: sessionIndex, in: self)
    else { return nil }
    return (slot, sessionIndex)
  }

  private mutating func grant(_ slot: Int32, _ index: Int, _ output: inout ApplyOutput) {
    let before = executions[slot]
    let version = jobs.startingVersion(of: before.version, before.placement)
    let token = entry.nextID()
    let timeout =
      before.options.isEmpty
      ? jobs[version: version].definition.timeout : attemptTimeout(of: slot, version: version)
    if !mutations.contains(.reusesAttempts) || executions[slot].attempt == 0 {
      executions[slot].attempt &+= 1
    }
    if !hosts.added.all.isEmpty { chooseHost(of: slot, at: index) }
    executions[slot].start(token, sessions[index].id, at: time, for: timeout)
    if !before.options.isEmpty { chargeShare(of: before) }
    removeWaiting(before)
    if version != before.version {
      executions[slot].version = version
      jobs[version: version].live += 1
      releaseVersion(before.version, &output)
    }
    sessions[index].leases.append(before.id)
    if before.isSuspect { sessions.suspects.add(executions[slot]) }
    queues[before.queue].waiting -= 1
    queues[before.queue].running += 1
    counts.waiting -= 1
    counts.running += 1
    let isApart = before.hasOwnGroup
    jobs[job: before.job].recordStart(at: time, position: entry.position, keepsTurn: isApart)
    if isApart { jobs.endTurn(of: before) }
    if hasGates(slot) { passGates(slot, &output) }
    touch(before.job)
    setEndTimer(slot)
    if jobs[version: version].describesProcess {
      recordLaunch(slot, on: index)
      expectReboot(slot, at: index)
    }
    if !mutations.contains(.hidesGrants) { putLive(slot, &output) }
    if output.wantsGrants || before.schedule != .none {
      output.leaderEffects.append(.granted(makeGrant(slot)))
    } else {
      output.omittedGrants += 1
    }
    if let parent = before.options.flow?.parent {
      noteHostByRules(of: slot, session: index, &output)
      noteChange(below: parent, &output)
    }
    output.leaderEffects.append(.changed(execution: before.id))
  }

  /// Builds the grant for the execution that is running in `slot`.
  package func makeGrant(_ slot: Int32) -> Grant {
    let execution = executions[slot]
    // Read the fields one by one, because a local variable would copy the whole definition.
    let version = execution.version
    var grant = Grant(
      execution: execution.id, token: execution.token, session: execution.session,
      job: jobs[job: execution.job].id, jobName: jobs[job: execution.job].name,
      jobVersion: jobs[version: version].number, module: jobs[version: version].definition.module,
      handler: jobs[version: version].definition.handler,
      bundle: jobs[version: version].definition.bundle, attempt: Int(execution.attempt),
      attempts: Int(jobs[version: version].definition.attempts), granted: execution.granted,
      timeout: execution.deadline - execution.granted, due: execution.due, schedule: "",
      created: execution.created, requeuedFrom: execution.requeuedFrom, trace: "",
      limits: jobs[version: version].definition.limits, killGrace: settings.killGracePeriod,
      config: jobs[version: version].definition.config)
    addDetails(of: slot, version: version, to: &grant)
    return grant
  }

  private static let defaultLogLimit = MachineSettings().logLimit

  @inline(never)
  private func addDetails(of slot: Int32, version: Int32, to grant: inout Grant) {
    if executions[slot].schedule != .none, executions[slot].role.isRegular,
      let index = schedules.index(of: executions[slot].schedule)
    {
      grant.schedule = schedules[index].name
    }
    if let scheduled = executions[slot].carriedTime { grant.scheduled = Boxed(scheduled) }
    if !access.identities.all.isEmpty {
      grant.people = Grant.People(revision: access.revision, users: access.identities)
    }
    if jobs[version: version].describesProcess {
      grant.resource = commandJob(of: slot)?.encoded() ?? jobs[version: version].definition.resource
      grant.launchID = executions[slot].launch.map { Boxed($0.id) }
    }
    if let own = parameters(ofVersion: version) {
      grant.parameterSchemas = [own.source] + flowParameterSchemas(of: slot)
    } else if !flows.isEmpty {
      let (own, inherited) = (itemSchema(of: slot), flowParameterSchemas(of: slot))
      if !own.isEmpty || !inherited.isEmpty { grant.parameterSchemas = [own] + inherited }
    }
    if !flows.isEmpty {
      grant.results = resultPageByRules(for: slot).map(Boxed.init)
      grant.workspace = sharedWorkspace(of: slot).map(Boxed.init)
      addValuesByRules(for: slot, to: &grant)
    }
    grant.masking = settings.masking(with: jobs[version: version].definition.policy.masking)
    grant.withoutContact = jobs[version: version].definition.policy.withoutContact ?? .zero
    grant.maxOverrun = maxOverrun(of: slot)
    grant.awaitsWork = jobs[version: version].definition.policy.awaitsWork
    if grant.attempt > 1 {
      grant.uncounted = UInt16(clamping: grant.attempt - 1 - Int(executions[slot].used))
    }
    if settings.resultLimit != 1 << 20 {
      grant.resultLimit = UInt32(clamping: settings.resultLimit)
    }
    if settings.logLimit != StateMachine.defaultLogLimit { grant.logLimit = settings.logLimit }
    if !executions[slot].options.isEmpty || jobs[version: version].definition.policy.attempts != nil
      || jobs[version: version].definition.policy.runsCommands
    {
      if let owner = executions[slot].options.payloadOwner {
        grant.runPayload = flows[owner]?.source.payload
      }
      let rules = rules(of: slot)
      (grant.attempts, grant.withoutContact) = (Int(rules.attempts), rules.withoutContact)
      grant.killGrace = rules.policy.killGrace ?? grant.killGrace
      if rules.policy.logs.limitBytes > 0 { grant.logLimit = logLimit(of: slot) }
    }
  }

  /// Returns nil if the attempt runs its job's definition unchanged.
  package func commandJob(of slot: Int32) -> Job? {
    let remote = remoteHost(of: slot)
    var account: String?
    if remote == nil, !hosts.added.all.isEmpty,
      let index = sessions.index(of: executions[slot].session)
    {
      account = keptAccount(on: sessions[index], for: Admission.kind(of: slot, in: self))
    }
    let reboots = executions[slot].reboot != nil
    guard
      remote != nil || account != nil || reboots
        || executions[slot].options.flow?.isCommandStep == true
    else { return nil }
    var job = process(of: slot, version: executions[slot].version)
    if let account, job.user.isEmpty { job.user = account }
    // A delayed reboot, as in `(sleep 5; reboot) &`, must not be killed as a leftover process.
    if reboots, !job.keepBackground { job.waitForBackground = true }
    // Not every worker sets the variable itself. `Lease.host` overrides this value.
    job.environment.append(Label(Lease.hostVariable, remote ?? hostLabel(of: slot)))
    if job.launcher == "ssh",
      case let key = isHostTest(slot) ? "?" : executions[slot].launch?.hostKey ?? "", !key.isEmpty
    {
      job.environment.append(Label(AddedHost.hostKeyVariable, key))
    }
    return job
  }

  /// Takes back grants that their sessions never received, or have dropped.
  mutating func returnLeases(
    _ command: ReturnCommand, _ output: inout ApplyOutput
  ) -> CommandOutcome {
    for lease in command.leases {
      guard entry.room > StateMachine.margin else { break }
      guard let slot = executions.slot(of: lease.execution), executions[slot].phase == .running,
        executions[slot].token == lease.token, !executions[slot].awaitsReboot
      else { continue }
      takeBack(slot, &output)
    }
    return .success([])
  }

  /// Ends a lease without a report. The leader cannot tell whether the worker has run the handler, so
  /// the grant counts as an attempt if it has a log or a rejected report, if its job must not start
  /// twice, or if an earlier grant was taken back too.
  mutating func takeBack(_ slot: Int32, _ output: inout ApplyOutput) {
    let before = executions[slot]
    output.leaderEffects.append(
      .leaseEnded(session: before.session, execution: before.id, token: before.token))
    let countsDrops = version.follows(settled: .rejectedReports)
    let lost = record(of: slot, .lost, fault: countsDrops ? .leaseDropped : nil)
    if before.cancelling != nil {
      endCancelled(slot, record(of: slot, .cancelled), &output)
    } else if version.follows(settled: .loggedAttemptsCount), before.logged > 0 || before.wasDropped
    {
      // If the attempt's number were reused, the next attempt would overwrite its log.
      endLost(slot, lost, waits: false, &output)
    } else if !failIfNotRepeatable(slot, lost, &output) {
      executions[slot].attempt -= 1
      executions[slot].wasDropped = countsDrops
      returnToQueue(slot, notBefore: time, hasStarted: false, &output)
    }
  }

  /// Asks workers to end attempts that exceeded their timeout.
  mutating func timeoutAttempts(
    _ command: TimeoutCommand, _ output: inout ApplyOutput
  ) -> CommandOutcome {
    for lease in command.leases {
      if let slot = self.lease(lease.execution, lease.token, .none) {
        requestEnd(slot, .timeout, &output)
      }
    }
    return .success([])
  }

  public func session(_ id: RecordID) -> SessionState? {
    sessions.index(of: id).map { sessions[$0] }
  }

  /// Returns the leases that a session holds in grant order, or an empty list if the session does
  /// not exist.
  public func leases(of session: RecordID) -> [LeaseState] {
    guard let index = sessions.index(of: session) else { return [] }
    return sessions[index].leases.compactMap { id in
      executions.slot(of: id).map { slot in
        let execution = executions[slot]
        return LeaseState(
          execution: id, token: execution.token, granted: execution.granted,
          deadline: execution.deadline, cancelling: execution.cancelling,
          withoutContact: toleratedSilence(of: slot),
          grace: execution.cancelling == nil ? .zero : killGrace(of: slot))
      }
    }
  }

  /// Returns the session that is running an execution, or nil if the execution is not running.
  public func holder(of execution: RecordID) -> RecordID? {
    executions.slot(of: execution).flatMap {
      executions[$0].phase == .running ? executions[$0].session : nil
    }
  }
}

/// A lease as the leader sees it.
public struct LeaseState: Hashable, Sendable {
  public var execution: RecordID
  public var token: RecordID
  /// The same as `Grant.number`. The leader takes a grant back (`ReturnCommand`) if its number is
  /// at or below the last number that the worker received, and the worker does not list it as held.
  public var number: UInt64 { token.rawValue }
  public var granted: Instant
  public var deadline: Instant
  /// Why the worker was asked to end the attempt, or nil if it was not.
  public var cancelling: CancelReason?
  /// How much longer than its session the lease lasts without a renewal.
  public var withoutContact = TimeSpan.zero
  /// The time between SIGTERM and SIGKILL, if the worker was asked to end the attempt.
  public var grace = TimeSpan.zero

  public var name: LeaseID { LeaseID(execution: execution, token: token) }
}
