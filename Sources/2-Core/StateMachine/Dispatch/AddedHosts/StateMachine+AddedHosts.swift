import Definitions
import Messages
import Units

extension ReadyIndex.KindName {
  /// No request can define a command job with a handler, so a job cannot pose as a test.
  var isHostTest: Bool {
    requirements?.isCommand == true && module.isEmpty && handler == StateMachine.hostTestName
  }
}

/// Adds hosts, and tests their connections. A test is a one-off command, so it takes the same path as
/// real work. A passed test always ends an absence, so no job can keep a host out of service.
extension StateMachine {
  /// The handler and the queue of tests. With their own queue, a pause of other work does not stop them.
  fileprivate static let hostTestName = "host-tests"
  private static let maxHostTestsPerEntry = 20

  mutating func addHost(
    _ request: AddHostRequest, _ command: Invocation, _ output: inout ApplyOutput
  ) throws(Refusal) -> CommandOutcome {
    try check(request)
    let hasWorker = hasOwnWorker(host: request.host)
    if hasWorker, !version.follows(settled: .oneHostPerMachine) {
      throw .host(HostRefusal(.hasOwnWorker, request.host))
    }
    let old = hosts.added[request.host]
    var host = try AddedHost(request, old?.status ?? .init(added: time, awaySince: time))
    if let old, old.encoded() != host.encoded() {
      guard request.replace else { throw .host(HostRefusal(.alreadyAdded, host.name)) }
      guard old.destination == host.destination || attempts(onAddedHost: host.name).isEmpty else {
        throw .host(HostRefusal(.destinationInUse, host.name))
      }
      if !hasWorker, !old.isSameMachine(as: host),
        let run = unfinishedRuns(on: host.name, includingHeld: true).first
      {
        throw .host(HostRefusal(.runInProgress, host.name, number: run.rawValue))
      }
      if version.follows(settled: .runsKeepLabels), let run = run(stranded: old, by: host) {
        throw .host(HostRefusal(.labelsInUse, host.name, number: run.rawValue))
      }
      if old.destination != host.destination {
        (host.status.awaySince, host.status.lastTest) = (old.status.awaySince ?? time, nil)
      }
      if old.address != host.address { host.status.hostKey = "" }
    } else if old == nil, hosts.added.all.count >= AddedHostTable.maxHosts {
      throw .tooMany("host", count: AddedHostTable.maxHosts + 1, maximum: AddedHostTable.maxHosts)
    }
    let key = secretToReserve(host.connection.secret)
    var assigned: (change: AccessChange, warnings: [Warning])?
    if let owners = request.owners { assigned = try assignment(of: host.name, to: owners, output) }
    if !request.validateOnly {
      if let assigned { try commit(assigned.change, &output) }
      if let key {
        _ = try updateSecret(UpdateSecretRequest(secret: Secret(name: key, noJobs: true)), &output)
      }
      if hasWorker {
        host.status.nextTest = nil
        hosts.added.set(host, named: host.name, &output)
      } else {
        startTest(of: &host, principal: command.principal, &output)
      }
      passLabels(ofHost: host.name, &output)
      shareMaintenance(with: host.name, &output)
      if old == nil { inheritBoots(host.name, &output) }
    }
    let test = request.validateOnly || hasWorker ? nil : host.status.test
    return answer(
      .addedHost(
        host, test: test, reservedKey: key, isNew: old == nil, warnings: assigned?.warnings ?? []),
      &output)
  }

  /// Returns a run whose remaining steps select a host only by its old labels.
  private func run(stranded old: AddedHost, by new: AddedHost) -> RecordID? {
    guard old.definition.labels != new.definition.labels else { return nil }
    return unfinishedRuns(on: old.name, includingHeld: true).first { run in
      let steps = flows[run]?.members.filter { !$0.isOver } ?? []
      return steps.flatMap { demands(of: $0, in: run) }.contains { demand in
        let selectors = demand.kind.requirements?.selectors ?? []
        return selectors.allSatisfy { $0.matches(old.identity) }
          && !selectors.allSatisfy { $0.matches(new.identity) }
      }
    }
  }

  /// Returns the secret's name if jobs must lose their access to it. They keep it if one of them relies
  /// on it, or if the secret is already a key, in which case an admin has chosen to share it.
  func secretToReserve(_ name: String) -> String? {
    guard let key = secrets[name], !key.definition.noJobs,
      !hosts.added.all.contains(where: { $0.connection.secret == key.name })
    else { return nil }
    let isUsed = jobs.order.contains { job in
      jobVersion(of: job, usingSecret: key.name).map {
        refusal(ofSecret: key.name, module: jobs[version: $0].definition.module, isJob: true) == nil
      } ?? false
    }
    return isUsed ? nil : key.name
  }

  private func check(_ request: AddHostRequest) throws(Refusal) {
    if let refusal = Names.refuse(job: request.host, "host") { throw refusal }
    try Bounds.check(labels: request.labels, "labels")
    let connection = request.connection.orEmpty
    guard !connection.launcher.isEmpty else { throw .required("connection.launcher") }
    var job = Job(command: "true")
    (job.launcher, job.launcherOptions) = (connection.launcher, connection.options)
    try LauncherCheck.launcher(of: job, "connection.launcher")
    try LauncherCheck.options(of: job, "connection.options")
    if request.labels.contains(where: { $0.key == LabelSelector.hostKey }) {
      throw .exclusive("labels.host", other: "host")
    }
    if connection.options.contains(where: { $0.key == "key" }) {
      throw .exclusive("connection.options.key", other: "secret")
    }
    guard connection.users.count <= AddedHost.maxUsers else {
      throw .tooMany("connection.users", count: connection.users.count, maximum: AddedHost.maxUsers)
    }
    for user in connection.users {
      if connection.launcher != "ssh" { throw .host(HostRefusal(.usersWithoutSSH, request.host)) }
      if user.isEmpty { throw .badLaunch("connection.users", rule: .userName, text: user) }
      if user != "*" { try LaunchCheck.user(user, "connection.users") }
    }
    guard !connection.secret.isEmpty else { return }
    if let refusal = Names.refuse(secret: connection.secret, "connection.secret") { throw refusal }
    guard let secret = secrets[connection.secret] else {
      throw .unknownReference("connection.secret", kind: .secret, name: connection.secret)
    }
    if secret.definition.adminOnly { throw .host(HostRefusal(.adminOnlyKey, secret.name)) }
  }

  mutating func removeAddedHost(_ name: String, _ output: inout ApplyOutput) {
    guard let host = hosts.added[name] else { return }
    hosts.added.set(nil, named: name, &output)
    passLabels(ofHost: name, &output)
    sessions.placementsChanged()
    if let slot = executions.slot(of: host.status.test) { cancel(slot, .requested, &output) }
  }

  // MARK: Tests

  package func isHostTest(_ slot: Int32) -> Bool { Admission.kind(of: slot, in: self).isHostTest }

  /// Stores the host with a test. A test that has already started is replaced, as its options may be old.
  private mutating func startTest(
    of host: inout AddedHost, principal: String = "", _ output: inout ApplyOutput
  ) {
    if executions.slot(of: host.status.test).map({ executions[$0].phase }) != .waiting {
      let id = entry.nextID()
      var job = Job(name: OneOffJob.name(for: id), handler: Self.hostTestName)
      (job.command, job.queue, job.priority) = (bootProbe, Self.hostTestName, 1)
      job.timeouts = Timeouts(attempt: .minutes(2), startWithin: Self.oneOffStartLimit)
      job.retry = RetryPolicy(onLost: .fail)
      var new = NewExecution(
        job: create(JobDefinition(job, at: version), oneOff: id, principal: principal, &output))
      (new.origin, new.principal, new.placement) = (.manual, principal, .on(host: host.name))
      host.status.test = createExecution(new, &output)
    }
    host.status.nextTest = nil
    hosts.added.set(host, named: host.name, &output)
    sessions.placementsChanged()
  }

  mutating func startDueHostTests(_ output: inout ApplyOutput) {
    guard let soonest = hosts.added.soonestTest, soonest <= time else { return }
    let due = hosts.added.all.filter { $0.status.nextTest ?? .distantFuture <= time }
    for var host in due.prefix(Self.maxHostTestsPerEntry) where entry.room > 2 * Self.margin {
      startTest(of: &host, &output)
    }
  }

  /// Holds back a host's work until a test shows that the host can be reached.
  mutating func requireTest(ofHost name: String, _ output: inout ApplyOutput) {
    guard var host = connectedHost(name) else { return }
    if host.status.awaySince == nil { (host.status.awaySince, host.status.lastTest) = (time, nil) }
    host.status.nextTest = time
    hosts.added.set(host, named: name, &output)
    sessions.placementsChanged()
  }

  /// Whether an attempt that could not log in returns to the queue without using a retry. This is
  /// limited, because the tests may pass on another worker than the one that serves the job's queue.
  func mayWaitForHost(_ slot: Int32) -> Bool {
    !executions[slot].addedHost.isEmpty && !isHostTest(slot)
      && Int(executions[slot].attempt) - Int(executions[slot].used) <= 5
  }

  /// Call this when a launcher has failed to start, follow or stop a running attempt.
  mutating func doubtHost(of slot: Int32, _ output: inout ApplyOutput) {
    if let host = hosts.added[executions[slot].addedHost] { testSoon(host, &output) }
  }

  /// Does nothing if a test is under way, or if the host is away and is therefore tested repeatedly.
  mutating func testSoon(_ host: AddedHost, _ output: inout ApplyOutput) {
    guard host.status.test == .none, host.status.awaySince == nil,
      host.status.nextTest ?? .distantFuture > time
    else { return }
    var host = host
    host.status.nextTest = time
    hosts.added.set(host, named: host.name, &output)
  }

  /// Tests an absent host for which work has arrived, because its next test may be 15 minutes away.
  @inline(never)
  mutating func testHost(for slot: Int32, _ output: inout ApplyOutput) {
    guard version.follows(settled: .workTestsHosts),
      case let kind = Admission.kind(of: slot, in: self), !kind.isHostTest,
      var host = kind.requirements?.selectors.compactMap(\.onlyHost).last.flatMap({
        hosts.added[$0]
      }),
      host.status.awaySince != nil, let planned = host.status.nextTest,
      case let soon = max(time, (host.status.lastTest ?? .epoch) + .seconds(10)), soon < planned
    else { return }
    host.status.nextTest = soon
    hosts.added.set(host, named: host.name, &output)
  }

  /// Records the result if the execution was a host's current test. A test that was cancelled or lost
  /// says nothing about the host, and is repeated.
  @inline(never)
  mutating func noteHostTest(
    _ execution: LiveExecution, _ last: AttemptRecord, result: Bytes, _ output: inout ApplyOutput
  ) {
    guard var host = execution.placement?.required?.onlyHost.flatMap({ hosts.added[$0] }),
      host.status.test == execution.id
    else { return }
    host.status.test = .none
    if [.completed, .failed, .timeout].contains(last.outcome) {
      host.status.awaySince = last.outcome == .completed ? nil : host.status.awaySince ?? time
      (host.status.lastTest, host.status.error) = (time, last.error.prefix(bytes: 1_000))
    }
    let report = last.outcome == .completed ? HostReport(result) : nil
    if let key = report?.hostKey { host.status.hostKey = key }
    if last.outcome != .completed {
      let pause = TimeSpan.milliseconds((time - (host.status.awaySince ?? time)).milliseconds / 4)
      host.status.nextTest = time + min(max(pause, .seconds(10)), .minutes(15))
    }
    hosts.added.set(host, named: host.name, &output)
    sessions.placementsChanged()
    guard let report, let next = noteBoot(of: host, report, &output) else { return }
    host.status.nextTest = host.status.nextTest ?? next
    hosts.added.set(host, named: host.name, &output)
  }
}
