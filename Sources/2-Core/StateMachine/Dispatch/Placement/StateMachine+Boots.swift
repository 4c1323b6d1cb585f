import Messages
import Units

extension StateMachine {
  /// The changes that result when a worker reports its host's boot.
  struct BootPlan {
    fileprivate var host: String
    fileprivate var record: HostRecord
    fileprivate var jobs: [Int32]
  }

  /// Finds the `at_boot` jobs that the session can run, and that no worker on its host has started
  /// since the boot. It changes no state.
  func planBoot(of session: SessionState) throws(Refusal) -> BootPlan? {
    guard !session.capabilities.bootId.isEmpty else { return nil }
    let id = Hash128(of: Bytes(session.capabilities.bootId.utf8))
    var record = hosts[session.hostLabel] ?? HostRecord()
    record.seen = time
    record.listing = listing(with: session)
    // A new host may have been up for months, so its reported boot time is used. For a known host
    // the cluster's time is used, because the host's clock may not be set yet.
    let booted = record.boots.isEmpty ? min(session.capabilities.bootTime ?? .epoch, time) : time
    var boot = record.boots.first { $0.id == id } ?? HostRecord.Boot(id: id, time: booted)
    let started = Set(boot.startedJobs)
    // The jobs of a host in maintenance start when that ends, and only for the last boot.
    let due = (hosts.maintenance[session.hostLabel] == nil ? jobs.order : []).filter { job in
      let current = jobs[job: job].current
      return jobs[version: current].runsAtBoot && jobs[version: current].definition.isEnabled
        && !jobs[job: job].isDeleting && jobs[job: job].updated <= boot.time
        && !started.contains(jobs[job: job].id)
        && mayRun(jobs.kindName(current, jobs[version: current].queue, nil), on: session)
    }.prefix(StateMachine.maxBootJobs)
    guard entry.room >= due.count + StateMachine.margin else { throw .entryFull }
    boot.startedJobs += due.map { jobs[job: $0].id }
    record.boots = record.boots.filter { $0.id != id }.suffix(HostRecord.maxBoots - 1) + [boot]
    return BootPlan(host: session.hostLabel, record: record, jobs: Array(due))
  }

  /// The number of boot jobs that one entry has record ids for. Any others start when a worker on
  /// the host next connects.
  static let maxBootJobs = 50_000

  /// Creates the executions for a boot. They ignore queue depth limits, because nobody would
  /// request them again.
  mutating func start(_ plan: BootPlan, _ output: inout ApplyOutput) {
    hosts.put(plan.record, named: plan.host, &output)
    let placement = PlacementRule.on(host: plan.host)
    for job in plan.jobs {
      var new = NewExecution(job: job)
      new.origin = .boot
      new.placement = placement
      createExecution(new, &output)
    }
  }

  /// Whether a worker is able and permitted to run a kind of work.
  func mayRun(_ kind: ReadyIndex.KindName, on session: SessionState) -> Bool {
    let queue = queues[kind.queue].name
    guard session.canRun(kind, from: queue, at: version) else { return false }
    if session.isStandIn { return !addedHosts(for: kind, named: session.host).isEmpty }
    return !access.isOn
      || access.rights(of: session.principal).serves(
        queue: queue, module: kind.module, handler: kind.handler)
  }
}
