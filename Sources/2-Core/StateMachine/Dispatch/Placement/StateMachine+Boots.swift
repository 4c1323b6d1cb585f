import Definitions
import Messages
import Units

extension StateMachine {
  /// The changes that result when a worker reports its host's boot.
  struct BootPlan {
    fileprivate var host: String
    fileprivate var record: HostRecord
    fileprivate var jobs: [Int32]
    /// When the host says that it booted.
    fileprivate var booted = Instant.epoch
  }

  /// Finds the `at_boot` jobs that the session can run, and that no worker on its host has started
  /// since the boot. It changes no state.
  func planBoot(of session: SessionState) throws(Refusal) -> BootPlan? {
    guard !session.capabilities.bootId.isEmpty else { return nil }
    // A new host may have been up for months, so its reported boot time is used. For a known host
    // the cluster's time is used, because the host's clock may not be set yet.
    let isNew = hosts[session.hostLabel]?.boots.isEmpty ?? true
    let booted = isNew ? min(session.capabilities.bootTime ?? .epoch, time) : time
    var plan = try planBoot(Bytes(session.capabilities.bootId.utf8), at: booted, of: session)
    plan.booted = session.capabilities.bootTime ?? .epoch
    return plan
  }

  private func planBoot(_ name: Bytes, at booted: Instant, of session: SessionState) throws(Refusal)
    -> BootPlan
  {
    let id = Hash128(of: name)
    var record = hosts[session.hostLabel] ?? HostRecord()
    record.seen = time
    record.listing = listing(with: session)
    var boot =
      record.boots.first { $0.id == id } ?? .init(id: id, time: booted, heldJobs: record.nextJobs)
    let (started, held) = (Set(boot.startedJobs), Set(boot.heldJobs))
    let all = jobs.order.filter { bootKind(of: $0) != nil && !jobs[job: $0].isDeleting }
    let own = all.filter { job in bootKind(of: job).map { mayRun($0, on: session) } == true }
    let owed = own.filter {
      !started.contains(jobs[job: $0].id)
        && (jobs[job: $0].updated <= boot.time || held.contains(jobs[job: $0].id))
    }
    // The jobs of a host in maintenance start when that ends, and only for the last boot.
    let isHeld = hosts.maintenance[session.hostLabel] != nil
    let due = owed.prefix(isHeld ? 0 : StateMachine.maxBootJobs)
    guard entry.room >= due.count + StateMachine.margin else { throw .entryFull }
    func ids(_ slots: some Sequence<Int32>) -> [RecordID] { slots.map { jobs[job: $0].id } }
    boot.startedJobs += ids(due)
    let left = isHeld ? held.union(ids(owed)) : held.intersection(ids(all)).subtracting(ids(due))
    (boot.heldJobs, record.nextJobs) = (left.sorted(), session.isStandIn ? ids(own) : [])
    record.boots = record.boots.filter { $0.id != id }.suffix(HostRecord.maxBoots - 1) + [boot]
    return BootPlan(host: session.hostLabel, record: record, jobs: Array(due), booted: booted)
  }

  /// Returns the job's kind of work, or nil unless it is an enabled boot job.
  package func bootKind(of job: Int32) -> ReadyIndex.KindName? {
    let current = jobs[job: job].current
    guard jobs[version: current].runsAtBoot, jobs[version: current].definition.isEnabled,
      !isWatched(job: job)
    else { return nil }
    return jobs.kindName(current, jobs[version: current].queue, nil).onEveryWorker
  }

  /// The command of a connection test. Its result is a `HostReport`.
  var bootProbe: String {
    "(read b </proc/sys/kernel/random/boot_id && read u </proc/uptime"
      + #" && echo "\"$b ${u%%.*} $\#(AddedHost.hostKeyVariable)\"" >&3) || true"#
  }

  /// Starts an added host's boot jobs, and returns when to look for its next boot, if any job needs that.
  mutating func noteBoot(of host: AddedHost, _ report: HostReport, _ output: inout ApplyOutput)
    -> Instant?
  {
    guard !hasOwnWorker(host: host.name) else { return nil }
    let booted = max(time - report.uptime, .epoch)
    if let plan = try? planBoot(report.bootID, at: booted, of: host.identity) {
      start(plan, &output)
    }
    if noteBoot(report.bootID, at: booted, onHost: host.name, &output) {
      return time + Self.rebootPollInterval
    }
    let isNeeded = jobs.order.compactMap(bootKind(of:)).contains {
      !addedHosts(selectedBy: $0, named: host.name).isEmpty
    }
    // Each test is an execution, so a large fleet is limited to about one test per second.
    return isNeeded ? time + .seconds(Int64(max(300, hosts.added.all.count))) : nil
  }

  /// Begins to look for the boots of the added hosts that a new version of a job selects.
  mutating func watchBoots(for job: Int32, _ output: inout ApplyOutput) {
    guard let kind = bootKind(of: job) else { return }
    for host in addedHosts(selectedBy: kind) { testSoon(host, &output) }
  }

  /// The number of boot jobs that one entry has record ids for. Any others start when a worker on
  /// the host next connects.
  static let maxBootJobs = 50_000

  /// Creates the executions for a boot. They ignore queue depth limits, because nobody would
  /// request them again.
  mutating func start(_ plan: BootPlan, _ output: inout ApplyOutput) {
    guard version.follows(.bootsRunOnce) else {
      hosts.put(plan.record, named: plan.host, &output)
      for job in plan.jobs { createBootRun(of: job, on: plan.host, &output) }
      return
    }
    var record = plan.record
    let waiting = record.bootRuns.compactMap(executions.slot(of:)).filter(isUntouched)
    let served = Set(waiting.map { executions[$0].job })
    record.bootRuns = waiting.map { executions[$0].id }
    // A run that still waits for an earlier boot serves this one instead.
    for job in plan.jobs where !served.contains(job) {
      record.bootRuns.append(createBootRun(of: job, on: plan.host, &output))
    }
    record.booted = record.bootRuns.isEmpty ? .epoch : plan.booted
    hosts.put(record, named: plan.host, &output)
  }

  @discardableResult
  private mutating func createBootRun(of job: Int32, on host: String, _ output: inout ApplyOutput)
    -> RecordID
  {
    var new = NewExecution(job: job)
    (new.origin, new.placement) = (.boot, .on(host: host))
    return createExecution(new, &output)
  }

  /// Whether a restored cluster has created the run for a boot that its lost predecessor has served.
  func isForEarlierBoot(_ run: LiveExecution, _ doubt: ClosedRange<Instant>) -> Bool {
    guard run.created > doubt.lowerBound, let name = run.placement?.required?.onlyHost,
      let host = hosts[name]
    else { return false }
    return host.bootRuns.contains(run.id) && doubt.contains(host.booted)
  }

  /// Whether a worker is able and permitted to run a kind of work.
  package func mayRun(_ kind: ReadyIndex.KindName, on session: SessionState) -> Bool {
    let queue = queues[kind.queue].name
    guard session.canRun(kind, from: queue, at: version) else { return false }
    if session.isStandIn { return !addedHosts(for: kind, named: session.host).isEmpty }
    return !access.isOn
      || access.rights(of: session.principal).serves(
        queue: queue, module: kind.module, handler: kind.handler)
        && permits(hostOf: session, in: kind.module)
  }
}
