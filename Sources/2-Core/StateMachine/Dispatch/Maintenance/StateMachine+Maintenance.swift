import Definitions
import Messages
import Units

/// Begins and ends the maintenance of hosts (decision 0075).
extension StateMachine {
  private static let maxMaintenances = 5_000
  /// The limit is low because a check visits every flow, and an end visits every job.
  private static let maxMaintenancesPerEntry = 8
  /// How long a resumed host stays silenced, so that the runs that waited for it can start.
  static let catchUpTime = TimeSpan.minutes(2)

  private func checkKnown(host name: String) throws(Refusal) {
    guard !name.isEmpty else { throw .required("host") }
    try Bounds.check(text: name, "host")
    guard knows(host: name) else { throw .notFound(.host, name: name) }
  }

  mutating func drainHost(
    _ request: DrainHostRequest, _ command: Invocation, _ output: inout ApplyOutput
  ) throws(Refusal) -> CommandOutcome {
    try checkKnown(host: request.host)
    try Bounds.check(text: request.note, "note", StateMachine.maxAlertNote)
    let until = try checkedEnd(request.untilTime)
    let isPermanent = try checkedPermanence(request.permanent, until: until)
    let names = [request.host] + aliases(of: request.host)
    let (count, added) = (hosts.maintenance.all.count, names.count { hosts.maintenance[$0] == nil })
    guard added == 0 || count + added <= Self.maxMaintenances else {
      throw .quota(.host, count: count)
    }
    guard added < 2 || entry.room > added + Self.margin else { throw .entryFull }
    for name in names {
      var new =
        hosts.maintenance[name] ?? HostMaintenance(id: entry.nextID(), host: name, start: time)
      // A new silence must not make an absence that has been reported look resolved.
      if new.until == nil, until != nil { new.start = time }
      if isPermanent || until != nil {
        (new.end, new.isPermanent) = (until ?? .distantFuture, isPermanent)
      }
      (new.note, new.author) = (request.note.isEmpty ? new.note : request.note, command.principal)
      begin(new, holdsSteps: request.holdSteps, &output)
    }
    return answer(.maintenance(host: request.host), &output)
  }

  private mutating func begin(_ new: HostMaintenance, holdsSteps: Bool, _ output: inout ApplyOutput)
  {
    keepListed(new.host, &output)
    store(new, finishing: holdsSteps ? [] : unfinishedRuns(on: new.host), &output)
    silenceChanged(job: nil, host: new.host, isMaintenance: true, &output)
  }

  /// Makes sure that a host that does not return is missed, instead of expiring.
  mutating func keepListed(_ name: String, _ output: inout ApplyOutput) {
    guard var record = hosts[name] else { return }
    record.listing?.isPermanent = true
    record.listing?.expires = nil
    hosts.put(record, named: name, &output)
  }

  /// Puts a host into the maintenance that another name of its machine is in.
  mutating func shareMaintenance(with name: String, _ output: inout ApplyOutput) {
    guard !hosts.maintenance.all.isEmpty, hosts.maintenance[name] == nil, entry.room > Self.margin,
      var copy = aliases(of: name).compactMap({ hosts.maintenance[$0] }).first
    else { return }
    (copy.id, copy.host, copy.runs) = (entry.nextID(), name, [])
    begin(copy, holdsSteps: false, &output)
  }

  mutating func resumeHost(
    _ request: ResumeHostRequest, _ output: inout ApplyOutput
  ) throws(Refusal) -> CommandOutcome {
    try checkKnown(host: request.host)
    // If the entry is full, the repeated request ends the rest.
    for name in aliases(of: request.host) + [request.host] where !endMaintenance(of: name, &output)
    {
      throw .entryFull
    }
    return .success([])
  }

  /// Returns false, and changes nothing, if the entry may have too few ids for the host's boot jobs.
  @discardableResult
  mutating func endMaintenance(of name: String, _ output: inout ApplyOutput) -> Bool {
    guard let old = hosts.maintenance[name] else { return true }
    let present = sessions(onHost: name)
    let boots = jobs.order.count { jobs[version: jobs[job: $0].current].runsAtBoot }
    guard present.isEmpty || entry.room > min(boots, Self.maxBootJobs) + Self.margin else {
      return false
    }
    set(nil, ofHost: name, &output)
    // The wait for the host does not count toward the alerts of the runs that can start now.
    let own = workers(onHost: name).filter(\.takesWork)
    for job in jobs.order where !own.isEmpty && jobs[job: job].live > jobs[job: job].running {
      guard demands(ofJob: job).contains(where: { depends($0, on: own) }) else { continue }
      var watch = notificationState.watches[jobs[job: job].id]
      watch.enabled = time
      notificationState.watches.set(watch, of: jobs[job: job].id, &output)
    }
    requireTest(ofHost: name, &output)
    if old.until != nil, workers(onHost: name).contains(where: \.takesWork),
      silenceEnd(host: name) == nil
    {
      let silence = SilenceState(
        id: entry.nextID(), host: name, start: time, end: time + Self.catchUpTime, note: old.note,
        creator: old.author)
      notificationState.silences.put(silence, &output)
    }
    for index in present where sessions[index].silentSince == nil {
      if let boot = try? planBoot(of: sessions[index]) { start(boot, &output) }
    }
    silenceChanged(job: nil, host: name, isMaintenance: true, &output)
    return true
  }

  /// Returns whether `clusterctl member drain` has drained the worker or its host.
  public func isDrainedForRestart(_ worker: SessionState) -> Bool {
    // The note is a fixed mark, because the command must also work with earlier releases.
    let mark = "node restart"
    return worker.drain.note == mark || hosts.maintenance[worker.hostLabel]?.note == mark
  }

  /// Returns whether a job has too few hosts because an operator has drained a host or a worker.
  func waitsForDrain(_ job: Int32, in queue: Int32) -> Bool {
    guard version.follows(settled: .drainsExcuseRuns) else { return false }
    var drained = hosts.maintenance.all.map { workers(onHost: $0.host) }
    drained += sessions.sessions.filter(\.isDraining).map { [$0] }
    let needs = drained.isEmpty ? [] : demands(ofJob: job, queue: queue)
    return needs.contains { demand in drained.contains { depends(demand, on: $0) } }
  }

  mutating func advanceMaintenance(_ output: inout ApplyOutput) {
    let due = hosts.maintenance.all.filter { $0.wake <= time }.sorted { $0.wake < $1.wake }
    for one in due.prefix(Self.maxMaintenancesPerEntry) {
      if one.end <= time {
        endMaintenance(of: one.host, &output)
      } else {
        store(one, finishing: unfinishedRuns(on: one.host), &output)
      }
    }
  }

  private mutating func store(
    _ maintenance: HostMaintenance, finishing runs: [RecordID], _ output: inout ApplyOutput
  ) {
    var new = maintenance
    for run in Set(runs).subtracting(new.runs).sorted() { exemptFromDrain(run, &output) }
    let pause = TimeSpan.milliseconds(min(1_000 + (time - new.start).milliseconds / 20, 15_000))
    (new.runs, new.check) = (runs, runs.isEmpty ? .distantFuture : time + pause)
    set(new, ofHost: new.host, &output)
  }

  private mutating func set(
    _ maintenance: HostMaintenance?, ofHost name: String, _ output: inout ApplyOutput
  ) {
    let before = hosts.maintenance.availability(of: name)
    hosts.maintenance.set(maintenance, of: name, &output)
    let after = hosts.maintenance.availability(of: name)
    if after != before { sessions.set(after, at: sessions(onHost: name), &output) }
  }

  /// Marks an execution and its live parts. Later parts inherit the mark.
  mutating func exemptFromDrain(_ id: RecordID, _ output: inout ApplyOutput) {
    guard let slot = executions.slot(of: id), executions[slot].options.hasRunShare,
      !executions[slot].share.outlastsDrain
    else { return }
    if executions[slot].phase == .waiting {
      changeWaiting(slot, &output) { $0.options.flow?.share.outlastsDrain = true }
    } else {
      // A retry of this part joins another group.
      jobs.invalidateReady(executions[slot], at: slot)
      executions[slot].options.flow?.share.outlastsDrain = true
      putLive(slot, &output)
    }
    for member in flows[id]?.members ?? [] where !member.isOver {
      exemptFromDrain(member.execution, &output)
    }
  }
}
